"""The choice of the step that caused a failure, among a program's departures from Figure 2.

The departures come from `raft_core.programs`, which compares answers with the built-in Raft, messages and disks with
the reported state, and omissions with the rest of the run. The cause is the first one that can explain the failure.
Pre-votes, ignoring candidates while a leader is alive, and committing a little later are never blamed. Neither are
delays or refusals when a safety property breaks.
"""

from __future__ import annotations

import sys
from collections.abc import Collection
from dataclasses import dataclass
from typing import Final

from raft_core.check import Finding
from raft_core.ids import ServerId
from raft_core.programs import failures
from raft_core.programs.comparison import TIMER
from raft_core.programs.departures import RECORDED_VOTE
from raft_core.programs.disk_audit import ON_DISK, SNAPSHOT_DATA
from raft_core.programs.exchange import Deviation, Exchange
from raft_core.programs.reference import Reference
from raft_core.programs.removed_configurations import SERVERS_SENT, SNAPSHOT_SERVERS
from raft_core.programs.requirements import SENT

MAX_DEVIATIONS: Final = 4
_ELECTION_PROPERTIES: Final = frozenset({"election_safety", "one_vote_per_term", "leader_term", "monotonic_term"})
_ELECTION_VALUES: Final = frozenset(
    {
        "currentTerm",
        "votedFor",
        RECORDED_VOTE,
        "vote granted",
        "role",
        "term sent",
        TIMER,
        SNAPSHOT_SERVERS,
        SERVERS_SENT,
    }
)


@dataclass(slots=True, frozen=True)
class FailureCause:
    """The call of a handler that led to a failure. `step` counts the lines of the failure's log, after its header.

    `index` is the log entry that it is about, if any.
    """

    step: int
    server: str
    index: int | None
    says: str


def find_suspects(reference: Reference, finding: Finding | None) -> list[Deviation]:
    """Return the departures that can explain a failure, one of each kind, and the likeliest first.

    `finding` is None if a script's expectation failed.
    """
    broken = finding.property if finding is not None else "liveness"
    if finding is not None and is_flood(finding):
        broken = "liveness"
    elif finding is not None and broken == "monotonic_term" and finding.index is not None:
        # The terms of entries share their property with currentTerm.
        broken = "log_matching"
    involved = finding.servers if finding is not None else ()
    end = finding.position if finding is not None else sys.maxsize
    suspects = [each for each in reference.deviations if not reference.is_legal(each)] + reference.duties.omissions
    on_disk = reference.disks.losses(end)
    if broken in ("durability", "commit_backing"):
        on_disk += reference.disks.unsaved(end)
    elif broken in ("program", "snapshot"):
        on_disk += [each for each in reference.disks.unsaved(end) if each.what == SNAPSHOT_DATA]
    if finding is not None and broken == "durability":
        is_about_log = finding.index is not None
        on_disk = [each for each in on_disk if each.server in involved and _is_about_log(each) == is_about_log]
        suspects = [] if on_disk else [each for each in suspects if each.position == end]
    # A server may lose what it has not acknowledged yet, and a delay is often harmless, so these come last.
    # Wrong data in a snapshot is never harmless.
    ranked = [(2 * _only_delays(each), each) for each in suspects]
    ranked += [(int(each.what != SNAPSHOT_DATA), each) for each in on_disk]
    first: dict[str, Deviation] = {}
    for _, each in sorted(ranked, key=lambda pair: (pair[0], not _reaches(pair[1], involved), pair[1].position)):
        if each.position <= end and _can_break(each, broken):
            first.setdefault(each.kind, each)
    return [reference.votes.explain_missed_win(each) for each in first.values()][:MAX_DEVIATIONS]


def is_flood(finding: Finding) -> bool:
    """Return whether a finding is the error of a program that sends messages without end."""
    error = failures.innermost(finding.says)
    return failures.is_kind(error, failures.FLOODS) or failures.is_kind(error, failures.RESENDS)


def can_lead_to_error(deviation: Deviation, failed: Exchange) -> bool:
    """Return whether a departure damaged the log of the server that failed, or a message to or from it."""
    server = failed.before.id
    if deviation.what == SNAPSHOT_DATA:
        return deviation.server == server and failed.moment.starts
    if deviation.what == "matchIndex" or deviation.what.endswith(SENT):
        return any(server in (message.source, message.target) for message in deviation.exchange.sent)
    return deviation.server == server and _is_about_log(deviation)


def _reaches(deviation: Deviation, servers: Collection[ServerId]) -> bool:
    """Return whether a departure is that of one of some servers, or is in a snapshot, which is passed on."""
    return deviation.server in servers or deviation.what in (SNAPSHOT_SERVERS, SERVERS_SENT, SNAPSHOT_DATA)


def _is_about_log(deviation: Deviation) -> bool:
    return deviation.what.removesuffix(ON_DISK) in ("log", "snapshot")


def _only_delays(deviation: Deviation) -> bool:
    """Return whether a departure is safe: it changes only when an election starts, or does less than is allowed."""
    return deviation.is_cautious or (deviation.what == TIMER and deviation.row.reference != "stopped")


def _can_break(deviation: Deviation, broken: str) -> bool:
    """Return whether a departure can lead to a violation of the property `broken`."""
    if broken == "liveness":
        return True
    if _only_delays(deviation):
        return False
    is_about_elections = deviation.what.removesuffix(ON_DISK) in _ELECTION_VALUES
    return is_about_elections or broken not in _ELECTION_PROPERTIES
