"""Sentences about a step of an attack, for a learner who has not met Figure 2. They name entries by their content."""

from __future__ import annotations

from typing import Final, NamedTuple

from app.common.errors import as_sentence
from app.learning.explain.sentences import event_sentence
from raft_core import event as happened
from raft_core.event import Event
from raft_core.explain import Verdict
from raft_core.ids import NOBODY, server_name
from raft_core.log import ABSENT, Log
from raft_core.machine import Command, in_short
from raft_core.node import Node
from raft_core.phrase import Text, Texts
from raft_core.rules import Rules
from raft_core.sim.intervention import Intervention, Refusal
from raft_core.sim.step import Step
from raft_core.sim.world import World


class PlainEvents(Texts):
    """Descriptions of a server's actions."""

    stepped_down = Text("{server} stepped down.")
    appended = Text("{server} added {entry} to its log.")
    appended_after = Text("{server} added {entry} to its log, after {previous}.")
    committed = Text("{server} committed {entry}.")
    deleted = Text("{server} deleted the end of its log.")
    answered_read = Text("{server} answered the read with {value}.")
    change_refused = Text("The leader refuses this change, because the previous one isn't finished.")
    change_too_early = Text("The leader refuses this change, because no entry from its term is committed yet.")
    needs = Text("{server} switched straight to the new list, where any {count} can decide.")
    needs_after_one = Text("The list changed by only one server, so {server} needs {count}.")
    needs_union = Text("{server} keeps both lists and counts them as one: it needs {count}.")
    needs_two = Text("{server} needs two majorities: {old} on the old list, and {new} on the new.")
    count = Text("{needed} of {voters}")
    read = Text("the read")
    empty_entry = Text("an empty entry")
    configuration = Text("a new list of servers")


class PlainOmissions(Texts):
    """Descriptions of what a server did in place of an action that it took under another rule."""

    no_vote = Text("{server} didn't send {candidate} a vote.")
    no_refusal = Text("{server} didn't send a refusal.")
    not_leader = Text("{server} didn't become leader.")
    same_role = Text("{server} didn't step down.")
    kept_log = Text("{server} kept the end of its log.")
    not_appended = Text("{server} didn't add {entry} to its log.")
    uncommitted = Text("{server} left {entry} uncommitted.")
    no_such_commit = Text("{server} didn't commit that entry.")
    unanswered = Text("{server} didn't answer the read.")
    same_list = Text("{server} kept its list of servers.")
    possible = Text("This move was possible.")


class DecisionWords(NamedTuple):
    """A server's action in words, and what is true of a turn without it. One that `is_minor` changes no data."""

    says: str
    otherwise: str
    server: str = ""
    is_minor: bool = False


class PlainReasons(Texts):
    """Why a server decided as it did."""

    old_term = Text("The message is from an older term.")
    missing_entry = Text("{server} lacks the entry before the new ones.")
    other_entry = Text("The entry before the new ones has a different term on {server}.")
    voted = Text("{server} has already given its vote to {candidate}.")
    better_log = Text("Under this rule, {server}'s log is better than the candidate's.")
    few_copies = Text("{server} doesn't know of enough copies: {count}.")
    old_entry = Text("An entry from an older term isn't committed by counting its copies.")
    few_replies = Text("Too few servers have confirmed that {server} is still the leader: {count}.")
    promised = Text("{server} promised its leader that it wouldn't vote yet.")
    few_votes = Text("{server} has too few votes: {count}.")
    unsaved = Text("{server} sends nothing until its disk write finishes.")


_REASONS: Final = {
    ("accepts_entries", "current_term"): PlainReasons.old_term,
    ("accepts_entries", "prev_log_index"): PlainReasons.missing_entry,
    ("accepts_entries", "prev_log_term"): PlainReasons.other_entry,
    ("may_grant_vote", "current_term"): PlainReasons.old_term,
    ("may_grant_vote", "one_vote"): PlainReasons.voted,
    ("may_grant_vote", "up_to_date"): PlainReasons.better_log,
    ("may_commit", "majority"): PlainReasons.few_copies,
    ("may_commit", "own_term"): PlainReasons.old_entry,
    ("confirms_read", "quorum"): PlainReasons.few_replies,
    ("hears_candidate", "leader_gone"): PlainReasons.promised,
    ("wins_election", "majority"): PlainReasons.few_votes,
    ("may_answer", "vote_durable"): PlainReasons.unsaved,
    ("may_answer", "log_durable"): PlainReasons.unsaved,
}
"""The text for a rule and its deciding clause."""
_FIELDS: Final = {"node.voted_for_name": "candidate", "tally.words": "count"}
"""The field of a text that each operand of a clause fills."""


