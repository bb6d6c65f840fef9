"""Creation of a room from a lesson scenario, a script or a trace, or as a sandbox."""

from __future__ import annotations

import asyncio
import secrets
import sys
from dataclasses import dataclass, replace
from errno import errorcode
from functools import partial, reduce
from time import monotonic
from typing import Final

from pydantic import BaseModel, ConfigDict, Field

from app.checking.own_raft.live import FailedRun, GuestProgram
from app.common.errors import RequestError
from app.common.languages import ENGLISH, Words
from app.common.monitoring.metrics import Metrics
from app.common.security import Signer
from app.common.settings import Settings
from app.common.texts import Errors, Legal, Pages, Parts
from app.common.wire.server import FailedTest
from app.common.workers import Workers
from app.lab.live.directives import run_directive
from app.lab.live.handouts import find_variation, is_handout
from app.lab.live.lesson_actions import resume_action
from app.lab.live.notes import set_notebook
from app.lab.live.recording import is_signed
from app.lab.live.replay import best_version_of, read, replay, verified
from app.lab.live.room import SLICE_S, Room
from app.learning.lessons import Catalogue, Lesson
from app.learning.lessons import Scenario as LessonScenario
from app.learning.lessons.history import LessonHistory
from app.learning.lessons.model import is_private
from raft_core.edition import rules_in
from raft_core.notes import Notebook
from raft_core.phrase import Phrases
from raft_core.script import Script, ScriptError, parse
from raft_core.script.notes import Annotation, annotate
from raft_core.script.parse import parse_for_lesson
from raft_core.script.puzzles import MAX_STUDENT
from raft_core.script.words import MAX_BYTES
from raft_core.sim.intervention import ChangeLink
from raft_core.sim.scenario import EDITION, Scenario
from raft_core.sim.timeline import Timeline

SANDBOX: Final = "cluster S1 S2 S3 S4 S5 timing=classroom"
MAX_TRACE: Final = 3 * 1024 * 1024
"""The maximum size of an uploaded trace, which allows about 20,000 interventions."""
SMALL_TRACE: Final = 100_000
"""The size up to which a trace is parsed without a worker, in about 15 ms."""
SMALL_SCRIPT: Final = 20_000
"""The same for a script."""
MAX_SEED: Final = 1_000_000


class OpenRoomRequest(BaseModel):
    """The body of a request to open a room. An empty body opens the sandbox."""

    model_config = ConfigDict(extra="forbid", strict=True)

    lesson: str | None = Field(None, max_length=200)
    scenario: str | None = Field(None, max_length=200)
    script: str | None = Field(None, max_length=MAX_BYTES)
    edition: int = Field(EDITION, ge=1, le=EDITION, description="for a script that names none; 1 for an old link")
    trace: str | None = Field(None, max_length=MAX_TRACE)
    resume: bool = False
    student: str = Field("", max_length=MAX_STUDENT, description="the name that picks the variation of a puzzle")


@dataclass(slots=True, frozen=True)
class _Builder:
    """A room factory with the dependencies that all rooms share."""

    catalogue: Catalogue
    settings: Settings
    metrics: Metrics
    workers: Workers
    words: Words
    guest: GuestProgram | None

    def room(self, scenario: Scenario, title: str, lesson: tuple[Lesson, LessonScenario] | None = None) -> Room:
        """Create a room for a scenario."""
        return Room(scenario, self.settings, self.metrics, title, lesson, self.workers, self.words)

    def sandbox(self, scenario: Scenario, title: str) -> Room:
        """Create a room without a lesson, run by the student's program if one is configured.

        Raises RequestError if the program cannot run the scenario.
        """
        if self.guest is None:
            return self.room(scenario, title)
        if scenario.starts:
            says = Errors.program_begins_empty()
            raise RequestError("played", says, where="script", legal=Legal.script_without_state(), status=422)
        try:
            processes = self.guest.processes()
        except OSError as error:
            reason = Parts.system_error(errorcode.get(error.errno or 0, "?")).reworded(error.strerror or str(error))
            says = Errors.program_cannot_start(name=self.guest.name, reason=reason)
            raise RequestError("played", says, where="--program", status=409) from None
        name = self.guest.name
        return Room(scenario, self.settings, self.metrics, name, None, self.workers, self.words, processes)


