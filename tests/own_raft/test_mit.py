"""Tests for `orbital-raft test --mit-6.5840`, with a small solution in the layouts of several years."""

from __future__ import annotations

import json
import os
from collections.abc import Container
from pathlib import Path

import pytest

from app.checking.own_raft.mit.build import build
from app.checking.own_raft.mit.solution import Solution
from app.checking.own_raft.mit.wording import LabWording
from app.checking.own_raft.process import Timeouts
from app.checking.own_raft.processes import ProgramProcesses
from app.checking.own_raft.stage import STAGES, scenes
from app.checking.own_raft.trial import schedules_break, seed_of, try_once
from app.cli import main
from raft_core.programs.failures import AT_SERVER, WITH_INPUT, as_sentence
from tools.conda import find_go

pytestmark = pytest.mark.skipif(os.name == "nt", reason="the adapter needs exec")

PEER = (Path(__file__).parent / "programs" / "mit" / "peer.go").read_text(encoding="utf-8")
MISSING = "THE 6.5840 ADAPTER IS NOT TESTED: it needs Go 1.25 or newer, on PATH or in ORBITAL_GO"

APPLY_MSG = """
type ApplyMsg struct {
	CommandValid, SnapshotValid bool
	Command interface{}
	Snapshot []byte
	CommandIndex, SnapshotIndex, SnapshotTerm int
}
"""
BEFORE_2025 = {
    '\t"6.5840/raftapi"\n\t"6.5840/tester1"\n': "",
    "raftapi.": "",
    "tester.": "",
    "\ntype Entry": f"{APPLY_MSG}\ntype Entry",
}
YEAR_2020 = BEFORE_2025 | {
    "6.5840/": "../",
    "Save(state.Bytes(), r.image)": "SaveRaftState(state.Bytes())",
    "disk.ReadRaftState()": "disk.raftstate",
    ") Snapshot(": ") unused(",
}
YEAR_2021 = BEFORE_2025 | {
    "6.5840/": "6.824/",
    "disk.Save(": "disk.SaveStateAndSnapshot(",
    "r.trim(m.PrevLogIndex, m.PrevLogTerm, m.Data)": (
        "go func() { r.out <- ApplyMsg{"
        "SnapshotValid: true, Snapshot: m.Data, SnapshotIndex: m.PrevLogIndex, SnapshotTerm: m.PrevLogTerm} }()"
    ),
    "func (r *Raft) Start(": """func (r *Raft) CondInstallSnapshot(term, index int, image []byte) (ok bool) {
	r.locked(func() {
		if ok = index > r.commit; ok {
			r.trim(index, term, image)
			r.applied = index
		}
	})
	return ok
}

func (r *Raft) Start(""",
}
POLLS_VOTES = {
    """			var ballot Ballot
			go r.call(peer, "Raft.Vote", ask, &ballot, func() {
""": """			var ballot Ballot
			go r.callAndPoll(peer, "Raft.Vote", ask, &ballot, func() {
""",
    "func (r *Raft) broadcast(": """
func (r *Raft) callAndPoll(peer int, method string, m Message, reply any, then func()) {
	replies := make(chan bool, 1)
	go func() { replies <- r.peers[peer].Call(method, &m, reply) }()
	for len(replies) == 0 {
		time.Sleep(50 * time.Millisecond)
	}
	if <-replies {
		r.locked(then)
	}
}

func (r *Raft) broadcast(""",
}
SAVES_VOTE_ONLY_WITH_TERM = {
    "\tchange()\n": "\tbefore := fmt.Sprint(r.Term, r.Base, r.Log)\n\tchange()\n"
    "\tif fmt.Sprint(r.Term, r.Base, r.Log) == before {\n\t\treturn\n\t}\n"
}
VOTE_AS_NUMBER = {
    "VoteGranted bool": "Outcome int",
    "ballot.VoteGranted &&": "ballot.Outcome == 1 &&",
    "ballot.VoteGranted = m.From, true": "ballot.Outcome = m.From, 1",
}
TESTER = {
    "config.go": 'package raft\nimport "testing"\nvar broken testing.Missing\n',
    "persister.go": "package raft\ntype Persister struct{}\n",
    "server.go": "package raft\ntype rfsrv struct{ ts *Test }\n",
    "test_test.go": "not Go",
}


