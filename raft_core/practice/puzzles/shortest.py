"""A search for the shortest solution of a puzzle whose timers only fire on command.

A *turn* is one move that makes a server act, after which all messages are delivered. Every message of a turn comes from
that server or goes to it, so other links make no difference. Cutting, healing and dropping are therefore only tried at
the start of a turn that they affect, which keeps the search small. A student who acts while messages are still in
flight may find a shorter solution.
"""

from collections.abc import Iterator
from functools import lru_cache
from itertools import combinations
from typing import Final, TypeAlias

from raft_core.ids import ServerId, server_name
from raft_core.practice.puzzles.puzzle import Puzzle
from raft_core.practice.recorder import PAUSE
from raft_core.script import parse_directive
from raft_core.sim.intervention import Intervention, carry_out
from raft_core.sim.step import settle_one
from raft_core.sim.world import World

MAX_MOVES: Final = 4
MAX_TURNS: Final = 250
"""The number of turns after which the search gives up, so that generating a puzzle stays quick."""

Turn: TypeAlias = tuple[str, ...]


def shortest_solution(puzzle: Puzzle, start: World) -> list[str] | None:
    """Return the script of a solution with the fewest moves, or None if there is no short one."""
    start = start.copy()
    start.is_recorded = False
    seen = {_fingerprint(start)}
    reached: list[tuple[int, World, tuple[Turn, ...]]] = [(0, start, ())]
    tried = 0
    for length in range(1, MAX_MOVES + 1):
        for spent, before, turns in reached[:]:
            for turn in _turns(puzzle, before, length - spent):
                world = before.copy()
                if not all(_make(world, move) for move in turn):
                    continue
                if _settle(puzzle, world):
                    return [line for each in (*turns, turn) for line in (*each, "settle", PAUSE)]
                if (tried := tried + 1) > MAX_TURNS:
                    return None
                if (key := _fingerprint(world)) not in seen:
                    seen.add(key)
                    reached.append((length, world, (*turns, turn)))
    return None


def _turns(puzzle: Puzzle, world: World, length: int) -> Iterator[Turn]:
    """Yield the turns that consist of `length` moves."""
    # Servers with old logs come first, so that a search under a wrong voting rule makes use of that rule.
    servers = sorted(world.members(), key=lambda each: (each.node.log.last_term, each.node.log.last_index))
    for server in servers:
        name = server_name(server.id)
        if length == 1:
            yield from _allowed(puzzle, [f"crash {name}" if server.up else f"restart {name}"], ())
        if not server.up:
            continue
        actions = [f"timeout {name}"]
        if server.node.role_name == "leader":
            members = server.node.configuration.members
            actions = [f"heartbeat {name}", f"snapshot {name}", *(f"remove {server_name(each)}" for each in members)]
        for faults in combinations(_faults(puzzle, world, server.id), length - 1):
            yield from _allowed(puzzle, actions, faults)
        if puzzle.has_race and length > 1:
            rivals = [f"timeout {server_name(each.id)}" for each in servers if each.up and each.id != server.id]
            for faults in combinations(_faults(puzzle, world, server.id), length - 2):
                yield from _allowed(puzzle, rivals, (*faults, f"timeout {name}"))


def _allowed(puzzle: Puzzle, actions: list[str], faults: Turn) -> Iterator[Turn]:
    return ((*faults, action) for action in actions if action.split()[0] in puzzle.verbs)


def _faults(puzzle: Puzzle, world: World, server: ServerId) -> list[str]:
    """Return the allowed changes to the network that can affect a turn of `server`."""
    faults = []
    for other in world.members():
        if other.id != server and other.up:
            verb = "heal" if world.network.is_cut(server, other.id) else "cut"
            faults.append(f"{verb} {'-'.join(map(server_name, sorted((server, other.id))))}")
    for message in (flight.message for flight in world.flights()):
        faults.append(f"drop {server_name(message.source)}>{server_name(message.target)} {message.type_name}")
    return [fault for fault in faults if fault.split()[0] in puzzle.verbs]


@lru_cache(maxsize=1_024)
def _parse(line: str) -> Intervention:
    move = parse_directive(line)
    if not isinstance(move, Intervention):
        raise TypeError(f"{line!r} is not a move")
    return move


def _make(world: World, line: str) -> bool:
    """Make a move, and return whether it was possible."""
    move = _parse(line)
    if move.refusal(world) is not None:
        return False
    carry_out(world, move, world.time_us, "")
    return True


def _settle(puzzle: Puzzle, world: World) -> bool:
    """Deliver all messages, and return whether the goal was reached on the way."""
    while not puzzle.is_solved(world):
        if world.is_settled():
            return False
        settle_one(world, world.time_us)
    return True


def _fingerprint(world: World) -> object:
    servers = []
    for server in world.members():
        node = server.node
        log = tuple(entry.term for entry in node.log.entries(node.snapshot.index + 1, node.log.last_index))
        state = node.current_term, node.voted_for, node.role.kind, node.commit_index, node.configuration.voters
        servers.append((server.up, node.snapshot.index, log, state))
    return tuple(servers), world.network, world.is_settled()
