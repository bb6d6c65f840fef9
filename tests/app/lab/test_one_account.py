"""The headline, the stage, the logs, the list, *Why?*, the strip and the offline page agree about random runs."""

from collections import Counter
from dataclasses import dataclass
from random import Random

import orjson
import pytest

from app.lab.offline.recording import BranchRecording, Recording
from app.lab.offline.render import tell
from app.learning.explain.why import explain
from raft_core.analysis.facts.losses import find_losses
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.sweep.subjects import list_subjects
from raft_core.analysis.sweep.sweep import Sweep, list_gestures
from raft_core.analysis.why.harms import find_latest_harm
from raft_core.analysis.why.history import History
from raft_core.analysis.why.moments import action_at
from raft_core.analysis.why.waits import find_wait
from raft_core.analysis.work import finish
from raft_core.ids import server_name, server_number
from tests.analysis.status.random_runs import OPTIONS, SERVERS, random_fault, random_request, with_client_sides
from tests.analysis.why.test_waits import check_waits
from tests.app.telling import PROGRAM, broadcast_of, told_of_frames

pytestmark = pytest.mark.slow
SETTINGS = ("", "", "noop=off", "election_timeout=3s", "fsync=0ms latency=300ms", "blocking_disk=on", "loss=10%")
VARIANTS = ("none", "votes_for_any_log", "commits_alone", "none", "half_is_enough", "truncates_always")
OPENINGS = (
    "isolate S5; client c6 put w 1; run 2s; crash S1; heal; timeout S5; run 2s; client c7 put w 2",
    "partition S1 S2 | S3 S4 S5; client c6 put w 1 to=S1; timeout S3; run 2s; client c7 put w 2 to=S3; run 2s; heal",
    "client c6 put w 1",
)
"""Starts that lose a write under some of the rules, which faults at random seldom do."""
MOMENTS = 30


def random_script(seed):
    random = Random(seed)  # noqa: S311
    options = f"{random.choice(OPTIONS)} {random.choice(SETTINGS)} variant={VARIANTS[seed % len(VARIANTS)]}"
    lines = [f"cluster {' '.join(SERVERS)} seed={seed} timing=classroom {options}", "timeout S1", "run 3s"]
    lines += [random.choice(OPENINGS), "run 3s"]
    for number in range(5):
        one, other, *rest = random.sample(SERVERS, 5)
        gestures = (
            f"isolate {one}; partition {one} {other} | {' '.join(rest)}; pause {rest[0]}",
            f"crash {one}; wipe {one}; restart {one}",
            f"heal; isolate {one}; client c4 put y {number}; run 2s; heal; timeout {one}; timeout {one}",
            f"heal; timeout {one}; run 2s; isolate {one}; client c5 put z 1 to={one}; timeout {other}; run 2s; heal",
            "; ".join(f"cut {one}-{each}" for each in rest),
            f"isolate {one}; link {other}-{rest[0]} latency=1s",
        )
        fault = random.choice(gestures) if random.random() < 0.55 else random_fault(random)
        for line in (fault, random_request(random, number)):
            lines += [line, f"run {random.choice((1, 700, 1500, 4000))}ms"]
    if seed % 4 == 1:
        lines = with_client_sides(lines, seed, ("c1", "c2", "c3"))
    if seed % 9 == 0:
        lines += [f"{verb} {server}" for verb in ("crash", "wipe") for server in SERVERS]
    return "\n".join(lines)


@dataclass
class Account:
    """A run, with what the lab and its offline page say at some positions."""

    run: Run
    positions: list[int]
    lab: dict | None = None
    page: dict | None = None


def frames_of(texts):
    frames = list(map(orjson.loads, texts))
    keyframe = next(each for each in frames if each["type"] == "keyframe")
    return {
        "keyframe": keyframe,
        "steps": [step for each in frames if each["type"] == "steps" for step in each["steps"]],
    }


def draw_accounts(seeds):
    accounts, given = [], []
    for seed in seeds:
        session, broadcast = broadcast_of(random_script(seed))
        main, records = session.main, session.timeline.recorded(session.main)
        drawn = Random(seed).choices(range(1, main.last_position + 1), k=MOMENTS)  # noqa: S311
        positions = sorted({*drawn, *(each.position for each in records), main.last_position})
        branch = BranchRecording(main.id, main.name, None, 0, records, main.last_position, main.now_us)
        page = tell(Recording(session.timeline.scenario, [branch], main.id, "", ""), explains=False)
        live = [broadcast.keyframe(main, 0), *(each.text for each in broadcast.active.frames)]
        given.append(frames_of(live) | {"positions": positions, "view": {"live": True, "role": "control"}})
        given.append(frames_of(page.frames) | {"positions": positions, "view": {"recorded": {}, "role": "watch"}})
        accounts.append(Account(Run(session, main, broadcast.active.status), positions))
    told = told_of_frames(given, PROGRAM.with_name("one_account.js"))
    for account, lab, page in zip(accounts, told[::2], told[1::2], strict=True):
        account.lab, account.page = lab, page
    return accounts


