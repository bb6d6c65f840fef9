"""Conversion of a run in the lab to buttons."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Final

from app.common.wire.material import MAX_BUTTONS, MAX_WAIT_MS, Draft
from app.teaching.drafts.playing import play, solution_of
from app.teaching.drafts.texts import DraftErrors, DraftLabels
from app.teaching.drafts.waits import shorten_waits
from raft_core.script import Script, format_scenario
from raft_core.script.parse import parse, parse_for_lesson
from raft_core.script.run import run_silently
from raft_core.sim.intervention import Intervention, InvokeClient
from raft_core.sim.scenario import DEFAULT_LESSON_EDITION

LAST_WAIT_MS: Final = 5_000
"""The time after the last action if the run ends with it, so that students see its effect."""
MAX_JOINED: Final = 8
JOINED_VERBS: Final = ("crash", "restart", "cut", "heal")
"""Actions that share a button if they happen at the same instant."""
LABELS: Final[dict[str, Callable[[str], str]]] = {
    "crash": DraftLabels.crash,
    "restart": DraftLabels.restart,
    "pause": DraftLabels.pause,
    "resume": DraftLabels.resume,
    "isolate": DraftLabels.isolate,
    "cut": DraftLabels.cut,
    "heal": lambda _: DraftLabels.heal(),
    "partition": DraftLabels.partition,
    "timeout": DraftLabels.timeout,
}


@dataclass(slots=True, frozen=True)
class _Run:
    """A cluster, its interventions and its end. Times are rounded up to milliseconds."""

    setup: str
    actions: list[tuple[int, Intervention]]
    end_ms: int

    def continues(self, other: _Run) -> bool:
        """Return whether this run begins with the whole of another."""
        shared = len(other.actions)
        following_ms = self.actions[shared][0] if len(self.actions) > shared else self.end_ms
        return (self.setup, self.actions[:shared]) == (other.setup, other.actions) and following_ms >= other.end_ms


def record(draft: Draft, script: str) -> dict[str, object]:
    """Return the buttons of a run as a `Recording`. Raises ScriptError and ValueError."""
    new = _read_run(parse(script, "script"))
    played = play(draft)
    earlier = played.setup + solution_of(draft, played)
    old = _read_run(parse_for_lesson(earlier, "script"))
    continues = new.continues(old)
    actions, start_ms = (new.actions[len(old.actions) :], old.end_ms) if continues else (new.actions, 0)
    groups: list[tuple[int, list[Intervention]]] = [] if actions and actions[0][0] == start_ms else [(start_ms, [])]
    for time_ms, action in actions:
        if groups and groups[-1][0] == time_ms and _can_join(groups[-1][1], action):
            groups[-1][1].append(action)
        else:
            groups.append((time_ms, [action]))
    end_ms = new.end_ms + (LAST_WAIT_MS if actions and actions[-1][0] == new.end_ms else 0)
    times_ms, pressed = [*(time_ms for time_ms, _ in groups), end_ms], [group for _, group in groups]
    session = run_silently(parse_for_lesson(earlier if continues else new.setup, "script")).session
    totals_ms = shorten_waits(session, pressed, [until_ms - time_ms for time_ms, until_ms in pairwise(times_ms)])
    buttons = []
    for group, total_ms in zip(pressed, totals_ms, strict=True):
        waits = [min(MAX_WAIT_MS, total_ms - at) for at in range(0, total_ms, MAX_WAIT_MS)]
        for number, wait_ms in enumerate(waits or ([0] if group else [])):
            own = [] if number else group
            buttons.append(
                {"label": _label(own), "script": "; ".join(each.directive for each in own), "wait_ms": wait_ms}
            )
    if len(buttons) > MAX_BUTTONS:
        raise ValueError(DraftErrors.too_many_actions(MAX_BUTTONS))
    return {"setup": new.setup, "buttons": buttons, "continues": continues}


def _read_run(script: Script) -> _Run:
    outcome = run_silently(script)
    records = outcome.session.timeline.recorded(outcome.branch)
    actions = [(_to_ms(each.time_us), each.intervention) for each in records if each.intervention is not None]
    return _Run(format_scenario(script.scenario, DEFAULT_LESSON_EDITION), actions, _to_ms(outcome.branch.now_us))


def _to_ms(time_us: int) -> int:
    return -(-time_us // 1_000)


def _verb(action: Intervention) -> str:
    return action.directive.partition(" ")[0]


def _can_join(group: Sequence[Intervention], action: Intervention) -> bool:
    return 0 < len(group) < MAX_JOINED and _verb(action) in JOINED_VERBS and _verb(group[0]) == _verb(action)


def _label(group: Sequence[Intervention]) -> str:
    if not group:
        return DraftLabels.wait()
    first = group[0]
    if isinstance(first, InvokeClient) and first.op == "put":
        return DraftLabels.write(key=first.key, value=first.value or "")
    if isinstance(first, InvokeClient) and first.op == "get":
        return DraftLabels.read(first.key)
    if _verb(first) not in LABELS:
        return first.directive.capitalize()[0] + first.directive[1:]
    return LABELS[_verb(first)](", ".join(each.directive.partition(" ")[2] for each in group))
