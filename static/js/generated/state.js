// Generated from wire.state, wire.metrics, wire.step, raft_core.analysis.status.model by `make frame-types`. Do not edit.

/** @typedef {"follower"|"pre_candidate"|"candidate"|"leader"} Role */

/** @typedef {[number, number]} Range */

/**
 * A part of a frame. Unknown fields are rejected, so that tests notice a field that the model lacks.
 * @typedef {object} Document
 */

/**
 * The key of a text and the values of its fields, from which a client can translate it.
 * @typedef {object} Said
 * @property {string} key
 * @property {{[key: string]: string|number|Spoken}} values
 */

/**
 * A text in English, with its translatable form.
 * @typedef {object} Spoken
 * @property {string} says
 * @property {Said|null} [said]
 */

/**
 * The cluster's settings. Times are in microseconds, and probabilities in percent.
 * @typedef {object} Settings
 * @property {number} seed
 * @property {"lan"|"classroom"|"wan"} timing
 * @property {[number, number]} election_timeout
 * @property {number} heartbeat
 * @property {[number, number]} latency
 * @property {number} loss
 * @property {number} duplicate
 * @property {[number, number]} fsync
 * @property {boolean} [pre_vote]
 * @property {boolean} [check_quorum]
 * @property {boolean} [leader_stickiness]
 * @property {boolean} noop
 * @property {number} max_append_entries
 * @property {number} max_inflight
 * @property {boolean} [parallel_disk]
 * @property {boolean} [parallel_vote]
 * @property {boolean} [blocking_disk]
 * @property {number} [snapshot_every]
 * @property {number} [snapshot_trailing]
 * @property {number} [snapshot_chunk]
 * @property {number} [clock_drift_bound]
 * @property {"auto"|"manual"} network
 * @property {"auto"|"manual"} timers
 * @property {string[]} variant
 * @property {number} [load]
 */

/**
 * A client's operation in a log entry. In an imported log, `text` is the original and `op` may be `other`.
 * @typedef {object} Command
 * @property {"put"|"append"|"delete"|"cas"|"fence"|"get"} op
 * @property {string} key
 * @property {string|null} [value]
 * @property {string|null} [expected]
 * @property {string} [text]
 * @property {string} [client]
 * @property {number} [serial]
 */

/**
 * The voters, the voters of the old configuration during joint consensus, and the learners.
 * @typedef {object} Configuration
 * @property {string[]} voters
 * @property {string[]} outgoing_voters
 * @property {string[]} learners
 */

/**
 * A group of servers, and how many of them must agree under the rules of this run.
 * @typedef {object} Quorum
 * @property {string[]} voters
 * @property {number} needed
 */

/**
 * One log entry. Among the committed entries, a compare-and-set that changed nothing has `failed`.
 * @typedef {object} Entry
 * @property {number} index
 * @property {number} term
 * @property {"command"|"noop"|"configuration"} kind
 * @property {Command|Configuration|null} data
 * @property {boolean} [failed]
 */

/**
 * The last index and term in a snapshot; 0 and 0 without one.
 * @typedef {object} Snapshot
 * @property {number} index
 * @property {number} term
 */

/**
 * The entries after the snapshot.
 * @typedef {object} Log
 * @property {Snapshot} snapshot
 * @property {Entry[]} entries
 */

/**
 * A running timer. `fires_at_us` is null if timers only fire by hand.
 * @typedef {object} Timer
 * @property {"election"|"heartbeat"} kind
 * @property {number} armed_at_us
 * @property {number|null} fires_at_us
 */

/**
 * A write that is not durable yet.
 * @typedef {object} DiskWrite
 * @property {number} id
 * @property {number} started_at_us
 * @property {number|null} done_at_us
 * @property {number} term
 * @property {string|null} voted_for
 * @property {number} last_index
 */

/**
 * A leader's record of one follower (Figure 2: nextIndex, matchIndex).
 * @typedef {object} Progress
 * @property {number} next_index
 * @property {number} match_index
 * @property {"probe"|"replicate"|"snapshot"} mode
 * @property {number|null} heard_at_us
 * @property {number} inflight
 * @property {SnapshotTransfer|null} snapshot
 */

/**
 * A snapshot that is being sent to a follower. `offset` is the number of pairs sent before the current chunk.
 * @typedef {object} SnapshotTransfer
 * @property {number} index
 * @property {number} offset
 * @property {number} total
 */

