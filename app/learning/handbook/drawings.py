"""The drawings that a chapter can show, and the data that the server computes for them.

The data is part of the chapter's page, so a drawing needs no request. `static/js/views/drawings` draws them.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import combinations_with_replacement
from typing import Final, Literal, TypedDict

from raft_core.configuration import Configuration
from raft_core.ids import NOBODY
from raft_core.log import NOOP, Entry, Log
from raft_core.messages import RequestVote
from raft_core.node import Durable, Node
from raft_core.rules import RAFT
from raft_core.snapshot import Snapshot

LENGTHS: Final = (2, 3, 4)
"""A candidate's log is shorter than the voter's, as long, or longer."""
COUNTING_TERM: Final = 4
"""The term whose leader finds the booking on a majority."""
WINNING_TERM: Final = 6
BOOKING_TERMS: Final = (COUNTING_TERM, 2)


class CandidateEnding(TypedDict):
    """The result of an election for a candidate whose log ends in this way, with the terms of one such log."""

    last_term: int
    length: int
    outcome: Literal["impossible", "refused", "has", "lost"]
    example: tuple[int, ...]


@dataclass(slots=True, frozen=True)
class Drawing:
    """The name of a drawing, and the JSON data that it needs."""

    name: str
    data: object = None


def judge_endings(booking_term: int) -> list[CandidateEnding]:
    """Return the outcome for each way in which the log of the first leader without the booking could end."""
    logs = list(_possible_logs(booking_term))
    return [
        _judge(last_term, length, [log for log in logs if (log[-1], len(log)) == (last_term, length)], booking_term)
        for last_term in range(WINNING_TERM - 1, 0, -1)
        for length in LENGTHS
    ]


def _voter_log(booking_term: int) -> tuple[int, ...]:
    """Return the terms of a log that ends with the booking, which refuses the fewest candidates.

    Another entry from the booking's term comes before it, so that a log can end in that term and still lack it.
    """
    return 1, booking_term, booking_term


def _possible_logs(booking_term: int) -> Iterator[tuple[int, ...]]:
    """Yield the logs that can exist as long as no leader since `COUNTING_TERM` has lacked the booking."""
    voter_log = _voter_log(booking_term)
    for length in LENGTHS:
        for terms in combinations_with_replacement(range(1, WINNING_TERM), length - 1):
            log = (1, *terms)
            is_from_before = log[-1] < COUNTING_TERM and (booking_term not in log or log[1] == booking_term)
            if is_from_before or log[: len(voter_log)] == voter_log[:length]:
                yield log


def _judge(last_term: int, length: int, logs: list[tuple[int, ...]], booking_term: int) -> CandidateEnding:
    if not logs:
        return CandidateEnding(last_term=last_term, length=length, outcome="impossible", example=())
    voter_log = _voter_log(booking_term)
    lacking = [log for log in logs if log[: len(voter_log)] != voter_log]
    example = min(lacking or logs, key=lambda log: len(set(log)))
    if not _grants_vote(voter_log, last_term, length):
        return CandidateEnding(last_term=last_term, length=length, outcome="refused", example=example)
    return CandidateEnding(last_term=last_term, length=length, outcome="lost" if lacking else "has", example=example)


def _grants_vote(voter_log: tuple[int, ...], last_term: int, length: int) -> bool:
    log = Log()
    for term in voter_log:
        log.append(Entry(term, NOOP, None))
    voter = Node(1, Durable(WINNING_TERM, NOBODY, log, Snapshot.beginning(Configuration((1, 2, 3)))))
    return RAFT.may_grant_vote.holds(voter, RequestVote(2, 1, WINNING_TERM, length, last_term))


_ENDINGS: Final = {term: judge_endings(term) for term in BOOKING_TERMS}
DRAWINGS: Final = {
    drawing.name: drawing
    for drawing in (
        Drawing("register"),
        Drawing("two-phase-commit"),
        Drawing("flp-start"),
        Drawing("flp-swap"),
        Drawing("flp-pause"),
        Drawing("flp-forever"),
        Drawing("entry-history"),
        Drawing("consistency-check"),
        Drawing("shared-voter"),
        Drawing("winner-log", {COUNTING_TERM: _ENDINGS[COUNTING_TERM]}),
        Drawing("figure-8"),
        Drawing("winner-log-earlier-term", _ENDINGS),
    )
}
