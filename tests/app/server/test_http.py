"""HTML pages and the HTTP API."""

from __future__ import annotations

import asyncio
import json
import re
from collections.abc import Callable
from typing import Any

import pytest
from fastapi import FastAPI

from app.common.wire.schema import asyncapi, frames_schema
from app.lab.live.opening import MAX_TRACE
from app.lab.live.recording import is_signed
from app.teaching.context import Context
from raft_core.script import parse
from raft_core.trace.read import read_trace
from raft_core.trace.verify import verify
from tests.app.browser import Browser, error_of, opened

PEOPLE = {"accept": "text/html"}
EXTERNAL = re.compile(r"""(?:src|href|action)=["'](?:https?:)?//""")


def context_of(app: FastAPI) -> Context:
    context = app.state.context
    assert isinstance(context, Context)
    return context


@pytest.mark.slow
@pytest.mark.parametrize("path", ["/", "/lab", "/lab?lesson=the-raft-algorithm", "/reference"])
def test_pages_have_no_external_or_inline_resources(client: Browser, path: str) -> None:
    answer = client.get(path, headers=PEOPLE)
    assert answer.status_code == 200
    assert answer.headers["content-type"] == "text/html; charset=utf-8"
    assert not EXTERNAL.search(answer.text)
    assert " style=" not in answer.text
    assert not re.search(r"<script(?![^>]* src=)", answer.text)


def test_catalogue_lists_the_lessons(client: Browser, app: FastAPI) -> None:
    page = client.get("/").text
    lessons = context_of(app).catalogue.working
    assert lessons
    assert all(lesson.title in page for lesson in lessons)


def test_404_is_html_or_json_depending_on_the_accept_header(client: Browser) -> None:
    page = client.get("/nowhere", headers=PEOPLE)
    assert (page.status_code, page.headers["content-type"]) == (404, "text/html; charset=utf-8")
    assert "There is nothing at /nowhere." in page.text
    assert "the sandbox (/lab)" in page.text
    document = client.get("/nowhere", headers={"accept": "application/json"})
    assert (document.status_code, error_of(document)["code"]) == (404, "not_found")


def test_path_is_html_escaped_in_the_404_page(client: Browser) -> None:
    page = client.get("/%3Cscript%3Ealert(1)%3C/script%3E", headers=PEOPLE)
    assert "<script>alert" not in page.text
    assert "&lt;script&gt;" in page.text


def test_health_and_metrics_are_served(client: Browser) -> None:
    opened(client)
    assert client.get("/healthz").json()["status"] == "ok"
    metrics = client.get("/metrics").text
    assert "orbital_rooms 1.0" in metrics
    for name in ("orbital_viewers", "orbital_steps_total", "orbital_frame_lag_seconds", "orbital_frames_sent_total"):
        assert name in metrics


def test_sandbox_has_a_random_seed_in_its_script(client: Browser) -> None:
    seats = [opened(client), opened(client)]
    scripts = [client.get(f"/api/rooms/{seat['room']}/script?key={seat['watch']}").text for seat in seats]
    seeds = [parse(script).scenario.settings.seed for script in scripts]
    assert seeds[0] != seeds[1]
    assert all(parse(script).scenario.servers == (1, 2, 3, 4, 5) for script in scripts)


def test_room_created_from_a_script_has_executed_it(client: Browser) -> None:
    script = "cluster S1 S2 S3 seed=7\nrun until leader != none within 10s\nclient c1 put x 1\nrun 200ms\n"
    seat = opened(client, script=script)
    text = client.get(f"/api/rooms/{seat['room']}/trace?key={seat['control']}").text
    trace = read_trace(text)
    assert verify(trace).identical
    assert [record.directive for record in trace.records] == ["client c1 put x 1"]


def test_exported_script_reproduces_the_run(client: Browser) -> None:
    script = (
        "cluster S1 S2 S3 seed=7\nrun 300ms\ncrash S2\nstep 3\nisolate S1\nstep 1\nheal\nrun 100ms\nsettle\nrun 50ms\n"
        "client c1 put x 1\nclient c2 put y 2\nrestart S2\nstep 11\n"
    )
    seat = opened(client, script=script)
    written = client.get(f"/api/rooms/{seat['room']}/script?key={seat['watch']}").text
    again = opened(client, script=written)
    ends = [
        client.get(f"/api/rooms/{each['room']}/trace?key={each['watch']}").text.splitlines()[-2]
        for each in (seat, again)
    ]
    assert json.loads(ends[0])["digest"] == json.loads(ends[1])["digest"]
    assert ends[0] == ends[1]


def test_trace_signature_detects_tampering(client: Browser, app: FastAPI) -> None:
    seat = opened(client, script="cluster S1 S2 S3\nrun 400ms\ncrash S1\n")
    answer = client.get(f"/api/rooms/{seat['room']}/trace?key={seat['control']}")
    assert answer.headers["content-disposition"].endswith('-main.trace.jsonl"')
    signer = context_of(app).signer
    assert is_signed(answer.text, signer)
    assert not is_signed(answer.text.replace("crash S1", "crash S2"), signer)
    assert not is_signed(answer.text.replace('"participant":""', '"participant":"Ada"'), signer)
    assert not is_signed("", signer)
    assert not is_signed("[]\n", signer)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("wish", "status", "code", "said"),
    [
        ({"script": "clutter S1"}, 422, "bad_script", "script:1:1: found 'clutter'"),
        ({"script": "cluster S1 S2 S3\ncrush S1"}, 422, "bad_script", "script:2:1"),
        ({"script": "cluster S1 S2 S3 variant=nonsense"}, 422, "bad_script", "nonsense"),
        ({"script": ""}, 422, "bad_script", "an empty script"),
        ({"lesson": "nope"}, 404, "unknown_lesson", "no lesson 'nope'"),
        ({"lesson": "the-raft-algorithm", "scenario": "nope"}, 404, "unknown_scenario", "no scenario 'nope'"),
        ({"scenario": "an-election"}, 422, "bad_body", "needs the name of its lesson"),
        ({"lesson": 3}, 422, "bad_body", "body.lesson"),
        ({"lessons": "x"}, 422, "bad_body", "body.lessons"),
        ([], 422, "bad_body", "body"),
        ({"script": "cluster S1", "lesson": "x"}, 422, "bad_body", "without a lesson"),
    ],
)
def test_invalid_room_request_is_rejected_with_a_reason(
    client: Browser, wish: object, status: int, code: str, said: str
) -> None:
    answer = client.post("/api/rooms", json=wish)
    found = error_of(answer)
    assert (answer.status_code, found["code"]) == (status, code)
    assert said in found["says"]


