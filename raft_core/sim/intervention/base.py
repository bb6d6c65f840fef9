"""The base class of interventions, and the refusals that several of them share."""

from abc import ABC, abstractmethod
from dataclasses import dataclass
from typing import Final

from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.sim.intervention.texts import Refused
from raft_core.sim.step import Cause
from raft_core.sim.world import World

REFUSAL_RULES: Final = (
    "already_paused",
    "already_up",
    "change_pending",
    "disk_stopped",
    "does_not_lead",
    "has_own_rules",
    "last_voter",
    "leads",
    "manual_network",
    "no_configuration",
    "no_leader",
    "no_such_message",
    "no_such_server",
    "no_stickiness",
    "not_a_learner",
    "not_a_member",
    "not_a_voter",
    "not_asked_for",
    "not_caught_up",
    "not_paused",
    "blocked",
    "not_running",
    "nothing_of_own_term",
    "nothing_to_change",
    "nothing_to_compact",
    "operation_pending",
    "still_up",
    "too_many_clients",
    "transfer_pending",
)
"""The names of all refusal rules, as accepted by `refused.RULE` in scripts."""


@dataclass(slots=True, frozen=True)
class Refusal:
    """The reason why an intervention is impossible: a rule name, a message and a citation."""

    rule: str
    says: str
    citation: str = ""


class Intervention(ABC):
    """An external action on the simulated world."""

    @property
    @abstractmethod
    def directive(self) -> str:
        """The line of Raft script that parses to an equal intervention."""

    @abstractmethod
    def refusal(self, world: World) -> Refusal | None:
        """Return the reason why the intervention is impossible now, or None if it is possible."""

    @abstractmethod
    def carry_out(self, world: World) -> Cause | None:
        """Apply the intervention in place. Return a cause if it delivers a message or fires a timer."""


def missing_server(world: World, *servers: ServerId) -> Refusal | None:
    """Return a refusal if any of the servers does not exist."""
    for server in servers:
        if world.servers[server] is None:
            names = ", ".join(SERVER_NAMES[member.id] for member in world.members())
            return Refusal("no_such_server", Refused.no_such_server(server=SERVER_NAMES[server], names=names))
    return None


def not_running(world: World, server: ServerId) -> Refusal | None:
    """Return a refusal if the server is stopped or paused."""
    found = world.server(server)
    if found.runs:
        return None
    says = Refused.runs_nothing_paused if found.up else Refused.runs_nothing_stopped
    return Refusal("not_running", says(SERVER_NAMES[server]))


def unsupported_input(world: World, server: ServerId, what: str) -> Refusal | None:
    """Return a refusal if the server's external program did not opt in to the input type `what`."""
    external = world.server(server).external
    if external is None or external.takes(what):
        return None
    name = SERVER_NAMES[server]
    return Refusal("not_asked_for", Refused.input_not_asked_for(server=name, input=what))
