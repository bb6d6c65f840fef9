// Your Raft. Fill in the handlers, one stage of BRIEFS.md at a time.

package main

import (
	"fmt"
	"time"
)

// Raft is one server. Add the fields that you need, such as the votes or nextIndex.
type Raft struct {
	config Config
	// state has the term, vote, role, log and commit index, which the tests read after each handler.
	state State
	// effects has the actions that the handlers have asked for.
	effects Effects
	// now is the time on this server's clock, which the caller sets before each handler.
	now time.Duration
	// leaderID is the leader of the current term, if this server has heard from it.
	leaderID ServerID
}

// newRaft starts a server with what it last saved, or with an empty Disk the first time.
func newRaft(config Config, disk Disk, now time.Duration) *Raft {
	r := &Raft{config: config, now: now}
	r.state = NewState(disk.CurrentTerm, disk.VotedFor, disk.Log)
	// TODO: Start the election timer.
	return r
}

// onTimer handles a timer that has expired. It runs again only if you set it again.
func (r *Raft) onTimer(timer Timer) {
	switch timer {
	case ElectionTimer:
		r.onElectionTimer()
	case HeartbeatTimer:
		r.onHeartbeatTimer()
	default:
		panic(fmt.Sprintf("onTimer has no case for %q", timer))
	}
}

// onMessage handles a message from another server.
func (r *Raft) onMessage(from ServerID, message Message) {
	// TODO: Become a follower if message.GetTerm() is newer (5.1).
	switch m := message.(type) {
	case RequestVote:
		r.onRequestVote(from, m)
	case RequestVoteReply:
		r.onRequestVoteReply(from, m)
	case AppendEntries:
		r.onAppendEntries(from, m)
	case AppendEntriesReply:
		r.onAppendEntriesReply(from, m)
	case InstallSnapshot:
		r.onInstallSnapshot(from, m)
	case InstallSnapshotReply:
		r.onInstallSnapshotReply(from, m)
	default:
		panic(fmt.Sprintf("onMessage has no case for %T", m))
	}
}

// Elections (5.2)

// onElectionTimer starts an election, because the timeout has passed without a message from a leader.
func (r *Raft) onElectionTimer() {}

func (r *Raft) onRequestVote(from ServerID, request RequestVote) {}

func (r *Raft) onRequestVoteReply(from ServerID, reply RequestVoteReply) {}

// onHeartbeatTimer sends the leader's next heartbeat.
func (r *Raft) onHeartbeatTimer() {}

// Replication (5.3)

// onRequest handles a client's command.
func (r *Raft) onRequest(command string) {
	if r.state.Role() != Leader {
		r.effects.NotLeader(r.leaderID)
		return
	}
	// TODO: Append the command to the log, and replicate it.
}

func (r *Raft) onAppendEntries(from ServerID, request AppendEntries) {}

func (r *Raft) onAppendEntriesReply(from ServerID, reply AppendEntriesReply) {}

// Snapshots (section 7)

// onSnapshot stores data in place of the log up to index. It needs Effects.WantSnapshots.
func (r *Raft) onSnapshot(index Index, data string) {}

func (r *Raft) onInstallSnapshot(from ServerID, request InstallSnapshot) {}

func (r *Raft) onInstallSnapshotReply(from ServerID, reply InstallSnapshotReply) {}

// Membership (dissertation 4.1)

// onChange changes the cluster to servers, or refuses by doing nothing. It needs Effects.WantChanges.
func (r *Raft) onChange(servers []ServerID) {}
