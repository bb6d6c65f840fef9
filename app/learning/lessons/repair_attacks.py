"""Chooses the attack that tests an answer to a repair, and finds the decision at which a form's rule goes wrong."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise, product
from typing import Final, NamedTuple

from app.learning.lessons.attacks import PAUSE_US, Attack, AttackStep, adapted, play, turns_of
from app.learning.lessons.conditions import predicate
from app.learning.lessons.model import Scenario
from app.learning.lessons.questions.form import LAST_READER, RuleForm
from app.learning.lessons.questions.form_parts import StoredAttack
from app.learning.lessons.questions.options import Option
from app.learning.lessons.questions.repair import Repair
from app.learning.lessons.questions.repair_answer import RepairAnswer
from raft_core.check import Checks
from raft_core.edition import first_world
from raft_core.role import LEADER
from raft_core.script import RunFor, View, parse_directive
from raft_core.script.parse import parse_for_lesson
from raft_core.script.predicate.outlook import is_idle
from raft_core.sim.intervention import InvokeClient
from raft_core.sim.step import Step
from raft_core.sim.world import World
from raft_core.units import format_duration, format_range

MAX_ELECTIONS: Final = 2
"""The number of elections that a server may need: one to learn the current term, and one to win the next."""


class AttackComparison(NamedTuple):
    """The turns of an attack under the rule that it has beaten, if any, and under a new one."""

    old: list[list[AttackStep]]
    new: list[list[AttackStep]]


def lines_under(option: Option, attack: Attack, world: World) -> Attack:
    """Return the lines that install a rule and then attack it."""
    return (*option.do, *adapted(attack, option, world))


def attack_on(repair: Repair, answer: RepairAnswer, own: Attack, world: World) -> tuple[RepairAnswer, Attack]:
    """Return the test that an answer gets from `world` on, and its lines. `own` is the learner's attack."""
    option = repair.option(answer.rule)
    if answer.phase != "attack":
        return answer, lines_under(option, own if answer.phase == "replay" else (), world)
    if not isinstance(repair, RuleForm):
        return answer, (*option.do, *option.then)
    stored = repair.attacks_on(answer.beaten or answer.rule)
    attack = stored[0].lines if stored else own
    if not repair.is_accepted(answer.rule):
        return answer, lines_under(option, attack, world)
    if (lines := with_last_read(option, attack, world)) or answer.beaten:
        return answer, lines or option.do
    # A learner's attack can leave the cluster in a state that the lab cannot undo, such as with running timers.
    return attack_on(repair, replace(answer, beaten=repair.victim_of(repair.attacks[0])), own, world)


def attack_script(scenario: Scenario, repair: Repair, rule: str) -> str | None:
    """Return a whole Raft script in which a wrong rule falls, or None if the scene depends on the run."""
    scene = [line for step in scenario.steps[: repair.first_step] for act in step.acts for line in act.lines]
    if any("{" in line for line in scene):
        return None
    world = first_world(parse_for_lesson(scenario.setup, scenario.id).scenario)
    _, attack = attack_on(repair, RepairAnswer(rule, "attack"), (), world)
    lines = [scenario.setup.rstrip()]
    for line, following in pairwise([*scene, *attack, ""]):
        is_timed = line.startswith("run ") or following.startswith("run ")
        lines += [line] if is_timed else [line, "run until idle", f"run {format_duration(PAUSE_US)}"]
    return "\n".join(lines) + "\n"


def is_own_attack(repair: Repair, answer: RepairAnswer) -> bool:
    """Return whether an answer is tested with the moves by which the learner broke the old rule."""
    if isinstance(repair, RuleForm):
        return answer.phase == "attack" and not answer.beaten and repair.is_accepted(answer.rule)
    return answer.phase == "replay"


