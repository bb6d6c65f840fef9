"""Actions embedded in lesson text: `[Crash the leader]{crash {leader}; play until leaders = 1}`.

The lab renders an action as a button, and `lessons check` runs it too. An action is a sequence of Raft script lines,
optionally followed by `play`, `play 2s` or `play until PREDICATE`. `{name}` expands to a remembered value or to the
current value of a predicate operand, such as `{leader}`. `lead S1` makes a server the leader, whether or not there is
one already. `rewind` seeks to the start of the step, where the next action starts a new branch. In a scenario
with a fixed run, every action is `play to` and an event (see `fixed_run`).
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from app.learning.lessons.conditions import Scope, filled, operand, predicate
from app.learning.lessons.error import LessonError, Place, ScriptError, shown, within
from app.learning.lessons.lab_moves import LAB_MOVES
from raft_core.ids import SERVER_NAMES
from raft_core.script import View, parse_directive
from raft_core.sim.intervention import Intervention, Partition
from raft_core.units import parse_duration

SERVER_STATES: Final = {
    "follower": "follower",
    "candidate": "candidate",
    "down": "server that is down",
    "deposed": "leader that was replaced",
}
"""Placeholders for the first server in a given state, with their descriptions for error messages."""
REWIND: Final = "rewind"
LEAD: Final = "lead "
TRY: Final = "try "
"""Prefix that allows the last line of an action to be rejected."""
LEGAL: Final = "Raft script such as crash {leader}, then play, play 2s or play until PREDICATE; or rewind alone"
NO_OP_RULES: Final = {
    "crash": "not_running",
    "pause": "already_paused",
    "restart": "already_up",
    "resume": "not_paused",
    "timeout": "leads",
}
"""For each directive, the rule that rejects it when the server is already in the requested state."""
_NAMES: Final = re.compile(r"\{([^{}]*)\}")
_PLAY_TO: Final = re.compile(r"play to ([0-9]{1,9})")
_PLAY: Final = re.compile(r"play(?:\s+until\s+(?P<until>.+)|\s+(?P<time>\S+))?", re.DOTALL)


class NoSuchServerError(ValueError):
    """An action refers to a server that does not currently exist, such as `{leader}` when there is no leader."""

    def __init__(self, name: str) -> None:
        super().__init__(f"there is no {name} now")
        self.name = name


@dataclass(slots=True, frozen=True)
class StepAction:
    """A parsed action. Playback stops at the predicate `until`, after `for_us` or at the event `to`, if one is set."""

    text: str
    lines: tuple[str, ...]
    plays: bool = False
    until: str = ""
    for_us: int | None = None
    rewinds: bool = False
    tries: bool = False
    to: int | None = None


def is_no_op(line: str, rule: str) -> bool:
    """Return whether a rejected line can be skipped because the server is already in the requested state."""
    return NO_OP_RULES.get(line.split(maxsplit=1)[0]) == rule


def read_act(text: str) -> StepAction:
    """Parse an action. Raises LessonError with the column in `text`."""
    text = " ".join(text.split())
    if text == REWIND:
        return StepAction(text, (), rewinds=True)
    if found := _PLAY_TO.fullmatch(text):
        return StepAction(text, (), to=int(found[1]))
    lines: list[str] = []
    column = 1
    for part in text.split(";"):
        place = Place("", 1, column + len(part) - len(part.lstrip()))
        column += len(part) + 1
        line = part.strip()
        played = _PLAY.fullmatch(line)
        if not line or line == REWIND or (played is not None and column <= len(text)):
            raise LessonError(place, shown(line), LEGAL)
        if played is None:
            lines.append(line)
            continue
        return StepAction(text, tuple(lines), True, played["until"] or "", _duration(played["time"], place))
    if lines[-1].startswith(TRY):
        return StepAction(text, (*lines[:-1], lines[-1].removeprefix(TRY)), tries=True)
    return StepAction(text, tuple(lines))


def _duration(text: str | None, place: Place) -> int | None:
    if text is None:
        return None
    try:
        return parse_duration(text)
    except ValueError:
        raise LessonError(place, shown(text), "a time such as 2s, or until and a predicate") from None


def check_act(text: str, place: Place, scope: Scope) -> StepAction:
    """Parse an action and validate its directives and predicate. Raises ScriptError."""
    try:
        act = read_act(text)
        if scope.is_fixed != (act.to is not None):
            legal = "play to and an event, because the scenario has a run" if scope.is_fixed else LEGAL
            raise LessonError(Place("", 1, 1), shown(act.text), legal)
        examples = examples_of(act.text, scope)
        for line in act.lines:
            script = _lead_as_timeout(filled(line, examples))
            if LAB_MOVES.fullmatch(script):
                continue
            if not isinstance(action := parse_directive(script), Intervention):
                raise LessonError(Place("", 1, 1), shown(line), LEGAL)
            if isinstance(action, Partition) and action.clients:
                raise LessonError(Place("", 1, 1), shown(line), "only servers: a lesson's clients reach every server")
        if act.until:
            predicate(act.until, examples)
    except ScriptError as error:
        raise within(error, place) from None
    return act


def examples_of(text: str, scope: Scope) -> dict[str, str]:
    """Return a sample value for each placeholder, also if it is resolved at run time. Raises ScriptError if unknown."""
    examples = scope.examples
    for name in _NAMES.findall(text):
        if name not in examples:
            examples[name] = scope.members[0] if name in SERVER_STATES else scope.example(operand(name).text)
    return examples


def values_now(text: str, known: Mapping[str, str], view: View) -> dict[str, str]:
    """Return the remembered or current value of each placeholder in a text. Raises NoSuchServerError."""
    return {name: known.get(name) or _value(name, view) for name in _NAMES.findall(text)}


def filled_now(text: str, known: Mapping[str, str], view: View) -> str:
    """Expand the placeholders in a line or predicate with their current values. Raises NoSuchServerError."""
    line = filled(text, values_now(text, known, view))
    if line.startswith(LEAD) and operand("leader").value(view) not in (None, line.removeprefix(LEAD)):
        return f"transfer {line.removeprefix(LEAD)}"
    return _lead_as_timeout(line)


def _lead_as_timeout(line: str) -> str:
    """Translate `lead` into an election timeout, for use when no other server is the leader."""
    return f"timeout {line.removeprefix(LEAD)}" if line.startswith(LEAD) else line


def _value(name: str, view: View) -> str:
    value = _first_in_state(name, view) if name in SERVER_STATES else operand(name).value(view)
    if value is None:
        raise NoSuchServerError(SERVER_STATES.get(name, name))
    return str(value)


def _first_in_state(name: str, view: View) -> str | None:
    """Return the name of the first server in the state `name`. A candidate does not count as a follower."""
    leading = operand("leader").value(view)
    for at, server in enumerate(view.world.servers):
        if server is None:
            continue
        role = server.node.role_name if server.up else "down"
        if role == name or (name == "deposed" and role == "leader" and SERVER_NAMES[at] != leading):
            return SERVER_NAMES[at]
    return None
