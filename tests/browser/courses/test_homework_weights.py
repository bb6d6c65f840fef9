"""The form of a homework says what really counts."""

from playwright.sync_api import expect

from tests.app.conftest import make_settings, serve  # noqa: F401 - fixtures
from tests.browser.course_pages import StaffPage
from tests.courses.material import Author, draft
from tests.courses.term import Term


def test_the_form_shows_the_shares_with_and_without_generated_problems(page, serve):  # noqa: F811
    term = Term.create(serve())
    own = Author(term).save(draft()).publish()["lesson"]
    cookies = term.owner.client.cookies.items()
    page.context.add_cookies([{"name": name, "value": value, "url": term.served.http} for name, value in cookies])
    page.goto(f"{term.served.http}/courses/{term.id}")
    staff, shares, form = StaffPage(page), page.locator(".shares"), page.locator("main form")
    staff.begin_assignment("Homework", "Week 3")
    page.get_by_label("Lesson", exact=True).select_option("the-raft-algorithm")
    expect(shares).to_be_visible()
    expect(shares).to_contain_text("generated problems 80%")
    expect(form).to_contain_text("The answers to built-in lessons are public.")
    staff.unfold()
    page.get_by_label("From generated problems").fill("0")
    expect(shares).not_to_contain_text("generated problems")
    stated = shares.inner_text()
    page.get_by_label("From generated problems").fill("80")

    page.get_by_label("Lesson", exact=True).select_option(own["id"])
    expect(shares).to_have_text("What counts: questions 100%.")
    expect(page.get_by_label("From generated problems")).to_have_count(0)
    expect(form).to_contain_text("no generated problems, so students can copy all answers")
    expect(form).not_to_contain_text("are public")

    homework = term.assign("homework", options={"lesson": "the-raft-algorithm"}, weights={"problems": 0})
    page.goto(f"{term.served.http}/homework/results#{homework['target']}")
    expect(page.get_by_text(stated)).to_be_visible()
