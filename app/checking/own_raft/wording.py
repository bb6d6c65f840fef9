"""The terms in which results are reported. By default, they are those of the line protocol."""

from __future__ import annotations

from collections.abc import Mapping

from app.checking.own_raft.profile import REASONS
from app.checking.own_raft.stage import Scene
from app.checking.own_raft.verdict import Check
from app.checking.own_raft.wrong_step import WrongStep, describe_answer, describe_input


class Wording:
    """The terms of the line protocol. An adapter whose users never see that protocol has a subclass."""

    reasons: Mapping[str, str] = REASONS
    """The reasons for skipping a check, by what the program lacks."""

    def message(self, says: str) -> str:
        """Return a failure message in these terms."""
        return says

    def failure(self, check: Check, scene: Scene | None) -> Check:
        """Return the failure of a script, or of a fault schedule if `scene` is None, in these terms."""
        return check

    def exchange(self, line: bytes, answer: bytes) -> list[tuple[str, str]]:
        """Return the rows of a replay for one input and its answer, each as a label and a text."""
        return [("was told", line.decode().strip()), ("said", answer.decode().strip())]

    def step(self, step: WrongStep) -> list[tuple[str, str]]:
        """Return the rows for the step at which a run went wrong, each as a label and a text."""
        return step.rows(("input", describe_input(step.inputs[-1])), describe_answer(step.answer))
