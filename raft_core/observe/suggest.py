"""Heuristics that suggest a pattern for a log in an unknown format."""

import re
from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from itertools import islice
from typing import Final

from raft_core.observe.files import HEADER
from raft_core.observe.lines import json_object, lines_of
from raft_core.observe.pattern import pattern_from
from raft_core.observe.prefixes import without_prefix

_SAMPLE_LINES: Final = 2_000
"""The number of log lines that are examined."""
_MAX_SHOWN_LENGTH: Final = 100
_TIMES: Final = (r"^(?<time>\d+[-/]\d+[-/]\d+[ T][\d:.]+)", r"^(?<time>\d+:[\d:.]+)")
_PREVIEW_LINES: Final = 3
_MAX_HEADER_LENGTH: Final = 400
_NODES: Final = (
    r"\bS(?<node>\d+)\b",
    r"\b[Ss]erver[ :=#-]*(?<node>\d+)\b",
    r"\b[Nn]ode[ :=#-]*(?<node>\d+)\b",
    r"\b[Pp]eer[ :=#-]*(?<node>\d+)\b",
    r"\[(?<node>\d+)\]",
    r"\[[A-Za-z]+[ _-]?(?<node>\d+)\]",
    r"\b[Nns](?<node>\d+)\b",
    r"\b(?:node|server|me|self)(?:_?[Ii][Dd])?=[A-Za-z_-]*(?<node>\d+)\b",
)
_WORD: Final = re.compile(r"(?:^|(?<=[\s\]:]))(?:[A-Za-z]{2,}|[-=]>|<-)(?= |$)")
_OF_A_HEADER: Final = re.compile(
    r"trace|debug|info|notice|warn(ing)?|error|raft|term|leader|candidate|follower|[ap]m|utc"
    r"|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec|mon|tue|wed|thu|fri|sat|sun",
    re.IGNORECASE,
)
"""The words that may appear before the name of the server that prints a line. Any other begins the message."""
_PREPOSITIONS: Final = frozenset(("to", "from", "for", "with", "by", "of", "peer", "->", "=>", "<-"))
_NAME_END: Final = re.compile(r"[A-Za-z]*[ :#_-]{0,3}\d+$")
_OF_RAFT: Final = re.compile(r"term|lead|follow|candidate|elect|vot|commit|append|heartbeat|\bT\d", re.IGNORECASE)
_SHORT_TERM: Final = r"\bT(?<term>\d+)\b"
_TERMS: Final = (
    r"[Tt]erm[ :=]*\d+ *[-=]+> *(?<term>\d+)",
    r"[Cc]urrent[_ ]?[Tt]erm[ :=]*(?<term>\d+)",
    r"\b[Tt]erm[ :=]*(?<term>\d+)",
)
"""A line may mention several terms. The first expression that matches counts, so the surest come first."""
_STARTS: Final = (r"\b(?<start>(?:re)?started)$",)
_COMMITS: Final = (r"\b[Cc]ommit ?[Ii]ndex[ :=]*(?<commit>\d+)",)
_BECOMES: Final = re.compile(
    r"((?:\b(?:became|becom\w+|(?:convert|chang|transition|switch)\w*(?: state| role)? to|entering|turn\w* into|now"
    r"|stepp\w+ down to)(?: an?| the)?|[-=]>) |\b(?:role|state)(?:=|: ))(leader|candidate|follower)\b",
    re.IGNORECASE,
)
_STANDS: Final = re.compile(r"\b(start\w*(?: an?| the)?(?: new)?) (election)\b", re.IGNORECASE)
_WINS: Final = re.compile(r"\b(w[oi]ns?(?: an?| the)?) (election)\b", re.IGNORECASE)
_VOTES: Final = re.compile(
    r"\b(vot\w+ for|grant\w*(?: a| its)? vote to|vote granted to) ([a-z]*[ #_-]?)\d", re.IGNORECASE
)
_FIELDS: Final = {
    "node": ("node", "me", "self", "nodeid", "serverid", "server", "id", "host", "replica", "peer"),
    "time": ("time", "ts", "timestamp"),
    "term": ("term", "currentterm"),
    "role": ("role", "state", "status"),
    "vote": ("vote", "votedfor"),
    "commit": ("commit", "commitindex"),
    "applied": ("applied", "lastapplied"),
    "log": ("log", "entries"),
}
_OF_OTHERS: Final = ("peer", "to", "from", "target", "sender", "leader", "candidate", "args", "request", "reply")


