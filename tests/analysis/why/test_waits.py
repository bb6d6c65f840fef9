"""In random runs, the condition that a waiting request's answer names is really false in the cluster.

The checks read the servers' state and the run's events, and use none of the analysis's functions.
"""

from collections import Counter
from random import Random

import pytest

from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.history import History
from raft_core.analysis.why.requests import explain_request
from raft_core.analysis.why.wait_answer import describe_wait
from raft_core.analysis.why.waits import find_wait
from raft_core.event import ClientMessageLost
from raft_core.messages import ReadIndex, ReadIndexReply
from raft_core.role import LEADER, NEVER
from raft_core.variant import VARIANTS
from tests.analysis.status.random_runs import SERVERS, random_fault, with_client_sides
from tests.analysis.why.claims import check_moment
from tests.analysis.why.random_runs import play

SETTINGS = (
    *("noop=off", "noop=off", "pre_vote=on", "check_quorum=on", "blocking_disk=on", "parallel_disk=off", "fsync=0ms"),
    *("latency=200ms", "snapshot_every=3", "leader_stickiness=on", "loss=20%"),
)
RUNS_PER_CASE = 30


def write_script(seed, *, has_sides=False):
    random = Random(seed)  # noqa: S311
    settings = " ".join(sorted(set(random.sample(SETTINGS, 2))))
    lines = [f"cluster {' '.join(SERVERS)} seed={seed} timing=classroom {settings}", "timeout S1", "run 3s"]
    if seed % 4 == 3:
        lines.append(f"set variant={random.choice(sorted(VARIANTS))}")
    for number in range(1, 8):
        one, other, third = random.sample(SERVERS, 3)
        unusual = (
            *(f"crash {one}; wipe {one}; restart {one}; pause {other}; crash {third}", f"transfer {one}"),
            *("set network=manual", "set network=auto", "set timers=manual", "set timers=auto", "disk S1 hang"),
            *(f"crash S1; timeout {one}", "pause S1", "crash S1; restart S1"),
        )
        read = f"get x read={random.choice(('index', 'index', 'lease', 'log', 'local'))}"
        request = f"{random.choice((f'put x {number}', read, read))} {random.choice(('', f'to={one}'))}"
        fault = random.choice(unusual) if random.random() < 0.5 else random_fault(random)
        for line in random.sample((fault, f"client c{number} {request}"), 2):
            lines += [line, f"run {random.choice((1, 300, 1500, 4000))}ms"]
    return "\n".join(with_client_sides(lines, seed, ("c1", "c2", "c3")) if has_sides else lines)


def has_majorities(node, servers):
    groups = filter(None, (node.configuration.voters, node.configuration.outgoing_voters))
    return all(2 * len(set(group) & set(servers)) > len(group) for group in groups)


def is_for(operation, command):
    return (command.client_id, command.serial_number) == (operation.command.client_id, operation.command.serial_number)


def list_reads(node, operation):
    """Return a leader's own records of a read, and then those that a server has as a follower."""
    reads = node.role.reads if node.role.kind == LEADER else ()
    return [[each for each in some if is_for(operation, each.command)] for some in (reads, node.reads)]


def has_request(node, operation):
    entries = node.role.pending.values() if node.role.kind == LEADER else ()
    as_leader, as_follower = list_reads(node, operation)
    return any(is_for(operation, each) for each in entries) or as_follower or any(not r.follower for r in as_leader)


def check_client(world, operation, wait):
    leaders = [each.node for each in world.members() if each.up and each.node.role.kind == LEADER]
    assert not operation.server
    assert bool(leaders) == (wait.kind != "no_leader")
    if wait.kind == "transfer":
        assert (world.server(wait.server).node.role.transfer_to,) == wait.others


def check_separation(run, world, operation, wait):
    """Check a wait that blames a partition against the events since the client's latest attempt."""
    name = operation.command.client_id
    steps = (
        run.session.timeline.step(run.branch, at) for at in range(operation.attempt_at_position, world.position + 1)
    )
    losses = [each for step in steps for each in step.events if isinstance(each, ClientMessageLost)]
    lost = [f"{each.what}_lost" for each in losses if (each.client, each.server) == (name, wait.server)]
    assert wait.server == operation.server
    assert wait.kind == (lost[-1] if lost else "cut_off")
    assert lost or wait.server in world.clients[name].unreached


