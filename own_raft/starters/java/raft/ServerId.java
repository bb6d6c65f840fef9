package raft;

/** The name of a server. Compare names with {@code ==}, and keep them in an EnumSet or EnumMap. */
public enum ServerId { S1, S2, S3, S4, S5, S6, S7, S8, S9 }
