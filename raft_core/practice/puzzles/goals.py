"""The rules that a `puzzle` line stands for: its named goal or its condition, and its moves."""

from functools import partial
from typing import Final

from raft_core.analysis.goals.catalogue import GOALS
from raft_core.analysis.goals.watch import GoalWatch
from raft_core.check import Checks
from raft_core.notes import PuzzleTerms
from raft_core.phrase import Text, Texts, listed
from raft_core.practice.puzzles.puzzle import Puzzle
from raft_core.script.parse import parse_predicate
from raft_core.script.predicate import Predicate, View
from raft_core.script.predicate.outlook import TRIALS
from raft_core.script.predicate.tree import And
from raft_core.script.predicate.wording import list_meanings
from raft_core.sim.step import Step
from raft_core.sim.world import World

COSTLY_NAMES: Final = frozenset({*TRIALS, "outcomes", "decided", "deciding", "linearizable"})
"""The names whose value takes a simulation or a search, which a referee can't afford after every step."""


class ConditionTexts(Texts):
    """The texts about a goal that is a condition."""

    missing = Text("Part of the goal holds, but not {parts}.")
    task = Text("Make this happen: {title}.")
    too_costly = Text("The goal is too costly to judge, because {name} needs a search after every event.")
    about_refusals = Text("A goal can't use {name}, because a refused move isn't part of the run.")


class PuzzleError(ValueError):
    """A puzzle that can't be set. `says` can be translated."""

    def __init__(self, says: str) -> None:
        super().__init__(says)
        self.says = says


class _ConditionWatch(GoalWatch):
    """The judge of a predicate. A near miss is a position at which more parts of a conjunction hold than before."""

    def __init__(self, predicate: Predicate) -> None:
        self._parts = predicate.parts if isinstance(predicate, And) else (predicate,)
        self._lacking = len(self._parts)

    def is_reached(self, world: World, checks: Checks, step: Step | None) -> bool:
        view = View(world, checks)
        lacking = [part for part in self._parts if not part.holds(view)]
        if 0 < len(lacking) < self._lacking:
            self.missing = ConditionTexts.missing(listed([part.text for part in lacking]))
        self._lacking = len(lacking)
        return not lacking


def rules_of(terms: PuzzleTerms) -> Puzzle:
    """Return the puzzle that a referee needs for a run that includes the start. Raises PuzzleError."""
    if terms.goal in GOALS:
        watch = GOALS[terms.goal].watch
    else:
        predicate = parse_predicate(terms.goal)
        for name in predicate.names:
            if name.text in COSTLY_NAMES:
                raise PuzzleError(ConditionTexts.too_costly(name.text))
            if name.field == "refused":
                raise PuzzleError(ConditionTexts.about_refusals(name.text))
        watch = partial(_ConditionWatch, predicate)
    return Puzzle("", terms.task, terms.moves, watch=watch, counts_moves=False)


def list_usable_names() -> dict[str, str]:
    """Return the names that a goal can use, with their meanings."""
    meanings = list_meanings().items()
    return {name.text: says for name, says in meanings if name.text not in COSTLY_NAMES and name.field != "refused"}


def explain_names(goal: str) -> dict[str, str]:
    """Return the names in a goal's condition, with their meanings. A named goal has none."""
    meanings = {(name.owner[:1], name.field): says for name, says in list_meanings().items()}
    names = () if goal in GOALS else parse_predicate(goal).names
    return {name.text: meanings[name.owner[:1], name.field] for name in names}


def needs_metrics(terms: PuzzleTerms) -> bool:
    """Return whether a goal reads metrics, which slow a replay down."""
    return terms.goal not in GOALS and any(name.field == "metrics" for name in parse_predicate(terms.goal).names)
