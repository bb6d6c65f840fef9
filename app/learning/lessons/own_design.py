"""The protocol that a learner has put together from a lesson's repairs, and the explorer's attack on it."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Final

from app.learning.lessons.attacks import moves_under
from app.learning.lessons.model import Lesson, Scenario
from app.learning.lessons.questions.form import RuleForm
from app.learning.lessons.questions.repair import Repair
from raft_core.check import Finding
from raft_core.configuration import RECONFIGURE
from raft_core.explore import run_schedule
from raft_core.explore.case import case_of, play, script_of
from raft_core.explore.schedule import Outcome
from raft_core.explore.search import schedule_seed
from raft_core.phrase import Text, Texts
from raft_core.script import parse_directive
from raft_core.script.parse import parse, parse_for_lesson
from raft_core.script.run import run_silently
from raft_core.settings import changed
from raft_core.sim.intervention import ChangeMembership, Intervention, InvokeClient, SetSetting

SEED: Final = 1
SERVERS: Final = (3, 5)
"""The sizes of the smallest and the largest cluster."""
_NO_EXTENSIONS: Final = (("pre_vote", "off"), ("check_quorum", "off"), ("leader_stickiness", "off"))
"""The explorer draws these settings at random, but a design has them only if a repair turns them on."""
_NEW_LEADER: Final = """cluster S1 S2 S3 timing=classroom timers=manual latency=300ms fsync=0us {settings}
client c1 retry=off timeout=10s
timeout S1; run 2s; client c1 put x 1 to=S1; run 2s
crash S1; run 1s; timeout S2; run 2s
{request}
heartbeat S2; run 2s; heartbeat S2; run 2s; heartbeat S2; run 2s
"""
"""A request to a new leader while nobody writes. The explorer's clients always write, which hides this case."""


class Clashes(Texts):
    """The requests that a safe design can leave waiting."""

    read = Text(
        "A read waits until somebody writes. The new leader answers only after committing an entry from its own term, "
        "and there isn't one yet."
    )
    change = Text(
        "The failed server can't be removed until somebody writes. The new leader must first commit an entry from its "
        "own term, and there isn't one yet."
    )


@dataclass(slots=True, frozen=True)
class RuleInForce:
    """The rule that is in force for a round. An open round has the rule that it begins with.

    If the round decides how clients read, `read` is that way. If it decides how members change, `change` is the move.
    """

    scenario: str
    is_open: bool
    variant: tuple[str, ...]
    settings: tuple[tuple[str, str], ...] = ()
    read: str = ""
    change: str = ""


@dataclass(slots=True, frozen=True)
class Break:
    """A violated property. `scenario` is an open round without whose rule the schedule does no harm, if any.

    A design without open rounds has the `script` of the run instead, and the rounds whose rules `clash`: another
    accepted rule in any one of them avoids the harm.
    """

    finding: Finding
    scenario: str | None
    clash: tuple[str, ...] = ()
    script: str | None = None


def design_of(lesson: Lesson, choices: Mapping[str, str]) -> list[RuleInForce]:
    """Return a decision for each round. `choices` has the ID of a correct option by `scenario/question`.

    Raises KeyError with the key of any other choice.
    """
    rounds = {f"{scenario.id}/{repair.id}": (scenario, repair) for scenario, repair in lesson.rounds}
    for key, choice in choices.items():
        if key not in rounds or choice not in rounds[key][1].accepted:
            raise KeyError(key)
    return [_decide(scenario, repair, choices.get(key)) for key, (scenario, repair) in rounds.items()]


def accepted_decisions(lesson: Lesson) -> list[RuleInForce]:
    """Return the decision for each accepted rule of each round."""
    return [_decide(scenario, repair, rule) for scenario, repair in lesson.rounds for rule in repair.right_options]


def departures(scenario: Scenario, repair: Repair) -> list[str]:
    """Return the IDs of a round's correct options that are not Raft's rule."""
    return [choice for choice in repair.accepted if _decide(scenario, repair, choice).variant]


def _decide(scenario: Scenario, repair: Repair, choice: str | None) -> RuleInForce:
    start = repair.option(repair.start) if isinstance(repair, RuleForm) else None
    option = repair.accepted[choice] if choice is not None else start
    acts = map(parse_directive, option.do if option is not None else ())
    pairs = tuple(pair for act in acts if isinstance(act, SetSetting) for pair in act.pairs)
    settings = changed(
        parse_for_lesson(scenario.setup, scenario.id).scenario.settings, pairs if choice is not None else ()
    )
    others = tuple(pair for pair in pairs if pair[0] != "variant")
    moves = moves_under(scenario, repair, option) if option is not None else []
    decides_reads = any(move.startswith("read=") for part in repair.parts for move in part.moves)
    read = next((move.removeprefix("read=") for move in moves if move.startswith("read=") and decides_reads), "")
    decides_changes = any(RECONFIGURE in step.moves for step in scenario.steps)
    change = next((move for move in moves if move in (RECONFIGURE, "add") and decides_changes), "")
    return RuleInForce(scenario.id, choice is None, settings.variant, others, read, change)


