"""A client on one side of a partition exchanges messages only with the servers there."""

import pytest

from raft_core.analysis.facts.action_sentences import describe_action
from raft_core.analysis.facts.actions import list_actions
from raft_core.analysis.why.history import History
from raft_core.analysis.why.requests import explain_request
from raft_core.script import ScriptError, parse, parse_directive
from raft_core.script.run import run
from raft_core.trace.read import read_trace
from raft_core.trace.record import Header, write_trace
from raft_core.trace.verify import verify
from tests.analysis.why.random_runs import judge, play
from tests.own_raft.faults import fault, source
from tests.own_raft.in_process import InProcessCluster

LED = "cluster S1 S2 S3 S4 S5 seed=7 timing=classroom; timeout S1; run 3s; "
SPLIT = LED + "partition S1 S2 c1 | S3 S4 S5 c2; "


def world_after(script):
    session = play(script)
    return session.world(session.main)


def test_only_the_client_on_the_majority_side_gets_an_answer():
    world = world_after(SPLIT + "run 10s; client c1 put x 1; client c2 put x 2; run 60s")
    assert [world.clients[name].operation.outcome for name in ("c1", "c2")] == ["pending", "ok"]
    assert world.server(3).node.machine.values == {"x": "2"}


@pytest.mark.slow
def test_the_sides_also_hold_for_a_students_program():
    script = SPLIT + "run 10s; client c1 put x 1 to=S3; client c2 put x 2; run 20s"
    outcome = run(parse(script), players=InProcessCluster(source(fault("", "membership"))))
    clients = outcome.session.world(outcome.branch).clients
    assert (clients["c1"].operation.lost, clients["c2"].operation.outcome) == ("request", "ok")


def test_a_write_whose_reply_is_lost_takes_effect_once():
    lost = LED + "client c1 append x a; partition S1 S2 S3 | S4 S5 c1; run 2s"
    world = world_after(lost)
    assert (world.clients["c1"].pending.lost, world.server(1).node.machine.values) == ("reply", {"x": "a"})
    world = world_after(lost + "; heal; run 30s")
    assert (world.clients["c1"].operation.outcome, world.server(1).node.machine.values) == ("ok", {"x": "a"})


@pytest.mark.parametrize(
    ("script", "first", "second"),
    [
        ("run 1s", (3, 4, 5), (1, 2)),
        ("heal", (), ()),
        ("partition S1 | S2 S3 S4 S5 c2", (), (1,)),
        ("partition S1 c1 | S2", (2,), ()),
        ("partition S1 S2 S3 S4 S5 | c1", (1, 2, 3, 4, 5), ()),
        ("isolate S2", (2, 3, 4, 5), (1, 2)),
        ("isolate S2; isolate S1", (2, 3, 4, 5), (1, 2)),
        ("heal S1-S3", (3, 4, 5), (1, 2)),
        ("heal S1-S3; heal S2-S3", (4, 5), (1, 2)),
        ("; ".join(f"heal S{one}-S{other}" for one in (1, 2) for other in (3, 4, 5)), (), ()),
        ("add S6 to=S1", (3, 4, 5), (1, 2, 6)),
    ],
)
def test_the_sides_follow_later_actions(script, first, second):
    clients = world_after(SPLIT + script).clients
    assert (clients["c1"].unreached, clients["c2"].unreached) == (first, second)


@pytest.mark.parametrize(
    ("script", "says"),
    [
        ("partition S1 S2 c1 c2 | S3 S4 S5", "c2 can reach only S1 and S2."),
        ("partition S1 S2 | S3 S4 S5", "c1 and c2 can reach every server again."),
        ("partition S1 S2 | S3 S4 S5 c2 | c1", "c1 can't reach any server."),
        ("isolate S2", "The cluster was split: S3, S4 and S5 | S1 | S2. c1 can reach only S1."),
        ("heal", "Every link works again."),
        ("cut S3>S4; run 1ms; partition S1 S2 c1 c2 | S3 S4 S5; cut S3>S4", "c2 can reach only S1 and S2."),
    ],
)
def test_an_action_names_the_clients_that_it_moves(script, says):
    session = play(SPLIT + "run 1ms; " + script)
    action = list_actions(session.timeline, session.main)[-1]
    assert describe_action(session.timeline, session.main, action) == says


@pytest.mark.parametrize(
    ("script", "says"),
    [
        ("{split}; client c1 put x 1 to=S1", "c1's request to S1 was lost because of the partition."),
        ("{split}; client c1 put x 1 to=S1; heal", "c1's request to S1 was lost because of the partition."),
        ("client c1 put x 1 to=S1; {split}", "c1 can't reach S1, so it won't get a reply."),
        ("client c1 put x 1 to=S1; {split}; run 2s", "S1's reply to c1 was lost because of the partition."),
    ],
)
def test_why_blames_the_partition(script, says):
    split = "partition S1 S2 S3 | S4 S5 c1"
    judged = judge(LED + script.format(split=split))
    answer = next(explain_request(History(judged, judged.branch.last_position), "c1", 1))
    assert (answer.says, answer.moments[0].directive) == (says, split)


def test_a_trace_keeps_the_sides():
    outcome = run(parse(SPLIT + "client c1 put x 1 to=S3; run 1s"))
    text = write_trace(outcome.session, outcome.branch, Header(created=1))
    assert "partition S1 S2 c1 | S3 S4 S5 c2" in text
    assert verify(read_trace(text)).says == "identical"


def test_the_line_has_one_spelling():
    line = parse_directive("partition C2 s2 c1 S1 | S3 | c3")
    assert line.directive == "partition S1 S2 c1 c2 | S3 | c3"
    assert parse_directive(line.directive) == line


@pytest.mark.parametrize("sides", ["S1 c1 | S2 c1", "S1 c1", "c1 | c2", "S1 c0 | S2", "S1 c1 | | S2", "S1 c1 |"])
def test_a_malformed_partition_is_refused(sides):
    with pytest.raises(ScriptError):
        parse_directive(f"partition {sides}")
