"""Graded lessons: the goals and questions of a lesson's scenarios, plus the rubric.

Autograders ship one as JSON, in the assignment format, so they do not need the lesson parser. A step is written
with every field that its scenario's fingerprint covers, so a field that can change a grade cannot be left out.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import asdict, dataclass, field, is_dataclass, replace
from decimal import Decimal
from functools import cache, lru_cache
from itertools import chain, combinations, islice
from pathlib import Path
from types import UnionType
from typing import Any, Final, get_args, get_origin, get_type_hints

from app.learning.judging.rubric import Rubric, read_rubric
from app.learning.lessons.fixed_run import FixedAction
from app.learning.lessons.model import Scenario, Step
from app.learning.lessons.questions.registry import KINDS
from app.learning.lessons.revision import NOT_JUDGED, Revision, scenario_fingerprint
from raft_core.script import format_scenario
from raft_core.script.parse import parse_for_lesson
from raft_core.sim.scenario import DEFAULT_LESSON_EDITION
from raft_core.sim.scenario import Scenario as Setup

FORMAT: Final = "orbital-raft-assignment"
VERSION: Final = 1
MAX_DETOUR_SETS: Final = 2**14
"""The number of sets of steps that are tried as a scenario's detours. It covers all sets of 14 steps without points."""

_KIND_NAMES: Final = {kind: name for name, kind in KINDS.items()}
_OMITTED: Final = NOT_JUDGED - {"title"}
_NO_TEXTS: Final = {"html": "", "text": "", "sources": (), "hints": (), "reveal": "", "notes": ""}
_field_types: Final = cache(get_type_hints)


@dataclass(slots=True, frozen=True)
class GradedLesson:
    """The graded scenarios of a lesson, in order, and their rubric.

    `others` are other revisions of the lesson whose traces are accepted too. The rubric applies to all of them.
    `problem_points` is the maximum for generated problems.
    """

    lesson: str
    title: str
    scenarios: tuple[Scenario, ...]
    rubric: Rubric = field(default_factory=Rubric)
    revision: Revision = field(default_factory=Revision)
    others: tuple[GradedLesson, ...] = ()
    problem_points: float = 0

    @property
    def revisions(self) -> tuple[GradedLesson, ...]:
        """This revision, followed by the others."""
        return (self, *self.others)

    def scenario(self, scenario: str) -> Scenario | None:
        """Return the graded scenario with the given ID, or None."""
        return next((candidate for candidate in self.scenarios if candidate.id == scenario), None)

    def possible(self, scenario: Scenario) -> float:
        """Return the maximum points for a scenario, before scaling."""
        return sum(points_by_part(scenario, self.rubric).values())

    @property
    def parts(self) -> dict[str, float]:
        """The maximum score for generated problems, goals, questions and participation."""
        found = {"problems": self.problem_points, "goals": 0.0, "questions": 0.0, "participation": 0.0}
        for scenario in self.scenarios:
            for part, points in points_by_part(scenario, self.rubric).items():
                found[part] += points
        return {part: points * self.scale for part, points in found.items()}

    @property
    def total(self) -> float:
        """The maximum points for all scenarios and generated problems, before scaling."""
        return sum(self.possible(scenario) for scenario in self.scenarios) + self.problem_points

    @property
    def scale(self) -> float:
        """The factor that scales lesson points to the rubric's total."""
        total = self.rubric.total
        return total / self.total if total is not None and self.total else 1.0

    @property
    def possible_score(self) -> float:
        """The maximum score, after scaling."""
        return self.total * self.scale

    def with_rubric(self, rubric: Rubric) -> GradedLesson:
        """Return a copy that uses a rubric. Raises RubricError if that names something that no revision has."""
        items: dict[str, dict[str, None]] = {}
        for revision in self.revisions:
            for scenario in revision.scenarios:
                items.setdefault(scenario.id, {}).update(dict.fromkeys(_ids(scenario)))
        rubric.check({scenario: tuple(ids) for scenario, ids in items.items()})
        return self._restricted(rubric)

    def with_scenarios(self, scenarios: Iterable[str]) -> GradedLesson:
        """Return a copy in which only the scenarios with the given IDs count."""
        return self._restricted(replace(self.rubric, scenarios=tuple(scenarios)))

    def with_unsigned(self, percent: float) -> GradedLesson:
        """Return a copy in which a trace that the server has not signed earns a percentage of its points."""
        return self._restricted(replace(self.rubric, unsigned=percent))

    def with_extension(self, due_s: int | None) -> GradedLesson:
        """Return a copy with a student's own due date, if that is later than the rubric's."""
        if self.rubric.due_s is None or due_s is None:
            return self
        return replace(self, rubric=replace(self.rubric, due_s=max(self.rubric.due_s, due_s)))

    def _restricted(self, rubric: Rubric) -> GradedLesson:
        kept = [scenario for scenario in self.scenarios if not rubric.scenarios or scenario.id in rubric.scenarios]
        others = tuple(other._restricted(rubric) for other in self.others)
        return replace(self, scenarios=tuple(kept), rubric=rubric, others=others)


