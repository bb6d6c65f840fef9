"""Changes to a course's roster. `by` is the name of their author, and failures raise RequestError."""

from __future__ import annotations

import secrets
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from app.common.errors import RequestError
from app.common.texts import Errors, Legal
from app.common.wire.course.people import Asks
from app.common.wire.course.roster import RosterUpdate
from app.storage.unknown_names import keep_unknown
from app.teaching.courses.course import Course, Student
from app.teaching.courses.record_fields import LinkedStudentFields, StudentFields
from app.teaching.courses.records import RosterUpdated, StudentAdded, StudentEdited, StudentJoined, StudentReleased
from app.teaching.courses.texts import CourseErrors
from app.teaching.roster.entries import Field, RosterEntry
from app.teaching.roster.names import read_identity
from app.teaching.roster.upload import MAX_ENTRIES
from app.teaching.roster_files.people import Person, match, match_strictly, merged, plain
from app.teaching.sessions.records import person_fields


def find_entries(course: Course, people: Sequence[Person], accounts: Sequence[str] = ()) -> dict[int, Student]:
    """Return the students that `people` refer to, by index: found by account, then identifier, then unique name."""
    found = {at: student for at, each in enumerate(accounts) if (student := course.student_by_account(each))}
    taken = {student.id for student in found.values()}
    others = [at for at in range(len(people)) if at not in found]
    # Two accounts on a platform are two people, even if they have the same name.
    free = [each for each in course.students.values() if each.id not in taken and not (any(accounts) and each.account)]
    matched = match_strictly([people[at] for at in others], [student.person for student in free])
    found |= {others[at]: free[known] for at, known in matched.items()}
    # Namesakes without identifiers cannot be matched. Adding them again at each upload would be worse than a guess.
    taken = {student.id for student in found.values()}
    identical: dict[Person, list[Student]] = {}
    for student in free:
        if student.id not in taken:
            identical.setdefault(student.person, []).append(student)
    for at in others:
        if at not in found and identical.get(people[at]):
            found[at] = identical[people[at]].pop(0)
    return found


async def update_roster(course: Course, people: Sequence[Person], *, by: str, accounts: Sequence[str] = ()) -> None:
    """Add and update the students of a new course, or those whom a platform lists with their `accounts`."""
    async with course.lock:
        await save_roster(course, people, find_entries(course, people, accounts), by=by, accounts=accounts)


async def save_roster(
    course: Course,
    people: Sequence[Person],
    found: Mapping[int, Student],
    *,
    by: str,
    accounts: Sequence[str] = (),
    drop: Collection[str] = (),
    preview: bool = False,
) -> RosterUpdate:
    """Update the students who were `found` by index, and add the others. Of the rest, drop those with an ID in `drop`.

    Students keep their IDs, and any identifier that the new list lacks. The caller holds the course's lock.
    """
    update: RosterUpdate = {"added": [], "changed": [], "absent": [], "unchanged": 0}
    entries = []
    for at, person in enumerate(people):
        before = found.get(at) or Student(new_student_id(), person)
        account = accounts[at] if accounts else before.account
        after = replace(before, person=merged(before.person, person), account=account, listed=True, dropped=False)
        if not account:
            check_identifiable([after.person], course.asks)
        if at in found and after == before:
            update["unchanged"] += 1
        else:
            update["changed" if at in found else "added"].append(person.name)
            entries.append(entry_fields(after))
    kept = {student.id for student in found.values()}
    absent = [student for student in course.enrolled if student.id not in kept]
    update["absent"] = [student.label for student in absent]
    dropped = [entry_fields(replace(student, dropped=True)) for student in absent if student.id in drop]
    check_space(course, len(update["added"]))
    if (entries or dropped) and not preview:
        counts = {"added": len(update["added"]), "changed": len(update["changed"]), "dropped": len(dropped)}
        await course.log.write(RosterUpdated(students=entries + dropped, counts=counts, by=by))
    return update


