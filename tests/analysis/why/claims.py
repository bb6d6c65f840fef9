"""Checks that compare each kind of moment with the recorded run. A kind without a check fails the test."""

import re
from dataclasses import replace

import pytest

from app.learning.explain.sentences import headline
from raft_core import event as happened
from raft_core.analysis.facts.action_sentences import describe_action_at
from raft_core.analysis.facts.actions import find_action
from raft_core.analysis.facts.durations import timing_of
from raft_core.analysis.why.model import CausalMoment
from raft_core.configuration import ADD_LEARNER, ADD_VOTER, PROMOTE, RECONFIGURE, REMOVE
from raft_core.ids import server_number
from raft_core.listener import Listener
from raft_core.log import COMMAND
from raft_core.machine import describe_request, in_short, name_request
from raft_core.messages import AppendEntries
from raft_core.role import CANDIDATE, FOLLOWER, LEADER, PRE_CANDIDATE
from raft_core.units import told_duration
from raft_core.variant import find

CHANGES = {
    "interventions.addition": ADD_VOTER,
    "interventions.learner": ADD_LEARNER,
    "interventions.promotion": PROMOTE,
    "interventions.removal": REMOVE,
    "interventions.voters": RECONFIGURE,
}
EVENTS = {
    "events.asked": (happened.ClientInvoked, {}),
    "interventions.asked_server": (happened.ClientInvoked, {}),
    "events.asked_again": (happened.ClientRetried, {}),
    "events.request_lost": (happened.ClientMessageLost, {"what": "request"}),
    "events.reply_lost": (happened.ClientMessageLost, {"what": "reply"}),
    "events.answered": (happened.ClientCompleted, {"outcome": "ok"}),
    "events.refused": (happened.ClientCompleted, {"outcome": "refused"}),
    "events.gave_up": (happened.ClientCompleted, {"outcome": "timeout"}),
    "events.redirected": (happened.ClientRedirected, {}),
    "events.knows_no_leader": (happened.ClientRedirected, {"leader": 0}),
    "events.refused_vote": (happened.VoteRefused, {}),
    "events.would_not_vote": (happened.PreVoteAnswered, {"granted": False}),
    "events.ignored_candidate": (happened.CandidateIgnored, {}),
    "events.refused_entries": (happened.EntriesRejected, {}),
    "events.message_dropped": (happened.MessageDropped, {"reason": "dropped"}),
    "events.message_delayed": (happened.MessageDelayed, {}),
    "events.message_doubled": (happened.MessageDuplicated, {}),
    "events.resumed": (happened.ServerResumed, {}),
    "interventions.transfer": (happened.TransferStarted, {}),
}
"""The sentences that leave no trace in the world, with the event that the step must have."""


def servers_in(world, names):
    return [world.server(server_number(name)) for name in re.findall(r"S\d", names)]


class Claim:
    """A moment, with the worlds before and after its step and the servers that its sentence names."""

    def __init__(self, session, moment):
        self.session, self.moment, self.key, self.values = session, moment, moment.says.key, moment.says.values
        action = find_action(session.timeline, session.main, moment.position) if moment.kind == "action" else None
        self.before = self.world_at(max(0, (action.first if action else moment.position) - 1))
        self.world = self.world_at(moment.position)
        self.step = session.timeline.step(session.main, moment.position)
        self.named = {key: servers_in(self.world, each) for key, each in self.values.items() if isinstance(each, str)}
        self.server, self.leader = self.first("server"), self.first("leader")

    def world_at(self, position):
        return self.session.timeline.world(self.session.main, position)

    def first(self, field):
        return self.named[field][0] if self.named.get(field) else None

    def earlier(self, server):
        return self.before.server(server.id)

    def led_terms(self):
        return set(self.session.checks_at(self.session.main, self.moment.position).leaders)

    def has_named_entry(self, server, index):
        """Return whether a server's entry is the one that the sentence names."""
        log, name = server.node.log, self.values["entry"]
        if getattr(name, "key", "") == "moments.entry":
            return name.values["index"] == index <= log.last_index
        is_command = log.base_index < index <= log.last_index and log.entry(index).kind == COMMAND
        return index <= log.base_index or (is_command and in_short(log.entry(index).data) == name)


