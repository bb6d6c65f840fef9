"""`orbital-raft test` in a student's project, the ways in which people type it, and the causes that beginners have."""

import json
import os
import re
import shutil
import signal
import subprocess
import sys
from functools import partial
from pathlib import Path

import pytest

from app.checking.own_raft.projects import BuildError, StudentProject
from app.checking.own_raft.reported_lines import locate_reported
from app.checking.own_raft.wrong_step import WrongStep
from app.cli import main
from tests.own_raft.test_causes import first_failure, student
from tests.own_raft.test_starters import JAVAC, new, skip_without_compiler
from tools.environment import ROOT

pytestmark = pytest.mark.slow
COMMAND = [sys.executable, "-m", "app.cli", "test"]
NO_TIMER = "started without setting a timer"
TIMEOUT, HEARTBEAT = 'start["election_timeout"]', 'start["heartbeat"]'
MAJORITY = "len(self.votes) > len(self.servers) // 2"
posix_only = pytest.mark.skipif(sys.platform == "win32", reason="needs POSIX signals and pipes")


@pytest.fixture
def project(tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    # The system's `python3` may be a version manager's script, which takes six times as long to start.
    monkeypatch.setenv("PATH", str(Path(sys.executable).parent), prepend=os.pathsep)
    monkeypatch.chdir(new("python", tmp_path / "mine"))
    capsys.readouterr()
    return tmp_path / "mine"


def run_short(capsys, *options, code=1):
    assert main(["test", "--workers", "1", *options]) == code
    said = capsys.readouterr()
    assert len((said.out + said.err).splitlines()) <= 13
    return said.out


def write(project, *changes):
    (project / "my_raft.py").write_text(student(*changes), encoding="utf-8")


def test_the_starter_fails_with_what_to_write_from_any_of_its_folders(project, capsys, monkeypatch):
    (project / "notes").mkdir()
    monkeypatch.chdir(project / "notes")
    said = run_short(capsys)
    assert said.startswith("[........] 0 of 8 stages passed\n")
    assert "call self.set_timer(election=self.election_timeout)" in said
    assert "my_raft.py:15  __init__" in said


@pytest.mark.parametrize(
    ("language", "release"), [("cpp", "88d0f181"), ("go", "today"), ("java", "88d0f181"), ("rust", "today")]
)
def test_a_project_is_built_and_a_compilers_error_is_shown(project, language, release, capsys, monkeypatch):
    skip_without_compiler(language)
    monkeypatch.setenv("CXXFLAGS", "-O0")
    monkeypatch.setenv("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0")
    if release != "today":
        shutil.unpack_archive(ROOT / f"tests/golden/starters-{release}.zip", project.parent)
    if not (folder := project.parent / language).exists():
        new(language, folder)
    monkeypatch.chdir(folder)
    capsys.readouterr()
    assert NO_TIMER in run_short(capsys)
    source = next(
        path
        for path in StudentProject.at(folder).list_sources()
        if path.stem.lower() == "raft" and path.parent.name != "tests"
    )
    source.write_text(f"{source.read_text(encoding='utf-8')}\nnot code\n", encoding="utf-8")
    said = run_short(capsys)
    assert said.startswith("FAILED: the program doesn't compile.")
    assert source.name in said


def test_java_is_never_built_from_class_files_beside_the_sources(tmp_path):
    skip_without_compiler("java")
    main_class = "class Main { public static void main(String[] words) { System.out.print(new Raft()); } }"
    (tmp_path / "Main.java").write_text(main_class, encoding="utf-8")
    (source := tmp_path / "Raft.java").write_text(
        'class Raft { public String toString() { return "new"; } }', encoding="utf-8"
    )
    os.utime(source, (0, 0))
    subprocess.run([*JAVAC.split(), "Raft.java"], cwd=tmp_path, check=True)
    (java := StudentProject.at(tmp_path)).build()
    assert subprocess.check_output(java.find_command(), cwd=tmp_path) == b"new"
    source.unlink()
    with pytest.raises(BuildError, match="Raft"):
        java.build()


@pytest.mark.parametrize(
    ("more", "files", "binary"),
    [
        ('[[test]]\nname = "raft"', ["src/main.rs", "tests/raft.rs"], "mine"),
        ("[lib]\n[[bin]]\nname = 'server'", ["src/lib.rs", "src/bin/server.rs"], "server"),
        ("", ["src/main.rs", "src/bin/dump.rs"], "mine"),
        ('default-run = "server"', ["src/main.rs", "src/bin/server.rs"], "server"),
        ("", ["src/bin/dump.rs", "src/bin/my-raft.rs"], "my-raft"),
        ("", ["src/bin/dump.rs", "src/bin/server.rs"], None),
    ],
)
def test_cargo_names_the_binary(tmp_path, more, files, binary):
    skip_without_compiler("rust")
    manifest = f'[package]\nname = "mine"\nversion = "0.1.0"\nedition = "2021"\n{more}\n'
    (tmp_path / "Cargo.toml").write_text(manifest, encoding="utf-8")
    for name in files:
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).touch()
    rust = StudentProject(tmp_path, "rust")
    if binary is None:
        with pytest.raises(BuildError, match="Set default-run"):
            rust.find_command()
    else:
        assert rust.find_command() == (f"target/release/{binary}",)


