"""Language selection (the user's choice, then Accept-Language, then English) and translation."""

from __future__ import annotations

import asyncio
import json
import pickle
import re
from collections.abc import Callable
from pathlib import Path

import pytest

from app.common.errors import RequestError
from app.common.languages import ENGLISH, Languages, Words, accepted_languages, load_languages
from app.common.texts import Errors
from app.common.wire.lectures import LectureOver
from app.teaching.lectures.subscribers import Watcher
from app.teaching.roster.names import read_identity
from app.teaching.roster.upload import read_upload
from raft_core import event as happened
from raft_core.phrase import Text, Texts
from tests.app.browser import Browser
from tests.app.conftest import MakeSettings
from tests.app.round_player import story
from tests.app.watching import ask
from tests.app.why_rooms import REFUSAL, find, played

LANGUAGES = load_languages()


@pytest.mark.parametrize(
    ("picked", "accepted", "tag"),
    [
        (None, None, "en"),
        (None, "zh-CN,zh;q=0.9,en;q=0.8", "zh-CN"),
        (None, "zh", "zh-CN"),
        (None, "zh-TW", "zh-CN"),
        (None, "de-AT,de;q=0.9,en;q=0.5,zh;q=0.1", "en"),
        (None, "fr, zh-CN;q=0.3", "zh-CN"),
        (None, "en-GB,zh-CN;q=0.9", "en"),
        (None, "zh-CN;q=0", "en"),
        (None, "*, ;;q=2, \x00, zh-CN-" + "x" * 900, "en"),
        ("zh-CN", "en", "zh-CN"),
        ("en", "zh-CN", "en"),
        ("tlh", "zh-CN", "zh-CN"),
        ("../../etc/passwd", None, "en"),
    ],
)
def test_language_is_chosen_from_the_cookie_or_header(picked: str | None, accepted: str | None, tag: str) -> None:
    assert LANGUAGES.choose(picked, accepted).tag == tag


def test_accepted_languages_are_sorted_by_weight() -> None:
    assert accepted_languages("en;q=0.2, de, zh-CN;q=0.7") == ["de", "zh-CN", "en"]


class Stories(Texts):
    """Texts of these tests."""

    crashed = Text("{server} crashed.")
    lost = Text("{server} lost {count:entry|entries}.")
    why = Text("{server} stopped: {reason}.")
    full = Text("its disk is full")


def polish(**texts: tuple[str, str]) -> Words:
    plural = "n==1 ? 0 : n%10>=2 && n%10<=4 && (n%100<10 || n%100>=20) ? 1 : 2"
    return Words("pl", "Polski", {f"stories.{name}": pair for name, pair in texts.items()}, plural)


def test_nested_phrases_are_translated() -> None:
    words = polish(why=(Stories.why.english, "{reason}: {server} x."), full=(Stories.full.english, "dysk jest pełny"))
    assert words(Stories.why("S1", Stories.full())) == "dysk jest pełny: S1 x."
    assert ENGLISH(Stories.why("S1", Stories.full())) == "S1 stopped: its disk is full."


def test_missing_and_outdated_translations_fall_back_to_english() -> None:
    words = polish(crashed=("{server} has crashed.", "{server} x."))
    assert words(Stories.crashed("S1")) == "S1 crashed."
    assert words(Stories.full()) == "its disk is full"


def test_plural_forms_follow_the_language() -> None:
    assert [Stories.lost("S1", count) for count in (1, 2)] == ["S1 lost 1 entry.", "S1 lost 2 entries."]
    words = polish(lost=(Stories.lost.english, "{server}: {count:wpis|wpisy|wpisów}"))
    said = [words(Stories.lost("S1", count)) for count in (1, 3, 5, 22)]
    assert said == ["S1: 1 wpis", "S1: 3 wpisy", "S1: 5 wpisów", "S1: 22 wpisy"]


def test_phrases_can_be_pickled() -> None:
    phrase = pickle.loads(pickle.dumps(Stories.lost("S1", 2)))  # noqa: S301
    assert (phrase, phrase.key, phrase.values) == ("S1 lost 2 entries.", "stories.lost", {"server": "S1", "count": 2})


HEADER = 'msgid ""\nmsgstr "Plural-Forms: nplurals=1; plural=0;\\n"\n\n'


@pytest.mark.parametrize(
    "text",
    [
        "",
        "7\n",
        'msgid "a"\nmsgstr "b"\n',
        HEADER.replace("plural=0", "plural=open()"),
        HEADER + 'msgid "a"\n',
        HEADER + 'msgid "a"\nmsgstr "b\n',
        HEADER + 'msgid "a"\nmsgid_plural "as"\nmsgstr[0] "b"\n',
    ],
)
def test_invalid_catalogue_is_reported_with_its_file(tmp_path: Path, text: str) -> None:
    (tmp_path / "xx.po").write_text(text, encoding="utf-8")
    with pytest.raises(ValueError, match=r"xx\.po is not a valid catalogue"):
        Languages(tmp_path)


