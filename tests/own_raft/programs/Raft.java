package raft;

import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import raft.Message.*;

/** A whole Raft on the Java starter. Disk needs the last component {@code Raft.Snapshot snapshot}. */
public final class Raft {
    record Snapshot(int index, long term, List<ServerId> servers, String data) {}

    private final class Progress {
        int next = lastIndex();
        int match;
    }

    public final State state;
    public final Effects effects = new Effects();
    public Duration now;

    private final Config config;
    private final Set<ServerId> votes = EnumSet.noneOf(ServerId.class);
    private final Map<ServerId, Progress> progress = new EnumMap<>(ServerId.class);
    private ServerId leaderId;
    private Snapshot snapshot;

    public Raft(Config config, Disk disk, Duration now) {
        this.config = config;
        state = new State(disk.currentTerm(), disk.votedFor(), disk.log());
        snapshot = new Snapshot(0, 0, config.servers(), "");
        if (disk.snapshot() != null && disk.snapshot().index > 0) restore(disk.snapshot(), disk.log());
        effects.wantSnapshots();
        effects.wantChanges();
        restartElectionTimer();
    }

    public void onTimer(Timer timer) {
        if (timer == Timer.ELECTION) onElectionTimer();
        else onHeartbeatTimer();
    }

    public void onMessage(ServerId from, Message message) {
        if (message.term() > term()) {
            follow(null);
            saveVote(message.term(), null);
        }
        if (message instanceof RequestVote m) {
            onRequestVote(from, m);
        } else if (message instanceof RequestVoteReply m) {
            if (m.term() == term() && m.voteGranted() && state.role() == Role.CANDIDATE) countVote(from);
        } else if (message instanceof AppendEntries m) {
            onAppendEntries(from, m);
        } else if (message instanceof AppendEntriesReply m) {
            onAppendEntriesReply(from, m);
        } else if (message instanceof InstallSnapshot m) {
            onInstallSnapshot(from, m);
        } else if (message instanceof InstallSnapshotReply m) {
            onAppendEntriesReply(from, new AppendEntriesReply(m.term(), true, m.matchIndex()));
        }
    }

    private void onElectionTimer() {
        restartElectionTimer();
        if (isOutside()) return;
        state.setRole(Role.CANDIDATE);
        saveVote(term() + 1, config.id());
        leaderId = null;
        votes.clear();
        var request = new RequestVote(term(), config.id(), lastIndex(), termAt(lastIndex()));
        peers().forEach(peer -> effects.send(peer, request));
        countVote(config.id());
    }

    private void onRequestVote(ServerId from, RequestVote m) {
        long lastTerm = termAt(lastIndex());
        boolean isUpToDate = m.lastLogTerm() == lastTerm ? m.lastLogIndex() >= lastIndex() : m.lastLogTerm() > lastTerm;
        boolean granted = m.term() == term() && isUpToDate && (state.votedFor() == null || state.votedFor() == from);
        if (granted) {
            saveVote(m.term(), from);
            restartElectionTimer();
        }
        effects.send(from, new RequestVoteReply(term(), granted));
    }

    private void countVote(ServerId voter) {
        votes.add(voter);
        if (isMajority(votes::contains)) {
            state.setRole(Role.LEADER);
            effects.stopTimer(Timer.ELECTION);
            progress.clear();
            propose(new Entry.NoOp(term()));
        }
    }

    private void onHeartbeatTimer() {
        effects.setTimer(Timer.HEARTBEAT, config.heartbeatInterval());
        peers().forEach(this::replicate);
    }

    public void onRequest(String command) {
        if (state.role() == Role.LEADER) propose(new Entry.Command(term(), command));
        else effects.notLeader(leaderId);
    }

    public void onChange(List<ServerId> servers) {
        boolean isChanging = after(state.commitIndex()).stream().anyMatch(Entry.Configuration.class::isInstance);
        if (state.role() == Role.LEADER && !isChanging && termAt(state.commitIndex()) == term()) {
            propose(new Entry.Configuration(term(), servers));
        }
    }

    private void propose(Entry entry) {
        state.appendLog(entry);
        persist();
        progressOf(config.id()).match = lastIndex();
        onHeartbeatTimer();
        advanceCommit();
    }

    private void replicate(ServerId peer) {
        int prev = progressOf(peer).next - 1;
        var s = snapshot;
        effects.send(peer, prev < s.index
                ? new InstallSnapshot(term(), config.id(), s.index, s.term, s.servers, s.data)
                : new AppendEntries(term(), config.id(), prev, termAt(prev), after(prev), state.commitIndex()));
    }

