"""The first hint of each challenge: the idea behind the moves of its variant's demonstration."""

from typing import Final

from raft_core.phrase import Text, Texts


class Ideas(Texts):
    """The ideas. Variants that fail in the same situation share one."""

    stale_candidate = Text("Let a server miss a write, then make it the leader.")
    longest_log = Text("Give a cut-off leader the longest log.")
    two_candidates = Text("Let two candidates ask the same voter in one term.")
    rival_after_leader = Text("Let a second candidate reach a voter just after the first has won the same term.")
    mutual_votes = Text("Let two candidates vote for each other.")
    two_halves = Text("Split the cluster into equal halves and hold an election in each.")
    late_vote = Text("Delay a vote until its candidate has started the next term.")
    late_pre_vote = Text("Delay a pre-vote until the real election, while a rival gets the real vote.")
    copied_vote = Text("Give two candidates one vote each, and duplicate both votes.")
    lost_vote = Text("Drop a vote. Then let the vote request arrive a second time.")
    restarted_voter = Text("Restart a voter between two candidates of the same term.")
    half_saved_vote = Text("Crash a voter while it saves a newer term, then ask it again in the old term.")
    unsaved_vote = Text("Slow down a disk and crash its server after its vote is counted but before the vote is saved.")
    unsaved_entry = Text("Let a commit depend on a copy that isn't on disk yet, then crash that server.")
    restarted_holder = Text("Commit a write on a bare majority, then restart the follower that has it.")
    any_election = Text("Leave the cluster without a leader, let the timers run and send a write.")
    hopeless_candidate = Text("Let a server whose log is too short to win always time out first.")
    crossed_logs = Text("Leave only two voters: one with the longer log, and one with the later term.")
    dead_successor = Text("Transfer leadership to a server that is down.")
    needless_pre_vote = Text("Time out a follower while a write is still on its way to it.")
    term_behind = Text("Let the only server that can win fall behind in its term number.")
    high_term = Text("Let a cut-off follower raise its term, then make the leader depend on that follower.")
    late_leader = Text("Delay an old leader's entry until a new leader has committed another one.")
    stubborn_leader = Text("Let the old leader hear about a new election, then write to both leaders.")
    snapshot_term = Text("Let an old snapshot reach a voter between two candidates of the same term.")
    unaware_successor = Text("Elect a follower that has a write but doesn't know yet that it's committed.")
    unaware_reader = Text("Read from a new leader before it learns that the last write is committed.")
    long_conflict = Text("Let a cut-off leader collect several entries, then have a new leader repair its log.")
    lost_append = Text("Make the leader depend on one follower and drop the entry sent to that follower.")
    late_reply = Text("Make the leader depend on one follower. Drop an entry and let a copy of an old reply arrive.")
    snapshot_follower = Text("Let a follower fall behind the leader's snapshot, then make commits depend on it.")
    leftover_entry = Text("Leave an uncommitted entry on an old leader, then let a new leader replicate later entries.")
    leftover_and_heartbeat = Text(
        "Leave an uncommitted entry on an old leader, and let a heartbeat reach that server before the new entries do."
    )
    entry_after_snapshot = Text("Let a late copy of an entry reach a follower that has compacted it.")
    two_snapshots = Text("Let a follower get parts of two different snapshots.")
    late_heartbeat = Text("Delay a heartbeat until the follower has stored a newer write.")
    late_snapshot = Text(
        "Let an old snapshot reach a follower after the leader has counted that follower's copy toward a commit."
    )
    snapshot_over_conflict = Text("Send a snapshot to a server with a long tail of uncommitted entries.")
    lonely_leader = Text("Write to a cut-off leader while the others go on without it.")
    one_follower_down = Text("Take one follower offline and wait for a write.")
    own_entry = Text("Let a former leader answer a heartbeat while its log conflicts with a new write.")
    refused_entry = Text("Let a follower miss one entry and refuse the next.")
    second_term = Text("Let a leader lose entries that a follower has acknowledged, then elect that leader again.")
    deposed_with_write = Text("Depose a leader after it has sent a write but before it hears back.")
    swapped_replies = Text("Let two replies from one follower arrive out of order.")
    figure_8 = Text("Let a leader spread its entry from an earlier term while a rival holds a newer one at that index.")
    inherited_entry = Text("Elect a leader that inherits an uncommitted entry.")
    two_commits = Text("Let a follower learn of two commits at the same time.")
    early_snapshot = Text("Take a snapshot while a write is in the log but not yet committed.")
    retried_append = Text(
        "Append to a value and crash the leader after it has replicated the request but before it answers."
    )
    expired_retry = Text("Make a client retry an append after its session has expired.")
    fast_clock = Text("Speed up one server's clock and make a client retry an append.")
    retry_after_snapshot = Text("Make a client retry an append at a leader that has restarted from a snapshot.")
    replaced_leader = Text("Read from a leader that doesn't know that it has been replaced.")
    lagging_follower = Text("Read from a follower that has missed a write.")
    old_confirmation = Text(
        "Delay a heartbeat's reply until another leader has committed a write, then read from the old leader."
    )
    waiting_read = Text("Let a read wait for a server that is down, then remove that server.")
    slow_clock = Text("Slow the leader's clock, replace that leader, and read under its lease.")
    late_lease = Text("Delay the reply that renews a lease, and replace the leader in the meantime.")
    election_under_lease = Text("Elect a new leader while the old one's lease is still valid.")
    transfer_under_lease = Text("Transfer leadership, then read under the old leader's lease.")
    two_majorities = Text("Grow the cluster while a majority of the old voters is cut off, then write on both sides.")
    competing_changes = Text("Let two successive leaders each start a different membership change.")
    repeated_change = Text("Start a joint change. After it commits, let several replies reach the leader.")
    removed_copy = Text("Let a leader that is removing itself commit a write with too few of the remaining voters.")
    removed_candidate = Text("Let a server that is being removed win an election with its own vote.")
    first_server_again = Text("Grow a cluster from one server, then cut that server off and restart it.")
    dead_learner = Text("Take a learner and one voter offline.")
    deleted_change = Text("Let a cut-off leader start a removal that the next leader overwrites.")
    early_leaver = Text("Let the leader remove itself before the other voter has that entry.")
    new_voter = Text("Make an election depend on a new server whose log is still empty.")


