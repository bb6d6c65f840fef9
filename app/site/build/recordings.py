"""Recordings of real rooms, which a page plays while Python loads. static/js/site/recorded_room.js has the format."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator
from typing import Any, Final

from app.common.wire.browser import read_frame
from app.lab.context import LabContext
from app.lab.live.commands import handle_frame
from app.lab.live.room import Room
from app.learning.lessons import Scenario
from app.site.openings import HOME, openings_of
from raft_core.ids import SERVER_NAMES

CRASHES: Final = "crashes"
"""The folder of the home page's crashes. Only a first visit needs them, so the offline copy leaves them out."""
CRASH_INTERVAL_US: Final = 500_000
"""The time between the moments at which the home page's servers can crash, as in static/js/framed/home_cluster.js."""
AFTER_CRASH_US: Final = 12_000_000
MAX_ACTION_US: Final = 30_000_000
MAX_FRAME_US: Final = 200_000
"""The maximum simulated time between two frames. A pause takes effect at the next frame."""

Document = dict[str, Any]


async def record_openings(context: LabContext) -> dict[str, Document]:
    """Return the first frames of each opening, and the first scenario's actions, by the opening's name."""
    first = context.catalogue.working[0]
    openings = {}
    for name in openings_of(context.rooms).openings:
        recorder = await FrameRecorder.open(context, name)
        frames = recorder.take_frames()
        guide = recorder.room.guide
        is_first = name.endswith(f"_{first.id}_{first.scenarios[0].id}")
        requests = _first_actions(guide.scenario) if guide is not None and is_first else ()
        # The home page has the other frames already.
        frames = frames[:1] if name.endswith(HOME) else frames
        openings[name] = {"frames": frames, "exchanges": await recorder.record(requests, MAX_ACTION_US)}
    return openings


async def record_crashes(context: LabContext) -> dict[str, list[Document]]:
    """Return the exchanges for a crash of each server of the home page at each moment, by names such as `S1-42`."""
    name = f"en_{HOME}"
    room = (await FrameRecorder.open(context, name)).room
    timeline, main = room.session.timeline, room.branch
    times = [timeline.world(main, position).time_us for position in range(main.last_position + 1)]
    moments = range(0, main.now_us + 1, CRASH_INTERVAL_US)
    crashes = {}
    for position in {sum(time <= moment for time in times) - 1 for moment in moments}:
        for server in (SERVER_NAMES[member.id] for member in room.session.world(main).members()):
            at = position if position < main.last_position else None
            crash = {"type": "intervene", "request": 1, "directive": f"crash {server}", "branch": main.id}
            requests = {**crash, "position": at}, {"type": "play", "speed": 1, "auto": True, "pauses": True}
            recorder = await FrameRecorder.open(context, name)
            recorder.skip_history()
            crashes[f"{server}-{position}"] = await recorder.record(requests, AFTER_CRASH_US)
    return crashes


def _first_actions(scenario: Scenario) -> Iterator[Document]:
    """Yield the frames that a scenario's buttons send, up to its first question or rewind."""
    for step in scenario.steps:
        if step.question is not None or any(act.rewinds for act in step.acts):
            return
        pace = step.playback.pace
        fields = {"speed": pace, "auto": pace == 1, "pauses": True, "branch": "main", "position": None}
        yield from ({"type": "act", "request": 1, "text": act.text, **fields} for act in step.acts)


class FrameRecorder:
    """A viewer that keeps a room's frames, with the real time at which playback would have sent them."""

    def __init__(self, room: Room) -> None:
        self.room = room
        self._viewer = room.enter("control", room.words)

    @classmethod
    async def open(cls, context: LabContext, name: str) -> FrameRecorder:
        """Create the room of an opening, and enter it."""
        return cls(await openings_of(context.rooms).open_named(f"recorded_{name}"))

    def take_frames(self) -> list[Document]:
        """Return the frames since the last call."""
        return [json.loads(text) for text in self._viewer.take_frames()]

    def skip_history(self) -> None:
        """Drop the frames of the run so far, without encoding its steps."""
        self._viewer.cursor.resume(self.room.broadcast.active, self.room.branch.last_position)
        self.take_frames()

    async def record(self, requests: Iterable[Document], max_us: int) -> list[Document]:
        """Send each request, and let playback run until it stops. Stop recording if that takes more than `max_us`."""
        room, exchanges = self.room, []
        for request in requests:
            frame = read_frame(json.dumps(request), room.settings.max_frame_bytes)
            if (reply := await handle_frame(room, self._viewer, frame)) is not None:
                self._viewer.reply(reply)
            frames, seconds, end_us = [(0.0, each) for each in self.take_frames()], 0.0, room.branch.now_us + max_us
            while room.clock.playing and room.branch.now_us < end_us:
                seconds += room.clock.fast_forward(min(room.next_due_us() or end_us, room.branch.now_us + MAX_FRAME_US))
                frames += [(round(seconds, 3), each) for each in self.take_frames()]
            exchanges.append({"request": request, "frames": frames})
            if room.clock.playing or room.clock.moment is not None:
                break
        room.clock.stop()
        return exchanges
