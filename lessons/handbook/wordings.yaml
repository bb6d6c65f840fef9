# Other ways to ask for each page, section of a chapter, question, rule of Figure 2 and scenario. The search indexes them, and never shows them.
# They are model-made: a language model wrote them, and they are not quotations of real readers. README.md explains the format.
ideas:
  majorities:
    - how is the quorum size calculated, n/2 + 1
    - why must any two quorums overlap or intersect
    - does the majority count all members or only the live ones, and does it include the leader
    - can the minority side of a network partition still accept writes
    - configure a custom or smaller quorum size
    - quorum is computed wrongly, dead members still count
    - I stopped half of the nodes one after the other, and the rest stay candidates
    - several servers have crashed, and now nobody becomes leader
  terms:
    - why does a log skip a term, with a gap between the terms of its entries
    - what is a term for, and why use a logical clock
    - when is currentTerm incremented, and can it decrease or overflow
    - how is a stale leader or an outdated message detected
    - the meaning of the term number in status output
    - nodes report different terms
  elections:
    - how does leader election work, step by step
    - what are the roles or states, and the transitions between follower, candidate and leader
    - can two candidates both win a majority in the same term
    - why does Raft need a single strong leader
    - why have a leader at all, instead of letting every node accept writes
    - the leader election process and its mechanism
    - use Raft only to elect a master among application instances
    - get notified when the leadership changes
  timeouts:
    - why are election timeouts randomized
    - broadcastTime, electionTimeout and MTBF, the timing requirement
    - what if all nodes use the same fixed timeout
    - choosing the range of the random election timeout
  log-matching:
    - how does log replication keep the logs consistent
    - why do the same index and term imply the same command and the same prefix
    - can a log have holes or gaps, or entries out of order
    - why does each log entry store a term number
    - what is in a log entry, and does the index start at 0 or 1
    - how the leader pushes entries to followers, and whether they ever pull them
    - data is not replicated to the followers
    - logs differ between nodes
  commitment:
    - when is an entry considered committed, and what does committed mean
    - does the leader wait for all followers or only for a majority
    - how do followers find out that an entry is committed, is there a second commit phase
    - how many round trips does a write take
    - is replication synchronous or asynchronous
    - wait until a write is replicated to a quorum or to all nodes
    - a write returns success before every replica has it
  election-restriction:
    - how is the new leader guaranteed to have all committed entries
    - can a node with an outdated log or missing entries be elected
    - why does RequestVote carry lastLogIndex and lastLogTerm
    - leader completeness, the elected leader holds every committed entry of earlier terms
    - a lagging node was elected, and data was lost
  old-terms:
    - why can a leader not commit entries from previous terms by counting replicas
    - I do not understand section 5.4.2 and Figure 8
    - does an old entry keep its original term when a new leader replicates it
    - restriction on committing logs of a previous leader
  persistence:
    - which state must be persisted, and which is volatile
    - why must currentTerm and votedFor be written to stable storage
    - what does a node recover from disk after a crash or a power failure
    - the whole cluster loses power, and all nodes restart at once
    - durability guarantees, can data be lost in a crash or restart
    - what the log store, stable store and hard state are for
    - data is gone after restarting a node
  safety:
    - which invariants and safety properties does Raft guarantee
    - what is the proof that Raft is correct
    - can two nodes apply different commands at the same index
    - does Raft need TCP, or does it tolerate lost, duplicated and reordered messages
    - data inconsistency between nodes, is it possible in Raft
  membership:
    - how does joint consensus work, with C_old, C_old,new and C_new
    - why is it unsafe to switch directly to a new configuration, or to add several nodes at once
    - does a configuration change take effect when it is appended or when it is committed
    - what if the leader crashes in the middle of a membership change
    - does a server answer a candidate or leader that is not in its configuration
    - add and remove nodes at runtime
    - dynamic membership, changing the set of peers of a live cluster
    - reduce or increase the number of members, scale in or out
    - how to remove a node from the cluster safely
    - going from five servers back to three, or to one
    - autoscaling and automatic reconfiguration
    - ConfChange, AddVoter, RemoveServer and updating the peer list
  snapshots:
    - what does a snapshot contain, and what are lastIncludedIndex and lastIncludedTerm for
    - what does a follower do with its log when it receives InstallSnapshot
    - can a snapshot include uncommitted entries
    - does each node take its own snapshots, or only the leader
    - how snapshots are created, stored and restored
    - implement snapshotting and log truncation for a state machine
    - recover the state from a snapshot and the remaining log at startup
    - sending a large snapshot in chunks
  retries:
    - how do I get exactly-once semantics and detect duplicate requests
    - client sessions, request IDs and sequence numbers
    - the same command appears twice in the log
    - idempotent client commands and deduplication
    - session expiry, and the cache of responses
  reads:
    - do read-only requests have to go through the log
    - how does ReadIndex work
    - is Raft strongly consistent or eventually consistent
    - read consistency levels, serializable or linearizable
    - consistent or quorum reads without appending an entry
    - safe read-only queries, with a barrier or by verifying the leader
    - read latency and read performance
  leases:
    - what is the difference between a lease read and ReadIndex
    - does Raft need synchronized clocks
    - is a leader lease safe with clock skew or a garbage collection pause
    - lease-based reads on the leader, and when the lease expires
    - the effect of a system time change or a clock jump
  disruption:
    - who refuses or rejects a pre-vote, and why
    - partial partition, the old leader reaches one follower and no other server is elected
    - what problem does the pre-vote phase solve
    - does an isolated leader step down when it loses contact with the quorum
    - an asymmetric or partial network partition, or a flaky link, keeps the cluster from making progress
    - does the leader remain the leader when all its followers are down
    - why does a leader step down after failing to contact a quorum
    - the leader stays leader after losing its quorum
    - avoid term inflation and disruptive servers
    - leader stickiness
  flp:
    - does Raft contradict the FLP impossibility result
    - is an election guaranteed to finish, or can it livelock
    - is Raft CP or AP in the CAP theorem, consistency or availability
  limits:
    - how is Raft different from Paxos, Multi-Paxos or two-phase commit
    - does Raft tolerate Byzantine faults or malicious nodes
    - commands with timestamps, random numbers or external side effects
    - compare Raft with Zab, ZooKeeper, Viewstamped Replication or PBFT
    - is Raft suitable for my use case, and what are its disadvantages
  figure-2:
    - a summary or cheat sheet of the algorithm, as in Figure 2 of the paper
    - which RPCs are there, and what are their arguments and results
    - which variables does each server keep

