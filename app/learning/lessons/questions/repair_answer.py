"""The answer to a repair or a form: the rule, and how it is tested."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Final, Literal, cast

Phase = Literal["replay", "search", "attack"]
_ANSWER: Final = re.compile(r"([^/@]+)(?:/(search)|/(attack)(?:/([^/@]+))?(?:@([1-9]\d{0,3}))?)?", re.ASCII)


@dataclass(slots=True, frozen=True)
class RepairAnswer:
    """A rule and its test. Frames and traces have it as `RULE`, `RULE/search` or `RULE/attack[/BEATEN][@STOP]`.

    The test is the attack that beats the rule `beaten`, if there is one. With a `stop`, the verdict comes after that
    many steps.
    """

    rule: str
    phase: Phase
    beaten: str = ""
    stop: int = 0

    @classmethod
    def parse(cls, text: str, default: Phase) -> RepairAnswer:
        """Parse an answer. `default` is the phase of one that names only its rule. Raises ValueError."""
        if (found := _ANSWER.fullmatch(text)) is None:
            raise ValueError(f"{text!r} is no answer to a repair")
        rule, search, attack, beaten, stop = found.groups("")
        return cls(rule, cast("Phase", search or attack or default), beaten, int(stop or 0))

    def __str__(self) -> str:
        parts = self.rule, "" if self.phase == "replay" else self.phase, self.beaten
        return "/".join(filter(None, parts)) + (f"@{self.stop}" if self.stop else "")


def rule_of(text: str) -> str:
    """Return the rule that an answer tests, or the whole text if it is no answer to a repair."""
    return text.partition("/")[0]
