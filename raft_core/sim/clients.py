"""Communication between clients and servers.

Requests and responses take no simulated time. They are lost only if a partition separates the client from the server.
"""

from raft_core.event import ClientCompleted, ClientInvoked, ClientMessageLost, ClientRedirected, ClientRetried
from raft_core.ids import NOBODY, ServerId
from raft_core.machine import Result
from raft_core.protocol.clients import on_command, on_local_read
from raft_core.protocol.reads import ReadRequest, on_read
from raft_core.reaction import ClientReply
from raft_core.sim.client import Client, Operation
from raft_core.sim.server import Server
from raft_core.sim.staleness import is_stale, newest_committed
from raft_core.sim.world import CLIENT, World

PAUSE_DIVISOR = 10
"""A client that finds no leader backs off for a tenth of its timeout before it retries."""


def invoke(world: World, client: Client, operation: Operation) -> None:
    """Send an operation to its fixed target, or else to the cached leader, or else to the first server it finds."""
    client.operation = operation
    command = operation.command
    if command.op == "get":
        operation.newest = newest_committed(world, command.key)
    world.events.append(ClientInvoked(client.name, command.serial_number, command.words))
    target = operation.to or client.leader or _first_up(world, client)
    if target == NOBODY:
        _pause(world, client, operation)
    else:
        _ask(world, client, operation, target)


def on_client_timer(world: World, name: str) -> None:
    """Handle a client timeout: give up, or retry with the same serial number (section 8)."""
    client = world.own_client(name)
    operation = client.pending
    if operation is None:
        return
    if operation.to or not client.retry:
        _complete(world, client, operation, "timeout", None, operation.server)
        return
    asked_last = operation.server
    client.leader = NOBODY
    operation.asked = (asked_last,) if asked_last and operation.asked else ()
    target = _next_target(world, operation, NOBODY)
    if target == NOBODY:
        _pause(world, client, operation)
        return
    operation.retries += 1
    world.events.append(ClientRetried(name, target))
    _ask(world, client, operation, target)


def deliver_answers(world: World) -> None:
    """Deliver the servers' responses to the clients, including responses to any follow-up requests."""
    while world.answers:
        answers = world.answers[:]
        world.answers.clear()
        for answer in answers:
            client = world.own_client(answer.client_id)
            operation = client.pending
            if operation is None or operation.command.serial_number != answer.serial_number:
                continue
            if answer.server in client.unreached:
                _lose(world, client, operation, answer.server, "reply")
            else:
                _receive(world, client, operation, answer)


def _receive(world: World, client: Client, operation: Operation, answer: ClientReply) -> None:
    if answer.outcome == "ok":
        operation.lost = ""
        client.leader = client.leader if operation.read == "local" else answer.server
        operation.index = answer.index
        # An external program does not say which index its answer reflects.
        if operation.command.op == "get" and world.external is None:
            operation.is_stale = is_stale(world, operation, answer.result, world.server(answer.server).node)
        _complete(world, client, operation, "ok", answer.result, answer.server)
    elif answer.server != operation.server:
        return
    elif answer.outcome == "not_leader":
        _redirect(world, client, operation, answer)
    elif operation.to or not client.retry:
        _complete(world, client, operation, "timeout", None, answer.server)
    else:
        _redirect(world, client, operation, answer)


def _redirect(world: World, client: Client, operation: Operation, answer: ClientReply) -> None:
    world.events.append(ClientRedirected(client.name, answer.server, answer.leader_hint))
    client.leader = answer.leader_hint
    if operation.to:
        _complete(world, client, operation, "refused", None, answer.server)
        return
    target = _next_target(world, operation, answer.leader_hint)
    if target != NOBODY:
        operation.redirects += 1
        _ask(world, client, operation, target)
    elif client.retry:
        _pause(world, client, operation)
    else:
        _complete(world, client, operation, "refused", None, answer.server)


def _ask(world: World, client: Client, operation: Operation, target: ServerId) -> None:
    operation.server = target
    operation.asked = (*operation.asked, target)
    _wait(world, client, operation, client.timeout_us)
    server = world.servers[target]
    if target in client.unreached:
        _lose(world, client, operation, target, "request")
    elif server is not None and server.up:
        deliver_request(world, server, client.name)


def _lose(world: World, client: Client, operation: Operation, server: ServerId, what: str) -> None:
    world.events.append(ClientMessageLost(client.name, server, what))
    if server == operation.server:
        operation.lost = what


def deliver_request(world: World, server: Server, name: str) -> None:
    """Deliver a client's pending operation to a server, or queue it if the server is paused or blocked."""
    operation = world.clients[name].pending
    if operation is None or operation.server != server.id:
        return
    if server.paused or world.is_blocked(server):
        server = world.own(server.id)
        server.requests = (*server.requests, name)
    elif operation.read == "local":
        world.react(server.id, on_local_read, operation.command)
    elif operation.read in ("index", "lease"):
        how = "lease" if operation.read == "lease" else "index"
        world.react(server.id, on_read, ReadRequest(operation.command, how, here=operation.to != NOBODY))
    else:
        world.react(server.id, on_command, operation.command)


def _pause(world: World, client: Client, operation: Operation) -> None:
    operation.asked = ()
    operation.server = NOBODY
    _wait(world, client, operation, max(1, client.timeout_us // PAUSE_DIVISOR))


def _wait(world: World, client: Client, operation: Operation, duration_us: int) -> None:
    operation.attempt += 1
    operation.lost = ""
    operation.attempt_at_position = world.position
    timer = (client.name, operation.command.serial_number, operation.attempt)
    world.schedule(world.time_us + duration_us, CLIENT, client.number, timer)


def _next_target(world: World, operation: Operation, hint: ServerId) -> ServerId:
    """Return the hinted leader, or else the next server not tried since the last backoff."""
    if hint and hint not in operation.asked:
        return hint
    for after in (operation.server, NOBODY):
        for server in _servers_after(world, after):
            if server.id not in operation.asked:
                return server.id
    return NOBODY


def _servers_after(world: World, after: ServerId) -> list[Server]:
    """Return the servers that a client tries after one, in the order of their original names."""
    originals = world.originals
    later = [server for server in world.members() if originals[server.id] > originals[after]]
    return sorted(later, key=lambda server: originals[server.id])


def _first_up(world: World, client: Client) -> ServerId:
    """Return the first server that is up, preferring those on the client's side."""
    first = NOBODY
    for server in _servers_after(world, NOBODY):
        if server.up and server.id not in client.unreached:
            return server.id
        if server.up and first == NOBODY:
            first = server.id
    return first


def _complete(
    world: World, client: Client, operation: Operation, outcome: str, result: Result, server: ServerId
) -> None:
    client.complete(operation, outcome, result, world.time_us)
    operation.server = server
    world.events.append(ClientCompleted(client.name, outcome, result, server))
