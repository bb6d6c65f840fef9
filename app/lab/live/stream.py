"""The append-only list of frames that carries a branch's steps to browsers. Viewers share the encoded frames."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from operator import attrgetter, itemgetter
from time import monotonic
from typing import Any, Final
from zlib import compress, decompress

import orjson

from app.lab.live.auto_pace import REST_S, REST_US, pace_after
from app.lab.live.commits import Commits
from app.lab.live.disks import with_disk_changes
from app.lab.live.event_texts import action_document, described_step
from app.lab.live.lamps import lamps_field
from raft_core.analysis.facts.stops import list_topics
from raft_core.analysis.status.history import StatusHistory
from raft_core.check import Finding
from raft_core.metrics import reading_document
from raft_core.role import NEVER
from raft_core.session import Session
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch
from raft_core.trace.delta import DeltaWriter
from raft_core.trace.parts import Document

MAX_FRAME_STEPS: Final = 200
"""The maximum number of steps in a frame."""
UNPACKED_STEPS: Final = 128
"""The number of recent steps kept uncompressed, and about the number of older ones that are compressed together."""
COMPRESSION_LEVEL: Final = 1
CACHED_STEPS: Final = 4_000
"""The number of recent steps whose encoded frames are cached for new viewers. Older frames are encoded on demand."""
CACHED_SHARED_STEPS: Final = 800
"""The same for steps that rooms share."""
CLOCK_S: Final = 0.4
"""The minimum interval between frames without steps. Browsers advance their own clocks in between."""
FOREVER_US: Final = 3_600_000_000
"""The idle time reported to browsers when no step is scheduled."""
MAX_MERGED_STEPS: Final = 2_000
"""The number of steps at which `Stream.after` stops merging frames."""


type Saved = tuple[int, int, int, bytes | None, int, bytes | None]
"""A pickled frame: first and last position, simulated time, compressed batch, index in that batch, and outline."""


@dataclass(slots=True)
class SharedSteps:
    """The steps of a frame that the lab has played, compressed, for all rooms that have them.

    The `outline` has only those that matter in a long history. `whole` is None until some viewer needs the others.
    """

    outline: bytes
    whole: bytes | None = None


@dataclass(slots=True, frozen=True)
class StreamPart:
    """All that a stream has recorded about some steps. A frame is its positions, its two times and its steps."""

    frames: list[tuple[int, int, int, int | None, SharedSteps]]
    status: StatusHistory
    commits: Commits
    verdicts: list[tuple[int, str]]


class Frame:
    """The steps `first` to `last`, encoded lazily as JSON.

    `reached_us` is the simulated time that the frame reports, `quiet_us` is the time of the next scheduled step, and
    `made_at` is the monotonic creation time. Older frames are rarely needed, so they are compressed in batches to a
    tenth of their size.
    """

    __slots__ = ("_pack", "_place", "_stream", "_text", "first", "last", "made_at", "quiet_us", "reached_us", "shared")

    def __init__(self, first: int, last: int, reached_us: int, stream: Stream, quiet_us: int | None = None) -> None:
        self.first = first
        self.last = last
        self.reached_us = reached_us
        self.quiet_us = quiet_us
        self.made_at = monotonic()
        self.shared: SharedSteps | None = None
        self._stream = stream
        self._text: str | None = None
        self._pack: bytes | None = None
        self._place = 0

    @property
    def text(self) -> str:
        """The encoded frame."""
        if self._text is not None:
            return self._text
        if self._pack is not None:
            return self._stream.unpacked(self._pack)[self._place]
        if self.shared is not None and self.last < self._stream.last_position - CACHED_SHARED_STEPS:
            # All rooms have this text already, compressed.
            return self._stream.write(self)
        text = self._text = self._stream.write(self)
        if self._stream.is_packed(self):
            self.pack([self])
        return text

    @staticmethod
    def pack(frames: Iterable[Frame]) -> None:
        """Compress the encoded frames among `frames` into one batch."""
        written = [(frame, frame._text) for frame in frames if frame._text is not None]
        if written:
            pack = compress("\n".join([text for _, text in written]).encode(), COMPRESSION_LEVEL)
            for place, (frame, _) in enumerate(written):
                frame._text, frame._pack, frame._place = None, pack, place

    def forget(self) -> None:
        """Drop the cached text. The frame is encoded again on demand."""
        self._text = self._pack = None

    @property
    def saved(self) -> Saved:
        """The frame's pickled form. It includes the text only if the frame is compressed."""
        outline = self.shared.outline if self.shared is not None else None
        return self.first, self.last, self.reached_us, self._pack, self._place, outline

    @classmethod
    def restored(cls, saved: Saved, stream: Stream) -> Frame:
        """Create a frame from its pickled form."""
        first, last, reached_us, pack, place, outline = saved
        frame = cls(first, last, reached_us, stream)
        frame._pack, frame._place = pack, place
        frame.shared = SharedSteps(outline) if outline is not None else None
        return frame


