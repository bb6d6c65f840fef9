"""Reads that are wrong alone or together, judged from the whole history of their key.

Unlike the property `linearizability`, this covers local reads too, and says which reads are at fault.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from raft_core.analysis.facts.losses import find_effect
from raft_core.analysis.status.model import MissedWrite, WrongAnswer
from raft_core.check.history import PENDING, Call
from raft_core.check.linearizability import linearizable
from raft_core.log import Log
from raft_core.machine import CONDITIONAL
from raft_core.sim.client import Operation

COMPARED_READS: Final = 12
"""The number of earlier reads of a key with which a new one is compared."""
BUDGET: Final = 512
"""The maximum number of states in one search, which runs while a room plays."""
POSITIONS: Final = 1 << 32


@dataclass(slots=True, frozen=True)
class SeenOperation:
    """An operation, with the positions at which it was first seen and at which it got its present outcome."""

    operation: Operation
    first: int
    last: int

    def as_call(self) -> Call:
        """Convert the request for the checker. While a run is paused, only the positions order the requests."""
        operation, command = self.operation, self.operation.command
        invoked = operation.invoked_at_us * POSITIONS + self.first
        if operation.outcome != "ok":
            return Call(command.client_id, command, invoked, PENDING, None)
        # Only reads are judged here, so a successful conditional write counts as the write that it made.
        command = replace(command, op="put", expected=None) if command.op in CONDITIONAL else command
        result = operation.result if command.op == "get" else None
        completed = operation.completed_at_us * POSITIONS + self.last
        return Call(command.client_id, command, invoked, completed, result)


def judge_read(
    read: SeenOperation, others: Sequence[SeenOperation], values: Mapping[str, str], committed: Log
) -> list[WrongAnswer]:
    """Return a stale read, or the reads that contradict each other, or nothing.

    `others` are the writes to its key and the earlier reads that were right. `values` are those of the starting state.
    """
    effective = [each for each in others if each.operation.outcome != "refused" and each.operation.result is not False]
    writes = [each.as_call() for each in effective if each.operation.command.op != "get"]
    answered = [each for each in effective if each.operation.command.op == "get" and each.operation.outcome == "ok"]
    call, earlier = read.as_call(), [each.as_call() for each in answered[-COMPARED_READS:]]
    recent = _drop_overwritten(writes, [*earlier, call])

    def check(*reads: Call) -> str:
        return linearizable([*_drop_overwritten(recent, reads), *reads], values, BUDGET)

    alone = check(call)
    if alone != "yes":
        # A value that the key never had is not stale. It comes from a wrong write, which is reported itself.
        early = Call(call.client, call.command, 0, call.completed, call.result)
        is_old = read.operation.is_stale or (
            alone == "no" and linearizable([*writes, early], values, BUDGET + len(writes)) == "yes"
        )
        stale = WrongAnswer(
            call.client, call.command.serial_number, "stale", missed=_find_missed(call, effective, committed)
        )
        return [stale] if is_old else []
    if check(*earlier, call) != "no":
        return []
    for other in earlier[:]:
        if check(*[each for each in earlier if each is not other], call) == "no":
            earlier.remove(other)
    if check(*earlier) == "no":
        return []
    results = [each.result for each in (*earlier, call)]
    return [
        WrongAnswer(each.client, each.command.serial_number, "contradicted", results=results)
        for each in (*earlier, call)
    ]


def _drop_overwritten(writes: Sequence[Call], reads: Sequence[Call]) -> list[Call]:
    """Leave out the writes that were overwritten before any of the reads began, which keeps the search small."""
    began = min((read.invoked for read in reads), default=0)
    starts = [each.invoked for each in writes if PENDING < each.completed < began and each.command.op != "append"]
    latest = max(starts, default=0)
    return [each for each in writes if not PENDING < each.completed < latest]


def _find_missed(read: Call, requests: Sequence[SeenOperation], committed: Log) -> MissedWrite | None:
    for request in reversed(requests):
        command = request.operation.command
        if command.op != "get" and PENDING < request.as_call().completed < read.invoked:
            index = find_effect(committed, request.operation)
            return MissedWrite(command.client_id, command.serial_number, command.op, command.key, command.value, index)
    return None