/**
 * A snapshot that is arriving in chunks: its sender, its index and term, and the pairs received so far.
 * @typedef {object} Receiving
 * @property {string} from
 * @property {number} index
 * @property {number} term
 * @property {number} offset
 */

/**
 * A leadership transfer in progress. `ordered`: TimeoutNow was sent.
 * @typedef {object} Transfer
 * @property {string} target
 * @property {number|null} deadline_us
 * @property {boolean} ordered
 */

/**
 * A read that is waiting for its index, for a round of heartbeats, or for a follower to apply that index.
 *
 * At a leader, `confirmed_by` has the servers that count for the read so far, including the leader.
 * @typedef {object} WaitingRead
 * @property {string} client
 * @property {number|null} index
 * @property {number|null} round
 * @property {string|null} follower
 * @property {string[]} [confirmed_by]
 */

/**
 * The votes that a candidate counted, or those that elected a leader.
 * @typedef {object} Votes
 * @property {string[]} granted
 * @property {string[]} refused
 */

/**
 * A message that waits until a write is durable. `accepted` is the result of a reply, and null for a request.
 * @typedef {object} WaitingReply
 * @property {string} type
 * @property {string} to
 * @property {number} term
 * @property {number} write
 * @property {boolean|null} accepted
 */

/**
 * The state that survives a crash, under a variant that does not keep all that the server has written.
 * @typedef {object} Survives
 * @property {number} term
 * @property {string|null} voted_for
 * @property {number} last_index
 */

/**
 * One server: the state of Figure 2, and its disk, clock and process.
 *
 * `quorums` has one group, or the old and then the new voters during joint consensus. A leader counts its own log up
 * to `own_match_index`. No number of copies commits its next `blocked_entries` uncommitted entries (5.4.2).
 *
 * `survives` and `snapshot_kv`, the first few pairs of its snapshot, are only in frames.
 *
 * `unknown` lists what an imported log does not show. The corresponding fields then hold placeholders.
 * @typedef {object} Server
 * @property {boolean} up
 * @property {boolean} paused
 * @property {boolean} wiped
 * @property {"follower"|"pre_candidate"|"candidate"|"leader"} role
 * @property {number} term
 * @property {string|null} voted_for
 * @property {string|null} leader_id
 * @property {Log} log
 * @property {number} durable_index
 * @property {number} durable_term
 * @property {string|null} durable_voted_for
 * @property {Survives|null} [survives]
 * @property {{[key: string]: string}} [snapshot_kv]
 * @property {number} commit_index
 * @property {number} last_applied
 * @property {Configuration} configuration
 * @property {Quorum[]} quorums
 * @property {number} own_match_index
 * @property {number} blocked_entries
 * @property {{[key: string]: string}} kv
 * @property {{[key: string]: Progress}} progress
 * @property {Votes} votes
 * @property {Timer|null} timer
 * @property {number} clock_rate_percent
 * @property {"works"|"hangs"|"full"} [disk]
 * @property {[number, number]|null} fsync_us
 * @property {[number, number]} [election_timeout_us]
 * @property {DiskWrite[]} writes
 * @property {WaitingReply[]} waiting
 * @property {Receiving|null} receiving
 * @property {number|null} leader_heard_at_us
 * @property {number|null} lease_until_us
 * @property {Transfer|null} transfer
 * @property {WaitingRead[]} reads
 * @property {("term"|"role"|"vote"|"log"|"commit"|"quorum"|"members")[]} [unknown]
 */

/**
 * One direction between two servers. Null means the cluster's setting.
 * @typedef {object} Link
 * @property {string} from
 * @property {string} to
 * @property {boolean} up
 * @property {[number, number]|null} latency
 * @property {number|null} loss
 * @property {number|null} duplicate
 */

/**
 * The identity of a message.
 * @typedef {object} MessageRef
 * @property {number} id
 * @property {string} type
 * @property {string} from
 * @property {string} to
 * @property {number} term
 */

