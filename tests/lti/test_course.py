"""LTI Advantage: scores are sent to the platform's gradebook, and the roster comes from the platform."""

from __future__ import annotations

import httpx
import pytest

from app.lti import grade_sync
from tests.app.classmates import SCENARIO, act, vote
from tests.app.conftest import Serve
from tests.app.line import NO_CERTIFICATES
from tests.lti.school import School
from tests.lti.students import ELECTION, launch, until


@pytest.mark.slow
def test_score_is_sent_automatically_and_updated_when_it_improves(
    serve: Serve, school: School, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(grade_sync, "AGAIN_S", (0.2,))
    monkeypatch.setattr(grade_sync, "SETTLE_S", 0.1)
    served = serve()
    served.context.lti.platforms.write([school.register(served.http)])
    school.link("week-3", "Week 3", ELECTION)
    teacher = launch(served, school, "okafor", "week-3")
    (homework,) = served.context.homework.all
    results = f"/api/homework/{homework.state.id}/results"
    # The class list has two pages.
    until(lambda: teacher.ask("GET", results)["missing"] == ["Ada Lovelace", "Ben Stone"])

    ada = launch(served, school, "ada", "week-3", section='["Tuesday", "Lab 2"]')
    line = ada.enter(ada.ask("POST", f"/api/homework/{homework.state.id}/room", {"scenario": SCENARIO})["seat"])
    vote(line, "stands")
    act(line, "timeout S4")
    (first,) = until(lambda: list(school.scores))
    assert (first["userId"], first["scoreGiven"], first["scoreMaximum"]) == ("ada", 2, 15)
    # The link had no column in the gradebook, so the lab has added one.
    (column,) = school.columns.values()
    assert (column["resourceLinkId"], column["label"], column["scoreMaximum"]) == ("week-3", "Week 3", 15)
    report = httpx.get(first["comment"], timeout=120, verify=NO_CERTIFICATES)
    assert "Ada Lovelace" in report.text
    assert httpx.get(first["comment"][:-1] + "x", verify=NO_CERTIFICATES).status_code == 403

    school.is_down = True
    for server in ("S1", "S2", "S3"):
        act(line, f"crash {server}")
    trouble = until(lambda: teacher.ask("GET", results)["students"][0]["score"]["trouble"])
    assert "503" in trouble
    school.is_down = False
    until(lambda: len(school.scores) == 2)
    assert school.scores[-1]["scoreGiven"] == 3
    (row,) = until(lambda: [row for row in teacher.ask("GET", results)["students"] if row["score"]["told_at"]])
    assert (row["section"], row["score"]["given"], row["score"]["trouble"]) == ("Tuesday, Lab 2", 3, "")
