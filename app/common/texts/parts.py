"""Short texts that are inserted into other texts."""

from raft_core.phrase import Text, Texts


class Parts(Texts):
    """Fragments that are combined with the engine's texts or inserted into other texts."""

    sentence = Text("{clause}.")
    lines = Text("{first}\n{rest}")
    syntax_error = Text("syntax error")
    system_error = Text("system error {code}")
    no_client_sides = Text("in a lesson, clients reach every server. Use the sandbox to put a client on one side")
    preview_only = Text("this run is only a preview. Keep it to act on it, or close it to return to your own run")
    edge_only = Text("{directive} lets time pass, which is possible only at the live edge")
    forked = Text("You changed what happens after {seconds} s. This new run is branch {name}, and the old run is kept.")
    roster_unreadable = Text("the roster can't be read: {reason}")
    the_sandbox = Text("the sandbox")
    answered_already = Text("question {question} was already answered; the first answer counts")
    other_question_open = Text("question {question} isn't open; the open question is {open}")
    no_question_open = Text("question {question} isn't open; no question is open")
    not_an_answer = Text("{choice} isn't an answer to {question}; the answers are {answers}")
    nothing_to_pick = Text("nothing: there is nothing to pick from")
    items_in_order = Text("{items}, each once, in order, separated by commas")
    a_number = Text("a number such as 3 or 0.5")
    gradebook_unreadable = Text("the gradebook can't be read: {reason}")
    not_a_gradebook = Text("this isn't a Canvas gradebook, whose first line has the columns {columns}")
    one_lesson_only = Text("{form} covers one lesson; choose it with --lesson")
    attempts_deleted = Text("{name}: {count:earlier attempt was|earlier attempts were} deleted under this name.")
    other_attempts_deleted = Text("{count:attempt was|attempts were} deleted by students who haven't started over.")
    began_as = Text("{name}: started the work as {former}.")


class ClassRoles(Texts):
    """The names of the roles in a lecture."""

    learner = Text("learner")
    presenter = Text("presenter")
    owner = Text("owner")
    viewer = Text("viewer")