chapters:
  why-consensus-is-hard/linearizability:
    - what does linearizable or strong consistency mean
    - my write succeeded but a later read returned the old value
    - five servers should behave like a single machine
  why-consensus-is-hard/timed-out:
    - can a request that timed out take effect later
  why-consensus-is-hard/consensus:
    - why does compare-and-set or CAS need consensus
    - two users both got the same lock, seat or unique username
    - are total order broadcast and atomic commit equivalent to consensus
  why-consensus-is-hard/register:
    - are quorum reads and writes enough without a leader, as in ABD
  why-consensus-is-hard/two-phase-commit:
    - why does 2PC block when the coordinator crashes
    - the difference between two-phase commit and consensus
    - a prepared transaction is stuck in doubt and keeps its locks
  why-consensus-is-hard/flp:
    - what does the FLP impossibility result say
    - does FLP apply to Paxos and every other algorithm
  why-consensus-is-hard/flp-proof:
    - the proof of the FLP impossibility result
    - what is a bivalent configuration
  why-consensus-is-hard/progress:
    - how does Raft get around FLP
    - what is partial synchrony
    - does safety depend on timeouts
  why-consensus-is-hard/partitions:
    - is Raft CP or AP in the CAP theorem
    - one data center is cut off and its clients get no answers
  why-consensus-is-hard/eventual-consistency:
    - when is eventual consistency good enough
  the-raft-algorithm/one-leader:
    - the proof of Election Safety
    - why must the vote be saved before the reply
    - a node restarted and voted a second time
  the-raft-algorithm/one-write:
    - trace a write from the client to the state machine
    - what happens if the leader crashes at each step of a write
    - an acknowledged write was gone after a power cut
  the-raft-algorithm/log-matching:
    - prove the Log Matching property by induction
    - why is it enough to compare only the previous entry
    - two logs end alike but differ earlier
  the-raft-algorithm/leader-completeness:
    - the proof of Leader Completeness, the safety argument
    - why does an up-to-date log have every committed entry
    - how can comparing the last entry protect an old one
  the-raft-algorithm/own-term:
    - which step of the proof fails in Figure 8
    - why does the safety argument need the current term
    - an entry was on three of five servers and still got overwritten
  raft-in-practice/size:
    - how many failures does a cluster of 4, 6 or 8 nodes tolerate
    - why use an odd number of servers
    - I added a fourth node and the cluster still stops when two are down
  raft-in-practice/healing:
    - what happens to the writes on the minority side after the network heals
    - does an uncommitted entry survive a partition
    - a write that timed out appeared later
  raft-in-practice/membership:
    - why is a single-server change safe without joint consensus
    - why not add two nodes at once
    - I added two members together and got two leaders
  raft-in-practice/snapshots:
    - what has to be stored in a snapshot
    - why does a snapshot need lastIncludedTerm and the configuration
    - after restoring a snapshot a node has forgotten the members
  raft-in-practice/retries:
    - why can the server not detect a duplicate by its content
    - how to make a retried request idempotent
    - the client retried after a timeout and the counter went up twice
  raft-in-practice/read-index:
    - why is read-index correct
    - why must the heartbeats be sent after the read arrives
    - a deposed leader served an old value
  raft-in-practice/leases:
    - how long may a lease be for a given clock drift
    - the formula for the lease duration
    - after a virtual machine was paused, the old leader answered reads
  raft-in-practice/metrics:
    - how to diagnose a cluster from its dashboard
    - what causes frequent elections, slow commits or many snapshots
    - writes became slow although the leader has not changed