def lab(folder: Path, *changes: dict[str, str], package: str = "raft") -> Path:
    """Write a lab folder with the changed solution, and with files that stand for the course's tester."""
    text = PEER
    for old, new in (pair for change in changes for pair in change.items()):
        assert old in text
        text = text.replace(old, new)
    raft = folder / "src" / package
    raft.mkdir(parents=True, exist_ok=True)
    for name, content in (TESTER | {"raft.go": text}).items():
        (raft / name).write_text(content, encoding="utf-8")
    return folder


def failures(command: tuple[str, ...], *stages: str, only: Container[str] = ()) -> dict[str, str]:
    """Run each script of the stages once, or `only` some of them, and return the failures by name."""
    with ProgramProcesses(command, Timeouts()) as processes:
        tried = {
            scene.name: try_once(processes, stage, scene, seed_of(1, 1))
            for stage in STAGES
            if stage.name in stages
            for scene in scenes(stage.name)
            if not only or scene.name in only
        }
    assert sum(bool(each.unmet) for each in tried.values()) <= len(tried) // 10
    return {name: str(each.broken) for name, each in tried.items() if each.broken is not None}


def run(capsys, folder: Path, *options: str) -> tuple[int, str]:
    code = main(["test", "--mit-6.5840", str(folder), "--workers", "1", *options])
    output = capsys.readouterr()
    return code, output.out + output.err


@pytest.fixture(scope="module")
def found_go() -> str | None:
    return find_go()


@pytest.fixture
def recent_go(found_go, monkeypatch):
    if found_go is None:
        pytest.skip(MISSING)
    monkeypatch.setenv("ORBITAL_GO", found_go)


