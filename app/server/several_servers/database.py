"""A connection to PostgreSQL that reconnects by itself and limits every wait, and the creation of the schema."""

from __future__ import annotations

import contextlib
import socket
import threading
from collections.abc import Iterator, Mapping, Sequence
from importlib.resources import files
from typing import Any, Final, LiteralString

import psycopg
from psycopg.conninfo import conninfo_to_dict

from app.server.several_servers.watchdog import Watchdog
from app.storage import JournalError, JournalFull, JournalUnreachableError

VERSION: Final = 1
SCHEMA_LOCK: Final = 0x4F526A6C
"""The advisory lock that lets only one of several starting servers create the schema."""
DEFAULTS: Final[Mapping[str, Any]] = {
    "application_name": "orbital-raft",
    "client_encoding": "UTF8",
    "connect_timeout": 3,
    "keepalives_idle": 3,
    "keepalives_interval": 1,
    "tcp_user_timeout": 5_000,
}
"""Connection parameters that the URL may override. With libpq's own, a lost network is noticed after minutes."""
MIN_TIMEOUT_S: Final = 5.0
LOCK_TIMEOUT_S: Final = 1.0
"""The time that a server waits for a lock. Servers hold theirs for milliseconds, and maintenance for minutes."""
GRACE_S: Final = 1.0
"""The time in which a database that is alive reports its own timeout."""
SET_TIMEOUTS: Final = "SELECT set_config('statement_timeout', %s, %s), set_config('lock_timeout', %s, %s)"
COMMIT_DURABLY: Final = (
    "SELECT set_config('synchronous_commit', 'on', false) WHERE current_setting('synchronous_commit') = 'off'"
)
NOTE_CONNECTION_TIME: Final = "SELECT set_config('orbital.connected_at', extract(epoch FROM now())::text, false)"
"""Keeps the time of connecting in the session, by the database's clock. `leases` compares it with that clock."""

Connection = psycopg.Connection[tuple[Any, ...]]


class DatabaseTimeoutError(JournalUnreachableError):
    """The database did not respond in time. A write may still have been committed."""

    def __init__(self) -> None:
        super().__init__("The database does not respond.")


