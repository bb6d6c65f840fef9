"""Why leads back to an action in a sandbox, and *What if I had not?* repeats the run without it."""

import pytest

from app.common.errors import RequestError
from app.learning.explain.causes import awaits_answer
from app.storage import MemoryJournal
from tests.app import persistence
from tests.app.round_player import Player, story
from tests.app.watching import ask
from tests.catalogue import built_in_lessons

LED = "cluster S1 S2 S3 seed=1\ntimeout S1\nrun 200ms\n"
WRITE = "client c1 put x 1 to=S1; run 100ms"
LOSS = f"set variant=votes_for_any_log; crash S3; {WRITE}; crash S1; restart S3; timeout S3; settle"
READ = "client c2 get x read=local to=S3"


async def open_room(make_settings, script):
    settings, journal = make_settings(), MemoryJournal()
    rooms = persistence.rooms_of(persistence.store_of(settings, journal))
    room, viewer = await persistence.opened(rooms, settings, script=LED + script)
    return room, viewer, lambda: persistence.again(room, settings, journal)


async def find_answer(room, viewer, question, server=None):
    """Return the fields of `what_if` for the last position that has a question, and the answer's actions."""
    last = room.branch.last_position
    server, _, index = (server or "").partition(":")
    for position in range(last, 0, -1):
        asked = {"request": 1, "branch": room.branch.id, "position": position, "server": server or None}
        asked |= {"index": int(index or 0), "now": last}
        for number, answer in enumerate((await ask(room, viewer, type="explain", **asked)).get("answers") or ()):
            if question in answer["question"]:
                actions = {each["directive"]: each["position"] for each in answer["moments"] if each["directive"]}
                return asked | {"answer": number}, actions
    raise AssertionError(f"nothing was asked about {question!r}")


async def find_decision(room, viewer):
    """Return the fields of `preview` for the decision behind the harm at the end of the run."""
    asked = {"request": 1, "branch": room.branch.id, "position": room.branch.last_position}
    answers = (await ask(room, viewer, type="explain", **asked))["answers"]
    number, answer = next(each for each in enumerate(answers) if each[1]["names_decision"])
    (decision,) = [each for each in answer["moments"] if each["instead"]]
    assert answer["decided"]["position"] == decision["position"]
    return asked | {"answer": number, "action": decision["position"], "with_raft": True}


def directives_of(room):
    return [record.directive for record in room.session.timeline.recorded(room.branch)]


@pytest.mark.parametrize(
    ("script", "question", "server", "action", "says"),
    [
        ("crash S1; run 1s", "start an election", None, "crash S1", "S1 still leads term 1, and S"),
        ("crash S1; run 1s; restart S1", "start an election", None, "crash S1", "drops an action: S1 restarted from"),
        ("cut S1>S2; run 1ms; isolate S2; run 1s", "S2 start an election", None, "cut S1>S2", "it happens anyway, at"),
        ("crash S1; crash S2; run 1s", "hasn't S3 won", "S3", "crash S2", "leads term 2"),
        ("pause S1; timeout S2; settle", "is S2 the leader", None, "timeout S2", "S2 is a follower in term 1"),
        (
            "pause S1; run 1s; resume S1; run 5s; timeout S3; run 1s",
            "S1 step down",
            "S1",
            "pause S1",
            "S3 leads term 2",
        ),
        ("isolate S3; run 2s", "term so high", "S3", "isolate S3", "S3 is a follower in term 1"),
        ("cut S1>S2; crash S1; run 1s", "hasn't S2 started", "S2", "crash S1", "S2 leads term 2"),
        (
            f"isolate S1; {WRITE}",
            "isn't x = 1 committed",
            "S1:2",
            "isolate S1",
            "x = 1 is committed and is on S1, S2 and",
        ),
        (f"isolate S1; {WRITE}", "been answered", None, "isolate S1", "S1 says OK to “write x = 1”."),
        (f"cut S1-S2; isolate S1; {WRITE}", "been answered", None, "cut S1-S2", "“write x = 1” is still waiting"),
        (f"isolate S3; {WRITE}; {READ}", "stale value", None, "isolate S3", "the read returns 1"),
    ],
)
@story
async def test_a_run_is_repeated_without_an_action(make_settings, script, question, server, action, says):
    room, viewer, restore = await open_room(make_settings, script)
    original, before = room.branch, directives_of(room)
    asked, actions = await find_answer(room, viewer, question, server)
    reply = await ask(room, viewer, type="what_if", **asked, action=actions[action])
    assert says in reply["says"]
    assert (reply["original"], reply["branch"]) == (original.id, room.branch.id)
    assert room.branch.now_us >= original.now_us
    assert directives_of(room) == [each for each in before if each not in (action, "restart S1", "resume S1", "settle")]
    restored = await restore()
    assert (directives_of(restored), restored.branch.last_position) == (directives_of(room), room.branch.last_position)


