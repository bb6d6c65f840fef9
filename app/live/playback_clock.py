"""The clock of a room: simulated time runs at a multiple of real time, or stands still."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import dataclass
from functools import partial
from time import monotonic
from typing import Final, Literal, Protocol

from app.errors import RequestError
from app.lessons import Question
from app.lessons.question import START
from app.live.broadcast import Broadcast
from app.live.guide import Guide
from app.live.metronome import Metronome, Tick
from app.wire.server import Pace
from raft_core.script import View
from raft_core.session import Session
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch

Because = Literal["question", "violation", "limit", "in_vain"] | None
Ending = Literal["reached", "stopped", "unfinished"]
"""How a slice of computing ends: the time is reached, something stopped the run, or the slice is used up."""

GATHER_S: Final = 0.05
"""So long after a step is due, it is taken together with what has followed. Browsers show it later than that."""
LONGEST_WAIT_S: Final = 0.5
"""While nothing happens, the clock looks so often. Viewers know how long nothing will, and let time run themselves."""
MOST_SLICES: Final = 8
"""A tick computes for at most this many slices. A run that needs more goes slower than was asked."""
MOST_LATE_S: Final = 0.25
"""After the machine was busy, time continues from where it was, and does not jump."""
ALONE_S: Final = 30.0
"""When nobody has watched for so long, time stands still."""


@dataclass(slots=True, frozen=True)
class Moment:
    """Where time comes to rest by itself: once something holds, or at a time. With both, it is awaited until then."""

    holds: Callable[[View], bool] | None = None
    time_us: int | None = None

    def has_come(self, session: Session, branch: Branch) -> bool:
        """Whether the run is there."""
        return self._is_late(branch) or self._holds(session, branch)

    def is_missed(self, session: Session, branch: Branch) -> bool:
        """Whether something was awaited in vain."""
        return self.holds is not None and self._is_late(branch) and not self._holds(session, branch)

    def _is_late(self, branch: Branch) -> bool:
        return self.time_us is not None and branch.now_us >= self.time_us

    def _holds(self, session: Session, branch: Branch) -> bool:
        return self.holds is not None and self.holds(View(session.world(branch), session.checks(branch)))


class Played(Protocol):
    """What the clock needs of the room whose time it lets run."""

    @property
    def is_over(self) -> bool:
        """Whether the room has ended."""

    @property
    def session(self) -> Session:
        """The simulated cluster."""

    @property
    def branch(self) -> Branch:
        """The branch on which time runs."""

    @property
    def broadcast(self) -> Broadcast:
        """What viewers are sent."""

    @property
    def guide(self) -> Guide | None:
        """The lesson, whose open question holds time."""

    @property
    def viewers(self) -> Collection[object]:
        """Everybody who watches."""

    @property
    def seen_at(self) -> float:
        """When the last viewer left."""

    def announce(self) -> None:
        """Wake every viewer: something is new."""

    def tell_pace(self, because: Because) -> None:
        """Tell everybody whether time runs."""

    @property
    def is_busy(self) -> bool:
        """Whether somebody holds the writer's lock."""

    def run_slice(self, until_us: int | None, stop: Callable[[Step], bool]) -> Ending:
        """Advance the branch for a few milliseconds at most."""

    def publish_time(self) -> None:
        """Let the journal and the viewers know how far time has run."""

    def next_due_us(self) -> int | None:
        """When the next step is due."""

    def fail(self, fault: BaseException) -> None:
        """End the room because of a bug."""


