"""A simulated press of every button of a draft, which records when conditions come true."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache

from app.common.wire.material import Draft
from app.learning.lesson_tools.trial import IDLE_US
from app.learning.lessons.conditions import predicate
from app.learning.lessons.questions.prediction import OTHERWISE
from app.teaching.drafts.texts import DraftLabels, DraftProblems
from raft_core.ids import server_name
from raft_core.script import ScriptError, View, format_scenario, parse_directive
from raft_core.script.parse import parse_for_lesson
from raft_core.session import Session
from raft_core.sim.intervention import ChangeMembership, Intervention, InvokeClient, Refusal
from raft_core.sim.scenario import DEFAULT_LESSON_EDITION
from raft_core.sim.timeline import Branch
from raft_core.sim.world import World
from raft_core.units import format_duration, quoted

Press = tuple[str, int]
"""A button's script, and the time that runs after it in microseconds."""


@dataclass(slots=True)
class PlayedStep:
    """The result of pressing a step's buttons.

    `lines` has the directives of each button, and `failures` the problems by button. `met` has the position and time at
    which each condition first held, and `by_waiting` the conditions that hold without any button. `acted` is the
    position and time of the last intervention, and `last_event_us` the time of the last event. `position` is that of
    the step's end, and `targets` has a predicate that describes each server and entry there. `has_timed_out` is true if
    a random timer started an election, and `ends_in_a_tie` if the last two events have the same time.
    """

    lines: list[list[str]] = field(default_factory=list)
    failures: dict[int, str] = field(default_factory=dict)
    met: dict[str, tuple[int, int]] = field(default_factory=dict)
    by_waiting: set[str] = field(default_factory=set)
    at_start: set[str] = field(default_factory=set)
    at_end: set[str] = field(default_factory=set)
    acted: tuple[int, int] | None = None
    last_event_us: int | None = None
    position: int = 0
    targets: dict[str, str] = field(default_factory=dict)
    has_timed_out: bool = False
    ends_in_a_tie: bool = False


@dataclass(slots=True, frozen=True)
class DraftRun:
    """A draft's run. `conditions` are those that the form offers, with their wording."""

    setup: str
    servers: Sequence[str]
    writes: Mapping[str, InvokeClient]
    conditions: Mapping[str, str]
    steps: Sequence[PlayedStep]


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
    presses = tuple(tuple((each.script, each.wait_ms * 1_000) for each in step.buttons) for step in draft.steps)
    typed = {goal.condition for step in draft.steps for goal in step.goals}
    typed |= {option.condition for step in draft.steps if step.question for option in step.question.options}
    return _play(draft.setup, presses, frozenset(typed - {OTHERWISE}))


def solution_of(draft: Draft, played: DraftRun) -> str:
    """Return the script that does what the buttons do."""
    lines: list[str] = []
    for step, done in zip(draft.steps, played.steps, strict=True):
        for button, directives in zip(step.buttons, done.lines, strict=True):
            lines += [*directives, *([f"run {format_duration(button.wait_ms * 1_000)}"] if button.wait_ms else [])]
    return "".join(f"{line}\n" for line in lines)


@lru_cache(maxsize=16)
def _play(setup: str, presses: tuple[tuple[Press, ...], ...], typed: frozenset[str]) -> DraftRun:
    """Simulate the run. It is cached, because most edits change only texts."""
    scenario = parse_for_lesson(setup, "setup.raft").scenario
    actions = [action for step in presses for script, _ in step for action in _valid_actions(script)]
    added = [server for action in actions if isinstance(action, ChangeMembership) for server in action.change.servers]
    servers = [server_name(server) for server in sorted({*scenario.servers, *scenario.learners, *added})]
    writes = {
        f"committed.{action.key} = {quoted(action.value)}": action
        for action in actions
        if isinstance(action, InvokeClient) and action.op == "put" and action.value is not None
    }
    writes = {text: write for text, write in writes.items() if not condition_problem(text, servers)}
    offered = _offered_conditions(servers, writes)
    conditions = {*offered, *(text for text in typed if not condition_problem(text, servers))}
    session = Session(scenario)
    steps = [_play_step(session, step, conditions) for step in presses]
    return DraftRun(format_scenario(scenario, DEFAULT_LESSON_EDITION), servers, writes, offered, steps)


