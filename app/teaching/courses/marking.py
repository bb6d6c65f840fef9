"""Marking the explanations of a puzzle. Failures raise RequestError."""

from __future__ import annotations

from app.common.errors import RequestError
from app.common.wire.course.puzzle_homework import HandInSheet, MarkingList, NewMark
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course, Student
from app.teaching.courses.documents import sorted_students
from app.teaching.courses.kinds.puzzle_marks import PuzzlePoints
from app.teaching.courses.kinds.puzzle_records import ExplanationMarked
from app.teaching.courses.registry import Courses
from app.teaching.courses.texts import CourseErrors
from app.teaching.grading.formats.telling import number
from app.teaching.grading.marking import notes_for_marking, recording_for_marking
from raft_core.notes import PuzzleTerms
from raft_core.practice.puzzles.authored import read_puzzle
from raft_core.practice.puzzles.hand_ins import PuzzleResult, judge_hand_in
from raft_core.trace.read import read_trace


def list_hand_ins(courses: Courses, course: Course, assignment: Assignment) -> MarkingList:
    """Return the enrolled students who have handed in, by name, and those whose runs are the same."""
    work = courses.puzzle.rooms(course, assignment).work
    return {
        "title": assignment.title,
        "students": [
            {
                "id": each.id,
                "name": course.label(each),
                "is_unmarked": courses.puzzle.marking(course, assignment, each.id) in ("waiting", "again"),
                "hand_in": counted.id,
            }
            for each in sorted_students(course)
            if not each.dropped and each.id in work and (counted := work[each.id].counted) is not None
        ],
        "same_runs": courses.gradebook(course).same_runs(assignment),
    }


async def marking_sheet(
    courses: Courses, course: Course, assignment: Assignment, student: Student, language: str
) -> HandInSheet:
    """Replay the hand-in that counts, and return it with its mark."""
    rooms, work = courses.puzzle.rooms(course, assignment), courses.puzzle.work(course, assignment, student.id)
    if (counted := work.counted) is None:
        raise RequestError("no_work", CourseErrors.no_puzzle_work(), where="student", status=404)
    job = assignment.options["puzzle"], counted.variation, rooms.traces(student.id)[counted.id], language
    terms, result, recording = await courses.services.workers.submit(_replay, *job)
    points, mark = PuzzlePoints.of(assignment), courses.puzzle.mark(course, assignment, student.id)
    is_solved_elsewhere = work.first_solved is not None and not counted.is_solved
    name, groups = course.label(student), courses.gradebook(course).same_runs(assignment)
    return {
        "hand_in": counted.id,
        "is_outdated": courses.puzzle.marking(course, assignment, student.id) == "again",
        "task": terms.task,
        "prompt": terms.explain,
        "is_solved": result.is_solved or is_solved_elsewhere,
        "says": CourseErrors.solved_elsewhere() if is_solved_elsewhere else result.says,
        "goal_points": number(points.goal * (result.is_solved or is_solved_elsewhere)),
        "goal_maximum": number(points.goal),
        "solved_at": result.solved_at,
        "notes": notes_for_marking(result.notes),
        "mark": {"points": mark["points"] if mark else None, "comment": mark["comment"] if mark else ""},
        "maximum": number(points.explanation),
        "may_mark": True,
        "same_run": [other for group in groups if name in group for other in group if other != name],
        "recording": recording,
    }


def _replay(handout: str, variation: str, text: str, language: str) -> tuple[PuzzleTerms, PuzzleResult, str]:
    puzzle, trace = read_puzzle(handout), read_trace(text)
    result = judge_hand_in(puzzle, variation, trace)
    return puzzle.terms_for(variation), result, recording_for_marking(trace, result.solved_at, language)


async def save_mark(
    courses: Courses, course: Course, assignment: Assignment, student: Student, mark: NewMark, *, by: str
) -> None:
    """Store the points and the comment for one of a student's hand-ins."""
    rooms = courses.puzzle.rooms(course, assignment)
    maximum = number(PuzzlePoints.of(assignment).explanation)
    if mark.points is not None and mark.points > maximum:
        says = CourseErrors.above_maximum(points=str(number(mark.points)), maximum=str(maximum))
        raise RequestError("above_maximum", says, where="points", status=409)
    record = ExplanationMarked(
        of=mark.hand_in, points=mark.points, possible=maximum, comment=mark.comment.strip(), by=by
    )
    await rooms.mark(student.id, record)
    courses.work_arrived(course, assignment, student.id)
    courses.gradebook(course).announce(assignment, student.id)
