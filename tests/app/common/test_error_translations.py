"""Bad input in a Chinese session gets an error without an English sentence."""

from __future__ import annotations

import json
import pickle
import re
from pathlib import Path

import pytest

from app.common.errors import RequestError, as_sentence, message_of
from app.common.languages import load_languages
from app.common.wire.browser import BROWSER_FRAMES, read_frame
from app.learning.judging.compile import assignment_of
from app.learning.lessons import AnswerRefused
from app.learning.lessons.answers import check_choice
from app.server.application import create_app, routers
from app.teaching.grading.formats.telling import result_says
from app.teaching.grading.judge import Grader
from raft_core.script import ScriptError, parse
from raft_core.text import TextError, text_of
from raft_core.trace.read import TraceError, read_trace
from tests.app.browser import Browser, opened
from tests.app.classmates import presenter, student
from tests.app.conftest import MakeSettings, Serve
from tests.app.round_player import story
from tests.app.watching import ask
from tests.app.why_rooms import REFUSAL, played
from tests.catalogue import built_in_lessons
from tests.lessons.samples import kind, write_lesson

CHINESE = load_languages().words("zh-CN")
HEADERS = {"accept-language": "zh-CN"}
BAD_LINES = [
    "crush S1",
    "crash",
    "crash S1 S2",
    "crash\u00a0S1",
    "crash \x01",
    "cut S1",
    "cluster S1",
    "client c1 cas x",
    'client c1 put x "1',
    "client c1 put x 1 colour=red",
    "partition S1 | S1",
    "run 5",
    "run 999999s",
    "step 0",
    "set latency=2s..1s",
    "set loss=x",
    "set loss=200%",
    "set heartbeat=0ms",
    "set election_timeout=0ms",
    "set variant=nonsense",
    "expect leader",
    "expect S1",
    "expect (leader = S1",
    "expect S1.next.x = 1",
    "server S1 log=2,1",
    "server S1 log=1 commit=2",
]
BAD_VALUES = [None, True, -1, 0.5, 2**60, "", "?", "x" * 3_000, [], {}]


def assert_chinese(says: str, legal: str | list[str] | None = None) -> None:
    assert re.search("[一-鿿]", says), says
    assert not re.search("[.?。\uff1f]。", says), says
    assert_no_english(f"{says}\n{legal or ''}")


def assert_no_english(text: str) -> None:
    without_input = re.sub("'[^']*'|`[^`]*`", "", text)
    assert not re.search(r"\b[A-Za-z]+ [a-z]{2,}\b", without_input.replace("S1 S2", "")), without_input


def assert_chinese_error(error: dict) -> None:
    assert_chinese(error["says"], error["legal"])
    assert_no_english(error["where"] or "")
    assert not re.search(r"\b(line|column) \d", error["where"] or "")


def test_bad_scripts_are_explained_in_chinese(client: Browser) -> None:
    for script in ["# empty", "crash S1", *[f"cluster S1 S2 S3\n{line}" for line in BAD_LINES]]:
        error = client.post("/api/rooms", json={"script": script}, headers=HEADERS).json()
        assert error["code"] == "bad_script"
        assert_chinese(error["says"], error["legal"])


@story
async def test_bad_directives_are_explained_in_chinese(make_settings: MakeSettings) -> None:
    room = await played(make_settings, REFUSAL)
    viewer = room.enter("control", CHINESE)
    for line in BAD_LINES:
        with pytest.raises(RequestError) as raised:
            await ask(room, viewer, type="intervene", request=1, branch="main", directive=line, position=None)
        error = raised.value.spoken(CHINESE)
        assert_chinese(error.says, error.legal)


@pytest.mark.plain
@story
async def test_endless_settle_is_explained_in_chinese(
    make_settings: MakeSettings, monkeypatch: pytest.MonkeyPatch
) -> None:
    room = await played(make_settings, REFUSAL, "timeout S3")
    viewer = room.enter("control", CHINESE)
    monkeypatch.setattr("raft_core.sim.timeline.MAX_SETTLE_STEPS", 1)
    with pytest.raises(RequestError, match=r"^The cluster didn't settle within 1 steps\.$") as raised:
        await ask(room, viewer, type="intervene", request=1, branch="main", directive="settle", position=None)
    assert_chinese(raised.value.spoken(CHINESE).says)


@pytest.mark.parametrize("trace", ["hello", '{"type": "x"}', '{"type": "header"}', '{"type":"signature","value":""}'])
def test_bad_traces_are_explained_in_chinese(client: Browser, trace: str) -> None:
    error = client.post("/api/rooms", json={"trace": trace}, headers=HEADERS).json()
    assert error["code"] == "bad_trace"
    assert_chinese_error(error)


@pytest.mark.parametrize(("read", "content"), [(parse, "cluster S0"), (read_trace, "hello"), (text_of, b"%PDF-")])
def test_errors_stay_translatable_after_pickling(read, content) -> None:
    with pytest.raises((ScriptError, TraceError, TextError)) as raised:
        read(content)
    copy = pickle.loads(pickle.dumps(raised.value))  # noqa: S301 - our own data
    assert str(copy) == str(raised.value)
    assert_chinese(CHINESE(copy.message))


@pytest.mark.parametrize("scenario", ["pick-a-server", "order-the-steps", "a-number", "a-design"])
def test_refused_answers_are_explained_in_chinese(scenario: str) -> None:
    (question,) = kind(scenario).questions
    with pytest.raises(AnswerRefused) as raised:
        check_choice(question, "?", [])
    assert_chinese(CHINESE(as_sentence(message_of(raised.value))))


