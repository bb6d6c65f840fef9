"""Scenario parser. Defines which containers and fields are allowed where."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Final

from app.learning.lessons.acts import StepAction, check_act
from app.learning.lessons.blocks import Block, BlockField, Prose
from app.learning.lessons.conditions import Scope, remembered
from app.learning.lessons.containers import (
    allow_blocks,
    allow_fields,
    check_texts,
    html_of_all,
    is_yes,
    points_of,
    reject_duplicate_names,
    reject_prose,
    require_name,
    required,
    sources_of,
    text_of,
)
from app.learning.lessons.dashboard import DASHBOARD_FIELDS, parse_dashboard
from app.learning.lessons.error import LessonError, Place, shown
from app.learning.lessons.fixed_run import parse_run
from app.learning.lessons.front_matter import FrontMatter
from app.learning.lessons.model import (
    MODES,
    Claim,
    Goal,
    Guided,
    InTurns,
    Mode,
    OpenEnded,
    Playback,
    ProblemSpec,
    Scenario,
    Step,
    TimingExercise,
)
from app.learning.lessons.moves import parse_moves
from app.learning.lessons.parse_figure import parse_figure
from app.learning.lessons.parse_question import parse_question
from app.learning.lessons.questions.base import Question
from app.learning.lessons.questions.registry import KINDS
from app.learning.lessons.render import ACT, acts_in, html_of, plain
from app.learning.lessons.translation import Document
from app.learning.lessons.views import parse_layout
from raft_core.units import parse_duration

IN_SCENARIO: Final = ("step", "notes")
IN_STEP: Final = ("task", *KINDS, "goal", "hint", "solution", "reveal", "figure", "claim", "notes")

SCENARIO_KEYS: Final = (
    "id",
    "title",
    "summary",
    "minutes",
    "outcomes",
    "teaches",
    "names",
    "program",
    "challenge",
    "exercise",
    "path",
    "run",
)
STEP_FIELDS: Final = (
    "title",
    "source",
    "remember",
    "pace",
    "shows",
    "subjects",
    "begins",
    "gestures",
    "viewpoint",
    "moves",
    "turn",
    "detour",
    "timing",
    *DASHBOARD_FIELDS,
)
SLOWEST: Final = 0.1
FASTEST: Final = 20.0
_PACE: Final = re.compile(r"\d{1,2}(?:\.\d{1,2})?")
GOAL_FIELDS: Final = (*MODES, "after", "remember", "points", "optional", "missed", "late")
CLAIM_FIELDS: Final = ("says", "holds")


@dataclass(slots=True, frozen=True)
class ScenarioSource:
    """The input for parsing a scenario: its document, scripts and server names, and a reader of its other files."""

    folder: Path
    number: int
    document: Document
    setup: str
    solution: str
    members: tuple[str, ...]
    read: Callable[[str], str]


def parse_scenario(source: ScenarioSource) -> Scenario:
    """Parse a scenario. Raises ScriptError or its subclass LessonError, with the position in the file."""
    front, whole = source.document.front, source.document.whole
    front.allow(*SCENARIO_KEYS)
    reject_prose(whole, "a step; an introduction belongs into lesson.md")
    allow_blocks(whole, IN_SCENARIO, "the scenario")
    steps = [block for block in whole.blocks if block.kind == "step"]
    if not steps:
        raise LessonError(Place(front.file, front.first_line, 1), "no step", "::: step and its name")
    reject_duplicate_names(steps)
    reject_duplicate_names(inner for step in steps for inner in step.blocks if inner.kind in ("goal", *KINDS))
    check_texts(whole)
    run = parse_run(front)
    scope = Scope(source.members, is_fixed=run is not None)
    names = [step.name for step in steps]
    parsed = tuple(_step(step, names[:at], scope, source) for at, step in enumerate(steps))
    _check_repairs(steps, parsed)
    _check_detours(steps, parsed)
    return Scenario(
        front.name("id"),
        source.number,
        front.text("title"),
        front.text("summary"),
        front.minutes("minutes"),
        front.outcomes("outcomes"),
        front.texts("teaches"),
        front.server_names("names"),
        parsed,
        html_of_all(whole, "notes"),
        source.setup,
        source.solution,
        source.folder,
        front.text("program") if "program" in front.values else "",
        challenge=_challenge(front, "challenge"),
        exercise=_challenge(front, "exercise"),
        is_core=front.choice("path", ("core", "deeper")) == "core",
        run=run,
    )


def _check_repairs(blocks: Sequence[Block], steps: Sequence[Step]) -> None:
    """Check that each repair follows an attack, whose goals cannot be graded because the repair leaves its branch."""
    for block, step in zip(blocks, steps, strict=True):
        if step.question is None or not step.question.rewinds:
            continue
        attack = steps[max(0, step.question.first_step) : step.question.step]
        if not attack or not all(each.moves and each.solution and each.goals and not each.question for each in attack):
            legal = "a step before it with moves, a goal and a solution, and without a question"
            raise LessonError(block.place, "a repair without an attack", legal)
        if graded := [goal.id for each in attack for goal in each.goals if goal.points]:
            raise LessonError(block.place, f"a repair after the graded goal {graded[0]}", "points: 0 for that goal")


def _check_detours(blocks: Sequence[Block], steps: Sequence[Step]) -> None:
    """Check that each detour earns no points, and that the next step leaves its branch."""
    for block, step, following in zip(blocks, steps, (*steps[1:], None), strict=True):
        if not step.is_detour:
            continue
        if step.goals or (step.question is not None and step.question.points) or step.figure is None:
            raise LessonError(block.place, "this detour", "a figure, no goals, and points: 0 for its question")
        if following is None or not following.acts or not following.acts[0].rewinds:
            raise LessonError(block.place, "a detour that never ends", "a next step whose first action is rewind")


def _challenge(front: FrontMatter, key: str) -> ProblemSpec | None:
    """Parse a problem. `lessons check` looks it up, so that a stored revision loads even if its type is gone."""
    if key not in front.values:
        return None
    values = front.mapping(key)
    name, level, topic = values.get("type"), values.get("level", 1), values.get("topic", "")
    is_typed = isinstance(name, str) and type(level) is int and isinstance(topic, str)
    if not is_typed or values.keys() - {"type", "level", "topic"}:
        legal = "a type with an optional level and topic, such as {type: puzzle, level: 1, topic: two-leaders}"
        raise LessonError(front.places[key], shown(str(values)), legal, key)
    return ProblemSpec(str(name), level, topic)


def _step(block: Block, earlier: Sequence[str], outer: Scope, source: ScenarioSource) -> Step:
    at = len(earlier)
    require_name(block)
    allow_fields(block, STEP_FIELDS)
    allow_blocks(block, IN_STEP, "a step")
    check_texts(block)
    remember = remembered(block.fields.get("remember"))
    scope = outer.inside(remember)
    goals = [_goal(inner, at, scope) for inner in block.blocks if inner.kind == "goal"]
    _check_order(block, goals)
    questions = [inner for inner in block.blocks if inner.kind in KINDS]
    if len(questions) > 1:
        raise LessonError(questions[1].place, f"a second {questions[1].kind}", "one question a step")
    if not any(isinstance(part, Prose) or part.kind == "task" for part in block.parts):
        raise LessonError(block.place, "a step without text", "a few sentences for the learner")
    question = parse_question(questions[0], at, scope) if questions else None
    acts = _acts(block, scope)
    figure = parse_figure(block, acts, question, scope)
    return Step(
        block.name,
        required(block, "title").value,
        "\n".join(filter(None, map(_narrative_html, block.parts))),
        "\n".join(filter(None, map(_narrative_text, block.parts))),
        sources_of(block),
        tuple(goals),
        question,
        tuple(html_of(inner.prose) for inner in block.blocks if inner.kind == "hint"),
        html_of_all(block, "reveal"),
        html_of_all(block, "notes"),
        remember,
        acts,
        task=_task(block, scope),
        playback=Playback(_pace(block), _duration(block, "begins")),
        layout=replace(parse_layout(block), dashboard=parse_dashboard(block, figure, earlier, scope, source.read)),
        claims=tuple(_claim(inner, scope, question) for inner in block.blocks if inner.kind == "claim"),
        figure=figure,
        is_detour=is_yes(block, "detour"),
        timing=_timing(block, acts),
    )


def _task(block: Block, scope: Scope) -> Guided | OpenEnded | InTurns:
    solution, moves, turn_us = _solution(block, scope), parse_moves(block.fields.get("moves")), _duration(block, "turn")
    if moves or turn_us is not None:
        return InTurns(moves, turn_us, solution)
    return OpenEnded(solution) if solution else Guided()


def _timing(block: Block, acts: Sequence[StepAction]) -> TimingExercise | None:
    """Parse `timing: ACTION for REQUEST`. Both parts must be the start of a line in one of the step's actions."""
    if (field := block.fields.get("timing")) is None:
        return None
    action, _, subject = (" ".join(part.split()) for part in field.value.partition(" for "))
    lines = [line for each in acts for line in each.lines]
    for start in (action, *([subject] if subject else [])):
        if not start or not any(line.startswith(start) for line in lines):
            raise LessonError(field.place, repr(start), "the start of a line in one of this step's actions")
    return TimingExercise(action, subject)


