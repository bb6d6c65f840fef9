"""The programming project. The server never runs a student's program.

Points come either from the reports of `orbital-raft test` that students upload, which are marked as self-reported, or
from scores that staff import from Gradescope.
"""

from __future__ import annotations

import asyncio
import json
import secrets
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, Final, Literal

from app.checking.own_raft.report import FORMAT, VERSION
from app.checking.own_raft.stage import STAGES
from app.common.errors import RequestError
from app.common.wire.courses import CourseRequest, ImportedScores
from app.learning.judging.assignment import Assignment as Stages
from app.storage import Record
from app.storage.writing import durably
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course
from app.teaching.courses.enrolment import find_entries
from app.teaching.courses.gradescope import read_scores
from app.teaching.courses.kind import Kind, Marks, Services
from app.teaching.courses.kinds.replayed import combine_marks
from app.teaching.courses.kinds.settings import check_unchanged, check_weights, read_options
from app.teaching.courses.texts import CourseErrors
from app.teaching.grading.formats.marks import sheet_marks
from app.teaching.grading.sheet import Sheet
from app.teaching.grading.stages import assignment_of_stages, grade_report

PREFIX: Final = "course-project:"
MAX_UPLOADS: Final = 50
MAX_MESSAGE_LENGTH: Final = 500


class ProjectOptions(CourseRequest):
    """The stages that count, by default all, and where the points come from."""

    stages: list[str] = []  # noqa: RUF012 - pydantic copies it
    source: Literal["report", "gradescope"] = "report"


