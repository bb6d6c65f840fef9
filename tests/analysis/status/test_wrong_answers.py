"""The answers to clients that the engine reports as wrong."""

import re
from pathlib import Path

import pytest

from raft_core.analysis.status.answers import KeyHistories
from raft_core.analysis.status.writes import WriteJudge
from raft_core.check import Checks
from raft_core.log import COMMAND, NOOP, Entry, Log
from raft_core.machine import Command
from raft_core.role import Leader
from raft_core.script import parse
from raft_core.session import Session
from raft_core.sim.client import Client, Operation
from tests.app.telling import broadcast_of

THREE = "cluster S1 S2 S3 timers=manual"
PAIR = "contradicted contradicted"


def empty_world():
    return Session(parse(THREE).scenario).timeline.start.copy()


def kinds_of_reads(history):
    """Judge the reads of a history such as "put 1 0-2, get 1 3-4". A write that ends in "?" timed out."""
    moments, reads = [], []
    for number, (op, value, start, end, flag) in enumerate(re.findall(r"(\w+) (\w+) (\d+)-(\d+)(\??)", history)):
        client, is_read = Client(f"c{number}", False, 0), op == "get"
        command = Command(op, "x", None if is_read else value, None, client.name, 1)
        client.operation = Operation(command, "local" if is_read else None, 1, int(start))
        done = client.copy()
        done.complete(
            done.operation, "timeout" if flag else "ok", value if is_read and value != "none" else None, int(end)
        )
        moments += [(int(start) + 0.5, client), (int(end), done)]
        reads += [client.name] * is_read
    world, answers = empty_world(), KeyHistories({})
    for _, client in sorted(moments, key=lambda moment: moment[0]):
        world = world.copy()
        world.position += 1
        world.add_client(client)
        answers.add(world.clients, world.position, Log(), is_linearizable=True)
    kinds = {each.client: each.kind for each in answers.list_wrong_reads()}
    return " ".join(kinds.get(name, "read") for name in reads)


@pytest.mark.parametrize(
    ("history", "kind"),
    [
        ("put 1 0-1, put 2 1-2, get 1 2-3", "stale"),
        ("put 1 0-1, get none 2-3", "stale"),
        ("put 1 0-1, put 2 1-5, get 1 2-3", "read"),
        ("put 1 0-2, put 2 1-3, get 1 4-5", "read"),
        ("put 1 0-1?, put 2 2-3, get 1 4-5", "read"),
        ("append a 0-1, append b 2-3, get a 4-5", "stale"),
        ("append a 0-1, append b 2-6, get a 4-5", "read"),
        ("append a 0-1, get aa 4-5", "read"),
        ("put 1 0-1, delete x 2-3, get 1 4-5", "stale"),
    ],
)
def test_a_read_is_stale_only_if_its_value_is_old_and_no_order_of_the_writes_explains_it(history, kind):
    assert kinds_of_reads(history) == kind


@pytest.mark.parametrize(
    ("history", "kinds"),
    [
        ("put 1 0-1?, put 2 2-3, get 1 4-5, get 2 6-7", PAIR),
        ("put 1 0-2, put 2 1-3, get 2 4-5, get 1 6-7", PAIR),
        ("put 1 0-1, put 2 2-9, get 2 3-4, get 1 5-6", PAIR),
        ("put 1 0-9, put 2 0-9, get 1 1-2, get 2 3-4, get 1 5-6", f"contradicted {PAIR}"),
        ("put 1 0-1?, get 1 1-2, put 2 3-4, get 1 5-6", PAIR),
        ("put 1 0-1?, put 2 2-3, get 2 4-5, get 1 6-7", "read read"),
        ("put 1 0-1, put 2 2-9, get 2 3-6, get 1 5-7", "read read"),
        ("put 1 0-1, get 1 1-2, put 7 3-4, get 7 4-5, put 1 6-7, get 1 8-9", "read read read"),
        ("put 1 0-1, get none 2-3, get 1 4-5", "stale read"),
    ],
)
def test_reads_that_are_impossible_only_together_are_all_marked_and_none_is_called_stale(history, kinds):
    assert kinds_of_reads(history) == kinds


@pytest.mark.parametrize(
    ("servers", "kind"),
    [
        ("has committed, has committed, other", None),
        ("has, other, other", None),
        ("has leads, other leads, other", None),
        ("has committed, other, other committed", "disputed"),
        ("has, other, other committed", "gone"),
        ("other, other, other", "gone"),
        ("committed, committed, committed", "gone"),
        ("has committed leads, other committed leads, other", "gone"),
        ("has committed leads, other committed, other", "disputed"),
    ],
)
def test_a_write_is_lost_only_when_no_server_has_it_or_another_entry_is_committed_in_its_place(servers, kind):
    world = empty_world()
    checks = Checks(world)
    write = Operation(Command("put", "x", "1", None, "c1", 1), None, 1, 0)
    write.outcome, write.index = "ok", 1
    for number, facts in enumerate(servers.split(", "), 1):
        node = world.own(number).node
        node.current_term, node.commit_index, node.log = number, int("committed" in facts), node.log.copy()
        if "has" in facts or "other" in facts:
            node.log.append(Entry(1, COMMAND, write.command) if "has" in facts else Entry(2, NOOP, None))
        if "leads" in facts:
            node.role = Leader({}, [], 0)
    verdict = WriteJudge(world, checks, [], []).judge(write, None)
    assert (verdict and verdict.kind) == kind


def kinds_after(script):
    return [each.kind for each in broadcast_of(script)[1].active.status.latest.wrong_answers]


def test_a_snapshot_does_not_bring_back_a_lost_write():
    script = f"""{THREE} variant=commits_alone
    timeout S1; settle; isolate S1; client c1 put x 1 to=S1; settle; timeout S2; settle; heartbeat S2; settle
    snapshot S2; snapshot S3"""
    assert kinds_after(script) == ["gone"]


def test_a_write_is_lost_with_the_last_disk_that_had_it():
    script = f"{THREE}\ntimeout S1; settle; client c1 put x 1; settle; crash S1; crash S2; crash S3; wipe S1; wipe S2"
    assert kinds_after(script) == []
    assert kinds_after(f"{script}; wipe S3; restart S1; restart S2; restart S3") == ["gone"]


def test_reads_by_read_index_are_not_blamed_for_their_conflict_with_a_local_read():
    script = (Path(__file__).parents[2] / "cases/status/local-read-against-read-index.raft").read_text()
    wrong = broadcast_of(script)[1].active.status.latest.wrong_answers
    assert [(each.client, each.kind, each.results) for each in wrong] == [("c3", "contradicted", ["1", "3"])]


def test_a_missed_write_has_the_index_at_which_it_took_effect_and_not_that_of_its_retry():
    script = (Path(__file__).parents[2] / "cases/status/missed-write-was-retried.raft").read_text()
    wrong = broadcast_of(script)[1].active.status.latest.wrong_answers
    assert {each.missed.index for each in wrong if each.missed and each.missed.value == "6"} == {7}
