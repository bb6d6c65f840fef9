"""A change names the students whom it affects, and an export says what it holds back."""

import pytest

from app.teaching.courses.records import AssignmentChanged
from tests.app.classmates import act, ask_class, vote
from tests.app.teaching.lectures.test_lecture_grades import grade_export
from tests.courses.projects import STARTER, Project
from tests.courses.term import DAY, in_days, report, seat_in

pytestmark = pytest.mark.slow


def listed(document):
    return [(each["name"], each["before"], each["after"]) for each in document["effects"] if each["is_loss"]]


def test_import_waits_until_exactly_its_effects_are_accepted(serve):
    project = Project(serve(), options={"stages": ["talk"], "trust_reports": False})
    term, path = project.term, f"{project.path}/scores"
    ada, ben = map(term.join, ("Ada Lovelace", "Ben Stone"))
    for student in (ada, ben):
        project.hand_in(student, report("talk"), STARTER)
    term.owner.ask("POST", path, {"text": project.scores(80)})
    term.owner.ask("PUT", f"{term.grade_path(project.assignment, ben)}/correction", {"points": 90})
    body = {"text": project.scores(10), "accepted_effects": ""}
    preview = term.owner.ask("POST", path, body, 409)
    assert (listed(preview), project.grade(ada)[0]) == ([("Ada Lovelace", [80, 100], [10, 100])], 80)

    term.owner.ask("PUT", f"{term.grade_path(project.assignment, ben)}/correction", {"points": None})
    preview = term.owner.ask("POST", path, body | {"accepted_effects": preview["digest"]}, 409)
    term.owner.ask("POST", path, body | {"accepted_effects": preview["digest"]})
    assert (project.grade(ada)[0], project.grade(ben)[0]) == (10, 10)
    assert listed(term.history()[0]) == listed(preview)
    assert listed(term.history(student=ben.id)[0]) == [("Ben Stone", [80, 100], [10, 100])]

    term.owner.ask("DELETE", f"{term.path}/students/{ben.id}")
    assert ben.id not in repr([term.course.history, term.served.context.journal.read(f"course:{term.id}")])


def apply_previewed(term, method, path, body):
    """Return a change's preview, after checking that it saved nothing, and that it is recorded once it is accepted."""
    before = term.rows()
    preview = term.owner.ask(method, path, body | {"accepted_effects": ""}, 409)
    assert term.rows() == before
    term.owner.ask(method, path, body | {"accepted_effects": preview["digest"]})
    assert term.history()[0]["effects"] == preview["effects"]
    return described(preview)


def described(document):
    return {
        each["name"]: (each["before"] or each.get("was"), each.get("becomes") or each["after"])
        for each in document["effects"]
    }


def test_change_that_raises_scores_is_previewed_and_recorded(term):
    homework = term.assign("homework", weights={"problems": 80, "total": 100})
    term.do_homework(term.join("Ada Lovelace"), homework)
    path = f"{term.path}/assignments/{homework['id']}"
    raised = {"Ada Lovelace": ([2.67, 100], [13.33, 100])}
    assert apply_previewed(term, "PATCH", path, {"weights": {"problems": 0}}) == raised
    assert term.history()[0]["losses"] == []

    # Programs that ask for no preview are not stopped, and the old scores are kept too.
    term.change(homework, weights={"problems": 80})
    term.change(homework, weights={"problems": 0})
    assert described(term.history()[0]) == raised
    term.change(homework, title="Elections", due=in_days(3), accepted_effects="")


def test_mistyped_year_names_whose_work_would_be_missing_or_collected(term):
    homework = term.assign("homework", due=in_days(7))
    ada, ben, wei = map(term.join, ("Ada Lovelace", "Ben Stone", "Wei Wang (S3)"))
    term.do_homework(ada, homework)
    term.do_homework(ben, homework, hand_in=False)
    term.owner.ask("PUT", f"{term.grade_path(homework, wei)}/extension", {"due": in_days(9), "accepted_effects": ""})
    preview = apply_previewed(term, "PATCH", f"{term.path}/assignments/{homework['id']}", {"due": in_days(-358)})
    assert preview == {"Ben Stone": (None, "collected"), "Wei Wang (S4)": (None, "missing")}
    term.tick()
    assert list(term.column().values()) == [2, 2, "none", "missing"]


def test_new_assignment_that_is_overdue_is_previewed(term):
    wanted = {"kind": "project", "title": "Project", "due": in_days(-358), "accepted_effects": ""}
    preview = term.owner.ask("POST", f"{term.path}/assignments", wanted, 409)
    assert (described(preview), term.course.assignments) == (dict.fromkeys(term.rows(), (None, "missing")), {})
    term.owner.ask("POST", f"{term.path}/assignments", wanted | {"accepted_effects": preview["digest"]}, 201)


def test_extension_and_excuse_keep_the_old_score(term):
    homework, ada = term.assign("homework", due=in_days(-0.5), late_per_day=50), term.join("Ada Lovelace")
    term.do_homework(ada, homework)
    path = term.grade_path(homework, ada)
    assert apply_previewed(term, "PUT", f"{path}/extension", {"due": in_days(1)}) == {
        "Ada Lovelace": ([1, 15], [2, 15])
    }
    assert apply_previewed(term, "PUT", f"{path}/extension", {"due": None}) == {"Ada Lovelace": ([2, 15], [1, 15])}
    term.settle()
    term.owner.ask("PUT", f"{path}/excuse", {})
    assert described(term.history()[0]) == {"Ada Lovelace": ([1, 15], "excused")}
    preview = term.owner.ask("DELETE", f"{path}/excuse?accepted_effects=", status=409)
    assert described(preview) == {"Ada Lovelace": ("excused", [1, 15])}
    term.owner.ask("DELETE", f"{path}/excuse?accepted_effects={preview['digest']}")
    assert term.column()["Ada Lovelace"] == 1