def test_the_projects_of_every_release_are_recognized(tmp_path):
    shutil.unpack_archive(ROOT / "tests/golden/starters-88d0f181.zip", tmp_path)
    folders = [*tmp_path.iterdir(), *(ROOT / "own_raft/starters").iterdir()]
    assert [StudentProject.at(folder).language for folder in folders] == [folder.name for folder in folders]
    assert StudentProject.at(ROOT / "tests/own_raft/programs/earlier_rust_starter").language == "rust"
    assert StudentProject.at(ROOT / "own_raft/etcd") is None


@pytest.mark.parametrize(
    ("change", "says", "line"),
    [
        ((TIMEOUT, "[150, 300]"), "to 0.15 to 0.3 ms, not to 150 to 300 ms. Times are in micro", "[150, 300]"),
        ((TIMEOUT, "[0.15, 0.3]"), "whole numbers of microseconds", "[0.15, 0.3]"),
        ((HEARTBEAT, "50"), "heartbeat timer is far too short", "self.heartbeat = 50"),
        (
            (MAJORITY, MAJORITY.replace(">", ">=")),
            "S1 became leader with 2 votes, and needs 3.\n",
            "len(self.votes) >=",
        ),
        (('m["voteGranted"]', 'm["granted"]'), "KeyError: 'granted'. The server had received", 'm["granted"]'),
        (
            ("self.send(sender, ", "self.send(sender, {}, "),
            'Call send like this: self.send("S2", type=',
            "self.send(sender, {}",
        ),
        (("def last(self):", "def last(self)"), "SyntaxError", "def last(self)"),
    ],
    ids=["milliseconds", "seconds", "heartbeat", "majority", "wrong field", "wrong call", "syntax"],
)
def test_a_beginners_mistake_gets_its_cause_and_its_line(project, capsys, change, says, line):
    write(project, *change)
    told, _, code = run_short(capsys).partition("Your code:")
    assert says in told
    assert line in code
    assert "protocol.py" not in told + code
    assert "twice" not in told.partition("Probable cause")[0]


def test_a_wrong_initial_match_index_is_traced_to_the_election(project, capsys):
    stays_above_match = "self.next[sender] - 1)", "self.next[sender] - 1, self.match[sender] + 1)"
    write(project, "fromkeys(self.peers(), 0)", "fromkeys(self.peers(), self.last())", *stays_above_match)
    said = run_short(capsys, "--check", "a leader goes back")
    assert "So its matchIndex has to be 0" in said
    assert "self.last())  <- every matchIndex has to start at 0" in said
    write(project, "self.next[sender] - 1)", "self.next[sender])")
    assert "start at 0" not in run_short(capsys, "--check", "a leader goes back")


@pytest.mark.parametrize(("value", "is_blamed"), [("r.lastIndex()", True), ("0", False)])
def test_a_typed_program_is_searched_for_its_initial_match_index(tmp_path, value, is_blamed):
    folder = new("go", tmp_path / "mine")
    code = f"func (r *Raft) win() {{\n\tr.state.SetRole(Leader)\n\tr.match[peer] = {value}\n}}\n"
    (folder / "raft.go").write_text(code, encoding="utf-8")
    step = WrongStep("", (b'{"timer":"heartbeat"}',), b"{}", "leader", "", what="retry")
    assert any("raft.go:3" in line for line in locate_reported([str(folder / "raft.go")], step)) == is_blamed


@pytest.mark.parametrize("seed", range(12))
@pytest.mark.ci_sample("1", "7")
def test_equal_seeds_are_named_whatever_the_seed_is(seed):
    text = student("self.votes = set()", f"self.votes, self.draw = set(), __import__('random').Random({seed}).randint")
    check = first_failure(
        text.replace("=self.election_timeout", "=self.draw(*self.election_timeout)"), "election", "somebody"
    )
    assert "drew the same election timeouts" in check.cause.says