def check_moment(session, moment):
    """Compare what a moment says with the world at its position."""
    if moment.says.key == "interventions.then":
        for says in moment.says.values.values():
            check_moment(session, replace(moment, says=says))
        return
    claim = Claim(session, moment)
    assert moment.time_us == claim.world.time_us
    assert moment.directive.endswith(claim.step.cause.directive if moment.kind == "action" else "")
    assert bool(moment.directive) == (moment.kind == "action")
    checks = (
        check_event,
        check_server,
        check_network,
        check_client_side,
        check_election,
        check_heartbeats,
        check_entry,
        check_origin,
        check_harm,
    )
    if all(check(claim) is NotImplemented for check in checks):
        pytest.fail(f"the claim of {claim.key} is not checked: {moment}")


def check_title(session, step):
    """Compare the title of an action on the network or on the rules with the world after it."""
    says = headline(step, None, describe_action_at(session.timeline, session.main, step.position))
    moment = CausalMoment(step.position, step.time_us, "action", says, directive=step.cause.directive)
    assert "variant" not in says
    assert not re.search(r"\b(put|get|append) [xy]\b", says)
    if says.key.startswith(("links.", "interventions.", "changed.")):
        check_moment(session, moment)


def check_event(claim):
    if claim.key in CHANGES:
        change = claim.step.cause.intervention.change
        named = claim.named.get("server") or claim.named["servers"]
        assert (change.verb, set(change.servers)) == (CHANGES[claim.key], {each.id for each in named})
        return None
    if claim.key.startswith("changed.") and "variant" not in claim.key:
        assert any(isinstance(each, happened.SettingChanged) for each in claim.step.events)
        return None
    if claim.key not in EVENTS:
        return NotImplemented
    if claim.key == "interventions.asked_server":
        assert claim.step.cause.intervention.to == claim.named.pop("server")[0].id
    if claim.key in ("events.asked", "interventions.asked_server"):
        assert (
            describe_request(claim.world.clients[claim.values["client"]].operation.command) == claim.values["request"]
        )
    kind, fields = EVENTS[claim.key]
    assert any(isinstance(each, kind) and has_fields(each, fields, claim) for each in claim.step.events)
    return None


def has_fields(event, fields, claim):
    expected = {field: claim.first(field).id for field in ("server", "candidate", "leader") if claim.first(field)}
    expected |= {field: claim.values[field] for field in ("client", "term", "key") if field in claim.values}
    if isinstance(event, happened.TransferStarted):
        expected = {"target": claim.server.id}
    return all(getattr(event, field) == value for field, value in (expected | fields).items())


def check_server(claim):
    server = claim.server
    match claim.key:
        case "events.crashed" | "events.crashed_and_lost":
            assert (claim.earlier(server).up, server.up) == (True, False)
        case "events.restarted":
            assert (claim.earlier(server).up, server.up) == (False, True)
        case "interventions.crashed_and_wiped" | "interventions.restarted_empty":
            assert (server.up, server.node.current_term) == (claim.key == "interventions.restarted_empty", 0)
        case "events.paused":
            assert (claim.earlier(server).paused, server.paused) == (False, True)
        case "events.lost_disk":
            assert (server.node.log.last_index, server.node.current_term) == (0, 0)
        case "events.disk_full" | "events.disk_hangs":
            assert server.disk
            assert (server.disk == "full") == (claim.key == "events.disk_full")
        case "interventions.disk_speed":
            assert all(told_duration(each) in claim.values["time"] for each in server.fsync)
        case "events.clock_changed":
            assert server.clock_percent == claim.values["percent"] != claim.earlier(server).clock_percent
        case "interventions.own_timeout":
            assert claim.step.cause.intervention.server == server.id
            assert all(told_duration(each) in claim.values["time"] for each in server.election_timeout)
        case "moments.still_waits":
            assert claim.world.clients[claim.values["client"]].pending
        case _:
            return NotImplemented
    return None


def is_linked(world, side):
    """Return whether a message can pass between some servers and any other."""
    pairs = [(one.id, other.id) for one in side for other in world.members() if other not in side]
    return not all(world.network.is_cut(*pair) and world.network.is_cut(*pair[::-1]) for pair in pairs)


