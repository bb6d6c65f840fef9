"""A learner does what the text of a lesson says by pressing its buttons, one after the other, in no hurry."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import NewContext, Server
from tests.browser.lab import Lab
from tests.browser.reader import read_on

RUNBOOK = "/lab?lesson=why-consensus-is-hard&scenario=the-runbook"
WRITE_IT = "/lab?lesson=capstone&scenario=write-it"


def test_an_action_is_done_with_a_click_or_its_key_and_then_time_stands_still(page: Page, server: Server) -> None:
    lab = Lab(page).open(server.url + WRITE_IT)
    lab.lesson.get_by_role("button", name="Make S1 the leader").click()
    expect(lab.lesson.get_by_role("button", name="Done: Make S1 the leader")).to_be_visible()
    lab.expect_paused()
    assert lab.leader().id == "S1"
    before = lab.event()
    lab.expect_paused()
    assert lab.event() == before

    page.keyboard.press("q")
    expect(lab.lesson.get_by_role("button", name="Done: Crash it")).to_be_visible()
    assert lab.leader().id != "S1"
    expect(lab.lesson.get_by_role("button", name="Next")).to_have_class(re.compile("ready"))


def test_who_only_reads_and_presses_what_is_offered_knows_a_leader_a_term_and_a_log(page: Page, server: Server) -> None:
    page.goto(server.url)
    page.get_by_role("link", name="Begin “Your first cluster”").click()
    lab = Lab(page)
    lab.ready()
    expect(lab.leaders()).to_be_attached()
    assert read_on(lab) == page.locator("#lesson .steps i").count()
    expect(lab.time).to_be_visible()
    lab.lesson.get_by_role("button", name="Next scenario").click()
    expect(lab.lesson.get_by_role("heading", name="The runbook and the gap")).to_be_visible()


def test_who_presses_everything_twice_sees_it_again_and_gets_to_the_end(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab?lesson=first-steps&scenario=your-first-cluster")
    assert read_on(lab, twice=True) == page.locator("#lesson .steps i").count()
    expect(lab.picker).to_contain_text("A")


def test_a_step_that_was_spoiled_by_hand_can_be_started_again(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab?lesson=first-steps&scenario=your-first-cluster")
    read_on(lab, steps=5)
    lab.lesson.get_by_role("button", name="Next").click()
    again = lab.lesson.get_by_role("button", name="Start this step again")
    expect(again).to_be_hidden()
    lab.server(lab.leader().id).click()
    page.keyboard.press("c")
    again.click()
    read_on(lab)


def test_who_lets_time_run_in_the_past_and_looks_at_the_old_version_can_go_on(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab?lesson=first-steps&scenario=your-first-cluster")
    read_on(lab, steps=5)
    lab.lesson.get_by_role("button", name="Next").click()
    for action in ("Crash this leader, too", "Go back in time"):
        lab.lesson.locator(".act.next", has_text=action).click()
    lab.play.click()
    lab.expect_time_to_pass(1.5)
    read_on(lab, steps=1)
    end = lab.lesson.get_by_text("The lab keeps both versions")
    expect(end).to_be_visible()
    lab.picker.click()
    page.get_by_role("group", name="Branches").get_by_role("button", name=re.compile("^main")).click()
    expect(lab.picker).to_contain_text("main")
    expect(end).to_be_visible()
    lab.lesson.get_by_role("button", name="Next").click()
    expect(lab.lesson.get_by_role("heading", name="You know the basics")).to_be_visible()
    expect(lab.picker).to_contain_text("A")


def test_the_first_screen_of_a_beginner_is_short(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab?lesson=first-steps&scenario=your-first-cluster")
    words = page.evaluate("document.body.innerText.split(/\\s+/).filter((word) => /\\w/.test(word)).length")
    controls = page.locator("a, button, input, select, summary, [role=button], [role=slider]").filter(visible=True)
    assert words <= 80
    assert controls.count() <= 12
    expect(lab.time).to_be_hidden()
    expect(lab.logs).to_be_hidden()


def test_on_a_phone_the_end_of_a_step_is_shown_whole_and_then_leaves_room_to_read_the_text_again(
    new_context: NewContext, server: Server
) -> None:
    page = new_context(390, 844, has_touch=True).new_page()
    lab = Lab(page).open(server.url + RUNBOOK)
    for action in ("Name S5 the leader", "Write x = 1"):
        lab.lesson.get_by_role("button", name=action).tap()
        expect(lab.lesson.get_by_role("button", name=f"Done: {action}")).to_be_attached()
    text, end = lab.lesson.locator(".lesson-body"), lab.lesson.locator(".reveal")
    expect(end).to_be_in_viewport(ratio=1)

    text.evaluate("text => text.scrollTo({ top: 0, behavior: 'instant' })")
    read_again = end.evaluate("end => end.getBoundingClientRect().top - end.parentElement.getBoundingClientRect().top")
    assert read_again >= 170, "at least seven lines"
    expect(end).to_be_in_viewport()


def test_on_a_phone_the_reason_for_a_verdict_is_shown_whole_and_nothing_covers_it(
    new_context: NewContext, server: Server
) -> None:
    page = new_context(390, 844, has_touch=True).new_page()
    lab = Lab(page).open(server.url + RUNBOOK)
    # This reader chooses the first option, which is wrong here.
    read_on(lab, steps=2)
    expect(lab.lesson.locator(".feedback")).to_be_in_viewport(ratio=1)
    lab.settle(lab.lesson)
    expect(lab.lesson.locator(".opt:visible")).to_have_text([re.compile("As soon as one"), re.compile("Only when")])
    reason, end = (lab.lesson.locator(part).bounding_box() for part in (".feedback", ".reveal"))
    assert end["y"] >= reason["y"] + reason["height"]


def test_on_a_phone_a_verdict_stays_in_sight_when_the_step_ends_with_it(
    new_context: NewContext, server: Server
) -> None:
    page = new_context(390, 844, has_touch=True).new_page()
    lab = Lab(page).open(f"{server.url}/lab?lesson=capstone&scenario=hold-the-line")
    read_on(lab, steps=1)
    lab.settle(lab.lesson)
    expect(lab.lesson.get_by_text("It went differently")).to_be_in_viewport(ratio=1)


def test_a_hint_comes_into_sight_when_it_is_opened(new_context: NewContext, server: Server) -> None:
    lab = Lab(new_context(1280, 600).new_page()).open(server.url + WRITE_IT)
    lab.lesson.get_by_role("button", name="Hint").click()
    expect(lab.lesson.locator(".hint")).to_be_in_viewport(ratio=1)


def test_the_logs_follow_their_newest_entries_when_the_tools_come_in(new_context: NewContext, server: Server) -> None:
    page = new_context(1280, 720).new_page()
    lab = Lab(page).open(f"{server.url}/lab?lesson=why-consensus-is-hard&scenario=one-log-three-views")
    read_on(lab, steps=3)
    expect(lab.logs.locator(".mx-row").last.locator(".cell", has_text="seq").last).to_be_in_viewport(ratio=1)
    expect(lab.logs.get_by_role("button", name="Tail")).to_be_hidden()


def test_a_reload_stays_on_the_first_step_when_it_is_done(page: Page, server: Server) -> None:
    lab = Lab(page).open(server.url + RUNBOOK)
    read_on(lab, steps=1)
    page.reload()
    lab.ready()
    expect(lab.lesson.locator(".btn.next.ready")).to_be_visible()
    expect(lab.lesson.get_by_role("heading", name="Declared by hand")).to_be_visible()


def test_a_side_trip_opens_beside_the_lesson_and_a_recording_is_ticked(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab?lesson=capstone&scenario=etcd-beside-the-paper")
    watch = lab.lesson.get_by_role("link", name="Watch etcd")
    with page.expect_popup() as opened:
        watch.click()
    expect(opened.value.get_by_role("heading", name="etcd: a server comes back")).to_be_visible()
    expect(opened.value.get_by_text("No requests yet")).to_be_hidden()
    expect(watch).to_have_class(re.compile(r"\bdone\b"))
    lab.open(server.url + WRITE_IT)
    with page.expect_popup() as opened:
        lab.lesson.get_by_role("link", name="an election").click()
    expect(opened.value.get_by_role("heading", name="An election")).to_be_visible()
    expect(lab.lesson).to_be_visible()


def test_a_step_that_asks_at_once_begins_with_its_first_line(new_context: NewContext, server: Server) -> None:
    # So low that the question does not fit below the text.
    page = new_context(1280, 560).new_page()
    lab = Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=an-election")
    expect(lab.lesson.get_by_text("Predict before you see it")).to_be_attached()
    lab.settle(lab.lesson)
    assert lab.lesson.locator(".lesson-body").evaluate("text => text.scrollTop") == 0
    lab.lesson.get_by_role("button", name="Read on").click()
    expect(lab.lesson.get_by_role("button", name="Lock in answer")).to_be_in_viewport(ratio=1)


def test_a_beginner_who_presses_the_second_action_first_is_told_which_comes_before(page: Page, server: Server) -> None:
    lab = Lab(page).open(server.url + RUNBOOK)
    lab.lesson.get_by_role("button", name="Write x = 1").click(force=True)
    expect(lab.notices).to_contain_text("First: Name S5 the leader")
    assert lab.leaders().count() == 0


def test_who_begins_a_step_again_and_plays_gets_a_new_run(page: Page, server: Server) -> None:
    lab = Lab(page).open(server.url + WRITE_IT)
    for action in ("Make S1 the leader", "Crash it"):
        lab.lesson.get_by_role("button", name=action, exact=True).click()
        lab.lesson.get_by_role("button", name=f"Done: {action}").wait_for()
    lab.server("S2").click()
    page.keyboard.press("c")
    lab.lesson.get_by_role("button", name="Start this step again").click()
    lab.play.click()
    expect(lab.picker).to_contain_text("A")
    lab.expect_time_to_pass(2)
    expect(lab.server("S1")).not_to_have_accessible_name(re.compile(", down, "))


def test_who_leaves_an_action_out_is_told_and_may_insist(page: Page, server: Server) -> None:
    lab = Lab(page).open(server.url + WRITE_IT)
    read_on(lab, steps=1)
    lab.lesson.get_by_role("button", name="Next").click()
    lab.lesson.get_by_role("radio").first.check()
    lab.lesson.get_by_role("button", name="Lock in answer").click()
    restart = lab.lesson.get_by_role("button", name="Restart S1")
    restart.click()
    expect(lab.notices.get_by_text("“Write x = 1 without S1” comes first")).to_be_visible()
    expect(lab.server("S1")).to_have_accessible_name(re.compile(", down, "))
    restart.click()
    expect(lab.server("S1")).not_to_have_accessible_name(re.compile(", down, "))


@pytest.mark.parametrize(("scenario", "steps"), [("two-generals", 4), ("the-november-storm", 3)])
def test_what_a_step_comes_to_is_in_sight_when_next_leads_on(
    new_context: NewContext, server: Server, scenario: str, steps: int
) -> None:
    page = new_context(1280, 720).new_page()
    lab = Lab(page).open(f"{server.url}/lab?lesson=why-consensus-is-hard&scenario={scenario}")
    end, more = lab.lesson.locator(".reveal"), lab.lesson.get_by_role("button", name="Read on")
    for _ in range(steps):
        read_on(lab, steps=1)
        lab.settle(lab.lesson)
        expect(more).to_be_hidden()
        assert _hidden_below(end) <= 0, end.inner_text()
        lab.lesson.get_by_role("button", name="Next", exact=True).click()


def test_where_the_end_of_a_step_has_no_room_a_button_leads_to_it(new_context: NewContext, server: Server) -> None:
    page = new_context(1280, 480).new_page()
    lab = Lab(page).open(server.url + RUNBOOK)
    read_on(lab, steps=1)
    lab.settle(lab.lesson)
    lab.lesson.locator(".lesson-body").evaluate("text => text.scrollTo({ top: 0, behavior: 'instant' })")
    more = lab.lesson.get_by_role("button", name="Read on")
    expect(more).to_be_visible()
    more.click()
    expect(more).to_be_hidden()
    assert _hidden_below(lab.lesson.locator(".reveal")) <= 0


def test_who_loads_the_page_again_goes_on_with_the_next_action(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab?lesson=first-steps&scenario=your-first-cluster")
    read_on(lab, steps=2)
    lab.lesson.get_by_role("button", name="Next").click()
    lab.lesson.get_by_role("button", name="Add a second server").click()
    third = lab.lesson.locator(".act.next", has_text="Add a third server")
    expect(third).to_be_visible()
    page.reload()
    lab.ready()
    expect(lab.lesson.get_by_role("button", name="Done: Add a second server")).to_be_visible()
    third.click()
    expect(lab.lesson.locator(".btn.next.ready")).to_be_visible()
    page.reload()
    expect(lab.lesson.get_by_role("heading", name="One is not enough")).to_be_visible()
    expect(lab.lesson.get_by_text("they copy the leader's log")).to_be_visible()
    lab.lesson.get_by_role("button", name="Back", exact=True).click()
    expect(lab.lesson.get_by_role("button", name="Done: Write x = 5")).to_be_visible()


def _hidden_below(end: Locator) -> float:
    """How much of the end of a text lies below the edge of its panel."""
    found: float = end.evaluate(
        "end => end.getBoundingClientRect().bottom - end.closest('.lesson-body').getBoundingClientRect().bottom"
    )
    return found


def test_on_a_phone_a_verdict_is_seen_before_the_next_button(new_context: NewContext, server: Server) -> None:
    lab = Lab(new_context(390, 700).new_page()).open(server.url + WRITE_IT)
    read_on(lab, steps=1)
    lab.lesson.get_by_role("button", name="Next", exact=True).click()
    lab.lesson.get_by_role("radio", name="S1 has to come back").check()
    lab.lesson.get_by_role("button", name="Lock in answer").click()
    lab.lesson.get_by_role("button", name="Write x = 1 without S1").click()
    following = lab.lesson.locator(".act.next", has_text="Restart S1")
    expect(following).to_be_visible()
    more = lab.lesson.get_by_role("button", name="Read on")
    expect(more).to_be_visible()
    expect(lab.lesson.get_by_text("It went differently")).to_be_in_viewport()
    expect(lab.lesson.locator(".feedback")).to_contain_text("You said: “S1 has to come back”.")
    following.scroll_into_view_if_needed()
    expect(more).to_be_hidden()


def test_a_button_that_only_lets_time_run_keeps_its_tick_after_a_reload(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab?lesson=capstone&scenario=the-careless-voter")
    read_on(lab, steps=1)
    lab.lesson.get_by_role("button", name="Next", exact=True).click()
    lab.lesson.get_by_role("button", name="Skip").click()
    for name in ("Crash S1", "Let S3 commit an entry"):
        lab.lesson.locator(".act.next", has_text=name).click()
    following = lab.lesson.locator(".act.next", has_text="Restart S1")
    expect(following).to_be_visible()
    page.reload()
    lab.ready()
    expect(lab.lesson.get_by_role("button", name="Done: Let S3 commit an entry")).to_be_visible()
    expect(following).to_be_visible()


def test_the_button_of_a_paused_action_lets_it_go_on_from_wherever_the_reader_looks(page: Page, server: Server) -> None:
    lab = Lab(page).open(server.url + WRITE_IT)
    read_on(lab, steps=1)
    lab.lesson.get_by_role("button", name="Next", exact=True).click()
    lab.lesson.get_by_role("button", name="Skip").click()
    lab.lesson.get_by_role("button", name="Write x = 1 without S1").click()
    expect(lab.lesson.locator(".act.goes")).to_be_visible()
    page.keyboard.press("Home")
    following = lab.lesson.locator(".act.next")
    expect(following).to_have_text(re.compile("^Go on: Write x"))
    lab.lesson.get_by_role("button", name="Go on", exact=True).click()
    expect(lab.lesson.get_by_role("button", name="Done: Write x = 1 without S1")).to_be_visible()
    expect(following).to_contain_text("Restart S1")


def test_the_lab_stays_in_place_when_the_browser_scrolls_to_something(new_context: NewContext, server: Server) -> None:
    lab = Lab(new_context(390, 600).new_page()).open(server.url + WRITE_IT)
    read_on(lab, steps=2)
    lab.lesson.locator(".lesson-body *").evaluate_all("all => all.forEach(one => one.scrollIntoView())")
    assert lab.page.locator(".topbar").bounding_box()["y"] == 0


def test_a_recording_leads_back_to_its_lesson_on_a_phone(new_context: NewContext, server: Server) -> None:
    context = new_context(390, 844)
    lab = Lab(context.new_page()).open(f"{server.url}/lab?lesson=capstone&scenario=etcd-beside-the-paper")
    with context.expect_page() as opened:
        lab.lesson.get_by_role("link", name="Watch etcd").click()
    back = opened.value.get_by_role("button", name="Back to the lesson")
    expect(back).to_be_in_viewport()
    with opened.value.expect_event("close"):
        # a tab that closes cannot confirm the click
        back.evaluate("button => setTimeout(() => button.click(), 100)")
    assert context.pages[-1] == lab.page
