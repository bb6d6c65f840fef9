"""Work that earlier releases begin, because a release writes some records only when it takes such work over.

As a program, this module runs in a checkout of an earlier release, which needs the repository's history.
"""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from importlib import import_module
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from raft_core.script import parse
from tools.golden_data.recorder import (
    LESSON,
    ROSTER,
    ROUNDS,
    ROUNDS_LESSON,
    SCENARIOS,
    STUDENTS,
    Json,
    Recorder,
    serve,
)


def store_rosters(recorder: Recorder) -> Json:
    """Create a lecture and homework with class lists, which 0.4.0 stores with them. Return their paths.

    In both, students a and b ask for the deletion of their work, and the request of b is declined.
    """
    where = {"lesson": LESSON, "scenario": SCENARIOS[1]}
    opened = recorder.post("instructor", "/api/classes", title="Listed", name="instructor", students=ROSTER, **where)
    wanted = {"lesson": LESSON, "scenarios": SCENARIOS[1:], "students": ROSTER}
    created = recorder.post("instructor", "/api/homework", title="Untitled", **wanted)
    lecture, homework = f"/api/classes/{opened['class']}", f"/api/homework/{created['homework']}"
    recorder.patch("instructor", homework, title="Listed")
    for name in STUDENTS[:2]:
        recorder.post(name, "/api/classes/join", code=opened["code"], name=name)
        recorder.post(name, f"{lecture}/explore")
        recorder.post(name, f"{lecture}/forget")
        recorder.post(name, "/api/homework/begin", code=created["code"], identity=name)
        recorder.post(name, f"{homework}/room", scenario=SCENARIOS[1])
        recorder.post(name, f"{homework}/forget")
    for path in (lecture, homework):
        requests = recorder.post("instructor", f"{path}/grades", form="totals")["requests"]
        declined = next(each["member"] for each in requests if each["name"] == STUDENTS[1])
        recorder.delete("instructor", f"{path}/members/{declined}/request")
    return {"lecture": lecture, "homework": homework}


def try_a_rule(recorder: Recorder) -> Json:
    """Test a wrong rule in homework, which 0.5.0 records only in the room. Return the homework's path."""
    created = recorder.post("instructor", "/api/homework", title="Tried", lesson=ROUNDS_LESSON, scenarios=ROUNDS[:1])
    path = f"/api/homework/{created['homework']}"
    recorder.post(STUDENTS[0], "/api/homework/begin", code=created["code"], identity=STUDENTS[0])
    seat = recorder.post(STUDENTS[0], f"{path}/room", scenario=ROUNDS[0])["seat"]
    room = recorder.context.rooms.find(seat["room"])
    for each in parse(f"{room.guide.scenario.setup}\n{room.guide.scenario.solution}").directives:
        recorder.send(seat, "intervene", directive=each.action.directive, branch=room.branch.id, position=None)
    repair = room.guide.held(room.branch)
    mistake = next(option.id for option in repair.options if option.id not in repair.answer.split(","))
    recorder.send(seat, "answer", question=repair.id, choice=mistake)
    return {"round": path}


EARLIER: Final = {"74b33157": store_rosters, "88d0f181": try_a_rule}


def run_earlier_releases(data_dir: Path, instructor_key: str) -> Json:
    """Add work to a data folder with each earlier release, and return the paths of that work."""
    paths, package = dict[str, str](), Path(__file__).parent
    for release in EARLIER:
        with TemporaryDirectory() as checkout:
            sources = subprocess.check_output(["git", "archive", release], cwd=package.parents[1])
            subprocess.run(["tar", "-x"], input=sources, cwd=checkout, check=True)
            shutil.copytree(package, Path(checkout) / "tools" / package.name)
            command = [sys.executable, "-m", __name__, release, str(data_dir), instructor_key]
            paths |= json.loads(
                subprocess.check_output(command, cwd=checkout, env=os.environ | {"PYTHONPATH": checkout})
            )
    return paths


def read_tried_rules(recorder: Recorder, homework: str) -> Json:
    """Open the page of staff that reads an earlier release's rules from the rooms. Return its rows."""
    course = recorder.context.homework.find(homework.rpartition("/")[2]).state.course
    rounds = recorder.get("instructor", f"/api/courses/{course}/understanding")["rounds"]
    return rounds[0]["students"]


def main(release: str, data_dir: str, instructor_key: str) -> None:
    # These modules exist only in the earlier releases.
    settings = import_module("app.settings").Settings(data_dir=Path(data_dir))
    with serve(import_module("app.main").create_app(settings), instructor_key) as recorder:
        print(json.dumps(EARLIER[release](recorder)))


if __name__ == "__main__":
    main(*sys.argv[1:])
