"""The enrolment state that lectures and homework share."""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import replace
from hashlib import sha256
from typing import assert_never

from app.teaching.event_log.records import AttemptDeleted, MemberForgotten, Tidied
from app.teaching.event_log.state import EventSourced
from app.teaching.roster.entries import Field, Roster, key_of
from app.teaching.roster_files.people import Person, plain
from app.teaching.sessions.owner import Owner, SessionSettings
from app.teaching.sessions.records import (
    Adopted,
    DeletionDeclined,
    DeletionRequested,
    MemberIdentified,
    PersonReplaced,
    RosterStored,
    SessionRecord,
    SettingsRecord,
    StoredRosterRemoved,
)
from app.teaching.sessions.resource_link import ResourceLink


class SessionState(EventSourced):
    """A join code, settings and a roster, computed from journal records.

    A student whose work is deleted and who begins again could otherwise redo their first answers unnoticed. A deletion
    therefore leaves its time and a *fingerprint*: a salted hash of the student's account, entry or name.
    """

    def __init__(self, identity: str) -> None:
        super().__init__(identity)
        self.code = ""
        self.roster = Roster()
        self.initial_settings = SessionSettings()
        """The settings in this stream, from which an implicit course starts."""
        self.resource_link: ResourceLink | None = None
        """The link on a learning platform that leads here."""
        self.course = ""
        """The ID of the course that this belongs to."""
        self.owner: Owner | None = None
        """The assignment in that course, while the course is loaded."""
        self.former_identities: dict[str, list[str]] = {}
        """By member, the names under which they worked before they chose another."""
        self.deletions: list[int] = []
        """The times at which students deleted their work."""
        self.stored_requests: set[str] = set()
        """The members whose requests for deletion an earlier version stored here. The course takes them over."""
        self.has_stored_roster = False
        """Whether an earlier version stored a roster in this stream. The course takes it over."""
        self.former_entries: dict[str, str] = {}
        """By student or member, the ID of their entry in that list. Earlier fingerprints were made from these."""
        self._deletions_by_fingerprint: dict[str, list[int]] = {}

    @property
    @abstractmethod
    def room_names(self) -> list[str]:
        """The IDs of all rooms, past and present."""

    @property
    @abstractmethod
    def last_active_at(self) -> int:
        """The time from which the retention period counts in an implicit course."""

    @property
    def settings(self) -> SessionSettings:
        """The settings that apply."""
        return self.initial_settings if self.owner is None else self.owner.settings

    @property
    def admits_by_name(self) -> bool:
        """Whether students join with the code and a name, instead of signing in to the course."""
        return self.owner is not None and self.owner.is_implicit

    @property
    def identifiers(self) -> list[Field]:
        """The kinds of value that students enter if each must enter their best identifier, or else none."""
        return self.owner.identifiers if self.owner is not None else []

    @property
    def public_course(self) -> str | None:
        """The course's ID, unless the course is implicit. Students do not know about such a course."""
        return None if self.admits_by_name else self.course or None

    @property
    def people(self) -> dict[str, Person]:
        """The students by member ID, as the roster has them, or else as they identified themselves."""
        return self.roster.matching.people

    def asks_deletion(self, member: str) -> bool:
        """Return whether a member has asked staff to delete their work."""
        return self.owner is not None and self.owner.asks_deletion(member)

    def key_version(self, member: str) -> str:
        """Return a member's key version. While its course is not loaded, a session accepts no earlier key."""
        return self.owner.key_version(member) if self.owner is not None else "unknown" if self.course else ""

    def fingerprints(self, member: str) -> list[str]:
        """Return the fingerprints to record when a member deletes their work."""
        former = [f"name {plain(identity)}" for identity in self.former_identities.get(member, ())]
        return [self._hash(each) for each in (*self._identifiers(member)[:1], *former)]

    def deletions_of(self, member: str) -> set[int]:
        """Return the indices in `deletions` of a member's earlier attempts."""
        found = self._deletions_by_fingerprint
        return {at for each in self._identifiers(member) for at in found.get(self._hash(each), ())} if found else set()

    def _identifiers(self, member_id: str) -> list[str]:
        """Return what identifies a member across attempts, most reliable first."""
        member = self.roster.members.get(member_id)
        if member is None:
            return []
        if member.account:
            return [f"account {member.account}"]
        entry = self.roster.matching.entries.get(member_id)
        ids = (entry.id, self.roster.stored_ids.get(key_of(entry.person))) if entry is not None else ()
        former = self.former_entries.get(member_id) or (entry and self.former_entries.get(entry.id))
        return [*(f"entry {each}" for each in (*ids, former) if each), f"name {plain(member.identity)}"]

    def _hash(self, identifier: str) -> str:
        return sha256(f"{self.id}\n{identifier}".encode()).hexdigest()[:32]

    def _change_settings(self, record: SettingsRecord) -> None:
        changes = {name: getattr(record, name) for name in SettingsRecord.from_data(record.data).data if name != "at"}
        self.initial_settings = replace(self.initial_settings, **changes)

    def _apply_shared(self, record: SessionRecord) -> None:
        """Apply a record that both lectures and homework have."""
        match record:
            case RosterStored():
                self.roster.update([Person(**person) for person in record.people])
                self.has_stored_roster = True
            case StoredRosterRemoved():
                self._remove_stored_roster(record)
            case Adopted():
                self.course = record.course
            case MemberIdentified():
                if record.member in self.roster.members:
                    self.roster.identify(record.member, record.entry)
            case PersonReplaced():
                if (member := self.roster.members.get(record.member)) is not None:
                    self.roster.enrol(replace(member, person=Person(**record.person)))
            case DeletionRequested():
                self.stored_requests |= self.roster.members.keys() & {record.member}
            case DeletionDeclined():
                self.stored_requests.discard(record.member)
            case AttemptDeleted():
                self._note_deletion(record)
            case MemberForgotten():
                self._forget(record.member)
            case Tidied():
                pass
            case _:
                assert_never(record)

    def _remove_stored_roster(self, record: StoredRosterRemoved) -> None:
        self.has_stored_roster, self.former_entries, self.roster.stored_ids = False, record.entries, {}
        if record.kept is not None:
            people = {entry: Person(**person) for entry, person in record.kept}
            self.roster.set_students(people, self.former_entries)
            self.roster.stored_ids = {key_of(person): entry for entry, person in people.items()}

    def _note_deletion(self, record: AttemptDeleted) -> None:
        for fingerprint in record.fingerprints:
            self._deletions_by_fingerprint.setdefault(fingerprint, []).append(len(self.deletions))
        self.deletions.append(record.at)

    def _forget(self, member: str) -> None:
        self.roster.forget(member)
        self.stored_requests.discard(member)
        self.former_identities.pop(member, None)