def suggested(text: str) -> list[str]:
    """Return the lines of a pattern for this log, or an empty list if no server names are found."""
    lines = [line for _, line in islice(lines_of(text), _SAMPLE_LINES)]
    documents = [found for found in map(_object, lines) if found]
    return _mapping(documents) if documents else _expressions(lines)


def preview(text: str, pattern: Sequence[str]) -> list[tuple[str, str]]:
    """Return a few lines that a suggested pattern reads in different ways, each with the values that it finds."""
    if not pattern:
        return []
    reader = pattern_from("\n".join(pattern))
    kinds: dict[tuple[str, ...], list[tuple[int, str, str]]] = {}
    for number, line in islice(lines_of(text), _SAMPLE_LINES):
        with suppress(ValueError):
            if not HEADER.fullmatch(line) and (fields := reader.read(line)):
                found = ", ".join([f"{name} {value}" for name, value in fields.items() if name != "time"])
                kinds.setdefault(tuple(fields), []).append((number, shortened(line), shortened(found)))
    # Take one line of each kind before a second of any, and prefer those with many values.
    ranked = sorted([(turn, -len(kind), row) for kind, rows in kinds.items() for turn, row in enumerate(rows)])
    return [(line, found) for _, line, found in sorted([row for _, _, row in ranked[:_PREVIEW_LINES]])]


def first_matching_line(text: str, pattern: list[str]) -> tuple[int, str]:
    """Return the number and text of the first line in which the pattern finds a node, or else of the first line."""
    expressions = [_compiled(line) for line in pattern if "<node>" in line]
    lines = [each for each in islice(lines_of(text), _SAMPLE_LINES) if not HEADER.fullmatch(each[1])]
    found = (numbered for numbered in lines if any(expression.search(numbered[1]) for expression in expressions))
    return next(found, lines[0])


def shortened(line: str) -> str:
    """Truncate a log line for use in an error message."""
    return line if len(line) <= _MAX_SHOWN_LENGTH else f"{line[: _MAX_SHOWN_LENGTH - 3]}..."


def _object(line: str) -> dict[str, object] | None:
    try:
        return json_object(line)
    except ValueError:
        return None


def _mapping(documents: list[dict[str, object]]) -> list[str]:
    """Return pattern lines that map the recognized keys of JSON objects, nested at most one level deep."""
    everywhere = [_places(document) for document in documents]
    places = {name: place for each in reversed(everywhere) for name, place in each.items()}
    # The writer is named in nearly every line, and a peer only in those about it.
    for name in _FIELDS["node"]:
        if sum(name in each for each in everywhere) <= len(documents) * (0.9 if name == "peer" else 0.5):
            places.pop(name, None)
    found = {field: next((places[name] for name in names if name in places), "") for field, names in _FIELDS.items()}
    return [f"{field} = {place}" for field, place in found.items() if place] if found["node"] else []


def _places(document: dict[str, object]) -> dict[str, str]:
    """Return the path of each key by its bare name, without those that describe a message or another server."""
    places = {_bare(name): name for name, inner in document.items() if not isinstance(inner, dict)}
    for name, inner in document.items():
        if isinstance(inner, dict) and _bare(name) not in _OF_OTHERS:
            places = {**{_bare(key): f"{name}.{key}" for key in inner}, **places}
    return places


