"""What has become of a subject at the end of a run. Whether it is harm is the judgment of `status`."""

from bisect import bisect_left
from dataclasses import dataclass
from typing import Final, Literal, TypeAlias

from raft_core.analysis.facts.events import find_event
from raft_core.analysis.facts.reach import leaders_of, reach_of, reaches_quorum
from raft_core.analysis.reruns.moved_run import MovedRun
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.status.model import HarmKind
from raft_core.analysis.status.requests import Fate
from raft_core.analysis.sweep.subjects import SweepSubject
from raft_core.analysis.sweep.texts import Bands, HarmBands, OtherHarms
from raft_core.configuration import Configuration
from raft_core.event import ConfigurationAppended
from raft_core.ids import server_name
from raft_core.machine import Command, in_short
from raft_core.node import Node
from raft_core.phrase import Phrase, Text
from raft_core.sim.client import Operation
from raft_core.sim.load import LOAD_CLIENTS

SUCCESSES: Final = {
    each.key for each in (Bands.acknowledged, Bands.returns, Bands.finds_nothing, Bands.elected, Bands.change_finishes)
}
UNCONFIRMED: Final = {
    each.key for each in (Bands.survives_before_retry, Bands.survives_unanswered, Bands.survives_waiting)
}
OutcomeKind: TypeAlias = Literal["harm", "success", "unconfirmed", "other"]


@dataclass(slots=True, frozen=True)
class SweepOutcome:
    """A sentence about the subject, and the kind of harm that it reports, if any."""

    says: Phrase
    harm: HarmKind | None = None

    @property
    def kind(self) -> OutcomeKind:
        """Whether this is harm, the usual end of the subject, a write that survives without its OK, or none of them."""
        if self.harm:
            return "harm"
        return "success" if self.says.key in SUCCESSES else "unconfirmed" if self.says.key in UNCONFIRMED else "other"


def judge_outcome(moved: MovedRun, subject: SweepSubject, since_us: int) -> SweepOutcome:
    """Return a subject's outcome. A harm to something else is added if it happened at or after `since_us`."""
    if subject.command is None:
        says = _describe_election(moved.run, subject.term) if subject.term else _describe_change(moved, subject)
    elif request := moved.find_request(subject.command):
        if (fate := moved.judge(request)).harm:
            text: Text = getattr(HarmBands, fate.harm)
            return SweepOutcome(text(**dict.fromkeys(text.fields, in_short(subject.command))), fate.harm)
        says = _describe_fate(moved.run, request, fate)
    else:
        is_busy = any(each.rule == "operation_pending" for each in moved.refusals)
        says = Bands.client_busy() if is_busy else Bands.not_sent()
    if harm := next((each for each in moved.run.status.latest.harms if each.time_us >= since_us), None):
        return SweepOutcome(getattr(OtherHarms, harm.kind)(says), harm.kind)
    return SweepOutcome(says)


def is_settled(run: Run) -> bool:
    """Return whether no client waits, the newest leader's log is applied, and nobody else can be elected.

    The background load never ends, so its newest writes don't count.
    """
    world, availability = run.world(), run.status.latest.availability
    if availability is None or not availability.has_quorum or availability.rivals:
        return False
    # The status promises no commits under a changed rule. Under Raft, it withholds that if a leader may be deposed.
    if availability.verdict != "commits" and not world.settings.variant:
        return False
    is_waiting = any(client.pending for name, client in world.clients.items() if name not in LOAD_CLIENTS)
    if is_waiting or not (leaders := leaders_of(world)):
        return False
    leader, reached = leaders[0].node, reach_of(world, leaders[0].id)
    others = (each for each in world.members() if each.id not in reached and each not in leaders)
    followers = [world.server(each).node for each in reached if each in leader.configuration.members]
    return (
        all(_has_caught_up(each, leader) for each in followers)
        and reaches_quorum(world, leaders[0])
        and not any(reaches_quorum(world, each) for each in others)
    )


def _has_caught_up(node: Node, leader: Node) -> bool:
    """Return whether a server has applied the leader's log, except for the background load of the leader's term."""
    log, applied = leader.log, node.last_applied
    if node.current_term != leader.current_term or applied >= log.last_index:
        return (node.current_term, applied) == (leader.current_term, log.last_index)
    rest = (entry.data for entry in log.entries(applied + 1, log.last_index))
    is_in_term = applied > log.base_index and log.term_at(applied) == leader.current_term
    return is_in_term and all(isinstance(each, Command) and each.client_id in LOAD_CLIENTS for each in rest)


def _describe_fate(run: Run, request: Operation, fate: Fate) -> Phrase:
    write = in_short(request.command)
    match fate.answer:
        case "refused":
            return Bands.refused()
        case "waiting":
            return Bands.survives_waiting(write) if fate.index else Bands.waiting()
        case "unanswered":
            return Bands.survives_unanswered(write) if fate.index else Bands.unanswered()
        case "returned":
            return Bands.finds_nothing() if request.result is None else Bands.returns(str(request.result))
        case "condition_failed":
            return Bands.condition_fails()
    if fate.index != request.index:
        return Bands.survives_before_retry(write)
    return (Bands.retried if _is_appended_by_retry(run, request) else Bands.acknowledged)(write)


def _is_appended_by_retry(run: Run, write: Operation) -> bool:
    """Return whether no server had an acknowledged write's entry when the client's first attempt timed out."""
    timeout_us = write.invoked_at_us + run.world().clients[write.command.client_id].timeout_us
    if not write.retries or write.completed_at_us < timeout_us:
        return False
    position = bisect_left(range(run.branch.last_position), timeout_us, key=lambda each: run.world(each).time_us) - 1
    term = run.checks.committed_log.term_at(write.index)
    return all(server.node.log.term_at(write.index) != term for server in run.world(position).members())


def _describe_election(run: Run, first_term: int) -> Phrase:
    winners = run.checks.leaders
    if term := min((each for each in winners if each >= first_term), default=0):
        return Bands.elected(server=server_name(winners[term]), term=term)
    if leaders := leaders_of(run.world()):
        return Bands.still_leads(server=leaders[0].node.name, term=leaders[0].node.current_term)
    return Bands.no_leader()


def _describe_change(moved: MovedRun, subject: SweepSubject) -> Phrase:
    run, position = moved.run, subject.position
    step = moved.repeated[position] if position in moved.repeated else run.step(position)
    if step is None or (appended := find_event(step, ConfigurationAppended)) is None:
        return Bands.change_refused()
    committed, index = run.checks.committed_log, appended.index
    term = run.world(step.position).server(appended.server).node.current_term
    if committed.term_at(index) != term:
        is_replaced = index <= committed.last_index or committed.last_term > term
        is_held = any(server.node.log.term_at(index) == term for server in run.world().members())
        return Bands.change_waiting() if is_held and not is_replaced else Bands.change_dropped()
    later = (entry.data for entry in committed.entries(index, committed.last_index))
    is_finished = any(isinstance(each, Configuration) and not each.is_joint for each in later)
    return Bands.change_finishes() if is_finished else Bands.change_joint()