@pytest.mark.slow
@pytest.mark.usefixtures("recent_go")
class TestWithGo:
    def test_solution_of_2025_passes_and_is_deterministic(self, tmp_path):
        built = build(lab(tmp_path, package="raft1"))
        assert "role from rf.role, vote from rf.Durable.VotedFor, log from rf.Durable.Log" in built.summary()[1]
        assert failures(built.command, "election", "replication", "persistence", "snapshots") == {}
        with ProgramProcesses(built.command, Timeouts()) as processes:
            assert schedules_break(processes, STAGES[4], 1, range(2)) is None
            assert processes.contradiction() == ""
        assert build(tmp_path / "src" / "raft1", on_compile=pytest.fail).command == built.command

    def test_candidate_that_polls_its_replies_passes(self, tmp_path):
        assert failures(build(lab(tmp_path, POLLS_VOTES)).command, "election") == {}

    def test_results_with_other_names_are_read_and_show_a_lost_vote(self, tmp_path, capsys):
        folder = lab(tmp_path, SAVES_VOTE_ONLY_WITH_TERM, {"VoteGranted": "Agreed", "Success": "Ok"})
        code, said = run(capsys, folder, "--check", "votes once")
        assert (code, "Not found" in said, "Differs" in said) == (0, False, False)
        code, said = run(capsys, folder, "--check", "known term")
        assert code == 1
        assert "Broken: durability" in said

    def test_unreadable_votes_are_named_and_not_compared(self, tmp_path, capsys):
        code, said = run(capsys, lab(tmp_path, VOTE_AS_NUMBER), "--check", "a vote is kept")
        assert (code, "Differs" in said) == (0, False)
        assert "replies are not checked for it: whether a vote was granted." in said
        assert "no field in your RequestVote reply was recognized as VoteGranted: durability." in said

    def test_erased_snapshot_is_explained_in_the_labs_terms(self, tmp_path, capsys):
        folder = lab(tmp_path, {"m.Data, method = r.image,": "m.Data, method = nil,"})
        code, said = run(capsys, folder, "--check", "installed snapshot is saved", "--out", str(tmp_path))
        assert code == 1
        assert "snapshots: S3: an ApplyMsg has SnapshotIndex 1, but its Snapshot is empty" in said
        assert "replaces your persister.go" in said
        assert "This check tests: " not in said
        _, said = run(capsys, folder, "--replay", str(tmp_path / "snapshots-an-installed-snapshot-is-saved.raft"))
        assert "received from S1: Raft.Vote {Term:1 From:0 LastLogIndex:0" in said
        assert "to S1: the reply to RequestVote {Term:1 VoteGranted:true}" in said
        assert "bytes of state and the snapshot up to index 1" in said
        assert '{"' not in said

    def test_solution_of_2021_installs_snapshots_on_condition_and_may_sleep_with_its_lock(self, tmp_path):
        sleeps = {"poll() {": "poll() {\n\ttime.Sleep(time.Millisecond)"}
        assert failures(build(lab(tmp_path, YEAR_2021, sleeps)).command, "snapshots") == {}

    def test_solution_of_2020_that_forgets_its_vote_fails_and_replays(self, tmp_path, capsys):
        folder = lab(tmp_path, YEAR_2020, {"r.commit, r.applied =": "r.VotedFor = -1\n\tr.commit, r.applied ="})
        before = {path: path.read_bytes() for path in folder.rglob("*.go")}
        out, report = tmp_path / "found", tmp_path / "report.json"
        code, said = run(capsys, folder, "--check", "a vote is kept", "--out", str(out), "--json", str(report))
        assert code == 1
        assert "S3 voted for S1 in term 1, but it no longer has that vote" in said
        assert "Snapshots aren't tested" in said
        assert "data races" in said
        assert f"--replay {out}/persistence-a-vote-is-kept.raft --mit-6.5840 {folder}" in said
        assert json.loads(report.read_bytes())["program"] == ["--mit-6.5840", str(folder)]
        code, said = run(capsys, folder, "--replay", str(out / "persistence-a-vote-is-kept.raft"))
        assert code == 1
        assert "debug output of peer 2" in said
        assert {path: path.read_bytes() for path in folder.rglob("*.go")} == before

    def test_mistakes_lead_to_their_rules(self, tmp_path):
        mistakes = {
            " && r.termAt(index) == r.Term {": " {",
            "; !r.has(index, entry.Term) {": "; index > r.Base {",
            "r.disk.Save(state.Bytes(), r.image)": (
                "if bytes.Equal(r.image, r.saved) { r.disk.Save(state.Bytes(), nil) } "
                "else { r.disk.Save(state.Bytes(), r.image); r.saved = r.image }"
            ),
            "\timage               []byte": "\timage, saved []byte",
        }
        rules = {
            "an entry of an old term is not committed by counting": "own_term_commit",
            "a late request removes nothing": "",
            "a restart from a snapshot": "Pass the current snapshot to every Save",
        }
        failed = failures(build(lab(tmp_path, mistakes)).command, "replication", "snapshots", only=rules)
        for name, rule in rules.items():
            assert rule in failed[name]

    def test_deadlock_names_the_waiting_lines_and_unknown_state_is_not_guessed(self, tmp_path, capsys):
        relock = "r.Log = append(r.Log, Entry{term, command})"
        folder = lab(tmp_path, {relock: "r.GetState()", "VotedFor": "Choice", "Term, From,": "Term, From, hint,"})
        code, said = run(capsys, folder, "--check", "a command reaches everybody")
        line = PEER.splitlines().index("func (r *Raft) GetState() (int, bool) {") + 2
        assert code == 1
        assert "deadlock: GetState has not returned" in said
        assert f"raft/raft.go:{line} (sync.Mutex.Lock)" in said
        assert "the checks that need it are skipped: vote, log, commit index." in said
        assert "RPCs do not send fields with lower-case names: Message.hint." in said

    def test_compiler_error_names_the_students_file(self, tmp_path, capsys):
        code, said = run(capsys, lab(tmp_path, {"r.applied++": "r.missing++"}))
        line = PEER.splitlines().index("\t\tr.applied++") + 1
        assert code == 2
        assert f"{tmp_path}/src/raft/raft.go:{line}:5: r.missing undefined" in said


