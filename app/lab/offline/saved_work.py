"""The file in which a student hands in their work.

It is a small page that says what it contains. Its traces are embedded as those of an offline page are, so that the
graders and autograders of earlier releases read them too. The name is outside the signed traces. It is only what the
student has typed, and must not pass for the identity that a lecture or homework signs. The attempts at
generated problems and the signature of the whole are files of other formats, which earlier graders skip.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from app.common.errors import RequestError
from app.common.languages import Words
from app.common.security import Signer
from app.common.texts import Errors, Legal
from app.common.wire.saved_work import SavedScenario, SavedWork
from app.lab.live.recording import is_signed
from app.lab.live.replay import read
from app.lab.offline.page import SavedFile, packed_files, standalone_page
from app.learning.judging.assignment import GradedLesson
from app.learning.judging.combine import combine
from app.learning.judging.file_signature import digest_of_work, sign_work
from app.learning.judging.lesson_replay import TooLongError
from app.learning.judging.matching import best_replay, possible_versions
from app.learning.judging.results import Result
from app.learning.judging.verdicts import answers_of, goals_of
from app.learning.lessons import Lesson, Scenario
from app.learning.practice.saved_attempts import SavedAttempt, SavedExercise, check_attempts, write_attempts
from raft_core.trace.read import Trace

MAX_STEPS: Final = 1_000_000
"""The maximum number of simulation steps in all traces of a file."""


@dataclass(slots=True, frozen=True)
class _Replayed:
    """A trace's result under the version of its scenario that it fits, and its index in the file."""

    index: int
    scenario: Scenario
    result: Result


def save_work(
    assignment: GradedLesson,
    lesson: Lesson,
    texts: Sequence[str],
    name: str,
    signer: Signer,
    words: Words,
    browser: str = "",
    attempts: Sequence[SavedAttempt] = (),
    homework: Sequence[SavedExercise] = (),
) -> SavedWork:
    """Replay some traces, and return their file. Raises RequestError. This is slow, so run it in a worker.

    `lesson` has the titles in the student's language. The ID of the `browser` tells a grader that two files with the
    same name are one student's.
    """
    traces = [read(text) for text in texts]
    if (steps := sum(trace.end["position"] for trace in traces)) > MAX_STEPS:
        says = Errors.trace_too_long(steps=f"{steps:,}", most=f"{MAX_STEPS:,}")
        raise RequestError("too_large", says, where="traces", legal=Legal.most_steps(f"{MAX_STEPS:,}"), status=413)
    replayed = [found for index, trace in enumerate(traces) if (found := _replay(assignment, index, trace))]
    titles = {each.id: each.title for each in lesson.scenarios}
    checks = check_attempts(attempts, signer.key)
    unsigned = {each.scenario for each, is_valid in zip(attempts, checks, strict=True) if not is_valid}
    scenarios = []
    for identity in dict.fromkeys([*titles, *(each.scenario.id for each in replayed)]):
        if own := [each for each in replayed if each.scenario.id == identity]:
            are_signed = f"{lesson.id}/{identity}" not in unsigned and all(
                is_signed(texts[each.index], signer) for each in own
            )
            is_ours = are_signed or not signer.signs_traces
            scenarios.append(_summarize(assignment, own, titles.get(identity, own[0].scenario.title), is_ours))
    if not scenarios:
        raise RequestError("no_work", Errors.no_work_of_lesson(lesson.title), where="traces", status=422)
    recording = pack_work(name, browser, texts, attempts, signer.key if signer.signs_traces else None, homework)
    values = {
        "name": name,
        "browser": browser,
        "title": lesson.title,
        "scenarios": scenarios,
        "attempts": len(attempts) + sum(len(each.attempts) for each in homework),
        "recording": recording,
    }
    page = standalone_page("offline/saved_work.html", words, recording, **values)
    return SavedWork(lesson=lesson.id, title=lesson.title, scenarios=scenarios, page=page)


def pack_work(
    name: str,
    browser: str,
    traces: Sequence[str],
    attempts: Sequence[SavedAttempt],
    key: bytes | None,
    homework: Sequence[SavedExercise] = (),
) -> str:
    """Return the recording of saved work. With a key, it has a signature of the whole file."""
    files = [SavedFile(f"run-{at}", "trace", f"run-{at}.trace.jsonl", text) for at, text in enumerate(traces, 1)]
    document = write_attempts(attempts, homework) if attempts or homework else ""
    if document:
        files.append(SavedFile("problems", "attempts", "attempts.json", document))
    if key is not None:
        digest = digest_of_work(name, browser, map(str.encode, traces), document.encode())
        files.append(SavedFile("work", "signature", "signature.txt", sign_work(digest, key)))
    return packed_files(files)


def _replay(assignment: GradedLesson, index: int, trace: Trace) -> _Replayed | None:
    """Judge a trace as the grader does. Return None if it belongs to no scenario of the assignment."""
    header = trace.header
    lesson, _, scenario = header.lesson.partition("/")
    revisions = [each for each in assignment.revisions if each.revision.id == header.revision] or assignment.revisions
    versions = possible_versions(trace, filter(None, (each.scenario(scenario) for each in revisions)))
    if lesson != assignment.lesson or not versions:
        return None
    try:
        replay, verification = best_replay(trace, versions)
    except TooLongError:
        return None
    version = replay.progress.scenario
    result = Result(
        str(index),
        "verified" if verification.identical else "not_verified",
        scenario=scenario,
        created=header.created,
        acts=len(trace.records),
        goals=goals_of(assignment, version, replay, header.given_until),
        answers=answers_of(assignment, version, replay, header),
        fingerprint=version.fingerprint,
    )
    return _Replayed(index, version, result)


def _summarize(assignment: GradedLesson, own: Sequence[_Replayed], title: str, is_ours: bool) -> SavedScenario:
    """Add up the traces of one scenario. If they belong to several versions of it, the best version counts."""
    results = [each.result for each in own]
    versions = {each.scenario.fingerprint: each.scenario for each in own}.values()
    combined = [(version, found) for version in versions if (found := combine(version, results, assignment.rubric))]
    version, best = max(combined, key=lambda each: each[1].points)
    return SavedScenario(
        id=version.id,
        title=title,
        points=round(best.points * assignment.scale, 2),
        possible=round(assignment.possible(version) * assignment.scale, 2),
        trace=next(each.index for each in own if each.result is best.main),
        is_signed=is_ours,
        has_problem=version.challenge is not None,
    )
