"""`order`: in which order will these things happen?"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, ClassVar, Final

from app.common.texts import Parts
from app.learning.lessons.conditions import filled
from app.learning.lessons.error import ScriptError
from app.learning.lessons.event_pattern import event_pattern
from app.learning.lessons.judging import Asked, Judge, RunPoint
from app.learning.lessons.questions.base import FixedFeedback, Question, SolutionOutcome
from app.learning.lessons.shuffle import shuffled
from raft_core.sim.step import Step

if TYPE_CHECKING:
    from app.learning.lessons.questions.source import QuestionSource

MAX_ITEMS: Final = 7


@dataclass(slots=True, frozen=True)
class Item:
    """An item of an ordering question. It occurs when the predicate `when` first holds, or when `event` matches."""

    id: str
    says: str
    when: str | None
    event: str | None


@dataclass(slots=True, frozen=True)
class Order(FixedFeedback):
    """A question answered by ordering items, separated by commas. In the outcome, `=` joins simultaneous items."""

    items: tuple[Item, ...]

    kind = "order"
    own_fields = ("because", "instead")
    inner_fields: ClassVar[Mapping[str, tuple[str, ...]]] = {"item": ("when", "event")}

    @classmethod
    def parse(cls, source: QuestionSource) -> Order:
        items = tuple(map(_parse_item, source.inner("item", MAX_ITEMS)))
        given, ids = source.words("answer"), [item.id for item in items]
        for word in given:
            source.check_answer(word, ids, "item of this question")
        if sorted(given) != sorted(ids):
            raise source.invalid("answer", f"every item once: {', '.join(ids)}, in their order")
        return cls(**source.common, **source.fixed_feedback(), answer=",".join(given), items=items)

    def accepts(self, choice: str, candidates: Sequence[str]) -> bool:
        return sorted(choice.split(",")) == sorted(item.id for item in self.items)

    def legal(self, candidates: Sequence[str]) -> str:
        return Parts.items_in_order(", ".join(item.id for item in self.items))

    def is_right(self, choice: str, came_true: str) -> bool:
        """Return whether the items are in chronological order. Simultaneous items may be in any order."""
        rank = {item: at for at, group in enumerate(came_true.split(",")) for item in group.split("=")}
        ranks = [rank[item] for item in choice.split(",")]
        return ranks == sorted(ranks)

    def watch(self, judge: Judge, asked: Asked, moment: RunPoint) -> Asked:
        if moment.position <= asked.position:
            return asked
        known = {item for item, _ in asked.seen}
        fresh = [item for item in self.showing(judge, asked, moment) if item not in known]
        return replace(asked, seen=(*asked.seen, *((item, moment.position) for item in fresh))) if fresh else asked

    def showing(self, judge: Judge, asked: Asked, moment: RunPoint) -> list[str]:
        return [
            item.id
            for item in self.items
            if (item.when is not None and judge.holds(item.when, asked.values, moment.view))
            or (item.event is not None and _happened(filled(item.event, asked.values), moment.step))
        ]

    def decide(self, judge: Judge, asked: Asked, moment: RunPoint) -> str | None:
        if len(asked.seen) < len(self.items):
            return None
        positions = sorted({position for _, position in asked.seen})
        return ",".join("=".join(item for item, at in asked.seen if at == position) for position in positions)

    def describe(self, choice: str) -> str:
        says = dict(self.labels())
        groups = [[says.get(item, item) for item in group.split("=")] for group in choice.split(",")]
        return ", then ".join(" together with ".join(group) for group in groups)

    def labels(self) -> list[tuple[str, str]]:
        """Return the items shuffled, and never in the right order."""
        says = {item.id: item.says for item in self.items}
        mixed = shuffled(self.id, says)
        if mixed == self.answer.split(","):
            mixed.reverse()
        return [(item, says[item]) for item in mixed]

    def check_decided(self, decision: SolutionOutcome) -> str:
        for group in decision.came_true.split(","):
            if "=" in group:
                return f"items {group.replace('=', ' and ')} come true at the same moment"
        return Question.check_decided(self, decision)


def _parse_item(source: QuestionSource) -> Item:
    if source.either("when", "event", "an item that nothing makes true") == "event":
        return Item(source.block.name, source.prose(), None, source.scope.event(source.required("event")))
    return Item(source.block.name, source.prose(), source.predicate("when"), None)


def _happened(event: str, step: Step | None) -> bool:
    try:
        return step is not None and event_pattern(event).matches(step)
    except ScriptError:
        return False
