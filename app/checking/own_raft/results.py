"""The results of the checks of a student's program."""

from __future__ import annotations

from dataclasses import KW_ONLY, dataclass
from typing import ClassVar

from app.checking.own_raft.cause import FailureCause
from app.checking.own_raft.stage import StageScript
from app.checking.own_raft.wrong_step import WrongStep


@dataclass(slots=True, frozen=True)
class Check:
    """The base class of results. `title` and `goal` are those of the check's script."""

    state: ClassVar[str]
    name: str
    _: KW_ONLY
    title: str = ""
    goal: str = ""


class PassedCheck(Check):
    state = "passed"


@dataclass(slots=True, frozen=True)
class SkippedCheck(Check):
    state = "skipped"
    says: str
    is_lacking: bool = False
    """Whether the program lacks something. Otherwise, the check does not apply to its design."""
    missed_timing: str = ""
    """The requirement of the scripts that probably kept the check from its situation."""


@dataclass(slots=True, frozen=True)
class FailedCheck(Check):
    state = "failed"
    property: str | None
    says: str
    script: str | None = None
    figure_2: str = ""
    """A line for each kind of difference from Figure 2."""
    log: str = ""
    waits: str = ""
    """The explanation of what each server was waiting for, if a script timed out without a cause."""
    causes: frozenset[str] = frozenset()
    """Two failures that share one of these probably come from the same mistake."""
    rule: str = ""
    """The rule of the script, if that is what the program broke."""
    cause: FailureCause | None = None
    index: int | None = None
    """The log entry that the failure is about."""
    step: WrongStep | None = None
    """The details of the cause, or else of the step that failed."""
    position: int | None = None
    """The step of `script` at which the failure shows."""
    server: str = ""
    """The server whose program could not answer."""


def passed(scene: StageScript) -> PassedCheck:
    """Return the result of a script that passed."""
    return PassedCheck(scene.name, title=scene.title, goal=scene.goal)


def skipped(scene: StageScript, says: str, *, is_lacking: bool = True, missed_timing: str = "") -> SkippedCheck:
    """Return the result of a script that was skipped."""
    return SkippedCheck(scene.name, says, is_lacking, missed_timing, title=scene.title, goal=scene.goal)
