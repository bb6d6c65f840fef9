"""A lecture or homework that was started by itself is graded in a course, which its students never see."""

import pytest

from app.teaching.courses.export_columns import share_correction
from app.teaching.courses.kind import Marks
from tests.app.classmates import instructor, person, presenter, set_roster, set_weights, student
from tests.app.homework import begin, enter, grades, hand_in, set_homework, work
from tests.courses.term import ROSTER, Term, in_days, move
from tests.courses.test_crashes import crash_after

pytestmark = pytest.mark.slow


@pytest.fixture
def homework(serve):
    """Return homework in which Ada and the unlisted "Benny" have 2 points each, its course, and Ada's client."""
    teacher = instructor(serve())
    homework = set_homework(teacher, students=ROSTER)
    for name in ("Benny", "Ada Lovelace"):
        who = begin(teacher.served, homework, name, sure=True)
        work(enter(who, homework))
        hand_in(who, homework)
    return homework, Term.of(teacher, f"/api/homework/{homework['homework']}"), who


def start_lecture(served):
    """Return a presenter whose sign-in with the instructor key has ended, and the lecture's course."""
    owner = presenter(served)
    owner.ask("DELETE", "/api/instructor")
    return owner, Term.of(owner, owner.path)


def adjust(term, name, part, **body):
    (assignment,) = term.course.assignments
    term.owner.ask("PUT", f"{term.path}/assignments/{assignment}/students/{term.rows()[name]['id']}/{part}", body)


def stored_text(served):
    return str(served.context.journal.read_streams("c"))


def test_only_presenters_find_the_course(serve):
    owner, term = start_lecture(serve())
    ada = student(owner, "Ada")
    assert instructor(term.served).ask("GET", "/api/courses")["courses"] == []
    assert term.id not in str([ada.whole(), ada.ask("POST", "/api/classes/look", {"code": owner.course["code"]})])
    assert ada.refused("GET", f"{owner.path}/grades")[0] == ada.refused("GET", f"{term.path}/gradebook")[0] == 403
    assert ada.ask("GET", f"{term.path}/welcome")["names"] == []
    assert ada.refused("POST", f"{term.path}/me", {"identity": "Ada"})[0] == 403

    owner.ask("POST", f"{owner.path}/members/{ada.id}/role", {"role": "presenter"})
    assert ada.ask("GET", f"{term.path}/gradebook")["students"] == []
    assert ada.refused("POST", f"{term.path}/assignments", {"kind": "lecture", "title": "Mine"}) == (403, "owner_only")
    assert ada.refused("DELETE", term.path) == (403, "owner_only")
    owner.ask("POST", f"{owner.path}/members/{ada.id}/role", {"role": "learner"})
    assert ada.refused("GET", f"{term.path}/gradebook") == (403, "staff_only")
    assert term.column() == {"Ada": 0}


def test_corrections_and_excuses_reach_the_student_and_the_exports(homework):
    homework, term, ada = homework
    adjust(term, "Ada Lovelace", "correction", points=7, comment="")
    adjust(term, "Ben Stone", "excuse", reason="Ill")
    assert ada.ask("GET", f"/api/homework/{homework['homework']}/score")["points"]["points"] == 7
    assert {row[2]: row[-1] for row in term.export("canvas-csv", keep_higher=False)[0] if row[2] in ("S1", "S2")} == {
        "S1": "7",
        "S2": "EX",
    }
    assert "for 2 students aren't included" in grades(term.owner, homework, "totals")["notes"][0]


def test_a_change_of_weights_records_the_old_scores(homework):
    homework, term, _ = homework
    set_weights(term.owner, f"/api/homework/{homework['homework']}", problems=0, total=30)
    assert [(each["before"][0], each["after"][0]) for each in term.history()[0]["effects"]] == [(2, 4), (2, 4)]


