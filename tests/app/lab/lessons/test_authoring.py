"""In authoring mode, the server reloads edited lessons and reports their problems."""

from __future__ import annotations

from pathlib import Path

import httpx
import pytest

from tests.app.conftest import Serve
from tests.app.line import NO_CERTIFICATES
from tests.lessons.samples import KINDS, SCENARIO, replaced, with_kind_changed, write_lesson

PATIENCE_S = 120
"""A generous timeout, because lessons are checked in a worker process that must start first."""


def test_authoring_endpoint_is_disabled_by_default(serve: Serve, tmp_path: Path) -> None:
    served = serve(lessons_dir=write_lesson(tmp_path))
    assert (
        httpx.get(f"{served.http}/api/authoring/small/first", timeout=PATIENCE_S, verify=NO_CERTIFICATES).status_code
        == 404
    )
    assert "data-authoring" not in httpx.get(f"{served.http}/lab", timeout=PATIENCE_S, verify=NO_CERTIFICATES).text


@pytest.mark.slow
def test_edit_changes_the_revision_and_errors_include_their_location(serve: Serve, tmp_path: Path) -> None:
    served = serve(lessons_dir=write_lesson(tmp_path), authoring=True)
    address = f"{served.http}/api/authoring/small/first"
    assert 'data-authoring="yes"' in httpx.get(f"{served.http}/lab", timeout=PATIENCE_S, verify=NO_CERTIFICATES).text
    first = httpx.get(address, timeout=PATIENCE_S, verify=NO_CERTIFICATES).json()
    assert first["broken"] == []
    write_lesson(tmp_path, scenario=replaced(SCENARIO, "eventually: leader = S3", "eventually: leeder = S3"))
    second = httpx.get(address, timeout=PATIENCE_S, verify=NO_CERTIFICATES).json()
    assert second["revision"] != first["revision"]
    assert second["broken"][0].startswith(
        "04-small/01-first/scenario.md:89:13: found 'leeder': that is not a valid name"
    )
    page = httpx.get(f"{served.http}/", timeout=PATIENCE_S, verify=NO_CERTIFICATES).text
    assert "04-small/01-first/scenario.md:89:13" in page
    refused = httpx.post(
        f"{served.http}/api/rooms",
        json={"lesson": "small", "scenario": "first"},
        timeout=PATIENCE_S,
        verify=NO_CERTIFICATES,
    )
    assert (refused.status_code, refused.json()["code"]) == (422, "broken_lesson")
    assert refused.json()["says"].splitlines()[1] == second["broken"][0]
    write_lesson(tmp_path)
    assert (
        httpx.post(
            f"{served.http}/api/rooms",
            json={"lesson": "small", "scenario": "first"},
            timeout=PATIENCE_S,
            verify=NO_CERTIFICATES,
        ).status_code
        == 201
    )


@pytest.mark.slow
def test_problems_found_by_running_the_solution_are_reported(serve: Serve, tmp_path: Path) -> None:
    good = serve(lessons_dir=KINDS, authoring=True)
    assert (
        httpx.get(f"{good.http}/api/authoring/every-kind/a-number", timeout=PATIENCE_S, verify=NO_CERTIFICATES).json()[
            "problems"
        ]
        == []
    )
    folder = with_kind_changed(tmp_path, "a-number", "answer: 3", "answer: 4")
    served = serve(lessons_dir=folder, authoring=True)
    told = httpx.get(
        f"{served.http}/api/authoring/every-kind/a-number", timeout=PATIENCE_S, verify=NO_CERTIFICATES
    ).json()
    assert told["problems"] == [
        (
            "04-a-number: question how-many: 4 is marked as the right answer, but 3 comes true at event 24, "
            "so students who answer 4 will be marked wrong"
        )
    ]


def test_unknown_lesson_returns_404(serve: Serve, tmp_path: Path) -> None:
    served = serve(lessons_dir=write_lesson(tmp_path), authoring=True)
    assert (
        httpx.get(f"{served.http}/api/authoring/large/first", timeout=PATIENCE_S, verify=NO_CERTIFICATES).status_code
        == 404
    )
    assert (
        httpx.get(f"{served.http}/api/authoring/small/second", timeout=PATIENCE_S, verify=NO_CERTIFICATES).json()[
            "problems"
        ]
        == []
    )