async def open_room(
    request: OpenRoomRequest,
    catalogue: Catalogue,
    settings: Settings,
    metrics: Metrics,
    workers: Workers,
    words: Words = ENGLISH,
    guest: GuestProgram | None = None,
    history: LessonHistory | None = None,
    signer: Signer | None = None,
) -> Room:
    """Create a room in the language of the requesting user. Raises RequestError if that fails.

    If `guest` is given, that program runs the servers in sandbox and script rooms. A trace opens with its own revision
    of the lesson, taken from `history`. Its room is signable only if `signer` has signed the trace.
    """
    builder = _Builder(catalogue.spoken(words.tag), settings, metrics, workers, words, guest)
    if request.trace is not None:
        if request.lesson is not None or request.scenario is not None or request.script is not None:
            raise RequestError("bad_body", Errors.trace_with_others(), where="body", legal=Legal.a_trace(), status=422)
        room = await _from_trace(request.trace, builder, history or LessonHistory(lambda: catalogue), signer)
        return _resumed(room) if request.resume else room
    if request.script is not None:
        if request.lesson is not None or request.scenario is not None:
            legal = Legal.script_or_lesson()
            raise RequestError("bad_body", Errors.script_and_lesson(), where="body", legal=legal, status=422)
        return await _from_script(request.script, request.edition, builder, request.student)
    if request.lesson is not None:
        return _from_lesson(request.lesson, request.scenario, builder)
    if request.scenario is not None:
        says = Errors.scenario_without_lesson()
        raise RequestError("bad_body", says, where="body.lesson", legal=_lessons(catalogue), status=422)
    if guest is not None and guest.failure is not None:
        return await _from_failure(guest.failure, builder)
    return builder.sandbox(sandbox_scenario(), words(Pages.sandbox()))


def sandbox_scenario() -> Scenario:
    """Return the sandbox's cluster, with a random seed for which the first election has one candidate."""
    scenario = parse(SANDBOX, "sandbox").scenario
    while True:
        seeded = replace(scenario, settings=replace(scenario.settings, seed=1 + secrets.randbelow(MAX_SEED)))
        if _has_one_first_candidate(seeded):
            return seeded


def _has_one_first_candidate(scenario: Scenario) -> bool:
    """Return whether the first request for votes reaches every server before another timer runs out."""
    start = Timeline(scenario, rules_in(scenario.edition, None)).start
    first, second, *_ = sorted(server.node.election_deadline_us for server in start.members())
    return second - first > scenario.settings.fsync[1] + scenario.settings.latency[1]


def _resumed(room: Room) -> Room:
    """Check that a replayed lesson can be resumed, and hide the replay report. Raises RequestError otherwise."""
    if room.guide is None or room.replay is None or not room.replay.verified:
        says = Errors.lesson_has_changed()
        raise RequestError("not_resumable", says, where="trace", legal=Legal.lesson_from_start(), status=409)
    room.replay = None
    resume_action(room)
    return room


def _lessons(catalogue: Catalogue) -> list[str]:
    return [lesson.id for lesson in catalogue.working]


def look_up_scenario(catalogue: Catalogue, name: str, chosen: str | None = None) -> tuple[Lesson, LessonScenario]:
    """Return a lesson and its chosen or first scenario. Raises RequestError, which lists the known ones."""
    for broken in catalogue.broken:
        if broken.id == name:
            reasons = reduce(lambda first, rest: Parts.lines(first=first, rest=rest), broken.reasons)
            says = Errors.lesson_broken(name=name, reasons=reasons)
            raise RequestError("broken_lesson", says, where="lesson", legal=_lessons(catalogue), status=422)
    try:
        lesson = catalogue.lesson(name)
    except KeyError:
        says = Errors.unknown_lesson(name=repr(name), lessons=", ".join(_lessons(catalogue)) or Phrases.none())
        raise RequestError("unknown_lesson", says, where="lesson", legal=_lessons(catalogue), status=404) from None
    try:
        scenario = lesson.scenario(chosen) if chosen is not None else lesson.scenarios[0]
    except KeyError:
        legal = [candidate.id for candidate in lesson.scenarios]
        says = Errors.unknown_scenario(lesson=lesson.id, name=repr(chosen), scenarios=", ".join(legal))
        raise RequestError("unknown_scenario", says, where="scenario", legal=legal, status=404) from None
    return lesson, scenario


