"""The measurements under load and their bounds."""

from __future__ import annotations

import itertools
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from operator import itemgetter
from random import Random
from time import monotonic
from typing import Final

from app.cli.benchmarks.table import FigureRow
from tools.bench.load.arrival import arrive
from tools.bench.load.crowd import Crowd, Viewer
from tools.bench.load.jumps import jump_in_class, open_late_step
from tools.bench.load.launches import launch_all
from tools.bench.load.lecture import Lecture
from tools.bench.load.line import Line, room_path
from tools.bench.load.rule_vote import vote_on_rules
from tools.bench.server import Server

CLUSTER: Final = "cluster S1 S2 S3 S4 S5 seed={seed} timing=classroom\nrun until leader != none within 60s\n"
ACTS: Final = ("cut S1-S2", "client c1 put x {n}", "heal S1-S2", "client c2 get x", "pause S3", "resume S3")
SESSION_EVERY_S: Final = 0.25
SANDBOX_EVERY_S: Final = 2.0
START_S: Final = 2.0
"""The time over which the sandboxes start to play. Starting at once would make their clocks tick at once too."""
STALL_BUFFER: Final = 4_096
STALL_ASKS: Final = 1_000
ANSWERING: Final = 30
"""The maximum number of concurrent answer requests."""

type Act = tuple[float, Callable[[], None]]
"""A monotonic time and the action to run then."""


@dataclass(frozen=True)
class Options:
    """The size and duration of the load."""

    viewers: int = 300
    sandboxes: int = 100
    students: int = 30
    seconds: float = 20.0
    every_s: float | None = None
    """The mean time between two actions in a room, if it is not the load's default."""
    auto: bool = False
    """Whether the rooms play at the speed Auto instead of 1x."""

    @property
    def limits(self) -> tuple[str, ...]:
        """The server options that admit this load."""
        most = self.viewers + self.sandboxes + 10
        names = ("--max-viewers", "--max-rooms", "--max-openings", "--max-members")
        return (*(f"{name}={most}" for name in names), f"--max-connections={3 * most}", "--stall-seconds=2")


class Presenter:
    """The viewer who controls a room, starts playback and sends interventions."""

    def __init__(self, viewer: Viewer, *, auto: bool = False) -> None:
        self.viewer = viewer
        self.sent: dict[int, float] = {}
        self._numbers = itertools.count(1)
        viewer.line.send(type="play", speed=1.0, auto=auto)

    def act(self) -> None:
        """Send the next intervention."""
        number = next(self._numbers)
        directive = ACTS[number % len(ACTS)].format(n=number)
        self.sent[number] = monotonic()
        self.viewer.line.send(type="intervene", request=number, directive=directive, branch="main", position=None)

    def waits_ms(self, viewers: list[Viewer]) -> Iterator[float]:
        """Yield the latency from each accepted intervention to its frame, for each viewer."""
        for number, position in self.viewer.accepted.items():
            for viewer in viewers:
                seen = viewer.seen_at(position)
                if seen is not None:
                    yield 1000 * (seen - self.sent[number])


def stall(server: Server, seat: dict[str, str]) -> Line:
    """Connect a viewer that requests more than the socket buffers hold, and never reads."""
    line = Line(server.port, room_path(seat["room"], seat["watch"]), STALL_BUFFER)
    for request in range(STALL_ASKS):
        line.send(type="seek", request=request, branch="main", position=1)
    return line


class Session:
    """A load in which all viewers watch one room with a presenter, and one viewer stops reading."""

    def __init__(self, server: Server, crowd: Crowd, options: Options) -> None:
        self._name = f"{options.viewers} viewers of one session"
        self._crowd = crowd
        self._seconds = options.seconds
        self._every_s = options.every_s or SESSION_EVERY_S
        seat = server.open_room(CLUSTER.format(seed=7))
        self._presenter = Presenter(crowd.join(server.port, seat, "control"), auto=options.auto)
        followers = [crowd.join(server.port, seat) for _ in range(options.viewers - 1)]
        self._viewers = [self._presenter.viewer, *followers]
        crowd.run(monotonic() + 1)
        self._stalled = stall(server, seat)

    def acts(self, began: float) -> Iterator[Act]:
        """Yield the scheduled actions."""
        for turn in range(int(self._seconds / self._every_s)):
            yield began + turn * self._every_s, self._presenter.act

    def rows(self) -> list[FigureRow]:
        """Return the results."""
        self._presenter.viewer.line.send(type="pause")
        level = self._crowd.settle(self._viewers)
        self._stalled.close()
        waits = sorted(self._presenter.waits_ms(self._viewers))
        return [*_waits(self._name, waits, 150), _missed(self._viewers, level)]


