"""Tests for the explanation of why a run is making no progress at the end of its log."""

import re

import pytest

from raft_core.observe.stuck import why_stuck
from tests.importing.logs import CLUSTER, GOOD, entry, log, observed


def line(node, term=None, role=None, **fields):
    known = {"node": node, "term": term, "role": role, **fields}
    return {name: value for name, value in known.items() if value is not None}


NODES = CLUSTER["cluster"]
ONE = log(1, entry(1, "x 1"))
CHANGE = log(1, {"term": 1, "servers": ["n1", "n2"]})
LED = (CLUSTER, line("n1", 1, "candidate", vote="n1"), line("n2", 1, vote="n1"), line("n1", role="leader"))
APPENDED = (*LED, line("n1", log=ONE, commit=0))
OLD_ENTRY = (
    CLUSTER,
    *[line(node, 1, log=ONE) for node in NODES],
    line("n1", 3, "candidate", vote="n1"),
    *[line(node, 3, vote="n1") for node in NODES[1:]],
    line("n1", role="leader"),
)
BEHIND = (line("n2", 1, log=ONE), line("n1", 5, "candidate", vote="n1"), line("n2", 5), line("n1", log=log(1)))
STUCK = {
    "an old term's entry on a majority": ("5.4.2", OLD_ENTRY),
    "an own entry after it": (
        "5.3",
        [*OLD_ENTRY, line("n1", log=log(2, entry(3, "x 2")), commit=0), line("n2", log=ONE)],
    ),
    "followers lack the entry": ("5.3", [*APPENDED, line("n2", log=log(1)), line("n3", stop=True)]),
    "a follower has a later term": ("5.3 5.1", [*APPENDED, line("n2", 4), line("n3", 1)]),
    "the leader misses a commit": ("5.3", [*APPENDED, line("n2", log=ONE), line("n1", note="heartbeat")]),
    "the candidate's log is behind": ("5.2 5.4.1", [CLUSTER, *BEHIND]),
    "a split vote": ("5.2", [CLUSTER, *[line(node, 2, "candidate", vote=node) for node in NODES]]),
    "a candidate with a majority": ("5.2", LED[:3]),
    "no first candidate": ("5.2", [CLUSTER, line("n1", 0, "follower"), line("n2", 0)]),
    "no later candidate": ("5.2", [CLUSTER, line("n1", 4, "follower"), line("n2", 4)]),
    "unknown members": ("5.2", [line("n1", 2, "candidate"), line("n2", 1)]),
}
"""The sections of the paper that explain each log."""
NOT_STUCK = {
    "unknown roles": [CLUSTER, line("n1", 4), line("n2", 4)],
    "all is committed": GOOD,
    "nothing is pending": LED,
    "the leader logs no commits": [*LED, line("n1", log=ONE)],
    "nobody logs commits": [*LED, line("n1", log=ONE), line("n2", log=ONE)],
    "the leader has not logged since": [*APPENDED, line("n2", log=ONE)],
    "the voters have changed": [*LED, line("n1", log=CHANGE, commit=0), line("n3", log=CHANGE)],
    "all have stopped": [CLUSTER, line("n1", 1, "leader"), *[line(node, stop=True) for node in NODES]],
}


@pytest.mark.parametrize("name", STUCK)
def test_a_lack_of_progress_is_explained(name, transcript):
    sections, lines = STUCK[name]
    (sentence,) = why_stuck(observed(*lines))
    assert re.findall(r"\((5[\d.]+)\)", sentence) == sections.split()
    transcript.add(sentence)


@pytest.mark.parametrize("name", NOT_STUCK)
def test_nothing_is_explained_unless_the_log_shows_a_lack_of_progress(name):
    assert why_stuck(observed(*NOT_STUCK[name])) == []
