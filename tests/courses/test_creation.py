"""Courses that start from a plan or as a copy, and the student view of an assignment."""

import time

import pytest

from app.common.data import data_folder
from app.learning.practice.syllabus import LAB_ANSWERS
from app.teaching.courses.options import OPTIONS
from app.teaching.courses.plans import expected_hours, read_plans
from app.teaching.courses.readings import assigned_readings
from app.teaching.courses.records import TimeZoneSet
from app.teaching.grading.exercises import exercises_for
from raft_core.practice.puzzles.authored import read_puzzle
from raft_core.practice.puzzles.ready import ready_puzzles
from tests.app.classmates import act, instructor, person
from tests.app.graded import Solver, right, spy_on_keys
from tests.app.replay_cache import replay_cache  # noqa: F401 - a fixture
from tests.app.teaching.lectures.test_lecture_grades import teach
from tests.catalogue import built_in_lessons
from tests.courses.material import Author, draft
from tests.courses.puzzles import Attempt, mark
from tests.courses.term import DAY, Term, in_days, move

PLANS = read_plans([data_folder("lessons")])
QUIZ = {"exercises": [{"type": "who-can-win", "level": 2}]}


@pytest.fixture
def keys(monkeypatch):
    return spy_on_keys(monkeypatch)


def requests_of(plan):
    """Return a plan's assignments, all of them open and due tomorrow."""
    return [
        {"kind": each.kind, "title": each.title, "weights": {"total": each.points}, "options": each.options}
        | ({} if each.kind == "lecture" else {"due": in_days(1)})
        for each in plan.assignments
    ]


def test_plans_are_in_order_and_add_up_to_100_points():
    assert [max(each.day for each in plan.assignments) for plan in PLANS] == [15, 5]
    for plan in PLANS:
        assert sum(each.points for each in plan.assignments) == 100
        assert {each.kind for each in plan.assignments} == set(OPTIONS)
        assert all((each.opens or 1) <= each.day for each in plan.assignments)
        assert all(each.options["notes"] for each in plan.assignments if each.kind == "lecture")


def of_kind(plan, kind):
    return [each for each in plan.assignments if each.kind == kind]


@pytest.mark.parametrize("plan", PLANS, ids=lambda plan: plan.title)
def test_lectures_list_the_scenarios_of_their_notes_and_none_that_is_graded_at_home(plan):
    homework = [each.options for each in of_kind(plan, "homework")]
    graded = {f"{each['lesson']}/{scenario}" for each in homework for scenario in each["scenarios"]}
    for options in (each.options for each in of_kind(plan, "lecture")):
        places = [f"{options['lesson']}/{options['scenario']}", *options["next_scenarios"]]
        assert graded.isdisjoint(places)
        for lesson, scenario in (each.split("/") for each in places):
            title = built_in_lessons().lesson(lesson).scenario(scenario).title
            assert f"“{title.partition(':')[0]}" in options["notes"]


def test_the_plans_stay_on_the_core_path_and_the_rounds_and_the_long_one_covers_both():
    # The first steps have no question to grade, so students play them before the first lecture.
    core = {f"{lesson.id}/{each.id}" for lesson in built_in_lessons().working[1:] for each in lesson.core}
    core |= {f"invent-raft/{each.id}" for each in built_in_lessons().lesson("invent-raft").scenarios}
    long, short = set(), set()
    for plan, places in zip(PLANS, (long, short), strict=True):
        for options in (each.options for each in of_kind(plan, "lecture")):
            places.update([f"{options['lesson']}/{options['scenario']}", *options["next_scenarios"]])
        for options in (each.options for each in of_kind(plan, "homework")):
            places.update(f"{options['lesson']}/{each}" for each in options["scenarios"])
    assert short < long == core


@pytest.mark.parametrize("plan", PLANS, ids=lambda plan: plan.title)
def test_quiz_asks_only_types_that_were_due_earlier_and_that_the_lab_does_not_answer(plan):
    (quiz,), lessons = of_kind(plan, "quiz"), built_in_lessons()
    posed = {
        each["type"] for work in of_kind(plan, "practice") if work.day < quiz.day for each in work.options["exercises"]
    }
    for options in (each.options for each in of_kind(plan, "homework") if each.day < quiz.day):
        scenarios = [lessons.lesson(options["lesson"]).scenario(each) for each in options["scenarios"]]
        posed |= {each.type for each in exercises_for(scenarios, lessons)}
    assert {each["type"] for each in quiz.options["exercises"]} <= posed - LAB_ANSWERS


