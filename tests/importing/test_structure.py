"""Tests that a service's log gives the same report in any order and wrapping, and beside another Raft group."""

import json
import random
import re
from functools import cache
from pathlib import Path

import pytest

from app.cli import main
from raft_core.observe.read import read_runs
from raft_core.observe.services.cluster import ServiceLog
from raft_core.observe.services.opening import describe, leader_lines
from raft_core.observe.services.summary import Summary
from raft_core.observe.verdict import check_run
from tests.importing.services import consul

FOLDER = Path(__file__).parents[1] / "cases"
SEEDS = [*range(30), *[pytest.param(seed, marks=pytest.mark.exhaustive) for seed in range(30, 600)]]
USUAL_KEYS = ["channel", "group", "shard_id", "raft_group"]
OTHER_KEYS = ["lane", "tenant", "db.name"]


def election(leader, voters, term=2, minute=0):
    """Return the host and the text of each line of an election in etcd's library."""
    lines = [(leader, f"{leader} became candidate at term {term}")]
    for voter in voters:
        entry = "[logterm: 1, index: 3"
        lines += [
            (leader, f"{leader} {entry}] sent MsgVote request to {voter} at term {term}"),
            (voter, f"{voter} became follower at term {term}"),
            (voter, f"{voter} {entry}, vote: 0] cast MsgVote for {leader} {entry}] at term {term}"),
        ]
    lines.append((leader, f"{leader} became leader at term {term}"))
    return [
        (host, f"raft2024/03/01 10:0{minute}:{second:02} INFO: {text}") for second, (host, text) in enumerate(lines)
    ]


def consul_cluster(*terms):
    return [(str(host), line) for host, term in enumerate(terms, 1) for line in consul(f"10.0.0.{host}", term)]


@cache
def healthy_logs():
    """Return the host and the text of each line of each case. The files of one case end in -m1, -m2 and so on."""
    logs = {"election": election("1", "23"), "consul": consul_cluster(2, 3)}
    paths = [*(FOLDER / "service-logs").glob("*.log"), *(FOLDER / "healthy-logs").glob("[cehtv]*.log")]
    for path in sorted(paths):
        name, _, host = re.fullmatch(r"(.*?)(-m(\d))?", path.stem).groups()
        lines = [line for line in path.read_text().splitlines() if not line.startswith("#")]
        logs.setdefault(name, []).extend((host or "", line) for line in lines[-60:])
    return logs


BROKEN = [
    election("1", "3") + election("2", "3", minute=1),
    [(host, f"consul-{host} | {line}") for host, line in consul_cluster(2, 2)],
]


def draw_wrapper(rng, key):
    """Return a function that adds a host and a group to a line, in a random shape. `key` names the group's field."""
    host_key, text_key = rng.choice(["host", "node", "origin"]), rng.choice(["log", "message", "line", "payload"])
    mark = rng.choice(["{}:", "[{}]", "({})", "<{}>", "{} >>", "{};"])

    def fields(host, group):
        return {name: value for name, value in ((host_key, host and f"box-{host}"), (key, group)) if name and value}

    def words(host, group):
        pairs = fields(host, group).items()
        return "".join(f"{name}={value} " if name in USUAL_KEYS else f"{mark.format(value)} " for name, value in pairs)

    def pairs(host, group):
        return " ".join(f"{name}={value}" for name, value in fields(host, group).items())

    return rng.choice(
        [
            lambda line, *names: words(*names) + line,
            lambda line, *names: f"{rng.randrange(10**6)} {words(*names)}{line}",
            lambda line, *names: f"{pairs(*names)} {line}",
            lambda line, *names: json.dumps({text_key: line, **fields(*names)}),
            lambda line, *names: json.dumps({"labels": fields(*names), "entry": {text_key: line}}),
            lambda line, *names: words(*names) + json.dumps({"id": rng.randrange(10**6), text_key: line}),
        ]
    )


def renamed(log, rng):
    """Return a log in which other servers do the same, either strangers or the same ones in each other's places."""
    if rng.random() < 0.5 and log is healthy_logs()["election"]:
        return election("2", "13")

    def rename(old):
        # etcd lists its voters in decimal.
        return str(int(old[0]) + 0x90000000000) if old[0].isdigit() else old[0].replace("0", "9")

    return [(host, re.sub(r"c0de|192\.0\.2\.|10\.0\.0\.|\b\d{19}\b", rename, line)) for host, line in log]


