"""The line that says how things stand, and the labels on the stage, are true in runs with random faults.

deno reports what the browser says about a state. A fork of the run then tries it out with writes.
"""

import json
import re
import subprocess
import sys
from collections import Counter
from dataclasses import astuple
from pathlib import Path
from random import Random

import pytest

from raft_core.diagnosis.reach import reach_of, working_servers
from raft_core.diagnosis.timing import timing_of
from raft_core.event import BecameLeader, ClientCompleted, MessageDelivered
from raft_core.ids import SERVER_NAMES, server_number
from raft_core.script import parse, parse_directive
from raft_core.session import Session
from raft_core.trace.document import state_document

SCRIPT = Path(__file__).parents[1] / "js" / "fixtures" / "availability.js"
SERVERS = ("S1", "S2", "S3", "S4", "S5")
OPTIONS = ("", "", "pre_vote=on", "check_quorum=on", "pre_vote=on check_quorum=on", "snapshot_every=3")
OWN_TIMES = ("link S1-S2 latency=600ms", "disk S3 fsync=150ms", "timer S4 election_timeout=3s..5s", "clock S5 rate=1.1")
SEEDS = 18
FAULTS_PER_RUN = 12
TRIAL_US = 60_000_000


def random_directive(random):
    one, other = random.sample(SERVERS, 2)
    order = random.sample(SERVERS, 5)
    split = random.randint(1, 2)
    return random.choice(
        (
            *[f"crash {one}", f"restart {one}", f"cut {one}>{other}"] * 3,
            *["heal", "client c1 put x 1", f"partition {' '.join(order[:split])} | {' '.join(order[split:])}"] * 2,
            f"cut {one}-{other}",
            f"isolate {one}",
            "; ".join(f"cut {source}>{one}" for source in SERVERS if source != one),
            f"pause {one}",
            f"resume {one}",
            f"disk {one} {random.choice(('hang', 'full'))}",
            f"link {one}-{other} loss=50%",
            f"timeout {one}",
            f"remove {one}",
            "add S6",
            "add S6 as=learner",
            f"reconfigure {' '.join(order[:3])}",
            f"reconfigure {' '.join(order[:2])} S6",
        )
    )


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
        for line in random_directive(random).split("; "):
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
    if "No leader can be elected" in said["says"]:
        assert not any(isinstance(event, BecameLeader) for event in events)
    if count := re.match(r"Only (\d) of (\d) (is|are) up", said["says"]):
        up = {server.id for server in world.members() if server.up}
        voters = [set(server.node.configuration.voters) for server in world.members()]
        assert (int(count[1]), int(count[2])) in [(len(some & up), len(some)) for some in voters]


def check_model(said, world):
    """Compare the browser's reach and timing with those of the diagnosis."""
    working = working_servers(world)
    assert said["reach"] == {
        SERVER_NAMES[one]: [SERVER_NAMES[other] for other in reach_of(world, one)] for one in working
    }
    assert not working or tuple(said["timing"]) == astuple(timing_of(world))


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
    if said["verdict"] in ("commits", "elects"):
        assert all(said["sides"][side_of[name]]["hasMajority"] for name in acknowledged(events))
    for majority in said["majorities"]:
        owner = world.server(server_number(majority["owner"])).node.configuration
        chosen = {server_number(name) for name in majority["ids"]}
        groups = filter(None, (owner.voters, owner.outgoing_voters))
        assert all(2 * len(chosen & set(voters)) > len(voters) for voters in groups)


@pytest.mark.slow
def test_the_lab_says_truly_whether_writes_can_commit():
    cases = [case for seed in range(SEEDS) for case in list(moments(seed))]
    worlds = [session.timeline.world(session.main, position) for session, position in cases]
    command = [Path(sys.executable).with_name("deno"), "run", "--no-remote", "--no-npm", "--no-lock", SCRIPT]
    states = json.dumps([state_document(world, [], "yes") for world in worlds])
    output = subprocess.run(command, input=states, capture_output=True, text=True, check=True).stdout
    seen = Counter()
    for (session, position), world, said in zip(cases, worlds, json.loads(output), strict=True):
        events = try_writes(session, position)
        try:
            check_model(said, world)
            check_line(said, events, world)
            check_labels(said, events, world)
        except AssertionError as error:
            error.add_note(f"seed {world.settings.seed}, position {position}: {said}")
            raise
        seen.update([said["verdict"], *(short["lacks"] for short in said["leaders"].values() if short)])
        seen["two configurations"] += bool(said["majorities"])
    assert min(seen[case] for case in ("commits", "elects", "stuck", "listeners", "replies", "two configurations")) >= 3
    assert seen["unknown"] < len(cases) * 0.4
