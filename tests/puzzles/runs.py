"""Puzzles, solutions and traces for tests."""

from raft_core.notes import PuzzleTerms
from raft_core.practice.puzzles.authored import follow
from raft_core.script import parse
from raft_core.script.puzzles import MOVES, SetPuzzle
from raft_core.script.run import run_silently
from raft_core.trace.record import Header, write_trace


def play(start, goal, moves):
    """Return the referee's result for a run in which every move is allowed."""
    line = SetPuzzle(PuzzleTerms("Try.", goal, tuple(MOVES))).directive
    outcome = run_silently(parse(f"{start}\n{line}\n{moves}"))
    assert outcome.passed, outcome.failure
    return follow(outcome.session, outcome.branch).play


def solution_of(puzzle, student):
    """Return the author's solution under a student's server names."""
    return "".join(f"{each.directive}\n" for each in puzzle.run.actions_for(puzzle.renaming_for(student))[1])


def trace_text(script):
    outcome = run_silently(parse(script))
    return write_trace(outcome.session, outcome.branch, Header())
