"""Parsing of a project's uploads, and selection of the one that counts."""

from __future__ import annotations

import json
import re
from base64 import b64decode, b64encode
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from hashlib import sha256
from typing import Any, Final

from app.checking.own_raft.report import FORMAT, VERSION
from app.common.archives import read_archive, write_archive
from app.common.errors import RequestError
from app.learning.judging.assignment import GradedLesson as Stages
from app.learning.lessons.model import Scenario
from app.teaching.autograders.hand_ins import MAX_SOURCE_FILES, MAX_SOURCE_KIB, find_unsafe_path
from app.teaching.autograders.toolchains import MAIN_FILES, find_toolchain
from app.teaching.courses.kind import Marks
from app.teaching.courses.kinds.project_records import CheckFields, ProjectSubmitted, StageFields
from app.teaching.courses.texts import CourseErrors
from app.teaching.grading.formats.telling import number
from app.teaching.grading.stages import deciding_checks
from raft_core.text import printable

MAX_MESSAGE_LENGTH: Final = 500
_DOCUMENT: Final = re.compile(r"(^|/)(readme|licen[cs]e)$|\.(md|txt|rst|pdf|html|json|csv|log|raft)$", re.IGNORECASE)


@dataclass(slots=True, frozen=True)
class Upload:
    """A stored upload, with the marks that its report claims, and those that staff have found by testing it.

    `kept` is the share that its late penalty leaves. `error` says why the last attempt to test it failed.
    """

    record: ProjectSubmitted
    claimed: Marks
    checked: Marks | None
    kept: float
    error: str

    @property
    def is_tested(self) -> bool:
        """Whether it was tested with the project's current stages."""
        return self.checked is not None and not self.checked.self_reported


def read_upload(
    stages: Stages, text: str, source: Mapping[str, str], now: int
) -> tuple[ProjectSubmitted, str, list[str]]:
    """Return the record of an upload, the source as an archive in base64, and its paths. Raises RequestError.

    The report of the browser's editor contains its source. The record has only what grading needs, because most
    of a report's size is in the scripts of failed checks.
    """
    try:
        report = json.loads(text.removeprefix("\ufeff"))
        if (report["format"], report["version"]) != (FORMAT, VERSION):
            raise ValueError("another format")
        reported = {stage["name"]: stage for stage in report["stages"]}
        reduced = [_reduce(reported[stage.id], stage) for stage in stages.scenarios if stage.id in reported]
        paths = (source or report.get("source", {})).items()
        files = {path.encode().decode(): code.encode() for path, code in sorted(paths)}
        digest = _digest(json.dumps(report["stages"], sort_keys=True).encode())
    except ValueError, KeyError, TypeError, AttributeError, RecursionError:
        raise RequestError("bad_file", CourseErrors.not_a_report(), where="text", status=422) from None
    archive = _pack(files) if files else b""
    record = ProjectSubmitted(at=now, stages=reduced, report=digest, source=_digest(archive) if files else "")
    return record, b64encode(archive).decode(), list(files)


def unpack_source(archive: str) -> dict[str, bytes]:
    """Return the files of a stored source."""
    return read_archive(b64decode(archive), MAX_SOURCE_KIB * 1024, MAX_SOURCE_FILES)


def check_runnable(paths: Sequence[str], *, is_required: bool) -> str:
    """Return a warning if staff cannot tell how to run a source. Raises RequestError if a required one has no code."""
    if is_required and all(map(_DOCUMENT.search, paths)):
        raise RequestError("no_program", CourseErrors.no_program(MAIN_FILES), where="source", status=422)
    return "" if find_toolchain(paths) is not None else CourseErrors.no_main_file(MAIN_FILES)


def counted(uploads: Sequence[Upload]) -> tuple[Upload, Marks]:
    """Return the best upload with its marks. Once one is checked, no claim counts any more."""
    results = [(each, each.checked) for each in uploads if each.checked is not None]
    return max(reversed(results or [(each, each.claimed) for each in uploads]), key=lambda each: _rank(each[1]))


def awaiting_check(uploads: Sequence[Upload], *, is_trusted: bool) -> list[tuple[Upload, float]]:
    """Return the uploads that could beat the best tested one, each with the points to expect at most, the best first.

    Those are the points that its report claims. If reports are not trusted, the last upload under each late penalty
    could earn anything. A source that was handed in again is tested once, because each test has a new seed.
    """
    best = max((each.checked.points for each in uploads if each.checked is not None and each.is_tested), default=-1)
    sources: dict[str, list[Upload]] = {}
    last: dict[float, Upload] = {}
    for each in uploads:
        if each.record.source:
            sources.setdefault(each.record.source, []).append(each)
            last[each.kept] = each

    def expected(upload: Upload) -> float:
        if not is_trusted and last[upload.kept] is upload:
            return upload.claimed.possible * upload.kept
        return max(upload.claimed.points, upload.checked.points if upload.checked is not None else 0)

    found = []
    for same in reversed(sources.values()):
        # A score for other stages counts until its own upload is tested again.
        chosen = max(same, key=lambda each: (each.kept, each.checked is not None, not each.is_tested))
        if not chosen.is_tested and number(points := max(map(expected, same))) > number(best):
            found.append((chosen, points))
    return sorted(found, key=lambda each: -each[1])


def failed_uploads(uploads: Sequence[Upload], *, is_trusted: bool) -> list[Upload]:
    """Return the uploads whose last test failed, except those that cannot affect the score."""
    relevant = [counted(uploads)[0], *(each for each, _ in awaiting_check(uploads, is_trusted=is_trusted))]
    return [each for each in uploads if each.error and each in relevant]


def _rank(marks: Marks) -> tuple[float, int]:
    return marks.points, -marks.days_late


def _pack(files: Mapping[str, bytes]) -> bytes:
    if len(files) > MAX_SOURCE_FILES or sum(map(len, files.values())) > MAX_SOURCE_KIB * 1024:
        says = CourseErrors.source_too_large(files=MAX_SOURCE_FILES, size=MAX_SOURCE_KIB)
        raise RequestError("bad_file", says, where="source", status=422)
    if (path := find_unsafe_path(files)) is not None:
        raise RequestError("bad_file", CourseErrors.bad_source_path(printable(path[:100])), where="source", status=422)
    return write_archive(files)


def _reduce(stage: Mapping[str, Any], scenario: Scenario) -> StageFields:
    """Return a stage with only the check that decides each goal, and the remedy if it is incomplete."""
    deciding, checks = deciding_checks(stage), list[CheckFields]()
    for goal in scenario.goals:
        if (check := deciding.get(goal.title)) is not None:
            state, says = (str(check[key])[:MAX_MESSAGE_LENGTH] for key in ("state", "says"))
            counts, passed = (check.get(key) is True for key in ("counts", "own_passed"))
            checks.append({"name": goal.title, "state": state, "says": says, "counts": counts, "own_passed": passed})
    reduced: StageFields = {"name": scenario.id, "checks": checks}
    if stage.get("state") == "incomplete":
        return reduced | {"state": "incomplete", "says": str(stage["says"])[:MAX_MESSAGE_LENGTH]}
    return reduced


def _digest(content: bytes) -> str:
    return sha256(content).hexdigest()[:16]
