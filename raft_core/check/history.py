"""Client operations with their time intervals, and their sequential semantics."""

from typing import Final

from raft_core.machine import Command, Result, may_write

PENDING: Final = -1
"""The completion time of an operation with an unknown outcome. It may take effect at any later time, or never."""


class Call:
    """A client operation that ran from `invoked` to `completed`, inclusive, and its result.

    The times can be timeline positions or microseconds. `index` is the log index that the response reflects, or 0 if
    that is unknown.
    """

    __slots__ = ("client", "command", "completed", "index", "invoked", "result")

    def __init__(
        self, client: str, command: Command, invoked: int, completed: int, result: Result, index: int = 0
    ) -> None:
        self.client = client
        self.command = command
        self.invoked = invoked
        self.completed = completed
        self.result = result
        self.index = index


def apply_command(command: Command, value: str | None) -> tuple[str | None, Result]:
    """Apply a command to a key's value atomically, and return the new value and the command's result."""
    if command.op == "get":
        return value, value
    if command.op == "put":
        return command.value or "", None
    if command.op == "append":
        return (value or "") + (command.value or ""), None
    if command.op == "delete":
        return None, None
    if may_write(command, value):
        return command.value or "", True
    return value, False
