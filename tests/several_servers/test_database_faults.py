"""A database that fails over, is locked, freezes, or was created with other settings."""

import asyncio
import os
import signal
from contextlib import ExitStack, closing

import httpx
import psycopg
import pytest

from app.common.settings import DAY_S
from app.server.several_servers import database as database_module
from app.server.several_servers.database import Database, DatabaseTimeoutError
from app.server.several_servers.leases import Leases
from app.storage import JournalError, Record
from tests.app.line import NO_CERTIFICATES, PATIENCE_S
from tests.app.waiting import wait_until
from tests.servers import Postgres
from tests.several_servers.servers import create_keys, postgres_journal, start_in_thread

pytestmark = pytest.mark.slow


def note(number):
    return Record("room:r", "did", {"number": number})


def sql(url, statement, *parameters):
    with closing(Database(url, is_read_only=True)) as database:
        return database.query(statement, *parameters)


@pytest.fixture
def server(database, make_settings):
    settings = make_settings(database=database)
    create_keys(database, settings.data_dir)
    served = start_in_thread(settings)
    with httpx.Client(base_url=served.http, timeout=PATIENCE_S, verify=NO_CERTIFICATES) as served.client:
        yield served
    served.stop()


def pretend_old_connection(database):
    database.query("SELECT set_config('orbital.connected_at', '0', false)")


def test_a_failover_ends_only_the_lease_of_a_server_whose_writes_it_has_lost(postgres, caplog):
    with ExitStack() as stack:
        primary = stack.enter_context(Postgres.running())
        standby = stack.enter_context(Postgres.running(primary))
        standby_url = f"postgresql://orbital@127.0.0.1:{standby.port}/postgres"
        # The standby comes first, and libpq would take the first host that responds.
        url = f"postgresql://orbital@127.0.0.1:{standby.port},127.0.0.1:{primary.port}/postgres"
        journal, unharmed = (stack.enter_context(closing(postgres_journal(url))) for _ in range(2))
        watcher = stack.enter_context(closing(Database(url)))
        pretend_old_connection(watcher)
        # This server is the last to find the new database, so its lease has expired by then.
        watcher.query("INSERT INTO orbital.server (address, expires) VALUES ('slow', now())")
        asyncio.run(journal.write(note(1)))
        wait_until(lambda: sql(standby_url, "SELECT to_regclass('orbital.record') IS NOT NULL")[0][0])
        wait_until(lambda: sql(standby_url, "SELECT FROM orbital.record"))
        standby.crash()
        asyncio.run(journal.write(note(2)))
        primary.crash()
        standby.start()
        standby.promote()
        with pytest.raises(JournalError, match="lost its lease"):
            asyncio.run(journal.write(note(3)))
        assert sql(standby_url, "SELECT count(*) FROM orbital.record") == [(1,)]

        leases = Leases(watcher, DAY_S)
        assert "slow" in [each.address for each in leases.servers()]
        asyncio.run(unharmed.write(Record("room:other", "did", {})))
        pretend_old_connection(watcher)
        assert "slow" not in [each.address for each in leases.servers()]
        primary.start()
    assert "lacks acknowledged writes" in next(each.why for each in caplog.records if each.msg == "lease lost")


def test_server_whose_fencing_number_was_given_to_another_cannot_write(database):
    with closing(postgres_journal(database)) as first:
        # A standby that has missed the registration starts with the same number.
        sql(database, "TRUNCATE orbital.server RESTART IDENTITY")
        with closing(postgres_journal(database)) as second:
            assert second.fence == first.fence
            asyncio.run(second.write(note(2)))
            with pytest.raises(JournalError, match="lost its lease"):
                asyncio.run(first.write(note(1)))
            assert second.read("room:r") == [note(2)]


def test_takeover_that_a_failover_undoes_ends_the_lease(server, database):
    with closing(postgres_journal(database)) as earlier:
        asyncio.run(earlier.write(note(1)))
    member = server.server.member
    journal = member.context.journal
    [(before,)] = sql(database, "SELECT batches FROM orbital.server")
    assert server.run(member.locate("room:r")) is None
    sql(database, "UPDATE orbital.server SET batches = %s", before)
    with pytest.raises(JournalError):
        server.run(journal.write(note(2)))


def test_connection_that_became_read_only_is_replaced(database):
    with closing(Database(database)) as connection:
        connection.prepare()
        connection.query("SET default_transaction_read_only = on")
        assert connection.query("DELETE FROM orbital.nonce") == []


def test_server_with_a_locked_table_responds_and_is_not_ready(server, database):
    client = server.client
    assert client.post("/api/rooms", json={}).status_code == 201
    with psycopg.connect(database) as maintenance:
        maintenance.execute("LOCK orbital.record")
        assert client.get("/readyz").status_code == 503
        with pytest.raises(JournalError, match="lock timeout"):
            server.context.journal.read("room:r")
        assert [client.get(path).status_code for path in ("/metrics", "/healthz")] == [200, 200]
        assert client.post("/api/rooms", json={}).status_code == 503
    wait_until(lambda: client.get("/readyz").status_code == 200)
    assert client.post("/api/rooms", json={}).status_code == 201
    assert server.context.journal.size > 0


def test_read_of_a_locked_table_times_out_and_works_again_afterwards(database):
    with closing(postgres_journal(database)) as journal:
        with psycopg.connect(database) as maintenance:
            maintenance.execute("LOCK orbital.record")
            with pytest.raises(JournalError, match="lock timeout"):
                journal.read("room:r")
        wait_until(lambda: asyncio.run(journal.flush()) is None and journal.trouble is None)
        assert journal.read("room:r") == []


def test_statement_on_a_frozen_database_times_out(database, monkeypatch):
    with closing(Database(database, PATIENCE_S)) as connection:
        [(backend,)] = connection.query("SELECT pg_backend_pid()")
        os.kill(backend, signal.SIGSTOP)
        try:
            with monkeypatch.context() as patch, pytest.raises(DatabaseTimeoutError):  # noqa: PT012
                patch.setattr(database_module, "GRACE_S", -PATIENCE_S)
                connection.query("SELECT 1")
        finally:
            os.kill(backend, signal.SIGCONT)
        assert connection.query("SELECT 1") == [(1,)]


def test_server_commits_durably_whatever_the_default(database):
    with closing(Database(f"{database}?options=-csynchronous_commit%3Doff", PATIENCE_S)) as connection:
        assert connection.query("SHOW synchronous_commit") == [("on",)]


@pytest.mark.parametrize("encoding", ["SQL_ASCII", "LATIN1"])
def test_database_with_another_encoding_is_refused_before_it_gets_keys(postgres, tmp_path, encoding):
    url = postgres.create_database(f"TEMPLATE template0 ENCODING {encoding}")
    with pytest.raises(JournalError, match=f"has the encoding {encoding}.*createdb -E UTF8"):
        create_keys(url, tmp_path)
    assert sql(url, "SELECT to_regclass('orbital.version') IS NULL") == [(True,)]
