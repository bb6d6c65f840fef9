"""The export of a lecture as a streamed ZIP archive of signed traces."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Container, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from time import gmtime, time
from typing import Final
from zipfile import ZIP_DEFLATED, ZipFile

from app.common.archives import archive_entry
from app.common.security import Signer
from app.common.texts import Errors
from app.lab.live.guide import Guide
from app.lab.live.own_work import OwnTrace, entries_of_private_room, entries_with_all_answers
from app.lab.live.puzzles import best_branch
from app.lab.live.recording import header_of, sign
from app.lab.live.room import Room
from app.learning.lessons.marks import PRESENTER
from app.teaching.grading.formats.tables import csv_text
from app.teaching.grading.lecture import LectureGrading, write_grading
from app.teaching.grading.sources import GRADING
from app.teaching.lectures.answers import counted_answers
from app.teaching.lectures.asked import asked_questions
from app.teaching.lectures.session import LectureSession
from app.teaching.lectures.state import LectureState, Member, Private, Round, Vote
from raft_core.sim.timeline import Branch
from raft_core.trace.record import Answered, Extras

INDEX: Final = "members.csv"
COLUMNS: Final = ("participant", "name", "file", "kind", "lesson", "left_class_at")


@dataclass(slots=True, frozen=True)
class Job:
    """One room to export: a member's `private` room, or else the presenter's room of a round.

    `kind` is "class" for the presenter's run, "own" for a private room, and "followed" for a member's votes in the
    presenter's run.
    """

    kind: str
    member: Member
    round: Round
    private: Private | None = None

    @property
    def room(self) -> str:
        """The room's ID."""
        return self.private.room if self.private is not None else self.round.room


async def archive(
    session: LectureSession,
    signer: Signer,
    names: bool,
    lost: list[Job] | None = None,
    only: Container[str] | None = None,
    grading: LectureGrading | None = None,
) -> AsyncIterator[bytes]:
    """Yield the archive in chunks: the traces of the lecture, of private rooms, and of answers given while following.

    Rooms that cannot be opened are appended to `lost`. `only` restricts it to the students with these member IDs.
    `grading` is included for `orbital-raft grade`.
    """
    sink = _Sink()
    index: list[Sequence[object]] = [COLUMNS]
    with ZipFile(sink, "w", ZIP_DEFLATED) as folder:
        for job in list_jobs(session, only):
            was_awake = session.known_room(job.room) is not None
            room = await session.load_room(job.room)
            participant = job.member.name if names else job.member.pseudonym
            shown = job.member.name if names else ""
            left_at = job.private.position if job.private is not None else ""
            if room is None:
                if lost is not None:
                    lost.append(job)
                # List the lost room, so that the missing work is noticed.
                index.append((participant, shown, "", f"{job.kind}, lost", "", left_at))
                continue
            lesson = room.lesson_name
            for entry in _entries(session.state, job, room):
                header = header_of(room.id, lesson, participant, entry.given_until, room.revision)
                text = sign(await room.trace(entry.branch, header, entry.extras, room.give_way), signer)
                name = f"{_folder(job.member, names)}/{job.kind}-{room.id[:6]}-{entry.branch.id}.trace.jsonl"
                _write(folder, name, text)
                index.append((participant, shown, name, job.kind, lesson, left_at))
            if job.private is not None and not was_awake and not room.viewers:
                session.rooms.close(room, "idle", Errors.room_closed_after_viewing())
            yield sink.take()
            await asyncio.sleep(0)
        _write(folder, INDEX, csv_text(index))
        if grading is not None:
            _write(folder, GRADING, write_grading(grading, signer.key))
    yield sink.take()


async def trace_of(session: LectureSession, signer: Signer, job: Job) -> str | None:
    """Return the trace of a job's best branch, or None if its room is lost."""
    room = await session.load_room(job.room)
    entries = _entries(session.state, job, room) if room is not None else []
    entry = max(entries, key=lambda each: each.points or 0, default=None)
    if room is None or entry is None:
        return None
    header = header_of(room.id, room.lesson_name, job.member.name, entry.given_until, room.revision)
    return sign(await room.trace(entry.branch, header, entry.extras, room.give_way), signer)


