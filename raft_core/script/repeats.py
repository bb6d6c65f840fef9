"""Repeated refusals, which share one line of a transcript."""

from collections import Counter

from raft_core.event import EntriesRejected
from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.script.telling import clock
from raft_core.sim.step import Step


class RepeatedRefusals:
    """The sentence with which each server has last refused entries, and how often it has repeated it since."""

    def __init__(self) -> None:
        self._sentences: dict[ServerId, str] = {}
        self._repeats: Counter[ServerId] = Counter()
        self._last_us: dict[ServerId, int] = {}

    def filter(self, step: Step, sentence: str) -> tuple[list[str], bool]:
        """Return the summaries that are due before a step's sentence, and whether that sentence is new."""
        server = next((event.server for event in step.events if isinstance(event, EntriesRejected)), None)
        if server is None:
            return [], True
        if self._sentences.get(server) == sentence:
            self._repeats[server] += 1
            self._last_us[server] = step.time_us
            return [], False
        self._sentences[server] = sentence
        return self._summarize(server), True

    def finish(self) -> list[str]:
        """Return the summaries of all repetitions so far, and start again."""
        self._sentences.clear()
        return [line for server in sorted(self._repeats) for line in self._summarize(server)]

    def _summarize(self, server: ServerId) -> list[str]:
        if not (count := self._repeats.pop(server, 0)):
            return []
        times = "once more, at" if count == 1 else f"{count} more times, until"
        return [f"{SERVER_NAMES[server]} repeated its refusal of entries {times} {clock(self._last_us[server])}."]
