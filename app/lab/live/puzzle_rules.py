"""The rules of a room's puzzle, and how far each branch has come toward its goal."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

from app.common.errors import RequestError, as_sentence
from app.common.languages import Words
from app.common.wire.server import PuzzleStatus
from raft_core.analysis.goals.catalogue import GOALS
from raft_core.notes import PuzzleTerms
from raft_core.phrase import Text, Texts
from raft_core.practice.puzzles.authored import MAX_EVENTS, AuthorTexts, follow
from raft_core.practice.puzzles.goals import PuzzleError, explain_names
from raft_core.practice.puzzles.puzzle import Referee
from raft_core.session import Session
from raft_core.sim.intervention import Intervention
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch

PUZZLE: Final = "puzzle"
"""The kind of notice that has the puzzle, and the code of the errors that its rules cause."""
BRANCHES_FACTOR: Final = 4
"""How many times as many branches a puzzle may have as another room. Each undo and each new attempt takes one."""


class PuzzleRefusals(Texts):
    """Reasons why a request about a puzzle is refused."""

    move = Text("This puzzle doesn't allow that move.")
    before_start = Text("That's before the puzzle's start. You can look at it but not change it.")
    fixed_line = Text("A student's puzzle can't be changed.")
    not_here = Text("A puzzle can only be made in your own sandbox.")
    needs_name = Text("This puzzle needs a student's name.")
    condition = Text("The condition isn't valid: {reason}")
    no_handout = Text("This script isn't a puzzle's handout for students.")
    no_puzzle = Text("This isn't a student's puzzle.")


@contextmanager
def refusing_puzzle() -> Iterator[None]:
    """Turn the reason why a puzzle is invalid into a RequestError, which a worker can send back."""
    try:
        yield
    except PuzzleError as error:
        raise RequestError("bad_puzzle", as_sentence(error.says), where="script", status=422) from None


class PuzzleRules:
    """The referees of a session's branches. They exist only if the puzzle is a student's, and not its author's."""

    def __init__(self, session: Session) -> None:
        self._session = session
        self._referees: dict[str, Referee] = {}

    @property
    def terms(self) -> PuzzleTerms | None:
        """The terms of the puzzle that is being solved."""
        terms = self._session.notebook.puzzle
        return terms if terms is not None and terms.student else None

    def referee(self, branch: Branch) -> Referee:
        """Return a referee that has seen all of a branch. Raises RequestError if the puzzle is too costly to judge."""
        if branch.id not in self._referees:
            with refusing_puzzle():
                if self._session.notebook.puzzle_start > MAX_EVENTS:
                    raise PuzzleError(AuthorTexts.too_long(f"{MAX_EVENTS:,}"))
                self._referees[branch.id] = follow(self._session, branch)
        return self._referees[branch.id]

    def see(self, branch: Branch, step: Step) -> bool:
        """Judge a branch's newest step, and return whether that has changed the verdict."""
        if self.terms is None:
            return False
        if (referee := self._referees.get(branch.id)) is None:
            return True
        before = _verdict_of(referee)
        referee.see(self._session.world(branch), self._session.checks(branch), step)
        return _verdict_of(referee) != before

    def allows(self, move: Intervention) -> bool:
        """Return whether a move may be made in this room."""
        return self.terms is None or self.referee(self._session.main).puzzle.allows(move)

    def check_move(self, move: Intervention) -> None:
        """Raise RequestError if the puzzle forbids a move."""
        if not self.allows(move):
            raise RequestError(PUZZLE, PuzzleRefusals.move())

    def check_fork(self, position: int) -> None:
        """Raise RequestError if a branch from this position would change the puzzle's start."""
        if self.terms is not None and position < self._session.notebook.puzzle_start:
            raise RequestError(PUZZLE, PuzzleRefusals.before_start())

    def check_no_puzzle(self) -> None:
        """Raise RequestError if a puzzle is being solved. The lab must not make moves in the student's place."""
        if self.terms is not None:
            raise RequestError(PUZZLE, PuzzleRefusals.move())

    def best(self, branches: list[Branch]) -> Branch | None:
        """Return the solved branch with the most notes, and the first of several. Return None if none is solved."""
        solved = [each for each in branches if self.terms is not None and self.referee(each).play.is_solved]
        return max(solved, key=lambda each: len(self._session.notebook.on(each)), default=None)

    def frame(self, terms: PuzzleTerms, branch: Branch, best: Branch | None, words: Words) -> PuzzleStatus:
        """Return the frame with a puzzle and, if it is a student's, with the verdict on a branch."""
        named = GOALS.get(terms.goal)
        status = PuzzleStatus(
            task=terms.task,
            goal=terms.goal,
            meaning=words(named.meaning) if named is not None else "",
            names={name: words(says) for name, says in explain_names(terms.goal).items()},
            moves=list(terms.moves),
            explain=terms.explain,
            points=terms.points,
            explain_points=terms.explain_points,
            student=terms.student,
            start=self._session.notebook.puzzle_start,
            branch=branch.id,
            best_branch=best and best.id,
        )
        if not terms.student:
            return status
        play = self.referee(branch).play
        verdict = {
            "solved_at": play.solved_at if play.is_solved else None,
            "missing": words(as_sentence(play.missing)) if play.missing else "",
            "missing_at": play.missing_at if play.missing else None,
            "forbidden": play.forbidden.directive if play.forbidden is not None else "",
            "is_too_long": play.is_too_long,
        }
        return status.model_copy(update=verdict)


def _verdict_of(referee: Referee) -> tuple[object, ...]:
    play = referee.play
    return play.is_solved, play.missing, play.forbidden, play.is_too_long
