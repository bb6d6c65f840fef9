"""Students cannot erase a grade or begin graded work again: they ask, and staff decide."""

import pytest

from tests.app.classmates import course_path, instructor, presenter, student, vote
from tests.app.homework import begin, enter, grades, set_homework

ALL_WORK = {"kind": "delete_work"}


def actions(term, who):
    return [each["action"] for each in term.history(student=who.id)]


@pytest.mark.slow
def test_deletion_waits_for_an_owner_and_the_record_keeps_the_scores(term, serve):
    project, ada, assistant = term.assign("project"), term.join("Ada Lovelace"), term.invite()
    term.upload(ada, project, "talk")
    grade, path = term.grade(ada, project), f"{term.path}/students/{ada.id}/request"
    for _ in range(2):
        assert ada.ask("DELETE", f"{term.path}/me/work", status=202)["total"] == grade["points"] > 0
    assert assistant.refused("POST", path, ALL_WORK) == (403, "owner_only")
    term.served.stop()

    term = term.again(serve())
    assert [each["label"] for each in term.owner.ask("GET", term.path)["requests"]] == ["Ada Lovelace"]
    term.owner.ask("POST", path, ALL_WORK)
    row = term.rows()["Ada Lovelace"]
    assert (row["total"], len(row["deletions"]), row["request"]) == (0, 1, None)
    assert actions(term, ada) == ["work_deleted", "deletion_requested"]
    scores = [{"title": "Project", "points": grade["points"], "possible": grade["possible"]}]
    assert term.history()[0]["before"] == {"scores": scores}


def test_declined_withdrawn_or_changed_request_deletes_nothing(term):
    project, ada = term.assign("project"), term.join("Ada Lovelace")
    term.upload(ada, project, "talk")
    before, path = term.rows(), f"{term.path}/students/{ada.id}/request"
    ada.ask("DELETE", f"{term.path}/me/work", status=202)
    term.invite().ask("DELETE", path)
    assert term.owner.refused("POST", path, ALL_WORK) == (409, "request_changed")
    ada.ask("POST", f"{term.path}/me/release", {"delete_work": True}, 202)
    assert term.owner.refused("POST", path, ALL_WORK) == (409, "request_changed")
    ada.ask("DELETE", f"{term.path}/me/request")
    assert term.rows() == before
    assert actions(term, ada) == ["request_withdrawn", "release_requested", "request_declined", "deletion_requested"]


@pytest.mark.slow
def test_routes_of_a_lecture_and_of_homework_only_ask_too(term):
    homework, lecture, ada = term.assign("homework"), term.assign("lecture"), term.join("Ada Lovelace")
    paths = {lecture["id"]: term.present(term.owner, lecture), homework["id"]: f"/api/homework/{homework['target']}"}
    ada.ask("POST", f"{term.mine(lecture)}/open", {})
    term.do_homework(ada, homework)
    for assignment, path in paths.items():
        ada.ask("POST", f"{path}/forget", {}, 202)
        row = term.rows()["Ada Lovelace"]
        assert (row["request"]["assignment"], row["cells"][0]["points"], row["deletions"]) == (assignment, 2, [])
    term.owner.ask("DELETE", f"{term.path}/assignments/{homework['id']}")
    assert term.owner.ask("GET", term.path)["requests"] == []


def test_giving_up_an_unlisted_name_keeps_its_correction(term):
    term.owner.ask("PATCH", term.path, {"self_enrol": True})
    project, eve = term.assign("project"), term.join("Eve", sure=True)
    term.owner.ask("PUT", f"{term.grade_path(project, eve)}/correction", {"points": 1})
    eve.ask("POST", f"{term.path}/me/release", {})
    assert term.column()["Eve"] == 1


@pytest.mark.slow
def test_instructor_decides_in_homework_and_classes_outside_a_course(serve):
    served = serve()
    teacher, owner = instructor(served), presenter(served)
    homework = set_homework(teacher)
    ada, ben = begin(served, homework, "Ada"), student(owner, "Ben")
    vote(enter(ada, homework), "stands")
    vote(ben.enter(), "stands")
    for staff, who, path in ((teacher, ada, f"/api/homework/{homework['homework']}"), (owner, ben, owner.path)):
        assert who.ask("POST", f"{path}/forget", {}, 202) == {"requested": True}
        assert len(staff.ask("POST", f"{path}/grades", {"form": "totals"})["requests"]) == 1
        course = course_path(staff, path)
        (request,) = staff.ask("GET", course)["requests"]
        staff.ask("DELETE", f"{course}/students/{request['id']}/request")
        who.ask("GET", path)
    assert grades(teacher, homework)["requests"] == []
