"""The contents of the servers' disks, as far as the state document does not have them.

The state document is a released format, so these fields are added only to the frames for browsers.
"""

from itertools import islice
from typing import Final

from raft_core.ids import SERVER_NAMES
from raft_core.sim.server import Server
from raft_core.sim.world import World
from raft_core.trace.document import name_or_none
from raft_core.trace.parts import Document

MAX_SNAPSHOT_PAIRS: Final = 5
"""One more than the stage draws, so that it can tell whether there are others."""


def with_disks(state: Document, world: World) -> Document:
    """Add the disks' contents to a state document, and return it."""
    for server in world.members():
        state["servers"][SERVER_NAMES[server.id]] |= _disk_fields(server, world)
    return state


def with_disk_changes(delta: Document, before: World, after: World) -> Document:
    """Add the changes of the disks' contents to a delta, and return it."""
    has_variant = before.settings.variant or after.settings.variant
    has_same_rules = before.rules is after.rules
    for server in filter(None, after.servers):
        # Worlds share the servers that a step does not change.
        if (old := before.servers[server.id]) is server and has_same_rules:
            continue
        if old is not None and old.node.snapshot is server.node.snapshot and not has_variant:
            continue
        known = _disk_fields(old, before) if old is not None else {}
        for key, value in _disk_fields(server, after).items():
            if key not in known or known[key] != value:
                delta.setdefault("servers", {}).setdefault(SERVER_NAMES[server.id], {})[key] = value
    return delta


def _disk_fields(server: Server, world: World) -> Document:
    node = server.node
    # The crash has already applied the rule to a server that is down.
    kept = world.rules.survives_restart.pick(node, node.disk) if server.up else node.disk
    survives = {
        "term": kept.current_term,
        "voted_for": name_or_none(kept.voted_for),
        "last_index": min(kept.log.last_index, node.durable_index),
    }
    return {
        "survives": None if kept is node.disk else survives,
        "snapshot_kv": dict(islice(node.snapshot.values.items(), MAX_SNAPSHOT_PAIRS)),
    }
