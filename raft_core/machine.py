"""The replicated state machine: a key-value store with client sessions (paper 8, dissertation 6.3)."""

from dataclasses import dataclass, field
from typing import Final, TypeAlias

from raft_core.phrase import Phrases, Requests, Text

Result: TypeAlias = "str | bool | None"

WRITES: Final = frozenset({"put", "append", "delete", "cas", "fence"})
CONDITIONAL: Final = frozenset({"cas", "fence"})
"""The writes that return whether they took effect."""
RETURNING: Final = frozenset({"get", "cas", "fence"})
"""The operations that have a result."""
MAX_TOKEN_DIGITS: Final = 18


@dataclass(slots=True, frozen=True)
class Command:
    """A client operation, as stored in a log entry.

    `op` is put, append, delete, cas, fence or get. (client_id, serial_number) identifies the operation across
    retries; commands in an initial state have an empty client_id. For an imported log, `text` is the command as written
    there, and `op` is "other" if the key-value store does not support it.
    """

    op: str
    key: str
    value: str | None = None
    expected: str | None = None
    client_id: str = ""
    serial_number: int = 0
    text: str = field(default="", compare=False)

    @property
    def words(self) -> str:
        """The command as a phrase: put x 1."""
        return self.text or " ".join(
            [word for word in (self.op, self.key, self.expected, self.value) if word is not None]
        )


SIGNS: Final = {"put": "=", "append": "+="}


def in_short(command: Command) -> str:
    """Format the command of a log entry as the lab shows it, such as "x = 1"."""
    sign = SIGNS.get(command.op)
    return name_request(command) if command.text or sign is None else f"{command.key} {sign} {command.value}"


def describe_request(command: Command) -> str:
    """Say what a client asks for, such as "write x = 1" or "read x"."""
    if command.op not in WRITES | RETURNING:
        return command.words
    text: Text = getattr(Requests, command.op)
    token, _, value = (command.value or "").partition(":") if command.op == "fence" else ("", "", command.value or "")
    expected = Phrases.none() if command.expected is None else command.expected
    values = {"key": command.key, "value": value, "token": token, "expected": expected}
    return text(**{field: values[field] for field in text.fields})


def name_request(command: Command) -> str:
    """Return a request in quotation marks, for use as a noun. The command of an imported log keeps its own text."""
    return command.text or Requests.quoted(describe_request(command))


def parse_words(words: str) -> Command:
    """Return the command whose `words` an event has recorded."""
    op, _, rest = words.partition(" ")
    if op not in WRITES | RETURNING:
        return Command("other", "", text=words)
    key, _, value = (rest, "", "") if op in ("get", "delete") else rest.partition(" ")
    expected, _, value = value.rpartition(" ") if op == "cas" else ("", "", value)
    return Command(op, key, value, expected or None)


def token_of(value: str | None) -> int:
    """Return the fencing token with which a value begins, such as 7 for "7:west", or -1 if it has none."""
    token, colon, _ = (value or "").partition(":")
    return int(token) if colon and token.isascii() and token.isdigit() and len(token) <= MAX_TOKEN_DIGITS else -1


def may_write(command: Command, value: str | None) -> bool:
    """Return whether a conditional write replaces a value.

    A compare-and-set needs the value that it expects. A fenced write needs a token that is not lower than the value's,
    so a key that gets only such writes keeps the highest token.
    """
    return value == command.expected if command.op == "cas" else token_of(command.value) >= token_of(value)


class ClientSession:
    """A client's last executed serial number and its result (dissertation 6.3).

    `index` is the command's log index, and `clock_us` the server's local time. The correct protocol uses neither;
    replicas would disagree on the time.
    """

    __slots__ = ("clock_us", "index", "result", "serial_number")

    def __init__(self, serial_number: int, result: Result, index: int = 0, clock_us: int = 0) -> None:
        self.serial_number = serial_number
        self.result = result
        self.index = index
        self.clock_us = clock_us

    def __repr__(self) -> str:
        return f"({self.serial_number}, {self.result!r})"


class Machine:
    """Keys, values and sessions. `copy` is O(1): the first write after it copies the tables."""

    __slots__ = ("_shared", "sessions", "values")

    def __init__(self) -> None:
        self.values: dict[str, str] = {}
        self.sessions: dict[str, ClientSession] = {}
        self._shared = False

    @classmethod
    def holding(cls, values: dict[str, str], sessions: dict[str, ClientSession]) -> "Machine":
        """Create a machine from existing tables, which it copies before the first write."""
        machine = cls()
        machine.values = values
        machine.sessions = sessions
        machine._shared = True
        return machine

    def copy(self) -> "Machine":
        """Return an independent copy."""
        twin = Machine()
        twin.values = self.values
        twin.sessions = self.sessions
        twin._shared = self._shared = True
        return twin

    def execute(self, command: Command, index: int = 0, clock_us: int = 0) -> Result:
        """Execute a command and store the result in the client's session."""
        self._own()
        result = self._change(command)
        if command.client_id:
            self.sessions[command.client_id] = ClientSession(command.serial_number, result, index, clock_us)
        return result

    def forget(self, clients: tuple[str, ...]) -> None:
        """Drop the sessions of some clients."""
        self._own()
        for client in clients:
            self.sessions.pop(client, None)

    def _own(self) -> None:
        if self._shared:
            self.values = self.values.copy()
            self.sessions = self.sessions.copy()
            self._shared = False

    def read(self, key: str) -> str | None:
        """Return the value of a key, or None if it is missing."""
        return self.values.get(key)

    def answer_to(self, command: Command) -> ClientSession | None:
        """Return the client's session if this command or a later one was already executed."""
        session = self.sessions.get(command.client_id)
        return session if session is not None and session.serial_number >= command.serial_number else None

    def _change(self, command: Command) -> Result:
        values, key = self.values, command.key
        if command.op == "put":
            values[key] = command.value or ""
        elif command.op == "append":
            values[key] = values.get(key, "") + (command.value or "")
        elif command.op == "delete":
            values.pop(key, None)
        elif command.op in CONDITIONAL:
            if not may_write(command, values.get(key)):
                return False
            values[key] = command.value or ""
            return True
        elif command.op == "get":
            return values.get(key)
        return None
