"""The JSON documents of a course. They are built from stored grades, so nothing is replayed."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from app.common.wire.course import grades as wire_grades
from app.common.wire.course import overview as wire_overview
from app.common.wire.course import people as wire_people
from app.common.wire.course.assignments import Announcement, AssignmentDocument, AssignmentSummary
from app.common.wire.course.changes import Change, History
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.breakdown import break_down
from app.teaching.courses.course import Course, Staff, Student
from app.teaching.courses.effects import name_effects
from app.teaching.courses.gradebook import FinalGrade
from app.teaching.courses.readings import assigned_readings
from app.teaching.courses.registry import WARNING_S, Courses
from app.teaching.grading.formats.telling import number
from app.teaching.roster_files.people import Person, plain

FOR_STAFF: Final = ("notes", "puzzle", "task", "explain")
"""The options that students don't get: a lecture's notes, and a puzzle's texts, which have other server names."""


class Documents:
    """Builds the documents of one course, as of the time at which it was created."""

    def __init__(self, courses: Courses, course: Course) -> None:
        self._courses = courses
        self._course = course
        self._gradebook = courses.gradebook(course)
        self._now = courses.now()

    def summary(self) -> wire_overview.CourseSummary:
        """Return the course's title and dates."""
        course = self._course
        expires_at = self._courses.expires_at(course)
        return {
            "id": course.id,
            "title": course.title,
            "ends": course.ends,
            "expires_at": expires_at,
            "expires_soon": self._now >= expires_at - WARNING_S and not course.preview_of,
            "waits_for_owner": self._courses.waits_for_owner(course),
            "platform": course.platform,
            "preview_of": course.preview_of,
            "is_implicit": course.is_implicit,
            "time_zone": course.time_zone,
        }

    def course(self, you: Staff, *, sign_on: bool) -> wire_overview.Course:
        """Return the course as its staff see it."""
        course, students = self._course, self._course.enrolled
        return {
            **self.summary(),
            "version": course.version,
            "you": staff_document(you),
            "asks": course.asks,
            "self_enrol": course.self_enrol,
            "sign_on": sign_on,
            "staff": [staff_document(each) for each in course.staff.values()],
            "students": len(students),
            "joined": sum(map(course.has_joined, students)),
            "requests": [self.student(each) for each in course.students.values() if each.request is not None],
            "assignments": [self.assignment_summary(each) for each in course.assignments.values()],
        }

    def assignment(self, assignment: Assignment) -> AssignmentDocument:
        """Return an assignment's settings."""
        return {
            "id": assignment.id,
            "kind": assignment.kind,
            **assignment.settings,
            "state": self._courses.kinds[assignment.kind].state(self._course, assignment, None, self._now),
            "revision": assignment.revision,
            "target": assignment.target,
            "possible": number(self._gradebook.possible(assignment)),
            "problem_share": self._courses.homework.problem_share(assignment),
        }

    def assignment_summary(self, assignment: Assignment) -> AssignmentSummary:
        """Return an assignment's settings, with counts over the enrolled students."""
        return self._summarize(
            assignment, [self._gradebook.final(assignment, each.id) for each in self._course.enrolled]
        )

    def gradebook(self) -> wire_grades.Gradebook:
        """Return every student's grades."""
        students = sorted_students(self._course)
        assignments = list(self._course.assignments.values())
        columns = [[self._gradebook.final(assignment, each.id) for each in students] for assignment in assignments]
        summaries = [
            self._summarize(
                assignment, [grade for grade, each in zip(column, students, strict=True) if not each.dropped]
            )
            for assignment, column in zip(assignments, columns, strict=True)
        ]
        rows: list[wire_grades.Row] = []
        for at, student in enumerate(students):
            cells = [self._cell(each, student, column[at]) for each, column in zip(assignments, columns, strict=True)]
            total = number(sum(cell["points"] or 0 for cell in cells))
            counted = (each for each, cell in zip(summaries, cells, strict=True) if cell["status"] != "excused")
            own_possible = number(sum(each["possible"] for each in counted))
            rows.append({**self.student(student), "cells": cells, "total": total, "possible": own_possible})
        possible = number(sum(each["possible"] for each in summaries))
        return {"assignments": summaries, "students": rows, "possible": possible}

    def student(self, student: Student, *, is_verified: bool = True) -> wire_people.Student:
        """Return a roster entry. Anybody can pick a name, so only a client that `is_verified` gets the identifiers."""
        course, request = self._course, student.request
        person = student.person if is_verified else Person(student.person.name)
        return {
            "id": student.id,
            "name": person.name,
            "label": course.label(student) if is_verified else course.public_label(student),
            "sis_id": person.id,
            "login": person.login,
            "email": person.email,
            "joined": course.has_joined(student),
            "listed": student.listed,
            "dropped": student.dropped,
            "deletions": student.deletions,
            "request": {"kind": request.kind, "assignment": request.assignment, "at": request.at} if request else None,
        }

    def student_page(self, student: Student, *, for_staff: bool, may_release: bool) -> wire_grades.StudentPage:
        """Return a student's grades. The total covers the assignments that have a score or are missing."""
        assignments = [each for each in self._course.assignments.values() if for_staff or each.is_visible(self._now)]
        grades = [self._grade(each, student, for_staff) for each in assignments]
        visible = (each for each in assignments if each.is_visible(self._now))
        shown = [self._grade(each, student, for_staff=False) for each in visible] if for_staff else grades
        total, possible = _add_up(grades)
        shown_total, shown_possible = _add_up([each for each in shown if not each["in_progress"]])
        return {
            "course": self.summary(),
            "student": self.student(student, is_verified=for_staff or not may_release),
            "grades": grades,
            "total": total,
            "possible": possible,
            "shown_total": shown_total,
            "shown_possible": shown_possible,
            "may_release": may_release,
            "former_ids": self._course.former_ids.get(student.id, []),
            "announced": [
                _announcement(each, student)
                for each in self._course.assignments.values()
                if not each.is_visible(self._now) and student.id not in each.excuses
            ],
        }

    def grade_details(self, assignment: Assignment, student: Student, *, for_staff: bool) -> wire_grades.GradeDetails:
        """Return a grade with its reasons."""
        grade = self._grade(assignment, student, for_staff)
        marks = self._gradebook.store.explained(assignment.id, student.id)
        if marks is None or (grade["withheld"] and not for_staff):
            return {**grade, "reasons": [], "penalty": 0, "notes": []}
        reasons, penalty = break_down(marks)
        return {**grade, "reasons": reasons, "penalty": penalty, "notes": list(marks.notes)}

    def history(self, student: str, assignment: str, offset: int, limit: int) -> History:
        """Return a page of the record of changes, optionally for one student or assignment."""
        course = self._course
        found = [
            each
            for each in reversed(course.history)
            if student in ("", each.student, *(effect["id"] for effect in each.effects))
            and assignment in ("", each.assignment)
        ]
        page = [
            (each, name_effects(course, (effect for effect in each.effects if student in ("", effect["id"]))))
            for each in found[offset : offset + limit]
        ]
        changes: list[Change] = [
            {
                "at": each.at,
                "by": each.by,
                "action": each.action,
                "student": course.label(course.students[each.student]) if each.student in course.students else "",
                "assignment": each.title,
                "before": each.before,
                "after": each.after,
                "effects": effects,
                "losses": [effect for effect in effects if effect["is_loss"]],
            }
            for each, effects in page
        ]
        return {"changes": changes, "total": len(found)}

    def _summarize(self, assignment: Assignment, grades: Sequence[FinalGrade]) -> AssignmentSummary:
        points = [each.points for each in grades if each.points is not None]
        return {
            **self.assignment(assignment),
            "graded": len(points),
            "missing": sum(each.status == "missing" for each in grades),
            "excused": sum(each.status == "excused" for each in grades),
            "handed_in": sum(each.status == "handed_in" for each in grades),
            "grading": sum(each.status == "grading" for each in grades),
            "mean": number(sum(points) / len(points)) if points else None,
            "left_out": self._gradebook.left_out(assignment),
            "lessons": self._courses.lecture.lessons(assignment),
            "version": assignment.version,
        }

    def _cell(self, assignment: Assignment, student: Student, grade: FinalGrade) -> wire_grades.Cell:
        marks, kind = grade.marks, self._courses.kinds[assignment.kind]
        cell: wire_grades.Cell = {
            "status": grade.status,
            "points": number(grade.points) if grade.points is not None else None,
            "late": marks.days_late if marks is not None else 0,
            "extended": student.id in assignment.extensions,
            "corrected": grade.points is not None and self._gradebook.corrected(assignment, student.id) is not None,
            "self_reported": marks is not None and marks.self_reported,
            "answered": kind.answered(self._course, assignment, student.id),
        }
        if (marking := kind.marking(self._course, assignment, student.id)) is not None:
            cell["marking"] = marking
        return cell

    def _grade(self, assignment: Assignment, student: Student, for_staff: bool) -> wire_grades.Grade:
        course, kind = self._course, self._courses.kinds[assignment.kind]
        final = self._gradebook.final(assignment, student.id)
        marks, settings = final.marks, self.assignment(assignment)
        if not for_staff:
            settings["options"] = {name: value for name, value in assignment.options.items() if name not in FOR_STAFF}
        extension, correction = assignment.extensions.get(student.id), assignment.corrections.get(student.id)
        catalogue = self._courses.services.library.catalogue
        grade: wire_grades.Grade = {
            **self._cell(assignment, student, final),
            "assignment": settings,
            "readings": assigned_readings(assignment.kind, assignment.options, catalogue),
            "state": kind.state(course, assignment, student.id, self._now),
            "due": assignment.due_for(student.id),
            "possible": number(marks.possible) if marks is not None else settings["possible"],
            "computed": number(marks.points) if marks is not None and not marks.is_untested else None,
            "submitted_at": marks.submitted_at if marks is not None else None,
            "withheld": kind.withholds(course, assignment, student.id, self._now),
            "has_report": kind.has_reports and marks is not None and not kind.is_busy(course, assignment),
            "awaits_hand_in": kind.awaits_hand_in(course, assignment, student.id),
            "extension": None,
            "correction": None,
            "mark": kind.mark(course, assignment, student.id),
            "excuse": None,
            "version": self._gradebook.version(assignment, student.id) if for_staff else "",
            "in_progress": False,
        }
        grade["in_progress"] = _is_in_progress(grade, self._now)
        if (excuse := assignment.excuses.get(student.id)) is not None:
            grade["excuse"] = {"reason": excuse.reason, "by": excuse.by, "at": excuse.at}
        if extension is not None:
            by, at = extension.by, extension.at
            grade["extension"] = {"due": extension.due, "reason": extension.reason, "by": by, "at": at}
        if correction is not None:
            by, at, points = correction.by, correction.at, self._gradebook.corrected(assignment, student.id)
            points = number(points) if points is not None else None
            grade["correction"] = {"points": points, "comment": correction.comment, "by": by, "at": at}
        if grade["withheld"] and not for_staff:
            # Only points can be late, so lateness would show that an answer was correct.
            grade.update({"points": None, "computed": None, "has_report": False, "late": 0})
            shown = grade["correction"]
            grade["correction"] = {**shown, "points": None} if shown and shown["comment"] else None
        return grade


