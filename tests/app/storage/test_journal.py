"""Durability of the journal across restarts, full disks and file corruption."""

from __future__ import annotations

import asyncio
import os
import sqlite3
import subprocess
import sys
from collections.abc import Callable, Coroutine, Iterator
from pathlib import Path
from typing import Any

import psutil
import pytest

from app.storage import JournalError, JournalFull, Record, SqliteJournal
from app.storage.journal import FILE, back_up
from app.storage.lock import FolderLock, FolderTaken
from app.storage.store import MAX_ROWS, connect
from tests.app.waiting import wait_until
from tests.several_servers.servers import postgres_journal

Open = Callable[[], SqliteJournal]


on_both = pytest.mark.parametrize(
    "open_journal", ["sqlite", pytest.param("postgres", marks=pytest.mark.slow)], indirect=True
)


@pytest.fixture(autouse=True)
def _with_fsync(monkeypatch):
    """Open journals as a server does. In all other tests, they do without fsync."""
    monkeypatch.setattr("app.storage.repair.connect", connect)


@pytest.fixture
def open_journal(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[Open]:
    """Return a function that closes the previous journal and reopens it in the same folder."""
    opened: list[SqliteJournal] = []
    url = request.getfixturevalue("database") if getattr(request, "param", "") == "postgres" else ""

    def make() -> SqliteJournal:
        for journal in opened:
            journal.close()
        opened[:] = [postgres_journal(url) if url else SqliteJournal(tmp_path)]
        return opened[0]

    yield make
    for journal in opened:
        journal.close()


def record(stream: str, number: int, **more: object) -> Record:
    return Record(stream, "did", {"number": number, **more})


def write(journal: SqliteJournal, *records: Record) -> None:
    asyncio.run(journal.write(*records))


def fill(journal: SqliteJournal, stream: str, count: int, size: int = 200) -> None:
    write(journal, *(record(stream, number, text="x" * size) for number in range(count)))


@on_both
def test_records_are_read_in_write_order(open_journal: Open) -> None:
    journal = open_journal()
    write(journal, record("room:a", 0), record("room:b", 0))
    write(journal, record("room:a", 1, text="Größe ≥ 3"))
    assert journal.read("room:a") == [record("room:a", 0), record("room:a", 1, text="Größe ≥ 3")]
    assert journal.read("room:c") == []


@on_both
def test_records_survive_reopening(open_journal: Open) -> None:
    write(open_journal(), record("room:a", 0))
    write(open_journal(), record("room:a", 1))
    assert open_journal().read("room:a") == [record("room:a", 0), record("room:a", 1)]


@on_both
def test_streams_are_listed_in_creation_order(open_journal: Open) -> None:
    journal = open_journal()
    write(journal, *(record(stream, 0) for stream in ("room:z", "class:k", "room:a", "roomy:x")), record("room:z", 1))
    assert journal.streams("room:") == ["room:z", "room:a"]
    assert journal.streams("class:") == ["class:k"]
    assert all(written > 1_600_000_000 for written in journal.last_written("room:").values())


@on_both
def test_replaced_stream_accepts_further_records(open_journal: Open) -> None:
    journal = open_journal()
    fill(journal, "room:a", 100)
    asyncio.run(journal.replace("room:a", record("room:a", 1_000)))
    write(journal, record("room:a", 1_001))
    assert open_journal().read("room:a") == [record("room:a", 1_000), record("room:a", 1_001)]


def test_forgotten_stream_is_erased_from_disk(open_journal: Open, tmp_path: Path) -> None:
    journal = open_journal()
    write(journal, record("room:a", 0, name="Ada Lovelace"), record("room:b", 0))

    async def forget() -> None:
        await journal.forget("room:a")

    asyncio.run(forget())
    assert journal.read("room:a") == []
    assert journal.streams("room:") == ["room:b"]
    assert not [file for file in tmp_path.iterdir() if b"Lovelace" in file.read_bytes()]
    write(journal, record("room:a", 7))
    assert journal.read("room:a") == [record("room:a", 7)]


@on_both
def test_concurrent_writes_share_commits(open_journal: Open) -> None:
    journal = open_journal()
    commits = 0
    store = journal._apply

    def counted(doings: Any) -> None:
        nonlocal commits
        commits += 1
        store(doings)

    journal._apply = counted  # type: ignore[method-assign]

    async def everybody() -> None:
        await asyncio.gather(*(journal.write(record(f"room:{number}", 0)) for number in range(500)))

    asyncio.run(everybody())
    assert len(journal.streams("room:")) == 500
    assert commits < 50


@on_both
def test_deferred_writes_are_flushed_on_close(open_journal: Open) -> None:
    open_journal().write_soon(record("room:a", 0))
    assert open_journal().read("room:a") == [record("room:a", 0)]


def test_every_commit_waits_for_the_disk(open_journal: Open) -> None:
    full = 2
    assert open_journal()._store._connection.execute("PRAGMA synchronous").fetchone() == (full,)


@on_both
def test_deferred_writes_are_batched(open_journal: Open, monkeypatch: pytest.MonkeyPatch) -> None:
    journal, commits = open_journal(), []
    wrote = journal._apply

    def count(doings: Any) -> None:
        commits.append(1)
        wrote(doings)

    monkeypatch.setattr(journal, "_apply", count)
    for number in range(200):
        journal.write_soon(record("room:a", number))
    write(journal, record("room:a", 200))
    assert len(journal.read("room:a")) == 201
    assert len(commits) < 100


@on_both
def test_closed_journal_rejects_writes(open_journal: Open) -> None:
    journal = open_journal()
    journal.close()
    with pytest.raises(JournalError, match="the server is stopping"):
        write(journal, record("room:a", 0))


# The disk is full.


def make_full(journal: SqliteJournal) -> None:
    pages = journal._store._connection.execute("PRAGMA page_count").fetchone()[0]
    journal._store._connection.execute(f"PRAGMA max_page_count = {pages + 1}")


def make_room(journal: SqliteJournal) -> None:
    journal._store._connection.execute("PRAGMA max_page_count = 100000")


def test_write_to_a_full_disk_fails_atomically(open_journal: Open) -> None:
    journal = open_journal()
    write(journal, record("room:a", 0))
    make_full(journal)
    with pytest.raises(JournalFull):
        write(journal, record("room:a", 1), record("room:a", 2, text="x" * 100_000))
    assert str(journal.trouble) == "The disk is full."
    assert journal.read("room:a") == [record("room:a", 0)]
    make_room(journal)
    write(journal, record("room:a", 1))
    assert journal.trouble is None
    assert open_journal().read("room:a") == [record("room:a", 0), record("room:a", 1)]


@pytest.mark.slow
def test_listeners_are_notified_of_a_full_disk_and_of_recovery(open_journal: Open) -> None:
    journal = open_journal()
    told: list[JournalError | None] = []

    async def story() -> None:
        is_over = asyncio.Event()

        def tell(trouble: JournalError | None) -> None:
            told.append(trouble)
            if trouble is None:
                is_over.set()

        journal.on_trouble(tell)
        make_full(journal)
        with pytest.raises(JournalFull):
            await journal.write(record("room:a", 0, text="x" * 100_000))
        make_room(journal)
        await is_over.wait()

    asyncio.run(story())
    assert [type(trouble) for trouble in told] == [JournalFull, type(None)]


# The file is damaged.


def closed_with(open_journal: Open, tmp_path: Path, streams: int = 20, count: int = 50) -> Path:
    journal = open_journal()
    for number in range(streams):
        fill(journal, f"room:{number}", count)
    journal.close()
    return tmp_path / FILE


def damaged(path: Path, how: str) -> None:
    content = bytearray(path.read_bytes())
    match how:
        case "cut in half":
            content = content[: len(content) // 2]
        case "cut within a page":
            content = content[: len(content) * 2 // 3 + 77]
        case "a hole":
            content[len(content) // 2 : len(content) // 2 + 20_000] = bytes(20_000)
        case "noise":
            content[len(content) // 3 : len(content) // 3 + 9_000] = os.urandom(9_000)
        case "no head":
            content[:100] = os.urandom(100)
        case "something else":
            content = bytearray(b"this is a letter\n" * 300)
    path.write_bytes(content)


@pytest.mark.parametrize("how", ["cut in half", "cut within a page", "a hole", "noise"])
@pytest.mark.slow
def test_readable_records_are_recovered_from_a_damaged_file(open_journal: Open, tmp_path: Path, how: str) -> None:
    path = closed_with(open_journal, tmp_path)
    damaged(path, how)
    journal = SqliteJournal(tmp_path)
    try:
        assert journal.repair is not None
        assert "The journal was damaged" in journal.repair.says
        assert str(journal.repair.aside) in journal.repair.says
        assert journal.repair.aside.exists()
        found = {stream: journal.read(stream) for stream in journal.streams("room:")}
        assert len(found) > 5
        for stream, records in found.items():
            assert records == [record(stream, number, text="x" * 200) for number in range(len(records))]
        write(journal, record("room:0", 99))
    finally:
        journal.close()
    again = open_journal()
    assert again.repair is None
    assert again.read("room:0")[-1] == record("room:0", 99)


@pytest.mark.parametrize("how", ["no head", "something else"])
def test_unrecoverable_file_is_moved_aside(open_journal: Open, tmp_path: Path, how: str) -> None:
    path = closed_with(open_journal, tmp_path)
    damaged(path, how)
    journal = SqliteJournal(tmp_path)
    assert journal.repair is not None
    assert journal.streams("room:") == []
    write(journal, record("room:a", 0))
    journal.close()


def test_modified_record_is_detected(open_journal: Open) -> None:
    journal = open_journal()
    fill(journal, "room:a", 5)
    journal._store._connection.execute("UPDATE record SET data = '{\"number\": 8}' WHERE number = 3")
    with pytest.raises(JournalError, match="Record 3 of room:a is damaged"):
        journal.read("room:a")


def test_journal_from_a_newer_version_is_rejected(open_journal: Open, tmp_path: Path) -> None:
    journal = open_journal()
    journal._store._connection.execute("PRAGMA user_version = 99")
    with pytest.raises(ValueError, match="version 99, and this program supports up to version 1"):
        SqliteJournal(tmp_path)


# Backups.


def test_backup_works_during_writes(open_journal: Open, tmp_path: Path) -> None:
    journal = open_journal()
    fill(journal, "room:a", 300)

    async def busy(work: Coroutine[Any, Any, int]) -> int:
        writing = asyncio.create_task(_keep_writing(journal))
        try:
            return await work
        finally:
            writing.cancel()

    (tmp_path / "copy").mkdir()
    copied = asyncio.run(busy(asyncio.to_thread(back_up, tmp_path / FILE, tmp_path / "copy" / FILE)))
    assert copied >= 300
    journal.close()
    copy = SqliteJournal(tmp_path / "copy")
    assert copy.repair is None
    assert len(copy.read("room:a")) == 300
    copy.close()


async def _keep_writing(journal: SqliteJournal) -> None:
    number = 0
    while True:
        await journal.write(record("room:b", number))
        number += 1


# One server at a time.


def test_data_folder_lock_is_exclusive(tmp_path: Path) -> None:
    lock = FolderLock(tmp_path)
    with pytest.raises(FolderTaken) as refused:
        FolderLock(tmp_path)
    assert str(tmp_path) in str(refused.value)
    assert f"process {os.getpid()}" in str(refused.value)
    lock.release()
    FolderLock(tmp_path).release()


def test_data_folder_lock_is_released_when_its_process_is_killed(tmp_path: Path) -> None:
    code = "import os, sys, time; from pathlib import Path; from app.storage.lock import FolderLock\n"
    code += "lock = FolderLock(Path(sys.argv[1])); print(os.getpid(), flush=True); time.sleep(60)"
    other = subprocess.Popen([sys.executable, "-c", code, str(tmp_path)], stdout=subprocess.PIPE, text=True)
    assert other.stdout is not None
    # On Windows, `other` is only the launcher of this process.
    holder = psutil.Process(int(other.stdout.readline()))
    with pytest.raises(FolderTaken, match=f"process {holder.pid}"):
        FolderLock(tmp_path)
    holder.kill()
    other.wait(timeout=120)
    other.stdout.close()
    FolderLock(tmp_path).release()


@on_both
def test_unserializable_record_does_not_affect_other_writes(open_journal: Open) -> None:
    journal = open_journal()
    for beyond in (2**64, "\ud800"):
        with pytest.raises(TypeError):
            write(journal, record("room:a", 0, beyond=beyond))
        with pytest.raises(TypeError):
            journal.write_soon(record("room:a", 0, beyond=beyond))
    assert journal.trouble is None
    write(journal, record("room:a", 0), record("room:b", 0))
    assert journal.read("room:a") == [record("room:a", 0)]


@pytest.mark.slow
def test_reader_does_not_block_writes_and_wal_is_truncated_afterwards(
    open_journal: Open, monkeypatch: pytest.MonkeyPatch
) -> None:
    # A write that waited for the reader would now never finish, because the reader closes only afterwards.
    monkeypatch.setattr("app.storage.store.BUSY_S", 86_400.0)
    journal = open_journal()
    fill(journal, "room:a", 20)
    log = journal.path.with_name(f"{FILE}-wal")
    reader = sqlite3.connect(journal.path, isolation_level=None)
    reader.execute("BEGIN")
    reader.execute("SELECT COUNT(*) FROM record").fetchone()

    async def forget() -> None:
        await journal.forget("room:a")

    asyncio.run(forget())
    write(journal, record("room:b", 0))
    assert reader.in_transaction
    assert journal.streams("room:") == ["room:b"]
    assert log.stat().st_size > 0
    reader.close()
    wait_until(lambda: log.stat().st_size == 0)


def erase_and_leave_a_copy(journal: SqliteJournal) -> None:
    """Erase a name, and leave it in unused space. SQLite does that only to some of the rows that it has moved."""
    write(journal, record("course:a", 0, name="Ada Lovelace"), record("course:b", 0))
    journal._store._connection.execute("PRAGMA secure_delete = OFF")
    asyncio.run(journal.replace("course:a"))
    assert has_name(journal)


def has_name(journal: SqliteJournal) -> bool:
    return any(b"Ada Lovelace" in file.read_bytes() for file in journal.path.parent.iterdir())


@pytest.mark.slow
@pytest.mark.parametrize("is_large", [False, True])
def test_erased_data_leaves_the_disk_although_the_server_stopped_before_the_rebuild(
    open_journal: Open, monkeypatch: pytest.MonkeyPatch, is_large: bool
) -> None:
    monkeypatch.setattr("app.storage.batching.PROBE_S", 0.01)
    monkeypatch.setattr("app.storage.journal.MAX_COMPACTED_BYTES", 0 if is_large else 1 << 30)
    erase_and_leave_a_copy(open_journal())
    journal = open_journal()
    if is_large:
        asyncio.run(journal.compact())
        assert has_name(journal), "a rebuild would hold up the writes"
        monkeypatch.setattr("app.storage.journal.QUIET_S", 0)
    wait_until(lambda: not has_name(journal))
    assert journal.read("course:b") == [record("course:b", 0)]
    assert not open_journal()._store.has_remains


def test_a_journal_that_is_never_quiet_is_rebuilt_too(open_journal: Open, monkeypatch: pytest.MonkeyPatch) -> None:
    erase_and_leave_a_copy(journal := open_journal())
    monkeypatch.setattr("app.storage.journal.MAX_DELAY_S", 0)
    write(journal, record("room:a", 0))
    assert not has_name(journal)


@pytest.mark.skipif(os.name != "posix", reason="modes of files are those of POSIX")
def test_journal_files_are_readable_only_by_their_owner(tmp_path: Path) -> None:
    before = os.umask(0o022)
    try:
        journal = SqliteJournal(tmp_path)
        write(journal, record("room:a", 0))
        assert {path.name: path.stat().st_mode & 0o777 for path in tmp_path.glob(f"{FILE}*")} == dict.fromkeys(
            [FILE, f"{FILE}-wal", f"{FILE}-shm"], 0o600
        )
        journal.close()
    finally:
        os.umask(before)


@on_both
def test_large_commit_preserves_order_around_a_replaced_stream(open_journal: Open) -> None:
    journal = open_journal()
    many = [record("room:b", number) for number in range(2 * MAX_ROWS + 1)]
    old, new, newer = (record("room:a", number) for number in range(3))
    journal.write_soon(old, *many)
    asyncio.run(journal.replace("room:a", new))
    write(journal, newer)
    journal = open_journal()
    assert journal.read("room:a") == [new, newer]
    assert journal.read("room:b") == many
