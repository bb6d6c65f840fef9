"""A puzzle's handout, which a link for students carries, and the variation of it that a student gets."""

from __future__ import annotations

import asyncio
import sys
from hashlib import sha256

from app.common.errors import RequestError
from app.lab.live.puzzle_rules import PuzzleRefusals, refusing_puzzle
from raft_core.practice.puzzles.authored import read_puzzle
from raft_core.script import RunFor, Script, Settle, StepOn
from raft_core.script.puzzles import SetPuzzle
from raft_core.sim.intervention import Intervention


def is_handout(script: Script) -> bool:
    """Return whether a script has only actions and waits, and then a puzzle with its proved variations."""
    if not script.directives:
        return False
    *start, last = (each.action for each in script.directives)
    if not isinstance(last, SetPuzzle) or last.terms.student or not last.terms.variations:
        return False
    return all(isinstance(action, Intervention | RunFor | Settle | StepOn) for action in start)


async def find_variation(script: Script, text: str, student: str) -> str:
    """Return the script of a student's variation. Raises RequestError, with the title if the name is missing."""
    if not is_handout(script):
        raise RequestError("bad_puzzle", PuzzleRefusals.no_handout(), where="script", status=422)
    if not student:
        details = {"puzzle": {"key": sha256(text.encode()).hexdigest()[:16], "title": script.title}}
        raise RequestError("needs_name", PuzzleRefusals.needs_name(), where="student", status=422, details=details)
    with refusing_puzzle():
        # This is short and cached, so a thread is faster than starting a worker. A browser has no threads.
        puzzle = read_puzzle(text) if sys.platform == "emscripten" else await asyncio.to_thread(read_puzzle, text)
        return puzzle.script_for(student)