class PlaybackClock:
    """Whether time runs and how fast, and up to which moment; while it runs, the metronome calls `_tick`.

    A moment that was asked for stays wanted through pauses and changes of speed, until it has come.
    """

    def __init__(self, room: Played) -> None:
        self._room = room
        self.speed = 1.0
        self.because: Because = None
        self.moment: Moment | None = None
        self._interrupted = False
        self.playing = False
        self.metronome = Metronome()
        self._timer: Tick | None = None
        # When time was last brought up to date, on the monotonic clock; and how long the wait after that was to be.
        self._looked_at = 0.0
        self._planned_s = 0.0

    def play(self, speed: float) -> None:
        """Let time run, or run at another speed."""
        self.catch_up()
        self.speed = speed
        self.look_again()
        self.because = None
        self._interrupted = False
        if not self.playing:
            self.playing, self._looked_at = True, monotonic()
            self._tick_in(GATHER_S)
        self._room.tell_pace(None)

    def play_until(self, speed: float, moment: Moment | None) -> None:
        """Let time run up to a moment, which may have come already; while a question is open, after its answer."""
        self.speed, self.moment = speed, moment
        if self._room.guide is not None and self._room.guide.held(self._room.branch) is not None:
            self._interrupted = True
        elif self._rests():
            self.hold()
        else:
            self.play(speed)

    def go_on(self) -> None:
        """Let time run on where a question has interrupted it, unless another one is open."""
        guide, branch = self._room.guide, self._room.branch
        if self._interrupted and (guide is None or guide.held(branch) is None) and not self._rests():
            self.play(self.speed)

    def hold_for(self, question: Question) -> None:
        """Let time stand still while a question is open; what is asked with a step comes before its actions."""
        self.hold("question", comes_back=question.ask != START or self.moment is not None)

    def pause(self) -> None:
        """Let time stand still now, because somebody wants to."""
        self.catch_up()
        self.hold()

    def catch_up(self) -> None:
        """Bring time up to date, as far as that takes no step. What somebody does happens now, and not a moment ago."""
        room = self._room
        if not self.playing or room.is_busy:
            return
        until_us, due_us = room.branch.now_us + self._passed_us(LONGEST_WAIT_S), self._next_us()
        room.session.advance(room.branch, until_us if due_us is None else min(until_us, due_us - 1))
        # The time after the next step is left for the next tick. Otherwise every action would slow the run down.
        self._looked_at -= (until_us - room.branch.now_us) / self.speed / 1_000_000
        room.publish_time()

    def look_again(self) -> None:
        """Something may be due sooner than the clock knows."""
        if not self.playing:
            return
        if self.moment is not None:
            # An action may have brought the moment about.
            self._set_timer(self.metronome.call_soon(self._tick))
        else:
            self._planned_s = self._wait_s()
            wait_s = self._planned_s - (monotonic() - self._looked_at)
            if self._timer is None or wait_s < self._timer.left_s:
                self._set_timer(self.metronome.call_later(max(wait_s, 0), self._tick))

    def hold(self, because: Because = None, *, comes_back: bool = False) -> None:
        """Let time stand still; what is being computed stops at its next step. `go_on` may let it run again."""
        was_playing = self.playing
        self._interrupted = comes_back and (was_playing or self._interrupted)
        self.stop()
        # viewers stop where time stops
        has_news = self._room.broadcast.active.flush()
        if was_playing or because != self.because:
            self.because = because
            self._room.tell_pace(because)
        elif has_news:
            self._room.announce()

    def frame(self, because: Because) -> Pace:
        """The frame that tells viewers whether time runs."""
        return Pace(playing=self.playing, speed=self.speed, because=because, rests=self.moment is not None)

    def _has_come(self) -> bool:
        return self.moment is not None and self.moment.has_come(self._room.session, self._room.branch)

    def _rests(self) -> bool:
        """Whether the moment that was asked for has come; it is not waited for again."""
        if not self._has_come():
            return False
        self.moment = None
        return True

    def stop(self) -> None:
        """Let time stand still, without a word."""
        self.playing = False
        self._set_timer(None)

    def _set_timer(self, timer: Tick | None) -> None:
        if self._timer is not None:
            self._timer.cancel()
        self._timer = timer

    def _tick_in(self, wait_s: float) -> None:
        self._planned_s = wait_s
        self._set_timer(self.metronome.call_later(wait_s, self._tick))

    def _passed_us(self, planned_s: float) -> int:
        """How much simulated time has passed since this was last asked, if a wait of so long was planned."""
        now = monotonic()
        passed_s, self._looked_at = min(now - self._looked_at, planned_s + MOST_LATE_S), now
        return round(passed_s * self.speed * 1_000_000)

    def _next_us(self) -> int | None:
        """When something happens next: a step is due, or a moment at which time comes to rest."""
        due_us, ends_us = self._room.next_due_us(), self.moment.time_us if self.moment is not None else None
        return ends_us if due_us is None else due_us if ends_us is None else min(due_us, ends_us)

    def _wait_s(self) -> float:
        """How long until the next step: hundreds of rooms may play, and most have nothing to do most of the time."""
        due_us = self._next_us()
        if due_us is None:
            return LONGEST_WAIT_S
        left_s = (due_us - self._room.branch.now_us) / self.speed / 1_000_000
        return min(max(left_s, 0) + GATHER_S, LONGEST_WAIT_S)

    def _tick(self, left_us: int | None = None, slices: int = 1) -> None:
        """Bring time up to date, one slice at a time. A tick that takes several slices passes on how much is left.

        It passes on no fixed time, because somebody may turn to another branch between two slices.
        """
        room, self._timer = self._room, None
        if room.is_over:
            self.stop()
        elif not room.viewers and monotonic() - room.seen_at > ALONE_S:
            self.hold()
        elif not room.is_busy:  # Otherwise the writer calls `look_again` when it is done.
            if left_us is None:
                left_us = self._passed_us(self._planned_s)
            try:
                self._advance(room.branch.now_us + left_us, slices)
            except RequestError:
                self.stop()
                room.publish_time()
            except Exception as fault:  # noqa: BLE001 - whatever it is, the room's state can no longer be trusted
                room.fail(fault)

    def _advance(self, until_us: int, slices: int) -> None:
        room, moment = self._room, self.moment
        if moment is not None and moment.time_us is not None:
            until_us = min(until_us, moment.time_us)
        ending = room.run_slice(until_us, self._stops_after)
        if ending == "unfinished" and slices < MOST_SLICES:
            self._set_timer(self.metronome.call_soon(partial(self._tick, until_us - room.branch.now_us, slices + 1)))
            return
        if moment is not None and self.playing and self._rests():
            self.hold("in_vain" if moment.is_missed(room.session, room.branch) else None)
        room.publish_time()
        if self.playing:
            self._tick_in(self._wait_s())

    def _stops_after(self, _: Step) -> bool:
        return not self.playing or self._has_come()
