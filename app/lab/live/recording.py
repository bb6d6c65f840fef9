"""Export of a branch as a Raft script or a signed trace."""

from __future__ import annotations

import json
from collections.abc import Awaitable, Callable, Iterator
from time import monotonic, time
from typing import Final

from app.common.security import Signer
from raft_core.export.script import script_parts
from raft_core.session import Session
from raft_core.sim.timeline import Branch, Lineage
from raft_core.trace.record import Extras, Header, SliceDigests, trace_parts, write_trace

SLICE_S: Final = 0.004

GiveWay = Callable[[], Awaitable[None]]
"""A function that lets other tasks run. A long run's old steps must be computed again, which takes seconds."""


def script_of(session: Session, branch: Branch) -> str:
    """Return a script that reproduces a branch up to its current time."""
    return "".join(_script_parts(session, branch))


async def script_in_slices(session: Session, branch: Branch, give_way: GiveWay) -> str:
    """Return a branch's script as it is now, without blocking the event loop."""
    return await join_in_slices(_script_parts(session, branch), give_way)


def _script_parts(session: Session, branch: Branch) -> Iterator[str]:
    timeline, steps = session.timeline, Lineage(session.timeline, branch)
    return script_parts(timeline.scenario, steps, timeline.recorded(branch), branch.now_us, session.notebook.of(branch))


def signed_trace(session: Session, branch: Branch, signer: Signer | None, header: Header, extras: Extras) -> str:
    """Return a branch's trace, followed by a line with the server's signature."""
    return sign(write_trace(session, branch, header, extras), signer)


async def trace_in_slices(
    session: Session,
    branch: Branch,
    header: Header,
    extras: Extras | None,
    give_way: GiveWay,
    cache: SliceDigests | None = None,
) -> str:
    """Return a branch's trace as it is now, without blocking the event loop."""
    return await join_in_slices(trace_parts(session, branch, header, extras, cache=cache), give_way)


async def join_in_slices(parts: Iterator[str], give_way: GiveWay) -> str:
    """Join the parts of a text, without blocking the event loop while they are computed."""
    found, began = [], monotonic()
    for part in parts:
        found.append(part)
        if monotonic() - began >= SLICE_S:
            await give_way()
            began = monotonic()
    return "".join(found)


def sign(text: str, signer: Signer | None) -> str:
    """Return a trace, followed by a line with the server's signature if there is a signer that signs traces."""
    if signer is None or not signer.signs_traces:
        return text
    signature = {"type": "signature", "value": signer.sign(text.encode())}
    return text + json.dumps(signature, sort_keys=True, separators=(",", ":")) + "\n"


def is_signed(text: str, signer: Signer) -> bool:
    """Return whether the last line of a trace is this server's valid signature of the preceding text."""
    # Like the grader, accept the line endings that mail clients and editors convert.
    body, newline, last = text.replace("\r\n", "\n").rstrip("\n").rpartition("\n")
    try:
        line = json.loads(last)
    except ValueError, RecursionError:
        return False
    if not isinstance(line, dict) or line.get("type") != "signature" or not isinstance(line.get("value"), str):
        return False
    return signer.holds((body + newline).encode(), line["value"])


def header_of(
    room: str, lesson: str, participant: str = "", given_until: int | None = None, revision: str = ""
) -> Header:
    """Return a trace header with the current time."""
    return Header(lesson, participant, room, int(time()), given_until, revision)
