"""A reader for the log of hashicorp/raft, as Consul, Vault and Nomad print it in text or JSON.

The library prints a term only when a server stands for election or wins, and does not print who votes for whom.
"""

import re
from collections.abc import Sequence
from typing import Final

from raft_core.observe.observation import ObservedLog
from raft_core.observe.services.cluster import Cluster
from raft_core.observe.services.line import ServiceLine

KEYWORDS: Final = re.compile(r"entering \w+ state|election won|(?:[Ii]nitial|[Uu]pdating) configuration")
"""A quick test for the lines that may be read."""

_MODULE: Final = re.compile(r"@module=([\w.-]*raft)\b|\] +([\w.-]*raft): ")
_NAME: Final = re.compile(r"Node at (\S{1,300}) \[")
_ANY_ADDRESS: Final = ("0.0.0.0:", "[::]:", ":")
_ROLE: Final = re.compile(r"entering (follower|candidate|leader) state", re.IGNORECASE)
_TERM: Final = re.compile(r"(?<![\w-])term[= ](\d{1,9})\b")
_STARTED: Final = re.compile(r"[Ii]nitial configuration")
_VOTER: Final = re.compile(r"Suffrage:Voter ID:\S+ Address:([^\s}]+)")


def read_hashicorp_log(lines: Sequence[ServiceLine]) -> list[ObservedLog]:
    """Return the runs in the log, or none if it is another log. Each logger, such as `nomad.raft`, is a Raft group."""
    modules: dict[str, list[ServiceLine]] = {}
    for line in lines:
        if found := _MODULE.search(line.message):
            modules.setdefault(found[1] or found[2], []).append(line)
    clusters = [_read(module if len(modules) > 1 else "", each) for module, each in modules.items()]
    return [run for cluster in clusters for run in cluster.runs("hashicorp/raft's log")]


def _read(title: str, lines: list[ServiceLine]) -> Cluster:
    cluster = Cluster(title)
    names: dict[str, set[str]] = {}
    for line in lines:
        names.setdefault(line.source, set()).update(filter(None, [_address_in(line)]))
    for line in lines:
        if voters := frozenset(_VOTER.findall(line.message)):
            cluster.configurations.append(voters)
        # Most lines do not name their server. They are read only if their file or container has a single one.
        known = names[line.source]
        node = _address_in(line) or (line.source or "server" if not known else min(known) if len(known) == 1 else "")
        role, term = _ROLE.search(line.message), _TERM.search(line.message)
        starts = _STARTED.search(line.message) is not None
        if node and (role or starts or (term and "election won" in line.message)):
            seen = line.about(node)
            seen.term = int(term[1]) if term else None
            seen.role = role[1].lower() if role else None if starts else "leader"
            seen.starts = starts
            seen.hides_term = starts or seen.role == "follower"
            cluster.lines.append(seen)
    return cluster


def _address_in(line: ServiceLine) -> str:
    """Return the address by which a line names its server, or "" if it has none that tells servers apart."""
    found = _NAME.search(line.message)
    return found[1] if found and not found[1].startswith(_ANY_ADDRESS) else ""
