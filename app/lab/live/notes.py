"""A room's title, notes and marks: the frames that edit them, their records, and the frame that shows them."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import asdict
from typing import Final

from app.common.errors import RequestError, as_sentence
from app.common.file_names import stem_of
from app.common.wire.browser import DeleteNote, Intervene, MarkTargets, RenameRun, SaveNote
from app.common.wire.server import Accepted, RunNotes, SentNote
from app.lab.live.branching import check_position
from app.lab.live.puzzle_rules import PUZZLE, PuzzleRefusals
from app.lab.live.room import Room
from app.lab.saving.records import NoteDeleted, RunAnnotated
from raft_core.notes import MAX_TITLE, Notebook, NoteError, NoteProblems, asked_at, clean_targets, clean_text, make_note
from raft_core.script import parse_directive
from raft_core.script.notes import AddNote, Annotation, SetMarks, SetTitle, annotate
from raft_core.script.puzzles import SetPuzzle
from raft_core.session import Session
from raft_core.sim.timeline import MAIN, Branch

NOTES: Final = "notes"
"""The kind of notice that has the notes."""


async def edit_notes(room: Room, frame: SaveNote | DeleteNote | RenameRun | MarkTargets) -> None:
    """Apply a change. Raises RequestError if it is invalid."""
    async with room.writing():
        with _refusing(room):
            match frame:
                case SaveNote():
                    note = make_note(frame.says, frame.targets, frame.question, frame.answers, frame.right)
                    _write(room, AddNote(note), room.broadcast.stream(frame.branch).branch, frame.position, frame.id)
                case RenameRun():
                    _write(room, SetTitle(clean_text(frame.title, MAX_TITLE)), room.session.main, 0)
                case MarkTargets():
                    _write(room, SetMarks(clean_targets(frame.targets)), room.session.main, 0)
                case DeleteNote():
                    if set_notebook(room, room.session.notebook.without_note(frame.id)):
                        room.log.note(NoteDeleted(branch=MAIN, id=frame.id))


async def write_annotation(room: Room, frame: Intervene, action: Annotation) -> Accepted:
    """Apply a line of script that the user has typed, at the moment on their screen. Raises RequestError."""
    async with room.writing():
        branch = room.broadcast.stream(frame.branch).branch
        position = branch.last_position if frame.position is None else frame.position
        with _refusing(room):
            _write(room, action, branch, position)
        return Accepted(request=frame.request, branch=branch.id, position=position)


@contextmanager
def _refusing(room: Room) -> Iterator[None]:
    """Turn a NoteError into a RequestError, and tell the browser which notes there still are."""
    try:
        yield
    except NoteError as error:
        room.tell(notes_frame(room.session), NOTES, for_newcomers=True)
        raise RequestError("bad_note", as_sentence(error.says)) from None


def _write(room: Room, action: Annotation, branch: Branch, position: int, identity: str = "") -> None:
    check_position(branch, position)
    if room.owner is not None and isinstance(action, AddNote) and action.note.question:
        # Every viewer gets all notes, so a class would get the answer together with the question.
        raise NoteError(NoteProblems.question_in_class())
    if isinstance(action, SetPuzzle):
        _check_author(room, action)
    if set_notebook(room, annotate(room.session.notebook, action, branch, position, identity)):
        # A replay must reach the note's step before it reads the note.
        room.log.mark(room.branch)
        room.log.note(RunAnnotated(branch=branch.id, position=position, directive=action.directive, id=identity))


def _check_author(room: Room, action: SetPuzzle) -> None:
    """Raise RequestError unless a `puzzle` line is an author's, in their own sandbox."""
    if room.puzzle.terms is not None or action.terms.student:
        raise RequestError(PUZZLE, PuzzleRefusals.fixed_line())
    if room.owner is not None or room.guide is not None or room.processes is not None:
        raise RequestError(PUZZLE, PuzzleRefusals.not_here())


def set_notebook(room: Room, notebook: Notebook) -> bool:
    """Replace a room's notebook and send it to the viewers. Return whether it has changed."""
    if notebook == room.session.notebook:
        return False
    room.session.notebook = notebook
    room.tell(notes_frame(room.session), NOTES, for_newcomers=True)
    room.tell_puzzle()
    return True


def redo_notes(room: Room, branch: Branch, record: RunAnnotated | NoteDeleted) -> None:
    """Repeat a change from the room's log."""
    notebook = room.session.notebook
    if isinstance(record, NoteDeleted):
        set_notebook(room, notebook.without_note(record.id))
    elif isinstance(action := parse_directive(record.directive), Annotation):
        set_notebook(room, annotate(notebook, action, branch, record.position, record.id))


def notebook_records(notebook: Notebook) -> list[RunAnnotated]:
    """Return the records that restore a notebook."""
    actions = [SetTitle(notebook.title)] * bool(notebook.title) + [SetMarks(notebook.marks)] * bool(notebook.marks)
    records = [RunAnnotated(branch=MAIN, position=0, directive=action.directive) for action in actions]
    if notebook.puzzle is not None:
        line = SetPuzzle(notebook.puzzle).directive
        records.append(RunAnnotated(branch=MAIN, position=notebook.puzzle_start, directive=line))
    return records + [
        RunAnnotated(branch=each.branch, position=each.position, directive=AddNote(each.note).directive, id=each.id)
        for each in notebook.notes
    ]


def notes_frame(session: Session) -> RunNotes:
    """Return the frame with the notes of all branches."""
    notebook, sent = session.notebook, []
    for branch in session.timeline.branches.values():
        previous = 0
        for each in notebook.on(branch):
            if each.branch == branch.id:
                asked = asked_at(session.timeline, branch, each, previous) if each.note.question else each.position
                place = {"id": each.id, "branch": each.branch, "position": each.position, "asked_at": asked}
                sent.append(SentNote.model_validate({**place, **asdict(each.note)}))
            previous = each.position
    sent.sort(key=lambda each: each.position)
    return RunNotes(title=notebook.title, marks=list(notebook.marks), notes=sent)


def file_stem(notebook: Notebook, room: str, branch: str) -> str:
    """Return the name of a branch's downloads without the extension, which is made from the title if there is one."""
    words = stem_of(notebook.title)
    if not words:
        return f"orbital-raft-{room[:6]}-{branch}"
    return words if branch == MAIN else f"{words}-{branch}"
