"""The band of committed entries matches the simulator, in random runs with faults, snapshots and membership changes.

deno receives a room's frames as a browser does. The expected band comes from the servers alone: an entry is committed
from the first moment at which a commitIndex covers it.
"""

import subprocess
import sys
from collections import Counter
from functools import cached_property
from pathlib import Path
from random import Random

import orjson
import pytest

from app.lab.live.broadcast import Broadcast
from raft_core.configuration import Configuration
from raft_core.event import BecameLeader, EntriesApplied
from raft_core.ids import SERVER_NAMES
from raft_core.log import same_entry
from raft_core.script import parse, parse_directive
from raft_core.session import Session
from raft_core.sim.step import Step

SCRIPT = Path(__file__).parents[3] / "js" / "fixtures" / "committed_band.js"
VARIANTS = ("votes_for_any_log", "half_is_enough", "skips_consistency_check", "commit_goes_back", "forgets_sessions")
RUNS = [(seed, "snapshot_every=4" if seed % 2 else "") for seed in range(8)]
RUNS += [(seed, f"variant={name}") for seed, name in enumerate(VARIANTS, 8)]
SERVERS = ("S1", "S2", "S3", "S4", "S5")
STEPS = 700


def random_lines(random):
    one, other = random.sample(SERVERS, 2)
    write = [f"client c{random.randint(1, 4)} put x {random.randint(1, 99)}"]
    voters = " ".join(random.sample(SERVERS, random.randint(3, 5)))
    faults = (f"timeout {one}", f"isolate {one}", f"cut {one}>{other}", "heal", "heal", f"crash {one}")
    changes = (f"reconfigure {voters}", f"add {one}", f"remove {one}")
    power_cut = [f"{verb} {name}" for verb in ("crash", "restart") for name in SERVERS]
    restarts = [f"restart {name}" for name in SERVERS]
    return random.choice([*[write] * 8, *([line] for line in (*faults, *faults, *changes)), power_cut, restarts])


class Run:
    """A random run, with the committed entries and the skipped repeats at each position."""

    def __init__(self, seed, setting):
        self.random = Random(seed)  # noqa: S311
        self.session = Session(parse(f"cluster {' '.join(SERVERS)} seed={seed} {setting}", "random.raft").scenario)
        self.broadcast = Broadcast(self.session)
        self.is_correct = "variant" not in setting
        self.moments = {("main", 0): (self.session.world(self.session.main), (), frozenset())}
        self.play(self.session.main, STEPS)
        self.fork = self.session.fork(self.session.main, STEPS // 2)
        self.moments[self.fork.id, STEPS // 2] = self.moments["main", STEPS // 2]
        self.broadcast.active = self.broadcast.open(self.fork)
        self.play(self.fork, STEPS)

    def play(self, branch, until):
        while branch.last_position < until:
            if self.random.random() < 0.08 or self.session.next_due_us(branch) < 0:
                for line in random_lines(self.random):
                    self.record(branch, self.session.intervene(branch, parse_directive(line)))
            else:
                self.record(branch, self.session.advance(branch, self.session.next_due_us(branch)))
        self.broadcast.active.flush()

    def record(self, branch, step):
        if not isinstance(step, Step):
            return
        self.broadcast.add(step)
        world = self.session.world(branch)
        _, committed, repeats = self.moments[branch.id, step.position - 1]
        known = len(committed)
        for server in world.members():
            committed += tuple(server.node.log.whole.entries(len(committed) + 1, server.node.commit_index))
        for event in step.events:
            if isinstance(event, EntriesApplied):
                repeats |= {index for index in event.repeated if index > known}
            if isinstance(event, BecameLeader) and self.is_correct and committed and event.term > committed[-1].term:
                # The band's label promises this.
                assert world.server(event.server).node.log.last_index >= len(committed)
        self.moments[branch.id, step.position] = world, committed, repeats

    @cached_property
    def steps(self):
        return {
            name: [step for frame in stream.frames for step in orjson.loads(frame.text)["steps"]]
            for name, stream in self.broadcast.streams.items()
        }

    def viewer(self, branch, joined):
        """Return the frames of a viewer who joins at a position, and the moments to look at, in random order."""
        steps = self.steps if branch.parent is None else {branch.id: self.steps[branch.id]}
        known = [(name, position) for name, position in self.moments if name in steps and position >= joined]
        return {
            "branches": [one.model_dump() for one in self.broadcast.branches()],
            "keyframe": orjson.loads(self.broadcast.keyframe(branch, joined)),
            "steps": {name: [step for step in own if step["position"] > joined] for name, own in steps.items()},
            "ask": [(branch.id, joined), *self.random.sample(known, len(known) // 3)],
        }


def check_captions(server, captions, committed, repeats, seen):
    log = server.node.log
    shown = {caption["index"]: caption for caption in captions}
    for index in range(server.node.snapshot.index + 1, log.last_index + 1):
        entry = log.entry(index)
        if not isinstance(entry.data, Configuration):
            is_repeat = index in repeats and same_entry(entry, committed[index - 1])
            assert (index in shown) == is_repeat
            if is_repeat and shown[index]["detail"].endswith(" again"):
                first = [one.data for one in committed].index(entry.data) + 1
                assert f"at index {first}," in shown[index]["meaning"]
                seen["repeat"] += 1
        elif shown[index]["text"][0] in "+\N{MINUS SIGN}" and shown[index]["detail"] != "learner":
            sign, name = shown[index]["text"][0], shown[index]["text"][1:]
            assert (name in [SERVER_NAMES[voter] for voter in entry.data.voters]) == (sign == "+")
            assert shown[index]["detail"].startswith(f"{len(entry.data.voters)} voter")
            seen["change"] += 1


def check_moment(moment, shown, seen):
    world, committed, repeats = moment
    assert shown["index"] == len(committed)
    seen["forgotten"] += all(server.node.commit_index < len(committed) for server in world.members())
    for server in world.members():
        log, row = server.node.log, shown["rows"][SERVER_NAMES[server.id]]
        held = range(log.base_index + 1, min(log.last_index, len(committed)) + 1)
        differs = next((index for index in held if not same_entry(log.entry(index), committed[index - 1])), None)
        assert (row["end"], row["differsFrom"]) == (differs - 1 if differs else len(committed), differs)
        check_captions(server, row["captions"], committed, repeats, seen)
        seen["outdated"] += differs is not None
        seen["broken"] += differs is not None and differs <= server.node.commit_index
        seen["compacted"] += log.base_index > 0


@pytest.mark.slow
def test_the_band_shows_what_is_committed_to_every_viewer():
    runs = [Run(seed, setting) for seed, setting in RUNS]
    joins = [
        (run, *place) for run in runs for place in ((run.session.main, 0), (run.session.main, 300), (run.fork, 550))
    ]
    viewers = [run.viewer(branch, joined) for run, branch, joined in joins]
    command = [Path(sys.executable).with_name("deno"), "run", "--no-remote", "--no-npm", "--no-lock", SCRIPT]
    output = subprocess.run(command, input=orjson.dumps(viewers), capture_output=True, check=True).stdout
    seen = Counter()
    for (run, _, _), viewer, answers in zip(joins, viewers, orjson.loads(output), strict=True):
        for place, shown in zip(viewer["ask"], answers, strict=True):
            check_moment(run.moments[place], shown, seen)
    assert all(seen[kind] for kind in ("forgotten", "outdated", "broken", "compacted", "repeat", "change")), seen
