// The line protocol of `orbital-raft test`: one line of JSON for each input, and one in answer.
// You do not need to read or change the protocol*.go files.

package main

import (
	"encoding/json"
	"errors"
	"io"
	"time"
)

// wireInput is one input. It has Now, and one other field.
type wireInput struct {
	Now     wireTime
	Start   *wireStart
	Timer   Timer
	Receive *struct {
		From    ServerID
		Message json.RawMessage
	}
	Request  *string
	Snapshot *struct {
		Index Index
		Data  string
	}
	Change []ServerID
}

type wireStart struct {
	You             ServerID
	Servers         []ServerID
	ElectionTimeout [2]wireTime `json:"election_timeout"`
	Heartbeat       wireTime
	Random          int64
	Disk            Disk
}

// wireTime is a number of microseconds.
type wireTime int64

func (t wireTime) duration() time.Duration {
	return time.Duration(t) * time.Microsecond
}

// serveProtocol passes each input to a server and writes its answer, until the inputs end.
func serveProtocol(inputs io.Reader, answers io.Writer) error {
	if err := checkWireTypes(); err != nil {
		return err
	}
	decoder, encoder := json.NewDecoder(inputs), json.NewEncoder(answers)
	var raft *Raft
	var reporter stateReporter
	for {
		var input wireInput
		if err := decoder.Decode(&input); err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
		if start := input.Start; start != nil {
			raft, reporter = newRaft(start.config(), start.Disk, input.Now.duration()), stateReporter{}
		} else if raft == nil {
			return errors.New("the first input must be start")
		}
		if err := input.dispatch(raft); err != nil {
			return err
		}
		if err := encoder.Encode(reporter.answer(raft)); err != nil {
			return err
		}
	}
}

func (s wireStart) config() Config {
	return Config{
		ID:                s.You,
		Servers:           s.Servers,
		ElectionTimeout:   Timeout{s.ElectionTimeout[0].duration(), s.ElectionTimeout[1].duration()},
		HeartbeatInterval: s.Heartbeat.duration(),
		Seed:              s.Random,
	}
}

func (in wireInput) dispatch(raft *Raft) error {
	raft.now = in.Now.duration()
	switch {
	case in.Receive != nil:
		message, err := decodeMessage(in.Receive.Message)
		if err != nil {
			return err
		}
		raft.onMessage(in.Receive.From, message)
	case in.Timer != "":
		raft.onTimer(in.Timer)
	case in.Request != nil:
		raft.onRequest(*in.Request)
	case in.Snapshot != nil:
		raft.onSnapshot(in.Snapshot.Index, in.Snapshot.Data)
	case in.Change != nil:
		raft.onChange(in.Change)
	}
	return nil
}