def test_backdated_project_follows_its_rule_for_late_work(term, serve):
    options = {"stages": ["talk"]}
    project = term.assign("project", due=in_days(1), accept_late=False, weights={"total": 100}, options=options)
    term.upload(ada := term.join("Ada Lovelace"), project, "talk")
    path, yesterday = f"{term.path}/assignments/{project['id']}", in_days(-0.5)
    for route, change, before, after in (
        (path, {"due": yesterday}, 100, 0),
        (path, {"accept_late": True, "closes": None, "late_per_day": 10}, 0, 90),
        (path, {"accept_late": False}, 90, 0),
        (f"{term.grade_path(project, ada)}/extension", {"due": yesterday + 2 * DAY}, 0, 100),
    ):
        preview = apply_previewed(term, "PATCH" if route == path else "PUT", route, change)
        assert (preview["Ada Lovelace"], term.column()["Ada Lovelace"]) == (([before, 100], [after, 100]), after)
    term.owner.ask("PUT", route, {"due": None})
    term.served.stop()
    assert term.again(serve()).column()["Ada Lovelace"] == 0


def test_project_that_an_earlier_version_backdated_keeps_its_points(term):
    project = term.assign("project", due=in_days(1), accept_late=False, options={"stages": ["talk"]})
    term.upload(term.join("Ada Lovelace"), project, "talk")
    dates = dict.fromkeys(("due", "closes"), in_days(-1))
    term.served.run(term.course.log.write(AssignmentChanged(assignment=project["id"], changes=dates, by="")))
    term.change(project, title="Renamed", weights={"total": 100})
    assert term.column()["Ada Lovelace"] == 100


def test_export_names_the_dropped_students(term):
    term.upload(ada := term.join("Ada Lovelace"), term.assign("project"))
    term.owner.ask("PATCH", f"{term.path}/students/{ada.id}", {"dropped": True})
    for form in ("csv", "canvas-csv", "moodle-csv"):
        rows, notes = term.export(form, missing="all", keep_higher=False)
        assert "Lovelace" not in repr(rows)
        assert "These students are left out, because they have dropped the course: Ada Lovelace" in notes


def test_stale_form_is_refused(term):
    homework, course = term.assign("homework", due=in_days(1), late_per_day=10), term.owner.ask("GET", term.path)
    current = term.change(homework, late_per_day=2, version=homework["version"])
    path, stale = f"{term.path}/assignments/{homework['id']}", {"late_per_day": 10, "version": homework["version"]}
    assert term.owner.refused("PATCH", path, stale) == (409, "settings_changed")
    assert term.owner.ask("GET", path) == current
    term.owner.ask("PATCH", term.path, {"title": "New", "version": course["version"]})
    assert term.owner.refused("PATCH", term.path, {"title": "Old", "version": course["version"]})[0] == 409


@pytest.fixture
def lecture(term):
    """Return a finished lecture in which two namesakes voted, the first correctly, and the path of its class."""
    lecture = term.assign("lecture", weights={"participation": 1, "total": 10})
    path = term.present(term.owner, lecture)
    ask_class(lead := seat_in(term.owner, path))
    for name, choice in (("Wei Wang (S3)", "stands"), ("Wei Wang (S4)", "asks")):
        (student := term.join(name)).ask("POST", f"{term.mine(lecture)}/open", {})
        vote(seat_in(student, path), choice)
    vote(lead, "stands")
    act(lead, "timeout S4")
    term.owner.ask("POST", f"{path}/end", {})
    return lecture, path


def test_preview_of_a_lectures_weights_grades_it_without_saving(term, lecture):
    change = {"weights": {"participation": None}, "accepted_effects": ""}
    preview = term.owner.ask("PATCH", f"{term.path}/assignments/{lecture[0]['id']}", change, 409)
    assert listed(preview) == [("Wei Wang (S4)", [5, 10], [0, 10])]
    assert term.column()["Wei Wang (S4)"] == 5


def test_export_of_a_lecture_tells_namesakes_apart_and_says_of_no_follower_that_they_were_alone(
    term, lecture, tmp_path, capsys
):
    (export := tmp_path / "export.zip").write_bytes(term.owner.client.get(f"{lecture[1]}/traces?names=true").content)
    assert grade_export(capsys, export, "--unsigned=100")[0] == {"Wei Wang (S3)": (10, 10), "Wei Wang (S4)": (5, 10)}
    table = term.owner.client.get(f"{lecture[1]}/gradebook").text
    assert ("Met by the class" in table, "continued alone" in table) == (True, False)


def test_points_for_a_lecture_at_the_blackboard_are_exported(term):
    lecture = term.assign("lecture", weights={"total": 2})
    term.owner.ask("PUT", f"{term.grade_path(lecture, term.join('Ada Lovelace'))}/correction", {"points": 2})
    assert term.export("csv")[0][2][-2:] == ["2", "2"]
    assert "Lecture is left out, although it has scores" in term.export("csv", assignments=[])[1][0]


def test_grade_that_is_held_back_is_the_first_note_and_unknown_students_share_one(term):
    project = term.assign("project", weights={"total": 15})
    term.upload(term.join("Ada Lovelace"), project)
    canvas = 'Student,ID,SIS User ID,Project (1)\nPoints Possible,,,15\n"Lovelace, Ada",1,S1,15.00\n'
    first, second, *_ = term.export("canvas-csv", gradebook=canvas, missing="all")[1]
    assert "Ada Lovelace (15.00 → 0)" in first
    assert second.endswith("Ben Stone; Wei Wang (S3); Wei Wang (S4)")
