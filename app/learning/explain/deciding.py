"""Selection of the rule decision that explains a step's headline.

Decisions and events are in chronological order. An event is explained by the nearest decision on the same server whose
rule and outcome match the tables below. That decision either caused the event or was triggered by it. An event without
a table entry has no reason; the step's other decisions are still listed next to it.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, Final, NamedTuple

from app.learning.explain.sentences import about
from raft_core import event as happened
from raft_core import messages
from raft_core.explain import ClauseVerdict, Verdict
from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.sim.step import BY_TIMER, Step


class Ground(NamedTuple):
    """A rule that can explain an event.

    `holds` is the required outcome, or None for either. `clause` names the clause to cite; "" means the deciding one.
    `follows` is true if the rule is evaluated after the event, as a consequence of it.
    """

    rule: str
    holds: bool | None = True
    clause: str = ""
    follows: bool = False


class Reason(NamedTuple):
    """A rule decision and the clause to cite from it."""

    verdict: Verdict
    clause: ClauseVerdict


def _either(rule: str) -> Ground:
    return Ground(rule, None)


def _no(rule: str) -> Ground:
    return Ground(rule, False)


_TAKEN: Final = (Ground("accepts_command", True, "leads", follows=True), Ground("accepts_command", False, follows=True))
_READ: Final = (Ground("holds_lease"), Ground("may_serve_read"))
_MAY_COMMIT: Final = Ground("may_commit", None, follows=True)

EVENTS: Final[dict[type[Any], tuple[Ground, ...]]] = {
    happened.BecameLeader: (Ground("wins_election"),),
    happened.SteppedDown: (
        Ground("steps_down"),
        Ground("leaves_office"),
        _no("stays_in_office"),
        Ground("accepts_entries", None, "current_term"),
    ),
    happened.ElectionStarted: (Ground("wins_election"), Ground("may_campaign")),
    happened.PreVoteStarted: (Ground("may_campaign"),),
    happened.TransferStarted: (Ground("may_transfer"),),
    happened.TransferEnded: (Ground("gives_transfer_up"),),
    happened.ConfigurationAppended: (Ground("effective_configuration", follows=True),),
    happened.ConfigurationRestored: (Ground("configurations_after_truncation"), Ground("effective_configuration")),
    happened.SnapshotTaken: (Ground("snapshot_due"), Ground("snapshot_index")),
    happened.SnapshotStarted: (Ground("needs_snapshot"),),
    happened.SnapshotInstalled: (_either("retains_entries"),),
    happened.SnapshotChunkStored: (Ground("accepts_chunk"),),
    happened.CandidateIgnored: (_no("hears_candidate"),),
    happened.VoteRefused: (_no("may_grant_vote"),),
    happened.VoteGranted: (Ground("may_grant_vote"),),
    happened.CommitAdvanced: (Ground("may_commit"), Ground("follower_commit_index")),
    happened.EntriesTruncated: (Ground("merged_log"), Ground("log_in_office")),
    happened.EntriesRejected: (_no("accepts_entries"),),
    happened.VoteCounted: (
        Ground("wins_election", None, follows=True),
        _either("counts_vote"),
        _either("counts_own_vote"),
        _either("counts_pre_vote"),
    ),
    happened.ServerCrashed: (Ground("survives_restart"),),
    happened.ClientInvoked: _TAKEN,
    happened.ClientRetried: _TAKEN,
    happened.ClientRedirected: (_no("accepts_command"),),
    happened.ClientCompleted: (*_READ, _no("may_execute"), _no("accepts_command")),
    happened.ReadServed: _READ,
    happened.ReadRegistered: (Ground("read_round"),),
    happened.PreVoteAnswered: (_either("may_grant_pre_vote"),),
    happened.EntriesAppended: (Ground("accepts_entries"), Ground("accepts_command", True, "leads")),
    happened.MatchAdvanced: (
        _MAY_COMMIT,
        Ground("match_index"),
        Ground("leaves_snapshot_mode", follows=True),
    ),
    happened.TermChanged: (Ground("observed_term"), Ground("term_after_snapshot")),
    happened.EntriesApplied: (Ground("applies_until"),),
    happened.WriteCompleted: (_MAY_COMMIT, Ground("counts_own_vote", None, follows=True)),
}
"""The rules that can explain each event type, in order of preference. Other events have no explaining rule."""

MESSAGES: Final[dict[type[Any], tuple[str, ...]]] = {
    messages.PreVote: ("answers_pre_vote",),
    messages.PreVoteReply: ("wins_election", "counts_pre_vote"),
    messages.RequestVoteReply: ("counts_vote",),
    messages.AppendEntries: ("accepts_entries", "answers_old_leader"),
    messages.AppendEntriesReply: (
        "next_index_after_conflict",
        "heeds_refusal",
        "match_index",
        "counts_as_match",
        "trusts_returned_member",
    ),
    messages.InstallSnapshot: ("installs_snapshot", "accepts_chunk"),
    messages.InstallSnapshotReply: ("leaves_snapshot_mode", "trusts_returned_member"),
    messages.TimeoutNow: ("may_campaign", "obeys_timeout_now"),
    messages.ReadIndex: ("knows_commit_index",),
    messages.ReadIndexReply: ("may_serve_read",),
}
"""The rules that explain the handling of a message when it produces no event."""

TIMERS: Final = {
    "election": "may_campaign",
    "heartbeat": "sends_heartbeat_first",
    "check-quorum": "stays_in_office",
    "transfer": "gives_transfer_up",
}
"""The rule that is evaluated when each timer expires."""


def reason(step: Step, server: ServerId | None, decisions: list[Verdict]) -> Reason | None:
    """Return the decision that explains the headline of a step, or of one server's part in it, if there is one."""
    return reason_for(step, about(step, server), decisions, server)


def reason_for(
    step: Step, event: happened.Event | None, decisions: list[Verdict], server: ServerId | None = None
) -> Reason | None:
    """Return the decision that explains one of a step's events, or the step's cause if `event` is None."""
    if event is not None:
        actor = getattr(event, "server", server)
        of = decisions if actor is None else _by(actor, decisions)
        return _first(EVENTS.get(type(event), ()), of, step.events.index(event))
    flight, actor = step.cause.flight, step.cause.server
    if flight is not None:
        names: Iterable[str] = MESSAGES.get(type(flight.message), ())
    else:
        names = [TIMERS[step.cause.timer]] if step.cause.kind == BY_TIMER and step.cause.timer in TIMERS else []
    return _first([_either(name) for name in names], _by(actor, decisions), len(step.events))


def _by(server: ServerId, decisions: list[Verdict]) -> list[Verdict]:
    return [verdict for verdict in decisions if verdict.server == SERVER_NAMES[server]]


def _first(grounds: Iterable[Ground], decisions: list[Verdict], position: int) -> Reason | None:
    """Return the decision nearest to `position` for the first of `grounds` that has a match."""
    for ground in grounds:
        fitting = [
            verdict
            for verdict in (decisions if ground.follows else reversed(decisions))
            if verdict.rule == ground.rule
            and (verdict.events_before > position) == ground.follows
            and ground.holds in (None, verdict.holds)
        ]
        if fitting:
            clause = _clause(fitting[0], ground.clause)
            return Reason(fitting[0], clause) if clause is not None else None
    return None


def _clause(verdict: Verdict, name: str) -> ClauseVerdict | None:
    named = [clause for clause in verdict.clauses if clause.name == name]
    return named[0] if named else verdict.deciding
