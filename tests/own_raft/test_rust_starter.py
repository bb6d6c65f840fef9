"""The Rust starter: its style, its briefs, its errors, and the lines of Rust that a failure names."""

import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from app.checking.own_raft.reported_lines import locate_reported
from app.checking.own_raft.stage import STAGES, scenes
from app.checking.own_raft.trial import scene_breaks
from app.checking.own_raft.typed_starters import TYPED_STARTERS
from app.checking.own_raft.typed_wording import TypedWording
from app.checking.own_raft.wrong_step import WrongStep
from app.cli import main
from raft_core.programs import failures
from raft_core.programs.answer import AnswerFormatError, read_answer
from tests.own_raft.replays import replayed_at_end
from tests.own_raft.test_starters import CARGO_VARIABLES, build, new
from tests.run_cache import shared_by_processes

PROGRAMS = Path(__file__).parent / "programs"
START = {"you": "S1", "servers": ["S1", "S2"], "election_timeout": [1, 2], "heartbeat": 1, "random": 1, "disk": {}}
VOTE = {"type": "RequestVote", "term": 1, "candidate_id": "S2", "last_log_index": 0, "last_log_term": 0}
TIMED_SCRIPTS = pytest.mark.parametrize("count", [1, None], ids=["1", "all"])
"""The number of each stage's scripts with automatic timers. Further ones use no other part of a starter."""


def edit(path, old, replacement):
    text = path.read_text(encoding="utf-8")
    assert old in text
    path.write_text(text.replace(old, replacement, 1), encoding="utf-8")


def whole_raft(folder):
    shutil.copy(PROGRAMS / "raft.rs", new("rust", folder) / "src")
    edit(folder / "src/types.rs", "pub log: Vec<Entry>,", "pub log: Vec<Entry>, pub snapshot: Option<crate::Snapshot>,")
    return folder


def broken_scripts(command, count=None):
    """Return the scripts that fail. Those with automatic timers take most of the time, and `count` limits them."""
    with replayed_at_end(command) as processes:
        return [
            scene.name
            for stage in STAGES
            for scene in scenes(stage.name)
            if scene.is_fixed or scene in [each for each in scenes(stage.name) if not each.is_fixed][:count]
            if scene_breaks(processes, stage, scene, (1,))
        ]


def talk_to(command, *inputs):
    lines = "".join(json.dumps({"now": 0, **each}) + "\n" for each in inputs)
    return subprocess.run(command, input=lines, capture_output=True, text=True, check=False)


def check_a_snapshot_is_written_once(command):
    """Check the disk writes of a single server that takes two snapshots, with a command after each."""
    inputs = [{"start": START | {"servers": ["S1"]}}, {"timer": "election"}, {"request": "c1/1 put x 1"}]
    for index, letter in ((1, "a"), (2, "b")):
        inputs += [{"snapshot": {"index": index, "data": letter * 5_000}}, {"request": f"c1/{index + 1} put x 1"}]
    answers = [json.loads(line) for line in talk_to(command, *inputs).stdout.splitlines()]
    writes = [json.dumps(answer["write"]) for answer in answers[3:]]
    assert [(len(text) > 5_000, "log" in text) for text in writes] == [(True, True), (False, True)] * 2
    assert "b" * 5_000 in writes[2]


def build_whole_raft(tmp_path_factory):
    """Return the command of a whole Raft, which the workers of a run share."""

    def build_in_rust():
        return build("rust", whole_raft(tmp_path_factory.mktemp("whole")))

    return shared_by_processes(build_in_rust, lambda: "whole")()


@pytest.fixture
def whole(tmp_path_factory):
    return build_whole_raft(tmp_path_factory)


@pytest.mark.slow
@pytest.mark.ci_sample("1")
@TIMED_SCRIPTS
def test_a_whole_raft_passes_every_script(whole, count):
    assert broken_scripts(whole, count=count) == []


