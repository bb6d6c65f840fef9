"""The figure of leases in the scenario `whose-clock`."""

from playwright.sync_api import expect

from tests.browser.lab import Lab
from tests.browser.reader import read_on


def test_the_slider_breaks_the_lease_without_touching_the_run(new_context, server):
    page = new_context(1280, 720).new_page()
    lab = Lab(page).open(f"{server.url}/lab?lesson=raft-in-practice&scenario=whose-clock")
    read_on(lab, steps=2)
    lab.lesson.locator(".btn.next").click()
    figure = page.locator(".lease-figure")
    slider, outcome = figure.get_by_role("slider"), figure.get_by_role("status")
    expect(outcome).to_contain_text("Safe")
    lab.expect_paused()
    position = lab.event()
    slider.press("ArrowRight")
    expect(slider).to_have_attribute("aria-valuetext", "clock ×1.1")
    expect(outcome).to_contain_text("Safe")
    slider.press("ArrowRight")
    expect(outcome).to_contain_text("Stale read")
    expect(figure.locator(".lease-key")).to_be_in_viewport(ratio=1)
    assert lab.event() == position
    page.set_viewport_size({"width": 390, "height": 844})
    expect(figure.locator(".lease-key")).to_be_in_viewport(ratio=1)
