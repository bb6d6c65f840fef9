"""Interventions that cut, heal, partition or slow down the network."""

from dataclasses import dataclass

from raft_core.event import LinkChanged, LinkCut, LinkHealed, MessageDropped
from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.sim.client_sides import join_sides, leave_side, list_placed, move_client
from raft_core.sim.intervention.base import Intervention, Refusal, missing_server
from raft_core.sim.intervention.clients import add_client, too_many_clients
from raft_core.sim.network import Link
from raft_core.sim.server import Flight
from raft_core.sim.world import MESSAGE, World
from raft_core.units import format_percent, format_range


@dataclass(slots=True, frozen=True)
class _OnLink(Intervention):
    """An intervention on a link, in both directions or only from `source` to `target`."""

    source: ServerId
    target: ServerId
    one_way: bool = False

    @property
    def link(self) -> str:
        """The link in script syntax: S1-S2 or S1>S2."""
        return f"{SERVER_NAMES[self.source]}{'>' if self.one_way else '-'}{SERVER_NAMES[self.target]}"

    @property
    def directions(self) -> tuple[tuple[ServerId, ServerId], ...]:
        """The affected (source, target) pairs."""
        there, back = (self.source, self.target), (self.target, self.source)
        return (there,) if self.one_way else (there, back)

    def refusal(self, world: World) -> Refusal | None:
        return missing_server(world, self.source, self.target)


class CutLink(_OnLink):
    """Cut a link and drop the messages in flight on it."""

    @property
    def directive(self) -> str:
        return f"cut {self.link}"

    def carry_out(self, world: World) -> None:
        for source, target in self.directions:
            cut(world, source, target)


class HealLink(_OnLink):
    """Restore a link and reset it to the cluster's default latency and loss."""

    @property
    def directive(self) -> str:
        return f"heal {self.link}"

    def carry_out(self, world: World) -> None:
        for source, target in self.directions:
            heal(world, source, target)
        join_sides(world, self.source)
        join_sides(world, self.target)


@dataclass(slots=True, frozen=True)
class HealEverything(Intervention):
    """Restore every link, including those of clients."""

    @property
    def directive(self) -> str:
        return "heal"

    def refusal(self, world: World) -> Refusal | None:
        return None

    def carry_out(self, world: World) -> None:
        for source, target in world.network.changed:
            heal(world, source, target)
        for client in list_placed(world):
            move_client(world, client.name, ())


@dataclass(slots=True, frozen=True)
class Partition(Intervention):
    """Cut the links between the groups in both directions, and heal the links within each group.

    The links of a server that is in no group are unchanged. `clients` has a client's name and the index of its group,
    for each client that is cut off from the other groups. All other clients reach every server.
    """

    groups: tuple[tuple[ServerId, ...], ...]
    clients: tuple[tuple[str, int], ...] = ()

    @property
    def directive(self) -> str:
        sides = [[SERVER_NAMES[server] for server in group] for group in self.groups]
        for name, number in self.clients:
            sides[number].append(name)
        return "partition " + " | ".join([" ".join(side) for side in sides])

    def refusal(self, world: World) -> Refusal | None:
        missing = missing_server(world, *[server for group in self.groups for server in group])
        return missing or too_many_clients(world, [name for name, _ in self.clients])

    def carry_out(self, world: World) -> None:
        side = {server: number for number, group in enumerate(self.groups) for server in group}
        for source, target in _directions(world):
            if source in side and target in side:
                if side[source] != side[target]:
                    cut(world, source, target)
                elif world.network.is_cut(source, target):
                    world.network = world.network.healing(source, target)
                    world.events.append(LinkHealed(source, target))
        named = dict(self.clients)
        for client in list_placed(world):
            if client.name not in named:
                move_client(world, client.name, ())
        for name, own in self.clients:
            if name not in world.clients:
                add_client(world, name)
            move_client(world, name, [server for server in side if side[server] != own])


@dataclass(slots=True, frozen=True)
class Isolate(Intervention):
    """Cut all links to and from a server."""

    server: ServerId

    @property
    def directive(self) -> str:
        return f"isolate {SERVER_NAMES[self.server]}"

    def refusal(self, world: World) -> Refusal | None:
        return missing_server(world, self.server)

    def carry_out(self, world: World) -> None:
        for source, target in _directions(world):
            if self.server in (source, target):
                cut(world, source, target)
        leave_side(world, self.server)


@dataclass(slots=True, frozen=True)
class ChangeLink(_OnLink):
    """Override a link's latency (microseconds), loss and duplication (hundredths of a percent).

    A value of None leaves that setting unchanged.
    """

    latency: tuple[int, int] | None = None
    loss: int | None = None
    duplicate: int | None = None

    @property
    def directive(self) -> str:
        words = [f"link {self.link}"]
        if self.latency is not None:
            words.append(f"latency={format_range(self.latency)}")
        if self.loss is not None:
            words.append(f"loss={format_percent(self.loss)}")
        if self.duplicate is not None:
            words.append(f"duplicate={format_percent(self.duplicate)}")
        return " ".join(words)

    def carry_out(self, world: World) -> None:
        for source, target in self.directions:
            old = world.network.link(source, target) or Link()
            link = Link(
                old.latency if self.latency is None else self.latency,
                old.loss if self.loss is None else self.loss,
                old.duplicate if self.duplicate is None else self.duplicate,
            )
            world.network = world.network.changing(source, target, link)
            world.events.append(LinkChanged(source, target))


def cut(world: World, source: ServerId, target: ServerId) -> None:
    """Cut one direction of a link, unless it is already cut, and drop the messages in flight on it."""
    if world.network.is_cut(source, target):
        return
    world.network = world.network.cutting(source, target)
    world.events.append(LinkCut(source, target))
    if not world.flights_on(source, target):
        return

    def is_on_link(flight: object) -> bool:
        if not isinstance(flight, Flight):
            return False
        return flight.message.source == source and flight.message.target == target

    lost = [what for _, _, _, what in world.unschedule(lambda h: not (h[1] == MESSAGE and is_on_link(h[3])))]
    lost.extend(flight for flight in world.held if is_on_link(flight))
    world.held = [flight for flight in world.held if not is_on_link(flight)]
    for flight in lost:
        if isinstance(flight, Flight):
            world.events.append(MessageDropped(flight.number, flight.message, "cut"))


def heal(world: World, source: ServerId, target: ServerId) -> None:
    """Restore one direction of a link and remove its overrides, if it is cut or has any."""
    network = world.network
    if network.is_cut(source, target) or network.link(source, target) is not None:
        world.network = network.restored(source, target)
        world.events.append(LinkHealed(source, target))


def _directions(world: World) -> list[tuple[ServerId, ServerId]]:
    members = [server.id for server in world.members()]
    return [(source, target) for source in members for target in members if source != target]
