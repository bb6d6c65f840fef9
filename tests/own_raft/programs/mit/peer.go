// A test fixture with the interface of the 6.5840 lab. It is as short as possible, and is no model for a solution: it has
// one type for all messages and one polling loop, backs up by one entry, and applies entries while holding its lock.
package raft

import (
	"bytes"
	"fmt"
	"math/rand"
	"slices"
	"sync"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raftapi"
	"6.5840/tester1"
)

type Entry struct {
	Term    int
	Command interface{}
}

type Message struct {
	Term, From, LastLogIndex, LastLogTerm, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                                                        []Entry
	Data                                                                           []byte
}

type Ballot struct {
	Term        int
	VoteGranted bool
}

type Receipt struct {
	Term    int
	Success bool
}

type Durable struct {
	Term, VotedFor, Base int
	Log                  []Entry // Log[0] stands for index Base
}

type Raft struct {
	sync.Mutex
	Durable
	peers               []*labrpc.ClientEnd
	disk                *tester.Persister
	out                 chan raftapi.ApplyMsg
	me, commit, applied int
	role                string
	due                 time.Time
	next, match         map[int]int
	image               []byte
}

func Make(peers []*labrpc.ClientEnd, me int, disk *tester.Persister, out chan raftapi.ApplyMsg) *Raft {
	r := &Raft{peers: peers, me: me, disk: disk, out: out, role: "follower", image: disk.ReadSnapshot()}
	if labgob.NewDecoder(bytes.NewReader(disk.ReadRaftState())).Decode(&r.Durable) != nil {
		r.Durable = Durable{VotedFor: -1, Log: []Entry{{}}}
	}
	r.commit, r.applied = r.Base, r.Base
	r.wait()
	fmt.Println("debug output of peer", me)
	go func() {
		for range time.Tick(20 * time.Millisecond) {
			r.locked(r.poll)
		}
	}()
	return r
}

func (r *Raft) locked(change func()) {
	r.Lock()
	defer r.Unlock()
	change()
	var state bytes.Buffer
	labgob.NewEncoder(&state).Encode(r.Durable)
	r.disk.Save(state.Bytes(), r.image)
}

func (r *Raft) last() int            { return r.Base + len(r.Log) - 1 }
func (r *Raft) termAt(index int) int { return r.Log[index-r.Base].Term }
func (r *Raft) wait()                { r.due = time.Now().Add(time.Duration(300+rand.Intn(300)) * time.Millisecond) }

// sees adopts a newer term, and reports whether the term is current.
func (r *Raft) sees(term int) bool {
	if term > r.Term {
		if r.role == "leader" {
			r.wait()
		}
		r.Term, r.VotedFor, r.role = term, -1, "follower"
	}
	return term == r.Term
}

func (r *Raft) poll() {
	if r.applied < r.Base {
		r.applied = r.Base
		r.out <- raftapi.ApplyMsg{SnapshotValid: true, Snapshot: r.image, SnapshotIndex: r.Base, SnapshotTerm: r.Log[0].Term}
	}
	for r.applied < r.commit {
		r.applied++
		r.out <- raftapi.ApplyMsg{CommandValid: true, Command: r.Log[r.applied-r.Base].Command, CommandIndex: r.applied}
	}
	if time.Now().Before(r.due) {
		return
	}
	if r.role == "leader" {
		r.broadcast()
		return
	}
	r.wait()
	r.Term, r.VotedFor, r.role = r.Term+1, r.me, "candidate"
	ask, votes := Message{Term: r.Term, From: r.me, LastLogIndex: r.last(), LastLogTerm: r.termAt(r.last())}, 1
	r.next, r.match = map[int]int{}, map[int]int{}
	for peer := range r.peers {
		if peer != r.me {
			r.next[peer] = r.last() + 1
			var ballot Ballot
			go r.call(peer, "Raft.Vote", ask, &ballot, func() {
				if r.sees(ballot.Term) && ballot.VoteGranted && r.role == "candidate" {
					if votes++; 2*votes > len(r.peers) {
						r.role = "leader"
						r.broadcast()
					}
				}
			})
		}
	}
}