def check_actions(account, seen):
    """Compare the list's actions with those of the headline, the Why tab, its answers and the strip."""
    run, listed = account.run, account.lab["actions"]
    assert [[first, last] for first, last, _ in listed] == [[e[0].position, e[-1].position] for e in list_gestures(run)]
    moments = dict(zip(account.positions, account.lab["moments"], strict=True))
    for first, last, says in listed:
        seen["several lines"] += first < last
        why = explain(run.session, run.branch, last, None, 0)
        named = action_at(History(run, run.branch.last_position), first)
        assert named.position == last
        assert named.says.partition(" ")[2] == says.partition(" ")[2].removeprefix("client ")
        if named.says.key.startswith(("links.", "events.client_")):
            assert says == why.headline
            assert says in moments[last]["step"]
            assert moments[last]["isRed"] or moments[last]["headline"] == says


def check_sides(world, moment, status, seen):
    """Compare the stage with the cluster, the line under the headline and the notes of the logs."""
    works = {each.node.name for each in world.members() if each.up and not each.paused and not each.disk}
    enough = [each["ids"] for each in moment["sides"] if each["look"] == "majority"]
    for side in moment["sides"]:
        voters = {server.node.configuration for server in world.members()}
        if len(side["lines"]) == 2 and len(voters) == 1 and not next(iter(voters)).is_joint:
            counted = [
                each for each in side["ids"] if each in works and server_number(each) in next(iter(voters)).voters
            ]
            assert side["lines"][1][0].startswith(f"{len(counted)} of ")
            seen["a side with a server that is up and can't count"] += any(
                world.server(server_number(each)).up and each not in works for each in side["ids"]
            )
    availability = status.availability
    if availability.verdict == "stuck" and availability.obstacle != "logs":
        assert not enough
        seen["stuck with sides"] += bool(moment["sides"])
    if availability.verdict in ("commits", "elects") and moment["sides"]:
        side = next(each for each in moment["sides"] if availability.informed in each["ids"])
        assert side["look"] == "majority" or len(side["lines"]) < 2
        assert availability.informed not in status.unreached


def check_clients(world, moment, status, seen):
    """Compare the clients' chips, their rows on the card and the line under the headline with what *Why?* names."""
    placed = {name: client for name, client in world.clients.items() if client.unreached}
    assert moment["chips"] == {
        name: [each.node.name for each in world.members() if each.id not in client.unreached]
        for name, client in placed.items()
    }
    leader = status.availability.informed
    cut_off = [name for name, reached in moment["chips"].items() if leader not in reached]
    assert status.cut_off_clients == (cut_off if status.availability.has_quorum else [])
    if status.cut_off_clients and not status.trouble:
        assert moment["situation"]["wordings"][0].endswith(f"{cut_off[-1]} can't reach {leader}.")
        seen["a client that can't reach the leader"] += 1
    for name, client in world.clients.items():
        wait = client.pending and find_wait(world, client.pending)
        if wait and wait.kind in ("request_lost", "reply_lost"):
            way = "request to" if wait.kind == "request_lost" else "reply from"
            assert moment["waits"][name] == f"{way} {server_name(wait.server)} lost"
            seen["a client's lost message"] += 1


def check_losses(run, position, moment, seen):
    """Compare the headline's verdict with the marks in the logs, the predicate and the subject of *Why?*."""
    status, world = run.status.at(position), run.world(position)
    checks = run.session.checks_at(run.branch, position)
    assert moment["isRed"] == bool(status.harms)
    reported = {(each.client, each.serial) for each in status.wrong_answers if each.kind in ("gone", "disputed")}
    recent = {(name, each.command.serial_number) for name, client in world.clients.items() for each in client.recent}
    assert {(each.client, each.command.serial_number) for each in find_losses(world, checks)} & recent == reported
    assert bool(moment["lost"]) == bool(reported)
    seen["a lost write"] += bool(reported)
    assert not status.harms or find_latest_harm(run, position) is not None
    for name, lost in status.lost_entries.items():
        assert status.harms
        log, leader = world.server(server_number(name)).node.log, world.server(checks.leaders[max(checks.leaders)])
        for first, last in lost.doomed:
            assert not any(log.shares_entry(leader.node.log, index) for index in (first, last))
        seen["a marked entry"] += 1


def check_strip(run, seen):
    """Check that the strip, with the last action at its own time, reports the run's lost write."""
    gesture = list_gestures(run)[-1]
    harmed = {(each.client, each.serial) for each in run.status.latest.wrong_answers if each.kind == "gone"}
    for subject in finish(list_subjects(run, gesture[-1].position)):
        if subject.command and (subject.command.client_id, subject.command.serial_number) in harmed:
            sweep = Sweep(run, gesture, subject, compares=False)
            finish(sweep.fill())
            assert sweep.judge(finish(sweep.play(sweep.rows[0], gesture[0].time_us))).harm == "lost_write"
            seen["a lost write in the strip"] += 1
            return


@pytest.mark.ci_sample("18")
@pytest.mark.parametrize("size", [18, 120])
def test_all_views_agree_at_random_moments(size):
    seeds, seen = range(size), Counter()
    for seed, account in zip(seeds, draw_accounts(seeds), strict=True):
        run, position = account.run, None
        try:
            assert account.page == account.lab
            check_actions(account, seen)
            check_strip(run, seen)
            seen["a waiting request"] += check_waits(run, seed).total()
            for position, moment in zip(account.positions, account.lab["moments"], strict=True):
                check_sides(run.world(position), moment, run.status.at(position), seen)
                check_clients(run.world(position), moment, run.status.at(position), seen)
                check_losses(run, position, moment, seen)
        except AssertionError as error:
            error.add_note(f"seed {seed}, position {position}")
            raise
    assert len(+seen) == 9, seen