@story
async def test_a_script_runs_to_its_end_through_a_violation(make_settings):
    room, _, _ = await open_room(make_settings, LOSS.replace("settle", "run 1s"))
    assert room.session.checks(room.branch).findings[0].time_us < room.branch.now_us == 1_300_000


@story
async def test_a_watcher_previews_the_other_run_without_changing_the_room(make_settings):
    room, viewer, _ = await open_room(make_settings, LOSS)
    asked, steps = await find_decision(room, viewer), room.steps_taken
    reply = await ask(room, room.enter("watch"), type="preview", **asked)
    assert reply["says"].startswith("With Raft's rule, S3 doesn't win term 2, and x = 1 is committed")
    playback = reply["playback"]
    assert playback["says"] == "With Raft's rule, S2 refused to vote for S3."
    assert playback["steps"][0]["position"] == playback["decision"] == playback["start"]["position"] + 1
    assert "VoteRefused" in [event["kind"] for event in playback["steps"][0]["events"]]
    assert (reply["end"]["state"]["servers"]["S2"]["role"], reply["end"]["state"]["violations"]) == ("leader", [])
    assert (room.steps_taken, list(room.session.timeline.branches)) == (steps, ["main"])


@story
async def test_a_previewed_run_becomes_one_branch_if_the_room_has_steps_left(make_settings):
    room, viewer, restore = await open_room(make_settings, LOSS)
    asked = await find_decision(room, viewer)
    previewed = await ask(room, viewer, type="preview", **asked)
    steps, room.steps_taken = room.steps_taken, room.settings.max_steps - 2
    with pytest.raises(RequestError, match="more than this room has left"):
        await ask(room, viewer, type="what_if", **asked, as_previewed=True)
    room.steps_taken = steps
    for _ in range(2):
        assert (await ask(room, viewer, type="what_if", **asked, as_previewed=True))["branch"] == "A"
    end = await ask(room, viewer, type="seek", request=1, branch="A", position=room.branch.last_position)
    assert end["state"] == previewed["end"]["state"]
    assert (await restore()).branch.last_position == room.branch.last_position


@story
async def test_an_earlier_write_of_the_same_value_is_not_taken_for_the_one_in_question(make_settings):
    room, viewer, _ = await open_room(make_settings, f"{WRITE}; crash S2; isolate S2; crash S3; {WRITE}")
    asked, actions = await find_answer(room, viewer, "isn't x = 1 committed", "S1:3")
    reply = await ask(room, viewer, type="preview", **asked, action=actions["crash S2"])
    assert "x = 1 is neither committed nor acknowledged to the client" in reply["says"]


@story
async def test_the_request_in_question_is_not_offered_for_leaving_out(make_settings):
    room, viewer, _ = await open_room(make_settings, f"isolate S3; {WRITE}; {READ}")
    why = await ask(room, viewer, type="explain", request=1, branch="main", position=room.branch.last_position)
    offered = {each["directive"]: not each["is_subject"] for each in why["answers"][0]["moments"] if each["directive"]}
    assert offered == {"timeout S1": True, "isolate S3": True, "client c1 put x 1 to=S1": True, READ: False}


