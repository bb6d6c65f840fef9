"""The table of known log messages, which is kept in the files of `tables/`.

Each file names the `source` that prints its messages, and has a pattern for the `signs` of a line from that source.
Each `[[message]]` has these keys:

    patterns     regular expressions for its wordings, in any case. Each begins with a whole word, may use the
                 `_PLACEHOLDERS`, and must also be valid in JavaScript, for the handbook's search.
    writer       who prints it: a key of `WRITERS`.
    rating       a key of `RATINGS`.
    template     the explanation, whose first sentence must make sense alone. A part in square brackets is left out if
                 the line lacks its value. Numbers in parentheses are sections of the paper or the dissertation.
    kind         its use in a summary, which begins with "alarm" and "warning". An "error" also explains the message
                 that quotes it.
    is_generic   true if another program, such as a student's Raft, may well print the same words.

The message that begins first in a line wins, and among those the first in the table. Words that directly
follow a negation are not a message, so a negated message needs a row of its own.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Final, Literal, TypeAlias

Values: TypeAlias = dict[str, str]
"""The values in a line by name, such as `server` (which printed it), `peer`, `leader`, `role` and `term`."""
Kind: TypeAlias = Literal[
    "role", "vote", "start", "request", "answer", "unreachable", "alarm", "warning", "error", "event", "routine"
]

TABLES: Final = ("hashicorp", "hashicorp_services", "etcd_raft", "etcd_server", "errors")
RATINGS: Final = {"normal": "normal", "watch": "worth watching", "action": "needs action"}
"""The ratings and their names, from the mildest to the gravest."""
WRITERS: Final = {
    "leader": "a leader",
    "follower": "a follower",
    "candidate": "a candidate",
    "start": "a starting server",
    "any": "a server in any role",
    "caller": "whoever received this error",
}
ID: Final = r"[0-9a-f]{1,16}\b"
"""A member's ID in etcd."""
IS: Final = r'(?:=|": ?)"?'
"""The text between a field's name and its value, in `key=value` or in JSON after a plain message."""
_PLACEHOLDERS: Final = {
    "id": ID,
    "is": IS,
    "gap": r".{0,300}?",
    "vote": r"(?:Msg(?:Request)?(?:Pre)?Vote(?:Resp)?|vote)",
    "took": r"(?P<took>[\w.]+)",
    **{name: rf"(?P<{name}>{ID})" for name in ("server", "peer", "leader", "member")},
    **{name: rf"(?P<{name}>\d{{1,20}})\b" for name in ("term", "higher", "index", "commit", "last", "ticks")},
}
_OPTIONAL: Final = re.compile(r"\[([^\]]*\{(\w+)\}[^\]]*)\]")
_NEGATION: Final = re.compile(r"(?:\b(?:not|never|cannot|no longer|failed to|unable to)|n't) $", re.IGNORECASE)
_WORD: Final = re.compile(r"[A-Za-z]+")


@dataclass(slots=True, frozen=True, eq=False)
class Message:
    """A row of the table. `table` is the name of its file."""

    table: str
    source: str
    signs: str
    patterns: list[str]
    template: str
    rating: str
    writer: str = "any"
    kind: Kind = "event"
    is_generic: bool = False

    def name_author(self, source: str = "") -> str:
        """Return a sentence on who prints the message. `source` replaces the table's, for a port of the library."""
        return f"Written by {WRITERS[self.writer]} ({source or self.source})."

    def explain(self, values: Values) -> str:
        """Return the explanation of a line with these values."""
        return _OPTIONAL.sub(lambda part: part[1] if part[2] in values else "", self.template).format_map(values)


@cache
def load_messages() -> list[Message]:
    """Return all rows, with the placeholders of their patterns replaced."""
    folder = Path(__file__).with_name("tables")
    # An autograder reads only the tester's own logs. It has no tables, and may run on Python 3.10, which lacks tomllib.
    if not folder.is_dir():
        return []
    import tomllib

    messages = []
    for name in TABLES:
        table = tomllib.loads((folder / f"{name}.toml").read_text(encoding="utf-8"))
        for row in table["message"]:
            patterns = [expand(pattern) for pattern in row.pop("patterns")]
            messages.append(Message(name, table["source"], table.get("signs", ""), patterns, **row))
    return messages


def gravity(rating: str) -> int:
    """Return a number that sorts ratings from the mildest to the gravest."""
    return list(RATINGS).index(rating)


def expand(pattern: str) -> str:
    """Replace the placeholders in a pattern."""
    return re.sub(r"\{([a-z]+)\}", lambda name: _PLACEHOLDERS[name[1]], pattern)


def find_messages(text: str) -> Iterator[tuple[Message, re.Match[str]]]:
    """Yield every match of a message in a line, in the order of precedence."""
    index, negated_until = _by_first_word(), 0
    for word in _WORD.finditer(text):
        for pattern, message in index.get(word[0].lower(), ()):
            if word.start() < negated_until or not (found := pattern.match(text, word.start())):
                continue
            if _NEGATION.search(text, max(0, word.start() - 12), word.start()):
                negated_until = found.end()
            else:
                yield message, found


@cache
def _by_first_word() -> dict[str, list[tuple[re.Pattern[str], Message]]]:
    """Index the patterns, because trying hundreds of them on each line would be too slow."""
    index: dict[str, list[tuple[re.Pattern[str], Message]]] = {}
    for message in load_messages():
        for pattern in message.patterns:
            word = _WORD.findall(pattern)[0].lower()
            index.setdefault(word, []).append((re.compile(pattern, re.IGNORECASE | re.ASCII), message))
    return index