def test_a_vote_that_is_counted_twice_is_not_blamed_on_the_majority():
    text = student("self.votes = {self.me}", "self.votes = [self.me]", "votes.add(", "votes.append(")
    check = first_failure(text, "election", "a vote counts once")
    assert "arrived twice" in check.says
    assert "too small" not in check.cause.says


def test_the_last_failure_runs_first_and_a_passed_stage_is_remembered(project, capsys, monkeypatch):
    monkeypatch.setattr("app.checking.own_raft.running.StageScript.runs_once", True)
    write(project, "self.advance()", "pass")
    options = "--schedules", "1", "--stage", "replication"
    said = run_short(capsys, *options)
    assert said.startswith("[##.] 2 of 3 stages passed: talk, election\n\nFAILED in replication")
    assert "Watch it in the lab: orbital-raft test --stage replication --schedules 1 --lab" in said
    assert main(["test", "--verbose", *options]) == 1
    said, progress = capsys.readouterr()
    assert "election (in an earlier run)" in said
    assert said.count("The schedule:") == 1
    assert re.fullmatch(r".* talk: .*\n.* replication: .*, which failed last time \.\.\n", progress)
    assert run_short(capsys, "--stage", "talk", code=0).endswith("and run: orbital-raft test --stage election\n")


@posix_only
def test_watch_runs_again_after_each_save_and_abandons_an_outdated_run(project):
    def read_until(text):
        lines = []
        while text not in (line := watching.stdout.readline()):
            assert line, lines
            lines.append(line)
        return "".join(lines)

    # A shell starts a background job with Ctrl+C ignored, and its children inherit that.
    options = {"preexec_fn": partial(signal.signal, signal.SIGINT, signal.SIG_DFL), "text": True}
    with subprocess.Popen([*COMMAND, "--watch"], stdout=subprocess.PIPE, **options) as watching:
        try:
            assert NO_TIMER in read_until("Save a file")
            write(project)
            read_until("Testing")
            write(project, "def last(self):", "def last(self)")
            assert "SyntaxError" in read_until("Save a file")
        finally:
            watching.send_signal(signal.SIGINT)
    assert watching.returncode == 130


@pytest.mark.parametrize(
    "words", [["my_raft.py", "--stage", "talk"], ["python3 my_raft.py", "--stage=talk"], ["--stage", "talk"]]
)
def test_natural_commands_write_the_same_report(project, words):
    assert main(["test", "--json", "report.json", *words]) == 1
    report = json.loads((project / "report.json").read_bytes())
    assert (report["program"], [stage["name"] for stage in report["stages"]]) == (["python3", "my_raft.py"], ["talk"])


@pytest.mark.parametrize(
    ("words", "says"),
    [
        ([], "no Raft project. Run: cd go; orbital-raft test"),
        (["mine"], "Run: cd mine; orbital-raft test"),
        (["go/raft.go"], "is source code. To build and test it, run: cd "),
        (["--watch", "mine/my_raft.py"], "In its folder, run: orbital-raft test --watch"),
        (["missing", "--seed", "3"], "If it's for the tests, run: orbital-raft test --seed 3 missing"),
    ],
)
def test_other_commands_get_the_right_one(project, words, says, capsys, monkeypatch):
    monkeypatch.chdir(new("go", project.parent / "go").parent)
    assert main(["test", *words]) == 2
    assert says in capsys.readouterr().err


@posix_only
def test_a_closed_pipe_changes_neither_the_exit_code_nor_the_report(project):
    reading, writing = os.pipe()
    os.close(reading)
    command = [*COMMAND, "--stage", "talk", "--json", "report.json", "python3", "my_raft.py"]
    with open(writing, "wb") as closed:  # noqa: PTH123 - a file descriptor
        assert subprocess.run(command, stdout=closed, stderr=closed, check=False).returncode == 1
    assert (project / "report.json").exists()


def test_progress_on_a_terminal_is_one_line_that_is_erased(project, capsys, monkeypatch):
    monkeypatch.setattr(sys.stderr, "isatty", lambda: True)
    assert main(["test", "--check", "somebody leads", "my_raft.py"]) == 1
    _version, progress = capsys.readouterr().err.split("\n")
    assert "\relection: somebody leads ..\r" in progress
    assert progress.endswith(" \r")
