"""One branch as it goes to browsers: frames of steps, encoded once, that only ever grow in number."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterable
from operator import attrgetter, itemgetter
from time import monotonic
from typing import Any, Final, TypeAlias
from zlib import compress, decompress

import orjson

from raft_core.check import Finding
from raft_core.role import NEVER
from raft_core.session import Session
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch
from raft_core.trace.delta import DeltaWriter
from raft_core.trace.events import step_document
from raft_core.trace.parts import Document

LARGEST_FRAME: Final = 200
"""Steps in one frame."""
UNPACKED: Final = 64
"""The newest frames, kept as they are; and so many older ones are packed together."""
PACKING: Final = 1
WRITTEN: Final = 4_000
"""So many of the newest steps stay written, for those who join. Older frames are written again when they are wanted."""
CLOCK_S: Final = 0.4
"""While nothing happens, viewers get the time at most this often. They know how long nothing will happen."""
FOREVER_US: Final = 3_600_000_000
"""So long is nothing known to happen in a cluster in which nothing is due."""
LARGEST_JOINED: Final = 2_000
"""Steps in one frame that is made of several to catch up."""


Saved: TypeAlias = tuple[int, int, int, bytes | None, int]
"""First and last position, the time that it tells, and its text: where it is among those that are packed together."""


class Frame:
    """The steps `first` to `last` as JSON text, written when somebody wants to have it.

    `reached_us` is the simulated time that it tells, and `quiet_us` when the next step was due. `made_at` is when it
    was made on the monotonic clock. Frames that all viewers at the live edge have passed are packed together: they take
    a tenth of the memory, and are seldom wanted.
    """

    __slots__ = ("_pack", "_place", "_stream", "_text", "first", "last", "made_at", "quiet_us", "reached_us")

    def __init__(self, first: int, last: int, reached_us: int, stream: Stream, quiet_us: int | None = None) -> None:
        self.first = first
        self.last = last
        self.reached_us = reached_us
        self.quiet_us = quiet_us
        self.made_at = monotonic()
        self._stream = stream
        self._text: str | None = None
        self._pack: bytes | None = None
        self._place = 0

    @property
    def text(self) -> str:
        """The frame as it is sent."""
        if self._text is not None:
            return self._text
        if self._pack is not None:
            return self._stream.unpacked(self._pack)[self._place]
        text = self._text = self._stream.write(self)
        if self._stream.is_packed(self):
            self.pack([self])
        return text

    @staticmethod
    def pack(frames: Iterable[Frame]) -> None:
        """Keep these small from now on, as far as they are written."""
        written = [(frame, frame._text) for frame in frames if frame._text is not None]
        if written:
            pack = compress("\n".join([text for _, text in written]).encode(), PACKING)
            for place, (frame, _) in enumerate(written):
                frame._text, frame._pack, frame._place = None, pack, place

    def forget(self) -> None:
        """Drop the text. It is written again when a viewer needs it."""
        self._text = self._pack = None

    @property
    def saved(self) -> Saved:
        """The frame as it is saved, once it is packed."""
        return self.first, self.last, self.reached_us, self._pack, self._place

    @classmethod
    def restored(cls, saved: Saved, stream: Stream) -> Frame:
        """A frame that was saved."""
        first, last, reached_us, pack, place = saved
        frame = cls(first, last, reached_us, stream)
        frame._pack, frame._place = pack, place
        return frame


class Stream:
    """The frames of one branch, after its fork. Each viewer keeps an index into `frames`."""

    def __init__(self, session: Session, branch: Branch) -> None:
        self.branch = branch
        self.frames: list[Frame] = []
        self.reached_us = branch.now_us
        self._session = session
        self._writer = DeltaWriter(session.timeline.world(branch, branch.last_position))
        self._pending: list[int] = []
        self._verdicts = [(branch.last_position, session.checks(branch).linearizable)]
        self._clock: tuple[int, str] = (-1, "")
        self._quiet_us: int | None = None
        self._told_at = 0.0
        # How many of the frames are packed, and how many of those are forgotten; and what was unpacked last.
        self._packed = self._forgotten = 0
        self._unpacked: tuple[bytes, list[str]] = (b"", [])

    def __getstate__(self) -> tuple[object, ...]:
        """What a saved stream consists of: the frames for those who join, and all older steps in large ones."""
        recent = self.index_after(self.last_position - WRITTEN)
        Frame.pack(self.frames[self._packed :])
        self._packed = len(self.frames)
        frames: list[Saved] = []
        for frame in self.frames[:recent]:
            if frames and frame.last - frames[-1][0] < LARGEST_FRAME:
                frames[-1] = (frames[-1][0], frame.last, frame.reached_us, None, 0)
            else:
                frames.append((frame.first, frame.last, frame.reached_us, None, 0))
        frames += [frame.saved for frame in self.frames[recent:]]
        return self._session, self.branch.id, self.reached_us, self._verdicts, frames

    def __setstate__(self, state: tuple[Any, ...]) -> None:
        session, branch, reached_us, verdicts, frames = state
        self.__init__(session, session.timeline.branches[branch])  # type: ignore[misc]
        self.reached_us, self._verdicts = reached_us, verdicts
        self.frames = [Frame.restored(frame, self) for frame in frames]
        self._packed = len(self.frames)

    @property
    def last_position(self) -> int:
        """The position up to which frames were made."""
        return self.frames[-1].last if self.frames else self.branch.fork_position

    def add(self, step: Step) -> None:
        """Take in the branch's newest step; `flush` makes the frame."""
        verdict = self._session.checks(self.branch).linearizable
        if verdict != self._verdicts[-1][1]:
            self._verdicts.append((step.position, verdict))
        self._pending.append(step.position)
        if len(self._pending) >= LARGEST_FRAME:
            self.flush()

    def has_news(self) -> bool:
        """Whether viewers should get a frame: something happened, or enough time has passed."""
        return bool(self._pending) or monotonic() - self._told_at >= CLOCK_S

    def flush(self) -> bool:
        """Make a frame of what was taken in, and let the time reached be known. Whether there is anything new."""
        reached_us, self.reached_us = self.reached_us, self.branch.now_us
        pending, self._pending = self._pending, []
        self._told_at = monotonic()
        due_us = self._session.next_due_us(self.branch)
        self._quiet_us = due_us if due_us != NEVER else self.reached_us + FOREVER_US
        if pending:
            self.frames.append(Frame(pending[0], pending[-1], self.reached_us, self, self._quiet_us))
            if len(self.frames) >= self._packed + 2 * UNPACKED:
                self._pack()
        return bool(pending) or reached_us != self.reached_us

    def linearizable(self, position: int) -> str:
        """What the clients' history was judged to be at a position of this stream."""
        return self._verdicts[max(0, bisect_right(self._verdicts, position, key=itemgetter(0)) - 1)][1]

    def clock(self) -> str:
        """A frame without steps that tells the simulated time reached; the same text for everybody."""
        if self._clock[0] != self.reached_us:
            self._clock = (self.reached_us, self._encode([], self.reached_us, self._quiet_us))
        return self._clock[1]

    def index_after(self, position: int) -> int:
        """The index of the first frame that holds anything after a position."""
        return bisect_right(self.frames, position, key=attrgetter("last"))

    def after(self, position: int) -> tuple[str, int]:
        """One frame with the steps after a position, at most LARGEST_JOINED of them; and the last position in it."""
        steps: list[Document] = []
        for frame in self.frames[self.index_after(position) :]:
            steps += [step for step in orjson.loads(frame.text)["steps"] if step["position"] > position]
            if len(steps) >= LARGEST_JOINED:
                break
        last = steps[-1]["position"] if steps else position
        is_complete = last >= self.last_position
        return self._encode(steps, self.reached_us if is_complete else steps[-1]["time_us"]), last

    def unpacked(self, pack: bytes) -> list[str]:
        """The texts of frames that were packed together. Who joins reads one after the other."""
        if self._unpacked[0] is not pack:
            self._unpacked = pack, decompress(pack).decode().split("\n")
        return self._unpacked[1]

    def is_packed(self, frame: Frame) -> bool:
        """Whether a frame is among those that are kept small."""
        return self._packed > 0 and frame.last <= self.frames[self._packed - 1].last

    def _pack(self) -> None:
        Frame.pack(self.frames[self._packed : self._packed + UNPACKED])
        self._packed += UNPACKED
        while self._forgotten < self._packed and self.frames[self._forgotten].last < self.last_position - WRITTEN:
            self.frames[self._forgotten].forget()
            self._forgotten += 1

    def write(self, frame: Frame) -> str:
        """The text of a frame. While time runs, the writer knows the world before it. Otherwise it computes that."""
        session, branch = self._session, self.branch
        worlds, taken = session.timeline.stretch(branch, frame.first - 1, frame.last)
        if self._writer.world is not worlds[0]:
            self._writer = DeltaWriter(worlds[0])
        found: dict[int, list[Finding]] = {}
        for finding in session.checks(branch).findings:
            found.setdefault(finding.position, []).append(finding)
        verdicts = dict(self._verdicts[1:])
        steps: list[Document] = []
        for number, step in enumerate(taken, 1):
            world, position = worlds[number], step.position
            document = step_document(step)
            document["delta"] = self._writer.delta(world, found.get(position, []), verdicts.get(position))
            steps.append(document)
        return self._encode(steps, frame.reached_us, frame.quiet_us)

    def _encode(self, steps: list[Document], time_us: int, quiet_us: int | None = None) -> str:
        frame = {"type": "steps", "branch": self.branch.id, "steps": steps, "time_us": time_us, "quiet_us": quiet_us}
        return orjson.dumps(frame).decode()