/**
 * A message in flight, with the fields of its type in the paper's names; `deliver_at_us` is null while held.
 *
 * `refusal` is the key of a short text in the welcome frame's `sentences`, which says why a reply refuses.
 * @typedef {object} Message
 * @property {number} id
 * @property {string} type
 * @property {string} from
 * @property {string} to
 * @property {number} term
 * @property {number} sent_at_us
 * @property {number|null} deliver_at_us
 * @property {number} sent_at_position
 * @property {number} [last_log_index]
 * @property {number} [last_log_term]
 * @property {boolean} [disrupts]
 * @property {boolean} [vote_granted]
 * @property {number} [prev_log_index]
 * @property {number} [prev_log_term]
 * @property {Entry[]} [entries]
 * @property {number} [leader_commit]
 * @property {number} [round]
 * @property {boolean} [success]
 * @property {number} [match_index]
 * @property {number} [conflict_term]
 * @property {number} [conflict_index]
 * @property {number} [last_included_index]
 * @property {number} [last_included_term]
 * @property {number} [offset]
 * @property {string[][]} [pairs]
 * @property {Configuration} [configuration]
 * @property {boolean} [done]
 * @property {number} [next_offset]
 * @property {boolean} [installed]
 * @property {string} [client_id]
 * @property {number} [serial_number]
 * @property {number} [read_index]
 * @property {string} [refusal]
 */

/**
 * One operation of a client, with its outcome if it has ended. A `stale` read returned a replaced value.
 *
 * `lost` is the part of the latest attempt that a partition has dropped.
 * @typedef {object} Operation
 * @property {number} serial
 * @property {"put"|"append"|"delete"|"cas"|"fence"|"get"} op
 * @property {string} key
 * @property {string|null} value
 * @property {string|null} expected
 * @property {"log"|"local"|"index"|"lease"|null} read
 * @property {string|null} to
 * @property {number} invoked_at_us
 * @property {number|null} completed_at_us
 * @property {"ok"|"refused"|"pending"|"timeout"} outcome
 * @property {string|boolean|null} result
 * @property {number|null} index
 * @property {string|null} server
 * @property {number} redirects
 * @property {number} retries
 * @property {boolean} stale
 * @property {"request"|"reply"} [lost]
 */

/**
 * A client and its last operations, newest first. A partition separates it from the `unreached` servers.
 * @typedef {object} Client
 * @property {"ok"|"refused"|"pending"|"timeout"|"none"} last
 * @property {string|boolean|null} value
 * @property {Operation|null} operation
 * @property {string|null} leader
 * @property {Operation[]} recent
 * @property {string[]} [unreached]
 */

/**
 * A violated property of Raft. `said` has the key of the text in `says`, and its values.
 * @typedef {object} Violation
 * @property {string} property
 * @property {number} position
 * @property {number} time_us
 * @property {string[]} servers
 * @property {string} says
 * @property {Said|null} [said]
 */

/**
 * The whole cluster at one position.
 * @typedef {object} State
 * @property {"orbital-raft-state"} format
 * @property {1} version
 * @property {number} position
 * @property {number} time_us
 * @property {Settings} settings
 * @property {{[key: string]: Server}} servers
 * @property {Link[]} links
 * @property {Message[]} messages
 * @property {{[key: string]: Client}} clients
 * @property {Violation[]} violations
 * @property {"yes"|"no"|"unknown"} linearizable
 * @property {Status} [status] the engine's verdicts, which frames carry beside the state
 */

/**
 * The metrics of the whole cluster. A latency is null if nothing was committed.
 * @typedef {object} ClusterMetrics
 * @property {number} led_percent
 * @property {number} new_leaders
 * @property {number} elections
 * @property {number} commits
 * @property {number|null} commit_p50_ms
 * @property {number|null} commit_p99_ms
 * @property {number} snapshots
 */

/**
 * The metrics of one server. A value is null if there was nothing to measure.
 * @typedef {object} ServerMetrics
 * @property {"follower"|"pre_candidate"|"candidate"|"leader"|"down"} role
 * @property {number} term
 * @property {number} elections
 * @property {number} lag
 * @property {number|null} fsync_ms
 * @property {number|null} round_trip_ms
 * @property {number|null} lost_in_percent
 * @property {number|null} lost_out_percent
 * @property {number} snapshots
 * @property {number} snapshots_installed
 */

/**
 * The metrics of a healthy cluster under the same load, and of one of its followers.
 * @typedef {object} Baseline
 * @property {ClusterMetrics} cluster
 * @property {ServerMetrics} server
 */

