"""The restarts in a service's log after which a server has less than it had stored (Figure 2, persistent state)."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from raft_core.observe.services.hashicorp import HASHICORP
from raft_core.observe.services.line import ServiceLine
from raft_core.observe.services.servers import lines_by

_OWN_STATE: Final = re.compile(
    r"\[logterm: (\d{1,20}), index: (\d{1,20})(?:, vote: ([0-9a-f]{1,16}))?\] (?:cast|sent|rej)"
)
"""The last entry and the vote of the server that prints a line of etcd's library about an election."""
_VOTE_TERM: Final = re.compile(r"\] at term (\d{1,20})\b")
_STORED: Final = re.compile(r"\b(commit|last ?index|last ?term)\"?(?:: |=)(\d{1,20})\b")


@dataclass(slots=True, frozen=True)
class StorageLoss:
    """A `line` which shows that its server has restarted without what it had in the line `before`.

    A server may print a term or a vote just before it stores them, so a loss alone violates nothing. If the server
    has led in the term, it had stored both, and `violates` may name a property.
    """

    before: ServiceLine
    line: ServiceLine
    says: str
    violates: str = ""


def find_losses(lines: Sequence[ServiceLine]) -> list[StorageLoss]:
    """Return what each restart has lost, in the order of the lines."""
    found = [
        loss
        for server, own in lines_by(lines, lambda line: line.server).items()
        if server
        for find in (_find_lost_terms, _find_lost_votes, _find_lost_entries)
        for loss in find(own)
    ]
    places = {line.number: place for place, line in enumerate(lines)} if found else {}
    return sorted(found, key=lambda loss: places[loss.line.number])


def _find_lost_terms(lines: Sequence[ServiceLine]) -> Iterator[StorageLoss]:
    """Yield the first line after each start whose term is lower than an earlier one."""
    highest: ServiceLine | None = None
    has_started, led = False, 0
    for line in lines:
        has_started = has_started or line.kind == "start"
        if "term" not in line.values or not (line.kind in ("start", "role", "vote") or line.claims_to_lead):
            continue
        term, earlier = int(line.values["term"]), int(highest.values["term"]) if highest else 0
        # hashicorp/raft's candidate prints the next term, which it enters only after winning a pre-vote.
        is_proposal = line.library == HASHICORP.name and line.values.get("role") == "candidate"
        if highest and has_started and (term < earlier or (is_proposal and term <= led)):
            stored = term - is_proposal
            says = f"restarted in term {stored} after it had reached term {earlier}, so it lost its saved term and vote"
            yield StorageLoss(highest, line, says, "monotonic_term" if stored < led else "")
            highest, led = line, 0
        elif term > earlier:
            highest = line
        has_started, led = False, term if line.claims_to_lead else led


def _find_lost_votes(lines: Sequence[ServiceLine]) -> Iterator[StorageLoss]:
    """Yield the lines that show no vote in a term in which their server had voted, even for itself, before a start."""
    votes: dict[str, ServiceLine] = {}
    stored: dict[str, ServiceLine] = {}
    for line in lines:
        state, term = _OWN_STATE.search(line.text), _VOTE_TERM.search(line.text)
        if line.kind == "start":
            # A lower term is reported as such.
            stored = {each: vote for each, vote in votes.items() if each == line.values.get("term")}
        elif state and term and state[3] == "0" and (vote := stored.pop(term[1], None)):
            says = f"has no vote in term {term[1]} after a restart, so it lost its saved vote"
            votes_again = vote.claims_to_lead and line.kind == "vote"
            yield StorageLoss(vote, line, says, "one_vote_per_term" if votes_again else "")
        is_own_vote = line.claims_to_lead or line.values.get("role") == "candidate"
        if (line.kind == "vote" or is_own_vote) and "term" in line.values:
            votes = {line.values["term"]: line}


def _find_lost_entries(lines: Sequence[ServiceLine]) -> Iterator[StorageLoss]:
    """Yield the starts with a log that lacks committed entries, or is a shorter part of what the server had."""
    before: ServiceLine | None = None
    last, commit = (0, 0), 0
    for line in lines:
        if state := _OWN_STATE.search(line.text):
            before, last = line, (int(state[1]), int(state[2]))
        stored = {name.replace(" ", ""): int(value) for name, value in _STORED.findall(line.text)}
        if line.kind != "start" or not stored.keys() >= {"commit", "lastindex", "lastterm"}:
            continue
        term, index = stored["lastterm"], stored["lastindex"]
        # A leader may have replaced entries, but then the log would end in another term.
        if before and (index < commit or (term == last[0] and index < last[1])):
            had = commit if index < commit else last[1]
            says = f"restarted with a log that ends at index {index} after it had index {had}, so it lost saved entries"
            yield StorageLoss(before, line, says)
        before, last, commit = line, (term, index), stored["commit"]
