"""Homework: students identify themselves, work and submit, and the instructor reviews and grades."""

from __future__ import annotations

import json
import time
from base64 import b64decode
from csv import DictReader
from io import BytesIO, StringIO
from typing import TYPE_CHECKING
from zipfile import ZipFile

import pytest

from app.lab.offline.export import page_of_trace
from app.teaching.grading.sources import find
from raft_core.trace.read import read_trace
from tests.app.classmates import LESSON, SCENARIO, act, delete_on_request, instructor, person, vote
from tests.app.homework import begin, enter, grades, hand_in, scores, set_homework, work
from tests.app.waiting import wait_for_next_second
from tests.grading.gradescope import Autograder
from tests.grading.sessions import session, signed

if TYPE_CHECKING:
    from pathlib import Path

    from tests.app.conftest import Serve

LIST = "Name,ID,Email\nAda Lovelace,S1,ada@example.edu\nBen Stone,S2,ben@example.edu\nWei Wang,S3,w1@example.edu\n"


@pytest.mark.slow
@pytest.mark.on_two_servers
def test_homework_is_started_submitted_and_graded(serve: Serve) -> None:
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher, asks="email", students=LIST)
    ada, ben = begin(served, homework, " ADA@example.edu "), begin(served, homework, "ben@example.edu")
    work(enter(ada, homework))
    told = hand_in(ada, homework)
    assert (told["you"], told["ahead"], told["handed_in"] > 0) == ("ada@example.edu", False, True)
    results = teacher.ask("GET", f"/api/homework/{homework['homework']}/results")
    rows = {row["name"]: row for row in results["students"]}
    taken = {"met": 1, "skipped": 0, "goals": 11, "answered": 1, "undecided": 0, "questions": 4}
    assert rows["Ada Lovelace"]["taken"] == {SCENARIO: taken}
    assert (rows["Ben Stone"]["handed_in"], results["missing"]) == (None, ["Wei Wang"])
    assert scores(teacher, homework) == {"Ada Lovelace": 2, "Ben Stone": 0}
    moodle = b64decode(grades(teacher, homework, "moodle-csv", keep_higher=False)["content"]).decode("utf-8-sig")
    points = {row["ID number"]: row["Week 3"] for row in DictReader(StringIO(moodle))}
    assert points == {"S1": "2", "S2": "0"}
    assert ben.refused("GET", f"/api/homework/{homework['homework']}/results") == (403, "instructor_only")


@pytest.mark.slow
def test_traces_include_the_student_identity(serve: Serve, tmp_path: Path) -> None:
    served = serve()
    homework = set_homework(instructor(served), asks="id")
    ada = begin(served, homework, "S1")
    work(enter(ada, homework))
    answer = ada.client.get(f"/api/homework/{homework['homework']}/traces")
    (tmp_path / "mine.zip").write_bytes(answer.content)
    headers = [json.loads(source.read().partition(b"\n")[0]) for source in find([str(tmp_path / "mine.zip")])]
    assert [(header["participant"], header["lesson"]) for header in headers] == [("S1", f"{LESSON}/{SCENARIO}")]


@pytest.mark.slow
@pytest.mark.on_two_servers
def test_submission_survives_a_restart(serve: Serve) -> None:
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher)
    ada = begin(served, homework, "Ada")
    line = enter(ada, homework)
    work(line)
    hand_in(ada, homework)
    key, cookies = served.context.lectures.instructor.fresh, ada.client.cookies
    served.stop()
    again = serve()
    other = person(again)
    other.ask("POST", "/api/instructor", {"key": key})
    assert scores(other, homework) == {"Ada": 2}
    back = person(again)
    back.client.cookies = cookies
    # The room continues at its previous position.
    seat = back.ask("POST", f"/api/homework/{homework['homework']}/room", {"scenario": SCENARIO})["seat"]
    assert act(back.enter(seat), "crash S5")["position"] == 2


