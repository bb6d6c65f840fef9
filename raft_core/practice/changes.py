"""Changes to Raft for `what-breaks`, each with its effect, the reason, and a run.

A run proves that a change does harm. That one is harmless cannot be shown by a run, so its reason is an argument, and
the tests search random schedules for a counterexample.
"""

from dataclasses import dataclass
from typing import Final

from raft_core.phrase import Text, Texts
from raft_core.practice import trials
from raft_core.practice.misconceptions import candidates, commitment, durability, elections, replication
from raft_core.practice.misconceptions.declaration import harm_script
from raft_core.practice.problem import Misconception
from raft_core.practice.recorder import BY_HAND
from raft_core.practice.trials import SituationToTry

SAFETY, PROGRESS, NOTHING = "safety", "progress", "nothing"


class ChangeTexts(Texts):
    """Each change, and the reason for its effect."""

    votes_twice = Text(
        "A server grants its vote to every candidate whose log is good enough, even several in one term."
    )
    lengths = Text(
        "A voter compares only the lengths of the logs, and grants its vote if the candidate's is at least as long."
    )
    last_terms = Text(
        "A voter compares only the last terms of the logs, and grants its vote if the candidate's is at least as late."
    )
    ignores_logs = Text(
        "A voter grants its free vote to any candidate with a higher term than its own, without comparing the logs."
    )
    known_commits = Text(
        "A voter grants its vote if the candidate's log has every entry up to the voter's own commitIndex."
    )
    half = Text("A candidate wins with the votes of half of the servers, rounded up.")
    replies = Text("A candidate counts the replies that grant a vote, without noting who sent them.")
    own_vote = Text("A candidate counts its own vote, but does not record it in votedFor.")
    clears = Text("A follower clears votedFor when it hears from the leader of its term.")
    old_terms = Text("A leader commits any entry that a majority has, whatever its term.")
    truncates = Text(
        "A follower that accepts an AppendEntries deletes everything after prevLogIndex, and then appends the entries."
    )
    copies_commit = Text(
        "A follower that accepts an AppendEntries raises commitIndex to leaderCommit, or to the end of its own "
        "log if that is shorter."
    )
    index_only = Text("A follower accepts an AppendEntries if its log reaches prevLogIndex, whatever the term there.")
    early_reply = Text("A follower acknowledges entries first, and writes them to disk right afterwards.")
    lost_vote = Text("A restart resets votedFor to none. The term and the log survive.")
    lost_term = Text("A restart resets currentTerm to the term of the last entry, and forgets any later vote.")
    late_votes = Text(
        "A candidate releases its lock while it waits for a vote. It then counts the vote without checking that its "
        "term is still the same."
    )
    late_append = Text(
        "A leader checks its role and releases its lock. It then takes the lock again, and appends a client's entry "
        "with whatever currentTerm is by then."
    )
    late_append_why = Text(
        "Between the check and the append, S1 learns about S2's term 2. S1 still appends, so two different entries "
        "have the same index and term."
    )
    high_match = Text("A leader's matchIndex for a follower can be too high: it is raised when the entries are sent.")
    high_match_why = Text(
        "The leader relies on matchIndex to commit. S1 commits an entry that nobody else has, and the next leader "
        "lacks it."
    )
    lost_tail = Text("A restart can lose the last entry of the log, although it had been written to disk.")
    lost_tail_why = Text(
        "That copy may have counted toward a commit. S2 loses it, and then helps elect a leader that lacks the entry."
    )
    old_vote = Text("A server keeps votedFor when it enters a later term, unless it stands for election itself.")
    old_vote_why = Text(
        "A server then votes only for its previous choice. If that server is down, the others refuse each other in "
        "every term. Granting fewer votes can't produce two leaders."
    )
    equal_logs = Text(
        "If the last terms are equal, a voter grants its vote only to a candidate whose log is longer than its own, "
        "not equally long."
    )
    equal_logs_why = Text(
        "Once all logs are equal, every server refuses every other, and only a leader could change a log. Granting "
        "fewer votes can't elect the wrong leader."
    )
    equal_timeouts = Text("All servers use the same election timeout, without randomness.")
    equal_timeouts_why = Text(
        "The servers can time out together and split the vote in every term. Safety never depends on timing."
    )
    short_timeouts = Text("Every election timeout is shorter than the network's fastest round trip.")
    short_timeouts_why = Text(
        "Each candidate starts a new term before its votes arrive, so nobody ever wins. Safety never depends on timing."
    )
    stops_at_old = Text(
        "A leader advances commitIndex one entry at a time, and stops at the first entry that is not of its own term."
    )
    stops_at_old_why = Text(
        "One uncommitted entry from an earlier term then blocks all later ones forever. Committing less is always safe."
    )
    endless_transfer = Text(
        "A leader that hands over refuses writes until its successor has taken over, without a time limit."
    )
    endless_transfer_why = Text(
        "If the successor is cut off, the leader keeps its role and refuses every write even though a majority is "
        "running. Refusing is always safe."
    )
    misses_snapshot = Text(
        "A leader sends its snapshot only if nextIndex is below the snapshot's last index. If they are equal, "
        "it sends only heartbeats, and no reply changes nextIndex."
    )
    misses_snapshot_why = Text(
        "The follower needs exactly the last discarded entry, so it never catches up. If the leader needs that "
        "follower for a majority, nothing commits. No log gets a wrong entry."
    )
    one_entry = Text("An AppendEntries carries at most one entry.")
    one_entry_why = Text(
        "Figure 2 allows any number of entries. A follower that is behind needs more round trips, but each one makes "
        "progress."
    )
    disk_first = Text("A leader writes a new entry to its own disk before it sends it to anyone.")
    disk_first_why = Text(
        "The messages are the same, only later, and Raft tolerates any delay. A commit takes one extra disk write."
    )
    twice = Text("A server sometimes sends a message twice.")
    twice_why = Text(
        "The network may do that anyway. A voter repeats its answer, a candidate counts each voter once, and a "
        "follower ignores entries it already has."
    )
    late_send = Text(
        "A leader builds an AppendEntries while it holds its lock, and sends it after releasing the lock. By then it "
        "may have stepped down."
    )
    late_send_why = Text(
        "The request still carries its original term, so it's just like a request that the network delayed. A server "
        "in a later term rejects it."
    )
    pre_vote = Text(
        "Before it starts an election, a server asks whether a majority would vote for it, and waits if not."
    )
    pre_vote_why = Text(
        "This is PreVote. The election itself is unchanged, so it's just as safe. Without a leader, the most "
        "up-to-date server in a majority still gets its pre-votes."
    )
    check_quorum = Text("A leader steps down if it has not heard from a majority for an election timeout.")
    check_quorum_why = Text(
        "Raft already tolerates a leader crashing at any time, so stepping down is safe. The leader only steps down "
        "when it couldn't commit anyway."
    )
    next_from_reply = Text(
        "After a success, a leader sets nextIndex to just after that request, even if a late reply lowers it."
    )
    next_from_reply_why = Text(
        "The leader then sends some entries again, and the follower ignores the ones it already has. The next reply "
        "raises nextIndex again."
    )
    match_from_reply = Text(
        "After a success, a leader sets matchIndex to that request's last entry, even if a late reply lowers "
        "it. commitIndex never falls."
    )
    match_from_reply_why = Text(
        "If matchIndex is too low, the leader never counts a copy that doesn't exist. At worst, a commit waits for the "
        "reply to the next heartbeat."
    )
    damaged_next = Text(
        "Once, a memory fault sets a leader's nextIndex for one follower to some value from 1 to its last index + 1."
    )
    damaged_next_why = Text(
        "nextIndex is only a guess, and the follower's consistency check verifies it. If the guess is too high, "
        "rejections lower it. If it's too low, some entries are sent again. Only matchIndex counts toward a commit."
    )
    damaged_commit = Text(
        "Now and then, a follower resets commitIndex and lastApplied to 0, and empties its state machine. It "
        "has no snapshot."
    )
    damaged_commit_why = Text(
        "Every restart does exactly this. The next AppendEntries tells the server what's committed, and it applies the "
        "same entries again."
    )
    check_quorum_shown = Text(
        "S1 is cut off, doesn't hear from a majority, and steps down. The others elect a leader and commit a write."
    )
    match_shown = Text(
        "A late reply lowers S1's matchIndex for S2 from 2 to 1. The lab reports that, because Figure 2 forbids it. "
        "But commitIndex doesn't change, and the reply to the next heartbeat repairs matchIndex."
    )
    wrong_next_shown = Text(
        "The new leader's nextIndex for S3 is too high, as it could be after such a fault. S3 rejects the request, "
        "nextIndex decreases, and S3 gets every entry."
    )
    one_entry_shown = Text("S3 lacks four entries. It gets them one by one, and ends up with the leader's log.")
    disk_first_shown = Text(
        "S1's disk is slow. The followers get the entry only after S1 has written it, and then the entry commits."
    )
    twice_shown = Text(
        "S2 gets a RequestVote twice and grants it twice, but S1 counts one vote. S2 then gets an entry twice and "
        "stores it once."
    )
    pre_vote_shown = Text(
        "S3 is cut off and keeps asking for pre-votes without incrementing its term. When S3 is back and S1 crashes, "
        "the other two still elect a leader."
    )
    next_from_reply_shown = Text(
        "A late reply lowers S1's nextIndex for S2, so S1 sends entry 2 again. S2 ignores the copy, and its reply "
        "raises nextIndex."
    )
    late_send_shown = Text(
        "S1's AppendEntries is held back until S1 has stepped down. The request still has term 1, so S3 rejects it."
    )
    damaged_commit_shown = Text(
        "A restart resets S2's commitIndex and empties its state machine. After the next heartbeat, S2 has applied "
        "x = 1 again."
    )
    one_request_shown = Text("S1 holds the second write back until S2 has acknowledged the first.")
    early_vote = Text("Every vote is sent first, and written to disk right afterwards.")
    term_and_length = Text(
        "A voter grants its vote only if the candidate's last term is at least as late as its own, and the "
        "candidate's log is also at least as long."
    )
    term_and_length_why = Text(
        "One server has a long log with an old last term, and another has a short log with a later one. They refuse "
        "each other in every term. Granting fewer votes can't elect the wrong leader."
    )
    repeated = Text("A voter refuses a repeated RequestVote, even from the candidate that it has voted for.")
    repeated_why = Text(
        "It only matters if the first reply is lost. At worst, that election fails, and votedFor resets next term."
    )
    repeated_shown = Text("S2's vote is lost, and S2 refuses the repeated request. S1 tries again and wins term 2.")
    one_by_one = Text(
        "Every rejected AppendEntries lowers nextIndex by exactly one, however far behind the follower is."
    )
    one_by_one_why = Text("This is the rule in Figure 2. Skipping further back only saves round trips (§5.3).")
    one_by_one_shown = Text(
        "S3's log is empty. It rejects three requests, each one entry further back, and then gets every entry."
    )
    keeps_conflicts = Text(
        "If a new entry conflicts with one of its own, a follower keeps its own, and still replies with success."
    )
    one_request = Text(
        "A leader sends a follower no further entries until it has replied, or until the next heartbeat is due."
    )
    one_request_why = Text(
        "The entries are only sent later, and Raft tolerates any delay. The next heartbeat always ends the wait, so a "
        "lost reply doesn't block the leader forever."
    )


