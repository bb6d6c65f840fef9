"""All known revisions of the lessons: the current ones, those in the package, and those in a server's journal.

These are the only sources of rules. A trace can name a revision, but never contains one.
"""

from __future__ import annotations

import gzip
import json
import logging
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import Any, Final, Protocol

from app.common.data import data_folder
from app.learning.lessons.files import StoredFiles
from app.learning.lessons.load import read_lesson, with_answers, with_translations
from app.learning.lessons.model import BrokenLesson, Catalogue, Lesson, Scenario
from app.learning.lessons.revision import Revision
from app.storage import JournalError, JournalUnreachableError, Record
from app.storage.typed_records import StreamType, TypedRecord
from raft_core.script import parse
from raft_core.sim.scenario import Scenario as Setup
from raft_core.trace.read import Trace

FORMAT: Final = "orbital-raft-lesson-revision"
VERSION: Final = 1
SUFFIX: Final = ".json.gz"

Document = dict[str, Any]
ScenariosByRules = Mapping[tuple[str, str], Scenario]
"""Scenarios by their ID and fingerprint."""


class RevisionStored(TypedRecord, kind="revision"):
    """A lesson's files by path. The packaged revisions have the same fields."""

    format: str = FORMAT
    version: int = VERSION
    revision: str
    editions: Sequence[int]
    modified: int | None
    folder: str
    files: dict[str, str]


REVISION_STREAM: Final = StreamType[RevisionStored]("lesson:", RevisionStored)
"""The stream `lesson:LESSON:REVISION` has one record."""


class RevisionJournal(Protocol):
    """The part of a journal that revisions are read from."""

    def streams(self, prefix: str) -> list[str]: ...

    def read(self, stream: str) -> list[Record]: ...


