"""An instructor's own puzzle, which is a script with a `puzzle` line between its start and its solution."""

from dataclasses import dataclass, replace
from functools import cached_property, lru_cache
from hashlib import sha256
from typing import Final

from raft_core.analysis.goals.catalogue import GOALS
from raft_core.export.script import script_text
from raft_core.notes import Notebook, NoteError, PuzzleTerms, clean_text
from raft_core.phrase import Text, Texts, listed
from raft_core.practice.puzzles.goals import PuzzleError, rules_of
from raft_core.practice.puzzles.puzzle import MAX_STEPS, Referee
from raft_core.practice.puzzles.variations import AuthorsRun, choose_variation, rename
from raft_core.script import Script, ScriptError, Settle, StepOn, format_scenario, parse
from raft_core.script.directive import Action
from raft_core.script.format import format_title
from raft_core.script.notes import Annotation
from raft_core.script.parse import parse_predicate
from raft_core.script.predicate import View
from raft_core.script.predicate.names import written
from raft_core.script.puzzles import GUARDED_MOVES, MAX_STUDENT, MOVES, SetPuzzle, in_usual_order, kinds_of
from raft_core.script.run import run_silently
from raft_core.session import Session
from raft_core.sim.renaming import new_names
from raft_core.sim.timeline import Branch, Lineage

MAX_EVENTS: Final = MAX_STEPS
"""The maximum number of steps in a start and its solution together."""


class AuthorTexts(Texts):
    """The reasons why a puzzle can't be set."""

    no_puzzle = Text("This script has no line that starts with the word puzzle.")
    of_student = Text("This is one student's variation. Use the puzzle's own file.")
    no_name = Text("A puzzle needs the student's name to choose their variation.")
    no_task = Text("The puzzle needs a task that tells students what to do.")
    failed = Text("Line {line}, “{directive}”, fails.")
    too_long = Text("This run is too long to judge. A puzzle must reach its goal within {limit} events.")
    no_solution = Text("The puzzle has no solution after its start, so nothing proves that it can be solved.")
    solved_at_start = Text("The goal is already reached where students start. Choose an earlier start.")
    solves_itself = Text("From this start, the goal is reached by waiting, without any move. Choose an earlier start.")
    not_reached = Text("The solution doesn't reach the goal.")
    near_miss = Text("The solution doesn't reach the goal. {missing}")
    final_values = Text("The solution doesn't reach the goal. It ends with {values}.")
    forbidden = Text("The solution uses “{move}”. Allow students to {kinds}, or start after that move.")
    no_variation = Text(
        "The solution works only with these server names, so students can't get their own variations. It may depend on "
        "the order of events that happen at the same instant."
    )


@dataclass(frozen=True)
class AuthoredPuzzle:
    """A puzzle whose variations are proved. `text` is the author's file, or the handout if there is no solution."""

    title: str
    terms: PuzzleTerms
    run: AuthorsRun
    text: str

    @property
    def has_solution(self) -> bool:
        """Whether `text` contains the author's solution, which students must not get."""
        return bool(self.run.solution)

    @cached_property
    def id(self) -> str:
        """A digest of everything that decides whether a trace solves the puzzle."""
        return sha256(self._format(0, replace(self.terms, task="", explain="", points=0), "").encode()).hexdigest()[:16]

    @cached_property
    def handout(self) -> str:
        """The script for all students, without the solution and the author's notes."""
        return self._format(0, self.terms, self.title)

    def renaming_for(self, student: str) -> int:
        """Return the number of a student's variation."""
        return choose_variation(self.terms.variations, student)

    def terms_for(self, student: str) -> PuzzleTerms:
        """Return the terms under a student's server names."""
        terms, names = self.terms, new_names(self.renaming_for(student))
        task, goal, explain = (rename(each, names) for each in (terms.task, terms.goal, terms.explain))
        return replace(terms, task=task, goal=goal, explain=explain, variations=(), student=student)

    def script_for(self, student: str) -> str:
        """Return the script of a student's variation. Raises PuzzleError for an empty or invalid name."""
        try:
            student = clean_text(student, MAX_STUDENT)
        except NoteError as error:
            raise PuzzleError(error.says) from None
        if not student:
            raise PuzzleError(AuthorTexts.no_name())
        renaming = self.renaming_for(student)
        return self._format(renaming, self.terms_for(student), rename(self.title, new_names(renaming)))

    def start_for(self, renaming: int) -> str:
        """Return the script of a variation's start. It names the edition, so that later releases play it the same."""
        start = self.run.actions_for(renaming)[0] if renaming else self.run.start
        return format_scenario(self.run.scenario_for(renaming), 0) + "".join(f"{each.directive}\n" for each in start)

    def _format(self, renaming: int, terms: PuzzleTerms, title: str) -> str:
        return f"{format_title(title)}{self.start_for(renaming)}{SetPuzzle(terms).directive}\n"


