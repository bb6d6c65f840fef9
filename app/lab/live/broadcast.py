"""The data that a room sends to all its viewers: one stream per branch, keyframes and notices."""

from __future__ import annotations

from collections import OrderedDict
from dataclasses import dataclass
from operator import attrgetter
from typing import Any, Final

import orjson

from app.common.errors import RequestError
from app.common.texts import Errors
from app.common.wire.server import Branch as BranchDocument
from app.common.wire.server import ServerFrame
from app.lab.live.commits import Commits, committed_document
from app.lab.live.disks import with_disks
from app.lab.live.lamps import lamps_field
from app.lab.live.stream import Stream
from raft_core.analysis.status.history import StatusHistory
from raft_core.check import Checks
from raft_core.session import Session
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch
from raft_core.sim.world import World
from raft_core.trace.document import state_document

KEPT_KEYFRAMES: Final = 8

READ_ONLY_STATUS: Final = "standing"
"""The kind of notice that reports whether the room is read-only."""
BRANCHES: Final = "branches"
"""The kind of notice that lists the branches. It is sent before steps, which may belong to a new branch."""


@dataclass(slots=True, frozen=True)
class Notice:
    """An encoded frame for all viewers that contains no steps. Version numbers increase within a room."""

    version: int
    text: str
    for_newcomers: bool


def keyframe_document(
    branch: str, world: World, checks: Checks, commits: list[Commits], status: StatusHistory, linearizable: str
) -> dict[str, object]:
    """Serialize the full state of a world. `checks` are those at the end of its branch."""
    findings = [finding for finding in checks.findings if finding.position <= world.position]
    return {
        "type": "keyframe",
        "branch": branch,
        "position": world.position,
        "time_us": world.time_us,
        "state": with_disks(state_document(world, findings, linearizable), world),
        "committed": committed_document(commits, world, checks),
        "status": status.at(world.position),
        **lamps_field(world, checks),
    }


class Broadcast:
    """The frames shared by all viewers of a room.

    Streams are append-only and notices are versioned, so each viewer needs only a cursor and no queue.
    `replacements` has the branches that viewers show in place of their parents. While the lab opens a lesson step,
    viewers get only the frame `waiting`, because the run passes states that they should not see.
    """

    def __init__(self, session: Session) -> None:
        self._session = session
        self._keyframes: OrderedDict[tuple[str, int], str] = OrderedDict()
        self.streams: dict[str, Stream] = {}
        self.active = self.open(session.main)
        self.notices: dict[str, Notice] = {}
        self.version = 0
        self.replacements: set[str] = set()
        self.waiting: str | None = None
        self._outlined: tuple[tuple[str, int, int], str] | None = None

    def __getstate__(self) -> tuple[object, ...]:
        """Pickle the streams and the notices meant for new viewers. Other notices are transient."""
        kept = {
            kind: notice for kind, notice in self.notices.items() if notice.for_newcomers and kind != READ_ONLY_STATUS
        }
        return self._session, self.streams, self.active, kept, self.version, self.replacements

    def __setstate__(self, state: tuple[Any, ...]) -> None:
        self._session, self.streams, self.active, self.notices, self.version, self.replacements = state
        self._keyframes, self.waiting, self._outlined = OrderedDict(), None, None

    def open(self, branch: Branch) -> Stream:
        """Create the stream for a new branch."""
        status = self.streams[branch.parent.id].status.fork(self._session.world(branch)) if branch.parent else None
        stream = self.streams[branch.id] = Stream(self._session, branch, status)
        return stream

    def stream(self, identity: str) -> Stream:
        """Return the stream of a branch. Raises RequestError if the branch does not exist."""
        found = self.streams.get(identity)
        if found is None:
            says = Errors.no_such_branch(repr(identity))
            raise RequestError("unknown_branch", says, where="branch", legal=list(self.streams))
        return found

    def lineage(self, stream: Stream) -> list[Stream]:
        """Return the streams of a branch and its ancestors, starting with the root."""
        streams = [stream]
        while (parent := streams[0].branch.parent) is not None:
            streams.insert(0, self.streams[parent.id])
        return streams

    def add(self, step: Step) -> None:
        """Append a step to the active branch's stream."""
        self.active.add(step)

    def keyframe(self, branch: Branch, position: int) -> str:
        """Return the full state at a position as an encoded frame. Recent results are cached."""
        known = self._keyframes.get((branch.id, position))
        if known is not None:
            self._keyframes.move_to_end((branch.id, position))
            return known
        session = self._session
        world = session.timeline.world(branch, position)
        lineage = [each for each in self.lineage(self.streams[branch.id]) if each.branch.fork_position <= position]
        commits, status = [each.commits for each in lineage], self.streams[branch.id].status
        frame = keyframe_document(
            branch.id, world, session.checks(branch), commits, status, lineage[-1].linearizable(position)
        )
        text = orjson.dumps(frame).decode()
        self._keyframes[branch.id, position] = text
        if len(self._keyframes) > KEPT_KEYFRAMES:
            self._keyframes.popitem(last=False)
        return text

    def outlined(self, stream: Stream, start: int, end: int) -> str:
        """Return a keyframe that stands for the frames with these indices, and has their outline.

        The last result is cached, because a whole class wants the same one.
        """
        key = stream.branch.id, start, end
        if self._outlined is None or self._outlined[0] != key:
            keyframe = self.keyframe(stream.branch, stream.frames[end - 1].last)
            outline = f'{{"first":{stream.frames[start].first},"steps":[{stream.outline(start, end)}]}}'
            self._outlined = key, f'{keyframe[:-1]},"outline":{outline}}}'
        return self._outlined[1]

    def branches(self) -> list[BranchDocument]:
        """Return all branches in their wire format."""
        return [
            BranchDocument(
                id=branch.id,
                name=branch.name,
                parent=branch.parent.id if branch.parent is not None else None,
                fork_position=branch.fork_position,
                last_position=branch.last_position,
                time_us=branch.now_us,
                replaces_parent=branch.id in self.replacements,
            )
            for branch in self._session.timeline.branches.values()
        ]

    def post(self, frame: ServerFrame, kind: str, *, for_newcomers: bool = False) -> None:
        """Publish a notice, replacing the previous one of the same kind.

        Set `for_newcomers` if the welcome frame lacks this information, so that viewers who join later receive the
        notice too.
        """
        self.version += 1
        self.notices[kind] = Notice(self.version, frame.encode(), for_newcomers)

    def next_notice(self, since: int, only_kind: str | None = None) -> Notice | None:
        """Return the oldest notice newer than version `since`.

        If `only_kind` is given, consider only that kind. Otherwise consider every kind except `BRANCHES`.
        """
        if self.version <= since:
            return None
        if only_kind is not None:
            notice = self.notices.get(only_kind)
            return notice if notice is not None and notice.version > since else None
        found = [notice for kind, notice in self.notices.items() if kind != BRANCHES and notice.version > since]
        return min(found, key=attrgetter("version"), default=None)
