"""A puzzle under other server names, and the proof that the author's solution still works there."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from hashlib import sha256
from itertools import chain
from typing import Final
from unicodedata import normalize

from raft_core.edition import checks_of, first_world
from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.metrics import Meter
from raft_core.notes import PuzzleTerms
from raft_core.practice.puzzles.goals import needs_metrics, rules_of
from raft_core.practice.puzzles.puzzle import Play, Referee, take_steps
from raft_core.script import format_scenario, parse, parse_directive
from raft_core.script.directive import Action
from raft_core.sim.intervention import Intervention, OnMessageWithId
from raft_core.sim.renaming import MAX_RENAMING, UNCHANGED, new_names
from raft_core.sim.scenario import Scenario
from raft_core.sim.world import World

MOST_VARIATIONS: Final = 200
BUDGET: Final = 20_000
"""The number of steps after which the search for variations ends, once it has tried `FEWEST_TRIES`."""
FEWEST_TRIES: Final = 16
_SERVERS: Final = re.compile(r"(?<![A-Za-z0-9_])S[1-9](?:,S[1-9])*(?![A-Za-z0-9_])")


def rename(text: str, names: Sequence[ServerId]) -> str:
    """Replace the names of servers in a text. `names` has the new number for each old one."""

    def replace_list(found: re.Match[str]) -> str:
        # A condition compares a list of servers as a text, in order.
        return ",".join(sorted(SERVER_NAMES[names[int(each[1])]] for each in found[0].split(",")))

    return _SERVERS.sub(replace_list, text)


def student_key(student: str) -> str:
    """Return a student's name without the differences of letter case, spacing and character width."""
    return " ".join(normalize("NFKC", student).casefold().split())


def choose_variation(variations: Iterable[int], student: str) -> int:
    """Return a student's renaming. It stays the same if other renamings are taken off the list."""
    key = student_key(student)
    return min(variations, key=lambda each: sha256(f"{each} {key}".encode(errors="replace")).digest())


@dataclass(slots=True, frozen=True)
class _Line:
    """A directive. If it names a message by its ID, `rank` is that message's place on its link, oldest first."""

    action: Action
    rank: int | None = None


@dataclass(frozen=True)
class AuthorsRun:
    """The start of a puzzle and its solution, which may be empty, as actions and waits."""

    scenario: Scenario
    start: tuple[Action, ...]
    solution: tuple[Action, ...]

    def scenario_for(self, renaming: int) -> Scenario:
        """Return the cluster under a renaming."""
        renamed = parse(rename(format_scenario(self.scenario), new_names(renaming))).scenario
        return replace(renamed, renaming=renaming) if renaming else self.scenario

    def actions_for(self, renaming: int) -> tuple[list[Action], list[Action]]:
        """Return the start and the solution under a renaming."""
        world, actions = first_world(self.scenario_for(renaming)), list[Action]()

        def keep() -> Iterator[Action]:
            for action in _renamed(self._lines, new_names(renaming), world):
                actions.append(action)
                yield action

        for _ in take_steps(world, 0, keep()):
            pass
        return actions[: len(self.start)], actions[len(self.start) :]

    def find_variations(self, terms: PuzzleTerms, candidates: Sequence[int] = ()) -> tuple[int, ...]:
        """Return renamings that have the same start, and under which the solution reaches the goal."""
        found, spent = list[int](), 0
        for tries, renaming in enumerate(candidates or range(1, MAX_RENAMING + 1), 1):
            play, steps = self.play(terms, renaming)
            found += [renaming] if play.is_solved else []
            spent += steps
            if len(found) == MOST_VARIATIONS or (spent > BUDGET and tries >= FEWEST_TRIES):
                break
        return tuple(found)

    def play(self, terms: PuzzleTerms, renaming: int) -> tuple[Play, int]:
        """Replay the solution under a renaming, unless the start differs there. Also return the number of steps."""
        names, scenario, count = new_names(renaming), self.scenario_for(renaming), len(self.start)
        world, start = first_world(scenario), self.start_world
        checks = checks_of(world, scenario.edition)
        checks.meter = Meter(world) if needs_metrics(terms) else None
        judge = Referee(rules_of(replace(terms, goal=rename(terms.goal, names))), start.position)
        judge.see(world, checks, None)

        def solution() -> Iterator[Action]:
            if _describe(world, UNCHANGED) == _describe(start, names):
                yield from _renamed(self._lines[count:], names, world)

        for step in take_steps(world, 0, chain(_renamed(self._lines[:count], names, world), solution())):
            checks.fold(world, step)
            judge.see(world, checks, step)
            if judge.play.is_over:
                break
        return judge.play, world.position

    @cached_property
    def start_world(self) -> World:
        """The world in which students take over, under the original names."""
        world = first_world(self.scenario)
        for _ in take_steps(world, 0, self.start):
            pass
        return world

    @cached_property
    def _lines(self) -> list[_Line]:
        world, lines = first_world(self.scenario), list[_Line]()

        def ranked() -> Iterator[Action]:
            for action in (*self.start, *self.solution):
                rank = _on_link(world, action).index(action.number) if isinstance(action, OnMessageWithId) else None
                lines.append(_Line(action, rank))
                yield action

        for _ in take_steps(world, 0, ranked()):
            pass
        return lines


def _renamed(lines: Iterable[_Line], names: Sequence[ServerId], world: World) -> Iterator[Action]:
    """Yield directives under other names. Each must have run in `world` before the next is taken, for the IDs."""
    for line in lines:
        action = line.action
        if isinstance(action, Intervention):
            action = parse_directive(rename(action.directive, names))
        if isinstance(action, OnMessageWithId) and line.rank is not None:
            numbers = _on_link(world, action)
            action = replace(action, number=numbers[line.rank]) if line.rank < len(numbers) else action
        yield action


def _on_link(world: World, move: OnMessageWithId) -> list[int]:
    return sorted(flight.number for flight in world.flights_on(move.action.source, move.action.target))


def _describe(world: World, names: Sequence[ServerId]) -> object:
    """Return what a task may rely on in a start, with the servers under other names."""
    servers = {
        names[server.id]: (
            server.up,
            (node := server.node).role_name,
            node.current_term,
            names[node.voted_for],
            node.commit_index,
            node.snapshot.index,
            [entry.term for entry in node.log.entries(1, node.log.last_index)],
        )
        for server in world.members()
    }
    messages = (flight.message for flight in world.flights())
    in_flight = sorted((names[each.source], names[each.target], each.type_name) for each in messages)
    waiting = {name: names[each.pending.server] for name, each in world.clients.items() if each.pending is not None}
    return world.position, servers, in_flight, waiting
