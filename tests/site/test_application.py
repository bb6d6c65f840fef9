"""The site's application, run natively through the bridge."""

import asyncio
import json
import re
from pathlib import Path

import pytest

from app.learning.practice.documents import part_document
from app.site import bridge
from app.site import orjson as site_orjson
from app.site.application import ROUTERS, build_context, create_app
from app.site.build.pages import file_of
from app.site.build.recordings import FrameRecorder, record_crashes, record_openings
from app.site.journal import BrowserJournal
from app.site.openings import openings_of
from app.storage import MemoryJournal, Record
from raft_core.practice.proofs import all_proofs
from tests.catalogue import built_in_lessons


def test_the_replacement_of_orjson_has_all_that_the_application_uses():
    sources = (path.read_text(encoding="utf-8") for path in Path(bridge.__file__).parents[1].rglob("*.py"))
    used = {name for source in sources for name in re.findall(r"(?<![\w\"])orjson\.(\w+)", source)}
    assert {"dumps"} <= used <= set(site_orjson.__all__)
    assert site_orjson.dumps({"steps": site_orjson.Fragment("[1,2]")}) == b'{"steps":[1,2]}'


class Storage(dict):
    """IndexedDB."""

    async def save(self, stream, document):
        await asyncio.sleep(0)
        if document is None:
            self.pop(stream, None)
        else:
            self[stream] = document

    def open(self):
        return BrowserJournal(list(self.values()), self.save)


def start(journal):
    return create_app(build_context(journal, built_in_lessons()), *ROUTERS)


async def intervene(app, room, *directives):
    connection, replies = bridge.BridgedConnection(), []

    def receive(text):
        if (frame := json.loads(text)).get("request") is not None:
            replies.append(frame["type"])
        if len(replies) == len(directives):
            connection.close()

    for number, line in enumerate(directives, 1):
        frame = {"type": "intervene", "request": number, "directive": line, "branch": "main", "position": None}
        connection.send(json.dumps(frame))
    await connection.run(app, f"/ws/rooms/{room}?key=control", "en", receive)
    return replies


async def download(app, room, form):
    response = await bridge.request(app, f"/api/rooms/{room}/{form}?key=control", "en")
    return response.status, response.body.decode()


@pytest.mark.slow
def test_a_room_is_restored_from_the_saved_streams_and_its_trace_is_unsigned():
    async def run():
        storage, room = Storage(), "k3x9_en_sandbox_3"
        app = start(storage.open())
        assert await intervene(app, room, "run 5s", "crash S2") == ["accepted"] * 2
        _, script = await download(app, room, "script")
        assert "crash S2" in script
        app = start(storage.open())
        assert await download(app, room, "script") == (200, script)
        _, trace = await download(app, room, "trace")
        assert json.loads(trace.splitlines()[-1])["type"] == "end"

    asyncio.run(run())


@pytest.mark.parametrize("room", ["k3x9", "k3x9_en_no-lesson_an-election", "k3x9_en_sandbox_999", "k3x9_fr_sandbox_1"])
def test_an_id_without_an_opening_creates_no_room(room):
    assert asyncio.run(download(start(MemoryJournal()), room, "script"))[0] == 404


def test_the_search_for_a_run_needs_no_worker_process():
    body = json.dumps({"servers": [{"log": [1, 2], "term": 2}], "cluster_size": 3, "find_run": True})
    response = asyncio.run(bridge.request(start(MemoryJournal()), "/api/starting-states", "en", "POST", body))
    assert 'expect S1.log = "1,2"' in json.loads(response.body)["run"]


def test_the_attack_on_a_design_runs_one_schedule_at_a_time():
    url = "/api/lessons/invent-raft/attack?rule=the-ok/rule/disks"
    answer = json.loads(asyncio.run(bridge.request(start(MemoryJournal()), url, "en")).body)
    assert answer["survived"] + (answer["broken"] is not None) == 1


def steps_in(frames):
    return [step for frame in frames if frame["type"] == "steps" for step in frame["steps"]]


