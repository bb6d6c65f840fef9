"""The decisions of `raft_core.analysis.decisions` as the lab draws them."""

from __future__ import annotations

from collections.abc import Sequence

from app.common.languages import Words
from app.common.wire.server import DecisionFigure
from raft_core.analysis.decisions.find import list_decisions
from raft_core.analysis.decisions.places import describe_decision
from raft_core.explain import Verdict
from raft_core.programs.account import account_of
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch, Timeline
from raft_core.sim.world import World


def find_decision(timeline: Timeline, branch: Branch, position: int, t: Words) -> DecisionFigure | None:
    """Return the figure of a step's decision. For a student's program, that is what Raft's rule decides."""
    if (step := timeline.step(branch, position)) is None:
        return None
    before, after = timeline.world(branch, position - 1), timeline.world(branch, position)
    if (verdicts := timeline.explain(branch, position)) or timeline.start.external is None or not step.cause.server:
        return decision_document(before, step, verdicts, after, t)
    answer = account_of(before, after, step.cause.server, timeline.steps(branch)[: position - 1])
    decision = answer.find_decision(after) if answer is not None else None
    return DecisionFigure.model_validate(describe_decision(decision, after, t)) if decision is not None else None


def decision_document(
    before: World, step: Step, verdicts: Sequence[Verdict], shown: World, t: Words
) -> DecisionFigure | None:
    """Return the figure of the most important decision among a step's verdicts, in the world that is `shown`."""
    decisions = list_decisions(before, step, verdicts)
    return DecisionFigure.model_validate(describe_decision(decisions[0], shown, t)) if decisions else None
