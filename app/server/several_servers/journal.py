"""The PostgreSQL journal of one server, which can write only as long as its lease lasts."""

from __future__ import annotations

import asyncio
import contextlib
import secrets
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from time import monotonic, time
from typing import Any, Final, LiteralString, NoReturn

import orjson

from app.server.several_servers.database import Database, timeout_for
from app.server.several_servers.resources import is_leased, links_in
from app.storage import JournalError, JournalUnreachableError, Record
from app.storage.batching import PROBE_S, BatchingJournal, Change
from app.storage.store import Encoded

BATCH: Final = "%s::text[], %s::text[], %s::bigint[], %s::text[], %b::bytea[], %s::text[], %s::text[]"
"""The placeholders for `NetChanges.arguments`."""
APPEND: Final = f"SELECT orbital.append(%s, %s, %s, %s, {BATCH})"
CHECK_RECORDS: Final = (
    "WITH probe AS (DELETE FROM orbital.record WHERE false) SELECT pg_total_relation_size('orbital.record')"
)
"""A query for the size of the records. It changes nothing, and needs the same lock as a write."""
FENCED: Final = "This server has lost its lease."
NO_STREAM: Final = "-"
"""A name that no stream has. Deleting it changes nothing but the batch number."""
RELEASED: Final = "This server has handed the lease over."


@dataclass(slots=True)
class NetChanges:
    """The net effect of several changes: streams to delete, and then records to append with their times."""

    dropped: list[str] = field(default_factory=list)
    records: list[tuple[Encoded, int]] = field(default_factory=list)

    @classmethod
    def from_changes(cls, changes: Iterable[Change]) -> NetChanges:
        """Combine changes, without the records that a later change deletes."""
        batch, now = cls(), int(time())
        for dropped, records in changes:
            if dropped is not None:
                batch.dropped.append(dropped)
                batch.records = [each for each in batch.records if each[0].stream != dropped]
            batch.records += [(record, now) for record in records]
        return batch

    def arguments(self) -> list[list[Any]]:
        """Return the arrays that the functions in schema.sql take."""
        records = [record for record, _ in self.records]
        parents = {child: parent for record in records for child, parent in links_in(record)}
        return [
            self.dropped,
            [record.stream for record in records],
            [written for _, written in self.records],
            [record.kind for record in records],
            [record.data for record in records],
            list(parents),
            list(parents.values()),
        ]


