"""The condition that keeps a client's request from being answered, as a value that follows from one world."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final, Literal, TypeAlias

from raft_core.analysis.facts.reach import count, counted_voters, leaders_of, reaches_quorum
from raft_core.ids import NOBODY, ServerId
from raft_core.machine import Command
from raft_core.messages import ReadIndex, ReadIndexReply
from raft_core.node import Node
from raft_core.protocol.reads import confirming_servers
from raft_core.role import NEVER, Leader, Read
from raft_core.sim.client import Operation
from raft_core.sim.server import Flight, Server
from raft_core.sim.world import World

WaitKind: TypeAlias = Literal[
    # The client pauses between two rounds of attempts.
    "no_leader",
    "transfer",
    "backoff",
    # A partition separates the client from the server, or has done so.
    "request_lost",
    "reply_lost",
    "cut_off",
    # The server does not work on the request.
    "down",
    "paused",
    "blocked",
    "forgotten",
    # The server needs something before it may answer.
    "copies",
    "commit",
    "own_entry",
    "own_commit",
    "confirmations",
    "read_index",
    "apply",
]
SEPARATIONS: Final = ("request_lost", "reply_lost", "cut_off")
Obstacle: TypeAlias = Literal["", "unreachable", "wiped", "held", "in_flight", "disk", "silence"]


@dataclass(slots=True, frozen=True)
class Wait:
    """What a request waits for at `server`, which may concern the entry at `index`.

    If that takes replies, the server has those of `counted`, and `obstacle` says what is the matter with `others`.
    `follower` is the server that passed a read on to it.
    """

    kind: WaitKind
    server: ServerId = NOBODY
    index: int = 0
    counted: tuple[ServerId, ...] = ()
    obstacle: Obstacle = ""
    others: tuple[ServerId, ...] = ()
    follower: ServerId = NOBODY


def find_wait(world: World, operation: Operation) -> Wait:
    """Return what blocks a pending request.

    The newest leader keeps a request and can still answer it after the client has gone on to another server.
    """
    leader = next(iter(leaders_of(world)), None)
    unreached = world.clients[operation.command.client_id].unreached
    if leader and operation.to == NOBODY and leader.id not in unreached:
        if _holds(leader.node, operation.command):
            return find_wait_at(world, operation.command, leader.id)
        if _would_hold_read(world, leader, operation):
            return Wait("own_entry", leader.id)
    if operation.server != NOBODY:
        return find_wait_at(world, operation.command, operation.server)
    if leader is None:
        return Wait("no_leader")
    role = leader.node.role
    if isinstance(role, Leader) and role.transfer_to != NOBODY and operation.read not in ("index", "lease", "local"):
        return Wait("transfer", leader.id, others=(role.transfer_to,))
    return Wait("backoff")


def find_wait_at(world: World, command: Command, server: ServerId) -> Wait:
    """Return why one server has not answered a request that it was sent."""
    if separation := _find_separation(world, command, server):
        return Wait(separation, server)
    found = world.servers[server]
    if found is None or not found.up:
        return Wait("down", server)
    if stop := _find_stop(world, found, command):
        return stop
    node, role = found.node, found.node.role
    if isinstance(role, Leader):
        if index := _find_index(role, command):
            return _wait_for_commit(world, node, role, index)
        if read := _find_read(role, command, NOBODY):
            return _wait_for_read(world, node, role, read)
    own = next((each for each in node.reads if _is_same(each.command, command)), None)
    if own is None:
        return Wait("forgotten", server)
    if own.index != NEVER:
        return _with_obstacle(world, Wait("apply", server, own.index), node)
    for leader in leaders_of(world):
        if isinstance(role := leader.node.role, Leader) and (read := _find_read(role, command, server)):
            wait = _find_stop(world, leader, command) or _wait_for_read(world, leader.node, role, read)
            return replace(wait, follower=server)
    return _with_obstacle(world, Wait("read_index", server), node)


def _find_separation(world: World, command: Command, server: ServerId) -> WaitKind | None:
    """Return how a partition keeps a server's answer from the client, if it does."""
    client = world.clients[command.client_id]
    operation, is_cut_off = client.operation, server in client.unreached
    lost = operation.lost if operation and operation.server == server else ""
    # After a heal, the server can still answer an earlier attempt.
    if lost and (is_cut_off or not _holds(world.server(server).node, command)):
        return "request_lost" if lost == "request" else "reply_lost"
    return "cut_off" if is_cut_off else None


def _is_same(one: Command, other: Command) -> bool:
    return (one.client_id, one.serial_number) == (other.client_id, other.serial_number)


def _find_index(leader: Leader, command: Command) -> int:
    return next((index for index, each in leader.pending.items() if _is_same(each, command)), 0)


def _find_read(leader: Leader, command: Command, follower: ServerId) -> Read | None:
    return next((each for each in leader.reads if each.follower == follower and _is_same(each.command, command)), None)


def _holds(node: Node, command: Command) -> bool:
    role = node.role
    return isinstance(role, Leader) and bool(_find_index(role, command) or _find_read(role, command, NOBODY))


def _would_hold_read(world: World, leader: Server, operation: Operation) -> bool:
    """Return whether a working leader could not answer a read until a write comes, even if the client found it."""
    node, read = leader.node, Read(operation.command, NOBODY, NEVER, 0)
    if operation.read not in ("index", "lease") or node.log.last_term == node.current_term:
        return False
    return reaches_quorum(world, leader) and not world.rules.knows_commit_index.holds(node, read)