questions:
  how-many-failures:
    - what is the fault tolerance of a cluster of 3, 5 or 7 nodes
    - how many nodes must be alive, and what is the minimum number
    - does the cluster still work with one node down, or with two of three offline
    - writes hang after a second node went down
    - the cluster stops working when half or more of the members are down
    - behaviour when one or several nodes fail
    - no reads or writes without a quorum
    - minimum number of servers for high availability
  even-number:
    - can I run a cluster of 2, 4 or 6 nodes
    - is four better than three
    - in my two-node cluster, the remaining node does not become leader when the other stops
    - what if the network splits the cluster into two equal halves
    - are two servers enough for high availability
    - a 2 node cluster has no failover
    - active and passive pair, with a witness or arbiter
  more-servers:
    - what is the recommended or maximum cluster size
    - does adding nodes improve performance, and does Raft scale horizontally
    - writes became slower after we added members
    - is the leader a bottleneck, and do I need sharding or multi-raft groups
    - is there a limit on the number of nodes
    - scalability with tens or hundreds of members
  data-centres:
    - how do I deploy across regions or availability zones
    - high availability with only two sites, and a third as tie-breaker
    - latency is high in a geographically distributed cluster over a WAN
    - multi-region or cross-datacenter replication
    - surviving the outage of a whole site
  majority-is-gone:
    - how do I recover from a permanent loss of quorum
    - only one node of three is left, and I cannot remove the dead peers
    - force a new cluster from the last surviving member
    - disaster recovery when most of the nodes are destroyed
    - most members are down, how do I bring the cluster back
    - keep serving with a minority, after the majority has failed
    - the cluster lost quorum and cannot recover
    - outage recovery with peers.json, RecoverCluster or force-new-cluster
    - 2 of 3 nodes failed permanently
  two-leaders:
    - how does Raft prevent split brain
    - two nodes both claim to be the leader
    - what happens to the old leader in the minority partition, and to the writes that it accepts
    - the old leader comes back after the partition heals and still thinks that it leads
    - multiple leaders after a network partition
    - more than one node reports that it is the leader
  leader-crashes:
    - how do followers detect that the leader has failed
    - who takes over when the leader dies or goes offline
    - what happens to client requests during an election
    - the leader is killed or shut down, will a new leader be elected automatically
    - leader failure and automatic failover
    - what happens if the leader stops working or becomes unreachable
    - re-election after the master goes away
  rolling-restart:
    - in which order should I reboot or patch the nodes
    - rolling upgrade to a new version with zero downtime
    - how do I shut down the leader gracefully for maintenance
    - requests fail during each deployment
    - graceful shutdown of a node
    - restart the whole cluster safely
    - downtime or errors during a rolling update
  choose-the-leader:
    - how do I force a specific node to be the leader, or pick the next leader
    - can I set a priority or weight, prefer one node, or pin the leader to a zone
    - manually move, switch or transfer the leadership with TimeoutNow
    - make the current leader resign, because the slowest machine was elected
    - make sure that the fastest or most powerful server is always the leader
    - preferred leader, election priority
    - designate, assign or specify a fixed leader
    - trigger an election by hand, to change the leader
    - ask the leader to step down voluntarily
    - balance the leaders across machines
  candidate-hears-leader:
    - a candidate gets a heartbeat from another leader while it waits for votes
    - when does a candidate go back to being a follower
    - should votedFor be reset when stepping down in the same term
    - how a candidate learns that another server has won
    - a candidate sees a leader with an equal or newer term
  nobody-wins:
    - how is a split vote or a tie resolved
    - two candidates start an election at the same time and get the same number of votes
    - the term number keeps increasing, and no leader is ever elected
    - terms grow round after round, because the candidates never get enough votes
    - all nodes become candidates and vote for themselves, in an endless election loop
    - the election repeats for ever without a winner
  no-leader:
    - no cluster leader, failed to elect a leader, leader not found
    - a node is stuck in the candidate state and gets no votes
    - the election never finishes, and the term keeps growing
    - the cluster is unavailable after a restart or a change of IP addresses
    - the servers cannot elect a leader
    - the election fails although a majority is up
    - no leader after the nodes were restarted
    - the cluster lost its leader and does not elect a new one
    - no new leader is elected after the old one was stopped
    - requests fail with the error no leader, or leader unknown
    - the nodes start, but none becomes leader
  timeout-too-short:
    - the leader changes frequently, leadership is flapping or unstable
    - spurious or unnecessary elections although the leader is alive
    - leadership lost and heartbeat timeout under heavy load or high CPU
    - what if the heartbeat interval is longer than the election timeout
    - the cluster keeps losing its leader, what is the cause
    - frequent leader elections and re-elections
    - unexpected leader change, the leader switches for no reason
    - heartbeat timeout reached, starting election
    - the leader is lost from time to time
  failover-time:
    - how do I tune the heartbeat interval and the election timeout, and what are good values
    - how long is the cluster unavailable after the leader fails
    - electing a new leader takes too many seconds, how do I speed it up
    - timeout settings for a network with high latency
    - recommended or default timeout values, and election ticks
    - leader election is slow, reduce the failover time
    - make the heartbeat and election timeouts configurable
  conflicting-entries:
    - how does the leader repair an inconsistent or diverged follower log
    - the follower has a different entry at the same index
    - when does a follower truncate its log, and can its entries be overwritten
    - log conflict resolution, removing uncommitted entries from a follower
  follower-has-more:
    - the follower is ahead of the new leader, with extra entries at the end
    - should a heartbeat or an empty AppendEntries truncate the log
    - an old, duplicated or out-of-order AppendEntries deleted entries
    - the last index of a follower is greater than the leader's
  late-reply:
    - a stale or outdated AppendEntries response arrives at the leader
    - acknowledgements arrive out of order, and matchIndex goes backwards
    - how to update matchIndex and nextIndex when an old RPC returns
  follower-returns:
    - what happens when a follower crashes and later rejoins
    - how does a lagging node get the entries that it missed while it was offline
    - does the leader retry for ever when a follower does not respond
    - a restarted node is out of sync
    - a follower was down and is up again, how does it sync its log
    - a follower does not catch up, or catches up slowly
    - can a follower request or fetch missing entries from the leader
    - replication lag, a member falls behind
    - the leader keeps trying to contact a dead peer
    - resynchronize a node after a long disconnection
  committed-and-applied:
    - why are commitIndex and lastApplied two separate variables
    - does the leader reply to the client before or after it applies the command
    - when do followers apply an entry to their state machine
    - the applied index lags behind the commit index
    - how to know that a proposal was committed or applied
    - wait for the result of a command
    - asynchronous apply to the FSM
  crash-after-commit:
    - the leader commits, replies to the client and dies before the followers learn the commit index
    - can an acknowledged write be lost or rolled back in a failover
    - how does the new leader know what the old leader committed
    - data loss after a leader change, although the write succeeded
    - committed logs are missing on the new leader
  uncommitted-entries:
    - the leader fails after replicating an entry to only a minority
    - does a new leader keep, commit or discard the pending entries of the old leader
    - the leader crashes before it commits, is the data lost
    - is an entry rolled back if it does not reach a majority
    - what becomes of in-flight proposals when the leader steps down
    - uncommitted logs after a leader change
  more-throughput:
    - how do batching and pipelining improve performance
    - can several AppendEntries be in flight, for concurrent client requests
    - write throughput is low, how do I optimize it
    - can the leader replicate in parallel with writing to its own disk
    - poor write performance, few operations per second in a benchmark
    - batch several proposals into one append or one fsync
    - concurrent or parallel writes, flow control and backpressure
  longest-log:
    - what does more up-to-date mean when two logs are compared
    - why compare the last term first, and not just the length of the log
    - a node with a shorter log or fewer entries became leader
    - which of the servers can be elected
    - which node is chosen as the new leader, and by which criteria
  majority-not-committed:
    - an entry is replicated on most servers, but still not committed
    - why can S5 be elected in Figure 8 and overwrite index 2
    - is being stored on a majority enough to be safe
  no-op:
    - why is there an empty or blank entry at the start of each term
    - the commit index does not advance after an election until a client writes
    - how do entries of a previous term get committed if no new request arrives
    - an unexpected empty entry appears after each election
  commit-index-on-disk:
    - why is commitIndex volatile, and should I persist it
    - the node replays and applies the whole log again after a restart
    - the commit index went backwards or was reset to zero after a reboot
    - how is the state machine rebuilt when all nodes restart
    - old commands are executed again at startup
    - should the applied index be stored with a persistent state machine
  entries-in-memory:
    - is fsync required for every append, or can I flush asynchronously
    - can I run Raft in memory, without persistent storage
    - acknowledged data is missing after a power failure
    - is it safe to disable fsync, or to sync only periodically
    - a write is lost if the server crashes just after acknowledging it
    - in-memory log store, a diskless node
  slow-disk:
    - fsync took too long, and the leader failed to send heartbeats on time
    - do I need an SSD, and how does disk IO affect write latency
    - does one slow follower slow down the whole cluster
    - high disk latency or IO load causes leader elections and timeouts
    - slow fdatasync warning, requests take too long
    - a slow node hurts performance
  lost-disk:
    - the data directory of a node was deleted or wiped, can it come back with the same ID
    - how do I recover a member with a corrupted log or WAL
    - a node restarted with empty state on a new volume
    - a member cannot rejoin after losing its data dir
    - panic, the commit index is out of range, was the log corrupted, truncated or lost
    - a pod with ephemeral storage comes back empty
    - a node does not start because its files are damaged
  first-start:
    - how do I bootstrap or initialize a cluster, and how is the very first leader chosen
    - where does the initial configuration come from, and how do the nodes know their peers
    - does a single-node or standalone cluster work
    - every node started its own cluster and leads it, can I merge them
    - run in single node mode
    - set up a cluster from a static list of peers, or by discovery
    - should bootstrap be called on every node or only on one
    - the cluster does not form at first startup, cluster ID mismatch
  add-a-server:
    - how does a new node join a running cluster and get the existing data
    - how do I scale out, and grow from three to five members
    - the cluster became unavailable after I added a member with an empty log
    - add a peer dynamically, without a restart or downtime
    - a new member cannot join the existing cluster
    - expand a single node into a cluster of three
    - the newly added node does not receive the data
    - adding a second or misconfigured member breaks the quorum
  learner-leads:
    - what is a learner, a non-voting member or a read-only replica for
    - does a non-voter count towards the quorum, or take part in elections
    - how do I keep a node from ever becoming leader
    - when can a learner be promoted to a voter, and does it take over if the voters fail
    - support for observers, standby or passive nodes
    - promote a learner, or demote a voter
  replace-a-server:
    - how do I swap a failed node for a new machine
    - how do I migrate a member to another host or IP address
    - we lost quorum while replacing a broken member
    - the address or hostname of a node changed
    - procedure for replacing a dead member
  second-entry:
    - why write a separate C_new entry once C_old,new is committed
    - why does a joint configuration change take two log entries
    - when can the old servers be shut down after a reconfiguration
  change-interrupted:
    - a server with only the old configuration wins during joint consensus
    - is a configuration change rolled back or resumed after a leader change
    - the new members disappeared after a failover
  match-and-next:
    - the difference between nextIndex and matchIndex
    - why keep both nextIndex and matchIndex
    - can matchIndex be derived from nextIndex
  change-refused:
    - cannot add or remove a member, because a configuration change is pending or in progress
    - why is only one membership change allowed at a time
    - are dead or unreachable nodes removed automatically, and does the quorum shrink
    - removing a member fails, hangs or times out
    - automatic cleanup of dead servers
    - concurrent membership changes are rejected
  remove-the-leader:
    - the current leader is not part of the new configuration
    - can the leader remove itself or leave the cluster, and when does it step down
    - the cluster had no leader for a moment after we scaled down
    - removing the leader node makes the cluster unavailable
  removed-server:
    - a removed node keeps sending RequestVote and disrupts the cluster
    - a deleted or decommissioned member does not know that it was removed, and keeps campaigning
    - vote requests from a peer that is not in the configuration
    - why ignore a vote request while the current leader is alive, and when can I shut down a removed node
    - a node stays a candidate after its removal from the cluster
    - the removed peer is not notified, and still contacts the cluster
  log-grows:
    - the log file is huge and the disk fills up, can I delete old entries
    - how does log compaction work
    - the follower is so far behind that its entries were already compacted
    - when does the leader send InstallSnapshot instead of AppendEntries
    - purge, prune or clean up old logs to free disk space
    - the WAL or database size keeps growing
    - memory usage grows without bound with the log
    - log retention while a follower is offline
  follower-stays-behind:
    - the leader sends a full snapshot again and again
    - installing a snapshot takes so long that the follower never catches up
    - a restarted server is in a snapshot install loop, and its replication lag keeps growing
  follower-index-higher:
    - the raft index of a follower is greater than the leader's in the endpoint status
    - a follower is ahead of the leader, is the data inconsistent
    - members report different raft indexes
  applied-stays-behind:
    - the applied index lags behind the committed index, and the difference grows
    - proposals committed and proposals applied diverge, apply took too long
    - lastApplied does not advance
  when-to-snapshot:
    - what is a good snapshot interval, threshold or frequency, and what triggers a snapshot
    - does taking a snapshot block writes
    - startup is slow, because replaying the log takes long
    - how many trailing entries should the leader retain
    - snapshot count and snapshot policy settings
    - trigger a snapshot manually or periodically
    - snapshots are too frequent, or cause latency spikes
  find-the-leader:
    - how does a client discover the current leader
    - what happens if I send a write to a follower, is it redirected, forwarded or proxied
    - I get the error "not the leader"
    - can I put a load balancer in front and write to any node
    - get the address or ID of the leader
    - forward proposals from a follower to the leader
    - can a non-leader node accept writes
    - which endpoint should the client connect to
  write-timed-out:
    - the client got an error or no response, but the write was applied anyway
    - the leader crashes after committing, but before it replies to the client
    - a retried request was executed twice
    - leadership was lost during a proposal, so its outcome is unknown
    - the request timed out during a leader failure, should the client retry
    - a proposal was dropped or lost, should it be proposed again
    - pending client requests when the leader changes or steps down
    - deadline exceeded, but the operation succeeded
    - leadership lost while committing log
  read-from-follower:
    - can replicas serve reads, to scale them or take load off the leader
    - I wrote a value, but another node still returns the old one
    - must all reads go to the leader, and how do I read my own writes
    - follower reads and read-after-write consistency
    - reading from a non-leader returns stale data
  leader-reads-stale:
    - why must the leader contact a quorum before it serves a read
    - a deposed or partitioned leader returns old data
    - is a local read on the leader linearizable
    - stale reads from an isolated old leader
  higher-term-returns:
    - a partitioned follower keeps incrementing its term, and forces a new election when it reconnects
    - one node has a much larger term than the rest
    - the leader steps down whenever a node rejoins
    - can a stale node with a big term number become leader
    - a reconnecting or restarted follower triggers a leader election
    - the term of an isolated node grows without limit
  backups:
    - how do I back up and restore a cluster
    - does replication protect against accidental deletion
    - can I restore one node from an old copy of its data
    - export the data, and restore it into a new cluster from a snapshot file
  apply-fails:
    - how do I handle an error or an exception in the FSM's apply
    - can a committed command be rejected, undone or skipped if it is invalid
    - a command succeeds on the leader, but fails on a follower
    - the state machine returns an error or panics, is the command retried
    - validate a command before it is committed