def test_browser_translations_are_served_without_the_server_texts(client: Browser) -> None:
    script = client.get("/static/scripts/words/zh-CN.js").text
    assert '"Command palette": ' in script
    assert "pages.nothing_here" not in script


def test_page_declares_its_language(client: Browser) -> None:
    page = client.get("/", headers={"accept": "text/html", "accept-language": "zh-CN"})
    assert page.headers["content-language"] == "zh-CN"
    assert page.headers["vary"] == "Accept-Language, Cookie"
    assert '<html lang="zh-CN">' in page.text
    assert "/scripts/words/zh-CN.js" in page.text
    assert "领导者选举" in page.text
    english = client.get("/", headers={"accept": "text/html", "accept-language": "zh-CN", "cookie": "language=en"})
    assert '<html lang="en">' in english.text
    assert "zh-CN.js" not in english.text


def test_error_page_is_translated(client: Browser) -> None:
    page = client.get("/nowhere", headers={"accept": "text/html", "accept-language": "zh-CN"})
    assert "/nowhere 处什么也没有。" in page.text


@story
async def test_explanation_is_translated(make_settings: MakeSettings) -> None:
    room = await played(make_settings, REFUSAL, "timeout S3", "deliver S3>S1 RequestVote")
    position = find(room, happened.VoteRefused).position
    told = {}
    for tag in ("en", "zh-CN"):
        viewer = room.enter("watch", LANGUAGES.words(tag))
        why = await ask(room, viewer, type="explain", request=1, branch="main", position=position)
        told[tag] = why["headline"]
    assert told == {"en": "S1 refused to vote for S3 in term 3.", "zh-CN": "S1 在任期 3 拒绝投票给 S3。"}


@story
async def test_translated_verdict_includes_its_operands(make_settings: MakeSettings) -> None:
    room = await played(make_settings, REFUSAL, "timeout S3", "deliver S3>S1 RequestVote")
    position = find(room, happened.VoteRefused).position
    viewer = room.enter("watch", LANGUAGES.words("zh-CN"))
    why = await ask(room, viewer, type="explain", request=1, branch="main", position=position)
    verdict = next(each for each in why["verdicts"] if each["rule"] == "may_grant_vote")
    assert verdict["title"].startswith("S1 投出它的选票吗")
    says = [clause["says"] for clause in verdict["clauses"]]
    assert not [text for text in says if re.search(r"[a-z]{3} [a-z]{2}", text)], says
    assert re.search(r"[一-鿿]", why["text"])
    assert "Is the" not in why["text"]


@story
async def test_refusal_is_translated(make_settings: MakeSettings) -> None:
    room = await played(make_settings, REFUSAL)
    viewer = room.enter("control", LANGUAGES.words("zh-CN"))
    refused = await ask(room, viewer, type="intervene", request=1, branch="main", directive="restart S1", position=None)
    assert refused["type"] == "refused"
    assert refused["says"].startswith("S1 正在运行")


def test_translated_api_error_keeps_its_code(client: Browser) -> None:
    answer = client.get("/api/rooms/nowhere/trace?key=x", headers={"accept-language": "zh-CN"})
    assert answer.json()["code"] == "unknown_room"
    assert answer.json()["says"].startswith("没有这个房间")


def test_rulebook_is_translated(client: Browser) -> None:
    told = {tag: client.get("/api/rules", headers={"accept-language": tag}).json() for tag in ("en", "zh-CN")}
    assert [len(box["rules"]) for box in told["en"]] == [len(box["rules"]) for box in told["zh-CN"]]
    stories = [variant["story"] for box in told["zh-CN"] for rule in box["rules"] for variant in rule["variants"]]
    assert len(stories) > 70
    assert [story for story in stories if not re.search(r"[一-鿿]", story)] == []


@story
async def test_viewer_receives_translations_of_checker_messages(make_settings: MakeSettings) -> None:
    room = await played(make_settings, REFUSAL)
    assert room.welcome("watch").phrases == {}
    phrases = room.welcome("watch", LANGUAGES.words("zh-CN")).phrases
    assert phrases["found.both_lead"] == "{one} 和 {other} 都领导任期 {term}。"


@pytest.mark.parametrize(
    ("read", "text", "says"),
    [(read_identity, " ", "请输入你的姓名"), (read_upload, 'name\n"Ada', "第 2 行")],
)
def test_input_errors_are_translated(read: Callable[[str], object], text: str, says: str) -> None:
    with pytest.raises(RequestError) as raised:
        read(text)
    assert says in raised.value.spoken(LANGUAGES.words("zh-CN")).says


def test_last_frame_of_a_class_is_translated() -> None:
    watcher, sent = Watcher("ben", presents=False, words=LANGUAGES.words("zh-CN")), []

    async def send(text: str) -> None:
        sent.append(json.loads(text)["says"])

    watcher.end(LectureOver(code="stopping", says=Errors.server_stopping()))
    asyncio.run(watcher.run(send, 60))
    assert sent == ["服务器正在停止。"]