def list_jobs(session: LectureSession, only: Container[str] | None) -> Iterator[Job]:
    """Yield the presenter's runs, and those of all students or of `only` some members."""
    state, presenter = session.state, session.state.presenter
    if presenter is not None:
        yield from (Job("class", presenter, each) for each in state.rounds)
    for member in state.students:
        if only is not None and member.id not in only:
            continue
        yield from (Job("own", member, state.rounds[private.round], private) for private in member.rooms)
        for each in state.rounds:
            if _ballots(state, member, each):
                yield Job("followed", member, each)


def _entries(state: LectureState, job: Job, room: Room) -> list[OwnTrace]:
    if room.guide is None:
        return [OwnTrace(best_branch(room), Extras())]
    if job.kind == "class":
        return [OwnTrace(room.branch, room.guide.extras(room.branch))]
    if job.private is None:
        given = _ballots(state, job.member, job.round)
        entries = _followed(state, job.round, given, room, room.guide)
    else:
        own_entries = entries_of_private_room if state.grading_version == 1 else entries_with_all_answers
        entries, given = own_entries(room, job.private), job.private.answers
    counted = counted_answers(state, job.member, job.round).items()
    earlier = {question: vote for question, vote in counted if question in given and vote.order < given[question].order}
    return [_dated_after(entry, earlier) for entry in entries]


def _dated_after(entry: OwnTrace, earlier: Mapping[str, Vote]) -> OwnTrace:
    """Date a trace's answers after the `earlier` ones. Of two answers in one second, a grader would take the better."""
    answers = tuple(
        replace(each, answered_s=max(each.answered_s, earlier[each.question].at + 1))
        if each.question in earlier and each.answered_s is not None
        else each
        for each in entry.extras.answers
    )
    return replace(entry, extras=replace(entry.extras, answers=answers))


def _followed(
    state: LectureState, taught: Round, given: Mapping[str, Vote], room: Room, guide: Guide
) -> list[OwnTrace]:
    """Return the presenter's active branch with a member's votes, and each other branch that decided one of them.

    A vote that the presenter skipped has no verdict, so its question stays skipped in the trace.
    """
    polls, graded = taught.polls.values(), asked_questions(state, taught.lesson or "")
    passed = {poll.id for poll in polls if poll.came_true is None and (taught.scenario, poll.id) in graded}
    ballots: dict[Branch, list[Answered]] = {room.branch: []}
    for poll in polls:
        vote = given.get(poll.id)
        # A design from a private room is tested there.
        if vote is not None and not (vote.alone and guide.scenario.question(poll.id).is_per_branch):
            branch = _deciding_branch(room, guide, poll.id)
            if vote.is_void:
                # On a branch without a verdict, the vote still counts as participation.
                branch = room.session.timeline.branches[vote.branch]
                if guide.question(branch, guide.scenario.question(poll.id)).decided_on == branch.id:
                    continue
            asked = guide.progress(branch).asked(poll.id)
            # The vote may have been cast on a longer branch.
            position = asked.position if asked and vote.position > branch.last_position else vote.position
            if (tested := _tested_repair(guide, branch, poll.id)) is not None:
                ballots.setdefault(branch, []).append(replace(tested, answered_s=vote.at))
            elif position <= branch.last_position:
                answer = Answered(poll.id, vote.choice or "", position, vote.right, answered_s=vote.at)
                ballots.setdefault(branch, []).append(answer)
    entries = []
    for branch, votes in ballots.items():
        declined = tuple(replace(each, who=PRESENTER) for each in guide.declined(branch))
        skipped = guide.progress(branch).skipped
        judged = {each.question for each in votes if given[each.question].is_decided}
        if state.grading_version == 1:
            # A skipped vote is judged too, unless another round has graded its question.
            judged = {each.question for each in votes} - (passed & skipped.questions)
        skipped = replace(skipped, questions=skipped.questions - judged)
        extras = Extras((*_skips(guide, branch, votes), *votes), declined=declined, skipped=skipped)
        entries.append(OwnTrace(branch, extras, branch.last_position))
    return entries


