"""The texts that the editor offers, and the problems that it reports."""

from raft_core.phrase import Text, Texts


class DraftLabels(Texts):
    """Suggested wording for buttons and questions."""

    play = Text("Play this step")

    will_commit = Text("Will the write {key} = {value} commit?")
    yes = Text("Yes")
    no = Text("No")
    who_leads = Text("Who will lead after this step?")
    someone_else = Text("Another server, or none")


class DraftProblems(Texts):
    """Reasons why material cannot be published."""

    empty = Text("Fill this in.")
    too_long = Text("This has {count} words. It's easier to read with at most {most}.")
    step_too_long = Text("The text and the buttons have {count} words. A step is easier to read with at most {most}.")
    unknown_source = Text("{citation} does not exist in the Raft paper or the dissertation.")
    brackets = Text("A button can't contain square brackets. Use parentheses.")
    no_run = Text("Play the situation in the lab, then press Use this run.")
    bad_script = Text("A button can only change the cluster, and its script can't contain curly braces.")
    refused = Text("The cluster refuses this: {reason}.")
    no_condition = Text("Choose a condition.")
    bad_condition = Text("A condition can't contain semicolons or curly braces.")
    unknown_server = Text("This cluster has no server {server}.")
    goal_not_met = Text("The buttons in this step never make this true.")
    marked_wrong = Text("Students who answer “{answer}” will be marked wrong, because “{actual}” is what happens.")
    also_true = Text("“{answer}” comes true as well, but students who answer it will be marked wrong.")
    undecided = Text(
        "No answer comes true, so students who answer “{answer}” will get no points. Set one answer to “Otherwise”."
    )
    second_otherwise = Text("Only one answer can be “Otherwise”.")
    same_answer = Text("Another answer has the same text.")
    no_answer = Text("Mark the right answer.")
    no_target = Text("This doesn't exist at the end of the step. Choose another server or entry.")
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
    run_fails = Text("This run can't be repeated: {reason}")
    run_too_long = Text("This run is too long for a lesson. Record a shorter one.")
    empty_run = Text("Nothing has happened in this run yet. Play it or add a note first.")
    no_title = Text("Enter a title for the example.")
    lecture_is_over = Text("This lecture has ended. Choose another one.")
    lecture_is_full = Text("A lecture can have at most {count} planned scenarios.")
    not_an_archive = Text("This isn't a readable ZIP file.")
    too_large = Text("A lesson can have at most {files} files, with {size} KiB in total.")
    no_lesson = Text("The ZIP file must contain exactly one lesson: a folder such as 01-elections with lesson.md.")
    bad_path = Text("The file {name} is outside the lesson's folder, occurs twice, or has a name that isn't allowed.")
    not_text = Text("The file {name} isn't UTF-8 text. A lesson can only contain text files.")
