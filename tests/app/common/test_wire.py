"""Frame validation and its error messages."""

from __future__ import annotations

import json
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import orjson
import pytest

from app.common.errors import RequestError
from app.common.wire import browser
from app.common.wire.browser import BROWSER_FRAMES, Intervene, Play, read_frame
from app.common.wire.schema import frame_type
from app.common.wire.server import Accepted, Error
from app.common.wire.state import State
from app.common.wire.step import Step
from app.lab.routes.connections import error_frame
from app.site import orjson as site_orjson
from raft_core.script import parse, run
from raft_core.trace.delta import DeltaWriter
from raft_core.trace.document import state_document
from raft_core.trace.events import step_document

LIMIT = 4_096

SWEEP = {"request": 5, "branch": "main", "action": 3, "subject": None, "now": 9}
CHANGE = {"answer": 0, "action": 1, "with_raft": False}
SUBJECT = {"server": None, "index": 0, "now": 0, "is_stall": False, "client": ""}
INTERVENTION = {"type": "intervene", "request": 1, "directive": "cut S1-S2"}
LEGAL: list[dict[str, Any]] = [
    {**INTERVENTION, "branch": "main", "position": None, "shown_us": None, "is_whole": False, "then": []},
    {**INTERVENTION, "branch": "A", "position": 12, "shown_us": 1_500, "is_whole": True, "then": ["wipe S1"]},
    {
        "type": "act",
        "request": 1,
        "text": "crash {leader}; play",
        "speed": 1.0,
        "branch": "A",
        "position": 12,
        "auto": True,
        "pauses": True,
        "began": 10,
        "only_first": True,
    },
    {"type": "play", "speed": 1, "starts": True, "auto": True, "pauses": True},
    {"type": "play", "speed": 0.25, "starts": False, "auto": False, "pauses": False},
    {"type": "pause"},
    {"type": "step", "request": 2, "count": 1},
    {"type": "next_interesting", "request": 3},
    {"type": "next_stop", "request": 3, "topic": "server:S2"},
    {"type": "select_branch", "branch": "A"},
    {"type": "restart_step", "request": 8, "step": 2},
    {"type": "open_step", "request": 8, "step": "longest"},
    {"type": "skip_question", "request": 8, "question": "who"},
    {"type": "earlier_answers", "shown_outcomes": ["who"], "locked_answers": {"when": "now"}},
    {"type": "finish"},
    {"type": "fork", "request": 8, "branch": "main", "position": 12},
    {"type": "rename_branch", "branch": "A", "name": "PreVote on"},
    {
        "type": "save_note",
        "id": "n1",
        "branch": "A",
        "position": 3,
        "says": "S2 refuses.",
        "targets": ["S2:9"],
        "question": "Will S2 vote?",
        "answers": ["Yes", "No"],
        "right": 1,
    },
    {"type": "delete_note", "id": "n1"},
    {"type": "rename_run", "title": "Figure 7"},
    {"type": "mark", "targets": ["S1", "S2:3..4"]},
    {"type": "seek", "request": 4, "branch": "main", "position": 0},
    {"type": "resume", "branch": "main", "position": 412, "until": 500},
    {"type": "preview", "request": 5, "branch": "main", "position": 3, **SUBJECT, **CHANGE},
    {"type": "what_if", "request": 5, "branch": "main", "position": 3, **SUBJECT, **CHANGE, "as_previewed": False},
    {"type": "diagnose", "request": 5, "branch": "main", "position": 3},
    {"type": "judge_goal", "request": 5, "branch": "main", "position": 3, "variant": "votes_twice"},
    {"type": "find_near_miss", "request": 5, "branch": "main", "variant": "votes_twice"},
    {"type": "sweep", **SWEEP},
    {"type": "preview_move", **SWEEP, "time_us": None, "with_raft": False},
    {"type": "move_action", **SWEEP, "time_us": 4_000_000, "with_raft": True},
    {"type": "next_stop", "request": 5, "topic": "server:S2"},
    {"type": "find_decision", "request": 5, "branch": "main", "position": 3},
    {"type": "explain", "request": 5, "branch": "main", "position": 3, **SUBJECT},
    {"type": "explain", "request": 5, "branch": "main", "position": 3, **SUBJECT, "server": "S4", "index": 2},
    {"type": "answer", "request": 6, "question": "who", "choice": "a"},
    {"type": "answer", "request": 6, "question": "who", "choice": None},
    {"type": "find_break", "request": 7, "variant": "forgets_vote", "seed": 1, "any_cluster": True},
    {"type": "cancel_search"},
    {"type": "cancel_request", "number": 5},
    {"type": "sync", "request": 1},
]


@pytest.mark.parametrize("frame", LEGAL, ids=lambda frame: str(frame["type"]))
def test_valid_frame_is_parsed(frame: dict[str, Any]) -> None:
    assert read_frame(json.dumps(frame), LIMIT).model_dump() == frame


@pytest.mark.parametrize("loads", [orjson.loads, site_orjson.loads], ids=["server", "static site"])
@pytest.mark.parametrize(
    "nested",
    ["[" * 1_000 + "]" * 1_000, '{"a":' * 1_000 + "1" + "}" * 1_000, "[" * 10**6],
    ids=["arrays", "objects", "beyond the parser"],
)
def test_a_deeply_nested_value_in_any_field_is_refused(monkeypatch, loads, nested: str) -> None:
    monkeypatch.setattr(browser, "orjson", SimpleNamespace(loads=loads, JSONDecodeError=json.JSONDecodeError))
    for frame in LEGAL if len(nested) < LIMIT else LEGAL[:1]:
        for field in (*frame, "other"):
            with pytest.raises(RequestError) as refused:
                read_frame(json.dumps(frame | {field: "HERE"}).replace('"HERE"', nested), 2 * len(nested))
            assert len(error_frame(refused.value).encode()) < 2_000


