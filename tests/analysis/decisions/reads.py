"""Stand-ins for a clause's subjects, which record the values that its condition reads."""

from raft_core.log import Entry, Log
from raft_core.messages import Carrier
from raft_core.node import FollowerRead, Node
from raft_core.quorum import Tally
from raft_core.rules.pre_vote import Approach
from raft_core.rules.reads import Lease

NAMES = {"id", "source", "role", "request", "subject", "in_favour", "is_disruption_wanted", "configuration_index"}
"""The attributes that only identify a subject, and are not compared."""
SCALARS = {"current_term": "term", "voted_for": "vote", "configuration": "members"}


def place_of(mark):
    """Return what a mark stands for. A last entry has two numbers, and a vote may read only one."""
    if mark.kind in ("last_term", "last_index"):
        return mark.server, mark.kind, mark.index
    if mark.kind in ("term_at", "index", "log_start", "copy", "commit_index", "last_applied"):
        return mark.server, "entry", mark.index
    return mark.server, mark.kind, mark.value if mark.kind in ("term", "vote") else 0


class Spy:
    def __init__(self, subject, node, reads, index=0):
        self.__dict__.update(_subject=subject, _node=node, _reads=reads, _index=index)

    @property
    def __class__(self):
        return type(self._subject)

    def __getattr__(self, name):
        subject, node, reads = self._subject, self._node, self._reads
        value = getattr(subject, name)
        if name == "term_at":
            return lambda index: reads.append((name, (node.id, "entry", index))) or value(index)
        if name == "entries":
            sender = Node(subject.source, node.disk)
            return [Spy(entry, sender, reads, at) for at, entry in enumerate(value, subject.prev_log_index + 1)]
        if isinstance(value, Log | Carrier):
            return Spy(value, node, reads)
        if name not in NAMES:
            reads += [(name, place) for place in self._places(name, value)]
        return value

    def _places(self, name, value):
        subject, own = self._subject, self._node.id
        match subject:
            case Node() if name in SCALARS:
                return [(own, SCALARS[name], value if isinstance(value, int) else 0)]
            case Log() if name in ("last_term", "last_index"):
                return [(own, name, subject.last_index)]
            case Node() | Log() | FollowerRead():
                return [(own, "entry", value)]
            case Entry():
                return [(own, "entry", self._index)]
            case Approach():
                return [(own, "silence", 0)]
            case Lease():
                return [(own, "lease", 0)]
            case Tally():
                counted = {each for group in subject.groups for each in group if each in subject.in_favour}
                return [(each, "supporter", 0) for each in counted]
        return self._places_in_message(name, value)

    def _places_in_message(self, name, value):
        message, own = self._subject, self._node.id
        sender, is_reply = message.source, hasattr(message, "success")
        match name:
            case "term":
                return [(sender, "term", value)]
            case "last_log_term" | "last_log_index":
                return [(sender, name.replace("_log", ""), message.last_log_index)]
            case "prev_log_index" | "prev_log_term":
                return [(own if is_reply else sender, "entry", message.prev_log_index)]
            case "last_included_index" | "last_included_term":
                return [(sender, "entry", message.last_included_index)]
            case "leader_commit":
                return [(sender, "entry", value)]
            case "conflict_term":
                return [(sender, "entry", message.prev_log_index)] if value else []
            case "conflict_index":
                return [(sender, "entry", value if message.conflict_term else value - 1)]
        raise AssertionError(f"a clause reads {name}")


def record_reads(condition, node, subject):
    """Return the name and the place of each value that a condition reads."""
    reads = []
    condition(Spy(node, node, reads), subject if isinstance(subject, int) else Spy(subject, node, reads))
    return reads
