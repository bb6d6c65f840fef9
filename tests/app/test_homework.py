"""Homework by a link: students say who they are, work alone, and hand in; the instructor sees it and grades it."""

from __future__ import annotations

import json
import time
from base64 import b64decode
from csv import DictReader
from io import BytesIO, StringIO
from typing import TYPE_CHECKING, Any
from zipfile import ZipFile

import pytest

from app.grading.sources import find
from app.offline.export import page_of_trace
from raft_core.trace.read import read_trace
from tests.app.classmates import LESSON, SCENARIO, Person, act, instructor, person, vote
from tests.grading.sessions import session, signed
from tests.grading.test_package import Autograder

if TYPE_CHECKING:
    from pathlib import Path

    from tests.app.conftest import Serve
    from tests.app.line import Line, Served

LIST = "Name,ID,Email\nAda Lovelace,S1,ada@example.edu\nBen Stone,S2,ben@example.edu\nWei Wang,S3,w1@example.edu\n"
WEEK_S = 7 * 86_400


def set_homework(teacher: Person, **more: Any) -> dict[str, Any]:
    wish = {"title": "Week 3", "lesson": LESSON, "scenarios": [SCENARIO], "due": int(time.time()) + WEEK_S, **more}
    made: dict[str, Any] = teacher.ask("POST", "/api/homework", wish, 201)
    return made


def begin(served: Served, homework: dict[str, Any], identity: str, **more: Any) -> Person:
    who = person(served)
    who.ask("POST", "/api/homework/begin", {"code": homework["code"], "identity": identity, **more}, 201)
    return who


def enter(who: Person, homework: dict[str, Any], **more: Any) -> Line:
    path = f"/api/homework/{homework['homework']}/room"
    return who.enter(who.ask("POST", path, {"scenario": SCENARIO, **more})["seat"])


def hand_in(who: Person, homework: dict[str, Any]) -> dict[str, Any]:
    answer: dict[str, Any] = who.ask("POST", f"/api/homework/{homework['homework']}/hand-in", {})
    return answer


def work(line: Line) -> None:
    """One right answer, and the first goal."""
    assert vote(line, "stands")["type"] == "accepted"
    assert act(line, "timeout S4")["type"] == "accepted"


def grades(teacher: Person, homework: dict[str, Any], form: str = "totals", **more: Any) -> dict[str, Any]:
    answer: dict[str, Any] = teacher.ask("POST", f"/api/homework/{homework['homework']}/grades", {"form": form, **more})
    return answer


def scores(teacher: Person, homework: dict[str, Any], **more: Any) -> dict[str, float]:
    return {one["student"]: one["score"] for one in grades(teacher, homework, **more)["students"]}


@pytest.mark.slow
def test_homework_is_taken_handed_in_and_graded(serve: Serve) -> None:
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher, asks="email", students=LIST)
    ada, ben = begin(served, homework, " ADA@example.edu "), begin(served, homework, "ben@example.edu")
    work(enter(ada, homework))
    told = hand_in(ada, homework)
    assert (told["you"], told["ahead"], told["handed_in"] > 0) == ("ada@example.edu", False, True)
    results = teacher.ask("GET", f"/api/homework/{homework['homework']}/results")
    rows = {row["name"]: row for row in results["students"]}
    assert rows["Ada Lovelace"]["taken"] == {SCENARIO: {"met": 1, "goals": 11}}
    assert (rows["Ben Stone"]["handed_in"], results["missing"]) == (None, ["Wei Wang"])
    assert scores(teacher, homework) == {"Ada Lovelace": 2, "Ben Stone": 0}
    moodle = b64decode(grades(teacher, homework, "moodle-csv")["content"]).decode("utf-8-sig")
    points = {row["ID number"]: row["The Raft algorithm"] for row in DictReader(StringIO(moodle))}
    assert points == {"S1": "2", "S2": "0"}
    assert ben.refused("GET", f"/api/homework/{homework['homework']}/results") == (403, "instructor_only")


def test_the_server_signs_who_somebody_is_into_every_trace(serve: Serve, tmp_path: Path) -> None:
    served = serve()
    homework = set_homework(instructor(served), asks="id")
    ada = begin(served, homework, "S1")
    work(enter(ada, homework))
    answer = ada.client.get(f"/api/homework/{homework['homework']}/traces")
    (tmp_path / "mine.zip").write_bytes(answer.content)
    headers = [json.loads(source.read().partition(b"\n")[0]) for source in find([str(tmp_path / "mine.zip")])]
    assert [(header["participant"], header["lesson"]) for header in headers] == [("S1", f"{LESSON}/{SCENARIO}")]


