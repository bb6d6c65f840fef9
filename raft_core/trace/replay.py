"""Replay of a recording in a session, which restores its worlds and checkers so that it can be forked."""

from collections.abc import Iterable, Iterator
from contextlib import suppress

from raft_core.session import Session
from raft_core.sim.intervention import Refusal
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch, Recorded
from raft_core.trace.texts import Differences


class ReplayError(ValueError):
    """A mismatch between a recording and its replay, with the position and the reason."""

    def __init__(self, position: int, says: str) -> None:
        super().__init__(f"position {position}: {says}")
        self.position = position
        self.says = says


def replay(
    session: Session, branch: Branch, records: Iterable[Recorded], position: int, time_us: int
) -> Iterator[Step]:
    """Replay a recording at the end of a branch, up to a position and time. Raises ReplayError.

    `records` are the later interventions in order; those beyond `position` are ignored. Use `verify` to check that the
    steps match the recorded ones.
    """
    for record in records:
        if record.position > position:
            break
        yield from _advance(session, branch, record.position - 1, record.time_us)
        if record.intervention is None:
            yield from _settle(session, branch, position, record.count)
            continue
        done = session.intervene(branch, record.intervention, record.who)
        if isinstance(done, Refusal):
            raise ReplayError(record.position, Differences.refused(directive=repr(record.directive), reason=done.says))
        yield done
    yield from _advance(session, branch, position, time_us)


def _advance(session: Session, branch: Branch, position: int, time_us: int) -> Iterator[Step]:
    """Run to a position, then to a time. Other events due at that same instant are left for later."""
    while branch.last_position < position:
        step = session.advance(branch, time_us)
        if step is None:
            raise ReplayError(branch.last_position + 1, Differences.nothing_due(time_us))
        yield step
    branch.now_us = max(branch.now_us, time_us)


def _settle(session: Session, branch: Branch, position: int, count: int | None) -> Iterator[Step]:
    left = position - branch.last_position
    if left <= 0:
        return
    # the original run also continued after a `settle` that did not finish
    with suppress(RuntimeError):
        yield from session.settle(branch, left if count is None else min(count, left))
