"""Locations of the application's data folders.

In a checkout they are next to `app`. In a wheel they are in `app/_data` (see pyproject.toml).
"""

from __future__ import annotations

from pathlib import Path
from typing import Final

FOLDERS: Final = ("static", "templates", "locales", "lessons", "own_raft", "docs/reference")


def data_folder(name: str, package: Path = Path(__file__).parents[1]) -> Path:
    """Return the path of the data folder `name` for the `app` package at `package`.

    Raises ValueError if the name is not in FOLDERS, and FileNotFoundError if the installation lacks the folder.
    """
    if name not in FOLDERS:
        raise ValueError(f"{name!r} is not a data folder; the data folders are {', '.join(FOLDERS)}")
    packaged = package / "_data"
    folder = (packaged if packaged.is_dir() else package.parent) / name
    if not folder.is_dir():
        raise FileNotFoundError(f"the folder {name} is missing: {folder}; install orbital-raft again")
    return folder
