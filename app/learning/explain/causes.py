"""The answers of `raft_core.causes` as parts of a Why frame."""

from __future__ import annotations

from app.common.languages import Words
from app.common.wire.server import CauseAnswer, CauseMoment
from raft_core.causes.answer import ask_why
from raft_core.causes.model import Moment
from raft_core.ids import NOBODY, server_name, server_number
from raft_core.session import Session
from raft_core.sim.timeline import Branch


def answer_document(
    session: Session, branch: Branch, position: int, server: str | None, t: Words
) -> CauseAnswer | None:
    """Return the translated answer about a step, or about one server there, or None if there is nothing to ask."""
    answer = ask_why(session, branch, position, server_number(server) if server else NOBODY)
    if answer is None:
        return None
    moments = [_moment_document(moment, t) for moment in answer.moments]
    return CauseAnswer(question=t(answer.question), says=t(answer.says), moments=moments, server=server)


def _moment_document(moment: Moment, t: Words) -> CauseMoment:
    names = map(server_name, moment.servers)
    return CauseMoment(
        position=moment.position,
        time_us=moment.time_us,
        kind=moment.kind,
        says=t(moment.says),
        directive=moment.directive,
        targets=[f"{name}:{moment.index}" if moment.index else name for name in names],
    )
