// A whole Raft on the Go starter. Disk needs the field `Snapshot Snapshot`.

package main

import "time"

type Snapshot struct {
	Index   Index
	Term    Term
	Servers []ServerID
	Data    string
}

type progress struct{ next, match Index }

type Raft struct {
	config   Config
	state    State
	effects  Effects
	now      time.Duration
	leaderID ServerID
	snapshot Snapshot
	votes    map[ServerID]bool
	progress map[ServerID]*progress
}

func newRaft(config Config, disk Disk, now time.Duration) *Raft {
	r := &Raft{config: config, now: now, snapshot: Snapshot{Servers: config.Servers}}
	r.state = NewState(disk.CurrentTerm, disk.VotedFor, disk.Log)
	if disk.Snapshot.Index > 0 {
		r.restore(disk.Snapshot, disk.Log)
	}
	r.effects.WantSnapshots()
	r.effects.WantChanges()
	r.restartElectionTimer()
	return r
}

func (r *Raft) onTimer(timer Timer) {
	if timer == ElectionTimer {
		r.onElectionTimer()
	} else {
		r.onHeartbeatTimer()
	}
}

func (r *Raft) onMessage(from ServerID, message Message) {
	if message.GetTerm() > r.term() {
		r.follow(Nobody)
		r.saveVote(message.GetTerm(), Nobody)
	}
	switch m := message.(type) {
	case RequestVote:
		r.onRequestVote(from, m)
	case RequestVoteReply:
		if m.Term == r.term() && m.VoteGranted && r.state.Role() == Candidate {
			r.countVote(from)
		}
	case AppendEntries:
		r.onAppendEntries(from, m)
	case AppendEntriesReply:
		r.onAppendEntriesReply(from, m)
	case InstallSnapshot:
		r.onInstallSnapshot(from, m)
	case InstallSnapshotReply:
		r.onAppendEntriesReply(from, AppendEntriesReply{m.Term, true, m.MatchIndex})
	}
}

func (r *Raft) onElectionTimer() {
	r.restartElectionTimer()
	if !r.isMemberAt(r.lastIndex()) && !r.isMemberAt(r.state.CommitIndex()) {
		return
	}
	r.state.SetRole(Candidate)
	r.saveVote(r.term()+1, r.config.ID)
	r.leaderID, r.votes = Nobody, map[ServerID]bool{}
	for _, peer := range r.peers() {
		r.effects.Send(peer, RequestVote{r.term(), r.config.ID, r.lastIndex(), r.termAt(r.lastIndex())})
	}
	r.countVote(r.config.ID)
}

func (r *Raft) onRequestVote(from ServerID, m RequestVote) {
	lastTerm, vote := r.termAt(r.lastIndex()), r.state.VotedFor()
	isUpToDate := m.LastLogTerm > lastTerm || m.LastLogTerm == lastTerm && m.LastLogIndex >= r.lastIndex()
	granted := m.Term == r.term() && isUpToDate && (vote == Nobody || vote == from)
	if granted {
		r.saveVote(m.Term, from)
		r.restartElectionTimer()
	}
	r.effects.Send(from, RequestVoteReply{r.term(), granted})
}

func (r *Raft) countVote(voter ServerID) {
	r.votes[voter] = true
	if r.isMajority(func(id ServerID) bool { return r.votes[id] }) {
		r.state.SetRole(Leader)
		r.effects.StopTimer(ElectionTimer)
		r.progress = map[ServerID]*progress{}
		r.propose(Entry{Term: r.term()})
	}
}

func (r *Raft) onHeartbeatTimer() {
	r.effects.SetTimer(HeartbeatTimer, Exactly(r.config.HeartbeatInterval))
	for _, peer := range r.peers() {
		r.replicate(peer)
	}
}

func (r *Raft) onRequest(command string) {
	if r.state.Role() != Leader {
		r.effects.NotLeader(r.leaderID)
		return
	}
	r.propose(Entry{Term: r.term(), Command: command})
}

func (r *Raft) onChange(servers []ServerID) {
	_, changed := r.configurationAt(r.lastIndex())
	if commit := r.state.CommitIndex(); r.state.Role() == Leader && changed <= commit && r.termAt(commit) == r.term() {
		r.propose(Entry{Term: r.term(), Servers: servers})
	}
}

func (r *Raft) propose(entry Entry) {
	r.state.AppendLog(entry)
	r.persist()
	r.progressOf(r.config.ID).match = r.lastIndex()
	r.onHeartbeatTimer()
	r.advanceCommit()
}

func (r *Raft) replicate(peer ServerID) {
	if prev, s := r.progressOf(peer).next-1, r.snapshot; prev < s.Index {
		r.effects.Send(peer, InstallSnapshot{r.term(), r.config.ID, s.Index, s.Term, s.Servers, s.Data})
	} else {
		r.effects.Send(peer, AppendEntries{r.term(), r.config.ID, prev, r.termAt(prev), r.after(prev), r.state.CommitIndex()})
	}
}

func (r *Raft) onAppendEntries(from ServerID, m AppendEntries) {
	if !r.acceptLeader(from, m.Term) || !r.has(m.PrevLogIndex, m.PrevLogTerm) {
		r.effects.Send(from, AppendEntriesReply{Term: r.term()})
		return
	}
	index := m.PrevLogIndex
	for _, entry := range m.Entries {
		if index++; !r.has(index, entry.Term) {
			r.state.SetLog(r.state.Log()[:index-r.snapshot.Index-1])
			r.state.AppendLog(entry)
			r.persist()
		}
	}
	r.commitTo(min(m.LeaderCommit, index))
	r.effects.Send(from, AppendEntriesReply{r.term(), true, index})
}

