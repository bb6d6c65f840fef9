"""Advice without a warning does no harm when it is followed, and unsafe advice is a last resort."""

from collections import Counter
from itertools import combinations, permutations
from pathlib import Path
from random import Random

import pytest

from app.cli import main
from raft_core import parse, run
from raft_core.diagnosis.answer import diagnose
from raft_core.diagnosis.harm import find_lost_writes
from raft_core.diagnosis.reach import leaders_of
from raft_core.diagnosis.removal import removed_servers
from raft_core.diagnosis.timing import timing_of
from raft_core.event import BecameLeader
from raft_core.script import parse_directive
from raft_core.script.run import run_silently
from raft_core.script.stalls import format_diagnosis
from raft_core.sim.intervention import InvokeClient, SetSetting
from tests.diagnosis.clusters import LED, THREE

CASES = Path(__file__).parents[1] / "cases" / "stalls"
CLUSTERS_PER_CASE = 20
OWN_TIMEOUTS = "server S1 election_timeout=400ms..800ms; server S2 election_timeout=400ms..800ms"
MISSED = f"{THREE}; timeout S1; run 500ms; crash S2; client c1 put x 1; run until c1.last = ok; crash S1; wipe S1"


def play(script):
    """Run a script without its transcript, and return the session."""
    return run_silently(parse(script)).session


def diagnose_end(session):
    return diagnose(session, session.main, session.main.last_position)


@pytest.mark.parametrize(
    ("name", "cause", "cures"),
    [
        ("second-voter-never-answers", "adds S2 and raises the majority from 1 to 2", ["heal S1-S2"]),
        ("members-return-empty", "S1 lost its disk", ["restart S3"]),
        (
            "all-disks-slow",
            "S3's disk can take 400ms",
            ["disk S1 fsync=1ms..2ms; disk S2 fsync=1ms..2ms", "set election_timeout=1250ms..2500ms"],
        ),
        (
            "snapshot-loop",
            "S3 gets snapshot after snapshot",
            ["heal S1-S3", "set snapshot_trailing=200", "set snapshot_chunk=16"],
        ),
    ],
)
def test_the_transcript_of_a_reported_stall_has_its_cause_and_cures(name, cause, cures):
    transcript = run(parse((CASES / f"{name}.raft").read_text(encoding="utf-8"))).transcript
    assert cause in "\n".join(transcript)
    advice = [line.rpartition(" [")[2][:-1] for line in transcript if " Then " in line and line.endswith("]")]
    assert advice == cures


def test_restarting_the_wiped_server_would_lose_the_write():
    session = play((CASES / "advice-followed.raft").read_text(encoding="utf-8"))
    assert len(find_lost_writes(session.world(session.main), session.checks(session.main))) == 1


@pytest.mark.parametrize(
    ("script", "says", "cures"),
    [
        (f"{MISSED}; crash S3; restart S1; run 2s", "S1 lost its disk", ["restart S3"]),
        (
            f"{MISSED}; pause S3; restart S1; restart S2",
            "Waiting lets a write commit, but it isn't safe. Warning: this loses 1 acknowledged write: put x 1.",
            ["resume S3; crash S1"],
        ),
        (
            f"{MISSED}; crash S3; wipe S3; restart S2; run 1s",
            "this loses 1 acknowledged write: put x 1.",
            ["restart S1"],
        ),
        (
            f"{THREE} latency=100ms; "
            + "".join(f"server S{n} election_timeout=20ms..30ms; " for n in "123")
            + "run 1s",
            "can take 200ms, but an election timer can expire after 20ms",
            [
                "set election_timeout=350ms..700ms"
                + "".join(f"; timer S{n} election_timeout=350ms..700ms" for n in "123")
            ],
        ),
        (
            f"{THREE}; {LED}; crash S1; link S2-S3 latency=250ms; run 2s",
            "A request and its reply can take 500ms",
            ["heal S2-S3", "set election_timeout=800ms..1600ms"],
        ),
        (f"{THREE}; {LED}; crash S3; wipe S3; restart S3; run 1s", "S3 has lost its disk", ["crash S1; restart S1"]),
        (
            f"{THREE}; {LED}; " + "".join(f"crash S{n}; wipe S{n}; restart S{n}; " for n in "123") + "run 1s",
            "Warning: this loses 1 acknowledged write: put k 1.",
            ["force S1"],
        ),
        (
            f"{THREE} blocking_disk=on; {LED}; disk S2 hang; disk S3 hang; client c2 put k 2; run 100ms",
            "S2 never received the request: S2's disk had stopped.",
            ["disk S2 fsync=1ms..2ms"],
        ),
        (
            f"cluster S1 S2 check_quorum=on latency=100ms; {OWN_TIMEOUTS}; run 2s",
            "CheckQuorum lets a leader wait only 150ms",
            ["; ".join(f"{verb} election_timeout=350ms..700ms" for verb in ("set", "timer S1", "timer S2"))],
        ),
        (f"{THREE} pre_vote=on; {LED}; cut S1-S3; run 1s", "S3 can't exchange messages with S1", ["heal S1-S3"]),
    ],
)
def test_the_cure_fits_the_cause(script, says, cures):
    diagnosis = diagnose_end(play(script))
    assert says in "\n".join(format_diagnosis(diagnosis))
    assert [cure.script for cure in diagnosis.cures] == cures


