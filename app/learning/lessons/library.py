"""The lessons that a server offers, loaded at startup and reloaded on change in authoring mode."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from app.learning.lessons.files import numbered
from app.learning.lessons.history import LessonHistory, RevisionJournal
from app.learning.lessons.load import gathered, load_lesson
from app.learning.lessons.model import BrokenLesson, Catalogue, Lesson

Stamp = tuple[tuple[str, int, int], ...]
"""The name, modification time and size of each file in a lesson, used to detect changes."""


class Library:
    """The lessons in `folder`, followed by those in `more`. With `authoring`, changed lessons reload on access.

    `history` provides earlier revisions, including those stored in the journal. `loaded` has the lessons of the
    folders if they were read earlier. Raises FileNotFoundError if a folder does not exist.
    """

    def __init__(
        self,
        folder: Path,
        authoring: bool = False,
        more: Sequence[Path] = (),
        journal: RevisionJournal | None = None,
        loaded: Catalogue | None = None,
    ) -> None:
        self.history = LessonHistory(lambda: self.catalogue, journal)
        self.folder = folder
        self.folders = (folder, *more)
        self.authoring = authoring
        self._known: dict[Path, tuple[Stamp, Lesson | BrokenLesson]] = {}
        self._catalogue = loaded or Catalogue(())
        if loaded is None:
            self._read()

    @property
    def catalogue(self) -> Catalogue:
        """The current lessons."""
        if self.authoring:
            self._read()
        return self._catalogue

    def revision(self, lesson: str) -> str:
        """Return a hash that changes whenever one of the lesson's files does, or "" for an unknown lesson."""
        # A later lesson overrides an earlier one with the same ID.
        for stamp, known in reversed(self._known.values()):
            if known.id == lesson:
                return f"{hash(stamp) & 0xFFFFFFFF:08x}"
        return ""

    def _read(self) -> None:
        for folder in self.folders:
            if not folder.is_dir():
                raise FileNotFoundError(f"there is no folder {folder}")
        places = {folder: numbered(folder) for folder in self.folders}
        stamps = {place: _stamp(place) for each in places.values() for place in each}
        if {place: stamp for place, (stamp, _) in self._known.items()} == stamps:
            return
        known = self._known
        self._known = {
            place: known[place]
            if place in known and known[place][0] == stamps[place]
            else (stamps[place], load_lesson(place, folder))
            for folder, each in places.items()
            for place in each
        }
        self._catalogue = gathered([[self._known[place][1] for place in each] for each in places.values()])


def _stamp(folder: Path) -> Stamp:
    found = []
    for path in sorted(folder.rglob("*")):
        try:
            status = path.stat()
        except OSError:
            # The file was deleted during the scan.
            continue
        found.append((path.relative_to(folder).as_posix(), status.st_mtime_ns, status.st_size))
    return tuple(found)
