"""Erasing the personal data that is stored outside a student's own records. Failures raise RequestError."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import astuple, replace
from itertools import chain

from app.storage import Record
from app.teaching.courses.course import Course, Student
from app.teaching.courses.enrolment import find_entries
from app.teaching.courses.ownership import members_of, ownership_of
from app.teaching.courses.records import StaffChanged, StaffInvited, StaffLoginErased
from app.teaching.homework.records import StudentCame, StudentRenamed
from app.teaching.lectures.forgetting import forget_member
from app.teaching.lectures.records import MemberJoined
from app.teaching.lectures.session import LectureSession
from app.teaching.lectures.state import Member
from app.teaching.roster.entries import RosterEntry, key_of
from app.teaching.roster_files.people import Person, identifiers_of, plain
from app.teaching.sessions.records import (
    MemberIdentified,
    PersonFields,
    PersonReplaced,
    RosterStored,
    StoredRosterRemoved,
    person_fields,
)
from app.teaching.sessions.registry import RunningSession


async def erase_stored_list(session: RunningSession) -> None:
    """Erase the rosters that an earlier version stored in a lecture or homework. Its course must be stored.

    An implicit course has the whole list. An ordinary course may not, so there the session keeps the latest one.
    """
    async with session.lock:
        if not session.state.has_stored_roster:
            return
        course, roster = ownership_of(session.state).course, session.state.roster
        kept = roster.listed
        if any(change.action == "student_deleted" for change in course.history):
            # The erased student is not recorded, and may be any entry without a student or member.
            students = find_entries(course, roster.students)
            kept = [each for at, each in enumerate(kept) if at in students or each.id in roster.matching.holders]
        await _replace_stored_list(session, None if course.is_implicit else kept)


async def _replace_stored_list(session: RunningSession, kept: Sequence[RosterEntry] | None) -> None:
    """Replace all stored lists with one record, which has the entries' IDs and the people who are `kept`."""
    owner, roster = ownership_of(session.state), session.state.roster
    students = find_entries(owner.course, roster.students)
    entries = {student.id: roster.listed[at] for at, student in students.items()} | roster.matching.entries
    ids = {name: old for name, each in entries.items() if (old := roster.stored_ids.get(key_of(each.person)))}
    people = None
    if kept is not None:
        # The list itself has the IDs, also those of namesakes who share a key.
        ids = {name: each.id for name, each in entries.items()}
        people = [(each.id, person_fields(each.person)) for each in kept]
    replaced = (RosterStored.kind, StoredRosterRemoved.kind)
    await session.log.rewrite(
        lambda records: (each for each in _without_old_links(records) if each.kind not in replaced),
        session.log.record(StoredRosterRemoved(entries=session.state.former_entries | ids, kept=people)),
    )
    owner.share_roster()


def find_name_matches(sessions: Iterable[RunningSession], student: Student) -> Iterator[tuple[LectureSession, Member]]:
    """Yield the members of lectures who belong to no student, but have one of a student's names or identifiers.

    Versions before 0.7.0 did not record whose member was removed or made a presenter. A name proves nothing, so only
    staff can decide that such a member is the student.
    """
    for session in (each for each in sessions if isinstance(each, LectureSession)):
        owner = ownership_of(session.state)
        course = owner.course
        names = {plain(value) for each in course.known_as[student.id] for value in (student.label, *astuple(each))}
        known = set(chain(*owner.assignment.members.values(), *owner.assignment.former_members.values()))
        for member in session.state.members.values():
            has_student = member.id in known or member.account in course.students
            if member.role != "owner" and not has_student and plain(member.name) in names:
                yield session, member


async def erase_members(session: RunningSession, student: Student) -> None:
    """Erase a student's members who were removed from a lecture or made presenters, and so have no graded work."""
    if isinstance(session, LectureSession):
        for member in members_of(session.state, student.id):
            await forget_member(session, session.state.members[member])


