"""The terms in which results are reported. By default, they are those of the line protocol."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from types import MappingProxyType

from app.checking.own_raft.profile import REASONS
from app.checking.own_raft.results import FailedCheck
from app.checking.own_raft.stage import StageScript
from app.checking.own_raft.wrong_step import WrongStep, describe_answer, describe_input
from raft_core.phrase import Phrase, Text
from raft_core.programs.failures import WITH_PERIOD, as_sentence, is_kind

Values = Mapping[str, str]
Table = Mapping[Text, str | Callable[[Values], str]]
"""For kinds of failures, a template or a function. Both get the failure's values, which are reworded already."""


class Wording:
    """The terms of the line protocol. An adapter whose users never see that protocol has a subclass."""

    reasons: Mapping[str, str] = REASONS
    """The reasons for skipping a check, by what the program lacks."""
    table: Table = MappingProxyType({})
    """The words for the kinds in `raft_core.programs.failures` that are about the line protocol."""
    titles: Mapping[str, str] = MappingProxyType({})
    """The titles of checks that differ in these terms, by the check's name."""

    def message(self, says: str) -> str:
        """Return a failure message in these terms."""
        if not isinstance(says, Phrase):
            return says
        values = {
            name: self.message(each) if isinstance(each, str) else str(each) for name, each in says.values.items()
        }
        if is_kind(says, WITH_PERIOD):
            return str(as_sentence(values["failure"].rstrip()))
        words = next((own for kind, own in self.table.items() if is_kind(says, kind)), says.english)
        return words(values) if callable(words) else str(Text(words)(**values))

    def failure(self, check: FailedCheck, scene: StageScript | None) -> FailedCheck:
        """Return the failure of a script, or of a fault schedule if `scene` is None, in these terms."""
        return replace(check, says=self.message(check.says), title=self.titles.get(check.name, check.title))

    def exchange(self, line: bytes, answer: bytes) -> list[tuple[str, str]]:
        """Return the rows of a replay for one input and its answer, each as a label and a text."""
        return [("was told", line.decode().strip()), ("said", answer.decode().strip())]

    def step(self, step: WrongStep) -> list[tuple[str, str]]:
        """Return the rows for the step at which a run went wrong, each as a label and a text."""
        return step.rows(("input", describe_input(step.inputs[-1])), describe_answer(step.answer))
