package main

// Message is a message between servers: one of Figures 2 and 13, or one of your own.
//
// You can add exported fields and messages. Keep the existing names, because the tests use them
// to compare messages with the paper.
type Message interface {
	// GetTerm returns the term that the message carries.
	GetTerm() Term
}

// messageTypes lists the messages that can be sent. Add your own here.
var messageTypes = []Message{
	RequestVote{}, RequestVoteReply{},
	AppendEntries{}, AppendEntriesReply{},
	InstallSnapshot{}, InstallSnapshotReply{},
}

// RequestVote is a candidate's request for a vote (5.2).
type RequestVote struct {
	Term         Term
	CandidateID  ServerID
	LastLogIndex Index
	LastLogTerm  Term
}

type RequestVoteReply struct {
	Term        Term
	VoteGranted bool
}

// AppendEntries is a leader's request to store entries (5.3). Without entries, it is a heartbeat.
type AppendEntries struct {
	Term         Term
	LeaderID     ServerID
	PrevLogIndex Index
	PrevLogTerm  Term
	Entries      []Entry
	LeaderCommit Index
}

type AppendEntriesReply struct {
	Term    Term
	Success bool
	// MatchIndex is the index of the request's last entry, or 0 after a refusal. Figure 2 does
	// without it, because the caller of an RPC knows which request a reply belongs to.
	MatchIndex Index
}

// InstallSnapshot is a leader's snapshot, in one piece, for a follower that needs discarded
// entries (section 7).
type InstallSnapshot struct {
	Term              Term
	LeaderID          ServerID
	LastIncludedIndex Index
	LastIncludedTerm  Term
	// Servers is the configuration as of the snapshot's last entry.
	Servers []ServerID
	Data    string
}

type InstallSnapshotReply struct {
	Term Term
	// MatchIndex is the request's LastIncludedIndex, or 0 after a refusal.
	MatchIndex Index
}

func (m RequestVote) GetTerm() Term          { return m.Term }
func (m RequestVoteReply) GetTerm() Term     { return m.Term }
func (m AppendEntries) GetTerm() Term        { return m.Term }
func (m AppendEntriesReply) GetTerm() Term   { return m.Term }
func (m InstallSnapshot) GetTerm() Term      { return m.Term }
func (m InstallSnapshotReply) GetTerm() Term { return m.Term }
