package main

import "time"

// Term is a term. The first election is in term 1.
type Term int

// Index is a position in the log. The first entry has index 1, and 0 stands for the empty log.
type Index int

// ServerID is the name of a server, such as "S2".
type ServerID string

// Nobody stands for no vote, or no known leader.
const Nobody ServerID = ""

// Role is a server's role (5.1).
type Role string

const (
	Follower     Role = "follower"
	PreCandidate Role = "pre_candidate" // only for a Raft with pre-votes
	Candidate    Role = "candidate"
	Leader       Role = "leader"
)

// Timer is one of a server's timers. You can add your own, under any other name.
type Timer string

const (
	ElectionTimer  Timer = "election"
	HeartbeatTimer Timer = "heartbeat"
)

// Timeout is the range from which a timer's duration is drawn.
type Timeout struct {
	Min, Max time.Duration
}

// Exactly returns a timeout with a fixed duration.
func Exactly(d time.Duration) Timeout {
	return Timeout{Min: d, Max: d}
}

// Config has the settings that a server starts with.
type Config struct {
	ID ServerID
	// Servers are the first servers of the cluster, including this one.
	// There are none if this one joins later.
	Servers           []ServerID
	ElectionTimeout   Timeout
	HeartbeatInterval time.Duration
	// Seed is a seed, in case you want random numbers of your own.
	Seed int64
}

// Entry is an entry of the log. With neither a command nor servers, it is a no-op (section 8).
// The tests know these fields, so it cannot have others.
type Entry struct {
	Term    Term
	Command string     // a client's command
	Servers []ServerID // a new configuration (dissertation 4.1)
}

// Disk is everything that survives a crash. Add exported fields as you need them, such as a snapshot.
type Disk struct {
	CurrentTerm Term
	VotedFor    ServerID
	Log         []Entry
}

// Go has min and max built in only from version 1.21 on, and a grader's may be older.

func min[T ~int | ~int64](a, b T) T {
	if a < b {
		return a
	}
	return b
}

func max[T ~int | ~int64](a, b T) T {
	if a > b {
		return a
	}
	return b
}