def test_a_lease_that_never_runs_down_is_pointed_out(capsys):
    main(["import", str(CASES / "lease-never-expires.log")])
    assert "2 has 50 ticks left every time" in capsys.readouterr().out


def test_long_timeouts_of_their_own_do_not_stall_a_cluster():
    servers = "; ".join(f"server S{n} election_timeout={19 + n}s" for n in (1, 2, 3))
    assert run(parse(f"{THREE}; {servers}; expect not stalled and not stuck")).passed


def random_stall(seed):
    """Return a script with confirmed writes that some servers miss, often a removal, and then several faults."""
    random = Random(seed)  # noqa: S311
    names = [f"S{n}" for n in range(1, random.choice((3, 3, 4, 5)) + 1)]
    options = random.choice(
        ("", "", "pre_vote=on", "check_quorum=on", "pre_vote=on check_quorum=on", "snapshot_every=2")
    )
    lines = [f"cluster {' '.join(names)} seed={seed} {options}"]
    if random.random() < 0.25:
        own = random.choice(("40ms..80ms", "60ms..70ms", "400ms..800ms"))
        lines += [
            f"server {name} election_timeout={own}" for name in random.sample(names, random.randint(1, len(names)))
        ]
    lines += ["run 600ms", f"crash {random.choice(names)}", "run 400ms", "client c1 put x 1", "run 300ms"]
    if seed % 3 == 0:
        removed = random.choice(names)
        lines += [f"remove {removed}", "run 100ms", f"restart {removed}"]
    for _ in range(random.randint(2, 5)):
        one, other = random.sample(names, 2)
        faults = (
            *[f"crash {one}", f"crash {one}; wipe {one}", f"crash {one}; wipe {one}; restart {one}"] * 2,
            *[f"restart {one}", f"link {one}-{other} latency=250ms", f"disk {one} fsync=400ms"] * 2,
            *(f"pause {one}", f"isolate {one}", f"cut {one}>{other}", f"disk {one} hang", "set latency=100ms"),
            *("add S6; isolate S6", "add S6; crash S6", f"remove {one}", f"reconfigure {one} {other} S6; crash S6"),
        )
        lines += [random.choice(faults), f"run {random.choice((1, 1, 50, 400))}ms"]
    return "; ".join(lines)


