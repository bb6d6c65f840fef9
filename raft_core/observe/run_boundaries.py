"""Detection of unmarked boundaries between runs, as in the filtered output of several tests.

A new run starts where every server is back in its first term, and at least one of them contradicts its earlier state.
"""

from bisect import bisect_left
from itertools import pairwise

from raft_core.observe.observation import Observation


def runs_in(lines: list[Observation]) -> list[list[Observation]]:
    """Split observations into runs."""
    bounds = [0]
    places = _places(lines)
    now: dict[str, Observation] = {}
    for at, line in enumerate(lines):
        known = now.get(line.node)
        if _may_begin(line, known) and _is_new_run(lines, places, now, at):
            bounds.append(at)
            now = {}
        now[line.node] = _after(now.get(line.node), line)
    return [lines[first:end] for first, end in pairwise([*bounds, len(lines)])]


def _places(lines: list[Observation]) -> dict[str, list[int]]:
    """Return the indices of each node's lines."""
    places: dict[str, list[int]] = {}
    for at, line in enumerate(lines):
        places.setdefault(line.node, []).append(at)
    return places


def _after(known: Observation | None, line: Observation) -> Observation:
    """Return a node's known term, role and vote after applying `line`."""
    if known is None:
        known = Observation(line.line, line.node, "", term=0, role="follower", vote="")
    is_newer = line.term is not None and line.term != known.term
    return Observation(
        line.line,
        line.node,
        "",
        term=known.term if line.term is None else line.term,
        role=line.role or ("follower" if is_newer else known.role),
        vote=line.vote if line.vote is not None else ("" if is_newer else known.vote),
    )


def _may_begin(line: Observation, known: Observation | None) -> bool:
    """Return whether a line can start a run: a server is back in term 0, or becomes a candidate in term 1."""
    if line.term == 0:
        return known is not None and bool(known.term)
    return line.term == 1 and line.role == "candidate" and (known is None or known.role != "candidate")


def _is_new_run(
    lines: list[Observation], places: dict[str, list[int]], now: dict[str, Observation], first: int
) -> bool:
    """Return whether all known servers start over at `first`, and at least one contradicts its earlier state."""
    contradicts = False
    for node, known in now.items():
        after = bisect_left(places[node], first)
        if after == len(places[node]):
            return False
        line = lines[places[node][after]]
        if line.term is None or line.term > 1 or line.role == "leader":
            return False
        votes_again = line.term == known.term and line.vote and known.vote and line.vote != known.vote
        contradicts |= line.term < (known.term or 0) or bool(votes_again)
    return contradicts