/**
 * The metrics for the `window_us` before `time_us`. An imported log has no baseline.
 * @typedef {object} Reading
 * @property {number} time_us
 * @property {number} window_us
 * @property {ClusterMetrics} cluster
 * @property {{[key: string]: ServerMetrics}} servers
 * @property {Baseline|null} healthy
 */

/**
 * A server's state and metrics. `values` are by chart, in thousandths of its unit.
 * @typedef {object} Report
 * @property {"leader"|"follower"|"leaderless"|"silent"} state
 * @property {{[key: string]: number}} values
 */

/**
 * The dashboard's data for one time. A silent server does not answer.
 * @typedef {object} Sample
 * @property {number} time_us
 * @property {{[key: string]: Report}} servers
 */

/**
 * The cause of a step. `position` is the step that sent the message, armed the timer or issued the write.
 * @typedef {object} Cause
 * @property {"message"|"timer"|"write"|"client"|"intervention"|"start"} kind
 * @property {string|null} server
 * @property {number|null} position
 * @property {string} says
 * @property {MessageRef|null} message
 * @property {string|null} directive
 * @property {string|null} who
 */

/**
 * The action to which a step belongs. One with several lines began at `first`, and replaces their actions.
 *
 * `sentence` has a key of the welcome frame's `sentences`.
 * @typedef {object} StepAction
 * @property {number} first
 * @property {"crash"|"restart"|"pause"|"cut"|"repair"|"change"|"timeout"|"heartbeat"|"request"|"delivery"|"setting"|"rule"|"other"} kind
 * @property {Said} sentence
 */

/**
 * An event, named in the past tense. Its other fields depend on the kind.
 *
 * `sentence` describes it, with a key of the welcome frame's `sentences`. The values that it omits are fields of the
 * event, or its range of `indices`. `detail` can follow the sentence, and gives the reason for a refusal if known.
 * @typedef {{sentence?: Said, detail?: Said} & (
 *   {kind: "ElectionStarted", server: string, term: number} |
 *   {kind: "TermChanged", server: string, old: number, new: number} |
 *   {kind: "RoleChanged", server: string, old: "follower"|"pre_candidate"|"candidate"|"leader", new: "follower"|"pre_candidate"|"candidate"|"leader", term: number} |
 *   {kind: "BecameLeader", server: string, term: number, votes: string[]} |
 *   {kind: "SteppedDown", server: string, term: number, reason: string, said?: Said} |
 *   {kind: "VoteGranted", server: string, candidate: string, term: number} |
 *   {kind: "VoteRefused", server: string, candidate: string, term: number} |
 *   {kind: "VoteCounted", server: string, voter: string, term: number, granted: boolean, votes: number, needed: number} |
 *   {kind: "EntriesAppended", server: string, first_index: number, last_index: number, term: number} |
 *   {kind: "EntriesRejected", server: string, leader: string, prev_log_index: number, prev_log_term: number} |
 *   {kind: "EntriesTruncated", server: string, first_index: number, last_index: number} |
 *   {kind: "MatchAdvanced", server: string, follower: string, match_index: number} |
 *   {kind: "CommitAdvanced", server: string, old: number, new: number} |
 *   {kind: "EntriesApplied", server: string, first_index: number, last_index: number, repeated?: number[]} |
 *   {kind: "PreVoteStarted", server: string, term: number} |
 *   {kind: "PreVoteAnswered", server: string, candidate: string, term: number, granted: boolean} |
 *   {kind: "CandidateIgnored", server: string, candidate: string, term: number} |
 *   {kind: "ConfigurationAppended", server: string, index: number, voters: string[], outgoing_voters: string[], learners: string[]} |
 *   {kind: "ConfigurationRestored", server: string, index: number, voters: string[], outgoing_voters: string[], learners: string[]} |
 *   {kind: "SnapshotTaken", server: string, index: number, term: number} |
 *   {kind: "SnapshotStarted", server: string, follower: string, index: number} |
 *   {kind: "SnapshotChunkStored", server: string, leader: string, index: number, offset: number} |
 *   {kind: "SnapshotInstalled", server: string, leader: string, index: number, term: number, kept: boolean} |
 *   {kind: "TransferStarted", server: string, target: string} |
 *   {kind: "TransferEnded", server: string, target: string, reason: string, said?: Said} |
 *   {kind: "ReadRegistered", server: string, client: string, serial: number, index: number, round: number} |
 *   {kind: "ReadServed", server: string, client: string, serial: number, index: number, how: "index"|"lease"|"follower"|"local"} |
 *   {kind: "ServerAdded", server: string} |
 *   {kind: "WriteStarted", server: string, write: number} |
 *   {kind: "WriteCompleted", server: string, write: number, durable_index: number} |
 *   {kind: "MessageSent", message: MessageRef} |
 *   {kind: "MessageDelivered", message: MessageRef} |
 *   {kind: "MessageWaiting", message: MessageRef} |
 *   {kind: "MessageDropped", message: MessageRef, reason: "loss"|"cut"|"down"|"dropped"} |
 *   {kind: "MessageDuplicated", message: MessageRef, copy: number} |
 *   {kind: "MessageDelayed", message: MessageRef, by_us: number} |
 *   {kind: "ClientInvoked", client: string, serial: number, words: string} |
 *   {kind: "ClientRedirected", client: string, server: string, leader: string|null} |
 *   {kind: "ClientRetried", client: string, server: string|null} |
 *   {kind: "ClientMoved", client: string, reached: string[], unreached: string[]} |
 *   {kind: "ClientMessageLost", client: string, server: string, what: "request"|"reply"} |
 *   {kind: "ClientCompleted", client: string, outcome: "ok"|"refused"|"timeout", result: string|boolean|null, server?: string|null} |
 *   {kind: "ServerCrashed", server: string, lost_entries: number} |
 *   {kind: "ServerRestarted", server: string} |
 *   {kind: "ServerPaused", server: string} |
 *   {kind: "ServerResumed", server: string} |
 *   {kind: "DiskWiped", server: string} |
 *   {kind: "LinkCut", from: string, to: string} |
 *   {kind: "LinkHealed", from: string, to: string} |
 *   {kind: "LinkChanged", from: string, to: string} |
 *   {kind: "DiskChanged", server: string} |
 *   {kind: "DiskStopped", server: string, how: "hang"|"full"} |
 *   {kind: "ClockChanged", server: string, percent: number} |
 *   {kind: "SettingChanged", key: string, value: string}
 * )} Event
 */