def _from_lesson(name: str, chosen: str | None, builder: _Builder) -> Room:
    lesson, scenario = look_up_scenario(builder.catalogue, name, chosen)
    setup = parse_for_lesson(scenario.setup, f"{lesson.id}/{scenario.id}/setup.raft").scenario
    return builder.room(setup, scenario.title, (lesson, scenario))


def _parse_script(text: str, edition: int) -> Script:
    """Parse a script. Raises RequestError, which a worker can send back."""
    try:
        return parse(text, "script", edition)
    except ScriptError as error:
        where = str(error.place)
        raise RequestError("bad_script", error.message, where=where, legal=error.legal, status=422) from None


async def _from_script(text: str, edition: int, builder: _Builder, student: str = "") -> Room:
    """Create a room and run a script, or a student's variation of a handout. Refused directives have no effect."""
    try:
        job = partial(_parse_script, text, edition)
        script = await builder.workers.submit(job) if len(text) > SMALL_SCRIPT else job()
        if student or is_handout(script):
            return await _from_script(await find_variation(script, text, student), edition, builder)
        # A script that only sets up a cluster, as the Set up panel writes it, is still a sandbox.
        is_setup = all(isinstance(action, ChangeLink) for action in script.doings)
        room = builder.sandbox(script.scenario, builder.words(Pages.sandbox() if is_setup else Pages.script()))
    except ValueError as error:
        says = Errors.script_cannot_start().reworded(str(error))
        raise RequestError("bad_script", says, where="script", status=422) from None
    async with room.writing():
        began, room.is_running_script = 0.0, True
        notebook = Notebook(script.title)
        for action in (each.action for each in script.directives):
            if monotonic() - began > SLICE_S:
                await room.give_way()
                began = monotonic()
            if isinstance(action, Annotation):
                notebook = annotate(notebook, action, room.branch, room.branch.last_position)
            else:
                await run_directive(room, room.branch, action)
        set_notebook(room, notebook)
        room.is_running_script = False
    return room


async def _from_failure(failure: FailedRun, builder: _Builder) -> Room:
    """Create a room in which a student's program repeats a failed test."""
    room = await _from_script(failure.script, EDITION, builder)
    last = room.branch.last_position
    end = last if failure.end is None else min(failure.end, last)
    room.failed_test = FailedTest(
        title=failure.title[:1].upper() + failure.title[1:],
        says=failure.says,
        cause=failure.cause,
        code=list(failure.code),
        branch=room.branch.id,
        position=end if failure.position is None else min(failure.position, end),
        end=end,
    )
    return room


async def _from_trace(text: str, builder: _Builder, history: LessonHistory, signer: Signer | None) -> Room:
    """Create a room and replay a trace in it."""
    trace = await builder.workers.submit(read, text) if len(text) > SMALL_TRACE else read(text)
    if trace.end["position"] > builder.settings.max_steps:
        says = Errors.trace_too_long(steps=f"{trace.end['position']:,}", most=f"{builder.settings.max_steps:,}")
        legal = Legal.most_steps(f"{builder.settings.max_steps:,}")
        raise RequestError("too_large", says, where="trace", legal=legal, status=413)
    verification = await builder.workers.submit(verified, text)
    if sys.platform != "emscripten":
        # Parsing all revisions takes seconds, and they are cached in this process. A browser has no threads.
        await asyncio.to_thread(history.preload, trace.header.lesson.partition("/")[0], trace.header.revision)
    # Anybody can upload a trace, and a room with a course's own lesson would give away its answers.
    versions = [] if is_private(trace.header.lesson) else history.scenarios_of(trace, builder.words.tag)
    lesson = versions[0] if versions else None
    if len(versions) > 1:
        lesson = versions[await builder.workers.submit(best_version_of, text, [scenario for _, scenario in versions])]
    room = builder.room(trace.scenario, lesson[1].title if lesson is not None else builder.words(Pages.trace()), lesson)
    # The room's traces name no participant and no presenter, so signing them would make a class's work anybody's.
    is_from_class = bool(trace.header.participant) or trace.header.given_until is not None
    room.is_signable = signer is not None and is_signed(text, signer) and not is_from_class
    await replay(room, trace, verification)
    set_notebook(room, trace.notebook.until(room.branch.last_position))
    return room
