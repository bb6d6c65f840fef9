"""Tests for logs with more than nine nodes: all are checked, but the page draws only nine."""

from __future__ import annotations

import json
import re
from typing import Any

from app.lab.offline.imported_log import page_of_log
from raft_core.check.texts import Found
from tests.importing.logs import Line, ask, got, read_recording, text_of

NODES = [f"n{number}" for number in range(1, 13)]


def test_frames_refer_only_to_drawn_servers() -> None:
    lines: list[Line] = [
        {"cluster": NODES},
        {"node": "n12", "term": 1, "role": "candidate", "vote": "n12"},
        {"node": "n12", "send": [ask(node, node, "RequestVote") for node in NODES[:-1]]},
        *[{"node": node, "term": 1, "vote": "n12", "receive": got(node, "n12", "RequestVote")} for node in NODES[:-1]],
        {"node": "n12", "role": "leader"},
        {"node": "n1", "term": 1, "role": "leader", "vote": "n12"},
    ]
    page, run = page_of_log(text_of(*lines), "many")
    assert Found.both_lead(one="n12", other="n1", term=1) in [run.named(finding.says) for finding in run.findings]
    about, *rest = read_recording(page)
    assert (len(about["imported"]["nodes"]), about["imported"]["servers"]) == (9, 12)
    frames = [line for line in rest if line["type"] in ("welcome", "keyframe", "steps")]
    told = json.dumps([{**frame, "steps": [_silent(step) for step in frame.get("steps", [])]} for frame in frames])
    assert re.findall(r'"S1[0-2]"', told) == []
    assert [step["position"] for frame in frames for step in frame.get("steps", [])] == list(range(1, 16))


def _silent(step: dict[str, Any]) -> dict[str, Any]:
    """Return a step without its text, which may name servers that are not drawn."""
    return {key: value for key, value in step.items() if key != "says"}
