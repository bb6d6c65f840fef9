"""The editor's jobs for worker processes. They simulate whatever staff wrote or uploaded, so `run_job` limits them."""

from __future__ import annotations

import json
import re
import signal
from _thread import interrupt_main
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from hashlib import sha256
from threading import Event, Thread
from time import process_time
from typing import Any, Final, NoReturn

from pydantic import ValidationError

from app.common.wire.material import Draft, LessonFolder
from app.learning.lesson_tools.check import check_lesson, check_scenario
from app.learning.lessons.files import StoredFiles
from app.learning.lessons.front_matter import split
from app.learning.lessons.history import Document, revision_document
from app.learning.lessons.load import LESSON_FILE, SCENARIO_FILE, SOLUTION_FILE, read_lesson
from app.learning.lessons.model import BrokenLesson
from app.learning.lessons.revision import DIGITS
from app.teaching.drafts import archive
from app.teaching.drafts.playing import play, solution_of
from app.teaching.drafts.review import Problems, find_problems, find_warnings, offers_for
from app.teaching.drafts.texts import DraftErrors, DraftProblems
from app.teaching.drafts.writing import SCENARIO, write_lesson
from raft_core.script import ScriptError

Content = Draft | LessonFolder

MAX_PROCESSOR_S: Final = 30.0
DRAFT_FILE: Final = "editor.json"
"""The contents of the form in a downloaded lesson. Only the editor reads this file."""
_SCENARIO_PATH: Final = f"01-{SCENARIO}/{SCENARIO_FILE}"
_PLAYBACK: Final = re.compile(
    r"^run:.*(?:\n- .*)*|^::: goal end-(?s:.*?)^:::$|^(?:ask|after|wait|when|holds|pace): .*|(?<=\])\{.*\}$"
    r"|^::: (?:predict|vote)",
    re.MULTILINE,
)
_PART: Final = re.compile(r"\b(step|question|goal)-(\d+)(?:-(\d+))?\b")


class _OutOfTime(BaseException):
    """The signal that a job has used up its time. It passes through the handlers for ordinary exceptions."""


def run_job[*Ts, T](job: Callable[[*Ts], T], *args: *Ts) -> tuple[T | None, str]:
    """Return a job's result, or None and a translatable reason. Call it in the main thread of a process."""
    try:
        with _time_limit(MAX_PROCESSOR_S):
            return job(*args), ""
    except _OutOfTime:
        return None, DraftProblems.too_slow()
    except ScriptError as error:
        return None, error.message
    except ValueError as error:
        return None, error.args[0] if error.args and isinstance(error.args[0], str) else str(error)


@contextmanager
def _time_limit(seconds: float) -> Iterator[None]:
    def interrupt(*_: object) -> NoReturn:
        raise _OutOfTime

    if not hasattr(signal, "setitimer"):
        with _thread_timer(seconds, interrupt):
            yield
        return
    previous = signal.signal(signal.SIGPROF, interrupt)
    # The timer repeats, because Python ignores an exception in a finalizer or a weak reference's callback.
    signal.setitimer(signal.ITIMER_PROF, seconds, min(seconds, 1.0))
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_PROF, 0)
        signal.signal(signal.SIGPROF, previous)


@contextmanager
def _thread_timer(seconds: float, handler: Callable[[], object]) -> Iterator[None]:
    """Imitate a repeating timer for processor time, which Windows lacks."""
    deadline, ended = process_time() + seconds, Event()

    def watch() -> None:
        while not ended.wait(min(seconds, 1.0)):
            if process_time() > deadline:
                interrupt_main(signal.SIGTERM)

    previous = signal.signal(signal.SIGTERM, lambda *_: ended.is_set() or handler())
    thread = Thread(target=watch, daemon=True)
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join()
        signal.signal(signal.SIGTERM, previous)


def review(content: Content) -> dict[str, Any]:
    """Check material, and return a `Review`."""
    if isinstance(content, LessonFolder):
        return {"problems": _listed(_check_files(content)), "warnings": [], "conditions": [], "steps": [], "script": ""}
    played = play(content)
    problems = _listed(find_problems(content, played))
    if not problems:
        problems = _listed((_field_of(says), says) for _, says in _check_files(write_lesson(content, played)))
    return {
        "problems": problems,
        "warnings": _listed(find_warnings(content)),
        "conditions": [{"condition": text, "title": title} for text, title in played.conditions.items()],
        "steps": [offers_for(step, played) for step in played.steps],
        "script": played.setup + solution_of(played),
    }


