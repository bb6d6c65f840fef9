"""The events that a simulation step emits, as plain data named in the past tense.

`interesting` marks the event types that stepping stops at, and that folding and narration show.

Read `protocol` first: it has the events of Figure 2. `environment` has messages, clients and faults, and `extensions`
the rest.
"""

from typing import TypeAlias

from raft_core.event.environment import (
    ClientCompleted,
    ClientInvoked,
    ClientMessageLost,
    ClientMoved,
    ClientRedirected,
    ClientRetried,
    ClockChanged,
    DiskChanged,
    DiskStopped,
    DiskWiped,
    LinkChanged,
    LinkCut,
    LinkHealed,
    MessageDelayed,
    MessageDelivered,
    MessageDropped,
    MessageDuplicated,
    MessageSent,
    MessageWaiting,
    ServerCrashed,
    ServerPaused,
    ServerRestarted,
    ServerResumed,
    SettingChanged,
)
from raft_core.event.extensions import (
    CandidateIgnored,
    ConfigurationAppended,
    ConfigurationRestored,
    PreVoteAnswered,
    PreVoteStarted,
    ReadRegistered,
    ReadServed,
    ServerAdded,
    SnapshotChunkStored,
    SnapshotInstalled,
    SnapshotStarted,
    SnapshotTaken,
    TransferEnded,
    TransferStarted,
)
from raft_core.event.protocol import (
    BecameLeader,
    CommitAdvanced,
    ElectionStarted,
    EntriesAppended,
    EntriesApplied,
    EntriesRejected,
    EntriesTruncated,
    MatchAdvanced,
    RoleChanged,
    SteppedDown,
    TermChanged,
    VoteCounted,
    VoteGranted,
    VoteRefused,
    WriteCompleted,
    WriteStarted,
)

__all__ = [
    "BecameLeader",
    "CandidateIgnored",
    "ClientCompleted",
    "ClientInvoked",
    "ClientMessageLost",
    "ClientMoved",
    "ClientRedirected",
    "ClientRetried",
    "ClockChanged",
    "CommitAdvanced",
    "ConfigurationAppended",
    "ConfigurationRestored",
    "DiskChanged",
    "DiskStopped",
    "DiskWiped",
    "ElectionStarted",
    "EntriesAppended",
    "EntriesApplied",
    "EntriesRejected",
    "EntriesTruncated",
    "Event",
    "LinkChanged",
    "LinkCut",
    "LinkHealed",
    "MatchAdvanced",
    "MessageDelayed",
    "MessageDelivered",
    "MessageDropped",
    "MessageDuplicated",
    "MessageSent",
    "MessageWaiting",
    "PreVoteAnswered",
    "PreVoteStarted",
    "ReadRegistered",
    "ReadServed",
    "RoleChanged",
    "ServerAdded",
    "ServerCrashed",
    "ServerPaused",
    "ServerRestarted",
    "ServerResumed",
    "SettingChanged",
    "SnapshotChunkStored",
    "SnapshotInstalled",
    "SnapshotStarted",
    "SnapshotTaken",
    "SteppedDown",
    "TermChanged",
    "TransferEnded",
    "TransferStarted",
    "VoteCounted",
    "VoteGranted",
    "VoteRefused",
    "WriteCompleted",
    "WriteStarted",
]

Event: TypeAlias = (
    ElectionStarted
    | TermChanged
    | RoleChanged
    | BecameLeader
    | SteppedDown
    | VoteGranted
    | VoteRefused
    | VoteCounted
    | EntriesAppended
    | EntriesRejected
    | EntriesTruncated
    | MatchAdvanced
    | CommitAdvanced
    | EntriesApplied
    | PreVoteStarted
    | PreVoteAnswered
    | CandidateIgnored
    | ConfigurationAppended
    | ConfigurationRestored
    | SnapshotTaken
    | SnapshotStarted
    | SnapshotChunkStored
    | SnapshotInstalled
    | TransferStarted
    | TransferEnded
    | ReadRegistered
    | ReadServed
    | ServerAdded
    | WriteStarted
    | WriteCompleted
    | MessageSent
    | MessageDelivered
    | MessageWaiting
    | MessageDropped
    | MessageDuplicated
    | MessageDelayed
    | ClientInvoked
    | ClientRedirected
    | ClientRetried
    | ClientMoved
    | ClientMessageLost
    | ClientCompleted
    | ServerCrashed
    | ServerRestarted
    | ServerPaused
    | ServerResumed
    | DiskWiped
    | LinkCut
    | LinkHealed
    | LinkChanged
    | DiskChanged
    | DiskStopped
    | ClockChanged
    | SettingChanged
)
