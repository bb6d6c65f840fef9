"""A simulated press of every button of a draft, which records when conditions come true."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache

from app.common.wire.material import Draft
from app.learning.lessons.conditions import predicate
from app.learning.lessons.fixed_run import FixedAction, action_of
from app.learning.lessons.questions.prediction import OTHERWISE
from app.teaching.drafts.texts import DraftProblems
from raft_core.ids import server_name
from raft_core.role import NEVER
from raft_core.script import RunFor, ScriptError, Settle, StepOn, View, format_scenario, parse_directive
from raft_core.script.directive import Action
from raft_core.script.parse import parse_for_lesson
from raft_core.script.predicate.wording import list_conditions, list_writes
from raft_core.session import Session
from raft_core.sim.intervention import ChangeMembership, Intervention, InvokeClient
from raft_core.sim.scenario import DEFAULT_LESSON_EDITION
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch
from raft_core.sim.world import World

Press = tuple[str, str, int]
"""A button's run, its script, and the time that runs after it in microseconds."""


@dataclass(slots=True)
class PlayedStep:
    """The result of pressing a step's buttons.

    `lines` has the directives of each button, `ends` the position after it, and `failures` the problems by button.
    `met` has the position at which each condition first held. The step lasts `duration_us`, from the position `start`
    to `position`, where a note can point at the `targets`. `has_timed_out` is true if a random timer started an
    election.
    """

    start: int
    at_start: set[str]
    lines: list[list[str]] = field(default_factory=list)
    ends: list[int] = field(default_factory=list)
    failures: dict[int, str] = field(default_factory=dict)
    met: dict[str, int] = field(default_factory=dict)
    at_end: set[str] = field(default_factory=set)
    position: int = 0
    duration_us: int = 0
    targets: list[str] = field(default_factory=list)
    has_timed_out: bool = False


@dataclass(slots=True, frozen=True)
class DraftRun:
    """A draft's run. `conditions` are those that the form offers, with their wording."""

    setup: str
    servers: Sequence[str]
    writes: Mapping[str, InvokeClient]
    conditions: Mapping[str, str]
    steps: Sequence[PlayedStep]
    actions: Sequence[FixedAction]


def parse_button(script: str) -> list[Intervention]:
    """Parse a button's script. Raises ValueError with a translatable message."""
    try:
        actions = [parse_directive(line) for line in " ".join(script.split()).split(";") if line.strip()]
    except ScriptError as error:
        raise ValueError(error.message) from None
    interventions = [action for action in actions if isinstance(action, Intervention)]
    if len(interventions) < len(actions) or "{" in script or "}" in script:
        raise ValueError(DraftProblems.bad_script())
    return interventions


def condition_problem(condition: str, servers: Sequence[str]) -> str:
    """Return why a predicate cannot be used, or "" if it can."""
    if not condition.strip():
        return DraftProblems.no_condition()
    if set(condition) & set(";{}") or not condition.isprintable():
        return DraftProblems.bad_condition()
    try:
        names = predicate(condition, {}).names
    except ScriptError as error:
        return error.message
    unknown = [server for name in names for server in name.servers if server not in servers]
    return DraftProblems.unknown_server(unknown[0]) if unknown else ""


def play(draft: Draft) -> DraftRun:
    """Press a draft's buttons in order. Raises ScriptError if its set-up is invalid."""
    presses = tuple(
        tuple((each.run, each.script, each.wait_ms * 1_000) for each in step.buttons) for step in draft.steps
    )
    typed = {goal.condition for step in draft.steps for goal in step.goals}
    typed |= {option.condition for step in draft.steps if step.question for option in step.question.options}
    return _play(draft.setup, presses, frozenset(typed - {OTHERWISE}))


def solution_of(played: DraftRun) -> str:
    """Return the script that does what the buttons do."""
    return "".join(f"{line}\n" for step in played.steps for lines in step.lines for line in lines)


