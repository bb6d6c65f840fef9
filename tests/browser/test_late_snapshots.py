"""`late_snapshots.js` depends on Playwright's internals, so an upgrade could switch it off unnoticed."""

import pytest
from playwright.sync_api import expect


def test_a_short_wait_takes_no_snapshot_and_leaves_the_page_as_it_was(page):
    page.set_content("<h1>Raft</h1><button hidden>Play</button>")
    with pytest.raises(AssertionError) as failure:
        expect(page.locator("button")).to_be_visible(timeout=300)
    assert 'heading "Raft"' not in str(failure.value)
    assert page.locator("h1").evaluate("() => '_stableRafCount' in {}") is False