rules:
  keep-term:
    - why must currentTerm be persistent
    - the term starts from zero again after a restart
    - a restarted node accepts an old leader
  keep-vote:
    - why must votedFor be persistent
    - a node votes twice in one term after a crash
    - two leaders in the same term after a restart
  write-first:
    - when must I persist, before or after responding to an RPC
    - the node crashes between sending its reply and saving its state
    - update stable storage before acknowledging
    - should a follower save entries to disk before it responds to the leader
  higher-term:
    - what should a leader or candidate do with a request or response that has a greater term
    - does a node update currentTerm even if it rejects the vote
    - why does a reply contain the term
  new-vote:
    - when is votedFor reset to null or cleared
    - can a node vote again in a later term
    - nodes refuse every candidate after the first election
  lower-term:
    - reply false if term < currentTerm
    - how do I handle an RPC with a stale or smaller term
    - a follower receives a heartbeat from the old leader
  apply:
    - if commitIndex > lastApplied, increment lastApplied
    - may entries be applied out of order, or before they are committed
    - apply error, the state machines differ
  one-vote:
    - why check that votedFor is null or candidateId
    - can a follower vote for two candidates, or change its vote
    - the same candidate asks again with a duplicate RequestVote
  up-to-date:
    - under which conditions does a node grant or deny its vote
    - how do I compare lastLogTerm and lastLogIndex with my own log
    - the vote is rejected although the candidate has a higher term
  previous-entry:
    - what are prevLogIndex and prevLogTerm for, and what are they for the first entry or an empty log
    - does a heartbeat also need the consistency check
    - the follower rejects AppendEntries and returns false, log mismatch
  conflict:
    - why delete the existing entry and all that follow it
    - an existing entry conflicts with a new one, same index but different terms
    - old entries remain after the conflicting one
  append:
    - append any new entries not already in the log
    - the follower receives the same AppendEntries twice, is it idempotent
    - a retransmission duplicates entries or shortens the log
  follow-commit:
    - why set commitIndex to min(leaderCommit, index of last new entry)
    - how does a follower update its commit index, and why the minimum
    - leaderCommit is greater than the length of the follower's log
    - a follower commits a stale entry after a heartbeat
    - a follower marks entries as committed that do not match the leader's
  time-out:
    - when does a follower become a candidate, and what triggers an election
    - why increment the term before asking for votes
    - nobody starts an election after the leader stops
  restart-timer:
    - when exactly should the election timer be reset
    - do I reset the timeout when I reject a vote request or an AppendEntries
    - an outdated candidate keeps the others from timing out
  own-vote:
    - does a candidate vote for itself, and does its own vote count
    - what does a node do on conversion to candidate
    - can a candidate vote for another candidate of the same term
  count-votes:
    - a delayed RequestVote reply from an earlier election arrives
    - how do I handle stale RPC responses after the term has changed
    - a candidate wins with old votes
  win:
    - how many votes does a candidate need
    - must a candidate wait for all replies before it becomes leader
    - is exactly half of the votes enough
  try-again:
    - the candidate's election times out without a result
    - does a candidate increment its term again when it retries
    - should I draw a new random timeout each time, or only at startup
  heartbeats:
    - what is a heartbeat, and why is it an empty AppendEntries
    - how do the other nodes learn who won the election
    - followers start elections when the cluster is idle
  append-only:
    - does a leader ever overwrite or delete its own entries
    - what does the leader do when it receives a command from a client
    - why does a new leader not discard its uncommitted entries
  replicate:
    - what is the difference between nextIndex and matchIndex, and why are both needed
    - how are nextIndex and matchIndex initialized, and updated after a successful reply
    - how does the leader know which entries to send to each follower
    - matchIndex is too high or goes backwards
  back-up:
    - why decrement nextIndex and retry when AppendEntries fails
    - how does the leader find the last index at which the logs agree
    - backtracking one entry at a time is slow, fast backup with a conflict index
    - optimize the search for nextIndex, when a follower is far behind
  commit:
    - how does the leader compute and advance commitIndex from matchIndex
    - there exists an N with a majority of matchIndex >= N and log[N].term == currentTerm
    - the leader's commit index is stuck although the entries are replicated

