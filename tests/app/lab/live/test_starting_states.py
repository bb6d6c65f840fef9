"""The check of a starting state: it names the rule that forbids one, and accuses none that Raft reaches."""

import re

import pytest

from raft_core.explore.seeded_random import SeededRandom
from raft_core.practice.given_logs.origin import find_origin
from raft_core.practice.given_logs.search import Refutation, WantedState, find_plan
from raft_core.practice.starting_states import find_contradictions
from raft_core.script import parse, run
from raft_core.script.run import run_silently
from raft_core.sim.scenario import ServerStart


def server(log, term, **others):
    return {"log": log, "term": term, **others}


def check(client, *servers, **settings):
    return client.post("/api/starting-states", json={"servers": servers, **settings})


def test_a_state_becomes_a_script_in_which_nothing_happens_by_itself(client):
    servers = server([1, 1, 1], 1), server([2, 2], 2, commit=2, up=False), server([2, 2], 2, voted_for="S2")
    answer = check(client, *servers, variant=["E-06"]).json()
    assert answer["contradiction"] is None
    claims = "max_term = 2 and S1.last_index = 3 and S2.commit = 2 and not S2.up and S3.voted_for = S2"
    assert run_silently(parse(f"{answer['script']}run 60s\nexpect {claims}")).passed
    assert "variant=forgets_vote" in answer["script"]


@pytest.mark.parametrize(
    ("servers", "says", "place", "has_script"),
    [
        ([server([2, 1], 2)], "never decrease", ["S1", 2], False),
        ([server([2], 1)], "adopts every higher term", ["S1", "term"], False),
        ([server([1], 1, commit=2)], "commits only entries that it has", ["S1", "commit"], False),
        ([server([1, 3], 3), server([2, 3], 3)], "Log Matching", ["S2", 2], True),
        ([server([1, 2], 2), server([1, 1, 2], 2)], "only one leader", ["S2", 3], True),
        ([server([], 0, voted_for="S1")], "increments its term", ["S1", "voted_for"], True),
        ([server([], 2, voted_for="S2"), server([], 1)], "only in term 1", ["S1", "voted_for"], True),
        ([server([], 1, voted_for="S2"), server([], 1, voted_for="S1")], "for itself", ["S1", "voted_for"], True),
        ([server([2], 2), server([], 1), server([], 1)], "takes 2 votes", ["S3", "term"], True),
        ([server([1], 1, voted_for="S1"), server([], 1, voted_for="S2")], "votes once", ["S2", "voted_for"], True),
        ([server([1], 1, commit=1), server([], 1), server([], 1)], "only 1 of the 3", ["S1", "commit"], True),
        ([server([1, 2], 4, commit=2), server([1, 2], 4), server([1, 3], 4)], "§5.4.2", ["S1", 2], True),
    ],
)
@pytest.mark.slow
def test_an_unreachable_state_names_its_rule(client, servers, says, place, has_script):
    answer = check(client, *servers).json()
    assert says in answer["contradiction"]["says"]
    assert place in answer["contradiction"]["places"]
    assert (answer["script"] is not None) == has_script
    assert not has_script or parse(answer["script"])


def leader(log, term=None, **others):
    return server(log, term, leads=True, **others)


def test_a_leaders_next_heartbeat_can_be_played(client):
    answer = check(client, leader([1, 3, 3]), server([1, 3], None), server([1], 7)).json()
    assert (answer["terms"], answer["false_leaders"], answer["contradiction"]) == ([3, 3, 7], {}, None)
    lines = "expect leader = S1; heartbeat S1; run 2s; expect leader = none and S1.term = 7 and S2.last_index <= 3"
    assert run_silently(parse(answer["script"] + lines)).passed


@pytest.mark.parametrize(
    ("servers", "terms"),
    [
        ([leader([]), server([], None)], [1, 1]),
        ([leader([1, 2]), server([1, 2, 2], None), server([1], None)], [3, 3, 3]),
        ([leader([1], 8), server([1], None), server([1], 1)], [8, 8, 1]),
        ([leader([1, 1], 1), leader([1, 2]), server([1], None)], [1, 2, 2]),
    ],
)
def test_missing_terms_are_those_in_which_the_leaders_can_lead(client, servers, terms):
    answer = check(client, *servers).json()
    assert (answer["terms"], answer["false_leaders"]) == (terms, {})


