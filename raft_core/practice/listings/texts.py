"""The notes below the handlers, and the rule that each step implements."""

from raft_core.phrase import Text, Texts


class HandlerTexts(Texts):
    """The assumptions of the handlers, and the purpose of each step."""

    disk_note = Text(
        "persist() returns when the term, the vote and the log are on disk. send() sends at once. "
        "term_at(i) is the term of entry i, or 0 if there is none."
    )
    follower_note = Text(
        "Only followers run this handler. store_entries() correctly updates the log and commitIndex. "
        "persist() returns when the term, the vote and the log are on disk. send() sends at once. "
        "term_at(i) is the term of entry i, or 0 if there is none."
    )
    store_note = Text(
        "A follower calls this after it has accepted an AppendEntries, and writes to disk afterwards. "
        "Indices start at 1. term_at(i) is the term of entry i, or 0 if there is none. "
        "truncate_after(i) deletes any entries after index i."
    )
    vote_reply_note = Text(
        "votes includes the candidate's own vote, and size is the number of servers, at least 3. "
        "The caller writes any changes to disk. Replies can be late or duplicated."
    )
    append_reply_note = Text(
        "The reply repeats the prevLogIndex and the number of entries of its request. "
        "The caller writes any changes to disk. Replies can be late or duplicated."
    )
    commit_note = Text(
        "The leader calls this when a matchIndex changes. Its whole log is on its disk. "
        "size is the number of servers, at least 3, and peers() lists the others. "
        "term_at(i) is the term of entry i, or 0 if there is none."
    )
    commit_and_election_note = Text("{note} An election needs as many servers as a commit does.")

    more_than_half = Text("It requires more than half of the servers: 2 of 3, 3 of 4, and 3 of 5.")
    without_leader = Text(
        "The count leaves out the leader, which has every entry. With the leader, that makes 2 of 3, 3 of 4, and 3 of "
        "5."
    )
    lower_median = Text(
        "After sorting, the values from here to the end make up a majority: 2 of 3, 3 of 4, and 3 of 5."
    )
    no_later_entry = Text("A leader has no entries from later terms, so only entries from its current term pass.")
    already_adopted = Text(
        "The code above has already adopted any later term, so the terms are equal unless the message is old."
    )

    stays_after_reply = Text(
        "S1 learns about term 2 from a reply and remains leader. It writes a different entry than S2 at the same index "
        "and term."
    )
    keeps_vote_after_reply = Text(
        "S1 sees term 2 in a reply and keeps its old vote. It refuses S2, which needed that vote to be elected."
    )

    new_term = Text("A server that sees a later term adopts it, clears its vote and becomes a follower (§5.1).")
    stale_request = Text("A request from an earlier term is refused (§5.1).")
    one_vote = Text("A server votes for one candidate per term and repeats that vote if it's asked again (§5.2).")
    restriction = Text(
        "The candidate's log must be at least as up to date as the voter's whole log: the later last term wins, and if "
        "the terms are equal, the longer log wins (§5.4.1)."
    )
    record_vote = Text("A server that grants its vote records it, and restarts its election timer (§5.2).")
    disk_first = Text("The term, the vote and the log must be on disk before a message depends on them (Figure 2).")
    follow = Text("Hearing from the leader restarts the election timer. The vote stays until the term changes (§5.2).")
    consistency = Text("A follower accepts entries only if its entry at prevLogIndex has prevLogTerm (§5.3).")
    acknowledge = Text("A follower acknowledges its log only up to the last entry of this request (§5.3).")
    merge = Text(
        "A follower deletes entries only if there's a conflict, starting at the first conflicting entry. It appends "
        "the entries that it lacks (§5.3)."
    )
    follower_commit = Text(
        "commitIndex advances to leaderCommit, but not past this request's last entry. It never decreases (Figure 2)."
    )
    campaign = Text("A candidate increments its term and votes for itself (§5.2).")
    stale_reply = Text("A reply counts only if the term and role haven't changed since the request (§5.1).")
    count_vote = Text("A candidate counts each granted vote only once per server (§5.2).")
    majority = Text("A majority is more than half of all servers, even with an even number of servers (§5.2).")
    progress = Text(
        "A successful reply raises matchIndex to the request's last entry and never lowers it. A refusal only lowers "
        "nextIndex (§5.3)."
    )
    leader_commit = Text(
        "A leader commits the highest entry that more than half of the servers have, if that entry is from its own "
        "term (§5.4.2)."
    )
