"""Recognition of a file that was given to the wrong command."""

from __future__ import annotations

import re
from typing import Final

from app.common import shell

HEAD: Final = 65_536
"""The number of characters by which a file is recognised."""
_KINDS: Final = (
    ("a trace", ("verify", "export"), r'\A\s*\{.*"format": ?"orbital-raft-trace"'),
    ("a script", ("run",), r"\A(?:[ \t]*(?:#.*|title .*)?\r?\n)*[ \t]*cluster[ \t]+S\d"),
    ("a client history", ("check-history",), r':type\s+:invoke\b|"type":\s*"invoke"|\d\s+:invoke\s+:|"invoke_us":'),
)
"""The name of each kind of file, the commands that read it, and a pattern for its beginning."""


def suggest_command(command: str, name: str, content: str | bytes) -> str:
    """Return a message that names the right command for a file, or "" if that is `command` or is not known."""
    head = content[:HEAD]
    text = (head if isinstance(head, str) else head.decode(errors="replace")).removeprefix("\ufeff")
    kind, commands = _kind_of(text)
    if not commands or command in commands:
        return ""
    return f"{name} looks like {kind}. Read it with: {shell.join(['orbital-raft', commands[0], name])}"


def _kind_of(text: str) -> tuple[str, tuple[str, ...]]:
    from app.lab.offline.metrics.formats import is_operators_output
    from raft_core.observe.observation import LogError
    from raft_core.observe.read import read_runs

    for kind, commands, pattern in _KINDS:
        if re.search(pattern, text):
            return kind, commands
    if is_operators_output(text):
        return "a service's metrics or status", ("import",)
    try:
        # A mistyped script may quote a log in its comments.
        read_runs(re.sub(r"(?m)^[ \t]*#.*", "", text))
    except LogError:
        return "", ()
    return "the log of a Raft implementation", ("import",)
