"""The lines of a service's log that contradict each other, and whether they prove a violation."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Final

from raft_core.observe.services.hashicorp import HASHICORP
from raft_core.observe.services.labels import SERVER_KEY, describe_label
from raft_core.observe.services.line import ServiceLine
from raft_core.observe.services.servers import is_constant, lines_by_label, linked_servers, stated_servers

MIN_UNIQUE_NAME: Final = 8
"""The length from which a name, such as an address or an ID of etcd, is unlikely to be used in two Raft groups."""


@dataclass(slots=True, frozen=True)
class ConflictingLines:
    """Two lines that name different leaders of a term, or different votes of `voter` in it."""

    first: ServiceLine
    second: ServiceLine
    voter: str

    @property
    def chosen(self) -> list[str]:
        """The two leaders or candidates. A leader whose name is unknown is ""."""
        return [line.values["peer"] if self.voter else line.leader for line in (self.first, self.second)]

    def __str__(self) -> str:
        one, other = (name or "an unnamed server" for name in self.chosen)
        says = f"{self.voter} voted for {one} and {other} in" if self.voter else f"{one} and {other} both lead"
        return f"{says} term {self.second.values['term']}"


def find_contradictions(lines: Sequence[ServiceLine]) -> tuple[list[ConflictingLines], int]:
    """Return the first contradiction about each leader or vote, and how many lines could have disagreed."""
    claims: dict[tuple[str, str], list[tuple[str, ServiceLine]]] = {}
    for line in lines:
        voter, chosen = (line.server, line.values["peer"]) if line.kind == "vote" else ("", line.leader)
        if "term" in line.values and ((chosen and line.server) or line.claims_to_lead):
            claims.setdefault((voter, line.values["term"]), []).append((chosen or f"line {line.number}", line))
    found, compared = [], 0
    for (voter, _), same in claims.items():
        chosen, first = same[0]
        found += [ConflictingLines(first, line, voter) for other, line in same if other != chosen][:1]
        # A leader that repeats its own name tests nothing.
        if len(same) > 1 and not all(line.server == line.leader == first.server for _, line in same):
            compared += len(same)
    return found, compared


def impossible_steps(lines: Sequence[ServiceLine]) -> Iterator[tuple[ServiceLine, ServiceLine]]:
    """Yield the pairs of lines that one server of one Raft group can't print in this order while it keeps its data."""
    roles: dict[str, ServiceLine] = {}
    elections: dict[str, ServiceLine] = {}
    for line in lines:
        if line.kind == "start":
            elections.pop(line.server, None)
        if not (line.server and (term := line.values.get("term"))):
            continue
        election, before = elections.get(line.server), roles.get(line.server)
        if line.kind == "vote" and election and election.values["term"] == term:
            yield election, line
        if line.kind != "role":
            continue
        roles[line.server] = line
        # hashicorp/raft repeats its candidate's term until it wins a pre-vote.
        is_election = line.values["role"] == "candidate" and line.library != HASHICORP.name
        if is_election:
            elections[line.server] = line
        is_copy = before and (before.time, before.text) == (line.time, line.text)
        if before and not is_copy and int(term) < int(before.values["term"]) + is_election:
            yield before, line


class GroupEvidence:
    """What a log's lines and the voters that the user named show about who is in one Raft group."""

    def __init__(self, lines: Sequence[ServiceLine], members: Sequence[str]) -> None:
        self._lines, self._members = lines, set(members)
        self._labels: dict[str, tuple[set[str], bool]] = {}

    @cached_property
    def _linked(self) -> dict[str, str]:
        return linked_servers(self._lines, self._members)

    def is_one_server(self, first: ServiceLine, second: ServiceLine) -> bool:
        """Return whether two lines with one server's name can't come from its namesakes in two Raft groups."""
        is_known = first.server in self._members or len(first.server) >= MIN_UNIQUE_NAME or bool(first.group)
        return is_known and first.group == second.group and not self._find_group_label(first, second)

    def find_doubt(self, contradiction: ConflictingLines) -> str:
        """Return why two lines may come from different Raft groups or from one server, or "" if they can't."""
        first, second = contradiction.first, contradiction.second
        if "" in contradiction.chosen:
            return "the log doesn't show which servers printed these lines. Give each server's log its own file"
        if key := self._find_group_label(first, second):
            labels = f"{describe_label(key, first.labels[key])} and {describe_label(key, second.labels[key])}"
            advice = "If so, import each group separately. If they name servers, list the voters with --members"
            return f"{labels} may name different Raft groups. {advice}"
        one, other = (self._linked[name] for name in contradiction.chosen)
        if first.group != second.group or not (first.group or one == other):
            return "no line shows that they are in the same Raft group. If they are, list its voters with --members"
        return ""

    def _find_group_label(self, first: ServiceLine, second: ServiceLine) -> str:
        """Return the key of a label whose values in two lines may name different Raft groups, or ""."""
        keys = (key for key, value in first.labels.items() if second.labels.get(key, value) != value)
        return next((key for key in keys if self._may_name_groups(key, (first, second))), "")

    def _may_name_groups(self, key: str, pair: tuple[ServiceLine, ServiceLine]) -> bool:
        """Return whether a label in which two lines differ is neither a server's name nor a detail of each line."""
        if key not in self._labels:
            parts = {value: part for value, part in lines_by_label(self._lines, key).items() if value}
            servers = [server for part in parts.values() for server in stated_servers(part)]
            constant = {value for value, part in parts.items() if is_constant(part)}
            self._labels[key] = constant, len(servers) == len(set(servers))
        constant, has_one_value_per_server = self._labels[key]
        if has_one_value_per_server and (
            SERVER_KEY.fullmatch(key)
            or {line.server for line in pair} <= self._members
            or all(len(line.server) >= MIN_UNIQUE_NAME or _is_named_by(line, key) for line in pair)
        ):
            return False
        is_counter = key.startswith("#") and pair[0].labels[key].isdigit()
        return any(line.labels[key] in constant for line in pair) or (
            pair[0].message is pair[1].message and not is_counter
        )


def _is_named_by(line: ServiceLine, key: str) -> bool:
    """Return whether a label is the name of a line's server. A number may be equal to it by chance."""
    return line.server == line.labels[key] and not line.server.isdigit()
