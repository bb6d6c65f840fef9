"""Finding and taking leases. PostgreSQL decides, with its own clock."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import Final

from app.cluster.database import Database
from app.cluster.resources import ROOM, TREES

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
SELECT name FROM tree WHERE written IS NOT NULL ORDER BY id
"""
ORPHANS: Final = """
SELECT name FROM orbital.resource root
WHERE name >= %s AND name < %s AND coalesce(written, 0) < %s
    AND NOT EXISTS (SELECT FROM orbital.resource up WHERE up.name = root.parent)
    AND NOT EXISTS (SELECT FROM orbital.server WHERE fence = root.fence)
"""


@dataclass(slots=True, frozen=True)
class Server:
    """A live server: its fencing number, and the address at which other servers reach it."""

    fence: int
    address: str


class Leases:
    """One server's access to the leases. Methods block, and raise JournalError."""

    def __init__(self, database: Database, lease_s: float) -> None:
        self._database = database
        self._lease = timedelta(seconds=lease_s)

    def servers(self) -> list[Server]:
        """End the leases that have expired, and return the live servers."""
        # No server could renew its lease while the database was down, so they all get time to do that first.
        expired = "DELETE FROM orbital.server WHERE expires < now() AND pg_postmaster_start_time() + %s < now()"
        self._database.query(expired, self._lease)
        return [Server(*row) for row in self._database.query("SELECT fence, address FROM orbital.server ORDER BY 1")]

    def acquire(self, name: str, me: Server) -> tuple[Server | None, list[str]]:
        """Take the lease on a resource's tree if it is free, and return its holder.

        If that is `me`, also return the tree's streams. The holder is None if the resource does not exist.
        """
        while found := self._database.query(ROOT, name):
            root, fence, address = found[0]
            if fence != me.fence and address is not None:
                return Server(fence, address), []
            # A number that is no longer live never returns, so only another server's takeover can interfere.
            take = (
                "UPDATE orbital.resource SET fence = %s WHERE name = %s AND fence IS NOT DISTINCT FROM %s RETURNING 1"
            )
            if fence == me.fence or self._database.query(take, me.fence, root, fence):
                return me, [stream for (stream,) in self._database.query(TREE, root)]
        return None, []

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

    def use_once(self, nonce: str, seconds: int) -> bool:
        """Remember a value for some time, and return whether no server has used it before."""
        self._database.query("DELETE FROM orbital.nonce WHERE expires < now()")
        insert = "INSERT INTO orbital.nonce VALUES (%s, now() + %s) ON CONFLICT DO NOTHING RETURNING 1"
        return bool(self._database.execute(insert, nonce, timedelta(seconds=seconds)))
