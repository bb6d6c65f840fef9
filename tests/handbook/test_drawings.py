"""The grid of the proof of Leader Completeness agrees with an enumeration of the states of three servers."""

import re
from collections import defaultdict
from itertools import permutations

import pytest

from app.common.data import data_folder
from app.learning.handbook.drawings import DRAWINGS, judge_endings

COMMON = (1,)


def grants_vote(voter_log, log):
    return (log[-1], len(log)) >= (voter_log[-1], len(voter_log))


def has_booking(log, booked):
    return log[:3] == (*COMMON, booked, booked)


def list_moves(servers, last_term, booked):
    """Yield the servers and the latest term after each election, append, and copy of a leader's first entries."""
    for (term, log, leads), (other_term, other_log, _), third in set(permutations(servers)):
        if last_term < 5 and grants_vote(other_log, log):
            # A term may be skipped, because its election fails.
            for new in range(last_term + 1, 6):
                yield ((new, log, True), (new, other_log, False), third), new
        if leads and len(log) < 4 and (term != booked or log == COMMON or log[1] == booked):
            yield ((term, (*log, term), True), (other_term, other_log, _), third), last_term
        if leads and other_term <= term:
            for sent in (log[:length] for length in range(1, len(log) + 1)):
                merged = other_log if other_log[: len(sent)] == sent else sent
                yield ((term, log, True), (term, merged, False), third), last_term


def enumerate_outcomes(booked):
    """Return what a candidate for term 6 can come to, by the end of its log, once term 4 has counted the booking."""
    start = (((1, COMMON, False), (1, COMMON, False), (1, COMMON, True)), 1, False)
    seen, waiting, outcomes = {start}, [start], defaultdict(set)
    while waiting:
        servers, last_term, is_counted = waiting.pop()
        for (_, log, _), (_, voter_log, _) in permutations(servers, 2) if is_counted else ():
            lacks = "lost" if grants_vote(voter_log, log) else "refused"
            outcomes[log[-1], len(log)].add("has" if has_booking(log, booked) else lacks)
        for moved, term in list_moves(servers, last_term, booked):
            holders = [leads for at, log, leads in moved if at == 4 and has_booking(log, booked)]
            counts = is_counted or (len(holders) >= 2 and any(holders))
            # The winner is to be the first leader after term 4 that lacks the booking.
            if any(at == 5 and leads and not has_booking(log, booked) for at, log, leads in moved):
                continue
            if (state := (tuple(sorted(moved)), term, counts)) not in seen:
                seen.add(state)
                waiting.append(state)
    return outcomes


@pytest.mark.parametrize(("booked", "losing_terms"), [(4, set()), (2, {3})])
def test_the_grid_agrees_with_an_enumeration(booked, losing_terms):
    found = enumerate_outcomes(booked)
    endings = judge_endings(booked)
    assert len(endings) == 15
    for ending in endings:
        outcomes = found[ending["last_term"], ending["length"]] or {"impossible"}
        assert outcomes == {ending["outcome"]} or ending["outcome"] == "lost" in outcomes, ending
    assert {ending["last_term"] for ending in endings if ending["outcome"] == "lost"} == losing_terms
    refused = {(ending["last_term"], ending["length"]) for ending in endings if ending["outcome"] == "refused"}
    assert (booked, 2) in refused, "some log must be refused only for being shorter"


def test_the_browser_knows_every_drawing():
    source = (data_folder("static") / "js/views/drawings/drawings.js").read_text(encoding="utf-8")
    assert re.findall(r'^  "([\w-]+)": create', source, re.MULTILINE) == list(DRAWINGS)
