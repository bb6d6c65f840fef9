"""Class grades: totals, LMS exports, and matching students to the class list."""

from __future__ import annotations

import csv
from base64 import b64decode
from io import BytesIO, StringIO
from typing import TYPE_CHECKING, Any
from zipfile import ZipFile

import pytest

from tests.app.classmates import (
    Person,
    act,
    ask_class,
    course_path,
    forget_room,
    presenter,
    set_roster,
    set_weights,
    student,
    vote,
)

if TYPE_CHECKING:
    from tests.app.conftest import Serve

LIST = "Name\tID\tEmail\nBen Stone\tS1\tben@example.edu\nAda Lovelace\tS2\tada@example.edu\nGrace Hopper\tS3\t\n"
"""A class list as pasted from a spreadsheet."""


def a_class(serve: Serve) -> tuple[Person, Person, Person]:
    """Create a class in which Ben answers correctly and meets a goal, while Ada only answers wrongly."""
    owner = presenter(serve())
    # Without weights, goals count too.
    set_weights(owner, owner.path)
    ben, ada = student(owner, "Ben Stone"), student(owner, "Ada Lovelace")
    lead, follow = owner.enter(), ada.enter()
    ask_class(lead)
    vote(follow, "asks")
    vote(ben.enter(), "stands")
    alone = ben.enter(ben.explore())
    act(alone, "timeout S4")
    vote(lead, "stands")
    act(lead, "timeout S4")
    return owner, ben, ada


def grades(owner: Person, form: str, **more: Any) -> dict[str, Any]:
    answer: dict[str, Any] = owner.ask("POST", f"{owner.path}/grades", {"form": form, **more})
    return answer


def table(file: dict[str, Any]) -> list[dict[str, str]]:
    return list(csv.DictReader(StringIO(b64decode(file["content"]).decode("utf-8-sig"))))


@pytest.mark.slow
@pytest.mark.on_two_servers
def test_totals_include_every_student(serve: Serve) -> None:
    owner, _, _ = a_class(serve)
    told = grades(owner, "totals")
    assert {one["student"]: one["score"] for one in told["students"]} == {"Ben Stone": 2, "Ada Lovelace": 0}
    assert told["lessons"] == [{"id": "the-raft-algorithm", "title": "The Raft algorithm", "possible": 15}]
    lecture = grades(owner, "totals", points={"goals": 0, "participation": 2, "total": 6})
    assert {one["student"]: one["score"] for one in lecture["students"]} == {"Ben Stone": 3, "Ada Lovelace": 2}


@pytest.mark.slow
def test_export_errors_are_translated(serve: Serve) -> None:
    owner, _, _ = a_class(serve)
    for body, says in [
        ({"form": "moodle-csv", "keep_higher": False}, "Moodle 无法识别其中任何一名学生"),
        ({"form": "canvas-csv", "gradebook": "a,b"}, "这不是 Canvas 成绩册"),
        ({"form": "canvas-csv", "gradebook": 'a,"b'}, "却没有闭合的"),
    ]:
        response = owner.client.post(f"{owner.path}/grades", json=body, headers={"accept-language": "zh-CN"})
        assert says in response.json()["says"]


