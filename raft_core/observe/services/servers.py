"""Assignment of a Raft group's lines to its servers."""

from collections.abc import Callable, Iterable, Sequence

from raft_core.observe.services.labels import SERVER_KEY
from raft_core.observe.services.line import ServiceLine


def lines_by(lines: Iterable[ServiceLine], key: Callable[[ServiceLine], str]) -> dict[str, list[ServiceLine]]:
    """Return the lines for each value of a key, in their order."""
    found: dict[str, list[ServiceLine]] = {}
    for line in lines:
        found.setdefault(key(line), []).append(line)
    return found


def lines_by_label(lines: Iterable[ServiceLine], key: str) -> dict[str, list[ServiceLine]]:
    """Return the lines for each value of a label. Those without it are under ""."""
    return lines_by(lines, lambda line: line.labels.get(key, ""))


def stated_servers(lines: Iterable[ServiceLine]) -> set[str]:
    """Return the servers that name themselves in some lines."""
    return {line.values["server"] for line in lines if "server" in line.values}


def common_labels(lines: Sequence[ServiceLine]) -> list[str]:
    """Return the keys of the labels that all lines have."""
    return [key for key in lines[0].labels if all(key in line.labels for line in lines)] if lines else []


def is_constant(lines: Iterable[ServiceLine]) -> bool:
    """Return whether the lines with one value of a label have different messages, unlike a counter's or a caller's."""
    return len({line.message or line.text for line in lines}) > 1


def name_servers(lines: Sequence[ServiceLine]) -> None:
    """Give each line the server that it states, or else that of the other lines with its label or from its source."""
    for source, of_source in lines_by(lines, lambda line: line.source).items():
        default = _only_server(of_source, source)
        stating = [line for line in of_source if "server" in line.values]
        known = [line for line in of_source if line.message]
        keys = common_labels(stating or known) if len(stating) < len(of_source) else []
        names = {key: _servers_by_label(of_source, key) for key in keys}
        best = max(keys, key=lambda key: (len(set(names[key].values())), -len(names[key])), default="")
        for line in of_source:
            line.server = line.values.get("server") or names.get(best, {}).get(line.labels.get(best, ""), default)


def _only_server(lines: Sequence[ServiceLine], default: str) -> str:
    """Return the server that printed some lines, `default` if none states it, or "" if there are several."""
    servers = stated_servers(lines)
    # A line that has the server as its peer was printed by another one.
    is_peer = any(line.values.get("peer") in servers for line in lines if "server" not in line.values)
    return "" if len(servers) > 1 or is_peer else min(servers, default=default)


def _servers_by_label(lines: Sequence[ServiceLine], key: str) -> dict[str, str]:
    """Return the server for each value of a label, or nothing if the label doesn't tell several servers apart."""
    parts = lines_by_label(lines, key)
    parts.pop("", None)
    names = {value: _only_server(part, "") for value, part in parts.items() if stated_servers(part)}
    if "" in names.values():
        return {}
    is_proven = len(set(names.values())) == len(names) and any(is_constant(parts[value]) for value in names)
    for value, part in parts.items():
        # Other parts of a service have loggers of their own, and etcd's library always states its server.
        is_library = any(line.message and line.message.table == "hashicorp" and line.kind != "error" for line in part)
        if SERVER_KEY.fullmatch(key) or (is_proven and is_library):
            names.setdefault(value, value)
    return names if len(set(names.values())) > 1 else {}


def linked_servers(lines: Iterable[ServiceLine], members: Iterable[str] = ()) -> dict[str, str]:
    """Map each server to one that stands for all those that are connected to it by lines that name them together."""
    parents: dict[str, str] = {}

    def root(name: str) -> str:
        while parents.setdefault(name, name) != name:
            parents[name] = parents[parents[name]]
            name = parents[name]
        return name

    for names in {frozenset(members), *[line.servers_named for line in lines]}:
        roots = {root(name) for name in names}
        parents |= dict.fromkeys(roots, min(roots, default=""))
    return {name: root(name) for name in list(parents)}