@pytest.mark.slow
def test_every_route_rejects_bad_requests_in_chinese(serve: Serve) -> None:
    served = serve()
    owner = presenter(served)
    codes = set()
    for route in (route for router in routers(served.context) for route in router.routes):
        # Imported logs have their own tests, and the others would end the class.
        if not hasattr(route, "methods") or re.search("/imports|/(end|forget)$", route.path):
            continue
        path = re.sub("{.*?}", "1", route.path.replace("{identity}", owner.course["class"]))
        for method in {*route.methods - {"DELETE"}, "PATCH"}:
            for body in ("{", "[]", '{"colour": 1}', '{"name": 1, "text": 1, "form": 1}')[
                : 1 if method == "GET" else 4
            ]:
                headers = {**HEADERS, "content-type": "application/json"}
                response = owner.client.request(method, path, content=body, headers=headers)
                if response.is_error and "json" in response.headers.get("content-type", ""):
                    assert_chinese_error(response.json())
                    codes.add(response.json()["code"])
                elif response.is_error:
                    assert_chinese(re.sub("(?s)<(script|svg).*?</\\1>|<.*?>", "\n", response.text))
    assert codes >= {"bad_body", "method_not_allowed", "unknown_room", "unknown_homework"}
    (invalid,) = owner.client.get(f"{owner.path}/gradebook?names=perhaps", headers=HEADERS).json()["detail"]
    assert (invalid["loc"], invalid["msg"]) == (["query", "names"], "必须是 true 或 false")


def bad_frames() -> list[str]:
    """Return frames that are not JSON, have no type, or have one invalid field."""
    frames = ["{", "[]", "{}", '{"type": "x"}']
    for model in BROWSER_FRAMES:
        (name,) = model.model_fields["type"].annotation.__args__
        usual = {"request": 1, "branch": "main", "position": None, "speed": 1, "count": 1, "choice": None}
        valid = {field: usual.get(field, "?") for field, info in model.model_fields.items() if info.is_required()}
        for field in model.model_fields.keys() - {"type"}:
            # The unknown field makes the frame invalid even if the value is allowed.
            frames += [json.dumps({**valid, "type": name, field: value, "colour": 1}) for value in BAD_VALUES]
    return frames


@pytest.mark.slow
def test_bad_frames_are_explained_in_chinese(serve: Serve) -> None:
    served = serve()
    owner = presenter(served)
    owner.client.cookies.set("language", "zh-CN")
    for frame in bad_frames():
        with pytest.raises(RequestError) as raised:
            read_frame(frame, 10_000)
        assert_chinese_error(raised.value.spoken(CHINESE).document())
    room, watching = owner.enter(), owner.watch()
    for line, frame in [
        (room, "{"),
        (room, '{"type": "play", "request": 1}'),
        (room, '{"type": "intervene", "request": 1, "branch": "main", "directive": "crush", "position": null}'),
        (room, '{"type": "search", "request": 1, "variant": "x"}'),
        (watching, "{"),
        (watching, '{"type": "view"}'),
    ]:
        line.socket.send(frame)
        assert_chinese_error(line.until("error"))


def test_english_errors_keep_the_details_of_pydantic(client: Browser) -> None:
    error = client.post("/api/rooms", json={"lesson": 1}).json()
    assert error["says"] == "body.lesson: Input should be a valid string."


@pytest.mark.parametrize("file", ["lesson.md", "01-first/scenario.md", "01-first/setup.raft"])
def test_broken_lessons_are_explained_in_chinese(make_settings: MakeSettings, tmp_path: Path, file: str) -> None:
    write_lesson(tmp_path / "lessons")
    (broken,) = (tmp_path / "lessons").glob(f"*/{file}")
    broken.write_text("nonsense")
    client = Browser(create_app(make_settings(lessons_dir=tmp_path / "lessons", only_lessons_dir=True)))
    error = client.post("/api/rooms", json={"lesson": "small"}, headers=HEADERS).json()
    assert f"{file}:1:1" in error["says"]
    assert_chinese_error(error)
    assert "found 'nonsense'" in client.post("/api/rooms", json={"lesson": "small"}).json()["says"].lower()


def test_reasons_for_rejecting_a_trace_are_translated(client: Browser) -> None:
    seat = opened(client, lesson="the-raft-algorithm")
    trace = client.get(f"/api/rooms/{seat['room']}/trace?key={seat['control']}").text
    forged = re.sub('"digest": ?"....', '"digest":"0000', trace)
    grader = Grader(
        {"the-raft-algorithm": assignment_of(built_in_lessons().lesson("the-raft-algorithm"))}, key=bytes(32)
    )
    for text in (
        "hello",
        trace,
        forged,
        trace.replace("the-raft-algorithm/", "x/"),
        trace.replace("/an-election", "/x"),
        trace.replace("the-raft-algorithm/an-election", ""),
    ):
        assert_chinese(CHINESE(result_says(grader.grade("a.trace.jsonl", text.encode()))))


@pytest.mark.slow
def test_export_warnings_are_translated(serve: Serve) -> None:
    owner = presenter(serve())
    student(owner, "王伟")
    body = {"form": "canvas-csv", "gradebook": "Student,ID\n李娜,1\nAda,2\n"}
    assert_chinese(owner.client.post(f"{owner.path}/grades", json=body, headers=HEADERS).json()["says"])
    student(owner, "李娜")
    notes = owner.client.post(f"{owner.path}/grades", json=body, headers=HEADERS).json()["notes"]
    assert len(notes) == 2
    for note in notes:
        assert_chinese(note)
