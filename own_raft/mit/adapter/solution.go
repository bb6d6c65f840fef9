package adapter

import (
	"encoding/gob"
	"fmt"
	"reflect"
	"strings"
)

// Command is a client's request. Any other value in a log is the solution's own no-op.
type Command string

func init() { gob.Register(Command("")) }

type raft interface {
	GetState() (term int, isLeader bool)
	Start(command any) (index, term int, isLeader bool)
}

type persister interface {
	Save(state, snapshot []byte)
	ReadRaftState() []byte
	ReadSnapshot() []byte
}

type snapshotter interface {
	Snapshot(index int, data []byte)
}

// conditionalInstaller is the interface of 2021 and 2022, in which the service asks before it uses a snapshot.
type conditionalInstaller interface {
	CondInstallSnapshot(term, index int, data []byte) bool
}

// applied is an ApplyMsg with either a command or a snapshot.
type applied struct {
	index    int
	command  string
	snapshot []byte
}

// solution is one Raft peer. Its types differ from year to year, so it is used through reflection.
type solution struct {
	raft
	persister persister
	applied   []applied
}

// launch calls Make, and collects what the peer sends on its apply channel.
func (s *solution) launch(makeRaft any, peers []*ClientEnd, me int, saved disk) {
	function := reflect.ValueOf(makeRaft)
	s.persister = reflect.New(function.Type().In(2).Elem()).Interface().(persister)
	s.persister.Save(saved.State, saved.Snapshot)
	channel := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, function.Type().In(3).Elem()), 0)
	made := make(chan struct{})
	go func() {
		for message, ok := channel.Recv(); ok; message, ok = channel.Recv() {
			s.collect(message, made)
		}
	}()
	arguments := []reflect.Value{reflect.ValueOf(peers), reflect.ValueOf(me), reflect.ValueOf(s.persister), channel}
	s.raft = function.Call(arguments)[0].Interface().(raft)
	close(made)
}

func (s *solution) disk() disk { return disk{s.persister.ReadRaftState(), s.persister.ReadSnapshot()} }

func (s *solution) collect(message reflect.Value, made chan struct{}) {
	fields := fieldsOf(message)
	if fields.isTrue("snapshotvalid") {
		index, _ := fields.number("snapshotindex")
		term, _ := fields.number("snapshotterm")
		data := append([]byte{}, fields["snapshot"].Bytes()...)
		<-made
		if asked, ok := s.raft.(conditionalInstaller); !ok || asked.CondInstallSnapshot(term, index, data) {
			s.applied = append(s.applied, applied{index: index, snapshot: data})
		}
	} else if fields.isTrue("commandvalid") {
		index, _ := fields.number("commandindex")
		s.applied = append(s.applied, applied{index: index, command: commandOf(fields["command"])})
	}
}

// dispatch calls an RPC handler such as "Raft.RequestVote", and returns its arguments and its reply.
func (s *solution) dispatch(method string, encoded []byte) (args, reply any) {
	handler := reflect.ValueOf(s.raft).MethodByName(method[strings.LastIndex(method, ".")+1:])
	if !handler.IsValid() || handler.Type().NumIn() != 2 || handler.Type().In(1).Kind() != reflect.Pointer {
		panic(fmt.Sprintf("Call(%q): Raft has no exported method of that name that takes (args, *reply)", method))
	}
	in, out := reflect.New(handler.Type().In(0)), reflect.New(handler.Type().In(1).Elem())
	decode(encoded, in.Interface())
	handler.Call([]reflect.Value{in.Elem(), out})
	return in.Interface(), out.Interface()
}

func commandOf(value reflect.Value) string {
	if value = indirect(value); value.IsValid() && value.Type() == reflect.TypeFor[Command]() {
		return value.String()
	}
	return ""
}