def compare(
    repair: Repair, answer: RepairAnswer, own: Attack, world: World, played: Sequence[AttackStep]
) -> AttackComparison:
    """Pair the test of an answer, as it is `played`, with the run in which its attack has won."""
    option = repair.option(answer.rule)
    if isinstance(repair, RuleForm) and answer.beaten:
        attack, beaten = repair.attacks_on(answer.beaten)[0], repair.option(answer.beaten)
        old = play(world, lines_under(beaten, attack.lines, world))
        return AttackComparison(_decisive_turns(attack, beaten, old), _decisive_turns(attack, option, played))
    old = play(world, own)
    return AttackComparison(turns_of(old), turns_of(played)[len(option.do) :])


def _decisive_turns(attack: StoredAttack, option: Option, played: Sequence[AttackStep]) -> list[list[AttackStep]]:
    """Return the turns after those that install the rule and prepare the attack."""
    preparation = map(parse_directive, lines_under(option, attack.do, played[0].world))
    return turns_of(played)[sum(not isinstance(line, RunFor) for line in preparation) :]


def until_last_read(lines: Attack) -> Attack:
    """Return the moves up to and including the lab's last read, or () if there is none."""
    return next((lines[: at + 1] for at, line in enumerate(lines) if line.startswith(f"client {LAST_READER} get")), ())


def with_last_read(option: Option, attack: Attack, world: World) -> Attack | None:
    """Return the lines of an attack, followed by the fewest moves that get a read answered. Return None if none do."""
    lines = lines_under(option, attack, world)
    if isinstance(last := parse_directive(lines[-1]), InvokeClient) and last.op == "get":
        # An attack that ends with a read needs no second one, if that is answered.
        same = (*lines[:-1], replace(last, client=LAST_READER).directive)
        if _is_answered(world, same):
            return same
    after = play(world, lines, explains=False)[-1].world
    endings = _endings(after, _way_of_reading(lines))
    return next(((*lines, *ending) for ending in endings if _is_answered(after, ending)), None)


def _is_answered(world: World, lines: Attack) -> bool:
    end = play(world, lines, explains=False)[-1].world
    reader = end.clients.get(LAST_READER)
    return reader is not None and is_idle(end) and any(read.outcome == "ok" for read in reader.recent)


def _way_of_reading(lines: Attack) -> str:
    reads = [move.read for move in map(parse_directive, lines) if isinstance(move, InvokeClient) and move.op == "get"]
    return "index" if "index" in reads else "log"


def _endings(world: World, read: str) -> Iterator[Attack]:
    """Yield ways to read, first with the attack's faults in place, and then without them."""
    if not is_idle(world):
        return
    servers = sorted(world.members(), key=lambda server: -server.node.current_term)
    fsync = format_range(world.settings.fsync)
    recovery = [
        "heal",
        *(f"disk {server.node.name} fsync={fsync}" for server in servers if server.disk),
        *(f"restart {server.node.name}" for server in servers if not server.up),
        *(f"heartbeat {server.node.name}" for server in servers if server.up and server.node.role.kind == LEADER),
    ]
    for moves, elections, server in product(([], recovery), range(MAX_ELECTIONS + 1), servers):
        name = server.node.name
        yield (*moves, *[f"timeout {name}"] * elections, f"client {LAST_READER} get x read={read} to={name}")


def views_of(played: Sequence[AttackStep], checks: Checks) -> Iterator[View]:
    """Yield the run's view after each step, valid until the next. `checks` are those before the first."""
    checks = checks.copy()
    for each in played:
        if isinstance(each.result, Step):
            checks.fold(each.world, each.result)
            yield View(each.world, checks)


def find_decision(attack: StoredAttack, option: Option, played: Sequence[AttackStep], checks: Checks) -> int | None:
    """Return the position at which a rule makes the decision that an attack relies on, or None if it does not."""
    watched = {each.world.position for turn in _decisive_turns(attack, option, played) for each in turn}
    at = predicate(attack.at, {})
    views = (view for view in views_of(played, checks) if view.world.position in watched)
    return next((view.world.position for view in views if at.holds(view)), None)
