"""Random runs with partitions, changes of members and several clients, as a room would send them."""

from random import Random

from app.lab.live.broadcast import Broadcast
from raft_core.script import parse, parse_directive
from raft_core.session import Session
from raft_core.sim.step import Step

SERVERS = ("S1", "S2", "S3", "S4", "S5")
OPTIONS = ("", "", "pre_vote=on", "check_quorum=on", "leader_stickiness=on", "snapshot_every=3")


def random_fault(random):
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


def with_client_sides(lines, seed, clients):
    """Return a script's lines, with a partition that names clients before or after some of the requests."""
    random, found = Random(f"sides {seed}"), []  # noqa: S311
    for line in lines:
        asks = line.startswith("client ") and random.random() < 0.6
        order, split = random.sample(SERVERS, 5), random.randint(1, 4)
        sides = [order[:split], order[split:]]
        for client in sorted({*random.sample(clients, 2), *line.split()[1:2]}):
            random.choice(sides).append(client)
        partition = f"partition {' | '.join(map(' '.join, sides))}"
        found += random.choice(([partition, line], [line, "run 1ms", partition])) if asks else [line]
    return found


def random_request(random, value):
    server = random.choice(SERVERS)
    requests = (f"put x {value}", f"put x {value} to={server}", f"get x to={server} read=local", "get x read=index")
    return f"client c{random.randint(1, 3)} {random.choice(requests)}"


def random_run(seed, options="", rounds=8):
    """Return a session and its broadcast. Each round has one fault or repair, and two requests."""
    random = Random(seed)  # noqa: S311
    start = f"cluster {' '.join(SERVERS)} seed={seed} timing=classroom {OPTIONS[seed % len(OPTIONS)]} {options}"
    session = Session(parse(start, "random.raft").scenario)
    broadcast, branch = Broadcast(session), session.main

    def play(script, duration_us):
        for line in script.split("; "):
            if isinstance(step := session.intervene(branch, parse_directive(line)), Step):
                broadcast.add(step)
        until_us = branch.now_us + duration_us
        while step := session.advance(branch, until_us):
            broadcast.add(step)

    play("timeout S1", 3_000_000)
    for number in range(1, 2 * rounds, 2):
        for script in (random_fault(random), random_request(random, number), random_request(random, number + 1)):
            play(script, random.choice((0, 300_000, 1_500_000, 6_000_000)))
    broadcast.active.flush()
    return session, broadcast
