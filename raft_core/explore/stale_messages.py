"""Stories about stale replies, acknowledgements, snapshot chunks and retries."""

from raft_core.event import BecameLeader, CommitAdvanced, EntriesTruncated, Event
from raft_core.explore.scene import Follow, Scene
from raft_core.ids import ServerId
from raft_core.sim.intervention import (
    ChangeLink,
    Crash,
    CutLink,
    ExpireElectionTimer,
    HealEverything,
    HealLink,
    Intervention,
    InvokeClient,
    Isolate,
    Partition,
    Restart,
)


def read_from_the_old(leader: ServerId, reads: tuple[str, ...]) -> Follow:
    """Write to a new leader, and read from the old one once the write commits."""

    def follow(scene: Scene, event: Event) -> Intervention | None:
        if not isinstance(event, (BecameLeader, CommitAdvanced)) or event.server == leader:
            return None
        idle = scene.idle_clients()
        if not idle or all(server.id != event.server for server in scene.leaders()):
            return None
        if isinstance(event, BecameLeader):
            return InvokeClient(idle[0], "put", "x", f"p{scene.world.position}", to=event.server)
        return InvokeClient(idle[-1], "get", "x", read=scene.random.pick(reads), to=leader)

    return follow


def slow_answers(scene: Scene) -> None:
    """Delay all messages to a leader, then cut its links to some or all other servers."""
    leaders = scene.leaders()
    if not leaders:
        return
    leader, random, settings = leaders[0].id, scene.random, scene.world.settings
    others = scene.others(leader)
    if not others:
        return
    late_us = settings.election_timeout[0] * random.pick((50, 80, 150, 250)) // 100
    for other in others:
        scene.later(0, ChangeLink(other, leader, one_way=True, latency=(late_us, late_us)))
    forgotten = others if random.happens(50) else [random.pick(others)]
    for other in forgotten:
        scene.later(random.between(8, 20), CutLink(leader, other, one_way=True))
    reads = ("lease", "lease", "index") if settings.leader_stickiness else ("index",)
    scene.follows.append(read_from_the_old(leader, reads))
    scene.later(100, HealEverything())


def back_in_office(scene: Scene) -> None:
    """Replicate a leader's entries to one follower, have another leader overwrite them, and re-elect the first.

    The follower's acknowledgements may be in flight throughout. In its second term, the leader reaches only one server,
    so every stale acknowledgement matters.
    """
    leaders = scene.leaders()
    if not leaders or len(leaders[0].node.configuration.voters) < 5:
        return
    leader, random = leaders[0].id, scene.random
    friend, rival, *rest = random.shuffled(scene.others(leader))
    if random.happens(70):
        late_us = scene.world.settings.election_timeout[0] * random.pick((2, 4, 8))
        scene.later(0, ChangeLink(friend, leader, one_way=True, latency=(late_us, late_us)))
    scene.later(0, Partition(((leader, friend), (rival, *rest))))
    for client in ("c1", "c2"):
        scene.later(1, InvokeClient(client, "put", "x", f"{client} of old", to=leader))
    scene.later(12, ExpireElectionTimer(rival))
    scene.later(120, HealEverything())

    def follow(scene: Scene, event: Event) -> Intervention | None:
        if isinstance(event, BecameLeader) and event.server == rival:
            # Cutting the link would drop the follower's messages that are in flight.
            for other in (rival, *rest):
                scene.later(1, HealLink(leader, other))
            return CutLink(leader, friend, one_way=True)
        if isinstance(event, EntriesTruncated) and event.server == leader:
            scene.later(1, ExpireElectionTimer(leader))
            return Isolate(rival)
        if isinstance(event, BecameLeader) and event.server == leader:
            for place, client in enumerate(scene.idle_clients()):
                scene.later(1 + place, InvokeClient(client, "put", "x", f"{client} of new", to=leader))
            return CutLink(leader, rest[-1])
        return None

    scene.follows.append(follow)


def two_snapshots(scene: Scene) -> None:
    """Send a lagging server chunks out of order, make it lose them, then send chunks of a later snapshot."""
    leaders = scene.leaders()
    if not leaders:
        return
    leader, random, settings = leaders[0].id, scene.random, scene.world.settings
    others = scene.others(leader)
    if not others:
        return
    whom = random.pick(others)
    scene.later(0, Isolate(whom))
    for place in range(1, 20, 3):
        scene.later(place, InvokeClient(random.pick(("c1", "c2")), "put", random.pick(("x", "y")), f"p{place}"))
    scene.later(24, HealEverything())
    late_us = settings.election_timeout[0] * random.pick((50, 100, 300)) // 100
    scene.later(24, ChangeLink(leader, whom, one_way=True, latency=(1_000, late_us), duplicate=3_000))
    for place in range(30, 90, random.between(6, 20)):
        scene.later(place, InvokeClient("c3", "put", "x", f"p{place}"))
        if random.happens(40):
            scene.later(place + 1, Crash(whom))
            scene.later(place + 2, Restart(whom))
    scene.later(120, HealEverything())


def late_retry(scene: Scene) -> None:
    """Crash a leader between storing a command and replying, and have the client retry much later.

    One server misses all of this, and applies the command and its retry at the same time.
    """
    leaders = scene.leaders()
    if not leaders:
        return
    leader, random = leaders[0].id, scene.random
    others = scene.others(leader)
    if not others:
        return
    scene.later(0, Isolate(random.pick(others)))
    scene.later(1, InvokeClient("c1", "append", "x", "v1", to=leader))
    scene.later(random.between(3, 10), Crash(leader))
    scene.later(random.between(11, 20), Restart(leader))
    scene.later(random.between(90, 160), HealEverything())
