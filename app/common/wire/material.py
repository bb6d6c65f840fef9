"""The requests and responses for the material that a course's staff write in the browser."""

from __future__ import annotations

from typing import Annotated, Final, TypedDict

from pydantic import Field

from app.common.wire.course.assignments import Reading
from app.common.wire.course.base import CourseRequest

MAX_STEPS: Final = 50
MAX_BUTTONS: Final = 60
MAX_WAIT_MS: Final = 120_000
MAX_RUN_LENGTH: Final = 50_000
MAX_FILES: Final = 100
MAX_ARCHIVE_BYTES: Final = 512 * 1024
"""The maximum size of a lesson's ZIP archive, and of all the files in it."""

Line = Annotated[str, Field(max_length=300)]
Paragraphs = Annotated[str, Field(max_length=2_000)]
Token = Annotated[str, Field(max_length=40)]


class DraftButton(CourseRequest):
    """A button that carries out Raft script, which may be empty, and then lets time run.

    Before that, it plays the `run` between two notes, which is Raft script with one directive on each line.
    """

    label: Line
    script: Line
    wait_ms: int = Field(ge=0, le=MAX_WAIT_MS)
    run: str = Field("", max_length=MAX_RUN_LENGTH)


class DraftGoal(CourseRequest):
    """A goal. `condition` is a predicate."""

    text: Line
    condition: Line


class DraftOption(CourseRequest):
    """An answer. It is right if its `condition`, a predicate or `otherwise`, holds after the step's last button."""

    text: Line
    condition: Line
    feedback: Paragraphs


class DraftQuestion(CourseRequest):
    """A question. `answer` is the index of the right option, or null in an opinion poll.

    If it `is_fixed`, the conditions are ignored. Students see the options shuffled, unless the question `is_ordered`.
    It is `asked_after` this many of its step's events.
    """

    prompt: Paragraphs
    is_fixed: bool
    answer: int | None = Field(ge=0, le=5)
    options: list[DraftOption] = Field(min_length=2, max_length=6)
    is_ordered: bool = False
    asked_after: int = Field(0, ge=0)


class DraftNote(CourseRequest):
    """A sentence on the picture. `target` lists what it points at, such as `S1 S2:4`."""

    target: Annotated[str, Field(max_length=400)]
    text: Line


class DraftFigure(CourseRequest):
    """The picture at the end of a step's last button, with its notes and the step's conclusion."""

    notes: list[DraftNote] = Field(max_length=2)
    conclusion: Paragraphs


class DraftStep(CourseRequest):
    """One page of a scenario."""

    title: Line
    text: Paragraphs
    buttons: list[DraftButton] = Field(max_length=MAX_BUTTONS)
    goals: list[DraftGoal] = Field(max_length=6)
    question: DraftQuestion | None
    figure: DraftFigure | None = None


class Draft(CourseRequest):
    """The contents of the form: one scenario, which may be incomplete. `setup` is its cluster as Raft script."""

    title: Line
    summary: Paragraphs
    setup: str = Field(max_length=20_000)
    steps: list[DraftStep] = Field(min_length=1, max_length=MAX_STEPS)


class LessonFolder(CourseRequest):
    """An uploaded lesson that the form cannot represent: the name of its folder, and its files by path."""

    name: Line
    files: dict[str, str] = Field(max_length=MAX_FILES)


class NewMaterial(CourseRequest):
    """A request to add material. It is empty, unless `archive` has the ZIP file of a lesson in base64."""

    archive: str | None = None


class MaterialChange(CourseRequest):
    """A request to save material as `version`. It is refused unless `base` is the stored version."""

    base: Token
    version: Token
    content: Draft | LessonFolder


class Publication(CourseRequest):
    """A request to publish the stored material, if it still has this version."""

    version: Token


class RecordedRun(CourseRequest):
    """A run from the lab as Raft script, with its notes."""

    script: str = Field(max_length=MAX_ARCHIVE_BYTES)


class Recording(TypedDict):
    """A run as a draft. If it `continues` the edited draft's run, it has only the additional steps."""

    draft: Draft
    continues: bool


class NewExample(RecordedRun):
    """A run to add to a lecture. It `replaces` the one with the same title, unless that has been presented.

    It replaces one that was changed in the lesson editor only if it also `discards_edits`. `title` is used if the run
    has none of its own.
    """

    title: str = Field("", max_length=100)
    replaces: bool = False
    discards_edits: bool = False


class WaitingExample(TypedDict):
    """An example that is planned for a lecture."""

    title: str
    lesson: str
    scenario: str


class AddedExample(TypedDict):
    """The material that was made of a run, and its scenario.

    `first` is the lecture's first example, if that is another one and the class has seen none of them.
    """

    material: str
    lesson: str
    scenario: str
    first: WaitingExample | None


class OpenLecture(TypedDict):
    """A lecture that takes examples. `running` is its ID once it has started.

    `replaceable` has the titles of its examples that haven't been presented, and `edited` those among them that were
    changed in the lesson editor. `presented` has the scenarios that its class has seen, each as "lesson/scenario".
    """

    course: str
    course_title: str
    assignment: str
    title: str
    running: str | None
    starts: int | None
    replaceable: list[str]
    edited: list[str]
    presented: list[str]


class OfferedProblem(TypedDict):
    """Generated problems of one type and level, of which a student must answer `needed` correctly."""

    type: str
    level: int
    needed: int


class OfferedPoints(TypedDict):
    """The points for a scenario's questions, goals or participation.

    They are `usual` by default. With a weight, they are the rubric's `fixed` ones plus `weighted` times the weight.
    """

    usual: float
    fixed: float
    weighted: float


class OfferedScenario(TypedDict):
    """A scenario. Homework adds its `problems`, which take an estimated `problem_minutes` on top of its `minutes`."""

    id: str
    title: str
    summary: str
    minutes: int
    goals: int
    questions: int
    challenge: bool
    reading: Reading | None
    problems: list[OfferedProblem]
    problem_minutes: int
    points: dict[str, OfferedPoints]


class OfferedLesson(TypedDict):
    """Published material, as the form for an assignment offers it."""

    id: str
    title: str
    scenarios: list[OfferedScenario]


class MaterialSummary(TypedDict):
    """Material in a list. `lesson` is null until it is published, and `has_changes` says if it was edited since."""

    id: str
    title: str
    updated: int
    by: str
    lesson: OfferedLesson | None
    has_changes: bool


class MaterialDocument(TypedDict):
    """Material with its contents."""

    summary: MaterialSummary
    version: str
    content: Draft | LessonFolder


class FieldProblem(TypedDict):
    """A problem at a field, such as `steps.0.goals.1.text` or `files.lesson.md`. It is empty for the whole."""

    field: str
    says: str


class Condition(TypedDict):
    """A predicate that the form offers, with its wording."""

    condition: str
    title: str


class StepOffers(TypedDict):
    """The conditions that would work as a step's goals, those that hold after it, and ready-made questions.

    The step ends at the event `position`, where a note can point at the `targets`.
    """

    goals: list[str]
    outcomes: list[str]
    questions: list[DraftQuestion]
    position: int
    targets: list[str]


class Review(TypedDict):
    """The result of checking material. Only `problems` prevent publishing. `script` reproduces a draft's run."""

    problems: list[FieldProblem]
    warnings: list[FieldProblem]
    conditions: list[Condition]
    steps: list[StepOffers]
    script: str
