"""The digest of a run: SHA-256 over everything that happened, in a canonical form.

Two runs have the same digest exactly when every step had the same position, time, cause and events.
"""

from collections.abc import Callable
from dataclasses import fields
from hashlib import sha256
from operator import attrgetter
from typing import Any, Final, get_args

from raft_core.event import Event, MessageDelivered, MessageSent, WriteCompleted, WriteStarted
from raft_core.messages import MESSAGE_TYPES, AppendEntries, Message
from raft_core.sim.step import Step

SHORT = 12
"""The number of hexadecimal digits of the running digest that a trace stores for each intervention."""
MAX_CACHED: Final = 100
MAX_LINES: Final = 1_000
"""The number of lines to buffer before hashing."""


class Digest:
    """An incremental digest of steps."""

    __slots__ = ("_hash", "_known", "_lines")

    def __init__(self) -> None:
        self._hash = sha256()
        self._lines: list[str] = []
        # Formatted messages are cached, because most appear twice: when they are sent and when they arrive.
        self._known: dict[Message, str] = {}

    def update(self, step: Step) -> None:
        """Add a step to the digest."""
        cause, lines = step.cause, self._lines
        if len(lines) > MAX_LINES:
            self._hash_lines()
        lines.append(_STEP % (step.position, step.time_us, cause.kind, cause.server, cause.position, cause.number))
        for event in step.events:
            # A fast path for the most frequent events. `_Form` would give the same lines.
            if isinstance(event, MessageSent):
                lines.append(f"MessageSent ({event.number}, {self._message(event.message)})\n")
            elif isinstance(event, MessageDelivered):
                lines.append(f"MessageDelivered ({event.number}, {self._message(event.message)})\n")
            elif isinstance(event, WriteStarted):
                lines.append(f"WriteStarted ({event.server}, {event.write})\n")
            elif isinstance(event, WriteCompleted):
                lines.append(f"WriteCompleted ({event.server}, {event.write}, {event.durable_index})\n")
            else:
                form = _FORMS[type(event)]
                values = form.read(event)
                if form.has_message:
                    values = (values[0], self._message(values[1]), *values[2:])
                lines.append(form.template % values)

    def copy(self) -> "Digest":
        """Return a digest of the same steps, which can continue on its own."""
        self._hash_lines()
        twin = Digest()
        twin._hash = self._hash.copy()
        return twin

    def hexdigest(self) -> str:
        """Return the current digest in hexadecimal."""
        self._hash_lines()
        return self._hash.hexdigest()

    def short(self) -> str:
        """Return the first SHORT digits of the current digest."""
        return self.hexdigest()[:SHORT]

    def _hash_lines(self) -> None:
        self._hash.update("".join(self._lines).encode())
        self._lines.clear()

    def _message(self, message: Message) -> str:
        known = self._known.get(message)
        if known is None:
            if len(self._known) >= MAX_CACHED:
                self._known.clear()
            known = self._known[message] = _message_text(message)
        return known


def digest_step(step: Step) -> str:
    """Return the digest of a single step, in hexadecimal."""
    digest = Digest()
    digest.update(step)
    return digest.hexdigest()


class _Form:
    """The canonical form of one type of event or message: its name, and the repr of its fields as a tuple.

    If `has_message` is set, the event's first two fields are the message's number and the message.
    """

    __slots__ = ("has_message", "read", "template")

    def __init__(self, kind: type[Any]) -> None:
        names = _names(kind)
        self.has_message = names[:2] == ["number", "message"]
        read: Callable[[object], Any] = attrgetter(*names)
        self.read: Callable[[object], tuple[Any, ...]] = read if len(names) > 1 else lambda event: (read(event),)
        places = ", ".join(["%s" if name == "message" else "%r" for name in names]) if len(names) > 1 else "%r,"
        self.template = f"({kind.type_name!r}, {places})" if kind in MESSAGE_TYPES else f"{kind.__name__} ({places})\n"


def _message_text(message: Message) -> str:
    form = _FORMS[type(message)]
    values = form.read(message)
    if isinstance(message, AppendEntries):
        with_entries = list(values)
        with_entries[_ENTRIES_AT] = tuple([(entry.term, entry.kind, entry.words) for entry in message.entries])
        values = tuple(with_entries)
    return form.template % values


def _names(kind: type[Any]) -> list[str]:
    return [field.name for field in fields(kind)]


_STEP: Final = "%d %d %d %d %d %d\n"
_FORMS: Final = {kind: _Form(kind) for kind in (*get_args(Event), *MESSAGE_TYPES)}
_ENTRIES_AT: Final = _names(AppendEntries).index("entries")
