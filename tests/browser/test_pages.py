"""The pages that no other smoke test opens load their scripts without an error."""

import pytest
from playwright.sync_api import expect

PATHS = (
    *("/", "/reference", "/own-raft", "/practice", "/practice/self-test", "/practice/who-can-win?level=1&seed=1"),
    *("/recap/first-steps", "/classroom", "/join", "/homework", "/courses", "/grade"),
)


@pytest.mark.smoke("home", "reference", "practice", "recap", "homework")
def test_pages_load_without_errors(page, server):
    for path in PATHS:
        page.goto(server.url + path, wait_until="networkidle")
        expect(page.get_by_role("heading").first).to_be_visible()
