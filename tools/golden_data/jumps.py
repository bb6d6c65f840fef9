"""Learners who pass a question, see its outcome, and then go back to answer it."""

from __future__ import annotations

from pathlib import Path

from tools.golden_data.recorder import ELECTION, ELECTION_LESSON, FUTURE, ROSTER, STUDENTS, Json, Recorder


def jump_ahead(recorder: Recorder, seat: Json) -> None:
    """Open the third step and play it. Then go back to the first, and answer both questions that were skipped."""
    recorder.send(seat, "open_step", step="third-vote")
    recorder.play_step(seat, 2)
    recorder.send(seat, "open_step", step="timeout")
    for step in range(2):
        recorder.play_step(seat, step)


def skip_questions(recorder: Recorder, seat: Json) -> None:
    """Skip the first question, watch its outcome, and go back to answer it. Then skip the second for good."""
    recorder.play_step(seat, 0, skips=True)
    recorder.send(seat, "restart_step", step=0)
    recorder.play_step(seat, 0)
    recorder.play_step(seat, 1, skips=True)


def reopen_step(recorder: Recorder, seat: Json) -> None:
    """Open the first step twice, which reuses its branch, and play it."""
    for _ in range(2):
        recorder.send(seat, "open_step", step="timeout")
    recorder.play_step(seat, 0)


def jump_in_rooms(recorder: Recorder) -> dict[str, Json]:
    """Jump and skip in rooms that belong to no homework, and return their seats by name."""
    plays = {"jumped": jump_ahead, "skipped": skip_questions, "reopened": reopen_step}
    seats = {name: recorder.open_room(ELECTION_LESSON, ELECTION) for name in plays}
    for name, play in plays.items():
        play(recorder, seats[name])
    return seats


def jump_in_homework(recorder: Recorder, archive: Path) -> Json:
    """Jump and skip in a course's homework, and save its archive. Students a and c hand in, and b and d do not."""
    course = recorder.post(
        "instructor", "/api/courses", title="Jumps", owner="instructor", ends=FUTURE, roster=ROSTER, asks="name"
    )
    path, options = f"/api/courses/{course['id']}", {"lesson": ELECTION_LESSON, "scenarios": [ELECTION]}
    settings = {"options": options, "due": FUTURE, "weights": {"problems": 0, "total": 15}}
    homework = recorder.post("instructor", f"{path}/assignments", kind="homework", title="Jumps", **settings)
    work, rooms = f"/api/homework/{homework['target']}", {}
    for name, play in zip(STUDENTS, (jump_ahead, jump_ahead, skip_questions, skip_questions), strict=True):
        recorder.post(name, f"{path}/me", identity=name)
        recorder.post(name, f"{path}/me/assignments/{homework['id']}/open")
        seat = recorder.post(name, f"{work}/room", scenario=ELECTION)["seat"]
        play(recorder, seat)
        rooms[name] = recorder.summary(seat)
    for name in STUDENTS[::2]:
        recorder.post(name, f"{work}/hand-in")
    archive.write_bytes(recorder.request("instructor", "GET", f"{work}/handed-in").content)
    return {
        "path": path,
        "homework": work,
        "gradebook": recorder.gradebook(path),
        "rooms": rooms,
        "tokens": {name: recorder.get(name, f"{path}/me/link")["token"] for name in STUDENTS},
    }