/**
 * A change to a log: keep the entries after index `base` and before index `from`, then append these.
 * @typedef {object} LogChange
 * @property {Snapshot} snapshot
 * @property {number} base
 * @property {number} from
 * @property {Entry[]} entries
 */

/**
 * The changed fields of a server. A new server comes with all fields.
 * @typedef {object} ServerChange
 * @property {boolean} [up]
 * @property {boolean} [paused]
 * @property {boolean} [wiped]
 * @property {("term"|"role"|"vote"|"log"|"commit"|"quorum"|"members")[]} [unknown]
 * @property {"follower"|"pre_candidate"|"candidate"|"leader"} [role]
 * @property {number} [term]
 * @property {string|null} [voted_for]
 * @property {string|null} [leader_id]
 * @property {Log|LogChange} [log]
 * @property {number} [durable_index]
 * @property {number} [durable_term]
 * @property {string|null} [durable_voted_for]
 * @property {Survives|null} [survives]
 * @property {{[key: string]: string}} [snapshot_kv]
 * @property {number} [commit_index]
 * @property {number} [last_applied]
 * @property {Configuration} [configuration]
 * @property {Quorum[]} [quorums]
 * @property {number} [own_match_index]
 * @property {number} [blocked_entries]
 * @property {{[key: string]: string}} [kv]
 * @property {{[key: string]: Progress}} [progress]
 * @property {Votes} [votes]
 * @property {Timer|null} [timer]
 * @property {number} [clock_rate_percent]
 * @property {"works"|"hangs"|"full"} [disk]
 * @property {[number, number]|null} [fsync_us]
 * @property {[number, number]} [election_timeout_us]
 * @property {DiskWrite[]} [writes]
 * @property {WaitingReply[]} [waiting]
 * @property {Receiving|null} [receiving]
 * @property {number|null} [leader_heard_at_us]
 * @property {number|null} [lease_until_us]
 * @property {Transfer|null} [transfer]
 * @property {WaitingRead[]} [reads]
 */

/**
 * The messages that are new or rescheduled, and the IDs of those no longer in flight.
 * @typedef {object} MessageChange
 * @property {Message[]} [add]
 * @property {number[]} [remove]
 */

