"""Checks the conclusions of Invent Raft against generated attacks."""

import re
from itertools import combinations, islice, permutations
from random import Random

import pytest

from app.common.languages import ENGLISH
from app.learning.explain.difference import find_difference
from app.learning.lesson_tools.trial import beginning
from app.learning.lessons.attacks import play
from app.learning.lessons.conditions import predicate
from app.learning.lessons.render import plain_html
from app.learning.lessons.repair_attacks import attack_on, views_of
from raft_core import event as happened
from raft_core.script import View
from tests.catalogue import built_in_lessons
from tests.lessons.generated_attacks import Run, winning_runs
from tests.lessons.samples import Room

ROUNDS = built_in_lessons().lesson("invent-raft").scenarios


def holds(text):
    return lambda run: predicate(text, {}).holds(View(run.world, run.checks))


def has(node, call):
    return call.index <= node.log.last_index and node.log.entry(call.index).data == call.command


def confirmed_writes(run):
    return [call for call in run.checks.history if call.command.op == "put" and call.index > 0]


def committing_leaders(run):
    committers = [world.server(event.server).node for event, _, world in run.events(happened.CommitAdvanced)]
    return [node for node in committers if node.role_name == "leader"]


def a_leader_lacks_a_write(run):
    nodes = [server.node for each in run.played for server in each.world.members()]
    latest = {(node.id, node.current_term): node for node in nodes if node.role_name == "leader"}.values()
    return any(
        has(one, write) and not has(other, write) and other.log.agreement_with(one.log) < other.log.last_index
        for one, other in permutations(latest, 2)
        for write in confirmed_writes(run)
    )


def two_won_a_term(run):
    return any(a.term == b.term for (a, *_), (b, *_) in combinations(run.events(happened.BecameLeader), 2))


def a_server_returned_to_a_term(run):
    for crash, before, _ in run.events(happened.ServerCrashed):
        term = before.server(crash.server).node.current_term
        later = [each.world.server(crash.server).node.current_term for each in run.played[before.position :]]
        if 0 in later and any(0 < each <= term for each in later[later.index(0) :]):
            return True
    return False


def a_server_obeyed_an_older_term(run):
    requests = [
        (event.message, world.server(event.message.target).node)
        for event, _, world in run.events(happened.MessageDelivered)
        if event.message.type_name == "AppendEntries"
    ]
    return any(request.term < node.current_term and node.leader_id == request.source for request, node in requests)


def a_stale_leader_answered(run):
    *_, (read, _, world) = run.events(happened.ReadServed)
    node = world.server(read.server).node
    return node.role_name == "leader" and node.machine.read("x") != confirmed_writes(run)[-1].command.value


def leaders_used_different_lists(run):
    leaders = committing_leaders(run)
    return any(a.id != b.id and a.configuration != b.configuration for a, b in combinations(leaders, 2))


def a_retry_would_have_been_confirmed(run):
    """Return whether S1, as leader, had stored the answer that it would repeat to the second entry's client."""
    leaders = [node for node in committing_leaders(run) if node.name == "S1" and node.commit_index > 1]
    return any(not run.world.rules.may_execute.holds(node, node.log.entry(2).data) for node in leaders)


CLAIMS = {
    "Another leader continued without it": a_leader_lacks_a_write,
    "Two servers won the same term": two_won_a_term,
    "A crash made a server forget": a_server_returned_to_a_term,
    "and obeyed anyway": a_server_obeyed_an_older_term,
    "entry replaced the acknowledged one": holds("lost_writes > 0"),
    "A server without the write": a_leader_lacks_a_write,
    "a different entry in place of an acknowledged write": holds("lost_writes > 0"),
    "S1 and S3 have different entries": holds("committed.x = 1 and S1.last_index > 1 and S3.last_term > S1.last_term"),
    "The older entry is on two of three": holds("S1.commit > 1 and S1.log = S2.log and S2.last_term < S1.term"),
    "S3 could win and replace it": holds("S3.commit > 1 and (S2.last_term = S3.last_term or S1.last_term > 1)"),
    "S1 would have acknowledged that write": a_retry_would_have_been_confirmed,
    "its data lacked an acknowledged write": a_stale_leader_answered,
    "on different lists of servers": leaders_used_different_lists,
}
"""A passage of each conclusion, and what must have happened for it to be true."""
OTHER_WAYS = {
    "the-ok": [("timeout S2", "client c1 put x 2 to=S2", "client c1 put x 3 to=S1")],
    "the-crash": [
        (
            *("heal", "isolate S2", "timeout S1", "client c1 put x 2 to=S1", "crash S3", "restart S3", "crash S1"),
            *("heal", "client c1 put x 3 to=S2"),
        )
    ],
    "the-read": [("client c1 put x 2 to=S1", "crash S1", "timeout S2", "client c1 get x read=index to=S2")],
}


@pytest.mark.slow
@pytest.mark.ci_sample(*(f"{round_.id}-10" for round_ in ROUNDS))
@pytest.mark.parametrize("attacks", [10, 300])
@pytest.mark.parametrize("round_", ROUNDS, ids=lambda round_: round_.id)
def test_a_conclusion_is_true_of_any_attack_and_an_accepted_rule_survives_it(round_, attacks):
    dice, (form,), trial = Random(round_.number), round_.questions, beginning(round_)  # noqa: S311 - a repeatable test
    scene = Run((), [], trial.session.world(trial.branch), trial.session.checks(trial.branch))
    for act in round_.steps[0].acts:
        scene = scene.then("; ".join(act.lines))
    runs = [scene]
    for step in round_.steps[form.first_step : form.step]:
        text = " ".join(plain_html(step.reveal).split())
        claims = {passage: is_true for passage, is_true in CLAIMS.items() if passage in text}
        assert claims
        assert set(re.findall(r"S\d|x = \d", text)) <= set(re.findall(r"S\d", " ".join(claims)))
        known = [[line for act in step.acts for line in act.lines], *(attack.lines for attack in form.attacks)]
        runs = list(islice(winning_runs(dice, step, runs, known + OTHER_WAYS.get(round_.id, [])), attacks))
        false = [(passage, run.lines) for run in runs for passage, is_true in claims.items() if not is_true(run)]
        assert not false, str(min(false, key=lambda each: len(each[1])))
    falls, stands = predicate(form.falls, {}), predicate(form.stands, {})
    for run in runs:
        own = tuple("; ".join(run.lines[len(scene.lines) :]).split("; "))
        answer, lines = attack_on(form, form.read(dice.choice(form.options).id), own, scene.world)
        played = play(scene.world, lines)
        # Without a difference and its reason, the round would have no figure to end on.
        assert find_difference(form, answer, own, scene.world, played, ENGLISH).why, "; ".join(lines)
        views = views_of(played, scene.checks)
        assert next(stands.holds(view) for view in views if falls.holds(view) or stands.holds(view)), "; ".join(lines)


@pytest.mark.parametrize("heals_first", [False, True])
def test_round_4_is_won_by_a_write_after_healing_and_says_why_an_earlier_one_fails(heals_first):
    room = Room(next(each for each in ROUNDS if each.id == "the-old-leader"))
    write, heal = "client c2 put x 3 to=S1", "heal"
    scene = ["timeout S1", "client c1 put x 1 to=S1", "isolate S1", "timeout S2", "client c1 put x 2 to=S2"]
    for move in scene + ([heal, write] if heals_first else [write, heal, "heartbeat S1"]):
        room.do(move)
        room.run(5_000_000)
    harm = room.progress.mark("harm")
    assert (harm.met, harm.missed_at is None) == (heals_first, heals_first)