async def add_student(course: Course, person: Person, *, by: str) -> Student:
    """Add a student who is not on the roster yet."""
    person = replace(person, name=read_identity(person.name))
    check_identifiable([person], course.asks)
    async with course.lock:
        _check_unique(course, person, None)
        return await _add(course, Student(new_student_id(), person), by)


async def admit_account(course: Course, account: str, person: Person) -> Student:
    """Return the student whom a platform has identified, adding them or linking their entry if necessary."""
    async with course.lock:
        student = course.student_by_account(account) or find_entries(course, [person], [account]).get(0)
        if student is None:
            student = await _add(course, Student(new_student_id(), person, account=account), course.platform)
        updated = replace(student, person=merged(student.person, person), account=account, dropped=False)
        if updated != student:
            await _edit(course, updated, course.platform)
    await mark_joined(course, student)
    return student


async def change_student(course: Course, identity: str, changes: Mapping[str, Any], *, by: str) -> None:
    """Change a student's `name`, `sis_id`, `login` or `email`, or whether they have `dropped` the course."""
    values = {name.removeprefix("sis_"): value.strip() for name, value in changes.items() if name != "dropped"}
    if "name" in values:
        values["name"] = read_identity(values["name"])
    async with course.lock:
        student = course.find_student(identity)
        person = replace(student.person, **values)
        if person != student.person:
            _check_unique(course, person, student)
        await _edit(course, replace(student, person=person, dropped=changes.get("dropped", student.dropped)), by)


async def identify(
    course: Course, typed: str, *, sure: bool, was_member: Callable[[Student], bool], user: str | None = None
) -> Student:
    """Claim the entry with a typed name, ID or e-mail address, or else enrol a new student if the course allows it.

    A `user` from the sign-on proxy is not on the roster, and cannot claim another student's entry. An entry whose work
    was moved into the course is reserved for the client that `was_member` there, until staff release it.
    """
    identity = read_identity(typed)
    async with course.lock:
        entry = course.roster.pick(user, "login", "email") if user else _pick(course, identity)
        if entry is not None:
            student = course.students[entry.id]
            if student.joined and not user:
                says = CourseErrors.identity_taken(identity)
                raise RequestError("identity_taken", says, where="identity", status=409)
            has_moved = any(student.id in each.members for each in course.assignments.values())
            if has_moved and not student.generation and not user and not was_member(student):
                says = CourseErrors.identity_reserved(identity)
                raise RequestError("identity_reserved", says, where="identity", status=409)
            await mark_joined(course, student)
            return student
        accepts = course.accepts
        if not user and course.roster.is_dropped(identity, None if course.asks == "identifier" else course.asks):
            raise RequestError("not_on_roster", CourseErrors.dropped(), where="identity", status=403)
        if course.needs_identifier and not user:
            course.roster.check_ambiguous(identity, accepts)
        if accepts == ["name"] and not user and not (sure and course.self_enrol):
            course.roster.check_namesake(identity)
        person = Person(identity, login=user) if user else _typed_person(identity, accepts)
        if not course.self_enrol or _has_dropped(course, person):
            says = CourseErrors.not_on_roster(user or identity)
            raise RequestError("not_on_roster", says, where="identity", status=403)
        if not sure and not user and any(each.listed for each in course.students.values()):
            says, legal = Errors.not_on_list(identity), Legal.identity_on_list()
            raise RequestError("not_listed", says, where="identity", legal=legal, status=409)
        if course.needs_identifier and not user:
            course.roster.check_unlisted(identity)
        student = await _add(course, Student(new_student_id(), person, listed=False), identity)
        await mark_joined(course, student)
        return student


async def mark_joined(course: Course, student: Student) -> None:
    """Record that a student's entry is claimed, so that nobody else can pick it."""
    if not student.joined:
        await course.log.write(StudentJoined(student=student.id))


