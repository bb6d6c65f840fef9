"""Sorts the files of an upload by student, and finds the reasons to ask the instructor about that.

A file in one of the layout's entries is that entry's student's. Loose files are one student's only if they share a run,
a browser or a signed participant, and don't have different names.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Final, Literal

from app.learning.judging.results import Result
from app.teaching.grading.choices import Choices, Layout
from app.teaching.grading.layouts import LayoutEntry, bare_name, find_entries, suggest_layout
from app.teaching.grading.naming import PSEUDONYM
from app.teaching.grading.sources import Source
from app.teaching.grading.texts import Grades
from app.teaching.roster_files.people import Person, called, name_words, plain

KnownBy = Literal["platform", "participant", "place"]
LAB_PREFIX: Final = "orbital-raft-"
"""The start of the names that the lab gives to downloads. Such a name says nothing about the student."""


@dataclass(slots=True, frozen=True)
class Submitter:
    """A student as identified by one source. `key` is the same for all of the student's files."""

    key: str
    person: Person
    known_by: KnownBy
    written_name: str = field(default="", compare=False)
    file_name: str = field(default="", compare=False)
    """The name in a folder's file, and that file's own name. The folder may be called by an identifier."""


@dataclass(frozen=True, eq=False)
class _File:
    """A file that was handed in, with the results of its traces. `participant` is the signed one, if it has any."""

    source: Source
    results: Sequence[Result]
    entry: LayoutEntry | None
    participant: str

    @cached_property
    def scenarios(self) -> set[tuple[str, str]]:
        return {(each.lesson, each.scenario) for each in self.results if each.scenario}

    @cached_property
    def written_name(self) -> str:
        """The name in the file: its signed participant, the name that was typed, or an unsigned participant."""
        # The name in a puzzle's run decides its variation, so it's the only one that a student can't change later.
        solver = next((each.puzzle.student for each in self.results if each.puzzle is not None), "")
        return solver or self.participant or self.source.author or self.results[0].participant

    @cached_property
    def file_name(self) -> str:
        """The name that the student gave the file."""
        entry = self.entry
        is_prefixed = entry is not None and entry.own_name and len(self.source.place) == len(entry.parent) + 1
        return bare_name(entry.own_name if entry is not None and is_prefixed else self.source.file_name)

    @cached_property
    def name(self) -> str:
        """The name that linked files must share to be joined. It is empty if the file has none of a student's."""
        ids = {scenario for _, scenario in self.scenarios}
        says_nothing = not ids or self.file_name in ids or self.file_name.startswith(LAB_PREFIX)
        return plain(self.written_name or ("" if says_nothing else self.file_name))

    @cached_property
    def links(self) -> set[tuple[str, str]]:
        """The file's runs, browser and signed participant."""
        found = {("browser", self.source.browser), ("participant", self.participant)}
        return {link for link in found | {("run", each.room) for each in self.results} if link[1]}


@dataclass(slots=True, eq=False)
class Bundle:
    """Files that something in them links. They count for the student of the bundle numbered `joins`."""

    files: list[_File]
    number: int = 0
    joins: int = 0
    submitters: list[Submitter] = field(default_factory=list)

    @property
    def sources(self) -> list[Source]:
        """The files."""
        return [file.source for file in self.files]

    @property
    def first(self) -> _File:
        """The file that says most about the student."""
        return self.files[0]

    @property
    def is_late(self) -> bool:
        """Whether a platform has marked one of the files as late."""
        return any(file.entry is not None and file.entry.is_late for file in self.files)

    @property
    def scenarios(self) -> set[tuple[str, str]]:
        """The lesson and ID of each scenario in the files."""
        return {each for file in self.files for each in file.scenarios}


@dataclass(slots=True, frozen=True)
class Ambiguity:
    """Bundles that may or may not be one student's, in the order of their numbers."""

    says: str
    bundles: Sequence[Bundle]


@dataclass(slots=True, frozen=True)
class Sorting:
    """The files of an upload, sorted by a layout. The `doubts` are the reasons to ask, unless that was chosen."""

    layout: Layout
    bundles: Sequence[Bundle]
    ambiguities: Sequence[Ambiguity]
    doubts: Sequence[str]


