"""Many viewers in one event loop, with the arrival times of their frames."""

from __future__ import annotations

import json
import selectors
from bisect import bisect_left
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from functools import lru_cache
from time import monotonic, sleep
from typing import Final

import orjson

from tools.bench.load.line import Line, room_path

STEPS: Final = b'{"type":"steps"'
KEYFRAME: Final = b'{"type":"keyframe"'
ACCEPTED: Final = b'{"type":"accepted"'
REFUSED: Final = b'{"type":"refused"'
ERROR: Final = b'{"type":"error"'
SETTLE_S: Final = 10.0


@dataclass(slots=True)
class Viewer:
    """A connection that records when each position arrived, and whether a step was missing."""

    line: Line
    reached: list[int] = field(default_factory=list)
    at: list[float] = field(default_factory=list)
    accepted: dict[int, int] = field(default_factory=dict)
    refused: int = 0
    steps: int = 0
    missing: int = 0
    keyframes: int = 0
    errors: list[str] = field(default_factory=list)

    @property
    def last(self) -> int:
        """The last position received."""
        return self.reached[-1] if self.reached else 0

    def take(self, text: bytes, now: float) -> None:
        """Record a frame."""
        if text.startswith(STEPS):
            first, last, count = _span(text)
            if count:
                if self.reached and first != self.reached[-1] + 1:
                    self.missing += abs(first - self.reached[-1] - 1)
                self.missing += last - first + 1 - count
                self.steps += count
                self.reached.append(last)
                self.at.append(now)
        elif text.startswith(KEYFRAME):
            self.keyframes += 1
            if self.keyframes == 1:
                self.reached.append(json.loads(text)["position"])
                self.at.append(now)
        elif text.startswith(ACCEPTED):
            frame = json.loads(text)
            self.accepted[frame["request"]] = frame["position"]
        elif text.startswith(REFUSED):
            self.refused += 1
        elif text.startswith(ERROR):
            self.errors.append(json.loads(text)["says"])

    def seen_at(self, position: int) -> float | None:
        """Return the arrival time of the step at a position."""
        place = bisect_left(self.reached, position)
        return self.at[place] if place < len(self.at) else None


@lru_cache(maxsize=1_024)
def _span(text: bytes) -> tuple[int, int, int]:
    """Return the first position, last position and step count of a `steps` frame, which all viewers share."""
    positions = [step["position"] for step in orjson.loads(text)["steps"]]
    return (positions[0], positions[-1], len(set(positions))) if positions else (0, 0, 0)


class Crowd:
    """A set of viewers whose sockets are read as data arrives."""

    def __init__(self) -> None:
        self.viewers: list[Viewer] = []
        self._selector = selectors.DefaultSelector()

    def join(self, port: int, seat: dict[str, str], role: str = "watch") -> Viewer:
        """Connect a new viewer."""
        return self.add(Viewer(Line(port, room_path(seat["room"], seat[role]))))

    def add(self, viewer: Viewer) -> Viewer:
        """Add a connected viewer."""
        self.viewers.append(viewer)
        self._selector.register(viewer.line.socket, selectors.EVENT_READ, viewer)
        self._read(viewer)
        return viewer

    def run(self, until: float, acts: Iterable[tuple[float, Callable[[], None]]] = ()) -> None:
        """Read until a monotonic time, and run the actions, which are sorted by time."""
        waiting = list(acts)[::-1]
        while (now := monotonic()) < until:
            while waiting and waiting[-1][0] <= now:
                waiting.pop()[1]()
            next_s = min(until, waiting[-1][0] if waiting else until) - monotonic()
            # Windows cannot select from no sockets.
            if not self._selector.get_map():
                sleep(max(0.0, next_s))
                continue
            for key, _ in self._selector.select(max(0.0, next_s)):
                self._read(key.data)

    def settle(self, viewers: Iterable[Viewer]) -> bool:
        """Wait until the viewers have reached the same position. Return False on a timeout."""
        watched = list(viewers)
        deadline = monotonic() + SETTLE_S
        while monotonic() < deadline:
            self.run(monotonic() + 0.3)
            if len({viewer.last for viewer in watched}) == 1:
                return True
        return False

    def close(self) -> None:
        """Close all connections."""
        for viewer in self.viewers:
            viewer.line.close()
        self._selector.close()

    def _read(self, viewer: Viewer) -> None:
        now = monotonic()
        for text in viewer.line.receive():
            viewer.take(text, now)
        if viewer.line.code is not None:
            self._selector.unregister(viewer.line.socket)
