"""A room's playback clock, which advances simulated time at a multiple of real time."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import dataclass
from functools import partial
from time import monotonic
from typing import Final, Literal, Protocol

from app.common.errors import RequestError
from app.common.wire.server import Pace
from app.lab.live.auto_pace import REST_US, CurrentPace, max_speed, pace_after
from app.lab.live.broadcast import Broadcast
from app.lab.live.guide import Guide
from app.lab.live.metronome import Metronome, Tick
from app.learning.lessons import Question
from app.learning.lessons.questions.base import START
from raft_core.script import View
from raft_core.session import Session
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch

Because = Literal["question", "violation", "limit", "in_vain"] | None
Ending = Literal["reached", "stopped", "unfinished"]
"""The result of a slice: the target time was reached, the run was stopped, or the slice ran out of time."""

GATHER_S: Final = 0.05
"""The delay after a step is due, so that nearby steps share a tick. Browsers display steps later than this."""
MAX_WAIT_S: Final = 0.5
"""The maximum time between ticks. Browsers know when the next step is due and advance their own clocks."""
MAX_SLICES: Final = 8
"""The maximum number of slices per tick. A run that needs more plays slower than requested."""
MAX_LATE_S: Final = 0.25
"""The maximum lateness that a tick makes up for, so that simulated time does not jump after a stall."""
UNWATCHED_PAUSE_S: Final = 30.0
"""Playback pauses after this many seconds without viewers."""


@dataclass(slots=True, frozen=True)
class StopPoint:
    """A point at which playback stops: a condition, a time, or a condition with a deadline.

    With `repeats_as`, playback does the actions of the lesson's fixed run on the way, under this name.
    """

    holds: Callable[[View], bool] | None = None
    time_us: int | None = None
    repeats_as: str = ""

    def has_come(self, session: Session, branch: Branch) -> bool:
        """Return whether the condition holds or the time is reached."""
        return self._is_late(branch) or self._holds(session, branch)

    def is_missed(self, session: Session, branch: Branch) -> bool:
        """Return whether the deadline passed without the condition being met."""
        return self.holds is not None and self._is_late(branch) and not self._holds(session, branch)

    def _is_late(self, branch: Branch) -> bool:
        return self.time_us is not None and branch.now_us >= self.time_us

    def _holds(self, session: Session, branch: Branch) -> bool:
        return self.holds is not None and self.holds(View(session.world(branch), session.checks(branch)))


class ClockedRoom(Protocol):
    """The interface that the clock requires of its room."""

    @property
    def is_over(self) -> bool:
        """Whether the room has ended."""

    @property
    def session(self) -> Session:
        """The simulated cluster."""

    @property
    def branch(self) -> Branch:
        """The active branch."""

    @property
    def broadcast(self) -> Broadcast:
        """The frames for the viewers."""

    @property
    def guide(self) -> Guide | None:
        """The lesson progress. An open question blocks playback."""

    @property
    def viewers(self) -> Collection[object]:
        """The connected viewers."""

    @property
    def owner(self) -> object | None:
        """The lecture or homework that the room belongs to."""

    @property
    def seen_at(self) -> float:
        """The monotonic time at which a viewer last left."""

    def announce(self) -> None:
        """Wake all viewers to send new frames."""

    def tell_pace(self, because: Because) -> None:
        """Send the playback state to all viewers."""

    @property
    def is_busy(self) -> bool:
        """Whether the write lock is held."""

    def run_slice(self, until_us: int | None, stop: Callable[[Step], bool]) -> Ending:
        """Advance the branch for a few milliseconds at most."""

    def publish_time(self) -> None:
        """Report the current simulated time to the journal and the viewers."""

    def end_tick(self) -> None:
        """Report the result of a completed tick to the journal and the viewers."""

    def next_due_us(self) -> int | None:
        """Return the simulated time of the next step."""

    def fail(self, fault: BaseException) -> None:
        """End the room because of a bug."""


class PlaybackClock:
    """The playback state of a room. While it plays, the metronome calls `_tick`.

    A stopping point (`moment`) stays in effect across pauses and speed changes until it is reached. With
    `is_auto`, `speed` is only the maximum: see `auto_pace`.
    """

    def __init__(self, room: ClockedRoom) -> None:
        self._room = room
        self.speed = 1.0
        self.is_auto = True
        self.pauses_for_texts = False
        self.because: Because = None
        self.moment: StopPoint | None = None
        self._interrupted = False
        self.playing = False
        self.metronome = Metronome()
        self._timer: Tick | None = None
        # The monotonic time of the last update, and the planned wait after it.
        self._updated_at = 0.0
        self._planned_s = 0.0
        self._pace = CurrentPace(self.speed)

    def set_speed(self, speed: float, *, is_auto: bool) -> None:
        """Change the speed without notifying the viewers."""
        self.catch_up()
        self.speed, self.is_auto = speed, is_auto

    def play(self) -> None:
        """Start playback, or continue it at a changed speed."""
        self.look_again()
        self.because = None
        self._interrupted = False
        if not self.playing:
            self.playing, self._updated_at = True, monotonic()
            # A pause has been rest enough.
            self._pace = CurrentPace(self.speed)
            self._update_pace()
            self._tick_in(GATHER_S)
        self._room.tell_pace(None)

    def play_until(self, moment: StopPoint | None, *, starts_paused: bool = False) -> None:
        """Play until `moment`, unless it is already reached. If a question is open, start after it is answered.

        With `starts_paused`, a clock that pauses for texts only sets the stopping point, and the user starts it.
        """
        self.catch_up()
        self.moment = moment
        if self._room.guide is not None and self._room.guide.held(self._room.branch) is not None:
            self._interrupted = True
        elif self._take_moment():
            self.hold()
        elif starts_paused and self.pauses_for_texts:
            self.hold()
            self._room.tell_pace(None)
        else:
            self.play()

    def go_on(self) -> None:
        """Resume playback that a question interrupted, unless another question is open."""
        guide, branch = self._room.guide, self._room.branch
        if not self._interrupted or (guide is not None and guide.held(branch) is not None):
            return
        if self._take_moment():
            self.hold()
        else:
            self.play()

    def hold_for(self, question: Question) -> None:
        """Pause for an open question.

        Playback resumes after the answer, unless the question opens a lesson step and no action is waiting for its
        stopping point.
        """
        self.hold("question", comes_back=question.ask != START or self.moment is not None)

    def hold_for_reading(self) -> None:
        """Pause for a verdict or a conclusion. An unfinished action keeps its stopping point for the next Play."""
        if self.pauses_for_texts and (self.playing or self._interrupted):
            self._take_moment()
            self.hold()

    def hold_for_figure(self, *, is_turn: bool) -> None:
        """End playback at a step's figure. An action that plays for a time, or to an event, ends by itself."""
        is_timed = self.moment is not None and (self.moment.repeats_as or (self.moment.holds is None and not is_turn))
        if self.pauses_for_texts and (self.playing or self._interrupted) and not is_timed:
            self.moment = None
            self.hold()

    def pause(self) -> None:
        """Pause playback at the user's request."""
        self.catch_up()
        self.hold()

    def catch_up(self) -> None:
        """Advance simulated time to the present without taking a step, so that user actions get the current time."""
        room = self._room
        if not self.playing or room.is_busy:
            return
        from_us, passed_s = room.branch.now_us, self._passed_s(MAX_WAIT_S)
        until_us, due_us = self._pace.time_after(from_us, passed_s), self._next_us()
        room.branch.now_us = max(from_us, until_us if due_us is None else min(until_us, due_us - 1))
        # Carry the remaining time over to the next tick. Otherwise every action would slow the run down.
        self._updated_at -= passed_s - self._pace.real_s(from_us, room.branch.now_us)
        room.publish_time()

    def fast_forward(self, until_us: int) -> float:
        """Play up to a simulated time at once, unless playback stops earlier. Return the real seconds that it saves."""
        branch, moment, saved_s, goes_on = self._room.branch, self.moment, 0.0, self.playing
        while goes_on:
            pace, from_us = self._pace, branch.now_us
            goes_on = self._run_slice(until_us)
            saved_s += pace.real_s(from_us, branch.now_us)
        self._updated_at = monotonic()
        self._room.broadcast.active.flush()
        self._end_tick(moment)
        return saved_s

    def follow(self, step: Step, *, is_violation: bool) -> None:
        """Adopt the pace that Auto chooses after the active branch's newest step."""
        if not self.playing or not self.is_auto:
            return
        speed, rests = pace_after(step, self._room.session.world(self._room.branch), is_violation=is_violation)
        rest_until_us = step.time_us + REST_US if rests else self._pace.rest_until_us
        self._pace = CurrentPace(min(self.speed, speed or self.speed), rest_until_us)

    def look_again(self) -> None:
        """Reschedule the next tick, because a step may now be due earlier."""
        if not self.playing:
            return
        self._update_pace()
        if self.moment is not None:
            # An action may have satisfied the stop condition.
            self._schedule(self._tick)
        else:
            self._planned_s = self._wait_s()
            wait_s = self._planned_s - (monotonic() - self._updated_at)
            if self._timer is None or wait_s < self._timer.left_s:
                self._schedule(self._tick, max(wait_s, 0))

    def hold(self, because: Because = None, *, comes_back: bool = False) -> None:
        """Pause playback and notify the viewers. A running slice stops at its next step.

        With `comes_back`, a later call of `go_on` resumes playback.
        """
        was_playing = self.playing
        self._interrupted = comes_back and (was_playing or self._interrupted)
        self.stop()
        # Flush, so that viewers stop at the same simulated time as the room.
        has_news = self._room.broadcast.active.flush()
        if was_playing or because != self.because:
            self.because = because
            self._room.tell_pace(because)
        elif has_news:
            self._room.announce()

    def frame(self, because: Because) -> Pace:
        """Return a frame with the playback state."""
        rests = self.moment is not None
        return Pace(playing=self.playing, speed=self.speed, auto=self.is_auto, because=because, rests=rests)

    def _has_come(self) -> bool:
        return self.moment is not None and self.moment.has_come(self._room.session, self._room.branch)

    def _take_moment(self) -> bool:
        """Return whether the stopping point is reached, and clear it if so."""
        if not self._has_come():
            return False
        self.moment = None
        return True

    def stop(self) -> None:
        """Stop playback without notifying the viewers."""
        self.playing = False
        self._set_timer(None)

    def _set_timer(self, timer: Tick | None) -> None:
        if self._timer is not None:
            self._timer.cancel()
        self._timer = timer

    def _schedule(self, tick: Callable[[], None], wait_s: float | None = None) -> None:
        is_urgent = self._room.owner is not None
        if wait_s is None:
            self._set_timer(self.metronome.call_soon(tick, is_urgent=is_urgent))
        else:
            self._set_timer(self.metronome.call_later(wait_s, tick, is_urgent=is_urgent))

    def _tick_in(self, wait_s: float) -> None:
        self._planned_s = wait_s
        self._schedule(self._tick, wait_s)

    def _passed_s(self, planned_s: float) -> float:
        """Return the real time elapsed since the last call, capped at slightly more than the planned wait."""
        now = monotonic()
        passed_s, self._updated_at = min(now - self._updated_at, planned_s + MAX_LATE_S), now
        return passed_s

    def _update_pace(self) -> None:
        """Compute the pace again, because the speed setting or the active branch may have changed."""
        room, rest_until_us = self._room, self._pace.rest_until_us
        speed = max_speed(room.session.world(room.branch)) if self.is_auto else None
        is_resting = self.is_auto and rest_until_us - room.branch.now_us <= REST_US
        self._pace = CurrentPace(min(self.speed, speed or self.speed), rest_until_us if is_resting else 0)

    def _next_us(self) -> int | None:
        """Return the simulated time of the next step or of the stopping point, whichever is earlier."""
        due_us, ends_us = self._room.next_due_us(), self.moment.time_us if self.moment is not None else None
        return ends_us if due_us is None else due_us if ends_us is None else min(due_us, ends_us)

    def _wait_s(self) -> float:
        """Return the seconds until the next tick. Most of the hundreds of playing rooms are idle, so they sleep."""
        due_us = self._next_us()
        if due_us is None:
            return MAX_WAIT_S
        left_s = self._pace.real_s(self._room.branch.now_us, due_us)
        return min(max(left_s, 0) + GATHER_S, MAX_WAIT_S)

    def _tick(self, left_s: float | None = None, slices: int = 1) -> None:
        """Advance simulated time by one slice.

        If more slices are needed, the next call receives the remaining real time. An absolute target time would be
        wrong, because the pace and the active branch can change between slices.
        """
        room, self._timer = self._room, None
        if room.is_over:
            self.stop()
        elif not room.viewers and monotonic() - room.seen_at > UNWATCHED_PAUSE_S:
            self.hold()
        elif not room.is_busy:  # Otherwise the writer calls `look_again` when it is done.
            if left_s is None:
                left_s = self._passed_s(self._planned_s)
            try:
                self._advance(left_s, slices)
            except RequestError:
                self.stop()
                room.publish_time()
            except Exception as fault:  # noqa: BLE001 - after any error, the room's state cannot be trusted
                room.fail(fault)

    def _advance(self, left_s: float, slices: int) -> None:
        room, moment, pace, from_us = self._room, self.moment, self._pace, self._room.branch.now_us
        if self._run_slice(pace.time_after(from_us, left_s)) and slices < MAX_SLICES:
            left_s = max(0.0, left_s - pace.real_s(from_us, room.branch.now_us))
            self._schedule(partial(self._tick, left_s, slices + 1))
        else:
            self._end_tick(moment)

    def _run_slice(self, until_us: int) -> bool:
        """Advance at the current pace, at most to the stopping point. Return whether there is more to do."""
        moment, pace = self.moment, self._pace
        if moment is not None and moment.time_us is not None:
            until_us = min(until_us, moment.time_us)
        ending = self._room.run_slice(until_us, lambda _: not self.playing or self._has_come() or self._pace != pace)
        return ending == "unfinished" or (ending == "stopped" and self.playing and not self._has_come())

    def _end_tick(self, moment: StopPoint | None) -> None:
        room = self._room
        if moment is not None and self.playing and self._take_moment():
            self.hold("in_vain" if moment.is_missed(room.session, room.branch) else None)
        room.end_tick()
        if self.playing:
            self._tick_in(self._wait_s())
