"""Signing out takes a user's work off every tab of a shared browser."""

import pytest
from playwright.sync_api import expect

from tests.app.conftest import make_settings, serve  # noqa: F401 - fixtures
from tests.browser.classes import open_class, student
from tests.browser.course_pages import sign_out
from tests.browser.courses.test_course_points import open_as
from tests.browser.lab import Lab
from tests.courses.term import SCENARIO, Term


def ignore_refusals(watch):
    """Chromium logs every response with an error status."""
    watch.errors[:] = [said for said in watch.errors if "401" not in said and "403" not in said]


def test_a_dropped_student_sees_a_notice_and_signing_out_closes_their_homework(page, watch, serve):  # noqa: F811
    term = Term.create(serve(), asks="identifier")
    homework, ada = term.assign("homework"), term.join("S1")
    ada.ask("POST", f"{term.mine(homework)}/open", {})
    open_as(page, term, ada, "/me")
    lab = Lab(page.context.new_page()).open(f"{term.served.http}/lab?homework={homework['target']}&scenario={SCENARIO}")
    sign_out(page)
    expect(page.get_by_label("Your student ID")).to_be_visible()
    expect(lab.page.locator(".node")).to_have_count(0)
    # The next sign-out would reload this tab, whose refused request could be logged after the test.
    lab.page.close()

    term.owner.ask("PATCH", f"{term.path}/students/{ada.id}", {"dropped": True})
    open_as(page, term, ada, "/me")
    expect(page.get_by_text("You're no longer in this course.")).to_be_visible()
    sign_out(page)
    expect(page.get_by_label("Your student ID")).to_be_visible()
    ignore_refusals(watch)


def test_signing_out_takes_reports_and_replays_off_the_screen(page, serve):  # noqa: F811
    term = Term.create(serve())
    homework, ada = term.assign("homework"), term.join("Ada Lovelace")
    term.do_homework(ada, homework)
    term.settle()
    open_as(page, term, term.owner)
    open_as(page, term, ada, "/me")
    paths = [f"{term.mine(homework)}/report", f"/api/homework/{homework['target']}/report"]
    tabs = {path: page.context.new_page() for path in (*paths, f"{term.grade_path(homework, ada)}/runs/1")}
    for path, tab in tabs.items():
        assert tab.goto(f"{term.served.http}{path}").ok
    sign_out(page)
    for tab in tabs.values():
        expect(tab).to_have_url(f"{term.served.http}/")


def write_code(page, term, who):
    open_as(page, term, who, "/me")
    expect(page.get_by_text("You are Ada")).to_be_visible()
    page.evaluate("localStorage.setItem('orbital-raft.own-raft', '# by Ada')")


def shown_copy(page):
    return page.evaluate("JSON.parse(localStorage.getItem('orbital-raft.code-owners')).current")


def open_personal_link(page, term, student_id):
    page.goto(term.served.http + term.owner.ask("POST", f"{term.path}/students/{student_id}/link", {})["path"])


@pytest.mark.parametrize("has_signed_out", [False, True])
def test_a_dropped_student_downloads_their_code(page, watch, serve, has_signed_out):  # noqa: F811
    term = Term.create(serve(), asks="identifier")
    write_code(page, term, ada := term.join("S1"))
    if has_signed_out:
        sign_out(page)
        expect(page.get_by_label("Your student ID")).to_be_visible()
    term.owner.ask("PATCH", f"{term.path}/students/{ada.id}", {"dropped": True})
    if has_signed_out:
        open_personal_link(page, term, ada.id)
    else:
        page.reload()
    with page.expect_download() as download:
        page.get_by_role("button", name="Download my code").click()
    assert download.value.path().read_text() == "# by Ada"
    if not has_signed_out:
        sign_out(page)
        expect(page.get_by_label("Your student ID")).to_be_visible()
    assert shown_copy(page) == 1
    ignore_refusals(watch)


def test_a_student_who_is_merged_after_signing_out_gets_their_code_back(page, serve):  # noqa: F811
    term = Term.create(serve(), self_enrol=True)
    write_code(page, term, duplicate := term.join("Ada L", sure=True))
    sign_out(page)
    expect(page.get_by_label("Your name")).to_be_visible()
    kept = term.rows()["Ada Lovelace"]["id"]
    term.owner.ask("POST", f"{term.path}/students/{duplicate.id}/merge", {"into": kept})
    open_personal_link(page, term, kept)
    expect(page.get_by_text("You are Ada Lovelace.")).to_be_visible()
    assert shown_copy(page) == 0


def test_the_instructor_leaves_no_way_into_a_lecture(page, new_context, server, watch):
    dashboard = open_class(page, server)
    amara = student(new_context, server, dashboard.code, "Amara")
    amara.page.get_by_role("button", name="Explore alone").click()
    expect(dashboard.row("Amara")).to_contain_text("alone")
    with page.context.expect_page() as opened:
        dashboard.do("Amara", "View their run")
    watched = opened.value
    Lab(watched).ready()
    assert "key" not in watched.url

    (teach := page.context.new_page()).goto(f"{server.url}/grade")
    sign_out(teach)
    expect(teach.get_by_label("Instructor key")).to_be_visible()
    expect(page.get_by_role("heading", name="You aren't signed in to this lecture")).to_be_visible()
    expect(watched.get_by_text("You're not in this lecture")).to_be_visible()
    assert page.context.cookies() == []
    ignore_refusals(watch)
