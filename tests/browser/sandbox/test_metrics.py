"""The Metrics tab."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Server
from tests.browser.lab import Lab


@pytest.mark.exhaustive
def test_the_background_load_makes_a_slow_disk_visible(page: Page, server: Server) -> None:
    lab = Lab(page).enter(server.url, "cluster S1 S2 S3 fsync=2ms; timeout S1; run 3s; disk S3 fsync=40ms")
    lab.inspector.get_by_role("tab", name="Metrics").click()
    lab.inspector.get_by_text("Each server, and more metrics").click()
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


INCIDENT = "cluster S1 S2 S3 load=20; timeout S1; run 4s; crash S1; crash S2; run 4s"


def open_charts(page: Page, server: Server):
    lab = Lab(page).enter(server.url, INCIDENT)
    lab.inspector.get_by_role("tab", name="Metrics").click()
    return lab, lab.inspector.get_by_role("slider", name="Time in the charts")


def test_four_charts_share_a_cursor_and_a_click_goes_to_that_moment(page: Page, server: Server) -> None:
    lab, plot = open_charts(page, server)
    expect(lab.inspector.locator(".mcharts h3")).to_have_text(
        ["Leader stability", "Commit latency", "Election frequency", "Snapshot rate"]
    )
    expect(lab.inspector.locator(".mchart:visible")).to_have_count(4)
    expect(lab.inspector.locator(".mc-marks")).to_contain_text("crash S1; crash S2")
    led, elections = (lab.inspector.locator(f'[data-reading="{name}"]') for name in ("led_percent", "elections"))
    expect(led).to_have_text("0%")
    expect(elections).not_to_have_text("0")

    before_the_crash = {"x": plot.bounding_box()["width"] * 0.4, "y": 30}
    plot.hover(position=before_the_crash)
    expect(led).to_have_text("100%")
    expect(elections).to_have_text("0")
    expect(plot).to_have_attribute("aria-valuetext", re.compile("Leader stability 0%"))

    plot.click(position=before_the_crash)
    expect(plot).to_have_attribute("aria-valuetext", re.compile("Leader stability 100%"))
    expect(page.get_by_role("button", name=re.compile("^S1, leader", re.IGNORECASE)).first).to_be_visible()
    plot.press("End")
    expect(plot).to_have_attribute("aria-valuetext", re.compile("Leader stability 0%"))


@pytest.mark.exhaustive
def test_a_row_of_the_table_adds_a_chart_for_each_server(page: Page, server: Server) -> None:
    lab, _ = open_charts(page, server)
    lab.inspector.get_by_text("Each server, and more metrics").click()
    expect(lab.inspector.get_by_role("row", name="Election timeout")).to_contain_text("150 ms to 300 ms")
    lab.inspector.get_by_role("button", name="Elections started").click()
    expect(lab.inspector.locator(".mc-strip")).to_have_text(["S10", "S20", re.compile("S3[1-9]")])
