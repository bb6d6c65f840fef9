"""The places on the screen of a decision's marks, as the targets of docs/reference/lesson-format.md."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, Final

from raft_core.analysis.decisions.find import Look, MarkedDecision, MarkedLabel
from raft_core.analysis.decisions.texts import SPOKEN_SIGNS, Decides, Remarks
from raft_core.ids import server_name
from raft_core.marks import MarkedValue
from raft_core.messages import AppendEntries, Message
from raft_core.phrase import Phrase
from raft_core.sim.world import World

_ENDS: Final = ("last_term", "last_index")
_IN_LOG: Final = (*_ENDS, "term_at", "index", "log_start", "copy", "commit_index", "last_applied")


@dataclass(slots=True, frozen=True)
class PlacedLabel:
    """A label, and the targets that it points at."""

    look: Look
    says: Phrase
    reason: Phrase | None
    targets: list[str]


def describe_decision(decision: MarkedDecision, world: World, t: Callable[[str], str] = str) -> dict[str, Any]:
    """Return the figure of a decision in a world at or after its step, with its texts translated by `t`."""
    labels, message = place_labels(decision, world), decision.message
    places = [mark for label in decision.labels for mark in (*label.marks, *label.context)]
    involved = {decision.server, message.source if message else decision.server, *(mark.server for mark in places)}
    is_request = decision.kind == "entries"
    return {
        "labels": [
            {"look": each.look, "says": t(each.says), "reason": t(each.reason or ""), "targets": each.targets}
            for each in labels
        ],
        "servers": [server_name(server) for server in sorted(involved)],
        "sent": _find_sent(message, world) if is_request and isinstance(message, AppendEntries) else "",
        "spoken": " ".join(_speak(label, t) for label in labels),
        "is_routine": decision.is_routine,
    }


def place_labels(decision: MarkedDecision, world: World) -> list[PlacedLabel]:
    """Find a decision's marks in a world. A value that has changed since is not marked there, but on its message."""
    message, own = decision.message, server_name(decision.server)
    labels = [
        PlacedLabel(label.look, label.says, label.reason, _list_targets(decision, label, world) or [own])
        for label in decision.labels
    ]
    marks = [mark for label in decision.labels for mark in label.marks]
    if message is not None and (says := next(_describe_message(message, marks, world), None)):
        labels.insert(0, PlacedLabel("message", says, None, [server_name(message.source), own]))
    return labels


def _speak(label: PlacedLabel, t: Callable[[str], str]) -> str:
    """Return a label as a sentence, with words for its signs."""
    says = t(
        Decides.because(decision=label.says, reason=label.reason) if label.reason else Decides.sentence(label.says)
    )
    for sign, words in SPOKEN_SIGNS.items():
        says = says.replace(sign, t(words()))
    return says


def is_current(mark: MarkedValue, world: World) -> bool:
    """Return whether a world still has a marked entry where it was compared."""
    log = world.server(mark.server).node.log
    if mark.kind in _ENDS:
        return (log.last_index, log.last_term) == (mark.index, mark.value)
    return mark.kind != "term_at" or mark.index < log.base_index or log.term_at(mark.index) == mark.value


def _list_targets(decision: MarkedDecision, label: MarkedLabel, world: World) -> list[str]:
    """Return each server's marked entries, or the server itself if none of its entries can be marked."""
    marks, targets = (*label.marks, *label.context), []
    is_about_logs = any(mark.kind in _IN_LOG for mark in marks)
    for server in dict.fromkeys(mark.server for mark in marks):
        name, node = server_name(server), world.server(server).node
        own = [mark for mark in marks if mark.server == server]
        in_log = [mark for mark in own if mark.kind in _IN_LOG and mark.index > 0]
        indices = {mark.index for mark in in_log if is_current(mark, world)}
        found = [f"{name}.snapshot"] if any(index <= node.log.base_index for index in indices) else []
        found += [_name_range(name, *each) for each in _list_ranges(i for i in indices if i > node.log.base_index)]
        if decision.kind == "entries" and any(not is_current(mark, world) and not mark.is_sent for mark in in_log):
            found.append(f"{name}.removed")
        # The label of the message stands for the values that it carried.
        is_on_message = all(mark.is_sent and (mark.kind == "term" or not is_current(mark, world)) for mark in own)
        targets += found or ([] if is_on_message else [f"{name}.log" if is_about_logs else name])
    return targets


def _list_ranges(indices: Iterable[int]) -> list[tuple[int, int]]:
    ranges: list[tuple[int, int]] = []
    for index in sorted(indices):
        first = ranges.pop()[0] if ranges and ranges[-1][1] == index - 1 else index
        ranges.append((first, index))
    return ranges


def _name_range(server: str, first: int, last: int) -> str:
    return f"{server}:{first}" if first == last else f"{server}:{first}..{last}"


def _describe_message(message: Message, marks: Sequence[MarkedValue], world: World) -> Iterator[Phrase]:
    """Yield what was compared of a message, and can't be seen in its sender's log."""
    sender, kind = server_name(message.source), message.type_name
    for mark in marks:
        if mark.is_sent and mark.kind == "term":
            yield Remarks.message_term(sender=sender, message=kind, term=mark.value)
        elif mark.is_sent and not is_current(mark, world):
            text = Remarks.message_end if mark.kind in _ENDS else Remarks.message_entry
            yield text(sender=sender, message=kind, index=mark.index, term=mark.value)


def _find_sent(request: AppendEntries, world: World) -> str:
    """Return the range of the sender's log that a request carried, unless that log has changed there."""
    log = world.server(request.source).node.log
    if not request.entries or log.term_at(request.last_index) != request.entries[-1].term:
        return ""
    return _name_range(server_name(request.source), request.prev_log_index + 1, request.last_index)