@pytest.mark.parametrize(
    ("servers", "says"),
    [
        ([leader([1], up=False)], "S1 is down"),
        ([leader([], 0)], "term 0"),
        ([leader([], 1, voted_for="S2"), server([], 1)], "S1 voted for S2"),
        ([leader([], 1), leader([], 1)], "can't both lead term 1"),
        ([leader([2], 2), server([2, 2], 2)], "S2 has entry 2 from term 2"),
        ([leader([], 2), server([1], 2, commit=1), server([1], 2)], "S2 has committed entry 1"),
        ([leader([], 2), server([], 1), server([], 2, voted_for="S3")], "at most 1"),
        ([leader([1, 3], 3), server([1, 2], 3), server([1, 1], 3)], "at most 1"),
    ],
)
def test_a_false_leader_gets_a_reason_and_starts_as_a_follower(client, servers, says):
    answer = check(client, *servers).json()
    assert says in answer["false_leaders"]["S1"]
    assert run_silently(parse(f"{answer['script']}expect leader = none")).passed


def test_the_logs_keep_a_setups_times_and_combine_with_the_whiteboard(client):
    setup = "cluster S1 S2 S3 pre_vote=on\nserver S2 log=9 election_timeout=70ms\nlink S1-S2 latency=5ms\n"
    answer = check(client, leader([1]), server([], 1), setup=f"{setup}link S1-S3 latency=1s", whiteboard=True).json()
    assert answer["script"].splitlines() == [
        "cluster S1 S2 seed=1 fsync=0us pre_vote=on noop=off network=manual timers=manual variant=backs_up_one_by_one",
        *("server S1 voted_for=S1 log=1 leader", "server S2 term=1 election_timeout=70ms", "link S1-S2 latency=5ms"),
    ]


@pytest.mark.parametrize(
    "body",
    [
        {"servers": []},
        {"servers": [server([1], 1)], "setup": "fly"},
        {"servers": [server([1], 1)] * 10},
        {"servers": [server([0], 1)]},
        {"servers": [server([1] * 41, 1)]},
        {"servers": [server([], 1, voted_for="S2")]},
        {"servers": [server([], 1)], "variant": ["none of them"]},
        {"servers": [server([], 1)] * 3, "cluster_size": 2},
        {"servers": [server([], 1)], "cluster_size": 10},
    ],
)
def test_a_bad_body_is_refused(client, body):
    assert client.post("/api/starting-states", json=body).status_code == 422


@pytest.mark.parametrize(
    ("down", "now", "says"),
    [
        ([], ["S1", "S2"], "S1 and S2 can be elected. "),
        ([0], ["S2"], "With S1 down, S2 can be elected now, and S1 only after a restart."),
        ([2], ["S1"], "With S3 down, S1 can be elected now, and S2 only after a restart."),
        ([1, 2], [], "With S2 and S3 down, nobody can be elected now. After a restart, S1 and S2 can."),
    ],
)
def test_a_server_that_is_down_can_be_elected_only_after_a_restart(client, down, now, says):
    servers = [server(log, 2) | {"up": place not in down} for place, log in enumerate(([1, 1, 2], [1, 1], [1]))]
    answer = check(client, *servers, find_electable=True).json()["electable"]
    assert answer["says"].startswith(says)
    assert [each["server"] for each in answer["candidates"] if each["can_win_now"]] == now
    assert [each["server"] for each in answer["candidates"] if each["can_win"]] == ["S1", "S2"]
    assert ("can't win now" in answer["candidates"][0]["says"]) == ("S1" not in now)


