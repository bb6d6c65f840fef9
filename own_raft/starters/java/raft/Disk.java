package raft;

import java.util.List;

/**
 * Everything that survives a crash. Add components as you need them, such as a snapshot.
 *
 * <p>They can have the same types as in a {@link Message}. Before the first save, each is 0, false, an empty
 * collection or null.
 */
public record Disk(long currentTerm, ServerId votedFor, List<Entry> log) {}