def check_condition(world, operation, wait):
    assert (wait.follower or wait.server) not in world.clients[operation.command.client_id].unreached
    server = world.server(wait.server)
    node, (as_leader, as_follower) = server.node, list_reads(server.node, operation)
    assert (server.up, server.paused) == (wait.kind != "down", wait.kind == "paused")
    # A client that looks for the leader will be held up there too.
    is_ahead = wait.kind == "own_entry" and not operation.to and operation.read in ("index", "lease")
    assert wait.server == operation.server or as_leader or has_request(node, operation) or is_ahead
    match wait.kind:
        case "blocked":
            assert node.writes or server.finished or server.requests
            assert world.settings.blocking_disk
        case "forgotten":
            assert not has_request(node, operation)
        case "copies" | "commit":
            assert is_for(operation, node.role.pending[wait.index])
            assert node.commit_index < wait.index
            assert wait.kind == "copies" or world.settings.variant
        case "own_entry" | "own_commit":
            assert as_leader or (is_ahead and node.role.kind == LEADER)
            assert node.log.term_at(node.commit_index) != node.current_term
            assert (node.log.last_term == node.current_term) == (wait.kind == "own_commit")
        case "confirmations":
            assert as_leader[0].index != NEVER
        case "read_index":
            assert as_follower[0].index == NEVER
        case "apply":
            assert node.last_applied < wait.index
    if wait.kind in ("copies", "own_commit", "confirmations") and not world.settings.variant:
        if wait.kind == "confirmations":
            peers = [peer for peer, each in node.role.progress.items() if each.acknowledged_round >= as_leader[0].round]
        else:
            peers = [peer for peer, each in node.role.progress.items() if each.match_index >= wait.index]
        counted = [*peers, *([node.id] if node.durable_index >= wait.index else [])]
        assert not has_majorities(node, counted)
        assert {*counted} & {*node.configuration.electors} == {*wait.counted} & {*node.configuration.electors}


def check_obstacle(world, wait):
    node, others = world.server(wait.server).node, [world.server(each) for each in wait.others]
    flights = [each for each in world.flights() if wait.server in (each.message.source, each.message.target)]
    if wait.kind == "read_index":
        flights = [each for each in flights if isinstance(each.message, (ReadIndex, ReadIndexReply))]
    for other in others:
        between = [each for each in flights if other.id in (each.message.source, each.message.target)]
        is_cut = world.network.is_cut(node.id, other.id) or world.network.is_cut(other.id, node.id)
        match wait.obstacle:
            case "unreachable":
                assert is_cut or not other.runs or other.disk
            case "wiped" if wait.kind == "apply":
                assert node.log.last_index < other.node.role.progress[node.id].match_index
            case "wiped":
                assert other.node.log.last_index < node.role.progress[other.id].match_index
            case "held" | "in_flight":
                assert any((each.deliver_at_us == NEVER) == (wait.obstacle == "held") for each in between)
            case "disk":
                assert other.node.writes or other.disk
            case "silence":
                assert not between
                if wait.kind == "apply" and other.node.role.kind == LEADER and node.id in other.node.role.progress:
                    assert node.log.last_index >= other.node.role.progress[node.id].match_index
    if wait.obstacle == "unreachable" and wait.kind not in ("read_index", "apply") and not world.settings.variant:
        assert not has_majorities(node, {*node.configuration.electors} - {*wait.others})


def check_run(seed, *, has_sides=False):
    session = play(write_script(seed, has_sides=has_sides))
    return check_waits(Run.judge(session, session.main), seed)


def check_waits(run, seed):
    """Check each waiting request at each position of a run, and count the kinds of wait."""
    session, seen, random = run.session, Counter(), Random(seed)  # noqa: S311
    for position in range(1, session.main.last_position + 1):
        world = run.world(position)
        for operation in filter(None, (client.pending for client in world.clients.values())):
            wait, command = find_wait(world, operation), operation.command
            try:
                if wait.kind in ("no_leader", "backoff", "transfer"):
                    check_client(world, operation, wait)
                elif wait.kind in ("request_lost", "reply_lost", "cut_off"):
                    check_separation(run, world, operation, wait)
                else:
                    check_condition(world, operation, wait)
                    check_obstacle(world, wait)
                if not seen[wait.kind, wait.obstacle] or random.random() < 0.01:
                    answer = next(explain_request(History(run, position), command.client_id, command.serial_number))
                    assert answer.says.startswith(describe_wait(world, wait, command.client_id))
                    for moment in answer.moments:
                        check_moment(session, moment)
            except AssertionError as error:
                error.add_note(f"seed {seed}, position {position}: {command.client_id} {wait}")
                raise
            seen[wait.kind, wait.obstacle] += 1
    return seen


@pytest.mark.slow
@pytest.mark.ci_sample("0")
@pytest.mark.parametrize("first", range(0, 600, RUNS_PER_CASE))
def test_a_waiting_request_names_a_condition_that_is_false(first):
    seen = sum(map(check_run, range(first, first + RUNS_PER_CASE)), Counter())
    assert {"down", "copies", "own_entry", "confirmations", "read_index"} <= {kind for kind, _ in seen}
    assert {"unreachable", "in_flight", "disk", "silence"} <= {obstacle for _, obstacle in seen}
    seen = sum((check_run(seed, has_sides=True) for seed in range(first, first + RUNS_PER_CASE // 3)), Counter())
    assert {"request_lost", "cut_off"} <= {kind for kind, _ in seen}
