"""The texts of a lecture's review."""

from raft_core.phrase import Text, Texts


class ReviewTexts(Texts):
    """The labels of the review's page, the notes in its runs, and its refusals."""

    heading = Text("Lecture review")
    introduction = Text(
        "This is what was presented, and how the class voted. Each run opens in your own cluster, where you can step "
        "through it and take over. Nothing you do there changes the lecture or your points."
    )
    to_course = Text("Back to the course")
    open_run = Text("Open the run")
    open_branch = Text("Open the branch")
    branches = Text("Other branches")
    lost = Text("This scenario's run couldn't be loaded.")
    nothing = Text("Nothing was presented in this lecture.")
    answered = Text("{n:student|students} answered.")
    got_it_right = Text("{n} got it right.")
    problem = Text("Practice problem: {title}")
    skipped = Text("Skipped")
    right = Text("Right answer")
    first_vote = Text("First vote: {n}")
    what_if = Text("What if? {action}")
    run_ends = Text("The lecture's run ends here. Take over and try something else.")
    not_admitted = Text(
        "Only this lecture's students can review it. Use the browser in which you joined, or sign in on your course "
        "page."
    )
    not_ended = Text("You can review this lecture once your instructor has ended it.")
    no_such_run = Text("This lecture has no such run.")
