// My-raft is a Raft server as a deterministic state machine, without sockets, goroutines or clocks.
//
// The caller passes each event to a handler of Raft, and then carries out the handler's Effects.
// serveProtocol is the caller for `orbital-raft test`.
package main

import (
	"fmt"
	"os"
)

func main() {
	// The tests read stdout, so fmt.Println has to write to stderr.
	answers := os.Stdout
	os.Stdout = os.Stderr

	defer exitOnPanic()
	if err := serveProtocol(os.Stdin, answers); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}
