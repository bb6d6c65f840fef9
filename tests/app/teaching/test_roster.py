"""The roster, by itself and as classes and homework use it."""

import io
import time
import zipfile
from base64 import b64decode

import pytest

from app.common.errors import RequestError
from app.teaching.courses.course import Course
from app.teaching.courses.ownership import Ownership
from app.teaching.homework.state import HomeworkState
from app.teaching.roster.entries import Roster, RosterMember
from app.teaching.roster.upload import MAX_ROWS, read_upload
from app.teaching.roster_files import people as matching
from app.teaching.roster_files.people import Person
from app.teaching.sessions.roster_documents import attempt_notes
from tests.app.classmates import delete_on_request, instructor, person, presenter, set_roster, student, vote
from tests.app.homework import begin, enter, grades, hand_in, set_homework, work

NAMESAKES = "name,id\nWei Wang,S1\nWei Wang,S2\nAda Lovelace,S3\n"
ADA, BEN = Person("Ada Lovelace"), Person("Ben Stone", id="S2")


def path_of(homework):
    return f"/api/homework/{homework['homework']}"


def offered(served, homework):
    return person(served).ask("POST", "/api/homework/look", {"code": homework["code"]})["names"]


def restored(served, homework):
    journal, state = served.context.journal, HomeworkState(homework["homework"])
    for record in journal.read(f"homework:{state.id}"):
        state.apply(record.kind, record.data)
    course = Course(state.course, journal, time.time)
    course.log.replay()
    Ownership(course, course.assignment_of(state.id), state.roster, time.time).share_roster()
    return state


def test_entry_ids_survive_changes_of_the_list():
    roster = Roster()
    roster.update([ADA, BEN])
    ada, ben = roster.listed
    roster.update([Person("Cy"), Person("Benjamin Stone", id="S2")])
    assert (ada.dropped, roster.pick("Ada Lovelace"), roster.pick("s2")) == (True, None, ben)
    roster.update([Person("Lovelace, Ada", email="ada@example.org"), Person("Ben Stone", id="S9")])
    assert (ada.dropped, ben.dropped, roster.pick("ADA@example.org", "email")) == (False, True, ada)
    assert [entry.id for entry in roster.listed] == ["s1", "s4"]


def test_link_to_an_entry_survives_when_the_entry_gains_an_identifier():
    roster = Roster()
    roster.update([ADA])
    roster.enrol(RosterMember("m", Person("Addy"), "Addy"))
    assert roster.free == roster.listed
    roster.identify("m", "Ada Lovelace")
    roster.update([Person("Ada Lovelace", id="S1")])
    assert (roster.matching.people["m"].id, roster.free) == ("S1", [])
    roster.forget("m")
    assert (roster.by_identity("addy"), roster.free) == (None, roster.listed)


def test_namesakes_in_homework_of_an_earlier_version_are_matched():
    state = HomeworkState("h")
    state.apply("listed", {"at": 0, "people": [{"name": "Wei Wang", "id": "S1"}, {"name": "Wei Wang", "id": "S2"}]})
    state.apply("came", {"at": 0, "member": "m", "identity": "Wei Wang (S2)"})
    assert state.people == {"m": Person("Wei Wang", id="S2")}


def test_enrolling_does_not_normalize_the_other_names_again(monkeypatch):
    state = HomeworkState("h")
    state.apply("listed", {"at": 0, "people": [{"name": f"Student {n}", "id": f"S{n}"} for n in range(2_000)]})
    for n in range(1_999):
        state.apply("came", {"at": 0, "member": f"m{n}", "identity": f"Student {n}"})
    calls, normalize = [], matching.unicodedata.normalize
    with monkeypatch.context() as patch:
        patch.setattr(matching.unicodedata, "normalize", lambda *args: calls.append(args) or normalize(*args))
        (free,) = state.roster.free
        assert state.holder_of("Student 1999", state.roster.pick("Student 1999", "name")) is None
        state.apply("came", {"at": 0, "member": "last", "identity": "Student 1999", "picked": free.id})
        assert state.roster.free == []
    assert 0 < len(calls) < 10


def test_long_table_is_refused_before_its_end_is_read():
    with pytest.raises(RequestError, match="too long"):
        read_upload("name\n" + "Ada\n" * MAX_ROWS + '"an unclosed quote')


def test_long_cell_is_refused_by_name():
    with pytest.raises(RequestError, match=r"begins with “Adaaa.*too long"):
        read_upload("name\nAd" + "a" * 200)


def test_every_offered_name_can_be_picked(serve):
    served = serve()
    table = f"name\n\u200fليلى\u200f\n{'a' * 119}b\n{'a' * 119}c\n"
    teacher = instructor(served)
    homework = set_homework(teacher, students=table)
    names = offered(served, homework)
    assert names[0] == "ليلى"
    owner = presenter(served)
    set_roster(owner, owner.path, table)
    for name in names:
        begin(served, homework, name)
        person(served).join(owner.course["code"], name, picked=True)
    results = teacher.ask("GET", f"{path_of(homework)}/results")
    assert [(row["name"], row["listed"]) for row in results["students"]] == [(name, True) for name in names]
    assert owner.ask("POST", "/api/classes/look", {"code": owner.course["code"]})["names"] == []


