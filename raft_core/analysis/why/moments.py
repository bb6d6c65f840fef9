"""The construction of moments from steps."""

from collections import Counter
from dataclasses import replace

from raft_core.analysis.facts.action_sentences import describe_action, name_variants
from raft_core.analysis.facts.actions import find_action
from raft_core.analysis.why.departures import Departure
from raft_core.analysis.why.harm_texts import Causes
from raft_core.analysis.why.history import History, LeaderPeriod
from raft_core.analysis.why.model import CausalMoment, Kind
from raft_core.analysis.why.texts import Moments
from raft_core.descriptions.texts import Events
from raft_core.event import LinkChanged, LinkCut, LinkHealed
from raft_core.ids import ServerId, server_name, server_names
from raft_core.phrase import Phrase


def moment_at(
    history: History, position: int, says: Phrase, *servers: ServerId, kind: Kind = "event", index: int = 0
) -> CausalMoment:
    """Return a moment that is no action."""
    return CausalMoment(position, history.world(position).time_us, kind, says, servers, index)


def action_at(history: History, position: int, *servers: ServerId) -> CausalMoment:
    """Return the action at a position. For position 0, which a search returns if it finds none, name the set-up."""
    if position == 0:
        return moment_at(history, 0, Moments.set_up(), *servers, kind="setting")
    timeline, step = history.run.session.timeline, history.step(position)
    if (action := find_action(timeline, history.run.branch, position, history.position)) is None:
        # The shutdown of a removed server belongs to the request that asked for it.
        return action_at(history, step.cause.position, *servers)
    events = [event for each in action.records for event in history.step(each.position).events]
    links = [event for event in events if isinstance(event, (LinkCut, LinkHealed, LinkChanged))]
    # The servers with the most changed links are the smaller side of a partition, and come first.
    ends = Counter(server for link in links for server in (link.source, link.target))
    servers = servers or tuple(filter(None, [step.cause.server]))
    shown = tuple(dict.fromkeys([*(server for server, _ in ends.most_common()), *servers]))
    says = describe_action(timeline, history.run.branch, action, history.world(action.first - 1))
    return CausalMoment(action.last, step.time_us, "action", says, shown, directive=action.script)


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
