"""Rendering of a template as Python or Rust.

A template is Python with `let`, `let mut` and `Some(...)` where Rust needs them, and with `$names` that vary. Each line
of a template becomes one line of code, and Rust adds lines that close blocks.
"""

import re
from collections.abc import Mapping, Sequence
from string import Template
from typing import Final

LANGUAGES: Final = ("python", "rust")
INDENT: Final = "    "

FIELD_NAMES: Final[Sequence[Mapping[str, str]]] = (
    {"term": "current_term", "vote": "voted_for", "role": "role", "commit": "commit_index", "match": "match_index"},
    {"term": "term", "vote": "voted_for", "role": "state", "commit": "commit", "match": "match_index"},
    {"term": "term", "vote": "vote", "role": "role", "commit": "committed", "match": "matched"},
)
"""The alternative names of a server's fields."""
LOCAL_NAMES: Final[Mapping[str, Sequence[str]]] = {
    "req": ("req", "args", "msg", "rpc"),
    "reply": ("reply", "resp", "msg", "res"),
    "ok": ("ok", "accept", "agree"),
    "i": ("i", "index", "pos"),
    "n": ("n", "target", "upto"),
    "peer": ("peer", "other", "server"),
    "count": ("count", "copies", "acks"),
}

_REWRITES: Final[Mapping[str, Sequence[tuple[str, str]]]] = {
    "python": (
        (r"let (mut )?", ""),
        (r"Some\(([\w.]+)\)", r"\1"),
        (r"== None", "is None"),
        (r"!= None", "is not None"),
        (r"(\w+): &\w+", r"\1"),
    ),
    "rust": (
        (r"^def (\w+)\(self", r"fn \1(&mut self"),
        (r"^for entry in ([\w.]+)", r"for &entry in &\1"),
        (r"([\w.]+) in (self\.votes)", r"\2.contains(&\1)"),
        (r"len\(([\w.]+)\)", r"\1.len()"),
        (r"\.append\(", ".push("),
        (r"entries\[(\w+):\]", r"entries.iter().skip(\1)"),
        (r"= \[", "= vec!["),
        (r" == None", ".is_none()"),
        (r" != None", ".is_some()"),
        *((f"Role.{role.upper()}", f"Role::{role}") for role in ("Follower", "Candidate", "Leader")),
        (r" and ", " && "),
        (r" or ", " || "),
        (r"\bnot ", "!"),
        (r"True", "true"),
        (r"False", "false"),
        (r"//", "/"),
        (r"^else:", "} else:"),
        (r"(?<!:)$", ";"),
        (r":$", " {"),
    ),
}


def render(template: Sequence[str], language: str, names: Mapping[str, str]) -> list[tuple[int | None, str]]:
    """Return the lines of code, each with the position of its line in the template, or None if it closes a block."""
    lines: list[tuple[int | None, str]] = []
    depth = 0
    for position, line in enumerate([*template, ""]):
        code = line.lstrip()
        previous, depth = depth, (len(line) - len(code)) // len(INDENT)
        if language == "rust":
            closed = range(previous - 1, depth - (code != "else:"), -1)
            lines += [(None, INDENT * level + "}") for level in closed]
        if code:
            lines.append((position, INDENT * depth + _translate(Template(code).substitute(names), language)))
    return lines


def _translate(code: str, language: str) -> str:
    for pattern, replacement in _REWRITES[language]:
        code = re.sub(pattern, replacement, code)
    return code
