"""The interface of a server that is run by an external program."""

from abc import ABC, abstractmethod


class ExternalServer(ABC):
    """The state and timers of one externally run server.

    `trouble` describes a violation of the program protocol. `forgotten` describes durable log entries that the program
    lost in a crash. Both are normally empty.
    """

    __slots__ = ("forgotten", "trouble")

    def __init__(self) -> None:
        self.forgotten = ""
        self.trouble = ""

    @abstractmethod
    def copy(self) -> "ExternalServer":
        """Return an independent copy in the same state."""

    @abstractmethod
    def stopped(self, wiped: bool = False) -> "ExternalServer":
        """Return the state after a crash: only the disk survives, or nothing if `wiped` is true."""

    @abstractmethod
    def due_us(self) -> int:
        """Return the local time at which the next timer expires by itself, or NEVER."""

    @property
    @abstractmethod
    def due_timer(self) -> str:
        """The name of the next timer to expire, or "" if no timer is running."""

    @abstractmethod
    def delay(self, by_us: int) -> None:
        """Postpone every timer by `by_us` of local time."""

    @abstractmethod
    def reveals(self, state: str) -> bool:
        """Return whether the program has revealed a part of its state, such as "log" or "vote"."""

    @abstractmethod
    def takes(self, input_: str) -> bool:
        """Return whether the program opted in to an optional input type, such as "snapshot" or "change"."""
