"""The initial notes of a saved room: its setup, and the actions taken before saving began."""

from __future__ import annotations

from app.lab.live.room import Room
from app.lab.saving.notes import (
    ANSWERED,
    BRANCH_SELECTED,
    DESIGNS,
    DID,
    FORKED,
    NAMED,
    OPENED,
    REACHED,
    REFUSED,
    SKIPPED,
    SKIPPING,
    Note,
)
from raft_core import ENGINE_VERSION
from raft_core.sim.timeline import Branch


def first_notes(room: Room, created: int) -> list[Note]:
    """Return the `OPENED` note followed by the room's history. `created` is a Unix timestamp."""
    opened = {
        "engine": ENGINE_VERSION,
        "edition": room.edition,
        "script": room.script,
        "title": room.title,
        "language": room.words.tag,
        "lesson": room.lesson_name,
        "revision": room.revision,
        "created": created,
        "life": room.generations.now.name,
        "replay": room.replay.model_dump() if room.replay is not None else None,
    }
    return [Note(OPENED, opened), *history_of(room)]


def history_of(room: Room) -> list[Note]:
    """Return notes that reproduce an unsaved room's actions and answers, branch by branch."""
    notes: list[Note] = []
    for branch in room.session.timeline.branches.values():
        if branch.parent is not None:
            forked = {"branch": branch.parent.id, "position": branch.fork_position, "id": branch.id}
            replaces = {"replaces": True} if branch.id in room.broadcast.replacements else {}
            notes.append(Note(FORKED, {**forked, **replaces}))
        if branch.name != branch.id:
            notes.append(Note(NAMED, {"branch": branch.id, "name": branch.name}))
        # At one position, an answer precedes the refusal that decides it, and an intervention ends the position.
        actions = [*_answers(room, branch), *_refusals(room, branch), *_acts(branch)]
        actions.sort(key=lambda note: note.edge.position)
        notes += actions
        notes.append(Note(REACHED, {"branch": branch.id, "at": [branch.last_position, branch.now_us]}))
        if any(note.kind == ANSWERED for note in actions):
            notes.append(Note(DESIGNS, {"branch": branch.id}))
    if room.guide is not None and (skipped := room.guide.progress(room.branch).skipped):
        notes.insert(0, Note(SKIPPING, {"branch": room.session.main.id, "at": [0, 0], **skipped.document()}))
        notes.append(Note(SKIPPED, {"branch": branch.id}))
    if room.branch is not branch:
        notes.append(Note(BRANCH_SELECTED, {"branch": room.branch.id}))
    return notes if len(notes) > 1 or room.branch.now_us else []


def _acts(branch: Branch) -> list[Note]:
    return [
        Note(
            DID,
            {
                "branch": branch.id,
                "at": [record.position - 1, record.time_us],
                "directive": record.directive,
                "who": record.who,
            },
        )
        for record in branch.recorded.values()
    ]


def _refusals(room: Room, branch: Branch) -> list[Note]:
    """Return notes for the refused directives that affected the lesson, except those inherited from the parent."""
    if room.guide is None:
        return []
    inherited = room.guide.declined(branch.parent) if branch.parent is not None else ()
    return [
        Note(
            REFUSED,
            {
                "branch": branch.id,
                "at": [each.position, each.time_us],
                "rule": each.rule,
                "directive": each.directive,
                "who": each.who,
            },
        )
        for each in room.guide.declined(branch)
        if each not in inherited
    ]


def _answers(room: Room, branch: Branch) -> list[Note]:
    """Return notes for the answers. All branches share them, so only the root branch lists them."""
    if room.guide is None or branch.parent is not None:
        return []
    notes = []
    for answer in room.guide.extras(branch).answers:
        position = answer.given_at if answer.given_at is not None else answer.position
        step = room.session.timeline.step(branch, position)
        at = [position, step.time_us if step is not None else 0]
        said = {
            "question": answer.question,
            "choice": answer.choice or answer.late_choice or None,
            **({"is_late": True} if answer.late_choice else {}),
            "answered_s": answer.answered_s,
            "told": True,
        }
        notes.append(Note(ANSWERED, {"branch": branch.id, "at": at, **said}))
    return notes
