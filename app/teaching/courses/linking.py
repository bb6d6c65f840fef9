"""Linking the members who joined by name to the students of their implicit course. Failures raise RequestError.

A member who matches nobody on the roster gets an unlisted student, which is erased again when it has no member.
The links follow from the members, so a link that a crash has lost is made again.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import astuple, replace

from app.common.wire.course.base import PreviewedChange
from app.common.wire.course.changes import Effect
from app.storage import Record
from app.teaching.courses import enrolment
from app.teaching.courses.course import Course, Student
from app.teaching.courses.effects import check_accepted
from app.teaching.courses.gradebook import Gradebook
from app.teaching.courses.ownership import Ownership, ownership_of
from app.teaching.courses.records import COURSE_STREAM, Adjustment, MembersLinked, MembersUnlinked
from app.teaching.roster.entries import key_of
from app.teaching.roster_files.people import is_same_name
from app.teaching.sessions.records import MemberIdentified
from app.teaching.sessions.registry import RunningSession

Links = Mapping[str, Student]
"""The student of each member. A student may be new, or have a new name."""


async def link_members(
    owner: Ownership,
    gradebook: Gradebook,
    rematch: Collection[str] = (),
    *,
    by: str = "",
    effects: Sequence[Effect] | None = None,
) -> None:
    """Give every graded member a student. The members in `rematch` are matched as if they had just joined.

    Pass `by` and `effects` if staff have made the change.
    """
    course, assignment = owner.course, owner.assignment
    async with course.lock:
        if not (course.is_implicit and course.assignments):
            return
        links = _find_links(owner, {*rematch, *_newly_listed(owner)})
        students, merged = course.students | {each.id: each for each in links.values()}, _merged_students(owner, links)
        if changed := [
            enrolment.linked_fields(students[student], members)
            for student, members in _members_by_student(owner, links).items()
            if members != assignment.members.get(student) or students[student] != course.students.get(student)
        ]:
            linked = course.log.record(
                MembersLinked(assignment=assignment.id, students=changed, by=by, effects=effects)
            )
            await course.log.commit(linked, *_unlinked_records(owner, links), *_merge_records(course, merged))
        empty = (each for each in course.students.values() if not (each.listed or course.has_joined(each)))
        if unused := [each.id for each in empty if each.id in merged or not (each.deletions or _is_noted(owner, each))]:
            await gradebook.delete(assignment, *unused)
            await course.log.erase(*unused)
        owner.share_roster()


async def identify_member(
    session: RunningSession, gradebook: Gradebook, member: str, key: str | None, request: PreviewedChange, by: str
) -> None:
    """Credit a member's work to the person with this key. If the key is None, match them by name."""
    owner = ownership_of(session.state)
    roster, assignment = owner.roster, owner.assignment
    previous = roster.members[member].entry
    roster.identify(member, key)
    links = _find_links(owner, [member])
    roster.identify(member, previous)
    merged = _merged_students(owner, links)
    updated = replace(
        assignment,
        members=_members_by_student(owner, links),
        corrections=_renamed(assignment.corrections, merged),
        extensions=_renamed(assignment.extensions, merged),
        excuses=_renamed(assignment.excuses, merged),
    )
    # Grading takes too long to hold the locks, which joining needs.
    effects = await gradebook.preview(assignment, updated)
    check_accepted(owner.course, effects, request)
    async with session.lock:
        await session.log.write(MemberIdentified(member=member, entry=key))
        await link_members(owner, gradebook, [member], effects=effects, by=by)


def _newly_listed(owner: Ownership) -> Iterator[str]:
    """Yield the members who were linked to an identifier before the roster had it.

    A corrected list can also pass an identifier to another person. So a member stays with a student who once had the
    identifier, and leaves a listed student only for a namesake.
    """
    listed = {key_of(each.person): each.person for each in owner.course.enrolled if each.listed}
    for member in owner.roster.members.values():
        key = member.entry or ""
        student = owner.student(member.id) if key in listed else None
        if student is None or any(key in astuple(each) for each in owner.course.known_as[student.id]):
            continue
        if not student.listed or is_same_name(student.person, listed[key]):
            yield member.id


def _find_links(owner: Ownership, rematch: Collection[str]) -> Links:
    course, roster, stored = owner.course, owner.roster, owner.assignment.members
    owner.share_roster(without=rematch)
    matching = roster.matching
    owner.share_roster()
    previous = {member: course.students[student] for student, members in stored.items() for member in members}
    members = [each for each in matching.primary if roster.members[each].account not in course.students]
    links = {each: previous[each] for each in members if each in previous and each not in rematch}
    for member in members:
        if member in matching.entries and not (member in links and links[member].dropped):
            links[member] = course.students[matching.entries[member].id]
    # Members whom the instructor has declared to be one person share a student.
    groups = {matching.primary[member]: student for member, student in links.items()}
    for member in (each for each in members if each not in links):
        student, person = previous.get(member), matching.people[member]
        if student is None or student.listed or stored[student.id] != [member]:
            student = Student(enrolment.new_student_id(), person, listed=False)
        links[member] = groups.setdefault(matching.primary[member], replace(student, person=person))
    # A presenter who becomes a student again gets their correction back.
    return {
        member: each for member, each in previous.items() if member in roster.members and _is_noted(owner, each)
    } | links


def _members_by_student(owner: Ownership, links: Links) -> dict[str, list[str]]:
    """Return each student's members in the order of joining, with an empty list for those who lose their last."""
    members: dict[str, list[str]] = {student: [] for student in owner.assignment.members}
    for member in owner.roster.members:
        if member in links:
            members.setdefault(links[member].id, []).append(member)
    return members


def _unlinked_records(owner: Ownership, links: Links) -> Iterator[Record]:
    """Yield the records that keep the last student of each member who no longer has one, so that erasure finds them."""
    assignment = owner.assignment
    for student in assignment.members | assignment.former_members:
        before = assignment.former_members.get(student, [])
        after = [each for each in (*before, *assignment.members.get(student, ())) if each not in links]
        if after != before:
            yield owner.course.log.record(MembersUnlinked(assignment=assignment.id, student=student, members=after))


def _merged_students(owner: Ownership, links: Links) -> dict[str, str]:
    """Return the unlisted students whose notes move with their last member, each with the ID that gets them."""
    students, kept = owner.course.students, {each.id for each in links.values()}
    return {
        student: links[member].id
        for student, (member, *_) in owner.assignment.members.items()
        if student not in kept and member in links and not students[student].listed
        if _is_noted(owner, students[student]) and not _is_noted(owner, links[member])
    }


def _is_noted(owner: Ownership, student: Student) -> bool:
    """Return whether a student has a correction, an excuse, an extension or a request."""
    return (
        owner.assignment.is_adjusted(student.id) or student.id in owner.assignment.extensions or bool(student.request)
    )


def _renamed[T](values: Mapping[str, T], names: Mapping[str, str]) -> dict[str, T]:
    return {names.get(name, name): value for name, value in values.items()}


def _merge_records(course: Course, merged: Mapping[str, str]) -> Iterator[Record]:
    for old, new in merged.items():
        for stored in course.log.read():
            past = COURSE_STREAM.read(stored.kind, stored.data)
            if isinstance(past, Adjustment) and past.student == old:
                yield replace(past, student=new).in_place_of(stored)
        if (request := course.students[old].request) is not None:
            yield course.request_record(new, request, by=course.students[old].person.name)
