"""The tests of a lesson's repairs in a room: which attack runs on each branch, and where the repair changes it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict, replace

from app.common.languages import Words
from app.common.wire.server import HarmfulDecision, PlannedMove, RepairTest, RuleVerdict
from app.learning.explain.difference import first_difference
from app.learning.lessons import Question, Scenario
from app.learning.lessons.attacks import (
    Attack,
    Played,
    moves_under,
    own_attack,
    play,
    schedule_of,
    solution_attack,
)
from app.learning.lessons.designing import Plan
from app.learning.lessons.questions.repair import Repair
from app.learning.lessons.repair_attacks import attack_on, compare, find_decision, until_last_read
from raft_core.check import Checks
from raft_core.session import Session
from raft_core.sim.intervention import Refusal
from raft_core.sim.timeline import Branch


class RepairTests:
    """The learner's latest attack before each repair, and the test that runs on each branch."""

    def __init__(self, scenario: Scenario, session: Session, words: Words) -> None:
        self._scenario = scenario
        self._session = session
        self._words = words
        self.attacks: dict[str, Attack] = {}
        self._tests: dict[tuple[str, str], RepairTest] = {}

    def record_attack(self, repair: Question, branch: Branch, start: int) -> None:
        """Remember the moves with which a branch has done the harm, after the position `start`."""
        self.attacks[repair.id] = own_attack(self._session.timeline, branch, start)

    def prepare(self, repair: Repair, choice: str, branch: Branch, start: int) -> Plan:
        """Return the schedule that tests an answer on a branch, from the position `start`."""
        world, option = self._session.timeline.world(branch, start), repair.option(choice)
        own = self._own_attack(repair, branch, start)
        played = play(world, attack_on(repair, choice, own, world))
        moves = [
            PlannedMove(directive=each.move.directive, time_us=each.time_us, refused=isinstance(each.result, Refusal))
            for each in played
            if each.move is not None
        ]
        self._tests[repair.id, branch.id] = RepairTest(
            phase=repair.phase(choice),
            # The attack begins after the lines that install the repair.
            moves=moves[len(option.do) :],
            offered=moves_under(self._scenario, repair, option),
            ends_us=max(each.time_us for each in played if not isinstance(each.result, Refusal)),
            difference=first_difference(compare(repair, choice, own, world, played), self._words),
            decision=_harmful_decision(repair, choice, played, self._session.checks_at(branch, start)),
        )
        return schedule_of(played)

    def _own_attack(self, repair: Repair, branch: Branch, start: int) -> Attack:
        """Return the learner's attack. The trace of a test has it only if a rule has survived it to the last read."""
        if known := self.attacks.get(repair.id):
            return known
        recorded = own_attack(self._session.timeline, branch, start) if repair.ends_with_read else ()
        return until_last_read(recorded) or solution_attack(self._scenario, repair)

    def on(self, repair: Question, branch: Branch) -> RepairTest | None:
        """Return the test that runs on a branch, or on the one that it continues."""
        here: Branch | None = branch
        while here is not None and (repair.id, here.id) not in self._tests:
            here = here.parent
        return self._tests[repair.id, here.id] if here is not None else None


def verdict_document(repair: Repair, choice: str, words: Words) -> RuleVerdict | None:
    """Return the verdict of the lab's attack in the user's language, or None if it adds nothing to the feedback."""
    verdict = repair.verdict(choice)
    if repair.phase(choice) != "attack" or not verdict.heading:
        return None
    return RuleVerdict(**asdict(replace(verdict, heading=str(words(verdict.heading)))))


def _harmful_decision(repair: Repair, choice: str, played: Sequence[Played], checks: Checks) -> HarmfulDecision | None:
    if not (attacks := repair.attacks_on(choice)):
        return None
    attack = attacks[0]
    position = find_decision(attack, repair.option(choice), played, checks)
    return HarmfulDecision(position=position, blank=attack.blank, says=attack.says) if position is not None else None
