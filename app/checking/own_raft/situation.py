"""The events that a test script is about, and the observer that tells whether they happened."""

from __future__ import annotations

import re
from dataclasses import dataclass
from functools import lru_cache
from typing import Final, cast

from raft_core.event import MessageDelivered, MessageSent
from raft_core.ids import SERVER_NAMES
from raft_core.messages import (
    AppendEntries,
    AppendEntriesReply,
    InstallSnapshot,
    Message,
    PreVoteReply,
    ProgramMessage,
    RequestVoteReply,
)
from raft_core.script import parse
from raft_core.script.directive import Expect
from raft_core.script.predicate import Predicate, View

_SELECTOR: Final = re.compile(r"(S\d|\*)>(S\d|\*)(?: ([A-Z]\w+))?(?: (accepted|refused))?")


@dataclass(slots=True, frozen=True)
class Selector:
    """A set of messages, such as `S2>S1 RequestVoteReply refused` or `S1>*`."""

    source: str
    target: str
    type_name: str = ""
    outcome: str = ""

    @classmethod
    def parse(cls, text: str) -> Selector:
        """Parse a selector. Raises ValueError."""
        if (found := _SELECTOR.fullmatch(text)) is None:
            raise ValueError(f"{text!r} selects no messages; write it like 'S2>S1 RequestVoteReply refused'")
        return cls(*found.groups(""))

    def matches(self, message: Message) -> bool:
        return (
            self.type_name in ("", message.type_name)
            and self.source in ("*", SERVER_NAMES[message.source])
            and self.target in ("*", SERVER_NAMES[message.target])
            and self.outcome in ("", _outcome(message))
        )


@dataclass(slots=True, frozen=True)
class Event:
    """Something that has to happen from `line` of a script on, or else the script has tested nothing.

    It happens when the predicate `condition` holds. With `messages`, it happens when one of them arrives in such a
    state, and the predicate may use that message's `{term}` and last `{index}`, which are 0 if unknown.
    """

    line: int
    says: str
    condition: str
    messages: Selector | None = None

    @classmethod
    def parse(cls, line: int, says: str, when: str) -> Event:
        """Parse `PREDICATE` or `SELECTOR: PREDICATE`. Raises ValueError."""
        selector, _, condition = when.rpartition(": ")
        return cls(line, says, condition, Selector.parse(selector) if selector else None)

    def holds(self, view: View, message: Message | None = None) -> bool:
        """Return whether the condition holds."""
        fields = {"term": getattr(message, "term", 0), "index": _last_index(message)}
        return _parse_predicate(self.condition.format_map(fields)).holds(view)


class EventWatcher:
    """An observer of one run. `missing` has the events that have not happened yet.

    `refusals` describes who refused a vote in the latest election.
    """

    def __init__(self, events: tuple[Event, ...]) -> None:
        self.missing = list(events)
        self.refusals: list[str] = []
        self.has_unknown_messages = False
        # For each event, the messages in flight that would make it happen by arriving next.
        self._awaited: dict[Event, set[int]] = {}

    def observe(self, view: View, line: int) -> None:
        """Look at the latest step, which belongs to a line of the script."""
        arrived = set()
        for each in view.world.events:
            if isinstance(each, MessageSent):
                self.has_unknown_messages |= isinstance(each.message, ProgramMessage)
            elif isinstance(each, MessageDelivered):
                arrived.add(each.number)
                if isinstance(message := each.message, (PreVoteReply, RequestVoteReply)) and not message.vote_granted:
                    vote = "pre-vote" if isinstance(message, PreVoteReply) else "vote"
                    self.refusals.append(f"{SERVER_NAMES[message.source]} refused its {vote}")
        self.missing = [each for each in self.missing if each.line > line or not self._happens(each, view, arrived)]

    def _happens(self, event: Event, view: View, arrived: set[int]) -> bool:
        if event.messages is None:
            return event.holds(view)
        if arrived.intersection(self._awaited.get(event, ())):
            return True
        flights = [flight for flight in view.world.flights() if event.messages.matches(flight.message)]
        self._awaited[event] = {flight.number for flight in flights if event.holds(view, flight.message)}
        return False


@lru_cache(maxsize=1024)
def _parse_predicate(text: str) -> Predicate:
    [directive] = parse(f"cluster S1 S2 S3 S4 S5\nexpect {text}", "when").directives
    return cast("Expect", directive.action).predicate


def _outcome(message: Message) -> str:
    if isinstance(message, PreVoteReply | RequestVoteReply):
        return "accepted" if message.vote_granted else "refused"
    if isinstance(message, AppendEntriesReply):
        return "accepted" if message.success else "refused"
    return ""


def _last_index(message: Message | None) -> int:
    if isinstance(message, AppendEntries):
        return message.prev_log_index + len(message.entries)
    if isinstance(message, InstallSnapshot):
        return message.last_included_index
    return message.match_index if isinstance(message, AppendEntriesReply) else 0
