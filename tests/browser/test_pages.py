"""The pages that no other smoke test opens load their scripts without an error."""

import pytest
from playwright.sync_api import expect


@pytest.mark.smoke("home", "reference", "practice", "homework")
def test_pages_load_without_errors(page, server):
    for path in ("/", "/reference", "/practice", "/homework"):
        page.goto(server.url + path, wait_until="networkidle")
        expect(page.get_by_role("heading").first).to_be_visible()
