"""Why leads back to an action in a sandbox, and *What if I had not?* repeats the run without it."""

import pytest

from app.common.errors import RequestError
from app.storage import MemoryJournal
from tests.app import persistence
from tests.app.round_player import Player, story
from tests.app.watching import ask

LED = "cluster S1 S2 S3 seed=1\ntimeout S1\nrun 200ms\n"
WRITE = "client c1 put x 1 to=S1; run 100ms"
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


def directives_of(room):
    return [record.directive for record in room.session.timeline.recorded(room.branch)]


@pytest.mark.parametrize(
    ("script", "question", "server", "action", "says"),
    [
        ("crash S1; run 1s", "start an election", None, "crash S1", "this has not happened by 1.2s: S"),
        ("crash S1; run 1s; restart S1", "start an election", None, "crash S1", "no longer possible: restart S1."),
        ("cut S1>S2; run 1ms; isolate S2; run 1s", "S2 start an election", None, "cut S1>S2", "it happens anyway, at"),
        ("crash S1; crash S2; run 1s", "S3 not won", "S3", "crash S2", "does not arise at 1.2s: Why has S3 not won?"),
        ("pause S1; timeout S2; settle", "S2 lead", None, "timeout S2", "this has not happened"),
        (
            "pause S1; run 1s; resume S1; run 5s; timeout S3; run 1s",
            "S1 step down",
            "S1",
            "pause S1",
            "but only at 6.2",
        ),
        ("isolate S3; run 2s", "term so high", "S3", "isolate S3", "does not arise at 2.2s"),
        ("cut S1>S2; crash S1; run 1s", "S2 not started", "S2", "crash S1", "still arises at"),
        (
            f"isolate S1; {WRITE}",
            "x = 1 not committed",
            "S1:2",
            "isolate S1",
            "committed by 300ms. It is on S1, S2 and",
        ),
        (f"isolate S1; {WRITE}", "not been answered", None, "isolate S1", "c1 got its answer from S1."),
        (f"cut S1-S2; isolate S1; {WRITE}", "not been answered", None, "cut S1-S2", "has no answer by 300ms"),
        (f"isolate S3; {WRITE}; {READ}", "old value", None, "isolate S3", "the read returns 1 at 300ms"),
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
async def test_a_search_that_gives_up_does_not_claim_that_the_question_is_gone(make_settings, monkeypatch):
    room, viewer, _ = await open_room(make_settings, "crash S1; crash S2; run 1s")
    asked, actions = await find_answer(room, viewer, "S3 not won", "S3")
    # The original answer is cached, so only the search in the new branch reaches this limit.
    monkeypatch.setattr("raft_core.causes.history.MAX_LOOKUPS", 2)
    reply = await ask(room, viewer, type="what_if", **asked, action=actions["crash S2"])
    assert "too long to tell" in reply["says"]


@story
async def test_a_drag_of_two_servers_is_left_out_as_a_whole(make_settings):
    room, viewer, _ = await open_room(make_settings, "isolate S3; partition S1 | S2 S3; run 400ms")
    asked, actions = await find_answer(room, viewer, "start an election")
    await ask(room, viewer, type="what_if", **asked, action=actions["partition S1 | S2 S3"])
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
        assert why.get("answers") is None
