"""Tests for the logs of etcd, hashicorp/raft and TiKV, and for claiming only what a log shows."""

import json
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
from raft_core.observe.verdict import check_run, judged, reading_notes
from tests.app.waiting import wait_until
from tests.importing.services import ETCD_FILES, consul
from tests.servers import free_port, require

CASES = Path(__file__).parents[1] / "cases" / "healthy-logs"


def result(text, *pattern, **options):
    """Return everything that the command prints for a log."""
    file = read_runs(text, pattern_from("\n".join(pattern)) if pattern else None, **options)
    return "\n".join([*(line for run in file.runs for line in check_run(run).lines), *reading_notes(file)])


def leaders(text):
    (run,) = read_runs(text).runs
    return [
        (line.server, int(line.values["term"])) for line in run.lines if line.claims_to_lead and "term" in line.values
    ]


def test_result_says_what_was_compared():
    text = join_files(list(ETCD_FILES.items()))
    assert leaders(text) == [("a", 2)]
    assert "2 lines about the leader or a vote of a term were compared, and agree. Nothing else was" in result(text)


@pytest.mark.parametrize("second", ["{0} became leader at term 7", "raft.node: {0} elected leader {0} at term 2"])
def test_lines_that_could_not_disagree_are_not_compared(second):
    lines = ("{0} became leader at term 2", second)
    said = result("\n".join(f"2025-03-01 09:00:01.000000 I | raft: {line.format('a1' * 8)}" for line in lines))
    assert said.endswith("no property could be checked")


def test_second_vote_in_a_term_is_found():
    text = ETCD_FILES["b.log"] + ETCD_FILES["b.log"].replace("for a", "for c")
    assert "line 7: one_vote_per_term: b voted for a and c in term 2. See also line 3" in result(text)


def test_second_leader_of_a_term_is_found_with_its_file_and_line():
    second = "starting\nraft2024/03/01 10:00:09 INFO: c became leader at term 2\n"
    assert "c.log, line 2: election_safety: a and c both lead term 2." in result(
        join_files([*ETCD_FILES.items(), ("c.log", second)])
    )


def test_one_followers_file_does_not_show_a_cluster_without_a_leader():
    said = result(ETCD_FILES["b.log"])
    assert "Nobody" not in said
    assert "no line is known to come from a, c" in said


def test_member_with_replaced_data_is_not_accused():
    again = "raft2024/03/01 11:00:00 INFO: a became follower at term 0\n"
    again += "raft2024/03/01 11:00:00 INFO: newRaft a [peers: [], term: 0, commit: 0]\n"
    said = result(ETCD_FILES["a.log"] + again + "raft2024/03/01 11:00:01 INFO: c became leader at term 2")
    assert "election_safety" not in said
    assert "a prints term 0 after term 2" in said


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
    assert "no property could be checked" in result(text(3))
    assert "election_safety" in result(text(2))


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


def test_leaders_of_unknown_terms_are_no_violation():
    lines = "S1 is candidate\nS1 is leader\nS1 is follower\nS2 is candidate\nS2 is leader\n"
    assert "nothing could be checked" in result(lines, NODE, ROLE)
    assert "broken" not in result(f"S1 is follower, term 4\nS2 is follower, term 4\n{lines}", NODE, ROLE, TERM)


def test_term_of_a_message_is_not_that_of_the_server():
    text = "S0 becomes Leader at term 8\nS0 refuses S1, args.Term: 7 rf.currentTerm 8\n"
    text += "S1 becomes Follower, term: 7 --> 8\n"
    with pytest.raises(LogError) as error:
        read_runs(text)
    for pattern in (error.value.pattern, (NODE, TERM)):
        assert "broken" not in result(text, *pattern)


def test_elections_are_not_explained_from_unknown_votes_or_members():
    assert "split" not in result("S1 is candidate\nS2 is candidate\n", NODE, ROLE)
    assert "shows no votes" in result("S1 is candidate, term 2\nS2 is candidate, term 2\n", NODE, ROLE, TERM)
    assert "--members" in result("S1 is candidate, term 2\n", NODE, ROLE, TERM)
    text = '{"node":"a","term":2,"role":"candidate","vote":"a"}'
    assert "It has 1 vote and needs 2" in result(text, members=["a", "b", "c"])


def test_roles_in_any_case_and_a_dummy_entry_are_read():
    entries = [{"term": 0}, {"term": 1, "command": 101}]
    run = judged(
        read_runs(
            json.dumps({"node": 0, "term": 1, "role": "StateLeader", "log": {"from": 0, "entries": entries}})
        ).runs[0]
    )
    node = run.end.server(1).node
    assert (node.role_name, node.log.last_index, node.log.entry(1).words) == ("leader", 1, "101")


def test_broken_last_line_of_each_file_is_named():
    files = [(f"{node}.jsonl", f'{{"node":"{node}","term":1}}\n{{"node":"{node}","te') for node in "ab"]
    said = result(join_files(files))
    assert all(f"{node}.jsonl, line 2: the last line is broken or cut off" in said for node in "ab")


def test_error_names_its_file_and_names_alone_are_refused(tmp_path, capsys, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("a").write_text('{"node":"a","term":1}\n')
    Path("b").write_text('{"node":"b"}\n{"node":"b","term":"x"}\n')
    assert main(["import", "a", "b"]) == 2
    assert capsys.readouterr().err.startswith("b: line 2: 'term'")
    assert main(["import", "a", "--pattern", "node = node"]) == 2
    assert "nothing could be checked" in capsys.readouterr().out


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
