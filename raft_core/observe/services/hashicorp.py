"""The values in the lines of hashicorp/raft, which Consul, Vault and Nomad embed.

Versions since 1.1.2 print values as fields after the message, and earlier ones within the sentence.
"""

import re
from typing import Final

from raft_core.observe.services.library import RaftLibrary, first_group
from raft_core.observe.services.message import Message, Values

_VALUES: Final = {
    # An address that stands for all interfaces does not tell servers apart.
    "server": r"Node at (?!0\.0\.0\.0:|\[::\]:|:)(\S{1,300}) \[",
    "logger": r"@module=([\w.-]*raft)\b|\] +([\w.-]*raft): ",
}
_VALUES_AFTER: Final = {
    "peer": r'\{\w*[vV]oter \S+ ([^\s}]+)\}|"Address": "([^"]+)"| (?:peer|server-id|from|candidate)="?([^\s"{]+)'
    r"|(?:RPC to|heartbeat to|Entries to|snapshot to|peer) ([\w.-]+:\d+)|peer ([\w.-]+), st",
    "term": r" term[= ](\d{1,20})\b",
    "leader": r'(?: leader(?:-address)?=|have a leader: |\(Leader: )"?(?!Node )([^\s"=){]+)(?=[\s")]|$)',
}
SERVICE_LOGGER: Final = re.compile(r"(?:agent|consul|nomad|vault|core|storage|http|client|serf|memberlist)(?:\.|$)")
"""The loggers of Consul, Nomad and Vault."""
_RAFT_WORDS: Final = re.compile(r"vot|elect|term|leader|log|entr|snapshot|peer|heartbeat|contact|configuration")


def _is_foreign(found: re.Match[str]) -> bool:
    """Return whether a line is from etcd, or from a part of a service other than its Raft library."""
    before = found.string[: found.start()]
    logger = first_group(r"\[[A-Z]{3,5}\] +([\w.-]+): $", before) or first_group(r"@module=(\S+)", found.string)
    if logger:
        # A program may give the library a logger of any name, such as that of the server.
        is_unrelated = SERVICE_LOGGER.match(logger) or not _RAFT_WORDS.search(found[0].lower())
        return bool(is_unrelated) and not re.search(r"raft|snapshot", logger)
    return "raft: " not in before and ("etcdserver" in before or "etcd" in found.string[found.end() :])


def _values(message: Message, found: re.Match[str]) -> Values | None:
    if message.is_generic and message.table == "hashicorp" and message.kind != "role" and _is_foreign(found):
        return None
    line = found.string.replace('\\"', '"')
    rest = found.string[found.start() :].replace('\\"', '"')
    return {
        **{name: first_group(pattern, line) for name, pattern in _VALUES.items()},
        **{name: first_group(pattern, rest) for name, pattern in _VALUES_AFTER.items()},
        "voters": ", ".join(re.findall(r"Suffrage:Voter ID:\S+ Address:([^\s}]+)\}", rest)),
    }


_LOGGERS: Final = re.compile(
    r"(?:\] +|@module=)(?:agent\.server|storage\.raft|nomad|consul)[\w.]*(?:[: ]|$)"
    r"|\[ERR(?:OR)?\] +raft: [Ff]ailed to"
)
_FIELDS: Final = {
    "server": _VALUES["server"],
    # Only an address counts, as in the library's own lines. Services also print `leader=true`.
    "leader": r' leader(?:-address)?="?([^\s"={]{1,300}:\d{1,5})(?=[\s"]|$)',
}
HASHICORP: Final = RaftLibrary("hashicorp/raft", _LOGGERS, ("hashicorp", "hashicorp_services"), _values, _FIELDS)