def test_matching_a_name_is_previewed_recorded_and_can_be_undone(homework, serve):
    homework, term, _ = homework
    before, path = term.column(), f"/api/homework/{homework['homework']}"
    (benny,) = term.owner.ask("GET", f"{path}/list")["members"]
    path += f"/members/{benny['member']}/entry"
    refusal = term.owner.ask("PUT", path, {"entry": "S2", "accepted_effects": ""}, 409)
    assert {each["name"]: each["after"] and each["after"][0] for each in refusal["effects"]} == {
        "Benny": None,
        "Ben Stone": 2,
    }
    assert term.column() == before
    term.owner.ask("PUT", path, {"entry": "S2", "accepted_effects": refusal["digest"]})
    term.served.stop()
    term = term.again(serve())
    assert (term.column()["Ben Stone"], "Benny" in term.column()) == (2, False)
    assert term.history()[0]["action"] == "work_linked"
    term.owner.ask("PUT", path, {"entry": None})
    assert term.column() == before


def test_work_stays_with_a_student_whom_staff_rename_or_drop(homework):
    _, term, _ = homework
    path = f"{term.path}/students/{term.rows()['Ada Lovelace']['id']}"
    for change in ({"name": "Ada King", "sis_id": "S9"}, {"dropped": True}, {"dropped": False}):
        term.owner.ask("PATCH", path, change)
        assert (term.column()["Ada King"], len(term.column())) == (2, 5)


def test_a_wrong_roster_can_be_replaced_by_the_right_one(homework):
    homework, term, _ = homework
    adjust(term, "Ada Lovelace", "correction", points=7, comment="")
    before = term.column()
    for text in ("Name,ID\nGrace Hopper,X1\n", ROSTER):
        set_roster(term.owner, f"/api/homework/{homework['homework']}", text, drop=True)
        assert term.column()["Ada Lovelace"] == 7
    assert term.column() == before | {"Grace Hopper": "none"}
    assert [name for name, row in term.rows().items() if row["dropped"]] == ["Benny", "Grace Hopper"]


def test_deleting_a_member_or_the_lecture_leaves_nothing_in_the_course(serve):
    owner, term = start_lecture(serve())
    ada, _ = student(owner, "Ada Lovelace"), student(owner, "Ben Stone")
    assert term.column() == {"Ada Lovelace": 0, "Ben Stone": 0}
    owner.ask("POST", f"{owner.path}/members/{ada.id}/forget", {})
    assert ("Lovelace" in stored_text(term.served), "Stone" in stored_text(term.served)) == (False, True)
    owner.ask("DELETE", owner.path)
    assert stored_text(term.served) == "{}"


@pytest.mark.one_server(reason="makes the journal lose writes")
def test_a_member_whose_link_was_lost_is_graded(serve):
    owner, term = start_lecture(serve())
    crash_after(term, "joined")
    student(owner, "Ada")
    term.served.stop()
    assert [row[0] for row in term.again(serve()).export("csv")[0][1:]].count("Ada") == 1


@pytest.mark.parametrize("add", [lambda term: term.assign("homework"), Term.invite], ids=["assignment", "staff"])
def test_adding_to_the_course_makes_it_an_ordinary_one(serve, add):
    owner, term = start_lecture(serve())
    ada, expires_at = student(owner, "Ada"), owner.ask("GET", term.path)["expires_at"]
    add(term)
    assert term.column() == {"Ada": 0}
    term.served.stop()
    term = term.again(serve())
    (course,) = term.owner.ask("GET", "/api/courses")["courses"]
    assert (course["role"], course["expires_at"] > expires_at) == ("owner", True)
    assert person(term.served).refused("POST", f"{term.path}/me", {"identity": "Ada"}) == (409, "identity_reserved")
    assert move(ada, term.served).ask("POST", f"{term.path}/me", {"identity": "Ada"}, 201)["grades"][0]["points"] == 0
    term.join("Ben")