def build(content: Content, lesson_id: str, must_pass: bool) -> Document:
    """Return material as a stored revision of the lesson `lesson_id`. Raises ValueError if it has problems.

    The revision's ID covers the texts too, so that assigned work keeps exactly the wording that it was set with.
    """
    if must_pass and (problems := review(content)["problems"]):
        raise ValueError(DraftErrors.has_problems(problems[0]["says"]))
    files = dict(_folder_of(content).files)
    front, lines = split(files[LESSON_FILE], LESSON_FILE), files[LESSON_FILE].split("\n")
    if "id" in front.places:
        place = front.places["id"]
        before, after = lines[place.line - 1][: place.column - 1], lines[place.line - 1][place.column - 1 :]
        lines[place.line - 1] = before + after.replace(front.name("id"), lesson_id, 1)
    files[LESSON_FILE] = "\n".join(lines)
    lesson = read_lesson(StoredFiles(f"01-{lesson_id}", files))
    if isinstance(lesson, BrokenLesson):
        raise ValueError(DraftErrors.cannot_open(lesson.reasons[0]))  # noqa: TRY004 - the files are wrong, not a type
    digest = sha256(json.dumps(files, sort_keys=True).encode()).hexdigest()[:DIGITS]
    return {**revision_document(lesson), "revision": digest}


def download(content: Content) -> tuple[str, bytes]:
    """Return the name and the contents of material's ZIP archive."""
    folder = _folder_of(content)
    if isinstance(content, Draft):
        folder.files[DRAFT_FILE] = content.model_dump_json(indent=1) + "\n"
    return f"{folder.name}.zip", archive.pack(folder)


def upload(data: bytes) -> Content:
    """Read an archive. It opens in the form only if its files haven't been changed by hand."""
    folder = archive.unpack(data)
    with suppress(KeyError, ValidationError, ScriptError):
        draft = Draft.model_validate_json(folder.files[DRAFT_FILE])
        written = {**_folder_of(draft).files, DRAFT_FILE: folder.files[DRAFT_FILE]}
        if written == folder.files:
            return draft
        is_earlier = "\nrun:" not in folder.files[_SCENARIO_PATH]
        if is_earlier and _without_playback(written) == _without_playback(folder.files):
            return draft
    return folder


def _without_playback(files: dict[str, str]) -> dict[str, str]:
    """Return a draft's files without the parts that releases before fixed runs wrote differently."""
    return {**files, _SCENARIO_PATH: " ".join(_PLAYBACK.sub("", files[_SCENARIO_PATH]).split())}


def _folder_of(content: Content) -> LessonFolder:
    return write_lesson(content, play(content)) if isinstance(content, Draft) else content


def _listed(problems: Problems) -> list[dict[str, str]]:
    return [{"field": field, "says": says} for field, says in problems]


def _check_files(folder: LessonFolder) -> Problems:
    """Yield what `lessons check` finds, each problem at its file."""
    lesson = read_lesson(StoredFiles(folder.name, folder.files))
    if isinstance(lesson, BrokenLesson):
        for reason in lesson.reasons:
            yield next((f"files.{path}" for path in folder.files if f"{folder.name}/{path}" in reason), ""), reason
        return
    for problem in check_lesson(lesson):
        yield f"files.{LESSON_FILE}", problem
    for scenario in lesson.scenarios:
        for problem in check_scenario(scenario, lesson).problems:
            file = SOLUTION_FILE if problem.startswith(SOLUTION_FILE) else SCENARIO_FILE
            yield f"files.{scenario.folder.name}/{file}", problem


def _field_of(problem: str) -> str:
    """Return the field of the form that a message of `lessons check` is about, from the first ID in it."""
    found = _PART.search(problem)
    if found is None:
        return ""
    fields = {"step": "text", "question": "question.answer", "goal": f"goals.{int(found[3] or 1) - 1}.condition"}
    return f"steps.{int(found[2]) - 1}.{fields[found[1]]}"