def read(lines):
    """Return the runs of a log, its findings without their places, and its doubts about contradictions."""
    runs = read_runs("\n".join(lines)).runs
    verdicts = [check_run(run) for run in runs]
    findings = sorted(re.sub(r"^line \d+: | See also.*", "", each) for run in verdicts for each in run.findings)
    services = [run for run in runs if isinstance(run, ServiceLog)]
    return runs, findings, [doubt for run in services for doubt in Summary(run).opening[len(describe(run)) :]]


def meanings(runs, numbers):
    lines = {line.number: line for run in runs for line in run.lines}
    return [(lines[number].label, lines[number].message and lines[number].explanation) for number in numbers]


def list_leaders(lines):
    (run,), _, _ = read(lines)
    return [(line.leader, line.values["term"]) for line in leader_lines(run.lines)]


def terms_of_leaders(runs):
    return [[line.values["term"] for line in leader_lines(run.lines) if "term" in line.values] for run in runs]


@pytest.mark.parametrize("seed", SEEDS)
def test_order_and_wrapping_change_no_explanation_and_no_verdict(seed):
    rng = random.Random(seed)  # noqa: S311 - test data
    logs = [*healthy_logs().values(), *BROKEN]
    log = logs[seed % len(logs)]
    wrap, step = draw_wrapper(rng, ""), rng.choice([1, -1])
    numbers = range(1, len(log) + 1)
    plain, expected, _ = read([line for _, line in log])
    runs, findings, doubts = read([wrap(line, host, "") for host, line in log][::step])
    assert meanings(runs, numbers[::step]) == meanings(plain, numbers)
    assert findings == expected or (set(findings) < set(expected) and doubts)
    assert bool(expected) == (log in BROKEN) == bool(findings or doubts)
    assert terms_of_leaders(runs) == terms_of_leaders(plain)
    servers = {line.number: line.server for run in runs for line in run.lines}
    for number, (host, _) in zip(numbers[::step], log, strict=True):
        same = {servers[other] for other, (of, _) in zip(numbers[::step], log, strict=True) if of == host}
        assert not host or same == {servers[number]} != {""}


@pytest.mark.parametrize("seed", SEEDS)
def test_two_interleaved_groups_keep_their_explanations_and_verdicts(seed):
    rng = random.Random(seed)  # noqa: S311 - test data
    healthy = rng.choice([*healthy_logs().values(), *[healthy_logs()["election"]] * 5])
    logs = {"alpha": rng.choice([healthy, healthy, *BROKEN]), "beta": renamed(healthy, rng)}
    key = rng.choice([rng.choice(USUAL_KEYS), rng.choice(OTHER_KEYS), ""])
    wrap, step = draw_wrapper(rng, key), rng.choice([1, -1])
    turns = [group for group, log in logs.items() for _ in log]
    rng.shuffle(turns)
    rest = {group: iter(log) for group, log in logs.items()}
    lines = [wrap(line, host, group) for group in turns for host, line in [next(rest[group])]]
    runs, findings, doubts = read(lines[::step])
    expected = []
    for group, log in logs.items():
        plain, of_group, _ = read([line for _, line in log])
        numbers = [number for number, turn in enumerate(turns[::step], 1) if turn == group][::step]
        assert meanings(runs, numbers) == meanings(plain, range(1, len(log) + 1))
        expected += of_group
    assert findings == expected or (set(findings) < set(expected) and doubts)
    if key in USUAL_KEYS:
        assert all(len({turns[::step][line.number - 1] for line in run.lines}) == 1 for run in runs)


