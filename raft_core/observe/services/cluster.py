"""Division of a log's lines into Raft groups."""

from collections.abc import Callable, Iterator, Sequence
from collections.abc import Set as AbstractSet
from dataclasses import dataclass
from functools import partial
from itertools import groupby, pairwise
from typing import Final, TypeAlias

from raft_core.observe.files import FileHeaders
from raft_core.observe.knowledge import natural_sort_key
from raft_core.observe.services.contradictions import find_contradictions, impossible_steps
from raft_core.observe.services.etcd import TIKV
from raft_core.observe.services.hashicorp import HASHICORP, SERVICE_LOGGER
from raft_core.observe.services.labels import describe_label
from raft_core.observe.services.line import ServiceLine
from raft_core.observe.services.order import in_order
from raft_core.observe.services.servers import (
    common_labels,
    is_constant,
    lines_by,
    lines_by_label,
    name_servers,
    stated_servers,
)

OTHER_LINES: Final = "other lines"
"""The title of the lines that could belong to several groups."""
MAX_TRIED_LABELS: Final = 3
_NAMES: Final = ("server", "peer", "leader")
Groups: TypeAlias = dict[str, list[ServiceLine]]


@dataclass(slots=True, frozen=True)
class ServiceLog:
    """The lines of one Raft group, in order. `members` are the voters that the user named."""

    form: str
    title: str
    lines: list[ServiceLine]
    files: FileHeaders
    members: Sequence[str] = ()

    @property
    def by_server(self) -> dict[str, list[ServiceLine]]:
        """The lines of each server. Those of an unknown server come last, under ""."""
        found: dict[str, list[ServiceLine]] = {}
        for line in self.lines:
            found.setdefault(line.server, []).append(line)
        return {name: found[name] for name in sorted(found, key=lambda name: (not name, natural_sort_key(name)))}

    def cite(self, line: ServiceLine) -> str:
        """Return the place and the time of a line."""
        return ", ".join(filter(None, [self.files.place(line.number), line.time]))


def split_groups(lines: list[ServiceLine], files: FileHeaders) -> Iterator[tuple[str, list[ServiceLine]]]:
    """Yield the title and the sorted lines of each Raft group, and set each line's server.

    Lines that could belong to several groups form one more group, so that none is lost.
    """
    for program, of_program in _split_programs(lines).items():
        for name, named in _split(of_program, lambda line: line.group).items():
            for label, labelled in _split_by_learned_label(named, files).items():
                name_servers(labelled)
                for cluster, part in _split_clusters(labelled).items():
                    titles = dict.fromkeys(filter(None, [program, name, label, cluster]))
                    yield ", ".join(titles), in_order(part, files)


def _split(lines: list[ServiceLine], name_of: Callable[[ServiceLine], str]) -> Groups:
    """Split lines by the names on known messages. A line without a name goes with its source's, if that has one."""
    groups: Groups = {name: [] for line in lines if line.message and line.kind != "error" and (name := name_of(line))}
    if not groups:
        return {"": lines}
    of_source = {
        source: {name_of(line) for line in part} - {""}
        for source, part in lines_by(lines, lambda line: line.source).items()
    }
    known = set(groups)
    for line in lines:
        possible = {name} if (name := name_of(line)) else of_source[line.source] or known
        group = min(possible) if len(possible) == 1 else ""
        groups.setdefault(group if group in known else OTHER_LINES, []).append(line)
    return groups if len(groups) > 1 else {"": lines}


def _split_programs(lines: list[ServiceLine]) -> Groups:
    """Split lines by their library, and by the logger of hashicorp/raft."""
    has_tikv, ignores_loggers = any(line.library == TIKV.name for line in lines), _loggers_name_servers(lines)

    def program(line: ServiceLine) -> str:
        if has_tikv and line.group.startswith("region"):
            return TIKV.name
        return line.values.get("logger", "") if line.library == HASHICORP.name and not ignores_loggers else line.library

    return _split(lines, program)


