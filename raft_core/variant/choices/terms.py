"""Variants that change what becomes of a server's term: in a crash, or when a leader sees a newer one (5.1)."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, Judgement, choosing, with_clause
from raft_core.messages import AppendEntries, Message
from raft_core.node import Durable, Node
from raft_core.role import Leader
from raft_core.rules import Rules, markings
from raft_core.rules.objections import Objections, because
from raft_core.variant.base import choice


def _forget_term(rules: Rules) -> Rules:
    def without_term(node: Node, disk: Durable) -> Durable:
        saved = rules.survives_restart.pick(node, disk)
        return Durable(0, saved.voted_for, saved.log, saved.snapshot)

    says = "votedFor {value.voted_for_name} and the log up to {value.log.last_index}; the term is gone"
    return replace(rules, survives_restart=choosing(rules.survives_restart, without_term, says))


def _take_term_from_log(rules: Rules) -> Rules:
    def with_last_term(node: Node, disk: Durable) -> Durable:
        saved = rules.survives_restart.pick(node, disk)
        return Durable(saved.log.last_term, saved.voted_for, saved.log, saved.snapshot)

    says = "votedFor {value.voted_for_name} and the log up to {value.log.last_index}; its term is the last entry's"
    return replace(rules, survives_restart=choosing(rules.survives_restart, with_last_term, says))


def _lead_on(rules: Rules) -> Rules:
    clause = Clause[Node, Message](
        "newer_term",
        "5.1",
        "Is it a follower or a candidate?",
        lambda node, message: not isinstance(node.role, Leader),
        "{node.name} is {node.role_words}",
        "{node.name} is {node.role_words}",
        marks=markings.role,
    )
    return replace(rules, steps_down=with_clause(rules.steps_down, clause))


def _ignore_newer_terms(rules: Rules) -> Rules:
    def term(node: Node, message: Message) -> int:
        return node.current_term if isinstance(node.role, Leader) else rules.observed_term.pick(node, message)

    # Only a leader still has an older term here. If it accepted the entries, it would follow their sender after all.
    known_term = Clause[Node, AppendEntries](
        "known_term",
        "5.1",
        "Has it adopted the sender's term?",
        lambda node, request: request.term <= node.current_term,
        "{request.term} ≤ {node.current_term}",
        "{request.term} > {node.current_term}",
        objection=lambda node, request: because(Objections.leads, server=node.name),
        marks=markings.terms,
    )
    old = rules.accepts_entries
    return replace(
        _lead_on(rules),
        observed_term=choosing(rules.observed_term, term, rules.observed_term.says.text),
        accepts_entries=Judgement(old.name, old.title, old.source, old.subjects, (known_term, *old.clauses)),
    )


CHOICES: Final = (
    choice("forgets_only_term", "Keeps its term only in memory", "Figure 2", "election_safety", _forget_term),
    choice(
        "term_from_log", "Restarts in the term of its last entry", "Figure 2", "election_safety", _take_term_from_log
    ),
    choice("leader_adopts_terms", "Adopts a newer term and continues to lead", "5.1", "election_safety", _lead_on),
    choice("leader_ignores_terms", "Ignores newer terms while it leads", "5.1", "liveness", _ignore_newer_terms),
)
