"""The Metrics tab."""

from playwright.sync_api import Page, expect

from tests.browser.conftest import Server
from tests.browser.lab import Lab


def test_the_background_load_makes_a_slow_disk_visible(page: Page, server: Server) -> None:
    lab = Lab(page).enter(server.url, "cluster S1 S2 S3 fsync=2ms; timeout S1; run 3s; disk S3 fsync=40ms")
    lab.inspector.get_by_role("tab", name="Metrics").click()
    fsync = lab.inspector.get_by_role("row").filter(has_text="Disk write")
    expect(fsync.locator('[data-metric="S3.fsync_ms"]')).to_have_text("–")

    load = lab.inspector.get_by_role("switch", name="Background load")
    load.click()
    expect(load).to_be_checked()
    if lab.play.is_visible():
        lab.play.click()
    expect(fsync.locator('[data-metric="S3.fsync_ms"]')).to_have_text("40 ms")
    expect(fsync.locator('[data-metric="S2.fsync_ms"]')).to_have_text("2 ms")

    lab.inspector.get_by_text("Show as table").click()
    expect(lab.inspector.get_by_role("row", name="S3: Disk write")).to_contain_text("40 ms")