def _tested_repair(guide: Guide, branch: Branch, question: str) -> Answered | None:
    """Return the presenter's answer if it is a repair. The run depends on it, and a vote for a design has no points."""
    answers = (each for each in guide.extras(branch).answers if each.question == question and each.choice)
    return next((each for each in answers if guide.scenario.question(question).rewinds), None)


def _skips(guide: Guide, branch: Branch, ballots: Sequence[Answered]) -> Iterator[Answered]:
    """Yield a skip for each earlier question without a ballot. An open one keeps a replay from asking the next."""
    remaining = {ballot.question for ballot in ballots}
    for given in guide.extras(branch).answers:
        if remaining and given.question not in remaining and guide.progress(branch).asked(given.question):
            yield Answered(given.question, "", given.position, None, given.given_at)
        remaining.discard(given.question)


def _deciding_branch(room: Room, guide: Guide, question: str) -> Branch:
    """Return the active branch, unless it was forked off before the run decided a question."""
    # A branch that has skipped the question knows nothing of its outcome.
    branches = (room.branch, *room.session.timeline.branches.values())
    asked = (guide.question(branch, each) for branch in branches for each in guide.asked(branch) if each.id == question)
    decided = next(asked, None)
    if decided is None or decided.decided_on is None or decided.position is None:
        return room.branch
    here, shared = room.branch, room.branch.last_position
    while here.id != decided.decided_on and here.parent is not None:
        here, shared = here.parent, min(shared, here.fork_position)
    is_shared = here.id == decided.decided_on and decided.position <= shared
    return room.branch if is_shared else room.session.timeline.branches[decided.decided_on]


def _ballots(state: LectureState, member: Member, taught: Round) -> dict[str, Vote]:
    """Return a member's votes on a round's lesson questions, except those that a private room judges.

    It judges the skips made there, and the answers whose outcome it has reached.
    """
    rooms = [private for private in member.rooms if state.rounds[private.round] is taught]
    return {
        poll.id: vote
        for poll in taught.polls.values()
        if not poll.own and (vote := poll.votes.get(member.id)) is not None
        if not vote.alone or (vote.choice is not None and not _is_judged_privately(rooms, poll.id, vote))
    }


def _is_judged_privately(rooms: Sequence[Private], question: str, vote: Vote) -> bool:
    """Return whether a private room has decided an answer that counts instead of the vote."""
    answers = sorted((each.answers[question] for each in rooms if question in each.answers), key=lambda a: a.order)
    if vote.is_decided:
        # Later answers don't replace it. Earlier versions recorded a vote before the answer that it was copied from.
        answers = answers[:1] + [each for each in answers[1:] if each.order < vote.order]
    return any(each.is_decided for each in answers)


def _folder(member: Member, names: bool) -> str:
    """Return a member's folder name. It includes the pseudonym, because two names can map to the same file name."""
    if not names:
        return member.pseudonym
    safe = "".join(letter if letter.isalnum() or letter in " -_" else "_" for letter in member.name)
    # A leading "-" would make the file's cell in the index look like a formula.
    return f"{safe.strip(' -')} ({member.pseudonym})".strip()


def _write(folder: ZipFile, name: str, text: str) -> None:
    folder.writestr(archive_entry(name, gmtime(time())[:6], 0o600), text)


class _Sink:
    """A non-seekable output file that buffers bytes until they are taken."""

    def __init__(self) -> None:
        self._pieces: list[bytes] = []

    def write(self, content: bytes, /) -> int:
        """Append bytes to the buffer."""
        self._pieces.append(bytes(content))
        return len(content)

    def flush(self) -> None:
        """Do nothing, because `take` empties the buffer."""

    def close(self) -> None:
        """Do nothing, because there is no underlying file."""

    def take(self) -> bytes:
        """Return and clear the buffered bytes."""
        pieces, self._pieces = self._pieces, []
        return b"".join(pieces)