def sort_files(
    results: Mapping[Source, Sequence[Result]], metadata: Sequence[Source], choices: Choices, *, is_export: bool = False
) -> Sorting:
    """Sort the files into bundles with their submitters. The numbers depend only on the files and the layout.

    The participants in the export of a lecture or homework count as signed.
    """
    sources = list(results)
    participants = {source: _signed_participant(found, is_export=is_export) for source, found in results.items()}
    layout, misfits = ("files", []) if is_export else suggest_layout(sources, metadata)
    if layout == "folders" and all(participants.values()):
        layout, misfits = "files", []
    layout = choices.layout or layout
    entries = find_entries(layout, sources, metadata)
    files = [_File(source, found, entries.get(source), participants[source]) for source, found in results.items()]
    bundles = _bundle(files)
    ambiguities = [*_find_joined(bundles), *_find_separated(bundles, layout), *_find_nameless(bundles)]
    for bundle in bundles:
        if 0 <= (chosen := choices.joins.get(bundle.number, -1)) <= bundle.number:
            bundle.joins = chosen
    _name_submitters(bundles, layout)
    if is_export:
        return Sorting(layout, bundles, (), ())
    if choices.layout is not None:
        return Sorting(layout, bundles, ambiguities, ())
    doubts = [Grades.misfits(list_files(misfits))] if misfits else []
    if strangers := [file.source for file in files if _is_named_otherwise(file)]:
        doubts.append(Grades.named_otherwise(list_files(strangers)))
    for says, same in _grouped(ambiguities, lambda each: each.says).items():
        examples = list_files([bundle.first.source for each in same for bundle in each.bundles])
        doubts.append(Grades.with_files(says=says, files=examples))
    return Sorting(layout, bundles, ambiguities, doubts)


def list_files(files: Sequence[Source], most: int = 4) -> str:
    """Return the paths of the first few files."""
    labels = list(dict.fromkeys(file.submitted.label for file in files))
    return ", ".join(labels[:most] + ["…"] * (len(labels) > most))


def _signed_participant(results: Sequence[Result], *, is_export: bool) -> str:
    names = {each.participant if is_export or each.signature == "valid" else "" for each in results}
    return names.pop() if len(names) == 1 else ""


def _owner(file: _File) -> tuple[str, ...]:
    """Return the keys of the students of a file's entry, or nothing if it is loose."""
    return tuple(key for key, _ in file.entry.students) if file.entry is not None else ()


def _bundle(files: Sequence[_File]) -> list[Bundle]:
    """Return the numbered bundles. Each joins the first bundle of its entry's student."""
    bundles: dict[Bundle, None] = {}
    holders: dict[Hashable, list[Bundle]] = {}
    # The files with names come first, so that a file without one can't link two different names.
    for file in sorted(files, key=lambda each: (not each.participant, not each.written_name, not each.name)):
        links = sorted((_owner(file), link) for link in file.links)
        linked = [each for link in links for each in holders.get(link, ()) if each in bundles]
        name = file.name or next((each.first.name for each in linked), "")
        bundle, *others = dict.fromkeys(each for each in linked if _can_join(file, name, each)) or [Bundle([])]
        bundle.files += [*(one for each in others for one in each.files), file]
        bundles[bundle] = None
        for other in others:
            del bundles[other]
        for link in {(_owner(file), link) for each in (bundle.files if others else [file]) for link in each.links}:
            holders.setdefault(link, []).append(bundle)
    firsts: dict[tuple[str, ...], int] = {}
    for number, bundle in enumerate(bundles):
        owner = _owner(bundle.first)
        bundle.number, bundle.joins = number, firsts.setdefault(owner, number) if owner else number
    return list(bundles)


def _can_join(file: _File, name: str, bundle: Bundle) -> bool:
    return name == bundle.first.name and file.participant in ("", bundle.first.participant)


def _find_joined(bundles: Sequence[Bundle]) -> Iterator[Ambiguity]:
    """Yield the bundles that the layout gives to a single student, although they may be several students'."""
    for owner, own in _grouped(bundles, lambda each: _owner(each.first)).items():
        readable = [each for each in own if each.scenarios or each.first.written_name]
        if len(owner) == 1 and len(readable) > 1:
            has_several_names = len({each.first.name for each in readable} - {""}) > 1
            yield Ambiguity(Grades.names_differ() if has_several_names else Grades.unrelated(), own)


def _find_separated(bundles: Sequence[Bundle], layout: Layout) -> Iterator[Ambiguity]:
    """Yield the bundles that count for different students, although they may be one student's."""
    # Any file's name can look like one from Canvas. The other layouts tell students apart.
    is_reliable = layout not in ("canvas", "files")
    firsts = [each for each in bundles if each.joins == each.number]
    names = _grouped(
        ((_name_key(person), each) for each in firsts for person in _people(each.first, layout)),
        lambda pair: pair[0],
    )
    links = _grouped(
        (
            (link, bundles[each.joins])
            for each in bundles
            for file in each.files
            for link in sorted(file.links)
            if not is_reliable or file.entry is None or link[0] == "participant"
        ),
        lambda pair: pair[0],
    )
    namesakes = ([each for _, each in pairs] for pairs in names.values())
    linked = ([each for _, each in pairs] for pairs in links.values())
    candidates = [
        *((Grades.same_name(), each) for each in namesakes if not _are_told_apart(each, layout)),
        *((Grades.shared_runs(), each) for each in linked),
    ]
    reported: set[frozenset[Bundle]] = set()
    for says, found in candidates:
        if len(distinct := frozenset(found)) > 1 and distinct not in reported and not _are_participants(found):
            reported.add(distinct)
            yield Ambiguity(says, sorted(distinct, key=lambda each: each.number))