def _loggers_name_servers(lines: list[ServiceLine]) -> bool:
    """Return whether each logger, such as `east.raft`, belongs to one server, and these servers name each other."""
    parts = lines_by(lines, lambda line: line.values.get("logger", ""))
    servers = {logger: stated_servers(part) for logger, part in parts.items() if logger}
    if any(SERVICE_LOGGER.match(logger) or len(own) > 1 for logger, own in servers.items()):
        return False
    everyone = set[str]().union(*servers.values())
    return any((line.servers_named - own) & everyone for logger, own in servers.items() for line in parts[logger])


def _split_by_learned_label(lines: list[ServiceLine], files: FileHeaders) -> Groups:
    """Split lines that conflict as one Raft group by a label that resolves conflicts, if there is one."""
    events = [line for line in lines if line.kind in ("role", "vote") or line.claims_to_lead]
    values = {key: {line.labels[key] for line in events} for key in common_labels(events)}
    keys = sorted([key for key in values if len(values[key]) > 1], key=lambda key: len(values[key]))
    keys = [key for key in keys if _separates_groups(lines, events, key)][:MAX_TRIED_LABELS]
    conflicts = _count_conflicts(lines, files) if keys else 0
    for key in keys if conflicts else ():
        parts = lines_by_label(lines, key)
        if sum(_count_conflicts(parts[value], files) for value in values[key]) < conflicts:
            groups = _split(lines, partial(_title_by_label, key, values[key]))
            return {
                ", ".join(filter(None, [title, inner])): part
                for title, group in groups.items()
                for inner, part in _split_by_learned_label(group, files).items()
            }
    return {"": lines}


def _title_by_label(key: str, groups: AbstractSet[str], line: ServiceLine) -> str:
    return describe_label(key, line.labels[key]) if line.labels.get(key) in groups else ""


def _separates_groups(lines: list[ServiceLine], events: list[ServiceLine], key: str) -> bool:
    """Return whether a label is spread over the servers like a group's name, and not like a host's or a process's."""
    parts = lines_by_label(lines, key)
    if not all(is_constant(parts[value]) for value in lines_by_label(events, key)):
        return False
    servers = [stated_servers(part) for value, part in parts.items() if value]
    is_shared = any(len(each) > 1 for each in servers)
    if _are_disjoint(servers):
        # The servers of one group may be in different zones, but then they name each other.
        named = [{line.values.get(name) for line in part for name in _NAMES} - {None} for part in parts.values()]
        return is_shared and _are_disjoint(named)
    # A server that restarts never returns to its earlier process.
    of_servers = lines_by(events, lambda line: line.values.get("server", "")).values()
    turns = [[value for value, _ in groupby(line.labels[key] for line in part)] for part in of_servers]
    return is_shared or any(len(values) > len(set(values)) for values in turns)


def _are_disjoint(sets: Sequence[AbstractSet[object]]) -> bool:
    return sum(map(len, sets)) == len(set[object]().union(*sets))


def _count_conflicts(lines: list[ServiceLine], files: FileHeaders) -> int:
    """Return how often some lines don't fit one Raft group."""
    name_servers(lines)
    lines = in_order(lines, files)
    terms = [int(line.values["term"]) for line in lines if line.claims_to_lead and "term" in line.values]
    decreases = sum(later < earlier for earlier, later in pairwise(terms))
    return len(find_contradictions(lines)[0]) + len(list(impossible_steps(lines))) + decreases


def _split_clusters(lines: list[ServiceLine]) -> dict[str, list[ServiceLine]]:
    """Split the lines if their configurations show clusters without a common member."""
    clusters: list[set[str]] = []
    for line in lines:
        if voters := line.voters:
            voters |= {line.server} - {""}
            related = [cluster for cluster in clusters if cluster & voters]
            clusters = [*[cluster for cluster in clusters if not cluster & voters], voters.union(*related)]
    if len(clusters) < 2:
        return {"": lines}
    titles = {name: f"the cluster of {min(cluster, key=natural_sort_key)}" for cluster in clusters for name in cluster}
    parts: dict[str, list[ServiceLine]] = {}
    for line in lines:
        parts.setdefault(titles.get(line.server, ""), []).append(line)
    return {title or OTHER_LINES: parts[title] for title in sorted(parts, key=lambda title: not title)}
