"""Precomputed Why tab content for offline pages.

To save space, each verdict is stored once and causal chains are stored as back references.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any, Final

import orjson

from app.common.languages import ENGLISH, Words
from app.learning.explain.decisions import decision_document
from app.learning.explain.sentences import cause_sentence, headline
from app.learning.explain.why import StepAccount, account, led_by, sole_actor
from raft_core.analysis.status.model import WrongAnswer
from raft_core.explain import Verdict
from raft_core.phrase import Phrase
from raft_core.sim.step import Step
from raft_core.sim.world import World

Row = dict[str, Any]
Listen = Callable[[], list[Verdict]]

EXPLAINED: Final = 20_000
"""The number of steps that are always explained in full. After that, only interesting steps are."""


class Reasons:
    """A table of explanations, with one row per branch position after the fork, and their verdicts and decisions.

    `answers` has the answers to some questions, and `withheld` the branches on which a lesson allows none yet.
    """

    def __init__(self, words: Words = ENGLISH) -> None:
        self._words = words
        self._rows: dict[str, list[bytes]] = {}
        self._first: dict[str, int] = {}
        self._verdicts: dict[bytes, int] = {}
        self._decisions: dict[bytes, int] = {}
        self._told = 0
        self.answers: list[Row] = []
        self.withheld: list[str] = []

    def add(
        self,
        branch: str,
        world: World,
        step: Step | None,
        listen: Listen,
        wrong_answers: Sequence[WrongAnswer] = (),
        action: Phrase | None = None,
        before: World | None = None,
    ) -> None:
        """Add the explanation for the next position of a branch, with its decision if the world `before` is given.

        Past the `EXPLAINED` limit, rows for uninteresting steps have no verdicts.
        """
        words = self._words
        self._first.setdefault(branch, world.position)
        rows = self._rows.setdefault(branch, [])
        if step is not None and self._told >= EXPLAINED and not (step.interesting or action):
            bare = {"headline": words(headline(step)), "text": words(cause_sentence(step)), "led": led_by(step)}
            rows.append(_encoded(bare))
            return
        self._told += 1
        decisions = listen() if step is not None else []
        row = self._row(account(world, step, None, decisions, words, wrong_answers, action))
        # Usually only one server acts. Its explanation equals the step's, so it need not be computed.
        alone = sole_actor(step, decisions) if step is not None else None
        others: dict[str, Row] = {}
        for server in world.members():
            if (
                server.id != alone
                and (said := self._row(account(world, step, server.id, decisions, words, wrong_answers, action))) != row
            ):
                others[server.node.name] = said
        if before and step and (decision := decision_document(before, step, decisions, world, words)):
            row["decision"] = self._decisions.setdefault(decision.model_dump_json().encode(), len(self._decisions))
        rows.append(_encoded({**row, "led": led_by(step) if step is not None else None, "of": others}))

    def lines(self) -> list[bytes]:
        """Return the JSON lines to embed in the page: one per branch, one for the verdicts, and any answers."""
        branches = [
            b'{"type":"reasons","branch":%b,"first":%d,"rows":[%b]}'
            % (orjson.dumps(branch), self._first[branch], b",".join(rows))
            for branch, rows in self._rows.items()
        ]
        tables = b",".join(self._verdicts), b",".join(self._decisions)
        if self.answers or self.withheld:
            branches.append(orjson.dumps({"type": "answers", "rows": self.answers, "withheld": self.withheld}))
        return [*branches, b'{"type":"verdicts","verdicts":[%b],"decisions":[%b]}' % tables]

    def _row(self, told: StepAccount) -> Row:
        verdicts = [
            self._verdicts.setdefault(verdict.model_dump_json().encode(), len(self._verdicts))
            for verdict in told.verdicts
        ]
        return {
            "server": told.server,
            "headline": told.headline,
            "text": told.text,
            "source": told.source,
            "verdicts": verdicts,
        }


def _encoded(row: Row) -> bytes:
    """Encode a row as JSON, which needs far less memory than its phrases. Copying frees orjson's spare capacity."""
    return bytes(memoryview(orjson.dumps(row)))
