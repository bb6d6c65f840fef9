"""The drawings of the chapters' arguments, used by keyboard, on a phone and on paper."""

import pytest
from playwright.sync_api import expect


def open_chapter(page, server, lesson):
    # Without its frame, the page does not spend time on the lab's figures.
    page.route("**/picture", lambda route: route.fulfill(body=""))
    page.goto(f"{server.url}/chapter/{lesson}")
    return lambda name: page.locator(f'[data-drawing="{name}"]')


@pytest.mark.slow
def test_only_a_booking_of_an_earlier_term_can_be_lost(new_context, server):
    page = new_context(1280, 720).new_page()
    find = open_chapter(page, server, "the-raft-algorithm")
    own = find("winner-log")
    expect(own.locator(".outcome:visible")).to_have_count(0)
    own.get_by_role("radio", name="last term 5, 3 entries").click()
    expect(own.get_by_role("status").first).to_contain_text("No such log exists.")
    page.keyboard.press("ArrowRight")
    expect(own.get_by_role("radio", name="last term 5, 4 entries has it")).to_be_focused()
    expect(own.locator(".drawing-log").last).to_contain_text("booking")
    expect(own.locator(".outcome:visible")).to_have_count(2)
    logs, grid = own.locator(".drawing-log").last.bounding_box(), own.get_by_role("table").bounding_box()
    assert logs["x"] >= grid["x"] + grid["width"]
    own.get_by_role("button", name="Fill in the rest").click()
    expect(own.get_by_text("So there's no first leader that lacks it")).to_be_visible()

    earlier = find("winner-log-earlier-term")
    earlier.get_by_role("radio", name="last term 3, 3 entries").click()
    expect(earlier.get_by_role("status").first).to_contain_text("This is Figure 8.")
    expect(earlier.locator(".drawing-log").last).not_to_contain_text("booking")
    earlier.get_by_role("button", name="its own term 4").click()
    expect(earlier.get_by_role("status").first).to_contain_text("The voter says no")

    history = find("entry-history")
    history.get_by_role("radio", name="S5, index 4, term 3").hover()
    expect(history.get_by_role("status")).to_contain_text("is on S3, S5.")
    expect(history.locator(".entry")).to_have_count(8)

    check = find("consistency-check")
    expect(check.get_by_role("status")).to_contain_text("S3 refuses.")
    check.get_by_role("radio", name="Send entry 4").click()
    expect(check.get_by_role("status")).to_contain_text("S3 accepts and replaces")
    expect(check.get_by_role("row", name="S3 after").locator(".tile")).to_have_text(["1", "1", "2", "2"])

    figure_8 = find("figure-8")
    for name in ("Continue", "Continue", "Let S1 copy its new entry first"):
        figure_8.get_by_role("button", name=name).click()
    expect(figure_8.locator("li:visible")).to_contain_text("That entry is committed")
    expect(figure_8.get_by_role("button", name="Start again")).to_be_focused()

    page.emulate_media(media="print")
    expect(earlier.locator(".outcome:visible")).to_have_count(15)
    expect(find("figure-8").locator("svg:visible")).to_have_count(5)


@pytest.mark.slow
def test_no_choice_of_outcomes_avoids_the_contradiction_of_flp(new_context, server):
    page = new_context(390, 844).new_page()
    find = open_chapter(page, server, "why-consensus-is-hard")
    starts = find("flp-start")
    expect(starts).to_be_hidden()
    page.get_by_role("heading", name="The proof of FLP").click()
    starts.get_by_role("button", name="Crash S3").click()
    expect(starts.get_by_role("status")).to_contain_text("Some starting state must be open.")
    starts.get_by_role("button", name="B: Start 4").click()
    expect(starts.get_by_role("status")).to_contain_text("no contradiction")
    starts.get_by_role("button", name="Crash S4").click()
    expect(starts.get_by_role("status")).to_contain_text("Some starting state must be open.")

    swap = find("flp-swap")
    swap.get_by_role("button", name="Continue").focus()
    for _ in range(3):
        page.keyboard.press("Enter")
    expect(swap.locator("li:visible")).to_contain_text("so s also happens at P")
    expect(swap.get_by_role("button", name="Start again")).to_be_focused()
    assert page.evaluate("document.documentElement.scrollWidth") == 390

    # A link unfolds its optional part, which has its own question. Printing unfolds the others.
    page.evaluate("location.hash = 'two-phase-commit'")
    expect(page.get_by_role("heading", name="Why two-phase commit blocks")).to_be_in_viewport()
    page.get_by_text("“I said no.”").click()
    expect(page.get_by_text("Right. A commit needs every archive's yes")).to_be_visible()
    expect(find("register")).to_be_hidden()
    page.evaluate("dispatchEvent(new Event('beforeprint'))")
    expect(find("register")).to_be_visible()