@pytest.mark.slow
def test_roster_enables_lms_exports(serve: Serve) -> None:
    owner, ben, _ = a_class(serve)
    refused = owner.ask("POST", f"{owner.path}/grades", {"form": "moodle-csv", "keep_higher": False}, 422)
    assert (refused["code"], refused["needs"]) == ("bad_grades", "identifiers")
    listed = set_roster(owner, owner.path, LIST)
    assert (listed["students"], listed["unknown"], listed["members"]) == (3, [], [])
    moodle = grades(owner, "moodle-csv", keep_higher=False)
    assert moodle["name"].endswith("-with-names-moodle.csv")
    assert {row["ID number"]: row["Tuesday group"] for row in table(moodle)} == {"S1": "2", "S2": "0"}
    export = 'Student,ID,SIS User ID,SIS Login ID,Section\n"Stone, Ben",71,S1,ben,One\n"Hopper, Grace",72,S3,g,One\n'
    canvas = grades(owner, "canvas-csv", gradebook=export)
    assert [(row["ID"], row["Tuesday group"]) for row in table(canvas)][1:] == [("71", "2")]
    assert any("Ada Lovelace is not in the gradebook" in note for note in canvas["notes"])
    totals = b64decode(grades(owner, "totals-csv")["content"])
    assert totals.startswith(b"student,id,login,email,lesson,points,possible\n")
    with ZipFile(BytesIO(b64decode(grades(owner, "reports")["content"]))) as reports:
        assert sorted(reports.namelist()) == ["Ada-Lovelace.html", "Ben-Stone.html"]
    assert ben.refused("POST", f"{ben.path}/grades", {"form": "totals"}) == (403, "not_allowed")
    assert ben.refused("PUT", f"{course_path(owner, owner.path)}/roster", {"text": ""}) == (403, "staff_only")


@pytest.mark.slow
def test_duplicate_members_can_be_merged(serve: Serve) -> None:
    owner, ben, _ = a_class(serve)
    again = student(owner, "Benny")
    assert act(again.enter(again.explore()), "crash S5")["type"] == "accepted"
    assert set_roster(owner, owner.path, LIST)["unknown"] == ["Benny"]
    assert [one["student"] for one in grades(owner, "totals")["students"]].count("Benny") == 1
    owner.ask("PUT", f"{owner.path}/members/{again.id}/entry", {"entry": "S1"})
    told = owner.ask("PUT", f"{owner.path}/members/{ben.id}/entry", {"entry": "S1"})
    assert told["unknown"] == []
    scores = [(one["student"], one["score"]) for one in grades(owner, "totals")["students"]]
    assert sorted(scores) == [("Ada Lovelace", 0), ("Ben Stone", 2)]


@pytest.mark.slow
def test_duplicate_members_can_be_merged_without_a_roster(serve: Serve) -> None:
    owner, _, _ = a_class(serve)
    again = student(owner, "Ben Stone")
    assert again.course["name"] == "Ben Stone (2)"
    told = grades(owner, "totals")
    assert len(told["students"]) == 3
    assert told["list"]["members"] == [{"member": again.id, "name": "Ben Stone (2)", "entry": None}]
    entries = {one["name"]: one["entry"] for one in told["list"]["entries"]}
    owner.ask("PUT", f"{owner.path}/members/{again.id}/entry", {"entry": entries["Ben Stone"]})
    scores = [(one["student"], one["score"]) for one in grades(owner, "totals")["students"]]
    assert sorted(scores) == [("Ada Lovelace", 0), ("Ben Stone", 2)]


def test_forgotten_student_stays_only_on_the_roster(serve: Serve) -> None:
    owner = presenter(serve())
    ben = student(owner, "Ben Stone")
    set_roster(owner, owner.path, LIST)
    ben.ask("POST", f"{ben.path}/forget", {})
    journal = owner.served.context.journal
    assert journal is not None
    records = [record for name in journal.streams("class:") for record in journal.read(name)]
    assert not [record for record in records if "Ben Stone" in str(record.data)]
    assert "Ben Stone" in owner.ask("POST", "/api/classes/look", {"code": owner.course["code"]})["names"]


def test_invalid_roster_is_rejected(serve: Serve) -> None:
    owner = presenter(serve())
    assert owner.refused("PUT", f"{course_path(owner, owner.path)}/roster", {"text": "1,2\n3,4\n"}) == (422, "bad_list")


@pytest.mark.slow
def test_grades_explain_a_lost_room(serve: Serve) -> None:
    owner, ben, _ = a_class(serve)
    forget_room(owner.served, ben.whole()["me"]["own"]["room"])
    problems = {one["student"]: one["problems"] for one in grades(owner, "totals")["students"]}
    lost = "Leader election: Unreadable: the server cannot open the room that it was recorded in."
    assert problems == {"Ada Lovelace": [], "Ben Stone": [lost]}
