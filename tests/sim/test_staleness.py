"""A read is marked as stale if its key had a newer value before it began."""

import pytest

from raft_core.explore.schedule import run_schedule
from raft_core.script import parse, run
from raft_core.session import Session

START = "cluster S1 S2 S3 timers=manual\ntimeout S1\nsettle\nclient c1 put x 1\nsettle\nheartbeat S1\nsettle\n"


def is_stale(lines):
    sessions = []
    run(parse(START + lines, "test.raft"), observe=lambda session, _: sessions.append(session))
    read = sessions[-1].world(sessions[-1].main).clients["c2"].recent[0]
    assert read.outcome == "ok"
    return read.is_stale


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ("isolate S3\nclient c1 put x 2\nsettle\nclient c2 get x read=local to=S3", True),
        ("isolate S3\nclient c1 put x 2\nsettle\ncrash S1\nclient c2 get x read=local to=S3", True),
        ("isolate S3\nclient c1 put y 2\nsettle\nclient c2 get x read=local to=S3", False),
        ("isolate S3\nclient c1 put x 1\nsettle\nclient c2 get x read=local to=S3", False),
        ("isolate S1\nclient c1 put x 2\nsettle\nclient c2 get x read=local to=S3", False),
    ],
    ids=["overwritten", "writer crashed", "other key", "same value", "write not committed"],
)
def test_a_local_read_is_stale_only_if_its_value_was_replaced(lines, expected):
    assert is_stale(lines) == expected


@pytest.mark.slow
def test_linearizable_reads_are_never_marked_as_stale():
    reads = 0
    for seed in range(60):
        outcome = run_schedule(seed)
        session = Session(outcome.scenario)
        deeds = {deed.position: deed.intervention for deed in outcome.deeds}
        for position in range(1, outcome.steps + 1):
            if position in deeds:
                session.intervene(session.main, deeds[position])
            else:
                session.advance(session.main, session.next_due_us(session.main))
        for client in session.world(session.main).clients.values():
            for read in client.recent:
                if read.command.op == "get" and read.outcome == "ok" and read.read != "local":
                    reads += 1
                    assert not read.is_stale, seed
    assert reads > 20
