"""Lectures that students join with a code."""

from __future__ import annotations

import csv
import io
from collections.abc import Sequence

from tools.golden_data.problems import ProblemRecorder, respond
from tools.golden_data.recorder import ELECTION, ELECTION_LESSON, ROSTER, STUDENTS, Json, Recorder


def teach_class(recorder: Recorder, lesson: str, scenarios: Sequence[str]) -> Json:
    """Teach a class in which students vote and explore alone. Return its ID and its gradebook."""
    teacher = "instructor"
    opened = recorder.post(teacher, "/api/classes", title="Lecture", name=teacher, lesson=lesson, scenario=scenarios[0])
    path, students = f"/api/classes/{opened['class']}", ("student a", "student b", "student c")
    for name in students:
        recorder.post(name, "/api/classes/join", code=opened["code"], name=name)
    for scenario in scenarios:
        if scenario != scenarios[0]:
            recorder.post(teacher, f"{path}/room", lesson=lesson, scenario=scenario)
        seats = {name: recorder.request(name, "GET", path).json()["me"]["room"] for name in (teacher, *students)}
        recorder.play(recorder.post(students[2], f"{path}/explore")["seat"])
        recorder.play(seats[teacher], voters=[seats[name] for name in students[:2]])
    table = recorder.request(teacher, "GET", f"{path}/gradebook?names=true").content.decode("utf-8-sig")
    columns = ("student", "scenario", "item", "points", "worth", "state")
    rows = [[row[column] for column in columns] for row in csv.DictReader(io.StringIO(table))]
    return {"id": opened["class"], "gradebook": rows}


def unlink_students(recorder: Recorder) -> str:
    """Give a lecture in which one listed student is removed, and another becomes a presenter. Return its path."""
    roster = "Name,ID\nstudent h,ID-h\nstudent i,ID-i\nstudent j,ID-j\n"
    opened = recorder.post(
        "instructor", "/api/classes", title="Unlinked", name="instructor", students=roster, asks="name"
    )
    path = f"/api/classes/{opened['class']}"
    removed, promoted, _ = (
        recorder.post(name, "/api/classes/join", code=opened["code"], name=name)["member"]
        for name in ("student h", "student i", "student j")
    )
    recorder.post("instructor", f"{path}/members/{removed}/remove")
    recorder.post("instructor", f"{path}/members/{promoted}/role", role="presenter")
    return path


def control_lecture(recorder: Recorder) -> Json:
    """Use each of a presenter's controls, and leave the lecture running. Return its path, members and points.

    The presenter has skipped a step. Student a has played the next one alone, and has control. Student b has raised a
    hand, and was a presenter for a while. Student c has had their work deleted. Student d gave only an initial, and
    staff have linked that to the class list.
    """
    where = {"lesson": ELECTION_LESSON, "scenario": ELECTION}
    opened = recorder.post(
        "instructor", "/api/classes", title="Controls", name="instructor", students=ROSTER, asks="name", **where
    )
    path, (a, b, c, d) = f"/api/classes/{opened['class']}", STUDENTS

    def join(who: str, name: str) -> Json:
        return recorder.post(who, "/api/classes/join", code=opened["code"], name=name)

    joined = {who: join(who, "D." if who == d else who) for who in STUDENTS}
    recorder.put("instructor", f"{path}/members/{joined[d]['member']}/entry", entry="S4")
    _vote_twice(recorder, path, opened["seat"], [each["seat"] for each in joined.values()])
    recorder.send(opened["seat"], "open_step", step="third-vote")
    recorder.play_step(recorder.post(a, f"{path}/explore")["seat"], 2)
    _demonstrate(recorder, path)
    recorder.post(c, f"{path}/forget")
    recorder.post("instructor", f"{path}/members/{joined[c]['member']}/forget")
    joined[c] = join(c, c)
    members = {who: each["member"] for who, each in joined.items()}
    for role in ("presenter", "learner"):
        recorder.post("instructor", f"{path}/members/{members[b]}/role", role=role)
    recorder.post(b, f"{path}/hand", up=True)
    recorder.post("instructor", f"{path}/control", member=members[a])
    recorder.patch("instructor", path, locked=True, names_hidden=True)
    return {"path": path, "members": members, "scores": recorder.totals(path)}


def _vote_twice(recorder: Recorder, path: str, presenter: Json, voters: Sequence[Json]) -> None:
    """Hold the first question's vote twice, with wrong answers and then with right ones, and play its outcome."""
    room = recorder.context.rooms.find(presenter["room"])
    question = room.guide.held(room.branch)
    mistake = next(option.id for option in question.options if option.id != question.right_choice)
    for choice, then in ((mistake, "again"), (question.right_choice, "outcome")):
        for voter in voters:
            recorder.send(voter, "answer", question=question.id, choice=choice)
        recorder.post("instructor", f"{path}/vote", question=question.id, seconds=0, hold=True)
        recorder.post("instructor", f"{path}/vote/{then}", question=question.id)
    recorder.play_step(presenter, 0)


def _demonstrate(recorder: Recorder, path: str) -> None:
    """Pose a problem, play what an answer leads to, and return to the scenario."""
    problems = ProblemRecorder(recorder)
    question = recorder.post("instructor", f"{path}/problems", type="after-the-partition", level=1)["question"]
    problem, response = f"{path}/problems/{question}", respond(problems.last_parts()[0], is_right=False)
    recorder.post(STUDENTS[0], f"{problem}/answer", response=response)
    recorder.post("instructor", f"{path}/reveal", question=question)
    group = next(each["name"] for each in recorder.get("instructor", problem)["groups"] if each["demonstrations"])
    recorder.post("instructor", f"{problem}/demonstration", group=group)
    recorder.delete("instructor", f"{path}/demonstration")
    recorder.post("instructor", f"{problem}/dismiss")