def test_results_warn_of_a_list_without_the_requested_identifier(serve):
    teacher = instructor(serve())
    assert set_homework(teacher, students=NAMESAKES, asks="email")["unidentifiable"] == 3
    assert set_homework(teacher, students=NAMESAKES, asks="id")["unidentifiable"] == 0


@pytest.mark.slow
def test_namesakes_are_both_exported(serve):
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher, students=NAMESAKES)
    for name in ("Wei Wang (S1)", "Wei Wang (S2)"):
        begin(served, homework, name)
    results = teacher.ask("GET", f"{path_of(homework)}/results")
    assert ([row["listed"] for row in results["students"]], results["missing"]) == ([True, True], ["Ada Lovelace"])
    exported = b64decode(grades(teacher, homework, "moodle-csv", keep_higher=False)["content"]).decode()
    assert ("S1" in exported, "S2" in exported) == (True, True)


def test_deleting_work_frees_the_name_and_keeps_all_entries(serve):
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher, students=NAMESAKES, asks="id")
    path = path_of(homework)
    first, second = begin(served, homework, "S1"), begin(served, homework, "S2")
    first.ask("POST", f"{path}/forget", {})
    enter(second, homework)
    results = teacher.ask("GET", f"{path}/results")
    (row,) = results["students"]
    assert (results["listed"], row["name"], row["listed"]) == (3, "Wei Wang (S2)", True)
    teacher.ask("POST", f"{path}/members/{row['id']}/forget", {})
    begin(served, homework, "S2")
    results = teacher.ask("GET", f"{path}/results")
    # The first student had no work, and the instructor deleted that of the second.
    assert (results["missing"], results["deleted"]) == (["Wei Wang (S1)", "Ada Lovelace"], 0)
    assert len(restored(served, homework).roster.students) == 3


@pytest.mark.slow
@pytest.mark.parametrize("students", [NAMESAKES, ""], ids=["listed", "without a list"])
def test_deleted_attempt_is_reported_with_the_next_one(serve, students):
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher, students=students)
    ada = begin(served, homework, "Ada Lovelace")
    vote(enter(ada, homework), "stands")
    delete_on_request(ada, teacher, path_of(homework))
    assert attempt_notes(restored(served, homework)) == ["1 attempt was deleted by students who haven't started over."]
    begin(served, homework, "ada  lovelace" if students else "Ada Lovelace")
    begin(served, homework, "Ben", sure=True)
    assert [row["deleted"] for row in teacher.ask("GET", f"{path_of(homework)}/results")["students"]] == [1, 0]
    note = "Ada Lovelace: 1 earlier attempt was deleted under this name."
    assert note in grades(teacher, homework)["notes"]
    assert note in grades(teacher, homework, "totals-csv")["notes"]


@pytest.mark.slow
def test_deleted_vote_in_a_class_is_reported(serve):
    owner = presenter(serve())
    ben = student(owner, "Ben")
    assert vote(ben.enter(ben.course["seat"]), "stands")["type"] == "accepted"
    delete_on_request(ben, owner, owner.path)
    student(owner, "Ben")
    (session,) = owner.served.context.lectures.sessions
    assert attempt_notes(session.state) == ["Ben: 1 earlier attempt was deleted under this name."]


def test_student_who_picked_the_wrong_name_takes_the_work_along(serve):
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher, students=NAMESAKES)
    path = path_of(homework)
    begin(served, homework, "Ada Lovelace")
    wei = begin(served, homework, "Wei Wang (S1)")
    work(enter(wei, homework))
    assert wei.refused("PUT", f"{path}/identity", {"identity": "Ada Lovelace"}) == (409, "identity_taken")
    assert wei.refused("PUT", f"{path}/identity", {"identity": "Zed"}) == (409, "not_listed")
    own = wei.ask("PUT", f"{path}/identity", {"identity": "Wei Wang (S2)"})
    assert (own["you"], len(own["taken"]), offered(served, homework)) == ("Wei Wang (S2)", 1, ["Wei Wang"])
    assert attempt_notes(restored(served, homework)) == ["Wei Wang (S2): started the work as Wei Wang (S1)."]
    hand_in(wei, homework)
    assert wei.refused("PUT", f"{path}/identity", {"identity": "Wei Wang (S1)"}) == (409, "identity_fixed")


def test_changing_the_name_before_deleting_does_not_hide_the_attempt(serve):
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher)
    ada = begin(served, homework, "Ada")
    enter(ada, homework)
    ada.ask("PUT", f"{path_of(homework)}/identity", {"identity": "Zed"})
    delete_on_request(ada, teacher, path_of(homework))
    begin(served, homework, "Ada")
    assert attempt_notes(restored(served, homework)) == ["Ada: 1 earlier attempt was deleted under this name."]


@pytest.mark.slow
def test_archive_has_a_safe_folder_for_every_student(serve):
    served = serve()
    teacher = instructor(served)
    homework = set_homework(teacher)
    for name in ("A/B", "A_B", "a?b", "..", "con"):
        who = begin(served, homework, name)
        enter(who, homework)
        hand_in(who, homework)
    archive = zipfile.ZipFile(io.BytesIO(teacher.client.get(f"{path_of(homework)}/handed-in").content))
    *folders, grading = (name.split("/")[0] for name in archive.namelist())
    assert (folders, grading) == (["A-B", "A_B", "a-b-2", "student", "student-con"], "homework.grading")
