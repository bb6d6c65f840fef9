"""The HTTP API of courses.

Read `auth` first: it decides who may call a route. `student` has the students' routes, and most other modules have the
staff's.
"""

from typing import Final

from app.teaching.routes.courses import (
    assignments,
    course,
    enrolment,
    material,
    problems,
    projects,
    puzzles,
    review,
    student,
)

ROUTERS: Final = (
    *course.ROUTERS,
    enrolment.roster_router,
    *assignments.ROUTERS,
    *student.ROUTERS,
    *problems.ROUTERS,
    projects.projects_router,
    *puzzles.ROUTERS,
    review.review_router,
    *material.ROUTERS,
)
