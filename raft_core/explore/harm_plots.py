"""For each unsafe variant, a short run in a small cluster that shows the harm of its story.

These are the situations of `tests/scenarios/variants`, arranged to be watched: every message takes 500 ms, and links
are cut where those scripts deliver by hand. They use only faults that Raft tolerates.
"""

from dataclasses import dataclass
from typing import Final


@dataclass(slots=True, frozen=True)
class Plot:
    """Directives after which each of `variants` violates the property `harm`.

    `before` leads to the situation, and is not played back. `cluster` continues the script's `cluster` line.
    """

    variants: str
    harm: str
    action: str
    before: str = ""
    cluster: str = "S1 S2 S3"


_LED: Final = "timeout S1; settle; heartbeat S1; settle"
_WRITE: Final = "client c1 put x 1 to=S1"
_WRITTEN: Final = f"{_LED}; {_WRITE}; settle; heartbeat S1; settle"
_S3_MISSES_WRITE: Final = f"isolate S3; {_WRITE}; settle"
_S3_TAKES_OVER: Final = "crash S1; heal; timeout S3"
_S2_WRITES: Final = "timeout S2; run 2s; client c2 put x 2 to=S2; run 1500ms"
_LEASE_READ: Final = "client c3 get x read=lease to=S1"
_UNANSWERED: Final = "client c1 append x a; run 700ms; crash S1; timeout S2; settle"
_BOTH_SIDES_ELECT: Final = "settle; timeout S2; settle; timeout S4"
_GROWN: Final = "timeout S1; add S2; settle; heartbeat S1; settle; add S3; settle; heartbeat S1; settle"

_FOUR: Final = "S1 S2 S3 S4"
_FIVE: Final = "S1 S2 S3 S4 S5"
_NO_NOOP: Final = "S1 S2 S3 noop=off"
_LEASES: Final = "S1 S2 S3 leader_stickiness=on election_timeout=6s..8s"
_CONFLICT: Final = "server S1 term=2 log=1,2; server S2 term=2 log=1,1; server S3 term=2 log=1,2"
_COMPACTED: Final = "server S1 term=2 snapshot=3@2 commit=3; server S2 term=2 log=1,2,2 commit=3"