async def release(course: Course, identity: str, *, by: str) -> None:
    """Make a student's entry unclaimed again, and invalidate their link and cookies."""
    async with course.lock:
        await course.log.write(StudentReleased(student=course.find_student(identity).id, by=by))


def is_identifiable(person: Person, asks: Asks) -> bool:
    """Return whether a student has the value that the course asks for."""
    return asks == "identifier" or bool(getattr(person, asks))


def check_identifiable(people: Iterable[Person], asks: Asks) -> None:
    """Raise RequestError if a student lacks the identifier that the course asks for."""
    lacking = next((person for person in people if not is_identifiable(person, asks)), None)
    if lacking is not None:
        text = CourseErrors.roster_lacks_ids if asks == "id" else CourseErrors.roster_lacks_emails
        raise RequestError("bad_list", text(lacking.name), where="roster", status=422)


def check_space(course: Course, added: int) -> None:
    """Raise RequestError if the roster would exceed its maximum size."""
    if len(course.students) + added > MAX_ENTRIES:
        says, legal = Errors.list_too_long(f"{MAX_ENTRIES:,}"), Legal.most_students(f"{MAX_ENTRIES:,}")
        raise RequestError("bad_list", says, where="roster", legal=legal, status=422)


def new_student_id() -> str:
    """Return a random ID, which reveals neither the student nor their place on the roster."""
    return secrets.token_hex(6)


def entry_fields(student: Student) -> StudentFields:
    """Return a roster entry as it is stored in a record."""
    fields: StudentFields = {
        "person": person_fields(student.person),
        "id": student.id,
        "listed": student.listed,
        "dropped": student.dropped,
        "account": student.account,
    }
    return keep_unknown(fields, student.stored)


def linked_fields(student: Student, members: list[str]) -> LinkedStudentFields:
    """Return a roster entry with its members, as it is stored in a record."""
    fields = entry_fields(student)
    linked: LinkedStudentFields = {**fields, "members": members}
    return keep_unknown(linked, fields)


def roster_change(course: Course, students: Sequence[Student], *, by: str) -> RosterUpdated:
    """Return the record that adds or changes some students."""
    added = sum(student.id not in course.students for student in students)
    counts = {"added": added, "changed": len(students) - added, "dropped": 0}
    return RosterUpdated(students=[entry_fields(student) for student in students], counts=counts, by=by)


async def _add(course: Course, student: Student, by: str) -> Student:
    check_space(course, 1)
    await course.log.write(StudentAdded(student=student.id, fields=entry_fields(student), by=by))
    return course.students[student.id]


async def _edit(course: Course, student: Student, by: str) -> None:
    await course.log.write(StudentEdited(student=student.id, fields=entry_fields(student), by=by))


def _pick(course: Course, typed: str) -> RosterEntry | None:
    roster = course.roster
    return roster.pick_by_identifier(typed) if course.needs_identifier else roster.pick(typed, *course.accepts)


def _typed_person(identity: str, accepts: Sequence[Field]) -> Person:
    """Return a student who enrols themselves. If the course accepts several kinds of value, it is only their name."""
    return replace(Person(identity), **{accepts[0]: identity}) if len(accepts) == 1 else Person(identity)


def _identifiers(person: Person) -> set[tuple[str, str]]:
    """Return what no two students may share: their identifiers, or the name of a student who has none."""
    values = {(name, plain(value)) for name in ("id", "login", "email") if (value := getattr(person, name))}
    return values or {("name", plain(person.name))}


def _has_dropped(course: Course, person: Person) -> bool:
    dropped = [student.person for student in course.students.values() if student.dropped]
    return bool(match([person], dropped))


def _check_unique(course: Course, person: Person, student: Student | None) -> None:
    own = _identifiers(person)
    for other in course.students.values():
        if other is not student and own & _identifiers(other.person):
            says = CourseErrors.on_roster_already(course.label(other))
            raise RequestError("duplicate_student", says, where="student", status=409)
