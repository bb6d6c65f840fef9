"""`orbital-raft new-key`: replace the instructor key."""

from __future__ import annotations

import argparse
from contextlib import closing
from pathlib import Path

from app.cli.files import missing_extra, print_error, tell


def register(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Register the subcommand and its arguments."""
    parser = commands.add_parser(
        "new-key",
        help="replace a lost or leaked instructor key",
        description="Prints a new instructor key. The old key stops working, and so do the sign-ins that used it. "
        "The server can keep running, and all lectures and courses stay.",
    )
    parser.add_argument("--config", metavar="FILE", help="the server's settings file (as for serve)")
    parser.add_argument("--data-dir", metavar="DIR", help="the server's folder (as for serve)")
    parser.add_argument("--database", metavar="URL", help="the servers' PostgreSQL database (as for serve)")
    parser.set_defaults(execute=execute)


def execute(args: argparse.Namespace) -> int:
    """Replace the key, and return the exit code."""
    from app.common.settings import read_settings
    from app.storage import JournalError
    from app.teaching.auth.instructor_key import generate_key

    key, content = generate_key()
    try:
        settings = read_settings(config=args.config, data_dir=args.data_dir, database=args.database)
        if settings.database:
            _store_in_database(settings.database, content)
            place = "the servers of this database"
        else:
            place = f"the server in {_store_in_folder(settings.data_dir, content)}"
    except ModuleNotFoundError as error:
        print_error(f"orbital-raft: {missing_extra(error, 'postgres')}")
        return 2
    except (OSError, ValueError, JournalError) as error:
        print_error(f"orbital-raft: cannot replace the key: {error}")
        return 2
    tell(f"The instructor key is {key}  (it is shown only once)")
    tell(f"It replaces the old key of {place}. No restart is needed.")
    return 0


def _store_in_folder(folder: Path, content: bytes) -> Path:
    """Write the key's file into the folder that a server would use, and return that folder."""
    from app.common.private_files import write_private
    from app.storage.copy import is_backup, open_backup
    from app.storage.journal import FILE as JOURNAL
    from app.teaching.auth.instructor_key import FILE

    # Without a journal, this is the wrong folder, or a cache that the database would overwrite.
    if not (folder / JOURNAL).is_file():
        raise ValueError(f"{folder} is not a server's data folder; use the server's --data-dir, --config or --database")
    folder = open_backup(folder) if is_backup(folder) else folder
    write_private(folder / FILE, content)
    return folder


def _store_in_database(url: str, content: bytes) -> None:
    from app.server.several_servers.database import Database
    from app.server.several_servers.shared_files import replace_instructor_key

    with closing(Database(url)) as database:
        replace_instructor_key(database, content)
