"""The programming project. The server never runs a student's program.

Points come from scores that staff import: from Gradescope, or from testing students' source with `orbital-raft
grade-projects`. If a project trusts the reports that students upload, they count as unchecked until then.
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final

from app.checking.own_raft.report import FORMAT, VERSION
from app.checking.own_raft.stage import STAGES
from app.common.errors import RequestError
from app.common.wire.course.base import PreviewedChange
from app.common.wire.course.grades import ImportedScores, Reason, UntestableHandIn
from app.learning.judging.assignment import GradedLesson as Stages
from app.learning.judging.rubric import Rubric
from app.storage.writing import copy_stream, durably
from app.teaching.autograders.hand_ins import HandIn
from app.teaching.autograders.toolchains import report_commands
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course
from app.teaching.courses.effects import check_accepted, compare_scores
from app.teaching.courses.enrolment import find_entries
from app.teaching.courses.gradebook import Gradebook
from app.teaching.courses.gradescope import read_checks, read_scores
from app.teaching.courses.kind import Kind, Marks, Services
from app.teaching.courses.kinds.project_records import (
    PROJECT_STREAM,
    SOURCE_STREAM,
    ProjectRecord,
    ProjectSubmitted,
    SourceUploaded,
    UploadChecked,
    UploadUntestable,
    VersionRecord,
)
from app.teaching.courses.kinds.project_uploads import (
    Upload,
    awaiting_check,
    check_runnable,
    counted,
    failed_uploads,
    read_upload,
    unpack_source,
)
from app.teaching.courses.kinds.replayed import combine_marks
from app.teaching.courses.kinds.settings import check_unchanged, check_weights, read_options
from app.teaching.courses.options import ProjectOptions
from app.teaching.courses.records import ScoresImported
from app.teaching.courses.texts import CourseErrors
from app.teaching.grading.formats.marks import sheet_marks
from app.teaching.grading.sheet import Sheet
from app.teaching.grading.stages import assignment_of_stages, grade_report

PREFIX: Final = PROJECT_STREAM.prefix
SOURCE: Final = SOURCE_STREAM.prefix
MAX_UPLOADS: Final = 50
MAX_NOTES_LENGTH: Final = 2_000
CHECKED: Final = "Tested by the staff"
OTHER_HAND_IN: Final = "This is the best tested score. Another hand-in can raise it once the staff have tested it."
NOT_TESTED: Final = "A hand-in could not be tested."


class ProjectKind(Kind):
    """Each student has one stream of uploads and their checks, or of their latest score from Gradescope."""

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
        assignment.options = options.model_dump(exclude_none=True) | {"stages": stages}
        # Up to version 0.11.0, a project without this option trusted reports. Such a project keeps its points.
        if previous is None or "trust_reports" in previous.options:
            assignment.options.setdefault("trust_reports", False)
        if previous is not None and self._versions_of(course, previous):
            check_unchanged(assignment, previous, "source")
        # A project that an earlier version backdated keeps its points until its dates are changed again.
        is_dated_now = previous is None or (previous.due, previous.closes) != (assignment.due, assignment.closes)
        refuses = options.source == "report" and assignment.due is not None and assignment.closes == assignment.due
        assignment.voids_late_work = refuses and (is_dated_now or assignment.voids_late_work)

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
        return await asyncio.to_thread(
            lambda: {each: self._marks(assignment, each, self._read(course, assignment, each)) for each in students}
        )

    async def upload(
        self, course: Course, assignment: Assignment, student: str, text: str, source: Mapping[str, str] | None = None
    ) -> str:
        """Store a student's test report and source code, and return a warning or "". Raises RequestError."""
        now, journal = int(self.services.clock()), self.services.journal
        _check_source(assignment, "report")
        if assignment.state_for(student, now) != "open":
            raise RequestError("assignment_closed", CourseErrors.not_open(), where="assignment", status=403)
        upload, archive, paths = read_upload(self._stages, text, source or {}, now)
        warning = check_runnable(paths, is_required=not _is_trusted(assignment))
        record = upload.to_record(_stream(course, assignment, student))
        files = SourceUploaded(of=upload.id, zip=archive).to_record(_stream(course, assignment, student, SOURCE))
        async with self._lock:
            if (
                sum(isinstance(each, ProjectSubmitted) for each in self._read(course, assignment, student))
                >= MAX_UPLOADS
            ):
                raise RequestError("files_limit", CourseErrors.uploads_limit(MAX_UPLOADS), status=409)
            await durably(journal.write(files, record) if archive else journal.write(record))
            self._versions_of(course, assignment)[student] = upload.id
        return warning

    async def hand_ins(
        self, course: Course, assignment: Assignment, *, with_files: bool, only_untested: bool = False
    ) -> list[HandIn]:
        """Return all uploads that await a test, or one for each student: the next to test, or the one that counts."""
        labels = {each.id: replace(each.person, name=course.label(each)) for each in course.enrolled}
        on_time = self._stages.with_rubric(Rubric(scenarios=tuple(assignment.options.get("stages", ()))))

        def read(student: str, uploads: Sequence[Upload]) -> Iterator[HandIn]:
            chosen = awaiting_check(uploads, is_trusted=_is_trusted(assignment))
            if not only_untested:
                best, marks = counted(uploads)
                chosen = [each for each in chosen if not (each[0].error and best.checked)][:1] or [
                    (best, marks.possible)
                ]
            stream = _stream(course, assignment, student, SOURCE)
            records = self.services.journal.read(stream) if with_files and chosen else ()
            archives = {each.of: each.zip for each in SOURCE_STREAM.read_all(records)}
            for upload, points in chosen:
                record, claim = upload.record, self._claim(on_time, upload.record)
                yield HandIn(
                    f"{student}/{record.id}",
                    labels[student],
                    claim.points / claim.possible,
                    record.report or "",
                    record.source or "",
                    unpack_source(archives[record.id]) if record.id in archives else {},
                    upload.kept,
                    points / upload.claimed.possible,
                )

        found = await self._all_uploads(course, assignment)
        return await asyncio.to_thread(lambda: [each for pair in found.items() for each in read(*pair)])

    async def failures(self, course: Course, assignment: Assignment) -> list[UntestableHandIn]:
        """Return the hand-ins that could not be tested, and that count or could raise a score."""
        return [
            {"name": course.label(course.students[student]), "at": each.record.at or 0, "says": each.error}
            for student, uploads in (await self._all_uploads(course, assignment)).items()
            for each in failed_uploads(uploads, is_trusted=_is_trusted(assignment))
            if student in course.students
        ]

    def commands(self, assignment: Assignment) -> dict[str, str]:
        """Return the command that writes the project's report, by language. Raises RequestError."""
        _check_source(assignment, "report")
        return report_commands(assignment.options["stages"][-1])

    async def import_scores(
        self, gradebook: Gradebook, assignment: Assignment, text: str, *, by: str, request: PreviewedChange
    ) -> ImportedScores:
        """Store the scores from Gradescope or of tested hand-ins, which replace earlier ones. Raises RequestError."""
        course, journal = gradebook.course, self.services.journal
        is_check = assignment.options.get("source") == "report"
        _check_source(assignment, "report" if is_check else "gradescope")
        async with course.lock, self._lock:
            found, unknown = (self._checks if is_check else _gradescope_records)(course, assignment, text)
            # Stored grades may not include the latest work yet.
            before = await self.grade(course, assignment, list(self._versions_of(course, assignment)))
            after = await asyncio.to_thread(
                lambda: {
                    each: self._marks(assignment, each, [*self._read(course, assignment, each), *found[each]])
                    for each in found
                }
            )
            effects = compare_scores(
                gradebook.scores(assignment, before), gradebook.scores(assignment, {**before, **after})
            )
            check_accepted(course, effects, request)
            scored = {
                key for key, records in found.items() if not all(isinstance(each, UploadUntestable) for each in records)
            }
            count = len(scored)
            await course.log.write(ScoresImported(assignment=assignment.id, count=count, effects=effects, by=by))
            streams = {_stream(course, assignment, student): records for student, records in found.items()}
            stored = {stream: [each.to_record(stream) for each in records] for stream, records in streams.items()}
            await durably(
                *(journal.write(*each) if is_check else journal.replace(name, *each) for name, each in stored.items())
            )
            self._versions_of(course, assignment).update({key: each[-1].id for key, each in found.items()})
            hidden = scored & {key for key, each in assignment.corrections.items() if each.points is not None}
            corrected = [course.label(student) for student in course.students.values() if student.id in hidden]
        result: ImportedScores = {"imported": count, "unknown": unknown}
        return {**result, "corrected": corrected} if corrected else result

    async def copy_work(self, course: Course, assignment: Assignment, source: str, target: str) -> None:
        """Replace a student's uploads or imported score with another's."""
        async with self._lock:
            for prefix in (SOURCE, PREFIX):
                old, new = (_stream(course, assignment, each, prefix) for each in (source, target))
                await copy_stream(self.services.journal, old, new)
            versions = self._versions_of(course, assignment)
            versions[target] = versions[source]

    async def delete_work(self, course: Course, assignment: Assignment, student: str) -> None:
        """Delete a student's uploads or imported score."""
        async with self._lock:
            if student in self._versions_of(course, assignment):
                streams = (_stream(course, assignment, student, prefix) for prefix in (SOURCE, PREFIX))
                await durably(*map(self.services.journal.forget, streams))
                del self._versions_of(course, assignment)[student]

    async def delete(self, course: Course, assignment: Assignment) -> None:
        """Delete all uploads and imported scores."""
        journal = self.services.journal
        async with self._lock:
            for prefix in (SOURCE, PREFIX):
                await durably(*map(journal.forget, journal.streams(_stream(course, assignment, "", prefix))))
            self._versions.pop((course.id, assignment.id), None)

    def unload(self, course: Course) -> None:
        """Drop the cached versions."""
        self._versions = {key: versions for key, versions in self._versions.items() if key[0] != course.id}

    def _versions_of(self, course: Course, assignment: Assignment) -> dict[str, str]:
        key, journal = (course.id, assignment.id), self.services.journal
        if key not in self._versions:
            streams = journal.read_streams(_stream(course, assignment, "")).items()
            self._versions[key] = {
                name.rpartition(":")[2]: VersionRecord.from_data(records[-1].data).id for name, records in streams
            }
        return self._versions[key]

    def _graded_stages(self, assignment: Assignment, student: str) -> Stages:
        stages, total = tuple(assignment.options["stages"]), assignment.weights.get("total")
        return self._stages.with_rubric(replace(assignment.lateness(student), scenarios=stages, total=total))

    def _read(self, course: Course, assignment: Assignment, student: str) -> Sequence[ProjectRecord]:
        return PROJECT_STREAM.read_all(self.services.journal.read(_stream(course, assignment, student)))

    def _checks(
        self, course: Course, assignment: Assignment, text: str
    ) -> tuple[dict[str, list[ProjectRecord]], list[str]]:
        """Return the records for tested hand-ins by student, and the names in the rows that match no upload."""
        found, unknown = dict[str, list[ProjectRecord]](), []
        for row in read_checks(text):
            student, _, upload = row.id.partition("/")
            if any(each.id == upload for each in self._read(course, assignment, student)):
                says, score = row.says[:MAX_NOTES_LENGTH], row.score
                found.setdefault(student, []).append(
                    UploadChecked(of=upload, says=says, stages=row.stages, points=score.points, possible=score.possible)
                    if score
                    else UploadUntestable(of=upload, says=says)
                )
            else:
                unknown.append(row.name)
        if unknown and not found:
            raise RequestError("bad_file", CourseErrors.other_hand_ins(), where="text", status=422)
        return found, unknown

    def _marks(self, assignment: Assignment, student: str, records: Sequence[ProjectRecord]) -> Marks:
        if not records:
            return Marks(0, 0)
        if assignment.options["source"] == "gradescope" and isinstance(score := records[-1], ProjectSubmitted):
            return _gradescope_marks(assignment, student, score)
        uploads, is_trusted = self._uploads(assignment, student, records), _is_trusted(assignment)
        upload, marks = counted(uploads)
        waiting = [each for each, _ in awaiting_check(uploads, is_trusted=is_trusted)]
        if upload.checked is None and not is_trusted:
            latest = uploads[-1].claimed
            marks = Marks(0, latest.possible, latest.submitted_at, latest.days_late, is_untested=True)
        elif upload.checked is not None and any(each is not upload and not each.error for each in waiting):
            marks = replace(marks, self_reported=True, notes=[OTHER_HAND_IN])
        notes = [*marks.notes, *dict.fromkeys(f"{NOT_TESTED} {each.error}" for each in waiting if each.error)]
        return replace(marks, notes=notes, timed_runs=[] if upload.record.report is None else [upload.record.report])

    async def _all_uploads(self, course: Course, assignment: Assignment) -> dict[str, list[Upload]]:
        """Return the uploads of each enrolled student who has any."""
        _check_source(assignment, "report")
        students = [each.id for each in course.enrolled if each.id in self._versions_of(course, assignment)]
        return await asyncio.to_thread(
            lambda: {
                each: self._uploads(assignment, each, records)
                for each in students
                if (records := self._read(course, assignment, each))
            }
        )

    def _uploads(self, assignment: Assignment, student: str, records: Sequence[ProjectRecord]) -> list[Upload]:
        checks = {each.of: each for each in records if isinstance(each, UploadChecked)}
        attempts = {each.of: each for each in records if not isinstance(each, ProjectSubmitted)}
        errors = {upload: each.says for upload, each in attempts.items() if isinstance(each, UploadUntestable)}
        stages, uploads = self._graded_stages(assignment, student), []
        for record in (each for each in records if isinstance(each, ProjectSubmitted)):
            checked = None
            if (check := checks.get(record.id)) is not None:
                earned = check.points * stages.possible_score / check.possible
                checked = _imported(
                    assignment.lateness(student), record.at, earned, stages.possible_score, CHECKED, check.says
                )
                # The score is kept if staff choose other stages, but has to be checked again.
                checked = replace(checked, self_reported=check.stages != assignment.options["stages"])
            kept = stages.rubric.kept(record.at or 0)
            uploads.append(Upload(record, self._claim(stages, record), checked, kept, errors.get(record.id, "")))
        return uploads

    @staticmethod
    def _claim(stages: Stages, upload: ProjectSubmitted) -> Marks:
        report = json.dumps({"format": FORMAT, "version": VERSION, "stages": upload.stages})
        sheet = Sheet("", stages, tuple(grade_report(stages, "report.json", report.encode(), upload.at or 0)))
        return replace(combine_marks([sheet_marks(sheet)]), self_reported=True)


