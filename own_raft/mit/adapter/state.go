package adapter

import (
	"fmt"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing/synctest"
	"time"
)

// The simulated time for which a solution may hold its lock. It allows a Call to each peer in turn.
const maxLocked = 5*callTimeout - 500*time.Millisecond

// state is the latest result of GetState.
type state struct {
	term       int
	isLeader   bool
	isAsking   bool
	unlockedAt time.Duration
}

// observe waits until all goroutines are blocked, and updates the state.
func (s *server) observe() {
	synctest.Wait()
	if !s.state.isAsking {
		s.state.isAsking, s.state.unlockedAt = true, s.clock.now
		go func() {
			s.state.term, s.state.isLeader = s.solution.GetState()
			s.state.isAsking = false
		}()
		synctest.Wait()
	}
	if s.state.isAsking {
		// A blocked goroutine holds the lock, and may have sent messages of a newer term.
		if term, ok := numberOf(s.field(s.layout.Term)); ok {
			s.state.term = term
		}
		if s.layout.Role != "" {
			s.state.isLeader = textOf(s.field(s.layout.Role)) == s.layout.Leader
		}
	}
}

func (s *server) field(path string) reflect.Value {
	return lookUp(reflect.ValueOf(s.solution.raft), path)
}

func (s *server) deadlock() error {
	if !s.state.isAsking || s.clock.now-s.state.unlockedAt < maxLocked {
		return nil
	}
	return fmt.Errorf("deadlock: GetState has not returned for %v. %s", maxLocked, blockedGoroutines())
}

// blockedGoroutines lists the lines of the solution at which goroutines wait.
func blockedGoroutines() string {
	buffer := make([]byte, 1<<20)
	reason, place := regexp.MustCompile(`\[([^,(\]]*[^,(\] ])`), regexp.MustCompile(`\t\S*?/(raft\w*/\w+\.go:\d+)`)
	var waits []string
	for stack := range strings.SplitSeq(string(buffer[:runtime.Stack(buffer, true)]), "\n\n") {
		stack, _, _ = strings.Cut(stack, "\ncreated by")
		if why, where := reason.FindStringSubmatch(stack), place.FindStringSubmatch(stack); why != nil && where != nil {
			waits = append(waits, fmt.Sprintf("%s (%s)", where[1], why[1]))
		}
	}
	slices.Sort(waits)
	return "Goroutines wait at " + strings.Join(slices.Compact(waits), ", ")
}
