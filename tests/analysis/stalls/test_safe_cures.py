"""Advice without a warning does no harm when it is followed, and unsafe advice is a last resort."""

from collections import Counter
from itertools import combinations, permutations
from random import Random

import pytest

from app.cli import main
from raft_core import parse, run
from raft_core.analysis.facts.durations import timing_of
from raft_core.analysis.facts.losses import find_losses
from raft_core.analysis.facts.reach import leaders_of
from raft_core.analysis.facts.removal import removed_servers
from raft_core.analysis.stalls.texts import Attempts, Cures, Stalls
from raft_core.event import BecameLeader
from raft_core.script import parse_directive
from raft_core.sim.intervention import InvokeClient, SetSetting
from tests.analysis.stalls.clusters import LED, THREE
from tests.analysis.stalls.diagnoses import (
    CASES,
    diagnose_end,
    diagnose_script,
    find_sentences,
    list_advice,
    list_cures,
    list_explanations,
    name_removed,
    read_case,
)
from tests.analysis.why.random_runs import play
from tests.phrases import list_keys, list_values

CLUSTERS_PER_CASE = 20
OWN_TIMEOUTS = "server S1 election_timeout=400ms..800ms; server S2 election_timeout=400ms..800ms"
MISSED = f"{THREE}; timeout S1; run 500ms; crash S2; client c1 put x 1; run until c1.last = ok; crash S1; wipe S1"
LONGER = "election_timeout=350ms..700ms"


def for_all(form):
    return "; ".join(form.format(server) for server in ("S1", "S2", "S3"))


REPORTED = {
    "second-voter-never-answers": ["heal S1-S2"],
    "members-return-empty": ["restart S3"],
    "all-disks-slow": ["disk S1 fsync=1ms..2ms; disk S2 fsync=1ms..2ms", "set election_timeout=1250ms..2500ms"],
    "snapshot-loop": ["heal S1-S3", "set snapshot_trailing=200", "set snapshot_chunk=16"],
}
CAUSES = {
    "wiped": (f"{MISSED}; crash S3; restart S1; run 2s", Stalls.wiped, ["restart S3"]),
    "unsafe wait": (f"{MISSED}; pause S3; restart S1; restart S2", Cures.waiting_harms, ["resume S3; crash S1"]),
    "no copy left": (f"{MISSED}; crash S3; wipe S3; restart S2; run 1s", Stalls.wiped, ["restart S1"]),
    "own timeouts": (
        f"{THREE} latency=100ms; {for_all('server {} election_timeout=20ms..30ms')}; run 1s",
        Stalls.slow_messages,
        [f"set {LONGER}; {for_all('timer {} ' + LONGER)}"],
    ),
    "slow link": (
        f"{THREE}; {LED}; crash S1; link S2-S3 latency=250ms; run 2s",
        Stalls.slow_messages,
        ["heal S2-S3", "set election_timeout=800ms..1600ms"],
    ),
    "wiped follower": (
        f"{THREE}; {LED}; crash S3; wipe S3; restart S3; run 1s",
        Stalls.follower_wiped,
        ["crash S1; restart S1"],
    ),
    "all wiped": (f"{THREE}; {LED}; {for_all('crash {0}; wipe {0}; restart {0}')}; run 1s", Stalls.wiped, ["force S1"]),
    "blocking disks": (
        f"{THREE} blocking_disk=on; {LED}; disk S2 hang; disk S3 hang; client c2 put k 2; run 100ms",
        Attempts.disk_stopped,
        ["disk S2 fsync=1ms..2ms"],
    ),
    "CheckQuorum": (
        f"cluster S1 S2 check_quorum=on latency=100ms; {OWN_TIMEOUTS}; run 2s",
        Stalls.strict_quorum,
        [f"set {LONGER}; timer S1 {LONGER}; timer S2 {LONGER}"],
    ),
    "follower cut off": (f"{THREE} pre_vote=on; {LED}; cut S1-S3; run 1s", Stalls.follower_cut_off, ["heal S1-S3"]),
}
"""A script, the text that names its cause, and its cures."""


@pytest.mark.parametrize("name", REPORTED)
def test_the_transcript_of_a_reported_stall_has_its_cause_and_cures(name, transcript):
    lines = run(parse(read_case(name))).transcript
    assert list_advice(lines) == REPORTED[name]
    transcript.add(*list_explanations(lines))


def test_restarting_the_wiped_server_would_lose_the_write():
    session = play(read_case("advice-followed"))
    assert len(find_losses(session.world(session.main), session.checks(session.main))) == 1


@pytest.mark.parametrize("name", CAUSES)
def test_the_cure_fits_the_cause(name, transcript):
    script, cause, cures = CAUSES[name]
    diagnosis = diagnose_script(script)
    assert list_cures(diagnosis) == cures
    transcript.add(*find_sentences(diagnosis, cause))


@pytest.mark.parametrize("ending", ["restart S2", "restart S1; restart S2; restart S3"])
def test_a_cure_is_not_blamed_for_a_write_that_is_already_gone(ending):
    diagnosis = diagnose_script(f"{MISSED}; crash S3; wipe S3; wipe S2; {ending}; run 3s")
    assert [cure.harm for cure in diagnosis.cures] == [None]


def test_a_lease_that_never_runs_down_is_pointed_out(capsys, transcript):
    main(["import", str(CASES / "lease-never-expires.log")])
    transcript.add(*(line for line in capsys.readouterr().out.splitlines() if " 50 " in line and ">" not in line))
    assert transcript.lines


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
    is_harmed = any(each.property != "liveness" for each in checks.findings[known:]) or find_losses(world, checks)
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
        assert f"S{server}" in name_removed(diagnosis), script
        assert f"S{server}" not in list_values(Stalls.wiped, "server", *diagnosis.summary), script
    if {Stalls.slow_messages.key, Stalls.slow_disk.key, Stalls.rare_heartbeats.key} & {*list_keys(*diagnosis.summary)}:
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
    cures = diagnose_script(random_stall(seed)).cures
    assert cures
    assert restart not in [cure.script for cure in cures]


@pytest.mark.slow
def test_a_cure_outlasts_a_removed_server_whose_disk_delays_its_requests():
    cures = diagnose_script(random_stall(1049)).cures
    assert cures[0].script == "crash S1; crash S2; crash S5"