def _valid_actions(script: str) -> list[Intervention]:
    try:
        return parse_button(script)
    except ValueError:
        return []


def _offered_conditions(servers: Sequence[str], writes: Mapping[str, InvokeClient]) -> dict[str, str]:
    of_server = {
        "leader = {}": DraftLabels.leads,
        "not {}.up": DraftLabels.is_down,
        "{}.up": DraftLabels.is_up,
        "{}.role = candidate": DraftLabels.is_candidate,
        "{}.role = follower": DraftLabels.is_follower,
    }
    return {
        **{text: DraftLabels.committed(key=write.key, value=write.value or "") for text, write in writes.items()},
        "leader != none": DraftLabels.some_leader(),
        "leader = none": DraftLabels.no_leader(),
        "leaders = 2": DraftLabels.two_leaders(),
        "converged": DraftLabels.converged(),
        "safety_violations > 0": DraftLabels.violated(),
        **{form.format(server): title(server) for form, title in of_server.items() for server in servers},
    }


def _play_step(session: Session, presses: Sequence[Press], conditions: set[str]) -> PlayedStep:
    branch = session.main
    start, played = branch.last_position, PlayedStep(at_start=_holding(session, branch, conditions))
    awaited = conditions - played.at_start

    def observe(time_us: int) -> None:
        played.ends_in_a_tie, played.last_event_us = played.last_event_us == time_us, time_us
        for text in _holding(session, branch, awaited):
            played.met[text] = branch.last_position, time_us
            awaited.remove(text)

    for number, (script, wait_us) in enumerate(presses):
        played.lines.append([])
        try:
            actions = parse_button(script)
        except ValueError as error:
            played.failures[number], actions = error.args[0], []
        for action in actions:
            done = session.intervene(branch, action)
            if isinstance(done, Refusal):
                played.failures[number] = DraftProblems.refused(done.says)
                continue
            played.lines[number].append(action.directive)
            played.acted = done.position, done.time_us
            observe(done.time_us)
        until_us, elections = branch.now_us + wait_us, session.checks(branch).elections
        while (step := session.advance(branch, until_us)) is not None:
            observe(step.time_us)
        played.has_timed_out |= session.checks(branch).elections > elections
    played.position, played.targets = branch.last_position, dict(describe_targets(session.world(branch)))
    played.at_end = _holding(session, branch, conditions)
    played.by_waiting = played.at_start | _met_by_waiting(session, start, set(played.met))
    return played


def describe_targets(world: World) -> Iterator[tuple[str, str]]:
    """Yield each server and entry, with a predicate that is true in runs in which it looks the same."""
    for server in world.members():
        name, node = server_name(server.id), server.node
        running = f"{name}.up and {name}.role = {node.role_name} and {name}.term = {node.current_term}"
        yield name, running if server.up else f"not {name}.up"
        log = f"{name}.last_index = {node.log.last_index} and {name}.last_term = {node.log.last_term}"
        for index in range(node.snapshot.index + 1, node.log.last_index + 1):
            yield f"{name}:{index}", f"{log} and {name}.commit {'>=' if node.commit_index >= index else '<'} {index}"


def _met_by_waiting(session: Session, position: int, conditions: set[str]) -> set[str]:
    idle, awaited = session.fork(session.main, position), set(conditions)
    until_us = idle.now_us + IDLE_US
    while awaited and session.advance(idle, until_us) is not None:
        awaited -= _holding(session, idle, awaited)
    return conditions - awaited


def _holding(session: Session, branch: Branch, conditions: Iterable[str]) -> set[str]:
    view = View(session.world(branch), session.checks(branch))
    return {text for text in conditions if predicate(text, {}).holds(view)}
