"""Joining, leaving and deleting a class, and the errors for users without access."""

from __future__ import annotations

import re
import sys
from typing import Final

import pytest
from playwright.sync_api import Page, expect

from tests.browser.classes import Dashboard, open_class, student
from tests.browser.conftest import NewContext, Server, Watch
from tests.browser.lab import Lab

REFUSED: Final = re.compile("status of 40[134]")


def forgive_refusals(watch: Watch) -> None:
    """Ignore the console errors for expected 401, 403 and 404 responses."""
    watch.errors[:] = [said for said in watch.errors if not REFUSED.search(said)]


def test_an_unknown_code_shows_an_error_at_its_field(page: Page, server: Server, watch: Watch) -> None:
    page.goto(f"{server.url}/")
    page.get_by_role("textbox", name="Join a lecture").fill("abcdef")
    page.get_by_role("button", name="Join").click()
    page.get_by_role("textbox", name="Your name").fill("Amara")
    page.get_by_role("button", name="Join").click()
    expect(page.get_by_role("alert").filter(has_text="No lecture with this code")).to_be_visible()
    code = page.get_by_role("textbox", name="Lecture code")
    expect(code).to_be_focused()
    expect(code).to_have_attribute("aria-invalid", "true")
    forgive_refusals(watch)


def test_codes_ignore_case_and_separators(page: Page, new_context: NewContext, server: Server) -> None:
    dashboard = open_class(page, server)
    learner = new_context(390, 844).new_page()
    learner.goto(f"{server.url}/join")
    learner.get_by_role("textbox", name="Lecture code").fill(f" {dashboard.code.replace('-', ' ').lower()}")
    expect(learner.get_by_text("Tuesday group, with Dr. Okafor.")).to_be_visible()
    learner.get_by_role("textbox", name="Your name").fill("Amara")
    learner.keyboard.press("Enter")
    expect(dashboard.row("Amara")).to_be_visible()
    Lab(learner).ready()


@pytest.mark.skipif(sys.platform == "win32", reason="uses echo as the browser")
def test_the_browser_that_the_server_opens_starts_a_lecture_without_the_key(
    page: Page, new_context: NewContext, watch: Watch, tmp_path, monkeypatch, request
) -> None:
    monkeypatch.setenv("BROWSER", "echo")
    server = Server(tmp_path, "--open", "--root-path", "/raft")
    request.addfinalizer(server.stop)
    key, opened = server.instructor_key, server.read_line().strip()
    page.goto(opened)
    expect(page).to_have_url(f"{server.url}/raft/")
    page.get_by_role("navigation", name="Main").get_by_role("link", name="Teach").click()
    expect(page.get_by_label("Instructor key")).to_be_hidden()
    page.get_by_role("textbox", name="Lecture name").fill("Tuesday group")
    page.get_by_role("textbox", name="Your name").fill("Dr. Okafor")
    page.get_by_role("button", name="Start the lecture").click()
    expect(Dashboard(page).students).to_contain_text("Nobody has joined yet")

    other = new_context().new_page()
    other.goto(opened)
    expect(other.get_by_text("This sign-in link has expired or was already used")).to_be_visible()
    token = other.url.partition("token=")[2]
    other.get_by_role("navigation", name="Main").get_by_role("link", name="Teach").click()
    expect(other.get_by_label("Instructor key")).to_have_accessible_description(re.compile("orbital-raft new-key"))
    log = (tmp_path / "journal").read_text(encoding="utf-8")
    assert "/raft/sign-in" in log
    assert not any(secret in log + opened for secret in (token, key))
    forgive_refusals(watch)


def test_a_wrong_instructor_key_is_rejected(page: Page, server: Server, watch: Watch) -> None:
    page.goto(f"{server.url}/classroom")
    page.get_by_role("textbox", name="Lecture name").fill("Tuesday group")
    page.get_by_role("textbox", name="Your name").fill("Mallory")
    page.get_by_label("Instructor key").fill("open sesame")
    page.get_by_role("button", name="Start the lecture").click()
    expect(page.get_by_role("alert").filter(has_text="This isn't the instructor key")).to_be_visible()
    expect(page.get_by_label("Instructor key")).to_be_focused()
    forgive_refusals(watch)