class _TooLong(Exception):  # noqa: N818 - control flow, not an error
    """The signal that ends a run at `MAX_EVENTS`."""


@lru_cache(maxsize=32)
def read_puzzle(text: str, file: str = "puzzle") -> AuthoredPuzzle:
    """Read a handout, or read and prove an author's file, which takes about a second. Raises PuzzleError."""
    script = read_script(text, file)
    if not any(isinstance(each.action, SetPuzzle) for each in script.directives):
        raise PuzzleError(AuthorTexts.no_puzzle())
    session = run_bounded(script)
    if (terms := session.notebook.puzzle) is None:
        raise PuzzleError(AuthorTexts.too_long(f"{MAX_EVENTS:,}"))
    if terms.student:
        raise PuzzleError(AuthorTexts.of_student())
    if session.main.last_position > session.notebook.puzzle_start or not (terms.variations and terms.moves):
        return prove(session)
    rules_of(terms)
    run = _split(_export(session, session.notebook, session.main.last_position))
    puzzle = AuthoredPuzzle(script.title, terms, run, "")
    return replace(puzzle, text=puzzle.handout)


def read_script(text: str, file: str = "puzzle") -> Script:
    """Parse a script. Raises PuzzleError."""
    try:
        return parse(text, file)
    except ScriptError as error:
        raise PuzzleError(error.message) from None


def run_bounded(script: Script) -> Session:
    """Run a script for at most `MAX_EVENTS` steps. Raises PuzzleError if one of its expectations fails."""

    def stop(session: Session, _: str) -> None:
        if session.main.last_position >= MAX_EVENTS:
            raise _TooLong(session)

    try:
        outcome = run_silently(script, stop)
    except _TooLong as signal:
        session: Session = signal.args[0]
        return session
    if (failure := outcome.failure) is not None:
        raise PuzzleError(AuthorTexts.failed(line=failure.place.line, directive=failure.directive))
    return outcome.session


def prove(session: Session) -> AuthoredPuzzle:
    """Check that a run solves the puzzle in its notebook, and find the variations. Raises PuzzleError."""
    notebook, branch = session.notebook, session.main
    if (terms := notebook.puzzle) is None:
        raise PuzzleError(AuthorTexts.no_puzzle())
    if not terms.task:
        raise PuzzleError(AuthorTexts.no_task())
    if branch.last_position == notebook.puzzle_start:
        raise PuzzleError(AuthorTexts.no_solution())
    solved_at = _check_solution(session, terms)
    if not terms.moves:
        terms = replace(terms, moves=list_moves(session, notebook.puzzle_start, solved_at))
    run = _split(_export(session, replace(notebook, puzzle=terms), solved_at))
    waits: list[tuple[Action, ...]] = [(StepOn(MAX_STEPS), Settle()), (Settle(), StepOn(MAX_STEPS))]
    if any(replace(run, solution=each).play(terms, 0)[0].is_solved for each in waits):
        raise PuzzleError(AuthorTexts.solves_itself())
    if not (variations := run.find_variations(terms, terms.variations) or run.find_variations(terms)):
        raise PuzzleError(AuthorTexts.no_variation())
    terms = replace(terms, variations=variations)
    end = max([solved_at, *(each.position for each in notebook.notes)])
    return AuthoredPuzzle(notebook.title, terms, run, _export(session, replace(notebook, puzzle=terms), end))


