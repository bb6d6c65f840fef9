"""Results in the terms of the Python starter, whose users call methods and never write a line of the protocol."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import Final

from app.checking.own_raft.profile import REASONS
from app.checking.own_raft.stage import Scene
from app.checking.own_raft.verdict import Check
from app.checking.own_raft.wording import Wording

STARTER_REASONS: Final = {
    **{name: f"the program does not call self.tell({name}=...)" for name in ("term", "role", "vote")},
    "log": "the program does not call self.tell_log",
    **{name: f'the program does not call self.want("{name}") in __init__' for name in ("snapshot", "change")},
}
PHRASES: Final = {
    r'Answer the start with \{"timers".*?election_timeout': (
        "In __init__, call self.set_timer(election=self.election_timeout)"
    ),
    r'answers with "restore"': "calls self.restore",
    r'answers with "snapshot":\{.*?\}': "calls self.tell_snapshot",
    r"Print other output to stderr": "Use print(..., file=sys.stderr)",
}
"""The starter's words for the parts of failure messages that are about the line protocol, by pattern."""


class StarterWording(Wording):
    """The terms of the starter's `protocol.py`."""

    reasons = REASONS | STARTER_REASONS

    def message(self, says: str) -> str:
        for pattern, words in PHRASES.items():
            says = re.sub(pattern, words, says)
        return says

    def failure(self, check: Check, scene: Scene | None) -> Check:
        return replace(check, says=self.message(check.says))
