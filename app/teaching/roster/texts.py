"""The messages about rosters and joining."""

from raft_core.phrase import Text, Texts


class RosterErrors(Texts):
    """Reasons why a roster, a name or an attempt to join is refused."""

    refused = Text("The list can't be used: {reason}.")
    too_large = Text("The list is larger than {size} MB. Remove the columns that don't identify students.")
    control_character = Text(
        "The text contains an invisible control character ({code}). Type it again instead of pasting it."
    )
    direction_mark = Text(
        "The text contains an invisible character that changes the text direction ({code}). Type it again instead of "
        "pasting it."
    )
    namesake_id = Text("Several students are named {name}. Enter your student ID too.")
    namesake_login = Text("Several students are named {name}. Enter your login too.")
    namesake_email = Text("Several students are named {name}. Enter your email address too.")
    namesake_number = Text(
        "Several students are named {name}. If the roster has your student ID, login or email address, enter that. "
        "Otherwise, ask your instructor for your number and enter it after your name, as in “{example}”."
    )
    wrong_identifier = Text("The list has no {name} with “{value}”. Check it for typos, or ask your instructor.")
    identifier_needed = Text(
        "You can't join under this name. If it's yours, enter the student ID, login or email address that your "
        "instructor has for you."
    )
    dropped = Text("You're no longer on the roster. If that's a mistake, ask your instructor.")
    joined_already = Text(
        "Someone has already joined as {identity}. If that was you, ask your instructor for a link to rejoin."
    )
    too_many_joins = Text("Too many names were chosen or released from your network. Wait a moment and try again.")
    name_is_graded = Text("Work was already graded under this name. Ask your instructor to correct the name.")
    stale_preview = Text("The course roster has changed since this preview. Check it again.")
    no_such_request = Text("The student has withdrawn or changed this request.")


class RosterConflicts(Texts):
    """Reasons why a row of a new roster could give one student's work to another."""

    taken = Text("{value} belongs to {name}; check whether a column has shifted")
    other_person = Text(
        "{value} belongs to {name}, but the name and another identifier differ. If it is the same student, change one "
        "field at a time"
    )
    other_name = Text("{value} belongs to {name}, but this row has a different name")
    other_id = Text("{name} has the ID {value}, but this row has a different one")
    lacks_id = Text("students identify themselves by their ID, but this row doesn't have one")
    lacks_email = Text("students identify themselves by email address, but this row doesn't have one")


class RosterNotes(Texts):
    """Notes for staff about students."""

    namesake = Text("another row has the same name; they count as two students")
    merged = Text("the same student as line {line}")
    listed_again = Text("was dropped, or not on the uploaded roster")
    stays_dropped = Text("was dropped and stays dropped")
    dropped_but_listed = Text("was dropped, but is in this list")
    absent = Text("isn't in this list")
    too_long = Text("the table is too long for a roster, which can have at most {most} students")
