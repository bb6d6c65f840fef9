package adapter

// The lines of docs/reference/program-protocol.md. Times are in microseconds.

type object = map[string]any

type input struct {
	Now     int64
	Start   *start
	Timer   string
	Request *string
	Receive *struct {
		From    string
		Message message
	}
	Snapshot *snapshot
}

type start struct {
	You             string
	Servers         []string
	ElectionTimeout [2]int64 `json:"election_timeout"`
	Heartbeat       int64
	Random          uint64
	Disk            disk
}

type disk struct {
	State    []byte `json:"state"`
	Snapshot []byte `json:"snapshot"`
}

// message is a request with Args, or else its reply. It also has the fields of Figure 2, for the checkers.
type message struct {
	Method, Call string
	Args, Reply  []byte
	Term         int
	VoteGranted  bool
}

type outgoing struct {
	To      string `json:"to"`
	Message object `json:"message"`
}

type entry struct {
	Index   int    `json:"index,omitempty"`
	Term    int    `json:"term"`
	Command string `json:"command,omitempty"`
}

// snapshot is what a solution gets, as JSON, in place of the service's bytes.
type snapshot struct {
	Index int    `json:"index"`
	Term  int    `json:"term"`
	Data  string `json:"data"`
}
