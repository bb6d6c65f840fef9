package main

import "encoding/json"

// Input is one line that your program receives: one of these fields is set.
type Input struct {
	Now      int64     `json:"now"`
	Start    *Start    `json:"start"`
	Timer    string    `json:"timer"`
	Receive  *Letter   `json:"receive"`
	Request  *string   `json:"request"`
	Snapshot *Snapshot `json:"snapshot"`
	Change   []string  `json:"change"`
}

// Start is a new process: it knows nothing but this. Times are in microseconds.
type Start struct {
	You             string                     `json:"you"`
	Servers         []string                   `json:"servers"` // all of them, you included; empty if you are to join
	ElectionTimeout [2]int64                   `json:"election_timeout"`
	Heartbeat       int64                      `json:"heartbeat"`
	Random          int64                      `json:"random"`
	Disk            map[string]json.RawMessage `json:"disk"` // what you saved before the crash, key by key
}

// OtherTimers is implemented by a Raft that sets timers besides "election" and "heartbeat".
type OtherTimers interface {
	OnOtherTimer(name string)
}

// Letter is a message that arrived.
type Letter struct {
	From    string          `json:"from"`
	Message json.RawMessage `json:"message"`
}

// Snapshot is the state after Index.
type Snapshot struct {
	Index int    `json:"index"`
	Data  string `json:"data"`
}

// Entry is an entry of the log. Without a command it is a no-op; one that changes the members has Servers.
type Entry struct {
	Index   int      `json:"index,omitempty"` // needed in Apply
	Term    int      `json:"term"`
	Command *string  `json:"command,omitempty"`
	Servers []string `json:"servers,omitempty"`
}

// Log says what the log holds from an index on, and that there is nothing behind it. Entries must not be nil.
type Log struct {
	From    int     `json:"from"`
	Entries []Entry `json:"entries"`
}

// Answer is what follows from an input. All of it happens when everything that you saved is on the disk.
type Answer struct {
	// Now is the time of the input on this server's clock, in microseconds. It is set for every input but the start.
	Now int64 `json:"-"`

	Write     map[string]any `json:"write,omitempty"`
	Send      []Sent         `json:"send,omitempty"`
	Timers    map[string]any `json:"timers,omitempty"`
	Apply     []Entry        `json:"apply,omitempty"`
	NotLeader *Name          `json:"not_leader,omitempty"`
	Restore   *Snapshot      `json:"restore,omitempty"`
	Error     string         `json:"error,omitempty"`
	Wants     []string       `json:"wants,omitempty"`
	// The report of your state: what changed.
	Term     *int      `json:"term,omitempty"`
	Role     string    `json:"role,omitempty"`
	Vote     *Name     `json:"vote,omitempty"`
	Log      *Log      `json:"log,omitempty"`
	Commit   *int      `json:"commit,omitempty"`
	Snapshot *Standing `json:"snapshot,omitempty"`
}

// Standing is where a snapshot stands for the log.
type Standing struct {
	Index int `json:"index"`
	Term  int `json:"term"`
}

// Sent is a message to another server: any JSON.
type Sent struct {
	To      string `json:"to"`
	Message any    `json:"message"`
}

// Name is the name of a server; "" is nobody, and null in JSON.
type Name string

// MarshalJSON writes a name.
func (name Name) MarshalJSON() ([]byte, error) {
	if name == "" {
		return []byte("null"), nil
	}
	return json.Marshal(string(name))
}

// Save writes a key of your disk; nil removes it.
func (answer *Answer) Save(key string, value any) {
	if answer.Write == nil {
		answer.Write = map[string]any{}
	}
	answer.Write[key] = value
}

// SendTo sends a message. With the fields of Figure 2, the lab shows it and the tests understand it.
func (answer *Answer) SendTo(server string, message any) {
	answer.Send = append(answer.Send, Sent{server, message})
}

// TellLog reports that your log, from an index to its end, now consists of these entries. Unlike an assignment to
// answer.Log, it keeps what an earlier call for this input reported before that index.
func (answer *Answer) TellLog(from int, entries []Entry) {
	told := []Entry{}
	if earlier := answer.Log; earlier != nil && earlier.From < from && from-earlier.From <= len(earlier.Entries) {
		told = append(told, earlier.Entries[:from-earlier.From]...)
		from = earlier.From
	}
	answer.Log = &Log{from, append(told, entries...)}
}

// SetTimer starts or restarts a timer: "election", "heartbeat", or your own. The time is drawn for you, from least to most.
func (answer *Answer) SetTimer(name string, least, most int64) {
	answer.timer(name, []int64{least, most})
}

// StopTimer stops a timer.
func (answer *Answer) StopTimer(name string) {
	answer.timer(name, nil)
}

func (answer *Answer) timer(name string, after []int64) {
	if answer.Timers == nil {
		answer.Timers = map[string]any{}
	}
	answer.Timers[name] = after
}