@pytest.mark.slow
@pytest.mark.ci_sample("1")
@TIMED_SCRIPTS
def test_a_raft_on_the_earlier_starter_passes_every_script(tmp_path, count):
    if shutil.which("rustc") and re.match(r"rustc 1\.6\d\.", subprocess.check_output(["rustc", "-V"], text=True)):
        pytest.skip("THE EARLIER RUST STARTER IS NOT TESTED: it needs Rust 1.70")
    shutil.copytree(PROGRAMS / "earlier_rust_starter", tmp_path / "mine")
    assert broken_scripts(build("rust", tmp_path / "mine"), count=count) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("tool", "command"),
    [
        ("cargo-fmt", "cargo fmt --check"),
        ("cargo-clippy", "cargo clippy --offline --all-targets -- -D warnings"),
        ("cargo", "cargo test --offline --test raft"),
    ],
)
def test_the_starter_passes_cargos_checks(tmp_path, tool, command):
    if shutil.which(tool) is None:
        pytest.skip(f"THE RUST STARTER IS NOT CHECKED WITH {tool}, which is not installed")
    folder, variables = new("rust", tmp_path), os.environ | CARGO_VARIABLES
    done = subprocess.run(command.split(), cwd=folder, env=variables, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    assert tool != "cargo" or "2 passed" in done.stdout


@pytest.mark.slow
def test_a_wrong_field_is_an_error_that_names_it(whole):
    def error(disk, *messages):
        received = [{"receive": {"from": "S2", "message": message}} for message in messages]
        return talk_to(whole, {"start": START | {"disk": disk}}, *received).stderr

    assert error({"current_term": 1, "log": []}, VOTE) == ""
    assert "in `disk`: missing field `log`" in error({"current_term": 1})
    assert "unknown field `votedFor`" in error({"current_term": 1, "log": [], "votedFor": "S2"})
    assert "in `message.term`: expected u64, found -1" in error({}, VOTE | {"term": -1})
    assert "in `message`: missing field `candidate_id`" in error({}, {"type": "RequestVote", "term": 1})


@pytest.mark.slow
def test_a_snapshot_is_written_once(whole):
    check_a_snapshot_is_written_once(whole)


@pytest.mark.slow
def test_any_text_survives_the_disk(whole):
    log = [{"term": 1, "command": 'a "b" \\ \n\t\x01 é 共识 🚀'}, {"term": 1}, {"term": 1, "servers": ["S1"]}]
    answer = talk_to(whole, {"start": START | {"disk": {"current_term": 1, "log": log}}}).stdout
    assert json.loads(answer)["log"] == {"from": 1, "entries": log}


@pytest.mark.slow
def test_students_can_add_messages_and_timers(tmp_path):
    source = new("rust", tmp_path) / "src"
    edit(source / "message.rs", "RequestVote(RequestVote),", "RequestVote(RequestVote), Ping(Ping),")
    edit(source / "message.rs", "records! {", "records! { pub struct Ping { pub term: Term, pub hops: Option<u8> }")
    edit(source / "types.rs", 'Election = "election",', 'Election = "election", Lease = "lease",')
    edit(source / "raft.rs", "match message {", "match message { Message::Ping(ping) => self.effects.send(from, ping),")
    edit(source / "raft.rs", "match timer {", "match timer { Timer::Lease => self.effects.stop_timer(timer),")
    ping = {"type": "Ping", "term": 1, "hops": 2}
    inputs = {"start": START}, {"receive": {"from": "S2", "message": ping}}, {"timer": "lease"}
    _, echo, stop = map(json.loads, talk_to(build("rust", tmp_path), *inputs).stdout.splitlines())
    assert (echo["send"], stop["timers"]) == ([{"to": "S2", "message": ping}], {"lease": None})


@pytest.mark.slow
def test_the_first_failure_is_in_rust_and_the_briefs_examples_compile(tmp_path, capsys):
    examples = re.findall(r"```rust\n(.*?)```", (new("rust", tmp_path) / "BRIEFS.md").read_text("utf-8"), re.DOTALL)
    assert len(examples) == 4
    edit(tmp_path / "src/raft.rs", "impl Raft {", "#[allow(dead_code)] impl Raft {" + "".join(examples))
    assert main(["test", "--stage", "talk", "--workers", "1", *build("rust", tmp_path)]) == 1
    out = capsys.readouterr().out
    assert "In Raft::new, call effects.set_timer(Timer::Election, config.election_timeout)" in out
    assert re.search(r"code +src/raft.rs:\d+  new handled the input", out)
    assert '{"' not in out


@pytest.mark.slow
@pytest.mark.parametrize(
    ("correct", "wrong", "check", "named"),
    [
        (
            "self.state.set_voted_for(Some(from));\n            self.persist();",
            "self.state.set_voted_for(Some(from));",
            "a-vote-in-a-known-term-is-saved",
            "in on_request_vote: self.state.set_voted_for(Some(from));",
        ),
        (
            "indices[(indices.len() - 1) / 2]",
            "indices[indices.len() / 2]",
            "half-of-the-servers-is-no-majority",
            "in advance_commit: self.commit_to(index);",
        ),
    ],
    ids=["save", "commit"],
)
def test_a_failure_names_the_line(tmp_path, capsys, correct, wrong, check, named):
    path = whole_raft(tmp_path) / "src/raft.rs"
    edit(path, correct, wrong)
    assert main(["test", "--check", check, "--workers", "1", *build("rust", tmp_path)]) == 1
    found = re.search(rf"code +src/raft.rs:(\d+)  {re.escape(named)}", capsys.readouterr().out)
    assert path.read_text(encoding="utf-8").split("\n")[int(found[1]) - 1].strip() == named.partition(": ")[2]


def test_any_program_can_report_locations():
    answer = b'{"commit":1,"locations":{"commit":["raft.go:7"],"send":["raft.go:9"]}}'
    step = WrongStep("", (b'{"now":0,"timer":"heartbeat"}',), answer, "", "", what="commitIndex")
    assert locate_reported(["/nowhere/my-raft"], step) == ["raft.go:7"]
    assert read_answer('{"not_leader":null,"locations":{"not_leader":["raft.go:3"]}}').is_refusal
    with pytest.raises(AnswerFormatError, match="locations is"):
        read_answer('{"locations":{"send":"raft.go:9"}}')


def test_a_backtrace_keeps_only_the_students_frames():
    own = "   1: my_raft::raft::Raft::term_at\n             at ./src/raft.rs:100:13\n"
    panic = "   0: core::panicking::panic_fmt\n             at /rustc/598/library/core/src/panicking.rs:80:14\n"
    serve = "   2: my_raft::protocol::serve\n             at ./src/protocol/mod.rs:34:9\n"
    wording = TypedWording(TYPED_STARTERS["rust"])
    exited = failures.EXITED(status="code 101", output=f"stack backtrace:\n{panic}{own}{serve}".strip())
    assert wording.message(exited).endswith(f"on stderr:\nstack backtrace:\n{own}")
