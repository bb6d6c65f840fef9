"""The sentences that steps carry to browsers, which are those of the Why tab.

All viewers share a step, so a sentence is sent as the key of its text, and each browser translates it.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache

from app.learning.explain.sentences import DETAILED, event_detail, event_text
from raft_core.analysis.facts.action_sentences import describe_action, describe_links, describe_setting
from raft_core.analysis.facts.actions import find_action
from raft_core.analysis.status.model import WrongAnswer
from raft_core.descriptions.table import TABLE
from raft_core.descriptions.values import FOUND
from raft_core.event import Event, LinkCut, LinkHealed, SettingChanged
from raft_core.phrase import Text, value_document
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch, Timeline
from raft_core.sim.world import World
from raft_core.trace.events import step_document
from raft_core.trace.parts import Document


def described_step(step: Step, world: World, wrong_answers: Sequence[WrongAnswer]) -> Document:
    """Serialize a step, with the `sentence` and `detail` of its events. `world` is the world that the step produced.

    To keep frames small, a sentence leaves out the values that are fields of its event. The first event that cuts or
    heals a link has one sentence for all of them.
    """
    document = step_document(step)
    has_links = False
    for event, described in zip(step.events, document["events"], strict=True):
        kind = type(event)
        if kind not in TABLE:
            continue
        if kind is LinkCut or kind is LinkHealed:
            if not has_links:
                described["sentence"], has_links = describe_links([step]).document(), True
        elif type(event) is SettingChanged:
            described["sentence"] = describe_setting(event).document()
        elif text := event_text(step, event):
            described["sentence"] = _sentence(text, event)
            if kind in DETAILED and (detail := event_detail(world, event, wrong_answers)):
                described["detail"] = detail.document()
    return document


def action_document(timeline: Timeline, branch: Branch, position: int) -> Document | None:
    """Serialize the action that has a line at a position, as far as it has been done then."""
    if (action := find_action(timeline, branch, position, position)) is None:
        return None
    says = describe_action(timeline, branch, action)
    return {"first": action.first, "kind": action.kind, "sentence": says.document()}


def _sentence(text: Text, event: Event) -> Document:
    derived = _derived_fields(text)
    return {
        "key": text.key,
        "values": {field: value_document(FOUND[field](event)) for field in derived} if derived else {},
    }


@cache
def _derived_fields(text: Text) -> list[str]:
    """Return the values to send. The browser formats `indices` itself, because under load most steps have some."""
    return [field for field in text.fields if field in FOUND and field != "indices"]