class LessonHistory:
    """Looks up the revision of a lesson that saved work was created with."""

    def __init__(self, catalogue: Callable[[], Catalogue], journal: RevisionJournal | None = None) -> None:
        self._catalogue = catalogue
        self._journal = journal
        self._stored: dict[str, Lesson | None] = {}
        self._texts: dict[str, _LaterTexts] = {}
        """By lesson ID. Every opened room needs an earlier revision with the current texts, so they are cached."""

    @property
    def catalogue(self) -> Catalogue:
        """The current lessons."""
        return self._catalogue()

    def current(self, lesson: str) -> Lesson | None:
        """Return the current revision of a lesson, or None if it was removed or has errors."""
        return next((each for each in self._catalogue().working if each.id == lesson), None)

    def find(self, lesson: str, revision: str) -> Lesson | None:
        """Return a revision of a lesson, or None if it is unknown. Unchanged scenarios have their current texts."""
        current = self.current(lesson)
        if current is not None and current.revision.id == revision:
            return current
        found = self._earlier(lesson, revision)
        if found is None or current is None:
            return found
        texts = self._texts.get(lesson)
        if texts is None or texts.lesson is not current:
            texts = self._texts[lesson] = _LaterTexts(current)
        return texts.applied_to(found)

    def revisions(self, lesson: str, named: Collection[str] | None = None) -> list[Lesson]:
        """Return every known revision of a lesson, the current one first.

        Parsing a revision is slow. So if all the `named` revisions are known, only those follow the first.
        """
        current = self.current(lesson)
        streams = self._journal.streams(_stream(lesson, "")) if self._journal is not None else []
        ids = [current.revision.id] if current is not None else []
        ids += [*packaged_files(lesson), *(stream.rpartition(":")[2] for stream in streams)]
        if named is not None and all(each in ids and self.find(lesson, each) for each in named):
            ids = [each for each in ids if each == ids[0] or each in named]
        found = [self.find(lesson, revision) for revision in dict.fromkeys(ids)]
        return [replace(each, revision=self._dated(each)) for each in found if each is not None]

    def lesson_ids(self) -> list[str]:
        """Return the IDs of the current lessons, followed by those that exist only in the journal."""
        streams = self._journal.streams(REVISION_STREAM.prefix) if self._journal is not None else []
        ids = [*(lesson.id for lesson in self._catalogue().working), *(stream.split(":")[1] for stream in streams)]
        return list(dict.fromkeys(ids))

    def candidates(self, lesson: str, revision: str, created_s: int, edition: int) -> list[Lesson]:
        """Return the named revision if it is known, or else all revisions, the most likely first."""
        named = self.find(lesson, revision) if revision else None
        if named is not None:
            return [named]
        return sorted(self.revisions(lesson), key=lambda each: each.revision.rank(created_s, edition))

    def scenarios_for(
        self, name: str, revision: str, created_s: int, setup: Setup, language: str = "en"
    ) -> list[tuple[Lesson, Scenario]]:
        """Return the versions of LESSON/SCENARIO that a run may belong to, the most likely first.

        Only versions that begin with the run's cluster are returned, and only one of those with identical rules.
        """
        lesson_id, _, scenario_id = name.partition("/")
        found: dict[str, tuple[Lesson, Scenario]] = {}
        for candidate in self.candidates(lesson_id, revision, created_s, setup.edition) if name else ():
            lesson = candidate.translations.get(language, candidate)
            for scenario in lesson.scenarios:
                if scenario.id == scenario_id and parse(scenario.setup, "setup.raft").scenario == setup:
                    found.setdefault(scenario.fingerprint, (lesson, scenario))
        return list(found.values())

    def scenarios_of(self, trace: Trace, language: str = "en") -> list[tuple[Lesson, Scenario]]:
        """Return the versions of its scenario that a trace may have been recorded with, the most likely first."""
        header = trace.header
        return self.scenarios_for(header.lesson, header.revision, header.created, trace.scenario, language)

    def preload(self, lesson: str, revision: str) -> None:
        """Parse and cache the packaged revisions that `candidates` will need."""
        files, current = packaged_files(lesson), self.current(lesson)
        if current is None or current.revision.id != revision:
            for path in [files[revision]] if revision in files else files.values():
                _packaged(path)

    def records(self, lesson: Lesson) -> list[Record]:
        """Return the records that store a revision, or none if the journal has it already."""
        stream = _stream(lesson.id, lesson.revision.id)
        if self._journal is None or self._journal.streams(stream):
            return []
        return [Record(stream, RevisionStored.kind, revision_document(replace(lesson, revision=self._dated(lesson))))]

    def evict(self, prefix: str) -> list[str]:
        """Drop the cached revisions of the lessons whose IDs start with `prefix`, and return their streams."""
        streams = self._journal.streams(REVISION_STREAM.prefix + prefix) if self._journal is not None else []
        for stream in streams:
            self._stored.pop(stream, None)
            self._texts.pop(stream.split(":")[1], None)
        return streams

    def _earlier(self, lesson: str, revision: str) -> Lesson | None:
        path = packaged_files(lesson).get(revision)
        return _packaged(path) if path is not None else self._from_journal(_stream(lesson, revision))

    def _from_journal(self, stream: str) -> Lesson | None:
        if self._journal is None:
            return None
        if stream not in self._stored:
            try:
                records = self._journal.read(stream)
                if not records:
                    return None
                self._stored[stream] = read_revision(records[0].data)
            except JournalUnreachableError:
                raise
            except (JournalError, ValueError):
                logging.getLogger("orbital.lessons").exception("cannot read a revision", extra={"stream": stream})
                self._stored[stream] = None
        return self._stored[stream]

    def _dated(self, lesson: Lesson) -> Revision:
        """Return the revision as it was first recorded: editing a text or copying a folder changes the files' times."""
        path = packaged_files(lesson.id).get(lesson.revision.id)
        if path is not None:
            return _revision_of(read_packaged(path))
        stored = self._from_journal(_stream(lesson.id, lesson.revision.id))
        return (stored or lesson).revision


def _stream(lesson: str, revision: str) -> str:
    return f"{REVISION_STREAM.prefix}{lesson}:{revision}"


