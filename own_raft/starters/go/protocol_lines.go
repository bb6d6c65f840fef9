// The lines of your code that a failure names.

package main

import (
	"fmt"
	"os"
	"path"
	"runtime"
	"strings"
)

// sourceLine is a line, such as "raft.go:40", that has set or produced a field of an answer.
type sourceLine struct {
	field, place string
}

type sourceLines []sourceLine

// record adds the line that is running. If that is in a helper, it also adds the helper's caller.
func (lines *sourceLines) record(field string) {
	for depth, call := range ownCalls(8) {
		*lines = append(*lines, sourceLine{field, call.place})
		if depth > 0 || strings.HasPrefix(call.function, "on") {
			break
		}
	}
}

func (lines sourceLines) byField() map[string][]string {
	places, seen := map[string][]string{}, map[sourceLine]bool{}
	for _, line := range lines {
		if !seen[line] {
			seen[line] = true
			places[line.field] = append(places[line.field], line.place)
		}
	}
	return places
}

// exitOnPanic prints a panic without the starter's part of the stack. It has to be deferred.
func exitOnPanic() {
	if problem := recover(); problem != nil {
		fmt.Fprintln(os.Stderr, "panic:", problem)
		for _, call := range ownCalls(32) {
			fmt.Fprintf(os.Stderr, "    at %s, in %s\n", call.place, call.function)
		}
		os.Exit(2)
	}
}

type ownCall struct {
	place, function string
}

// ownCalls returns the calls in your files among the innermost frames of the stack.
func ownCalls(maxFrames int) []ownCall {
	counters := make([]uintptr, maxFrames)
	frames := runtime.CallersFrames(counters[:runtime.Callers(1, counters)])
	frame, more := frames.Next()
	project, _ := path.Split(frame.File)
	var calls []ownCall
	for more {
		frame, more = frames.Next()
		if file := strings.TrimPrefix(frame.File, project); file != frame.File && !isStarterFile(file) {
			function := strings.TrimPrefix(path.Ext(frame.Function), ".")
			calls = append(calls, ownCall{fmt.Sprintf("%s:%d", file, frame.Line), function})
		}
	}
	return calls
}

func isStarterFile(name string) bool {
	return name == "main.go" || name == "state.go" || name == "effects.go" || strings.HasPrefix(name, "protocol")
}
