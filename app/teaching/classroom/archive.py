"""The export of a class as a streamed ZIP archive of signed traces."""

from __future__ import annotations

import asyncio
import csv
from collections.abc import AsyncIterator, Container, Iterator
from dataclasses import dataclass
from io import StringIO
from time import gmtime, time
from typing import Final
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from app.common.security import Signer
from app.common.texts import Errors
from app.lab.live.own_work import Entry, entries_of_private_room
from app.lab.live.recording import header_of, sign, trace_in_slices
from app.lab.live.room import Room
from app.teaching.classroom.session import ClassSession
from app.teaching.classroom.state import Member, Poll, Private, Round, Vote
from app.teaching.grading.formats.tables import FORMULA
from app.teaching.spreadsheets import for_excel
from raft_core.trace.record import Answered, Extras

INDEX: Final = "members.csv"
COLUMNS: Final = ("participant", "name", "file", "kind", "lesson", "left_class_at", "points", "possible_points")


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
    session: ClassSession,
    signer: Signer,
    names: bool,
    lost: list[Job] | None = None,
    only: Container[str] | None = None,
) -> AsyncIterator[bytes]:
    """Yield the archive in chunks: the traces of the class, of private rooms, and of answers given while following.

    Rooms that cannot be opened are appended to `lost`. `only` restricts it to the students with these member IDs.
    """
    sink = _Sink()
    index = StringIO()
    table = csv.writer(index)
    table.writerow(COLUMNS)
    with ZipFile(sink, "w", ZIP_DEFLATED) as folder:
        for job in list_jobs(session, only):
            was_awake = session.known_room(job.room) is not None
            room = await session.woken(job.room)
            participant = job.member.name if names else job.member.pseudonym
            shown = job.member.name if names else ""
            left_at = job.private.position if job.private is not None else ""
            if room is None:
                if lost is not None:
                    lost.append(job)
                # List the lost room, so that the missing work is noticed.
                table.writerow([_text(participant), _text(shown), "", f"{job.kind}, lost", "", left_at, "", ""])
                continue
            lesson = room.lesson_name
            for entry in _entries(job, room):
                header = header_of(room.id, lesson, participant, entry.given_until, room.revision)
                text = sign(
                    await trace_in_slices(room.session, entry.branch, header, entry.extras, room.give_way), signer
                )
                name = f"{_folder(job.member, names)}/{job.kind}-{room.id[:6]}-{entry.branch.id}.trace.jsonl"
                _write(folder, name, text)
                told = [participant, shown, name, job.kind, lesson, left_at, entry.points, entry.possible]
                table.writerow([_text(cell) if isinstance(cell, str) else cell for cell in told])
            if job.private is not None and not was_awake and not room.viewers:
                session.rooms.close(room, "idle", Errors.room_closed_after_viewing())
            yield sink.take()
            await asyncio.sleep(0)
        _write(folder, INDEX, for_excel(index.getvalue()))
    yield sink.take()


async def trace_of(session: ClassSession, signer: Signer, job: Job) -> str | None:
    """Return the trace of a job's best branch, or None if its room is lost."""
    room = await session.woken(job.room)
    entry = max(_entries(job, room), key=lambda each: each.points or 0, default=None) if room is not None else None
    if room is None or entry is None:
        return None
    header = header_of(room.id, room.lesson_name, job.member.name, entry.given_until, room.revision)
    return sign(await trace_in_slices(room.session, entry.branch, header, entry.extras, room.give_way), signer)


def list_jobs(session: ClassSession, only: Container[str] | None) -> Iterator[Job]:
    """Yield the presenter's runs, and those of all students or of `only` some members."""
    state, presenter = session.state, session.state.presenter
    if presenter is not None:
        yield from (Job("class", presenter, each) for each in state.rounds)
    for member in state.students:
        if only is not None and member.id not in only:
            continue
        yield from (Job("own", member, state.rounds[private.round], private) for private in member.rooms)
        for each in state.rounds:
            if any(_ballot(poll, member) for poll in each.polls.values()):
                yield Job("followed", member, each)


def _entries(job: Job, room: Room) -> list[Entry]:
    if room.guide is None:
        return [Entry(room.branch, Extras())]
    if job.kind == "followed":
        ballots = tuple(_ballots(job.round, job.member, room))
        extras = Extras(ballots, declined=room.guide.declined(room.branch))
        return [Entry(room.branch, extras, room.branch.last_position)]
    if job.private is None:
        return [Entry(room.branch, room.guide.extras(room.branch))]
    return entries_of_private_room(room, job.private)


def _ballots(course_round: Round, member: Member, room: Room) -> Iterator[Answered]:
    for poll in course_round.polls.values():
        vote = _ballot(poll, member)
        if vote is not None and vote.position <= room.branch.last_position:
            yield Answered(poll.id, vote.choice or "", vote.position, vote.right, answered_s=vote.at)


def _ballot(poll: Poll, member: Member) -> Vote | None:
    """Return a member's vote on a lesson question, unless it was cast in a private room."""
    vote = poll.votes.get(member.id) if not poll.own else None
    return vote if vote is not None and not vote.alone else None


def _folder(member: Member, names: bool) -> str:
    """Return a member's folder name. It includes the pseudonym, because two names can map to the same file name."""
    if not names:
        return member.pseudonym
    safe = "".join(letter if letter.isalnum() or letter in " -_" else "_" for letter in member.name)
    # A leading "-" would make the file's cell in the index look like a formula.
    return f"{safe.strip(' -')} ({member.pseudonym})".strip()


def _text(cell: str) -> str:
    return f"'{cell}" if cell.startswith(FORMULA) else cell


def _write(folder: ZipFile, name: str, text: str) -> None:
    entry = ZipInfo(name, gmtime(time())[:6])
    folder.writestr(entry, text, ZIP_DEFLATED)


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
