"""The tests of a lesson's repairs in a room: which attack runs on each branch, and where the repair changes it."""

from __future__ import annotations

from app.common.languages import Words
from app.common.wire.server import PlannedMove, RepairTest
from app.learning.explain.difference import first_difference
from app.learning.lessons import Question, Scenario
from app.learning.lessons.attacks import (
    Attack,
    attack_on,
    moves_under,
    own_attack,
    play,
    schedule_of,
    solution_attack,
)
from app.learning.lessons.designing import Plan
from app.learning.lessons.questions.repair import Repair, phase_of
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
        """Return the schedule that tests an answer on a branch, from the position `start`.

        A room that was opened from the trace of one test lacks the learner's attack, and uses the author's.
        """
        world, option, phase = self._session.timeline.world(branch, start), repair.option(choice), phase_of(choice)
        own = self.attacks.get(repair.id) or solution_attack(self._scenario, repair)
        played = play(world, attack_on(repair, choice, own, world))
        moves = [
            PlannedMove(directive=each.move.directive, time_us=each.time_us, refused=isinstance(each.result, Refusal))
            for each in played
            if each.move is not None
        ]
        # The attack begins after the lines that install the repair.
        installed = len(option.do)
        old = play(world, own) if phase == "replay" else []
        self._tests[repair.id, branch.id] = RepairTest(
            phase=phase,
            moves=moves[installed:],
            offered=moves_under(self._scenario, repair, option),
            ends_us=max(each.time_us for each in played if not isinstance(each.result, Refusal)),
            difference=first_difference(old, played[installed:], start + installed, self._words),
        )
        return schedule_of(played)

    def on(self, repair: Question, branch: Branch) -> RepairTest | None:
        """Return the test that runs on a branch, or on the one that it continues."""
        here: Branch | None = branch
        while here is not None and (repair.id, here.id) not in self._tests:
            here = here.parent
        return self._tests[repair.id, here.id] if here is not None else None