def check_client_side(claim):
    if claim.key not in ("events.client_placed", "events.client_alone", "events.client_unplaced"):
        return NotImplemented
    servers = {each.id for each in claim.world.members()}
    reached = servers if claim.key.endswith("unplaced") else {each.id for each in claim.named.get("reached", ())}
    for name in re.findall(r"c\d+", claim.values["client"]):
        assert {*claim.world.clients[name].unreached} == servers - reached
    return None


def check_network(claim):
    network = claim.world.network
    ends = [claim.first(field).id for field in ("source", "target", "one", "other") if claim.first(field)]
    directions = [ends, ends[::-1]] if claim.key.endswith("both_ways") else [ends]
    match claim.key:
        case "links.cut" | "links.cut_both_ways":
            assert all(network.is_cut(*each) and not claim.before.network.is_cut(*each) for each in directions)
        case "links.healed" | "links.healed_both_ways":
            # Healing also removes a link's own latency and loss.
            before = claim.before.network
            assert all(
                (before.is_cut(*each) or before.link(*each)) and not network.is_cut(*each) for each in directions
            )
        case "links.changed" | "links.changed_both_ways":
            assert all(network.link(*each) is not claim.before.network.link(*each) for each in directions)
        case "links.cut_from" | "links.healed_to":
            links = [(claim.server.id, each.id) for each in claim.named["others"]]
            assert all(network.is_cut(*each) == (claim.key == "links.cut_from") for each in links)
        case "links.cut_one_way":
            assert (network.is_cut(*ends), network.is_cut(*ends[::-1])) == (True, False)
        case "links.rejoined":
            assert is_linked(claim.world, claim.named["servers"])
        case "links.many_healed":
            # The same action may cut other links.
            before = claim.before.network
            healed = [e for e in before.changed if e not in network.changed or before.is_cut(*e) > network.is_cut(*e)]
            assert len(set(map(frozenset, healed))) == claim.values["number"]
        case "links.isolated" | "links.alone":
            others = [each.id for each in claim.world.members() if each is not claim.server]
            assert all(network.is_cut(claim.server.id, one) and network.is_cut(one, claim.server.id) for one in others)
        case "links.many_cut":
            newly_cut = [each for each in network.changed if network.is_cut(*each) > claim.before.network.is_cut(*each)]
            assert len(set(map(frozenset, newly_cut))) == claim.values["number"]
        case "links.cut_off":
            assert not is_linked(claim.world, claim.named["servers"])
        case "links.split":
            assert not any(
                is_linked(claim.world, servers_in(claim.world, e)) for e in claim.values["groups"].split("|")
            )
        case "links.all_healed":
            assert not any(network.is_cut(*each) for each in network.changed)
        case "moments.too_slow":
            timing = timing_of(claim.world, ends)
            assert timing.longest_silence_us > timing.shortest_timeout_us
        case _:
            return NotImplemented
    return None


def check_election(claim):
    node, values = claim.server and claim.server.node, claim.values
    match claim.key:
        case "events.leads":
            assert (node.role.kind, node.current_term) == (LEADER, values["term"])
        case "events.stands":
            own_vote = 0 if "leaves_own_vote_free" in claim.world.settings.variant else node.id
            assert (node.voted_for, node.current_term) == (own_vote, values["term"])
        case "events.asks_for_pre_votes":
            assert values["term"] == claim.earlier(claim.server).node.current_term + 1
            assert node.role.kind != FOLLOWER
        case "events.voted":
            assert (node.voted_for, node.current_term) == (claim.first("candidate").id, values["term"])
        case "events.stepped_down":
            assert claim.earlier(claim.server).node.role.kind == LEADER != node.role.kind
        case "interventions.timed_out":
            assert claim.moment.directive == f"timeout {node.name}"
        case "moments.still_asks":
            assert node.role.kind in (CANDIDATE, PRE_CANDIDATE)
        case "moments.still_follows":
            assert node.role.kind == FOLLOWER
        case "moments.gave_up":
            before, standing = claim.earlier(claim.server).node, (CANDIDATE, values["term"])
            assert (before.role.kind, before.current_term) == standing
            assert not claim.server.up or node.role.kind != LEADER
            assert not claim.server.up or (node.role.kind, node.current_term) != standing
        case "moments.rivals":
            steps = claim.session.timeline.steps(claim.session.main)
            events = [event for step in steps if step.position <= claim.moment.position for event in step.events]
            stood = {(each.server, each.term) for each in events if isinstance(each, happened.ElectionStarted)}
            assert {(claim.first(field).id, values["term"]) for field in ("one", "other")} <= stood
        case "moments.split":
            votes = [(each.node.current_term, each.node.voted_for) for each in claim.named["rivals"]]
            assert votes == [(values["term"], each.id) for each in claim.named["rivals"]]
            assert values["term"] not in claim.led_terms()
        case "moments.no_winner" | "moments.no_winners":
            assert not claim.led_terms() & set(range(values["first"], values.get("last", values["first"]) + 1))
        case "moments.no_leader_yet":
            assert not claim.led_terms()
        case _:
            return NotImplemented
    return None