@dataclass(frozen=True)
class RuleChange:
    """A change, and the levels that ask about it. `script` shows its harm, or a cluster that copes with it.

    `caption` describes the run of a harmless change.
    """

    levels: tuple[int, ...]
    says: str
    trial: SituationToTry
    effect: str
    why: str
    script: str
    caption: str = ""


_T: Final = ChangeTexts
_CLUSTER: Final = "cluster S1 S2 S3 timing=classroom"
_LEADERLESS: Final = "run 20s\nexpect leader = none\n"
_S3_IS_EMPTY: Final = "server S1 term=1 log=1,1,1\nserver S2 term=1 log=1,1,1\nserver S3 term=1"
_BY_HAND: Final = f"cluster S1 S2 S3 {BY_HAND}"


def _script_of(misconception: Misconception) -> str:
    return misconception.harm.script if misconception.harm else ""


def _unsafe(levels: tuple[int, ...], says: str, trial: SituationToTry, misconception: Misconception) -> RuleChange:
    why = misconception.harm.caption if misconception.harm else ""
    return RuleChange(levels, says, trial, SAFETY, why, _script_of(misconception))


def _harmless(
    levels: tuple[int, ...], says: str, trial: SituationToTry, why: str, caption: str, *script: str
) -> RuleChange:
    return RuleChange(levels, says, trial, NOTHING, why, harm_script(*script), caption)


