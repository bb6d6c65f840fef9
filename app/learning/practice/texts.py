"""The texts of the practice service."""

from raft_core.phrase import Text, Texts


class PracticeErrors(Texts):
    """The reasons for refusing a request."""

    unknown_type = Text("There is no problem type {name}.")
    bad_level = Text("The level must be 1, 2 or 3.")
    bad_topic = Text("This level has no such topic.")
    bad_seed = Text("The seed must be a whole number from 0 to {highest}.")
    changed = Text("The server was updated, and this problem has changed since you opened it. Reload the page.")
    one_answer = Text("A preview takes exactly one answer.")
    busy = Text("The server is busy with other problems. Try again in a few seconds.")
    too_many = Text("Too many practice requests came from your address. Try again in {seconds:second|seconds}.")
    rate = Text("at most {count} requests a minute")
    foreign_origin = Text("A page from {origin} can't submit answers here.")


class GradedErrors(Texts):
    """The reasons for refusing a request about graded problems."""

    unknown_exercise = Text("This assignment has no such problem type.")
    unknown_problem = Text("This problem isn't available. Problems of the same type open one at a time.")
    not_posed = Text("This problem hasn't been opened. Reload the page.")
    already_answered = Text("You have already answered this, and the first answer counts. Reload the page to see it.")
    closed = Text("This assignment is closed.")
    too_many = Text("A quiz can have at most {count} problems.")
    quiz_started = Text("Students have started this quiz, so its problems can't change.")
    quiz_never_closes = Text("A quiz needs a due date, because students see their results only after that date.")
    no_example = Text("There is no example of this misconception that a lecture can show.")
    no_lecture = Text("Start a lecture in this course first.")


class PathTexts(Texts):
    """The core set and the self-test, on the practice pages."""

    core = Text("The core set")
    core_in_short = Text(
        "These {count} levels cover all six outcomes in about {minutes} minutes. Press Continue to go through them. "
        "All levels together take about {hours} hours."
    )
    minutes = Text("{minutes} min")
    level_time = Text("About {minutes:minute|minutes} to master.")
    self_test = Text("Self-test")
    take_self_test = Text("Take the self-test")
    self_test_in_short = Text(
        "{count} mixed problems without hints, in about {minutes} minutes. At the end you'll see what to review."
    )


class Outcomes(Texts):
    """The six outcomes of docs/instructors/outcomes.md, addressed to the student."""

    title_1 = Text("Explain why consensus is needed")
    summary_1 = Text("Why linearizability and automatic elections need consensus, and what no algorithm can promise.")
    title_2 = Text("Trace a write")
    summary_2 = Text("From the client to the state machine, with every disk and every quorum along the way.")
    title_3 = Text("Apply the election restriction")
    summary_3 = Text("Who may become leader, and why safety depends on it.")
    title_4 = Text("Diagnose a cluster")
    summary_4 = Text("Find a fault by looking at leader stability, commit latency, elections and snapshots.")
    title_5 = Text("Choose a way to read")
    summary_5 = Text("Read-index or lease, and what each assumes about clocks.")
    title_6 = Text("Reason about partitions")
    summary_6 = Text("Which side continues, which entries survive, and why odd sizes are preferred.")
