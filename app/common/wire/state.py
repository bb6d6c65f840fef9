"""Models of the cluster's state, for the published schema and the browser's types.

The server never instantiates them: it encodes the dictionaries from `raft_core.trace`. Tests check that both agree.
"""

from __future__ import annotations

from typing import Annotated, Any, Final, Literal

from pydantic import BaseModel, ConfigDict, Field, create_model

from app.common.wire.fields import OPTIONAL, Shape
from raft_core.settings import LIMITS, SETTINGS, Setting

ServerName = Annotated[str, Field(pattern=r"^S[1-9]$")]
TimeUs = Annotated[int, Field(ge=0, description="simulated microseconds")]
Range = Annotated[
    list[int],
    Field(min_length=2, max_length=2, description="lowest and highest, in microseconds"),
    Shape(tuple[int, int]),
]
Percent = Annotated[float, Field(ge=0, le=100)]
Role = Literal["follower", "pre_candidate", "candidate", "leader"]
Unknown = Literal["term", "role", "vote", "log", "commit", "quorum", "members"]


class Document(BaseModel):
    """A part of a frame. Unknown fields are rejected, so that tests notice a field that the model lacks."""

    model_config = ConfigDict(extra="forbid")


class Said(Document):
    """The key of a text and the values of its fields, from which a client can translate it."""

    key: str
    values: dict[str, str | int | float | Spoken]


class Spoken(Document):
    """A text in English, with its translatable form."""

    says: str
    said: Said | None = OPTIONAL


_SETTING_TYPES: Final[dict[str, object]] = {
    "range": Range,
    "percent": float,
    "names": list[str],
    "on|off": bool,
    **dict.fromkeys(("duration", *LIMITS), int),
}
_REQUIRED_SETTINGS: Final = {
    *("seed", "timing", "election_timeout", "heartbeat", "latency", "loss", "duplicate", "fsync", "noop"),
    *("max_append_entries", "max_inflight", "network", "timers", "variant"),
}
"""The keys that the published schema requires. More would make the documents of earlier releases invalid."""


def _setting_field(key: str, setting: Setting) -> Any:  # noqa: ANN401 - as `create_model` takes it
    kind = _SETTING_TYPES.get(setting.kind) or Literal[tuple(setting.kind.split("|"))]
    return kind, ... if key in _REQUIRED_SETTINGS else OPTIONAL


_SettingFields: Any = create_model(
    "Settings", __base__=Document, **{key: _setting_field(key, setting) for key, setting in SETTINGS.items()}
)


class Settings(_SettingFields):
    """The cluster's settings. Times are in microseconds, and probabilities in percent."""


class Command(Document):
    """A client's operation in a log entry. In an imported log, `text` is the original and `op` may be `other`."""

    op: Literal["put", "append", "delete", "cas", "fence", "get"]
    key: str
    value: str | None = OPTIONAL
    expected: str | None = OPTIONAL
    text: str = OPTIONAL
    client: str = OPTIONAL
    serial: int = OPTIONAL


class Configuration(Document):
    """The voters, the voters of the old configuration during joint consensus, and the learners."""

    voters: list[ServerName]
    outgoing_voters: list[ServerName]
    learners: list[ServerName]


class Quorum(Document):
    """A group of servers, and how many of them must agree under the rules of this run."""

    voters: list[ServerName]
    needed: int


class Entry(Document):
    """One log entry. Among the committed entries, a compare-and-set that changed nothing has `failed`."""

    index: int
    term: int
    kind: Literal["command", "noop", "configuration"]
    data: Command | Configuration | None
    failed: bool = OPTIONAL


class Snapshot(Document):
    """The last index and term in a snapshot; 0 and 0 without one."""

    index: int
    term: int


class Log(Document):
    """The entries after the snapshot."""

    snapshot: Snapshot
    entries: list[Entry]


class Timer(Document):
    """A running timer. `fires_at_us` is null if timers only fire by hand."""

    kind: Literal["election", "heartbeat"]
    armed_at_us: int
    fires_at_us: int | None


class DiskWrite(Document):
    """A write that is not durable yet."""

    id: int
    started_at_us: TimeUs
    done_at_us: TimeUs | None
    term: int
    voted_for: ServerName | None
    last_index: int


class Progress(Document):
    """A leader's record of one follower (Figure 2: nextIndex, matchIndex)."""

    next_index: int
    match_index: int
    mode: Literal["probe", "replicate", "snapshot"]
    heard_at_us: int | None
    inflight: int
    snapshot: SnapshotTransfer | None


class SnapshotTransfer(Document):
    """A snapshot that is being sent to a follower. `offset` is the number of pairs sent before the current chunk."""

    index: int
    offset: int
    total: int


class Receiving(Document):
    """A snapshot that is arriving in chunks: its sender, its index and term, and the pairs received so far."""

    model_config = ConfigDict(extra="forbid", populate_by_name=True)

    source: ServerName = Field(alias="from")
    index: int
    term: int
    offset: int


class Transfer(Document):
    """A leadership transfer in progress. `ordered`: TimeoutNow was sent."""

    target: ServerName
    deadline_us: int | None
    ordered: bool


class Read(Document):
    """A read that is waiting for its index, for a round of heartbeats, or for a follower to apply that index.

    At a leader, `confirmed_by` has the servers that count for the read so far, including the leader.
    """

    client: str
    index: int | None
    round: int | None
    follower: ServerName | None
    confirmed_by: list[ServerName] = OPTIONAL


class Votes(Document):
    """The votes that a candidate counted, or those that elected a leader."""

    granted: list[ServerName]
    refused: list[ServerName]


