"""Rendering of a recording into the frames that a viewer of the whole session would receive."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from itertools import zip_longest
from typing import Final

from app.common.languages import Words
from app.common.wire.server import PaceNow, RoomLimits, Welcome
from app.lab.live.broadcast import Broadcast
from app.lab.live.notes import notes_frame
from app.lab.live.stream import Stream
from app.lab.offline.answers import MAX_SUBJECTS, answer_rows, list_subjects
from app.lab.offline.reasons import Reasons
from app.lab.offline.recording import BranchRecording, Difference, Recording
from app.learning.lessons.document import lesson_document
from raft_core import ENGINE_VERSION
from raft_core.analysis.facts.action_sentences import describe_action_at
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.model import Subject
from raft_core.notes import NO_NOTES
from raft_core.script import format_scenario
from raft_core.session import Session
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch
from raft_core.trace.digest import digest_step
from raft_core.trace.replay import ReplayError, replay
from raft_core.trace.texts import Differences

CACHED_WORLDS: Final = 600
"""The number of recent worlds that a branch caches without gaps: enough for the steps of one frame."""
REPORT_EVERY: Final = 100

Progress = Callable[[int, int], None]
"""A callback that periodically receives the number of completed steps and the total."""


@dataclass(slots=True, frozen=True)
class RenderedSession:
    """A replayed session with its frames, its explanations, and any difference from the recording."""

    session: Session
    title: str
    frames: list[str]
    reasons: Reasons
    steps: int
    difference: Difference | None
    words: Words
    has_lesson: bool


def tell(recording: Recording, progress: Progress | None = None, *, explains: bool = True) -> RenderedSession:
    """Replay a recording, collecting its frames and, with `explains`, an explanation of each step."""
    return _Renderer(recording, progress, explains=explains).run()


class _Renderer:
    def __init__(self, recording: Recording, progress: Progress | None, *, explains: bool) -> None:
        self.recording = recording
        self.progress = progress
        self.explains = explains
        self.session = Session(recording.setup, keep=CACHED_WORLDS)
        self.broadcast = Broadcast(self.session)
        self.reasons = Reasons(recording.words)
        self.difference = recording.difference
        self.taken = 0

    def run(self) -> RenderedSession:
        main = self.session.main
        start = self.broadcast.keyframe(main, 0)
        frames: list[str] = []
        branches = {main.id: main}
        for recorded in self.recording.strands:
            if recorded.parent is not None:
                if self.difference is not None:
                    break  # the replay diverged, so the fork point may not exist
                branches[recorded.id] = self.session.fork(branches[recorded.parent], recorded.fork_position)
                self.broadcast.open(branches[recorded.id])
            branch = branches[recorded.id]
            branch.name = recorded.name
            if recorded.replaces_parent:
                self.broadcast.replacements.add(branch.id)
            frames += self._play(recorded, branch, self.broadcast.stream(branch.id))
        frames = [self._welcome(), start, *frames, *self.recording.notices]
        self.session.notebook = self.recording.notebook
        if self.recording.notebook != NO_NOTES:
            frames.append(notes_frame(self.session).encode())
        return RenderedSession(
            self.session,
            self.recording.notebook.title or self.recording.title,
            frames,
            self.reasons,
            self.taken,
            self.difference,
            self.recording.words,
            has_lesson=self.recording.lesson is not None,
        )

    def _play(self, recorded: BranchRecording, branch: Branch, stream: Stream) -> list[str]:
        """Replay one branch and return its frames."""
        timeline = self.session.timeline
        frames: list[str] = []
        subjects: list[Subject] = []
        listen = partial(timeline.explain, branch)
        if branch.parent is None:
            self.reasons.add(branch.id, timeline.start, None, list)
        try:
            for step in replay(self.session, branch, recorded.records, recorded.last_position, recorded.now_us):
                stream.add(step)
                if len(stream.frames) > len(frames):
                    # Serialize the frame now, while its worlds are still cached.
                    frames.append(stream.frames[-1].text)
                if self.explains:
                    world, wrong_answers = self.session.world(branch), stream.status.latest.wrong_answers
                    action = describe_action_at(timeline, branch, step.position)
                    before, hear = timeline.world(branch, step.position - 1), partial(listen, step.position)
                    self.reasons.add(branch.id, world, step, hear, wrong_answers, action, before)
                    subjects += list_subjects(step, recorded.last_position)
                self._count()
        except ReplayError as error:
            self.difference = self.difference or Difference(error.position, error.says)
        if recorded.steps is not None:
            first = recorded.last_position - recorded.fork_position - len(recorded.steps)
            self.difference = self.difference or _compare(recorded.steps, branch.steps[first:])
        stream.flush()
        frames += [frame.text for frame in stream.frames[len(frames) :]]
        if not stream.frames or stream.frames[-1].reached_us != stream.reached_us:
            frames.append(stream.clock())
        self._add_answers(Run(self.session, branch, stream.status), subjects)
        return frames

    def _add_answers(self, run: Run, subjects: list[Subject]) -> None:
        recording = self.recording
        if recording.answered is None or self.difference is not None:
            return
        if run.branch.id not in recording.answered:
            self.reasons.withheld.append(run.branch.id)
            return
        limit = MAX_SUBJECTS if run.branch.id == recording.shown else MAX_SUBJECTS // len(recording.strands)
        # A later question of a lesson may ask what happens with Raft's rule.
        self.reasons.answers += answer_rows(run, subjects, limit, recording.words, tries_raft=recording.lesson is None)

    def _count(self) -> None:
        self.taken += 1
        if self.progress is not None and self.taken % REPORT_EVERY == 0:
            self.progress(self.taken, self.recording.steps)

    def _welcome(self) -> str:
        recording = self.recording
        lesson = recording.lesson
        welcome = Welcome(
            room=recording.room,
            role="watch",
            engine=ENGINE_VERSION,
            lesson=lesson_document(*lesson) if lesson is not None else None,
            language=recording.words.tag,
            title=recording.title,
            script=format_scenario(recording.setup),
            edition=recording.setup.edition,
            stage_names=dict(lesson[1].names) if lesson is not None else {},
            branches=self.broadcast.branches(),
            branch=recording.shown if recording.shown in self.session.timeline.branches else self.session.main.id,
            pace=PaceNow(playing=False, speed=1.0),
            limits=RoomLimits(steps=recording.steps),
            phrases=recording.words.in_steps(),
            sentences=recording.words.of_events(),
        )
        return welcome.encode()


def _compare(recorded: list[Step], again: list[Step]) -> Difference | None:
    """Return the first difference between the recorded and the replayed steps, if any."""
    for one, other in zip_longest(recorded, again):
        if one is None or other is None or digest_step(one) != digest_step(other):
            position = (one or other).position
            return Difference(position, Differences.other_step())
    return None
