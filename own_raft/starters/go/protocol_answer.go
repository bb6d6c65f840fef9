// The answer to an input: the handler's effects, and the state that it has changed.

package main

import "reflect"

// stateReporter has what the tests already know about a server, so that an answer has only the changes.
type stateReporter struct {
	lastIncludedIndex Index
	lastIncludedTerm  Term
	variables         wireObject
	log               []Entry // nil until it has been reported
}

// answer takes a server's effects, and returns them with its changes of state.
func (r *stateReporter) answer(raft *Raft) wireObject {
	effects := raft.effects.Take()
	answer := encodeEffects(effects)
	r.reportSnapshot(&raft.state, answer)
	r.reportVariables(&raft.state, answer)
	r.reportLog(&raft.state, answer)
	if lines := append(raft.state.lines, effects.lines...); len(lines) > 0 {
		answer["locations"] = lines.byField()
	}
	raft.state.lines = nil
	return answer
}

func (r *stateReporter) reportSnapshot(state *State, answer wireObject) {
	index, term := state.lastIncludedIndex, state.lastIncludedTerm
	if index != r.lastIncludedIndex || term != r.lastIncludedTerm {
		answer["snapshot"] = wireObject{"index": index, "term": term}
		// A snapshot moves the start of the log, so everything is reported again.
		*r = stateReporter{lastIncludedIndex: index, lastIncludedTerm: term}
	}
}

func (r *stateReporter) reportVariables(state *State, answer wireObject) {
	variables := wireObject{
		"term":   state.currentTerm,
		"vote":   state.votedFor,
		"role":   state.role,
		"commit": state.commitIndex,
	}
	// A new term resets the vote and the role that the tests know.
	isNewTerm := r.variables["term"] != variables["term"]
	for name, value := range variables {
		if isNewTerm || r.variables[name] != value {
			answer[name] = value
		}
	}
	r.variables = variables
}

// reportLog reports the log from the first entry that has changed.
func (r *stateReporter) reportLog(state *State, answer wireObject) {
	same := 0
	for same < len(r.log) && same < len(state.log) && reflect.DeepEqual(&r.log[same], &state.log[same]) {
		same++
	}
	if r.log == nil || same < len(r.log) || same < len(state.log) {
		r.log = append([]Entry{}, state.log...)
		answer["log"] = wireObject{"from": state.lastIncludedIndex + Index(same) + 1, "entries": r.log[same:]}
	}
}

func encodeEffects(effects Effects) wireObject {
	answer := wireObject{}
	for _, sent := range effects.Sent {
		answer.appendTo("send", wireObject{"to": sent.To, "message": encodeMessage(sent.Message)})
	}
	for _, applied := range effects.Applied {
		entry := encodeEntry(applied.Entry)
		entry["index"] = applied.Index
		answer.appendTo("apply", entry)
	}
	if effects.Saved != nil {
		answer["write"] = encodeStruct(*effects.Saved)
	}
	if effects.Timers != nil {
		answer["timers"] = encodeTimers(effects.Timers)
	}
	if effects.Restored != nil {
		answer["restore"] = encodeStruct(*effects.Restored)
	}
	if effects.Redirect != nil {
		answer["not_leader"] = effects.Redirect
	}
	if effects.wants != nil {
		answer["wants"] = effects.wants
	}
	return answer
}

func encodeTimers(timers map[Timer]*Timeout) map[Timer][]int64 {
	ranges := map[Timer][]int64{}
	for timer, timeout := range timers {
		ranges[timer] = nil
		if timeout != nil {
			ranges[timer] = []int64{timeout.Min.Microseconds(), timeout.Max.Microseconds()}
		}
	}
	return ranges
}
