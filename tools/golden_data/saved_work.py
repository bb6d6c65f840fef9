"""Work that students do in several runs or on their own computers, and the files that they hand in."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from app.checking.own_raft.stage import STAGES
from raft_core.practice import ProblemKey, pose, solve
from tools.golden_data.exports import COMMAND
from tools.golden_data.problems import respond
from tools.golden_data.recorder import ELECTION, ELECTION_LESSON, FUTURE, ROSTER, STUDENTS, Json, Recorder

TIME_ZONE: Final = "Asia/Tokyo"
LONE_STUDENT: Final = "student m"


def save_alone(recorder: Recorder, folder: Path) -> Json:
    """Play two runs outside homework, and save both in one file. Return the file's points by scenario.

    The first run only locks in a wrong answer. The second is told so, and plays two steps.
    """
    first, second = (recorder.open_room(ELECTION_LESSON, ELECTION) for _ in range(2))
    earlier = {"shown_outcomes": [], "locked_answers": _lock_in(recorder, first, is_right=False)}
    recorder.tell(second, {"type": "earlier_answers", **earlier})
    for step in range(2):
        recorder.play_step(second, step)
    runs = [recorder.get("", f"/api/rooms/{seat['room']}/work?key={seat['key']}") for seat in (first, second)]
    traces = [trace for run in runs for trace in run["traces"]]
    return _write(recorder.post("", "/api/saved-work", traces=traces, name=LONE_STUDENT), folder / "alone.html")


def save_with_problems(recorder: Recorder, folder: Path) -> Json:
    """Play two steps, answer the scenario's problem wrongly and then rightly, and save that. Return the grade."""
    seat = recorder.open_room(ELECTION_LESSON, ELECTION)
    for step in range(2):
        recorder.play_step(seat, step)
    challenge = recorder.context.rooms.find(seat["room"]).guide.scenario.challenge
    first = _attempt(recorder, challenge, "", is_right=False)
    attempts = [first, _attempt(recorder, challenge, first["signature"], is_right=True)]
    traces = recorder.get("", f"/api/rooms/{seat['room']}/work?key={seat['key']}")["traces"]
    saved = recorder.post("", "/api/saved-work", traces=traces, name=LONE_STUDENT, browser="b1", attempts=attempts)
    _write(saved, folder / "alone.html")
    options = ["--scenarios", ELECTION, "--format", "json", "--data-dir", str(folder.parent / "data")]
    printed = subprocess.run([*COMMAND, "grade", str(folder), *options], check=True, capture_output=True).stdout
    [sheet] = json.loads(printed)["students"]
    return [sheet["score"], sheet["possible"]]


def _attempt(recorder: Recorder, challenge: Json, previous: str, *, is_right: bool) -> Json:
    """Draw a problem and answer it. Return the attempt as a browser keeps it."""
    path, topic = f"/api/practice/{challenge.type}", f"&topic={challenge.topic}" if challenge.topic else ""
    shown = recorder.get("", f"{path}?level={challenge.level}{topic}")
    key, answers, verdict = ProblemKey(challenge.type, challenge.level, shown["seed"]), [], {}
    work = {"level": key.level, "seed": key.seed, "scenario": f"{ELECTION_LESSON}/{ELECTION}", "previous": previous}
    for part, _ in solve(pose(key)):
        answers.append({"digest": shown["digest"], "response": respond(part, is_right=is_right)})
        verdict = recorder.post("", f"{path}/answers", answers=answers, **work)
        if not (shown := verdict["next_part"]):
            break
    return verdict["attempt"]


def work_in_course(recorder: Recorder, folder: Path) -> Json:
    """Set homework and a project in a course with a time zone. Return what its staff then see.

    Student a locks in a right answer, and b a wrong one. Both start over before its outcome. Student c stops after
    locking in a wrong answer. Student a also saves their work, and hands in a real test report.
    """
    settings = {"owner": "instructor", "ends": FUTURE, "roster": ROSTER, "asks": "name", "time_zone": TIME_ZONE}
    path = f"/api/courses/{recorder.post('instructor', '/api/courses', title='Zoned', **settings)['id']}"

    def assign(kind: str, options: Json, **more: Json) -> Json:
        wanted = {"kind": kind, "title": kind.title(), "options": options, "due": FUTURE, **more}
        return recorder.post("instructor", f"{path}/assignments", **wanted)

    options = {"lesson": ELECTION_LESSON, "scenarios": [ELECTION]}
    homework = assign("homework", options, weights={"problems": 0, "total": 15})
    work, (a, b, c, _) = f"/api/homework/{homework['target']}", STUDENTS
    for name in (a, b, c):
        recorder.post(name, f"{path}/me", identity=name)
        recorder.post(name, f"{path}/me/assignments/{homework['id']}/open")
        _lock_in(recorder, recorder.post(name, f"{work}/room", scenario=ELECTION)["seat"], is_right=name == a)
    for name in (a, b):
        recorder.play_step(recorder.post(name, f"{work}/room", scenario=ELECTION, anew=True)["seat"], 0)
        recorder.post(name, f"{work}/hand-in")
    project = assign("project", {"stages": [STAGES[0].name], "trust_reports": True})
    recorder.post(a, f"{path}/me/assignments/{project['id']}/submission", text=_test_starter())
    return {
        "path": path,
        "homework": work,
        "gradebook": recorder.gradebook(path),
        "saved": _write(recorder.get(a, f"{work}/saved-work"), folder / "homework.html"),
        "token": recorder.get(c, f"{path}/me/link")["token"],
    }


def _lock_in(recorder: Recorder, seat: Json, *, is_right: bool) -> dict[str, str]:
    """Answer the open question without playing on to its outcome. Return the choice by the question's ID."""
    room = recorder.context.rooms.find(seat["room"])
    question = room.guide.held(room.branch)
    choice = next(each.id for each in question.options if (each.id == question.right_choice) == is_right)
    recorder.send(seat, "answer", question=question.id, choice=choice)
    recorder.tell(seat, {"type": "pause"})
    return {question.id: choice}


def _write(saved: Json, path: Path) -> dict[str, float]:
    path.parent.mkdir(exist_ok=True)
    path.write_text(saved["page"], encoding="utf-8")
    return {each["id"]: each["points"] for each in saved["scenarios"]}


def _test_starter() -> str:
    """Return the report of the first stage's tests for the starter project in Python."""
    with TemporaryDirectory() as temporary:
        project, report = Path(temporary, "my-raft"), Path(temporary, "report.json")
        subprocess.run([*COMMAND, "new", "python", project], check=True, capture_output=True)
        options = ["--only", STAGES[0].name, "--json", str(report)]
        subprocess.run([*COMMAND, "test", *options, COMMAND[0], project / "my_raft.py"], check=False)
        return report.read_text(encoding="utf-8")