class Sandboxes:
    """A load in which each viewer has a room that plays, with occasional interventions."""

    def __init__(self, server: Server, crowd: Crowd, options: Options) -> None:
        self._name = f"{options.sandboxes} sandboxes at {'Auto' if options.auto else '1x'}"
        self._crowd = crowd
        self._seconds = options.seconds
        self._every_s = options.every_s or SANDBOX_EVERY_S
        seats = [server.open_room(CLUSTER.format(seed=seed)) for seed in range(1, options.sandboxes + 1)]
        viewers = [crowd.join(server.port, seat, "control") for seat in seats]
        # Start playback only now, because no socket is read while rooms are being opened.
        self._presenters: list[Presenter] = []
        for viewer in viewers:
            self._presenters.append(Presenter(viewer, auto=options.auto))
            crowd.run(monotonic() + START_S / len(viewers))

    def acts(self, began: float) -> Iterator[Act]:
        """Yield one action for each room and interval.

        Its time within the interval is random, because a fixed rhythm could match the server's ticks.
        """
        chance = Random(0)  # noqa: S311 - every run gets the same times
        for turn in range(int(self._seconds / self._every_s)):
            for presenter in self._presenters:
                yield began + (turn + chance.random()) * self._every_s, presenter.act

    def finish(self) -> list[float]:
        """Pause the rooms, and return the sorted latencies of all actions in milliseconds."""
        for presenter in self._presenters:
            presenter.viewer.line.send(type="pause")
        self._crowd.run(monotonic() + 1)
        return sorted(wait for presenter in self._presenters for wait in presenter.waits_ms([presenter.viewer]))

    def rows(self) -> list[FigureRow]:
        """Return the results."""
        waits = self.finish()
        return [*_waits(self._name, waits, 100), _missed([presenter.viewer for presenter in self._presenters], True)]


class Following:
    """A load in which a class follows the presenter while each student answers a question."""

    def __init__(self, server: Server, crowd: Crowd, options: Options) -> None:
        self._name = f"a class of {options.viewers}"
        self._crowd = crowd
        self._members = options.viewers
        self._seconds = options.seconds
        self._every_s = options.every_s or SESSION_EVERY_S
        self._lecture = Lecture(server, crowd, options.viewers)
        self._presenter = Presenter(self._lecture.presenter, auto=options.auto)
        self._pool = ThreadPoolExecutor(ANSWERING)
        self._answered: list[float] = []

    def acts(self, began: float) -> Iterator[Act]:
        """Yield the scheduled actions."""
        for turn in range(int(self._seconds / self._every_s)):
            yield began + turn * self._every_s, self._presenter.act
        for number in range(self._members):
            yield began + number * self._seconds / self._members, partial(self._answer, number)

    def rows(self) -> list[FigureRow]:
        """Return the results."""
        self._presenter.viewer.line.send(type="pause")
        self._pool.shutdown()
        viewers = [self._presenter.viewer, *self._lecture.followers]
        level = self._crowd.settle(viewers)
        shown = [self._lecture.dashboard.shown_at(count) for count in range(1, self._members + 1)]
        waits = [1000 * (at - asked) for at, asked in zip(shown, self._answered, strict=True) if at is not None]
        remark = f"{len(waits)} of {self._members} answers came"
        return [
            *_waits(self._name, sorted(self._presenter.waits_ms(viewers)), 150),
            FigureRow("  from an answer to the dashboard, slowest", "{:.0f} ms", max(waits, default=0), 1000, remark),
            _missed(viewers, level),
        ]

    def _answer(self, number: int) -> None:
        self._answered.append(monotonic())
        self._pool.submit(self._lecture.answer, number)


def measure(server: Server, options: Options, *loads: type[Session | Sandboxes | Following]) -> list[FigureRow]:
    """Run the loads on the server concurrently."""
    crowd = Crowd()
    running = [load(server, crowd, options) for load in loads]
    cost = run(server, crowd, options, running)
    rows = [*(row for load in running for row in load.rows()), *cost.rows()]
    crowd.close()
    return rows


def run(server: Server, crowd: Crowd, options: Options, loads: Sequence[Session | Sandboxes | Following]) -> Cost:
    """Perform the actions of the loads, and return the server's resource usage during that time."""
    crowd.run(monotonic() + 1)
    cost = Cost(server)
    began = monotonic()
    crowd.run(began + options.seconds, sorted((act for load in loads for act in load.acts(began)), key=itemgetter(0)))
    cost.stop()
    return cost


