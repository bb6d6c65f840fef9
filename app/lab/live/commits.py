"""The entries that are committed in fact, whatever the servers know or have forgotten.

The checkers keep these entries, but only for the end of a branch. They are never removed, so the committed index at a
position is enough to describe any earlier moment.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Sequence
from dataclasses import dataclass, field
from operator import itemgetter

from raft_core.check import Checks
from raft_core.configuration import Configuration
from raft_core.event import EntriesApplied
from raft_core.log import Log
from raft_core.machine import Command
from raft_core.sim.step import Step
from raft_core.sim.world import World
from raft_core.trace.parts import Document, configuration_document, entry_document


@dataclass(slots=True)
class Commits:
    """The commits of one branch, starting at its fork.

    `indices` has the position of each commit and the committed index after it. `repeats` has, by position, the entries
    that were skipped because they repeat a client's request, each with the index at which the request took effect.
    """

    indices: list[tuple[int, int]]
    repeats: dict[int, dict[str, int]] = field(default_factory=dict)

    @classmethod
    def at_end(cls, checks: Checks) -> Commits:
        """Return the commits of a run whose steps were not recorded, as if all were made at its start."""
        log, originals, repeats = checks.committed_log, dict[Command, int](), dict[str, int]()
        if all(finding.property != "exactly_once" for finding in checks.findings):
            for index in range(log.base_index + 1, log.last_index + 1):
                request = log.entry(index).data
                if isinstance(request, Command) and request.client_id and originals.setdefault(request, index) < index:
                    repeats[str(index)] = originals[request]
        return cls([(0, checks.committed_index)], {0: repeats})

    def add(self, step: Step, checks: Checks) -> None:
        """Record the branch's newest step, which `checks` has seen."""
        known = self.indices[-1][1]
        if checks.committed_index == known:
            return
        self.indices.append((step.position, checks.committed_index))
        for event in step.events:
            if isinstance(event, EntriesApplied):
                for index in event.repeated:
                    if known < index <= checks.committed_index:
                        original = _original_index(checks.committed_log, index)
                        self.repeats.setdefault(step.position, {})[str(index)] = original

    def after(self, position: int) -> Commits:
        """Return the commits after a position."""
        repeats = {at: found for at, found in self.repeats.items() if at > position}
        return Commits([each for each in self.indices if each[0] > position], repeats)

    def index_at(self, position: int) -> int:
        """Return the committed index at a position."""
        return self.indices[max(0, bisect_right(self.indices, position, key=itemgetter(0)) - 1)][1]

    def change(self, position: int, checks: Checks) -> Document | None:
        """Serialize what the step at a position committed, or return None if it committed nothing."""
        if position > self.indices[-1][0]:
            return None
        place = bisect_left(self.indices, (position, 0))
        if place == 0 or self.indices[place][0] != position:
            return None
        before, index = self.indices[place - 1][1], self.indices[place][1]
        entries = _entries(checks, before, index)
        return {"index": index, "entries": entries, "repeats": self.repeats.get(position, {})}


def committed_document(lineage: Sequence[Commits], world: World, checks: Checks) -> Document:
    """Serialize what is committed in a world, without the entries that every server has compacted.

    `lineage` has the commits of the world's branch and its ancestors, starting with the root.
    """
    log, index = checks.committed_log, lineage[-1].index_at(world.position)
    base = min([index, *(server.node.log.base_index for server in world.members())])
    ends = [*(child.indices[0][0] for child in lineage[1:]), world.position]
    repeats: dict[str, int] = {}
    for commits, end in zip(lineage, ends, strict=True):
        for position, found in commits.repeats.items():
            if position <= min(end, world.position):
                repeats |= found
    earlier = (entry.data for entry in reversed(log.entries(1, base)) if isinstance(entry.data, Configuration))
    configuration = configuration_document(next(earlier, checks.first_configuration))
    return {
        "index": index,
        "entries": _entries(checks, base, index),
        "repeats": repeats,
        "configuration": configuration,
    }


def _entries(checks: Checks, base: int, last: int) -> list[Document]:
    documents = []
    for index, entry in enumerate(checks.committed_log.entries(base + 1, last), base + 1):
        has_failed = index in checks.failed_compares
        documents.append(entry_document(index, entry) | ({"failed": True} if has_failed else {}))
    return documents


def _original_index(log: Log, repeat: int) -> int:
    """Return the first index of the request that is repeated at an index, or 0 if it was never committed before."""
    request, original = log.entry(repeat).data, 0
    if isinstance(request, Command):
        for index in range(repeat - 1, log.base_index, -1):
            other = log.entry(index).data
            if other == request:
                original = index
            elif original and isinstance(other, Command) and other.client_id == request.client_id:
                break
    return original
