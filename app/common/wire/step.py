"""Models of one step: its cause, its events and its changes to the state."""

from __future__ import annotations

from typing import Literal, get_args

from pydantic import ConfigDict, Field

from app.common.wire.fields import OPTIONAL
from app.common.wire.metrics import Reading, Sample
from app.common.wire.state import (
    Client,
    Configuration,
    DiskWrite,
    Document,
    Entry,
    Linearizable,
    Link,
    Log,
    Message,
    MessageRef,
    Progress,
    Quorum,
    Range,
    Read,
    Receiving,
    Role,
    Said,
    ServerName,
    Snapshot,
    Survives,
    Timer,
    TimeUs,
    Transfer,
    Unknown,
    Violation,
    Votes,
    WaitingReply,
)
from raft_core.analysis.facts.actions import ActionKind
from raft_core.analysis.status.model import Availability, Leadership, LostEntries, RunHarm, Side, Trouble, WrongAnswer
from raft_core.event import Event as EngineEvent


class Cause(Document):
    """The cause of a step. `position` is the step that sent the message, armed the timer or issued the write."""

    kind: Literal["message", "timer", "write", "client", "intervention", "start"]
    server: ServerName | None
    position: int | None
    says: str
    message: MessageRef | None
    directive: str | None
    who: str | None


class StepAction(Document):
    """The action to which a step belongs. One with several lines began at `first`, and replaces their actions.

    `sentence` has a key of the welcome frame's `sentences`.
    """

    first: int
    kind: ActionKind
    sentence: Said


class Event(Document):
    """An event, named in the past tense. Its other fields depend on the kind.

    `sentence` describes it, with a key of the welcome frame's `sentences`. The values that it omits are fields of the
    event, or its range of `indices`. `detail` can follow the sentence, and gives the reason for a refusal if known.
    """

    model_config = ConfigDict(extra="allow")

    kind: str = Field(json_schema_extra={"enum": [kind.__name__ for kind in get_args(EngineEvent)]})
    sentence: Said = OPTIONAL
    detail: Said = OPTIONAL


class LogChange(Document):
    """A change to a log: keep the entries after index `base` and before index `from`, then append these."""

    snapshot: Snapshot
    base: int
    first: int = Field(alias="from")
    entries: list[Entry]


class ServerChange(Document):
    """The changed fields of a server. A new server comes with all fields."""

    up: bool = OPTIONAL
    paused: bool = OPTIONAL
    wiped: bool = OPTIONAL
    unknown: list[Unknown] = OPTIONAL
    role: Role = OPTIONAL
    term: int = OPTIONAL
    voted_for: ServerName | None = OPTIONAL
    leader_id: ServerName | None = OPTIONAL
    log: Log | LogChange = OPTIONAL
    durable_index: int = OPTIONAL
    durable_term: int = OPTIONAL
    durable_voted_for: ServerName | None = OPTIONAL
    survives: Survives | None = OPTIONAL
    snapshot_kv: dict[str, str] = OPTIONAL
    commit_index: int = OPTIONAL
    last_applied: int = OPTIONAL
    configuration: Configuration = OPTIONAL
    quorums: list[Quorum] = OPTIONAL
    own_match_index: int = OPTIONAL
    blocked_entries: int = OPTIONAL
    kv: dict[str, str] = OPTIONAL
    progress: dict[ServerName, Progress] = OPTIONAL
    votes: Votes = OPTIONAL
    timer: Timer | None = OPTIONAL
    clock_rate_percent: int = OPTIONAL
    disk: Literal["works", "hangs", "full"] = OPTIONAL
    fsync_us: Range | None = OPTIONAL
    election_timeout_us: Range = OPTIONAL
    writes: list[DiskWrite] = OPTIONAL
    waiting: list[WaitingReply] = OPTIONAL
    receiving: Receiving | None = OPTIONAL
    leader_heard_at_us: int | None = OPTIONAL
    lease_until_us: int | None = OPTIONAL
    transfer: Transfer | None = OPTIONAL
    reads: list[Read] = OPTIONAL


class MessageChange(Document):
    """The messages that are new or rescheduled, and the IDs of those no longer in flight."""

    add: list[Message] = OPTIONAL
    remove: list[int] = OPTIONAL


class Delta(Document):
    """The changes since the previous position. Unchanged keys are omitted."""

    time_us: TimeUs
    settings: dict[str, int | float | bool | str | list[int] | list[str] | None] = OPTIONAL
    servers: dict[ServerName, ServerChange] = OPTIONAL
    links: list[Link] = OPTIONAL
    messages: MessageChange = OPTIONAL
    clients: dict[str, Client] = OPTIONAL
    violations: list[Violation] = OPTIONAL
    linearizable: Linearizable = OPTIONAL


class CommitChange(Document):
    """Newly committed entries, up to `index`. A server's crash does not take them back.

    `repeats` has the indices of the entries that repeat a request and were not applied again. Each maps to the index
    at which the request took effect, or to 0 if there is none.
    """

    index: int
    entries: list[Entry]
    repeats: dict[str, int]


class Committed(CommitChange):
    """The committed entries, without those that every server has compacted, and the configuration before them."""

    configuration: Configuration


class StatusChange(Document):
    """The parts of the status that a step has changed. Each replaces the earlier one."""

    availability: Availability | None = OPTIONAL
    leaders: dict[ServerName, Leadership] = OPTIONAL
    removed: list[ServerName] = OPTIONAL
    trouble: Trouble | None = OPTIONAL
    wrong_answers: list[WrongAnswer] = OPTIONAL
    doomed_writes: list[WrongAnswer] = OPTIONAL
    harms: list[RunHarm] = OPTIONAL
    working: list[ServerName] = OPTIONAL
    sides: list[Side] = OPTIONAL
    unreached: dict[ServerName, list[ServerName]] = OPTIONAL
    lost_entries: dict[ServerName, LostEntries] = OPTIONAL
    cut_off_clients: list[str] = OPTIONAL


class Rest(Document):
    """A rest in playback, as a short stretch of simulated time and the real time that it takes."""

    simulated_us: int
    real_us: int


class Lamps(Document):
    """The servers whose entry can still be committed first, in a cluster of three that is played by hand.

    `authors` has the leader of each term that the logs begin with. Delivering the oldest message would leave only
    the entry of `settles`.
    """

    lit: list[ServerName]
    authors: dict[str, ServerName | None]
    settles: ServerName | None


class Step(Document):
    """One step. The first step after each interval has a reading of the metrics, and a sample for the dashboard.

    At the speed Auto, playback takes a `rest` after the step, and then runs no faster than `max_speed` until the next.
    A step that decides or changes something has `stop`, with the topics that it belongs to: "server:S2", "election:8"
    or "request:c1:3".
    """

    position: int
    time_us: TimeUs
    interesting: bool
    cause: Cause
    events: list[Event]
    delta: Delta
    action: StepAction = OPTIONAL
    stop: list[str] = OPTIONAL
    metrics: Reading = OPTIONAL
    sample: Sample = OPTIONAL
    committed: CommitChange = OPTIONAL
    status: StatusChange = OPTIONAL
    lamps: Lamps = OPTIONAL
    max_speed: float = OPTIONAL
    rest: Rest = OPTIONAL
