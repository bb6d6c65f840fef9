"""Events of the environment: messages, clients and faults."""

from dataclasses import dataclass
from typing import ClassVar

from raft_core.ids import ServerId
from raft_core.messages import Message


@dataclass(slots=True, eq=False)
class MessageSent:
    """A message was sent. `number` identifies it while it is in flight."""

    interesting: ClassVar[bool] = False
    number: int
    message: Message


@dataclass(slots=True, eq=False)
class MessageDelivered:
    """A message was delivered to its target."""

    interesting: ClassVar[bool] = False
    number: int
    message: Message


@dataclass(slots=True, eq=False)
class MessageWaiting:
    """A message arrived at a server that is paused or blocked by its disk, and reads it later."""

    interesting: ClassVar[bool] = False
    number: int
    message: Message


@dataclass(slots=True, eq=False)
class MessageDropped:
    """A message was lost. `reason` is "loss", "cut", "down" or "dropped" (by an intervention)."""

    interesting: ClassVar[bool] = False
    number: int
    message: Message
    reason: str


@dataclass(slots=True, eq=False)
class MessageDuplicated:
    """A message in flight was duplicated. `copy` is the number of the duplicate."""

    interesting: ClassVar[bool] = False
    number: int
    message: Message
    copy: int


@dataclass(slots=True, eq=False)
class MessageDelayed:
    """An intervention delayed a message in flight."""

    interesting: ClassVar[bool] = False
    number: int
    message: Message
    by_us: int


@dataclass(slots=True, eq=False)
class ClientInvoked:
    """A client issued an operation."""

    interesting: ClassVar[bool] = False
    client: str
    serial: int
    words: str


@dataclass(slots=True, eq=False)
class ClientRedirected:
    """A server that is not the leader redirected a client (section 8). `leader` is its hint, or 0."""

    interesting: ClassVar[bool] = False
    client: str
    server: ServerId
    leader: ServerId


@dataclass(slots=True, eq=False)
class ClientRetried:
    """A client resent its operation with the same serial number (section 8)."""

    interesting: ClassVar[bool] = False
    client: str
    server: ServerId


@dataclass(slots=True, eq=False)
class ClientMoved:
    """A client was put on one side of a partition. It is on none if no server is `unreached`."""

    interesting: ClassVar[bool] = True
    client: str
    reached: list[ServerId]
    unreached: list[ServerId]


@dataclass(slots=True, eq=False)
class ClientMessageLost:
    """A client's request or a server's reply could not cross a partition. `what` is "request" or "reply"."""

    interesting: ClassVar[bool] = True
    client: str
    server: ServerId
    what: str


@dataclass(slots=True, eq=False)
class ClientCompleted:
    """A client's operation ended. `outcome` is "ok", "refused" or "timeout" (result unknown)."""

    interesting: ClassVar[bool] = False
    client: str
    outcome: str
    result: str | bool | None
    server: ServerId


@dataclass(slots=True, eq=False)
class ServerCrashed:
    """A server crashed. `lost_entries` counts the log entries that were not yet durable."""

    interesting: ClassVar[bool] = True
    server: ServerId
    lost_entries: int


@dataclass(slots=True, eq=False)
class ServerRestarted:
    """A server restarted from its persistent state."""

    interesting: ClassVar[bool] = True
    server: ServerId


@dataclass(slots=True, eq=False)
class ServerPaused:
    """A server's process was paused."""

    interesting: ClassVar[bool] = True
    server: ServerId


@dataclass(slots=True, eq=False)
class ServerResumed:
    """A paused server resumed."""

    interesting: ClassVar[bool] = True
    server: ServerId


@dataclass(slots=True, eq=False)
class DiskWiped:
    """The disk of a stopped server was erased."""

    interesting: ClassVar[bool] = True
    server: ServerId


@dataclass(slots=True, eq=False)
class LinkCut:
    """The link from `source` to `target` was cut."""

    interesting: ClassVar[bool] = True
    source: ServerId
    target: ServerId


@dataclass(slots=True, eq=False)
class LinkHealed:
    """The link from `source` to `target` was restored."""

    interesting: ClassVar[bool] = True
    source: ServerId
    target: ServerId


@dataclass(slots=True, eq=False)
class LinkChanged:
    """The latency, loss rate or duplication rate of a link was overridden."""

    interesting: ClassVar[bool] = True
    source: ServerId
    target: ServerId


@dataclass(slots=True, eq=False)
class DiskChanged:
    """A server's fsync latency changed."""

    interesting: ClassVar[bool] = True
    server: ServerId


@dataclass(slots=True, eq=False)
class DiskStopped:
    """A server's disk hangs or is full, and no longer accepts writes. The process keeps running."""

    interesting: ClassVar[bool] = True
    server: ServerId
    how: str


@dataclass(slots=True, eq=False)
class ClockChanged:
    """A server's clock rate changed to `percent` of real time."""

    interesting: ClassVar[bool] = True
    server: ServerId
    percent: int


@dataclass(slots=True, eq=False)
class SettingChanged:
    """A setting of the cluster changed."""

    interesting: ClassVar[bool] = True
    key: str
    value: str
