"""Checks that compare an answer's own sentence with its run, and the sentence of a "what if" with the other run."""

import re
from functools import lru_cache

import pytest

from raft_core import event as happened
from raft_core.analysis.facts.action_sentences import describe_action
from raft_core.analysis.facts.actions import list_actions
from raft_core.analysis.why.alternative import play_alternative
from raft_core.analysis.why.harms import list_unsafe
from raft_core.analysis.why.texts import Counts
from raft_core.analysis.work import finish
from raft_core.descriptions.table import tell
from raft_core.machine import Command, in_short, name_request
from raft_core.role import LEADER
from tests.analysis.why.claims import servers_in
from tests.phrases import list_parts


@lru_cache(maxsize=2)
def list_events(session, branch):
    return [(step.position, event) for step in session.timeline.steps(branch) for event in step.events]


class Sentence:
    """An answer's sentence, with the world that it describes and the events up to it."""

    def __init__(self, session, subject, answer, says):
        self.session, self.answer, self.says, self.values = session, answer, says, says.values
        self.key = says.key.removeprefix("answers.")
        is_state = (subject.server or subject.is_stall) and not answer.question.key.endswith(("defeated", "refused"))
        self.position = answer.decided_at or (
            max(subject.position, subject.now) if is_state else answer.moments[-1].position
        )
        self.world, self.before = (self.world_at(max(0, self.position - back)) for back in (0, 1))
        self.server, self.leader = self.named("server"), self.named("leader")

    def world_at(self, position):
        return self.session.timeline.world(self.session.main, position)

    def named(self, field):
        return next(iter(servers_in(self.world, self.values.get(field, ""))), None)

    def find(self, kind, **fields):
        """Return the events so far that have a type and some values, with their positions."""
        events = (each for each in list_events(self.session, self.session.main) if isinstance(each[1], kind))
        return [
            (at, e) for at, e in events if at <= self.position and all(getattr(e, k) == v for k, v in fields.items())
        ]

    def was_committed(self, log, index):
        """Return whether the first server whose commitIndex reached an index had this log's entry there."""
        for at, event in self.find(happened.CommitAdvanced):
            own = self.world_at(at).server(event.server).node.log.whole
            if index <= min(event.new, own.last_index):
                return own.term_at(index) == log.term_at(index) and own.entry(index).data == log.entry(index).data
        return False


def list_sentences(says):
    """Return the sentences that an answer was joined from."""
    if says.key != "answers.both":
        return [says]
    return [*list_sentences(says.values["first"]), *list_sentences(says.values["second"])]


def check_sentence(session, subject, answer):
    """Compare what an answer says about servers, elections, numbers and commits with the run."""
    assert "enough" not in answer.says or answer.says.key == "causes.changed_rule"
    for says in list_sentences(answer.says):
        said = Sentence(session, subject, answer, says)
        for check in (check_state, check_election, check_counts, check_log):
            check(said)


def check_state(said):
    server, leader, values = said.server, said.leader, said.values
    match said.key:
        case "is_down" | "is_paused" | "disk_stopped":
            assert {"is_down": not server.up, "is_paused": server.paused, "disk_stopped": server.disk}[said.key]
        case "not_the_leader" | "restarted_as_follower":
            assert not server.up or server.node.role.kind != LEADER
        case "hands_over":
            assert leader.node.role.transfer_to == said.named("target").id
        case "is_learner":
            assert any(server.id in each.node.configuration.learners for each in said.world.members())
        case "removed":
            assert server.id not in leader.node.configuration.members
        case "removed_unaware" | "removed_aware":
            assert (server.id in server.node.configuration.members) == (said.key == "removed_unaware")
        case "unaware" | "term_unheard":
            assert server.node.current_term < values["term"]
        case "wiped" | "believes_copied" | "causes.lost_disk":
            assert said.find(happened.DiskWiped, server=server.id)
        case "commit_index_lost" | "lost_in_crash":
            assert said.find(happened.ServerCrashed, server=server.id)
        case "causes.local_read":
            assert any("read=local" in moment.directive for moment in said.answer.moments)


