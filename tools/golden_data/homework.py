"""Homework that students begin with a code."""

from __future__ import annotations

from collections.abc import Sequence

from tools.golden_data.recorder import ELECTION, ELECTION_LESSON, ROSTER, STUDENTS, Json, Recorder


def set_homework(recorder: Recorder, lesson: str, scenarios: Sequence[str]) -> Json:
    """Set homework that three students hand in, one of them unfinished. Return its ID and its grades."""
    homework = recorder.post("instructor", "/api/homework", title="Homework", lesson=lesson, scenarios=scenarios)
    path = f"/api/homework/{homework['homework']}"
    for name, share, wrong in (("student a", 1, 0), ("student b", 1, 2), ("student c", 0.5, 0)):
        recorder.post(name, "/api/homework/begin", code=homework["code"], identity=name)
        for scenario in scenarios:
            recorder.play(recorder.post(name, f"{path}/room", scenario=scenario)["seat"], share, wrong)
        recorder.post(name, f"{path}/hand-in")
    return {"id": homework["homework"], "scores": recorder.totals(path)}


def change_homework(recorder: Recorder) -> Json:
    """Close homework and open it again, while its students change their names and start over.

    Student a works on after the collection. Student b began under c's name. Student c has had their work deleted.
    Student d gave only an initial, and staff have linked that to the class list.
    """
    homework = recorder.post(
        "instructor",
        "/api/homework",
        title="Changed",
        lesson=ELECTION_LESSON,
        scenarios=[ELECTION],
        students=ROSTER,
        asks="name",
    )
    path, (a, b, c, d) = f"/api/homework/{homework['homework']}", STUDENTS

    def begin(who: str, identity: str) -> Json:
        recorder.post(who, "/api/homework/begin", code=homework["code"], identity=identity, sure=True)
        seat = recorder.post(who, f"{path}/room", scenario=ELECTION)["seat"]
        recorder.play_step(seat, 0)
        return seat

    def member(identity: str) -> str:
        rows = recorder.get("instructor", f"{path}/results")["students"]
        return str(next(each["id"] for each in rows if each["name"] == identity))

    seat = begin(a, a)
    begin(b, c)
    recorder.put(b, f"{path}/identity", identity=b)
    begin(c, c)
    recorder.post(c, f"{path}/forget")
    recorder.post("instructor", f"{path}/members/{member(c)}/forget")
    begin(c, c)
    begin(d, "D.")
    recorder.put("instructor", f"{path}/members/{member('D.')}/entry", entry="S4")
    for is_open in (False, True):
        recorder.patch("instructor", path, open=is_open)
        recorder.do_scheduled_work()
    recorder.play_step(seat, 1)
    return {"path": path, "scores": recorder.totals(path), "results": recorder.get("instructor", f"{path}/results")}