class PostgresJournal(BatchingJournal):
    """A server's journal. Opening it registers the server under a new fencing number, and closing it ends its leases.

    `held` has the resources that this server has created or taken over. The journal lists no others, so the application
    never loads, changes or deletes what another server owns.
    """

    def __init__(
        self, url: str, address: str, lease_s: float, on_commit: Callable[[float], None] = lambda _: None
    ) -> None:
        """Register a server that others reach at `address`. Raises JournalError."""
        super().__init__(on_commit)
        self._writer, self._reader = Database(url, 2 * timeout_for(lease_s)), Database(url, timeout_for(lease_s))
        self._lease = timedelta(seconds=lease_s)
        # A standby that has missed this row may give its fencing number to another server. Their batch numbers differ.
        self._batches = secrets.randbits(62)
        insert = "INSERT INTO orbital.server (address, expires, batches) VALUES (%s, now() + %s, %s) RETURNING fence"
        self.fence: int = self._writer.execute(insert, address, self._lease, self._batches)[0][0]
        self.held: set[str] = set()
        self.is_fenced = False
        """Whether this journal can never be written again. The server must then discard all its state."""
        self._released: set[str] = set()
        """The IDs of the resources that were handed over."""
        self._is_in_doubt = False
        self._loading: Sequence[str] | None = None
        self._failed_reads = 0
        self._read_trouble: JournalError | None = None
        """Why reading failed. Reads block the event loop, so they are refused until the writer's thread succeeds."""
        self._size = 0
        self._checked_at = -PROBE_S
        self._start()

    @property
    def size(self) -> int:
        """The size of the records' table when it was last measured, in bytes."""
        return self._size

    def read(self, stream: str) -> list[Record]:
        """Return a stream's committed records in order. Raises JournalError if they cannot be read."""
        rows = self._query("SELECT kind, data FROM orbital.record WHERE stream = %s ORDER BY id", stream)
        return [Record(stream, kind, orjson.loads(data)) for kind, data in rows]

    def read_streams(self, prefix: str) -> dict[str, list[Record]]:
        """Return the committed records of all streams with this prefix, by stream. Raises JournalError.

        It ignores leases, so the prefix must lie within one resource, such as an assignment of a course.
        """
        query = "SELECT stream, kind, data FROM orbital.record WHERE stream >= %s AND stream < %s ORDER BY stream, id"
        found: dict[str, list[Record]] = {}
        for stream, kind, data in self._query(query, prefix, f"{prefix}\U0010ffff"):
            found.setdefault(stream, []).append(Record(stream, kind, orjson.loads(data)))
        return found

    @contextlib.contextmanager
    def loading(self, streams: Sequence[str]) -> Iterator[None]:
        """Add streams to `held`, and list only those during the block, in which the application restores them.

        Raises JournalError if a read has failed in the block, because restoring skips what it cannot read.
        """
        self.held.update(streams)
        self._released -= _ids(streams)
        self._loading, failed_before = streams, self._failed_reads
        try:
            yield
        finally:
            self._loading = None
        if self._failed_reads > failed_before:
            raise JournalUnreachableError("The database failed during a takeover.")

    def release(self, names: Collection[str]) -> None:
        """Refuse further writes for resources, until they are loaded again. Queued writes are still committed.

        This stops background work that is still running for a tree. It also covers the streams of grades, attempts
        and submissions, whose names contain the ID of their course or homework.
        """
        self._released |= _ids([name for name in names if is_leased(name)])

    async def advance(self) -> None:
        """Commit a batch without records. Raises JournalError.

        If a standby misses anything that was committed earlier, it misses this batch too, and the next write fails.
        """
        await self._submit((), NO_STREAM)

    def write_soon(self, *records: Record) -> None:
        """Queue records for the next commit without waiting, unless their lease was handed over."""
        if not self._is_released(record.stream for record in records):
            super().write_soon(*records)

    def streams(self, prefix: str) -> list[str]:
        """Return the names of the streams with this prefix, oldest first."""
        if self._loading is not None and is_leased(prefix):
            return [stream for stream in self._loading if stream.startswith(prefix)]
        return super().streams(prefix)

    def last_written(self, prefix: str) -> Mapping[str, int]:
        """Return the Unix time of the last write to each stream with this prefix, except those of other servers."""
        rows = self._query(
            "SELECT name, written FROM orbital.resource "
            "WHERE name >= %s AND name < %s AND written IS NOT NULL ORDER BY id",
            prefix,
            f"{prefix}\U0010ffff",
        )
        return {name: written for name, written in rows if name in self.held or not is_leased(name)}

    def check_reachable(self) -> None:
        """Raise JournalError if the database is known to be unreachable, so that no caller waits for a timeout."""
        if (trouble := self._read_trouble or (None if self._writer.is_connected else self.trouble)) is not None:
            raise JournalUnreachableError(str(trouble))

    def close(self) -> None:
        """Write the queued records, and give up all leases. If the database is unreachable, they expire."""
        super().close()
        with contextlib.suppress(JournalError):
            self._writer.query("DELETE FROM orbital.server WHERE fence = %s", self.fence)
        self._writer.close()
        self._reader.close()

    def _submit(self, records: tuple[Record, ...], dropped: str | None = None) -> asyncio.Future[None]:
        if not self._is_released([dropped or "", *(record.stream for record in records)]):
            return super()._submit(records, dropped)
        refused: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        refused.set_exception(JournalError(RELEASED))
        return refused

    def _is_released(self, streams: Iterable[str]) -> bool:
        return bool(self._released) and any(not self._released.isdisjoint(each.split(":")) for each in streams)

    def _query(self, statement: LiteralString, *parameters: str) -> Sequence[tuple[Any, ...]]:
        if any("\0" in each for each in parameters):
            return []
        try:
            self.check_reachable()
            with self._noting_read_trouble():
                return self._reader.query(statement, *parameters)
        except JournalError:
            self._failed_reads += 1
            raise

    @contextlib.contextmanager
    def _noting_read_trouble(self) -> Iterator[None]:
        try:
            yield
        except JournalError as error:
            self._read_trouble = error
            raise

    def _apply(self, changes: Sequence[Change]) -> None:
        batch = NetChanges.from_changes(changes)
        self._append(batch)
        if not (batch.dropped or batch.records):
            self._check_records()
        elif self._read_trouble is not None or monotonic() - self._checked_at > PROBE_S:
            # The changes are stored, whatever this finds.
            with contextlib.suppress(JournalError):
                self._check_records()

    def _check_records(self) -> None:
        """Measure the records' table. Raises JournalError if it is locked, which renewing a lease does not notice."""
        self._checked_at = monotonic()
        with self._noting_read_trouble():
            self._size = self._writer.query(CHECK_RECORDS)[0][0]
        self._read_trouble = None

    def _append(self, batch: NetChanges) -> None:
        """Store a batch and renew the lease.

        If the connection breaks, the batch may or may not be committed. Batches are therefore numbered. Repeating one
        does no harm, and a batch that was reported as failed and did commit is noticed with the next. The state in
        memory then differs from the journal, which is handled like a lost lease. So is a database that has fewer
        batches than were confirmed, as after a failover to a standby that was behind.
        """
        if self.is_fenced:
            raise JournalError(FENCED)
        self.held.update([record.stream for record, _ in batch.records if is_leased(record.stream)])
        # Using up the number also stops a doubtful batch that is still on its way.
        number = self._batches + bool(batch.dropped or batch.records or self._is_in_doubt)
        was_in_doubt, self._is_in_doubt = self._is_in_doubt, number > self._batches
        outcome = self._writer.query(APPEND, self.fence, self._lease, self._batches, number, *batch.arguments())[0][0]
        if outcome != "stored":
            rows = self._writer.query("SELECT batches FROM orbital.server WHERE fence = %s", self.fence)
            stored = rows[0][0] if rows else None
            # Only this call's own first attempt can have stored this number.
            if stored != number or number == self._batches or was_in_doubt:
                self._fence_off(stored)
        self._batches, self._is_in_doubt = number, False
        self.held.difference_update(set(batch.dropped) - {record.stream for record, _ in batch.records})

    def _fence_off(self, stored: int | None) -> NoReturn:
        """Refuse all further writes, and log why. `stored` is the database's batch number, if it has one."""
        if stored is None:
            why = "it has expired, or the database no longer has it"
        elif stored < self._batches:
            why = "the database lacks acknowledged writes, as after a failover to a standby that was behind"
        else:
            why = "the database has a write that this server has not confirmed"
        self._log.error("lease lost", extra={"fence": self.fence, "why": why})
        self.is_fenced = True
        raise JournalError(FENCED)

    def _probe(self) -> None:
        self._apply([])

    def _has_periodic_work(self) -> bool:
        return True


def _ids(streams: Iterable[str]) -> set[str]:
    return {stream.partition(":")[2] for stream in streams}