def _check_solution(session: Session, terms: PuzzleTerms) -> int:
    """Return the position at which a run reaches its goal. Raises PuzzleError."""
    allowed = terms.moves or tuple(MOVES.keys() - GUARDED_MOVES)
    judge = _follow(session, session.main, replace(terms, moves=allowed), session.notebook.puzzle_start)
    play = judge.play
    if judge.is_solved_at_start:
        raise PuzzleError(AuthorTexts.solved_at_start())
    if play.forbidden is not None:
        kinds = [MOVES[kind] for kind in in_usual_order(kinds_of(play.forbidden).difference(allowed))]
        raise PuzzleError(AuthorTexts.forbidden(move=play.forbidden.directive, kinds=listed(kinds)))
    if play.solved_at is not None:
        return play.solved_at
    if session.main.last_position >= MAX_EVENTS:
        raise PuzzleError(AuthorTexts.too_long(f"{MAX_EVENTS:,}"))
    if terms.goal not in GOALS:
        view = View(session.world(session.main), session.checks(session.main))
        names = dict.fromkeys(parse_predicate(terms.goal).names)
        values = [f"{name.text} = {written(name.value(view))}" for name in names]
        raise PuzzleError(AuthorTexts.final_values(listed(values)))
    raise PuzzleError(AuthorTexts.near_miss(play.missing) if play.missing else AuthorTexts.not_reached())


def list_moves(session: Session, start: int, end: int) -> tuple[str, ...]:
    """Return the kinds of the moves that a run makes after one position and up to another."""
    moves = [each.intervention for each in session.timeline.recorded(session.main) if start < each.position <= end]
    return in_usual_order(kind for move in moves if move is not None for kind in kinds_of(move))


def follow(session: Session, branch: Branch) -> Referee:
    """Return a referee that has seen a branch of a session that has a puzzle. Raises PuzzleError."""
    if (terms := session.notebook.puzzle) is None:
        raise PuzzleError(AuthorTexts.no_puzzle())
    return _follow(session, branch, terms, session.notebook.puzzle_start)


def _follow(session: Session, branch: Branch, terms: PuzzleTerms, start: int) -> Referee:
    judge = Referee(rules_of(terms), start)
    show_branch(session, branch, [judge])
    return judge


def show_branch(session: Session, branch: Branch, referees: list[Referee]) -> None:
    """Replay a branch from position 0 for some referees, until all of them have a result."""
    world, checks, step = session.timeline.start.copy(), session.checks_at(session.main, 0), None
    while True:
        for judge in referees:
            judge.see(world, checks, step)
        if world.position >= branch.last_position or all(judge.play.is_over for judge in referees):
            return
        step = session.timeline.replay(branch.holder(world.position + 1), world)
        checks.fold(world, step)


def _export(session: Session, notebook: Notebook, end: int) -> str:
    """Return the main branch up to a position as a script of actions and waits."""
    timeline, branch = session.timeline, session.main
    steps = Lineage(timeline, branch)[:end]
    records = [each for each in timeline.recorded(branch) if each.position <= end]
    text = script_text(timeline.scenario, steps, records, steps[-1].time_us if steps else 0, notebook.until(end))
    return text.replace(format_scenario(timeline.scenario), format_scenario(timeline.scenario, edition=0), 1)


def _split(text: str) -> AuthorsRun:
    script, parts = parse(text), [list[Action]()]
    for action in (each.action for each in script.directives):
        if isinstance(action, SetPuzzle):
            parts.append([])
        elif not isinstance(action, Annotation):
            parts[-1].append(action)
    return AuthorsRun(script.scenario, tuple(parts[0]), tuple(parts[1]))