class Database:
    """One connection in autocommit mode, which threads use in turn. Methods raise JournalError."""

    def __init__(self, url: str, timeout_s: float | None = None, *, is_read_only: bool = False) -> None:
        """Prepare to connect to the URL's writable host, or with `is_read_only` to any.

        `timeout_s` limits each statement outside a transaction, and the wait for another thread's statement.
        """
        self._url = url
        self._timeout_s = timeout_s
        self._is_read_only = is_read_only
        self._lock = threading.RLock()
        self._connection: Connection | None = None
        self._watchdog: Watchdog | None = None
        self._is_in_transaction = False

    @property
    def is_connected(self) -> bool:
        """Whether the connection worked when it was last used."""
        return self._connection is not None

    def query(self, statement: LiteralString, *parameters: Any) -> Sequence[tuple[Any, ...]]:  # noqa: ANN401
        """Run a statement that is safe to repeat, and return its rows.

        A connection that has broken while idle only fails when it is used, so there is a second attempt.
        """
        with self._locked():
            was_connected = self.is_connected
            try:
                return self.execute(statement, *parameters)
            except DatabaseTimeoutError:
                raise
            except JournalError:
                if not was_connected or self.is_connected:
                    raise
            return self.execute(statement, *parameters)

    def execute(self, statement: LiteralString, *parameters: Any) -> Sequence[tuple[Any, ...]]:  # noqa: ANN401
        """Run a statement once, and return its rows."""
        with self._connected() as connection, self._watched():
            cursor = connection.execute(statement, parameters, binary=True)
            return cursor.fetchall() if cursor.description is not None else []

    @contextlib.contextmanager
    def transaction(self) -> Iterator[Connection]:
        """Run the block in one transaction, without time limits.

        Running servers avoid this, because a paused one would keep its locks.
        """
        with self._connected() as connection, connection.transaction():
            if self._timeout_s is not None:
                connection.execute(SET_TIMEOUTS, ("0", True, "0", True))
            self._is_in_transaction = True
            try:
                yield connection
            finally:
                self._is_in_transaction = False

    def prepare(self) -> None:
        """Create the schema if it is missing. Raises JournalError also for a newer schema or another encoding."""
        with self.transaction() as connection:
            encoding = connection.info.parameter_status("server_encoding")
            if encoding != "UTF8" and not self._is_read_only:
                raise JournalError(
                    f"The database {connection.info.dbname} has the encoding {encoding}, and must have UTF8. "
                    "Create one with `createdb -E UTF8 -T template0 NAME`."
                )
            connection.execute("SELECT pg_advisory_xact_lock(%s)", (SCHEMA_LOCK,))
            if self.execute("SELECT to_regclass('orbital.version') IS NULL")[0][0]:
                connection.execute(files(__package__).joinpath("schema.sql").read_bytes())
            version = self.execute("SELECT number FROM orbital.version")[0][0]
        if version > VERSION:
            raise JournalError(f"The database has version {version}, and this program supports up to {VERSION}.")

    def local_host(self) -> str:
        """Return the address from which this machine reaches the database."""
        with self._connected() as connection:
            if not connection.info.hostaddr:
                return "127.0.0.1"
            family = socket.AF_INET6 if ":" in connection.info.hostaddr else socket.AF_INET
            # Connecting a datagram socket only looks up the route.
            with socket.socket(family, socket.SOCK_DGRAM) as probe:
                probe.connect((connection.info.hostaddr, connection.info.port))
                return str(probe.getsockname()[0])

    def close(self) -> None:
        """Close the connection. The next statement opens another."""
        with self._lock:
            if self._watchdog is not None:
                self._watchdog.close()
            if self._connection is not None:
                self._connection.close()
            self._connection = self._watchdog = None

    @contextlib.contextmanager
    def _locked(self) -> Iterator[None]:
        if not self._lock.acquire(timeout=self._timeout_s or -1):
            raise DatabaseTimeoutError
        try:
            yield
        finally:
            self._lock.release()

    def _watched(self) -> contextlib.AbstractContextManager[None]:
        if self._watchdog is None or self._timeout_s is None or self._is_in_transaction:
            return contextlib.nullcontext()
        return self._watchdog.limit(self._timeout_s + GRACE_S)

    @contextlib.contextmanager
    def _connected(self) -> Iterator[Connection]:
        with self._locked():
            is_new = self._connection is None
            try:
                connection = self._connection or self._connect()
                is_new = False
                yield connection
            except psycopg.Error as error:
                raised = self._translate(error)
                # After a failover, another of the URL's hosts may be the writable one.
                is_read_only = isinstance(error, psycopg.errors.ReadOnlySqlTransaction)
                if is_new or is_read_only or (self._connection is not None and self._connection.closed):
                    self.close()
                raise raised from None

    def _connect(self) -> Connection:
        hosts = {"target_session_attrs": "any" if self._is_read_only else "read-write"}
        options: dict[str, Any] = {**DEFAULTS, **hosts, **conninfo_to_dict(self._url)}
        connection = self._connection = psycopg.connect(autocommit=True, **options)
        if self._timeout_s is not None:
            self._watchdog = Watchdog(connection.fileno())
            limits = (f"{self._timeout_s * 1000:.0f}", False, f"{LOCK_TIMEOUT_S * 1000:.0f}", False)
            with self._watched():
                connection.execute(SET_TIMEOUTS, limits)
                connection.execute(COMMIT_DURABLY)
        with self._watched():
            connection.execute(NOTE_CONNECTION_TIME)
        return connection

    def _translate(self, error: psycopg.Error) -> JournalError:
        if isinstance(error, psycopg.errors.DiskFull):
            return JournalFull("The database's disk is full.")
        if self._watchdog is not None and self._watchdog.has_fired:
            return DatabaseTimeoutError()
        reason = str(error).strip().partition("\n")[0]
        return JournalUnreachableError(f"The database cannot be used: {reason}.")


def timeout_for(lease_s: float) -> float:
    """Return the time limit for a server's statements. A server that waits longer has lost its lease anyway."""
    return max(MIN_TIMEOUT_S, lease_s)
