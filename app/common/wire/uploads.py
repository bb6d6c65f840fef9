"""The JSON responses about traces that an instructor has uploaded for grading."""

from __future__ import annotations

from typing import Literal, TypedDict

from app.common.wire.marking import ExplanationMark


class UnusedFile(TypedDict):
    """A file that earns no points, and why. `student` is empty if it is unknown whose it is."""

    file: str
    student: str
    says: str


class UploadStatus(TypedDict):
    """The progress of an upload: `done` of its `total` traces are replayed. `error` says why it has failed.

    `accepted` has the numbers of the announced files that the server takes, and `refused` the other files.
    """

    id: str
    state: Literal["receiving", "grading", "graded", "failed"]
    done: int
    total: int
    error: str
    expires_at: int
    accepted: list[int]
    refused: list[UnusedFile]


class ScenarioColumn(TypedDict):
    """A scenario that can count, and the number of students who handed it in. Its ID is LESSON/SCENARIO."""

    id: str
    title: str
    lesson: str
    possible: float
    students: int
    counts: bool


class ScenarioGrade(TypedDict):
    """A student's points for a scenario. `report` and `replay` are parts of those pages' addresses."""

    points: float
    possible: float
    is_verified: bool
    is_unsigned: bool
    notes: list[str]
    report: int
    replay: str | None


class GradedStudent(TypedDict):
    """A student's total, the part of it that is for generated `problems`, and their grades by the scenarios' IDs."""

    name: str
    is_late: bool
    points: float
    problems: float
    has_unsigned_answers: bool
    scenarios: dict[str, ScenarioGrade]


class WrongAnswer(TypedDict):
    """A wrong answer of the student with that index. Its replay decides it at `event`, in the lesson's `step`."""

    student: int
    choice: str
    replay: str | None
    event: int
    step: str


class MissedQuestion(TypedDict):
    """A question of a scenario that some of the students who `answered` it got wrong."""

    scenario: str
    prompt: str
    answered: int
    wrong: list[WrongAnswer]


class FileBundle(TypedDict):
    """Files that are all one student's. They count for the same `student` as the bundle whose number is `joins`."""

    number: int
    joins: int
    student: str
    files: list[str]


class AmbiguousFiles(TypedDict):
    """Bundles that may or may not be one student's, and why."""

    says: str
    bundles: list[FileBundle]


class OpenChoice(TypedDict):
    """A parameter of the query that the instructor has yet to choose, and one reason for that."""

    choice: Literal["layout", "unsigned", "scenarios", "problems", "names"]
    says: str


class PuzzleRow(TypedDict):
    """A student's points for a puzzle. `run` is the ID of the run that counts, or empty if they have none.

    The points for the `explanation` are None until it's marked. `report` is a part of that page's address.
    """

    name: str
    is_late: bool
    run: str
    says: str
    goal: float
    explanation: float | None
    total: float | None
    report: int


class TypedName(TypedDict):
    """A run whose name may be another student's. `counts` is None until the instructor has decided that."""

    id: str
    says: str
    counts: bool | None


class PuzzleGrades(TypedDict):
    """The grades of a puzzle, and the maximum for its `goal` and its `explanation`. `marks` are by run."""

    id: str
    title: str
    goal: float
    explanation: float
    rows: list[PuzzleRow]
    typed_names: list[TypedName]
    marks: dict[str, ExplanationMark]


class UploadGrades(TypedDict):
    """The grades of an upload. The questions with the most wrong answers come first.

    The `layout` is only a suggestion if it's among the `open_choices`, and then there are no `students`. `has_unsigned`
    says that some work can't be verified. An upload that `is_export` of a lecture or homework says itself what counts.
    If a scenario that counts `has_problems`, those give `problem_percent` of the points, and `problems` at most.
    An upload `needs_puzzle` if it has runs of a puzzle, but not the puzzle's file.
    """

    layout: Literal["canvas", "moodle", "gradescope", "folders", "files"] | None
    open_choices: list[OpenChoice]
    scenarios: list[ScenarioColumn]
    students: list[GradedStudent]
    possible: float
    problems: float
    problem_percent: float
    has_problems: bool
    questions: list[MissedQuestion]
    unused: list[UnusedFile]
    ambiguities: list[AmbiguousFiles]
    notes: list[str]
    has_unsigned: bool
    is_export: bool
    puzzle: PuzzleGrades | None
    needs_puzzle: bool