async def replace_person(session: RunningSession, members: Collection[str], person: PersonFields) -> None:
    """Replace the copy of a roster entry that members got when they were admitted."""

    def edit(record: Record) -> Record:
        found = MemberJoined.match(record) or StudentCame.match(record) or PersonReplaced.match(record)
        if found is None or found.member not in members or found.person is None:
            return record
        return replace(found, person=person).in_place_of(record)

    async with session.lock:
        admitted = (each for each in session.state.roster.members.values() if each.id in members and each.account)
        notes = [session.log.record(PersonReplaced(member=each.id, person=person)) for each in admitted]
        await session.log.rewrite(lambda records: map(edit, records), *notes)


async def erase_mentions(session: RunningSession, student: Student) -> None:
    """Erase a student's entry from a stored roster, and other members' links to that entry."""
    state, course = session.state, ownership_of(session.state).course
    own = {item for each in course.known_as.get(student.id, ()) for item in _identifiers(each)}
    classmates = [each for other, people in course.known_as.items() if other != student.id for each in people]
    own.difference_update(*map(_identifiers, classmates))
    # A link has no kind, and this student's login can be the ID by which a classmate is linked.
    keys = {value for _, value in own} - {plain(key_of(each)) for each in classmates}
    async with session.lock:
        if state.roster.stored_ids and not course.is_implicit:
            students, entry = find_entries(course, state.roster.students), state.former_entries.get(student.id)
            others = [
                each
                for at, each in enumerate(state.roster.listed)
                if students.get(at) is not student and each.id != entry and own.isdisjoint(_identifiers(each.person))
            ]
            await _replace_stored_list(session, others)
        for each in list(state.roster.members.values()):
            if plain(each.entry or "") in keys:
                await session.log.write(MemberIdentified(member=each.id, entry=None))

        def edit(records: Sequence[Record]) -> Iterator[Record]:
            # A removed member's link has no effect, but is still stored.
            kept = [each for each in _without_old_links(records) if not _links_to(each, keys)]
            # The signed work of a member who began under this name has the name too, so that it has to stay.
            return _without_old_names(kept, state.former_identities)

        await session.log.rewrite(edit)


async def erase_former_logins(course: Course) -> None:
    """Erase the logins and platform accounts of removed staff. The record of changes keeps their names."""

    def edit(record: Record) -> Record:
        if (invited := StaffInvited.match(record)) is not None and invited.staff["id"] in removed:
            return replace(record, data={**record.data, "staff": record.data["staff"] | {"login": "", "account": ""}})
        if (changed := StaffChanged.match(record)) is not None and changed.staff in removed:
            changes = {name: value for name, value in record.data["changes"].items() if name != "login"}
            return replace(record, data={**record.data, "changes": changes})
        return record

    if removed := course.stored_logins - course.staff.keys():
        changes = (course.log.record(StaffLoginErased(staff=each)) for each in removed)
        await course.log.rewrite(lambda records: map(edit, records), *changes)


def _identifiers(person: Person) -> set[tuple[str, str]]:
    """Return a person's identifiers with their kinds, or else their name. One person's login can be another's name."""
    return {(kind, plain(value)) for kind, value in (identifiers_of(person) or {"name": person.name}).items()}


def _links_to(record: Record, keys: Collection[str]) -> bool:
    return (link := MemberIdentified.match(record)) is not None and plain(link.entry or "") in keys


def _without_old_links(records: Sequence[Record]) -> Iterator[Record]:
    """Keep only each member's latest link to the roster, because a link contains a student's identifier."""
    latest = {link.member: each for each in records if (link := MemberIdentified.match(each))}
    return (each for each in records if not (link := MemberIdentified.match(each)) or each is latest[link.member])


def _without_old_names(records: Sequence[Record], except_for: Collection[str]) -> Iterator[Record]:
    """Give the members who have changed their name the latest one from the start."""
    latest = {renamed.member: renamed for each in records if (renamed := StudentRenamed.match(each))}
    for record in records:
        named = StudentCame.match(record) or StudentRenamed.match(record)
        if named is not None and named.member in latest and named.member not in except_for:
            yield replace(latest[named.member], at=named.at).in_place_of(record)
        else:
            yield record
