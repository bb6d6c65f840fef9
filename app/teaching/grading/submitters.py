"""Decides which files one student handed in, and reports where the evidence is ambiguous.

Each file gets a name from the best evidence that it has. Files with the same name make one *bundle* unless something
suggests two people. Bundles that may or may not be one student's make an *ambiguity*, which the instructor can decide.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Final, Literal, TypeVar

from app.learning.judging.results import Result
from app.teaching.grading.naming import PSEUDONYM
from app.teaching.grading.platforms import PlatformRecord, find_records
from app.teaching.grading.sources import PAGE_SUFFIXES, Source
from app.teaching.grading.texts import Grades
from app.teaching.roster_files.people import Person, called, name_words, plain

T = TypeVar("T")
K = TypeVar("K", bound=Hashable)

KnownBy = Literal["platform", "participant", "place"]
Evidence = Literal["platform", "participant", "own folder", "only folder", "typed name", "file name"]
EVIDENCE: Final[Sequence[Evidence]] = (
    "platform",
    "participant",
    "own folder",
    "only folder",
    "typed name",
    "file name",
)
"""The sources of a student's name, most reliable first."""
WEAK_EVIDENCE: Final = ("typed name", "file name")
"""Equal names from these sources don't make two bundles one student's."""
COPY_SUFFIX: Final = re.compile(r"(trace)?[\W_]*((?<!\d)\d\d?\)?)?$")
"""The ending that browsers and platforms give to a second copy. A longer number may be a student's ID."""
MAX_NAMES_OF_ONE_STUDENT: Final = 4
"""A folder with more names than this is a class's or a section's."""


@dataclass(slots=True, frozen=True)
class Submitter:
    """A student as identified by one source. `key` is the same for all of the student's files."""

    key: str
    person: Person
    known_by: KnownBy


@dataclass(slots=True, frozen=True)
class _File:
    """A file that was handed in, with the results of its traces."""

    source: Source
    results: Sequence[Result]
    record: PlatformRecord | None

    @property
    def author(self) -> str:
        return plain(self.source.author)

    @property
    def folder(self) -> tuple[str, str]:
        return self.source.given, self.source.folder

    @property
    def participant(self) -> str:
        """The participant that all of the file's traces name, or an empty string."""
        names = {result.participant for result in self.results}
        return names.pop() if len(names) == 1 else ""

    @property
    def rooms(self) -> set[str]:
        return {result.room for result in self.results} - {""}

    @property
    def name_in_path(self) -> str:
        """The name in the file's name, such as `Ada` in `Ada.an-election`, or else that of the input."""
        stem = re.sub(r"\.(zip|html?)$", "", self.source.stem, flags=re.IGNORECASE)
        scenario = next((result.scenario for result in self.results if result.scenario), "")
        if not scenario or scenario not in stem:
            return stem
        rest = COPY_SUFFIX.sub("", stem.replace(scenario, ""))
        return rest.strip(" ._-") or Path(self.source.given).stem or stem

    def is_related(self, other: _File) -> bool:
        """Return whether two files share a run, or were saved in the same browser."""
        return bool(self.rooms & other.rooms) or "" != self.source.browser == other.source.browser

    def competes_with(self, other: _File) -> bool:
        """Return whether two unrelated files have the same scenario, as those of two students would."""
        ours, theirs = (
            {(each.lesson, each.scenario) for each in file.results if each.scenario} for file in (self, other)
        )
        return bool(ours & theirs) and not self.is_related(other)


@dataclass(slots=True, eq=False)
class Bundle:
    """Files that are all one student's or one group's. They count for the student of the bundle numbered `joins`."""

    evidence: Evidence
    name: str
    files: list[_File]
    number: int = 0
    joins: int = 0
    is_first: bool = True
    """Whether this is the first bundle with its name. Only that one keeps the name if they are separated."""
    submitters: list[Submitter] = field(default_factory=list)

    @property
    def sources(self) -> list[Source]:
        """The files."""
        return [file.source for file in self.files]

    @property
    def record(self) -> PlatformRecord | None:
        """The platform's record of the first file."""
        return self.files[0].record

    @property
    def is_late(self) -> bool:
        """Whether a platform has marked one of the files as late."""
        return any(file.record is not None and file.record.is_late for file in self.files)

    def name_outside(self, source: Source) -> str:
        """Return who seems to have handed in one of the files, whichever participant its traces name."""
        return source.folder or source.author or next(each for each in self.files if each.source == source).name_in_path


