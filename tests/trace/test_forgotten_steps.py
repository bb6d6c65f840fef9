"""A long session discards old steps and recomputes them. Its trace and its grade depend on that."""

from random import Random

import pytest

from raft_core.script import parse, parse_directive
from raft_core.session import Session
from raft_core.sim.step import Step
from raft_core.trace.events import step_document
from raft_core.trace.read import read_trace
from raft_core.trace.record import Header, write_trace
from raft_core.trace.replay import replay
from raft_core.trace.verify import verify

ACTIONS = (
    *("pause {server}", "resume {server}", "resume {server}") * 3,
    *("crash {server}", "restart {server}", "restart {server}", "timeout {server}", "transfer {server}"),
    *("isolate {server}", "heal", "heal", "client c1 put x 1", "client c2 get x", "snapshot {server}"),
    *("clock {server} rate=1.5", "clock {server} rate=0.7", "set check_quorum=on", "set pre_vote=on"),
)
BY_HAND = ("set timers=manual", "set timers=auto", "set network=manual", "set network=auto")


def play(session, draw):
    """Intervene after waiting, after single steps, after settling, and immediately. Yield every step."""
    branch = session.main
    actions = ACTIONS + BY_HAND if draw.random() < 0.3 else ACTIONS
    for _ in range(150):
        how = draw.choice(("wait", "wait", "wait", "step", "settle", "at once"))
        if how == "wait":
            until_us = branch.now_us + draw.randrange(2_000_000)
            while (step := session.advance(branch, until_us)) is not None:
                yield step
        elif how == "step":
            yield session.advance(branch, branch.now_us + 5_000_000)
        elif how == "settle":
            yield from session.settle(branch, 3)
        yield session.intervene(branch, parse_directive(draw.choice(actions).format(server=f"S{draw.randint(1, 3)}")))


# With the last three seeds, a server is overdue while the cluster settles.
@pytest.mark.slow
@pytest.mark.parametrize("seed", [*range(60), 107, 3591, 4177])
def test_recomputed_steps_are_identical_and_their_trace_verifies(seed):
    session = Session(parse(f"cluster S1 S2 S3 seed={seed} timing=classroom").scenario, keep=16)
    seen = []
    for step in play(session, Random(seed)):  # noqa: S311 - no secret
        if isinstance(step, Step):
            seen.append(step_document(step))
            session.next_due_us(session.main)  # A room calls this for every frame.
    assert [step_document(step) for step in session.timeline.steps(session.main)] == seen
    trace = read_trace(write_trace(session, session.main, Header()))
    assert verify(trace).says == "identical"
    opened = Session(trace.scenario)
    again = replay(opened, opened.main, trace.records, trace.end["position"], trace.end["time_us"])
    assert [step_document(step) for step in again] == seen


@pytest.mark.parametrize("then", ["settle", "heal", "end"])
def test_a_trace_that_skips_a_timer_fails_verification(then):
    session = Session(parse("cluster S1 S2 S3 network=manual").scenario)
    branch = session.main
    for line in ("cut S2-S3", "timeout S1"):
        session.intervene(branch, parse_directive(line))
    list(session.settle(branch, 1))
    branch.now_us += 60_000_000
    if then == "settle":
        list(session.settle(branch))
    elif then == "heal":
        session.intervene(branch, parse_directive(then))
    assert verify(read_trace(write_trace(session, branch, Header()))).says.startswith("something was due")
