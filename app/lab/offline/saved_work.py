"""The file in which a student hands in their work.

It is a small page that says what it contains. Its traces are embedded as those of an offline page are, so that the
graders and autograders of earlier releases read them too. The name is outside the signed traces. It is only what the
student has typed, and must not pass for the identity that a lecture or homework signs. The attempts at
generated problems, the browser's notes and the signature of the whole are files of other formats, which earlier graders
skip.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from app.common.errors import RequestError
from app.common.languages import Words
from app.common.security import Signer
from app.common.texts import Errors, Legal
from app.common.wire.saved_work import SavedWork
from app.lab.live.recording import is_signed
from app.lab.live.replay import read
from app.lab.offline.page import SavedFile, packed_files, standalone_page
from app.lab.offline.work_results import replay_trace, summarize_scenario
from app.learning.judging.assignment import GradedLesson
from app.learning.judging.file_signature import digest_of_work, sign_work
from app.learning.lessons import Lesson
from app.learning.practice.saved_attempts import SavedAttempt, SavedExercise, check_attempts, write_attempts
from raft_core.notes import PlacedNote, PuzzleTerms

MAX_STEPS: Final = 1_000_000
"""The maximum number of simulation steps in all traces of a file."""
BROWSER_ID: Final = "^[0-9a-z]{0,64}$"


@dataclass(slots=True, frozen=True)
class SavedPuzzleWork:
    """What the page says about a student's run of a puzzle."""

    title: str
    terms: PuzzleTerms
    is_solved: bool
    notes: Sequence[PlacedNote]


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
    notes: str = "",
) -> SavedWork:
    """Replay some traces, and return their file. Raises RequestError. This is slow, so run it in a worker.

    `lesson` has the titles in the student's language. The ID of the `browser` tells a grader that two files with the
    same name are one student's. Its `notes` have what no run shows, such as finished readings, and earn nothing.
    """
    traces = [read(text) for text in texts]
    if (steps := sum(trace.end["position"] for trace in traces)) > MAX_STEPS:
        says = Errors.trace_too_long(steps=f"{steps:,}", most=f"{MAX_STEPS:,}")
        raise RequestError("too_large", says, where="traces", legal=Legal.most_steps(f"{MAX_STEPS:,}"), status=413)
    replayed = [found for index, trace in enumerate(traces) if (found := replay_trace(assignment, index, trace))]
    checks = check_attempts(attempts, signer.key)
    unsigned = {each.scenario for each, is_valid in zip(attempts, checks, strict=True) if not is_valid}
    known = {each.id: each for each in lesson.scenarios}
    scenarios = []
    for identity in dict.fromkeys([*known, *(each.scenario.id for each in replayed)]):
        runs, path = [each for each in replayed if each.scenario.id == identity], f"{lesson.id}/{identity}"
        tried = [each for each in attempts if each.scenario == path]
        if runs or tried:
            are_signed = path not in unsigned and all(is_signed(texts[each.index], signer) for each in runs)
            shown = known.get(identity) or runs[0].scenario
            scenarios.append(summarize_scenario(assignment, shown, runs, tried, are_signed or not signer.signs_traces))
    if not scenarios:
        raise RequestError("no_work", Errors.no_work_of_lesson(lesson.title), where="traces", status=422)
    key = signer.key if signer.signs_traces else None
    recording = pack_work(name, browser, texts, attempts, key, homework, notes)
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


def save_puzzle_work(work: SavedPuzzleWork, trace: str, browser: str, key: bytes | None, words: Words) -> str:
    """Return the file with the trace of a student's puzzle."""
    name = work.terms.student
    recording = pack_work(name, browser, [trace], (), key)
    values = {"name": name, "browser": browser, "title": work.title, "puzzle": work, "recording": recording}
    return standalone_page("offline/saved_work.html", words, recording, **values)


def pack_work(
    name: str,
    browser: str,
    traces: Sequence[str],
    attempts: Sequence[SavedAttempt],
    key: bytes | None,
    homework: Sequence[SavedExercise] = (),
    notes: str = "",
) -> str:
    """Return the recording of saved work. With a key, it has a signature of the whole file."""
    files = [SavedFile(f"run-{at}", "trace", f"run-{at}.trace.jsonl", text) for at, text in enumerate(traces, 1)]
    document = write_attempts(attempts, homework) if attempts or homework else ""
    if document:
        files.append(SavedFile("problems", "attempts", "attempts.json", document))
    if notes:
        files.append(SavedFile("notes", "notes", "notes.json", notes))
    if key is not None:
        digest = digest_of_work(name, browser, map(str.encode, traces), document.encode())
        files.append(SavedFile("work", "signature", "signature.txt", sign_work(digest, key)))
    return packed_files(files)
