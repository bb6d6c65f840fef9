"""The students on a roster, and which of them each enrolled member is."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Final, Literal, get_args

from app.common.errors import RequestError
from app.teaching.roster.names import distinct, printable
from app.teaching.roster.texts import RosterErrors
from app.teaching.roster_files.people import Person, PersonIndex, called, match, name_words, plain
from raft_core.phrase import Text

Field = Literal["name", "id", "email", "login"]
"""The columns by which a student can be looked up."""
FIELDS: Final[tuple[Field, ...]] = get_args(Field)
PROOFS: Final[Mapping[Field, Text]] = {
    "id": RosterErrors.namesake_id,
    "login": RosterErrors.namesake_login,
    "email": RosterErrors.namesake_email,
}
"""The identifiers that students know, in the order of `key_of`, each with the message that asks for it."""


def key_of(person: Person) -> str:
    """Return a person's best identifier. The API and the journal use it to link a member to an entry."""
    return person.id or person.login or person.email or person.canvas_id or person.name


def field_of(person: Person) -> Field:
    """Return the kind of a person's best identifier, or "name" if they have none that they would know."""
    return next((by for by in PROOFS if getattr(person, by)), "name")


def accepted_fields(people: Iterable[Person]) -> list[Field]:
    """Return the kinds of value that people enter if each is asked for their best identifier.

    A form asks for the first kind. That is the name if at least half have no identifier, or else the best identifier.
    """
    used = Counter(map(field_of, people))
    identifiers = [by for by in PROOFS if by in used]
    if 2 * used["name"] >= used.total():
        return ["name", *identifiers]
    return [*identifiers, "name"] if used["name"] else identifiers


@dataclass(slots=True)
class RosterEntry:
    """A student on the roster.

    `id` never changes and contains no personal data. `label` is the name, with an identifier for namesakes, so it is
    for staff. `public_label` has no identifier. An entry is `dropped` if the latest roster does not have it.
    """

    id: str
    person: Person
    label: str = ""
    dropped: bool = False
    public_label: str = ""

    @property
    def distinct_person(self) -> Person:
        """The person, with a number after the name if nothing else tells them from a namesake."""
        return self.person if self.person.has_identifier else replace(self.person, name=self.label)

    @property
    def key(self) -> str:
        """The key with which a member is linked to this entry."""
        return key_of(self.distinct_person)

    @property
    def proof(self) -> Field | None:
        """The kind of identifier in the label, which a student with a namesake must enter."""
        if self.label == self.person.name:
            return None
        return next((by for by in PROOFS if getattr(self.person, by)), None)

    def value(self, by: Field) -> str:
        """Return what the student types or picks to identify themselves, or "" if the list lacks it."""
        value: str = self.label if by == "name" else getattr(self.person, by)
        return value


@dataclass(slots=True)
class RosterMember:
    """A participant who has enrolled. `person` is what they typed, or what a platform sent.

    `identity` is their unique name in the lecture or homework, and `account` their ID in a course or on a platform.
    Presenters and removed members are not `graded`.
    """

    id: str
    person: Person
    identity: str = ""
    account: str = ""
    graded: bool = True
    picked: str | None = None
    """The ID of the entry that the member chose."""
    entry: str | None = None
    """The key (see `key_of`) of the person whom the member was linked to afterwards. It overrides `picked`."""


@dataclass
class Matching:
    """The graded members by ID: their `people`, and their `entries` if they are on the roster.

    A student may have enrolled twice. `primary` maps each member to the first member who is the same student, and
    `holders` maps entry IDs to that member.
    """

    people: dict[str, Person] = field(default_factory=dict)
    entries: dict[str, RosterEntry] = field(default_factory=dict)
    primary: dict[str, str] = field(default_factory=dict)
    holders: dict[str, str] = field(default_factory=dict)

    def members_like(self, member: str) -> list[str]:
        """Return all members who are the same student as this one, in the order in which they enrolled."""
        return self._groups[self.primary[member]] if member in self.primary else [member]

    @cached_property
    def _groups(self) -> dict[str, list[str]]:
        groups: dict[str, list[str]] = {}
        for member, first in self.primary.items():
            groups.setdefault(first, []).append(member)
        return groups


