"""Tests for the logs of etcd, hashicorp/raft and TiKV, and for claiming only what a log shows."""

import json
import re
import shutil
import subprocess
from contextlib import ExitStack
from pathlib import Path

import pytest

from app.cli import main
from app.lab.offline.imported_log import render_log
from raft_core.observe.files import join_files
from raft_core.observe.observation import LogError
from raft_core.observe.observed import Observed
from raft_core.observe.pattern import pattern_from
from raft_core.observe.read import read_runs
from raft_core.observe.services.cluster import ServiceLog
from raft_core.observe.services.contradictions import find_contradictions
from raft_core.observe.services.summary import Summary
from raft_core.observe.verdict import check_run, reading_notes
from tests.app.waiting import wait_until
from tests.importing.logs import observed
from tests.importing.services import ETCD_FILES, consul, etcd
from tests.servers import free_port, require

CASES = Path(__file__).parents[1] / "cases" / "healthy-logs"


def result(text, *pattern, **options):
    """Return the properties that a log violates, and what the command prints for it besides the log's own lines."""
    file = read_runs(text, pattern_from("\n".join(pattern)) if pattern else None, **options)
    verdicts = [check_run(run) for run in file.runs]
    notes = [note for run in file.runs if isinstance(run, ServiceLog) for note in Summary(run).notes]
    lines = [line for each in verdicts for line in (*each.findings, each.sums_up, *each.waits)]
    properties = [finding.split(": ")[1] for each in verdicts for finding in each.findings]
    return properties, "\n".join([*lines, *notes, *reading_notes(file)])


def leaders(text):
    (run,) = read_runs(text).runs
    return [
        (line.server, int(line.values["term"])) for line in run.lines if line.claims_to_lead and "term" in line.values
    ]


LEADS = f"2025-03-01 09:00:01.000000 I | raft: {'a1' * 8} became leader at term 2\n"
REPLACED = etcd(
    "a became follower at term 0", "newRaft a [peers: [], term: 0, commit: 0]", "c became leader at term 2"
).replace(" 10:", " 11:")
LATE_LEADER = "starting\nraft2024/03/01 10:00:09 INFO: c became leader at term 2\n"
CUT_OFF = [(f"{node}.jsonl", f'{{"node":"{node}","term":1}}\n{{"node":"{node}","te') for node in "ab"]
LOGS = {
    "two files agree": (join_files(list(ETCD_FILES.items())), []),
    "two terms cannot disagree": (LEADS + LEADS.replace("term 2", "term 7"), []),
    "a leader names itself": (LEADS + re.sub(r"(\w+) became leader", r"raft.node: \1 elected leader \1", LEADS), []),
    "a second vote": (ETCD_FILES["b.log"] + ETCD_FILES["b.log"].replace("for a", "for c"), ["one_vote_per_term"]),
    "a second leader in its own file": (
        join_files([*ETCD_FILES.items(), ("c.log", LATE_LEADER)]),
        ["election_safety"],
    ),
    "only a follower's file": (ETCD_FILES["b.log"], []),
    "a member with replaced data": (ETCD_FILES["a.log"] + REPLACED, []),
    "broken last lines": (join_files(CUT_OFF), []),
}


@pytest.mark.parametrize("name", LOGS)
def test_the_result_claims_only_what_was_compared(name, transcript):
    text, broken = LOGS[name]
    properties, said = result(text)
    assert properties == broken
    transcript.add(said)


def test_the_leader_is_found_in_its_file():
    assert leaders(join_files(list(ETCD_FILES.items()))) == [("a", 2)]


WRAPPERS = {
    "plain": lambda _, line: line,
    "compose": lambda name, line: f"\x1b[36m{name}-1  | \x1b[0m{line}",
    "kubectl": lambda name, line: f"[pod/{name}/consul] {line}",
    "journal": lambda name, line: f"Mar  1 10:00:00 {name} consul[41]: {line}",
    "docker": lambda _, line: json.dumps({"log": f"{line}\n", "stream": "stdout"}),
}