@pytest.mark.one_server(reason="makes the journal lose writes")
def test_a_move_keeps_adjustments_and_changes_even_if_the_server_dies(homework, serve):
    homework, source, ada = homework
    adjust(source, "Ada Lovelace", "correction", points=15, comment="")
    adjust(source, "Ben Stone", "excuse", reason="Ill")
    adjust(source, "Benny", "extension", due=in_days(30))
    source.change(source.owner.ask("GET", source.path)["assignments"][0], weights={"total": 150})
    ada.ask("POST", f"/api/homework/{homework['homework']}/forget", {}, 202)
    column, term = source.column(), Term.create(source.served, source.admin)
    crash_after(term, "adopted")
    term.admin.ask("POST", f"{term.path}/moves", {"kind": "homework", "target": homework["homework"]}, 201)
    term.served.stop()
    term = term.again(serve())
    term.tick()
    assert term.column() == column
    assert term.rows()["Benny"]["cells"][0]["extended"]
    assert term.rows()["Ada Lovelace"]["request"]["kind"] == "delete_work"
    changes = {each["action"]: each for each in term.history()}
    assert (changes["corrected"]["student"], len(changes["assignment_changed"]["effects"])) == ("Ada Lovelace", 2)
    assert not [each for each in term.served.context.journal.streams("") if source.id in each]


def explore(owner, name, **more):
    """Join a lecture, and earn 2 points alone."""
    set_weights(owner, owner.path)
    who = person(owner.served)
    who.course = who.ask("POST", "/api/classes/join", {"code": owner.course["code"], "name": name, **more}, 201)
    work(who.enter(who.ask("POST", f"{who.path}/explore", {}, 201)["seat"]))
    return who


@pytest.mark.parametrize("picked", [False, True])
def test_points_keep_their_name_when_swapped_ids_are_put_right(serve, picked):
    owner, term = start_lecture(serve())
    set_roster(owner, owner.path, "Name,ID\nAda Lovelace,S2\nBen Stone,S1\n")
    explore(owner, "Ada Lovelace", picked=picked)
    for name, sis_id in (("Ada Lovelace", "S9"), ("Ben Stone", "S2"), ("Ada Lovelace", "S1")):
        owner.ask("PATCH", f"{term.path}/students/{term.rows()[name]['id']}", {"sis_id": sis_id})
    assert term.column() == {"Ada Lovelace": 2, "Ben Stone": "none"}
    assert [each["entry"] for each in owner.ask("GET", f"{owner.path}/list")["entries"]] == ["S1", "S2"]


def test_an_approved_request_deletes_only_the_member_who_asked(serve):
    owner, term = start_lecture(serve())
    set_roster(owner, owner.path, ROSTER)
    explore(owner, "Ada Lovelace", picked=True)
    for who in (explore(owner, "Ada Lovelace", picked=True), explore(owner, "Zelda")):
        who.ask("POST", f"{who.path}/forget", {}, 202)
    adjust(term, "Zelda", "correction", points=7, comment="")
    for each in owner.ask("GET", term.path)["requests"]:
        approval = {"kind": "delete_work", "assignment": each["request"]["assignment"]}
        owner.ask("POST", f"{term.path}/students/{each['id']}/request", approval)
    assert (term.column()["Ada Lovelace"], len(owner.whole()["rows"])) == (2, 1)
    assert owner.ask("GET", term.path)["requests"] == []
    assert "Zelda" not in stored_text(term.served)


def test_a_correction_and_a_request_follow_their_member(serve):
    owner, term = start_lecture(serve())
    set_roster(owner, owner.path, "Name,ID\nBen Stone,S2\n")
    benny = explore(owner, "Benny")
    adjust(term, "Benny", "correction", points=7, comment="")
    benny.ask("POST", f"{benny.path}/forget", {}, 202)
    for role in ("presenter", "learner"):
        owner.ask("POST", f"{owner.path}/members/{benny.id}/role", {"role": role})
    owner.ask("PUT", f"{owner.path}/members/{benny.id}/entry", {"entry": "S2"})
    term.served.stop()
    term = term.again(serve())
    assert term.column() == {"Ben Stone": 7}
    assert [each["name"] for each in term.owner.ask("GET", term.path)["requests"]] == ["Ben Stone"]


