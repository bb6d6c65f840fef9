"""The state of simulated clients and their operations (section 8, dissertation 6.3)."""

from typing import Final

from raft_core.ids import NOBODY, ServerId
from raft_core.machine import Command, Result

RECENT: Final = 8


class Operation:
    """One client operation, from invocation to completion.

    `outcome` is "pending", "ok", "refused" (not executed) or "timeout" (unknown). `asked` lists the servers tried since
    the last backoff. `attempt` numbers the requests, so that stale timers can be ignored. For a read, `newest` is the
    highest applied index and the key's value there when the read began, and `is_stale` marks an outdated result.
    `lost` is "request" or "reply" if a partition has dropped that part of the latest attempt.
    """

    __slots__ = (
        "asked",
        "attempt",
        "attempt_at_position",
        "command",
        "completed_at_us",
        "index",
        "invoked_at_us",
        "is_stale",
        "lost",
        "newest",
        "outcome",
        "read",
        "redirects",
        "result",
        "retries",
        "server",
        "to",
    )

    def __init__(self, command: Command, read: str | None, to: ServerId, invoked_at_us: int) -> None:
        self.command = command
        self.read = read
        self.to = to
        self.invoked_at_us = invoked_at_us
        self.completed_at_us = -1
        self.outcome = "pending"
        self.result: Result = None
        self.index = 0
        self.server: ServerId = NOBODY
        self.redirects = 0
        self.retries = 0
        self.attempt = 0
        self.attempt_at_position = 0
        self.asked: tuple[ServerId, ...] = ()
        self.newest: tuple[int, Result] = (0, None)
        self.is_stale = False
        self.lost = ""

    def copy(self) -> "Operation":
        twin = Operation(self.command, self.read, self.to, self.invoked_at_us)
        twin.completed_at_us = self.completed_at_us
        twin.outcome = self.outcome
        twin.result = self.result
        twin.index = self.index
        twin.server = self.server
        twin.redirects = self.redirects
        twin.retries = self.retries
        twin.attempt = self.attempt
        twin.attempt_at_position = self.attempt_at_position
        twin.asked = self.asked
        twin.newest = self.newest
        twin.is_stale = self.is_stale
        twin.lost = self.lost
        return twin


class Client:
    """A client with at most one pending operation, a cached leader and a list of recent operations.

    `unreached` has the servers on the other sides of a partition, in order.
    """

    __slots__ = ("leader", "name", "number", "operation", "recent", "retry", "serial_number", "timeout_us", "unreached")

    def __init__(self, name: str, retry: bool, timeout_us: int) -> None:
        self.name = name
        # Breaks ties between client timers that expire at the same time: the lowest number runs first.
        self.number = int(name[1:]) if name[1:].isdigit() else 0
        self.retry = retry
        self.timeout_us = timeout_us
        self.serial_number = 0
        self.leader: ServerId = NOBODY
        self.operation: Operation | None = None
        self.recent: tuple[Operation, ...] = ()
        self.unreached: tuple[ServerId, ...] = ()

    def copy(self) -> "Client":
        twin = Client.__new__(Client)
        twin.name = self.name
        twin.number = self.number
        twin.retry = self.retry
        twin.timeout_us = self.timeout_us
        twin.serial_number = self.serial_number
        twin.leader = self.leader
        twin.operation = self.operation.copy() if self.operation is not None else None
        twin.recent = self.recent
        twin.unreached = self.unreached
        return twin

    @property
    def pending(self) -> Operation | None:
        """The operation that is waiting for a response, if any."""
        operation = self.operation
        return operation if operation is not None and operation.outcome == "pending" else None

    def complete(self, operation: Operation, outcome: str, result: Result, time_us: int) -> None:
        """Record the outcome of an operation and add it to the recent ones."""
        operation.outcome = outcome
        operation.result = result
        operation.completed_at_us = time_us
        self.recent = (operation.copy(), *self.recent[: RECENT - 1])
