"""The actions of the original run that another run doesn't have, each with the reason."""

from collections.abc import Iterator
from typing import Final

from raft_core.analysis.reruns.other_run import OtherRun
from raft_core.analysis.why.moments import describe_action
from raft_core.phrase import Phrase, Text, Texts

MAX_NAMED: Final = 3


class Dropped(Texts):
    """The sentences about actions that weren't repeated."""

    refused = Text("This run drops an action: {action} It is refused, because {reason}.")
    more_refused = Text("It also drops {count:more action|more actions}.")
    too_late = Text("This run ends too early for {count:later action|later actions}.")


def list_dropped(other: OtherRun, last: int) -> Iterator[Phrase]:
    """Yield the sentences about the refused actions, and about those after the position `last` of the original."""
    original = other.original
    for position, refusal in zip(other.impossible[:MAX_NAMED], other.refusals, strict=False):
        yield Dropped.refused(reason=refusal.says, action=describe_action(original.step(position)))
    if len(other.impossible) > MAX_NAMED:
        yield Dropped.more_refused(len(other.impossible) - MAX_NAMED)
    records = original.session.timeline.recorded(original.branch)
    if count := sum(each.position > last and each.intervention is not None for each in records):
        yield Dropped.too_late(count)