async def take_over(name, exchanges, count):
    """Create the room for a page that has played `count` frames of the last exchange. Return its frames from there."""
    context, played = build_context(MemoryJournal(), built_in_lessons()), []
    shown = [[frame for _, frame in exchange["frames"]] for exchange in exchanges]
    del shown[-1][count:]
    for exchange, frames in zip(exchanges, shown, strict=True):
        reached_us = max((frame["time_us"] for frame in frames if frame["type"] == "steps"), default=0)
        played.append((json.dumps(exchange["request"]), reached_us))
    await openings_of(context.rooms).create(f"k3x9_{name}", played)
    recorder = FrameRecorder(room := context.rooms.find(f"k3x9_{name}"))
    assert not room.clock.playing
    assert room.branch.last_position == steps_in(frame for frames in shown for frame in frames)[-1]["position"]
    recorder.skip_history()
    [rest] = await recorder.record([{"type": "play", "speed": 1}], 15_000_000)
    return [frame for _, frame in rest["frames"]]


@pytest.mark.slow
def test_a_room_takes_over_in_the_middle_of_a_recorded_action_and_ends_it_alike():
    async def run():
        openings = await record_openings(build_context(MemoryJournal(), built_in_lessons()))
        for name, opening in openings.items():
            welcome = opening["frames"][0]
            assert (welcome["language"], welcome["pace"]["playing"]) == (name.partition("_")[0], False)
        exchanges = openings[name := "en_first-steps_your-first-cluster"]["exchanges"]
        assert len(exchanges) >= 4
        for number, exchange in enumerate(exchanges[1:], 2):
            frames = [frame for _, frame in exchange["frames"]]
            count = max(index for index, frame in enumerate(frames) if steps_in([frame]))
            assert steps_in(await take_over(name, exchanges[:number], count)) == steps_in(frames[count:])

    asyncio.run(run())


@pytest.mark.slow
def test_each_recorded_crash_ends_with_a_leader_and_a_room_continues_it(monkeypatch):
    async def run():
        crashes = await record_crashes(build_context(MemoryJournal(), built_in_lessons()))
        assert {name.partition("-")[0] for name in crashes} == {"S1", "S2", "S3", "S4", "S5"}
        for name, exchanges in crashes.items():
            frames = [frame for _, frame in exchanges[-1]["frames"]]
            if name.startswith("S1"):
                assert any(event["kind"] == "BecameLeader" for step in steps_in(frames) for event in step["events"])
                rest = steps_in(frames[20:])
                assert steps_in(await take_over("en_home_cluster", exchanges, 20))[: len(rest)] == rest

    monkeypatch.setattr("app.site.build.recordings.CRASH_INTERVAL_US", 8_000_000)
    asyncio.run(run())


def test_two_workers_never_mix_their_records():
    async def run():
        storage = Storage()
        await storage.open().write(Record("room:a", "opened"))
        first, second = storage.open(), storage.open()
        await first.write(Record("room:a", "one"), Record("room:b", "opened"))
        await second.write(Record("room:a", "two", {"says": "\N{SNOWMAN}"}))
        assert storage.open().read("room:a") == second.read("room:a")
        await first.forget("room:b")
        await first.flush()
        assert storage.open().streams("room:") == ["room:a"]

    asyncio.run(run())


def test_a_stream_of_a_newer_version_is_left_alone():
    storage = Storage({"room:a": '{"version": 2}'})
    assert storage.open().streams("") == []
    assert len(storage) == 1


@pytest.mark.parametrize(
    ("path", "file"),
    [("/", "/index.html"), ("/practice/puzzle", "/practice/puzzle.html"), ("/api/rules", "/api/rules.json")],
)
def test_each_route_has_a_file_with_an_ending(path, file):
    assert file_of(path) == file


def test_the_worker_has_the_proofs_of_unsafe_changes():
    digest = part_document(next(all_proofs()))["digest"]
    response = asyncio.run(bridge.request(start(Storage().open()), f"/api/proofs/hints?digest={digest}", "en"))
    assert len(json.loads(response.body)["hints"]) == 3
