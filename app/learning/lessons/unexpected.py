"""Finds the interventions in a run that the lesson did not ask for.

They never decide a grade. They tell the learner why the run differs from the text.
"""

from __future__ import annotations

import html
import re
from bisect import bisect_left
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from functools import lru_cache
from itertools import islice
from typing import Final

from app.learning.lessons.acts import LEAD, NO_OP_RULES, StepAction, read_act
from app.learning.lessons.designing import WHO
from app.learning.lessons.error import ScriptError
from app.learning.lessons.model import Scenario, Step
from raft_core.script import parse_directive
from raft_core.sim.timeline import Recorded

MAX_RECORDS: Final = 300
"""The number of interventions that are examined. A run with more has long left its lesson."""
HARMLESS_VERBS: Final = ("client", "deliver", "heartbeat")
"""The verbs that only do what happens in a healthy cluster anyway. `make frame-types` copies them for the browser."""
_HINTED_ACTION: Final = re.compile(r'data-do="([^"]*)"')
_PIECES: Final = {"partition": ("isolate", "partition", "cut"), "heal": ("heal", "partition", "isolate")}
"""The verbs of the gestures that lead to a partition or to a complete heal, one server or link at a time."""
_LEADER_FAULTS: Final = ("crash {leader}", "pause {leader}", "isolate {leader}")
_ANY_SERVER: Final = "S9"
_PLACEHOLDER: Final = re.compile(r"\{[^{}]*\}")


def unexpected_records(
    scenario: Scenario, began: Sequence[int], records: Iterable[Recorded], leader_at: Callable[[int], str]
) -> list[Recorded]:
    """Return the learner's interventions that no action of a step so far accounts for.

    Each line of an action accounts for one intervention. Nothing is unexpected in a step that leaves the way to the
    learner. Neither are the gestures that build a partition or a heal piece by piece, nor the step's own lines when the
    learner tries a button again that something else has spoiled. `leader_at` returns the leader at a position.
    """
    found: list[Recorded] = []
    expected: list[str] = []
    steps_read = 0
    for record in islice(records, MAX_RECORDS):
        steps_begun = max(1, bisect_left(began, record.position))
        for at in range(steps_read, steps_begun):
            if at > 1 and scenario.steps[at - 2].is_detour:
                # The step in between has left the detour's branch, so the detour's lines are no longer to come.
                expected = list((Counter(expected) - Counter(_lines_of(scenario.steps[at - 2]))).elements())
            expected += _lines_of(scenario.steps[at])
        steps_read = steps_begun
        if record.who == WHO:
            continue
        current, directive = scenario.steps[steps_begun - 1], _canonical(record.directive)
        match = next((line for line in expected if _matches(line, record, leader_at)), None)
        if match is not None:
            expected.remove(match)
        elif found and any(_matches(line, record, leader_at) for line in _lines_of(current)):
            continue
        elif current.acts and not current.solution and not _is_on_the_way(directive, current, expected):
            found.append(record)
    return found


def last_action(step: Step, records: Iterable[Recorded], leader_at: Callable[[int], str]) -> StepAction | None:
    """Return the action that the last of a step's interventions has completed, or None."""
    lines = [(act, at, line) for act in step.acts for at, line in enumerate(act.lines)]
    done, found = 0, None
    for record in islice(records, MAX_RECORDS):
        # Several actions of a step may have the same line, so they are matched in order.
        found = next((index for index in range(done, len(lines)) if _matches(lines[index][2], record, leader_at)), None)
        done = done if found is None else found + 1
    if found is None:
        return None
    act, at, _ = lines[found]
    # An action leaves out a line that would change nothing.
    return act if all(line.startswith((LEAD, *NO_OP_RULES)) for line in act.lines[at + 1 :]) else None


def is_harmless(directive: str) -> bool:
    """Return whether an open question can still be answered after this unexpected directive."""
    return directive.partition(" ")[0] in HARMLESS_VERBS


def _matches(line: str, record: Recorded, leader_at: Callable[[int], str]) -> bool:
    """Return whether an intervention does what a line of an action asks for."""
    directive = _canonical(record.directive)
    if not _pattern(line).fullmatch(directive):
        return False
    # If a follower's crash counted as the leader's, the lesson's own action would be reported in its place.
    return line not in _LEADER_FAULTS or directive == line.format(leader=leader_at(record.position - 1))


def _is_on_the_way(directive: str, step: Step, expected: Sequence[str]) -> bool:
    """Return whether a directive can be one piece of a line of the step that is still to be done."""
    verb, _, link = directive.partition(" ")
    for line in _lines_of(step):
        wanted, _, server = line.partition(" ")
        if line not in expected:
            continue
        if verb in _PIECES.get(wanted if wanted == "partition" else line, ()):
            return True
        if (wanted, verb) == ("isolate", "cut") and (server in link or _PLACEHOLDER.fullmatch(server)):
            return True
    return False


@lru_cache(maxsize=2_048)
def _canonical(directive: str) -> str:
    """Return the same text for all ways to write one partition."""
    if not directive.startswith("partition "):
        return directive
    sides = sorted(sorted(side.split()) for side in directive.removeprefix("partition ").split("|"))
    alone = [side[0] for side in sides if len(side) == 1]
    if len(sides) == 2 and len(alone) == 1:
        return f"isolate {alone[0]}"
    return "partition " + " | ".join(map(" ".join, sides))


def _lines_of(step: Step) -> list[str]:
    if step.solution:
        return []
    return [*(line for act in step.acts for line in act.lines), *_hinted_lines(step.hints)]


@lru_cache(maxsize=2_048)
def _hinted_lines(hints: tuple[str, ...]) -> tuple[str, ...]:
    acts = (read_act(html.unescape(text)) for hint in hints for text in _HINTED_ACTION.findall(hint))
    return tuple(line for act in acts for line in act.lines)


@lru_cache(maxsize=2_048)
def _pattern(line: str) -> re.Pattern[str]:
    """Return a pattern for the directives that a line of an action can turn into."""
    if line.startswith(LEAD):
        return re.compile(f"(timeout|transfer) {_PLACEHOLDER.sub('.+', line.removeprefix(LEAD))}")
    try:
        # Parsing puts a line into the form in which a run records it. Most placeholders stand for a server.
        parts = _canonical(parse_directive(_PLACEHOLDER.sub(_ANY_SERVER, line)).directive).split(_ANY_SERVER)
    except ScriptError:
        parts = _PLACEHOLDER.split(line)
    return re.compile(".+".join(map(re.escape, parts)))