@pytest.mark.parametrize(
    ("form", "titles"),
    [
        ("{line} channel={group}", ["channel alpha", "channel beta"]),
        ("{line} lane={group}", ["lane=alpha", "lane=beta"]),
        ("[{group}] {line}", ['"alpha"', '"beta"']),
        ("{group}-1  | {line}", ['"alpha-1"', '"beta-1"']),
    ],
)
def test_groups_on_the_same_servers_are_separated_and_a_violation_in_one_is_still_found(form, titles):
    for beta, count in ((election("2", "13"), 0), (BROKEN[0], 2)):
        groups = {"alpha": election("1", "23"), "beta": beta}
        runs, findings, doubts = read(
            [form.format(line=line, group=name) for name in groups for _, line in groups[name]]
        )
        assert ([run.title for run in runs], len(findings)) == (titles, count)
        assert not doubts


LEADS = "raft: {} became leader at term 2"
ASKS = "raft: 1 [logterm: 1, index: 3] sent MsgVote request to 2 at term 2"


AMBIGUOUS = {
    "no link": [LEADS.format(1), LEADS.format(2)],
    "two prefixes": [f"[x] {ASKS}", f"[x] {LEADS.format(1)}", f"[y] {LEADS.format(2)}"],
    "two labels": [f"{ASKS} lane=1", f"{LEADS.format(1)} lane=1", f"{LEADS.format(2)} lane=2"],
    "no servers": ["raft: election won: term=2 tally=2"] * 2,
    "impossible steps": [line for _, line in election("1", "2") + election("2", "1")],
}


@pytest.mark.parametrize("name", AMBIGUOUS)
def test_ambiguous_log_is_not_accused_and_the_report_says_why(name, transcript):
    (run,), findings, (doubt,) = read(AMBIGUOUS[name])
    assert not findings
    assert doubt in check_run(run).lines[0]
    transcript.add(doubt)


def test_members_say_that_two_leaders_are_in_one_group(tmp_path):
    (log := tmp_path / "log").write_text(f"[x] {LEADS.format(1)}\n[y] {LEADS.format(2)}")
    assert [main(["import", str(log), *options]) for options in ([], ["--members", "1,2,3"])] == [0, 1]


@pytest.mark.parametrize("logger", ["[INFO]  {}: ", "[INFO]  {}.raft: ", "<{}> [INFO] raft: ", "who={} raft: "])
def test_a_constant_prefix_names_the_server(logger):
    lines = [
        ("east", 'entering candidate state: node="Node at a:1 [Candidate]" term=7'),
        ("west", 'entering follower state: follower="Node at b:1 [Follower]" leader-address=a:1'),
        ("east", "election won: term=7 tally=2"),
        ("west", "previous log term mis-match: ours=5 remote=6"),
        ("north", "clearing log suffix: from=5 to=6"),
    ]
    (run,), _, _ = read([logger.format(name) + line for name, line in lines])
    assert [line.server for line in run.lines if line.message] == ["a:1", "b:1", "a:1", "b:1", "north"]


@pytest.mark.parametrize(
    "form",
    [
        "2023-08-03 05:41:47.040 UTC 0021 INFO [orderer] step -> {} channel=alpha node=1",
        '{{"level":"info","msg":"{}","channel":"alpha","node":1}}',
        '{{"node":"a","time":1,"log":"{}"}}',
        'INFO\t{}\t{{"node": 1}}',
        "7,info,{}",
    ],
)
def test_role_lines_alone_are_recognized(form):
    assert list_leaders([form.format(f"1 became {role} at term 2") for role in ("candidate", "leader")]) == [("1", "2")]


def test_lines_are_sorted_by_their_times_and_without_times_by_their_terms():
    lines = [line for _, line in election("1", "2") + election("2", "1", term=3, minute=1)]
    shuffled = random.Random(1).sample(lines, len(lines))  # noqa: S311 - test data
    in_unix_time = [json.dumps({"msg": line[23:], "ts": (1709287200 + lines.index(line)) * 1000}) for line in shuffled]
    for log in (shuffled, in_unix_time, [f"raft: {line[30:]}" for line in reversed(lines)]):
        assert list_leaders(log) == [("1", "2"), ("2", "3")]


def test_json_lines_with_equal_times_are_read_newest_first():
    states = [(1, 1, "follower"), (2, 2, "candidate"), (2, 3, "candidate"), (3, 3, "leader")]
    lines = [json.dumps({"node": "a", "time": time, "term": term, "role": role}) for time, term, role in states]
    assert read(lines[::-1])[1] == []
