"""Interned log entries for imported runs, so that comparing two entries compares their whole log prefixes."""

from collections.abc import Mapping

from raft_core.configuration import Configuration
from raft_core.ids import ServerId
from raft_core.log import COMMAND, CONFIGURATION, NOOP, Entry
from raft_core.machine import Command


class Entries:
    """A pool in which entries with the same term, content and predecessor are the same object."""

    def __init__(self, servers: Mapping[str, ServerId]) -> None:
        self._servers = servers
        self._known: dict[tuple[int, int, str | tuple[str, ...] | None], Entry] = {}
        self._kept: list[Entry] = []

    def entry(self, before: Entry | None, term: int, content: str | tuple[str, ...] | None) -> Entry:
        """Return the entry that follows `before`.

        `content` is a command, a tuple of voter names, or None for a no-op.
        """
        key = id(before), term, content
        found = self._known.get(key)
        if found is None:
            found = self._known[key] = self._made(term, content)
            self._kept.append(found)
        return found

    def _made(self, term: int, content: str | tuple[str, ...] | None) -> Entry:
        if content is None:
            return Entry(term, NOOP, None)
        if isinstance(content, str):
            return Entry(term, COMMAND, parsed(content))
        return Entry(term, CONFIGURATION, Configuration(tuple(sorted(self._servers[name] for name in content))))


def parsed(command: str) -> Command:
    """Parse a logged command and keep its text for display. Only key-value commands change the state machine."""
    words = command.split()
    first = words[0].lower() if words else ""
    if len(words) == 3 and first in ("put", "set", "append"):
        return Command("append" if first == "append" else "put", words[1], words[2], text=command)
    if len(words) == 2 and first in ("get", "delete"):
        return Command(first, words[1], text=command)
    key, equals, value = command.partition("=")
    if equals and key and len(words) == 1:
        return Command("put", key, value, text=command)
    return Command("other", command, text=command)
