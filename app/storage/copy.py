"""Back up a data folder while the server runs, and restore a backup without modifying it."""

from __future__ import annotations

import shutil
from pathlib import Path
from tempfile import TemporaryDirectory
from time import time
from typing import Final

from app.common import shell
from app.storage.journal import FILE, back_up
from app.storage.lock import NAME as LOCK

BACKUP_NOTE: Final = "backup.txt"
"""The file that marks a folder as a backup."""
RESTORED_AT: Final = "restored-at"
"""The file that holds the time at which a folder was restored, in seconds since 1970."""
WORKING_COPY: Final = "working-copy"
"""The folder inside a backup that a server uses when it is started on the backup itself."""


def copy_folder(source: Path, target: Path) -> int:
    """Copy the journal and the keys into a new folder, and return the number of records.

    Raises FileExistsError if the target exists, FileNotFoundError if the source has no journal, and OSError or
    JournalError if copying fails.
    """
    if not (source / FILE).is_file():
        raise FileNotFoundError(f"{source} holds no journal; name the server's folder with --data-dir")
    # The keys sign traces and open rooms, so only the owner may read them.
    target.mkdir(mode=0o700, parents=True)
    note = "This is a backup of Orbital Raft. To open it, run: orbital-raft restore THIS-FOLDER NEW-FOLDER\n"
    (target / BACKUP_NOTE).write_text(note, encoding="ascii")
    records = back_up(source / FILE, target / FILE)
    (target / FILE).chmod(0o600)
    for file in _other_files(source):
        shutil.copy2(file, target / file.name)
    return records


def restore_folder(backup: Path, target: Path) -> None:
    """Copy a backup into a new data folder. Its journal appears only when the copy is complete.

    The journal is copied as a file, because SQLite writes to a folder even to read from it. So the backup may be
    read-only or damaged. Raises FileExistsError if the target exists and is not an empty folder, OSError otherwise.
    """
    if not (backup / FILE).is_file():
        raise FileNotFoundError(f"{backup} holds no journal; name a folder that `orbital-raft backup` made")
    if target.exists() and (not target.is_dir() or any(target.iterdir())):
        raise FileExistsError(target)
    # An existing target may be a mount point, or its parent may be read-only, so it is filled and not replaced.
    is_new = not target.exists()
    target.parent.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(prefix=".restoring-", dir=target.parent if is_new else target) as temporary:
        copy = Path(temporary) / "data"
        copy.mkdir(mode=0o700)
        journal = _journal_versions(backup)
        for file in (*journal, *_other_files(backup)):
            shutil.copyfile(file, copy / file.name)
            (copy / file.name).chmod(0o600)
        if _journal_versions(backup) != journal:
            raise OSError(f"a server is writing to {backup}; copy it with `orbital-raft backup` first")
        (copy / RESTORED_AT).write_text(f"{int(time())}\n", encoding="ascii")
        if is_new:
            copy.rename(target)
        else:
            for file in sorted(copy.iterdir(), key=lambda file: file.name == FILE):
                file.rename(target / file.name)


def restored_at(folder: Path) -> int:
    """Return when a data folder was restored from a backup, or 0 if it never was."""
    file = folder / RESTORED_AT
    try:
        return int(file.read_text(encoding="ascii"))
    except FileNotFoundError:
        return 0
    except ValueError:
        return int(file.stat().st_mtime)


def is_backup(folder: Path) -> bool:
    """Return whether a folder is a backup.

    Backups of earlier versions have no note. They lack the lock file, which every server leaves in its folder. A
    restored folder lacks it too, but counts as a backup only if a version before 0.10.0 has put a working copy into it.
    """
    is_data_folder = (folder / LOCK).exists() or ((folder / RESTORED_AT).exists() and folder_in_use(folder) == folder)
    return (folder / FILE).is_file() and ((folder / BACKUP_NOTE).exists() or not is_data_folder)


def folder_in_use(folder: Path) -> Path:
    """Return the working copy of a backup that a server was started on, and any other folder unchanged."""
    return folder / WORKING_COPY if (folder / WORKING_COPY).is_dir() else folder


def open_backup(backup: Path) -> Path:
    """Return the working copy of a backup, and create it on first use. Raises OSError."""
    if folder_in_use(backup) == backup:
        try:
            restore_folder(backup, backup / WORKING_COPY)
        except OSError as error:
            advice = f"run `orbital-raft restore {shell.quote(str(backup))} NEW-FOLDER` and serve that folder"
            raise OSError(f"{backup} is a backup, and cannot be copied in place ({error}); {advice}") from None
    return backup / WORKING_COPY


def _journal_versions(folder: Path) -> dict[Path, tuple[int, int]]:
    """Return the size and modification time of the journal and of its write-ahead log."""
    files = (folder / FILE, folder / f"{FILE}-wal")
    return {file: (file.stat().st_size, file.stat().st_mtime_ns) for file in files if file.exists()}


def _other_files(folder: Path) -> list[Path]:
    """Return the files besides the journal that belong in a copy, such as the keys."""
    files = (file for file in sorted(folder.iterdir()) if file.is_file())
    return [file for file in files if file.name not in (LOCK, BACKUP_NOTE) and not file.name.startswith("journal.")]