def _is_trusted(assignment: Assignment) -> bool:
    return bool(assignment.options.get("trust_reports", True))


def _gradescope_records(
    course: Course, assignment: Assignment, text: str
) -> tuple[dict[str, list[ProjectRecord]], list[str]]:
    """Return the records for the scores by student, and the names that are not on the roster."""
    scores = read_scores(text, needs_times=assignment.due is not None and assignment.penalty_per_day > 0)
    found: dict[str, list[ProjectRecord]] = {}
    students = find_entries(course, [score.person for score in scores])
    for at, student in students.items():
        score = scores[at]
        found[student.id] = [ProjectSubmitted(at=score.submitted_at, points=score.points, possible=score.possible)]
    return found, [score.person.name for at, score in enumerate(scores) if at not in students]


def _gradescope_marks(assignment: Assignment, student: str, score: ProjectSubmitted) -> Marks:
    points, maximum = score.points or 0, score.possible or 1
    says, possible = f"Gradescope gave {points:g} of {maximum:g} points.", assignment.weights.get("total", maximum)
    return _imported(assignment.lateness(student), score.at, points * possible / maximum, possible, "Gradescope", says)


def _imported(lateness: Rubric, at: int | None, earned: float, possible: float, title: str, says: str) -> Marks:
    """Return the marks for an imported score, after the late penalty."""
    reason: Reason = {"group": "", "title": title, "points": round(earned, 2), "possible": possible, "says": says}
    return Marks(earned * lateness.kept(at or 0), possible, at, lateness.days_late(at or 0), reasons=[reason])


def _check_source(assignment: Assignment, source: str) -> None:
    if assignment.kind != "project" or assignment.options["source"] != source:
        raise RequestError("wrong_kind", CourseErrors.wrong_kind(), where="assignment", status=409)


def _stream(course: Course, assignment: Assignment, student: str, prefix: str = PREFIX) -> str:
    return f"{prefix}{course.id}:{assignment.id}:{student}"