def _find_nameless(bundles: Sequence[Bundle]) -> Iterator[Ambiguity]:
    """Yield the loose files without a name in them, and those that they could complete.

    A trace has one scenario, so a student may need several, unless all files have the same scenarios.
    """
    loose = [each for each in bundles if each.first.entry is None and each.scenarios]
    nameless = {frozenset(each.scenarios) for each in loose if not each.first.written_name}
    if len(nameless) > 1 or (nameless and any(each.first.written_name for each in loose)):
        found = [each for each in loose if not each.first.written_name or any(map(each.scenarios.isdisjoint, nameless))]
        yield Ambiguity(Grades.no_names(), found)


def _are_told_apart(namesakes: Sequence[Bundle], layout: Layout) -> bool:
    """Return whether these are different students in one download that lists them."""
    files = [each.first for each in namesakes]
    parents = {file.entry.parent if file.entry is not None else None for file in files}
    return layout in ("moodle", "gradescope") and len(parents) == 1 and None not in parents


def _are_participants(bundles: Sequence[Bundle]) -> bool:
    """Return whether the server has signed these as different students', such as those who followed one lecture."""
    names = [each.first.participant for each in set(bundles)]
    return all(names) and len(set(names)) == len(names)


def _is_named_otherwise(file: _File) -> bool:
    """Return whether a file seems to be from Canvas, but the name in front has no word of the name in the file."""
    person = _people(file, "canvas")[0]
    if not person.canvas_id or not file.written_name or PSEUDONYM.fullmatch(file.written_name):
        return False
    return not any(word in part for word in name_words(Person(file.written_name)) for part in name_words(person))


def _people(file: _File, layout: Layout) -> list[Person]:
    """Return the names under which a file's student appears. A folder may be named after a week or a section."""
    if file.entry is None:
        return [Person(file.written_name or file.file_name)]
    written = [Person(file.written_name)] if layout == "folders" and file.written_name else []
    return [*(person for _, person in file.entry.students), *written]


def _name_key(person: Person) -> Hashable:
    return name_words(person) or person.name


def _name_submitters(bundles: Sequence[Bundle], layout: Layout) -> None:
    """Set each bundle's submitters. A name that another student has too is followed by the path of a file."""
    own, owners = {}, set()
    for bundle in (each for each in bundles if each.joins == each.number):
        # A bundle that the instructor has separated from its entry is loose.
        own[bundle] = _submitters(bundle.first, layout, is_loose=_owner(bundle.first) in owners)
        owners.add(_owner(bundle.first))
    namesakes = _grouped((each for found in own.values() for each in found), lambda each: _name_key(each.person))
    has_several_inputs = len({source.given for each in bundles for source in each.sources}) > 1
    for bundle in bundles:
        if bundle not in own:
            bundle.submitters = bundles[bundle.joins].submitters
            continue
        first = (found := own[bundle])[0]
        if first.known_by == "place" and len(namesakes[_name_key(first.person)]) > 1:
            source = bundle.first.source
            path = "/".join(source.place) if has_several_inputs else source.label
            found = [replace(first, key=f"{first.key} ({path})")]
        bundle.submitters = found


def _submitters(file: _File, layout: Layout, *, is_loose: bool) -> list[Submitter]:
    if file.entry is None or is_loose:
        name = file.written_name or file.file_name
        person = Person(name) if PSEUDONYM.fullmatch(name) else called(name)
        return [Submitter(name, person, "participant" if file.participant else "place")]
    if layout == "folders":
        [(_, person)] = file.entry.students
        # The name in a puzzle's run is compared with the folder's student later, by `name_doubts`.
        written_name = "" if any(each.puzzle for each in file.results) else file.written_name
        return [Submitter(person.name, person, "place", written_name, file.file_name)]
    return [Submitter(key, person, "platform") for key, person in file.entry.students]


def _grouped[T, K: Hashable](items: Iterable[T], key: Callable[[T], K]) -> dict[K, list[T]]:
    groups: dict[K, list[T]] = {}
    for item in items:
        groups.setdefault(key(item), []).append(item)
    return groups
