package adapter

import (
	"runtime"
	"time"
)

// A solution's timers are sleeping goroutines, and nothing says which is the election timer. Scripts must still be able
// to fire that timer and to hold it. So the adapter keeps the timers of Figure 2 itself, and when one expires, it runs
// the solution's clock until the solution acts. Otherwise that clock follows the simulation only for a short while after
// each restart of a timer: long enough for goroutines that poll, and too short for an election timeout.
const (
	freeRunning      = 40 * time.Millisecond
	minTick          = 5 * time.Millisecond
	maxElectionWait  = 10 * time.Second
	maxHeartbeatWait = 250 * time.Millisecond
)

// clock tracks how far the solution's time may advance.
type clock struct {
	now       time.Duration // the simulation's time
	allowance time.Duration // what is left of freeRunning
	lag       time.Duration // the part of the allowance that has already passed in the simulation
	tickAt    time.Duration // when the timer "clock" expires, or 0
}

func (c *clock) set(now time.Duration) {
	c.lag, c.now = min(c.lag+now-c.now, c.allowance), now
}

// catchUp advances the solution's time by the lag, but at most by limit.
func (c *clock) catchUp(limit time.Duration) {
	if step := min(c.lag, limit); step > 0 {
		c.lag, c.allowance = c.lag-step, c.allowance-step
		time.Sleep(step)
	}
}

// nextTick returns the delay for the timer "clock", if it must be set.
func (c *clock) nextTick() (time.Duration, bool) {
	wake := untilNextTimer()
	delay := max(wake-c.lag, minTick)
	if wake > c.allowance || (c.tickAt != 0 && c.tickAt <= c.now+delay) {
		return 0, false
	}
	c.tickAt = c.now + delay
	return delay, true
}

// runUntil advances the solution's time from timer to timer, until isDone or the limit. isDone must wait for the bubble.
func runUntil(limit time.Duration, isDone func() bool) {
	for deadline := time.Now().Add(limit); !isDone() && time.Now().Before(deadline); {
		time.Sleep(min(untilNextTimer(), time.Until(deadline)))
	}
}

func untilNextTimer() time.Duration {
	if nanoseconds, ok := runtime.SimulationNextTimer(); ok {
		return max(1, time.Duration(nanoseconds))
	}
	return time.Hour
}
