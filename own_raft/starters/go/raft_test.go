// Examples of unit tests: call a handler, and then inspect the state and the effects.

package main

import (
	"testing"
	"time"
)

// startS1 starts S1 in a cluster of three, and discards the effects of the start.
func startS1(disk Disk) *Raft {
	r := newRaft(Config{
		ID:                "S1",
		Servers:           []ServerID{"S1", "S2", "S3"},
		ElectionTimeout:   Timeout{Min: 150 * time.Millisecond, Max: 300 * time.Millisecond},
		HeartbeatInterval: 50 * time.Millisecond,
	}, disk, 0)
	r.effects.Take()
	return r
}

func TestRestartedServerRemembersItsVote(t *testing.T) {
	r := startS1(Disk{CurrentTerm: 3, VotedFor: "S2"})

	if term, vote := r.state.CurrentTerm(), r.state.VotedFor(); term != 3 || vote != "S2" {
		t.Errorf("got a vote for %q in term %d, want S2 in term 3", vote, term)
	}
}

func TestFollowerRedirectsClient(t *testing.T) {
	r := startS1(Disk{})

	r.onRequest("put x 1")

	if r.effects.Take().Redirect == nil {
		t.Error("the client was not redirected")
	}
	if log := r.state.Log(); len(log) > 0 {
		t.Errorf("got the log %v, want an empty one", log)
	}
}
