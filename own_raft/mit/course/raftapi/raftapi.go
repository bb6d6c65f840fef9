// Package raftapi stands in for the course's package if the student's folder does not have it.
package raftapi

type Raft interface {
	GetState() (term int, isLeader bool)
	Start(command interface{}) (index int, term int, isLeader bool)
}

type ApplyMsg struct {
	Command                                   interface{}
	Snapshot                                  []byte
	CommandValid, SnapshotValid               bool
	CommandIndex, SnapshotIndex, SnapshotTerm int
}