def _bare(name: str) -> str:
    return re.sub(r"[^a-z]", "", name.lower())


def _expressions(lines: list[str]) -> list[str]:
    """Return regular expressions that match the fields of a plain-text log."""
    text = "\n".join(map(without_prefix, lines))
    node = _writer([line[:_MAX_HEADER_LENGTH] for line in text.split("\n") if not HEADER.fullmatch(line)])
    if not node:
        return []
    roles = [rf"{found}(?<role>{_ROLES_IN[_case(role)]})" for found, role in _found(_BECOMES, text)]
    if not any("andidate" in role for _, role in _found(_BECOMES, text)):
        roles += [f"{found} (?<candidate>{election})" for found, election in _found(_STANDS, text)]
    roles += [f"{found} (?<leader>{election})" for found, election in _found(_WINS, text)]
    votes = [rf"{found} {letter}(?<vote>\d+)" for found, letter in _found(_VOTES, text)]
    short = _first((_SHORT_TERM,), text)
    terms = [short] if short else [_first((expression,), text) for expression in _TERMS]
    others = (_first(expressions, text) for expressions in (_STARTS, _COMMITS))
    found = [_first(_TIMES, text), node, *terms, *others, *roles, *votes]
    return list(dict.fromkeys(line for line in found if line))


def _writer(lines: list[str]) -> str:
    """Return an expression for the server that printed a line, or "" if most lines about Raft name only its peers."""
    about_raft = [line for line in lines if _OF_RAFT.search(line)] or lines
    counts = Counter([word for line in about_raft for word in set(_WORD.findall(line))])
    # A word in nearly every line is the name of a logger or a thread.
    loggers = {word for word, count in counts.items() if count > max(1, 0.8 * len(about_raft))} - _PREPOSITIONS
    best, most = "", len(about_raft) // 2
    for node in _NODES:
        matches = list(filter(None, map(_compiled(node).search, lines)))
        starts = [match.string[: match.start()] for match in matches if _is_writer(match, loggers)]
        expression = node
        if starts and len(starts) < len(matches):
            # Some lines name only a peer, so the expression must also say where the writer is named.
            words = Counter([len(re.findall(r"\S+\s+", start)) for start in starts]).most_common(1)[0][0]
            expression = rf"^(?:\S+\s+){{{words}}}\S*?{node}"
            matches = list(filter(None, map(_compiled(expression).search, lines)))
        count = sum([bool(_compiled(expression).search(line)) for line in about_raft])
        if count > most and all(_is_writer(match, loggers) for match in matches):
            best, most = expression, count
    return best


def _is_writer(match: re.Match[str], loggers: set[str]) -> bool:
    """Return whether a server's name appears before the line's message, or in a field for the line's own server."""
    if field := re.search(r"(\w+)=\w*[_-]?$", match.string[: match.start("node")]):
        return field[1].lower().startswith(("node", "server", "me", "self", "id"))
    before = _NAME_END.sub("", match.string[: match.end("node")])
    return all(word in loggers or _OF_A_HEADER.fullmatch(word) for word in _WORD.findall(before))


_ROLES_IN: Final = {
    "lower": "leader|candidate|follower",
    "Title": "Leader|Candidate|Follower",
    "UPPER": "LEADER|CANDIDATE|FOLLOWER",
}


def _case(word: str) -> str:
    return "lower" if word.islower() else "UPPER" if word.isupper() else "Title"


def _found(expression: re.Pattern[str], text: str) -> list[tuple[str, str]]:
    """Return the distinct pairs of groups that `expression` matches in `text`."""
    return list(dict.fromkeys((match[1], match[2]) for match in expression.finditer(text)))


def _first(expressions: tuple[str, ...], text: str) -> str:
    return next((line for line in expressions if _compiled(line).search(text)), "")


def _compiled(expression: str) -> re.Pattern[str]:
    return re.compile(expression.replace("(?<", "(?P<"), re.MULTILINE)