    private void onAppendEntries(ServerId from, AppendEntries m) {
        if (!acceptLeader(from, m.term()) || !has(m.prevLogIndex(), m.prevLogTerm())) {
            effects.send(from, new AppendEntriesReply(term(), false, 0));
            return;
        }
        int index = m.prevLogIndex();
        for (Entry entry : m.entries()) {
            if (!has(++index, entry.term())) {
                state.setLog(state.log().subList(0, index - snapshot.index - 1));
                state.appendLog(entry);
                persist();
            }
        }
        commitTo(Math.min(m.leaderCommit(), index));
        effects.send(from, new AppendEntriesReply(term(), true, index));
    }

    private void onAppendEntriesReply(ServerId from, AppendEntriesReply m) {
        if (m.term() != term() || state.role() != Role.LEADER) return;
        var p = progressOf(from);
        if (m.success()) {
            p.match = Math.max(p.match, m.matchIndex());
            p.next = p.match + 1;
            advanceCommit();
        } else if (p.next > p.match + 1) {
            p.next--;
            replicate(from);
        }
    }

    private void advanceCommit() {
        for (int index = lastIndex(); index > state.commitIndex() && termAt(index) == term(); index--) {
            int needed = index;
            if (isMajority(id -> progressOf(id).match >= needed)) commitTo(index);
        }
        if (isOutside()) follow(null);
    }

    private void commitTo(int last) {
        for (int index = state.commitIndex() + 1; index <= last; index++) {
            state.setCommitIndex(index);
            effects.apply(index, entryAt(index));
        }
    }

    public void onSnapshot(int index, String data) {
        if (index <= snapshot.index) return;
        compact(new Snapshot(index, termAt(index), serversAt(index), data), after(index));
        persist();
    }

    private void onInstallSnapshot(ServerId from, InstallSnapshot m) {
        int index = acceptLeader(from, m.term()) ? m.lastIncludedIndex() : 0;
        if (index > state.commitIndex()) {
            List<Entry> kept = has(index, m.lastIncludedTerm()) ? after(index) : List.of();
            restore(new Snapshot(index, m.lastIncludedTerm(), m.servers(), m.data()), kept);
            persist();
        }
        effects.send(from, new InstallSnapshotReply(term(), index));
    }

    private void compact(Snapshot newer, List<Entry> log) {
        snapshot = newer;
        state.setLastIncluded(newer.index, newer.term);
        state.setLog(log);
    }

    private void restore(Snapshot newer, List<Entry> log) {
        compact(newer, log);
        state.setCommitIndex(newer.index);
        effects.restore(newer.index, newer.data);
    }

    private boolean acceptLeader(ServerId leader, long term) {
        if (term != term()) return false;
        follow(leader);
        restartElectionTimer();
        return true;
    }

    private void follow(ServerId leader) {
        if (state.role() == Role.LEADER) {
            effects.stopTimer(Timer.HEARTBEAT);
            restartElectionTimer();
        }
        state.setRole(Role.FOLLOWER);
        leaderId = leader;
    }

    private void saveVote(long term, ServerId vote) {
        state.setCurrentTerm(term);
        state.setVotedFor(vote);
        persist();
    }

    private void persist() { effects.save(new Disk(term(), state.votedFor(), state.log(), snapshot)); }
    private void restartElectionTimer() { effects.setTimer(Timer.ELECTION, config.electionTimeout()); }
    private long term() { return state.currentTerm(); }
    private int lastIndex() { return snapshot.index + state.log().size(); }
    private List<Entry> after(int index) { return state.log().subList(index - snapshot.index, state.log().size()); }
    private Entry entryAt(int index) { return state.log().get(index - snapshot.index - 1); }
    private long termAt(int index) { return index == snapshot.index ? snapshot.term : entryAt(index).term(); }
    private Progress progressOf(ServerId id) { return progress.computeIfAbsent(id, missing -> new Progress()); }
    private List<ServerId> peers() { return serversAt(lastIndex()).stream().filter(id -> id != config.id()).toList(); }

    private boolean has(int index, long term) {
        return index < snapshot.index || index <= lastIndex() && termAt(index) == term;
    }

    private List<ServerId> serversAt(int index) {
        for (; index > snapshot.index; index--) {
            if (entryAt(index) instanceof Entry.Configuration found) return found.servers();
        }
        return snapshot.servers;
    }

    private boolean isOutside() {
        return !serversAt(lastIndex()).contains(config.id()) && !serversAt(state.commitIndex()).contains(config.id());
    }

    private boolean isMajority(Predicate<ServerId> test) {
        var servers = serversAt(lastIndex());
        return servers.stream().filter(test).count() > servers.size() / 2;
    }
}
