"""A run of the simulator that records its own script."""

from copy import copy
from functools import lru_cache
from typing import Final

from raft_core.check import Finding
from raft_core.ids import ServerId, server_name
from raft_core.node import Node
from raft_core.practice.problem import Demonstration
from raft_core.script import Expect, RunFor, RunUntil, Settle, View, parse, parse_directive, parse_predicate
from raft_core.session import Session
from raft_core.sim.intervention import Intervention, Refusal
from raft_core.sim.world import World

BY_HAND: Final = "timing=classroom network=manual timers=manual fsync=0us"
"""The settings under which nothing happens unless a directive says so."""
PAUSE: Final = "run 700ms"
"""The time between the moves of a demonstration, so that students can follow it in the lab."""

_parse_directive: Final = lru_cache(maxsize=4_096)(parse_directive)
_parse_predicate: Final = lru_cache(maxsize=1_024)(parse_predicate)


class ScriptFailedError(RuntimeError):
    """A refused directive or a failed expectation, which means that a generator has a bug."""


class Recorder:
    """A simulated cluster that is driven by lines of Raft script, and keeps them for a demonstration."""

    def __init__(self, setup: str) -> None:
        self.lines = setup.strip().splitlines()
        self.session = Session(parse(setup).scenario)
        self.branch = self.session.main

    @property
    def world(self) -> World:
        """The current world. Later directives change it in place."""
        return self.session.world(self.branch)

    @property
    def position(self) -> int:
        """The number of steps so far."""
        return self.branch.last_position

    @property
    def findings(self) -> list[Finding]:
        """The violations of safety properties so far."""
        return self.session.findings(self.branch, self.position)

    @property
    def script(self) -> str:
        """The script that repeats the run."""
        return "".join(line + "\n" for line in self.lines)

    def node(self, server: ServerId) -> Node:
        """Return the Raft state of a server."""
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
        session, branch = self.session, self.branch
        match action := _parse_directive(line):
            case Intervention():
                if isinstance(session.intervene(branch, action), Refusal):
                    return False
            case Expect(predicate=predicate):
                if not predicate.holds(self._view()):
                    return False
            case Settle(count=count):
                for _ in session.settle(branch, count):
                    pass
            case RunFor(duration_us=duration_us):
                until_us = branch.now_us + duration_us
                while session.advance(branch, until_us) is not None:
                    pass
            case RunUntil(predicate=predicate, within_us=within_us):
                until_us = branch.now_us + within_us
                while not predicate.holds(self._view()):
                    if session.advance(branch, until_us) is None:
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
        fork.lines = self.lines[:]
        fork.branch = self.session.fork(self.branch, self.position)
        return fork

    def demonstration(self, title: str, caption: str, start: int) -> Demonstration:
        """Return the run so far as a demonstration that opens at position `start`."""
        return Demonstration(title, caption, self.script, start)

    def _view(self) -> View:
        return View(self.world, self.session.checks(self.branch))
