"""The line that says how things stand, and the labels on the stage, are true in runs with random faults.

deno reports what the browser says about a state. A fork of the run then tries it out with writes.
"""

import json
import re
import subprocess
import sys
from collections import Counter
from dataclasses import asdict
from pathlib import Path
from random import Random

import pytest

from raft_core.analysis.status.history import StatusHistory
from raft_core.event import BecameLeader, ClientCompleted, MessageDelivered
from raft_core.ids import SERVER_NAMES, server_number
from raft_core.script import parse, parse_directive
from raft_core.session import Session
from raft_core.trace.document import state_document
from tests.analysis.status.random_runs import SERVERS, random_fault

SCRIPT = Path(__file__).parents[2] / "js" / "fixtures" / "availability.js"
OPTIONS = (
    "",
    "",
    "pre_vote=on",
    "check_quorum=on",
    "pre_vote=on check_quorum=on",
    "snapshot_every=3",
    "leader_stickiness=on",
)
OWN_TIMES = ("link S1-S2 latency=600ms", "disk S3 fsync=150ms", "timer S4 election_timeout=3s..5s", "clock S5 rate=1.1")
SEEDS = 21
FAULTS_PER_RUN = 12
TRIAL_US = 60_000_000
NO_LEADER, TOO_FEW = "No leader can be elected", r"Only (\d) of (\d) (is|are) up"
"""The browser's sentences have no keys. The test fails if one of these no longer occurs."""


def moments(seed):
    """Yield a session, and a position after each of its faults. Some positions are in the middle of an exchange."""
    random = Random(seed)  # noqa: S311
    start = f"cluster {' '.join(SERVERS)} seed={seed} timing=classroom {OPTIONS[seed % len(OPTIONS)]}"
    session = Session(parse(start, "random.raft").scenario)
    branch = session.main
    for line in OWN_TIMES if seed % 4 == 0 else ():
        session.intervene(branch, parse_directive(line))
    for _ in range(FAULTS_PER_RUN):
        until_us = branch.now_us + random.choice((0, 300_000, 1_000_000, 6_000_000))
        while session.advance(branch, until_us):
            pass
        yield session, branch.last_position
        for line in random_fault(random).split("; "):
            session.intervene(branch, parse_directive(line))


def try_writes(session, position):
    """Return the events of a fork in which a new client writes to every server, again and again, until one commits."""
    fork, events = session.fork(session.main, position), []
    names = [SERVER_NAMES[server.id] for server in session.world(fork).members()]
    end_us = fork.now_us + TRIAL_US
    while fork.now_us < end_us and not acknowledged(events):
        for name in names:
            session.intervene(fork, parse_directive(f"client c1{name[1]} put y 1 to={name}"))
        until_us = fork.now_us + 2_000_000
        while step := session.advance(fork, until_us):
            events += step.events
    return events


def acknowledged(events):
    """Return the servers that have told one of the new clients that its write is committed."""
    return {
        SERVER_NAMES[event.server]
        for event in events
        if isinstance(event, ClientCompleted) and event.outcome == "ok" and event.client != "c1"
    }


def check_line(said, events, world):
    assert bool(acknowledged(events)) == (said["verdict"] != "stuck") or said["verdict"] == "unknown"
    if NO_LEADER in said["says"]:
        assert not any(isinstance(event, BecameLeader) for event in events)
    if count := re.match(TOO_FEW, said["says"]):
        up = {server.id for server in world.members() if server.up}
        voters = [set(server.node.configuration.voters) for server in world.members()]
        assert (int(count[1]), int(count[2])) in [(len(some & up), len(some)) for some in voters]


def check_labels(said, events, world):
    for name, short in said["leaders"].items():
        if short is None:
            continue
        leader = server_number(name)
        others = [server.id for server in world.members() if server.up and server.id != leader]
        listeners = [other for other in others if not world.network.is_cut(leader, other)]
        repliers = [other for other in listeners if not world.network.is_cut(other, leader)]
        counted = listeners if short["lacks"] == "listeners" else repliers
        assert sorted(short["ids"]) == sorted(SERVER_NAMES[server] for server in (leader, *counted))
    side_of = {name: number for number, side in enumerate(said["sides"]) for name in side["ids"]}
    for event in events:
        if isinstance(event, MessageDelivered) and event.number > world.messages_sent:
            assert side_of[SERVER_NAMES[event.message.source]] == side_of[SERVER_NAMES[event.message.target]]
    if said["verdict"] in ("commits", "elects") and len(said["sides"]) > 1:
        assert all(said["sides"][side_of[name]]["look"] == "majority" for name in acknowledged(events))


@pytest.mark.slow
def test_the_lab_says_truly_whether_writes_can_commit():
    cases = [case for seed in range(SEEDS) for case in list(moments(seed))]
    worlds = [session.timeline.world(session.main, position) for session, position in cases]
    command = [Path(sys.executable).with_name("deno"), "run", "--no-remote", "--no-npm", "--no-lock", SCRIPT]
    statuses = [
        StatusHistory(world, each.checks(each.main)).latest for (each, _), world in zip(cases, worlds, strict=True)
    ]
    states = json.dumps(
        [
            state_document(world, [], "yes") | {"status": asdict(status)}
            for world, status in zip(worlds, statuses, strict=True)
        ]
    )
    output = subprocess.run(command, input=states, capture_output=True, text=True, check=True).stdout
    seen = Counter()
    for (session, position), world, said in zip(cases, worlds, json.loads(output), strict=True):
        events = try_writes(session, position)
        try:
            check_line(said, events, world)
            check_labels(said, events, world)
        except AssertionError as error:
            error.add_note(f"seed {world.settings.seed}, position {position}: {said}")
            raise
        seen.update([said["verdict"], *(short["lacks"] for short in said["leaders"].values() if short)])
        seen["two configurations"] += said["hasRivals"]
    assert min(seen[case] for case in ("commits", "elects", "stuck", "listeners", "replies", "two configurations")) >= 3
    assert all(any(re.search(words, said["says"]) for said in json.loads(output)) for words in (NO_LEADER, TOO_FEW))
    assert seen["unknown"] < len(cases) * 0.4
