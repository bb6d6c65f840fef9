"""The lab plays forecasts like other steps, and pauses and resumes a run in a hidden tab."""

from __future__ import annotations

import json
import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Server
from tests.browser.lab import Lab
from tests.browser.network import Network

CLUSTER = "cluster S1 S2 S3 S4 S5 seed=7 timing=classroom\nrun until leader != none within 60s\n"
RECORD = """(time) => {
  const axis = time.querySelector('[role="slider"][aria-label="Time"]');
  window.shown = [];
  const observer = new MutationObserver(() => shown.push(Number(axis.ariaValueNow)));
  observer.observe(axis, { attributeFilter: ["aria-valuenow"] });
}"""


@pytest.fixture
def forecasting(page: Page, server: Server) -> tuple[Lab, Network]:
    """Play a sandbox until its first forecast has arrived."""
    network = Network(page)
    lab = Lab(page).enter(server.url, CLUSTER)
    lab.play.click()
    next_frame(lab, network, "forecast")
    return lab, network


def next_frame(lab: Lab, network: Network, kind: str, start: int | None = None) -> dict:
    """Wait for the server's next frame of a type, or for the first one from index `start` on."""
    start = len(network.seen) if start is None else start
    return json.loads(network.wait_for(lab.page, f'"type":"{kind}"', start, network.seen))


def expect_same_after_reload(lab: Lab) -> None:
    """Pause, and check that a new page shows the same cluster."""

    def picture() -> list[object]:
        lab.expect_paused()
        return [lab.event(), lab.stage.locator(".node").evaluate_all("all => all.map((one) => one.ariaLabel)")]

    lab.pause.click()
    before = picture()
    lab.page.reload()
    lab.ready()
    assert picture() == before


def test_forecasts_are_played_step_by_step_until_an_action(forecasting: tuple[Lab, Network]) -> None:
    lab, network = forecasting
    lab.time.evaluate(RECORD)
    next_frame(lab, network, "forecast")
    lab.expect_time_to_pass(0.5)
    shown = lab.page.evaluate("shown")
    assert shown == sorted(shown)
    assert len(set(shown)) > 3
    start = len(network.seen)
    lab.right_click("S5")
    lab.page.get_by_role("menuitem", name="Crash C").click()
    accepted = next_frame(lab, network, "accepted", start)
    assert next_frame(lab, network, "forecast_end", start)["position"] < accepted["position"]
    expect(lab.stage.get_by_role("button", name=re.compile("^S5.*down"))).to_be_visible()
    expect_same_after_reload(lab)


def test_steps_played_past_a_delayed_action_are_taken_back(forecasting: tuple[Lab, Network]) -> None:
    lab, network = forecasting
    leader = lab.leader()
    lab.right_click(leader.id)
    next_frame(lab, network, "forecast")
    network.hold()
    received = [json.loads(frame) for frame in network.seen]
    lab.page.get_by_role("menuitem", name="Crash C").click()
    network.wait_for(lab.page, '"type":"forecast_end"')
    lab.expect_event(max(step["position"] for frame in received for step in frame.get("steps", [])))
    network.release()
    lab.leader(above=leader.term)
    expect_same_after_reload(lab)


def test_a_connection_lost_during_a_forecast_resumes(forecasting: tuple[Lab, Network]) -> None:
    lab, network = forecasting
    lab.expect_time_to_pass(1)
    network.socket.close(code=1011)
    expect(lab.page.locator(".session")).to_have_attribute("data-state", "lost")
    expect(lab.page.locator(".session")).not_to_have_attribute("data-state", "lost")
    lab.expect_time_to_pass(2)
    expect_same_after_reload(lab)


def test_a_run_in_a_hidden_tab_pauses_and_continues(page: Page, server: Server) -> None:
    show = """(hidden) => {
      Object.defineProperty(document, "hidden", { value: hidden, configurable: true });
      document.dispatchEvent(new Event("visibilitychange"));
    }"""
    # Headless pages are always visible, and the wait is shortened for this page alone.
    page.add_init_script("const wait = setTimeout; window.setTimeout = (does, ms) => wait(does, ms === 30000 ? 1 : ms)")
    lab = Lab(page).enter(server.url, CLUSTER)
    lab.play.click()
    lab.expect_time_to_pass(0.2)
    page.evaluate(show, True)
    lab.expect_paused()
    page.evaluate(show, False)
    lab.expect_time_to_pass(0.2)
    expect(lab.notices.get_by_role("listitem")).to_have_count(0)
