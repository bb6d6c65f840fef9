package raft;

import java.time.Duration;
import java.util.List;

/**
 * The settings that a server starts with.
 *
 * @param servers the first servers of the cluster, including this one, or none if this one joins later
 * @param seed a seed, in case you want random numbers of your own
 */
public record Config(
        ServerId id, List<ServerId> servers, Timeout electionTimeout, Duration heartbeatInterval, long seed) {}
