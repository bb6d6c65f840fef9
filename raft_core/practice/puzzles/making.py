"""The puzzles that an author can make from a run. The run is given as a script, so that a worker can do this."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Final

from raft_core.analysis.goals.catalogue import GOALS
from raft_core.analysis.goals.watch import events_of
from raft_core.event import BecameLeader
from raft_core.ids import server_name
from raft_core.notes import MAX_TITLE, PuzzleTerms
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
from raft_core.script import ScriptError
from raft_core.script.format import format_title
from raft_core.script.parse import parse_predicate
from raft_core.script.predicate.wording import ConditionTitles, list_conditions, list_writes
from raft_core.script.puzzles import MOVES, SetPuzzle, kinds_of
from raft_core.session import Session

ROUTINE: Final = frozenset({"client", "timeout", "deliver", "heartbeat", "set", "variant"})
"""The kinds of move with which authors usually prepare a start."""
MAX_OFFERED_WRITES: Final = 10


@dataclass(slots=True, frozen=True)
class Reached:
    """The title of a goal or a condition, and the moment at which a run reaches it."""

    title: str
    position: int
    time_us: int


@dataclass(slots=True, frozen=True)
class Offer:
    """The named `goals` and the usual `conditions` that a run reaches after `start`, and the kinds of its `moves`.

    `start` is earlier than requested if that was within a `settle`.
    """

    goals: dict[str, Reached]
    conditions: dict[str, Reached]
    moves: tuple[str, ...]
    start: int


def offer(script: str, start: int) -> Offer:
    """Return what a run has done after a position. Raises PuzzleError."""
    session = run_bounded(read_script(script))
    start = _outside_settle(session, start)
    titles = {name: goal.title for name, goal in GOALS.items()} | _list_conditions(session, start)
    reached = {
        goal: Reached(titles[goal], position, session.main.steps[position - 1].time_us)
        for goal, position in _find_reached(session, start, titles).items()
    }
    goals = {name: reached.pop(name) for name in GOALS if name in reached}
    return Offer(goals, reached, list_moves(session, start, session.main.last_position), start)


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
    return max(starts, key=lambda start: len(_find_reached(session, _outside_settle(session, start), GOALS)), default=0)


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


def _list_conditions(session: Session, start: int) -> dict[str, str]:
    """Return the conditions to try on a run, with their titles."""
    branch = session.main
    servers = [server_name(each.id) for each in session.world(branch).servers if each is not None]
    writes = list_writes(each.intervention for each in session.timeline.recorded(branch))
    valid = [(text, write) for text, write in writes.items() if _is_valid(text)]
    truncations, term = session.checks_at(branch, start).truncations, session.checks(branch).max_term
    conditions = {
        f"truncations >= {truncations + 1}": ConditionTitles.truncates(),
        "lost_writes >= 1": ConditionTitles.write_replaced(),
        f"max_term >= {term}": ConditionTitles.term_reached(term),
        **list_conditions(servers, dict(valid[-MAX_OFFERED_WRITES:])),
    }
    return {text: title for text, title in conditions.items() if len(title) <= MAX_TITLE}


def _is_valid(condition: str) -> bool:
    """Return whether a condition can be parsed. One about an unusual key can't."""
    try:
        parse_predicate(condition)
    except ScriptError:
        return False
    return True


def _find_reached(session: Session, start: int, goals: Iterable[str]) -> dict[str, int]:
    """Return the position at which a run reaches each goal, for those that it reaches only after `start`."""
    referees = {goal: Referee(rules_of(PuzzleTerms("", goal, tuple(MOVES))), start) for goal in goals}
    show_branch(session, session.main, list(referees.values()))
    reached = {goal: each.play.solved_at for goal, each in referees.items() if not each.is_solved_at_start}
    return {goal: position for goal, position in reached.items() if position is not None}


def _outside_settle(session: Session, position: int) -> int:
    """Return a position, or the one before the `settle` that it is in. Two shorter ones would be a different run."""
    branch = session.main
    position = max(0, min(position, branch.last_position))
    if position == branch.last_position or not branch.steps[position].is_settling:
        return position
    return max(each.position for each in session.timeline.recorded(branch) if each.position <= position + 1) - 1
