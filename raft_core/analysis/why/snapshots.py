"""The questions about a snapshot: why a server has taken one, or has got one from the leader."""

from dataclasses import replace

from raft_core.analysis.facts.events import find_event
from raft_core.analysis.why.entries import trace_lack
from raft_core.analysis.why.faults import find_obstacles, find_return
from raft_core.analysis.why.history import History
from raft_core.analysis.why.model import WhyAnswer
from raft_core.analysis.why.moments import action_at, evidence_ends, moment_at
from raft_core.analysis.why.texts import Answers, Moments, Questions
from raft_core.descriptions.table import tell
from raft_core.event import SnapshotInstalled, SnapshotTaken
from raft_core.ids import server_name
from raft_core.node import Node
from raft_core.sim.intervention import SetSetting, TakeSnapshot
from raft_core.sim.world import World


def explain_snapshot(history: History, node: Node) -> WhyAnswer | None:
    """Explain how a server came by its snapshot, unless the cluster was set up with it."""

    def has_snapshot(world: World) -> bool:
        return (found := world.servers[node.id]) is not None and found.node.snapshot.index >= node.snapshot.index

    if not (position := history.find_start(has_snapshot, history.position)):
        return None
    step, then = history.step(position), history.until(position)
    if installed := find_event(step, SnapshotInstalled, node.id):
        return replace(explain_installation(then, installed), about=installed, decided_at=position)
    taken = find_event(step, SnapshotTaken, node.id)
    answer = explain_compaction(then, taken) if taken else None
    return answer and replace(answer, about=taken, decided_at=position)


def explain_compaction(history: History, event: SnapshotTaken) -> WhyAnswer | None:
    """Explain why a server has taken a snapshot in the last step."""
    position, name = history.position, server_name(event.server)
    question = Questions.compacted(server=name, index=event.index)
    if isinstance(history.step(position).cause.intervention, TakeSnapshot):
        return WhyAnswer(question, Answers.snapshot_by_hand(name), [action_at(history, position, event.server)])
    if not (count := history.world(position).settings.snapshot_every):
        return None
    at = history.find_action((SetSetting,), lambda world: world.settings.snapshot_every == count, position)
    cause = action_at(history, at) if at else moment_at(history, 0, Moments.snapshots_on(), kind="setting")
    taken = moment_at(history, position, tell(event) or Answers.unknown(), event.server)
    return WhyAnswer(question, Answers.snapshot_due(count), [cause, taken])


def explain_installation(history: History, event: SnapshotInstalled) -> WhyAnswer:
    """Explain why a follower has got a snapshot instead of entries."""
    name, leader = server_name(event.server), server_name(event.leader)
    installed = tell(event) or Answers.unknown()
    before = history.position - 1
    if history.node(event.server, before).log.term_at(event.index) == event.term:
        since = history.node(event.server, before).timer_armed_at_position
        late = find_obstacles(history, event.server, event.leader, since, before)
        says = Answers.compacted_unconfirmed(leader=leader, server=name)
        moments = late or [evidence_ends(history, before, event.server)]
    else:
        says = Answers.compacted(leader=leader, server=name)
        moments = trace_lack(history, event.server, event.leader, before)
    moments += find_return(history, event.server, event.leader, moments[0].position)
    for record in reversed(history.records):
        is_by_hand = isinstance(record.intervention, TakeSnapshot) and record.intervention.server == event.leader
        if is_by_hand and history.node(event.leader, record.position).snapshot.index == event.index:
            moments.append(action_at(history, record.position, event.leader))
            break
    last = moment_at(history, history.position, installed, event.server)
    return WhyAnswer(Questions.snapshot(name), says, [*moments, last])
