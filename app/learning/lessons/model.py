"""The data model of parsed, validated and rendered lessons.

A lesson has scenarios, a scenario has steps, and a step has goals and at most one question. Conditions are script
predicates stored as text, in which `{name}` refers to a value remembered earlier in the run.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final, Literal

from app.learning.lessons.acts import StepAction
from app.learning.lessons.conditions import Remembered
from app.learning.lessons.figures import Figure
from app.learning.lessons.fixed_run import FixedRun
from app.learning.lessons.questions.base import Question
from app.learning.lessons.questions.repair import Repair
from app.learning.lessons.revision import Revision

Mode = Literal["eventually", "always", "never"]
MODES: Final[tuple[Mode, ...]] = ("eventually", "always", "never")
ALL_TEXTS: Final = "*"
"""Stands for every text of a file that has no usable translation."""
_PRIVATE_ID: Final = re.compile(r"course-[0-9a-f]{16}-.*", re.DOTALL)


def private_prefix(course: str) -> str:
    """Return the start of the IDs of a course's own lessons."""
    return f"course-{course}-"


def is_private(lesson: str) -> bool:
    """Return whether a lesson belongs to a course. Only that course may open rooms with it."""
    return _PRIVATE_ID.fullmatch(lesson) is not None


@dataclass(slots=True, frozen=True)
class Goal:
    """A condition that the cluster must reach, maintain or avoid during a step.

    An `eventually` goal is met as soon as all of `parts` hold. An `always` or `never` goal is met together with the
    step's last required `eventually` goal, unless it was violated earlier. A goal becomes active, and captures its
    `remember` values, when its step starts or when the goal `after` is met. Once `missed` holds, the goal is
    unreachable on this branch, and `late` explains why. It also explains a violated `always` or `never` goal.
    """

    id: str
    title: str
    mode: Mode
    parts: tuple[str, ...]
    points: int
    required: bool
    step: int
    after: str | None
    remember: Remembered
    missed: str = ""
    late: str = ""


@dataclass(slots=True, frozen=True)
class Claim:
    """A statement of fact. `says` quotes a text of the step, and the predicate `holds` must be true when it appears.

    Only `lessons check` uses claims.
    """

    says: str
    holds: str


@dataclass(slots=True, frozen=True)
class Dashboard:
    """The charts that a step shows first, and the directives that get no marker because they are hidden faults.

    The charts begin at the figure of the step `since`, if it is set. A `recording` is the JSON of samples that replace
    those of the run.
    """

    charts: tuple[str, ...]
    hides: tuple[str, ...] = ()
    since: str = ""
    recording: str = field(default="", repr=False)


@dataclass(slots=True, frozen=True)
class TimingExercise:
    """An ungraded exercise after a step: predict at which moment an action changes the outcome, and then move it.

    The action is the step's last one whose line starts with `action`. `subject` names the request in the same way.
    """

    action: str
    subject: str = ""


@dataclass(slots=True, frozen=True)
class Guided:
    """The learner presses the actions that the step's text offers."""


@dataclass(slots=True, frozen=True)
class OpenEnded:
    """The learner finds a way to the goals. The `solution` is HTML with the actions, shown after the last hint."""

    solution: str


@dataclass(slots=True, frozen=True)
class InTurns:
    """The learner chooses among `moves`. After each, the cluster runs for `turn_us`, or else until it is idle."""

    moves: tuple[str, ...]
    turn_us: int | None = None
    solution: str = ""


@dataclass(slots=True, frozen=True)
class Playback:
    """The speed at which a step's actions play, and the time after which the first one starts by itself."""

    pace: float = 1.0
    begins_us: int | None = None


@dataclass(slots=True, frozen=True)
class StepLayout:
    """What the lab shows and offers during a step. `views.py` lists the legal values."""

    shows: tuple[str, ...] = ()  # the parts of the lab that the step introduces
    views: tuple[str, ...] = ()  # the panels and pictures that it needs
    targets: tuple[str, ...] = ()  # the things that it points at
    subjects: tuple[str, ...] = ()  # the details that the stage draws large
    viewpoint: str | None = None  # the server from whose point of view the stage is drawn at first
    gestures: tuple[str, ...] | None = None  # the kinds of action that can be taken by hand; None allows all
    dashboard: Dashboard | None = None


