"""Checkpoints: pickled rooms that load without replaying every step.

A checkpoint contains the latest world of each branch and a few earlier ones. The worlds in between are recomputed on
demand. The journal remains the source of truth: a checkpoint is used only if the code and the lesson are unchanged, and
the journal still starts with the notes that the checkpoint covers.

A room consists of several hundred thousand small linked objects, and only pickle loads those in a fraction of a second.
Because a pickle can call any Python function, the file is signed with the server's key, and the unpickler accepts only
the classes that a room is made of.
"""

from __future__ import annotations

import copyreg
import hashlib
import json
import pickle
from collections.abc import Callable, Sequence
from functools import lru_cache
from io import BytesIO
from itertools import dropwhile
from pathlib import Path
from typing import Any, Final
from zlib import compress, decompress

import app
import raft_core
from app.common.languages import Words
from app.lab.live.puzzle_rules import PuzzleRules
from app.lab.live.room import Room
from app.lab.saving.notes import Note, NotesOffset
from app.lab.saving.records import EdgeReached
from app.learning.lessons import Goal, Lesson, Scenario
from app.learning.lessons.questions.registry import KINDS
from raft_core import ENGINE_VERSION
from raft_core.sim import world

CODE: Final = ("raft_core", "app.learning.lessons", "app.lab.live", "app.common.wire")
"""The packages whose objects a checkpoint contains. Any change to their source invalidates all checkpoints."""
FUNCTIONS: Final = {("functools", "partial"), ("collections", "deque"), ("raft_core.edition", "rules_of")}
COMPRESSION_LEVEL: Final = 1


def serialize(room: Room, place: NotesOffset) -> bytes:
    """Serialize a room whose log has reached `place`. The caller must hold the write lock."""
    header = {"code": code_digest(), "lesson": _lesson_digest(room), "place": place, "steps": room.steps_taken}
    pickled = BytesIO()
    _Writer(pickled).dump((room.session, room.broadcast, room.guide))
    return json.dumps(header).encode() + b"\n" + pickled.getvalue()


def pack(content: bytes) -> bytes:
    """Compress a serialized checkpoint for storage. This is safe to call from another thread."""
    header, _, pickled = content.partition(b"\n")
    return header + b"\n" + compress(pickled, COMPRESSION_LEVEL)


def load(room: Room, content: bytes, notes: Sequence[Note]) -> Sequence[Note] | None:
    """Load a checkpoint into a new room. Return the notes left to replay, or None if the checkpoint is stale."""
    header, _, pickled = content.partition(b"\n")
    known = json.loads(header)
    if known["code"] != code_digest() or known["lesson"] != _lesson_digest(room):
        return None
    after = NotesOffset(*known["place"]).after(notes)
    if after is None:
        return None
    session, broadcast, guide = _Reader(decompress(pickled), room).load()
    room.session, room.broadcast, room.guide = session, broadcast, guide
    room.puzzle = PuzzleRules(session)
    room.steps_taken = room.saved_steps = known["steps"]
    for branch in session.timeline.branches.values():
        for finding in session.checks(branch).findings:
            room.expect_violation(finding.property)
    return list(dropwhile(lambda note: _is_covered(note, room), after))


def _is_covered(note: Note, room: Room) -> bool:
    """Return whether a note only records progress that the checkpoint already includes."""
    if not isinstance(mark := note.read(), EdgeReached):
        return False
    branch, edge = room.broadcast.stream(mark.branch).branch, mark.edge
    return (edge.position, edge.time_us) <= (branch.last_position, branch.now_us)


@lru_cache(maxsize=1)
def code_digest() -> str:
    """Return a hash of the engine version and of the source of the pickled classes."""
    # Objects of the compiled build are pickled differently.
    digest = hashlib.sha256(f"{ENGINE_VERSION} {Path(world.__file__).suffix}".encode())
    top = {"raft_core": Path(raft_core.__path__[0]), "app": Path(app.__path__[0])}
    for package in CODE:
        name, *inner = package.split(".")
        for path in sorted(top[name].joinpath(*inner).rglob("*.py")):
            digest.update(path.read_bytes())
    return digest.hexdigest()


def _lesson_digest(room: Room) -> str:
    """Return a hash of the room's language and lesson scenario."""
    lesson = repr(room.guide.scenario) if room.guide is not None else ""
    return hashlib.sha256(f"{room.words.tag}\n{lesson}".encode()).hexdigest()


def part_of_room(kind: str, name: str) -> object:
    """Mark a reference to the room's language or to a part of its lesson. `_Reader` resolves it on load."""
    raise pickle.UnpicklingError(f"{kind} {name} belongs to a room")


def _by_name(kind: str) -> Callable[[Any], tuple[Callable[..., object], tuple[str, str]]]:
    return lambda part: (part_of_room, (kind, part.tag if kind == "words" else part.id))


class _Writer(pickle.Pickler):
    """A pickler that stores the language and the parts of the lesson by name instead of by value."""

    def __init__(self, file: BytesIO) -> None:
        super().__init__(file, pickle.HIGHEST_PROTOCOL)
        self.dispatch_table = {
            **copyreg.dispatch_table,
            **dict.fromkeys(KINDS.values(), _by_name("question")),
            Goal: _by_name("goal"),
            Scenario: _by_name("scenario"),
            Lesson: _by_name("lesson"),
            Words: _by_name("words"),
        }


class _Reader(pickle.Unpickler):
    """An unpickler that accepts only the classes that a room is made of."""

    def __init__(self, pickled: bytes, room: Room) -> None:
        super().__init__(BytesIO(pickled))
        self._room = room

    def find_class(self, module: str, name: str) -> Any:  # noqa: ANN401 - matches the base class
        """Return an allowed class or function. Raises UnpicklingError for any other name."""
        if (module, name) == (__name__, part_of_room.__name__):
            return self._part
        is_ours = any(module == package or module.startswith(f"{package}.") for package in CODE)
        found = super().find_class(module, name) if is_ours or (module, name) in FUNCTIONS else None
        if (module, name) in FUNCTIONS or isinstance(found, type):
            return found
        raise pickle.UnpicklingError(f"{module}.{name} does not belong in a checkpoint")

    def _part(self, kind: str, name: str) -> object:
        guide = self._room.guide
        if kind == "words":
            return self._room.words
        if guide is None:
            raise pickle.UnpicklingError(f"there is no lesson with a {kind} {name}")
        if kind == "question":
            return guide.scenario.question(name)
        if kind == "goal":
            return next(goal for goal in guide.scenario.goals if goal.id == name)
        return guide.lesson if kind == "lesson" else guide.scenario
