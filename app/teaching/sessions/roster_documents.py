"""The documents and warnings about a roster that instructors receive."""

from __future__ import annotations

import re
from typing import Any, Final

from app.common.texts import Parts
from app.teaching.roster.entries import Roster, key_of
from app.teaching.sessions.state import SessionState

NUMBERED: Final = re.compile(r" \(\d+\)$")
"""Matches the suffix that makes a duplicate name unique."""


def roster_document(roster: Roster) -> dict[str, Any]:
    """Return the roster, and the members whom the instructor has linked to an entry or may want to link.

    With a roster, these are the members who are not on it. Without one, they are those with a duplicate name.
    """
    members = [member for member in roster.members.values() if member.graded]
    if roster.listed:
        entries = [{"entry": entry.key, "name": entry.label} for entry in roster.listed]
        unclear = {member.id for member in members if member.id not in roster.matching.entries}
    else:
        entries = [{"entry": key_of(member.person), "name": member.person.name} for member in members]
        unclear = {member.id for member in members if NUMBERED.search(member.person.name)}
    return {
        "students": len(roster.listed),
        "unknown": [member.person.name for member in members if roster.listed and member.id in unclear],
        "entries": entries,
        "members": [
            {"member": member.id, "name": member.person.name, "entry": member.entry}
            for member in members
            if member.entry is not None or member.id in unclear
        ],
    }


def deletion_requests(state: SessionState) -> list[dict[str, str]]:
    """Return the members who have asked the instructor to delete their work."""
    members = state.roster.members.values()
    return [{"member": each.id, "name": each.person.name} for each in members if state.asks_deletion(each.id)]


def attempt_notes(state: SessionState) -> list[str]:
    """Return warnings about students who may have seen the answers before their graded attempt."""
    notes: list[str] = []
    unclaimed = set(range(len(state.deletions)))
    for member, person in state.people.items():
        entry = state.roster.matching.entries.get(member)
        name = entry.label if entry is not None else person.name
        if deletions := state.deletions_of(member):
            notes.append(Parts.attempts_deleted(name=name, count=len(deletions)))
            unclaimed -= deletions
        notes += [Parts.began_as(name=name, former=former) for former in state.former_identities.get(member, ())]
    if unclaimed:
        notes.append(Parts.other_attempts_deleted(len(unclaimed)))
    return notes
