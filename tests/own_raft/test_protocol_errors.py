"""Tests that a protocol violation is reported with the offending input and advice on fixing it."""

from __future__ import annotations

import sys
from contextlib import ExitStack
from math import inf
from pathlib import Path
from types import SimpleNamespace

import pytest

from app.checking.own_raft.process import Process, Timeouts
from app.checking.own_raft.processes import ProgramProcesses
from app.checking.own_raft.stage import STAGES, scenes
from app.checking.own_raft.system import ProcessGroup, activity, set_paused
from app.checking.own_raft.talk import talk
from raft_core.programs.moment import ProgramTimeoutError

MISBEHAVING = Path(__file__).parent / "programs" / "misbehaving.py"
HASTY = Timeouts(working_s=0.3, wall_clock_s=20, waiting_s=0.5)

SAYS = {
    "mute": (
        "it is waiting for the next line without answering this one. Does it answer every input",
        "timer",
    ),
    "unflushed": ("flush stdout afterward?", "start"),
    "loop": ("it did not answer within 0.3 s of processor time. Is there an endless loop?", "timer"),
    "exit": (
        "it ended with exit code 101 instead of answering. Its last output on stderr:\nindex out of range",
        "timer",
    ),
    "garbage": ("its answer is not JSON; print remarks to stderr, and nothing but answers to stdout", "timer"),
    "twice": ("it printed more than one line for one input: {} and {}. Print other output to stderr", "timer"),
    "flood": ("its answer is longer than 4,194,304 bytes and begins with xxx", "timer"),
    "assertion": ("the program found something wrong with itself: my log has a gap at 7", ""),
    "clock": (
        "the same inputs gave two different answers",
        "Does it use a clock, random numbers or threads",
    ),
    "chance": (
        "the same inputs gave two different answers",
        "Does it use a clock, random numbers or threads",
    ),
    "order": ("the same inputs gave two different answers", "Only the order differs: does it go through a hash table?"),
    "global": (
        "the same inputs gave two different answers",
        "keep state in a global variable that a new process would not have?",
    ),
}
if not activity.HAS_THREAD_STATES:
    HASTY = Timeouts(later_working_s=HASTY.working_s)
    SAYS["mute"] = ("instead of answering. Does it sleep", "Does it answer every input", "timer")


@pytest.mark.parametrize(("is_wine", "expected_s"), [(False, 5.0), (True, 1.5)])
def test_ended_threads_count_except_under_wine(monkeypatch, is_wine, expected_s) -> None:
    running = SimpleNamespace(user_time=1.0, system_time=0.5)
    process = SimpleNamespace(threads=lambda: [running], cpu_times=lambda: SimpleNamespace(user=4.0, system=1.0))
    monkeypatch.setattr(activity, "_is_wine", lambda: is_wine)
    assert activity._own_processor_s(process) == expected_s


@pytest.mark.slow
@pytest.mark.parametrize("how", SAYS)
def test_protocol_violation_is_reported(how: str) -> None:
    stage = STAGES[0]
    with ProgramProcesses((sys.executable, str(MISBEHAVING), how), HASTY) as processes:
        checks = talk(processes, stage, scenes(stage.name)[0], 1)
    said = next(check.says for check in checks if check.state == "failed")
    for part in SAYS[how]:
        assert part in said


@pytest.fixture
def start():
    """Return a function that starts Python code as a program."""
    with ExitStack() as stack:
        group = ProcessGroup()
        stack.callback(group.end)

        def start(code, timeouts):
            process = Process((sys.executable, "-c", code), group, timeouts)
            stack.callback(process.end)
            return process

        yield start


@pytest.mark.slow
@pytest.mark.parametrize(
    ("code", "timeouts", "says"),
    [
        ("import sys; sys.stdin.read()", Timeouts(inf, inf, 0.2), "flush stdout afterward"),
        ("while True: pass", Timeouts(0.2, inf, inf), "endless loop"),
        (
            "import subprocess, sys; subprocess.run([sys.executable, '-c', 'while True: pass'])",
            Timeouts(0.2, inf, inf),
            "endless loop",
        ),
    ],
    ids=["no flush", "loop", "loop behind a launcher"],
)
def test_a_hang_is_named_on_a_system_without_proc(start, monkeypatch, code, timeouts, says):
    monkeypatch.setattr(activity, "HAS_THREAD_STATES", False)
    with pytest.raises(ProgramTimeoutError, match=says):
        start(code, timeouts).ask(b"{}\n")


@pytest.mark.slow
def test_an_endless_loop_that_keeps_printing_is_stopped(start):
    with pytest.raises(ProgramTimeoutError, match="endless loop"):
        start("import os\nwhile True: os.write(2, b'again')", Timeouts(0.2, inf, inf)).ask(b"{}\n")


def test_a_line_may_be_longer_than_a_pipe_holds(start):
    code = "import sys\nfor line in sys.stdin: print('é', file=sys.stderr); print(line, end='', flush=True)"
    process = start(code, Timeouts(inf, inf, inf, inf))
    for line in (b"x" * 500_000 + b"\n", b"{}\n"):
        assert process.ask(line) == (line, "é\n")


def test_a_program_that_was_paused_twice_answers_after_one_resume(start):
    process = start("while True: print(input(), flush=True)", Timeouts(inf, inf, inf, inf))
    process.ask(b"1\n")
    for _ in range(2):
        set_paused(process._process, True)
    process._pipes.send(b"2\n")
    assert process.is_quiet(0.1)
    set_paused(process._process, False)
    while process.is_quiet(0.1):
        pass
