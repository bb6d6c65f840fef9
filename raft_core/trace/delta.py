"""Deltas between consecutive worlds, which the browser applies to follow a run."""

from operator import attrgetter
from typing import Any, Final

from raft_core.check import Finding
from raft_core.ids import SERVER_NAMES
from raft_core.log import Log
from raft_core.role import NEVER, Leader
from raft_core.rules import Rules
from raft_core.sim.server import Flight, Server
from raft_core.sim.world import MESSAGE, World
from raft_core.trace.document import (
    client_document,
    flight_document,
    link_document,
    progress_document,
    server_document,
    server_fields,
    settings_document,
    snapshot_document,
    timer_document,
    violation_document,
    waiting_document,
    writes_document,
)
from raft_core.trace.parts import Document, entries_document
from raft_core.trace.quorums import blocked_entries, own_match_index

_NUMBER: Final = attrgetter("number")


class DeltaWriter:
    """A writer of deltas along a branch. `world` is the last world that it has seen.

    It caches each server's fields, so that the cost of a step depends on what changed.
    """

    def __init__(self, world: World) -> None:
        self.world = world
        self._fields = {server.id: server_fields(server, world) for server in world.members()}
        self._flights = _flying(world)

    def move_to(self, world: World) -> None:
        """Continue from another world of the same run. For a nearby world, this is cheaper than a new writer."""
        before, self.world = self.world, world
        fields: dict[int, Document] = {}
        for new in world.members():
            old, known = before.servers[new.id], self._fields.get(new.id)
            if old is None or known is None or before.rules is not world.rules or before.settings is not world.settings:
                fields[new.id] = server_fields(new, world)
            else:
                fields[new.id] = known if old is new else known | _changed_fields(old, new, known, world)
        self._fields, self._flights = fields, _flying(world)

    def delta(self, after: World, found: list[Finding], linearizable: str | None) -> Document:
        """Return the changes from the previous world to `after`. `linearizable=None` means unchanged."""
        before, self.world = self.world, after
        document: Document = {"time_us": after.time_us}
        count = len(self._fields)
        servers = self._servers(before, after)
        if servers:
            document["servers"] = servers
        messages = self._messages(after)
        if messages:
            document["messages"] = messages
        if before.network is not after.network or len(self._fields) != count:
            links = _links(before, after)
            if links:
                document["links"] = links
        if before.clients != after.clients:
            document["clients"] = {
                name: client_document(client)
                for name, client in after.clients.items()
                if before.clients.get(name) is not client
            }
        if before.settings is not after.settings:
            old, new = [settings_document(world.settings, is_complete=True) for world in (before, after)]
            document["settings"] = {key: value for key, value in new.items() if old[key] != value}
        if found:
            document["violations"] = [violation_document(finding) for finding in found]
        if linearizable is not None:
            document["linearizable"] = linearizable
        return document

    def _servers(self, before: World, after: World) -> Document:
        changes: Document = {}
        same_rules = before.rules is after.rules
        for new in filter(None, after.servers):
            if same_rules and new is before.servers[new.id]:
                continue
            old, known = before.servers[new.id], self._fields.get(new.id)
            if old is None or known is None:
                self._fields[new.id] = server_fields(new, after)
                changes[SERVER_NAMES[new.id]] = server_document(new, after)
                continue
            fields = _changed_fields(old, new, known, after) if same_rules else server_fields(new, after)
            change: Document = {}
            for key, value in fields.items():
                if value != known.get(key):
                    change[key] = known[key] = value
            if old.node.log is not new.node.log or old.node.snapshot is not new.node.snapshot:
                _add_log(change, old, new)
            if old.node.machine.values is not new.node.machine.values:
                change["kv"] = new.node.machine.values.copy()
            if change:
                changes[SERVER_NAMES[new.id]] = change
        return changes

    def _messages(self, after: World) -> Document:
        known, now = self._flights, _flying(after)
        self._flights = now
        document: Document = {}
        if gone := known - now:
            document["remove"] = sorted([flight.number for flight in gone])
        if new := now - known:
            document["add"] = [flight_document(flight) for flight in sorted(new, key=_NUMBER)]
        return document


