"""A room says what followed from an action, when that gives nothing away."""

from tests.app.lab.live.test_alternatives import open_room
from tests.app.round_player import Player, story
from tests.app.watching import ask


async def effects_of(room, viewer, position, now):
    why = await ask(room, viewer, type="explain", request=1, branch=room.branch.id, position=position, now=now)
    return [each["says"] for each in why.get("answers") or () if each.get("lists_effects")]


@story
async def test_the_answer_follows_the_run_and_needs_now(make_settings):
    room, viewer, _ = await open_room(make_settings, "crash S2")
    crash = room.branch.last_position
    assert await effects_of(room, viewer, crash, 0) == []
    assert await effects_of(room, viewer, crash - 1, crash) == []
    (first,) = await effects_of(room, viewer, crash, crash)
    assert first.startswith("With it, S2 is down.")
    await ask(room, viewer, type="intervene", request=2, branch=room.branch.id, position=crash, directive="crash S3")
    (second,) = await effects_of(room, viewer, crash, crash)
    assert second.startswith("With it, no write can commit")


@story
async def test_an_open_question_withholds_it(make_settings):
    player = await Player.at_the_repair(make_settings)
    records = player.room.session.timeline.recorded(player.room.branch)
    assert records
    for record in records:
        assert await effects_of(player.room, player.viewer, record.position, record.position) == []