@pytest.mark.slow
def test_what_was_handed_in_survives_a_restart(serve: Serve) -> None:
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher)
    ada = begin(served, homework, "Ada")
    line = enter(ada, homework)
    work(line)
    hand_in(ada, homework)
    key, cookies = served.context.classes.instructor.fresh, ada.client.cookies
    served.stop()
    again = serve()
    other = person(again)
    other.ask("POST", "/api/instructor", {"key": key})
    assert scores(other, homework) == {"Ada": 2}
    back = person(again)
    back.client.cookies = cookies
    # The run is where she left it.
    seat = back.ask("POST", f"/api/homework/{homework['homework']}/room", {"scenario": SCENARIO})["seat"]
    assert act(back.enter(seat), "crash S5")["position"] == 2


def test_an_identity_is_somebodys_and_a_personal_link_leads_back(serve: Serve) -> None:
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher, students=LIST)
    path = f"/api/homework/{homework['homework']}"
    begin(served, homework, "Ada Lovelace")
    phone = person(served)
    assert phone.ask("POST", "/api/homework/look", {"code": homework["code"]})["names"] == ["Ben Stone", "Wei Wang"]
    wish = {"code": homework["code"], "identity": "ada lovelace"}
    assert phone.refused("POST", "/api/homework/begin", wish) == (409, "identity_taken")
    wish["identity"] = "Mallory"
    assert phone.refused("POST", "/api/homework/begin", wish) == (409, "not_listed")
    (row,) = teacher.ask("GET", f"{path}/results")["students"]
    token = teacher.ask("POST", f"{path}/members/{row['id']}/link", {})["token"]
    assert phone.refused("POST", f"{path}/back", {"token": token[:-1] + "x"}) == (403, "bad_ticket")
    assert phone.ask("POST", f"{path}/back", {"token": token})["you"] == "Ada Lovelace"


@pytest.mark.slow
def test_who_starts_over_keeps_the_first_answer(serve: Serve) -> None:
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher)
    ada = begin(served, homework, "Ada")
    first = enter(ada, homework)
    vote(first, "asks")
    act(first, "timeout S4")
    # Answers are told apart by the second in which they were given.
    time.sleep(1.1)
    work(enter(ada, homework, anew=True))
    hand_in(ada, homework)
    assert scores(teacher, homework) == {"Ada": 1}


@pytest.mark.slow
def test_a_missed_button_costs_nobody_the_work(serve: Serve) -> None:
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher, late_per_day=50)
    ada = begin(served, homework, "Ada")
    line = enter(ada, homework)
    work(line)
    path = f"/api/homework/{homework['homework']}"
    teacher.ask("PATCH", path, {"due": int(time.time()) - 60})
    while teacher.ask("GET", f"{path}/results")["students"][0]["handed_in"] is None:
        served.run(served.context.studies.tidy())
    (row,) = teacher.ask("GET", f"{path}/results")["students"]
    assert (row["late"], row["ahead"]) == (0, False)
    assert scores(teacher, homework) == {"Ada": 2}
    # What comes later is late, and takes nothing away from what was in time.
    act(line, "crash S5")
    hand_in(ada, homework)
    assert scores(teacher, homework) == {"Ada": 2}


@pytest.mark.slow
def test_the_instructor_decides_what_a_recording_of_ones_own_laptop_is_worth(serve: Serve) -> None:
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher)
    ada = begin(served, homework, "Ada")
    text = signed(session(), bytes(32)).decode()
    page, _ = page_of_trace(read_trace(text), text, "run.trace.jsonl")
    assert ada.ask("POST", f"/api/homework/{homework['homework']}/files", {"text": page})["files"] == 1
    assert scores(teacher, homework) == {"Ada": 0}
    teacher.ask("PATCH", f"/api/homework/{homework['homework']}", {"unsigned": 50})
    assert scores(teacher, homework) == {"Ada": 7.5}


@pytest.mark.slow
def test_an_offline_page_of_the_homework_counts_like_the_work_in_it(serve: Serve) -> None:
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher)
    path = f"/api/homework/{homework['homework']}"
    ada, ben = begin(served, homework, "Ada"), begin(served, homework, "Ben")
    seat = ada.ask("POST", f"{path}/room", {"scenario": SCENARIO})["seat"]
    work(ada.enter(seat))
    page = ada.client.get(f"/api/rooms/{seat['room']}/offline", params={"key": seat["key"]}).text
    assert ben.refused("POST", f"{path}/files", {"text": page}) == (409, "not_yours")
    ada.ask("POST", f"{path}/files", {"text": page})
    assert scores(teacher, homework) == {"Ada": 2, "Ben": 0}


