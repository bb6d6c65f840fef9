"""Reading a puzzle for an assignment. Only its handout is kept, so a course never has the author's solution."""

from __future__ import annotations

from functools import cache, lru_cache

from app.common.errors import RequestError, as_sentence
from app.common.languages import ENGLISH, Words, load_languages
from app.common.wire.course.puzzle_homework import AssignedPuzzle, ReadyPuzzle
from app.teaching.courses.options import MAX_HANDOUT
from app.teaching.courses.texts import CourseErrors
from raft_core.practice.puzzles.authored import read_puzzle, read_script
from raft_core.practice.puzzles.goals import PuzzleError
from raft_core.practice.puzzles.ready import ready_puzzles
from raft_core.script.puzzles import SetPuzzle


def read_assigned(text: str) -> AssignedPuzzle:
    """Read an author's file or a handout. This may take a second, so run it in a worker. Raises RequestError."""
    try:
        puzzle = read_puzzle(text.removeprefix("\ufeff"))
    except PuzzleError as error:
        raise RequestError("bad_puzzle", as_sentence(error.says), where="options.puzzle", status=422) from None
    if len(puzzle.handout) > MAX_HANDOUT:
        raise RequestError("bad_puzzle", CourseErrors.puzzle_too_long(), where="options.puzzle", status=422)
    terms = puzzle.terms
    return {
        "puzzle": puzzle.handout,
        "name": puzzle.title,
        "task": terms.task,
        "explain": terms.explain,
        "points": terms.points,
        "explain_points": terms.explain_points,
    }


@lru_cache(maxsize=64)
def read_ready(name: str, language: str = "") -> AssignedPuzzle:
    """Return the ready puzzle for a goal. Raises RequestError if there is none."""
    ready = ready_puzzles(load_languages().words(language))
    if name not in ready:
        says = CourseErrors.bad_option("ready")
        raise RequestError("bad_option", says, where="options.ready", legal=list(ready), status=422)
    return read_assigned(ready[name])


@cache
def list_ready(words: Words = ENGLISH) -> list[ReadyPuzzle]:
    """Return the texts of the ready puzzles, without playing them."""
    scripts = {goal: read_script(text) for goal, text in ready_puzzles(words).items()}
    return [
        {"goal": goal, "name": script.title, "task": each.action.terms.task, "explain": each.action.terms.explain}
        for goal, script in scripts.items()
        for each in script.directives
        if isinstance(each.action, SetPuzzle)
    ]