@lru_cache(maxsize=16)
def _play(setup: str, presses: tuple[tuple[Press, ...], ...], typed: frozenset[str]) -> DraftRun:
    """Simulate the run. It is cached, because most edits change only texts."""
    scenario = parse_for_lesson(setup, "setup.raft").scenario
    actions = [action for step in presses for run, script, _ in step for action in _valid_actions(run, script)]
    added = [server for action in actions if isinstance(action, ChangeMembership) for server in action.change.servers]
    servers = [server_name(server) for server in sorted({*scenario.servers, *scenario.learners, *added})]
    writes = {text: write for text, write in list_writes(actions).items() if not condition_problem(text, servers)}
    offered = list_conditions(servers, writes)
    conditions = {*offered, *(text for text in typed if not condition_problem(text, servers))}
    session = Session(scenario)
    steps = [_play_step(session, step, conditions) for step in presses]
    done = list(filter(None, map(action_of, session.timeline.steps(session.main))))
    return DraftRun(format_scenario(scenario, DEFAULT_LESSON_EDITION), servers, writes, offered, steps, done)


def _parse_press(run: str, script: str) -> list[Action]:
    """Parse what a button does before its wait. Raises ValueError with a translatable message."""
    try:
        actions = [parse_directive(line) for line in run.split("\n") if line.strip()]
    except ScriptError as error:
        raise ValueError(error.message) from None
    if not all(isinstance(action, Intervention | RunFor | StepOn | Settle) for action in actions):
        raise ValueError(DraftProblems.bad_script())
    return [*actions, *parse_button(script)]


def _valid_actions(run: str, script: str) -> list[Action]:
    try:
        return _parse_press(run, script)
    except ValueError:
        return []


def _play_step(session: Session, presses: Sequence[Press], conditions: set[str]) -> PlayedStep:
    branch = session.main
    start_us, played = branch.now_us, PlayedStep(branch.last_position, _holding(session, branch, conditions))
    awaited = conditions - played.at_start
    for number, (run, script, wait_us) in enumerate(presses):
        played.lines.append([])
        try:
            actions = _parse_press(run, script)
        except ValueError as error:
            played.failures[number], actions = error.args[0], []
        for action in [*actions, *([RunFor(wait_us)] if wait_us else [])]:
            if isinstance(action, Intervention) and (refusal := action.refusal(session.world(branch))):
                played.failures[number] = DraftProblems.refused(refusal.says)
                continue
            played.lines[number].append(action.directive)
            elections = session.checks(branch).elections
            for step in _take(session, action):
                played.met |= dict.fromkeys(_holding(session, branch, awaited), step.position)
                awaited -= played.met.keys()
            if not isinstance(action, Intervention):
                played.has_timed_out |= session.checks(branch).elections > elections
        played.ends.append(branch.last_position)
    played.position, played.duration_us = branch.last_position, branch.now_us - start_us
    played.targets = list(_list_targets(session.world(branch)))
    played.at_end = _holding(session, branch, conditions)
    return played


def _take(session: Session, action: Action) -> Iterator[Step]:
    """Run a directive on the main branch, and yield its steps."""
    branch = session.main
    match action:
        case Intervention():
            if isinstance(done := session.intervene(branch, action), Step):
                yield done
        case Settle(count=count):
            yield from session.settle(branch, count)
        case RunFor(duration_us=duration_us):
            until_us = branch.now_us + duration_us
            while (step := session.advance(branch, until_us)) is not None:
                yield step
        case StepOn(count=count):
            for _ in range(count):
                due_us = session.next_due_us(branch)
                if due_us == NEVER or (step := session.advance(branch, due_us)) is None:
                    return
                yield step


def _list_targets(world: World) -> Iterator[str]:
    """Yield each server and its entries."""
    for server in world.members():
        name, node = server_name(server.id), server.node
        yield name
        yield from (f"{name}:{index}" for index in range(node.snapshot.index + 1, node.log.last_index + 1))


def _holding(session: Session, branch: Branch, conditions: Iterable[str]) -> set[str]:
    view = View(session.world(branch), session.checks(branch))
    return {text for text in conditions if predicate(text, {}).holds(view)}
