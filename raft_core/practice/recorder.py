"""A run of the simulator that records its own script."""

from copy import copy
from functools import lru_cache
from typing import Final

from raft_core.check import Finding
from raft_core.edition import checks_of, first_world
from raft_core.ids import ServerId, server_name
from raft_core.node import Node
from raft_core.practice.problem import Demonstration
from raft_core.role import NEVER
from raft_core.script import Expect, RunFor, RunUntil, Settle, View, parse, parse_directive, parse_predicate
from raft_core.sim.intervention import Intervention, carry_out
from raft_core.sim.step import Step, happen, settle_one
from raft_core.sim.timeline import MAX_SETTLE_STEPS

BY_HAND: Final = "timing=classroom network=manual timers=manual fsync=0us"
"""The settings under which nothing happens unless a directive says so."""
PAUSE: Final = "run 700ms"
"""The time between the moves of a demonstration, so that students can follow it in the lab."""

_parse_directive: Final = lru_cache(maxsize=4_096)(parse_directive)
_parse_predicate: Final = lru_cache(maxsize=1_024)(parse_predicate)


class ScriptFailedError(RuntimeError):
    """A refused directive or a failed expectation, which means that a generator has a bug."""


class Recorder:
    """A simulated cluster that is driven by lines of Raft script, and keeps them for a demonstration.

    Unlike a `Session`, it keeps no earlier worlds and takes no metrics: directives change `world` in place.
    """

    def __init__(self, setup: str) -> None:
        scenario = parse(setup).scenario
        self.lines = setup.strip().splitlines()
        self.world = first_world(scenario)
        self.steps: list[Step] = []
        self.now_us = 0
        self._checks = checks_of(self.world, scenario.edition)

    @property
    def position(self) -> int:
        """The number of steps so far."""
        return len(self.steps)

    @property
    def findings(self) -> list[Finding]:
        """The violations of safety properties so far."""
        return self._checks.findings

    @property
    def script(self) -> str:
        """The script that repeats the run."""
        return "".join(line + "\n" for line in self.lines)

    def node(self, server: ServerId) -> Node:
        """Return the Raft state of a server. Later directives may change it in place."""
        return self.world.server(server).node

    def log(self, server: ServerId) -> tuple[int, ...]:
        """Return the terms of a server's entries."""
        log = self.node(server).log
        return tuple(entry.term for entry in log.entries(1, log.last_index))

    def holds(self, predicate: str) -> bool:
        """Evaluate a predicate of Raft script without recording it."""
        return _parse_predicate(predicate).holds(self._view())

    def do(self, *lines: str) -> None:
        """Run directives. Raises ScriptFailedError if one is refused or an expectation fails."""
        for line in lines:
            if not self.attempt(line):
                raise ScriptFailedError(f"{line!r} failed after:\n{self.script}")

    def attempt(self, line: str) -> bool:
        """Run a directive, and return whether it succeeded. The script still repeats the run if it did not."""
        match action := _parse_directive(line):
            case Intervention():
                if action.refusal(self.world) is not None:
                    return False
                self._record(carry_out(self.world, action, self.now_us))
            case Expect(predicate=predicate):
                if not predicate.holds(self._view()):
                    return False
            case Settle(count=count):
                self._settle(count)
            case RunFor(duration_us=duration_us):
                until_us = self.now_us + duration_us
                while self._advance(until_us):
                    pass
            case RunUntil(predicate=predicate, within_us=within_us):
                until_us = self.now_us + within_us
                while not predicate.holds(self._view()):
                    if not self._advance(until_us):
                        self.lines.append(RunFor(within_us).directive)
                        return False
            case _:
                raise ValueError(f"{action.directive!r} cannot be recorded")
        self.lines.append(line)
        return True

    def deliver(self, source: ServerId, target: ServerId, message_type: str = "") -> None:
        """Deliver the oldest message from `source` to `target`, optionally of one type."""
        self.do(f"deliver {server_name(source)}>{server_name(target)} {message_type}".rstrip())

    def drop_messages(self) -> None:
        """Drop every message in flight."""
        for source, target in sorted({(each.message.source, each.message.target) for each in self.world.flights()}):
            self.do(f"drop {server_name(source)}>{server_name(target)} all")

    def fork(self) -> "Recorder":
        """Return an independent recorder that continues from here."""
        fork = copy(self)
        fork.lines, fork.steps, fork._checks = self.lines[:], self.steps[:], self._checks.copy()
        # A copy shares its servers with the original, which therefore must not change any more.
        self.world, fork.world = self.world.copy(), self.world.copy()
        return fork

    def demonstration(self, title: str, caption: str, start: int) -> Demonstration:
        """Return the run so far as a demonstration that opens at position `start`."""
        return Demonstration(title, caption, self.script, start)

    def _view(self) -> View:
        return View(self.world, self._checks)

    def _advance(self, until_us: int) -> bool:
        """Take the next step that is due by `until_us`. If there is none, move to that time and return False."""
        if NEVER < self.world.next_us() <= until_us:
            self._record(happen(self.world))
            return True
        self.now_us = until_us
        return False

    def _settle(self, count: int | None) -> None:
        for _ in range(MAX_SETTLE_STEPS if count is None else count):
            if self.world.is_settled():
                return
            self._record(settle_one(self.world, self.now_us))
        if count is None:
            raise ScriptFailedError(f"the cluster does not settle after:\n{self.script}")

    def _record(self, step: Step) -> None:
        self.steps.append(step)
        self.now_us = max(self.now_us, step.time_us)
        self._checks.fold(self.world, step)
