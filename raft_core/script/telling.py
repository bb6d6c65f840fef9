"""Steps as sentences, for the transcript of a script."""

from collections.abc import Callable
from typing import Any, Final

from raft_core import event as happened
from raft_core.descriptions.table import TABLE, text_for
from raft_core.descriptions.values import entries_of, value_of
from raft_core.event import Event
from raft_core.explain import Verdict
from raft_core.ids import SERVER_NAMES, ServerId, server_names
from raft_core.machine import RETURNING
from raft_core.messages import InstallSnapshot
from raft_core.node import Node
from raft_core.phrase import Value
from raft_core.role import LEADER
from raft_core.script.predicate import written
from raft_core.sim.step import Step
from raft_core.sim.world import World


class ToldStep:
    """A step, the world after it, and its lazily computed verdicts."""

    __slots__ = ("_explain", "step", "world")

    def __init__(self, step: Step, world: World, explain: Callable[[], list[Verdict]]) -> None:
        self.step = step
        self.world = world
        self._explain = explain

    def node(self, server: ServerId) -> Node:
        """Return a server's node after the step."""
        return self.world.server(server).node

    def refusal_by(self, rule: str) -> str:
        """Return the reason and citation of a rule's refusal as the end of a sentence, or "" if it did not refuse."""
        for verdict in self._explain():
            clause = verdict.deciding
            if verdict.rule == rule and not verdict.holds and clause is not None:
                return f": {clause.says} ({clause.citation})"
        return ""


def clock(time_us: int) -> str:
    """Format a simulated time as seconds with three decimals."""
    return f"{time_us // 1_000_000}.{time_us // 1_000 % 1_000:03}s"


def told_briefly(moment: ToldStep) -> str:
    """Describe only a step's notable events. Return "" if there are none."""
    return " ".join(_sentences(moment, _is_news))


def told_fully(moment: ToldStep) -> str:
    """Describe everything that a step did, including sent and lost messages."""
    sentences = _sentences(moment, lambda *_: True)
    sentences += _ignored_snapshot(moment)
    sentences += _messages(moment.step)
    return " ".join(sentences)


def told_with_cause(moment: ToldStep) -> str:
    """Describe a step's cause and everything that it did."""
    cause = moment.step.cause.says
    return f"{cause[:1].upper()}{cause[1:]}. {told_fully(moment)}".rstrip()


def _sentences(moment: ToldStep, lines: Callable[[Event, ToldStep], bool]) -> list[str]:
    """Return a sentence for each selected event."""
    found = [_line(event, moment) for event in moment.step.events if lines(event, moment)]
    return [line for line in found if line]


def _line(event: Event, moment: ToldStep) -> str:
    telling = TABLE.get(type(event))
    text = text_for(telling.line, event) if telling is not None else None
    if text is None:
        return ""
    if isinstance(event, happened.ConfigurationAppended) and (unused := _unused_configuration(event, moment)):
        return unused
    return text(**{field: _value(event, field, moment) for field in text.fields})


def _unused_configuration(event: happened.ConfigurationAppended, moment: ToldStep) -> str:
    """Describe a configuration that a later entry of the same step replaces, or that a changed rule ignores."""
    node, members = moment.node(event.server), value_of(event, "members")
    if members == node.configuration.words:
        return ""
    says = f"{node.name} has configuration {members} in its log (index {event.index})"
    is_replaced = any(index > event.index and each is node.configuration for index, each in node.configurations)
    return f"{says}." if is_replaced else f"{says}, but still uses {node.configuration.words}."


def _value(event: Event, field: str, moment: ToldStep) -> Value:
    """Return the value of a sentence's {field}, taken from the world or the event."""
    known = OF_THE_WORLD.get(field)
    return known(event, moment) if known is not None else value_of(event, field)


def _ignored_snapshot(moment: ToldStep) -> list[str]:
    """Say why a server has ignored a snapshot or a chunk. That has no event, and the reply does not show it."""
    for event in moment.step.events:
        if isinstance(event, happened.MessageDelivered) and isinstance(event.message, InstallSnapshot):
            name = SERVER_NAMES[event.message.target]
            for rule, what in (("installs_snapshot", "snapshot"), ("accepts_chunk", "chunk")):
                if why := moment.refusal_by(rule):
                    return [f"{name} ignores the {what}{why}."]
    return []


