"""The reported effects of an action agree with two separate runs, with and without it."""

from random import Random

import pytest

from raft_core.analysis.facts.reach import leaders_of
from raft_core.analysis.why import effects
from raft_core.analysis.why.effect_texts import Effects
from raft_core.analysis.why.effects import explain_effects
from raft_core.analysis.work import finish
from raft_core.descriptions.table import tell
from raft_core.ids import server_number
from raft_core.machine import name_request
from tests.analysis.why.random_runs import judge, random_script
from tests.phrases import list_keys, list_parts, list_values

LED = "cluster S1 S2 S3 S4 S5 seed=1 timing=classroom; timeout S1; run 3s; "


def ask(script, directive, *, looks_ahead=False):
    run = judge(LED + script)
    action = next(each for each in run.session.timeline.recorded(run.branch) if each.directive == directive)
    return finish(explain_effects(run, action.position, run.branch.last_position, looks_ahead=looks_ahead))


def check_fact(says, run):
    world, values = run.world(), says.values
    server = world.server(server_number(values["server"])) if "server" in values else None
    requests = [each for one in world.clients.values() for each in (*one.recent, one.pending) if each]
    outcomes = [each.outcome for each in requests if name_request(each.command) == values.get("request")]
    match says.key.split(".")[1]:
        case "leads" | "role":
            assert server.node.current_term == values["term"]
            assert "role" in values or leaders_of(world)[0] is server
        case "no_leader":
            assert not leaders_of(world)
        case "is_down" | "is_paused" | "lags" | "keeps_up" as name:
            assert server.runs == (name in ("lags", "keeps_up"))
        case "stuck" | "can_commit" as name:
            assert (run.status.latest.availability.verdict == "stuck") == (name == "stuck")
        case "confirmed" | "took":
            assert "ok" in outcomes
        case "waits":
            assert "pending" in outcomes
        case "committed_until":
            assert run.checks.committed_index == values["index"]


@pytest.mark.parametrize("seed", [*range(8), *(pytest.param(n, marks=pytest.mark.exhaustive) for n in range(8, 60))])
def test_the_facts_hold_in_separate_runs(seed):
    script = random_script(seed, rounds=3)
    run = judge(script)
    records, last = run.session.timeline.recorded(run.branch), run.branch.last_position
    action = Random(seed).choice(records)  # noqa: S311
    lines, now_us = script.splitlines()[:1], 0
    for record in records:
        lines += [f"run {record.time_us - now_us}us", "" if record is action else record.directive]
        now_us = record.time_us
    without = judge("\n".join([*lines, f"run {run.world().time_us - now_us}us"]).replace("run 0us", ""))
    answer = finish(explain_effects(run, action.position, last, looks_ahead=False))
    sides = {"effects.with_action": run, "effects.without": without}
    compared = [each for each in list_parts(answer.says) if each.key in sides]
    for side in compared:
        for fact in list_parts(side):
            check_fact(fact, sides[side.key])
    if not compared:
        ends = [[(one.id, one.node.current_term) for one in leaders_of(each.world())[:1]] for each in sides.values()]
        assert ends[0] == ends[1]
    assert answer.moments[0].directive == action.directive
    for moment in answer.moments[1:]:
        assert moment.says in map(tell, run.step(moment.position).events)
    assert run.branch.last_position == last


@pytest.mark.parametrize(
    ("script", "action", "key"),
    [
        ("crash S2; crash S3; crash S4; run 1s", "crash S4", "effects.stuck"),
        (
            "isolate S3; client c1 put x 1; run 5s; client c1 get x read=local to=S3",
            "isolate S3",
            "harmsdone.stale_read",
        ),
        ("pause S1; client c1 put x 1; run 9s; resume S1; run 9s", "pause S1", "effects.took"),
        ("add S6 as=learner; run 3s", "add S6 as=learner", "effects.voters_and_learners"),
        ("cut S2-S3; run 9s", "cut S2-S3", "effects.none"),
        ("cut S5-S1; cut S5-S2; cut S5-S3; run 9s", "cut S5-S3", "effects.without"),
    ],
)
def test_the_most_important_difference_is_named(script, action, key, transcript):
    transcript.add(says := ask(script, action).says)
    assert key in list_keys(says)


def test_a_look_ahead_says_so_and_has_no_moment_in_the_future(transcript):
    answer = ask("isolate S1", "isolate S1", looks_ahead=True)
    transcript.add(answer.says)
    assert list_values(Effects.looked_ahead, "seconds", answer.says) == ["15.000"]
    assert len(answer.moments) == 1
    assert Effects.none.key in list_keys(ask("isolate S1", "isolate S1").says)


def test_a_long_run_is_compared_only_up_to_the_limit(monkeypatch):
    monkeypatch.setattr(effects, "MAX_STEPS", 20)
    (time,) = list_values(Effects.compared, "seconds", ask("crash S2; run 30s", "crash S2").says)
    assert 3 < float(time) < 6
