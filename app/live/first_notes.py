"""The first notes of a room that is saved: how it was opened, and what was done in it until then."""

from __future__ import annotations

from app.live.room import Room
from app.persistence.notes import ANSWERED, BRANCH_SELECTED, DESIGNS, DID, FORKED, NAMED, OPENED, REACHED, Note
from raft_core import ENGINE_VERSION
from raft_core.sim.timeline import Branch


def first_notes(room: Room, created: int) -> list[Note]:
    """How a room was opened, at a time in seconds since 1970, and what was done in it since."""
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
    """What was done in a room that was not kept so far: branch by branch, with the answers of its lesson."""
    notes: list[Note] = []
    for branch in room.session.timeline.branches.values():
        if branch.parent is not None:
            notes.append(Note(FORKED, {"branch": branch.parent.id, "position": branch.fork_position, "id": branch.id}))
        if branch.name != branch.id:
            notes.append(Note(NAMED, {"branch": branch.id, "name": branch.name}))
        doings = sorted([*_answers(room, branch), *_acts(branch)], key=lambda note: note.edge.position)
        notes += doings
        notes.append(Note(REACHED, {"branch": branch.id, "at": [branch.last_position, branch.now_us]}))
        if any(note.kind == ANSWERED for note in doings):
            notes.append(Note(DESIGNS, {"branch": branch.id}))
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


def _answers(room: Room, branch: Branch) -> list[Note]:
    """The answers. They belong to the learner, not to a branch, so the first branch lists them."""
    if room.guide is None or branch.parent is not None:
        return []
    notes = []
    for answer in room.guide.extras(branch).answers:
        position = answer.given_at if answer.given_at is not None else answer.position
        step = room.session.timeline.step(branch, position)
        at = [position, step.time_us if step is not None else 0]
        said = {
            "question": answer.question,
            "choice": answer.choice or None,
            "answered_s": answer.answered_s,
            "told": True,
        }
        notes.append(Note(ANSWERED, {"branch": branch.id, "at": at, **said}))
    return notes
