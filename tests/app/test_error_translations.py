"""Bad input in a Chinese session gets an error without an English sentence."""

from __future__ import annotations

import pickle
import re

import pytest

from app.data import data_folder
from app.errors import RequestError, as_sentence, message_of
from app.languages import Languages
from app.lessons import AnswerRefused
from app.lessons.answers import check_choice
from raft_core.script import ScriptError, parse
from raft_core.text import TextError, text_of
from raft_core.trace.read import TraceError, read_trace
from tests.app.browser import Browser
from tests.app.conftest import MakeSettings
from tests.app.watching import ask, timed
from tests.app.why_rooms import REFUSAL, played
from tests.lessons.samples import kind

CHINESE = Languages(data_folder("templates") / "words").words("zh-CN")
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


def assert_chinese(says: str, legal: str | list[str] | None = None) -> None:
    assert re.search("[一-鿿]", says), says
    assert not re.search("[.?。\uff1f]。", says), says
    without_input = re.sub("'[^']*'", "", f"{says}\n{legal or ''}")
    assert not re.search(r"\b[A-Za-z]+ [a-z]{2,}\b", without_input.replace("S1 S2", "")), without_input


def test_bad_scripts_are_explained_in_chinese(client: Browser) -> None:
    for script in ["# empty", "crash S1", *[f"cluster S1 S2 S3\n{line}" for line in BAD_LINES]]:
        error = client.post("/api/rooms", json={"script": script}, headers=HEADERS).json()
        assert error["code"] == "bad_script"
        assert_chinese(error["says"], error["legal"])


def test_bad_directives_are_explained_in_chinese(make_settings: MakeSettings) -> None:
    async def story() -> None:
        room = await played(make_settings, REFUSAL)
        viewer = room.enter("control", CHINESE)
        for line in BAD_LINES:
            with pytest.raises(RequestError) as raised:
                await ask(room, viewer, type="intervene", request=1, branch="main", directive=line, position=None)
            error = raised.value.spoken(CHINESE)
            assert_chinese(error.says, error.legal)

    timed(story())


def test_endless_settle_is_explained_in_chinese(make_settings: MakeSettings, monkeypatch: pytest.MonkeyPatch) -> None:
    async def story() -> None:
        room = await played(make_settings, REFUSAL, "timeout S3")
        viewer = room.enter("control", CHINESE)
        monkeypatch.setattr("raft_core.sim.timeline.MAX_SETTLE_STEPS", 1)
        with pytest.raises(RequestError, match=r"^Settle did not come to rest within 1 steps\.$") as raised:
            await ask(room, viewer, type="intervene", request=1, branch="main", directive="settle", position=None)
        assert_chinese(raised.value.spoken(CHINESE).says)

    timed(story())


@pytest.mark.parametrize("trace", ["hello", '{"type": "x"}', '{"type": "header"}', '{"type":"signature","value":""}'])
def test_bad_traces_are_explained_in_chinese(client: Browser, trace: str) -> None:
    error = client.post("/api/rooms", json={"trace": trace}, headers=HEADERS).json()
    assert error["code"] == "bad_trace"
    assert_chinese(error["says"])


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
