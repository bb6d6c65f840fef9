"""The forms of a course's staff change only what the user has changed, and say what else follows."""

import pytest
from playwright.sync_api import expect

from tests.app.classmates import set_weights
from tests.app.conftest import make_settings, serve  # noqa: F401 - fixtures
from tests.app.homework import set_homework
from tests.browser.axe import violations
from tests.browser.course_pages import StaffPage, StudentPage, accept_preview, submit_dialog
from tests.browser.courses.test_course_points import open_as
from tests.courses.term import Term, in_days
from tests.courses.test_intended_grades import CANVAS, correct


@pytest.fixture
def term(serve):  # noqa: F811
    return Term.create(serve())


def test_old_tab_does_not_undo_what_others_have_saved(page, watch, term):
    def save_after_refusal(label, text):
        staff.press("Save")
        expect(page.get_by_text("Somebody else changed these settings in the meantime.")).to_be_visible()
        assert "409" in watch.errors.pop()
        page.reload()
        page.get_by_label(label).fill(text)
        staff.press("Save")

    homework = term.assign("homework", due=in_days(2), late_per_day=10, weights={"total": 12})
    staff, ada, due = StaffPage(page), term.join("Ada Lovelace"), in_days(5)
    open_as(page, term, term.owner, f"#assignments/{homework['id']}")
    page.get_by_label("Title").fill("Renamed")
    term.change(homework, due=due, late_per_day=5, weights={"total": 20}, options={"unsigned": 50})
    save_after_refusal("Title", "Renamed")
    expect(staff.item("Renamed")).to_be_visible()
    (saved,) = term.course.assignments.values()
    assert (saved.due, saved.late_per_day, saved.weights["total"], saved.options["unsigned"]) == (due, 5, 20, 50)

    staff.open("Settings")
    page.get_by_label("Title of the course").fill("CS 452")
    term.owner.ask("PATCH", term.path, {"self_enrol": True, "ends": due})
    save_after_refusal("Title of the course", "CS 452")
    expect(page.get_by_role("heading", name="CS 452")).to_be_visible()
    assert (term.course.self_enrol, term.course.ends) == (True, due)

    open_as(page, term, term.owner, f"#students/{ada.id}")
    staff.press("Edit")
    term.owner.ask("PATCH", f"{term.path}/students/{ada.id}", {"dropped": True})
    submit_dialog(page, "Save", Login="ada")
    assert term.course.students[ada.id].dropped

    tariq = term.invite(role="owner")
    staff.open("Staff")
    staff.press("Edit: Tariq")
    term.owner.ask("PATCH", f"{term.path}/staff/{tariq.id}", {"role": "assistant"})
    submit_dialog(page, "Save", Name="Tariq Aziz")
    assert term.course.staff[tariq.id].role == "assistant"


def test_a_new_assignment_shows_its_points_which_are_those_usual_in_the_course(page, term):
    for kind, total in (("homework", 4), ("homework", 6), ("homework", 50), ("project", 40), ("project", 40)):
        term.assign(kind, weights={"total": total})
    for kind, points in (("homework", "6"), ("quiz", "40")):
        open_as(page, term, term.owner, f"#assignments/new/{kind}")
        expect(page.get_by_label("Points in the gradebook")).to_be_visible()
        expect(page.get_by_label("Points in the gradebook")).to_have_value(points)


def test_comment_from_an_old_tab_does_not_remove_a_corrected_score(page, watch, term):
    project, ada, staff = term.assign("project", weights={"total": 12}), term.join("Ada Lovelace"), StaffPage(page)
    open_as(page, term, term.owner, f"#students/{ada.id}")
    staff.press("Correct or comment: Project")
    correct(term, project, ada, 11)
    page.get_by_label("Comment", exact=True).fill("Well done")
    staff.press("Save")
    expect(page.get_by_role("dialog")).to_contain_text("Somebody else just changed this grade.")
    assert "409" in watch.errors.pop()
    staff.press("Cancel")
    staff.press("Correct or comment: Project")
    submit_dialog(page, "Save", Comment="Well done")
    expect(staff.item("Project")).to_contain_text("11 / 12")


def test_duplicate_of_past_work_warns_that_everyone_will_be_missing(page, term):
    project, warning = term.assign("project", due=in_days(-3)), page.get_by_text("This date has passed.")
    open_as(page, term, term.owner, f"#assignments/{project['id']}")
    expect(page.get_by_label("Title")).to_have_value("Project")
    expect(warning).to_have_count(0)
    page.get_by_role("link", name="Duplicate").click()
    expect(warning).to_be_visible()
    page.get_by_label("Due (").fill("2090-01-01T10:00")
    expect(warning).to_have_count(0)


