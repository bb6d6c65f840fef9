"""A session with many random faults, for tests of properties that must hold in any run."""

from random import Random

from raft_core.session import Session
from raft_core.settings import Settings
from raft_core.sim.intervention import (
    Crash,
    HealEverything,
    Intervention,
    InvokeClient,
    Isolate,
    Partition,
    Pause,
    Restart,
    Resume,
)
from raft_core.sim.scenario import Scenario

SERVERS = (1, 2, 3, 4, 5)


def chaotic_session(seed: int, rounds: int = 40) -> Session:
    """Run five servers with random faults and writes, on a network that loses and duplicates messages."""
    settings = Settings(seed=seed, loss=500, duplicate=500)
    session = Session(Scenario(SERVERS, settings=settings))
    rng = Random(seed)  # noqa: S311 - not for security
    for number in range(rounds):
        session.intervene(session.main, _anything(rng, number), "test")
        until_us = session.main.now_us + rng.randrange(5_000, 200_000)
        while session.advance(session.main, until_us):
            pass
    return session


def _anything(rng: Random, number: int) -> Intervention:
    server = rng.choice(SERVERS)
    some = [
        Crash(server),
        Restart(server),
        Restart(server),
        Pause(server),
        Resume(server),
        Resume(server),
        Isolate(server),
        Partition((SERVERS[:2], SERVERS[2:])),
        HealEverything(),
        HealEverything(),
        *[InvokeClient(f"c{client}", "put", f"k{client}", str(number)) for client in range(1, 7)],
    ]
    return rng.choice(some)