@pytest.mark.slow
def test_a_friends_file_earns_nothing(serve: Serve) -> None:
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher, unsigned=0)
    path = f"/api/homework/{homework['homework']}/files"
    ben = begin(served, homework, "Ben")
    key = served.context.signer.key
    assert ben.refused("POST", path, {"text": signed(session(), key).decode()}) == (409, "not_yours")
    assert ben.refused("POST", path, {"text": "my homework"}) == (422, "bad_file")
    other = signed(session(LESSON, "split-votes", participant="Ben"), key).decode()
    assert ben.refused("POST", path, {"text": other}) == (422, "bad_file")
    # Who recorded a run that names nobody, nobody knows.
    ben.ask("POST", path, {"text": signed(session(participant=""), key).decode()})
    assert scores(teacher, homework) == {"Ben": 0}


def test_gradescope_gets_an_autograder_that_knows_the_class_list(serve: Serve) -> None:
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher, asks="id", students=LIST)
    answer = teacher.client.get(f"/api/homework/{homework['homework']}/autograder")
    with ZipFile(BytesIO(answer.content)) as package:
        roster = json.loads(package.read("roster.json"))
    assert roster["S1"] == roster["ada@example.edu"] == ["ada@example.edu", "S1", ""]


@pytest.mark.slow
@pytest.mark.parametrize(("identity", "score"), [("ada@example.edu", 2), ("ben@example.edu", 0)])
def test_what_a_student_downloads_counts_on_gradescope_for_that_student_alone(
    serve: Serve, tmp_path: Path, identity: str, score: int
) -> None:
    """Ada hands it in there, whoever did it."""
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher, asks="email", students=LIST)
    path = f"/api/homework/{homework['homework']}"
    worker = begin(served, homework, identity)
    work(enter(worker, homework))
    autograder = Autograder(tmp_path, teacher.client.get(f"{path}/autograder").content)
    (autograder.submission / "mine.zip").write_bytes(worker.client.get(f"{path}/traces").content)
    assert autograder.run()["score"] == score


def test_work_is_deleted_with_its_student(serve: Serve) -> None:
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher, students=LIST)
    ada = begin(served, homework, "Ada Lovelace")
    work(enter(ada, homework))
    hand_in(ada, homework)
    path = f"/api/homework/{homework['homework']}"
    kept = served.context.settings.data_dir
    assert any(b"Ada Lovelace" in file.read_bytes() for file in kept.glob("journal.sqlite*"))
    ada.ask("POST", f"{path}/forget", {})
    assert ada.refused("GET", path) == (401, "not_a_student")
    assert teacher.ask("GET", f"{path}/results")["students"] == []
    assert all(b"Ada Lovelace" not in file.read_bytes() for file in kept.glob("journal.sqlite*"))
    teacher.ask("DELETE", path)
    assert teacher.ask("GET", "/api/homework") == []


@pytest.mark.slow
def test_closing_collects_work_and_later_work_does_not_count(serve: Serve) -> None:
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher)
    path = f"/api/homework/{homework['homework']}"
    line = enter(begin(served, homework, "Ada"), homework)
    work(line)
    (row,) = teacher.ask("PATCH", path, {"open": False})["students"]
    assert (row["handed_in"] is not None, row["ahead"], row["late"]) == (True, False, 0)
    assert scores(teacher, homework) == {"Ada": 2}
    for server in ("S1", "S2", "S3"):
        act(line, f"crash {server}")
    teacher.ask("PATCH", path, {"due": int(time.time()) + 1})
    (study,) = served.context.studies.all
    while not study.task.collected:
        served.run(served.context.studies.tidy())
    assert scores(teacher, homework) == {"Ada": 2}
    teacher.ask("PATCH", path, {"open": True})
    teacher.ask("PATCH", path, {"open": False})
    assert scores(teacher, homework) == {"Ada": 3}


@pytest.mark.slow
def test_a_recording_that_cannot_be_read_to_its_end_is_refused(serve: Serve) -> None:
    served = serve()
    homework = set_homework(instructor(served))
    path = f"/api/homework/{homework['homework']}"
    ada = begin(served, homework, "Ada")
    text = signed(session(), bytes(32)).decode()
    lines = text.splitlines(keepends=True)
    page, _ = page_of_trace(read_trace(text), text, "run.trace.jsonl")
    cut_page = page[: page.index('id="recording"') + 200]
    for damaged in ("".join(lines[:3]), "".join(lines[:3])[:-9], "".join([lines[0], "{\n", *lines[1:]]), cut_page):
        assert ada.refused("POST", f"{path}/files", {"text": damaged}) == (422, "unreadable_file")
    assert ada.ask("GET", path)["handed_in"] is None
    assert ada.ask("POST", f"{path}/files", {"text": "\ufeff" + text.replace("\n", "\r\n")})["files"] == 1
