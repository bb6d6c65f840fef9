"""The archive of a project's hand-ins, which staff download and `orbital-raft grade-projects` tests."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from pathlib import PurePosixPath
from typing import Final

from app.common.archives import read_archive, write_archive
from app.teaching.roster_files.people import Person

FORMAT: Final = "orbital-raft-hand-ins"
VERSION: Final = 1
MANIFEST: Final = "hand-ins.json"
MAX_SOURCE_FILES: Final = 200
MAX_SOURCE_KIB: Final = 512
MAX_ARCHIVE_BYTES: Final = 1024**3
ID_COLUMN: Final = "Hand-in"
STAGES_COLUMN: Final = "Stages"
NOTES_COLUMN: Final = "Notes"
"""The columns that the file of checked scores has besides those of Gradescope's."""
_NAME: Final = r"[^./\\:\x00-\x1f][^/\\:\x00-\x1f]{0,59}"
_PATH: Final = re.compile(rf"{_NAME}(?:/{_NAME}){{0,7}}")


@dataclass(slots=True, frozen=True)
class HandIn:
    """A student's upload. `reported` is the share of the points that its report claims, and `files` are its source.

    `report` and `source` are digests, which are empty if they are unknown. `kept` is the share that the late penalty
    leaves. The upload needs no test once another of the student's has earned the share `at_most`, after its penalty.
    """

    id: str
    person: Person
    reported: float
    report: str = ""
    source: str = ""
    files: Mapping[str, bytes] = field(default_factory=dict)
    kept: float = 1
    at_most: float = 1

    @property
    def student(self) -> str:
        """The ID of the student."""
        return self.id.partition("/")[0]


def find_unsafe_path(files: Mapping[str, object]) -> str | None:
    """Return a path that could not be written into an empty folder, or would be hidden there."""
    for path in files:
        if not _PATH.fullmatch(path) or any(str(folder) in files for folder in PurePosixPath(path).parents):
            return path
    return None


def find_identical(hand_ins: Sequence[HandIn]) -> dict[str, list[list[str]]]:
    """Return the names of the students who share a "source" or a "report", in groups."""
    found = {}
    for what in ("source", "report"):
        groups: dict[str, dict[str, str]] = {}
        for each in hand_ins:
            groups.setdefault(getattr(each, what), {})[each.student] = each.person.name
        found[what] = [list(names.values()) for digest, names in groups.items() if digest and len(names) > 1]
    return found


def write_hand_ins(stages: Sequence[str], hand_ins: Sequence[HandIn]) -> bytes:
    """Return an archive with a folder for each hand-in that has source code."""
    files: dict[str, bytes] = {}
    entries = []
    for number, each in enumerate(hand_ins, 1):
        folder = "-".join([f"{number:03}", *re.findall(r"\w+", each.person.name)])[:60]
        files |= {f"{folder}/{path}": content for path, content in each.files.items()}
        entries.append(asdict(replace(each, files={})) | {"files": folder})
    manifest = {"format": FORMAT, "version": VERSION, "stages": list(stages), "hand_ins": entries}
    return write_archive({MANIFEST: json.dumps(manifest, ensure_ascii=False, indent=1).encode(), **files})


def read_hand_ins(content: bytes) -> tuple[list[str], list[HandIn]]:
    """Return an archive's stages and hand-ins. Raises ValueError."""
    files = read_archive(content, MAX_ARCHIVE_BYTES, MAX_ARCHIVE_BYTES)
    folders: dict[str, dict[str, bytes]] = {}
    for path, data in files.items():
        folder, _, name = path.partition("/")
        folders.setdefault(folder, {})[name] = data
    try:
        manifest = json.loads(files[MANIFEST])
        hand_ins = [
            HandIn(
                **each | {"person": Person(**each["person"]), "files": folders.get(each["files"], {})},
                # Up to 0.11.0, `kept` and `at_most` were in a table of their own.
                **manifest.get("shares", {}).get(each["id"], {}),
            )
            for each in manifest["hand_ins"]
        ]
        is_known = (manifest["format"], manifest["version"]) == (FORMAT, VERSION)
        if not is_known or any(find_unsafe_path(each.files) is not None for each in hand_ins):
            raise ValueError("another format")
        return list(manifest["stages"]), hand_ins
    except (KeyError, TypeError, AttributeError) as error:
        raise ValueError("another format") from error
