"""The construction of moments from steps."""

from collections import Counter
from dataclasses import replace
from typing import Final

from raft_core.causes.history import History, LeaderPeriod, find_event
from raft_core.causes.model import Kind, Moment
from raft_core.causes.texts import Moments
from raft_core.configuration import ADD_LEARNER, ADD_VOTER, PROMOTE, RECONFIGURE, REMOVE
from raft_core.descriptions.steps import links_sentence, main_event
from raft_core.descriptions.table import tell
from raft_core.descriptions.texts import Events
from raft_core.event import ClientInvoked, LinkChanged, LinkCut, LinkHealed
from raft_core.ids import ServerId, server_name, server_names
from raft_core.phrase import Phrase
from raft_core.sim.intervention import (
    ChangeElectionTimeout,
    ChangeMembership,
    ExpireElectionTimer,
    ForceNewCluster,
    HealEverything,
    Partition,
    TransferLeadership,
)
from raft_core.sim.step import Step

CHANGES: Final = {
    ADD_VOTER: Moments.addition_requested,
    ADD_LEARNER: Moments.learner_requested,
    PROMOTE: Moments.promotion_requested,
    REMOVE: Moments.removal_requested,
    RECONFIGURE: Moments.voters_requested,
}


def moment_at(
    history: History, position: int, says: Phrase, *servers: ServerId, kind: Kind = "event", index: int = 0
) -> Moment:
    """Return a moment that is no action."""
    return Moment(position, history.world(position).time_us, kind, says, servers, index)


def action_at(history: History, position: int, *servers: ServerId) -> Moment:
    """Return the action at a position. For position 0, which a search returns if it finds none, name the set-up."""
    if position == 0:
        return moment_at(history, 0, Moments.set_up(), *servers, kind="setting")
    step = history.step(position)
    links = [event for event in step.events if isinstance(event, (LinkCut, LinkHealed, LinkChanged))]
    # The servers with the most changed links are the smaller side of a partition, and come first.
    ends = Counter(server for link in links for server in (link.source, link.target))
    shown = tuple(dict.fromkeys([*(server for server, _ in ends.most_common()), *servers]))
    return Moment(position, step.time_us, "action", _describe_action(step), shown, directive=step.cause.directive)


def victory_of(history: History, period: LeaderPeriod) -> Moment:
    """Return the moment at which a leader was elected."""
    says = Events.leads(server=server_name(period.leader), term=period.term)
    return replace(moment_at(history, period.elected, says, period.leader), has_why=period.elected > 0)


def evidence_ends(history: History, position: int, *servers: ServerId) -> Moment:
    """Return the moment before which no cause was found."""
    return moment_at(history, position, Moments.unknown(), *servers, kind="unknown")


def _describe_action(step: Step) -> Phrase:
    match action := step.cause.intervention:
        case Partition(groups=(first, second)):
            small, large = sorted((first, second), key=len)
            return Moments.separated(some=server_names(small), others=server_names(large))
        case HealEverything():
            return Moments.healed()
        case ExpireElectionTimer():
            return Moments.timed_out_by_hand(server_name(action.server))
        case ChangeElectionTimeout():
            return Moments.own_timeout(server_name(action.server))
        case ChangeMembership(change=change):
            return CHANGES[change.verb](server_names(change.servers))
        case TransferLeadership():
            return Moments.transfer_requested(server_name(action.target))
        case ForceNewCluster():
            return Moments.forced(server_name(action.server))
    event = find_event(step, ClientInvoked) or main_event(step.events)
    return links_sentence(step.events) or (tell(event) if event else None) or Moments.by_hand()