_VARIANTS: Final = {
    Ideas.stale_candidate: "votes_for_any_log compares_last_term_only compares_with_commit_index operator_failover",
    Ideas.longest_log: "compares_log_length_only",
    Ideas.two_candidates: "votes_twice",
    Ideas.rival_after_leader: "clears_vote_under_leader",
    Ideas.mutual_votes: "leaves_own_vote_free",
    Ideas.two_halves: "half_is_enough",
    Ideas.late_vote: "counts_old_votes",
    Ideas.late_pre_vote: "promise_counts_as_vote",
    Ideas.copied_vote: "counts_votes_twice",
    Ideas.lost_vote: "refuses_repeated_request",
    Ideas.restarted_voter: "forgets_vote forgets_term",
    Ideas.half_saved_vote: "saves_vote_separately",
    Ideas.unsaved_vote: "votes_before_fsync counts_own_vote_before_fsync",
    Ideas.unsaved_entry: "ack_before_fsync counts_itself_before_fsync",
    Ideas.restarted_holder: "loses_log_tail",
    Ideas.any_election: "equal_timeouts refuses_equal_logs keeps_vote_in_new_term",
    Ideas.hopeless_candidate: "waits_after_refusing pre_vote_ignores_log",
    Ideas.crossed_logs: "wants_term_and_length",
    Ideas.dead_successor: "never_gives_transfer_up",
    Ideas.needless_pre_vote: "leader_grants_pre_vote",
    Ideas.term_behind: "silent_to_old_pre_candidates",
    Ideas.high_term: "silent_to_old_leaders ignores_term_in_reply",
    Ideas.late_leader: "accepts_old_leaders",
    Ideas.stubborn_leader: "never_steps_down",
    Ideas.snapshot_term: "term_from_snapshot",
    Ideas.unaware_successor: "leader_drops_its_tail commit_goes_back",
    Ideas.unaware_reader: "reads_before_own_commit",
    Ideas.long_conflict: "backs_up_one_by_one",
    Ideas.lost_append: "never_probes_full_window",
    Ideas.late_reply: "next_index_goes_back",
    Ideas.snapshot_follower: "misses_its_snapshot never_leaves_snapshot_mode",
    Ideas.leftover_entry: "skips_consistency_check checks_index_only keeps_conflicting_entries",
    Ideas.leftover_and_heartbeat: "commits_own_tail trusts_leader_commit",
    Ideas.entry_after_snapshot: "appends_compacted_again checks_first_entry_only",
    Ideas.two_snapshots: "mixes_snapshots",
    Ideas.late_heartbeat: "truncates_always",
    Ideas.late_snapshot: "snapshot_drops_suffix installs_old_snapshot",
    Ideas.snapshot_over_conflict: "snapshot_keeps_conflict",
    Ideas.lonely_leader: "commits_alone match_when_sent applies_uncommitted",
    Ideas.one_follower_down: "waits_for_all",
    Ideas.own_entry: "acks_whole_log",
    Ideas.refused_entry: "match_from_refusal",
    Ideas.second_term: "believes_old_acks keeps_old_match",
    Ideas.deposed_with_write: "calls_unknown_refused",
    Ideas.swapped_replies: "match_index_goes_back",
    Ideas.figure_8: "counts_old_terms",
    Ideas.inherited_entry: "stuck_on_old_terms",
    Ideas.two_commits: "skips_in_batches",
    Ideas.early_snapshot: "snapshot_of_unapplied",
    Ideas.retried_append: "forgets_sessions",
    Ideas.expired_retry: "revives_expired_session",
    Ideas.fast_clock: "expires_by_own_clock",
    Ideas.retry_after_snapshot: "snapshot_without_sessions",
    Ideas.replaced_leader: "reads_without_asking believes_old_heartbeats",
    Ideas.lagging_follower: "follower_reads_alone reads_before_applying",
    Ideas.old_confirmation: "reuses_read_round",
    Ideas.waiting_read: "forgets_waiting_reads",
    Ideas.slow_clock: "lease_ignores_drift",
    Ideas.late_lease: "lease_from_answer",
    Ideas.election_under_lease: "votes_under_lease",
    Ideas.transfer_under_lease: "lease_outlives_transfer",
    Ideas.two_majorities: "changes_many_at_once overlapping_changes joint_union leaves_joint_early",
    Ideas.competing_changes: "changes_before_own_commit",
    Ideas.repeated_change: "leaves_joint_repeatedly",
    Ideas.removed_copy: "removed_leader_counts_itself",
    Ideas.removed_candidate: "elects_the_removed",
    Ideas.first_server_again: "etcd_configuration snapshot_forgets_configuration",
    Ideas.dead_learner: "learners_count",
    Ideas.deleted_change: "keeps_truncated_configuration",
    Ideas.early_leaver: "leaves_before_commit",
    Ideas.new_voter: "refuses_strangers",
}
IDEAS: Final = {name: idea for idea, names in _VARIANTS.items() for name in names.split()}
"""The idea for each variant."""
