"""The actions of the original run that another run doesn't have, each with the reason."""

from collections.abc import Iterator
from typing import Final

from raft_core.analysis.facts.action_sentences import describe_action
from raft_core.analysis.facts.actions import list_actions
from raft_core.analysis.reruns.other_run import OtherRun
from raft_core.phrase import Phrase, Text, Texts

MAX_NAMED: Final = 3


class Dropped(Texts):
    """The sentences about actions that weren't repeated."""

    refused = Text("This run drops an action: {action} It is refused, because {reason}.")
    more_refused = Text("It also drops {count:more action|more actions}.")
    too_late = Text("This run ends too early for {count:later action|later actions}.")


def list_dropped(other: OtherRun, last: int) -> Iterator[Phrase]:
    """Yield the sentences about the refused actions, and about those after the position `last` of the original."""
    timeline, branch = other.original.session.timeline, other.original.branch
    actions, refusals = list_actions(timeline, branch), dict(zip(other.impossible, other.refusals, strict=True))
    dropped = [action for action in actions if any(each.position in refusals for each in action.records)]
    for action in dropped[:MAX_NAMED]:
        reason = next(refusals[each.position].says for each in action.records if each.position in refusals)
        yield Dropped.refused(reason=reason, action=describe_action(timeline, branch, action))
    if len(dropped) > MAX_NAMED:
        yield Dropped.more_refused(len(dropped) - MAX_NAMED)
    if count := sum(action.first > last for action in actions):
        yield Dropped.too_late(count)
