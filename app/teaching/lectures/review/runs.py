"""A round's run and the presenter's other branches, as scripts whose notes tell the presented steps."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Final

from app.lab.live.recording import join_in_slices
from app.lab.live.room import Room
from app.learning.lessons import Progress, Question
from app.learning.lessons.document import question_document
from app.learning.lessons.marks import LAB
from app.learning.lessons.render import plain_html
from app.teaching.lectures.review.presented import is_finished
from app.teaching.lectures.review.texts import ReviewTexts
from raft_core.analysis.facts.action_sentences import describe_action
from raft_core.analysis.facts.actions import RunAction, list_actions
from raft_core.export.script import script_parts
from raft_core.notes import MAX_NOTES, MAX_TARGETS, MAX_TEXT, MAX_TITLE, TARGET, Notebook, NoteError, RunNote, make_note
from raft_core.sim.timeline import Branch, Lineage

MAX_NAMED_ACTIONS: Final = 3
"""The number of actions by which a branch is described."""
MAX_IDLE_STEPS: Final = 500
"""The steps that are kept after the last action. A presenter may leave the cluster running for many minutes."""

type NoteAt = tuple[int, RunNote]


@dataclass(slots=True, frozen=True)
class ReviewedRun:
    """A branch as a script. `actions` describes the first ways in which it differs from the round's main run."""

    script: str
    actions: list[str]


async def list_runs(room: Room, presented: Sequence[int]) -> list[ReviewedRun]:
    """Return the main run, followed by each branch on which the presenter did something else.

    The main run has finished the latest step, with the fewest actions that the lesson didn't ask for.
    """
    timeline, guide = room.session.timeline, room.guide

    def rank(branch: Branch) -> tuple[int, int]:
        if guide is None:
            return 0, 0
        farthest = max((at for at in presented if is_finished(guide.progress(branch), at)), default=-1)
        return -farthest, len(guide.unexpected(branch))

    replaced = [timeline.branches[each].parent for each in room.broadcast.replacements]
    actions: dict[Branch, list[RunAction]] = {}
    for branch in timeline.branches.values():
        if branch not in replaced and (branch.last_position or guide is not None):
            actions[branch] = list_actions(timeline, branch)
            await room.give_way()
    # When the lab restores a lesson's run, it repeats the same actions at slightly different times.
    keys = {branch: [(each.script, 0 if guide else each.first) for each in done] for branch, done in actions.items()}
    ranked, runs = sorted(actions, key=rank), list[ReviewedRun]()
    for branch in ranked[:1]:
        runs.append(ReviewedRun(await _write_script(room, branch, presented, None), []))
    for branch in actions:
        key, others = keys[branch], ranked[: ranked.index(branch)]
        is_repeated = any(keys[each] == key for each in others)
        is_continued = any(len(each) > len(key) and each[: len(key)] == key for each in keys.values())
        own = actions[branch][_count_shared(key, keys[ranked[0]]) :]
        if not (is_repeated or is_continued) and any(each.records[0].who != LAB for each in own):
            sentences = [describe_action(timeline, branch, each) for each in own[:MAX_NAMED_ACTIONS]]
            runs.append(ReviewedRun(await _write_script(room, branch, presented, own[0]), list(sentences)))
    return runs


def _count_shared(one: Sequence[object], other: Sequence[object]) -> int:
    """Return the length of the common prefix."""
    pairs = enumerate(zip(one, other, strict=False))
    return next((at for at, (mine, theirs) in pairs if mine != theirs), min(len(one), len(other)))


async def _write_script(room: Room, branch: Branch, presented: Sequence[int], turn: RunAction | None) -> str:
    """Return a branch's script. If it leaves the main run with the action `turn`, its notes start there."""
    timeline, records = room.session.timeline, room.session.timeline.recorded(branch)
    notes = [(each.position, each.note) for each in room.session.notebook.on(branch)]
    if room.guide is not None:
        progress = room.guide.progress(branch)
        notes += [each for at in presented if is_finished(progress, at) for each in _tell_step(progress, at)]
    if turn is not None:
        says = room.words(ReviewTexts.what_if(describe_action(timeline, branch, turn)))
        notes = [(turn.last, _plain_note(says)), *(each for each in notes if each[0] >= turn.first)]
    last_action, last_note = records[-1].position if records else 0, max((at for at, _ in notes), default=0)
    end = min(branch.last_position, max(last_action + MAX_IDLE_STEPS, last_note))
    notebook = Notebook(_shorten(room.title, MAX_TITLE))
    if not notes or end > last_note:
        notes = [*notes[: MAX_NOTES - 1], (end, _plain_note(room.words(ReviewTexts.run_ends())))]
    for position, note in notes[:MAX_NOTES]:
        notebook = notebook.with_note(branch, position, note)
    steps = Lineage(timeline, replace(branch, last_position=end))
    parts = script_parts(timeline.scenario, steps, records, steps[-1].time_us if end else 0, notebook)
    return await join_in_slices(parts, room.give_way)


def _tell_step(progress: Progress, at: int) -> list[NoteAt]:
    """Return the notes for a finished step: its question, and then its figure or its conclusion."""
    step, began = progress.scenario.steps[at], progress.began
    is_example, figure = progress.scenario.run is not None, progress.figures.get(at)
    says = plain_html(step.reveal) or step.text or step.title
    if figure is None:
        notes = [(max(progress.start_of(at), *began[at : at + 2]), _plain_note(says))]
    elif figure.notes:
        notes = [(figure.position, _plain_note(note.says, note.targets)) for note in figure.notes]
    else:
        notes = [(figure.position, _plain_note("" if is_example and figure.focus else says, figure.focus))]
    if step.question is not None and (asked := progress.asked(step.question.id)) is not None:
        question, (position, first) = _question_note(progress, step.question), notes[0]
        if is_example and question.question:
            # The author wrote the question and its outcome as one note.
            notes[0] = position, replace(question, says=first.says if figure else "", targets=first.targets)
        else:
            notes.insert(0, (max(asked.position, progress.start_of(at)), question))
    return notes


def _question_note(progress: Progress, question: Question) -> RunNote:
    """Return a note that asks a question again, or one that only quotes it if its answers don't fit into a note."""
    asked = question_document(question, progress)
    ids, answers = ([option[field] for option in asked["options"]] for field in ("id", "says"))
    right = ids.index(asked["came_true"]) if asked["came_true"] in ids else None
    if right is not None or question.is_opinion:
        with suppress(NoteError):
            return make_note("", (), asked["prompt"], answers, right)
    return _plain_note(asked["prompt"])


def _plain_note(says: str, targets: Sequence[str] = ()) -> RunNote:
    """Return a note with as much of a text and of a figure's targets as a note can have."""
    return RunNote(_shorten(says, MAX_TEXT), tuple(dict.fromkeys(filter(TARGET.fullmatch, targets)))[:MAX_TARGETS])


def _shorten(text: str, limit: int) -> str:
    line = "".join(filter(str.isprintable, " ".join(text.split())))
    return line if len(line) <= limit else f"{line[: limit - 1].rstrip()}…"
