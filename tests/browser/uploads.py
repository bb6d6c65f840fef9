"""Helpers for opening a script, a trace or a log in the lab."""

from __future__ import annotations

from playwright.sync_api import Page, expect

from tests.browser.conftest import Watch
from tests.browser.lab import Lab

SCRIPT = "cluster S1 S2 S3 seed=7\ntimeout S1\nrun 1s\nclient c1 put x 1\nrun 1s\n"


def another_room(page: Page, before: str) -> None:
    """Wait until the page has loaded another room."""
    expect(page).not_to_have_url(before)
    # The URL changes just before the page reloads, so the old room may still be on screen.
    page.wait_for_function("performance.getEntriesByType('navigation')[0].name === location.href")
    Lab(page).ready()


def refused(watch: Watch) -> None:
    """Ignore the console errors for expected 422 responses."""
    watch.errors[:] = [said for said in watch.errors if "status of 422" not in said]


def drop(page: Page, name: str, text: str) -> None:
    """Drop a file on the lab."""
    transfer = page.evaluate_handle(
        "([name, text]) => { const t = new DataTransfer(); t.items.add(new File([text], name)); return t; }",
        [name, text],
    )
    page.dispatch_event("main", "dragover", {"dataTransfer": transfer})
    expect(page.get_by_text("Drop a Raft script, a trace, logs or etcd's metrics to open them")).to_be_visible()
    page.dispatch_event("main", "drop", {"dataTransfer": transfer})
