"""Actions that only set the scene start by themselves, but only for a learner who is going through the steps."""

from playwright.sync_api import expect

from tests.browser.lab import Lab
from tests.browser.reader import read_on


def test_the_scene_is_set_after_next_and_not_again_after_a_reload(new_context, server):
    page = new_context(390, 844, reduced_motion="reduce").new_page()
    lab = Lab(page).open(f"{server.url}/lab?lesson=why-consensus-is-hard&scenario=you-are-the-network")
    expect(lab.lesson.locator(".predict.open")).to_be_visible()
    assert lab.event() == 0
    lab.lesson.get_by_role("button", name="Skip").click()
    expect(lab.next_action).to_have_text("Deliver S1's entry to S2")

    read_on(lab, steps=1)
    lab.lesson.locator(".btn.next.ready").click()
    expect(lab.next_action).to_have_text("Hold its entry until S2 and S3 time out")
    expect(lab.lesson.get_by_text("One delivery settled it.")).to_be_in_viewport()
    position = lab.event()

    page.reload()
    lab.ready()
    expect(lab.next_action).to_have_text("Hold its entry until S2 and S3 time out")
    assert lab.event() == position