func (r *Raft) call(peer int, method string, message Message, reply interface{}, then func()) {
	if r.peers[peer].Call(method, &message, reply) {
		r.locked(then)
	}
}

func (r *Raft) broadcast() {
	r.due = time.Now().Add(100 * time.Millisecond)
	for peer := range r.next {
		r.replicate(peer)
	}
}

func (r *Raft) replicate(peer int) {
	prev, method := max(r.next[peer]-1, r.Base), "Raft.Append"
	m := Message{Term: r.Term, PrevLogIndex: prev, PrevLogTerm: r.termAt(prev), LeaderCommit: r.commit}
	if r.next[peer] <= r.Base {
		m.Data, method = r.image, "Raft.InstallSnapshot"
	} else {
		m.Entries = slices.Clone(r.Log[prev+1-r.Base:])
	}
	var receipt Receipt
	go r.call(peer, method, m, &receipt, func() {
		if r.sees(receipt.Term); r.role != "leader" || m.Term != r.Term {
			return
		}
		if receipt.Success {
			r.match[peer] = max(r.match[peer], prev+len(m.Entries))
			r.next[peer] = r.match[peer] + 1
			held := []int{r.last()}
			for other := range r.next {
				held = append(held, r.match[other])
			}
			slices.Sort(held)
			if index := held[(len(held)-1)/2]; index > r.commit && r.termAt(index) == r.Term {
				r.commit = index
			}
		} else if r.next[peer] == prev+1 && prev > r.match[peer] {
			r.next[peer]--
			r.replicate(peer)
		}
	})
}

func (r *Raft) Vote(m *Message, ballot *Ballot) {
	r.locked(func() {
		isUpToDate := slices.Compare([]int{m.LastLogTerm, m.LastLogIndex}, []int{r.termAt(r.last()), r.last()}) >= 0
		if r.sees(m.Term) && isUpToDate && (r.VotedFor == -1 || r.VotedFor == m.From) {
			r.VotedFor, ballot.VoteGranted = m.From, true
			r.wait()
		}
		ballot.Term = r.Term
	})
}

func (r *Raft) follow(m *Message, receipt *Receipt, accept func() bool) {
	r.locked(func() {
		if r.sees(m.Term) {
			r.role = "follower"
			r.wait()
			receipt.Success = accept()
		}
		receipt.Term = r.Term
	})
}

func (r *Raft) has(index, term int) bool {
	return index <= r.Base || index <= r.last() && r.termAt(index) == term
}

func (r *Raft) Append(m *Message, receipt *Receipt) {
	r.follow(m, receipt, func() bool {
		if !r.has(m.PrevLogIndex, m.PrevLogTerm) {
			return false
		}
		for offset, entry := range m.Entries {
			if index := m.PrevLogIndex + 1 + offset; !r.has(index, entry.Term) {
				r.Log = append(r.Log[:index-r.Base], entry)
			}
		}
		r.commit = max(r.commit, min(m.LeaderCommit, m.PrevLogIndex+len(m.Entries)))
		return true
	})
}

func (r *Raft) InstallSnapshot(m *Message, receipt *Receipt) {
	r.follow(m, receipt, func() bool {
		if m.PrevLogIndex > r.commit {
			r.trim(m.PrevLogIndex, m.PrevLogTerm, m.Data)
		}
		return true
	})
}

func (r *Raft) trim(index, term int, image []byte) {
	log := []Entry{{Term: term}}
	if r.has(index, term) {
		log = append(log, r.Log[index+1-r.Base:]...)
	}
	r.Base, r.Log, r.image, r.commit = index, log, image, max(r.commit, index)
}

func (r *Raft) Snapshot(index int, image []byte) {
	r.locked(func() { r.trim(index, r.termAt(index), image) })
}

func (r *Raft) Start(command interface{}) (index, term int, leads bool) {
	r.locked(func() {
		if index, term, leads = r.last()+1, r.Term, r.role == "leader"; leads {
			r.Log = append(r.Log, Entry{term, command})
			r.broadcast()
		}
	})
	return
}

func (r *Raft) GetState() (int, bool) {
	r.Lock()
	defer r.Unlock()
	return r.Term, r.role == "leader"
}