def check_heartbeats(claim):
    server, leader = claim.server, claim.leader
    match claim.key:
        case "moments.unheard":
            assert leader.node.role.kind == LEADER
            since = range(server.node.timer_armed_at_position + 1, claim.moment.position + 1)
            events = [event for at in since for event in claim.session.timeline.step(claim.session.main, at).events]
            heard = [each.message for each in events if isinstance(each, happened.MessageDelivered)]
            assert not [
                each
                for each in heard
                if isinstance(each, AppendEntries)
                and (each.source, each.target, each.term) == (leader.id, server.id, server.node.current_term)
            ]
        case "moments.sends_nothing":
            assert leader.node.role.kind == LEADER
            assert server.id not in leader.node.configuration.members
        case "moments.request_waited":
            assert claim.first("candidate").id in [each.message.source for each in claim.earlier(server).mailbox]
            assert claim.earlier(server).paused
        case _:
            return NotImplemented
    return None


def check_entry(claim):
    server, leader, holder, index = claim.server, claim.leader, claim.first("holder"), claim.moment.index
    match claim.key:
        case "moments.appended" | "moments.appended_late":
            assert leader.node.role.kind == LEADER
            assert claim.has_named_entry(leader, index)
            assert claim.earlier(leader).node.log.last_index < index
        case "moments.on_its_way":
            assert leader.node.role.kind == LEADER
            assert leader.node.log.last_index > claim.earlier(leader).node.log.last_index
        case "moments.elected_without":
            assert claim.earlier(leader).node.role.kind != LEADER == leader.node.role.kind
        case "moments.committed":
            newly = range(claim.earlier(leader).node.commit_index + 1, leader.node.commit_index + 1)
            assert any(claim.has_named_entry(leader, each) for each in newly)
        case "moments.lacks":
            assert claim.has_named_entry(holder, index)
            assert index > server.node.log.last_index
        case "moments.differs":
            assert server.node.log.term_at(index) != holder.node.log.term_at(index)
            assert server.node.log.last_index >= index
        case "moments.only_on" | "moments.stored":
            (term,) = {each.node.log.term_at(index) for each in claim.named["servers"]}
            holders = [each for each in claim.world.members() if each.node.log.term_at(index) == term]
            assert claim.named["servers"] == [each for each in holders if claim.has_named_entry(each, index)]
        case "moments.replaced":
            assert claim.earlier(server).node.log.term_at(index) != server.node.log.term_at(index)
            assert claim.step.cause.flight.message.source == leader.id
        case "events.snapshot_installed" | "events.snapshot_taken":
            assert server.node.snapshot.index == claim.values["index"]
        case _:
            return NotImplemented
    return None


def check_origin(claim):
    match claim.key:
        case "moments.drew_timeout":
            assert claim.server.node.timer_armed_at_position == claim.moment.position
            assert len(set(claim.server.election_timeout or claim.world.settings.election_timeout)) == 2
        case "moments.fixed_timeout":
            assert claim.server.node.timer_armed_at_position == claim.moment.position
            assert len(set(claim.server.election_timeout or claim.world.settings.election_timeout)) == 1
        case "moments.lossy":
            assert claim.world.settings.loss
        case "moments.blocking_disk":
            assert claim.world.settings.blocking_disk
        case "moments.no_no_op":
            assert not claim.world.settings.noop
        case "moments.snapshots_on":
            assert (claim.moment.position, bool(claim.world.settings.snapshot_every)) == (0, True)
        case "moments.variant" | "changed.variant":
            assert all(find(name).title in claim.moment.says for name in claim.world.settings.variant)
            assert claim.world.settings.variant
        case "changed.variant_none":
            assert not claim.world.settings.variant
        case "interventions.heartbeats":
            assert claim.moment.directive == f"heartbeat {claim.server.node.name}"
        case "interventions.delivered":
            message = claim.step.cause.flight.message
            assert (message.source, message.target) == (claim.first("source").id, claim.first("target").id)
        case "interventions.no_change":
            assert not claim.step.events
        case "moments.set_up":
            assert claim.moment.position == 0
        case "moments.unknown":
            assert claim.moment.kind == "unknown"
        case _:
            return NotImplemented
    return None


