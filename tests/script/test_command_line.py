"""The output, files and exit status of `orbital-raft run` and `verify`."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from app.cli import main

SCENARIO = Path(__file__).parents[1] / "scenarios" / "majority_side_goes_on.raft"
PASSING = "cluster S1 S2 S3 seed=2\nrun until leader != none\nexpect violations = 0\nrun 500ms\n"


@pytest.fixture
def run(tmp_path, monkeypatch, capsys):
    """Return a function that runs a script as x.raft in an empty folder, and returns the exit code and the output."""
    monkeypatch.chdir(tmp_path)

    def run_script(text, *options):
        Path("x.raft").write_text(text, encoding="utf-8")
        return main(["run", "x.raft", *options]), *capsys.readouterr()

    return run_script


@pytest.fixture
def trace(run):
    assert run(SCENARIO.read_text(encoding="utf-8"), "--trace", "good")[0] == 0
    return Path("good").read_text(encoding="utf-8")


@pytest.mark.parametrize(
    ("text", "status"),
    [(PASSING, 0), ("cluster S1\n\nexpect leader = S1\n", 1), ("cluster S1\n  crsh S1\n", 2)],
    ids=["passes", "fails", "bad input"],
)
def test_a_result_has_its_exit_status_and_only_bad_input_goes_to_stderr(text, status, run, transcript):
    code, out, err = run(text)
    assert (code, bool(out), bool(err)) == (status, status != 2, status == 2)
    first, *others = (out + err).splitlines()
    transcript.add(first, *others[-2:])


@pytest.mark.parametrize("arguments", ["no_such_file.raft", ".", "x.raft --state no/folder/s.json", "x.raft --trace ."])
def test_missing_files_exit_with_status_2(arguments, run, capsys):
    run(PASSING)
    assert main(["run", *arguments.split()]) == 2
    out, err = capsys.readouterr()
    assert (out, err[:7]) == ("", "cannot ")


@pytest.mark.parametrize(
    "arguments", [[], ["frob"], ["run"], ["run", "x", "--seed", "-1"], ["run", "x", "--seed", "a"]]
)
def test_bad_arguments_exit_with_status_2(arguments: list[str]) -> None:
    with pytest.raises(SystemExit) as ended:
        main(arguments)
    assert ended.value.code == 2


def test_the_seed_option_overrides_the_script(run):
    told = [run(PASSING, "--seed", seed) for seed in ("2", "3", "3")]
    assert run(PASSING) == told[0] != told[1] == told[2]


def test_the_state_option_writes_the_final_state(run):
    assert run(PASSING, "--state", "state.json")[0] == 0
    state = json.loads(Path("state.json").read_text())
    assert (state["format"], state["version"]) == ("orbital-raft-state", 1)
    assert {server["role"] for server in state["servers"].values()} == {"leader", "follower"}
    assert state["violations"] == []
    assert state["linearizable"] == "yes"
    # `run 500ms` ends between two steps.
    assert state["time_us"] > 500_000


def test_the_state_of_a_failed_run_is_written_too(run):
    assert run("cluster S1 S2\ncrash S2\nexpect S2.up\nrestart S2\n", "--state", "state.json")[0] == 1
    state = json.loads(Path("state.json").read_text())
    assert (state["position"], state["servers"]["S2"]["up"]) == (1, False)


def test_a_trace_verifies_unless_it_was_tampered_with(trace, capsys):
    assert main(["verify", "good"]) == 0
    assert "identical" in capsys.readouterr().out
    Path("bad").write_text(trace.replace("client c1 put x 1", "client c1 put x 3"), encoding="utf-8")
    assert main(["verify", "bad"]) == 1
    assert "differs at position 13" in capsys.readouterr().out


def test_an_unreadable_trace_takes_precedence_over_a_mismatch(trace, capsys):
    Path("cut").write_text("".join(trace.splitlines(keepends=True)[:-1]), encoding="utf-8")
    Path("broken").write_bytes(b"\xff\xfe")
    assert main(["verify", "good", "cut", "broken", "missing"]) == 2
    told = capsys.readouterr()
    assert told.out.startswith("good: identical")
    assert len(told.err.splitlines()) == 3


def test_json_output_has_the_whole_result(run):
    code, out, _ = run("cluster S1 S2\nrestart S1\nnever not S1.up\ncrash S1\n", "--json")
    assert code == 1
    result = json.loads(out)
    assert (result["format"], result["version"], result["exit"], result["seed"]) == ("orbital-raft-run", 1, 1, 1)
    assert result["failure"]["line"] == 4
    assert result["failure"]["monitor"] == {"line": 3, "column": 1}
    assert [(refused["line"], refused["rule"]) for refused in result["refused"]] == [(2, "already_up")]
    assert result["violations"] == []
    assert result["transcript"][-1].startswith("[1  0.000s] failed")


def test_json_output_describes_bad_input(run):
    code, out, err = run("cluster S1\ncrash\n", "--json")
    error = json.loads(out)["error"]
    assert (code, error["line"], error["column"], error["legal"]) == (2, 2, 6, "a server, S1 to S9")
    assert "x.raft" in err


def orbital_raft(*arguments: str, stdin: str = "", **environment: str) -> subprocess.CompletedProcess[str]:
    """Run the command in a subprocess."""
    return subprocess.run(
        [sys.executable, "-c", "import sys; from app.cli import main; sys.exit(main())", *arguments],
        input=stdin,
        capture_output=True,
        text=True,
        encoding="utf-8",
        env={**os.environ, **environment},
        cwd=SCENARIO.parents[2],
        check=False,
        timeout=300,
    )


@pytest.mark.slow
def test_a_script_may_come_from_stdin() -> None:
    done = orbital_raft("run", "-", stdin="cluster S1\nexpect quite\n")
    assert done.returncode == 2
    assert done.stderr.startswith("<stdin>:2:8: found 'quite'")


@pytest.mark.slow
def test_a_run_is_the_same_under_every_hash_seed() -> None:
    told = {orbital_raft("run", str(SCENARIO), PYTHONHASHSEED=seed).stdout for seed in ("0", "1", "4242")}
    assert len(told) == 1
    assert "passed" in told.pop()


@pytest.mark.slow
def test_a_pipe_gets_utf_8_whatever_the_systems_encoding_is() -> None:
    script = (
        "cluster S1 S2 S3 network=manual timers=manual fsync=0us\nserver S1 log=1\nserver S2 term=1\n"
        'client c1 put "x≥" 1 to=S1\nclient c1 put "x≥" 1 to=S1\n'
    )
    done = orbital_raft("run", "-", stdin=script, PYTHONIOENCODING="ascii", PYTHONUTF8="0")
    assert done.returncode == 0, done.stderr
    assert "x≥" in done.stdout


def test_the_help_names_every_command() -> None:
    told = orbital_raft("--help").stdout
    assert all(command in told for command in ("serve", "run", "verify", "lessons", "bench"))


def test_verify_counts_one_position_in_the_singular(run, capsys):
    assert run("cluster S1 S2 S3\ncrash S1\n", "--trace", "one")[0] == main(["verify", "one"]) == 0
    assert "identical, 1 position;" in capsys.readouterr().out