def test_the_load_of_three_weeks_is_spread_and_estimated():
    assignments = PLANS[0].assignments
    assert max(sum(each.points for each in assignments if day <= each.day < day + 4) for day in range(1, 16)) <= 40
    hours = [expected_hours(each, built_in_lessons()) for each in assignments if each.kind != "lecture"]
    assert all(0.2 < each <= 6 for each in hours)


def test_the_long_plan_has_all_of_the_reading_and_counts_its_time():
    lessons, assignments = built_in_lessons(), PLANS[0].assignments
    readings = [reading for each in assignments for reading in assigned_readings(each.kind, each.options, lessons)]
    scenarios = [scenario for lesson in lessons.working for scenario in lesson.scenarios]
    assert sum(each["sections"] for each in readings) == sum(len(each.reading) for each in scenarios)
    runbook = lessons.lesson("why-consensus-is-hard").scenario("the-runbook")
    assert expected_hours(assignments[0], lessons) == runbook.reading_minutes / 60 > 0


def test_a_student_sees_the_reading_of_a_lecture_and_of_homework(term):
    lesson = "the-raft-algorithm"
    term.assign("lecture", options={"lesson": lesson, "next_scenarios": [f"{lesson}/log-repair", "capstone/write-it"]})
    term.assign("homework", options={"lesson": lesson, "scenarios": ["split-votes", "only-your-own-term"]})
    grades = term.join("Ada Lovelace").ask("GET", f"{term.path}/me")["grades"]
    sections = [[each["path"].partition("#")[2] for each in grade["readings"]] for grade in grades]
    assert sections == [["promise", "log-matching"], ["own-term"]]


def test_a_plan_with_wrong_options_has_no_estimate():
    homework = of_kind(PLANS[0], "homework")[0].model_copy(update={"options": {"lesson": "none"}})
    assert expected_hours(homework, built_in_lessons()) is None


def test_next_scenarios_of_a_lecture_must_exist(term):
    path, options = f"{term.path}/assignments/{term.assign('lecture')['id']}", {"next_scenarios": ["capstone/none"]}
    assert term.owner.refused("PATCH", path, {"options": options}) == (404, "unknown_scenario")


def test_an_invalid_plan_is_skipped(tmp_path, caplog):
    (tmp_path / "plans").mkdir()
    (tmp_path / "plans" / "a.yaml").write_text("title: [")
    (tmp_path / "plans" / "b.yaml").write_text("title: No assignments")
    assert read_plans([tmp_path, data_folder("lessons")]) == PLANS


def complete(term, ada, assignment, keys):
    """Do all of an assignment correctly."""
    kind, options = assignment["kind"], assignment["options"]
    if kind == "project":
        term.change(assignment, options={"trust_reports": True})
        term.upload(ada, assignment, *options["stages"])
    elif kind == "puzzle":
        puzzle = next(each for each in map(read_puzzle, ready_puzzles().values()) if each.handout == options["puzzle"])
        attempt = Attempt.start(term, ada, assignment)
        for action in puzzle.run.actions_for(puzzle.renaming_for(ada.id))[1]:
            assert act(attempt.line, action.directive)["type"] == "accepted"
        attempt.explain("Because.").hand_in()
        mark(term.owner, term.grade_path(assignment, ada), assignment["possible"] / 2)
    elif kind == "lecture":
        path = term.present(term.owner, assignment)
        ada.ask("POST", f"{term.mine(assignment)}/open", {})
        for who in (term.owner, ada):
            who.course["seat"] = who.ask("POST", f"{path}/return", {})["seat"]
        teach(term.owner, ada)
        term.owner.ask("POST", f"{path}/end", {})
    elif kind == "homework":
        ada.ask("POST", f"{term.mine(assignment)}/open", {})
        path = f"/api/homework/{assignment['target']}"
        for scenario in options["scenarios"]:
            ada.course["seat"] = ada.ask("POST", f"{path}/room", {"scenario": scenario})["seat"]
            teach(ada, ada)
        Solver(ada, f"{path}/problems", keys).finish(right)
        ada.ask("POST", f"{path}/hand-in", {})
    else:
        Solver(ada, f"{term.mine(assignment)}/problems", keys).finish(right)