@pytest.mark.parametrize("wrapper", WRAPPERS)
@pytest.mark.parametrize("as_json", [False, True])
def test_hashicorp_log_is_read_in_every_wrapping(wrapper, as_json):
    def text(second_term):
        logs = {"one": consul("10.0.0.1", 2, as_json=as_json), "two": consul("10.0.0.2", second_term, as_json=as_json)}
        files = [(name, "\n".join(WRAPPERS[wrapper](name, line) for line in lines)) for name, lines in logs.items()]
        return join_files(files) if wrapper in ("plain", "docker") else "\n".join(text for _, text in files)

    assert [term for _, term in leaders(text(3))] == [2, 3]
    assert find_contradictions(read_runs(text(3)).runs[0].lines) == ([], 0)
    assert result(text(2))[0] == ["election_safety"]


def test_groups_in_one_log_are_kept_apart():
    nomad = [line.replace("agent.server.raft", "nomad.raft") for line in consul("10.0.0.2", 2)]
    other_cluster = [line.replace("10.0.0.", "10.9.9.") for line in consul("10.0.0.1", 2)]
    tikv = [f'[INFO] ["became leader at term 6"] [term=6] [raft_id={region}1] [region_id={region}]' for region in "12"]
    own = [json.dumps({"group": node, "node": node, "term": 1, "role": "leader"}) for node in "ab"]
    for lines in ([*consul("10.0.0.1", 2), *nomad], [*consul("10.0.0.1", 2), *other_cluster], tikv, own):
        runs = read_runs("\n".join(lines)).runs
        assert [check_run(run).findings for run in runs if run.title != "other lines"] == [[], []]
        assert sum(len(run.lines) for run in runs) == len(lines)


def test_long_host_names_get_distinct_labels():
    names = [f"vault.production.example.svc.cluster.local-{number}.internal:8201" for number in (1, 2)]
    text = "\n".join(json.dumps({"node": name, "term": 1}) for name in names)
    labels = json.loads(render_log(Observed(read_runs(text).runs[0]), "").frames[0])["stage_names"]
    assert len(set(labels.values())) == 2


def test_time_zones_are_compared_correctly():
    lines = consul("10.0.0.1", 2) + [
        line.replace("T10:", "T05:").replace("Z ", "-0500 ") for line in consul("10.0.0.2", 3)
    ]
    assert [term for _, term in leaders("\n".join(lines))] == [2, 3]


NODE, ROLE, TERM = r"^S(?<node>\d)", "is (?<role>leader|candidate|follower)", r"\b[Tt]erm[ :=]*(?<term>\d+)"


def test_leaders_of_unknown_terms_are_no_violation(transcript):
    lines = "S1 is candidate\nS1 is leader\nS1 is follower\nS2 is candidate\nS2 is leader\n"
    transcript.add(result(lines, NODE, ROLE)[1])
    assert result(f"S1 is follower, term 4\nS2 is follower, term 4\n{lines}", NODE, ROLE, TERM)[0] == []


def test_term_of_a_message_is_not_that_of_the_server():
    text = "S0 becomes Leader at term 8\nS0 refuses S1, args.Term: 7 rf.currentTerm 8\n"
    text += "S1 becomes Follower, term: 7 --> 8\n"
    with pytest.raises(LogError) as error:
        read_runs(text)
    for pattern in (error.value.pattern, (NODE, TERM)):
        assert result(text, *pattern)[0] == []


def test_elections_are_not_explained_from_unknown_votes_or_members(transcript):
    transcript.add(
        result("S1 is candidate\nS2 is candidate\n", NODE, ROLE)[1],
        result("S1 is candidate, term 2\nS2 is candidate, term 2\n", NODE, ROLE, TERM)[1],
        result("S1 is candidate, term 2\n", NODE, ROLE, TERM)[1],
        result('{"node":"a","term":2,"role":"candidate","vote":"a"}', members=["a", "b", "c"])[1],
    )


