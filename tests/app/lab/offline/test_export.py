"""Exporting offline pages from trace files and from live rooms."""

from __future__ import annotations

import asyncio
import json
import re
from pathlib import Path

import pytest
from fastapi import FastAPI

from app.cli import main
from app.common.workers import Workers
from app.lab.live.recording import is_signed
from app.lab.offline import rooms
from app.lab.offline.recording import recording_of_trace
from app.lab.offline.rooms import RoomPages
from app.teaching.context import Context
from raft_core.script import parse
from raft_core.script.run import run
from raft_core.trace.read import read_trace
from raft_core.trace.record import Answered, Extras, Header, write_trace
from raft_core.trace.verify import verify
from tests.app.browser import Browser
from tests.app.classmates import presenter
from tests.app.lab.offline.reading import Line, about, lines_of, steps_of
from tests.app.watching import ask
from tests.catalogue import built_in_lessons

SCRIPT = "cluster S1 S2 S3 seed=7\nrun 400ms\nclient c1 put x 1\nrun 300ms\n"
LESSON = "the-raft-algorithm"


@pytest.fixture
def trace(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> Path:
    """Write a trace with `orbital-raft run` and return its path."""
    script, written = tmp_path / "story.raft", tmp_path / "story.trace.jsonl"
    script.write_text(SCRIPT, encoding="utf-8")
    assert main(["run", str(script), "--trace", str(written)]) == 0
    capsys.readouterr()
    return written


def files_of(page: str) -> dict[tuple[str, str], Line]:
    return {(line["branch"], line["format"]): line for line in lines_of(page) if line["type"] == "file"}


def test_trace_is_exported_as_a_page(trace: Path, tmp_path: Path) -> None:
    out = tmp_path / "story.html"
    assert main(["export", str(trace), "--format", "html", "--out", str(out)]) == 0
    page = out.read_text(encoding="utf-8")
    text = trace.read_text(encoding="utf-8")
    assert page.startswith("<!doctype html>")
    assert "<title>story | Orbital Raft</title>" in page
    said = about(page)
    assert (said["source"], said["difference"], said["recorded_s"]) == ("story.trace.jsonl", None, 0)
    assert said["steps"] == read_trace(text).end["position"]
    files = files_of(page)
    assert files["main", "trace"]["text"] == text
    assert files["main", "script"]["name"] == "story.raft"
    assert "client c1 put x 1" in files["main", "script"]["text"]


def test_export_reads_stdin_and_writes_stdout(
    trace: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    class Input:
        buffer = trace.open("rb")

    monkeypatch.setattr("sys.stdin", Input())
    assert main(["export", "-", "--format", "html"]) == 0
    Input.buffer.close()
    page = capsys.readouterr().out
    assert about(page)["source"] == ""
    assert files_of(page)["main", "trace"]["name"] == "session.trace.jsonl"


def test_page_of_a_tampered_trace_reports_the_difference(
    trace: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    changed, out = tmp_path / "changed.trace.jsonl", tmp_path / "changed.html"
    changed.write_text(trace.read_text(encoding="utf-8").replace("put x 1", "put x 2"), encoding="utf-8")
    assert main(["export", str(changed), "--format", "html", "--out", str(out)]) == 1
    page = out.read_text(encoding="utf-8")
    difference = about(page)["difference"]
    assert f"differs at position {difference['position']}: {difference['says']}" in capsys.readouterr().err
    assert steps_of(lines_of(page))[-1]["position"] == about(page)["steps"] == difference["position"]


def test_overlong_trace_exits_with_status_2(
    trace: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("app.lab.offline.LONGEST", 10)
    assert main(["export", str(trace), "--format", "html"]) == 2
    assert re.search(r"a page holds at most 10 events; this trace has \d+", capsys.readouterr().err)


@pytest.mark.slow
def test_page_includes_the_lesson_if_it_still_exists(client: Browser, tmp_path: Path) -> None:
    seat = client.post("/api/rooms", json={"lesson": LESSON, "scenario": "log-repair"}).json()
    text = client.get(f"/api/rooms/{seat['room']}/trace?key={seat['watch']}").text
    lesson = json.loads(text.splitlines()[0])["lesson"]
    trace = tmp_path / "mine.trace.jsonl"
    trace.write_text(text, encoding="utf-8")
    out = tmp_path / "mine.html"
    assert main(["export", str(trace), "--format", "html", "--out", str(out)]) == 0
    lines = lines_of(out.read_text(encoding="utf-8"))
    (welcome,) = [line for line in lines if line["type"] == "welcome"]
    assert f"{welcome['lesson']['id']}/{welcome['lesson']['scenario']['id']}" == lesson
    assert welcome["title"] == welcome["lesson"]["scenario"]["title"]
    assert welcome["stage_names"]["S2"] == "(a)"
    (goals,) = [line for line in lines if line["type"] == "goals"]
    assert len(goals["goals"]) > 5
    (question,) = [line for line in lines if line["type"] == "question"]
    assert question["state"] == "open"

    trace.write_text(text.replace(lesson, "gone/lost"), encoding="utf-8")
    assert main(["export", str(trace), "--format", "html", "--out", str(out)]) == 0
    (welcome,) = [line for line in lines_of(out.read_text(encoding="utf-8")) if line["type"] == "welcome"]
    assert welcome["lesson"] is None


def test_recorded_answer_is_graded_on_the_page() -> None:
    lesson = built_in_lessons().lesson(LESSON)
    scenario = lesson.scenarios[0]
    outcome = run(parse(f"{scenario.setup}\n{scenario.solution}"))
    asked = [question for question in scenario.questions if question.ask == "start"]
    given = tuple(Answered(question.id, question.answer, 0, True) for question in asked)
    text = write_trace(outcome.session, outcome.branch, Header(f"{lesson.id}/{scenario.id}"), Extras(given))
    recording = recording_of_trace(read_trace(text), "x", (lesson, scenario))
    notices = [json.loads(notice) for notice in recording.notices]
    told = {notice["id"]: notice for notice in notices if notice["type"] == "question"}
    assert told[asked[0].id]["state"] == "right"
    assert told[asked[0].id]["chosen"] == asked[0].answer
    (goals,) = [notice["goals"] for notice in notices if notice["type"] == "goals"]
    assert goals[0]["met"]
    assert goals[0]["met_at_us"] is not None


def opened(client: Browser, script: str = SCRIPT) -> dict[str, str]:
    seat: dict[str, str] = client.post("/api/rooms", json={"script": script}).json()
    return seat


@pytest.mark.slow
def test_room_is_downloaded_as_a_page_without_its_keys(client: Browser, app: FastAPI) -> None:
    seat = opened(client)
    answer = client.get(f"/api/rooms/{seat['room']}/offline?key={seat['watch']}")
    assert answer.status_code == 200
    assert answer.headers["content-type"] == "text/html; charset=utf-8"
    name = f"orbital-raft-{seat['room'][:6]}-main"
    assert answer.headers["content-disposition"] == f'attachment; filename="{name}.html"'
    page = answer.text
    for key in (seat["control"], seat["watch"]):
        assert key not in page
        assert key not in json.dumps(lines_of(page))
    said = about(page)
    assert (said["source"], said["difference"]) == (f"room {seat['room'][:6]}", None)
    saved = files_of(page)["main", "trace"]
    assert saved["name"] == f"{name}.trace.jsonl"
    assert verify(read_trace(saved["text"])).identical
    context = app.state.context
    assert isinstance(context, Context)
    assert is_signed(saved["text"], context.signer)


def test_download_requires_a_valid_key_and_branch(client: Browser) -> None:
    seat = opened(client)
    assert client.get(f"/api/rooms/{seat['room']}/offline").status_code == 403
    assert client.get("/api/rooms/nowhere/offline?key=x").status_code == 404
    unknown = client.get(f"/api/rooms/{seat['room']}/offline?key={seat['watch']}&branch=Z")
    assert unknown.json()["code"] == "unknown_branch"


def test_concurrent_downloads_share_one_generated_page(client: Browser, monkeypatch: pytest.MonkeyPatch) -> None:
    seat = opened(client)
    made: list[str] = []

    def submit(workers, _work, recording, *_):
        assert workers.visitor is not None
        made.append(recording.room)
        return asyncio.ensure_future(asyncio.sleep(0, b"a page"))

    monkeypatch.setattr(Workers, "submit", submit)

    async def together() -> list[str]:
        path = f"/api/rooms/{seat['room']}/offline?key={seat['watch']}"
        answers = await asyncio.gather(*[client.ask("GET", path) for _ in range(5)])
        return [answer.text for answer in answers]

    assert asyncio.run(together()) == ["a page"] * 5
    assert made == [seat["room"]]


@pytest.mark.slow
def test_room_keeps_running_while_its_page_is_generated(client: Browser, app: FastAPI) -> None:
    seat = opened(client)
    context = app.state.context
    assert isinstance(context, Context)
    room, _ = context.rooms.admit(seat["room"], seat["control"])

    async def both() -> str:
        teacher = room.enter("control")
        page = asyncio.create_task(RoomPages(context.signer).page(context.workers, room, room.branch))
        await asyncio.sleep(0)
        while not page.done():
            await ask(room, teacher, type="step", request=1, count=5)
            await asyncio.sleep(0.001)
        return (await page).decode()

    before = room.branch.last_position
    said = about(asyncio.run(both()))
    assert said["difference"] is None
    assert said["steps"] == before < room.branch.last_position


def test_overlong_room_returns_413(client: Browser, monkeypatch: pytest.MonkeyPatch) -> None:
    seat = opened(client)
    monkeypatch.setattr(rooms, "LONGEST", 10)
    answer = client.get(f"/api/rooms/{seat['room']}/offline?key={seat['watch']}")
    assert answer.status_code == 413
    assert answer.json()["code"] == "too_long"
    assert "at most 10 steps" in answer.json()["legal"]


@pytest.mark.slow
def test_a_lectures_downloads_need_none_of_the_visitors_workers(serve):
    owner = presenter(served := serve())
    served.context.workers._pools[1].close(wait=True)
    seat, visitor = owner.course["seat"], served.open_room()
    for form in ("offline", "export/jsonl"):
        assert owner.client.get(f"/api/rooms/{visitor['room']}/{form}?key={visitor['watch']}").status_code == 503
        path = f"/api/rooms/{seat['room']}/{form}?key={seat['key']}"
        assert owner.client.get(path, headers={"Accept-Language": "zh-CN"}).status_code == 200
