"""Merging two roster entries that are one student.

The work of both in a lecture or homework is graded together, as for a student who joined twice. Other work cannot be
combined, so the one with the higher score is kept. The duplicate is erased last, so a failed merge can be repeated.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass, replace

from app.common.errors import RequestError
from app.common.wire.course.changes import Effect
from app.common.wire.course.people import MergedEntry, MergePreview, StudentMerge
from app.storage import Record
from app.storage.unknown_names import keep_unknown
from app.teaching.courses import erasure
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course, Student
from app.teaching.courses.deletion import note_deletion
from app.teaching.courses.effects import ROUNDING, Scores, check_accepted, name_effects
from app.teaching.courses.enrolment import entry_fields, linked_fields, mark_joined
from app.teaching.courses.kind import Marks
from app.teaching.courses.kinds.session_kind import SessionKind
from app.teaching.courses.ownership import members_of, ownership_of
from app.teaching.courses.records import (
    Adjustment,
    ExtensionGiven,
    MembersLinked,
    MembersUnlinked,
    ScoreCorrected,
    StudentExcused,
    StudentReleased,
    StudentsMerged,
    WorkDeleted,
)
from app.teaching.courses.registry import Courses, Deletion
from app.teaching.courses.texts import CourseErrors
from app.teaching.courses.versions import digest_of
from app.teaching.grading.formats.telling import number
from app.teaching.roster_files.people import Person, changed_identifiers, identifiers_of, merged


@dataclass(slots=True, frozen=True)
class _Plan:
    """The result of a merge in one assignment. `chosen` is the entry whose work is kept, unless both are combined."""

    assignment: Assignment
    updated: Assignment
    chosen: Student | None
    before: Scores
    after: Scores


@dataclass(slots=True, frozen=True)
class StudentMerger:
    """A merge of the entry `duplicate` into the entry `kept`."""

    courses: Courses
    course: Course
    duplicate: Student
    kept: Student

    async def apply(self, request: StudentMerge, *, by: str) -> None:
        """Merge the entries, if the request accepts the effects. Raises RequestError."""
        courses, course, duplicate = self.courses, self.course, self.duplicate
        gradebook = courses.gradebook(course)
        self._check()
        for assignment in list(course.assignments.values()):
            for student in (self.kept, duplicate):
                await courses.kinds[assignment.kind].prepare_merge(course, assignment, student.id)
                courses.work_arrived(course, assignment, student.id)
        versions = self._versions()
        # Grading takes too long to hold the lock, which signing in needs.
        plans = [await self._plan(each) for each in list(course.assignments.values())]
        effects = self._effects(plans)
        self._check_accepted(effects, request)
        async with course.lock:
            self._check()
            if self._versions() != versions:
                raise RequestError("work_changed", CourseErrors.merge_outdated(), where="student", status=409)
            if duplicate.joined:
                # Otherwise another user could claim the name and read the work.
                await mark_joined(course, self.kept)
            await course.log.write(StudentReleased(student=duplicate.id, by=by))
            for plan in plans:
                await self._keep_chosen_work(plan, by)
            await course.log.commit(*self._records(plans, effects, by))
            await courses.announce_deletion(Deletion(course, student=duplicate))
            for plan in plans:
                if plan.chosen is not None:
                    await courses.kinds[plan.assignment.kind].delete_work(course, plan.assignment, duplicate.id)
                await gradebook.delete(plan.assignment, duplicate.id)
        # A session's lock is never taken while the course's is held.
        for session in courses.sessions(course):
            if members := members_of(session.state, duplicate.id):
                await erasure.replace_person(session, members, entry_fields(self.kept)["person"])
            await erasure.erase_mentions(session, duplicate)
        async with course.lock:
            await course.log.erase(duplicate.id)
        await courses.compact_journal()
        for session in courses.sessions(course):
            ownership_of(session.state).share_roster()
        for plan in plans:
            courses.work_arrived(course, plan.assignment, self.kept.id)
            gradebook.announce(plan.assignment, self.kept.id)

    def _check(self) -> None:
        one, other = self.course.find_student(self.duplicate.id), self.course.find_student(self.kept.id)
        for is_refused, says in (
            (one is other or other.dropped, CourseErrors.merge_needs_other),
            (one.account and other.account not in ("", one.account), CourseErrors.merge_of_accounts),
            (one.request or other.request, CourseErrors.merge_with_request),
        ):
            if is_refused:
                raise RequestError("cannot_merge", says(), where="into", status=409)

    def _check_accepted(self, effects: list[Effect], request: StudentMerge) -> None:
        """Raise RequestError if a request asks for a preview, and has not confirmed everything in it."""
        if request.accepted_effects is None:
            check_accepted(self.course, effects, request)
            return
        old, new = self.duplicate.person, self.kept.person
        preview: MergePreview = {
            "duplicate": _describe(old),
            "kept": _describe(new),
            "result": _describe(merged(old, new)),
            "may_be_two_people": self._may_be_two_people(),
            "effects": name_effects(self.course, effects),
            "digest": digest_of([effects, asdict(old), asdict(new)]),
        }
        if request.accepted_effects != preview["digest"]:
            code, says, where = "effects_not_accepted", CourseErrors.merge_not_accepted(), "accepted_effects"
        elif preview["may_be_two_people"] and not request.same_person:
            code, says, where = "may_be_two_people", CourseErrors.merge_of_two_people(), "same_person"
        else:
            return
        raise RequestError(code, says, where=where, status=409, details=dict(preview))

    def _may_be_two_people(self) -> bool:
        """Return whether an identifier differs, or the roster lists both entries and none shows them to be one."""
        old, new = self.duplicate.person, self.kept.person
        has_common_identifier = identifiers_of(old).keys() & identifiers_of(new).keys()
        are_listed = self.duplicate.listed and self.kept.listed
        return bool(changed_identifiers(old, new)) or (are_listed and not has_common_identifier)

    def _versions(self) -> list[object]:
        """Return values that change with either entry or its work."""
        course, kinds = self.course, self.courses.kinds
        return [self.duplicate.person, self.kept.person] + [
            (kinds[each.kind].version(course, each, student), kinds[each.kind].has_started(course, each, student))
            for each in course.assignments.values()
            for student in (self.duplicate.id, self.kept.id)
        ]

    async def _plan(self, assignment: Assignment) -> _Plan:
        kind, kept, both = self.courses.kinds[assignment.kind], self.kept.id, (self.kept, self.duplicate)
        updated = replace(
            assignment,
            extensions=self._shared(assignment.extensions),
            corrections=self._shared(assignment.corrections),
            excuses=self._shared(assignment.excuses),
        )
        chosen = None
        if isinstance(kind, SessionKind):
            if (session := kind.session(assignment)) is not None:
                members = (member for each in both for member in kind.members(session, assignment, each.id))
                updated.members = {**assignment.members, kept: list(dict.fromkeys(members))}
            marks = await self._grade(updated, self.kept)
        else:
            graded = [(each, await self._grade(updated, each)) for each in both]
            started = {each.id for each in both if kind.has_started(self.course, assignment, each.id)}
            chosen, marks = max(graded, key=lambda pair: (_rank(pair[1]), pair[0].id in started))
        gradebook = self.courses.gradebook(self.course)
        before = gradebook.scores(assignment, {each.id: await self._grade(assignment, each) for each in both})
        return _Plan(assignment, updated, chosen, before, gradebook.scores(updated, {kept: marks}))

    async def _grade(self, assignment: Assignment, student: Student) -> Marks | None:
        kind = self.courses.kinds[assignment.kind]
        if kind.version(self.course, assignment, student.id) is None:
            return None
        return (await kind.grade(self.course, assignment, [student.id]))[student.id]

    def _shared[T](self, values: dict[str, T]) -> dict[str, T]:
        """Give both entries the value of the kept one, or else that of the duplicate."""
        value = values.get(self.kept.id, values.get(self.duplicate.id))
        return values if value is None else {**values, self.kept.id: value, self.duplicate.id: value}

    def _effects(self, plans: Sequence[_Plan]) -> list[Effect]:
        """Return the change of the kept entry's total, and the duplicate's scores that would be higher."""
        kept, duplicate = self.kept.id, self.duplicate.id
        lowered = [
            each for each in plans if each.before.points.get(duplicate, 0) > each.after.points.get(kept, 0) + ROUNDING
        ]
        return [
            {
                "id": student,
                "before": _total([each.before for each in counted], student),
                "after": _total([each.after for each in counted], kept),
            }
            for student, counted in ((kept, plans), (duplicate, lowered))
            if any(each.before.shown(student) != each.after.shown(kept) for each in counted)
        ]

    async def _keep_chosen_work(self, plan: _Plan, by: str) -> None:
        if plan.chosen is None:
            return
        other = self.kept if plan.chosen is self.duplicate else self.duplicate
        await note_deletion(self.courses, self.course, other, plan.assignment, by=by)
        if plan.chosen is self.duplicate:
            kind = self.courses.kinds[plan.assignment.kind]
            await kind.copy_work(self.course, plan.assignment, self.duplicate.id, self.kept.id)

    def _former_members(self, plan: _Plan) -> list[str]:
        """Return the members of both entries who were removed from a lecture, or unlinked as its presenters."""
        if (session := self.courses.lecture.session(plan.assignment)) is None:
            return []
        members = (member for each in (self.kept, self.duplicate) for member in members_of(session.state, each.id))
        return [each for each in dict.fromkeys(members) if each not in plan.updated.members[self.kept.id]]

    def _records(self, plans: Sequence[_Plan], effects: list[Effect], by: str) -> Iterator[Record]:
        """Yield the records that give the kept entry the duplicate's identifiers, members and adjustments."""
        old, new, record = self.duplicate, self.kept, self.course.log.record
        person, account = merged(old.person, new.person), new.account or old.account
        stored = keep_unknown(new.stored, old.stored)
        student = replace(new, person=person, account=account, listed=new.listed or old.listed, stored=stored)
        records = [each for each in self.course.log.read() if each.data.get("student") == old.id]
        latest = {(each.kind, each.data.get("assignment")): each for each in records}

        def copy(adjustment: Adjustment) -> Record:
            return adjustment.in_place_of(latest[adjustment.kind, adjustment.assignment])

        for plan in plans:
            assignment = plan.assignment
            if members := plan.updated.members.get(new.id):
                yield record(MembersLinked(assignment=assignment.id, students=[linked_fields(student, members)]))
            if former := self._former_members(plan):
                yield record(MembersUnlinked(assignment=assignment.id, student=new.id, members=former))
            if new.id not in assignment.extensions and (extension := assignment.extensions.get(old.id)):
                yield copy(ExtensionGiven(assignment=assignment.id, student=new.id, **asdict(extension)))
            if new.id not in assignment.corrections and (correction := assignment.corrections.get(old.id)):
                yield copy(
                    ScoreCorrected(assignment=assignment.id, student=new.id, previous=None, **asdict(correction))
                )
            if new.id not in assignment.excuses and (excuse := assignment.excuses.get(old.id)):
                yield copy(StudentExcused(assignment=assignment.id, student=new.id, **asdict(excuse)))
        for each in records:
            if (past := WorkDeleted.match(each)) is not None:
                # The label of a namesake contains an identifier.
                author = old.person.name if past.by == self.course.label(old) else past.by
                yield replace(past, student=new.id, by=author).in_place_of(each)
        fields, former_ids = entry_fields(student), [old.id, *self.course.former_ids.get(old.id, ())]
        yield record(
            StudentsMerged(
                student=new.id, fields=fields, name=old.person.name, former_ids=former_ids, effects=effects, by=by
            )
        )


def _describe(person: Person) -> MergedEntry:
    return {"name": person.name, "sis_id": person.id, "login": person.login, "email": person.email}


def _rank(marks: Marks | None) -> tuple[float, int]:
    """Order work by its points, and then by its time, which decides between projects that are not tested yet."""
    return (marks.points, marks.submitted_at or 0) if marks is not None else (-1, 0)


def _total(scores: Sequence[Scores], student: str) -> list[float] | None:
    points = [each.points[student] for each in scores if student in each.points]
    return [number(sum(points)), number(sum(each.possible for each in scores))] if points else None