/**
 * The changes since the previous position. Unchanged keys are omitted.
 * @typedef {object} Delta
 * @property {number} [time_us]
 * @property {{[key: string]: number|boolean|string|number[]|string[]|null}} [settings]
 * @property {{[key: string]: ServerChange}} [servers]
 * @property {Link[]} [links]
 * @property {MessageChange} [messages]
 * @property {{[key: string]: Client}} [clients]
 * @property {Violation[]} [violations]
 * @property {"yes"|"no"|"unknown"} [linearizable]
 */

/**
 * Newly committed entries, up to `index`. A server's crash does not take them back.
 *
 * `repeats` has the indices of the entries that repeat a request and were not applied again. Each maps to the index
 * at which the request took effect, or to 0 if there is none.
 * @typedef {object} CommitChange
 * @property {number} index
 * @property {Entry[]} entries
 * @property {{[key: string]: number}} repeats
 */

/**
 * The committed entries, without those that every server has compacted, and the configuration before them.
 * @typedef {object} Committed
 * @property {number} index
 * @property {Entry[]} entries
 * @property {{[key: string]: number}} repeats
 * @property {Configuration} configuration
 */

/**
 * The parts of the status that a step has changed. Each replaces the earlier one.
 * @typedef {object} StatusChange
 * @property {Availability|null} [availability]
 * @property {{[key: string]: Leadership}} [leaders]
 * @property {string[]} [removed]
 * @property {Trouble|null} [trouble]
 * @property {WrongAnswer[]} [wrong_answers]
 * @property {WrongAnswer[]} [doomed_writes]
 * @property {RunHarm[]} [harms]
 * @property {string[]} [working]
 * @property {Side[]} [sides]
 * @property {{[key: string]: string[]}} [unreached]
 * @property {{[key: string]: LostEntries}} [lost_entries]
 * @property {string[]} [cut_off_clients]
 */

/**
 * A rest in playback, as a short stretch of simulated time and the real time that it takes.
 * @typedef {object} Rest
 * @property {number} simulated_us
 * @property {number} real_us
 */

/**
 * The servers whose entry can still be committed first, in a cluster of three that is played by hand.
 *
 * `authors` has the leader of each term that the logs begin with. Delivering the oldest message would leave only
 * the entry of `settles`.
 * @typedef {object} Lamps
 * @property {string[]} lit
 * @property {{[key: string]: string|null}} authors
 * @property {string|null} settles
 */

/**
 * One step. The first step after each interval has a reading of the metrics, and a sample for the dashboard.
 *
 * At the speed Auto, playback takes a `rest` after the step, and then runs no faster than `max_speed` until the next.
 * A step that decides or changes something has `stop`, with the topics that it belongs to: "server:S2", "election:8"
 * or "request:c1:3".
 * @typedef {object} Step
 * @property {number} position
 * @property {number} time_us
 * @property {boolean} interesting
 * @property {Cause} cause
 * @property {Event[]} events
 * @property {Delta} delta
 * @property {StepAction} [action]
 * @property {string[]} [stop]
 * @property {Reading} [metrics]
 * @property {Sample} [sample]
 * @property {CommitChange} [committed]
 * @property {StatusChange} [status]
 * @property {Lamps} [lamps]
 * @property {number} [max_speed]
 * @property {Rest} [rest]
 */

/**
 * Whether a write commits now, after an election or never, if nobody intervenes.
 *
 * The verdict counts with the configuration of `informed`, which exchanges messages with `group`. `has_quorum` says
 * that it leads and that these are enough, and `rivals` could then depose it. A stuck cluster has an `obstacle`, and
 * `may_have_leader` if it has a leader or votes that could still elect one.
 * @typedef {object} Availability
 * @property {"commits"|"elects"|"stuck"|"unknown"} verdict
 * @property {string} informed
 * @property {string[]} group
 * @property {boolean} has_quorum
 * @property {string[]} rivals
 * @property {"down"|"disks"|"links"|"logs"|null} obstacle
 * @property {boolean} may_have_leader
 */

/**
 * The votes that a leader needed from each set of voters, and what keeps it from a quorum now.
 *
 * It `lacks` listeners if its messages reach too few servers, and replies if too few can answer. `reached` has those.
 * @typedef {object} Leadership
 * @property {number[]} votes_needed
 * @property {"listeners"|"replies"|null} lacks
 * @property {string[]} reached
 */

/**
 * The number of a side's working servers among one set of voters.
 * @typedef {object} SideCount
 * @property {number} present
 * @property {number} voters
 */