def test_identity_is_unique_and_recoverable_with_a_personal_link(serve: Serve) -> None:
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
def test_first_answer_counts_after_starting_over(serve: Serve) -> None:
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher)
    ada = begin(served, homework, "Ada")
    first = enter(ada, homework)
    vote(first, "asks")
    act(first, "timeout S4")
    # Answers are ordered by timestamps in whole seconds.
    wait_for_next_second()
    work(enter(ada, homework, anew=True))
    hand_in(ada, homework)
    assert scores(teacher, homework) == {"Ada": 1}


@pytest.mark.slow
def test_unsubmitted_work_is_collected_at_the_due_date(serve: Serve) -> None:
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher, late_per_day=50)
    ada = begin(served, homework, "Ada")
    line = enter(ada, homework)
    work(line)
    path = f"/api/homework/{homework['homework']}"
    teacher.ask("PATCH", path, {"due": int(time.time()) - 60})
    while teacher.ask("GET", f"{path}/results")["students"][0]["handed_in"] is None:
        served.run(served.context.homework.run_scheduled_work())
    (row,) = teacher.ask("GET", f"{path}/results")["students"]
    assert (row["late"], row["ahead"]) == (0, False)
    assert scores(teacher, homework) == {"Ada": 2}
    # A late submission does not reduce the score for work that was on time.
    act(line, "crash S5")
    hand_in(ada, homework)
    assert scores(teacher, homework) == {"Ada": 2}


@pytest.mark.slow
def test_unsigned_trace_earns_the_configured_percentage(serve: Serve) -> None:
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
def test_offline_page_is_graded_like_its_traces(serve: Serve) -> None:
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
def test_another_students_trace_earns_nothing(serve: Serve) -> None:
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
    # An anonymous trace is accepted but cannot be attributed to the student.
    ben.ask("POST", path, {"text": signed(session(participant=""), key).decode()})
    assert scores(teacher, homework) == {"Ben": 0}


@pytest.mark.slow
def test_autograder_includes_the_roster(serve: Serve) -> None:
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher, asks="id", students=LIST)
    answer = teacher.client.get(f"/api/homework/{homework['homework']}/autograder")
    with ZipFile(BytesIO(answer.content)) as package:
        roster = json.loads(package.read("roster.json"))
    assert roster["S1"] == roster["ada@example.edu"] == ["ada@example.edu", "S1", ""]


@pytest.mark.slow
@pytest.mark.parametrize(("identity", "score"), [("ada@example.edu", 2), ("ben@example.edu", 0)])
def test_downloaded_work_counts_on_gradescope_only_for_its_author(
    serve: Serve, tmp_path: Path, identity: str, score: int
) -> None:
    """Ada submits the archive to Gradescope in both cases."""
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher, asks="email", students=LIST)
    path = f"/api/homework/{homework['homework']}"
    worker = begin(served, homework, identity)
    work(enter(worker, homework))
    autograder = Autograder(tmp_path, teacher.client.get(f"{path}/autograder").content)
    (autograder.submission / "mine.zip").write_bytes(worker.client.get(f"{path}/traces").content)
    assert autograder.run()["score"] == score


@pytest.mark.slow
def test_work_is_deleted_with_its_student(serve: Serve) -> None:
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher)
    ada = begin(served, homework, "Ada Lovelace")
    work(enter(ada, homework))
    hand_in(ada, homework)
    path = f"/api/homework/{homework['homework']}"

    def is_stored() -> bool:
        return any(b"Ada Lovelace" in file.read_bytes() for file in served.data_folder().glob("journal.sqlite*"))

    assert is_stored()
    delete_on_request(ada, teacher, path)
    assert ada.refused("GET", path) == (401, "not_a_student")
    assert teacher.ask("GET", f"{path}/results")["students"] == []
    assert not is_stored()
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
    (session,) = served.context.homework.all
    while session.state.collected_due is None:
        served.run(served.context.homework.run_scheduled_work())
    assert scores(teacher, homework) == {"Ada": 2}
    teacher.ask("PATCH", path, {"open": True})
    teacher.ask("PATCH", path, {"open": False})
    assert scores(teacher, homework) == {"Ada": 3}


@pytest.mark.slow
def test_truncated_or_corrupt_upload_is_rejected(serve: Serve) -> None:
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
