"""State shared by the program-run servers of one cluster: the command registry and the observers."""

from typing import Protocol

from raft_core.node import Node
from raft_core.outside.moment import Moment
from raft_core.outside.texts import Texts
from raft_core.sim.server import Server
from raft_core.sim.world import World


class Witness(Protocol):
    """Observes a counterexample while it is replayed."""

    def saw(self, world: World, before: Node, machine: Server, moment: Moment, cause: object) -> None:
        """Observe an answer to `cause` that has taken effect. `before` is a private copy of the earlier node."""


class ClusterContext:
    """The state that a cluster's program-run servers share."""

    __slots__ = ("texts", "witnesses")

    def __init__(self, witnesses: tuple[Witness, ...] = ()) -> None:
        self.texts = Texts()
        self.witnesses = witnesses
