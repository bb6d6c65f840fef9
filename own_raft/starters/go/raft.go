package main

import "encoding/json"

// Raft is your part: what a server does when something happens to it.
type Raft struct {
	Answer // what follows from the input that is being handled; the loop sends it and empties it

	start Start
	// Persistent state on all servers (Figure 2): save whatever changes, and find it in start.Disk.
	term int
	vote string
	log  []Entry
}

// NewRaft is a new process. Set the election timer here, and report your state: term, vote, role and log.
func NewRaft(start Start) *Raft {
	return &Raft{start: start}
}

// OnElectionTimer: no leader was heard for as long as the election timeout. Stand for election (5.2).
func (raft *Raft) OnElectionTimer() {}

// OnHeartbeatTimer: it is time for the leader's next heartbeat (5.2).
func (raft *Raft) OnHeartbeatTimer() {}

// OnOtherTimer: a timer of your own ran out. The time is in raft.Now.
func (raft *Raft) OnOtherTimer(name string) {}

// OnMessage: a message of another server arrived, as it was sent (5.2, 5.3).
func (raft *Raft) OnMessage(from string, message json.RawMessage) {}

// OnRequest: a client asks for something. Store the text as it is, and apply it when it is committed (5.3).
// If you do not lead, set raft.NotLeader to the name of who does. The client asks that server next.
func (raft *Raft) OnRequest(command string) {}

// OnSnapshot: the state after index, to be kept in place of the log up to there (7). Comes only if
// the first answer asks for it: Wants: []string{"snapshot", "change"}.
func (raft *Raft) OnSnapshot(index int, data string) {}

// OnChange: these servers are to be the cluster (6, dissertation 4.1). Comes only if you want "change". To refuse, do nothing.
func (raft *Raft) OnChange(servers []string) {}