def follow(session, script, timeouts=8, seed=None):
    """Carry out a script on a branch and write to each leader.

    Return whether one confirms, whether nothing is harmed, and the number of leaders elected in each timeout.
    """
    fork = session.fork(session.main, session.main.last_position)
    fork.now_us = session.main.now_us
    known = len(session.checks(fork).findings)
    if seed is not None:
        session.intervene(fork, SetSetting((("seed", str(seed)),)))
    for line in filter(None, script.split("; ")):
        session.intervene(fork, parse_directive(line))
    period_us, clients = timing_of(session.world(fork)).longest_timeout_us, []
    elected = []
    for _ in range(timeouts):
        for leader in leaders_of(session.world(fork)):
            clients.append(f"c{100 + len(clients)}")
            session.intervene(fork, InvokeClient(clients[-1], "put", "new", "1", to=leader.id))
        until_us = fork.now_us + period_us
        elected.append(0)
        while step := session.advance(fork, until_us):
            elected[-1] += sum(isinstance(event, BecameLeader) for event in step.events)
    world, checks = session.world(fork), session.checks(fork)
    is_harmed = any(each.property != "liveness" for each in checks.findings[known:]) or find_lost_writes(world, checks)
    return checks.committed_machine.read("new") is not None, not is_harmed, elected


def list_actions(world):
    names = [server.node.name for server in world.members()]
    each = ("restart {}", "resume {}", "crash {}", "timeout {}", "remove {}", "disk {} fsync=1ms")
    lines = [form.format(name) for form in each for name in names]
    lines += [f"heal {one}-{other}" for one, other in combinations(names, 2)]
    lines += ["heal", "set election_timeout=2s..4s", "set pre_vote=on", "set check_quorum=on"]
    return [line for line in lines if line.startswith("restart") or parse_directive(line).refusal(world) is None]


def check_stall(seed):
    """Follow the advice for a random cluster, and count what it was like."""
    session = play(script := random_stall(seed))
    if any(finding.property != "liveness" for finding in session.checks(session.main).findings):
        return Counter()
    diagnosis = diagnose_end(session)
    safe = [cure for cure in diagnosis.cures if cure.harm is None and "force" not in cure.script]
    assert safe == list(diagnosis.cures) or not safe, script
    for cure in safe:
        assert follow(session, cure.script)[1], (script, cure.says)
        # The diagnosis has not tried this seed.
        _, is_safe, elected = follow(session, cure.script, 30, seed + 1_000)
        assert is_safe, (script, cure.says)
        assert any(not any(elected[start : start + 10]) for start in range(21)), (script, cure.says)
    removed = removed_servers(session.world(session.main)) if diagnosis.is_stalled or diagnosis.is_disrupted else []
    for server in removed:
        assert any(f"S{server}" in each and "removed from the cluster" in each for each in diagnosis.summary), script
        assert f"S{server} lost its disk" not in " ".join(diagnosis.summary), script
    if "an election timer can expire" in " ".join(diagnosis.summary):
        assert any("election_timeout" in cure.script for cure in diagnosis.cures), script
    is_forced = any("force" in cure.script for cure in diagnosis.cures)
    if is_forced:
        for pair in permutations(list_actions(session.world(session.main)), 2):
            assert follow(session, "; ".join(pair), 6)[:2] != (True, True), (script, pair)
    return Counter(
        stalls=diagnosis.is_stalled,
        disrupted=diagnosis.is_disrupted,
        removed=bool(removed),
        behind=bool(diagnosis.behind),
        warned=bool(diagnosis.cures) and not safe,
        forced=is_forced,
        uncured=diagnosis.is_stalled and not diagnosis.cures,
    )


@pytest.mark.slow
@pytest.mark.ci_sample("0")
@pytest.mark.parametrize("first", range(0, 3_000, CLUSTERS_PER_CASE))
def test_advice_without_a_warning_is_safe_and_force_is_the_last_resort(first):
    assert sum(check_stall(seed)["stalls"] for seed in range(first, first + CLUSTERS_PER_CASE)) > 0


@pytest.mark.slow
@pytest.mark.parametrize(("seed", "restart"), [(2817, "restart S2"), (467, "restart S1"), (698, "restart S6")])
def test_a_restart_is_no_cure_if_a_leader_then_lasts_only_with_some_seeds(seed, restart):
    cures = diagnose_end(play(random_stall(seed))).cures
    assert cures
    assert restart not in [cure.script for cure in cures]


@pytest.mark.slow
def test_a_cure_outlasts_a_removed_server_whose_disk_delays_its_requests():
    cures = diagnose_end(play(random_stall(1049))).cures
    assert cures[0].script == "crash S1; crash S2; crash S5"