def test_messages_for_the_lab_have_no_words_of_the_line_protocol():
    wording = LabWording()
    stages = [stage for stage in STAGES if stage.name != "membership"]
    scripts = [scene for stage in stages for scene in scenes(stage.name)]
    texts = [says for scene in scripts for says in (*scene.sentences.values(), *scene.hints.values())]
    texts += [wording.reasons[lack] for lack in ("snapshot", "vote", "log", "commit", "candidate")]
    assert [says for says in map(wording.message, texts) if '"' in says] == []
    line = '{"now":7,"receive":{"from":"S2","message":{"args":"AAAA","method":"Raft.Vote"}}}'
    for shown in (line, f"{line[:30]}..."):
        crash = WITH_INPUT(failure="it ended.", line=line, shown=shown)
        says = wording.message(AT_SERVER(server="S1", failure=as_sentence(crash)))
        assert says == "S1: it ended. The last event: it received from S2: Raft.Vote."


def test_own_files_and_packages_are_copied_unchanged(tmp_path):
    lab(tmp_path, {'"6.5840/labgob"': '"6.5840/labgob"\n\t"6.5840/mine"\n\t// "6.5840/absent"'})
    (tmp_path / "src" / "go.mod").write_text("module 6.5840\n\ngo 1.15\n\nrequire example.com/unused v1.0.0\n")
    (tmp_path / "src" / "raft" / "config.go").write_text("package raft\nconst timeout = 300\n")
    (tmp_path / "src" / "mine").mkdir()
    (tmp_path / "src" / "mine" / "mine.go").write_text("package mine\n")
    files = Solution.read(tmp_path).files
    assert files.pop("go.mod") == b"module 6.5840\ngo 1.15"
    names = ("raft/raft.go", "raft/config.go", "mine/mine.go")
    assert files == {name: (tmp_path / "src" / name).read_bytes() for name in names}


def test_wrong_folder_is_explained(tmp_path, capsys):
    assert run(capsys, tmp_path / "absent") == (
        2,
        f"orbital-raft: {tmp_path}/absent is not a folder. Name the lab's folder, its src, or src/raft\n",
    )
    code, said = run(capsys, tmp_path)
    assert code == 2
    assert "no Go file has `func Make(` there, or in raft1, raft, src/raft1, src/raft" in said
    code, said = run(capsys, lab(tmp_path, {"6.5840/labgob": "6.5840/mine"}))
    assert code == 2
    assert "needs the package mine" in said


@pytest.mark.parametrize(
    ("version", "expected"),
    [
        (None, "which is not a program. Install Go 1.25 or newer"),
        ("go1.19.8", "is go1.19.8, which has no testing/synctest. Install Go 1.25 or newer"),
        ("go1.99", "go1.99 is not supported, because its runtime/proc.go has changed"),
    ],
)
def test_unusable_go_is_explained(tmp_path, capsys, monkeypatch, version, expected):
    program = tmp_path / "go"
    if version is not None:
        program.write_text(f"#!/bin/sh\necho {version}\necho {tmp_path}\n")
        program.chmod(0o755)
    monkeypatch.setenv("ORBITAL_GO", str(program))
    code, said = run(capsys, lab(tmp_path))
    assert code == 2
    assert expected in said


def test_a_program_and_a_folder_exclude_each_other(capsys):
    assert main(["test", "--mit-6.5840", ".", "python3"]) == 2
    assert "name either a PROGRAM or --mit-6.5840 FOLDER" in capsys.readouterr().err
