"""Proofs that no run of Raft leaves a cluster with certain logs.

The proofs use the logs alone. They hold although terms may pass without a leader or without an entry, and although
overwritten entries leave no trace. Logs without such a proof are not necessarily possible: only a run shows that.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from enum import Enum, auto
from itertools import combinations
from typing import TypeAlias

from raft_core.ids import ServerId, server_name
from raft_core.phrase import Text, Texts, listed
from raft_core.practice.histories import Logs, Terms, common_length, log_end
from raft_core.quorum import majority

Place: TypeAlias = tuple[ServerId, int]
"""An entry, as its server and index."""


class ProofTexts(Texts):
    """The sentences of the proofs."""

    decreasing = Text(
        "In {server}'s log, entry {index} from term {term} follows an entry from term {before}. A leader never has "
        "entries from a later term than its own, so the terms in a log never decrease."
    )
    log_matching = Text(
        "{one} and {other} both have an entry from term {term} at index {index}, so their logs must be identical up to "
        "that index (Log Matching, §5.3). But they differ at index {differing}."
    )
    two_leaders = Text(
        "The entries from term {term} start at index {first} on {one}, but at index {second} on {other}. A term has "
        "only one leader, and it only appends, so its entries can't start at two different indices (§5.2, §5.3)."
    )
    elected_empty = Text(
        "The leader of term {term} wrote its first entry at index 1, so its log was empty when it won."
    )
    elected_with = Text(
        "The leader of term {term} wrote its first entry at index {first}, so its log ended with entry {index} from "
        "term {last_term} when it won."
    )
    entry = Text("entry {index} of {server}")
    refusers = Text(
        "But {entries} are from earlier terms and are more up to date than that log. No log can hold two of them, so "
        "{count} different servers had them at the time, and each would have refused its vote."
    )
    refuser = Text(
        "But {entry} is from an earlier term and is more up to date than that log. Some server had it at the time and "
        "would have refused its vote."
    )
    too_few = Text("That leaves at most {votes} of the {size} votes, which isn't a majority (§5.4.1).")


class Rule(Enum):
    """The property of Raft that a proof relies on."""

    TERMS_INCREASE = auto()
    LOG_MATCHING = auto()
    ONE_LEADER = auto()
    ELECTION_RESTRICTION = auto()


@dataclass(frozen=True)
class Proof:
    """A contradiction. `entries` are all that take part in it, and `main` is the one that an answer key names."""

    rule: Rule
    main: Place
    entries: frozenset[Place]
    sentences: tuple[str, ...]


def find_proofs(logs: Logs) -> list[Proof]:
    """Return the proofs that these logs are impossible, the simplest first."""
    # The argument about elections needs logs that agree on what each leader wrote.
    return [*_decreasing_terms(logs), *_disagreements(logs)] or list(_unelectable_leaders(logs))


def log_when_elected(logs: Logs, term: int) -> Terms:
    """Return the log with which the leader of a term won. Some log must have an entry of that term."""
    return next(log[: log.index(term)] for log in logs if term in log)


def _decreasing_terms(logs: Logs) -> Iterator[Proof]:
    for server, log in enumerate(logs, 1):
        pairs = [pair for pair in combinations(range(1, len(log) + 1), 2) if log[pair[0] - 1] > log[pair[1] - 1]]
        if pairs:
            index = min(later for _, later in pairs)
            says = ProofTexts.decreasing(
                server=server_name(server), index=index, term=log[index - 1], before=log[index - 2]
            )
            entries = frozenset((server, each) for pair in pairs for each in pair)
            yield Proof(Rule.TERMS_INCREASE, (server, index), entries, (says,))


def _disagreements(logs: Logs) -> Iterator[Proof]:
    """Yield a proof for each two logs that have entries of one term after different prefixes."""
    for (one, first), (other, second) in combinations(enumerate(logs, 1), 2):
        name, other_name = server_name(one), server_name(other)
        for term in sorted(set(first) & set(second)):
            starts = first.index(term), second.index(term)
            if first[: starts[0]] == second[: starts[1]]:
                continue
            pairs = list(enumerate(zip(first, second, strict=False), 1))
            shared = [index for index, terms in pairs if terms == (term, term)]
            differing = [index for index, terms in pairs if terms[0] != terms[1] and index <= max(starts)]
            entries = {(server, index) for server in (one, other) for index in differing}
            entries |= {place for place in entries_of(logs, term) if place[0] in (one, other)}
            if shared:
                says = ProofTexts.log_matching(
                    term=term, index=shared[0], differing=differing[0], one=name, other=other_name
                )
                yield Proof(Rule.LOG_MATCHING, (other, shared[0]), frozenset(entries), (says,))
            else:
                says = ProofTexts.two_leaders(
                    term=term, first=starts[0] + 1, second=starts[1] + 1, one=name, other=other_name
                )
                yield Proof(Rule.ONE_LEADER, (other, starts[1] + 1), frozenset(entries), (says,))


def _unelectable_leaders(logs: Logs) -> Iterator[Proof]:
    """Yield a proof for each term whose leader cannot have had a majority.

    A server handles terms in increasing order, so every run has the same result as one in which the terms do not
    overlap. An entry of an earlier term that still exists was then in some log during the election, because only a
    server that has an entry can pass it on. It need not be the server that has it now (Figure 8). But entries that
    cannot be in one log were on different servers, and each of those refuses a candidate that is less up to date.
    """
    for term in sorted({term for log in logs for term in log}):
        own = log_when_elected(logs, term)
        earlier = {server: tuple(each for each in log if each < term) for server, log in enumerate(logs, 1)}
        ahead = {log: server for server, log in earlier.items() if log_end(log) > log_end(own)}
        tips = [log for log in ahead if not any(common_length(log, other) == len(log) < len(other) for other in ahead)]
        if len(logs) - len(tips) >= majority(len(logs)):
            continue
        written = entries_of(logs, term)
        entries = {*written, *((server, len(own)) for server, _ in written if own)}
        for server, log in earlier.items():
            entries |= {(server, index) for index, each in enumerate(log, 1) if (each, index) > log_end(own)}
        elected = ProofTexts.elected_empty(term)
        if own:
            elected = ProofTexts.elected_with(term=term, first=len(own) + 1, index=len(own), last_term=own[-1])
        places = sorted((ahead[log], len(log)) for log in tips)
        named = listed([ProofTexts.entry(index=index, server=server_name(server)) for server, index in places])
        refusers = ProofTexts.refusers(entries=named, count=len(tips)) if len(tips) > 1 else ProofTexts.refuser(named)
        too_few = ProofTexts.too_few(votes=len(logs) - len(tips), size=len(logs))
        yield Proof(Rule.ELECTION_RESTRICTION, written[0], frozenset(entries), (elected, refusers, too_few))


def entries_of(logs: Logs, term: int) -> list[Place]:
    """Return the places of all entries of a term."""
    return [(server, index) for server, log in enumerate(logs, 1) for index, each in enumerate(log, 1) if each == term]
