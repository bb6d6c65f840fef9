package raft;

/** A server's role (5.1). Only a Raft with pre-votes needs PRE_CANDIDATE. */
public enum Role { FOLLOWER, PRE_CANDIDATE, CANDIDATE, LEADER }
