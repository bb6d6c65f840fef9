"""The construction of moments from steps."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import replace
from typing import Final

from raft_core.analysis.facts.events import find_event
from raft_core.analysis.why.decision_texts import translatable
from raft_core.analysis.why.departures import Departure
from raft_core.analysis.why.harm_texts import Causes
from raft_core.analysis.why.history import History, LeaderPeriod
from raft_core.analysis.why.model import CausalMoment, Kind
from raft_core.analysis.why.texts import Moments
from raft_core.configuration import ADD_LEARNER, ADD_VOTER, PROMOTE, RECONFIGURE, REMOVE
from raft_core.descriptions.steps import links_sentence, main_event
from raft_core.descriptions.table import tell
from raft_core.descriptions.texts import Events, Links
from raft_core.event import ClientInvoked, LinkChanged, LinkCut, LinkHealed, SettingChanged
from raft_core.ids import ServerId, server_name, server_names
from raft_core.phrase import Phrase, listed
from raft_core.sim.intervention import (
    ChangeDisk,
    ChangeElectionTimeout,
    ChangeMembership,
    ExpireElectionTimer,
    ForceNewCluster,
    HealEverything,
    Isolate,
    Partition,
    TransferLeadership,
)
from raft_core.sim.step import AFTER_REMOVAL, Step
from raft_core.units import format_range
from raft_core.variant import find

CHANGES: Final = {
    ADD_VOTER: Moments.addition_requested,
    ADD_LEARNER: Moments.learner_requested,
    PROMOTE: Moments.promotion_requested,
    REMOVE: Moments.removal_requested,
    RECONFIGURE: Moments.voters_requested,
}


def moment_at(
    history: History, position: int, says: Phrase, *servers: ServerId, kind: Kind = "event", index: int = 0
) -> CausalMoment:
    """Return a moment that is no action."""
    return CausalMoment(position, history.world(position).time_us, kind, says, servers, index)


def action_at(history: History, position: int, *servers: ServerId) -> CausalMoment:
    """Return the action at a position. For position 0, which a search returns if it finds none, name the set-up."""
    if position == 0:
        return moment_at(history, 0, Moments.set_up(), *servers, kind="setting")
    step = history.step(position)
    if step.cause.who == AFTER_REMOVAL:
        return action_at(history, step.cause.position, *servers)
    links = [event for event in step.events if isinstance(event, (LinkCut, LinkHealed, LinkChanged))]
    # The servers with the most changed links are the smaller side of a partition, and come first.
    ends = Counter(server for link in links for server in (link.source, link.target))
    servers = servers or tuple(filter(None, [step.cause.server]))
    shown = tuple(dict.fromkeys([*(server for server, _ in ends.most_common()), *servers]))
    says = describe_action(step)
    return CausalMoment(position, step.time_us, "action", says, shown, directive=step.cause.directive)


def victory_of(history: History, period: LeaderPeriod) -> CausalMoment:
    """Return the moment at which a leader was elected."""
    says = Events.leads(server=server_name(period.leader), term=period.term)
    return replace(moment_at(history, period.elected, says, period.leader), has_why=period.elected > 0)


def evidence_ends(history: History, position: int, *servers: ServerId) -> CausalMoment:
    """Return the moment before which no cause was found."""
    return moment_at(history, position, Moments.unknown(), *servers, kind="unknown")


def explain_departure(history: History, departure: Departure) -> tuple[Phrase, CausalMoment]:
    """Return a sentence that names a departure's changed rule, and its moment."""
    name, did = server_name(departure.server), departure.did
    servers = departure.server, *departure.others
    moment = moment_at(history, departure.position, Causes.decided(server=name, did=did), *servers)
    says = Causes.changed_rule(server=server_names(sorted(servers)), did=did, rules=name_variants(departure.variants))
    return says, replace(moment, instead=departure.instead)


def name_variants(names: Iterable[str]) -> str:
    """Return the titles of some variants, as *Break a rule* lists them."""
    return listed([Causes.title(translatable(title)) for title in dict.fromkeys(find(name).title for name in names)])


def describe_links(step: Step) -> Phrase | None:
    """Describe what a step did to the network. The links that it changed do not show which were cut before."""
    action, says = step.cause.intervention, links_sentence(step.events)
    if isinstance(action, Partition) and len(action.groups) == 2:
        small, large = sorted(action.groups, key=len)
        return Moments.separated(some=server_names(small), others=server_names(large))
    if says is not None and says.key == Links.isolated.key and not isinstance(action, Isolate):
        return Links.many_cut(len({frozenset((e.source, e.target)) for e in step.events if isinstance(e, LinkCut)}))
    return says


def describe_rule_change(step: Step) -> Phrase | None:
    """Name the changed rules that a step has put in force, if it changed that setting."""
    changes = (event for event in step.events if isinstance(event, SettingChanged) and event.key == "variant")
    if (change := next(changes, None)) is None:
        return None
    names = [name for name in change.value.split(",") if name not in ("", "none")]
    return Moments.rule_changed(name_variants(names)) if names else Moments.rules_restored()


def describe_action(step: Step) -> Phrase:
    """Describe the action that caused a step, in words and not as a line of script."""
    match action := step.cause.intervention:
        case ChangeDisk():
            return Moments.disk_speed(server=server_name(action.server), time=format_range(action.fsync))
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
    if step.cause.timer == "heartbeat":
        return Moments.heartbeat_by_hand(server_name(step.cause.server))
    if event is None and step.cause.flight is not None:
        message = step.cause.flight.message
        return Moments.delivered(source=server_name(message.source), target=server_name(message.target))
    says = describe_links(step) or describe_rule_change(step) or (tell(event) if event else None)
    return says or Moments.no_change()
