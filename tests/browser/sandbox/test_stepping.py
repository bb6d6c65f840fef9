"""Narrating a run with a clicker."""

from playwright.sync_api import expect

from tests.browser.lab import Lab

WHITEBOARD = """
cluster S1 S2 S3 timing=classroom timers=manual network=manual fsync=0us noop=off variant=backs_up_one_by_one
server S1 term=3 log=1,3,3
server S2 term=3 log=1,3,3
server S3 term=3 log=1,2
"""


def test_a_repair_is_narrated_on_the_projector_and_explained_on_a_phone(new_context, server):
    page = new_context(1280, 720).new_page()
    lab = Lab(page).enter(server.url, WHITEBOARD)
    page.keyboard.press("Shift+P")

    def choose(name, item):
        lab.server(name).click()
        page.get_by_role("menuitem", name=item).click()

    def press(key, headline):
        page.keyboard.press(key)
        expect(lab.headline).to_contain_text(headline)

    choose("S1", "Time out now")
    expect(lab.headline).to_contain_text("S1 asks for votes")
    press("ArrowRight", "S2 voted for S1")
    press("PageDown", "S3 voted for S1")
    press("PageDown", "S1 won")
    indices = lab.logs.locator(".mx-progress:visible")
    expect(indices).to_have_text("matchIndex 0 nextIndex 4")

    choose("S3", "Follow S3")
    for next_index in (3, 2):
        press("PageDown", "S3 refused")
        press("PageDown", "refusal reached S1")
        expect(indices).to_have_text(f"matchIndex 0 nextIndex {next_index}")
    press("PageDown", "S3 discarded")
    press("PageDown", "S1 learned that S3")
    expect(indices).to_have_text("matchIndex 3 nextIndex 4")
    page.keyboard.press("PageDown")
    expect(lab.notices).to_contain_text("Nothing else happens to what you're following")
    press("PageUp", "S3 discarded")
    lab.time.get_by_role("button", name="Stop following").click()
    expect(lab.time.get_by_role("button", name="Follow one thing step by step")).to_be_visible()

    page.keyboard.press("y")
    expect(lab.inspector.get_by_role("tabpanel", name="Why")).to_be_visible()
    expect(lab.logs).to_be_in_viewport(ratio=0.99)
    page.keyboard.press("Shift+P")
    page.set_viewport_size({"width": 375, "height": 667})
    page.locator("#panels").get_by_role("button", name="Why").click()
    expect(lab.inspector.get_by_role("heading", name="Why")).to_be_in_viewport()
    expect(lab.logs).to_be_in_viewport(ratio=0.99)
