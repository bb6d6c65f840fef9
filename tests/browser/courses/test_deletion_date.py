"""The instructor sees when grades will be deleted."""

from __future__ import annotations

import re

from playwright.sync_api import expect

from tests.browser.classes import open_class

NOTICE = re.compile(r"can be deleted from \w+ \d+, \d{4}, [A-Z]{3}\S*\.")


def test_every_page_with_grades_shows_the_deletion_date(page, own_server):
    open_class(page, own_server)
    expect(page.get_by_text(NOTICE)).to_be_visible()
    page.get_by_role("link", name="Grades", exact=True).click()
    expect(page.get_by_text(re.compile(r"kept until \w+ \d+, \d{4}"))).to_be_visible()

    homework = {"title": "Week 3", "lesson": "the-raft-algorithm"}
    assert page.request.post(f"{own_server.url}/api/homework", data=homework).ok
    page.goto(f"{own_server.url}/classroom")
    expect(page.get_by_text("kept until")).to_have_count(2)
    page.get_by_role("link", name="Week 3").click()
    expect(page.get_by_text(NOTICE)).to_be_visible()