class Stream:
    """The frames of one branch, starting at its fork. Each viewer keeps an index into `frames`.

    A branch that has a parent needs the `status` up to its fork.
    """

    def __init__(self, session: Session, branch: Branch, status: StatusHistory | None = None) -> None:
        self.branch = branch
        self.status = status or StatusHistory(session.world(branch), session.checks(branch))
        self.frames: list[Frame] = []
        self.reached_us = branch.now_us
        self.commits = Commits([(branch.last_position, session.checks(branch).committed_index)])
        self._session = session
        self._writer = DeltaWriter(session.timeline.world(branch, branch.last_position))
        self._pending: list[int] = []
        self._verdicts = [(branch.last_position, session.checks(branch).linearizable)]
        self._clock: tuple[int, str] = (-1, "")
        self._quiet_us: int | None = None
        self._flushed_at = 0.0
        # The numbers of leading frames that are compressed and that have lost their text.
        self._packed = self._forgotten = 0
        self._unpacked: tuple[bytes, list[str]] = (b"", [])

    def __getstate__(self) -> tuple[object, ...]:
        """Pickle the recent frames with their text, and merge older ones into large frames without text."""
        recent = self.index_after(self.last_position - CACHED_STEPS)
        Frame.pack(self.frames[self._packed :])
        self._packed = len(self.frames)
        frames: list[Saved] = []
        for frame in self.frames[:recent]:
            if frame.shared is not None:
                frames.append(frame.saved)
            elif frames and frames[-1][-1] is None and frame.last - frames[-1][0] < MAX_FRAME_STEPS:
                frames[-1] = (frames[-1][0], frame.last, frame.reached_us, None, 0, None)
            else:
                frames.append((frame.first, frame.last, frame.reached_us, None, 0, None))
        frames += [frame.saved for frame in self.frames[recent:]]
        return self._session, self.branch.id, self.reached_us, self._verdicts, self.commits, self.status, frames

    def __setstate__(self, state: tuple[Any, ...]) -> None:
        session, branch, reached_us, verdicts, commits, status, frames = state
        self.__init__(session, session.timeline.branches[branch], status)  # type: ignore[misc]
        self.reached_us, self._verdicts, self.commits = reached_us, verdicts, commits
        self.frames = [Frame.restored(frame, self) for frame in frames]
        self._packed = len(self.frames)

    @property
    def last_position(self) -> int:
        """The last position that is covered by a frame."""
        return self.frames[-1].last if self.frames else self.branch.fork_position

    def add(self, step: Step) -> None:
        """Queue the branch's newest step for the next `flush`."""
        checks = self._session.checks(self.branch)
        self.commits.add(step, checks)
        self.status.add(self.branch.worlds[step.position], step, checks)
        verdict = checks.linearizable
        if verdict != self._verdicts[-1][1]:
            self._verdicts.append((step.position, verdict))
        self._pending.append(step.position)
        if len(self._pending) >= MAX_FRAME_STEPS:
            self.flush()

    def has_news(self) -> bool:
        """Return whether there are queued steps or a time update is due."""
        return bool(self._pending) or monotonic() - self._flushed_at >= CLOCK_S

    def flush(self) -> bool:
        """Turn the queued steps into a frame and update the simulated time. Return whether anything changed."""
        reached_us, self.reached_us = self.reached_us, self.branch.now_us
        pending, self._pending = self._pending, []
        self._flushed_at = monotonic()
        due_us = self._session.next_due_us(self.branch)
        self._quiet_us = due_us if due_us != NEVER else self.reached_us + FOREVER_US
        if pending:
            self.frames.append(Frame(pending[0], pending[-1], self.reached_us, self, self._quiet_us))
            if pending[0] - self.frames[self._packed].first >= 2 * UNPACKED_STEPS:
                self._pack()
        return bool(pending) or reached_us != self.reached_us

    def is_notable(self, step: Step) -> bool:
        """Return whether a step belongs in an outline: it is interesting, or has an action, metrics or a new status."""
        has_metrics = bool(self._session.readings(self.branch, step.position, step.position))
        is_news = step.interesting or step.cause.intervention is not None or has_metrics
        return is_news or self.status.changes_at(step.position) is not None

    def share(self, position: int, outline: Mapping[int, str]) -> StreamPart:
        """Return the part of the stream after a position, at which a frame ends. `outline` has its notable steps."""
        self.flush()
        frames = []
        for frame in self.frames[self.index_after(position) :]:
            notable = [text for at, text in outline.items() if frame.first <= at <= frame.last]
            frame.shared = SharedSteps(compress(",".join(notable).encode(), COMPRESSION_LEVEL))
            frames.append((frame.first, frame.last, frame.reached_us, frame.quiet_us, frame.shared))
        verdicts = [each for each in self._verdicts if each[0] > position]
        status = self.status.fork(self._session.world(self.branch))
        return StreamPart(frames, status, self.commits.after(position), verdicts)

    def append_shared(self, part: StreamPart) -> None:
        """Append another stream's part, whose steps the branch has just received."""
        for first, last, reached_us, quiet_us, shared in part.frames:
            self.frames.append(Frame(first, last, reached_us, self, quiet_us))
            self.frames[-1].shared = shared
        self.status = part.status.fork(self._session.world(self.branch))
        self.commits.indices += part.commits.indices
        self.commits.repeats |= part.commits.repeats
        self._verdicts += part.verdicts

    def outline(self, start: int, end: int) -> str:
        """Return the notable steps of the frames with these indices, separated by commas."""
        parts = (
            decompress(frame.shared.outline).decode() if frame.shared else self.describe(frame.first, frame.last)
            for frame in self.frames[start:end]
        )
        return ",".join(filter(None, parts))

    def linearizable(self, position: int) -> str:
        """Return the linearizability verdict at a position."""
        return self._verdicts[max(0, bisect_right(self._verdicts, position, key=itemgetter(0)) - 1)][1]

    def clock(self) -> str:
        """Return a frame without steps that reports the simulated time. The text is cached for all viewers."""
        if self._clock[0] != self.reached_us:
            self._clock = (self.reached_us, self._encode("", self.reached_us, self._quiet_us))
        return self._clock[1]

    def index_after(self, position: int) -> int:
        """Return the index of the first frame that contains a step after `position`."""
        return bisect_right(self.frames, position, key=attrgetter("last"))

    def after(self, position: int) -> tuple[str, int]:
        """Merge the steps after `position` into one frame, up to about `MAX_MERGED_STEPS` of them.

        Returns the encoded frame and its last position.
        """
        steps: list[Document] = []
        for frame in self.frames[self.index_after(position) :]:
            steps += [step for step in orjson.loads(frame.text)["steps"] if step["position"] > position]
            if len(steps) >= MAX_MERGED_STEPS:
                break
        last = steps[-1]["position"] if steps else position
        is_complete = last >= self.last_position
        return self._encode(_joined(steps), self.reached_us if is_complete else steps[-1]["time_us"]), last

    def unpacked(self, pack: bytes) -> list[str]:
        """Decompress a batch of frames. The last batch is cached, because new viewers read frames in order."""
        if self._unpacked[0] is not pack:
            self._unpacked = pack, decompress(pack).decode().split("\n")
        return self._unpacked[1]

    def is_packed(self, frame: Frame) -> bool:
        """Return whether a frame is old enough to be stored compressed."""
        return self._packed > 0 and frame.last <= self.frames[self._packed - 1].last

    def _pack(self) -> None:
        end = self.index_after(self.frames[-1].first - UNPACKED_STEPS)
        Frame.pack(self.frames[self._packed : end])
        self._packed = end
        while self._forgotten < self._packed and self.frames[self._forgotten].last < self.last_position - CACHED_STEPS:
            self.frames[self._forgotten].forget()
            self._forgotten += 1

    def write(self, frame: Frame) -> str:
        """Encode a frame."""
        shared = frame.shared
        if shared is not None and shared.whole is not None:
            return self._encode(decompress(shared.whole).decode(), frame.reached_us, frame.quiet_us)
        steps = self.describe(frame.first, frame.last)
        if shared is not None:
            shared.whole = compress(steps.encode(), COMPRESSION_LEVEL)
        return self._encode(steps, frame.reached_us, frame.quiet_us)

    def describe(self, first: int, last: int) -> str:
        """Encode the steps at the positions `first` to `last`, separated by commas."""
        session, branch = self._session, self.branch
        worlds, taken = session.timeline.stretch(branch, first - 1, last)
        if self._writer.world is not worlds[0]:
            self._writer.move_to(worlds[0])
        found: dict[int, list[Finding]] = {}
        checks = session.checks(branch)
        for finding in checks.findings:
            found.setdefault(finding.position, []).append(finding)
        verdicts = dict(self._verdicts[1:])
        steps: list[Document] = []
        for number, step in enumerate(taken, 1):
            world, position = worlds[number], step.position
            status = self.status.changes_at(position)
            document = described_step(step, world, self.status.at(position).wrong_answers if status else ())
            if status:
                document["status"] = status
            if step.cause.intervention and (action := action_document(session.timeline, branch, position)):
                document["action"] = action
            if (topics := list_topics(worlds[number - 1], step, world)) is not None:
                document["stop"] = topics
            delta = self._writer.delta(world, found.get(position, []), verdicts.get(position))
            document["delta"] = with_disk_changes(delta, worlds[number - 1], world)
            if committed := self.commits.change(position, checks):
                document["committed"] = committed
            if lamps := lamps_field(world, checks):
                document |= lamps
            speed, rests = pace_after(step, world, is_violation=position in found)
            if speed is not None:
                document["max_speed"] = speed
            if rests:
                document["rest"] = {"simulated_us": REST_US, "real_us": round(REST_S * 1_000_000)}
            steps.append(document)
        for reading in session.readings(branch, first, last):
            steps[reading.position - first] |= {"metrics": reading_document(reading), "sample": reading.sample}
        return _joined(steps)

    def _encode(self, steps: str, time_us: int, quiet_us: int | None = None) -> str:
        times = f'"time_us":{time_us},"quiet_us":{"null" if quiet_us is None else quiet_us}'
        return f'{{"type":"steps","branch":"{self.branch.id}","steps":[{steps}],{times}}}'


def _joined(steps: list[Document]) -> str:
    return orjson.dumps(steps)[1:-1].decode()
