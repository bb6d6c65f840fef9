"""Copying a data folder into an empty database, and a database into a new data folder."""

from __future__ import annotations

import contextlib
import sqlite3
from itertools import groupby
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from app.common.private_files import write_private
from app.server.several_servers.database import Database
from app.server.several_servers.journal import BATCH, NetChanges
from app.server.several_servers.shared_files import NAMES, STORE
from app.storage import JournalError
from app.storage.copy import is_backup, restore_folder
from app.storage.journal import FILE
from app.storage.lock import FolderLock
from app.storage.store import Encoded, checksum, connect, journal_error, prepare, rows

STORE_BATCH: Final = f"SELECT orbital.store(NULL, {BATCH})"


def import_folder(folder: Path, database: Database) -> int:
    """Copy a data folder or a backup into the database, all or nothing, and return the number of records.

    Raises OSError if a server is using the folder, and JournalError if the database is in use or a record is damaged.
    """
    if not (folder / FILE).is_file():
        raise FileNotFoundError(f"{folder} holds no journal")
    database.prepare()
    with contextlib.ExitStack() as stack:
        if is_backup(folder):
            # A backup stays unchanged, and its copy gets a new retention period.
            copy = Path(stack.enter_context(TemporaryDirectory())) / "data"
            restore_folder(folder, copy)
            folder = copy
        stack.callback(FolderLock(folder).release)
        stack.enter_context(database.transaction())
        database.execute("LOCK orbital.server, orbital.record")
        in_use = "SELECT FROM orbital.server WHERE expires > now() UNION ALL SELECT FROM orbital.record"
        if database.execute(f"SELECT EXISTS ({in_use})")[0][0]:
            raise JournalError("The database already has records, or a server is using it.")
        database.execute("DELETE FROM orbital.file")
        for name in NAMES:
            if (folder / name).is_file():
                database.execute(STORE, name, (folder / name).read_bytes())
        try:
            return _import_records(stack.enter_context(contextlib.closing(connect(folder / FILE))), database)
        except sqlite3.Error as error:
            raise journal_error(error) from None


def _import_records(source: sqlite3.Connection, database: Database) -> int:
    prepare(source)
    count = 0
    for (stream,) in source.execute("SELECT stream FROM record GROUP BY stream ORDER BY MIN(id)").fetchall():
        batch = NetChanges()
        for number, row in enumerate(rows(source, stream)):
            if row.number != number or not row.is_intact:
                raise JournalError(
                    f"Record {number} of {stream} is damaged. Start a server on the folder to repair it."
                )
            batch.records.append((Encoded(stream, row.kind, row.data), row.written))
        database.execute(STORE_BATCH, *batch.arguments())
        count += len(batch.records)
    return count


def export_folder(database: Database, folder: Path) -> int:
    """Copy a consistent snapshot of the database into a new data folder, and return the number of records.

    Servers may keep running. Raises FileExistsError if the folder exists, and OSError or JournalError if copying fails.
    """
    if folder.exists():
        raise FileExistsError(folder)
    database.prepare()
    folder.parent.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(prefix=".exporting-", dir=folder.parent) as temporary, database.transaction() as connection:
        connection.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ")
        copy = Path(temporary) / "data"
        # Without the lock file, the folder would be taken for a backup.
        FolderLock(copy).release()
        for name, content in database.execute(
            "SELECT name, content FROM orbital.file WHERE name = ANY (%s)", list(NAMES)
        ):
            write_private(copy / name, content)
        with connection.cursor("records", binary=True) as cursor, contextlib.closing(connect(copy / FILE)) as target:
            cursor.execute(
                "SELECT stream, record.written, kind, data FROM orbital.resource JOIN orbital.record ON stream = name "
                "ORDER BY resource.id, record.id"
            )
            numbered = (
                (stream, number, written, kind, data, checksum(stream, number, kind, data))
                for _, records in groupby(cursor, key=lambda row: row[0])
                for number, (stream, written, kind, data) in enumerate(records)
            )
            try:
                prepare(target)
                target.execute("BEGIN")
                insert = "INSERT INTO record (stream, number, written, kind, data, sum) VALUES (?, ?, ?, ?, ?, ?)"
                count = target.executemany(insert, numbered).rowcount
                target.execute("COMMIT")
            except sqlite3.Error as error:
                raise journal_error(error) from None
        copy.rename(folder)
    return count
