package raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import raft.protocol.SourceLines;

/**
 * A queue of the actions that a handler asks for.
 *
 * <p>They are carried out after the handler returns, once everything that was saved is on disk. So the order of
 * {@code save} and {@code send} within a handler does not matter.
 */
public final class Effects {
    private final List<Effect> queue = new ArrayList<>();
    private final SourceLines lines = new SourceLines();

    /** Sends a message, which may be lost, delayed, reordered or duplicated. */
    public void send(ServerId to, Message message) {
        add("send", new Effect.Send(Objects.requireNonNull(to, "the receiver is null"), message));
    }

    /** Replaces the contents of the disk, atomically. */
    public void save(Disk disk) {
        add("write", new Effect.Save(disk));
    }

    /** Starts or restarts a timer, which then expires once. Its duration is drawn from a range. */
    public void setTimer(Timer timer, Timeout timeout) {
        add("timers", new Effect.SetTimer(timer, timeout));
    }

    /** Starts or restarts a timer with a fixed duration. */
    public void setTimer(Timer timer, Duration duration) {
        setTimer(timer, new Timeout(duration, duration));
    }

    /** Stops a timer, if it is running. */
    public void stopTimer(Timer timer) {
        add("timers", new Effect.StopTimer(timer));
    }

    /**
     * Applies a committed entry to the state machine. On the leader, this also answers the client.
     *
     * <p>Apply every index once and in order, including no-ops and configurations.
     */
    public void apply(int index, Entry entry) {
        add("apply", new Effect.Apply(index, entry));
    }

    /** Loads a snapshot into the state machine: the leader's, or your own after a restart. */
    public void restore(int index, String data) {
        add("restore", new Effect.Restore(index, data));
    }

    /** Redirects the client whose request is being handled. Pass null if no leader is known. */
    public void notLeader(ServerId leader) {
        add("not_leader", new Effect.NotLeader(leader));
    }

    /** Asks for calls of {@link Raft#onSnapshot}. Call it in the constructor of Raft. */
    public void wantSnapshots() {
        add("wants", new Effect.Want("snapshot"));
    }

    /** Asks for calls of {@link Raft#onChange}. Call it in the constructor of Raft. */
    public void wantChanges() {
        add("wants", new Effect.Want("change"));
    }

    /** Removes and returns the queued actions, in the order of the calls. */
    public List<Effect> take() {
        var taken = List.copyOf(queue);
        queue.clear();
        return taken;
    }

    /** Returns the lines that have asked for an action. Only the protocol needs them. */
    public SourceLines lines() {
        return lines;
    }

    private void add(String field, Effect effect) {
        lines.record(field);
        queue.add(effect);
    }
}