func (r *Raft) onAppendEntriesReply(from ServerID, m AppendEntriesReply) {
	if m.Term != r.term() || r.state.Role() != Leader {
		return
	}
	if p := r.progressOf(from); m.Success {
		p.match = max(p.match, m.MatchIndex)
		p.next = p.match + 1
		r.advanceCommit()
	} else if p.next > p.match+1 {
		p.next--
		r.replicate(from)
	}
}

func (r *Raft) advanceCommit() {
	for index := r.lastIndex(); index > r.state.CommitIndex() && r.termAt(index) == r.term(); index-- {
		if r.isMajority(func(id ServerID) bool { return r.progressOf(id).match >= index }) {
			r.commitTo(index)
		}
	}
	if !r.isMemberAt(r.lastIndex()) && !r.isMemberAt(r.state.CommitIndex()) {
		r.follow(Nobody)
	}
}

func (r *Raft) commitTo(last Index) {
	for index := r.state.CommitIndex() + 1; index <= last; index++ {
		r.state.SetCommitIndex(index)
		r.effects.Apply(index, r.entryAt(index))
	}
}

func (r *Raft) onSnapshot(index Index, data string) {
	if index > r.snapshot.Index {
		servers, _ := r.configurationAt(index)
		r.compact(Snapshot{index, r.termAt(index), servers, data}, r.after(index))
		r.persist()
	}
}

func (r *Raft) onInstallSnapshot(from ServerID, m InstallSnapshot) {
	if !r.acceptLeader(from, m.Term) {
		r.effects.Send(from, InstallSnapshotReply{Term: r.term()})
		return
	}
	if m.LastIncludedIndex > r.state.CommitIndex() {
		var kept []Entry
		if r.has(m.LastIncludedIndex, m.LastIncludedTerm) {
			kept = r.after(m.LastIncludedIndex)
		}
		r.restore(Snapshot{m.LastIncludedIndex, m.LastIncludedTerm, m.Servers, m.Data}, kept)
		r.persist()
	}
	r.effects.Send(from, InstallSnapshotReply{r.term(), m.LastIncludedIndex})
}

func (r *Raft) compact(snapshot Snapshot, log []Entry) {
	r.snapshot = snapshot
	r.state.SetLastIncluded(snapshot.Index, snapshot.Term)
	r.state.SetLog(log)
}

func (r *Raft) restore(snapshot Snapshot, log []Entry) {
	r.compact(snapshot, log)
	r.state.SetCommitIndex(snapshot.Index)
	r.effects.Restore(snapshot.Index, snapshot.Data)
}

func (r *Raft) acceptLeader(leader ServerID, term Term) bool {
	if term == r.term() {
		r.follow(leader)
		r.restartElectionTimer()
	}
	return term == r.term()
}

func (r *Raft) follow(leader ServerID) {
	if r.state.Role() == Leader {
		r.effects.StopTimer(HeartbeatTimer)
		r.restartElectionTimer()
	}
	r.state.SetRole(Follower)
	r.leaderID = leader
}

func (r *Raft) saveVote(term Term, vote ServerID) {
	r.state.SetCurrentTerm(term)
	r.state.SetVotedFor(vote)
	r.persist()
}

func (r *Raft) persist() {
	r.effects.Save(Disk{CurrentTerm: r.term(), VotedFor: r.state.VotedFor(), Log: r.state.Log(), Snapshot: r.snapshot})
}

func (r *Raft) restartElectionTimer()     { r.effects.SetTimer(ElectionTimer, r.config.ElectionTimeout) }
func (r *Raft) term() Term                { return r.state.CurrentTerm() }
func (r *Raft) lastIndex() Index          { return r.snapshot.Index + Index(len(r.state.Log())) }
func (r *Raft) after(index Index) []Entry { return r.state.Log()[index-r.snapshot.Index:] }
func (r *Raft) entryAt(index Index) Entry { return r.after(index - 1)[0] }

func (r *Raft) termAt(index Index) Term {
	if index == r.snapshot.Index {
		return r.snapshot.Term
	}
	return r.entryAt(index).Term
}

func (r *Raft) has(index Index, term Term) bool {
	return index < r.snapshot.Index || index <= r.lastIndex() && r.termAt(index) == term
}

func (r *Raft) progressOf(id ServerID) *progress {
	if r.progress[id] == nil {
		r.progress[id] = &progress{next: r.lastIndex()}
	}
	return r.progress[id]
}

func (r *Raft) configurationAt(index Index) ([]ServerID, Index) {
	for ; index > r.snapshot.Index; index-- {
		if servers := r.entryAt(index).Servers; servers != nil {
			return servers, index
		}
	}
	return r.snapshot.Servers, index
}

func (r *Raft) membersAt(index Index, test func(ServerID) bool) (passing []ServerID) {
	servers, _ := r.configurationAt(index)
	for _, id := range servers {
		if test(id) {
			passing = append(passing, id)
		}
	}
	return passing
}

func (r *Raft) peers() []ServerID {
	return r.membersAt(r.lastIndex(), func(id ServerID) bool { return id != r.config.ID })
}

func (r *Raft) isMemberAt(index Index) bool {
	return r.membersAt(index, func(id ServerID) bool { return id == r.config.ID }) != nil
}

func (r *Raft) isMajority(test func(ServerID) bool) bool {
	servers, _ := r.configurationAt(r.lastIndex())
	return len(r.membersAt(r.lastIndex(), test)) > len(servers)/2
}