def _messages(step: Step) -> list[str]:
    """Describe sent and lost messages, with one sentence for each type and source."""
    sent: dict[tuple[int, str], list[int]] = {}
    lost: dict[str, int] = {}
    for event in step.events:
        if isinstance(event, happened.MessageSent):
            message = event.message
            sent.setdefault((message.source, message.type_name), []).append(message.target)
        elif isinstance(event, happened.MessageDropped):
            lost[_LOST[event.reason]] = lost.get(_LOST[event.reason], 0) + 1
    said = [
        f"{SERVER_NAMES[source]} sends {type_name} to {server_names(list(dict.fromkeys(targets)))}."
        for (source, type_name), targets in sent.items()
    ]
    said += [f"{count} message{'s are' if count > 1 else ' is'} lost: {why}." for why, count in lost.items()]
    return said


_LOST: Final = {
    "loss": "by chance",
    "cut": "the link is cut",
    "down": "the server is stopped",
    "dropped": "dropped by hand",
}


def _entries(event: Any, moment: ToldStep) -> str:  # noqa: ANN401 - the events have no type in common
    """Describe the content of an event's entries."""
    words = [entry.words for entry in moment.node(event.server).log.whole.entries(*entries_of(event))]
    return ", ".join(words) if len(words) <= 3 else f"{words[0]} and {len(words) - 1} more"


def _commits(event: happened.CommitAdvanced, moment: ToldStep) -> str:
    return "commits" if _leads(event.server, moment) else "learns of the commit of"


def _leads(server: ServerId, moment: ToldStep) -> bool:
    return moment.node(server).role.kind == LEADER


def _why(event: Event, moment: ToldStep) -> str:
    if isinstance(event, happened.PreVoteAnswered):
        return moment.refusal_by("may_grant_pre_vote")
    return moment.refusal_by("may_grant_vote" if isinstance(event, happened.VoteRefused) else "accepts_entries")


def _operation(event: happened.ClientCompleted, moment: ToldStep) -> str:
    operation = moment.world.clients[event.client].operation
    return operation.command.words if operation is not None else "its operation"


def _answer(event: happened.ClientCompleted, moment: ToldStep) -> str:
    operation = moment.world.clients[event.client].operation
    reads = operation is not None and operation.command.op in RETURNING
    return f" and got {written(event.result)}" if reads else ""


def _unsure(event: happened.ClientCompleted, moment: ToldStep) -> str:
    operation = moment.world.clients[event.client].operation
    # a read changes nothing, whether it is answered or not
    reads = operation is not None and operation.command.op == "get"
    return "" if reads else "; nobody knows its outcome"


OF_THE_WORLD: Final[dict[str, Callable[[Any, ToldStep], str]]] = {
    "entries": _entries,
    "commits": _commits,
    "why": _why,
    "operation": _operation,
    "answer": _answer,
    "unsure": _unsure,
}

BRIEF: Final = frozenset(
    {
        happened.ElectionStarted,
        happened.BecameLeader,
        happened.SteppedDown,
        happened.VoteRefused,
        happened.EntriesRejected,
        happened.EntriesTruncated,
        happened.CommitAdvanced,
        happened.ClientRetried,
        happened.ClientMessageLost,
        happened.ClientCompleted,
        happened.PreVoteStarted,
        happened.CandidateIgnored,
        happened.TransferStarted,
        happened.TransferEnded,
        happened.ConfigurationAppended,
        happened.ConfigurationRestored,
        happened.SnapshotTaken,
        happened.SnapshotStarted,
        happened.SnapshotInstalled,
    }
)
"""The events that are reported while time runs freely."""


def _is_news(event: Event, moment: ToldStep) -> bool:
    """Return whether to report an event while time runs freely. A follower's commit is omitted."""
    if isinstance(event, happened.PreVoteAnswered):
        return not event.granted
    is_hearsay = isinstance(event, happened.CommitAdvanced) and not _leads(event.server, moment)
    return type(event) in BRIEF and not is_hearsay
