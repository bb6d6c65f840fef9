package raft;

import java.time.Duration;
import java.util.List;
import raft.Message.*;

/**
 * Your Raft: one server, as a deterministic state machine without sockets, threads or clocks.
 *
 * <p>Fill in the handlers, one stage of BRIEFS.md at a time. Add the fields that you need, such as the votes or
 * nextIndex.
 */
public final class Raft {
    /** The term, vote, role, log and commit index, which the tests read after each handler. */
    public final State state;
    /** The actions that the handlers have asked for. */
    public final Effects effects = new Effects();
    /** The time on this server's clock, which the caller sets before each handler. */
    public Duration now;

    private final Config config;
    /** The leader of the current term, or null if this server has not heard from it. */
    private ServerId leaderId;

    /** Starts a server with what it last saved, or with an empty disk the first time. */
    public Raft(Config config, Disk disk, Duration now) {
        this.config = config;
        this.now = now;
        state = new State(disk.currentTerm(), disk.votedFor(), disk.log());
        // TODO: Start the election timer.
    }

    /** Handles a timer that has expired. It runs again only if you set it again. */
    public void onTimer(Timer timer) {
        switch (timer) {
            case ELECTION -> onElectionTimer();
            case HEARTBEAT -> onHeartbeatTimer();
            default -> throw new IllegalArgumentException("onTimer has no case for " + timer);
        }
    }

    /** Handles a message from another server. */
    public void onMessage(ServerId from, Message message) {
        // TODO: Become a follower if message.term() is newer (5.1).
        if (message instanceof RequestVote request) {
            onRequestVote(from, request);
        } else if (message instanceof RequestVoteReply reply) {
            onRequestVoteReply(from, reply);
        } else if (message instanceof AppendEntries request) {
            onAppendEntries(from, request);
        } else if (message instanceof AppendEntriesReply reply) {
            onAppendEntriesReply(from, reply);
        } else if (message instanceof InstallSnapshot request) {
            onInstallSnapshot(from, request);
        } else if (message instanceof InstallSnapshotReply reply) {
            onInstallSnapshotReply(from, reply);
        } else {
            throw new IllegalArgumentException("onMessage has no case for " + message);
        }
    }

    // Elections (5.2)

    /** Starts an election, because the timeout has passed without a message from a leader. */
    private void onElectionTimer() {}

    private void onRequestVote(ServerId from, RequestVote request) {}

    private void onRequestVoteReply(ServerId from, RequestVoteReply reply) {}

    /** Sends the leader's next heartbeat. */
    private void onHeartbeatTimer() {}

    // Replication (5.3)

    /** Handles a client's command. */
    public void onRequest(String command) {
        if (state.role() != Role.LEADER) {
            effects.notLeader(leaderId);
            return;
        }
        // TODO: Append the command to the log, and replicate it.
    }

    private void onAppendEntries(ServerId from, AppendEntries request) {}

    private void onAppendEntriesReply(ServerId from, AppendEntriesReply reply) {}

    // Snapshots (section 7)

    /** Stores {@code data} in place of the log up to {@code index}. Needs {@link Effects#wantSnapshots}. */
    public void onSnapshot(int index, String data) {}

    private void onInstallSnapshot(ServerId from, InstallSnapshot request) {}

    private void onInstallSnapshotReply(ServerId from, InstallSnapshotReply reply) {}

    // Membership (dissertation 4.1)

    /** Changes the cluster to {@code servers}, or refuses by doing nothing. Needs {@link Effects#wantChanges}. */
    public void onChange(List<ServerId> servers) {}
}