class ProjectKind(Kind):
    """Each student has one stream of uploads, of which the best counts, or of their latest imported score."""

    name = "project"

    def __init__(self, services: Services) -> None:
        super().__init__(services)
        self._versions: dict[tuple[str, str], dict[str, str]] = {}
        self._stages = assignment_of_stages()
        self._lock = asyncio.Lock()

    async def configure(self, course: Course, assignment: Assignment, previous: Assignment | None) -> None:
        """Check the stages. The source cannot change once there are scores."""
        options, known = read_options(assignment, ProjectOptions), [stage.name for stage in STAGES]
        if not set(options.stages).issubset(known):
            says = CourseErrors.bad_option("stages")
            raise RequestError("bad_option", says, where="options.stages", legal=known, status=422)
        check_weights(assignment.weights, ("total",))
        stages = [name for name in known if name in options.stages or not options.stages]
        assignment.options = {"stages": stages, "source": options.source}
        if previous is not None and self._versions_of(course, previous):
            check_unchanged(assignment, previous, "source")

    def version(self, course: Course, assignment: Assignment, student: str) -> str | None:
        """Return the ID of the student's latest record."""
        return self._versions_of(course, assignment).get(student)

    def possible(self, course: Course, assignment: Assignment) -> float | None:
        """Return the `total` weight, or else one point for each check, or Gradescope's maximum."""
        if assignment.options["source"] == "gradescope":
            return assignment.weights.get("total")
        return self._graded_stages(assignment, "").possible_score

    async def grade(self, course: Course, assignment: Assignment, students: Sequence[str]) -> Mapping[str, Marks]:
        """Return each student's best result after the late penalty."""
        grade = _imported_marks if assignment.options["source"] == "gradescope" else self._reported_marks

        def best(student: str) -> Marks:
            records = self.services.journal.read(_stream(course, assignment, student))
            results = (grade(assignment, student, record.data) for record in reversed(records))
            return max(results, key=lambda each: (each.points, -each.days_late), default=Marks(0, 0))

        return await asyncio.to_thread(lambda: {student: best(student) for student in students})

    async def upload(self, course: Course, assignment: Assignment, student: str, text: str) -> None:
        """Store a student's test report. Raises RequestError."""
        now = int(self.services.clock())
        _check_source(assignment, "report")
        if assignment.state_for(student, now) != "open":
            raise RequestError("assignment_closed", CourseErrors.not_open(), where="assignment", status=403)
        record = _record(_stream(course, assignment, student), at=now, stages=self._read_report(text))
        async with self._lock:
            if len(self.services.journal.read(record.stream)) >= MAX_UPLOADS:
                raise RequestError("files_limit", CourseErrors.uploads_limit(MAX_UPLOADS), status=409)
            await durably(self.services.journal.write(record))
            self._versions_of(course, assignment)[student] = record.data["id"]

    async def import_scores(self, course: Course, assignment: Assignment, text: str, *, by: str) -> ImportedScores:
        """Store the scores of a Gradescope export, replacing those students' earlier ones. Raises RequestError."""
        _check_source(assignment, "gradescope")
        scores = read_scores(text)
        found = find_entries(course, [score.person for score in scores])
        records = {
            student.id: _record(
                _stream(course, assignment, student.id),
                at=scores[at].submitted_at,
                points=scores[at].points,
                possible=scores[at].possible,
            )
            for at, student in found.items()
        }
        async with self._lock:
            await course.log.write("scores_imported", assignment=assignment.id, count=len(records), by=by)
            await durably(*(self.services.journal.replace(each.stream, each) for each in records.values()))
            self._versions_of(course, assignment).update({key: each.data["id"] for key, each in records.items()})
        unknown = [score.person.name for at, score in enumerate(scores) if at not in found]
        return {"imported": len(records), "unknown": unknown}

    async def delete_work(self, course: Course, assignment: Assignment, student: str) -> None:
        """Delete a student's uploads or imported score."""
        async with self._lock:
            if student in self._versions_of(course, assignment):
                await durably(self.services.journal.forget(_stream(course, assignment, student)))
                del self._versions_of(course, assignment)[student]

    async def delete(self, course: Course, assignment: Assignment) -> None:
        """Delete all uploads and imported scores."""
        journal = self.services.journal
        async with self._lock:
            await durably(*map(journal.forget, journal.streams(_stream(course, assignment, ""))))
            self._versions.pop((course.id, assignment.id), None)

    def unload(self, course: Course) -> None:
        """Drop the cached versions."""
        self._versions = {key: versions for key, versions in self._versions.items() if key[0] != course.id}

    def _versions_of(self, course: Course, assignment: Assignment) -> dict[str, str]:
        key, journal = (course.id, assignment.id), self.services.journal
        if key not in self._versions:
            streams = journal.read_streams(_stream(course, assignment, "")).items()
            self._versions[key] = {name.rpartition(":")[2]: records[-1].data["id"] for name, records in streams}
        return self._versions[key]

    def _graded_stages(self, assignment: Assignment, student: str) -> Stages:
        stages, total = tuple(assignment.options["stages"]), assignment.weights.get("total")
        return self._stages.with_rubric(replace(assignment.lateness(student), scenarios=stages, total=total))

    def _read_report(self, text: str) -> list[dict[str, Any]]:
        """Return what grading needs of a report. Most of its size is in the scripts of failed checks."""
        try:
            report = json.loads(text.removeprefix("\ufeff"))
            if (report["format"], report["version"]) != (FORMAT, VERSION):
                raise ValueError("another format")
            checks = {stage["name"]: stage["checks"] for stage in report["stages"]}
            return [
                {"name": stage.id, "checks": [_reduce(each) for each in checks[stage.id][: len(stage.goals)]]}
                for stage in self._stages.scenarios
                if stage.id in checks
            ]
        except (ValueError, KeyError, TypeError, RecursionError):
            raise RequestError("bad_file", CourseErrors.not_a_report(), where="text", status=422) from None

    def _reported_marks(self, assignment: Assignment, student: str, upload: Mapping[str, Any]) -> Marks:
        stages = self._graded_stages(assignment, student)
        report = json.dumps({"format": FORMAT, "version": VERSION, "stages": upload["stages"]})
        sheet = Sheet(student, stages, tuple(grade_report(stages, "report.json", report.encode(), upload["at"])))
        return replace(combine_marks([sheet_marks(sheet)]), self_reported=True)


def _imported_marks(assignment: Assignment, student: str, score: Mapping[str, Any]) -> Marks:
    lateness, at = assignment.lateness(student), score["at"] or 0
    possible = assignment.weights.get("total", score["possible"])
    earned = score["points"] * possible / score["possible"]
    says = f"Gradescope gave {score['points']:g} of {score['possible']:g} points."
    return Marks(
        earned * lateness.kept(at),
        possible,
        score["at"],
        lateness.days_late(at),
        reasons=[{"group": "", "title": "Gradescope", "points": round(earned, 2), "possible": possible, "says": says}],
    )


def _reduce(check: Mapping[str, Any]) -> dict[str, str]:
    return {name: str(check[name])[:MAX_MESSAGE_LENGTH] for name in ("name", "state", "says")}


def _check_source(assignment: Assignment, source: str) -> None:
    if assignment.kind != "project" or assignment.options["source"] != source:
        raise RequestError("wrong_kind", CourseErrors.wrong_kind(), where="assignment", status=409)


def _record(stream: str, **data: object) -> Record:
    return Record(stream, "submitted", {"id": secrets.token_hex(4), **data})


def _stream(course: Course, assignment: Assignment, student: str) -> str:
    return f"{PREFIX}{course.id}:{assignment.id}:{student}"
