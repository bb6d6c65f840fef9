"""Messages that a test script holds back or copies, to deliver them when they are out of date."""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Iterator
from functools import partial
from typing import Final

from app.checking.own_raft.message_summaries import MessageSummaries
from app.checking.own_raft.situation import Selector
from raft_core.ids import ServerId
from raft_core.sim.intervention import (
    DelayMessage,
    DeliverMessage,
    DropMessage,
    DuplicateMessage,
    Intervention,
    OnMessageWithId,
)
from raft_core.sim.server import Flight
from raft_core.sim.world import World

_HOLD: Final = partial(DelayMessage, by_us=600_000_000)
"""A delay that outlasts every script."""
Copy = tuple[int, ServerId, ServerId, Hashable]
"""The identity of a copy across runs: the number of earlier `repeat` commands, its link, and its kind."""


class LateMessages:
    """The messages that one run keeps in flight. Its methods yield interventions, which have to run at once.

    `repeated` has the copies that were delivered. With `only`, no other copies are made.
    """

    def __init__(
        self, world: Callable[[], World], summaries: MessageSummaries, only: Collection[Copy] | None = None
    ) -> None:
        self.repeated: list[Copy] = []
        self._world = world
        self._summaries = summaries
        self._only = only
        self._selector: Selector | None = None
        self._copies = False
        self._round = 0
        self._kept: dict[int, Copy] = {}

    @property
    def is_collecting(self) -> bool:
        return self._selector is not None

    @property
    def flights(self) -> list[Flight]:
        """The kept messages, oldest first. Those on a link that was cut are lost."""
        return [flight for flight in self._world().flights() if flight.number in self._kept]

    def execute(self, command: str) -> Iterator[Intervention]:
        """Run the command of a `# messages:` comment."""
        match command.split(maxsplit=1):
            case ["hold" | "copy" as verb, selector]:
                self._selector, self._copies = Selector.parse(selector), verb == "copy"
                yield from self.collect()
            case ["release"]:
                self._selector = None
                for flight in self.flights:
                    yield aim(DeliverMessage, flight, self._world())
            case ["repeat"]:
                for flight in self.flights:
                    yield aim(DuplicateMessage, flight, self._world())
                    key = self._kept[self._world().messages_sent] = self._kept.pop(flight.number)
                    self.repeated.append(key)
                    yield aim(DeliverMessage, flight, self._world())
                self._round += 1
            case _:
                raise ValueError(f"{command!r} isn't one of hold SELECTOR, release, copy SELECTOR and repeat")

    def collect(self) -> Iterator[Intervention]:
        """Hold the selected messages in flight, or copy the first one of each kind since the last `repeat`."""
        if self._selector is None:
            return
        for flight in self._world().flights():
            message = flight.message
            if flight.number in self._kept or not self._selector.matches(self._summaries[message]):
                continue
            key = self._round, message.source, message.target, (message.type_name, _shape(message.payload))
            if self._copies:
                if key in self._kept.values() or (self._only is not None and key not in self._only):
                    continue
                yield aim(DuplicateMessage, flight, self._world())
            self._kept[flight.number] = key
            yield aim(_HOLD, flight, self._world())


def aim(
    kind: Callable[[ServerId, ServerId, str], DelayMessage | DeliverMessage | DropMessage | DuplicateMessage],
    flight: Flight,
    world: World,
) -> Intervention:
    """Return an intervention on one message. It names the ID only if it must, because a fix may change the IDs."""
    message = flight.message
    action = kind(message.source, message.target, "" if message.type_name == "Message" else message.type_name)
    is_oldest = [each.number for each in action.matching(world)] == [flight.number]
    return action if is_oldest else OnMessageWithId(action, flight.number)


def _shape(value: object) -> Hashable:
    """Return the keys and booleans of JSON, which tell the kinds of message apart in any format."""
    if isinstance(value, dict):
        return frozenset((name, _shape(inner)) for name, inner in value.items())
    if isinstance(value, list):
        return frozenset(map(_shape, value))
    return value if isinstance(value, bool) else None
