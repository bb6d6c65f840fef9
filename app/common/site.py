"""The file that marks a folder as a built static site, and the states of a server's own copy."""

from __future__ import annotations

import json
from enum import StrEnum
from pathlib import Path
from typing import Final, TypedDict

MANIFEST: Final = "orbital-raft-site.json"
SERVICE_WORKER: Final = "service-worker.js"


class EditorState(StrEnum):
    """Whether a server has the site's editor for a student's Raft."""

    OFF = "off"
    CHECKING = "checking"
    DOWNLOADING = "downloading"
    BUILDING = "building"
    READY = "ready"
    FAILED = "failed"


PREPARATION_STEPS: Final = (EditorState.CHECKING, EditorState.DOWNLOADING, EditorState.BUILDING)


class Manifest(TypedDict):
    """The release that built a site, and the files and folders that it wrote at the top level."""

    engine: str
    entries: list[str]


def read_manifest(folder: Path) -> Manifest | None:
    """Return the manifest of the site in a folder, or None if there is no site."""
    try:
        document = json.loads((folder / MANIFEST).read_bytes())
        return {"engine": document["engine"], "entries": document["entries"]}
    except OSError, ValueError, KeyError, TypeError:
        return None