@dataclass(slots=True, frozen=True)
class Step:
    """One page of a scenario, with its text, goals and question."""

    id: str
    title: str
    html: str
    text: str  # the same as plain text
    sources: tuple[str, ...]
    goals: tuple[Goal, ...]
    question: Question | None
    hints: tuple[str, ...]
    reveal: str  # shown once the goals are met
    notes: str  # for the presenter
    remember: Remembered
    acts: tuple[StepAction, ...] = ()
    task: Guided | OpenEnded | InTurns = Guided()
    playback: Playback = Playback()
    layout: StepLayout = StepLayout()
    claims: tuple[Claim, ...] = ()
    figure: Figure | None = None
    is_detour: bool = False  # whether the next step undoes this one's actions
    timing: TimingExercise | None = None
    replaces: tuple[str, ...] = ()  # the IDs of removed steps whose links lead here

    @property
    def solution(self) -> str:
        """The HTML of the solution, or "" if there is none."""
        return "" if isinstance(self.task, Guided) else self.task.solution

    @property
    def moves(self) -> tuple[str, ...]:
        """The moves that the lab offers, if the step is played in turns."""
        return self.task.moves if isinstance(self.task, InTurns) else ()


@dataclass(slots=True, frozen=True)
class ProblemSpec:
    """The type and level of a practice problem that follows a scenario or a section of a chapter."""

    type: str
    level: int = 1
    topic: str = ""


@dataclass(slots=True, frozen=True)
class SectionOption:
    """A possible answer to a section's question, with the reason why it is right or wrong."""

    says: str
    because: str
    is_right: bool


@dataclass(slots=True, frozen=True)
class SectionQuestion:
    """The multiple-choice question at the end of a section. `prompt` is HTML. It is not graded."""

    prompt: str
    options: tuple[SectionOption, ...]


@dataclass(slots=True, frozen=True)
class SectionToRead:
    """A section of the lesson's chapter. `minutes` includes its question, which may be a practice problem.

    It doesn't include the `optional` parts.
    """

    id: str
    title: str
    minutes: int
    question: SectionQuestion | ProblemSpec | None
    optional: tuple[SectionToRead, ...] = ()


@dataclass(slots=True, frozen=True)
class Scenario:
    """A cluster setup and its steps. `number` is 1-based within the lesson; `notes` are for the presenter.

    `program` names the implementation that produced the recordings. Scenarios with the same `fingerprint` grade every
    run identically. In a translation, `english` has the paths of the texts that are missing or outdated in `language`.
    A scenario that is not on the core path is listed under "Going deeper". Homework poses the `exercise` in place of
    the `challenge`. `reading` has the sections that explain the scenario, and is no part of the revision. A scenario
    with a `run` plays the same for every learner.
    """

    id: str
    number: int
    title: str
    summary: str
    minutes: int
    outcomes: tuple[int, ...]
    teaches: tuple[str, ...]
    names: Mapping[str, str]
    steps: tuple[Step, ...]
    notes: str
    setup: str
    solution: str
    folder: Path
    program: str = ""
    fingerprint: str = ""
    challenge: ProblemSpec | None = None
    language: str = "en"
    english: tuple[str, ...] = ()
    is_core: bool = True
    exercise: ProblemSpec | None = None
    reading: tuple[SectionToRead, ...] = ()
    run: FixedRun | None = None

    @property
    def reading_minutes(self) -> int:
        """The estimated time for the scenario's sections of the chapter."""
        return sum(section.minutes for section in self.reading)

    @property
    def recap_step(self) -> Step | None:
        """The step whose figure stands for this scenario in the lesson's recap."""
        steps = [step for step in reversed(self.steps) if step.figure is not None]
        return max(steps, key=lambda step: step.figure is not None and step.figure.is_in_recap, default=None)

    @property
    def recordings(self) -> Mapping[str, Path]:
        """The paths of the recorded logs that learners can watch, by name."""
        return {path.stem: path for path in sorted(self.folder.glob("*.jsonl"))}

    @property
    def is_round(self) -> bool:
        """Whether the learner attacks a protocol and then repairs it."""
        return any(question.rewinds for question in self.questions)

    @property
    def goals(self) -> tuple[Goal, ...]:
        """The goals of all steps, in order."""
        return tuple(goal for step in self.steps for goal in step.goals)

    @property
    def questions(self) -> tuple[Question, ...]:
        """The questions of all steps, in order."""
        return tuple(step.question for step in self.steps if step.question is not None)

    @property
    def repairs(self) -> dict[str, Repair]:
        """The questions that are tested by an attack, by their IDs."""
        return {question.id: question for question in self.questions if isinstance(question, Repair)}

    def question(self, question: str) -> Question:
        """Return the question with the given ID. Raises KeyError if there is none."""
        for candidate in self.questions:
            if candidate.id == question:
                return candidate
        raise KeyError(question)


@dataclass(slots=True, frozen=True)
class TranslationReport:
    """The status of a translated file: its missing and stale texts, or the error that makes it unusable."""

    language: str
    file: str
    missing: tuple[str, ...] = ()
    stale: tuple[str, ...] = ()
    problem: str = ""