def test_explain_needs_only_the_fields_of_earlier_releases() -> None:
    frame = {"type": "explain", "request": 5, "branch": "main", "position": 3, "server": None}
    assert read_frame(json.dumps(frame), LIMIT).model_dump() == frame | SUBJECT


def test_every_frame_type_has_an_example() -> None:
    assert {frame["type"] for frame in LEGAL} == {frame_type(frame) for frame in BROWSER_FRAMES}


@pytest.mark.slow
@pytest.mark.plain
def test_models_accept_every_step_and_state_of_the_scenarios() -> None:
    # The models come from type hints, which compiled classes lack.
    from app.common.wire.events import EVENT_MODELS

    seen = set()
    for path in sorted((Path(__file__).parents[2] / "scenarios").rglob("*.raft")):
        outcome = run(parse(path.read_text(encoding="utf-8")))
        timeline, branch = outcome.session.timeline, outcome.branch
        writer = DeltaWriter(timeline.start)
        for position in range(1, min(branch.last_position, 300) + 1):
            document = step_document(timeline.step(branch, position))
            Step.model_validate({**document, "delta": writer.delta(timeline.world(branch, position), [], None)})
            for event in document["events"]:
                EVENT_MODELS[event["kind"]].model_validate(event)
                seen.add(event["kind"])
        State.model_validate(state_document(writer.world, [], "yes"))
    assert len(seen) > 0.75 * len(EVENT_MODELS)


@pytest.mark.parametrize(
    ("text", "code", "where", "legal"),
    [
        ("", "not_json", "line 1", "a JSON object"),
        ('{"type":', "not_json", "line 1", "a JSON object"),
        ("[1,", "not_json", "line 1", "a JSON object"),
        ('{"a": NaN}', "not_json", "line 1", "a JSON object"),
        ('{"a": "\ud800"}', "not_json", None, "a JSON object"),
        ("[" * 2_000, "not_json", None, "a JSON object"),
        ("[]", "not_an_object", None, 'an object with a "type"'),
        ("null", "not_an_object", None, None),
        ("{}", "unknown_type", "type", "intervene"),
        ('{"type": null}', "unknown_type", "type", "pause"),
        ('{"type": ["play"]}', "unknown_type", "type", "pause"),
        ('{"type": "plaay"}', "unknown_type", "type", "play"),
        ('{"type": "play"}', "bad_field", "play.speed", "0.1 to 20"),
        ('{"type": "play", "speed": 100}', "bad_field", "play.speed", "0.1 to 20"),
        ('{"type": "play", "speed": 0}', "bad_field", "play.speed", "0.1 to 20"),
        ('{"type": "play", "speed": "1"}', "bad_field", "play.speed", "0.1 to 20"),
        ('{"type": "play", "speed": true}', "bad_field", "play.speed", "0.1 to 20"),
        ('{"type": "pause", "now": 1}', "bad_field", "pause.now", "type"),
        ('{"type": "seek", "request": 1, "branch": "main", "position": -1}', "bad_field", "seek.position", "a step"),
        ('{"type": "seek", "request": 1, "branch": "main", "position": 1.5}', "bad_field", "seek.position", "a step"),
        ('{"type": "step", "request": 1, "count": 99999999}', "bad_field", "step.count", "1 to 10000"),
        (
            '{"type": "explain", "request": 1, "branch": "main", "position": 1, "server": "c1"}',
            "bad_field",
            "explain.server",
            "a server's name",
        ),
        ("x" * (LIMIT + 1), "too_large", None, "4096 bytes"),
        ("ä" * LIMIT, "too_large", None, "4096 bytes"),
    ],
)
def test_invalid_frame_error_gives_location_and_allowed_values(
    text: str, code: str, where: str | None, legal: str | None
) -> None:
    with pytest.raises(RequestError) as raised:
        read_frame(text, LIMIT)
    error = raised.value
    assert error.code == code
    assert error.says.endswith(".")
    assert where is None or where in (error.where or "")
    assert legal is None or legal in " ".join(error.legal or ()) or legal in str(error.legal)


def test_bytes_are_parsed_like_text() -> None:
    assert read_frame(b'{"type": "play", "speed": 2}', LIMIT) == Play(type="play", speed=2, auto=False)
    with pytest.raises(RequestError, match="isn't JSON"):
        read_frame(b"\xff\xfe", LIMIT)


def test_error_repeats_the_request_number() -> None:
    with pytest.raises(RequestError) as raised:
        read_frame('{"type": "intervene", "request": 17, "branch": "main"}', LIMIT)
    assert raised.value.request == 17
    with pytest.raises(RequestError) as raised:
        read_frame('{"type": "nonsense", "request": true}', LIMIT)
    assert raised.value.request is None


def test_directive_length_is_limited() -> None:
    frame = {"type": "intervene", "request": 1, "directive": "x" * 2_001, "branch": "main", "position": None}
    with pytest.raises(RequestError, match=r"intervene\.directive"):
        read_frame(json.dumps(frame), LIMIT)
    assert isinstance(read_frame(json.dumps({**frame, "directive": "x" * 2_000}), LIMIT), Intervene)


def test_server_frame_is_encoded_with_its_type() -> None:
    accepted = Accepted(request=1, branch="main", position=7)
    assert json.loads(accepted.encode()) == {"type": "accepted", "request": 1, "branch": "main", "position": 7}
    error = json.loads(Error(code="x", says="No.").encode())
    assert error == {
        "type": "error",
        "request": None,
        "code": "x",
        "says": "No.",
        "where": None,
        "legal": None,
        "script": None,
    }
