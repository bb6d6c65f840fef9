package main

// State has the variables of Figure 2 that the tests read after each handler.
//
// A setter changes only its own variable, and saves nothing. It also records the line that called
// it, so that a failed test can name that line.
type State struct {
	role              Role
	currentTerm       Term
	votedFor          ServerID
	log               []Entry
	commitIndex       Index
	lastIncludedIndex Index
	lastIncludedTerm  Term
	lines             sourceLines
}

// NewState returns the state of a follower that has no snapshot, and has committed nothing.
func NewState(currentTerm Term, votedFor ServerID, log []Entry) State {
	s := State{role: Follower}
	s.SetCurrentTerm(currentTerm)
	s.SetVotedFor(votedFor)
	s.SetLog(log)
	return s
}

func (s *State) Role() Role         { return s.role }
func (s *State) CurrentTerm() Term  { return s.currentTerm }
func (s *State) VotedFor() ServerID { return s.votedFor }
func (s *State) CommitIndex() Index { return s.commitIndex }

// Log returns the entries after the snapshot. Without a snapshot, Log()[0] has index 1.
//
// AppendLog and SetLog never overwrite these entries, so you can send or save them without a copy.
func (s *State) Log() []Entry { return s.log[:len(s.log):len(s.log)] }

// LastIncludedIndex returns the index of the last entry that the snapshot replaces, or 0 without one.
func (s *State) LastIncludedIndex() Index { return s.lastIncludedIndex }

// LastIncludedTerm returns the term of the last entry that the snapshot replaces, or 0 without one.
func (s *State) LastIncludedTerm() Term { return s.lastIncludedTerm }

func (s *State) SetRole(role Role) {
	s.lines.record("role")
	s.role = role
}

func (s *State) SetCurrentTerm(term Term) {
	s.lines.record("term")
	s.currentTerm = term
}

func (s *State) SetVotedFor(candidate ServerID) {
	s.lines.record("vote")
	s.votedFor = candidate
}

// AppendLog adds entries to the end of the log.
func (s *State) AppendLog(entries ...Entry) {
	s.lines.record("log")
	s.log = append(s.log, entries...)
}

// SetLog replaces the log. SetLog(Log()[:n]) keeps the first n entries.
func (s *State) SetLog(entries []Entry) {
	s.lines.record("log")
	s.log = append([]Entry(nil), entries...)
}

func (s *State) SetCommitIndex(index Index) {
	s.lines.record("commit")
	s.commitIndex = index
}

// SetLastIncluded sets the last entry that the snapshot replaces. You have to shorten the log yourself.
func (s *State) SetLastIncluded(index Index, term Term) {
	s.lines.record("snapshot")
	s.lastIncludedIndex, s.lastIncludedTerm = index, term
}
