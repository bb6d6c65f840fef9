"""Case-insensitive keywords: `Crash s1` means `crash S1`. Client keys and values keep their case."""

import re
from typing import Final

from raft_core.ids import SIMULATED
from raft_core.script.forms import MESSAGE_TYPES
from raft_core.script.words import Statement, Word

VALUES: Final = frozenset(
    [
        *("none", "true", "false", "yes", "no", "unknown"),
        *("follower", "pre_candidate", "candidate", "leader"),
        *("pending", "ok", "refused", "timeout"),
        *SIMULATED,
    ]
)
"""The keywords that a predicate can compare with."""

_CAPITALS: Final = {word.lower(): word for word in (*SIMULATED, *MESSAGE_TYPES)}
_PART: Final = re.compile("[a-z0-9]+")
_BEFORE_KEY: Final = 3
"""The number of words before the key in `client c1 put x 1`."""


def in_usual_case(text: str) -> str:
    """Normalize the case of keywords: s1>s2 becomes S1>S2, and Loss=5% becomes loss=5%."""
    return _PART.sub(lambda part: _CAPITALS.get(part[0], part[0]), text.lower())


def usual_value(text: str) -> str:
    """Normalize the case of a predicate's value if it is one of VALUES, or a comma-separated list of them."""
    usual = in_usual_case(text)
    return usual if VALUES.issuperset(usual.split(",")) else text


def with_usual_words(statement: Statement) -> Statement:
    """Normalize the case of a directive's keywords. Predicates handle their own."""
    is_client = statement.words[0].raw.lower() == "client"
    words = [
        word if word.text != word.raw or (is_client and at >= _BEFORE_KEY and word.equals < 0) else _usual(word)
        for at, word in enumerate(statement.words)
    ]
    return Statement(statement.line, words, statement.start, statement.end)


def _usual(word: Word) -> Word:
    text = in_usual_case(word.text)
    return Word(word.place, text, text, word.equals, word.pair)
