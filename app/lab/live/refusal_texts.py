"""The sentences for refused actions. Where a learner can do something about a refusal, they say what."""

from typing import Final

from app.common.languages import Words
from app.common.wire.server import Refused
from app.lab.live.directives import sentence
from raft_core.ids import SERVER_NAMES
from raft_core.phrase import Text, Texts
from raft_core.script.directive import Action
from raft_core.sim.intervention import ChangeMembership, Refusal


class Remedies(Texts):
    """Plain sentences that replace the simulator's reasons, which quote the values that a rule compared."""

    not_caught_up = Text("{server} is still catching up. Wait, then promote it.")
    nothing_of_own_term = Text("Not yet: a new leader must commit an entry first. Try again once it has.")
    change_pending = Text("The previous membership change isn't committed yet. Wait for it, then try again.")
    transfer_pending = Text("The leader is handing over to another server. Wait, then try again.")
    no_leader = Text("There is no leader to ask. Try again once one is elected.")
    last_voter = Text("Nobody would be left to vote. Add another voter first.")
    operation_pending = Text("This client is still waiting for an answer. Let time pass, then try again.")
    nothing_to_compact = Text("This server has nothing new to snapshot. Get a write committed first.")
    no_configuration = Text("This server doesn't know the members yet. Wait until it has caught up.")


_BY_RULE: Final = {
    "nothing_of_own_term": Remedies.nothing_of_own_term,
    "change_pending": Remedies.change_pending,
    "transfer_pending": Remedies.transfer_pending,
    "no_leader": Remedies.no_leader,
    "last_voter": Remedies.last_voter,
    "operation_pending": Remedies.operation_pending,
    "nothing_to_compact": Remedies.nothing_to_compact,
    "no_configuration": Remedies.no_configuration,
}


def refused_frame(request: int, action: Action, refusal: Refusal, words: Words) -> Refused:
    """Return the reply to a refused action."""
    if refusal.rule == "not_caught_up" and isinstance(action, ChangeMembership):
        says = words(Remedies.not_caught_up(SERVER_NAMES[action.change.server]))
    elif refusal.rule in _BY_RULE:
        says = words(_BY_RULE[refusal.rule]())
    else:
        says = sentence(refusal.says, words)
    return Refused(request=request, rule=refusal.rule, says=says, section=refusal.citation or None)
