"""The run of a scenario that is the same for every learner: the key `run` of its front matter.

It lists the author's actions, each with its event and its time. The action `play to 57` repeats them up to an event. A
branch on which anything else happens has left the run, and earns nothing from there on.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

from app.learning.lessons.error import LessonError, ScriptError, shown
from raft_core.script import parse_directive
from raft_core.session import Session
from raft_core.sim.intervention import Intervention
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch
from raft_core.units import format_duration, parse_duration

if TYPE_CHECKING:
    # An autograder has only the standard library, and so no YAML.
    from app.learning.lessons.front_matter import FrontMatter

SETTLE: Final = "settle 1"
"""The directive of each event of a `settle`."""
_LINE: Final = re.compile(r"([0-9]{1,9}) (\S+) (.+)")
_LEGAL: Final = "a list of actions, each with its event and its time, such as 12 3.4s crash S1"


@dataclass(slots=True, frozen=True)
class FixedAction:
    """An action of the author, which is the event `position` of the run."""

    position: int
    time_us: int
    directive: str

    def __str__(self) -> str:
        return f"{self.position} {format_duration(self.time_us)} {self.directive}"

    def take(self, session: Session, branch: Branch, who: str) -> Step | None:
        """Move a branch to the action's time, and do the action. Return None if the cluster refuses it."""
        branch.now_us = max(branch.now_us, self.time_us)
        action = parse_directive(self.directive)
        if not isinstance(action, Intervention):
            return next(session.settle(branch, 1), None)
        done = session.intervene(branch, action, who)
        return done if isinstance(done, Step) else None


FixedRun = Mapping[int, FixedAction]
"""The author's actions by their positions. All other events follow from them."""


def action_of(step: Step) -> FixedAction | None:
    """Return the action that caused a step, or None if only time has passed."""
    if step.cause.intervention is not None:
        return FixedAction(step.position, step.time_us, step.cause.intervention.directive)
    return FixedAction(step.position, step.cause.settled_from_us, SETTLE) if step.is_settling else None


def parse_run(front: FrontMatter) -> FixedRun | None:
    """Parse a scenario's `run`, if it has one. Raises LessonError."""
    if "run" not in front.values:
        return None
    lines, run = front.values["run"], {}
    for line in lines if isinstance(lines, list) else [None]:
        action = _parse_action(line) if isinstance(line, str) else None
        if action is None:
            raise LessonError(front.places["run"], shown(str(line or lines)), _LEGAL, "run")
        run[action.position] = action
    return run


def _parse_action(line: str) -> FixedAction | None:
    found = _LINE.fullmatch(line)
    if found is None:
        return None
    try:
        action, time_us = parse_directive(found[3]), parse_duration(found[2])
    except (ScriptError, ValueError):
        return None
    is_valid = isinstance(action, Intervention) or action.directive == SETTLE
    return FixedAction(int(found[1]), time_us, action.directive) if is_valid else None