@pytest.mark.slow
def test_the_questions_are_answered_on_request(client):
    servers = [server(log, 4) for log in ([1, 2, 4], [1, 2], [1, 2], [1], [1, 3])]
    questions = {"find_run": True, "find_electable": True, "find_safe": True}
    assert set(check(client, *servers).json()) == {"script", "contradiction", "terms", "false_leaders"}

    answer = check(client, *servers, **questions, variant=["E-06"]).json()
    assert (answer["verdict"], answer["contradiction"]) == ("possible", None)
    assert "variant" not in answer["run"]
    assert run_silently(parse(answer["run"] + "expect S5.last_term = 3")).passed
    assert [caption["term"] for caption in answer["story"]] == [1, 2, 3, 4]
    assert answer["electable"]["candidates"][4]["voters"] == ["S2", "S3", "S4", "S5"]
    assert answer["safety"]["index"] == 1
    assert ["S2", 2] in answer["safety"]["losses"][0]["places"]

    answer = check(client, server([1, 1, 2], 4), server([1, 1, 2], 4), server([1, 1, 4, 4], 4), find_run=True).json()
    assert (answer["verdict"], answer["run"]) == ("impossible", None)
    assert answer["contradiction"]["places"] == [["S3", 3], ["S3", 4]]
    assert answer["hints"][0]["term"] == 5

    answer = check(client, server([1, 3], 3), server([2, 3], 3), **questions).json()
    assert (answer["run"], answer["electable"], answer["safety"]) == (None, None, None)

    body, headers = {"servers": servers, **questions}, {"accept-language": "zh-CN"}
    answer = client.post("/api/starting-states", json=body, headers=headers).json()
    assert not any(re.search("[a-z]", each["says"]) for each in (answer, answer["safety"], *answer["story"]))


def test_servers_without_a_row_may_have_voted_and_stored_entries(client):
    servers = server([1, 1], 2, voted_for="S5"), server([2], 2, commit=1)
    answer = check(client, *servers, cluster_size=5).json()
    assert answer["contradiction"] is None
    assert run_silently(parse(answer["script"] + "expect S5.last_index = 0 and S5.term = 2")).passed


@pytest.mark.parametrize("seed", range(6))
@pytest.mark.slow
def test_no_state_of_a_correct_run_is_called_unreachable(seed):
    random, names = SeededRandom(seed), ["S1", "S2", "S3", "S4", "S5"][: 3 + seed % 3]
    settings = f"fsync={seed % 2 * 15}ms noop={'on' if seed < 3 else 'off'} loss=20% max_append_entries=1"
    lines = [f"cluster {' '.join(names)} seed={seed} {settings}"]
    for number in range(60):
        name = random.pick(names)
        action = random.pick(
            [f"timeout {name}", f"isolate {name}", "heal", "heal", f"client c{number + 1} put x 1 to={name}"]
        )
        lines += [action, "run 20ms", *([f"crash {name}", f"restart {name}"] * random.happens(15)), "run 130ms"]
    outcome = run(parse("\n".join(lines)))
    states = set()
    for position in range(0, outcome.branch.last_position, 3):
        world = outcome.session.timeline.world(outcome.branch, position)
        starts = []
        for number in range(1, len(names) + 1):
            node = world.server(number).node
            log = tuple(node.log.term_at(index) for index in range(1, node.log.last_index + 1))
            starts.append(ServerStart(number, node.current_term, node.voted_for, log, node.commit_index))
        assert find_contradictions(starts) == []
        states.add(tuple(starts))
    assert any(start.commit for starts in states for start in starts)
    for goal in {
        WantedState(tuple(each.log for each in starts), tuple(each.term for each in starts)) for starts in states
    }:
        assert not isinstance(find_plan(goal), Refutation)
    assert find_origin(starts, len(starts)).verdict == "possible"


def test_logs_are_ranked_by_last_term_and_then_by_length(client):
    servers = [server([1, 1, 2, 2, 3, *end], 7) for end in ([7], [3, 4], [3, 4, 4], [7, 7], [3, 4, 5])]
    answer = check(client, *servers, find_electable=True).json()["electable"]
    assert answer["ranking"] == [["S2"], ["S3"], ["S5"], ["S1"], ["S4"]]
