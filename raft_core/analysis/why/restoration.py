"""The choice of the step from which *Try it with Raft's rule* uses Raft's rules.

The decision that caused a harm is often not the first wrong one, so a run that is repaired only there can still be
broken. But the earlier the repair, the more likely the run takes another course, in which the decision never comes up.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Final

from raft_core.analysis.reruns.other_run import OtherRun
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.departures import Departure, describe_departures, list_departures
from raft_core.analysis.why.harm_texts import Outcomes
from raft_core.analysis.why.harms import list_unsafe
from raft_core.analysis.work import Work
from raft_core.ids import ServerId, server_name
from raft_core.phrase import Phrase
from raft_core.sim.step import Step

MAX_COMPARED_STEPS: Final = 20
"""The number of a server's steps around the time of a decision, among which the same decision is looked for."""


@dataclass(slots=True, frozen=True)
class RaftDecision:
    """The step of the other run in which a server decides otherwise than under the changed rule."""

    position: int
    server: ServerId
    says: Phrase


def restore_rules(
    run: Run, decision: int, play: Callable[[OtherRun], Iterator[Step]]
) -> Work[tuple[OtherRun, RaftDecision]]:
    """Return a run with Raft's rules, preferring one that is safe, then has the decision, then has no finding.

    The rules are restored at the decision, before the first violation, or before the first departure of all.
    """
    attempts: list[tuple[tuple[bool, ...], OtherRun, RaftDecision]] = []
    positions = [decision]
    while positions:
        position = positions.pop(0)
        other, steps = (yield from OtherRun.with_raft(run, position)), list[Step]()
        for step in play(other):
            steps.append(step)
            yield
        same = _find_same_decision(other, steps, decision) if position < decision else None
        findings = [each for each in other.run.checks.findings if each.property != "liveness"]
        is_unsafe = bool(list_unsafe(other.run) or other.run.status.latest.wrong_answers)
        flaws = is_unsafe, position < decision and same is None, bool(findings)
        attempts.append((flaws, other, same or _describe_first_decision(other, steps)))
        if not any(flaws):
            break
        if position == decision and findings:
            earlier: list[int] = []
            for batch in list_departures(run, min(findings[0].position, decision - 1)):
                earlier += batch
                yield
            positions = list(dict.fromkeys(earlier[:1] + earlier[-1:]))
    return min(attempts, key=lambda attempt: attempt[0])[1:]


def _describe_first_decision(other: OtherRun, steps: list[Step]) -> RaftDecision:
    """Return the decision just before which the rules were restored. If Raft refuses an action, it has no step."""
    fork = other.run.branch.fork_position
    original = other.original.step(fork + 1)
    has_step = steps and (steps[0].time_us, steps[0].cause.directive) == (original.time_us, original.cause.directive)
    return _describe(describe_departures(other.original, fork + 1)[0], fork + 2 if has_step else fork + 1)


def _find_same_decision(other: OtherRun, steps: list[Step], decision: int) -> RaftDecision | None:
    """Return a step at about the time of a decision, in which the changed rule would make the same server err."""
    world, wrong = other.original.world(decision), describe_departures(other.original, decision)[0]
    original = other.original.step(decision).cause
    alike = [
        step
        for step in steps
        if (step.cause.kind, step.cause.server) == (original.kind, original.server)
        and abs(step.time_us - world.time_us) <= world.settings.election_timeout[0]
    ]
    for step in sorted(alike, key=lambda step: abs(step.time_us - world.time_us))[:MAX_COMPARED_STEPS]:
        for each in describe_departures(other.run, step.position, wrong.variants):
            if (each.server, each.rule) == (wrong.server, wrong.rule):
                return _describe(each, step.position)
    return None


def _describe(departure: Departure, position: int) -> RaftDecision:
    says = Outcomes.decided(server=server_name(departure.server), did=departure.instead.values["did"])
    return RaftDecision(position, departure.server, says)
