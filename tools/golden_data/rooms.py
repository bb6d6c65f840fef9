"""Rooms that belong to no class or homework."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from tools.golden_data.recorder import ELECTION, ELECTION_LESSON, GIVES_UP, ROUNDS, SCENARIOS, Json, Recorder

SANDBOX: Final = ("timeout S1", "run 9s", "client c1 put x 1", "run 9s", "crash S2", "wipe S2", "restart S2", "run 9s")
"""A write, and the repair of a follower that has lost it."""
SHUTDOWN: Final = ("remove S3 then=shutdown", "run 9s")


def open_lessons(recorder: Recorder) -> dict[str, Json]:
    """Play every scenario to its end, and those of the classes also halfway. Return the seats by name."""
    seats = {}
    for lesson in recorder.context.catalogue.working:
        for scenario in lesson.scenarios:
            for share in (1, 0.5) if scenario.id in (*SCENARIOS, *ROUNDS) else (1,):
                seat = recorder.open_room(lesson.id, scenario.id)
                if share < 1 and scenario.id in ROUNDS:
                    recorder.play(seat, wrong=GIVES_UP)
                else:
                    recorder.play(seat, share, wrong=4)
                seats[scenario.id if share == 1 else f"half-{scenario.id}"] = seat
    return seats


def begin_branching(recorder: Recorder) -> Json:
    """Let the lab's adversary move in a room, and take enough steps that its notes are packed when it is restored."""
    seat = recorder.open_room("why-consensus-is-hard", "you-are-the-network")
    for step in range(2):
        recorder.play_step(seat, step)
    for _ in range(30):
        recorder.send(seat, "intervene", directive="run 1ms", branch="main", position=None)
    return seat


def finish_branching(recorder: Recorder, seat: Json) -> Json:
    """Restore that room, name a new branch, and return to the first. Return the name and the end of each branch."""
    recorder.send(seat, "intervene", directive="crash S1", branch="main", position=5)
    room = recorder.context.rooms.find(seat["room"])
    renamed = {"type": "rename_branch", "branch": room.branch.id, "name": "Without S1"}
    recorder.tell(seat, renamed, {"type": "select_branch", "branch": "main"})
    return {each.id: [each.name, each.last_position] for each in room.session.timeline.branches.values()}


def play_in_sandbox(recorder: Recorder, trace: Path) -> Json:
    """Play in a sandbox, which has the newest edition of the rules. Save its trace and return its seat."""
    opened = recorder.post("", "/api/rooms")
    seat = {"room": opened["room"], "key": opened["control"]}
    for line in (*SANDBOX, *SHUTDOWN):
        recorder.send(seat, "intervene", directive=line, branch="main", position=None)
    trace.write_text(recorder.trace(seat), encoding="utf-8")
    return {**seat, "last_position": recorder.context.rooms.find(seat["room"]).branch.last_position}


def resume_unsigned(recorder: Recorder) -> Json:
    """Open a lesson's trace without its signature, so that the room signs nothing. Return the seat."""
    first = recorder.open_room(ELECTION_LESSON, ELECTION)
    recorder.play_step(first, 0)
    unsigned = "".join(recorder.trace(first).splitlines(keepends=True)[:-1])
    opened = recorder.post("", "/api/rooms", trace=unsigned)
    return recorder.summary({"room": opened["room"], "key": opened["control"]})
