"""The input of a strategy: the world, a source of randomness, and the planned interventions."""

from collections.abc import Callable
from heapq import heappop, heappush
from typing import TypeAlias

from raft_core.event import Event
from raft_core.explore.seeded_random import SeededRandom
from raft_core.explore.situation import CLIENTS
from raft_core.ids import ServerId
from raft_core.role import LEADER
from raft_core.sim.intervention import Intervention
from raft_core.sim.server import Server
from raft_core.sim.step import Step
from raft_core.sim.world import World

Follow: TypeAlias = "Callable[[Scene, Event], Intervention | None]"
"""A story's event callback, for interventions that depend on how the run develops."""


class Scene:
    """The state of one schedule. Strategies only read the world, and plan interventions with `later`."""

    __slots__ = ("_planned", "_plans", "by_hand", "follows", "random", "world")

    def __init__(self, world: World, random: SeededRandom) -> None:
        self.world = world
        self.random = random
        # A forced timeout acts like an arbitrarily fast clock, which breaks the assumption of leases (6.4.1).
        self.by_hand = not world.settings.leader_stickiness
        self.follows: list[Follow] = []
        self._planned = 0
        self._plans: list[tuple[int, int, Intervention]] = []

    def later(self, steps: int, intervention: Intervention) -> None:
        """Plan an intervention for `steps` steps from now."""
        self._planned += 1
        heappush(self._plans, (self.world.position + steps, self._planned, intervention))

    def due(self, at_once: bool = False) -> Intervention | None:
        """Remove and return the next planned intervention if it is due, or regardless if `at_once` is set."""
        if self._plans and (at_once or self._plans[0][0] <= self.world.position):
            return heappop(self._plans)[2]
        return None

    def followed(self, step: Step) -> Intervention | None:
        """Return the story's response to a step, if any."""
        for follow in self.follows:
            for event in step.events:
                act = follow(self, event)
                if act is not None:
                    return act
        return None

    def running(self) -> list[Server]:
        """Return the servers that are running."""
        return [server for server in self.world.servers if server is not None and server.up and not server.paused]

    def leaders(self) -> list[Server]:
        """Return the running servers in the leader role."""
        return [server for server in self.running() if server.node.role.kind == LEADER]

    def idle_clients(self) -> list[str]:
        """Return the clients without a pending request, including those not yet created."""
        known = self.world.clients
        idle = [name for name, client in known.items() if client.pending is None]
        return idle + [name for name in CLIENTS if name not in known]

    def others(self, server: ServerId) -> list[ServerId]:
        """Return all servers except `server`."""
        return [other.id for other in self.world.members() if other.id != server]