def attack_design(
    design: Sequence[RuleInForce], first: int, count: int, accepted: Sequence[RuleInForce] = ()
) -> tuple[int, Break | None]:
    """Run consecutive schedules until one breaks the design. Return the number that it survived, and the break.

    A complete design first has to serve requests at a new leader. The `accepted` decisions show which rules clash.
    """
    is_complete = not any(each.is_open for each in design)
    if first == 0 and is_complete and (clash := _find_waiting_request(design, accepted)):
        return 0, clash
    for number in range(first, first + count):
        if (finding := _run(design, number)) is not None:
            found = _show(design, number, accepted) if is_complete else _blame(design, number, finding)
            return number - first, found
    return count, None


def _find_waiting_request(design: Sequence[RuleInForce], accepted: Sequence[RuleInForce]) -> Break | None:
    for says, script_for in ((Clashes.read, _read_at_new_leader), (Clashes.change, _change_at_new_leader)):
        if _fails(script_for, design):
            clash = _find_clash(design, accepted, partial(_fails, script_for))
            script = script_for(design).partition("expect")[0]
            return Break(Finding("liveness", 0, 0, (), says()), None, clash, script)
    return None


def _read_at_new_leader(design: Sequence[RuleInForce]) -> str:
    read = next((each.read for each in design if each.read), "log")
    return _at_new_leader(design, f"client c1 get x read={read} to=S2", "c1.last = ok")


def _change_at_new_leader(design: Sequence[RuleInForce]) -> str:
    if not any(each.change for each in design):
        return _at_new_leader(design, "", "S2.up")
    is_joint = any(each.change == RECONFIGURE for each in design)
    return _at_new_leader(design, "reconfigure S2 S3 to=S2" if is_joint else "remove S1 to=S2", "S3.voters = S2,S3")


def _at_new_leader(design: Sequence[RuleInForce], request: str, served: str) -> str:
    pairs = {"variant": ",".join(_variants(design)) or "none"} | {k: v for each in design for k, v in each.settings}
    settings = " ".join(f"{key}={value}" for key, value in pairs.items())
    return _NEW_LEADER.format(settings=settings, request=request) + f"expect {served}\n"


def _fails(script_for: Callable[[Sequence[RuleInForce]], str], design: Sequence[RuleInForce]) -> bool:
    return not run_silently(parse(script_for(design), "a new leader")).passed


def _find_clash(
    design: Sequence[RuleInForce], accepted: Sequence[RuleInForce], breaks: Callable[[Sequence[RuleInForce]], object]
) -> tuple[str, ...]:
    """Return the rounds in which another accepted rule, on its own, avoids a break."""
    others = [other for other in accepted if other not in design]
    swapped = ([other if each.scenario == other.scenario else each for each in design] for other in others)
    return tuple(dict.fromkeys(other.scenario for other, each in zip(others, swapped, strict=True) if not breaks(each)))


def _show(design: Sequence[RuleInForce], number: int, accepted: Sequence[RuleInForce]) -> Break:
    """Return a schedule that breaks a complete design, with its script."""
    outcome = _schedule(design, number)
    case = case_of(outcome, outcome.findings[0].property)
    replay = play(case)
    script = script_of(case, replay, f"Schedule {number}.") if replay.finding is not None else None
    return Break(outcome.findings[0], None, _find_clash(design, accepted, partial(_run, number=number)), script)


def _blame(design: Sequence[RuleInForce], number: int, finding: Finding) -> Break:
    """Give the open rounds Raft's rules, from the last one on, for as long as the schedule still does harm."""
    needed = None
    for suspect in reversed([each for each in design if each.is_open]):
        others = [each for each in design if each is not suspect]
        if (remaining := _run(others, number)) is not None:
            design, finding = others, remaining
        else:
            needed = suspect.scenario
    return Break(finding, needed)


def _run(design: Sequence[RuleInForce], number: int) -> Finding | None:
    return next(iter(_schedule(design, number).findings), None)


def _schedule(design: Sequence[RuleInForce], number: int) -> Outcome:
    pairs = (*_NO_EXTENSIONS, *(pair for each in design for pair in each.settings))
    return run_schedule(
        schedule_seed(SEED, number),
        _variants(design),
        *SERVERS,
        converge=True,
        spares=partial(_is_ruled_out, design),
        adapt=lambda drawn: replace(drawn, settings=changed(drawn.settings, pairs)),
    )


def _variants(design: Sequence[RuleInForce]) -> tuple[str, ...]:
    return tuple(name for each in design for name in each.variant)


def _is_ruled_out(design: Sequence[RuleInForce], move: Intervention) -> bool:
    """Return whether a move reads, or changes the members, in another way than the design says."""
    if isinstance(move, InvokeClient) and move.op == "get":
        return any(each.read not in ("", move.read) for each in design)
    if isinstance(move, ChangeMembership):
        return any(each.change not in ("", "add" if move.change.is_single else RECONFIGURE) for each in design)
    return False
