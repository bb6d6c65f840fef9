"""Finds the runs of a puzzle that were solved under a name that may not be their student's."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from hashlib import sha256
from typing import Final

from app.learning.judging.results import Result
from app.teaching.grading.naming import Naming
from app.teaching.grading.owners import Owned
from app.teaching.grading.sources import Source
from app.teaching.grading.texts import Grades
from app.teaching.grading.typed_names import whose_name
from app.teaching.roster_files.people import Person, plain

ID_LENGTH: Final = 8
ALL_UNCLEAR: Final = "all"
"""The ID that decides every unclear name which has no decision of its own."""


@dataclass(slots=True, frozen=True)
class NameDoubt:
    """The runs in one file that have a `typed` name. `counts` is None while the instructor has yet to decide that."""

    id: str
    students: Sequence[str]
    file: str
    typed: str
    results: Sequence[Result]
    is_anothers: bool
    counts: bool | None

    @property
    def reason(self) -> str:
        """Why the runs earn nothing, if they don't count."""
        return Grades.other_name() if self.is_anothers or self.counts is False else Grades.unclear_name()

    def describe(self, naming: Naming) -> str:
        """Return a sentence with the student, the file and the name."""
        return Grades.name_doubt(student=", ".join(map(naming.shown, self.students)), file=self.file, typed=self.typed)


def find_name_doubts(
    owned: Owned, sources: Mapping[int, Source], listed: Sequence[Person], chosen: Mapping[str, bool]
) -> list[NameDoubt]:
    """Return the doubts about runs that would otherwise count.

    `sources` has the file of each result by its `id()`. `listed` are the students in a roster and a gradebook, and
    `chosen` has the instructor's decisions.
    """
    people: dict[str, set[Person]] = {student: {person} for student, person in owned.people.items()}
    submitters: dict[Source, list[str]] = {}
    for bundle in owned.sorting.bundles:
        submitters |= {source: [each.key for each in bundle.submitters] for source in bundle.sources}
        for student in (each for source in bundle.sources for each in owned.files[source]):
            people.setdefault(student, set()).update(each.person for each in bundle.submitters)
    everybody = {*listed, *(person for each in people.values() for person in each)}
    runs: dict[tuple[Source, str], dict[int, Result]] = {}
    users: dict[str, set[str]] = {}
    for student, result in owned.traces:
        if result.puzzle is not None and result.verified:
            runs.setdefault((sources[id(result)], result.puzzle.student), {})[id(result)] = result
            users.setdefault(plain(result.puzzle.student), set()).add(student)
    doubts = []
    for (source, typed), found in runs.items():
        students, results = owned.files[source], list(found.values())
        own = {person for student in students for person in people[student]}
        others = (person for person in everybody if person not in own)
        whose = whose_name(typed, list(own), others, is_shared=not users[plain(typed)].issubset(students))
        # The ID doesn't depend on a roster, or on where the files are.
        identity = sha256("\n".join([*submitters[source], results[0].file_digest]).encode()).hexdigest()[:ID_LENGTH]
        if whose != "own":
            counts = chosen.get(identity, False if whose == "other" else chosen.get(ALL_UNCLEAR))
            doubts.append(NameDoubt(identity, students, source.file_name, typed, results, whose == "other", counts))
    return doubts