@dataclass(slots=True, frozen=True)
class Ambiguity:
    """Bundles that may or may not be one student's, in the order of their numbers. A single one lacks a name."""

    says: str
    bundles: Sequence[Bundle]


def find_submitters(
    results: Mapping[Source, Sequence[Result]], metadata: Sequence[Source], joins: Mapping[int, int]
) -> tuple[list[Bundle], list[Ambiguity]]:
    """Sort the files that were handed in into bundles with their submitters, and return the ambiguities.

    `joins` has the instructor's decisions. It maps a bundle's number to that of an earlier bundle of the same student,
    or to itself. The numbers depend only on the files.
    """
    records = find_records(list(results), metadata)
    files = [_File(source, found, records.get(source)) for source, found in results.items()]
    bundles: list[Bundle] = []
    ambiguities: list[Ambiguity] = []
    for group in sorted(_group_by_name(files), key=lambda each: EVIDENCE.index(each.evidence)):
        parts = _split(group)
        is_joined = group.evidence not in WEAK_EVIDENCE
        for number, part in enumerate(parts, len(bundles)):
            part.number, part.joins = number, len(bundles) if is_joined else number
            part.is_first = part is parts[0] or not is_joined
        if is_joined and len(parts) > 1:
            has_several_names = len({file.author for file in group.files} - {""}) > 1
            ambiguities.append(Ambiguity(Grades.names_differ() if has_several_names else Grades.unrelated(), parts))
        bundles += parts
    ambiguities += _compare([each for each in bundles if each.is_first])
    for bundle in bundles:
        if 0 <= (chosen := joins.get(bundle.number, -1)) <= bundle.number:
            bundle.joins = chosen
    _name_submitters(bundles)
    return bundles, ambiguities


def _group_by_name(files: Sequence[_File]) -> list[Bundle]:
    """Return the files that have the same name from the same kind of evidence."""
    folders = _grouped((file for file in files if file.record is None), lambda file: file.folder)
    of_one_student = {folder for folder, inside in folders.items() if _is_one_students(inside)}
    participants = {(file.folder, file.participant) for file in files}
    groups: dict[tuple[Evidence, Hashable], Bundle] = {}
    for file in files:
        folder = file.source.folder if file.folder in of_one_student else ""
        evidence: Evidence
        if file.record is not None:
            evidence, name = "platform", " ".join(key for key, _ in file.record.students)
        elif file.participant or (folder and (file.folder, folder) in participants):
            evidence, name = "participant", file.participant or folder
        elif folder:
            evidence, name = "only folder" if file.source.is_in_only_folder else "own folder", folder
        else:
            evidence, name = ("typed name", file.source.author) if file.author else ("file name", file.name_in_path)
        key = evidence, plain(name) if evidence == "typed name" else name
        groups.setdefault(key, Bundle(evidence, name, [])).files.append(file)
    return list(groups.values())


def _is_one_students(files: Sequence[_File]) -> bool:
    """Return whether the files in a folder look like one student's. The only folder may as well be the class's."""
    authors = {file.author for file in files} - {""}
    if not files[0].source.is_in_only_folder:
        return len(authors) <= 1
    return not authors and not any(file.competes_with(other) for at, file in enumerate(files) for other in files[:at])


def _split(group: Bundle) -> list[Bundle]:
    """Divide the files with one name into bundles."""
    parts: list[Bundle] = []
    # A later file includes the runs of earlier ones, so beginning with it links them all.
    for file in sorted(group.files, key=lambda each: (not each.author, -len(each.rooms))):
        if (part := next((each for each in parts if _belongs(file, each)), None)) is None:
            parts.append(part := Bundle(group.evidence, group.name, []))
        part.files.append(file)
    return parts


def _belongs(file: _File, bundle: Bundle) -> bool:
    """Return whether a file is clearly from the same student as a bundle with the same name."""
    first, is_related = bundle.files[0], any(map(file.is_related, bundle.files))
    if file.record is not None and first.record is not None:
        is_group = len(file.record.students) > 1
        names_agree = is_group or file.author in ("", first.author)
        return names_agree and (is_related or file.record.download == first.record.download)
    if is_related or bundle.evidence == "typed name":
        return is_related
    if bundle.evidence == "participant" and file.folder == first.folder:
        return True
    if bundle.evidence == "only folder" and file.name_in_path != first.name_in_path:
        return False
    is_elsewhere = bundle.evidence == "own folder" and file.folder != first.folder
    return not is_elsewhere and not any(map(file.competes_with, bundle.files))