class WaitingReply(Document):
    """A message that waits until a write is durable. `accepted` is the result of a reply, and null for a request."""

    type: str
    to: ServerName
    term: int
    write: int
    accepted: bool | None


class Survives(Document):
    """The state that survives a crash, under a variant that does not keep all that the server has written."""

    term: int
    voted_for: ServerName | None
    last_index: int


class Server(Document):
    """One server: the state of Figure 2, and its disk, clock and process.

    `quorums` has one group, or the old and then the new voters during joint consensus. A leader counts its own log up
    to `own_match_index`. No number of copies commits its next `blocked_entries` uncommitted entries (5.4.2).

    `survives` and `snapshot_kv`, the first few pairs of its snapshot, are only in frames.

    `unknown` lists what an imported log does not show. The corresponding fields then hold placeholders.
    """

    up: bool
    paused: bool
    wiped: bool
    role: Role
    term: int
    voted_for: ServerName | None
    leader_id: ServerName | None
    log: Log
    durable_index: int
    durable_term: int
    durable_voted_for: ServerName | None
    survives: Survives | None = OPTIONAL
    snapshot_kv: dict[str, str] = OPTIONAL
    commit_index: int
    last_applied: int
    configuration: Configuration
    quorums: list[Quorum]
    own_match_index: int
    blocked_entries: int
    kv: dict[str, str]
    progress: dict[ServerName, Progress]
    votes: Votes
    timer: Timer | None
    clock_rate_percent: int
    disk: Literal["works", "hangs", "full"]
    fsync_us: Range | None
    election_timeout_us: Range = OPTIONAL
    writes: list[DiskWrite]
    waiting: list[WaitingReply]
    receiving: Receiving | None
    leader_heard_at_us: int | None
    lease_until_us: int | None
    transfer: Transfer | None
    reads: list[Read]
    unknown: list[Unknown] = OPTIONAL


class Link(Document):
    """One direction between two servers. Null means the cluster's setting."""

    model_config = ConfigDict(extra="forbid", populate_by_name=True)

    source: ServerName = Field(alias="from")
    target: ServerName = Field(alias="to")
    up: bool
    latency: Range | None
    loss: Percent | None
    duplicate: Percent | None


class MessageRef(Document):
    """The identity of a message."""

    id: int
    type: str
    source: ServerName = Field(alias="from")
    target: ServerName = Field(alias="to")
    term: int


class Message(MessageRef):
    """A message in flight, with the fields of its type in the paper's names; `deliver_at_us` is null while held.

    `refusal` is the key of a short text in the welcome frame's `sentences`, which says why a reply refuses.
    """

    model_config = ConfigDict(extra="allow")

    sent_at_us: TimeUs
    deliver_at_us: int | None
    sent_at_position: int
    last_log_index: int = OPTIONAL
    last_log_term: int = OPTIONAL
    disrupts: bool = OPTIONAL
    vote_granted: bool = OPTIONAL
    prev_log_index: int = OPTIONAL
    prev_log_term: int = OPTIONAL
    entries: list[Entry] = OPTIONAL
    leader_commit: int = OPTIONAL
    round: int = OPTIONAL
    success: bool = OPTIONAL
    match_index: int = OPTIONAL
    conflict_term: int = OPTIONAL
    conflict_index: int = OPTIONAL
    last_included_index: int = OPTIONAL
    last_included_term: int = OPTIONAL
    offset: int = OPTIONAL
    pairs: list[list[str]] = OPTIONAL
    configuration: Configuration = OPTIONAL
    done: bool = OPTIONAL
    next_offset: int = OPTIONAL
    installed: bool = OPTIONAL
    client_id: str = OPTIONAL
    serial_number: int = OPTIONAL
    read_index: int = OPTIONAL
    refusal: str = OPTIONAL


class Operation(Document):
    """One operation of a client, with its outcome if it has ended. A `stale` read returned a replaced value.

    `lost` is the part of the latest attempt that a partition has dropped.
    """

    serial: int
    op: Literal["put", "append", "delete", "cas", "fence", "get"]
    key: str
    value: str | None
    expected: str | None
    read: Literal["log", "local", "index", "lease"] | None
    to: ServerName | None
    invoked_at_us: TimeUs
    completed_at_us: TimeUs | None
    outcome: Literal["ok", "refused", "pending", "timeout"]
    result: str | bool | None
    index: int | None
    server: ServerName | None
    redirects: int
    retries: int
    stale: bool
    lost: Literal["request", "reply"] = OPTIONAL


class Client(Document):
    """A client and its last operations, newest first. A partition separates it from the `unreached` servers."""

    last: Literal["ok", "refused", "pending", "timeout", "none"]
    value: str | bool | None
    operation: Operation | None
    leader: ServerName | None
    recent: list[Operation]
    unreached: list[ServerName] = OPTIONAL


class Violation(Document):
    """A violated property of Raft. `said` has the key of the text in `says`, and its values."""

    property: str
    position: int
    time_us: TimeUs
    servers: list[ServerName]
    says: str
    said: Said | None = OPTIONAL


Linearizable = Literal["yes", "no", "unknown"]


class State(Document):
    """The whole cluster at one position."""

    format: Literal["orbital-raft-state"]
    version: Literal[1]
    position: int
    time_us: TimeUs
    settings: Settings
    servers: dict[ServerName, Server]
    links: list[Link]
    messages: list[Message]
    clients: dict[str, Client]
    violations: list[Violation]
    linearizable: Linearizable
