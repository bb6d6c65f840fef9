"""The run on a viewer's screen, which downloads and queries are about: a branch of the room, or a preview."""

from __future__ import annotations

from dataclasses import dataclass

from app.common.errors import RequestError
from app.common.texts import Errors
from app.common.wire.browser import Preview, PreviewMove, read_frame
from app.lab.live.alternatives import play_preview
from app.lab.live.notes import file_stem
from app.lab.live.recording import header_of, trace_in_slices
from app.lab.live.room import Room
from app.lab.live.timing import play_moved_run
from app.lab.live.turns import wait_for_turn
from raft_core.analysis.reruns.run import Run


@dataclass(slots=True, frozen=True)
class ShownRun:
    """A run with its room. A preview is nobody's work, so its trace names no lesson and no participant."""

    room: Room
    run: Run
    is_preview: bool

    @property
    def stem(self) -> str:
        """The name of its files, without the extension."""
        return file_stem(self.room.session.notebook, self.room.id, "preview" if self.is_preview else self.run.branch.id)

    async def trace(self) -> str:
        """Return its trace, without answers and without a signature."""
        room, branch = self.room, self.run.branch
        if self.is_preview:
            return await trace_in_slices(self.run.session, branch, header_of(room.id, ""), None, wait_for_turn)
        return await room.trace(branch, room.header(branch), None, wait_for_turn)


def _read_preview(text: str, room: Room) -> Preview | PreviewMove:
    """Parse the frame that asked for a preview. Raises RequestError for any other text."""
    frame = read_frame(text, room.settings.max_frame_bytes)
    if not isinstance(frame, (Preview, PreviewMove)):
        says = Errors.unknown_frame_type(repr(frame.type))
        raise RequestError("unknown_type", says, where="preview", legal=["preview", "preview_move"])
    return frame


async def find_shown_run(room: Room, branch_id: str | None, preview_text: str) -> ShownRun:
    """Return a preview, or else a branch, by default the active one. Raises RequestError if the room refuses that."""
    if not preview_text:
        stream = room.broadcast.active if branch_id is None else room.broadcast.stream(branch_id)
        return ShownRun(room, Run(room.session, stream.branch, stream.status), is_preview=False)
    preview = _read_preview(preview_text, room)
    branch = room.broadcast.stream(preview.branch).branch
    if isinstance(preview, Preview):
        *_, other = await play_preview(room, branch, preview)
        return ShownRun(room, other.run, is_preview=True)
    _, moved = await play_moved_run(room, branch, preview)
    return ShownRun(room, moved.run, is_preview=True)
