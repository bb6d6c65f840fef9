"""A puzzle as homework. Each student solves their own variation in the lab, and may have to explain it."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping, Sequence
from copy import deepcopy
from typing import Final

from app.common.errors import RequestError
from app.common.wire.course.grades import Correction, MarkingState
from app.common.wire.course.puzzle_homework import AssignedPuzzle, OwnPuzzle
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course, Staff, Student
from app.teaching.courses.kind import Kind, Marks, Services
from app.teaching.courses.kinds.puzzle_files import read_assigned, read_ready
from app.teaching.courses.kinds.puzzle_marks import PuzzlePoints, judge_traces, marking_state, puzzle_marks
from app.teaching.courses.kinds.puzzle_records import PuzzleHandedIn, PuzzleWork
from app.teaching.courses.kinds.puzzle_rooms import PuzzleRooms
from app.teaching.courses.kinds.settings import check_weights, read_options
from app.teaching.courses.options import PuzzleOptions
from app.teaching.courses.texts import CourseErrors
from app.teaching.courses.versions import digest_of
from app.teaching.grading.formats.telling import number
from raft_core.practice.puzzles.hand_ins import PuzzleResult

WEIGHTS: Final = ("goals", "explanation", "total")


class PuzzleKind(Kind):
    """The assignment's options have the puzzle's handout. `PuzzleRooms` has the students' work."""

    name = "puzzle"

    def __init__(self, services: Services) -> None:
        super().__init__(services)
        self._rooms: dict[tuple[str, str], PuzzleRooms] = {}

    def rooms(self, course: Course, assignment: Assignment) -> PuzzleRooms:
        """Return an assignment's rooms and work. Raises RequestError if it isn't a puzzle, or has been unloaded."""
        if (found := self._rooms.get((course.id, assignment.id))) is None:
            raise RequestError("wrong_kind", CourseErrors.not_a_puzzle(), where="assignment", status=409)
        return found

    def work(self, course: Course, assignment: Assignment, student: str) -> PuzzleWork:
        """Return a student's work, which is empty if they haven't started."""
        rooms = self._rooms.get((course.id, assignment.id))
        return (rooms.work.get(student) if rooms is not None else None) or PuzzleWork()

    async def read(self, course: Course, text: str) -> AssignedPuzzle:
        """Read an author's file or a handout, without occupying the workers that grade. Raises RequestError."""
        return await self.services.workers.for_visitor(course.id).submit(read_assigned, text)

    async def configure(self, course: Course, assignment: Assignment, previous: Assignment | None) -> None:
        """Replace the puzzle with its handout. It can't change once a student has started."""
        options = read_options(assignment, PuzzleOptions)
        check_weights(assignment.weights, WEIGHTS)
        if options.ready is not None:
            assignment.options = dict(await asyncio.to_thread(read_ready, options.ready, options.language))
        elif previous is not None and options.puzzle == previous.options["puzzle"]:
            assignment.options = previous.options
        else:
            assignment.options = dict(await self.read(course, options.puzzle))
        if previous is not None and assignment.options != previous.options and self.rooms(course, previous).is_begun:
            raise RequestError("fixed_option", CourseErrors.puzzle_started(), where="options.puzzle", status=409)
        if not PuzzlePoints.of(assignment).total:
            raise RequestError("bad_option", CourseErrors.no_puzzle_points(), where="weights", status=422)

    def version(self, course: Course, assignment: Assignment, student: str) -> str | None:
        """Return a digest of the student's hand-ins and their points."""
        work = self.work(course, assignment, student)
        marks = [(each.of, each.points, each.possible) for each in work.marks.values()]
        return digest_of([[(each.id, each.at) for each in work.hand_ins], marks]) if work.hand_ins else None

    def possible(self, course: Course, assignment: Assignment) -> float | None:
        """Return the `total` weight, or else the points for the goal and the explanation."""
        return assignment.weights.get("total") or PuzzlePoints.of(assignment).total

    async def grade(self, course: Course, assignment: Assignment, students: Sequence[str]) -> Mapping[str, Marks]:
        """Replay the hand-ins that count, and add the points that staff have given."""
        work = {student: deepcopy(self.work(course, assignment, student)) for student in students}
        judged = await self.judge(course, assignment, work)
        return {student: puzzle_marks(assignment, student, work[student], judged[student]) for student in students}

    async def judge(
        self, course: Course, assignment: Assignment, work: Mapping[str, PuzzleWork]
    ) -> dict[str, list[tuple[PuzzleHandedIn, PuzzleResult]]]:
        """Return the results of each student's first solved hand-in, and then of the one that counts."""
        rooms, wanted, jobs = self.rooms(course, assignment), [], []
        for student, own in work.items():
            traces = rooms.traces(student)
            for hand_in in dict.fromkeys(filter(None, (own.first_solved, own.counted))):
                wanted.append((student, hand_in))
                jobs.append((hand_in.variation, traces[hand_in.id]))
        results = await self.services.workers.submit(judge_traces, assignment.options["puzzle"], jobs)
        judged: dict[str, list[tuple[PuzzleHandedIn, PuzzleResult]]] = {student: [] for student in work}
        for (student, hand_in), result in zip(wanted, results, strict=True):
            judged[student].append((hand_in, result))
        return judged

    def has_started(self, course: Course, assignment: Assignment, student: str) -> bool:
        """Return whether the student has opened the puzzle."""
        return self.work(course, assignment, student).begun is not None

    def awaits_hand_in(self, course: Course, assignment: Assignment, student: str) -> bool:
        """Return whether the student has new work that they can still hand in, or that will be collected."""
        if self.work(course, assignment, student).unsubmitted_since is None:
            return False
        is_open = assignment.state_for(student, self.services.clock()) == "open"
        return is_open or self.rooms(course, assignment).is_collectable(student)

    def marking(self, course: Course, assignment: Assignment, student: str) -> MarkingState | None:
        """Return whether the student's explanation has its points, or None if there is none to mark."""
        return marking_state(assignment, self.work(course, assignment, student))

    def mark(self, course: Course, assignment: Assignment, student: str) -> Correction | None:
        """Return the latest comment on the student's work, with the explanation's points unless they're outdated."""
        work = self.work(course, assignment, student)
        if (mark := work.mark) is None:
            return None
        points = PuzzlePoints.of(assignment).scale(mark) if marking_state(assignment, work) == "marked" else None
        return {"points": points and number(points), "comment": mark.comment, "by": mark.by, "at": mark.at}

    def own_document(self, course: Course, assignment: Assignment, student: str) -> OwnPuzzle:
        """Return what the lab shows a student around their puzzle. Raises RequestError for another kind."""
        work = self.rooms(course, assignment).work.get(student, PuzzleWork())
        counted = work.counted
        return {
            **assignment.dates_for(student, self.services.clock()),
            "possible": number(PuzzlePoints.of(assignment).total),
            "time_zone": course.time_zone,
            "handed_in": work.hand_ins[-1].at if work.hand_ins else None,
            "is_solved": work.first_solved is not None,
            "lacks_explanation": bool(assignment.options["explain"]) and not (counted and counted.has_notes),
            "marking": self.marking(course, assignment, student),
            "mark": self.mark(course, assignment, student),
            "explanation_points": number(PuzzlePoints.of(assignment).explanation),
        }

    async def open(self, course: Course, assignment: Assignment, student: str) -> str:
        """Return the path of the lab with the student's variation."""
        return f"/lab?course={course.id}&assignment={assignment.id}"

    async def act_on_dates(self, course: Course, assignment: Assignment) -> bool:
        """Collect the work at each student's due date and closing time, and late work soon after it is done."""
        return await self.rooms(course, assignment).collect()

    async def prepare_merge(self, course: Course, assignment: Assignment, student: str) -> None:
        """Hand in a solved run, so that it is compared with the other entry's work."""
        await self.rooms(course, assignment).collect_if_solved(student)

    async def copy_work(self, course: Course, assignment: Assignment, source: str, target: str) -> None:
        """Replace a student's room, hand-ins and marks with another's."""
        await self.rooms(course, assignment).copy(source, target)

    async def delete_work(self, course: Course, assignment: Assignment, student: str) -> None:
        """Delete a student's room, hand-ins and marks."""
        await self.rooms(course, assignment).delete(student)

    async def delete(self, course: Course, assignment: Assignment) -> None:
        """Delete all students' work."""
        rooms = self.rooms(course, assignment)
        while rooms.work:
            await asyncio.gather(*map(rooms.delete, rooms.work))

    def disconnect(self, assignment: Assignment, person: Staff | Student) -> None:
        """Close a student's connections to their room."""
        for (_, identity), rooms in self._rooms.items():
            if identity == assignment.id and isinstance(person, Student):
                rooms.disconnect(person.id)

    def load(self, course: Course) -> None:
        """Read the work on a course's puzzles, and take ownership of their rooms."""
        for each in course.assignments.values():
            if each.kind == self.name and (course.id, each.id) not in self._rooms:
                self._rooms[course.id, each.id] = PuzzleRooms(self.services, course, each)

    def unload(self, course: Course) -> None:
        """Drop a course's work from memory."""
        for key in [key for key in self._rooms if key[0] == course.id]:
            self._rooms.pop(key).detach()
