"""The puzzles that an author can make from a run. The run is given as a script, so that a worker can do this."""

from dataclasses import dataclass, replace
from typing import Final

from raft_core.analysis.goals.catalogue import GOALS
from raft_core.analysis.goals.watch import events_of
from raft_core.event import BecameLeader
from raft_core.notes import PuzzleTerms
from raft_core.practice.puzzles.authored import (
    AuthoredPuzzle,
    list_moves,
    prove,
    read_script,
    run_bounded,
    show_branch,
)
from raft_core.practice.puzzles.goals import rules_of
from raft_core.practice.puzzles.puzzle import Referee
from raft_core.script.format import format_title
from raft_core.script.puzzles import MOVES, SetPuzzle, kinds_of
from raft_core.session import Session

ROUTINE: Final = frozenset({"client", "timeout", "deliver", "heartbeat", "set", "variant"})
"""The kinds of move with which authors usually prepare a start."""


@dataclass(slots=True, frozen=True)
class Offer:
    """The named `goals` that a run reaches after `start`, each with its position, and the kinds of its `moves`.

    `start` is earlier than requested if that was within a `settle`.
    """

    goals: dict[str, int]
    moves: tuple[str, ...]
    start: int


def offer(script: str, start: int) -> Offer:
    """Return what a run has done after a position. Raises PuzzleError."""
    return _offer(run_bounded(read_script(script)), start)


def suggest_start(script: str) -> int:
    """Return the position before the first fault, or before an earlier move if more goals are reached from there."""
    session = run_bounded(read_script(script))
    if session.notebook.puzzle is not None:
        return session.notebook.puzzle_start
    records = session.timeline.recorded(session.main)
    moves = {each.position: kinds_of(each.intervention) for each in records if each.intervention is not None}
    faults = [position for position, kinds in moves.items() if not kinds <= ROUTINE]
    leading = next((each.position for each in session.main.steps[:] if any(events_of(each, BecameLeader))), 0)
    later = [position for position in moves if position > leading]
    starts = [positions[0] - 1 for positions in (faults, later, list(moves)) if positions]
    return max(starts, key=lambda start: len(_offer(session, start).goals), default=0)


def make_puzzle(script: str, start: int, terms: PuzzleTerms, title: str = "") -> AuthoredPuzzle:
    """Turn a run into a puzzle that starts at a position. Raises PuzzleError."""
    session = run_bounded(read_script(script))
    task, goal, explain = (" ".join(each.split()) for each in (terms.task, terms.goal, terms.explain))
    line = SetPuzzle(replace(terms, task=task, goal=goal, explain=explain, variations=(), student="")).directive
    # Reading the lines back checks their texts and numbers.
    checked = run_bounded(read_script(f"{format_title(title or session.notebook.title)}cluster S1\n{line}")).notebook
    start = _outside_settle(session, start)
    session.notebook = replace(session.notebook, title=checked.title, puzzle=checked.puzzle, puzzle_start=start)
    return prove(session)


def _offer(session: Session, start: int) -> Offer:
    start, last = _outside_settle(session, start), session.main.last_position
    referees = {name: Referee(rules_of(PuzzleTerms("", name, tuple(MOVES))), start) for name in GOALS}
    show_branch(session, session.main, list(referees.values()))
    reached = {name: each.play.solved_at for name, each in referees.items() if not each.is_solved_at_start}
    goals = {name: position for name, position in reached.items() if position is not None}
    return Offer(goals, list_moves(session, start, last), start)


def _outside_settle(session: Session, position: int) -> int:
    """Return a position, or the one before the `settle` that it is in. Two shorter ones would be a different run."""
    branch = session.main
    position = max(0, min(position, branch.last_position))
    if position == branch.last_position or not branch.steps[position].is_settling:
        return position
    return max(each.position for each in session.timeline.recorded(branch) if each.position <= position + 1) - 1