@pytest.mark.slow
@pytest.mark.timeout(600)
@pytest.mark.usefixtures("replay_cache")
@pytest.mark.parametrize("plan", PLANS, ids=["three weeks", "one week"])
def test_a_student_can_earn_all_points_of_a_plan(serve, keys, plan):
    # The solutions are sent faster than a person could act.
    term = Term.create(serve(max_rate=10_000), assignments=requests_of(plan))
    ada = term.join("Ada Lovelace")
    assignments = term.owner.ask("GET", term.path)["assignments"]
    for assignment in assignments:
        complete(term, ada, assignment, keys)
    term.tick()
    reasons = [each for assignment in assignments for each in term.grade(ada, assignment)["reasons"]]
    assert [each for each in reasons if each["points"] < each["possible"]] == []
    points = [cell["points"] for cell in term.rows()["Ada Lovelace"]["cells"]]
    assert points == [each.points for each in plan.assignments]


def test_a_refused_assignment_leaves_no_course(serve):
    admin = instructor(serve())
    assignments = [*requests_of(PLANS[1]), {"kind": "homework", "title": "H", "options": {"lesson": "none"}}]
    wanted = {"title": "T", "owner": "N", "ends": 0, "assignments": assignments}
    assert admin.refused("POST", "/api/courses", wanted) == (404, "unknown_lesson")
    assert admin.ask("GET", "/api/courses")["courses"] == admin.ask("GET", "/api/homework") == []


def test_students_get_a_lectures_date_but_not_its_notes(term):
    lecture, ada = term.assign("lecture"), term.join("Ada Lovelace")
    term.present(term.owner, lecture)
    assert term.change(lecture, options={"starts": 5, "notes": "Secret"})["options"]["notes"] == "Secret"
    assert ada.ask("GET", term.mine(lecture))["assignment"]["options"]["starts"] == 5
    assert not any("Secret" in ada.client.get(path).text for path in (term.mine(lecture), f"{term.path}/me"))


@pytest.mark.slow
def test_a_copy_has_its_own_material_and_no_students(term, serve):
    author = Author(term).save(draft())
    original = author.publish()["lesson"]
    lesson, scenario = original["id"], original["scenarios"][0]["id"]
    author.save(draft() | {"title": "Edited since"})
    term.invite()
    homework = {"kind": "homework", "title": "Own", "options": {"lesson": lesson}}
    lecture = {"kind": "lecture", "title": "Own", "options": {"next_scenarios": [f"{lesson}/{scenario}"]}}
    wanted = {"title": "Next year", "owner": "N", "ends": in_days(400), "assignments": [homework, lecture]}
    made = term.admin.ask("POST", f"{term.path}/copy", wanted, 201)
    assert (made["students"], len(made["staff"])) == (0, 1)
    term.owner.ask("DELETE", term.path)
    term.served.stop()

    admin = move(term.admin, serve())
    copy, (assignment, lecture) = Term(admin.served, made["id"], admin, admin), made["assignments"]
    (material,) = admin.ask("GET", f"{copy.path}/material")
    published = material["lesson"]
    assert (material["title"], published["title"], material["has_changes"]) == ("Edited since", "A majority", True)
    assert assignment["options"]["lesson"] == published["id"] != lesson
    assert lecture["options"]["next_scenarios"] == [f"{published['id']}/{scenario}"]
    ada = copy.join("Ada")
    ada.ask("POST", f"{copy.mine(assignment)}/open", {})
    ada.ask("POST", f"/api/homework/{assignment['target']}/room", {"scenario": published["scenarios"][0]["id"]})


def view(term, who, assignment):
    """Open the student view, and return its course with the copy of the assignment."""
    page = who.ask("POST", f"{term.path}/assignments/{assignment['id']}/preview", {}, 201)["path"]
    preview = Term(term.served, page.split("/")[2], who, who)
    document = who.ask("GET", f"{preview.path}/me")
    assert document["course"]["preview_of"] == term.id
    return preview, document["grades"][0]["assignment"]


@pytest.mark.slow
def test_the_time_zone_is_kept_by_an_erasure_a_restart_a_copy_and_the_student_view(term, serve):
    assert term.course.time_zone == ""
    term.served.run(term.course.log.write(TimeZoneSet(time_zone="Asia/Tokyo", by="Dr. Okafor")))
    (change, *_) = term.history()
    assert (change["action"], change["after"]) == ("course_changed", {"time_zone": "Asia/Tokyo"})
    term.owner.ask("DELETE", f"{term.path}/students/{term.join('Ada Lovelace').id}")
    term.served.stop()

    term = term.again(serve())
    made = term.admin.ask("POST", f"{term.path}/copy", {"title": "Next year", "owner": "N", "ends": in_days(400)}, 201)
    copy = Term(term.served, made["id"], term.admin, term.admin)
    preview, _ = view(term, term.admin, term.assign("project"))
    assert [each.course.time_zone for each in (term, copy, preview)] == ["Asia/Tokyo"] * 3


