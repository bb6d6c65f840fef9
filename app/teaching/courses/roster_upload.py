"""An uploaded roster: its preview, row by row, and saving it if no row could give one student's work to another."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping

from app.common.errors import RequestError
from app.common.wire.course import roster as wire
from app.teaching.courses import enrolment
from app.teaching.courses.course import Course, Student
from app.teaching.courses.effects import check_accepted, dropping
from app.teaching.courses.versions import digest_of
from app.teaching.roster.conflicts import RowConflict, find_conflicts, restore_spelling
from app.teaching.roster.preview import person_values, preview_table, translate_preview
from app.teaching.roster.texts import RosterConflicts, RosterErrors, RosterNotes
from app.teaching.roster.upload import checked_students, empty_list_error, parse_upload, refuse_row
from app.teaching.roster_files.parser import RosterTable
from app.teaching.roster_files.people import merged


async def upload_roster(
    course: Course, upload: wire.RosterUpload, translate: Callable[[str], str], *, by: str
) -> wire.RosterPreview:
    """Preview or save a roster. Raises RequestError, but a preview reports its refused rows instead."""
    if not (upload.text.strip() or upload.preview or upload.drop):
        raise empty_list_error()
    table = parse_upload(upload.text, upload)
    async with course.lock:
        version = digest_of([enrolment.entry_fields(each) for each in course.students.values()])
        if upload.version not in (None, version):
            raise RequestError("stale_preview", RosterErrors.stale_preview(), where="version", status=409)
        plan = _Plan(course, table, upload)
        if not upload.preview:
            checked_students(table)
            for line, conflict in plan.refused.items():
                raise refuse_row(line, conflict.says)
            leaving = [each.id for each in course.enrolled if each.id in plan.dropped]
            check_accepted(course, dropping(leaving), upload)
        preview = preview_table(table)
        preview["rows"] = [plan.compare(row) for row in preview["rows"]]
        accepted = [row["line"] for row in preview["rows"] if row["result"] in ("added", "changed", "unchanged")]
        accepted = [line for line in accepted if line not in plan.still_dropped]
        found = {at: plan.matches[line] for at, line in enumerate(accepted) if line in plan.matches}
        people = [plan.people[line] for line in accepted]
        update = await enrolment.save_roster(course, people, found, by=by, drop=plan.dropped, preview=upload.preview)
    # A student whose row is refused is not missing from the file.
    update["absent"] = [place["name"] for place in plan.places if not place["was_dropped"]]
    places: list[wire.Place] = [{**place, "says": translate(place["says"])} for place in plan.places]
    return {**update, **translate_preview(preview, translate), "places": places, "version": version}


class _Plan:
    """The people of a table, the students whom they match, and their conflicts, each by line."""

    def __init__(self, course: Course, table: RosterTable, upload: wire.RosterUpload) -> None:
        students = list(course.students.values())
        known, places = [each.person for each in students], {each.id: at for at, each in enumerate(students)}
        lines, people = list(table.students), restore_spelling(list(table.students.values()), known)
        found = enrolment.find_entries(course, people)
        conflicts = find_conflicts(people, known, {at: places[student.id] for at, student in found.items()})
        self.people = dict(zip(lines, people, strict=True))
        self.matches: Mapping[int, Student] = {lines[at]: student for at, student in found.items()}
        self.conflicts = {lines[at]: conflict for at, conflict in conflicts.items()}
        for line, person in self.people.items():
            student = self.matches.get(line)
            is_known = student and (student.account or enrolment.is_identifiable(student.person, course.asks))
            if not is_known and not enrolment.is_identifiable(person, course.asks):
                lacks = RosterConflicts.lacks_id if course.asks == "id" else RosterConflicts.lacks_email
                self.conflicts[line] = RowConflict(lacks())
        same = set(upload.same_students)
        self.refused = {line: each for line, each in self.conflicts.items() if not (each.may_be_same and line in same)}
        self.places = _places(course, table, {student.id for student in found.values()}, upload)
        self.dropped = {place["student"] for place in self.places if place["dropped"]}
        self.still_dropped = {line for line, student in self.matches.items() if student.id in self.dropped}

    def compare(self, row: wire.PreviewRow) -> wire.PreviewRow:
        """Return a row with what it would change in the course."""
        line, row = row["line"], row.copy()
        student = self.matches.get(line)
        if student is not None:
            after = student.person if line in self.still_dropped else merged(student.person, self.people[line])
            row["before"], row["after"] = person_values(student.person), person_values(after)
        if row["result"] != "added":
            return row
        row["may_be_same"] = line in self.conflicts and self.conflicts[line].may_be_same
        if line in self.refused:
            row["result"], row["says"] = "refused", self.refused[line].says
        elif line in self.still_dropped:
            row["result"], row["says"] = "unchanged", RosterNotes.stays_dropped()
        elif student is not None and (student.dropped or not student.listed):
            row["result"], row["says"] = "changed", row["says"] or RosterNotes.listed_again()
        elif student is not None:
            row["result"] = "unchanged" if row["before"] == row["after"] else "changed"
        return row


def _places(course: Course, table: RosterTable, listed: Collection[str], upload: wire.RosterUpload) -> list[wire.Place]:
    """Return the enrolled students who are not among the `listed` IDs, and the dropped ones who are."""
    skipped = {row.left_out: row for row in table.rows if row.left_out is not None}
    people = restore_spelling(list(skipped), [each.person for each in course.students.values()])
    rows = list(skipped.values())
    own_rows = {student.id: rows[at] for at, student in enrolment.find_entries(course, people).items()}
    decides_each = upload.dropped is not None
    places: list[wire.Place] = []
    for student in course.students.values():
        if student.dropped != (student.id in listed):
            continue
        says: str
        if student.dropped:
            says, default = RosterNotes.dropped_but_listed(), decides_each
        elif row := own_rows.get(student.id):
            says, default = row.skipped, upload.drop or (decides_each and bool(row.leaving_status))
        else:
            says, default = RosterNotes.absent(), upload.drop
        places.append(
            {
                "student": student.id,
                "name": course.label(student),
                "says": says,
                "was_dropped": student.dropped,
                "dropped": (upload.dropped or {}).get(student.id, default),
            }
        )
    return places