def test_student_who_joined_late_is_excused_from_all_missing_work(page, new_context, watch, term, tmp_path):
    project = term.assign("project", due=in_days(-3), weights={"total": 10})
    term.assign("homework", due=in_days(-2))
    term.assign("lecture", weights={"total": 2})
    wei, staff = term.join("Wei Wang (S3)"), StaffPage(page)
    correct(term, project, term.join("Ben Stone"), 0.18)
    open_as(page, term, term.owner, f"#students/{wei.id}")
    staff.press("Excuse all missing work")
    expect(page.get_by_role("dialog")).to_contain_text("Project and Homework")
    assert violations(page) == []
    submit_dialog(page, "Excuse", Reason="Joined in week 2")
    staff.press("Remove the excuse: Homework")
    accept_preview(page, watch, "1 student would have missing work")
    expect(staff.item("Homework")).to_contain_text("Missing")

    student = StudentPage(new_context(390, 844).new_page())
    open_as(student.page, term, wei, "/me")
    expect(student.item("Project")).to_contain_text("Joined in week 2")
    expect(student.item("Lecture")).not_to_contain_text("Points and feedback")

    staff.open("Gradebook")
    expect(staff.cells("Wei Wang (S3)")).to_have_text(["0out of 17", "Excused", "Missing", "Not started"])
    staff.press("Export")
    page.get_by_label("Format").select_option("canvas-csv")
    (gradebook := tmp_path / "canvas.csv").write_text(CANVAS)
    page.locator("input[type=file]").set_input_files(gradebook)
    expect(page.get_by_label("A higher grade in Canvas")).to_be_visible()
    staff.press("Download")
    expect(page.get_by_role("dialog")).to_contain_text("Ben Stone (9.00 → 0.18)")
    with page.expect_download() as download:
        staff.press("Download anyway")
    lines = download.value.path().read_text(encoding="utf-8-sig").splitlines()
    assert [line.split(",")[-2] for line in lines[2:]] == ["EX", "9.00", "1.00", "0"]


def test_rare_settings_appear_only_where_they_are_in_use(page, term):
    usual = term.assign("homework", "Usual")
    unusual = term.assign("homework", "Unusual", weights={"goals": 2}, options={**usual["options"], "unsigned": 50})
    for homework, count in ((usual, 0), (unusual, 1)):
        open_as(page, term, term.admin, f"#assignments/{homework['id']}")
        expect(page.get_by_label("Title")).to_have_value(homework["title"])
        for label in ("Weight of each goal", "Credit for a trace"):
            expect(page.get_by_label(label)).to_have_count(count)

    staff = StaffPage(page)
    staff.open("Settings")
    expect(page.get_by_role("heading", name="Teach it again")).to_be_visible()
    expect(page.get_by_text("Move a lecture or homework into this course")).to_have_count(0)
    set_homework(term.admin)
    page.goto(f"{term.served.http}/classroom")
    expect(page.locator("#mine").get_by_role("link")).to_have_text(["Week 3"])
    open_as(page, term, term.admin, "#settings")
    staff.press("Move a lecture or homework into this course")
    submit_dialog(page, "Move it into the course")
    expect(staff.item("Week 3")).to_be_visible()


def test_presenter_is_warned_that_a_student_would_lose_their_grade(page, term):
    lecture, ada = term.assign("lecture"), term.join("Ada Lovelace")
    path = term.present(term.owner, lecture)
    ada.ask("POST", f"{term.mine(lecture)}/open", {})
    open_as(page, term, term.owner)
    StaffPage(page).press("Dashboard: Lecture")
    page.get_by_role("row", name="Ada Lovelace").locator("button[aria-haspopup]").click()
    for item, warning in (
        ("Make a presenter", "presenters get no grade"),
        ("Remove from the lecture", "and their grade"),
    ):
        page.get_by_role("menuitem", name=item).click()
        expect(page.get_by_role("menuitem", name=warning)).to_be_visible()
    assert len(term.served.context.lectures.find(path.rpartition("/")[2]).state.students) == 1


def test_old_tab_does_not_restore_the_settings_of_single_homework(page, term, watch):
    path, due = f"/api/homework/{set_homework(term.admin)['homework']}", in_days(20)
    set_weights(term.admin, path, total=12, participation=1)
    open_as(page, Term.of(term.admin, path), term.admin)
    page.get_by_role("link", name="Edit").click()
    page.get_by_label("Title").fill("Renamed")
    term.admin.ask("PATCH", path, {"due": due})
    set_weights(term.admin, path, total=20, participation=1)
    StaffPage(page).press("Save")
    expect(page.get_by_text("Somebody else changed these settings")).to_be_visible()
    assert "409" in watch.errors.pop()

    page.reload()
    for label, value in (("Title", "Renamed"), ("Weight of each goal", "3"), ("Weight of participation", "")):
        page.get_by_label(label).fill(value)
    StaffPage(page).press("Save")
    expect(page.get_by_role("heading", name="Renamed", level=1)).to_be_visible()
    results = term.admin.ask("GET", f"{path}/results")
    assert (results["due"], results["weights"]) == (due, {"total": 20, "goals": 3})
