"""Viewing and exporting grades from the class dashboard."""

from __future__ import annotations

import csv
from zipfile import ZipFile

import pytest
from playwright.sync_api import Page, expect

from tests.browser.classes import (
    STANDS,
    answer,
    close_vote,
    open_class,
    paste_list,
    present,
    student,
    time_out_s4,
)
from tests.browser.conftest import LIMIT_S, NewContext, Server, Watch
from tests.browser.course_pages import StaffPage, accept_preview, submit_dialog

GRADING_MS = 90_000
"""Grading starts a worker process and replays every run."""


@pytest.mark.slow
@pytest.mark.timeout(4 * LIMIT_S)
def test_the_dashboard_shows_and_exports_grades(
    page: Page, new_context: NewContext, server: Server, watch: Watch
) -> None:
    dashboard = open_class(page, server)
    amara = student(new_context, server, dashboard.code, "Amara")
    presenter = present(page)
    answer(amara, STANDS)
    close_vote(presenter)
    time_out_s4(presenter)
    expect(amara.lab.lesson.get_by_text("You were right")).to_be_attached()
    page.bring_to_front()
    identity = page.url.partition("#")[2]

    page.get_by_role("link", name="Grades", exact=True).click()
    staff = StaffPage(page)
    expect(staff.cells("Amara").last).to_have_text("1", timeout=GRADING_MS)
    staff.open("Students")
    staff.press("Upload a roster")
    paste_list(page.get_by_role("textbox", name="Roster"), "Name\tID\nAmara Diallo\tS7\nGrace Hopper\tS8\n")
    submit_dialog(page, "Save the roster")
    staff.open("Gradebook")
    staff.press("Match a name")
    page.get_by_label("The work counts for").select_option(label="Amara Diallo")
    staff.press("Save")
    accept_preview(page, watch, "1 student would lose points")
    expect(staff.cells("Amara Diallo").last).to_have_text("1", timeout=GRADING_MS)
    expect(staff.cells("Amara")).to_have_count(0)
    with page.expect_download(timeout=GRADING_MS) as started:
        staff.press("Reports for students")
    with ZipFile(started.value.path()) as reports:
        assert len(reports.namelist()) == 1

    assert page.request.post(f"{server.url}/api/classes/{identity}/end", data={}).ok
    staff.press("Export")
    page.get_by_label("Format").select_option(label="Moodle")
    page.get_by_text("Assignments, column names and maximums").click()
    page.get_by_label("Column name for").fill("Lecture 1")
    page.get_by_label("Export without the gradebook").check()
    with page.expect_download(timeout=GRADING_MS) as started:
        staff.press("Download")
    assert started.value.suggested_filename.endswith("-with-names-moodle.csv")
    rows = csv.DictReader(started.value.path().read_text(encoding="utf-8-sig").splitlines())
    assert {row["ID number"]: row["Lecture 1"] for row in rows} == {"S7": "1", "S8": "0"}


def test_a_long_name_leaves_the_points_visible(page: Page, new_context: NewContext, server: Server) -> None:
    student(new_context, server, open_class(page, server).code, "W" * 40)
    page.get_by_role("link", name="Grades", exact=True).click()
    points = page.get_by_role("row", name="WWW").get_by_role("cell").last
    expect(points).to_be_in_viewport(ratio=0.99, timeout=GRADING_MS)


def test_grades_explain_a_run_that_does_not_count(page: Page, own_server: Server) -> None:
    open_class(page, own_server)
    api = f"{own_server.url}/api/homework"
    homework = page.request.post(api, data={"title": "Week 3", "lesson": "the-raft-algorithm"}).json()
    assert page.request.post(f"{api}/begin", data={"code": homework["code"], "identity": "Amara"}).ok
    with ZipFile("tests/golden/data-736d5e8.zip") as archive:
        of_another_server = archive.read("traces/finished/an-election.trace.jsonl").decode()
    assert page.request.post(f"{api}/{homework['homework']}/files", data={"text": of_another_server}).ok

    page.goto(f"{own_server.url}/homework/results#{homework['homework']}")
    page.get_by_role("link", name="Gradebook").click()
    expect(StaffPage(page).cells("Amara").last).to_have_text("0", timeout=GRADING_MS)
    StaffPage(page).cells("Amara").last.get_by_role("link").click()
    expect(page.get_by_text("Leader election: Not signed: this server did not sign it")).to_be_visible()
    # The page polls, and would report the server that stops after this test.
    page.close()
