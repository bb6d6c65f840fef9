"""An action at the moment on the screen replaces the steps that the room has taken since."""

from app.common.wire.browser import Intervene
from app.lab.live.commands import handle_frame
from app.lab.live.store.first_notes import history_of
from app.lab.live.store.rebuild import Rebuilding
from app.lab.offline.recording import recording_of_room
from app.lab.offline.render import tell
from tests.app.round_player import story
from tests.app.watching import room_of


async def act(room, directive, position=None, shown_us=None):
    frame = Intervene(
        type="intervene", request=1, directive=directive, branch=room.branch.id, position=position, shown_us=shown_us
    )
    assert (await handle_frame(room, room.enter("control"), frame)).type == "accepted"


@story
async def test_a_replacement_keeps_the_name_and_the_time_also_when_restored_or_exported(make_settings):
    room, restored = (room_of(make_settings(max_branches=1)) for _ in range(2))
    await act(room, "step 9")
    shown_us = room.branch.steps[1].time_us + 1
    await act(room, "crash S1", 2, shown_us)
    assert (room.branch.name, room.branch.steps[0].time_us) == ("main", shown_us)
    assert [each.replaces_parent for each in room.broadcast.branches()] == [False, True]
    assert await Rebuilding(restored, history_of(room)).run() is None
    assert restored.broadcast.branches() == room.broadcast.branches()
    page = tell(recording_of_room(room, room.branch.id))
    assert page.difference is None
    assert '"replaces_parent":true' in page.frames[0]


@story
async def test_a_later_action_from_another_tab_is_never_hidden(make_settings):
    room = room_of(make_settings())
    await act(room, "step 9")
    await act(room, "crash S2")
    await act(room, "crash S1", 2, 0)
    assert [each.replaces_parent for each in room.broadcast.branches()] == [False, False]


@story
async def test_a_shown_time_cannot_skip_a_step(make_settings):
    room = room_of(make_settings())
    await act(room, "step 9")
    await act(room, "crash S1", 2, 10**30)
    assert room.branch.now_us < room.session.main.steps[2].time_us