def describe_decision(step: Step, event: Event, world: World) -> DecisionWords | None:
    """Describe an event, or return None if it is routine. `world` is the one after the step."""
    name = server_name(getattr(event, "server", NOBODY))
    match event:
        case happened.VoteGranted():
            otherwise = PlainOmissions.no_vote(server=name, candidate=server_name(event.candidate))
            return DecisionWords(event_sentence(step, event), otherwise, name)
        case happened.VoteRefused() | happened.EntriesRejected():
            return DecisionWords(event_sentence(step, event), PlainOmissions.no_refusal(name), name, is_minor=True)
        case happened.BecameLeader():
            return DecisionWords(event_sentence(step, event), PlainOmissions.not_leader(name), name)
        case happened.SteppedDown():
            # The event's reason assumes Raft's rules, and can be false without them.
            return DecisionWords(PlainEvents.stepped_down(name), PlainOmissions.same_role(name), name, is_minor=True)
        case happened.EntriesTruncated():
            return DecisionWords(PlainEvents.deleted(name), PlainOmissions.kept_log(name), name)
        case happened.EntriesAppended() | happened.CommitAdvanced():
            return _describe_progress(event, world)
        case happened.ConfigurationAppended() if step.cause.intervention is not None:
            says = _describe_quorums(world.server(event.server).node, world.rules)
            return DecisionWords(says, PlainOmissions.same_list(name), name)
        case happened.ClientCompleted(outcome="ok", result=str(value)):
            return DecisionWords(
                PlainEvents.answered_read(server=name, value=value), PlainOmissions.unanswered(name), name
            )
    return None


def describe_refusal(refusal: Refusal, move: Intervention | None) -> DecisionWords:
    """Describe why a move is not possible."""
    texts = {"change_pending": PlainEvents.change_refused, "nothing_of_own_term": PlainEvents.change_too_early}
    says = texts[refusal.rule]() if refusal.rule in texts else as_sentence(refusal.says)
    server = getattr(move, "to", NOBODY) or getattr(move, "server", NOBODY)
    return DecisionWords(says, PlainOmissions.possible(), server_name(server) if server else "")


def _describe_progress(event: happened.EntriesAppended | happened.CommitAdvanced, world: World) -> DecisionWords | None:
    """Describe a client's request that a server stores, or an entry that no server had committed before."""
    node = world.server(event.server).node
    index = event.new if isinstance(event, happened.CommitAdvanced) else event.last_index
    if not node.log.base_index < index <= node.log.last_index:
        return None
    entry = _describe_entry(node.log, index)
    if isinstance(event, happened.EntriesAppended):
        if not isinstance(node.log.entry(index).data, Command):
            return None
        return DecisionWords(
            _describe_append(node, index), PlainOmissions.not_appended(server=node.name, entry=entry), node.name
        )
    # Under a wrong rule, another server may have committed another entry at this index.
    others = [other.node for other in world.members() if other.id != node.id and other.node.commit_index >= index]
    if any(other.log.term_at(index) in (node.log.term_at(index), ABSENT) for other in others):
        return None
    # Under another rule, an entry that no client has sent may not exist.
    is_request = isinstance(node.log.entry(index).data, Command)
    otherwise = (
        PlainOmissions.uncommitted(server=node.name, entry=entry)
        if is_request
        else PlainOmissions.no_such_commit(node.name)
    )
    return DecisionWords(PlainEvents.committed(server=node.name, entry=entry), otherwise, node.name)


def _describe_append(node: Node, index: int) -> str:
    """Name an entry's place by the request before it, which stays the same if a rule adds empty entries."""
    log, entry = node.log, _describe_entry(node.log, index)
    for earlier in range(index - 1, log.base_index, -1):
        if isinstance(log.entry(earlier).data, Command):
            return PlainEvents.appended_after(server=node.name, entry=entry, previous=_describe_entry(log, earlier))
    return PlainEvents.appended(server=node.name, entry=entry)


def describe_reason(verdict: Verdict) -> str | None:
    """Return the reason why a rule has said no, or None if it has no plain wording."""
    clause = next((each for each in reversed(verdict.clauses) if not each.left_out), None)
    if clause is None or verdict.holds:
        return None
    text = _REASONS.get((verdict.rule, clause.name))
    values = {"server": verdict.server} | {_FIELDS.get(name, name): value for name, value in clause.operands.items()}
    # A variant can replace a clause with one that compares other values.
    if text is None or not values.keys() >= set(text.fields):
        return None
    return text(**{field: values[field] for field in text.fields})


def _describe_entry(log: Log, index: int) -> str:
    data = log.entry(index).data
    if isinstance(data, Command):
        return PlainEvents.read() if data.op == "get" else in_short(data)
    return PlainEvents.empty_entry() if data is None else PlainEvents.configuration()


def _describe_quorums(node: Node, rules: Rules) -> str:
    counts = [
        PlainEvents.count(needed=rules.quorum.pick(node, voters), voters=len(voters))
        for voters in rules.majorities.pick(node, node.configuration)
    ]
    if len(counts) > 1:
        return PlainEvents.needs_two(server=node.name, new=counts[0], old=counts[1])
    if node.configuration.outgoing_voters:
        return PlainEvents.needs_union(server=node.name, count=counts[0])
    changed = set(node.configuration.voters) ^ set(node.committed_configuration.voters)
    text = PlainEvents.needs_after_one if len(changed) == 1 else PlainEvents.needs
    return text(server=node.name, count=counts[0])