def check_election(said):
    server, values = said.server, said.values
    match said.key:
        case "voted_for" | "beat_rivals" | "timed_out_first" | "expired_first" | "rival_won":
            won = said.find(happened.BecameLeader, server=(server or said.leader).id)
            assert not won or {each.id for each in servers_in(said.world, values["servers"])} in [
                set(e.votes) for _, e in won
            ]
        case "vote_was_free" | "vote_seemed_free":
            before, request = (
                said.before.server(server.id).node,
                said.session.timeline.step(said.session.main, said.position).cause.flight.message,
            )
            assert before.current_term < values["term"] or before.voted_for in (0, request.source)
            assert (request.last_log_term, request.last_log_index) >= (before.log.last_term, before.log.last_index)
        case "no_leader_yet" | "never_led":
            assert not [at for at, _ in said.find(happened.BecameLeader) if at < said.position]
        case "voted_for_other":
            candidate = said.named("candidate").id
            for voter in servers_in(said.world, values["voters"]):
                kind = happened.ElectionStarted if voter.id == candidate else happened.VoteGranted
                votes = said.find(kind, server=voter.id, term=values["term"])
                assert candidate in [getattr(each, "candidate", voter.id) for _, each in votes]
        case "cannot_win" | "cannot_win_by_hand":
            wins = (each for _, each in list_events(said.session, said.session.main))
            won = [(each.server, each.term) for each in wins if isinstance(each, happened.BecameLeader)]
            assert said.world.settings.variant or (server.id, values["term"]) not in won
        case "no_reply":
            roles = (world.server(server.id).node.role for world in (said.before, said.world))
            silent = {each.id for each in servers_in(said.world, values["voters"])}
            assert any(not silent & {*role.votes, *role.refusals} for role in roles if hasattr(role, "refusals"))
        case "faster_clock":
            assert all(each.clock_percent < server.clock_percent for each in servers_in(said.world, values["servers"]))
        case "split" | "split_by_two" | "votes_were_split" | "votes_were_split_by_two":
            rivals = servers_in(said.world, values["rivals"])
            assert (len(rivals) == 2) == ("both" in said.says) != ("all" in said.says)
        case "own_vote":
            assert said.find(happened.ElectionStarted, server=server.id, term=values["term"])
        case "newer_term":
            assert said.before.server(server.id).node.current_term < server.node.current_term == values["term"]
        case "leader_gone" | "leader_ended":
            leader = said.before.server(said.leader.id) if said.key == "leader_gone" else said.leader
            assert not leader.up or leader.node.role.kind != LEADER
        case "term_without_leader":
            nodes = [each.node for each in said.world.members() if each.up]
            assert (LEADER, values["term"]) not in [(node.role.kind, node.current_term) for node in nodes]


def read_share(share):
    """Return the count, the number of voters, and the number needed."""
    voters = share.values["count"].values
    return voters["count"], voters["total"], share.values["needed"]


