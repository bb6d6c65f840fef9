package raft;

import java.util.List;

/**
 * A message between servers: one of Figures 2 and 13, or a record that you add here.
 *
 * <p>You can add components too: an int, long, boolean, String, Duration, enum, Entry or other record, or a List or
 * Set of these. Keep the existing names, because the tests use them to compare messages with the paper.
 *
 * <p>Terms are {@code long} and indices {@code int}, so the compiler notices if you swap them.
 */
public sealed interface Message {
    long term();

    /** A candidate's request for a vote (5.2). */
    record RequestVote(long term, ServerId candidateId, int lastLogIndex, long lastLogTerm) implements Message {}

    record RequestVoteReply(long term, boolean voteGranted) implements Message {}

    /** A leader's request to store entries (5.3). Without entries, it is a heartbeat. */
    record AppendEntries(
            long term, ServerId leaderId, int prevLogIndex, long prevLogTerm, List<Entry> entries, int leaderCommit)
            implements Message {}

    /**
     * A follower's reply.
     *
     * @param matchIndex the index of the request's last entry, or 0 after a refusal. Figure 2 does without it,
     *     because the caller of an RPC knows which request a reply belongs to.
     */
    record AppendEntriesReply(long term, boolean success, int matchIndex) implements Message {}

    /**
     * A leader's snapshot, in one piece, for a follower that needs discarded entries (section 7).
     *
     * @param servers the configuration as of the snapshot's last entry
     */
    record InstallSnapshot(
            long term,
            ServerId leaderId,
            int lastIncludedIndex,
            long lastIncludedTerm,
            List<ServerId> servers,
            String data)
            implements Message {}

    /**
     * A follower's reply.
     *
     * @param matchIndex the request's lastIncludedIndex, or 0 after a refusal
     */
    record InstallSnapshotReply(long term, int matchIndex) implements Message {}
}
