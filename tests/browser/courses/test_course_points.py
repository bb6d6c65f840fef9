"""The points on the pages of a course: late work, corrections, totals, exports and progress."""

import re

import pytest
from playwright.sync_api import expect

from tests.app.classmates import presenter, student
from tests.app.conftest import make_settings, serve  # noqa: F401 - fixtures
from tests.app.graded import Solver, right, spy_on_keys, wrong
from tests.browser.course_pages import StaffPage, StudentPage, submit_dialog
from tests.browser.round_player import RoundPlayer
from tests.browser.uploads import refused
from tests.catalogue import built_in_lessons
from tests.courses.term import ROSTER, Term
from tests.courses.test_homework_export import BY_TERM, RAFT
from tests.courses.test_problem_sets import QUIZ, assign, solver
from tests.courses.test_rounds import assign_round, play


@pytest.fixture
def keys(monkeypatch):
    return spy_on_keys(monkeypatch)


@pytest.fixture
def term(serve, keys):  # noqa: F811
    return Term.create(serve())


def open_as(page, term, who, path=""):
    page.context.add_cookies([{"name": n, "value": v, "url": term.served.http} for n, v in who.client.cookies.items()])
    page.goto(f"{term.served.http}/courses/{term.id}{path}")


def test_form_refuses_late_work_by_default_and_shows_the_rule_of_earlier_assignments(page, term):
    term.assign("homework", "Earlier", due=4_000_000_000)
    open_as(page, term, term.owner)
    staff, rule = StaffPage(page), page.get_by_label("After the due date").locator("option:checked")
    staff.begin_assignment("Homework", "New")
    expect(rule).to_have_text("Late work isn't accepted")
    staff.finish_assignment("New")
    staff.begin_assignment("Practice set", "Lenient")
    staff.unfold()
    page.get_by_label("After the due date").select_option(label="Late work gets full points")
    staff.finish_assignment("Lenient")
    page.get_by_role("link", name="Edit: Earlier").click()
    expect(rule).to_have_text("Late work gets full points")
    page.get_by_label("After the due date").select_option(label="Late work loses points")
    staff.press("Save")
    expect(staff.item("Earlier")).to_be_visible()
    earlier, new, lenient = term.owner.ask("GET", term.path)["assignments"]
    assert [(each["closes"], each["late_per_day"]) for each in (earlier, new, lenient)] == [
        (None, 10),
        (new["due"], 0),
        (None, 0),
    ]
    staff.begin_assignment("Quiz", "Quiz")
    expect(page.get_by_text(re.compile("open-book.*trial and error"))).to_be_visible()


def test_pages_agree_on_a_student_in_the_middle_of_a_quiz(page, new_context, watch, term, keys):
    homework, ada = term.assign("homework", weights={}), term.join("Ada Lovelace")
    quiz = assign(term, "quiz", QUIZ, title="Quiz", weights={"total": 30})
    term.assign("lecture", weights={"total": 10})
    solver(term, ada, quiz, keys).solve("1", 1, right)
    solver(term, term.join("Ben Stone"), quiz, keys).solve("1", 1, wrong)
    ada.ask("POST", f"{term.mine(homework)}/open", {})
    Solver(ada, f"/api/homework/{homework['target']}/problems", keys).finish(right)
    term.settle()

    student = StudentPage(new_context(390, 844).new_page())
    open_as(student.page, term, ada, "/me")
    expect(student.item("Quiz")).to_contain_text("1 of 3 answered")
    expect(student.item("Quiz")).not_to_contain_text("Submitted")
    expect(student.page.locator(".course-total")).to_have_text("80 / 100in work that is graded or missing")

    staff = StaffPage(page)
    open_as(page, term, term.owner, f"#students/{ada.id}")
    expect(page.locator(".course-totals dd")).to_have_text(["90 / 130", "80 / 100", "90 / 140"])
    staff.item("Homework").get_by_text("Points and feedback").click()
    staff.press("Correct or comment: Homework")
    page.get_by_label("Points, out of 100").fill("800")
    staff.press("Save")
    expect(page.get_by_role("dialog")).to_contain_text("A score of 800 is above the maximum of 100.")
    assert term.column()["Ada Lovelace"] == 80
    assert "409" in watch.errors.pop()
    page.get_by_label("Points, out of 100").fill("105")
    page.get_by_label("Give more than the maximum").check()
    submit_dialog(page, "Save")
    expect(staff.item("Homework")).to_contain_text("above the maximum")
    # The page has been drawn again, with the focus and the open explanation where they were.
    expect(page.get_by_role("button", name="Correct or comment: Homework")).to_be_focused()
    expect(staff.item("Homework").get_by_role("table")).to_be_visible()

    staff.open("Gradebook")
    staff.press("Export")
    expect(page.get_by_role("dialog")).to_contain_text("2 assignments are left out.")
    page.get_by_label("Format").select_option("moodle-csv")
    page.get_by_text("Assignments, column names and maximums").click()
    page.get_by_label("Maximum for Homework").fill("20")
    staff.press("Download")
    expect(page.get_by_role("dialog")).to_contain_text("Without Moodle's gradebook, the file could overwrite grades")
    refused(watch)
    page.get_by_label("Export without the gradebook").check()
    staff.press("Download")
    expect(page.get_by_role("dialog")).to_contain_text("scaled from 100 points to 20")
    with page.expect_download() as download:
        staff.press("Download anyway")
    assert download.value.path().read_text(encoding="utf-8-sig").splitlines()[1].split(",")[2:4] == [
        "ada@example.edu",
        "21",
    ]

    staff.open("Understanding")
    page.get_by_text("1 student who may need help").first.click()
    expect(page.get_by_role("link", name="Ben Stone")).to_be_visible()
    staff.open("Assignments")
    staff.press("Progress: Homework")
    expect(page.get_by_text("1 working, 3 not started")).to_be_visible()
    expect(page.get_by_role("row", name="Ada Lovelace")).to_contain_text("105 of 100")