def sorted_students(course: Course) -> list[Student]:
    """Return all students, including those who dropped the course, by name."""
    return sorted(course.students.values(), key=lambda student: plain(course.label(student)))


def staff_document(staff: Staff) -> wire_people.Staff:
    """Return a staff member's public fields."""
    return {"id": staff.id, "name": staff.name, "role": staff.role, "login": staff.login, "joined": staff.joined}


def _announcement(assignment: Assignment, student: Student) -> Announcement:
    return {
        "kind": assignment.kind,
        "title": assignment.title,
        "opens": assignment.opens,
        "due": assignment.due_for(student.id) or assignment.closes_for(student.id),
        "starts": assignment.options.get("starts"),
    }


def _is_in_progress(grade: wire_grades.Grade, now: float) -> bool:
    """Return whether a low score only means that the student has not finished work that is not due yet."""
    kind, points, due = grade["assignment"]["kind"], grade["points"], grade["due"]
    if points is None or grade["corrected"] or grade["state"] != "open" or (due is not None and due <= now):
        return False
    is_unmarked = kind == "puzzle" and "marking" not in grade
    return points < grade["possible"] and (kind == "practice" or is_unmarked or (kind == "homework" and points == 0))


def _add_up(grades: Sequence[wire_grades.Grade]) -> tuple[float, float]:
    """Return the points and the maximum of the grades that have a score or are missing."""
    counted = [each for each in grades if each["points"] is not None or each["status"] == "missing"]
    return number(sum(each["points"] or 0 for each in counted)), number(sum(each["possible"] for each in counted))