PLOTS: Final = (
    # Elections
    Plot(
        "votes_twice clears_vote_under_leader",
        "election_safety",
        "timeout S1; settle; timeout S3",
        "cut S1-S3",
        _NO_NOOP,
    ),
    Plot(
        "forgets_vote forgets_term",
        "election_safety",
        "timeout S1; settle; crash S2; restart S2; timeout S3",
        "cut S1-S3",
        _NO_NOOP,
    ),
    Plot(
        "votes_before_fsync",
        "election_safety",
        "timeout S1; run 1200ms; crash S2; settle; disk S2 fsync=0us; restart S2; timeout S3",
        "cut S1-S3; disk S2 fsync=10s",
    ),
    Plot(
        "counts_own_vote_before_fsync",
        "election_safety",
        "timeout S1; run 2s; crash S1; disk S1 fsync=0us; restart S1; heal; timeout S3",
        "isolate S3; disk S1 fsync=10s",
        "S1 S2 S3 parallel_vote=on",
    ),
    Plot("leaves_own_vote_free", "election_safety", "timeout S1; run 300ms; timeout S2"),
    Plot(
        "counts_old_votes",
        "election_safety",
        "timeout S1; run 600ms; delay S2>S1 3s; cut S1>S2; run 500ms; timeout S1; run 500ms; timeout S2; run 1100ms; "
        "drop S2>S1 AppendEntries",
        "cut S1-S3",
    ),
    Plot(
        "counts_votes_twice",
        "election_safety",
        "timeout S1; run 600ms; duplicate S2>S1; settle; timeout S3; run 600ms; duplicate S4>S3",
        "partition S1 S2 | S3 S4",
        _FOUR,
    ),
    Plot("half_is_enough", "election_safety", "partition S1 S2 | S3 S4; timeout S1; settle; timeout S3", cluster=_FOUR),
    Plot(
        "promise_counts_as_vote",
        "election_safety",
        "timeout S1; run 600ms; delay S3>S1 3s; cut S1>S2; cut S1>S3; run 700ms; cut S2>S1; timeout S2",
        cluster="S1 S2 S3 pre_vote=on",
    ),
    Plot(
        "saves_vote_separately",
        "one_vote_per_term",
        "timeout S1; settle; disk S2 hang; timeout S3; delay S3>S2 3s; run 500ms; timeout S3; run 1s; crash S2; "
        "run 1s; disk S2 fsync=0us; restart S2",
        "cut S1-S3",
        _NO_NOOP,
    ),
    Plot(
        "votes_for_any_log compares_last_term_only compares_with_commit_index operator_failover",
        "leader_completeness",
        f"{_S3_MISSES_WRITE}; {_S3_TAKES_OVER}",
        _LED,
    ),
    Plot(
        "compares_log_length_only",
        "leader_completeness",
        "timeout S1",
        cluster="S1 S2 S3; server S1 term=2 log=1,1,1; server S2 term=2 log=2 commit=1; server S3 term=2 log=2",
    ),
    Plot(
        "never_steps_down",
        "log_matching",
        f"cut S1>S2; cut S1>S3; timeout S2; run 700ms; isolate S1; settle; {_WRITE}",
        _LED,
    ),
    # Replication and commitment
    Plot("loses_log_tail", "leader_completeness", f"{_S3_MISSES_WRITE}; crash S2; restart S2; heal; timeout S3", _LED),
    Plot("leader_drops_its_tail", "leader_completeness", f"{_WRITE}; settle; crash S1; timeout S2", _LED),
    Plot(
        "ack_before_fsync",
        "leader_completeness",
        f"{_WRITE}; run 2s; crash S2; disk S2 fsync=0us; restart S2; {_S3_TAKES_OVER}",
        f"{_LED}; isolate S3; disk S2 fsync=10s",
    ),
    Plot(
        "counts_itself_before_fsync",
        "leader_completeness",
        f"{_WRITE}; run 2s; crash S1; disk S1 fsync=0us; restart S1; heal; timeout S3",
        f"{_LED}; isolate S3; disk S1 fsync=10s",
    ),
    Plot("match_when_sent", "leader_completeness", f"isolate S1; {_WRITE}; timeout S2", _LED, _NO_NOOP),
    Plot(
        "match_from_refusal",
        "leader_completeness",
        f"isolate S1; {_WRITE}; heal S1-S2; client c2 put y 1 to=S1; run 1200ms; isolate S1; timeout S3",
        _LED,
    ),
    Plot(
        "accepts_old_leaders",
        "leader_completeness",
        f"{_WRITE}; delay S1>S3 4s; run 500ms; {_S2_WRITES}; settle; crash S2; heal; timeout S3",
        f"{_LED}; cut S1-S2",
    ),
    Plot(
        "truncates_always",
        "leader_completeness",
        f"heartbeat S1; delay S1>S2 2s; run 500ms; {_WRITE}; settle; {_S3_TAKES_OVER}",
        f"{_LED}; isolate S3",
    ),
    Plot(
        "acks_whole_log",
        "commit_backing",
        f"timeout S1; settle; {_WRITE}",
        cluster=f"{_NO_NOOP}; server S1 term=1 log=1; server S2 term=1 log=1,1; server S3 term=1 log=1",
    ),
    Plot(
        "counts_old_terms",
        "leader_completeness",
        "timeout S1; settle; crash S1; restart S5; timeout S5; settle; timeout S5",
        cluster=f"{_FIVE} noop=off; server S1 term=3 log=1,2; server S2 term=3 log=1,2; server S3 term=3 log=1; "
        "server S4 term=3 log=1; server S5 term=3 log=1,3 down",
    ),
    Plot(
        "believes_old_acks",
        "commit_backing",
        f"{_WRITE}; client c2 put y 1 to=S1; run 600ms; delay S2>S1 all 5s; run 500ms; cut S1>S2; heal S1-S3; "
        "heal S1-S4; timeout S3; run 2s; timeout S1; run 1200ms; cut S1-S3",
        f"{_LED}; partition S1 S2 | S3 S4 S5",
        _FIVE,
    ),
    Plot(
        "keeps_old_match",
        "leader_completeness",
        f"{_WRITE}; client c2 put y 1 to=S1; settle; cut S1-S2; heal S1-S3; heal S1-S4; timeout S3; settle; "
        "timeout S1; run 1200ms; cut S1-S3; settle; heal S2-S3; timeout S3",
        f"{_LED}; partition S1 S2 | S3 S4 S5",
        _FIVE,
    ),
    Plot(
        "checks_index_only skips_consistency_check keeps_conflicting_entries",
        "log_matching",
        "timeout S1",
        cluster=f"S1 S2 S3; {_CONFLICT}",
    ),
    Plot(
        "commits_own_tail",
        "state_machine_safety",
        f"timeout S1; settle; heal; disk S1 fsync=5s; {_WRITE}; run 500ms; heartbeat S1",
        "cut S1-S2",
        f"S1 S2 S3 parallel_disk=off; {_CONFLICT}",
    ),
    Plot(
        "trusts_leader_commit",
        "monotonic_commit",
        "timeout S1",
        cluster="S1 S2 max_append_entries=1; server S1 term=1 log=1,1,1 commit=3; server S2 term=1 log=1 commit=1",
    ),
    Plot("commit_goes_back", "monotonic_commit", f"{_WRITE}; settle; timeout S2", _LED),
    Plot(
        "match_index_goes_back next_index_goes_back",
        "monotonic_match",
        f"{_WRITE}; run 600ms; delay S2>S1 2s; run 600ms; client c2 put y 1 to=S1",
        _LED,
    ),
    Plot(
        "applies_uncommitted",
        "state_machine_safety",
        f"partition S1 S2 | S3 S4 S5; {_WRITE}; settle; timeout S3; settle; client c2 put x 2 to=S3",
        _LED,
        f"{_FIVE} noop=off",
    ),
    Plot("skips_in_batches", "apply_order", "timeout S1", cluster="S1 S2 S3; server S1 term=1 log=1,1"),
    # Clients
    Plot(
        "reads_without_asking believes_old_heartbeats",
        "linearizability",
        f"isolate S1; {_S2_WRITES}; client c3 get x to=S1",
        _WRITTEN,
    ),
    Plot(
        "reuses_read_round",
        "linearizability",
        f"heartbeat S1; run 600ms; delay S3>S1 4500ms; cut S1-S2; cut S1>S3; run 500ms; {_S2_WRITES}; "
        "client c3 get x to=S1",
        _WRITTEN,
    ),
    Plot("follower_reads_alone", "linearizability", f"{_S3_MISSES_WRITE}; client c2 get x to=S3", _LED),
    Plot("reads_before_applying", "linearizability", f"{_S3_MISSES_WRITE}; heal; client c2 get x to=S3", _LED),
    Plot(
        "reads_before_own_commit",
        "linearizability",
        f"{_S3_MISSES_WRITE}; crash S1; heal; timeout S2; run 1200ms; client c2 get x to=S2",
        _LED,
    ),
    Plot(
        "votes_under_lease",
        "linearizability",
        f"isolate S1; {_S2_WRITES}; {_LEASE_READ}",
        _WRITTEN,
        "S1 S2 S3 leader_stickiness=on election_timeout=10s..12s",
    ),
    Plot(
        "lease_outlives_transfer",
        "linearizability",
        f"transfer S2; run 700ms; isolate S1; settle; client c2 put x 2 to=S2; settle; {_LEASE_READ}",
        _WRITTEN,
        "S1 S2 S3 leader_stickiness=on election_timeout=10s..12s",
    ),
    Plot(
        "lease_from_answer",
        "linearizability",
        f"heartbeat S1; run 600ms; delay S3>S1 5s; cut S1-S2; run 5500ms; isolate S1; {_S2_WRITES}; {_LEASE_READ}",
        _WRITTEN,
        _LEASES,
    ),
    Plot(
        "lease_ignores_drift",
        "linearizability",
        f"isolate S1; run 4s; {_S2_WRITES}; {_LEASE_READ}",
        f"clock S1 rate=0.55; {_WRITTEN}",
        f"{_LEASES} clock_drift_bound=50%",
    ),
    Plot(
        "calls_unknown_refused",
        "linearizability",
        f"{_WRITE}; run 700ms; isolate S1; timeout S2; settle; heal; heartbeat S2; settle; client c2 get x to=S2",
        _LED,
    ),
    Plot("forgets_sessions", "exactly_once", _UNANSWERED, _LED, "S1 S2 S3; client c1 timeout=4s"),
    Plot(
        "revives_expired_session",
        "exactly_once",
        f"{_UNANSWERED}; client c2 put y 1 to=S2; settle; client c2 put y 2 to=S2",
        _LED,
        "S1 S2 S3; client c1 timeout=8s",
    ),
    Plot(
        "expires_by_own_clock",
        "state_machine_safety",
        "client c1 append x a; run 700ms; crash S1; timeout S2; run 3s; heartbeat S2",
        f"{_LED}; clock S3 rate=2",
        "S1 S2 S3; client c1 timeout=2400ms",
    ),
    # Snapshots
    Plot(
        "term_from_snapshot",
        "election_safety",
        "timeout S1; run 2700ms; cut S1-S3; timeout S2",
        "cut S1-S2",
        f"S1 S2 S3; {_COMPACTED}",
    ),
    Plot(
        "installs_old_snapshot",
        "monotonic_commit",
        "duplicate S1>S3; delay S1>S3 3s; run 2s; heartbeat S1",
        "timeout S1; run 2s",
        f"S1 S2 S3; {_COMPACTED}",
    ),
    Plot(
        "snapshot_keeps_conflict",
        "snapshot",
        "timeout S1",
        cluster=f"S1 S2 S3; {_COMPACTED}; server S3 term=2 log=1,1,1,1,1",
    ),
    Plot(
        "mixes_snapshots",
        "snapshot",
        "run 1s; delay S1>S3 InstallSnapshot 5s; remove S3; run 1s; client c1 put e1 new to=S1; run 1500ms; "
        "snapshot S1; add S3; run 1700ms; cut S3>S1",
        "timeout S1; run 2s",
        f"S1 S2 S3 snapshot_chunk=2; {_COMPACTED}",
    ),
    Plot(
        "appends_compacted_again checks_first_entry_only",
        "log_matching",
        f"{_WRITE}; duplicate S1>S2; delay S1>S2 3s; run 1200ms; client c2 put y 1 to=S1; run 1s; "
        "client c3 put z 1 to=S1; run 1s; snapshot S2",
        _LED,
    ),
    Plot(
        "snapshot_drops_suffix",
        "leader_completeness",
        f"run 600ms; delay S2>S1 200ms; cut S1>S2; {_WRITE}; run 700ms; snapshot S1; heartbeat S1; run 900ms; "
        "isolate S1; timeout S2",
        "timeout S1; run 1s",
        "S1 S2 S3; server S1 term=1 log=1,1; server S2 term=1 log=1,1",
    ),
    Plot(
        "snapshot_of_unapplied",
        "linearizability",
        f"{_WRITE}; run 700ms; snapshot S1; crash S1; timeout S2; settle; client c2 get x to=S2; settle; restart S1; "
        "heartbeat S2; settle; client c3 get x to=S1",
        _LED,
    ),
    Plot(
        "snapshot_without_sessions",
        "exactly_once",
        f"{_UNANSWERED}; heartbeat S2; settle; snapshot S3; crash S3; restart S3; timeout S3",
        _LED,
        "S1 S2 S3; client c1 timeout=11s",
    ),
    Plot(
        "snapshot_forgets_configuration",
        "election_safety",
        "snapshot S1; crash S1; timeout S2; settle; restart S1; timeout S1",
        _GROWN,
        "S1",
    ),
    # Membership
    Plot("etcd_configuration", "election_safety", "crash S1; timeout S2; settle; restart S1; timeout S1", _GROWN, "S1"),
    Plot(
        "changes_many_at_once",
        "election_safety",
        f"reconfigure S1 S2 S3 S4 S5; partition S1 S4 S5 | S2 S3; {_BOTH_SIDES_ELECT}",
        _LED,
    ),
    Plot(
        "overlapping_changes",
        "election_safety",
        f"add S4; run 200ms; add S5; partition S1 S4 S5 | S2 S3; {_BOTH_SIDES_ELECT}",
        _LED,
    ),
    Plot(
        "leaves_joint_early",
        "election_safety",
        f"reconfigure S1 S4 S5; partition S1 S4 S5 | S2 S3; {_BOTH_SIDES_ELECT}",
        _LED,
    ),
    Plot(
        "joint_union",
        "election_safety",
        f"reconfigure S4 S5 S6; partition S1 S4 S5 S6 | S2 S3; {_BOTH_SIDES_ELECT}",
        _LED,
    ),
    Plot("leaves_joint_repeatedly", "configuration", f"reconfigure S1 S2; run 300ms; {_WRITE}", _LED),
    Plot("elects_the_removed", "election_safety", "remove S1; settle; timeout S2; timeout S1", _LED, "S1 S2"),
    Plot("learners_count", "commit_backing", f"partition S1 S3 | S2; {_WRITE}", _LED, "S1 S2 learners=S3"),
    Plot(
        "removed_leader_counts_itself",
        "leader_completeness",
        f"remove S1; run 700ms; partition S1 S2 | S3 S4; drop S2>S1; {_WRITE}; settle; timeout S3",
        _LED,
        _FOUR,
    ),
    Plot(
        "changes_before_own_commit",
        "leader_completeness",
        "add S5; partition S1 S5 | S2 S3 S4; settle; timeout S2; run 1200ms; cut S2-S4; remove S1 to=S2; settle; "
        "heal S4-S5; timeout S5; settle; timeout S5",
        _LED,
        _FOUR,
    ),
    Plot(
        "keeps_truncated_configuration",
        "leader_completeness",
        "isolate S1; remove S4; timeout S3; settle; heal; heartbeat S3; settle; add S5; partition S1 S2 | S3 S4 S5; "
        "settle; timeout S1",
        _LED,
        _FOUR,
    ),
)
