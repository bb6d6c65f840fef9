"""A student's report as a response."""

from __future__ import annotations

from starlette.responses import HTMLResponse

from app.common.errors import RequestError
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course, Student
from app.teaching.courses.documents import Documents
from app.teaching.courses.registry import Courses
from app.teaching.courses.texts import CourseErrors
from app.teaching.routes.personal_pages import personal_page


async def report_response(
    courses: Courses, course: Course, assignment: Assignment, student: Student, *, for_staff: bool
) -> HTMLResponse:
    """Replay a student's work, and return the report. Raises RequestError if there is none to show."""
    has_report = Documents(courses, course).grade_details(assignment, student, for_staff=for_staff)["has_report"]
    page = await courses.kinds[assignment.kind].report(course, assignment, student.id) if has_report else None
    if page is None:
        raise RequestError("no_report", CourseErrors.no_report(), where="assignment", status=404)
    return personal_page(page, courses.services.lectures.settings.root_path)