def _flying(world: World) -> set[Flight]:
    flying: set[Any] = {happening[3] for happening in world.queue if happening[1] == MESSAGE}
    return flying.union(world.held) if world.held else flying


def _changed_fields(old: Server, new: Server, known: Document, world: World) -> Document:
    """Return at least those fields of a server that differ from `known`, the fields of `old` under the same rules."""
    if _only_replicates(old, new, world) and known["lease_until_us"] is None:
        return _replication_fields(old, new, known, world.rules)
    return server_fields(new, world)


def _only_replicates(old: Server, new: Server, world: World) -> bool:
    """Return whether only the `_replication_fields` can differ, which is true of nine steps in ten."""
    was, node = old.node, new.node
    before, role = was.role, node.role
    if isinstance(role, Leader) and isinstance(before, Leader):
        is_busy = role.reads or before.reads or role.transfer_to or before.transfer_to
        if is_busy or world.settings.leader_stickiness or role.votes != before.votes:
            return False
    elif role is not before:
        return False
    return (
        node.current_term == was.current_term
        and node.voted_for == was.voted_for
        and node.leader_id == was.leader_id
        and node.disk.current_term == was.disk.current_term
        and node.disk.voted_for == was.disk.voted_for
        and node.configuration is was.configuration
        and node.reads is was.reads
        and node.receiving is None
        and was.receiving is None
        and new.up == old.up
        and new.paused == old.paused
        and new.wiped == old.wiped
        and new.clock_percent == old.clock_percent
        and new.clock_anchor_us == old.clock_anchor_us
        and new.disk == old.disk
        and new.fsync == old.fsync
        and new.election_timeout == old.election_timeout
    )


def _replication_fields(old: Server, new: Server, known: Document, rules: Rules) -> Document:
    """Return the server fields that heartbeats and entries can change. `known` has the fields of `old`."""
    was, node = old.node, new.node
    heard_at_us = node.leader_heard_at_us
    fields: Document = {
        "durable_index": node.durable_index,
        "commit_index": node.commit_index,
        "last_applied": node.last_applied,
        "leader_heard_at_us": new.world_us(heard_at_us) if heard_at_us != NEVER else None,
        "timer": timer_document(new),
    }
    if node.writes is not was.writes:
        fields["writes"] = writes_document(node)
    if node.waiting is not was.waiting:
        fields["waiting"] = waiting_document(node)
    if isinstance(node.role, Leader) and isinstance(was.role, Leader):
        peers: Document = {}
        for peer, progress in node.role.progress.items():
            name, is_same = SERVER_NAMES[peer], was.role.progress.get(peer) is progress
            peers[name] = known["progress"][name] if is_same else progress_document(new, progress)
        fields["progress"] = peers
        fields["own_match_index"] = own_match_index(node, rules)
        if node.log is not was.log or node.commit_index != was.commit_index:
            fields["blocked_entries"] = blocked_entries(node, rules)
    return fields


def _add_log(change: Document, old: Server, new: Server) -> None:
    """Add the log's changes to a delta. The entries from index `from` onward replace the old ones."""
    before: Log = old.node.log
    after: Log = new.node.log
    agreed = after.agreement_with(before)
    first = max(agreed, after.base_index) + 1
    same_base = before.base_index == after.base_index
    same_snapshot = old.node.snapshot is new.node.snapshot
    if same_base and same_snapshot and agreed == before.last_index == after.last_index:
        return
    change["log"] = {
        "snapshot": snapshot_document(new.node),
        "base": after.base_index,
        "from": first,
        "entries": entries_document(after, first),
    }


def _links(before: World, after: World) -> list[Document]:
    members = [server.id for server in after.members()]
    changed: list[Document] = []
    for source in members:
        for target in members:
            if source == target:
                continue
            is_new = before.servers[source] is None or before.servers[target] is None
            link = link_document(after, source, target)
            if is_new or link != link_document(before, source, target):
                changed.append(link)
    return changed