def _solution(block: Block, scope: Scope) -> str:
    """Return the HTML of a step's solution, or "" if the step does not leave the way to the learner."""
    found = [inner for inner in block.blocks if inner.kind == "solution"]
    if not found:
        return ""
    own = tuple(_acts_of(found[0], scope))
    if not own or own != _acts(block, scope):
        raise LessonError(found[-1].place, "this solution", "one solution a step, with all of the step's actions")
    return f'<div class="task">{html_of(found[0].prose)}</div>'


def _claim(block: Block, scope: Scope, question: Question | None) -> Claim:
    allow_fields(block, CLAIM_FIELDS)
    allow_blocks(block, (), "a claim")
    if block.prose:
        raise LessonError(block.place, "a claim with text", "only says: and holds:")
    if question is not None:
        scope = scope.inside((*question.remember, *question.outcome))
    return Claim(" ".join(plain(required(block, "says").value).split()), scope.predicate(required(block, "holds")))


def _acts(block: Block, scope: Scope) -> tuple[StepAction, ...]:
    """Return the actions in a step's narrative, task and solution. Those in hints are only validated."""
    for inner in block.blocks:
        if inner.kind == "hint":
            list(_acts_of(inner, scope))
    read = [part for part in block.parts if isinstance(part, Prose) or part.kind in ("task", "solution")]
    return tuple(act for part in read for act in _acts_of(part, scope))


