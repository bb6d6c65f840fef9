"""The labels of a line: the words before its message and its fields, any of which may name its server or Raft group."""

import re
from functools import lru_cache
from typing import Final, TypeAlias

from raft_core.observe.services.wrapping import TIME

Labels: TypeAlias = dict[str, str]
"""Values by the name of their field. The words of a prefix have the names `#0`, `#1` and so on."""

SOURCE: Final = "#source"
"""The label with a line's container or file."""
MAX_WORDS: Final = 12
MAX_FIELDS: Final = 50
_GROUP_KEY: Final = re.compile(r"(?:raft.?)?(?:region|channel|group|shard|partition|tablet|range)(?:.?id)?|gid|cluster")
SERVER_KEY: Final = re.compile(
    rf"{SOURCE}|_?(?:host|node|pod|server|instance|container|member|replica|local-member|raft|peer|store)(?:.?name|.?id)?"
)
_FIELD: Final = re.compile(r"""(?<![\w.@-])([\w.@-]+)(?:=|": ?)(?!\{")("[^"]*"|[^\s,\]}"]*)"?|, (\w+): (\w+)""")
_REGION: Final = re.compile(r"(?:\[region |,r(?=\d+/)|region_id: ?)(\d+)")
"""The Raft group in a line of an old TiKV, or of CockroachDB, which embeds etcd's library."""
_OTHER_KEY: Final = re.compile(
    r"term|index|commit|leader|follower|remote|vote|tally|time|server-id|^(?:peer|from|to|target|candidate|error|type)$"
    r"|^(?:@?level|severity|caller|stream|@?message|msg|ts|_?pid|thread.?id)$"
)
"""The fields that belong to a message, or that vary within one server's lines."""
_MESSAGE_LEAD: Final = re.compile(r"Node at |raft\.node: |\[(?:logterm|term|commit|quorum)\b")
_WORD: Final = re.compile(r"""[^\s\[\](){}<>|,;"']+""")
_LIBRARY_LOGGER: Final = re.compile(r"(?:(?:^|[.-])(?:raft|snapshot|net|transport))+$")
_OTHER_WORD: Final = re.compile(
    r"\W*|trace|debu?g|info|notice|warn(?:ing)?|err(?:or)?|fatal|[iwenc]|[iwef]\d{4,6}|\d+[-/]\d+[-/]\d+"
    r"|mon|tue|wed|thu|fri|sat|sun|\S+\.(?:go|rs):\d+|(?:agent|storage|core|nomad|consul)(?:\.\S+)?|etcdserver|rafthttp",
    re.IGNORECASE,
)
"""Levels, dates, places in the source code and the parts of a service."""


def read_labels(prefix: str, text: str, server: str) -> Labels:
    """Return the labels in what precedes a message and in a line's text. `server` is the one that the line states."""
    prefix = _MESSAGE_LEAD.split(prefix, maxsplit=1)[0].removesuffix(f"{server} ")
    words = [_name_in(word) for word in _WORD.findall(_FIELD.sub(" ", TIME.sub(" ", prefix)))]
    labels = {f"#{place}": word for place, word in enumerate([*filter(None, words)][:MAX_WORDS])}
    for found in _FIELD.findall(text)[:MAX_FIELDS]:
        key, value = (found[0] or found[2]).lower(), (found[1] or found[3]).strip('"')
        value = _name_in(value) if key in ("@module", "logger") else value
        if value and not (_OTHER_KEY.search(key) or value.startswith("Node at ") or TIME.match(value)):
            labels.setdefault(key, value)
    if region := _REGION.search(text):
        labels["region_id"] = region[1]
    return labels


def name_group(labels: Labels) -> str:
    """Return the Raft group that the usual fields name, such as "region 7", or ""."""
    keys = sorted(filter(_GROUP_KEY.fullmatch, labels))
    return ", ".join([f"{key.removesuffix('_id')} {labels[key]}" for key in keys])


@lru_cache(maxsize=1_024)
def _name_in(word: str) -> str:
    """Return the part of a word that may name a server or a group, such as "east" in "east.raft:", or ""."""
    name = _LIBRARY_LOGGER.sub("", word.strip(":"))
    return "" if _OTHER_WORD.fullmatch(name) else name


def describe_label(key: str, value: str) -> str:
    """Return a label as a reader finds it in the line."""
    return f'"{value}"' if key.startswith("#") else f"{key}={value}"