/**
 * A side of a partition, with a count for each set of voters: the old and the new during joint consensus.
 *
 * Under a changed rule, a side can have "enough" without a majority, or "not_enough" with one. The `verdict` is None
 * if one count would mislead. While the servers disagree about the membership, `informed` says whose voters count.
 * @typedef {object} Side
 * @property {string[]} servers
 * @property {"majority"|"enough"|"not_enough"|"minority"|null} verdict
 * @property {SideCount[]} counts
 * @property {string} informed
 */

/**
 * The committed entries of one log that go missing, each as the first and the last index of a range.
 *
 * The latest leader lacks the `doomed` ones, and will replace them. The `overwritten` ones have been removed.
 * For that leader itself, `lacking` is the index of the first committed command that it doesn't have.
 * @typedef {object} LostEntries
 * @property {[number, number][]} doomed
 * @property {[number, number][]} overwritten
 * @property {number} lacking
 */

/**
 * The cause of elections or refusals that repeat, with the `servers` that it concerns.
 *
 * The first three kinds are about removed servers that do not know it. `reason` is a voter's objection, as a text's
 * key and values.
 * @typedef {object} Trouble
 * @property {"unaware"|"will_disrupt"|"disrupts"|"no_majority"|"cannot_hear"|"late_heartbeats"|"split_vote"|"refused"|"late_votes"|"log_repair"} kind
 * @property {string[]} servers
 * @property {string} leader
 * @property {number} term
 * @property {{[key: string]: unknown}|null} reason
 */

/**
 * The last write that was confirmed before a stale read began.
 * @typedef {object} MissedWrite
 * @property {string} client
 * @property {number} serial
 * @property {string} op
 * @property {string} key
 * @property {string|null} value
 * @property {number} index
 */

/**
 * A request whose client was told something that is not true.
 *
 * A confirmed write is "gone", or only "disputed" while it is still committed on some servers and no newest leader
 * lacks it. `servers` have lost it, `holders` have it, and on `replaced_on` another entry has its index. It
 * `will_stay` if the newest leader has it. A write that ran "twice" did so on `servers`. A "denied" write was refused,
 * and yet took effect.
 *
 * A read is "stale" if no order of the writes explains it. It is "contradicted" if it is impossible only together
 * with other reads, whose `results` are in order.
 * @typedef {object} WrongAnswer
 * @property {string} client
 * @property {number} serial
 * @property {"gone"|"disputed"|"twice"|"denied"|"stale"|"contradicted"} kind
 * @property {number[]} indices
 * @property {string[]} servers
 * @property {string[]} holders
 * @property {string[]} replaced_on
 * @property {MissedWrite|null} missed
 * @property {(string|boolean|null)[]} results
 * @property {boolean} will_stay
 */

/**
 * A harm that was first seen at a position: to a client's request or, if it is "unsafe", to a `property`.
 * @typedef {object} RunHarm
 * @property {"lost_write"|"stale_read"|"ran_twice"|"false_failure"|"unsafe"} kind
 * @property {number} position
 * @property {number} time_us
 * @property {string} client
 * @property {number} serial
 * @property {string} property
 */

/**
 * The verdicts on one position. `wrong_answers` covers the clients' recent requests.
 *
 * `doomed_writes` were confirmed, and are missing on the latest leader, which has not yet replaced them. `harms` has
 * all that has gone wrong so far, the most important first.
 *
 * `working` are the servers that run and can store entries. `sides` is empty without a partition. `unreached` has the
 * voters to which a leader or candidate without a quorum has no link in both directions. `cut_off_clients` can't
 * reach the leader at which writes commit.
 *
 * An imported log has no `availability` or `trouble`, because it does not show which servers are down or cut off.
 * @typedef {object} Status
 * @property {Availability|null} availability
 * @property {{[key: string]: Leadership}} leaders
 * @property {string[]} removed
 * @property {Trouble|null} trouble
 * @property {WrongAnswer[]} wrong_answers
 * @property {WrongAnswer[]} doomed_writes
 * @property {RunHarm[]} harms
 * @property {string[]} working
 * @property {Side[]} sides
 * @property {{[key: string]: string[]}} unreached
 * @property {{[key: string]: LostEntries}} lost_entries
 * @property {string[]} cut_off_clients
 */

export {};