def _find_stop(world: World, server: Server, command: Command) -> Wait | None:
    """Return the reason why a server that is up handles no input, if there is one."""
    if server.paused:
        return Wait("paused", server.id)
    is_blocked = command.client_id in server.requests or world.is_blocked(server)
    return Wait("blocked", server.id) if is_blocked else None


def _wait_for_commit(world: World, node: Node, leader: Leader, index: int) -> Wait:
    if index <= node.commit_index:
        return Wait("apply", node.id, index)
    match = node.match_table(world.rules.own_match_index.pick(node, None))
    counted = tuple(voter for voter in counted_voters(world, node) if match[voter] >= index)
    if count(world, node, counted).is_reached:
        return Wait("commit", node.id, index, counted)
    return _with_missing_voters(world, Wait("copies", node.id, index, counted), node, leader)


def _wait_for_read(world: World, node: Node, leader: Leader, read: Read) -> Wait:
    if read.index != NEVER:
        counted = tuple(confirming_servers(node, world.rules, leader, read))
        if count(world, node, counted).is_reached:
            return Wait("apply", node.id, read.index)
        return _with_missing_voters(world, Wait("confirmations", node.id, counted=counted), node, leader)
    waiting = range(node.commit_index + 1, node.log.last_index + 1)
    if index := next((each for each in waiting if node.log.term_at(each) == node.current_term), 0):
        return replace(_wait_for_commit(world, node, leader, index), kind="own_commit")
    # A write would help only if it could commit.
    wait = _with_missing_voters(world, Wait("own_entry", node.id, node.log.last_index + 1), node, leader)
    return wait if wait.obstacle in ("unreachable", "wiped") else Wait("own_entry", node.id)


def _with_missing_voters(world: World, wait: Wait, node: Node, leader: Leader) -> Wait:
    """Add why a leader lacks the replies of a quorum. The obstacles that waiting does not remove come first."""
    voters = counted_voters(world, node)
    missing = [voter for voter in voters if voter not in wait.counted]
    own = world.server(node.id)
    if wait.index > node.durable_index and not world.settings.parallel_disk and (own.disk or node.writes):
        return replace(wait, obstacle="disk", others=(node.id,))
    absent = [voter for voter in missing if not _can_reply(world, node.id, voter, wait.index)]
    if not count(world, node, {*voters} - {*absent}).is_reached:
        return replace(wait, obstacle="unreachable", others=tuple(absent))
    present = [voter for voter in missing if voter not in absent]
    wiped = [voter for voter in present if wait.index and _has_lost_entries(world.server(voter).node, leader)]
    if not count(world, node, {*voters} - {*absent, *wiped}).is_reached:
        return replace(wait, obstacle="wiped", others=tuple(wiped))
    return _with_delay(world, wait, [voter for voter in present if voter not in wiped])


def _with_obstacle(world: World, wait: Wait, follower: Node) -> Wait:
    """Add why a follower has not heard what it needs from the leader that it knows."""
    if follower.leader_id in (NOBODY, follower.id):
        return wait
    if not _can_reply(world, follower.id, follower.leader_id, 0):
        return replace(wait, obstacle="unreachable", others=(follower.leader_id,))
    role = world.server(follower.leader_id).node.role
    if wait.index and isinstance(role, Leader) and _has_lost_entries(follower, role):
        return replace(wait, obstacle="wiped", others=(follower.leader_id,))
    return _with_delay(world, wait, [follower.leader_id])


def _has_lost_entries(follower: Node, leader: Leader) -> bool:
    """Return whether a follower lacks entries that it has acknowledged, which a leader never sends again."""
    return follower.id in leader.progress and leader.progress[follower.id].match_index > follower.log.last_index


def _can_reply(world: World, asker: ServerId, server: ServerId, index: int) -> bool:
    """Return whether a server can acknowledge an index, or a heartbeat for 0. A reply waits for earlier writes."""
    found, is_cut = world.servers[server], world.network.is_cut
    if found is None or not found.runs or is_cut(asker, server) or is_cut(server, asker):
        return False
    return not (found.disk and (found.node.writes or index > found.node.durable_index))


def _with_delay(world: World, wait: Wait, servers: Sequence[ServerId]) -> Wait:
    """Add where the exchange with some servers stands that are able to reply."""
    kinds = (ReadIndex, ReadIndexReply) if wait.kind == "read_index" else object

    def find_peers(flights: Sequence[Flight]) -> tuple[ServerId, ...]:
        links = [{each.message.source, each.message.target} for each in flights if isinstance(each.message, kinds)]
        return tuple(server for server in servers if {server, wait.server} in links)

    writing = tuple(server for server in servers if world.server(server).node.writes)
    delays: tuple[tuple[Obstacle, tuple[ServerId, ...]], ...] = (
        ("held", find_peers(world.held)),
        ("disk", writing),
        ("in_flight", find_peers(world.flights())),
        ("disk", (wait.server,) if world.server(wait.server).node.writes else ()),
        ("silence", tuple(servers)),
    )
    return next((replace(wait, obstacle=obstacle, others=others) for obstacle, others in delays if others), wait)
