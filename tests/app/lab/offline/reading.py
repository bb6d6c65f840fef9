"""Helpers that decode an offline page the way its scripts do."""

from __future__ import annotations

import gzip
import json
import re
from base64 import b64decode, b85decode
from typing import Any

Line = dict[str, Any]


def unpacked(page: str, name: str) -> bytes:
    """Decompress one of the page's embedded payloads."""
    found = re.search(rf'<script type="text/plain" id="{name}">([^<]*)</script>', page)
    assert found is not None, f"the page has no part {name}"
    return gzip.decompress(b64decode(found[1]) if name == "recording" else b85decode(found[1].replace(".", "<")))


def lines_of(page: str) -> list[Line]:
    """Return the recording's JSON lines."""
    return [json.loads(line) for line in unpacked(page, "recording").splitlines()]


def about(page: str) -> Line:
    """Return the recording's metadata."""
    (line,) = [line for line in lines_of(page) if line["type"] == "recorded"]
    return line


def steps_of(lines: list[Line], branch: str = "main") -> list[Line]:
    """Return the steps of a branch after its fork."""
    frames = [line for line in lines if line["type"] == "steps" and line["branch"] == branch]
    return [step for frame in frames for step in frame["steps"]]


class Reasons:
    """A reader for the page's explanations that mirrors static/js/offline/reasons.js."""

    def __init__(self, lines: list[Line]) -> None:
        (self.verdicts,) = [line["verdicts"] for line in lines if line["type"] == "verdicts"]
        self.rows = {line["branch"]: line for line in lines if line["type"] == "reasons"}
        (welcome,) = [line for line in lines if line["type"] == "welcome"]
        self.branches = {branch["id"]: branch for branch in welcome["branches"]}

    def row(self, branch: str, position: int) -> Line:
        """Return the row for a position, looking in parent branches if necessary."""
        while self.branches[branch]["parent"] and position <= self.branches[branch]["fork_position"]:
            branch = self.branches[branch]["parent"]
        own = self.rows[branch]
        row: Line = own["rows"][position - own["first"]]
        return row

    def said(self, branch: str, position: int, server: str | None) -> Line:
        """Return the content of the Why frame for a position."""
        row = self.row(branch, position)
        said = {**row, **row.get("of", {}).get(server, {})}
        return {
            **{name: said[name] for name in ("server", "headline", "text", "source")},
            "verdicts": [self.verdicts[number] for number in said["verdicts"]],
            "chain": self.chain(branch, position),
        }

    def chain(self, branch: str, position: int | None) -> list[Line]:
        """Return the causal chain as positions and headlines, oldest first."""
        links: list[Line] = []
        while position is not None and position > 0 and len(links) < 40:
            row = self.row(branch, position)
            links.insert(0, {"position": position, "says": row["headline"]})
            position = row["led"]
        return links