@lru_cache(maxsize=256)
def setup_of(text: str) -> Setup:
    """Parse a setup script into the scenario's initial cluster."""
    return parse_for_lesson(text, "setup.raft").scenario


def _ids(scenario: Scenario) -> tuple[str, ...]:
    return (*(goal.id for goal in scenario.goals), *(question.id for question in scenario.questions))


# JSON serialization.


def points_by_part(scenario: Scenario, rubric: Rubric) -> dict[str, float]:
    """Return the maximum points for a scenario's goals, questions and participation, before scaling."""
    return {
        "goals": sum(rubric.goal_points(scenario.id, goal.id, goal.points) for goal in scenario.goals),
        "questions": sum(rubric.question_points(scenario.id, asked.id, asked.points) for asked in scenario.questions),
        "participation": rubric.participation,
    }


def write_assignment(assignment: GradedLesson) -> dict[str, Any]:
    """Serialize an assignment, omitting the texts that grading does not display."""
    return {
        "format": FORMAT,
        "version": VERSION,
        "lesson": assignment.lesson,
        "title": assignment.title,
        "scenarios": [
            {
                "id": scenario.id,
                "number": scenario.number,
                "title": scenario.title,
                "setup": scenario.setup,
                "fingerprint": scenario.fingerprint,
                "steps": [_step_document(step) for step in scenario.steps],
                **({} if scenario.run is None else {"run": [asdict(action) for action in scenario.run.values()]}),
            }
            for scenario in assignment.scenarios
        ],
        "rubric": assignment.rubric.document(),
        "revision": asdict(assignment.revision),
        "others": [write_assignment(other) for other in assignment.others],
    }


def read_assignment(document: Mapping[str, Any]) -> GradedLesson:
    """Deserialize an assignment. Raises ValueError for an unsupported format or version."""
    found = document.get("format"), document.get("version")
    if found != (FORMAT, VERSION):
        raise ValueError(f"this is {found[0]!r} version {found[1]!r}; this program reads {FORMAT!r} version {VERSION}")
    return GradedLesson(
        document["lesson"],
        document["title"],
        tuple(_scenario(each) for each in document["scenarios"]),
        read_rubric(document["rubric"]),
        _from_json(Revision, document.get("revision", {})),
        tuple(read_assignment(other) for other in document.get("others", ())),
    )


def _step_document(step: Step) -> dict[str, Any]:
    document = {key: value for key, value in asdict(step, dict_factory=_to_json).items() if key not in _OMITTED}
    if step.question is not None:
        document["question"]["kind"] = _KIND_NAMES[type(step.question)]
    return document


def _scenario(document: Mapping[str, Any]) -> Scenario:
    scenario = Scenario(
        document["id"],
        document["number"],
        document["title"],
        "",
        0,
        (),
        (),
        {},
        tuple(_step(step) for step in document["steps"]),
        "",
        document["setup"],
        "",
        Path(),
        fingerprint=document.get("fingerprint", ""),
        run={each["position"]: FixedAction(**each) for each in document["run"]} if "run" in document else None,
    )
    return scenario if all("is_detour" in step for step in document["steps"]) else _restore_detours(scenario)


def _step(document: Mapping[str, Any]) -> Step:
    step: Step = _from_json(Step, {**_NO_TEXTS, **document, "question": None})
    asked = dict(document["question"] or {})
    return replace(step, question=_from_json(KINDS[asked.pop("kind")], asked)) if asked else step


def _restore_detours(scenario: Scenario) -> Scenario:
    """Mark the detours, which version 0.7.0 did not write, by finding the set that gives the scenario's fingerprint.

    This needs no lesson files, so it also works for an instructor's own lessons.
    """
    if not scenario.fingerprint:
        return scenario
    setup = format_scenario(setup_of(scenario.setup), DEFAULT_LESSON_EDITION)
    ungraded = [step.id for step in scenario.steps[:-1] if not (step.goals or (step.question and step.question.points))]
    sets = chain.from_iterable(combinations(ungraded, size) for size in range(len(ungraded) + 1))
    for detours in islice(sets, MAX_DETOUR_SETS):
        steps = tuple(replace(step, is_detour=step.id in detours) for step in scenario.steps)
        if scenario_fingerprint(setup, steps) == scenario.fingerprint:
            return replace(scenario, steps=steps)
    return scenario


def _to_json(fields: list[tuple[str, object]]) -> dict[str, Any]:
    return {key: str(value) if isinstance(value, Decimal) else value for key, value in fields}


def _from_json(annotation: Any, value: Any) -> Any:  # noqa: ANN401 - the annotation gives the type
    """Convert a JSON value to a dataclass, a tuple of one type, a Decimal, or one of these that is optional."""
    if value is None:
        return None
    if get_origin(annotation) is UnionType:
        return _from_json(get_args(annotation)[0], value)
    if get_origin(annotation) is tuple:
        return tuple(_from_json(get_args(annotation)[0], item) for item in value)
    if isinstance(annotation, type) and is_dataclass(annotation):
        types = _field_types(annotation)
        return annotation(**{key: _from_json(types.get(key), item) for key, item in value.items()})
    return Decimal(value) if annotation is Decimal else value
