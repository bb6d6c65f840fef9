"""Chooses the attack that tests an answer to a repair, and finds the decision at which a form's rule goes wrong."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import product
from typing import Final, NamedTuple

from app.learning.lessons.attacks import Attack, Played, adapted, play, turns_of
from app.learning.lessons.conditions import predicate
from app.learning.lessons.questions.form import LAST_READER
from app.learning.lessons.questions.form_parts import StoredAttack
from app.learning.lessons.questions.options import Option
from app.learning.lessons.questions.repair import Repair, beaten_rule
from raft_core.check import Checks
from raft_core.role import LEADER
from raft_core.script import RunFor, View, parse_directive
from raft_core.script.predicate.outlook import is_idle
from raft_core.sim.intervention import InvokeClient
from raft_core.sim.step import Step
from raft_core.sim.world import World
from raft_core.units import format_range

MAX_ELECTIONS: Final = 2
"""The number of elections that a server may need: one to learn the current term, and one to win the next."""


class Comparison(NamedTuple):
    """The turns of an attack under the rule that it has beaten, if any, and under a new one.

    `decision` describes where the old rule went wrong, and `change` is what the new one says instead.
    """

    old: list[list[Played]]
    new: list[list[Played]]
    decision: str = ""
    change: str = ""


def lines_under(option: Option, attack: Attack, world: World) -> Attack:
    """Return the lines that install a rule and then attack it."""
    return (*option.do, *adapted(attack, option, world))


def attack_on(repair: Repair, choice: str, own: Attack, world: World) -> Attack:
    """Return the lines that test an answer from `world` on. `own` is the learner's attack on the broken rule."""
    option, phase = repair.option(choice), repair.phase(choice)
    if phase != "attack":
        return lines_under(option, own if phase == "replay" else (), world)
    if not repair.attacks:
        return (*option.do, *option.then)
    stored = repair.attacks_on(beaten_rule(choice) or choice)
    attack = stored[0].lines if stored else own
    if not repair.is_accepted(choice):
        return lines_under(option, attack, world)
    # A learner's attack can leave the cluster in a state that the lab cannot undo, such as with running timers.
    return with_last_read(option, attack, world) or with_last_read(option, repair.attacks[0].lines, world) or option.do


def compare(repair: Repair, choice: str, own: Attack, world: World, played: Sequence[Played]) -> Comparison:
    """Pair the test of an answer, as it is `played`, with the run in which its attack has won."""
    option = repair.option(choice)
    if beaten := beaten_rule(choice):
        attack, old = repair.attacks_on(beaten)[0], play(world, attack_on(repair, beaten, own, world))
        before, now = _decisive_turns(attack, repair.option(beaten), old), _decisive_turns(attack, option, played)
        return Comparison(before, now, attack.says, repair.describe_change(choice))
    old = play(world, own if repair.replays_own_attack(choice) else ())
    return Comparison(turns_of(old), turns_of(played)[len(option.do) :])


def _decisive_turns(attack: StoredAttack, option: Option, played: Sequence[Played]) -> list[list[Played]]:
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


def views_of(played: Sequence[Played], checks: Checks) -> Iterator[View]:
    """Yield the run's view after each step, valid until the next. `checks` are those before the first."""
    checks = checks.copy()
    for each in played:
        if isinstance(each.result, Step):
            checks.fold(each.world, each.result)
            yield View(each.world, checks)


def find_decision(attack: StoredAttack, option: Option, played: Sequence[Played], checks: Checks) -> int | None:
    """Return the position at which a rule makes the decision that an attack relies on, or None if it does not."""
    watched = {each.world.position for turn in _decisive_turns(attack, option, played) for each in turn}
    at = predicate(attack.at, {})
    views = (view for view in views_of(played, checks) if view.world.position in watched)
    return next((view.world.position for view in views if at.holds(view)), None)
