# The glossary. A term is explained where it first appears in a scenario, and the page /words lists them all. `forms` are
# other ways to write it.
leader: {says: "The server that accepts all writes and sends them to the others.", forms: [leaders], source: "§5"}
follower: {says: "A server that copies the leader's log.", forms: [followers], source: "§5.1"}
candidate: {says: "A server that asks the others for their votes because it wants to become the leader.", forms: [candidates], source: "§5.2"}
election: {says: "How servers choose a leader: one asks for votes and wins with a majority.", forms: [elections], source: "§5.2"}
term: {says: "A period with at most one leader. Terms are numbered, and each begins with an election.", forms: [terms], source: "§5.1"}
log: {says: "A server's list of everything it was told to do, in order.", forms: [logs], source: "§5.3"}
entry: {says: "One item in a log, for example x = 5.", forms: [entries], source: "§5.3"}
index: {says: "The position of an entry in the log, starting at 1.", forms: [indices], source: "§5.3"}
majority: {says: "More than half of the servers: 2 of 3, or 3 of 5. Servers that are down count, too.", forms: [majorities], source: "§5.2"}
vote: {says: "A server's support for a candidate that wants to become the leader.", forms: [votes], source: "§5.2"}
split vote: {says: "An election without a winner, because no candidate got a majority.", forms: [split votes], source: "§5.2"}
election timer: {says: "How long a server waits to hear from the leader before it starts an election.", forms: [election timers, election timeout], source: "§5.2"}
heartbeat: {says: "An empty message that tells a follower that the leader is still there.", forms: [heartbeats], source: "§5.2"}
committed: {says: "Safe for good: copied to a majority during its own term, or followed by such an entry. Servers find out later.", forms: [commit, commits], source: "§5.3"}
consensus: {says: "An agreement that all servers can rely on, even if some of them fail.", source: "§1"}
runbook: {says: "Written instructions for the person on call: if this happens, do that."}
catalog: {says: "The data that the servers share: keys with values, such as x = 5. The paper calls it the state machine.", forms: [catalogs]}
client: {says: "A program that asks the servers to write or read something.", forms: [clients], source: "§8"}
partition: {says: "A network fault in which servers on one side can't reach those on the other.", forms: [partitions]}
RequestVote: {says: "The message that a candidate sends to ask for a vote.", source: "Figure 2"}
AppendEntries: {says: "The message that the leader uses to send entries. Without entries, it's a heartbeat.", source: "Figure 2"}
votedFor: {says: "The candidate that a server voted for in its current term. It is kept on disk.", source: "Figure 2"}
commitIndex: {says: "The index of the last entry that a server knows to be committed.", source: "Figure 2"}
state machine: {says: "The data that a server applies committed entries to, in log order.", source: "§2"}
lastLogIndex: {says: "In a RequestVote: the index of the candidate's last entry.", source: "Figure 2"}
lastLogTerm: {says: "In a RequestVote: the term of the candidate's last entry.", source: "Figure 2"}
prevLogIndex: {says: "In an AppendEntries: the index just before the new entries.", source: "Figure 2"}
prevLogTerm: {says: "In an AppendEntries: the term of the entry at prevLogIndex. The follower's entry must match.", source: "Figure 2"}
nextIndex: {says: "For each follower: the index that the leader will send next. It's a guess.", source: "§5.3"}
matchIndex: {says: "For each follower: how far its log is known to match the leader's.", source: "Figure 2"}
Election Safety: {says: "Raft's guarantee that there is at most one leader per term.", source: "Figure 3"}
Leader Append-Only: {says: "Raft's guarantee that a leader never overwrites or deletes an entry in its log.", source: "Figure 3"}
Leader Completeness: {says: "Raft's guarantee that the leaders of all later terms have every committed entry.", source: "Figure 3"}
Log Matching: {says: "Raft's guarantee that two logs with the same term at an index are identical up to that index.", source: "Figure 3"}
State Machine Safety: {says: "Raft's guarantee that no two servers apply different entries at the same index.", source: "Figure 3"}
no-op: {says: "An empty entry that a new leader appends first, to find out what is committed.", source: "§8"}
quorum: {says: "Enough servers to make a decision. In Raft, a majority of the voters."}
learner: {says: "A server that copies the log but has no vote yet.", forms: [learners], source: "dissertation §4.2.1"}
configuration: {says: "The set of servers in the cluster. A log entry changes it.", forms: [configurations], source: "§6"}
joint consensus: {says: "A membership change during which the old and the new configuration are both in effect.", source: "§6"}
snapshot: {says: "A saved copy of the state machine, which replaces the entries that produced it.", forms: [snapshots], source: "§7"}
InstallSnapshot: {says: "The message that the leader uses to send its snapshot to a follower that is far behind.", source: "Figure 13"}
linearizable: {says: "Every operation appears to take effect at one instant between its request and its response, as on a single server.", forms: [linearizability], source: "§8"}
read-index: {says: "A way to serve linearizable reads without a log entry, using a round of heartbeats.", source: "dissertation §6.4"}
lease: {says: "A short time during which the leader may answer reads without contacting anyone.", forms: [leases], source: "dissertation §6.4.1"}
PreVote: {says: "Before it starts an election, a server asks whether it would get enough votes.", forms: [pre-vote, pre-votes], source: "dissertation §9.6"}
CheckQuorum: {says: "A leader that no longer hears from a majority steps down by itself.", forms: [check-quorum], source: "dissertation §6.2"}
