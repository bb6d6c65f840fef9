"""A fast runner for the scripts of demonstrations.

Unlike `raft_core.run`, it keeps no history and writes no transcript, and scripts share the run of their common start.
"""

from collections import defaultdict
from copy import copy

from raft_core import parse
from raft_core.edition import checks_of, first_world
from raft_core.metrics import Meter
from raft_core.role import NEVER
from raft_core.script import Expect, RunFor, RunUntil, Settle, View
from raft_core.script.directive import StepOn
from raft_core.sim.intervention import Intervention, carry_out
from raft_core.sim.step import happen, settle_one


class Replay:
    def __init__(self, scenario, *, is_metered):
        self.world = first_world(scenario)
        self.checks = checks_of(self.world, scenario.edition)
        self.checks.meter = Meter(self.world) if is_metered else None
        self.now_us = self.held = 0

    def fork(self):
        fork = copy(self)
        fork.world, fork.checks = self.world.copy(), self.checks.copy()
        return fork

    def do(self, action):
        world = self.world
        match action:
            case Intervention():
                assert action.refusal(world) is None, "refused"
                self._fold(carry_out(world, action, self.now_us))
            case RunFor():
                until_us = self.now_us + action.duration_us
                while self._advance(until_us):
                    pass
                self.now_us = until_us
            case RunUntil():
                until_us = self.now_us + action.within_us
                while not self._holds(action):
                    assert self._advance(until_us), "not reached"
                self.held += 1
            case StepOn():
                for _ in range(action.count):
                    self._advance(world.next_us())
            case Settle():
                last = None if action.count is None else world.position + action.count
                while not world.is_settled() and world.position != last:
                    self._fold(settle_one(world, self.now_us))
            case Expect():
                assert self._holds(action), "does not hold"
                self.held += 1
            case _:
                raise AssertionError("not supported")

    def _holds(self, action):
        return action.predicate.holds(View(self.world, self.checks))

    def _advance(self, until_us):
        if is_due := NEVER < self.world.next_us() <= until_us:
            self._fold(happen(self.world))
        return is_due

    def _fold(self, step):
        self.now_us = max(self.now_us, step.time_us)
        # The checkers would double the time of a long run that is about its metrics.
        (self.checks.meter or self.checks).fold(self.world, step)


def replay_all(scripts):
    """Run scripts, assert that each expects something and passes, and return their numbers of steps."""
    starts, lengths = defaultdict(list), {}
    for text in scripts:
        script = parse(text)
        is_metered = "expect metrics." in text
        starts[repr(script.scenario), is_metered].append((text, script))
    for (_, is_metered), group in starts.items():
        _continue(Replay(group[0][1].scenario, is_metered=is_metered), group, 0, lengths)
    return lengths


def _continue(replay, group, done, lengths):
    """Run scripts whose first `done` directives are the same, and fork where they part."""
    while True:
        branches = defaultdict(list)
        for text, script in group:
            if done < len(script.directives):
                branches[script.directives[done].action.directive if len(group) > 1 else ""].append((text, script))
            else:
                assert replay.held, f"a demonstration must expect what it claims:\n{text}"
                lengths[text] = replay.world.position
        if len(branches) != 1:
            break
        [group] = branches.values()
        text, script = group[0]
        try:
            replay.do(script.directives[done].action)
        except AssertionError as error:
            raise AssertionError(f"{script.directives[done].place}: {error}\n{text}") from None
        done += 1
    for branch in branches.values():
        _continue(replay.fork(), branch, done, lengths)