scenarios:
  your-first-cluster:
    - what is Raft, explained simply for a beginner
    - introduction or tutorial, where do I start
    - why replicate data, if one server is a single point of failure
  the-runbook:
    - why not use primary-backup replication with a manual switchover
    - why do we need automatic leader election
    - we promoted a standby that was behind, and lost writes
  the-november-storm:
    - what is split brain, with an example
    - two primaries both accepted writes, and the data diverged
    - why is failover without a quorum dangerous
  two-generals:
    - what is the two generals problem
    - was my request lost, or only its response
    - at-least-once or at-most-once delivery over an unreliable network
  you-are-the-network:
    - why is consensus impossible in an asynchronous system
    - can message delays alone prevent an election
    - no node has crashed, yet nothing is decided
    - what is a bivalent state, and how does decided differ from committed
  the-adversary-loses:
    - how does randomization get around FLP
    - what is the difference between safety and liveness, and what is partial synchrony
    - elections fail when the network is slower than the timeouts
  one-log-three-views:
    - what is consensus used for, and what is a replicated state machine
    - how do I build a distributed lock, a transaction or atomic broadcast on a log
    - two clients both think that they hold the lock
    - what is a fencing token, and what if the holder of a lock pauses
  an-election:
    - show me an example of how a leader is elected
    - walk through RequestVote and the counting of votes
    - why did the leader turn into a follower
  split-votes:
    - several candidates time out simultaneously
    - how likely is a tied election, and how much time does it cost
    - the election takes many rounds
  the-path-of-one-write:
    - what happens from a client's request to its response, step by step
    - how is a command appended, replicated, committed and applied
    - the follower has the entry, but has not applied it
  the-election-restriction:
    - example of a candidate that is denied votes because of its log
    - what goes wrong without the up-to-date check
    - a node that fell behind never wins
  log-repair:
    - explain Figure 7, and how its logs can arise
    - how does a new leader bring followers with missing and extra entries into line
    - AppendEntries is rejected many times in a row
  faster-log-repair:
    - what are conflictIndex and conflictTerm for
    - accelerated log backtracking, or fast backup of nextIndex
    - a follower that is far behind needs too many round trips
  only-your-own-term:
    - walk through Figure 8, cases (a) to (e)
    - example of why only entries of the current term are committed directly
    - a replicated entry vanished after the leader changed
  a-leader-that-does-not-know:
    - what happens when the leader is isolated from its followers
    - does a partitioned leader keep accepting requests
    - writes to the old leader hang, and disappear after it reconnects
  five-properties:
    - explain Figure 3, and which rule gives which guarantee
    - what breaks if I leave out a rule
    - an invariant is violated
  both-sides-of-a-cut:
    - how does Raft handle a network partition
    - five nodes are split into two and three, which side stays available
    - how are the logs reconciled when the partition heals
  what-another-server-buys:
    - should I run 3, 4 or 5 nodes
    - why 2f + 1 servers for f failures
    - a fourth node did not improve availability
  what-the-disk-must-remember:
    - what survives a crash, and what is lost
    - a crash in the middle of a disk write
    - a node forgot its vote or its log
  one-server-at-a-time:
    - how does a single-server membership change work, and why is it safe
    - example of adding a learner, promoting it and removing a node
    - elections began after a member was removed
  from-three-to-five:
    - how do I add or replace several nodes at once
    - why does the joint configuration need both majorities, as in Figures 10 and 11
    - two disjoint majorities during a reconfiguration
  the-bug-of-2015:
    - is there a known safety bug in single-server membership changes
    - why must a new leader commit an entry before it changes the configuration
    - concurrent configuration changes of two terms lose a committed entry
  removing-the-leader:
    - how do I move a cluster to entirely new machines
    - how can a leader manage a cluster that it is not a member of
    - the leader stepped down after a reconfiguration
  compaction:
    - example of taking and installing a snapshot
    - which entries can safely be discarded
    - a lagging follower needs entries that the leader no longer has
  reading-without-the-log:
    - compare local reads, ReadIndex and lease reads
    - what does linearizability mean
    - a read returned an old value after a successful write
  before-it-answers:
    - why can a newly elected leader not serve reads at once
    - why does a follower wait for its applied index to reach the read index
    - reads are stale or blocked right after a failover
  whose-clock:
    - how much clock drift can a lease tolerate
    - how long should a leader lease last
    - stale reads because one clock runs fast
  a-majority-and-no-peace:
    - why are both PreVote and CheckQuorum needed
    - the leader can send but not receive, a one-way link failure
    - leadership bounces between two nodes that cannot reach each other
  handing-over:
    - how does TimeoutNow hand the leadership to another node
    - what if the target of a transfer is down or behind
    - the leadership transfer timed out, and writes were refused meanwhile
  dials-no-rest:
    - which metrics should I monitor to diagnose leader churn
    - how do I troubleshoot an election storm
    - an alert reports too many leader changes
  dials-slow-and-stable:
    - how do I find out whether the disk or the network is the bottleneck
    - which metrics explain a high p99 latency
    - writes are slow although the leader does not change
  dials-each-pass:
    - how do I find the flaky node behind an intermittent problem
    - periodic spikes of elections and snapshot transfers
    - a member with an unreliable connection upsets the cluster regularly
  the-majority-is-gone:
    - which survivor should I force to be the new cluster
    - what data does an unsafe recovery lose
    - old members came back after a forced recovery
  the-careless-voter:
    - what if voters granted their votes without comparing logs
    - find a counterexample for the election restriction
    - a new leader erased committed data
  the-hasty-disk:
    - what if followers acknowledged before flushing
    - find a counterexample for asynchronous disk writes
    - a confirmed write vanished after a power cut
  hold-the-line:
    - can I break a correct Raft with crashes and partitions
    - chaos testing and fault injection
    - a frozen leader resumes after a long pause
  etcd-beside-the-paper:
    - how does etcd's Raft differ from the paper
    - what do production implementations do differently
    - a real library does not behave like Figure 2
  write-it:
    - how do I implement Raft from scratch, and in which order
    - how do I test and debug my implementation
    - my code fails the tests of the lab
  the-ok:
    - why can the leader not answer the client at once
    - derive the commit rule, wait for one replica, a majority or all
    - an acknowledged write was only on the leader
  the-vote:
    - why may a server vote only once in a term
    - design an election yourself, is half of the votes enough
    - two leaders were elected in the same term
  the-crash:
    - what goes wrong if a server forgets its vote
    - work out which state has to be persisted, and when
    - a restarted node voted a second time
  the-old-leader:
    - why must followers reject a leader of an earlier term
    - design the fencing of a deposed leader
    - a former leader came back and overwrote entries
  whose-log:
    - why should the longest log not win the election
    - derive the up-to-date check, last term or length first
    - a lagging node became leader and a confirmed write is gone
  the-repair-of-logs:
    - why can a follower not just append what it receives
    - derive the prevLogIndex and prevLogTerm check, and when to truncate
    - replicas applied different commands at one index
  the-older-entry:
    - why is an entry on a majority not always safe
    - construct Figure 8 yourself and find the fix
    - an entry committed by a new leader was overwritten
  the-read:
    - why can the leader not answer a read from its own data
    - design a linearizable read yourself
    - a partitioned leader returned an old value
  the-change:
    - why can I not add several servers at once
    - design a safe reconfiguration yourself
    - the cluster split into two majorities while it was resized
