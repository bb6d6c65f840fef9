// The loop: one line of JSON in, one line of JSON out.
package main

import (
	"bufio"
	"encoding/json"
	"log"
	"os"
)

func main() {
	var raft *Raft
	in, out := bufio.NewReader(os.Stdin), json.NewEncoder(os.Stdout)
	out.SetEscapeHTML(false)
	for {
		line, err := in.ReadBytes('\n')
		if err != nil {
			return
		}
		var told Input
		if err := json.Unmarshal(line, &told); err != nil {
			log.Fatal(err)
		}
		if told.Start != nil {
			raft = NewRaft(*told.Start)
		}
		raft.Answer.Now = told.Now
		switch {
		case told.Timer == "election":
			raft.OnElectionTimer()
		case told.Timer == "heartbeat":
			raft.OnHeartbeatTimer()
		case told.Timer != "":
			if other, ok := any(raft).(OtherTimers); ok {
				other.OnOtherTimer(told.Timer)
			}
		case told.Receive != nil:
			raft.OnMessage(told.Receive.From, told.Receive.Message)
		case told.Request != nil:
			raft.OnRequest(*told.Request)
		case told.Snapshot != nil:
			raft.OnSnapshot(told.Snapshot.Index, told.Snapshot.Data)
		case told.Change != nil:
			raft.OnChange(told.Change)
		}
		if err := out.Encode(raft.Answer); err != nil {
			log.Fatal(err)
		}
		raft.Answer = Answer{}
	}
}
