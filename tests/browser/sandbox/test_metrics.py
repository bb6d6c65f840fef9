"""The dashboard, in the Metrics tab and for dropped files."""

import re
from pathlib import Path

from playwright.sync_api import Page, expect

from tests.browser.conftest import Server
from tests.browser.lab import Lab
from tests.browser.legibility import illegible

SCRAPES = Path(__file__).parents[2] / "cases" / "metrics" / "etcd-leader-disk-slow"
DROP = """(files) => {
  const dataTransfer = new DataTransfer();
  for (const [name, text] of files) dataTransfer.items.add(new File([text], name));
  dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
}"""


def test_the_background_load_makes_a_slow_disk_visible(page: Page, server: Server) -> None:
    lab = Lab(page).enter(server.url, "cluster S1 S2 S3 fsync=2ms; timeout S1; run 3s; disk S3 fsync=40ms")
    lab.inspector.get_by_role("tab", name="Metrics").click()
    lab.inspector.get_by_role("button", name="Numbers").click()
    latest = lab.inspector.get_by_role("region", name="Time to write to disk").locator("tbody tr").first.locator("td")
    expect(latest).to_have_text(["–", "–", "–"])

    load = lab.inspector.get_by_role("switch", name="Background load")
    load.click()
    expect(load).to_be_checked()
    lab.play.click()
    expect(latest).to_have_text(["2 ms", "2 ms", "40 ms"])


def test_the_charts_share_a_cursor_and_a_click_or_a_key_goes_to_that_moment(page: Page, server: Server) -> None:
    lab = Lab(page).enter(server.url, "cluster S1 S2 S3 load=20; timeout S1; run 4s; crash S1; crash S2; run 4s")
    lab.inspector.get_by_role("tab", name="Metrics").click()
    expect(lab.inspector.locator(".dash h3")).to_contain_text(
        ["Leader stability", "Commit latency", "Elections started per second", "Leader changes per second"]
    )
    expect(lab.inspector.locator(".dash-markers")).to_contain_text("crash S1; crash S2")
    slider = lab.inspector.get_by_role("slider", name="Time in the charts")
    expect(slider).to_have_attribute("aria-valuetext", re.compile("S1 S2 no answer, S3 no known leader"))

    plot = lab.inspector.locator(".dash-plot").first
    before_the_crash = {"x": plot.bounding_box()["width"] * 0.4, "y": 30}
    plot.hover(position=before_the_crash)
    expect(lab.inspector.locator('[data-chart="commits"] .dash-readout')).to_contain_text("20")
    plot.click(position=before_the_crash)
    expect(page.get_by_role("button", name=re.compile("^S1, leader", re.IGNORECASE)).first).to_be_visible()
    slider.press("End")
    expect(page.get_by_role("button", name=re.compile("^S1, leader", re.IGNORECASE))).to_have_count(0)

    lab.inspector.get_by_role("button", name="Settings").click()
    expect(lab.inspector.locator(".dash-settings")).to_contain_text("150 ms to 300 ms")


def test_dropped_scrapes_open_in_the_dashboard_although_their_unread_lines_exceed_the_limit(
    page: Page, server: Server
) -> None:
    Lab(page).enter(server.url, "cluster S1")
    unread = f"go_info{{version='{'1' * 1_000}'}} 1\n" * 3_000
    page.evaluate(DROP, [[path.name, path.read_text() + unread] for path in sorted(SCRAPES.iterdir())])
    page.get_by_role("button", name="m2: time to write to disk rose").click()
    expect(page.locator('[data-chart="disk"] .dash-ends span')).to_have_text(["m2", "m1 m3"])
    expect(page.locator('[data-chart="leader"] .dash-readout')).to_have_text("m2 leads")
    expect(page.locator('[data-chart="elections"]')).to_have_count(0)
    page.get_by_role("button", name="All charts").click()
    expect(page.locator('[data-chart="elections"]')).to_be_visible()
    for width, height in ((1280, 720), (390, 844)):
        page.set_viewport_size({"width": width, "height": height})
        assert not illegible(page)