def test_creating_a_room_requires_same_origin_json(client: Browser) -> None:
    form = client.post("/api/rooms", data={"script": "x"})
    assert (form.status_code, error_of(form)["code"]) == (415, "bad_type")
    foreign = client.post("/api/rooms", json={}, headers={"origin": "https://evil.example"})
    assert (foreign.status_code, error_of(foreign)["code"]) == (403, "bad_origin")
    own = client.post("/api/rooms", json={}, headers={"origin": "http://lab.example"})
    assert own.status_code == 201
    json_type = {"content-type": "application/json"}
    broken = client.post("/api/rooms", content=b"{", headers=json_type)
    assert (broken.status_code, error_of(broken)["code"]) == (422, "bad_body")
    large = client.post("/api/rooms", content=b" " * 7_000_000, headers=json_type)
    assert (large.status_code, error_of(large)["code"]) == (413, "too_large")


def test_download_requires_the_room_key(client: Browser) -> None:
    seat = opened(client)
    wrong = client.get(f"/api/rooms/{seat['room']}/trace?key=guess")
    assert (wrong.status_code, error_of(wrong)["code"]) == (403, "bad_key")
    nowhere = client.get("/api/rooms/none/trace?key=guess")
    assert (nowhere.status_code, error_of(nowhere)["code"]) == (404, "unknown_room")
    branch = client.get(f"/api/rooms/{seat['room']}/trace?key={seat['watch']}&branch=Z")
    assert error_of(branch)["code"] == "unknown_branch"
    assert error_of(branch)["legal"] == ["main"]


def test_the_schemas_are_served(client: Browser) -> None:
    schema = client.get("/schema/frames.json").json()
    assert schema == json.loads(json.dumps(frames_schema()))
    described = client.get("/schema/asyncapi.json").json()
    assert described == json.loads(json.dumps(asyncapi()))
    assert described["asyncapi"].startswith("3.")


def references(document: object) -> list[str]:
    if isinstance(document, dict):
        own = [document["$ref"]] if isinstance(document.get("$ref"), str) else []
        return own + [found for value in document.values() for found in references(value)]
    if isinstance(document, list):
        return [found for value in document for found in references(value)]
    return []


@pytest.mark.parametrize("schema", [frames_schema, asyncapi], ids=["frames", "asyncapi"])
def test_schema_references_resolve(schema: Callable[[], dict[str, Any]]) -> None:
    document = schema()
    found = references(document)
    assert found
    for reference in found:
        place: Any = document
        for part in reference.removeprefix("#/").split("/"):
            place = place[part]


def test_reference_covers_frames_events_and_directives(client: Browser) -> None:
    page = client.get("/reference").text
    for word in (
        "next_interesting",
        "keyframe",
        "EntriesTruncated",
        "isolate S1",
        "run until PREDICATE",
        "max_inflight",
    ):
        assert word in page


def test_catalogue_follows_accept_language(client: Browser) -> None:
    told = {
        tag: {lesson["id"]: lesson for lesson in client.get("/api/lessons", headers={"accept-language": tag}).json()}
        for tag in ("en", "zh-CN")
    }
    assert list(told["en"]) == list(told["zh-CN"])
    english, chinese = (told[tag]["the-raft-algorithm"] for tag in ("en", "zh-CN"))
    assert english["title"] != chinese["title"]
    assert english["scenarios"][0].keys() >= {"id", "title", "summary", "minutes", "goals", "questions"}


def test_oversized_trace_returns_413(client: Browser) -> None:
    answer = client.post("/api/rooms", json={"trace": "x" * (MAX_TRACE + 1)})
    assert (answer.status_code, answer.json()["code"]) == (413, "too_large")
    assert answer.json()["legal"] == "at most 3,145,728 characters"


@pytest.mark.parametrize("path", ["/", "/healthz", "/metrics"])
def test_head_requests_are_supported(client: Browser, path: str) -> None:
    answer = asyncio.run(client.ask("HEAD", path))
    assert answer.status_code == 200
    assert answer.headers["content-type"] == client.get(path).headers["content-type"]


@pytest.mark.slow
def test_reference_shows_the_routes_without_the_markers_of_their_tables(client: Browser) -> None:
    page = client.get("/reference").text
    assert "<td><code>POST /api/instructor</code> <code>{key}</code></td>" in page
    assert "make manual" not in page


@pytest.mark.parametrize("named", ["", "&scenario=your-first-cluster"])
def test_beginner_scenario_initially_shows_only_the_stage(client: Browser, named: str) -> None:
    assert 'data-shown="stage"' in client.get(f"/lab?lesson=first-steps{named}").text
    assert "data-shown" not in client.get("/lab?lesson=raft-in-practice").text
