"""Detection of a program that gives its timers milliseconds, seconds or nanoseconds instead of microseconds."""

from collections import Counter
from typing import Final

from raft_core.ids import ServerId
from raft_core.programs.exchange import Compared, Deviation, Exchange
from raft_core.role import LEADER
from raft_core.settings import Settings

TOO_SHORT: Final = "timer far too short"
TOO_LONG: Final = "timer far too long"
FACTOR: Final = 100
"""The factor between a time and the cluster's from which no design explains it."""
MIN_ROUNDS: Final = 10
"""The number of times in a row that a short timer has to send. A program may use one to poll, or to send at once."""


class TimerUnits:
    """The settings of the timer that each server needs in its role."""

    def __init__(self) -> None:
        self._first_short: dict[tuple[ServerId, str], Exchange] = {}
        self._rounds: Counter[tuple[ServerId, str]] = Counter()
        self._is_reported = False

    def note(self, exchange: Exchange, settings: Settings) -> Deviation | None:
        """Record an answer, and return the one that first set a timer in the wrong unit, once that is certain."""
        name = "heartbeat" if exchange.after.role.kind == LEADER else "election"
        span, key = exchange.moment.answer.timers.get(name), (exchange.after.id, name)
        if span is None or self._is_reported:
            return None
        usual = (settings.heartbeat, settings.heartbeat) if name == "heartbeat" else settings.election_timeout
        if span[0] >= FACTOR * usual[0]:
            return self._report(exchange, name, usual, TOO_LONG)
        has_expired = exchange.timer == name
        if FACTOR * span[1] > usual[1] or (has_expired and not exchange.sent):
            self._first_short.pop(key, None)
            self._rounds[key] = 0
            return None
        first = self._first_short.setdefault(key, exchange)
        self._rounds[key] += has_expired
        return self._report(first, name, usual, TOO_SHORT) if self._rounds[key] >= MIN_ROUNDS else None

    def _report(self, exchange: Exchange, name: str, usual: tuple[int, int], kind: str) -> Deviation:
        self._is_reported = True
        span = exchange.moment.answer.timers[name] or usual
        row = Compared(f"{name} timer", format_span(*span), format_span(*usual))
        differs = f"Your program set the {name} timer to {row.yours}, not to {row.reference}"
        given = f"{'heartbeat interval' if name == 'heartbeat' else 'election timeout'} that the server starts with"
        rule = f"Times are in microseconds, so {usual[0] / 1000:g} ms is {usual[0]}. Use the {given}, unchanged."
        headline = f"{exchange.after.name}'s {name} timer is far too short." if kind == TOO_SHORT else ""
        return Deviation(exchange, row, differs, rule, kind, is_cautious=True, headline=headline)


def format_span(shortest_us: int, longest_us: int) -> str:
    """Format a time, or a range of times, in milliseconds."""
    start = f"{shortest_us / 1000:g} to " if shortest_us < longest_us else ""
    return f"{start}{longest_us / 1000:g} ms"
