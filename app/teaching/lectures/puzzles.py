"""A puzzle in a lecture. It is a round, in which each member's room has that member's variation. It earns no points."""

from __future__ import annotations

from dataclasses import replace

from app.common.errors import RequestError
from app.common.languages import Words
from app.lab.live.opening import OpenRoomRequest, open_room
from app.lab.live.puzzle_rules import refusing_puzzle
from app.lab.live.puzzles import best_branch
from app.lab.live.recording import join_in_slices
from app.lab.live.room import Room
from app.learning.lessons import Catalogue
from app.learning.practice.documents import Document
from app.teaching.lectures.session import LectureSession
from app.teaching.lectures.state import Member
from raft_core.analysis.goals.catalogue import GOALS
from raft_core.export.script import script_parts
from raft_core.notes import NO_NOTES, Notebook
from raft_core.phrase import Text, Texts
from raft_core.practice.puzzles.authored import read_puzzle
from raft_core.practice.puzzles.puzzle import MAX_STEPS
from raft_core.practice.puzzles.ready import ready_puzzles
from raft_core.sim.timeline import Lineage


class LecturePuzzleTexts(Texts):
    """The texts of a puzzle in a lecture."""

    unknown = Text("There is no ready puzzle with this name.")
    no_run = Text("This student hasn't started the puzzle.")
    shown = Text("A student's run")


def list_ready() -> list[Document]:
    """Return the ready puzzles that a presenter can choose."""
    return [{"name": name, "title": GOALS[name].title, "summary": GOALS[name].task} for name in ready_puzzles()]


def make_handout(text: str, ready: str, words: Words) -> str:
    """Return a puzzle's file, or else a ready puzzle, without the solution. Raises RequestError. Use a worker."""
    if not text and ready not in ready_puzzles():
        legal = list(ready_puzzles())
        raise RequestError("unknown_puzzle", LecturePuzzleTexts.unknown(), where="ready", legal=legal, status=404)
    with refusing_puzzle():
        return read_puzzle(text or ready_puzzles(words)[ready]).handout


async def open_variation(source: Room, handout: str, member: Member, words: Words) -> Room:
    """Create a room with a member's variation, and with the settings of the presenter's room."""
    wanted = OpenRoomRequest(script=handout, student=member.pseudonym)
    return await open_room(wanted, Catalogue(()), source.settings, source.metrics, source.workers, words)


async def export_run(session: LectureSession, member: Member) -> tuple[str, Notebook]:
    """Return a student's run up to the goal, and its notebook. The script has neither their name nor their notes."""
    room = await session.own_room(member)
    if room is None or room.session.notebook.puzzle is None:
        raise RequestError("no_run", LecturePuzzleTexts.no_run(), where="member", status=409)
    branch, timeline, notebook = best_branch(room), room.session.timeline, room.session.notebook
    end = room.puzzle.referee(branch).play.solved_at or min(branch.last_position, notebook.puzzle_start + MAX_STEPS)
    steps = Lineage(timeline, replace(branch, last_position=end))
    records = [each for each in timeline.recorded(branch) if each.position <= end]
    parts = script_parts(timeline.scenario, steps, records, steps[-1].time_us if end else 0, NO_NOTES)
    return await join_in_slices(parts, room.give_way), notebook