def _compare(bundles: Sequence[Bundle]) -> Iterator[Ambiguity]:
    """Yield the bundles that count as different students, but may be one."""
    weak = [each for each in bundles if each.evidence in WEAK_EVIDENCE]
    by_name = _grouped(((name, each) for each in bundles for name in _names_of(each)), lambda pair: pair[0])
    namesakes = [[each for _, each in pairs] for pairs in by_name.values()]
    by_room = _grouped(((room, each) for each in weak for room in _rooms_of(each)), lambda pair: pair[0])
    in_folders = _grouped((each for each in weak if _may_be_in_own_folder(each)), lambda each: each.files[0].folder)
    candidates = [
        *((Grades.same_name(), each) for each in namesakes if not _are_distinct(each)),
        *((Grades.shared_runs(), [each for _, each in pairs]) for pairs in by_room.values()),
        *((Grades.shared_folder(), each) for each in in_folders.values() if len(each) <= MAX_NAMES_OF_ONE_STUDENT),
    ]
    reported: set[tuple[Bundle, ...]] = set()
    for says, found in candidates:
        if len(found) > 1 and tuple(found) not in reported:
            reported.add(tuple(found))
            yield Ambiguity(says, found)
    for each in weak:
        if each.evidence == "file name" and each.sources[0].file_name.endswith(PAGE_SUFFIXES) and each.files[0].rooms:
            yield Ambiguity(Grades.no_name(), [each])


def _names_of(bundle: Bundle) -> set[Hashable]:
    """Return a bundle's name and the one that is typed on it, without case, accents and word order."""
    names = [person.name for _, person in bundle.record.students] if bundle.record is not None else [bundle.name]
    return {name_words(Person(name)) or name for name in (*names, bundle.files[0].author) if name}


def _rooms_of(bundle: Bundle) -> set[str]:
    return {room for file in bundle.files if file.author for room in file.rooms}


def _may_be_in_own_folder(bundle: Bundle) -> bool:
    source = bundle.files[0].source
    return bool(source.folder) and not (source.is_in_only_folder and source.author)


def _are_distinct(namesakes: Sequence[Bundle]) -> bool:
    """Return whether one reliable source tells all these bundles apart."""

    def origin(bundle: Bundle) -> Hashable:
        # Moodle numbers the students of each assignment anew.
        record = bundle.record
        return record.download if record and not record.students[0][1].has_identifier else bundle.evidence

    return namesakes[0].evidence not in WEAK_EVIDENCE and len(set(map(origin, namesakes))) == 1


def _name_submitters(bundles: Sequence[Bundle]) -> None:
    """Set each bundle's submitters. A name that another student has too is followed by the path of a file."""
    own = {each: _own_submitters(each) for each in bundles if each.joins == each.number}
    namesakes = _grouped((each for found in own.values() for each in found), lambda each: plain(each.person.name))
    has_several_inputs = len({source.given for each in bundles for source in each.sources}) > 1
    for bundle in bundles:
        if bundle not in own:
            bundle.submitters = bundles[bundle.joins].submitters
            continue
        first = (found := own[bundle])[0]
        if first.known_by == "place" and len(namesakes[plain(first.person.name)]) > 1:
            source = bundle.sources[0]
            path = "/".join(source.place) if has_several_inputs else source.label
            found = [Submitter(f"{first.key} ({path})", first.person, "place")]
        bundle.submitters = found


def _own_submitters(bundle: Bundle) -> list[Submitter]:
    if bundle.is_first and bundle.record is not None:
        return [Submitter(key, person, "platform") for key, person in bundle.record.students]
    if bundle.is_first and bundle.evidence == "participant":
        return [participant_called(bundle.name)]
    file = bundle.files[0]
    name = bundle.name if bundle.is_first else file.source.author or file.participant or file.name_in_path
    return [Submitter(name, called(name), "place")]


def participant_called(name: str) -> Submitter:
    """Return the student that a trace of a lecture or homework names."""
    return Submitter(name, Person(name) if PSEUDONYM.fullmatch(name) else called(name), "participant")


def _grouped(items: Iterable[T], key: Callable[[T], K]) -> dict[K, list[T]]:
    groups: dict[K, list[T]] = {}
    for item in items:
        groups.setdefault(key(item), []).append(item)
    return groups
