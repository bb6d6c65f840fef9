"""Which servers each client can reach, and how that follows the changes to a partition."""

from collections.abc import Iterable

from raft_core.event import ClientMoved
from raft_core.ids import ServerId
from raft_core.sim.client import Client
from raft_core.sim.world import World


def list_placed(world: World) -> list[Client]:
    """Return the clients that are on one side of a partition."""
    return [client for client in world.clients.values() if client.unreached]


def list_reached(world: World, client: Client) -> list[ServerId]:
    """Return the servers that a client has a link to."""
    return [server.id for server in world.members() if server.id not in client.unreached]


def move_client(world: World, name: str, unreached: Iterable[ServerId]) -> None:
    """Cut a client off from exactly these servers."""
    servers = tuple(sorted(unreached))
    if servers != world.clients[name].unreached:
        client = world.own_client(name)
        client.unreached = servers
        world.events.append(ClientMoved(name, list_reached(world, client), list(servers)))


def leave_side(world: World, server: ServerId) -> None:
    """Cut an isolated server off from the clients on its side, unless it is the only server there."""
    for client in list_placed(world):
        if list_reached(world, client) != [server]:
            move_client(world, client.name, {*client.unreached, server})


def join_sides(world: World, server: ServerId) -> None:
    """Reconnect a client to a server that has working links to and from every server on the client's side."""
    network = world.network
    for client in list_placed(world):
        side = list_reached(world, client)
        if side and not any(network.is_cut(server, other) or network.is_cut(other, server) for other in side):
            move_client(world, client.name, [other for other in client.unreached if other != server])


def follow_leader(world: World, server: ServerId, leader: ServerId) -> None:
    """Cut a new server off from the clients that can't reach the leader that adds it."""
    for client in list_placed(world):
        if leader in client.unreached:
            world.own_client(client.name).unreached = tuple(sorted([*client.unreached, server]))
