package raft;

import java.util.ArrayList;
import java.util.List;
import raft.protocol.SourceLines;

/**
 * The variables of Figure 2 that the tests read after each handler.
 *
 * <p>A setter changes only its own variable, and saves nothing. It also records the line that called it, so that a
 * failed test can name that line.
 */
public final class State {
    private final SourceLines lines = new SourceLines();
    private Role role = Role.FOLLOWER;
    private long currentTerm;
    private ServerId votedFor;
    private List<Entry> log;
    private int commitIndex;
    private int lastIncludedIndex;
    private long lastIncludedTerm;

    /** Creates the state of a follower that has no snapshot, and has committed nothing. */
    public State(long currentTerm, ServerId votedFor, List<Entry> log) {
        setCurrentTerm(currentTerm);
        setVotedFor(votedFor);
        setLog(log);
    }

    public Role role() {
        return role;
    }

    public long currentTerm() {
        return currentTerm;
    }

    /** Returns the candidate that has this server's vote in the current term, or null. */
    public ServerId votedFor() {
        return votedFor;
    }

    /**
     * Returns the entries after the snapshot. Without a snapshot, {@code log().get(0)} has index 1.
     *
     * <p>The list never changes, so you can send or save it, or a subList of it, without a copy.
     */
    public List<Entry> log() {
        return log;
    }

    public int commitIndex() {
        return commitIndex;
    }

    /** Returns the index of the last entry that the snapshot replaces, or 0 without a snapshot. */
    public int lastIncludedIndex() {
        return lastIncludedIndex;
    }

    /** Returns the term of the last entry that the snapshot replaces, or 0 without a snapshot. */
    public long lastIncludedTerm() {
        return lastIncludedTerm;
    }

    public void setRole(Role role) {
        lines.record("role");
        this.role = role;
    }

    public void setCurrentTerm(long term) {
        lines.record("term");
        currentTerm = term;
    }

    public void setVotedFor(ServerId candidate) {
        lines.record("vote");
        votedFor = candidate;
    }

    /** Adds an entry to the end of the log. */
    public void appendLog(Entry entry) {
        var longer = new ArrayList<>(log);
        longer.add(entry);
        setLog(longer);
    }

    /** Replaces the log. {@code setLog(log().subList(0, n))} keeps the first n entries. */
    public void setLog(List<Entry> entries) {
        lines.record("log");
        log = List.copyOf(entries);
    }

    public void setCommitIndex(int index) {
        lines.record("commit");
        commitIndex = index;
    }

    /** Sets the last entry that the snapshot replaces. You have to shorten the log yourself. */
    public void setLastIncluded(int index, long term) {
        lines.record("snapshot");
        lastIncludedIndex = index;
        lastIncludedTerm = term;
    }

    /** Returns the lines that have called a setter. Only the protocol needs them. */
    public SourceLines lines() {
        return lines;
    }
}
