"""The layout of a step. Its field `shows` is `PARTS only VIEWS at TARGETS`, where each clause is optional."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from app.learning.lessons.blocks import Block, BlockField
from app.learning.lessons.error import LessonError, shown, unknown_word
from app.learning.lessons.model import Step, StepLayout
from raft_core.ids import SERVER_NAMES

PARTS: Final = ("stage", "terms", "logs", "timeline", "clients", "inspector", "tools")
"""The parts of the lab. A scenario that begins with `shows: stage` adds the others one by one."""
PANELS: Final = ("stage", "actions", "clients", "logs", "timeline", "inspector")
"""The panels that can be folded."""
SHOWN_IN: Final = {
    "spacetime": "stage",
    "events": "logs",
    "state": "inspector",
    "why": "inspector",
    "safety": "inspector",
    "metrics": "inspector",
}
"""The views that share a panel, and their panels."""
PICTURES: Final[tuple[str, ...]] = (
    "majorities",
    "old-and-new",
    "leases",
    "election-times",
    "live-lease",
    "waterfall",
    "lamps",
    "operations",
    "fencing",
    "handover",
)
"""The pictures made for one idea. static/js/views/pictures/pictures.js has the same names."""
SHEET: Final = "sheet"
"""The rules that the learner has found in a lesson's repairs. It appears below the step's text."""
VIEWS: Final = (*PANELS, *SHOWN_IN, *PICTURES, SHEET)
DEFAULT_VIEWS: Final = ("stage", "clients", "logs")

SUBJECTS: Final = ("client", "votes", "disk", "copies", "values", "members", "snapshots", "clocks")
"""The subjects of the stage. static/js/views/stage/subjects.js has the same names."""
MAX_SUBJECTS: Final = 2

GESTURES: Final = ("servers", "links", "partitions", "messages", "members", "client")
"""The kinds of action on the stage. static/js/input/gestures.js has their verbs."""


NAMED_TARGETS: Final = ("leader", "majority", "commit", "leadership", "progress")
_TARGET: Final = re.compile(r"S\d+|S\d+-S\d+|(?:S\d+|leader|all):\d{1,6}(?:\.\.\d{1,6})?")
_CLAUSES: Final = re.compile(r"(?P<parts>.*?)(?:\bonly\b(?P<views>.*?))?(?:\bat\b(?P<targets>.*))?", re.DOTALL)


def parse_layout(step: Block) -> StepLayout:
    """Parse a step's fields `shows`, `subjects`, `viewpoint` and `gestures`."""
    return replace(
        parse_shows(step.fields.get("shows")),
        subjects=parse_subjects(step.fields.get("subjects")),
        viewpoint=parse_viewpoint(step.fields.get("viewpoint")),
        gestures=parse_gestures(step.fields.get("gestures")),
    )


def parse_shows(field: BlockField | None) -> StepLayout:
    """Parse a step's `shows`. Raise ScriptError for an unknown word or an empty clause."""
    found = _CLAUSES.fullmatch(field.value) if field is not None else None
    if field is None or found is None:
        return StepLayout()
    parts, views, targets = (tuple((clause or "").split()) for clause in found.groups())
    for words, legal, kind in ((parts, PARTS, "part of the lab"), (views, VIEWS, "view")):
        for word in words:
            if word not in legal:
                raise unknown_word(field.place, word, legal, kind)
    if found["views"] is not None and not views:
        raise LessonError(field.place, "'only' without a view", ", ".join(VIEWS))
    legal_targets = ", ".join(("S1", "S1-S2", "S1:4", "S1:4..7", "leader:4", "all:4", *NAMED_TARGETS))
    if found["targets"] is not None and not targets:
        raise LessonError(field.place, "'at' without a target", legal_targets)
    for target in targets:
        if target not in NAMED_TARGETS and not _TARGET.fullmatch(target):
            raise LessonError(field.place, shown(target), legal_targets)
    return StepLayout(parts, views, targets)


def parse_views(field: BlockField | None) -> tuple[str, ...]:
    """Parse a figure's `shows`, which is only a list of views."""
    if field is None:
        return ()
    words = tuple(field.value.split())
    for word in words or ("",):
        if word not in VIEWS:
            raise unknown_word(field.place, word, VIEWS, "view")
    return words


def parse_subjects(field: BlockField | None) -> tuple[str, ...]:
    """Parse a step's `subjects`. The client has a place of its own, so it does not count towards the maximum."""
    if field is None:
        return ()
    words = tuple(dict.fromkeys(field.value.split()))
    for word in words or ("",):
        if word not in SUBJECTS:
            raise unknown_word(field.place, word, SUBJECTS, "subject")
    if len(set(words) - {"client"}) > MAX_SUBJECTS:
        raise LessonError(field.place, f"{len(words)} subjects", f"at most {MAX_SUBJECTS} besides client")
    return words


def parse_gestures(field: BlockField | None) -> tuple[str, ...] | None:
    """Parse a step's `gestures`, which is `none` or a list of kinds. Return None if the step allows all."""
    if field is None:
        return None
    words = tuple(field.value.split())
    if words == ("none",):
        return ()
    for word in words or ("",):
        if word not in GESTURES:
            raise unknown_word(field.place, word, (*GESTURES, "none"), "gesture")
    return words


def parse_viewpoint(field: BlockField | None) -> str | None:
    """Parse a step's `viewpoint`, which is the name of a server."""
    if field is not None and field.value not in SERVER_NAMES[1:]:
        raise unknown_word(field.place, field.value, SERVER_NAMES[1:], "server")
    return field.value if field is not None else None


def introduced_parts(steps: Sequence[Step], at: int) -> tuple[str, ...]:
    """Return the parts that a step introduces to beginners, including the panels of its views."""
    if not steps[0].layout.shows:
        return ()
    panels = (SHOWN_IN.get(view, view) for view in steps[at].layout.views)
    return tuple(dict.fromkeys((*steps[at].layout.shows, *(panel for panel in panels if panel in PARTS))))


def needed_views(steps: Sequence[Step], at: int) -> tuple[str, ...]:
    """Return the views that a step needs, the most important one first."""
    return steps[at].layout.views or _default_views(steps, at)


def folded_panels(views: Sequence[str]) -> list[str]:
    """Return the panels that none of the views needs."""
    needed = {SHOWN_IN.get(view, view) for view in views}
    return [panel for panel in PANELS if panel not in needed]


def _default_views(steps: Sequence[Step], at: int) -> tuple[str, ...]:
    if steps[0].layout.shows:
        # The author has chosen what a beginner sees, so all of it stays open.
        introduced = {part for step in steps[: at + 1] for part in step.layout.shows}
        return tuple(panel for panel in PANELS if panel == "stage" or panel in introduced)
    return (*DEFAULT_VIEWS, "timeline") if any(act.rewinds for act in steps[at].acts) else DEFAULT_VIEWS
