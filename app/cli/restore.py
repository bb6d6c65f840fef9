"""`orbital-raft restore`: create a data folder from a backup."""

from __future__ import annotations

import argparse
from pathlib import Path

from app.cli.files import print_error, tell
from app.common import shell


def register(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Add the `restore` subcommand to the parser."""
    parser = commands.add_parser(
        "restore",
        help="copy a backup into a new data folder",
        description="Copies a backup into a new data folder, and leaves the backup unchanged. In the copy, all "
        "retention periods start again, so that old work stays available.",
    )
    parser.add_argument("backup", metavar="BACKUP", type=Path, help="a folder that `orbital-raft backup` made")
    parser.add_argument("out", metavar="OUT", type=Path, help="a new or empty folder for the server")
    parser.set_defaults(execute=execute)


def execute(chosen: argparse.Namespace) -> int:
    """Restore the backup, and return the exit code."""
    from app.storage.copy import restore_folder

    try:
        restore_folder(chosen.backup, chosen.out)
    except FileExistsError:
        print_error(f"orbital-raft: {chosen.out} already exists; name a new or empty folder")
        return 2
    except OSError as error:
        print_error(f"orbital-raft: cannot restore: {error}")
        return 2
    tell(f"Restored. To open it, run: orbital-raft serve --data-dir {shell.quote(str(chosen.out))}")
    return 0
