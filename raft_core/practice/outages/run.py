"""A long run that keeps only its metrics and its script."""

from copy import copy
from dataclasses import dataclass, replace

from raft_core.edition import first_world
from raft_core.ids import ServerId, server_name
from raft_core.metrics import INTERVALS_US, WINDOW_INTERVALS, Meter, Reading
from raft_core.role import NEVER
from raft_core.script import RunFor, parse, parse_directive
from raft_core.sim.intervention import Intervention, carry_out
from raft_core.sim.step import happen


@dataclass(frozen=True)
class Flapping:
    """A server whose links go down and come back in turn. The next change is due at `due_us`."""

    server: ServerId
    down_us: int
    up_us: int
    due_us: int
    is_down: bool = False


class MeteredRun:
    """A cluster that is driven by lines of Raft script.

    An incident takes thousands of steps. Without the checkers of a `Recorder`, it takes about half the time.
    """

    def __init__(self, setup: str) -> None:
        self.lines = [setup]
        self.world = first_world(parse(setup).scenario)
        self.meter = Meter(self.world)
        self.now_us = 0
        self.interval_us = INTERVALS_US[self.world.settings.timing]
        self.window_us = self.interval_us * WINDOW_INTERVALS
        self.flapping: Flapping | None = None

    @property
    def reading(self) -> Reading:
        """The latest reading."""
        return self.meter.readings[-1]

    @property
    def servers(self) -> list[ServerId]:
        """All servers, including a removed one."""
        return [server.id for server in self.world.members()]

    def links(self, server: ServerId, form: str = "{own}-{other}") -> list[str]:
        """Return a line for each link of a server, by filling in `form`."""
        others = [other for other in self.servers if other != server]
        return [form.format(own=server_name(server), other=server_name(other)) for other in others]

    def do(self, *lines: str) -> None:
        """Apply interventions. One that is refused changes nothing, and is left out of the script."""
        for line in lines:
            intervention = parse_directive(line)
            if not isinstance(intervention, Intervention):
                raise TypeError(f"{line!r} is not an intervention")
            if intervention.refusal(self.world) is None:
                self.meter.fold(self.world, carry_out(self.world, intervention, self.now_us))
                self.lines.append(line)

    def wait(self, intervals: int) -> None:
        """Run until that many more readings have been taken."""
        # The load sends a write at least once per interval, and that step takes the reading.
        until_us = (self.now_us // self.interval_us + intervals) * self.interval_us
        until_us += 1_000_000 // self.world.settings.load
        while (flapping := self.flapping) is not None and flapping.due_us <= until_us:
            self._run_until(flapping.due_us)
            self.do("heal" if flapping.is_down else f"isolate {server_name(flapping.server)}")
            due_us = self.now_us + (flapping.up_us if flapping.is_down else flapping.down_us)
            self.flapping = replace(flapping, due_us=due_us, is_down=not flapping.is_down)
        self._run_until(until_us)

    def fork(self) -> "MeteredRun":
        """Return a run that continues from here. This one must not continue afterwards, because they share servers."""
        fork = copy(self)
        fork.lines, fork.world, fork.meter = self.lines[:], self.world.copy(), self.meter.copy()
        return fork

    def _run_until(self, until_us: int) -> None:
        world = self.world
        while NEVER < world.next_us() <= until_us:
            self.meter.fold(world, happen(world))
        if until_us > self.now_us:
            self.lines.append(RunFor(until_us - self.now_us).directive)
            self.now_us = until_us
