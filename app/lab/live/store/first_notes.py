"""The initial notes of a saved room: its setup, and the actions taken before saving began."""

from __future__ import annotations

from app.lab.live.notes import notebook_records
from app.lab.live.room import Room
from app.lab.saving.notes import Note
from app.lab.saving.records import (
    BranchForked,
    BranchNamed,
    BranchSelected,
    DesignsResumed,
    DirectiveRefused,
    DirectiveRun,
    EdgeReached,
    QuestionAnswered,
    RoomOpened,
    RoomRecord,
    SkippingBegan,
    SkippingEnded,
)
from raft_core import ENGINE_VERSION
from raft_core.sim.timeline import Branch


def first_notes(room: Room, created: int) -> list[Note]:
    """Return the room's setup followed by its history. `created` is a Unix timestamp."""
    opened = RoomOpened(
        engine=ENGINE_VERSION,
        edition=room.edition,
        script=room.script,
        title=room.title,
        language=room.words.tag,
        lesson=room.lesson_name,
        revision=room.revision,
        created=created,
        life=room.generations.now.name,
        replay=room.replay.model_dump() if room.replay is not None else None,
        is_signable=room.is_signable,
    )
    return [Note.of(opened), *history_of(room), *map(Note.of, notebook_records(room.session.notebook))]


def history_of(room: Room) -> list[Note]:
    """Return notes that reproduce an unsaved room's actions and answers, branch by branch."""
    records: list[RoomRecord] = []
    for branch in room.session.timeline.branches.values():
        if branch.parent is not None:
            replaces = branch.id in room.broadcast.replacements
            records.append(
                BranchForked(branch=branch.parent.id, position=branch.fork_position, id=branch.id, replaces=replaces)
            )
        if branch.name != branch.id:
            records.append(BranchNamed(branch=branch.id, name=branch.name))
        # At one position, an answer precedes the refusal that decides it, and an intervention ends the position.
        answers = _answers(room, branch)
        actions: list[QuestionAnswered | DirectiveRefused | DirectiveRun] = [
            *answers,
            *_refusals(room, branch),
            *_acts(branch),
        ]
        actions.sort(key=lambda each: each.edge.position)
        records += actions
        records.append(EdgeReached(branch=branch.id, at=[branch.last_position, branch.now_us]))
        if answers:
            records.append(DesignsResumed(branch=branch.id))
    if room.guide is not None and (skipped := room.guide.progress(room.branch).skipped):
        goals, questions = sorted(skipped.goals), sorted(skipped.questions)
        records.insert(0, SkippingBegan(branch=room.session.main.id, at=[0, 0], goals=goals, questions=questions))
        records.append(SkippingEnded(branch=branch.id))
    if room.branch is not branch:
        records.append(BranchSelected(branch=room.branch.id))
    return list(map(Note.of, records)) if len(records) > 1 or room.branch.now_us else []


def _acts(branch: Branch) -> list[DirectiveRun]:
    return [
        DirectiveRun(branch=branch.id, at=[each.position - 1, each.time_us], directive=each.directive, who=each.who)
        for each in branch.recorded.values()
    ]


def _refusals(room: Room, branch: Branch) -> list[DirectiveRefused]:
    """Return the refused directives that affected the lesson, except those inherited from the parent."""
    if room.guide is None:
        return []
    inherited = room.guide.declined(branch.parent) if branch.parent is not None else ()
    return [
        DirectiveRefused(
            branch=branch.id, at=[each.position, each.time_us], rule=each.rule, directive=each.directive, who=each.who
        )
        for each in room.guide.declined(branch)
        if each not in inherited
    ]


def _answers(room: Room, branch: Branch) -> list[QuestionAnswered]:
    """Return the answers. All branches share them, so only the root branch lists them."""
    if room.guide is None or branch.parent is not None:
        return []
    records = []
    for answer in room.guide.extras(branch).answers:
        position = answer.given_at if answer.given_at is not None else answer.position
        step = room.session.timeline.step(branch, position)
        records.append(
            QuestionAnswered(
                branch=branch.id,
                at=[position, step.time_us if step is not None else 0],
                question=answer.question,
                choice=answer.choice or answer.late_choice or None,
                answered_s=answer.answered_s,
                is_late=bool(answer.late_choice),
                told=True,
            )
        )
    return records