def check_counts(said):
    shares = [read_share(part) for part in list_parts(said.says) if part.key == Counts.share.key]
    is_reached = all(count >= needed for count, _, needed in shares)
    if said.key in ("no_majority", "no_joint_majority"):
        assert not is_reached
    if not said.world.settings.variant:
        assert all(needed == total // 2 + 1 for _, total, needed in shares)
        assert not shares or is_reached == (said.key in ("voted_for", "beat_rivals", "enough_copies"))


def check_log(said):
    about, values = said.answer.about, said.values
    if said.key.startswith("replaced"):
        before, after = (world.server(about.server).node.log for world in (said.before, said.world))
        name, indices = said.answer.question.values["entry"], range(about.first_index, about.last_index + 1)
        named = [at for at in indices if isinstance(data := before.entry(at).data, Command) and in_short(data) == name]
        assert said.was_committed(before, [*named, about.first_index][0]) == (said.key == "replaced_although_committed")
        assert before.term_at(values["index"]) != after.term_at(values["index"])
    if said.key in ("replaced_by_twin", "sent_again"):
        assert said.find(happened.ClientRetried) or said.find(happened.ClientRedirected)
    if said.key == "enough_copies":
        assert said.leader.node.log.term_at(said.leader.node.commit_index) == said.leader.node.current_term
    if said.answer.question.key == "questions.uncommitted" and said.answer.moments[-1].says.key == "moments.stored":
        stored = said.answer.moments[-1]
        assert not said.was_committed(
            said.world_at(stored.position).server(stored.servers[0]).node.log.whole, stored.index
        )


def list_facts(says):
    """Yield the parts of a "what if" that claim something."""
    if says.key.removeprefix("outcomes.") in ("then", "and_also", "with_raft", "without", "other_write"):
        for part in says.values.values():
            yield from list_facts(part)
    else:
        yield says


def list_requests(run):
    """Return the last state of each request of a run, by its command."""
    worlds = (
        run.world(at)
        for at, each in list_events(run.session, run.branch)
        if isinstance(each, (happened.ClientInvoked, happened.ClientCompleted))
    )
    clients = (client for world in worlds for client in world.clients.values())
    return {each.command: each for client in clients for each in (*client.recent, client.pending) if each}


def check_alternative(run, subject, answer, change):
    """Play a "what if", compare each part of its sentence with the end of that run, and return the run."""
    played = finish(play_alternative(run, subject, answer, change))
    other, says = played.run, played.summary
    if change.with_raft:
        check_restoration(played)
    for fact in list_facts(says):
        try:
            if check_cluster(other, fact) is NotImplemented and check_request(other, fact) is NotImplemented:
                pytest.fail(f"the claim of {fact.key} is not checked")
        except AssertionError as error:
            error.add_note(f"{subject}, {change}: {says}")
            raise
    return other


def check_restoration(played):
    """Raft breaks nothing unless one of its assumptions fails, and its decision is true of that step."""
    other, decision = played.run, played.decision
    actions = " ".join(each.directive for each in other.session.timeline.recorded(other.branch))
    if not re.search(r"wipe|force|clock|read=local", actions):
        assert not list_unsafe(other)
        assert not other.status.latest.wrong_answers
    assert other.world(decision.position).settings.variant == ()
    step, node = other.step(decision.position), other.world(decision.position).server(decision.server).node
    did = decision.says.values["did"]
    events = {type(each) for each in step.events if getattr(each, "server", None) == node.id}
    match did.key.removeprefix("decided."):
        case "voted" | "refused_vote":
            assert (happened.VoteGranted in events) == (did.key == "decided.voted")
        case "accepted_entries" | "refused_entries":
            assert (happened.EntriesRejected in events) == (did.key == "decided.refused_entries")
        case "left_uncommitted" | "committed":
            assert (node.commit_index >= did.values["number"]) == (did.key == "decided.committed")
        case "set_commit_index":
            assert node.commit_index == int(did.values["value"])


def check_cluster(other, fact):
    world, values, findings = other.world(), fact.values, other.checks.findings
    server = next(iter(servers_in(world, values.get("server", ""))), None)
    leaders = [(each, each.node.current_term) for each in world.members() if each.up and each.node.role.kind == LEADER]
    events = (each for _, each in list_events(other.session, other.branch))
    won = [(each.server, each.term) for each in events if isinstance(each, happened.BecameLeader)]
    match fact.key.removeprefix("outcomes."):
        case "leads" | "still_leads":
            assert (server, values["term"]) in leaders
        case "no_leader":
            assert not leaders
        case "not_elected" | "leads_later":
            assert ((server.id, values["term"]) in won) == fact.key.endswith("leads_later")
        case "one_winner" | "no_winner":
            assert {each for each, term in won if term == values["term"]} <= ({server.id} if server else set())
            assert not server or other.checks.leaders[values["term"]] == server.id
        case key if key.startswith("upheld."):
            assert key.removeprefix("upheld.") not in [each.property for each in findings]
        case "restored_earlier":
            assert other.world(other.branch.fork_position + 1).settings.variant == ()
        case "state":
            assert (server.node.current_term, server.node.log.last_index) == (values["term"], values["index"])
        case "is_down" | "is_paused":
            assert not server.runs
        case "committed_until" | "nothing_committed":
            assert other.checks.committed_index == values.get("index", 0)
        case "unsafe":
            assert values["finding"] in [each.says for each in list_unsafe(other)]
        case "happens":
            later = (each for at, each in list_events(other.session, other.branch) if at > other.branch.fork_position)
            assert values["event"] in map(tell, later)
        case "dropped.refused":
            timeline, main = other.session.timeline, other.session.main
            assert values["action"] in [describe_action(timeline, main, each) for each in list_actions(timeline, main)]
        case "dropped.more_refused" | "dropped.too_late":
            asked, done = (other.session.timeline.recorded(each) for each in (other.session.main, other.branch))
            assert len(done) <= len(asked) - values["count"] + 1
        case _:
            return NotImplemented
    return None


def check_request(other, fact):
    """Require one request with that text of which the whole fact is true."""
    key, values, committed = fact.key.removeprefix("outcomes."), fact.values, other.checks.committed_log
    name = values.get("request") or values.get("entry")
    requests = [
        each for command, each in list_requests(other).items() if name in (in_short(command), name_request(command))
    ]
    outcomes = {"waits": "pending", "refused": "refused", "unanswered": "timeout", "confirmed": "ok", "runs_once": "ok"}

    def has(log, command):
        known = [*committed.entries(1, log.base_index), *log.entries(log.base_index + 1, log.last_index)]
        return any(entry.data == command for entry in known)

    def has_copy(log, command):
        """Of a committed request, only the committed entry counts, and not another one that a retry has left behind."""
        places = [at for at in range(1, committed.last_index + 1) if committed.entry(at).data == command]
        if not places or places[-1] <= log.base_index:
            return has(log, command)
        return log.term_at(places[-1]) == committed.term_at(places[-1]) and log.entry(places[-1]).data == command

    if not requests and key == "committed":
        # The entry is part of the starting state.
        index = name.values["index"]
        logs = [each.node.log for each in servers_in(other.world(), values["servers"])]
        assert all(has(log, committed.entry(index).data) for log in logs)
    elif key == "acknowledged_and_lost":
        assert any(each.outcome == "ok" for each in requests)
        assert "lost_write" in [each.kind for each in other.status.latest.harms]
    elif key in outcomes:
        assert outcomes[key] in [each.outcome for each in requests]
    elif key in ("returns", "finds_nothing"):
        reads = (each for each in list_requests(other).values() if (each.command.op, each.outcome) == ("get", "ok"))
        assert values.get("value") in [each.result for each in reads]
    elif key == "confirmed_elsewhere":
        ends = [(each.outcome, f"S{each.server}") for each in requests if each.retries and has(committed, each.command)]
        assert ("ok", values["server"]) in ends
    elif key == "unconfirmed":
        assert any(each.outcome != "ok" and not has(committed, each.command) for each in requests)
    elif key in ("committed", "lost", "uncommitted"):
        assert any(
            has(committed, each.command) == (key in ("committed", "lost"))
            and (
                key != "lost"
                or other.checks.findings
                or other.status.latest.wrong_answers
                or other.checks.committed_at_wipe
            )
            and [one for one in other.world().members() if has_copy(one.node.log, each.command)]
            == servers_in(other.world(), values["servers"])
            for each in requests
        )
    elif key == "not_sent":
        original = [
            each.words
            for _, each in list_events(other.session, other.session.main)
            if isinstance(each, happened.ClientInvoked)
        ]
        assert not requests or len(requests) < original.count(requests[0].command.words)
    else:
        return NotImplemented
    return None
