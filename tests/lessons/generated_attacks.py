"""Generates attacks that meet the goals of a round, from the moves that its steps offer."""

import re
from dataclasses import dataclass
from itertools import combinations, count

from app.learning.lessons.attacks import move_of, play
from app.learning.lessons.conditions import predicate
from app.learning.lessons.repair_attacks import views_of
from raft_core.script import View
from raft_core.sim.step import Step

LONGEST = 16


@dataclass
class Run:
    """The moves so far, their steps, and the state after them."""

    lines: tuple
    played: list
    world: object
    checks: object

    def events(self, kind):
        """Yield each event of a kind with the world before and after its step."""
        for before, now in zip(self.played, self.played[1:], strict=False):
            yield from ((event, before.world, now.world) for event in now.result.events if isinstance(event, kind))

    def then(self, line):
        """Return the run after one more turn. A move that is refused leaves it unchanged."""
        played = play(self.world, line.split("; "), explains=False)
        if not all(isinstance(each.result, Step) for each in played):
            return self
        *_, end = views_of(played, self.checks)
        return Run((*self.lines, line), self.played + played, end.world, end.checks)


def random_move(dice, moves, world):
    nodes = [server.node for server in world.members()]
    names = [node.name for node in nodes]
    server, link = dice.choice(names), "-".join(dice.choice(list(combinations(names, 2))))
    leader = dice.choice([node.name for node in nodes if node.role_name == "leader"] or names)
    move = dice.choice(moves)
    if move.startswith("read"):
        return f"client c1 get x {move} to={leader}"
    kept = [name for name in names if name != leader][2:]
    if move == "reconfigure" and len(kept) > 1 and dice.random() < 0.5:
        return f"reconfigure {leader} {' '.join(kept)} to={leader}"
    return {
        "write": f"client c1 put x {dice.randrange(10, 10**6)} to={leader}",
        "reconnect": "heal",
        "cut": f"cut {link}",
        "heal": f"heal {link}",
        "heartbeat": f"heartbeat {leader}",
        "disk": f"disk {server} {dice.choice(['hang', 'fsync=400ms'])}",
        "delay": f"heartbeat {leader}; run 100ms; delay {leader}>{dice.choice([n for n in names if n != leader])} 4s",
        "reconfigure": f"reconfigure {' '.join(f'S{n + 1}' for n in range(min(7, len(names) + 2)))} to={leader}",
    }.get(move, f"{move} {server}")


def mutated(dice, lines):
    """Return a plan with moves left out, and perhaps servers exchanged. None stands for a random move."""
    if dice.random() < 0.2:
        names = dict(zip(("S1", "S2", "S3"), dice.sample(("S1", "S2", "S3"), 3), strict=True))
        lines = [re.sub("S[123]", lambda found: names[found[0]], line) for line in lines]
    plan = [line for line in lines if dice.random() > 0.1]
    for _ in range(dice.randint(1, 3)):
        plan.insert(dice.randint(0, len(plan)), None)
    return plan


def winning_runs(dice, step, starts, known):
    """Yield different runs that meet a step's goal. They are random, or variations of those that have met it."""
    (goal,) = [predicate(part, {}) for each in step.goals for part in each.parts]
    known = [lines for lines in known if {move_of(line) for line in lines} <= set(step.moves)]
    seen = set()
    for attempt in count():
        run = start = dice.choice(starts)
        plan = mutated(dice, dice.choice(known)) if attempt % 4 else []
        for line in [*plan, *[None] * LONGEST][:LONGEST]:
            run = run.then(line or random_move(dice, step.moves, run.world))
            if goal.holds(View(run.world, run.checks)):
                if (shape := re.sub(r"x \d+", "", str(run.lines))) not in seen:
                    seen.add(shape)
                    known.append(run.lines[len(start.lines) :])
                    yield run
                break
