"""Verifies a scenario's figures: each comes where its step ends, with notes that are true and point at something."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from app.learning.lessons.conditions import operand, predicate, value_of
from app.learning.lessons.figures import MAX_NOTES, StepNote, filled_note, is_true
from app.learning.lessons.model import Scenario
from app.learning.lessons.progress import Progress
from app.learning.lessons.questions.base import Question
from app.learning.lessons.views import SHOWN_IN, VIEWS, needed_views
from raft_core.ids import SERVER_NAMES
from raft_core.script import View
from raft_core.script.predicate import operands

_SERVERS = re.compile(r"S\d")
_ENTRIES = re.compile(r"(\w+):(?:\d+\.\.)?(\d+)")
_NEEDS = {"majority": "stage", "losses": "stage", "commit": "logs", "band": "logs", "progress": "logs"}
"""The view in which a named target is drawn."""


def false_notes(scenario: Scenario, at: int, progress: Progress, view: View) -> Iterator[str]:
    """Yield the problems of a step's figure, at the moment at which it is taken."""
    step, taken = scenario.steps[at], progress.figures[at]
    # The author of a fixed run has marked what was on the screen.
    if step.figure is None or (scenario.run is not None and not any(note.holds for note in step.figure.notes)):
        return
    where, views = f"step {step.id}: its figure", step.figure.views or needed_views(scenario.steps, at)
    notes = [filled_note(note, progress.known_in(at), view) for note in step.figure.notes]
    # Further notes are for other runs, such as those of another design.
    if len(taken.notes) < min(len(notes), MAX_NOTES):
        for written, note in zip(step.figure.notes, notes, strict=True):
            if note is None:
                yield f"{where} says {written.says!r}, but one of its placeholders has no value then"
            elif not is_true(note, view):
                yield f"{where} says {note.says!r}, but {_why_false(note, view)}"
    if step.figure.focus and not taken.focus:
        yield f"{where} has a server in its focus that does not exist then"
    for target in dict.fromkeys((*taken.focus, *(target for note in taken.notes for target in note.targets))):
        if problem := _why_missing(target, view, views):
            yield f"{where} points at {target}, but {problem}"


def misplaced_figure(at: int, progress: Progress, position: int) -> str:
    """Return why a step's figure is not at `position`, where its last action has ended, or "" if it is."""
    step, taken = progress.scenario.steps[at], progress.figures.get(at)
    if step.figure is None or not step.acts:
        return ""
    if step.is_detour and (early := [each for each in progress.scenario.questions if _is_early(each, at, progress)]):
        return f"step {step.id}: question {early[0].id} of a later step is asked during this detour; narrow its ask:"
    if taken is not None and taken.position == position:
        return ""
    # A design that the next step asks for at its start has been applied by now, after the figure.
    designs = [each for each in progress.scenario.questions if each.step == at + 1 and each.is_per_branch]
    if taken is not None and any(
        (asked := progress.asked(each.id)) and asked.position == taken.position for each in designs
    ):
        return ""
    found = "has not come" if taken is None else f"is at event {taken.position}"
    return (
        f"step {step.id}: its last action ends at event {position}, but its figure {found}; "
        "give the figure a when: that first holds there, or end the action at the figure"
    )


def _is_early(question: Question, at: int, progress: Progress) -> bool:
    return question.step > at and progress.asked(question.id) is not None


def _why_false(note: StepNote, view: View) -> str:
    return f"{note.holds!r} is false: {operands(predicate(note.holds, {}), view)}"


def _why_missing(target: str, view: View, views: Sequence[str]) -> str:
    """Return why a target is not in the picture, or "" if it is."""
    servers = _SERVERS.findall(target)
    members = [SERVER_NAMES[server.id] for server in view.world.members()]
    if unknown := [server for server in servers if server not in members]:
        return f"there is no {unknown[0]}"
    drawn = {*views, *(SHOWN_IN.get(each, each) for each in views)}
    if not drawn & (needed := _views_of(target)):
        return f"the step does not show the view {' or '.join(sorted(needed))}"
    if entries := _ENTRIES.fullmatch(target):
        # A place that one log has not filled yet is drawn if it is at most one beyond the longest log.
        last = max(value_of(f"{server}.last_index", view) or 0 for server in members)
        return f"the longest log ends at {last}" if int(entries[2]) > last + 1 else ""
    if ">" in target:
        ends = {(SERVER_NAMES[each.message.source], SERVER_NAMES[each.message.target]) for each in view.world.flights()}
        return "" if tuple(servers) in ends else "no such message is in flight"
    if target.endswith(".meter"):
        return "" if predicate(f"{servers[0]}.up and {servers[0]}.role != follower", {}).holds(view) else "it has none"
    if re.fullmatch(r"c\d+", target):
        return "" if operand(f"{target}.last").value(view) is not None else "that client has sent nothing"
    return ""


def _views_of(target: str) -> set[str]:
    """Return the views that draw a target."""
    name = target.partition(".")[0]
    if name in VIEWS or name in _NEEDS:
        return {_NEEDS.get(name, name)}
    if ":" in target or target.endswith((".commit", "removed")):
        return {"logs"}
    if target in ("leadership", "candidates"):
        return {"timeline", "stage", "logs"}
    return {"stage", "logs"} if _SERVERS.fullmatch(target) else {"stage"}
