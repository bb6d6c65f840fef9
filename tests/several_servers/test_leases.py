"""Leases, fencing, and writes whose outcome is unknown."""

import asyncio
from contextlib import ExitStack, closing

import psycopg
import pytest

from app.cli import main
from app.server.several_servers.database import Database
from app.server.several_servers.leases import Leases, LiveServer
from app.server.several_servers.shared_files import SharedFiles
from app.storage import JournalError, Record
from app.storage.record import JournalUnreachableError
from app.teaching.auth.instructor_key import Instructor
from app.teaching.lti.signing_keys import SigningKeys
from tests.app.waiting import wait_until
from tests.several_servers.servers import postgres_journal

pytestmark = pytest.mark.slow
OPENED = Record("class:k", "opened", {"code": "K7F2QX"})
MOVED = Record("class:k", "moved", {"room": "r", "lesson": None, "scenario": None, "title": "Sandbox"})
ROOM = Record("room:r", "opened", {})


@pytest.fixture
def db(database):
    with closing(Database(database)) as connection:
        connection.prepare()
        yield connection


@pytest.fixture
def journals(database):
    with ExitStack() as stack:
        yield [stack.enter_context(closing(postgres_journal(database))) for _ in range(2)]


def server_of(journal):
    return LiveServer(journal.fence, "127.0.0.1:0")


def end_lease(db, journal):
    db.query("DELETE FROM orbital.server WHERE fence = %s", journal.fence)


def test_creator_holds_the_lease_on_the_whole_tree(db, journals):
    first, second = journals
    asyncio.run(first.write(ROOM, OPENED, MOVED))
    for name in ("class:k", "room:r", "code:class:K7F2QX"):
        assert Leases(db, 5).acquire(name, server_of(second)) == (server_of(first), [])
    assert Leases(db, 5).acquire("room:unknown", server_of(second)) == (None, [])
    assert (first.streams("room:"), second.streams("room:")) == (["room:r"], [])


def test_former_holder_cannot_write(db, journals):
    first, second = journals
    asyncio.run(first.write(ROOM, OPENED, MOVED))
    end_lease(db, first)
    assert Leases(db, 5).acquire("room:r", server_of(second)) == (server_of(second), ["room:r", "class:k"])
    for change in (lambda: first.write(MOVED), lambda: first.replace("class:k")):
        with pytest.raises(JournalError, match="lost its lease"):
            asyncio.run(change())
    assert first.is_fenced
    assert second.read("class:k") == [OPENED, MOVED]


def test_closing_gives_up_the_leases_at_once(db, journals):
    first, second = journals
    asyncio.run(first.write(OPENED))
    assert Leases(db, 5).orphans(0) == []
    first.close()
    assert Leases(db, 5).orphans(0) == ["class:k"]
    assert Leases(db, 5).acquire("class:k", server_of(second))[0] == server_of(second)


def test_expired_lease_survives_for_a_while_after_connecting(db):
    db.query("INSERT INTO orbital.server (address, expires) VALUES ('a', now() - interval '1 hour')")
    assert len(Leases(db, 86_400).servers()) == 1
    assert Leases(db, 0).servers() == []


def test_deleted_class_frees_its_code(db, journals):
    asyncio.run(journals[0].write(OPENED))
    assert Leases(db, 5).exists("code:class:K7F2QX")
    asyncio.run(journals[0].replace("class:k", OPENED))
    assert Leases(db, 5).exists("code:class:K7F2QX")
    asyncio.run(journals[0].replace("class:k"))
    assert db.query("SELECT name FROM orbital.resource") == []


def break_connection(journal, monkeypatch, *, commits, failures):
    """Make the next `failures` attempts to store records lose their connection, before or after the commit."""
    execute, left = journal._writer.execute, [failures]

    def broken(statement, *parameters):
        if not left[0] or not parameters[5]:
            return execute(statement, *parameters)
        left[0] -= 1
        if commits:
            execute(statement, *parameters)
        journal._writer.close()
        raise JournalUnreachableError("The connection broke.")

    asyncio.run(journal.flush())
    monkeypatch.setattr(journal._writer, "execute", broken)


@pytest.mark.parametrize("commits", [False, True])
def test_write_is_stored_once_if_its_connection_breaks(journals, monkeypatch, commits):
    journal = journals[0]
    break_connection(journal, monkeypatch, commits=commits, failures=1)
    asyncio.run(journal.write(OPENED))
    asyncio.run(journal.write(MOVED))
    assert journal.read("class:k") == [OPENED, MOVED]


@pytest.mark.parametrize("commits", [False, True])
def test_failed_write_ends_the_lease_only_if_it_was_committed(journals, monkeypatch, commits):
    journal, other = journals
    break_connection(journal, monkeypatch, commits=commits, failures=2)
    with pytest.raises(JournalError):
        asyncio.run(journal.write(OPENED))
    wait_until(lambda: journal.is_fenced or journal.trouble is None)
    assert journal.is_fenced == commits
    assert other.read("class:k") == [OPENED] * commits


def test_nonce_is_used_once(db):
    assert [Leases(db, 5).use_once(nonce, 60) for nonce in "aab"] == [True, False, True]


def test_a_new_instructor_key_reaches_running_and_stopped_servers(database, tmp_path, capsys):
    command = ["new-key", "--database", database]
    assert main(command) == 2
    with closing(Database(database)) as db:
        db.prepare()
        running = SharedFiles(db, tmp_path / "running")
        old, holder = running.open(), Instructor(tmp_path / "running")
        SharedFiles(db, tmp_path / "stopped").open()
        assert main(command) == 0
        key = capsys.readouterr().out.split()[4]
        running.synchronize()
        assert SharedFiles(db, tmp_path / "stopped").open() is None
    for each in (holder, Instructor(tmp_path / "stopped")):
        assert (each.holds(key), each.holds(old)) == (True, False)


def test_keys_and_registrations_are_shared(db, tmp_path):
    first, second = (SharedFiles(db, tmp_path / name) for name in "ab")
    assert (bool(first.open()), second.open()) == (True, None)
    # A platform keeps the first key set that it gets, from whichever server.
    assert SigningKeys(tmp_path / "a").key_set() == SigningKeys(tmp_path / "b").key_set()
    key = (tmp_path / "a" / "signing.key").read_bytes()
    (tmp_path / "b" / "lti-platforms.toml").write_text("# changed")
    (tmp_path / "b" / "signing.key").write_bytes(b"x" * 32)
    for files in (second, first):
        files.synchronize()
    for name in "ab":
        assert (tmp_path / name / "lti-platforms.toml").read_text() == "# changed"
        assert (tmp_path / name / "signing.key").read_bytes() == key


def test_folder_of_a_single_server_keeps_its_keys(db, tmp_path):
    (tmp_path / "journal.sqlite").touch()
    with pytest.raises(ValueError, match="orbital-raft database import"):
        SharedFiles(db, tmp_path).open()


def test_newer_schema_is_rejected(db, database):
    with psycopg.connect(database) as connection:
        connection.execute("UPDATE orbital.version SET number = 99")
    with pytest.raises(JournalError, match="version 99"):
        db.prepare()


def test_streams_with_a_prefix_are_read_at_once(db, journals):
    records = [Record(f"outcomes:{name}", "outcome", {"n": n}) for n, name in enumerate(["k:b", "k:a", "kk:a", "k:b"])]
    asyncio.run(journals[0].write(*records))
    found = journals[1].read_streams("outcomes:k:")
    assert found == {"outcomes:k:a": [records[1]], "outcomes:k:b": [records[0], records[3]]}
