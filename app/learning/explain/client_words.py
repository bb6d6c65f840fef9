"""Sentences that name clients and requests as the lab's card does, and not as a script does."""

from __future__ import annotations

import re
from typing import Final

from app.common.languages import Words
from raft_core.check.checker import name_client
from raft_core.machine import name_request, parse_words
from raft_core.phrase import Phrase, Requests, Value, fill
from raft_core.sim.world import World

CLIENT_FIELDS: Final = ("client", "command.client_id")
_SENTENCE_START: Final = re.compile(rf"(^|[.?] )({Requests.sole_client.english})")


class ClientWords(Words):
    """A language in which the only client of a world is "the client"."""

    def __init__(self, words: Words, world: World) -> None:
        vars(self).update(vars(words))
        self._words, self._world = words, world

    def __call__(self, said: str) -> str:
        """Translate a phrase, with the card's words for the clients and the requests among its values."""
        renamed = self._rename(said)
        text = self._words(renamed)
        return text if renamed is said else _SENTENCE_START.sub(lambda found: found[1] + found[2].capitalize(), text)

    def _rename(self, said: str) -> str:
        if not isinstance(said, Phrase):
            return said
        values = {field: self._rename_value(field, value) for field, value in said.values.items()}
        if values == said.values:
            return said
        return Phrase(fill(said.english, values, lambda number: int(number != 1)), said.key, said.english, values)

    def _rename_value(self, field: str, value: Value) -> Value:
        if isinstance(value, int):
            return value
        if field in CLIENT_FIELDS:
            return name_client(self._world, value)
        return name_request(parse_words(value)) if field == "command.words" else self._rename(value)
