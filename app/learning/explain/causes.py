"""The answers of `raft_core.causes` as parts of a Why frame."""

from __future__ import annotations

from app.common.languages import Words
from app.common.wire.browser import Explain, WhatIf
from app.common.wire.server import CauseAnswer, CauseMoment
from raft_core.causes.model import Answer, Moment, Subject
from raft_core.ids import NOBODY, server_name, server_number


def subject_of(frame: Explain | WhatIf) -> Subject:
    """Return what a request asks about."""
    server = server_number(frame.server) if frame.server else NOBODY
    return Subject(frame.position, server, frame.index, frame.now, frame.is_stall, frame.client)


def answer_document(answer: Answer, t: Words) -> CauseAnswer:
    """Translate an answer."""
    moments = [_moment_document(moment, t) for moment in answer.moments]
    return CauseAnswer(question=t(answer.question), says=t(answer.says), moments=moments)


def _moment_document(moment: Moment, t: Words) -> CauseMoment:
    names = map(server_name, moment.servers)
    return CauseMoment(
        position=moment.position,
        time_us=moment.time_us,
        kind=moment.kind,
        says=t(moment.says),
        directive=moment.directive,
        targets=[f"{name}:{moment.index}" if moment.index else name for name in names],
        has_why=moment.has_why,
    )
