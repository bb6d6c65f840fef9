"""The browser's statements about quorums and commits match the engine, in random runs with and without variants.

deno applies the deltas and reports the browser's statements. Each is then tried out on a copy of the server.
"""

import json
import subprocess
import sys
from collections import Counter
from itertools import combinations
from pathlib import Path
from random import Random

import pytest

from raft_core.event import MatchAdvanced
from raft_core.ids import SERVER_NAMES, server_number
from raft_core.protocol.commit import advance_commit
from raft_core.protocol.quorums import tally
from raft_core.reaction import Reaction
from raft_core.role import Candidate, Follower, Leader
from raft_core.script import parse, parse_directive
from raft_core.session import Session
from raft_core.trace.delta import DeltaWriter
from raft_core.trace.document import state_document

SCRIPT = Path(__file__).parents[1] / "js" / "fixtures" / "quorum_statements.js"
VARIANTS = (
    "counts_old_terms",
    "stuck_on_old_terms",
    "half_is_enough",
    "joint_union",
    "learners_count",
    "removed_leader_counts_itself",
    "counts_itself_before_fsync",
    "counts_votes_twice",
)
RUNS = [(seed, "") for seed in range(8)] + [(seed, f"variant={name}") for seed, name in enumerate(VARIANTS, 8)]
SERVERS = ("S1", "S2", "S3", "S4", "S5")
STEPS = 500


def random_directive(random):
    """Return a fault or a request. Frequent elections leave entries of old terms and joint configurations behind."""
    server = random.choice(SERVERS)
    voters = " ".join(random.sample(SERVERS, random.randint(2, 4)))
    write = f"client c{random.randint(1, 9)} put x 1"
    changes = (f"reconfigure {voters}", f"reconfigure {voters}", f"add {server} as=learner", f"remove {server}")
    return random.choice((write, write, f"timeout {server}", f"isolate {server}", "heal", "heal", *changes))


def record(seed, setting):
    """Return a run for the browser, and the (world, server) of each leader or candidate whenever its tally changes."""
    random = Random(seed)  # noqa: S311
    noop = "off" if seed % 4 == 3 else "on"
    start = f"cluster S1 S2 S3 S4 learners=S5 seed={seed} noop={noop} duplicate=10% {setting}"
    session = Session(parse(start, "random.raft").scenario)
    branch = session.main
    writer = DeltaWriter(session.world(branch))
    run, asked = {"state": state_document(writer.world, [], "yes"), "steps": []}, []
    for _ in range(STEPS):
        if random.random() < 0.15:
            session.intervene(branch, parse_directive(random_directive(random)))
        else:
            session.advance(branch, session.next_due_us(branch))
        world = session.world(branch)
        delta = writer.delta(world, [], None)
        has_match = any(isinstance(event, MatchAdvanced) for event in world.events)
        names = [
            name
            for name, change in delta.get("servers", {}).items()
            if (change.keys() & {"votes", "log", "commit_index", "quorums", "own_match_index"} or has_match)
            and world.server(server_number(name)).up
            and not isinstance(world.server(server_number(name)).node.role, Follower)
        ]
        run["steps"].append({"delta": delta, "ask": names})
        asked += [(world, server_number(name)) for name in names]
    return run, asked


def reaction_of(world, server):
    return Reaction(world.server(server).node.copy(), world.rules, world.settings, 0, 0, [], [], None)


def commits(world, server, index, more):
    """Return whether a leader commits an index once the servers in `more` have it too."""
    reaction = reaction_of(world, server)
    node = reaction.node
    for name in more:
        if name == node.name:
            node.durable_index = max(node.durable_index, index)
        else:
            progress = node.role.change(server_number(name))
            progress.match_index = max(progress.match_index, index)
    advance_commit(reaction)
    return node.commit_index >= index


def check_tally(world, server, said):
    """Check that exactly the additional copies that the browser calls enough make the engine commit."""
    node = world.server(server).node
    known = [node.name, *[SERVER_NAMES[peer] for peer in node.role.progress]]
    others = [name for name in known if name not in said["holders"]]
    for size in range(len(others) + 1):
        for more in combinations(others, size):
            is_enough = all(
                group["yes"] + len(set(more) & set(group["voters"])) >= group["needed"] for group in said["groups"]
            )
            assert commits(world, server, said["index"], more) == (is_enough and not said["blocked"]), (said, more)


def check_leader(world, server, said, seen):
    node = world.server(server).node
    first, committable, says = said["first"], said["committable"], said["says"]
    assert (first is None) == (node.commit_index >= node.log.last_index) == says.startswith("Everything")
    if first is None:
        return
    for shown in {one["index"]: one for one in (first, committable, said["ring"]) if one}.values():
        check_tally(world, server, shown)
    assert ("can't commit it" in says) == first["blocked"]
    if committable is not None:
        missing = [group["needed"] - group["yes"] for group in committable["groups"]]
        assert ("each group of voters" in says) == (len(missing) == 2 and max(missing) > 0)
        if len(missing) == 1 and missing[0] > 0:
            assert says.endswith(
                "One more copy will commit it." if missing == [1] else f"{missing[0]} more copies will commit it."
            )
    seen["old term"] += first["blocked"]
    seen["old term counted"] += not first["blocked"] and node.log.term_at(first["index"]) < node.current_term
    seen["joint commit"] += len(first["groups"]) == 2
    seen["learners"] += bool(node.configuration.learners)


@pytest.mark.slow
def test_the_browser_says_what_the_engine_does():
    runs, asked = zip(*[record(seed, setting) for seed, setting in RUNS], strict=True)
    command = [Path(sys.executable).with_name("deno"), "run", "--no-remote", "--no-npm", "--no-lock", SCRIPT]
    output = subprocess.run(command, input=json.dumps(runs), capture_output=True, text=True, check=True).stdout
    seen = Counter()
    for (world, server), said in zip([one for run in asked for one in run], json.loads(output), strict=True):
        role = world.server(server).node.role
        # The browser shows a candidate's own vote before the engine counts it, which is once it is durable.
        own = [server] if isinstance(role, Candidate) and server not in role.votes else []
        counted = tally(reaction_of(world, server), 0, [*own, *role.votes])
        assert said["header"].startswith("Joint") == (len(counted.needed) == 2)
        if len(counted.needed) == 1:
            assert said["header"].endswith(f" {counted.needed[0]}")
        if isinstance(role, Leader):
            check_leader(world, server, said, seen)
        else:
            groups = [(group["yes"], group["needed"]) for group in reversed(said["votes"]["groups"])]
            assert groups == list(zip(counted.counts, counted.needed, strict=True))
            seen["joint election"] += len(groups) == 2
    assert all(seen[kind] for kind in ("old term", "old term counted", "joint commit", "joint election", "learners")), (
        seen
    )