@dataclass(slots=True, frozen=True)
class Onward:
    """The scenario with which the next lesson begins."""

    lesson: str
    scenario: str
    title: str


@dataclass(slots=True, frozen=True)
class Lesson:
    """A sequence of related scenarios. `number` is the prefix of its folder name.

    `rubric` has the grading settings (see `app.learning.judging.rubric`). `languages` lists the available languages,
    `translations` maps each tag other than English to the translated lesson, and `reports` lists their problems.
    `onward` links to the next lesson. `files` are the sources that the lesson was parsed from. `recap` is the
    HTML that learners read after the last scenario. `language` and `english` are as in a scenario.
    """

    id: str
    number: int
    title: str
    summary: str
    outcomes: tuple[int, ...]
    prerequisites: tuple[str, ...]
    teaches: tuple[str, ...]
    leaves_out: tuple[str, ...]
    works: Mapping[str, str]
    html: str
    notes: str
    scenarios: tuple[Scenario, ...]
    folder: Path
    rubric: Mapping[str, Any] = field(default_factory=dict)
    languages: tuple[str, ...] = ("en",)
    translations: Mapping[str, Lesson] = field(default_factory=dict)
    reports: tuple[TranslationReport, ...] = ()
    onward: Onward | None = None
    revision: Revision = field(default_factory=Revision)
    files: Mapping[str, str] = field(default_factory=dict, repr=False)
    recap: str = ""
    language: str = "en"
    english: tuple[str, ...] = ()

    @property
    def minutes(self) -> int:
        """The estimated duration of all scenarios."""
        return sum(scenario.minutes for scenario in self.scenarios)

    @property
    def core(self) -> tuple[Scenario, ...]:
        """The scenarios on the core path."""
        return tuple(scenario for scenario in self.scenarios if scenario.is_core)

    @property
    def rounds(self) -> tuple[tuple[Scenario, Repair], ...]:
        """The repairs with their scenarios. Each is a line on the learner's sheet of rules."""
        return tuple((each, repair) for each in self.scenarios for repair in each.repairs.values())

    @property
    def is_in_rounds(self) -> bool:
        """Whether the lesson stands beside the core path, and each of its scenarios is one round."""
        return not self.core and tuple(scenario for scenario, _ in self.rounds) == self.scenarios

    def after(self, scenario: Scenario) -> Scenario | None:
        """Return the next scenario of this lesson that is on the core path, or None if there is none.

        A lesson without a core path is taken in full.
        """
        return next((each for each in self.core or self.scenarios if each.number > scenario.number), None)

    def scenario(self, scenario: str) -> Scenario:
        """Return the scenario with the given ID. Raises KeyError, listing the valid IDs."""
        for candidate in self.scenarios:
            if candidate.id == scenario:
                return candidate
        legal = ", ".join(candidate.id for candidate in self.scenarios)
        raise KeyError(f"lesson {self.id} has no scenario {scenario!r}; its scenarios are {legal}")


@dataclass(slots=True, frozen=True)
class BrokenLesson:
    """A lesson that failed to load. `reasons` are error messages with file, line and column."""

    id: str
    number: int
    title: str
    reasons: tuple[str, ...]
    folder: Path


@dataclass(slots=True, frozen=True)
class Catalogue:
    """All lessons of a folder, by number. A broken lesson does not affect the others."""

    lessons: tuple[Lesson | BrokenLesson, ...]

    @property
    def working(self) -> tuple[Lesson, ...]:
        """The lessons that loaded successfully."""
        return tuple(lesson for lesson in self.lessons if isinstance(lesson, Lesson))

    @property
    def broken(self) -> tuple[BrokenLesson, ...]:
        """The lessons that failed to load."""
        return tuple(lesson for lesson in self.lessons if isinstance(lesson, BrokenLesson))

    def spoken(self, language: str) -> Catalogue:
        """Return the catalogue in the given language, falling back to English."""
        return Catalogue(tuple(_in_language(lesson, language) for lesson in self.lessons))

    def lesson(self, lesson: str) -> Lesson:
        """Return the lesson with the given ID. Raises KeyError if it is unknown or broken."""
        for candidate in self.lessons:
            if candidate.id == lesson:
                if isinstance(candidate, BrokenLesson):
                    raise KeyError(f"lesson {lesson} cannot be opened: {candidate.reasons[0]}")
                return candidate
        legal = ", ".join(candidate.id for candidate in self.working) or "none"
        raise KeyError(f"there is no lesson {lesson!r}; lessons are {legal}")


def _in_language(lesson: Lesson | BrokenLesson, language: str) -> Lesson | BrokenLesson:
    return lesson.translations.get(language, lesson) if isinstance(lesson, Lesson) else lesson
