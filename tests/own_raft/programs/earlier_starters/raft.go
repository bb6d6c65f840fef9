// Leader election on the Go starter of 0.5.0.
package main

import "encoding/json"

type Raft struct {
	Answer
	start Start
	term  int
	role  string
	vote  Name
	votes map[string]bool
}

type message struct {
	Type    string `json:"type"`
	Term    int    `json:"term"`
	Granted bool   `json:"granted"`
}

func NewRaft(start Start) *Raft {
	r := &Raft{start: start}
	r.become("follower", 0, "", true)
	return r
}

func (r *Raft) become(role string, term int, vote Name, restartsTimer bool) {
	if restartsTimer {
		r.StopTimer("heartbeat")
		r.SetTimer("election", r.start.ElectionTimeout[0], r.start.ElectionTimeout[1])
	}
	r.role, r.term, r.vote = role, term, vote
	r.Role, r.Term, r.Vote = role, &term, &vote
}

func (r *Raft) broadcast(kind string) {
	for _, id := range r.start.Servers {
		if id != r.start.You {
			r.SendTo(id, message{Type: kind, Term: r.term})
		}
	}
}

func (r *Raft) OnElectionTimer() {
	r.become("candidate", r.term+1, Name(r.start.You), true)
	r.votes = map[string]bool{r.start.You: true}
	r.broadcast("RequestVote")
}

func (r *Raft) OnHeartbeatTimer() {
	r.SetTimer("heartbeat", r.start.Heartbeat, r.start.Heartbeat)
	r.broadcast("AppendEntries")
}

func (r *Raft) OnMessage(from string, text json.RawMessage) {
	var m message
	json.Unmarshal(text, &m)
	if m.Term > r.term {
		r.become("follower", m.Term, "", r.role == "leader")
	}
	if m.Type == "RequestVote" {
		granted := m.Term == r.term && (r.vote == "" || r.vote == Name(from))
		if granted {
			r.become("follower", r.term, Name(from), true)
		}
		r.SendTo(from, message{"RequestVoteReply", r.term, granted})
	} else if m.Term == r.term && m.Type == "AppendEntries" {
		r.become("follower", r.term, r.vote, true)
	} else if m.Term == r.term && m.Granted && r.role == "candidate" {
		if r.votes[from] = true; len(r.votes) > len(r.start.Servers)/2 {
			r.become("leader", r.term, r.vote, false)
			r.StopTimer("election")
			r.OnHeartbeatTimer()
		}
	}
}

func (r *Raft) OnRequest(string)       {}
func (r *Raft) OnSnapshot(int, string) {}
func (r *Raft) OnChange([]string)      {}
