"""A checkpoint: a room as it stood once, so that it can be opened without taking every step again.

It holds the newest world of each branch and few of the earlier ones. All that lies between follows from them, and is
computed when somebody looks at it. The journal stays the truth: a checkpoint counts only for the program that wrote it,
the same lesson, and notes that begin with those that it contains.

It is written with pickle, because it consists of some hundred thousand small objects that refer to each other, and
nothing else reads these in a fraction of a second. A pickle can name any function of Python. So the file is signed with
the server's key, and what is read can name nothing but the classes of a room.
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
from app.languages import Words
from app.lessons import Goal, Lesson, Scenario
from app.lessons.question import Design, Number, Order, Pick, Prediction
from app.live.room import Room
from app.persistence.notes import REACHED, Note, Place
from raft_core import ENGINE_VERSION
from raft_core.sim import world

CODE: Final = ("raft_core", "app.lessons", "app.live", "app.wire")
"""The packages whose objects a checkpoint holds. With any change in them, it is worth nothing."""
FUNCTIONS: Final = {("functools", "partial"), ("collections", "deque"), ("raft_core.edition", "rules_of")}
PACKING: Final = 1


def written(room: Room, place: Place) -> bytes:
    """A room as it stands after the notes up to a place. Callers hold its write lock."""
    stamp = {"code": code_digest(), "lesson": _lesson_digest(room), "place": place, "steps": room.steps_taken}
    picture = BytesIO()
    _Writer(picture).dump((room.session, room.broadcast, room.guide))
    return json.dumps(stamp).encode() + b"\n" + picture.getvalue()


def packed(content: bytes) -> bytes:
    """A checkpoint as it is kept. This may happen in another thread."""
    stamp, _, picture = content.partition(b"\n")
    return stamp + b"\n" + compress(picture, PACKING)


def opened(room: Room, content: bytes, notes: Sequence[Note]) -> Sequence[Note] | None:
    """Bring a new room to where a checkpoint was taken. Returns the notes after it, or None if it does not fit."""
    stamp, _, picture = content.partition(b"\n")
    known = json.loads(stamp)
    if known["code"] != code_digest() or known["lesson"] != _lesson_digest(room):
        return None
    after = Place(*known["place"]).after(notes)
    if after is None:
        return None
    session, broadcast, guide = _Reader(decompress(picture), room).load()
    room.session, room.broadcast, room.guide = session, broadcast, guide
    room.steps_taken = room.saved_steps = known["steps"]
    for branch in session.timeline.branches.values():
        for finding in session.checks(branch).findings:
            room.expect_violation(finding.property)
    return list(dropwhile(lambda note: _is_behind(note, room), after))


def _is_behind(note: Note, room: Room) -> bool:
    """Whether a note only says that time ran to where the checkpoint is, or less far."""
    if note.kind != REACHED:
        return False
    branch, edge = room.broadcast.stream(note.data["branch"]).branch, note.edge
    return (edge.position, edge.time_us) <= (branch.last_position, branch.now_us)


@lru_cache(maxsize=1)
def code_digest() -> str:
    """What the program consists of that writes and reads checkpoints."""
    # Compiled objects are saved in another form.
    digest = hashlib.sha256(f"{ENGINE_VERSION} {Path(world.__file__).suffix}".encode())
    top = {"raft_core": Path(raft_core.__path__[0]), "app": Path(app.__path__[0])}
    for package in CODE:
        name, *inner = package.split(".")
        for path in sorted(top[name].joinpath(*inner).rglob("*.py")):
            digest.update(path.read_bytes())
    return digest.hexdigest()


def _lesson_digest(room: Room) -> str:
    """The lesson of a room as it is today, in the language of the room."""
    lesson = repr(room.guide.scenario) if room.guide is not None else ""
    return hashlib.sha256(f"{room.words.tag}\n{lesson}".encode()).hexdigest()


def part_of_room(kind: str, name: str) -> object:
    """Stands in a checkpoint for what the room has anyway: its language, and the parts of its lesson."""
    raise pickle.UnpicklingError(f"{kind} {name} belongs to a room")


def _by_name(kind: str) -> Callable[[Any], tuple[Callable[..., object], tuple[str, str]]]:
    return lambda part: (part_of_room, (kind, part.tag if kind == "words" else part.id))


class _Writer(pickle.Pickler):
    """Names the parts of a lesson in place of saving them."""

    def __init__(self, file: BytesIO) -> None:
        super().__init__(file, pickle.HIGHEST_PROTOCOL)
        self.dispatch_table = {
            **copyreg.dispatch_table,
            **dict.fromkeys((Design, Number, Order, Pick, Prediction), _by_name("question")),
            Goal: _by_name("goal"),
            Scenario: _by_name("scenario"),
            Lesson: _by_name("lesson"),
            Words: _by_name("words"),
        }


class _Reader(pickle.Unpickler):
    """Knows the classes of a room and nothing else."""

    def __init__(self, picture: bytes, room: Room) -> None:
        super().__init__(BytesIO(picture))
        self._room = room

    def find_class(self, module: str, name: str) -> Any:  # noqa: ANN401 - as in the class above
        """What a checkpoint may name. Raises UnpicklingError for anything else."""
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
