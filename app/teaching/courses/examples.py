"""The runs that staff add to a lecture. Each becomes a published lesson of its course, and a planned scenario."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterator

from app.common.errors import RequestError
from app.common.wire.material import AddedExample, Draft, OpenLecture, WaitingExample
from app.learning.lessons.history import Document
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.assignments import change_assignment
from app.teaching.courses.course import Course
from app.teaching.courses.material import Material
from app.teaching.courses.options import MAX_NEXT_SCENARIOS
from app.teaching.courses.registry import Courses
from app.teaching.drafts.texts import DraftErrors
from app.teaching.drafts.writing import SCENARIO


def open_lectures(courses: Courses, course: Course) -> Iterator[OpenLecture]:
    """Yield a course's lectures that are planned or running."""
    material = courses.material.all(course.id)
    for assignment in course.assignments.values():
        if (state := _state(courses, course, assignment)) != "closed":
            session = courses.lecture.session(assignment) if state == "open" else None
            rounds = session.state.rounds if session is not None else []
            waiting = _not_presented(courses, course, assignment, material)
            yield {
                "course": course.id,
                "course_title": "" if course.is_implicit else course.title,
                "assignment": assignment.id,
                "title": assignment.title,
                "running": session.state.id if session is not None else None,
                "starts": session.state.opened if session is not None else assignment.options.get("starts"),
                "replaceable": [each.title for each in waiting],
                "edited": [title for title, last in {each.title: each for each in waiting}.items() if _is_edited(last)],
                "presented": [f"{each.lesson}/{each.scenario}" for each in rounds if each.lesson],
            }


async def add_example(
    courses: Courses,
    course: Course,
    identity: str,
    draft: Draft,
    build: Callable[[str], Awaitable[Document]],
    *,
    replaces: bool,
    discards_edits: bool,
    by: str,
) -> AddedExample:
    """Plan a draft after a lecture's other scenarios, or in place of the one with its title. Raises RequestError.

    `build` returns the draft's revision for a lesson ID. The caller must not add another example to the course
    meanwhile.
    """
    store, assignment = courses.material, course.find_assignment(identity)
    if _state(courses, course, assignment) == "closed":
        raise RequestError("class_over", DraftErrors.lecture_is_over(), where="assignment", status=410)
    earlier = _not_presented(courses, course, assignment, store.all(course.id)) if replaces else []
    old = next((each for each in reversed(earlier) if each.title == draft.title), None)
    if old is not None and _is_edited(old) and not discards_edits:
        old = None
    if old is None and len(assignment.options.get("next_scenarios", ())) >= MAX_NEXT_SCENARIOS:
        raise RequestError("lecture_full", DraftErrors.lecture_is_full(MAX_NEXT_SCENARIOS), status=409)

    async def publish(target: Material) -> Material:
        revision = await build(target.lesson_id)
        saved = await store.save(course, target, revision["revision"], draft, courses.now(), by=by)
        return await store.publish(course, saved, revision)

    if old is not None:
        material = await publish(old)
    else:
        material = await store.add(course, draft, courses.now(), by=by)
        try:
            await publish(material)
            await _plan(courses, course, identity, material, by)
        except RequestError:
            await store.delete(course, material.id)
            raise
    first = _first_example(courses, course, course.find_assignment(identity), material)
    return {"material": material.id, "lesson": material.lesson_id, "scenario": SCENARIO, "first": first}


def _first_example(courses: Courses, course: Course, assignment: Assignment, added: Material) -> WaitingExample | None:
    """Return a lecture's first example, unless it is the added one or the class has seen any example."""
    planned = [each for each in courses.material.all(course.id) if _place(each) in _planned(assignment)]
    waiting = _not_presented(courses, course, assignment, planned)
    if not waiting or len(waiting) < len(planned) or waiting[0].id == added.id:
        return None
    return {"title": waiting[0].title, "lesson": waiting[0].lesson_id, "scenario": SCENARIO}


async def _plan(courses: Courses, course: Course, identity: str, material: Material, by: str) -> None:
    assignment = course.find_assignment(identity)
    options: dict[str, object] = {"lesson": material.lesson_id, "scenario": SCENARIO}
    if _planned(assignment) or _state(courses, course, assignment) != "scheduled":
        options = {"next_scenarios": [*assignment.options.get("next_scenarios", ()), _place(material)]}
    await change_assignment(courses, course, identity, {"options": options}, by=by, version=assignment.version)


def _state(courses: Courses, course: Course, assignment: Assignment) -> str:
    """Return a lecture's state. Any other assignment counts as closed."""
    return courses.lecture.state(course, assignment, None, courses.now()) if assignment.kind == "lecture" else "closed"


def _is_edited(material: Material) -> bool:
    """Return whether the editor has saved material. Until then, an example's version is the ID of its revision."""
    return material.version != material.revision


def _place(material: Material) -> str:
    return f"{material.lesson_id}/{SCENARIO}"


def _planned(assignment: Assignment) -> list[str]:
    options = assignment.options
    first = [f"{options['lesson']}/{options.get('scenario')}"] if options.get("lesson") else []
    return [*first, *options.get("next_scenarios", ())]


def _not_presented(courses: Courses, course: Course, assignment: Assignment, own: list[Material]) -> list[Material]:
    """Return the material that is planned for a lecture and that its class hasn't seen, in the plan's order."""
    is_running = _state(courses, course, assignment) == "open"
    shown = courses.lecture.lessons(assignment) if is_running else {}
    by_place = {_place(each): each for each in own if each.lesson_id not in shown}
    return [by_place[place] for place in _planned(assignment) if place in by_place]