def test_a_move_shows_presenters_only_the_students_who_took_part(term):
    owner, _ = start_lecture(term.served)
    student(owner, "Ada Lovelace")
    term.admin.ask("POST", f"{term.path}/moves", {"kind": "lecture", "target": owner.course["class"]}, 201)
    totals = owner.ask("POST", f"{owner.path}/grades", {"form": "totals", "missing": "zero"})
    assert ("Ada Lovelace" in str(totals), "Ben Stone" in str(totals)) == (True, False)


@pytest.mark.one_server(reason="makes the journal lose writes")
def test_an_interrupted_deletion_is_finished(serve):
    owner, term = start_lecture(serve())
    student(owner, "Ada")
    crash_after(term, "assignment_deleted")
    owner.client.delete(owner.path)
    term.served.stop()
    term = term.again(serve())
    term.tick()
    assert stored_text(term.served) == "{}"


def test_a_link_takes_effect_when_its_id_joins_the_roster(homework):
    homework, term, _ = homework
    path = f"/api/homework/{homework['homework']}"
    (benny,) = term.owner.ask("GET", f"{path}/list")["members"]
    term.owner.ask("PUT", f"{path}/members/{benny['member']}/entry", {"entry": "S9"})
    text = f"{ROSTER}Benedict Late,S9,late@example.edu\n"
    term.owner.ask("PUT", f"{term.path}/roster", {"text": text})
    assert (term.column()["Benedict Late"], term.column().get("Benny")) == (2, None)


def test_each_lesson_of_a_lecture_is_exported_with_corrections_excuses_and_feedback(serve):
    owner = presenter(serve(), students=ROSTER)
    set_weights(owner, owner.path)
    for who in (student(owner, name) for name in ("Ada Lovelace", "Ben Stone")):
        work(who.enter(who.ask("POST", f"{who.path}/explore", {}, 201)["seat"]))
    owner.ask("POST", f"{owner.path}/room", {"lesson": "capstone"})
    term = Term.of(owner, owner.path)
    adjust(term, "Ben Stone", "correction", points=10, comment="Well argued.")
    adjust(term, "Wei Wang (S3)", "excuse", reason="Ill")
    (lecture,) = owner.ask("GET", term.path)["assignments"]
    (first, notes), (second, _) = (
        term.export("moodle-csv", lessons={lecture["id"]: lesson}, feedback=True, missing="all", keep_higher=False)
        for lesson in lecture["lessons"]
    )
    assert second[0][-2:] == [f"Tuesday group: {lecture['lessons']['capstone']}", "Feedback comments"]
    assert (first[1][-2], second[1][-2]) == ("2", "0")
    assert first[1][-1].endswith(": 2 of 15.")
    assert float(first[2][-2]) + float(second[2][-2]) == pytest.approx(10)
    assert first[2][-1].startswith("Well argued. ")
    assert [row[1:] for row in first[3:]] == [["S4", "w2@example.edu", "0", "Nothing was submitted."]]
    assert any("correction for Ben Stone" in note for note in notes)
    assert first[1][-1] in term.export("moodle-csv", feedback=True, keep_higher=False)[0][1][-1]
    body = {"form": "csv", "lessons": {lecture["id"]: "other"}}
    assert owner.refused("POST", f"{term.path}/export", body) == (422, "unknown_lesson")


@pytest.mark.parametrize(("corrected", "parts"), [(0, [0, 0]), (2, [1.5, 0.5]), (5, [3, 2]), (8, [4, 4])])
def test_a_correction_is_shared_between_the_lessons(corrected, parts):
    assert [share_correction(corrected, Marks(4, 6), Marks(points, 3)) for points in (3, 1)] == parts