class _Index:
    """Lookup tables for the listed entries, each built on first use. In `people`, the `dropped` ones follow them."""

    def __init__(self, entries: Sequence[RosterEntry], dropped: Sequence[RosterEntry] = ()) -> None:
        self.entries = entries
        self.dropped = dropped

    @cached_property
    def by_value(self) -> dict[tuple[Field, str], RosterEntry]:
        values = ((by, entry.value(by), entry) for entry in reversed(self.entries) for by in FIELDS)
        public: dict[tuple[Field, str], RosterEntry] = {
            ("name", _normalize(entry.public_label)): entry for entry in self.entries if entry.proof is None
        }
        return public | {(by, _normalize(value)): entry for by, value, entry in values if value}

    @cached_property
    def namesakes(self) -> dict[str, RosterEntry]:
        return {_normalize(entry.person.name): entry for entry in reversed(self.entries) if entry.proof is not None}

    @cached_property
    def people(self) -> PersonIndex:
        return PersonIndex([entry.person for entry in (*self.entries, *self.dropped)])


class Roster:
    """Roster entries and enrolled members, with constant-time lookups.

    Entry IDs depend only on the sequence of `update` calls, so replaying a journal restores them.
    """

    def __init__(self, entries: Iterable[RosterEntry] = ()) -> None:
        """Index existing `entries`, and set their labels. A course keeps its entries with IDs of its own."""
        self.entries = {entry.id: entry for entry in entries}
        """All entries by ID, including dropped ones."""
        self.members: dict[str, RosterMember] = {}
        self.stored_ids: dict[str, str] = {}
        """By `key_of`, the entry IDs that `update` gave out. Records of earlier versions name these."""
        self._index = _Index([])
        self._by_key: dict[str, RosterEntry] = {}
        self._by_identity: dict[str, RosterMember] = {}
        self._by_account: dict[str, RosterMember] = {}
        self._links: Mapping[str, str] = {}
        self._matching: Matching | None = None
        self._index_entries()

    # Entries

    @property
    def listed(self) -> Sequence[RosterEntry]:
        """The entries of the current roster, in its order."""
        return self._index.entries

    @property
    def students(self) -> list[Person]:
        """The people on the current roster."""
        return [entry.person for entry in self.listed]

    def update(self, people: Sequence[Person]) -> None:
        """Replace the roster. A known student keeps their entry, matched by identifier or else by unique name."""
        people = list(dict.fromkeys(people))
        unchanged = {entry.person: entry for entry in self.entries.values()}
        found = {person: unchanged[person] for person in people if person in unchanged}
        new = [person for person in people if person not in found]
        old = [entry for entry in self.entries.values() if found.get(entry.person) is not entry]
        for at, known in match(new, [entry.person for entry in old]).items():
            found[new[at]] = old[known]
        for person, entry in found.items():
            entry.person = person
        self._list([found.get(person) or self._create(person) for person in people])
        self.stored_ids = {key_of(entry.person): entry.id for entry in self.listed}

    def set_students(
        self, students: Mapping[str, Person], links: Mapping[str, str], dropped: Container[str] = ()
    ) -> None:
        """Take a course's roster by student ID, each member's stored student ID, and the IDs of `dropped` students."""
        wanted = [(identity, person, identity in dropped) for identity, person in students.items()]
        if wanted != [(entry.id, entry.person, entry.dropped) for entry in self.entries.values()]:
            self.entries = {identity: RosterEntry(identity, person, dropped=gone) for identity, person, gone in wanted}
            self._index_entries()
        if links != self._links:
            self._links, self._matching = links, None

    def pick(self, typed: str, *fields: Field) -> RosterEntry | None:
        """Return the listed entry that has the typed value in one of `fields`, by default in any field."""
        wanted, index = _normalize(typed), self._index.by_value
        return next((index[by, wanted] for by in fields or FIELDS if (by, wanted) in index), None)

    def pick_by_identifier(self, typed: str) -> RosterEntry | None:
        """Return the listed entry whose best identifier was typed, unless another entry has that value too.

        Classmates know a name or an e-mail address, so these identify only a student who has nothing better. No list
        shows how the roster writes a name, so its word order and accents matter only between two students.
        """
        if found := [entry for by in FIELDS if (entry := self.pick(typed, by)) and field_of(entry.person) == by]:
            return found[0] if len(found) == 1 else None
        words = name_words(Person(typed))
        match [each for each in self.entries.values() if name_words(each.person) == words]:
            case [entry] if words and not entry.dropped and field_of(entry.person) == "name":
                return entry
        return None

    def is_dropped(self, typed: str, by: Field | None) -> bool:
        """Return whether a dropped student has the typed value in a field, or with None as their best identifier."""
        wanted = _normalize(typed)
        return any(_normalize(each.value(by or field_of(each.person))) == wanted for each in self._index.dropped)

    def check_dropped(self, typed: str, by: Field | None) -> None:
        """Raise RequestError if the typed value `is_dropped`."""
        if self.is_dropped(typed, by):
            raise RequestError("not_on_roster", RosterErrors.dropped(), where="identity", status=403)

    def check_ambiguous(self, typed: str, accepts: Sequence[Field]) -> None:
        """Raise RequestError if a name that `pick_by_identifier` does not know needs a number or an identifier."""
        wanted = _normalize(typed)
        named = [entry for entry in self.listed if _normalize(entry.person.name) == wanted]
        if entry := next((each for each in named if each.public_label != each.person.name), None):
            says = RosterErrors.namesake_number(name=entry.person.name, example=entry.public_label)
            raise RequestError("identifier_needed", says, where="identity", status=409)
        # Unless the form has asked for a name, the response must not reveal whose name is on the roster.
        if named and accepts[0] == "name":
            raise RequestError("identifier_needed", RosterErrors.identifier_needed(), where="identity", status=409)

    def check_unlisted(self, typed: str) -> None:
        """Raise RequestError if a new member with this name would match an entry."""
        if self._index.people.match([called(typed)]) or _normalize(typed) in self._index.namesakes:
            raise RequestError("identifier_needed", RosterErrors.identifier_needed(), where="identity", status=409)

    def check_namesake(self, typed: str) -> None:
        """Raise RequestError if a name that `pick` does not know belongs to namesakes.

        They are offered under their bare name, and pick their entry by adding their identifier: "Wei Wang (S2)".
        """
        namesakes = self._index.namesakes
        if (entry := namesakes.get(_normalize(typed))) is not None and entry.proof is not None:
            raise RequestError("namesake", PROOFS[entry.proof](entry.person.name), where="identity", status=409)
        name, _, value = typed.strip().removesuffix(")").rpartition(" (")
        if (entry := namesakes.get(_normalize(name))) is not None:
            says = RosterErrors.wrong_identifier(name=entry.person.name, value=printable(value))
            raise RequestError("wrong_identifier", says, where="identity", status=409)

    def _create(self, person: Person) -> RosterEntry:
        entry = RosterEntry(f"s{len(self.entries) + 1}", person)
        self.entries[entry.id] = entry
        return entry

    def _index_entries(self) -> None:
        """Index and label a course's entries."""
        entries = list(self.entries.values())
        self._list([each for each in entries if not each.dropped], [each for each in entries if each.dropped])
        # A dropped student still makes a name ambiguous, or they could pick their namesake's entry.
        _label(entries)
        self._by_key |= {entry.key: entry for entry in self.listed}

    def _list(self, listed: Sequence[RosterEntry], dropped: Sequence[RosterEntry] = ()) -> None:
        for entry in self.listed:
            entry.dropped = True
        _label(listed)
        for entry in listed:
            entry.dropped = False
            # Earlier keys stay, so that links survive when the list gains or changes identifiers.
            self._by_key[key_of(entry.person)] = entry
        self._index, self._matching = _Index(listed, dropped), None

    # Members

    def enrol(self, member: RosterMember) -> None:
        """Add a member, or replace the one with the same ID."""
        self._unindex(member.id)
        self.members[member.id] = member
        self._by_identity[_normalize(member.identity)] = member
        if member.account:
            self._by_account[member.account] = member

    def identify(self, member: str, key: str | None) -> None:
        """Link a member to the person with this key, or remove the link."""
        self.members[member].entry, self._matching = key, None

    def set_graded(self, member: str, graded: bool) -> None:
        """Include a member in the gradebook, or exclude them."""
        self.members[member].graded, self._matching = graded, None

    def forget(self, member: str) -> None:
        """Remove a member. Their entry stays on the roster and can be picked again."""
        self._unindex(member)
        self.members.pop(member, None)

    def by_identity(self, identity: str) -> RosterMember | None:
        """Return the member with this identity, ignoring case and spacing."""
        return self._by_identity.get(_normalize(identity))

    def by_account(self, account: str) -> RosterMember | None:
        """Return the latest member who enrolled with this account."""
        return self._by_account.get(account)

    def unique_identity(self, name: str, max_length: int) -> str:
        """Shorten a name to `max_length`, and append a number if a member already has it."""
        return distinct(name, [member.identity for member in self.members.values()], max_length)

    @property
    def matching(self) -> Matching:
        """The current matching of members to people."""
        if self._matching is None:
            self._matching = self._match()
        return self._matching

    def grouped(self, groups: Sequence[Sequence[str]] | None) -> Matching:
        """Return the matching of only some members, where each group is one student; or with None, that of all."""
        if groups is None:
            return self.matching
        primary = {member: group[0] for group in groups for member in group}
        return Matching({member: self.matching.people[first] for member, first in primary.items()}, primary=primary)

    @property
    def free(self) -> list[RosterEntry]:
        """The listed entries that have no member."""
        taken = self.matching.holders
        return [entry for entry in self.listed if entry.id not in taken]

    def _unindex(self, member_id: str) -> None:
        self._matching = None
        member = self.members.get(member_id)
        if member is not None:
            for index, key in ((self._by_identity, _normalize(member.identity)), (self._by_account, member.account)):
                if index.get(key) is member:
                    del index[key]

    def _match(self) -> Matching:
        members = [member for member in self.members.values() if member.graded]
        entries = {member.id: entry for member in members if (entry := self._linked(member)) is not None}
        others = [member for member in members if member.id not in entries]
        if others and self.listed:
            for at, known in self._index.people.match([member.person for member in others]).items():
                if known < len(self.listed):
                    entries[others[at].id] = self.listed[known]
        # A stored link outlasts later changes of names and identifiers.
        linked = ((member.id, self.entries.get(self._links.get(member.id, member.account))) for member in members)
        entries |= {member: entry for member, entry in linked if entry is not None and not entry.dropped}
        # Without a roster, the instructor links a member who enrolled twice to the other member.
        enrolled = {} if self.listed else {key_of(member.person): member.person for member in members}
        matching, first = Matching(entries=entries), dict[str, str]()
        for member in members:
            if (entry := entries.get(member.id)) is not None:
                person, student = entry.distinct_person, entry.id
                matching.holders.setdefault(entry.id, member.id)
            else:
                person = enrolled.get(member.entry or "", member.person)
                student = member.id if self.listed else key_of(person)
            matching.people[member.id] = person
            matching.primary[member.id] = first.setdefault(student, member.id)
        return matching

    def _linked(self, member: RosterMember) -> RosterEntry | None:
        # Once the course has stored a link, the key may have passed to another person.
        key = member.entry if member.id not in self._links else None
        for entry in (self._by_key.get(key or ""), self.entries.get(member.picked or "")):
            if entry is not None and not entry.dropped:
                return entry
        return None


def offered_names(entries: Iterable[RosterEntry]) -> list[str]:
    """Return the names from which a visitor picks. They contain no identifier, so namesakes appear once."""
    return list(dict.fromkeys(entry.public_label for entry in entries))


def _numbered(names: Sequence[str]) -> list[str]:
    """Append a number to each name that occurs several times, skipping those that would give another of the names."""
    counts, last, numbered = Counter(map(_normalize, names)), Counter[str](), list(names)
    for at, name in enumerate(names):
        key = _normalize(name)
        while counts[key] > 1 and _normalize(numbered[at]) in counts:
            last[key] += 1
            numbered[at] = f"{name} ({last[key]})"
    return numbered


def _label(entries: Sequence[RosterEntry]) -> None:
    """Set the labels that distinguish namesakes."""
    for entry, numbered in zip(entries, _numbered([entry.person.name for entry in entries]), strict=True):
        person = entry.person
        shows_identifier = numbered != person.name and person.has_identifier
        entry.label = f"{person.name} ({key_of(person)})" if shows_identifier else numbered
        entry.public_label = person.name if entry.proof is not None else numbered


def _normalize(text: str) -> str:
    return plain(printable(text))
