"""A search for the fewest delayed messages that keep every election from succeeding.

A run fails when a vote elects a leader. To prevent that, either the vote or the request for it must arrive late. The
search tries both for each failure, breadth first.
"""

from collections.abc import Set as AbstractSet
from typing import Final, TypeAlias

from raft_core.event import MessageSent
from raft_core.ids import ServerId
from raft_core.messages import RequestVote, RequestVoteReply
from raft_core.practice.puzzles.puzzle import Puzzle
from raft_core.sim.intervention import DelayMessage, carry_out
from raft_core.sim.step import advance
from raft_core.sim.world import World

DELAY_US: Final = 6_000_000
"""The longest election timeout of the puzzle, so that a delayed message arrives after its election."""
MAX_MOVES: Final = 7
BREADTH: Final = 12

MessageKey: TypeAlias = tuple[ServerId, ServerId, str, int]
"""The source, target, type and term of a message."""


def fewest_delays(puzzle: Puzzle, start: World) -> list[str] | None:
    """Return the script of the shortest solution that the search finds, or None."""
    plans: list[frozenset[MessageKey]] = [frozenset()]
    for _ in range(MAX_MOVES + 1):
        failures = []
        for plan in plans:
            lines, vote = _try(puzzle, start.copy(), plan)
            if vote is not None:
                failures.append((plan, vote))
            elif lines:
                return lines
        failures.sort(key=lambda failure: -failure[1].term)
        extended = (plan | {key} for plan, vote in failures for key in _causes(puzzle, vote))
        plans = list(dict.fromkeys(extended))[:BREADTH]
    return None


def _causes(puzzle: Puzzle, vote: RequestVoteReply) -> tuple[MessageKey, ...]:
    request = vote.target, vote.source, RequestVote.type_name, vote.term
    reply = vote.source, vote.target, vote.type_name, vote.term
    return (reply,) if puzzle.delays_only_votes else (request, reply)


def _try(puzzle: Puzzle, world: World, plan: AbstractSet[MessageKey]) -> tuple[list[str], RequestVoteReply | None]:
    """Run a plan. Return its script if it works, the vote that elects a leader if it fails, or neither."""
    lines: list[str] = []
    position = world.position
    while not puzzle.is_solved(world):
        step = advance(world)
        flight = step.cause.flight
        if puzzle.is_lost is not None and puzzle.is_lost(world):
            return [], flight.message if flight is not None and isinstance(flight.message, RequestVoteReply) else None
        for message in [event.message for event in step.events if isinstance(event, MessageSent)]:
            if (message.source, message.target, message.type_name, message.term) not in plan:
                continue
            move = DelayMessage(message.source, message.target, message.type_name, by_us=DELAY_US)
            # A directive can only name the oldest of several similar messages.
            if [each.message for each in move.matching(world)] != [message]:
                return [], None
            lines += [f"step {world.position - position}"] if world.position > position else []
            lines.append(move.directive)
            position = carry_out(world, move, world.time_us, "").position
    return [*lines, f"step {world.position - position}"], None