class _LaterTexts:
    """Gives the texts of a lesson to its earlier revisions, so that corrections reach work in progress."""

    def __init__(self, lesson: Lesson) -> None:
        self.lesson = lesson
        self._scenarios: dict[str, ScenariosByRules] = {}
        self._revisions: dict[str, Lesson] = {}

    def applied_to(self, earlier: Lesson) -> Lesson:
        """Return an earlier revision with the later version of each scenario whose rules have not changed."""
        if earlier.revision.id not in self._revisions:
            languages = tuple(dict.fromkeys((*earlier.languages, *self.lesson.languages)))
            translations = {tag: self._update(earlier.translations.get(tag, earlier), tag) for tag in languages[1:]}
            updated = replace(self._update(earlier, "en"), translations=translations)
            self._revisions[earlier.revision.id] = with_translations(updated, languages=languages)
        return self._revisions[earlier.revision.id]

    def _update(self, earlier: Lesson, language: str) -> Lesson:
        now = self.lesson.translations.get(language, self.lesson)
        if language not in self._scenarios:
            # The texts also fit the same rules without fixed answers.
            versions = (*(with_answers(scenario, is_fixed=False) for scenario in now.scenarios), *now.scenarios)
            self._scenarios[language] = {(scenario.id, scenario.fingerprint): scenario for scenario in versions}
        same = self._scenarios[language]
        # The core path and the reading decide no points, so work in progress follows the current ones.
        deeper = {scenario.id for scenario in now.scenarios if not scenario.is_core}
        readings = {scenario.id: scenario.reading for scenario in now.scenarios}
        scenarios = [
            replace(
                same.get((old.id, old.fingerprint), old),
                number=old.number,
                is_core=old.id not in deeper,
                reading=readings.get(old.id, ()),
            )
            for old in earlier.scenarios
        ]
        return replace(earlier, scenarios=tuple(scenarios), number=now.number, onward=now.onward)


# The stored form: the lesson's source files, which every later version can read.


def revision_document(lesson: Lesson) -> Document:
    return RevisionStored(
        revision=lesson.revision.id,
        editions=list(lesson.revision.editions),
        modified=lesson.revision.modified_s,
        folder=lesson.folder.name,
        files=dict(sorted(lesson.files.items())),
    ).data


def read_revision(document: Mapping[str, Any]) -> Lesson:
    """Parse a stored revision. Raises ValueError if this version cannot read it."""
    if (document.get("format"), document.get("version")) != (FORMAT, VERSION):
        raise ValueError(f"this program reads {FORMAT!r} version {VERSION}")
    stored = RevisionStored.from_data(document)
    lesson = read_lesson(StoredFiles(stored.folder, stored.files))
    if isinstance(lesson, BrokenLesson):
        raise ValueError(lesson.reasons[0])  # noqa: TRY004 - the document is wrong, not the argument's type
    # The stored ID is kept, so work still finds its revision if a later version computes digests differently.
    return with_translations(lesson, revision=_revision_of(document))


def _revision_of(document: Mapping[str, Any]) -> Revision:
    stored = RevisionStored.from_data(document)
    return Revision(stored.revision, tuple(stored.editions), stored.modified)


# The revisions of the built-in lessons: lessons/revisions/LESSON.REVISION.json.gz.


def packaged_folder() -> Path:
    return data_folder("lessons") / "revisions"


def packaged_files(lesson: str) -> Mapping[str, Path]:
    """Return the files of a lesson's packaged revisions, by revision ID."""
    return packaged_index().get(lesson, {})


@cache
def packaged_index() -> Mapping[str, Mapping[str, Path]]:
    """Return the files of all packaged revisions, by lesson and revision ID."""
    index: dict[str, dict[str, Path]] = {}
    for path in sorted(packaged_folder().glob(f"*{SUFFIX}")):
        lesson, _, revision = path.name.removesuffix(SUFFIX).partition(".")
        index.setdefault(lesson, {})[revision] = path
    return index


@cache
def read_packaged(path: Path) -> Mapping[str, Any]:
    document: Document = json.loads(gzip.decompress(path.read_bytes()))
    return document


@cache
def _packaged(path: Path) -> Lesson:
    """Parse a packaged revision. A scenario has the last texts that it had before its rules changed."""
    lesson = read_revision(read_packaged(path))
    # The newest is the current lesson, which the caller has.
    *outdated, _ = sorted(packaged_files(lesson.id).values(), key=lambda each: len(read_packaged(each)["earlier"]))
    for later in outdated:
        document = read_packaged(later)
        if document.get("has_last_texts") and lesson.revision.id in document["earlier"]:
            return _LaterTexts(_packaged(later)).applied_to(lesson)
    return lesson
