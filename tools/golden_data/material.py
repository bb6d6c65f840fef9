"""A course's own material, and homework that uses it."""

from __future__ import annotations

import io
from base64 import b64decode, b64encode
from typing import Final
from zipfile import ZipFile

from tools.golden_data.recorder import FUTURE, STUDENTS, Json, Recorder

QUESTION_STEP: Final = {
    "title": "One server down",
    "text": "S3 is about to crash.",
    "buttons": [
        {"label": "Elect S1", "script": "timeout S1", "wait_ms": 4_000},
        {"label": "Crash S3 and write", "script": "crash S3; client c1 put x 1", "wait_ms": 6_000},
    ],
    "goals": [],
    "question": {
        "prompt": "Will the write commit?",
        "is_fixed": False,
        "answer": 0,
        "options": [
            {"text": "Yes", "condition": "committed.x = 1", "feedback": "Two of three are a majority."},
            {"text": "No", "condition": "otherwise", "feedback": "Not every server is needed."},
        ],
    },
    "figure": {
        "notes": [{"target": "S3", "text": "S3 is down."}, {"target": "S1:2", "text": "Two servers have it."}],
        "conclusion": "Two of three are enough.",
    },
}
GOAL_STEP: Final = {
    "title": "The return",
    "text": "S3 has missed the write.",
    "buttons": [{"label": "Restart S3", "script": "restart S3", "wait_ms": 34_006}],
    "goals": [{"text": "S3 is running", "condition": "S3.up"}],
    "question": None,
    "figure": {"notes": [{"target": "S3:2", "text": "S3 has caught up."}], "conclusion": ""},
}
DRAFT: Final = {
    "title": "A majority",
    "summary": "",
    "setup": "cluster S1 S2 S3 seed=3 timing=classroom",
    "steps": [QUESTION_STEP, GOAL_STEP],
}


def write_material(recorder: Recorder) -> Json:
    """Publish a draft, set it as homework and edit it again. Upload its lesson as files too."""
    course = recorder.post("instructor", "/api/courses", title="Material", owner="instructor", ends=FUTURE)
    path = f"/api/courses/{course['id']}"
    identity = recorder.post("instructor", f"{path}/material")["id"]
    draft = f"{path}/material/{identity}"
    recorder.put("instructor", draft, base=identity, version="first", content=DRAFT)
    lesson = recorder.post("instructor", f"{draft}/publish", version="first")["lesson"]["id"]
    archive = recorder.get("instructor", f"{draft}/archive")["content"]
    uploaded = recorder.post("instructor", f"{path}/material", archive=_without_form(archive))["id"]

    options = {"lesson": lesson, "scenarios": ["scenario"]}
    homework = recorder.post("instructor", f"{path}/assignments", kind="homework", title="Own lesson", options=options)
    student, work = STUDENTS[0], f"/api/homework/{homework['target']}"
    recorder.post(student, f"{path}/me", identity=student)
    recorder.post(student, f"{path}/me/assignments/{homework['id']}/open")
    seat = recorder.post(student, f"{work}/room", scenario="scenario")["seat"]
    recorder.play(seat)
    recorder.post(student, f"{work}/hand-in")
    recorder.put("instructor", draft, base="first", version="second", content={**DRAFT, "summary": "Not published."})
    return {
        "path": path,
        "gradebook": recorder.gradebook(path),
        "room": recorder.summary(seat),
        "archive": archive,
        "published": DRAFT,
        "contents": {
            each: recorder.get("instructor", f"{path}/material/{each}")["content"] for each in (identity, uploaded)
        },
    }


def _without_form(archive: str) -> str:
    """Return a downloaded lesson without the file that makes it open in the form. Both archives are in base64."""
    content = io.BytesIO()
    with ZipFile(io.BytesIO(b64decode(archive))) as source, ZipFile(content, "w") as target:
        for name in source.namelist():
            if not name.endswith("editor.json"):
                target.writestr(name, source.read(name))
    return b64encode(content.getvalue()).decode()
