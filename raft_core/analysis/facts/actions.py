"""Which lines of a run are one action. Undo, *What happened*, *Why?* and *Earlier or later?* all use these actions.

One gesture can take several lines of script. Scripts, links and traces don't mark gestures, so lines are grouped by
what they do. The lines of an action are adjacent and happen at the same instant, so moving it keeps their effect.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final, Literal, TypeAlias

from raft_core.ids import ServerId
from raft_core.sim import intervention as done
from raft_core.sim.intervention import CutLink, HealLink, Intervention, Isolate, Partition
from raft_core.sim.timeline import Branch, Recorded, Timeline

ActionKind: TypeAlias = Literal[
    "crash",
    "restart",
    "pause",
    "cut",
    "repair",
    "change",
    "timeout",
    "heartbeat",
    "request",
    "delivery",
    "setting",
    "rule",
    "other",
]
KINDS: Final[dict[type[Intervention], ActionKind]] = {
    done.Crash: "crash",
    done.Restart: "restart",
    done.Pause: "pause",
    CutLink: "cut",
    Isolate: "cut",
    Partition: "cut",
    HealLink: "repair",
    done.HealEverything: "repair",
    done.ChangeMembership: "change",
    done.ExpireElectionTimer: "timeout",
    done.ExpireHeartbeatTimer: "heartbeat",
    done.InvokeClient: "request",
    done.DeliverMessage: "delivery",
    done.DeliverNewestMessage: "delivery",
    done.SetSetting: "setting",
}


@dataclass(slots=True, frozen=True)
class RunAction:
    """The lines of one action, in order."""

    records: list[Recorded]

    @property
    def first(self) -> int:
        """The position of its first line."""
        return self.records[0].position

    @property
    def last(self) -> int:
        """The position of its last line, which stands for the action."""
        return self.records[-1].position

    @property
    def script(self) -> str:
        """Its lines as Raft script."""
        return "; ".join(each.directive for each in self.records)

    @property
    def kind(self) -> ActionKind:
        """The kind of its first line."""
        line = self.records[0].intervention
        if isinstance(line, done.SetSetting) and "variant" in dict(line.pairs):
            return "rule"
        line = line.action if isinstance(line, done.OnMessageWithId) else line
        return KINDS.get(type(line), "other") if line else "other"


def list_actions(timeline: Timeline, branch: Branch, last: int | None = None) -> list[RunAction]:
    """Return a branch's actions, or those up to a position. A `settle` and a removed server's shutdown are none."""
    records = [each for each in timeline.recorded(branch) if last is None or each.position <= last]
    return _group(timeline, branch, [each for each in records if each.intervention])


def find_action(timeline: Timeline, branch: Branch, position: int, last: int | None = None) -> RunAction | None:
    """Return the action that has a line at a position, if any, without its lines after `last`."""
    if (record := _find_record(branch, position)) is None:
        return None
    records, end = [record], branch.last_position if last is None else last
    while (earlier := _find_record(branch, records[0].position - 1)) and _may_follow(earlier, records[0]):
        records.insert(0, earlier)
    for at in range(position + 1, end + 1):
        if not ((later := _find_record(branch, at)) and _may_follow(records[-1], later)):
            break
        records.append(later)
    return next(each for each in _group(timeline, branch, records) if each.last >= position)


def _find_record(branch: Branch, position: int) -> Recorded | None:
    record = branch.holder(position).recorded.get(position)
    return record if record and record.intervention else None


def _group(timeline: Timeline, branch: Branch, records: Sequence[Recorded]) -> list[RunAction]:
    actions: list[RunAction] = []
    for record in records:
        earlier = actions[-1].records if actions else []
        if earlier and _may_follow(earlier[-1], record) and _continues(timeline, branch, earlier, record):
            earlier.append(record)
        else:
            actions.append(RunAction([record]))
    return actions


def _may_follow(earlier: Recorded, record: Recorded) -> bool:
    """Return whether two lines can be neighbors in an action, whatever came before them."""
    if (earlier.position + 1, earlier.time_us) != (record.position, record.time_us):
        return False
    before, line = earlier.intervention, record.intervention
    if isinstance(line, done.Wipe):
        return before == done.Crash(line.server)
    if isinstance(line, Partition):
        return isinstance(before, (Isolate, Partition))
    if isinstance(line, CutLink):
        return isinstance(before, (CutLink, Partition, done.ChangeMembership))
    return isinstance(line, HealLink) and isinstance(before, (CutLink, HealLink))


def _continues(timeline: Timeline, branch: Branch, earlier: Sequence[Recorded], record: Recorded) -> bool:
    """Return whether a line that may follow the last of some lines belongs to their action."""
    first, line = earlier[0].intervention, record.intervention
    if isinstance(line, Partition):
        # Servers are dragged away one by one, so the side of the first one grows.
        return isinstance(first, Isolate) and _find_side(earlier[-1], first.server) < _find_side(record, first.server)
    if not isinstance(line, (CutLink, HealLink)):
        return True
    if partitions := [each.position for each in earlier if isinstance(each.intervention, Partition)]:
        # A partition that moves a client also heals the links within each side, so those are cut again.
        before, after = (timeline.world(branch, at).network for at in (partitions[-1] - 1, partitions[-1]))
        return isinstance(line, CutLink) and all(before.is_cut(*each) > after.is_cut(*each) for each in line.directions)
    if isinstance(first, done.ChangeMembership):
        # A new server has links to all others, which are cut so that it joins one side of a partition.
        is_named = isinstance(line, CutLink) and line.target in first.change.servers
        return is_named and timeline.world(branch, earlier[0].position - 1).servers[line.target] is None
    links = [each.intervention for each in earlier if isinstance(each.intervention, (CutLink, HealLink))]
    if any(direction in each.directions for each in links for direction in line.directions):
        return False
    if any(each.one_way for each in (*links, line)):
        # To turn a one-way cut around, one direction is cut and the other is healed.
        return isinstance(line, HealLink) and all({e.source, e.target} == {line.source, line.target} for e in links)
    # Healing one side of a partition involves the links of several servers. All other gestures change those of one.
    ends, others = {line.source, line.target}, [(each.source, each.target) for each in links]
    return any(map(ends.intersection, others)) if isinstance(first, HealLink) else bool(ends.intersection(*others))


def _find_side(record: Recorded, server: ServerId) -> set[ServerId]:
    groups = record.intervention.groups if isinstance(record.intervention, Partition) else ()
    return next((set(group) for group in groups if server in group), {server})
