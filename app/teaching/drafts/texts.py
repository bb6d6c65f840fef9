"""The texts that the editor offers, and the problems that it reports."""

from raft_core.phrase import Text, Texts


class DraftLabels(Texts):
    """Suggested wording for buttons, goals and questions."""

    wait = Text("Let time pass")
    crash = Text("Crash {subject}")
    restart = Text("Restart {subject}")
    pause = Text("Pause {subject}")
    resume = Text("Resume {subject}")
    isolate = Text("Cut {subject} off")
    cut = Text("Cut {subject}")
    heal = Text("Heal the network")
    partition = Text("Split the network: {subject}")
    timeout = Text("Let {subject} time out")
    write = Text("Write {key} = {value}")
    read = Text("Read {key}")

    leads = Text("{server} is the leader")
    is_down = Text("{server} is down")
    is_up = Text("{server} is running")
    is_candidate = Text("{server} starts an election")
    is_follower = Text("{server} is a follower")
    committed = Text("{key} = {value} is committed")
    no_leader = Text("There is no leader")
    some_leader = Text("There is a leader")
    two_leaders = Text("Two servers think they're the leader")
    converged = Text("All running servers agree")
    violated = Text("A safety property is broken")

    will_commit = Text("Will the write {key} = {value} commit?")
    yes = Text("Yes")
    no = Text("No")
    who_leads = Text("Who will lead after this step?")
    someone_else = Text("Another server, or none")


class DraftProblems(Texts):
    """Reasons why material cannot be published."""

    empty = Text("Fill this in.")
    no_feedback = Text("Write the feedback for students who choose this answer.")
    too_long = Text("This has {count} words. Use at most {most}.")
    step_too_long = Text("The text and the buttons have {count} words. Use at most {most}, or split the step.")
    unknown_source = Text("{citation} does not exist in the Raft paper or the dissertation.")
    braces = Text("A question can't contain curly braces. Use parentheses.")
    brackets = Text("A button can't contain square brackets. Use parentheses.")
    no_run = Text("Play the situation in the lab, then press Use this run.")
    bad_script = Text("A button can only change the cluster, and its script can't contain curly braces.")
    does_nothing = Text("This button does nothing. Let time pass after it, or remove it.")
    refused = Text("The cluster refuses this: {reason}.")
    no_condition = Text("Choose a condition.")
    bad_condition = Text("A condition can't contain semicolons or curly braces.")
    unknown_server = Text("This cluster has no server {server}.")
    goal_not_met = Text("The buttons in this step never make this true.")
    goal_by_waiting = Text("This is true even if students only wait. Choose something that the buttons cause.")
    goals_too_early = Text(
        "These goals are met before the last button is pressed. Add a later goal or a question, or start a new step "
        "at that button."
    )
    no_end = Text("Add a goal or a question, so that the lab knows when this step is done.")
    nothing_happens = Text("Nothing happens in this step, so the question is never decided. Let more time pass.")
    marked_wrong = Text("Students who answer “{answer}” will be marked wrong, because “{actual}” is what happens.")
    also_true = Text("“{answer}” comes true as well, but students who answer it will be marked wrong.")
    undecided = Text(
        "No answer comes true, so students who answer “{answer}” will get no points. Set one answer to “Otherwise”."
    )
    second_otherwise = Text("Only one answer can be “Otherwise”.")
    same_answer = Text("Another answer has the same text.")
    no_answer = Text("Mark the right answer.")
    braces_in_note = Text("A note can't contain curly braces. Use parentheses.")
    no_target = Text("This doesn't exist at the end of the step. Choose another server or entry.")
    no_moment = Text("Nothing happens in this step, so it can't end on a figure. Add a button, or remove the figure.")
    too_slow = Text("This takes too long to simulate. Use a shorter run, less load or slower timing.")


class DraftErrors(Texts):
    """Reasons why a request about material is refused."""

    no_such_material = Text("This course has no such custom lesson.")
    limit = Text("A course can have at most {count} lessons of its own.")
    changed_elsewhere = Text("This lesson was changed in another window. Reload the page to see that version.")
    has_problems = Text("This can't be published yet: {problem}")
    in_use = Text("The assignment {title} uses this lesson, so it can't be deleted.")
    cannot_open = Text("This can't be opened yet: {problem}")
    not_a_draft = Text("A run can only be recorded into a lesson that was created with the lesson form.")
    too_many_actions = Text("This run has more than {count} actions. Record a shorter one.")
    not_an_archive = Text("This isn't a readable ZIP file.")
    too_large = Text("A lesson can have at most {files} files, with {size} KiB in total.")
    no_lesson = Text("The ZIP file must contain exactly one lesson: a folder such as 01-elections with lesson.md.")
    bad_path = Text("The file {name} is outside the lesson's folder, occurs twice, or has a name that isn't allowed.")
    not_text = Text("The file {name} isn't UTF-8 text. A lesson can only contain text files.")
