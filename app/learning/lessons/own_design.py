"""The protocol that a learner has put together from a lesson's repairs, and the explorer's attack on it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from app.learning.lessons.model import Lesson, Scenario
from app.learning.lessons.questions.repair import Repair
from raft_core.check import Finding
from raft_core.explore import run_schedule
from raft_core.explore.search import schedule_seed
from raft_core.script import parse, parse_directive
from raft_core.sim.intervention import SetSetting
from raft_core.sim.settings import changed

SEED: Final = 1
SERVERS: Final = (3, 5)
"""The sizes of the smallest and the largest cluster."""
_NO_EXTENSIONS: Final = (("pre_vote", "off"), ("check_quorum", "off"), ("leader_stickiness", "off"))
"""The explorer draws these settings at random, but a design has them only if a repair turns them on."""


@dataclass(slots=True, frozen=True)
class Decision:
    """The rule that is in force for a round. An open round has the rule that it begins with."""

    scenario: str
    is_open: bool
    variant: tuple[str, ...]
    settings: tuple[tuple[str, str], ...] = ()


@dataclass(slots=True, frozen=True)
class Break:
    """A violated property. `scenario` is an open round without whose rule the schedule does no harm, if any."""

    finding: Finding
    scenario: str | None


def design_of(lesson: Lesson, choices: Mapping[str, str]) -> list[Decision]:
    """Return a decision for each round. `choices` has the ID of a correct option by `scenario/question`.

    Raises KeyError with the key of any other choice.
    """
    rounds = {f"{scenario.id}/{repair.id}": (scenario, repair) for scenario, repair in lesson.rounds}
    for key, choice in choices.items():
        if key not in rounds or choice not in rounds[key][1].accepted:
            raise KeyError(key)
    return [_decide(scenario, repair, choices.get(key)) for key, (scenario, repair) in rounds.items()]


def departures(scenario: Scenario, repair: Repair) -> list[str]:
    """Return the IDs of a round's correct options that are not Raft's rule."""
    return [choice for choice in repair.accepted if _decide(scenario, repair, choice).variant]


def _decide(scenario: Scenario, repair: Repair, choice: str | None) -> Decision:
    lines = repair.accepted[choice].do if choice is not None else ()
    pairs = tuple(pair for act in map(parse_directive, lines) if isinstance(act, SetSetting) for pair in act.pairs)
    settings = changed(parse(scenario.setup, scenario.id).scenario.settings, pairs)
    others = tuple(pair for pair in pairs if pair[0] != "variant")
    return Decision(scenario.id, choice is None, settings.variant, others)


def attack_design(design: Sequence[Decision], first: int, count: int) -> tuple[int, Break | None]:
    """Run consecutive schedules until one breaks the design. Return the number that it survived, and the break."""
    for survived in range(count):
        if (finding := _run(design, first + survived)) is not None:
            return survived, _blame(design, first + survived, finding)
    return count, None


def _blame(design: Sequence[Decision], number: int, finding: Finding) -> Break:
    """Give the open rounds Raft's rules, from the last one on, for as long as the schedule still does harm."""
    needed = None
    for suspect in reversed([each for each in design if each.is_open]):
        others = [each for each in design if each is not suspect]
        if (remaining := _run(others, number)) is not None:
            design, finding = others, remaining
        else:
            needed = suspect.scenario
    return Break(finding, needed)


def _run(design: Sequence[Decision], number: int) -> Finding | None:
    pairs = (*_NO_EXTENSIONS, *(pair for each in design for pair in each.settings))
    outcome = run_schedule(
        schedule_seed(SEED, number),
        tuple(name for each in design for name in each.variant),
        *SERVERS,
        converge=True,
        adapt=lambda drawn: replace(drawn, settings=changed(drawn.settings, pairs)),
    )
    return next(iter(outcome.findings), None)
