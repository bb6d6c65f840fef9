package main

// Effects collects the actions that a handler asks for. Call its methods in a handler, and read
// its fields in a unit test.
//
// The actions are carried out after the handler returns, once everything that was saved is on
// disk. So the order of Save and Send within a handler does not matter.
type Effects struct {
	Sent     []SentMessage
	Saved    *Disk
	Timers   map[Timer]*Timeout // nil for a stopped timer
	Applied  []AppliedEntry
	Restored *RestoredSnapshot
	Redirect *ServerID
	wants    []string
	lines    sourceLines
}

// SentMessage is a call of Send.
type SentMessage struct {
	To      ServerID
	Message Message
}

// AppliedEntry is a call of Apply.
type AppliedEntry struct {
	Index Index
	Entry Entry
}

// RestoredSnapshot is a call of Restore.
type RestoredSnapshot struct {
	Index Index
	Data  string
}

// Send sends a message, which may be lost, delayed, reordered or duplicated.
func (e *Effects) Send(to ServerID, message Message) {
	mustBeListed(message)
	e.lines.record("send")
	e.Sent = append(e.Sent, SentMessage{to, message})
}

// Save replaces the contents of the disk, atomically.
func (e *Effects) Save(disk Disk) {
	e.lines.record("write")
	e.Saved = &disk
}

// SetTimer starts or restarts a timer, which then expires once.
func (e *Effects) SetTimer(timer Timer, timeout Timeout) {
	e.changeTimer(timer, &timeout)
}

// StopTimer stops a timer, if it is running.
func (e *Effects) StopTimer(timer Timer) {
	e.changeTimer(timer, nil)
}

// Apply applies a committed entry to the state machine. On the leader, this also answers the client.
//
// Apply every index once and in order, including no-ops and configurations.
func (e *Effects) Apply(index Index, entry Entry) {
	e.lines.record("apply")
	e.Applied = append(e.Applied, AppliedEntry{index, entry})
}

// Restore loads a snapshot into the state machine: the leader's, or your own after a restart.
func (e *Effects) Restore(index Index, data string) {
	e.lines.record("restore")
	e.Restored = &RestoredSnapshot{index, data}
}

// NotLeader redirects the client whose request is being handled. Pass Nobody if no leader is known.
func (e *Effects) NotLeader(leader ServerID) {
	e.lines.record("not_leader")
	e.Redirect = &leader
}

// WantSnapshots asks for calls of onSnapshot. Call it in newRaft.
func (e *Effects) WantSnapshots() {
	e.wants = append(e.wants, "snapshot")
}

// WantChanges asks for calls of onChange. Call it in newRaft.
func (e *Effects) WantChanges() {
	e.wants = append(e.wants, "change")
}

// Take removes and returns the collected actions.
func (e *Effects) Take() Effects {
	taken := *e
	*e = Effects{}
	return taken
}

func (e *Effects) changeTimer(timer Timer, timeout *Timeout) {
	e.lines.record("timers")
	if e.Timers == nil {
		e.Timers = map[Timer]*Timeout{}
	}
	e.Timers[timer] = timeout
}
