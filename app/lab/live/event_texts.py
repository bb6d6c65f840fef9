"""The sentences that steps carry to browsers, which are those of the Why tab.

All viewers share a step, so a sentence is sent as the key of its text, and each browser translates it.
"""

from __future__ import annotations

from typing import Final

from app.learning.explain.sentences import LINKS, event_detail, event_text, links_sentence
from raft_core.descriptions.table import TABLE
from raft_core.descriptions.values import FOUND
from raft_core.phrase import value_document
from raft_core.sim.step import Step
from raft_core.sim.world import World
from raft_core.trace.events import step_document
from raft_core.trace.parts import Document

LINK_EVENTS: Final = frozenset(kind for kind, *_ in LINKS)


def described_step(step: Step, world: World) -> Document:
    """Serialize a step, with the `sentence` and `detail` of its events. `world` is the world that the step produced.

    To keep frames small, a sentence leaves out the values that are fields of its event. The first event about a link
    has one sentence for all of them.
    """
    document = step_document(step)
    has_links = False
    for event, described in zip(step.events, document["events"], strict=True):
        if type(event) not in TABLE:
            continue
        if type(event) in LINK_EVENTS:
            if not has_links and (links := links_sentence(step)):
                described["sentence"], has_links = links.document(), True
        elif text := event_text(step, event):
            values = {field: value_document(FOUND[field](event)) for field in text.fields if field in FOUND}
            described["sentence"] = {"key": text.key, "values": values}
            if detail := event_detail(world, event):
                described["detail"] = detail.document()
    return document
