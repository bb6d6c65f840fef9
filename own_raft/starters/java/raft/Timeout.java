package raft;

import java.time.Duration;

/** The range from which a timer's duration is drawn. */
public record Timeout(Duration min, Duration max) {}
