"""The values in the lines of etcd, of its Raft library, and of that library's port raft-rs, which TiKV embeds."""

import re
from typing import Final

from raft_core.observe.services.library import RaftLibrary, first_group
from raft_core.observe.services.message import ID, IS, Message, Values, expand
from raft_core.phrase import listed

_SPEAKER: Final = r"""(?:([0-9a-f]{14,16})|(?:^|[\s"'\]|>=;)]|\D[:,])([0-9a-f]{1,13})) (?:\[[^\[\]]*\] )?$"""
"""The ID before a message. A short one must not be the end of a time or of a name."""
_PEER_FIELD: Final = r"\b(?:peer-id(?:-from)?|(?:remote|removed)-member-id|remote-snapshot-sender-id)"
_LAST_ENTRY: Final = r"\[logterm: (\d{1,20}), index: (\d{1,20})"
_REFUSAL: Final = re.compile(
    expand(rf"{_LAST_ENTRY}, vote: (?P<vote>{ID})\] rejected {{vote}} from {{peer}} {_LAST_ENTRY}\] at term {{term}}")
)


def _refusal_reason(line: str) -> str:
    """Return the reasons for a refusal that the line's own values prove, or ""."""
    found = _REFUSAL.search(line)
    if found is None:
        return ""
    reasons = []
    # A pre-vote is for a later term, which the vote in the line does not bind.
    if found["vote"] not in ("0", found["peer"]) and "PreVote" not in line:
        reasons.append(f"it had already voted for {found['vote']} in term {found['term']} (5.2)")
    own, theirs = [(int(term), int(index)) for term, index in re.findall(_LAST_ENTRY, found[0])]
    if own > theirs:
        entries = f"term {own[0]}, index {own[1]} against term {theirs[0]}, index {theirs[1]}"
        reasons.append(f"its own last entry was more up to date: {entries} (5.4.1)")
    return ", and ".join(reasons)


def _etcd_values(message: Message, found: re.Match[str]) -> Values | None:
    if message.table == "etcd_raft":
        return _library_values(found)
    line = found.string.replace('\\"', '"')
    if message.is_generic and not re.search(message.signs, line):
        return None
    return {
        "peer": first_group(rf"{_PEER_FIELD}{IS}({ID})", line[found.start() :]),
        "member": first_group(rf"\b(?:added|(?:recovered|removed|updated)-remote)-peer-id{IS}({ID})", line),
        "remote": first_group(rf"\bremote-peer-(?:server-name|id){IS}({ID})", line),
        "clusters": listed(re.findall(rf"\b(?:local-member|remote-peer)-cluster-id{IS}({ID})", line)),
    }


def _library_values(found: re.Match[str]) -> Values:
    # A configuration has its IDs in decimal, unlike all other messages. A joint one has two lists.
    voters = re.findall(r"\d{1,20}", first_group(r"voters=([\d ()&]*)", found.string))
    return {
        "server": first_group(_SPEAKER, found.string[: found.start()][-150:]),
        "voters": ", ".join(dict.fromkeys([f"{int(voter):x}" for voter in voters])),
        "reason": _refusal_reason(found.string),
    }


def _tikv_values(_message: Message, found: re.Match[str]) -> Values | None:
    server = first_group(r"\braft_id[=:] ?(\d+)\b|\[region \d+\] (\d+) ", found.string)
    if not server:
        return None
    return {
        "server": server,
        "peer": first_group(r"\bfrom[=:] ?(\d+)", found.string[found.end() :]),
        "peers": listed(re.findall(r"\d+", first_group(r'\bto[=:] ?\\?"?\[([\d, ]+)\]', found.string))),
        "reason": _refusal_reason(found.string),
    }


# Both print 0 if there is no leader.
_ETCD_FIELDS: Final = {
    "server": rf"(?<![\w-])local-member-id{IS}({ID})",
    "leader": rf"(?<![\w-])(?:current-|new-)?leader-member-id{IS}(?!0\b)({ID})",
}
_TIKV_FIELDS: Final = {
    "server": r"\[(?:raft_id|peer_id)=(\d{1,20})\]",
    "leader": r"\[leader_id=(?!0\])(\d{1,20})\]",
}
ETCD: Final = RaftLibrary(
    "etcd",
    re.compile(r"\b(?:etcdserver|etcdmain|rafthttp)[:/]"),
    ("etcd_raft", "etcd_server"),
    _etcd_values,
    _ETCD_FIELDS,
)
TIKV: Final = RaftLibrary(
    "raft-rs", re.compile(r"\.rs:\d+\] .*\[region_id=\d"), ("etcd_raft",), _tikv_values, _TIKV_FIELDS
)