class Cost:
    """The server's resource usage during an interval."""

    def __init__(self, server: Server) -> None:
        self._server = server
        self._before, self._began = server.figures(), monotonic()
        self._spent: dict[str, float] = {}
        self._passed_s = 0.0
        self._memory_mb = 0.0

    def stop(self) -> None:
        """End the interval."""
        self._passed_s = monotonic() - self._began
        now = self._server.figures()
        self._memory_mb = now.get("process_resident_memory_bytes", 0) / 1e6
        self._spent = {name: value - self._before.get(name, 0) for name, value in now.items()}

    def rate(self, metric: str) -> float:
        """Return the increase of a metric per second."""
        return self._spent[metric] / self._passed_s

    @property
    def clock_lag_ms(self) -> float:
        """The mean delay of the rooms' ticks."""
        ticks = max(1, self._spent["orbital_tick_lag_seconds_count"])
        return 1000 * self._spent["orbital_tick_lag_seconds_sum"] / ticks

    def ticks_within(self, seconds: float) -> float:
        """Return the share of ticks with at most this delay, which must be a bucket of the server's histogram."""
        ticks = max(1, self._spent["orbital_tick_lag_seconds_count"])
        return self._spent[f'orbital_tick_lag_seconds_bucket{{le="{seconds}"}}'] / ticks

    def rows(self) -> list[FigureRow]:
        """Return the results."""
        spent, late_ms = self._spent, self.clock_lag_ms
        frames, cpu_s = spent["orbital_frames_sent_total"], spent["process_cpu_seconds_total"]
        turns = spent.get("orbital_loop_lag_seconds_count", 0)
        lag_ms = 1000 * spent.get("orbital_loop_lag_seconds_sum", 0) / turns if turns else 0
        smooth = self.ticks_within(0.06)
        stalled = spent["orbital_stalled_viewers_total"]
        return [
            FigureRow("  the server: processor, of one core", "{:.0f} %", 100 * cpu_s / self._passed_s),
            FigureRow("  the server: processor for a frame to a viewer", "{:.0f} us", 1e6 * cpu_s / max(1, frames)),
            FigureRow("  the server: memory of the server", "{:.0f} MB", self._memory_mb),
            FigureRow("  the server: steps a second", "{:.0f}", self.rate("orbital_steps_total")),
            FigureRow(
                "  the server: lag of the clocks, mean", "{:.0f} ms", late_ms, remark=f"{smooth:.0%} within 60 ms"
            ),
            FigureRow(
                "  the server: lag of the event loop, mean",
                "{:.1f} ms",
                lag_ms,
                remark=f"{stalled:.0f} stalled, dropped",
            ),
        ]


def _waits(name: str, waits: list[float], bound: float) -> list[FigureRow]:
    if not waits:
        return [FigureRow(f"{name}: nothing was seen", "{:.0f}", 1, 0)]
    remark = f"p50 {quantile(waits, 0.5):.0f} ms, p99 {quantile(waits, 0.99):.0f} ms, {len(waits):,} waits"
    return [FigureRow(f"{name}: act to frame, p95", "{:.0f} ms", quantile(waits, 0.95), bound, remark)]


def _missed(viewers: list[Viewer], is_level: bool) -> FigureRow:
    missed = sum(viewer.missing for viewer in viewers)
    skipped = sum(viewer.keyframes - 1 for viewer in viewers)
    lost = sum(viewer.line.code is not None for viewer in viewers)
    errors = sorted({error for viewer in viewers for error in viewer.errors})
    remark = f"{sum(viewer.steps for viewer in viewers):,} came; {skipped} skips, {lost} lost" + "".join(errors)
    if not is_level:
        remark += "; not everybody came to the end"
    return FigureRow("  steps that a viewer did not get", "{:.0f}", missed, 0, remark)


def quantile(ordered: list[float], part: float) -> float:
    """Return a quantile of sorted values."""
    return ordered[min(len(ordered) - 1, int(part * len(ordered)))]


MEASURES: Final[Mapping[str, Callable[[Server, Options], list[FigureRow]]]] = {
    "session": lambda server, options: measure(server, options, Session),
    "sandboxes": lambda server, options: measure(server, options, Sandboxes),
    "class": lambda server, options: measure(server, options, Following),
    "rules": lambda server, options: vote_on_rules(server, options.viewers),
    "jumps": lambda server, options: jump_in_class(server, options.viewers),
    "late-step": lambda server, options: open_late_step(server, options.students),
    "both": lambda server, options: measure(server, options, Session, Sandboxes),
    "arrival": lambda server, options: arrive(server, options.students),
    "launches": lambda server, options: launch_all(server, options.viewers),
}
