"""The archive of a release.

It has the folders `data` and `cluster`, the exported `traces`, `archives` and `saved` work, and `expected.json`, which
says what the release showed. The platform's registration is outside `data`, so that a server on that folder contacts
nobody.
"""

from __future__ import annotations

import json
import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final
from zipfile import ZIP_DEFLATED, ZipFile

from starlette.testclient import TestClient

from app.common.settings import Settings
from app.server.application import create_app
from app.teaching.lti.platforms import FILE as PLATFORMS_FILE
from tools.golden_data import exports, jumps, rooms, saved_work, upgrades
from tools.golden_data.administration import administer_course
from tools.golden_data.course import teach_course, teach_rounds
from tools.golden_data.homework import change_homework, set_homework
from tools.golden_data.lectures import control_lecture, teach_class, unlink_students
from tools.golden_data.local_cluster import run_cluster
from tools.golden_data.lti import teach_on_platform
from tools.golden_data.material import write_material
from tools.golden_data.recorder import LESSON, ROUNDS, ROUNDS_LESSON, SCENARIOS, Json, Recorder, serve

STORED_SUFFIXES: Final = (".sqlite", ".key", ".json", ".jsonl", ".toml", ".zip", ".html")
"""Locks, logs and the checkpoints of rooms are left out."""


def teach(recorder: Recorder, archives: Path) -> Json:
    """Use the server as instructors and their students do, and return what it shows."""
    archives.mkdir()
    return {
        "controls": control_lecture(recorder),
        "changed_homework": change_homework(recorder),
        "jumps": jumps.jump_in_homework(recorder, archives / "jumps.zip"),
        "administration": administer_course(recorder),
        "material": write_material(recorder),
        "lti": teach_on_platform(recorder),
        "class": teach_class(recorder, LESSON, SCENARIOS),
        "homework": set_homework(recorder, LESSON, SCENARIOS),
        "rounds": {
            "class": teach_class(recorder, ROUNDS_LESSON, ROUNDS),
            "homework": set_homework(recorder, ROUNDS_LESSON, ROUNDS),
        },
        "course": teach_course(recorder),
        "merged": teach_rounds(recorder),
        "unlinked": unlink_students(recorder),
        "archives": {lesson: exports.export_work(recorder, lesson, archives / lesson) for lesson in exports.DETOURS},
    }


def record(folder: Path) -> None:
    """Fill a folder with the contents of the archive."""
    data = folder / "data"
    settings = Settings(data_dir=data)
    first = create_app(settings)
    with TestClient(first):
        key = first.state.context.lectures.instructor.fresh
    upgraded = upgrades.run_earlier_releases(data, key)
    with serve(create_app(settings), key) as recorder:
        recorder.do_scheduled_work()
        upgraded["tries"] = upgrades.read_tried_rules(recorder, upgraded["round"])
        restored = rooms.begin_branching(recorder)
    with serve(create_app(settings), key) as recorder:
        expected = {
            "instructor_key": key,
            "upgraded": upgraded,
            "branches": rooms.finish_branching(recorder, restored),
            "sandbox": rooms.play_in_sandbox(recorder, folder / "sandbox.trace.jsonl"),
            "saved_alone": saved_work.save_alone(recorder, folder / "saved"),
            "with_problems": saved_work.save_with_problems(recorder, folder / "with-problems"),
            "unsigned": rooms.resume_unsigned(recorder),
            "zoned": saved_work.work_in_course(recorder, folder / "saved"),
            **teach(recorder, folder / "archives"),
        }
        played = rooms.open_lessons(recorder)
        students = {
            "finished": {name: seat for name, seat in played.items() if not name.startswith("half-")},
            "halfway": {name: seat for name, seat in played.items() if name.startswith("half-")},
            **{name: {name: seat} for name, seat in {"restored": restored, **jumps.jump_in_rooms(recorder)}.items()},
        }
        for student, seats in students.items():
            exports.export_traces(recorder, seats, folder / "traces" / student)
        expected["rooms"] = {name: recorder.summary(seat) for own in students.values() for name, seat in own.items()}
    (data / PLATFORMS_FILE).rename(folder / PLATFORMS_FILE)
    expected |= {"grades": exports.grade(folder), "cluster": run_cluster(folder / "cluster")}
    (folder / "expected.json").write_text(json.dumps(expected), encoding="utf-8")


def main(out: str) -> None:
    with TemporaryDirectory() as temporary:
        folder = Path(temporary)
        record(folder)
        with ZipFile(out, "w", ZIP_DEFLATED, compresslevel=9) as archive:
            for path in sorted(folder.rglob("*")):
                if path.is_file() and path.suffix in STORED_SUFFIXES:
                    archive.write(path, path.relative_to(folder))


if __name__ == "__main__":
    main(sys.argv[1])
