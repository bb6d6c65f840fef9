"""`orbital-raft bench --why`: the time that an answer to *Why?* takes from the server."""

from itertools import cycle
from statistics import median, quantiles
from time import process_time
from typing import Final

from app.lab.live.room import KEPT_WORLDS
from raft_core.causes.answer import ask_why
from raft_core.causes.model import Subject
from raft_core.script import parse, parse_directive
from raft_core.session import Session
from raft_core.sim.intervention import Intervention

EVENTS: Final = 10_000
SERVERS_EVERY: Final = 100
"""The number of events after which each server and its last entry are asked about."""
PAUSE_US: Final = 10_000_000
ACTIONS: Final = (
    *("partition S1 S2 | S3 S4 S5", "client c1 put x 1 to=S1", "client c2 put x 2 to=S3", "heal"),
    *("crash S3", "crash S4", "client c3 put x 3", "restart S3", "restart S4", "isolate S5", "heal"),
)


def main() -> int:
    """Ask about every event of a run that keeps as few worlds as a room does, and print the times of the answers."""
    session = Session(parse("cluster S1 S2 S3 S4 S5 timing=classroom").scenario, KEPT_WORLDS)
    branch = session.main
    actions = cycle(action for action in map(parse_directive, ACTIONS) if isinstance(action, Intervention))
    while branch.last_position < EVENTS:
        until_us = branch.now_us + PAUSE_US
        while session.advance(branch, until_us):
            pass
        session.intervene(branch, next(actions))
    last, times_ms = branch.last_position, []
    subjects = [Subject(position, now=last) for position in range(1, last + 1)]
    for position in range(1, last, SERVERS_EVERY):
        for server in session.timeline.world(branch, position).members():
            subjects += [Subject(position, server.id), Subject(position, server.id, server.node.log.last_index)]
    for subject in subjects:
        began = process_time()
        if ask_why(session, branch, subject):
            times_ms.append((process_time() - began) * 1_000)
    figures = median(times_ms), quantiles(times_ms, n=20)[-1], max(times_ms)
    print(f"{len(times_ms)} subjects with answers in {last} events, in ms of processor time")
    print("median {:.1f}, 95th percentile {:.1f}, slowest {:.1f}".format(*figures))
    return 0
