"""The steps with which handlers compare a message's term with their own (5.1)."""

from itertools import permutations

from raft_core.practice.listings.languages import INDENT
from raft_core.practice.listings.listing import Fault, Form, Step
from raft_core.practice.listings.texts import HandlerTexts
from raft_core.practice.misconceptions.candidates import NEVER_STEPS_DOWN
from raft_core.practice.misconceptions.elections import KEEPS_OLD_VOTE
from raft_core.practice.problem import Misconception


def adopt_new_term(message: str, *, is_follower: bool = False) -> Step:
    """Create the step that handles a later term.

    An optional statement makes the block's length vary, so that a missing statement does not show in its shape.
    """
    clear_vote, step_down, forget_leader = "self.$vote = None", "self.$role = Role.FOLLOWER", "self.leader_id = None"
    needed = {KEEPS_OLD_VOTE: clear_vote} | ({} if is_follower else {NEVER_STEPS_DOWN: step_down})
    faults = [Fault(misconception, f"\n{INDENT}{statement}", "") for misconception, statement in needed.items()]
    forms = []
    for condition, extra in (
        (f"{message}.term > self.$term", ()),
        (f"{message}.term > self.$term", (forget_leader,)),
        (f"self.$term < {message}.term", (forget_leader,)),
    ):
        for statements in permutations(needed.values()):
            lines = (f"if {condition}:", f"self.$term = {message}.term", *extra, *statements)
            forms.append(Form(f"\n{INDENT}".join(lines), *(faults if extra else ())))
    return Step(HandlerTexts.new_term(), *forms)


def refuse_stale_request(misconception: Misconception | None = None) -> Step:
    """Create the step that refuses a request of an earlier term. It comes after `adopt_new_term`."""
    forms = (
        ("if $req.term < self.$term:\n    $ok = False", " < ", " > "),
        ("if self.$term > $req.term:\n    $ok = False", " > ", " < "),
        ("$ok = $ok and $req.term == self.$term", " == ", " <= "),
        ("$ok = $ok and self.$term <= $req.term", " <= ", " >= "),
    )
    return Step(
        HandlerTexts.stale_request(),
        *(Form(text, *([Fault(misconception, old, new)] if misconception else [])) for text, old, new in forms),
        movable=True,
    )


def ignore_stale_reply(role: str, misconception: Misconception) -> Step:
    """Create the step that ignores a reply to an earlier term or role. It comes after `adopt_new_term`."""
    other_role = f"self.$role != Role.{role}"
    return Step(
        HandlerTexts.stale_reply(),
        Form(f"if {other_role} or $reply.term < self.$term:\n    return", Fault(misconception, " < ", " > ")),
        Form(f"if self.$term > $reply.term or {other_role}:\n    return", Fault(misconception, " > ", " < ")),
        Form(
            f"let current = self.$term <= $reply.term\nif {other_role} or not current:\n    return",
            Fault(misconception, " <= ", " >= "),
        ),
    )
