"""Finding and taking leases. PostgreSQL decides, with its own clock."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import Final

from app.server.several_servers.database import Database
from app.server.several_servers.resources import ROOM, TREES

ROOT: Final = """
WITH RECURSIVE path AS (
    SELECT name, parent, fence FROM orbital.resource WHERE name = %s
    UNION SELECT up.name, up.parent, up.fence FROM orbital.resource up JOIN path ON up.name = path.parent
)
SELECT path.name, path.fence, server.address FROM path LEFT JOIN orbital.server USING (fence)
WHERE NOT EXISTS (SELECT FROM path up WHERE up.name = path.parent)
"""
TREE: Final = """
WITH RECURSIVE tree AS (
    SELECT name, id, written FROM orbital.resource WHERE name = %s
    UNION SELECT down.name, down.id, down.written FROM orbital.resource down JOIN tree ON down.parent = tree.name
)
SELECT name, written IS NOT NULL FROM tree ORDER BY id
"""
ORPHANS: Final = """
SELECT name FROM orbital.resource root
WHERE name >= %s AND name < %s AND coalesce(written, 0) < %s
    AND NOT EXISTS (SELECT FROM orbital.resource up WHERE up.name = root.parent)
    AND NOT EXISTS (SELECT FROM orbital.server WHERE fence = root.fence)
"""
END_EXPIRED: Final = """
DELETE FROM orbital.server
WHERE expires < now() AND to_timestamp(current_setting('orbital.connected_at')::float8) + %s < now()
"""
LOADS: Final = """
WITH RECURSIVE part AS (
    SELECT coalesce(parent, name) AS name, count(*) AS load, max(written) AS written FROM orbital.resource
    WHERE written > %s AND (parent IS NOT NULL OR name ^@ ANY (%s::text[])) GROUP BY 1
    UNION ALL SELECT parent, load, part.written FROM part JOIN orbital.resource USING (name) WHERE parent IS NOT NULL
)
SELECT name, fence, sum(load)::bigint, max(part.written) FROM part JOIN orbital.resource USING (name)
WHERE parent IS NULL AND fence IS NOT NULL GROUP BY name, fence ORDER BY name
"""


@dataclass(slots=True, frozen=True)
class TreeLoad:
    """A tree's root, its holder's fencing number, its number of recently written streams, and the last write's time."""

    name: str
    fence: int
    load: int
    written: int


@dataclass(slots=True, frozen=True)
class LiveServer:
    """A live server: its fencing number, and the address at which other servers reach it."""

    fence: int
    address: str


class Leases:
    """One server's access to the leases. Methods block, and raise JournalError."""

    def __init__(self, database: Database, lease_s: float) -> None:
        self._database = database
        self._lease = timedelta(seconds=lease_s)

    def servers(self) -> list[LiveServer]:
        """End the leases that have expired, and return the live servers."""
        # A new connection may follow a restart or a failover, during which no server could renew its lease. So they all
        # get time to do that first. Waiting is safe, because a lease passes to another server only once it has ended.
        self._database.query(END_EXPIRED, self._lease)
        return [
            LiveServer(*row) for row in self._database.query("SELECT fence, address FROM orbital.server ORDER BY 1")
        ]

    def acquire(self, name: str, me: LiveServer) -> tuple[LiveServer | None, list[str]]:
        """Take the lease on a resource's tree if it is free, and return its holder.

        If that is `me`, also return the tree's streams. The holder is None if the resource does not exist.
        """
        while found := self._database.query(ROOT, name):
            root, fence, address = found[0]
            if fence != me.fence and address is not None:
                return LiveServer(fence, address), []
            # A number that is no longer live never returns, so only another server's takeover can interfere.
            take = (
                "UPDATE orbital.resource SET fence = %s WHERE name = %s AND fence IS NOT DISTINCT FROM %s RETURNING 1"
            )
            if fence == me.fence or self._database.query(take, me.fence, root, fence):
                return me, [stream for stream, is_stream in self._database.query(TREE, root) if is_stream]
        return None, []

    def tree(self, name: str, fence: int) -> list[str]:
        """Return all resources of a resource's tree, the root first, or none unless `fence` holds it."""
        roots = [root for root, holder, _ in self._database.query(ROOT, name) if holder == fence]
        return roots + [each for root in roots for each, _ in self._database.query(TREE, root) if each != root]

    def transfer(self, root: str, holder: int, successor: int) -> None:
        """Move the lease on a tree from one fencing number to another."""
        move = "UPDATE orbital.resource SET fence = %s WHERE name = %s AND fence = %s"
        self._database.execute(move, successor, root, holder)

    def roots_of(self, fence: int) -> list[str]:
        """Return the trees that a server holds, except single rooms."""
        roots = "SELECT name FROM orbital.resource WHERE name >= %s AND name < %s AND parent IS NULL AND fence = %s"
        return [
            name for prefix in TREES for (name,) in self._database.query(roots, prefix, f"{prefix}\U0010ffff", fence)
        ]

    def loads(self, since: float) -> list[TreeLoad]:
        """Return the trees that were written after a time, except single rooms, which the load balancer spreads."""
        return [TreeLoad(*row) for row in self._database.query(LOADS, int(since), list(TREES))]

    def orphans(self, rooms_before: float | None) -> list[str]:
        """Return the trees without a holder. Single rooms count only if last written before `rooms_before`."""
        limits = dict.fromkeys(TREES, 2**62) | ({} if rooms_before is None else {ROOM: int(rooms_before)})
        return [
            name
            for prefix, before in limits.items()
            for (name,) in self._database.query(ORPHANS, prefix, f"{prefix}\U0010ffff", before)
        ]

    def exists(self, name: str) -> bool:
        """Return whether any server has created a resource."""
        return bool(self._database.query("SELECT 1 FROM orbital.resource WHERE name = %s", name))

    def missing(self, names: list[str]) -> list[str]:
        """Return those of the resources that do not exist."""
        missing = "SELECT unnest(%s::text[]) EXCEPT SELECT name FROM orbital.resource WHERE name = ANY (%s::text[])"
        return [name for (name,) in self._database.query(missing, names, names)]

    def use_once(self, nonce: str, seconds: int) -> bool:
        """Remember a value for some time, and return whether no server has used it before."""
        self._database.query("DELETE FROM orbital.nonce WHERE expires < now()")
        insert = "INSERT INTO orbital.nonce VALUES (%s, now() + %s) ON CONFLICT DO NOTHING RETURNING 1"
        return bool(self._database.execute(insert, nonce, timedelta(seconds=seconds)))