def test_students_and_strangers_cannot_open_the_dashboard(
    page: Page, new_context: NewContext, server: Server, watch: Watch
) -> None:
    dashboard = open_class(page, server)
    amara = student(new_context, server, dashboard.code, "Amara")
    amara.page.goto(page.url)
    expect(amara.standing("Following Dr. Okafor")).to_be_visible()
    stranger = new_context().new_page()
    stranger.goto(page.url)
    expect(stranger.get_by_role("heading", name="You aren't signed in to this lecture")).to_be_visible()
    stranger.goto(amara.page.url)
    expect(stranger.get_by_text("You're not in this lecture")).to_be_visible()
    expect(stranger.get_by_role("link", name="Join a lecture")).to_have_attribute("href", "/join")
    stranger.goto("about:blank")
    stranger.goto(f"{server.url}/class#nothing")
    expect(stranger.get_by_role("heading", name="There is no such lecture")).to_be_visible()
    forgive_refusals(watch)


@pytest.mark.smoke("class")
def test_a_student_can_leave_and_delete_their_work(
    page: Page, new_context: NewContext, server: Server, watch: Watch
) -> None:
    dashboard = open_class(page, server)
    amara = student(new_context, server, dashboard.code, "Amara")
    expect(dashboard.row("Amara")).to_be_visible()
    amara.page.goto(f"{server.url}/join#{dashboard.code}")
    amara.page.get_by_role("button", name="Leave it and delete my work").click()
    amara.page.get_by_role("button", name="Click again to delete it").click()
    expect(amara.page.get_by_text("your work in it was deleted")).to_be_visible()
    expect(dashboard.row("Amara")).to_have_count(0)
    forgive_refusals(watch)


def test_the_owner_can_delete_an_ended_class(page: Page, server: Server, watch: Watch) -> None:
    open_class(page, server, "Gone tomorrow")
    page.get_by_role("button", name="End the lecture").click()
    page.get_by_role("button", name="Click again to end it for everybody").click()
    page.get_by_role("button", name="Delete the lecture").click()
    page.get_by_role("button", name="Click again to delete it and everything in it").click()
    expect(page.get_by_role("heading", name="Start a lecture")).to_be_visible()
    expect(page.get_by_text("Gone tomorrow")).to_have_count(0)
    forgive_refusals(watch)


@pytest.mark.parametrize(("width", "height"), [(1280, 720), (390, 844)])
def test_the_join_dialog_fits_and_shows_a_qr_code(
    new_context: NewContext, server: Server, width: int, height: int
) -> None:
    page = new_context(width, height).new_page()
    dashboard = open_class(page, server)
    page.get_by_role("button", name=f"Enlarge the code {dashboard.code}").click()
    dialog = page.get_by_role("dialog", name="Join this lecture")
    code = dialog.get_by_role("img", name="QR code of the link")
    expect(code.locator("path")).to_have_attribute("d", re.compile("^M4 4h1v1h-1z"))
    expect(code).to_be_in_viewport(ratio=1)
    expect(dialog.get_by_text("Only this computer can open this link")).to_be_visible()
    expect(dialog.get_by_role("button", name="Close")).to_be_in_viewport(ratio=1)
    assert dialog.evaluate("node => node.scrollHeight <= node.clientHeight + 1")
    assert code.evaluate("node => getComputedStyle(node).backgroundColor") == "rgb(255, 255, 255)"


@pytest.mark.parametrize(("width", "height"), [(1280, 720), (390, 844)])
def test_a_long_name_does_not_hide_the_status(new_context: NewContext, server: Server, width: int, height: int) -> None:
    page = new_context(width, height).new_page()
    dashboard = open_class(page, server)
    chidi = student(new_context, server, dashboard.code, "Chidi Eze-Okonkwo-Featherstonehaugh")
    chidi.page.get_by_role("button", name="Explore alone").click()
    row = dashboard.row("Chidi")
    # The goals' columns appear with this status, and their titles move the row down.
    row.get_by_text("alone", exact=True).wait_for()
    row.scroll_into_view_if_needed()
    expect(row.get_by_text("alone", exact=True)).to_be_in_viewport(ratio=1)
    box = row.get_by_role("rowheader").locator("b").bounding_box()
    assert box is not None
    assert box["width"] >= 80


def test_the_instructor_key_reopens_a_class_on_another_device(
    page: Page, new_context: NewContext, server: Server, watch: Watch
) -> None:
    open_class(page, server, "On the broken laptop")
    other = new_context(390, 844).new_page()
    other.goto(f"{server.url}/classroom")
    other.get_by_text("I have the instructor key").click()
    other.locator("#my-courses").get_by_label("Instructor key").fill(server.instructor_key)
    other.get_by_role("button", name="Show all courses and lectures").click()
    expect(other.get_by_label("Instructor key").filter(visible=True)).to_have_count(0)
    other.get_by_role("link", name="On the broken laptop").click()
    expect(Dashboard(other).students).to_contain_text("Nobody has joined yet")
    forgive_refusals(watch)