@pytest.mark.slow
@pytest.mark.parametrize("dates", [{"opens": in_days(5), "due": in_days(6)}, {"due": 1, "closes": 1}])
def test_the_student_view_of_every_kind_leaves_nothing_in_the_course(serve, keys, dates):
    term = Term.create(serve())
    admin, journal = term.admin, term.served.context.journal
    homework, project = term.assign("homework", **dates), term.assign("project", **dates)
    quiz = {"kind": "quiz", "title": "Quiz", "options": QUIZ, **dates}
    quiz, lecture = admin.ask("POST", f"{term.path}/assignments", quiz, 201), term.assign("lecture")
    practice = {"kind": "practice", "title": "Practice", "options": QUIZ, **dates}
    practice = admin.ask("POST", f"{term.path}/assignments", practice, 201)

    def state():
        term.settle()
        paths = (term.path, f"{term.path}/gradebook", f"{term.path}/understanding", "/api/courses", "/api/classes")
        return [admin.ask("GET", path) for path in (*paths, "/api/homework")], journal.read(f"course:{term.id}")

    before = state()
    preview, copy = view(term, admin, homework)
    preview.do_homework(admin, copy)
    assert (preview.grade(admin, copy)["points"], state()) == (2, before)
    preview, copy = view(term, admin, quiz)
    Solver(admin, f"{preview.mine(copy)}/problems", keys).finish(right)
    assert (preview.grade(admin, copy)["withheld"], state()) == (True, before)
    preview, copy = view(term, admin, practice)
    Solver(admin, f"{preview.mine(copy)}/problems", keys).finish(right)
    assert (preview.grade(admin, copy)["points"], state()) == (100, before)
    preview, copy = view(term, admin, project)
    preview.upload(admin, copy, "talk", "election")
    assert (preview.grade(admin, copy)["points"], state()) == (copy["possible"], before)
    preview, copy = view(term, admin, lecture)
    admin.ask("POST", f"{preview.mine(copy)}/open", {})
    admin.ask("POST", f"/api/classes/{copy['target']}/hand", {"up": True})
    assert admin.refused("POST", f"/api/classes/{copy['target']}/end", {})[0] == 403
    assert state() == before
    assert term.served.context.courses.previews(term.course) == [preview.course]
    assert sum(name.startswith("orbital-student-") for name in admin.client.cookies) == 1


@pytest.mark.slow
def test_the_student_view_has_the_assigned_version_of_material_and_is_private(term):
    author = Author(term).save(draft())
    homework = term.assign("homework", options={"lesson": author.publish()["lesson"]["id"]})
    author.save(draft() | {"summary": "Changed"}).publish()
    preview, copy = view(term, term.invite(), homework)
    assert copy["revision"] == homework["revision"]
    visitor = person(term.served)
    assert visitor.refused("POST", f"{preview.path}/me", {"identity": "Test Student"})[0] == 409
    assert visitor.refused("POST", f"{preview.path}/me", {"identity": "Eve", "sure": True})[0] == 403


def test_the_student_view_opens_nothing_of_the_real_course(term):
    project = term.assign("project")
    assistant = term.invite()
    preview, _ = view(term, assistant, project)
    cookie = f"orbital-student-{preview.id}"
    visitor = person(term.served)
    for role in ("student", "staff"):
        visitor.client.cookies.set(f"orbital-{role}-{term.id}", assistant.client.cookies[cookie])
    assert visitor.refused("GET", f"{term.path}/me") == (401, "not_identified")
    assert visitor.refused("GET", f"{term.path}/gradebook") == (403, "staff_only")
    wanted = {"title": "T", "owner": "N", "ends": 0}
    assert term.admin.refused("POST", f"{preview.path}/copy", wanted) == (403, "staff_only")


@pytest.mark.slow
def test_the_student_view_is_deleted_after_a_day_or_with_its_course(term, serve):
    project = term.assign("project")
    view(term, term.owner, project)
    term.served.stop()
    term = term.again(serve())
    courses = term.served.context.courses
    courses.clock = lambda: time.time() + DAY + 1
    term.tick()
    assert courses.all == [term.course]
    view(term, term.owner, project)
    term.owner.ask("DELETE", term.path)
    assert courses.all == []


def test_the_old_form_for_homework_leads_to_the_courses(serve):
    response = person(serve()).client.get("/homework/new", follow_redirects=False)
    assert response.headers["location"] == "/courses"