CHANGES: Final = (
    _unsafe((1,), _T.votes_twice(), trials.RIVALS, elections.VOTES_TWICE),
    _unsafe((1,), _T.lengths(), trials.STALE_CANDIDATE, elections.COMPARES_LENGTHS),
    _unsafe((1,), _T.last_terms(), trials.STALE_CANDIDATE, elections.COMPARES_LAST_TERMS),
    _unsafe((1,), _T.ignores_logs(), trials.STALE_CANDIDATE, elections.IGNORES_LOGS),
    _unsafe((1,), _T.known_commits(), trials.STALE_CANDIDATE, candidates.COMPARES_WITH_COMMIT_INDEX),
    _unsafe((1,), _T.own_vote(), trials.RIVALS, candidates.LEAVES_OWN_VOTE_FREE),
    _unsafe((1,), _T.half(), trials.EVEN_SPLIT, elections.HALF_IS_A_MAJORITY),
    _unsafe((1,), _T.replies(), trials.RIVALS, candidates.COUNTS_VOTES_TWICE),
    _unsafe((1, 2), _T.clears(), trials.RIVALS, candidates.CLEARS_VOTE_UNDER_LEADER),
    _unsafe((2,), _T.old_terms(), trials.INHERITED_ENTRY, commitment.COUNTS_OLD_TERMS),
    _unsafe((2,), _T.truncates(), trials.LATE_MESSAGE, replication.TRUNCATES_ALWAYS),
    _unsafe((2,), _T.copies_commit(), trials.DIVERGED_LOG, replication.TRUSTS_LEADER_COMMIT),
    _unsafe((2,), _T.index_only(), trials.DIVERGED_LOG, replication.IGNORES_PREV_LOG_TERM),
    _unsafe((2, 3), _T.early_reply(), trials.RESTART, durability.ACKNOWLEDGES_BEFORE_FSYNC),
    _unsafe((3,), _T.lost_vote(), trials.RESTART, durability.FORGETS_VOTE),
    _unsafe((3,), _T.lost_term(), trials.RESTART, durability.FORGETS_TERM),
    _unsafe((3,), _T.late_votes(), trials.NEW_TERM, candidates.COUNTS_OLD_VOTES),
    RuleChange(
        (3,), _T.late_append(), trials.NEW_TERM, SAFETY, _T.late_append_why(), _script_of(candidates.NEVER_STEPS_DOWN)
    ),
    RuleChange(
        (3,),
        _T.high_match(),
        trials.ONE_WRITE,
        SAFETY,
        _T.high_match_why(),
        harm_script(
            f"cluster S1 S2 S3 {BY_HAND} variant=match_when_sent",
            "timeout S1",
            "settle",
            "isolate S1",
            "client c1 put x 1 to=S1",
            "timeout S2",
            "settle; expect violated.commit_backing; expect violated.leader_completeness",
        ),
    ),
    RuleChange(
        (3,),
        _T.lost_tail(),
        trials.RESTART,
        SAFETY,
        _T.lost_tail_why(),
        harm_script(
            f"cluster S1 S2 S3 {BY_HAND} variant=loses_log_tail\n"
            "server S1 term=1 log=1,1 commit=2\n"
            "server S2 term=1 log=1,1 commit=1\n"
            "server S3 term=1 log=1 commit=1",
            "crash S2",
            "restart S2",
            "timeout S3",
            "deliver S3>S2 RequestVote",
            "deliver S2>S3 RequestVoteReply; expect violated.leader_completeness",
        ),
    ),
    RuleChange(
        (1, 3), _T.old_vote(), trials.ELECTION, PROGRESS, _T.old_vote_why(), _script_of(elections.KEEPS_OLD_VOTE)
    ),
    RuleChange(
        (1,),
        _T.equal_logs(),
        trials.EQUAL_LOGS,
        PROGRESS,
        _T.equal_logs_why(),
        f"{_CLUSTER} variant=refuses_equal_logs\n"
        f"server S1 term=1 log=1,1\nserver S2 term=1 log=1,1\nserver S3 term=1 log=1,1\n{_LEADERLESS}",
    ),
    RuleChange(
        (1,),
        _T.equal_timeouts(),
        trials.TIMERS,
        PROGRESS,
        _T.equal_timeouts_why(),
        f"{_CLUSTER} election_timeout=3s latency=300ms\n{_LEADERLESS}",
    ),
    RuleChange(
        (1, 2),
        _T.short_timeouts(),
        trials.TIMERS,
        PROGRESS,
        _T.short_timeouts_why(),
        f"{_CLUSTER} latency=2500ms\n{_LEADERLESS}",
    ),
    RuleChange(
        (2,),
        _T.stops_at_old(),
        trials.INHERITED_ENTRY,
        PROGRESS,
        _T.stops_at_old_why(),
        harm_script(
            f"cluster S1 S2 S3 {BY_HAND} variant=stuck_on_old_terms\n"
            "server S1 term=1 log=1\n"
            "server S2 term=1 log=1\n"
            "server S3 term=1",
            "timeout S1",
            "settle",
            "client c1 put x 1 to=S1",
            "settle; expect S1.match.S2 = 3 and S1.commit = 0",
        ),
    ),
    RuleChange(
        (2, 3),
        _T.endless_transfer(),
        trials.CUT_OFF,
        PROGRESS,
        _T.endless_transfer_why(),
        f"{_CLUSTER} variant=never_gives_transfer_up\n"
        "timeout S1\nsettle\nisolate S3\ntransfer S3\nrun 15s\n"
        "client c1 put x 1 to=S1\nrun 2s\nexpect c1.last = refused\n",
    ),
    RuleChange(
        (3,),
        _T.misses_snapshot(),
        trials.DISCARDED_ENTRY,
        PROGRESS,
        _T.misses_snapshot_why(),
        harm_script(
            f"cluster S1 S2 {BY_HAND} variant=misses_its_snapshot\n"
            "server S1 term=1 snapshot=1@1 log=1 commit=1\n"
            "server S2 term=1",
            "timeout S1",
            "deliver S1>S2 RequestVote; deliver S2>S1 RequestVoteReply",
            "deliver S1>S2; deliver S2>S1",
            "deliver S1>S2; deliver S2>S1",
            "deliver S1>S2; deliver S2>S1",
            "deliver S1>S2; deliver S2>S1; expect S2.last_index = 0",
        ),
    ),
    _harmless(
        (1, 2),
        _T.one_entry(),
        trials.DIVERGED_LOG,
        _T.one_entry_why(),
        _T.one_entry_shown(),
        f"{_CLUSTER} timers=manual max_append_entries=1 max_inflight=1\n{_S3_IS_EMPTY}",
        "timeout S1; run until S3.last_index > 0; expect S3.last_index = 1",
        "settle; expect S3.last_index = 4",
    ),
    _harmless(
        (1, 2),
        _T.disk_first(),
        trials.ONE_WRITE,
        _T.disk_first_why(),
        _T.disk_first_shown(),
        f"{_CLUSTER} timers=manual parallel_disk=off",
        "timeout S1; settle",
        "disk S1 fsync=2s; client c1 put x 1 to=S1",
        "run 1s; expect S1.last_index = 2 and S2.last_index = 1",
        "settle; expect c1.last = ok",
    ),
    _harmless(
        (1,),
        _T.twice(),
        trials.RIVALS,
        _T.twice_why(),
        _T.twice_shown(),
        f"cluster S1 S2 S3 S4 S5 {BY_HAND} duplicate=30%\nset duplicate=0%",
        "timeout S1; duplicate S1>S2",
        "deliver S1>S2 all",
        "deliver S2>S1 all; expect S1.role = candidate",
        "deliver S1>S3; deliver S3>S1; expect S1.role = leader",
        "duplicate S1>S2",
        "deliver S1>S2 all; expect S2.last_index = 1",
        "settle; expect S1.commit = 1",
    ),
    _harmless(
        (1,),
        _T.pre_vote(),
        trials.CUT_OFF,
        _T.pre_vote_why(),
        _T.pre_vote_shown(),
        f"{_CLUSTER} pre_vote=on",
        "timeout S1; settle; isolate S3",
        "run 10s; expect S3.role = pre_candidate and S3.term = 1",
        "heal; crash S1",
        "run until leader != none within 60s",
    ),
    RuleChange(
        (1, 2),
        _T.check_quorum(),
        trials.CUT_OFF,
        NOTHING,
        _T.check_quorum_why(),
        f"{_CLUSTER} check_quorum=on\n"
        "timeout S1\nsettle\nisolate S1\nrun until S1.role = follower within 10s\n"
        "run until S2.role = leader or S3.role = leader within 60s\n"
        "client c1 put x 1\nrun until committed.x = 1 within 60s\n"
        "heal\nrun until S1.kv.x = 1 within 60s\nexpect violations = 0\n",
        _T.check_quorum_shown(),
    ),
    _harmless(
        (2, 3),
        _T.next_from_reply(),
        trials.LATE_MESSAGE,
        _T.next_from_reply_why(),
        _T.next_from_reply_shown(),
        f"{_BY_HAND} noop=off variant=next_index_goes_back",
        "timeout S1; settle",
        "client c1 put x 1 to=S1; client c2 put y 2 to=S1",
        "deliver S1>S2 all",
        "deliver S2>S1 newest",
        "deliver S2>S1",
        "deliver S1>S2 AppendEntries; expect S2.last_index = 2",
        "settle; expect S1.next.S2 = 3",
    ),
    RuleChange(
        (2, 3),
        _T.match_from_reply(),
        trials.LATE_MESSAGE,
        NOTHING,
        _T.match_from_reply_why(),
        _script_of(replication.LOWERS_MATCH_INDEX)
        + harm_script(
            "expect S1.match.S2 = 1 and S1.commit = 2",
            "heartbeat S1",
            "settle; expect S1.match.S2 = 2 and S2.kv.y = 2",
        ),
        _T.match_shown(),
    ),
    _harmless(
        (3,),
        _T.late_send(),
        trials.NEW_TERM,
        _T.late_send_why(),
        _T.late_send_shown(),
        f"{_BY_HAND} latency=100ms..900ms",
        "timeout S1; settle",
        "client c1 put x 1 to=S1; drop S1>S2",
        "timeout S2",
        "deliver S2>S1; deliver S2>S3; expect S1.role = follower",
        "deliver S1>S3 AppendEntries; expect S3.last_index = 1",
        "settle; expect leader = S2 and violations = 0",
    ),
    RuleChange(
        (3,),
        _T.damaged_next(),
        trials.DIVERGED_LOG,
        NOTHING,
        _T.damaged_next_why(),
        f"{_CLUSTER}\n"
        "server S1 term=1 log=1,1,1\nserver S2 term=1 log=1,1,1\nserver S3 term=1 log=1\n"
        "timeout S1\nrun until leader = S1\nexpect S1.next.S3 > 2 and S3.last_index = 1\n"
        "run until S3.commit = 4 within 30s\nexpect violations = 0\n",
        _T.wrong_next_shown(),
    ),
    _harmless(
        (3,),
        _T.damaged_commit(),
        trials.RESTART,
        _T.damaged_commit_why(),
        _T.damaged_commit_shown(),
        f"{_BY_HAND}",
        "timeout S1; settle",
        "client c1 put x 1 to=S1; settle",
        "heartbeat S1; settle; expect S2.kv.x = 1",
        "crash S2; restart S2; expect S2.commit = 0 and S2.kv.x = none",
        "heartbeat S1",
        "settle; expect S2.commit = 2 and S2.kv.x = 1",
    ),
    # Without the following, the first words of a change would give its effect away.
    _unsafe((1,), _T.early_vote(), trials.RESTART, durability.VOTES_BEFORE_FSYNC),
    RuleChange(
        (1,),
        _T.term_and_length(),
        trials.ELECTION,
        PROGRESS,
        _T.term_and_length_why(),
        f"{_CLUSTER} variant=wants_term_and_length\n"
        f"server S1 term=2 log=1,1,1\nserver S2 term=2 log=1,2\nserver S3 term=2 log=1 down\n{_LEADERLESS}",
    ),
    _harmless(
        (1,),
        _T.repeated(),
        trials.RIVALS,
        _T.repeated_why(),
        _T.repeated_shown(),
        f"{_BY_HAND} variant=refuses_repeated_request\nserver S3 down",
        "timeout S1; duplicate S1>S2",
        "deliver S1>S2; drop S2>S1",
        "settle; expect S1.role = candidate",
        "timeout S1",
        "settle; expect leader = S1",
    ),
    _harmless(
        (1, 2),
        _T.one_by_one(),
        trials.DIVERGED_LOG,
        _T.one_by_one_why(),
        _T.one_by_one_shown(),
        f"{_BY_HAND} variant=backs_up_one_by_one\n{_S3_IS_EMPTY}",
        "timeout S1; deliver S1>S2; deliver S2>S1; drop S1>S3 RequestVote",
        "deliver S1>S3; deliver S3>S1",
        "deliver S1>S3; expect S3.last_index = 0",
        "settle; expect S3.last_index = 4",
    ),
)

EXAMPLES: Final = (
    _unsafe((), _T.keeps_conflicts(), trials.DIVERGED_LOG, replication.KEEPS_CONFLICTING_ENTRIES),
    _harmless(
        (),
        _T.one_request(),
        trials.ONE_WRITE,
        _T.one_request_why(),
        _T.one_request_shown(),
        f"{_BY_HAND} max_inflight=1",
        "timeout S1; settle",
        "client c1 put x 1 to=S1; client c2 put y 2 to=S1",
        "deliver S1>S2 all; expect S2.last_index = 2",
        "settle; expect S2.last_index = 3",
    ),
)
"""The changes of the worked example. No problem asks about them."""
