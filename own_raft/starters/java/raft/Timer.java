package raft;

/** A server's timers. You can add your own. */
public enum Timer { ELECTION, HEARTBEAT }