@story
async def test_a_drag_of_two_servers_is_left_out_as_a_whole(make_settings):
    room, viewer, _ = await open_room(make_settings, "isolate S3; partition S1 | S2 S3; run 400ms")
    asked, actions = await find_answer(room, viewer, "start an election")
    await ask(room, viewer, type="what_if", **asked, action=actions["isolate S3; partition S1 | S2 S3"])
    assert directives_of(room) == ["timeout S1"]


@pytest.mark.parametrize(
    "wrong", [{"action": 2}, {"action": 10**6}, {"server": "S9"}, {"position": 10**6}, {"now": 10**6}, {"answer": 3}]
)
@story
async def test_only_an_action_of_the_answer_can_be_left_out(make_settings, wrong):
    room, viewer, _ = await open_room(make_settings, "crash S1; run 1s")
    asked, actions = await find_answer(room, viewer, "start an election")
    with pytest.raises(RequestError):
        await ask(room, viewer, type="what_if", **asked | {"action": actions["crash S1"]} | wrong)
    assert list(room.session.timeline.branches) == ["main"]


@story
async def test_a_lesson_gets_no_answer_that_could_give_something_away(make_settings):
    player = await Player.at_the_repair(make_settings)
    room, viewer = player.room, player.viewer
    for position in range(room.branch.last_position + 1):
        why = await ask(room, viewer, type="explain", request=1, branch=room.branch.id, position=position)
        assert (why.get("answers"), why["is_withheld"]) == (None, True)
    with pytest.raises(RequestError):
        await ask(room, viewer, type="preview", request=1, branch=room.branch.id, position=position, action=1)


@pytest.mark.slow
@pytest.mark.parametrize(
    "scenario", [each.id for each in built_in_lessons().lesson("invent-raft").scenarios if each.is_round]
)
@story
async def test_a_rule_that_a_learner_has_built_is_explained_after_its_attack(make_settings, scenario):
    player = await Player.at_the_repair(make_settings, scenario)
    room, viewer = player.room, player.viewer
    await player.choose_repair(player.guide.scenario.repairs["rule"].start)
    while player.guide.running_test(room.branch):
        await player.go_on()
    asked, trace = await find_decision(room, viewer), player.trace.splitlines()[1:]
    assert (await ask(room, viewer, type="preview", **asked))["says"].startswith("With Raft's rule, ")
    with pytest.raises(RequestError):
        await ask(room, viewer, type="what_if", **asked)
    assert player.trace.splitlines()[1:] == trace


@story
async def test_the_other_run_waits_for_the_prediction_that_it_would_give_away(make_settings):
    player = await Player.open(make_settings(max_rate=10_000), "the-raft-algorithm", "the-election-restriction")
    room, viewer = player.room, player.viewer
    await player.follow(0)
    asked = await find_decision(room, viewer)
    with pytest.raises(RequestError, match="next question first"):
        await ask(room, viewer, type="preview", **asked)
    await player.follow(1)
    assert "S4 doesn't win term 3" in (await ask(room, viewer, type="preview", **asked))["says"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("lesson", "scenario", "step"),
    [
        ("why-consensus-is-hard", "the-runbook", 0),
        ("why-consensus-is-hard", "the-november-storm", 2),
        ("the-raft-algorithm", "the-path-of-one-write", 2),
        ("the-raft-algorithm", "log-repair", 1),
        ("raft-in-practice", "one-server-at-a-time", 1),
    ],
)
@story
async def test_the_harm_on_which_a_step_ends_is_explained_before_the_next_question(
    make_settings, lesson, scenario, step
):
    player = await Player.open(make_settings(max_rate=10_000), lesson, scenario)
    for each in range(step + 1):
        await player.follow(each)
    assert awaits_answer(player.progress)
    assert await find_decision(player.room, player.viewer)


@story
async def test_a_step_with_a_changed_rule_explains_nothing_before_it_has_asked_its_question(make_settings):
    player = await Player.open(make_settings(max_rate=10_000), "why-consensus-is-hard", "the-runbook")
    room = player.room
    await player.follow(0)
    await player.do("crash S1")
    assert player.progress.held is None
    why = await ask(room, player.viewer, type="explain", request=1, branch="main", position=room.branch.last_position)
    assert (why.get("answers"), why["is_withheld"]) == (None, True)
