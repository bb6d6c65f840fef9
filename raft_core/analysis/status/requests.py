"""What has become of a client's request. *Why?* and *Earlier or later?* only put this fate into words."""

from dataclasses import dataclass
from typing import Final, Literal, TypeAlias

from raft_core.analysis.facts.losses import find_effect, find_index
from raft_core.analysis.status.harms import KINDS
from raft_core.analysis.status.history import StatusHistory
from raft_core.analysis.status.model import HarmKind
from raft_core.check import Checks
from raft_core.sim.client import Operation

Answer: TypeAlias = Literal["waiting", "unanswered", "refused", "returned", "condition_failed", "acknowledged"]
WITHOUT_OK: Final[dict[str, Answer]] = {"pending": "waiting", "timeout": "unanswered", "refused": "refused"}


@dataclass(slots=True, frozen=True)
class Fate:
    """What a client was told, the `index` at which its write took effect (or 0), and the `harm` if those disagree."""

    answer: Answer
    index: int
    harm: HarmKind | None


def judge_request(status: StatusHistory, checks: Checks, request: Operation, last: int) -> Fate:
    """Return the fate of a request at the `last` position of a branch."""
    command, harm = request.command, _find_harm(status, request, last)
    if command.op == "get":
        return Fate(WITHOUT_OK.get(request.outcome, "returned"), 0, harm)
    if request.outcome != "ok":
        index = find_index(checks.committed_log, command)
        return Fate(WITHOUT_OK[request.outcome], 0 if index in checks.failed_compares else index, harm)
    if request.result is False:
        return Fate("condition_failed", 0, harm)
    return Fate("acknowledged", find_effect(checks.committed_log, request), harm)


def _find_harm(status: StatusHistory, request: Operation, last: int) -> HarmKind | None:
    name = request.command.client_id, request.command.serial_number
    if found := status.find_wrong_answer(*name, last) or status.find_wrong_answer(*name, last, is_doomed=True):
        position, first = found
        # Of two acknowledged writes at one index, only one is lost. The harms say which.
        is_named = any(
            (each.client, each.serial) == name for each in (*status.at(position).harms, *status.latest.harms)
        )
        is_gone = any((each.client, each.serial, each.kind) == (*name, "gone") for each in status.latest.wrong_answers)
        if first.kind != "disputed" or is_gone or is_named:
            return KINDS[first.kind]
    return None