def check_harm(claim):
    values, index, position = claim.values, claim.moment.index, claim.moment.position
    checks = claim.session.checks(claim.session.main)
    recent = claim.world.clients[values["client"]].recent if values.get("client") in claim.world.clients else ()
    named = [each for each in recent if {in_short(each.command), name_request(each.command)} & {*values.values()}]
    match claim.key:
        case key if key.startswith("found."):
            assert (position, claim.moment.says) in [(each.position, each.says) for each in checks.findings]
        case "causes.decided":
            check_decision(claim)
        case "harmed.committed":
            assert claim.earlier(claim.leader).node.commit_index < index <= claim.leader.node.commit_index
            assert all(claim.has_named_entry(each, index) for each in claim.named["servers"])
        case "harmed.rival":
            assert claim.server.node.log.term_at(index) == values["term"] > checks.committed_log.term_at(index)
        case "harmed.unaware":
            assert claim.has_named_entry(claim.server, index)
            assert claim.server.node.commit_index < index
        case "harmed.lost":
            held = [entry.data for each in claim.named["servers"] for entry in each.node.log.entries(1, 10**6)]
            assert any(each.outcome == "ok" and each.command not in held for each in named)
        case "harmed.twice":
            assert {"exactly_once", "snapshot"} & {each.property for each in checks.findings}
        case "harmed.denied":
            assert checks.committed_log.entry(values["index"]).data in [
                e.command for e in named if e.outcome == "refused"
            ]
        case "harmed.read":
            reads = [(each.command.key, each.result or "none", each.server) for each in recent]
            assert (values["key"], values["value"], claim.server.id) in reads
        case "harmed.stalled" | "harmed.stalled_at_start":
            assert claim.session.checks_at(claim.session.main, position).committed_index == values.get("index", 0)
        case _:
            return NotImplemented
    return None


def check_effect(claim, did):
    """Check a claim that a server acted with too small a quorum against the step and the other servers."""
    node, events = claim.server.node, {type(each): each for each in claim.step.events}
    holders = [each for each in claim.world.members() if each.node.log.shares_entry(node.log, node.commit_index)]
    match did.key.removeprefix("decided."):
        case "confirmed_alone" | "confirmed_with_few":
            assert events[happened.ClientCompleted].outcome == "ok"
            assert holders == [claim.server] if did.key.endswith("alone") else len(holders) >= did.values["count"]
        case "committed_with_few":
            assert events[happened.CommitAdvanced].new == did.values["index"]
        case "won_with_few":
            assert len(events[happened.BecameLeader].votes) == did.values["count"]


def check_decision(claim):
    """Take the step again under Raft's rules. It must be refused, or the server must decide or end up otherwise."""
    assert claim.moment.instead.key.startswith("instead.")
    assert claim.moment.instead.values["did"] != claim.values["did"]
    check_effect(claim, claim.values["did"])
    timeline, world = claim.session.timeline, claim.before.copy()
    listener = Listener()
    world.rules, world.listener = world.rules_for(()), listener
    action = claim.step.cause.intervention
    if action and action.refusal(world):
        return
    timeline.replay(claim.session.main, world)
    real = timeline.explain(claim.session.main, claim.moment.position)

    def outline(verdicts, after):
        node = after.server(claim.server.id).node
        groups = [after.rules.majorities.pick(n, n.configuration) for n in (node, claim.earlier(claim.server).node)]
        decided = [(each.rule, each.holds, each.value) for each in verdicts if each.server == node.name]
        progress = [each.match_index for each in getattr(node.role, "progress", {}).values()]
        stored = list(node.machine.sessions), list(node.snapshot.sessions), node.snapshot.configuration
        return decided, groups, progress, stored, node.election_deadline_us, node.configuration, node.current_term

    assert outline(real, claim.world) != outline(listener.verdicts, world)