def _acts_of(part: Prose | Block, scope: Scope) -> Iterable[StepAction]:
    if isinstance(part, Block):
        for prose in part.parts:
            if isinstance(prose, Prose):
                yield from _acts_of(prose, scope)
        return
    for found in ACT.finditer(part.text):
        if " ".join(found["does"].split()) in acts_in(part.text):
            before = part.text[: found.start("does")]
            column = len(before) - (before.rfind("\n") + 1) + 1
            yield check_act(found["does"], Place(part.place.file, part.place.line + before.count("\n"), column), scope)


def _pace(block: Block) -> float:
    """Return a step's playback speed, in simulated seconds per real second."""
    field = block.fields.get("pace")
    if field is None:
        return 1.0
    if not _PACE.fullmatch(field.value) or not SLOWEST <= float(field.value) <= FASTEST:
        raise LessonError(field.place, shown(field.value), f"a number from {SLOWEST} to {FASTEST:g}, such as 0.5")
    return float(field.value)


def _duration(block: Block, key: str) -> int | None:
    field = block.fields.get(key)
    if field is None:
        return None
    try:
        return parse_duration(field.value)
    except ValueError:
        raise LessonError(field.place, shown(field.value), "2s") from None


def _narrative_html(part: Prose | Block) -> str:
    """Render narrative or a task as HTML. Return "" for other containers."""
    if isinstance(part, Prose):
        return html_of(part.text)
    return f'<div class="task">{html_of(part.prose)}</div>' if part.kind == "task" else ""


def _narrative_text(part: Prose | Block) -> str:
    if isinstance(part, Prose):
        return plain(part.text)
    return plain(part.prose) if part.kind == "task" else ""


def _goal(block: Block, at: int, outer: Scope) -> Goal:
    require_name(block)
    allow_fields(block, GOAL_FIELDS)
    allow_blocks(block, (), "a goal")
    remember = remembered(block.fields.get("remember"))
    given = [mode for mode in MODES if mode in block.fields]
    if len(given) != 1:
        found = " and ".join(given) or "a goal without a predicate"
        raise LessonError(block.place, found, f"one of {', '.join(f'{mode}: PREDICATE' for mode in MODES)}")
    return Goal(
        block.name,
        plain(text_of(block)),
        given[0],
        tuple(_parts(block.fields[given[0]], given[0], outer.inside(remember))),
        points_of(block),
        not is_yes(block, "optional"),
        at,
        block.fields["after"].value if "after" in block.fields else None,
        remember,
        outer.inside(remember).predicate(required(block, "missed")) if "missed" in block.fields else "",
        required(block, "late").value if block.fields.keys() & {"missed", "late"} else "",
    )


def _parts(field: BlockField, mode: Mode, scope: Scope) -> Iterable[str]:
    """Yield a goal's semicolon-separated predicates. The learner sees how many of them hold."""
    texts = field.value.split(";")
    if len(texts) > 1 and mode != "eventually":
        raise LessonError(field.place, "';'", f"a single predicate: {mode} holds or it does not")
    column = field.place.column
    for text in texts:
        lead = len(text) - len(text.lstrip())
        place = Place(field.place.file, field.place.line, column + lead)
        yield scope.predicate(BlockField(text.strip(), place))
        column += len(text) + 1


def _check_order(block: Block, goals: list[Goal]) -> None:
    """Check that each `after` names an earlier goal, and that a step with goals has a required `eventually` goal."""
    earlier: list[str] = []
    for goal, inner in zip(goals, (b for b in block.blocks if b.kind == "goal"), strict=True):
        if goal.after is not None and goal.after not in earlier:
            legal = f"a goal above it in the step: {', '.join(earlier)}" if earlier else "no after: no goal is above it"
            raise LessonError(inner.fields["after"].place, shown(goal.after), legal)
        if goal.mode == "eventually":
            earlier.append(goal.id)
    if goals and not any(goal.mode == "eventually" and goal.required for goal in goals):
        raise LessonError(block.place, "only goals that hold from the start", "at least one required eventually: goal")