def test_staff_see_the_tries_and_hints_of_a_round_and_merge_its_student(page, watch, term):
    homework = assign_round(term)
    play(term, homework, "Ben Stone", BY_TERM, RAFT)
    ada = term.join("Ada Lovelace")
    ada.ask("POST", f"{term.mine(homework)}/open", {})
    open_as(page, term, ada, "/me")
    # The player appends a query of its own, which the fragment takes.
    address = f"{term.served.http}/lab?homework={homework['target']}&scenario=whose-log#"
    player = RoundPlayer(page, address, built_in_lessons().lesson("invent-raft").scenario("whose-log"))
    player.set_the_scene()
    with page.expect_response("**/hints"):
        player.press("Hint 1 of 2")

    open_as(page, term, term.owner, "#understanding")
    page.get_by_text("Each student's first rule, tries and hints").click()
    expect(page.locator(".work-list > li")).to_have_text(
        [
            re.compile("Ada Lovelace.*0 tries.*1 hint", re.DOTALL),
            re.compile("Ben Stone.*2 tries.*First rule failed", re.DOTALL),
        ]
    )
    expect(page.locator(".round-rule mark")).to_contain_text("shorter")
    page.get_by_role("button", name="Watch the attack").first.click()
    expect(page.locator(".demonstration")).to_contain_text("Same term, shorter: Vote.")
    page.get_by_role("link", name="Back", exact=True).click()
    page.get_by_text("Each student's first rule, tries and hints").click()
    page.get_by_role("link", name="Ben Stone").click()
    page.get_by_role("button", name="Merge into another student").click()
    page.get_by_label("The work counts for").select_option(label="Wei Wang (S3) · w1@example.edu")
    page.get_by_role("button", name="Preview", exact=True).click()
    expect(page.get_by_role("row", name="Wei Wang (S3)")).to_contain_text("20 / 100")
    assert "409" in watch.errors.pop()
    expect(page.get_by_role("row", name="ben@example.edu")).to_contain_text("w1@example.edu")
    page.get_by_role("button", name="Merge", exact=True).click()
    page.get_by_label("I have checked that both are the same person").check()
    page.get_by_role("button", name="Merge", exact=True).click()
    expect(page.get_by_role("heading", name="Wei Wang (S3)")).to_be_visible()
    page.get_by_text("Points and feedback").click()
    expect(page.locator(".grade-card")).to_contain_text(
        re.compile("problems make up 80%.*Rules tried.*2 tries", re.DOTALL)
    )


def test_a_lecture_says_why_it_has_no_points_and_exports_one_lesson(page, serve):  # noqa: F811
    owner = presenter(serve(), students=ROSTER)
    student(owner, "Ada Lovelace")
    owner.ask("POST", f"{owner.path}/room", {"lesson": "invent-raft"})
    open_as(page, Term.of(owner, owner.path), owner, "#gradebook")
    expect(page.get_by_text("This lecture has no points so far.")).to_be_visible()
    page.get_by_role("button", name="Export").click()
    page.get_by_label("Format").select_option(label="Moodle")
    page.get_by_label("Lesson of Tuesday group").select_option(label="Invent Raft")
    page.get_by_label("Export without the gradebook").check()
    with page.expect_download() as download:
        page.get_by_role("button", name="Download").click()
    assert "Email address,Tuesday group: Invent Raft\n" in download.value.path().read_text(encoding="utf-8")


def test_erasing_asks_about_a_participant_who_only_has_the_students_login_as_a_name(page, serve):  # noqa: F811
    owner = presenter(serve(), students="Name,Login\nSamantha Reed,sam\n")
    owner.ask("POST", f"{owner.path}/members/{student(owner, 'Sam').id}/remove", {})
    term = Term.of(owner, owner.path)
    open_as(page, term, owner, f"#students/{term.rows()['Samantha Reed']['id']}")
    page.get_by_role("button", name="Erase the student").click()
    match = page.get_by_label(re.compile(r"Sam joined “Tuesday group” on .*, was removed"))
    expect(match).not_to_be_checked()
    match.check()
    page.get_by_role("dialog").get_by_role("button", name="Erase the student").click()
    expect(page.get_by_role("heading", name="Students")).to_be_visible()
    assert [each.role for each in term.served.context.lectures.sessions[0].state.members.values()] == ["owner"]