def test_roles_in_any_case_and_a_dummy_entry_are_read():
    entries = [{"term": 0}, {"term": 1, "command": 101}]
    run = observed({"node": 0, "term": 1, "role": "StateLeader", "log": {"from": 0, "entries": entries}})
    node = run.end.server(1).node
    assert (node.role_name, node.log.last_index, node.log.entry(1).words) == ("leader", 1, "101")


def test_error_names_its_file_and_names_alone_are_refused(tmp_path, capsys, monkeypatch, transcript):
    monkeypatch.chdir(tmp_path)
    Path("a").write_text('{"node":"a","term":1}\n')
    Path("b").write_text('{"node":"b"}\n{"node":"b","term":"x"}\n')
    assert main(["import", "a", "b"]) == 2
    transcript.add(capsys.readouterr().err)
    assert main(["import", "a", "--pattern", "node = node"]) == 2
    transcript.add(capsys.readouterr().out)


def test_reported_logs_of_healthy_clusters_break_nothing(capsys):
    logs = [each for each in CASES.iterdir() if each.suffix != ".pattern" and not each.name.startswith("etcd")]
    assert len(logs) >= 8
    for log in logs:
        if not log.name.startswith("student-log"):
            assert main(["import", str(log)]) == 0, log.name
        if log.with_suffix(".pattern").exists():
            assert main(["import", str(log), "--pattern-file", str(log.with_suffix(".pattern"))]) == 0, log.name
    assert "Nobody" not in capsys.readouterr().out
    text = join_files([(log.name, log.read_text()) for log in sorted(CASES.glob("etcd*.log"))])
    assert [term for _, term in leaders(text)] == [2, 3]


@pytest.mark.slow
def test_real_etcd_cluster_with_a_killed_leader(tmp_path):
    """Run three members, of which some log text and some JSON. Kill the leader, and start it again."""
    program = require("etcd")
    is_old = "Version: 3.4" in subprocess.run([program, "--version"], capture_output=True, text=True, check=True).stdout
    peers = {name: f"http://127.0.0.1:{free_port()}" for name in ("m1", "m2", "m3")}

    def start(name):
        options = ["--name", name, "--data-dir", tmp_path / name, "--listen-peer-urls", peers[name]]
        client = f"http://127.0.0.1:{free_port()}"
        options += ["--initial-advertise-peer-urls", peers[name], "--listen-client-urls", client]
        options += ["--advertise-client-urls", client, "--initial-cluster", ",".join(map("=".join, peers.items()))]
        options += ["--logger", "capnslog" if is_old and name != "m3" else "zap"]
        with (tmp_path / f"{name}.log").open("ab") as log:
            process = stack.enter_context(subprocess.Popen([program, *options], stdout=log, stderr=log))
        stack.callback(process.kill)
        return process

    def logs():
        return {name: (tmp_path / f"{name}.log").read_text() for name in peers}

    with ExitStack() as stack:
        members = {name: start(name) for name in peers}
        wait_until(lambda: all("elected leader" in log for log in logs().values()))
        first = next(name for name, log in logs().items() if "became leader" in log)
        members[first].kill()
        members[first].wait()
        wait_until(lambda: any("became leader" in log for name, log in logs().items() if name != first))
        before = logs()[first].count("elected leader")
        start(first)
        wait_until(lambda: logs()[first].count("elected leader") > before)
    for name in peers:
        shutil.rmtree(tmp_path / name)

    assert main(["import", *(str(tmp_path / f"{name}.log") for name in peers)]) == 0
    text = join_files(list(logs().items()))
    elected = leaders(text)
    assert len(elected) == sum(log.count("became leader") for log in logs().values())
    assert len(read_runs(text).runs[0].by_server) == 3
