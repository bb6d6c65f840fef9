"""The action buttons and the scrolling of the lesson panel."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import NewContext, Server
from tests.browser.lab import Lab
from tests.browser.legibility import illegible_at_rest
from tests.browser.network import Network
from tests.browser.reader import FastReader, open_step, read_on
from tests.catalogue import built_in_lessons

RUNBOOK = "/lab?lesson=why-consensus-is-hard&scenario=the-runbook"
WRITE_IT = "/lab?lesson=capstone&scenario=write-it"
FIRST = "/lab?lesson=first-steps&scenario=your-first-cluster"


def test_an_action_runs_by_click_or_key_and_then_pauses(page: Page, server: Server) -> None:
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
    assert lab.leader(above=1).id != "S1"
    expect(lab.lesson.get_by_role("button", name="Next")).to_have_class(re.compile("ready"))


def test_the_first_scenario_leads_from_the_home_page_to_the_next_lesson(page: Page, server: Server) -> None:
    page.goto(server.url)
    page.get_by_role("link", name="Begin “Your first cluster”").click()
    lab = Lab(page)
    lab.ready()
    expect(lab.leaders()).to_be_attached()
    open_step(lab, server.url + FIRST, "onward", 8)
    read_on(lab)
    expect(lab.time).to_be_visible()
    lab.lesson.get_by_role("button", name="Solve the problem").click()
    expect(page.locator(".problem")).to_have_attribute("data-state", "open")
    page.get_by_role("link", name="Lesson recap").click()
    page.get_by_role("link", name="Next lesson").click()
    expect(lab.lesson.get_by_role("heading", name="Manual failover: the runbook")).to_be_visible()


def test_pressing_every_action_twice_still_completes_the_scenario(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab?lesson=first-steps&scenario=your-first-cluster")
    assert read_on(lab, twice=True) == page.locator("#lesson .steps > *").count()
    expect(lab.picker).to_contain_text("A")


def test_a_step_can_be_restarted_after_a_manual_action(page: Page, server: Server) -> None:
    lab = open_step(Lab(page), server.url + FIRST, "alone", 6)
    expect(lab.lesson.get_by_role("button", name="Start this step again")).to_be_hidden()
    lab.server(lab.leader().id).click()
    page.keyboard.press("p")
    # The notice has its own button, which replaces the one below the text.
    lab.lesson.locator(".disturbed").get_by_role("button", name="Start this step again").click()
    read_on(lab)


def test_the_lesson_continues_after_playing_in_the_past_and_switching_branch(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab?lesson=first-steps&scenario=your-first-cluster")
    read_on(lab, steps=6)
    lab.lesson.get_by_role("button", name="Next").click()
    lab.next_action.filter(has_text="Go back in time").click()
    expect(lab.next_action).to_contain_text("Start S1 again instead")
    lab.play.click()
    lab.expect_time_to_pass(1.5)
    read_on(lab, steps=1)
    expect(lab.lesson.get_by_text("The lab keeps both versions")).to_be_visible()
    lab.picker.click()
    page.get_by_role("group", name="Branches").get_by_role("button", name=re.compile("^main")).click()
    expect(lab.picker).to_contain_text("main")
    expect(page.locator(".figure-note:visible")).to_have_count(0)
    expect(lab.lesson.get_by_text("Next continues with the new one")).to_be_visible()
    lab.lesson.get_by_role("button", name="Next").click()
    expect(lab.lesson.get_by_role("heading", name="You know the basics")).to_be_visible()
    expect(lab.picker).to_contain_text("A")


def test_a_conclusion_without_a_figure_is_hidden_on_another_branch(page: Page, without_figures: Server) -> None:
    lab = Lab(page).open(f"{without_figures.url}/lab?lesson=first-steps&scenario=your-first-cluster")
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
    expect(end).to_be_hidden()
    expect(lab.lesson.get_by_text("The conclusion is about an earlier moment")).to_be_visible()
    lab.lesson.get_by_role("button", name="Next").click()
    expect(lab.lesson.get_by_role("heading", name="You know the basics")).to_be_visible()
    expect(lab.picker).to_contain_text("A")


def test_the_first_screen_has_few_words_and_controls(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab?lesson=first-steps&scenario=your-first-cluster")
    words = page.evaluate("document.body.innerText.split(/\\s+/).filter((word) => /\\w/.test(word)).length")
    controls = page.locator("a, button, input, select, summary, [role=button], [role=slider]").filter(visible=True)
    assert words <= 80
    # The marks of the steps are one bar, like the timeline.
    assert controls.and_(page.locator(":not(.steps > a + a)")).count() <= 12
    expect(lab.time).to_be_hidden()
    expect(lab.logs).to_be_hidden()


def test_on_a_phone_the_conclusion_is_visible_and_leaves_room_for_the_text(
    new_context: NewContext, server: Server
) -> None:
    page = new_context(390, 844, has_touch=True).new_page()
    lab = Lab(page).open(server.url + RUNBOOK)
    for action in ("Name S5 the leader", "Write x = 1"):
        lab.lesson.get_by_role("button", name=action).tap()
        expect(lab.lesson.get_by_role("button", name=f"Done: {action}")).to_be_attached()
    text, end = lab.lesson.locator(".lesson-body"), lab.lesson.locator(".reveal")
    expect(end).to_be_in_viewport(ratio=1)

    lab.lesson.get_by_role("button", name="Show the whole step").tap()
    lab.settle(lab.lesson)
    text.evaluate("text => text.scrollTo({ top: 0, behavior: 'instant' })")
    read_again = end.evaluate("end => end.getBoundingClientRect().top - end.parentElement.getBoundingClientRect().top")
    assert read_again >= 170, "at least seven lines"
    expect(end).to_be_in_viewport()


def test_on_a_phone_feedback_is_fully_visible(new_context: NewContext, server: Server) -> None:
    page = new_context(390, 844, has_touch=True).new_page()
    lab = Lab(page).open(server.url + RUNBOOK)
    # This reader chooses the first option, which is wrong here.
    read_on(lab, steps=2)
    expect(lab.lesson.locator(".feedback")).to_be_in_viewport(ratio=1)
    lab.settle(lab.lesson)
    expect(lab.lesson.get_by_text("You said: “As soon as the four")).to_be_visible()
    reason, end = (lab.lesson.locator(part).bounding_box() for part in (".feedback", ".reveal"))
    assert end["y"] >= reason["y"] + reason["height"]


def test_on_a_phone_the_verdict_stays_visible_when_the_step_ends(new_context: NewContext, server: Server) -> None:
    page = new_context(390, 844, has_touch=True).new_page()
    lab = Lab(page).open(f"{server.url}/lab?lesson=capstone&scenario=hold-the-line")
    read_on(lab, steps=1)
    lab.settle(lab.lesson)
    expect(lab.lesson.get_by_text("It went differently")).to_be_in_viewport(ratio=1)


def test_an_opened_hint_scrolls_into_view(new_context: NewContext, server: Server) -> None:
    lab = Lab(new_context(1280, 600).new_page()).open(server.url + WRITE_IT)
    lab.lesson.get_by_role("button", name="Hint").click()
    expect(lab.lesson.locator(".hint")).to_be_in_viewport(ratio=1)


def test_logs_show_their_newest_entries_after_several_steps(new_context: NewContext, server: Server) -> None:
    page = new_context(1280, 720).new_page()
    lab = Lab(page).open(f"{server.url}/lab?lesson=why-consensus-is-hard&scenario=one-log-three-views")
    read_on(lab, steps=5)
    expect(lab.logs.locator(".mx-row").last.locator(".cell", has_text="seq").last).to_be_in_viewport(ratio=1)
    expect(lab.logs.get_by_role("button", name="Newest entries")).to_be_hidden()


def test_a_reload_stays_on_the_completed_first_step(page: Page, server: Server) -> None:
    lab = Lab(page).open(server.url + RUNBOOK)
    read_on(lab, steps=1)
    page.reload()
    lab.ready()
    expect(lab.lesson.locator(".btn.next.ready")).to_be_visible()
    expect(lab.lesson.get_by_role("heading", name="Appointed by hand")).to_be_visible()


def test_an_action_pressed_before_the_goals_arrive_keeps_the_learners_place(page: Page, server: Server) -> None:
    network = Network(page)
    network.hold_after('"type":"keyframe"')
    lab = Lab(page).open(server.url + FIRST)
    lab.next_action.click()
    # A busy page receives several frames between two draws, so the first goals that it draws come after the action.
    network.held.remove(network.wait_for(page, '"type":"goals"'))
    network.release()
    expect(lab.lesson.locator(".btn.next.ready")).to_be_visible()
    expect(lab.lesson.get_by_role("heading", name="One server")).to_be_visible()

    page.reload()
    lab.lesson.locator(".btn.next.ready").click()
    expect(lab.lesson.get_by_role("heading", name="One value")).to_be_visible()

    # On returning, the first step is shown until the goals arrive. Its button must not cost the learner their place.
    network.hold_after('"type":"welcome"')
    page.reload()
    lab.lesson.get_by_role("button", name="Play").click()
    network.release()
    expect(lab.lesson.get_by_role("heading", name="One value")).to_be_visible()


def test_lesson_links_open_in_a_new_tab_and_recordings_are_ticked(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab?lesson=capstone&scenario=etcd-beside-the-paper")
    watch = lab.lesson.get_by_role("link", name="Watch etcd")
    with page.expect_popup() as opened:
        watch.click()
    expect(opened.value.get_by_role("heading", name="etcd: a server comes back")).to_be_visible()
    expect(opened.value.get_by_text("No requests yet")).to_be_hidden()
    expect(watch).to_have_class(re.compile(r"\bdone\b"))
    lab.open(server.url + WRITE_IT)
    with page.expect_popup() as opened:
        lab.lesson.get_by_role("link", name="leader election").click()
    expect(opened.value.get_by_role("heading", name="Leader election")).to_be_visible()
    expect(lab.lesson).to_be_visible()


def test_a_step_with_an_immediate_question_starts_scrolled_to_the_top(new_context: NewContext, server: Server) -> None:
    # On this screen the question does not fit below the text.
    page = new_context(390, 700).new_page()
    lab = Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=an-election")
    expect(lab.lesson.get_by_text("Predict before you see it")).to_be_attached()
    lab.settle(lab.lesson)
    assert lab.lesson.locator(".lesson-body").evaluate("text => text.scrollTop") == 0
    lab.lesson.get_by_role("button", name="Read on").click()
    expect(lab.lesson.get_by_role("button", name="Lock in answer")).to_be_in_viewport(ratio=1)


def test_an_action_out_of_order_names_the_first_one_for_beginners(page: Page, server: Server) -> None:
    lab = Lab(page).open(server.url + RUNBOOK)
    lab.lesson.get_by_role("button", name="Write x = 1").click(force=True)
    expect(lab.notices).to_contain_text("First: Name S5 the leader")
    assert lab.leaders().count() == 0


def test_the_next_action_removes_the_notice_of_a_refusal(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab?lesson=raft-in-practice&scenario=one-server-at-a-time")
    for action in ("Make S1 the leader", "Add S4 as a learner"):
        lab.next_action.filter(has_text=action).click()
    lab.lesson.get_by_role("button", name="Skip").click()
    lab.next_action.filter(has_text="Ask S1 to promote it").click()
    notice = lab.notices.get_by_role("listitem").filter(has_text="S4 is still catching up. Wait, then promote it.")
    # A notice under the pointer does not fade by itself.
    notice.dispatch_event("pointerenter")
    lab.lesson.get_by_role("button", name="Next", exact=True).click()
    lab.next_action.filter(has_text="Let S4 catch up").click()
    expect(notice).to_have_count(0)


def test_playing_after_restarting_a_step_forks_a_branch(page: Page, server: Server) -> None:
    lab = Lab(page).open(server.url + WRITE_IT)
    for action in ("Make S1 the leader", "Crash it"):
        lab.lesson.locator(".act.next", has_text=action).click()
        lab.lesson.get_by_role("button", name=f"Done: {action}").wait_for()
    lab.server("S2").click()
    page.keyboard.press("c")
    lab.lesson.locator(".disturbed").get_by_role("button", name="Start this step again").click()
    lab.play.click()
    expect(lab.picker).to_contain_text("A")
    lab.expect_time_to_pass(2)
    expect(lab.server("S1")).not_to_have_accessible_name(re.compile(", down, "))


def test_skipping_an_action_warns_once(page: Page, server: Server) -> None:
    lab = Lab(page).open(server.url + WRITE_IT)
    crash = lab.lesson.get_by_role("button", name="Crash it")
    crash.click()
    expect(lab.notices.get_by_text("“Make S1 the leader” comes first")).to_be_visible()
    expect(lab.server("S1")).not_to_have_accessible_name(re.compile(", down, "))
    crash.click()
    expect(lab.server("S1")).to_have_accessible_name(re.compile(", down, "))


def test_read_on_scrolls_to_a_hidden_conclusion(new_context: NewContext, server: Server) -> None:
    # One press scrolls by at most one page, and at this height the text has two.
    page = new_context(390, 640).new_page()
    lab = Lab(page).open(server.url + RUNBOOK)
    read_on(lab, steps=2)
    lab.settle(lab.lesson)
    lab.lesson.locator(".lesson-body").evaluate("text => text.scrollTo({ top: 0, behavior: 'instant' })")
    more = lab.lesson.get_by_role("button", name="Read on")
    expect(more).to_be_visible()
    text = lab.lesson.locator(".lesson-body").bounding_box()
    assert more.bounding_box()["y"] >= text["y"] + text["height"]
    more.click()
    expect(more).to_be_hidden()
    assert _hidden_below(lab.lesson.locator(".reveal")) <= 0


def test_a_reload_continues_with_the_next_action(page: Page, server: Server) -> None:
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
    lab.lesson.get_by_role("button", name="Show the whole step").click()
    expect(lab.lesson.get_by_role("button", name="Done: Write x = 5")).to_be_visible()


def _hidden_below(end: Locator) -> float:
    """Return how many pixels of an element are below the lesson panel's edge."""
    found: float = end.evaluate(
        "end => end.getBoundingClientRect().bottom - end.closest('.lesson-body').getBoundingClientRect().bottom"
    )
    return found


def test_on_a_phone_the_verdict_is_shown_before_the_conclusion(new_context: NewContext, server: Server) -> None:
    # On this screen the conclusion does not fit below the verdict.
    lab = Lab(new_context(390, 590).new_page()).open(server.url + WRITE_IT)
    read_on(lab, steps=1)
    lab.lesson.get_by_role("button", name="Next", exact=True).click()
    lab.lesson.get_by_role("radio", name="S1 has to come back").check()
    lab.lesson.get_by_role("button", name="Lock in answer").click()
    read_on(lab, steps=1)
    more = lab.lesson.get_by_role("button", name="Read on")
    expect(more).to_be_visible()
    lab.settle(lab.lesson)
    expect(lab.lesson.get_by_text("It went differently")).to_be_in_viewport(ratio=1)
    expect(lab.lesson.locator(".briefly")).to_contain_text("You said: “S1 has to come back”.")
    lab.lesson.locator(".lesson-body").hover()
    lab.page.mouse.wheel(0, 1000)
    expect(more).to_be_hidden()


def test_on_a_phone_the_verdict_is_shown_before_the_next_action(
    new_context: NewContext, without_figures: Server
) -> None:
    # On this screen the next action does not fit below the verdict.
    lab = Lab(new_context(390, 590).new_page()).open(without_figures.url + WRITE_IT)
    read_on(lab, steps=1)
    lab.lesson.get_by_role("button", name="Next", exact=True).click()
    lab.lesson.get_by_role("radio", name="S1 has to come back").check()
    lab.lesson.get_by_role("button", name="Lock in answer").click()
    lab.lesson.get_by_role("button", name="Write x = 1").click()
    following = lab.lesson.locator(".act.next", has_text="Restart S1")
    expect(following).to_be_visible()
    more = lab.lesson.get_by_role("button", name="Read on")
    expect(more).to_be_visible()
    expect(lab.lesson.get_by_text("It went differently")).to_be_in_viewport()
    expect(lab.lesson.locator(".feedback")).to_contain_text("You said: “S1 has to come back”.")
    # Only a user's scrolling stops the panel from finishing its own.
    lab.lesson.locator(".lesson-body").hover()
    lab.page.mouse.wheel(0, 1000)
    expect(more).to_be_hidden()


@pytest.mark.ci_sample("700")
@pytest.mark.parametrize("height", [844, 700])
def test_on_a_phone_a_step_with_many_views_is_read_from_its_start(
    new_context: NewContext, server: Server, height: int
) -> None:
    page = new_context(390, height, reduced_motion="reduce").new_page()
    lab = open_step(Lab(page), server.url + FIRST, "election", 5)
    read_on(lab, steps=1)
    lab.lesson.get_by_role("button", name="Next").click()
    expect(lab.lesson.get_by_text("Two servers are still a majority")).to_be_in_viewport(ratio=1)
    expect(lab.next_action).to_be_in_viewport(ratio=1)
    read_on(lab, steps=1)
    lab.settle(lab.lesson)
    expect(lab.lesson.locator(".reveal")).to_be_in_viewport(ratio=1)
    assert [fault for fault in illegible_at_rest(page) if "#lesson" in fault] == []


def test_a_play_only_action_stays_done_after_a_reload(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab?lesson=raft-in-practice&scenario=from-three-to-five")
    for name in ("Make S1 the leader", "Add S4 and S5", "Let C-old,new commit"):
        lab.lesson.locator(".act.next", has_text=name).click()
    following = lab.lesson.locator(".act.next", has_text="Finish the change")
    expect(following).to_be_visible()
    page.reload()
    lab.ready()
    expect(lab.lesson.get_by_role("button", name="Done: Let C-old,new commit")).to_be_visible()
    expect(following).to_be_visible()


def test_a_paused_action_can_be_resumed_from_the_past(page: Page, server: Server) -> None:
    lab = open_step(Lab(page), server.url + WRITE_IT, "compact", 4)
    # At the lowest speed, the action is still playing when the key is pressed.
    for key in "---":
        page.keyboard.press(key)
    lab.lesson.get_by_role("button", name="Elect S1").click()
    expect(lab.lesson.locator(".act.goes")).to_be_visible()
    page.keyboard.press("Home")
    following = lab.lesson.locator(".act.next")
    expect(following).to_have_text("Go on: see what follows")
    page.keyboard.press("0")
    lab.lesson.get_by_role("button", name="Go on", exact=True).click()
    expect(lab.lesson.get_by_role("button", name="Done: Elect S1")).to_be_visible()
    expect(following).to_contain_text("Cut S3 off")


def test_scrolling_an_element_into_view_does_not_move_the_lab(new_context: NewContext, server: Server) -> None:
    lab = Lab(new_context(390, 600).new_page()).open(server.url + WRITE_IT)
    read_on(lab, steps=2)
    lab.lesson.locator(".lesson-body *").evaluate_all("all => all.forEach(one => one.scrollIntoView())")
    assert lab.page.locator(".topbar").bounding_box()["y"] == 0


def test_on_a_phone_a_recording_links_back_to_its_lesson(new_context: NewContext, server: Server) -> None:
    context = new_context(viewport={"width": 390, "height": 844})
    lab = Lab(context.new_page()).open(f"{server.url}/lab?lesson=capstone&scenario=etcd-beside-the-paper")
    with context.expect_page() as opened:
        lab.lesson.get_by_role("link", name="Watch etcd").click()
    back = opened.value.get_by_role("button", name="Back to the lesson")
    expect(back).to_be_in_viewport()
    with opened.value.expect_event("close"):
        # A closing tab cannot acknowledge Playwright's click.
        back.evaluate("button => setTimeout(() => button.click(), 100)")
    assert context.pages[-1] == lab.page


def test_log_rows_show_the_labels_of_figure_7(page: Page, server: Server) -> None:
    Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=log-repair")
    expect(page.locator(".mx-g[data-server] b")).to_have_text(
        ["S1", *(f"S{number} ({label})" for number, label in enumerate("abcdef", 2))]
    )


def test_an_earlier_step_leads_back_to_the_moment_of_its_figure(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=an-election")
    notes = page.locator(".figure-note:visible")
    read_on(lab, steps=1)
    lab.expect_paused()
    expect(notes.first).to_be_visible()
    moment, texts = lab.event(), notes.all_text_contents()

    lab.lesson.get_by_role("button", name="Next", exact=True).click()
    read_on(lab, steps=1)
    lab.lesson.get_by_role("button", name="Back", exact=True).click()
    expect(lab.lesson.locator(".reveal")).to_contain_text("The ring is the election timer")
    lab.expect_event(moment)
    expect(notes).to_have_text(texts)


def test_a_verdict_and_a_conclusion_are_shown_only_with_their_moments(page: Page, without_figures: Server) -> None:
    lab = Lab(page).open(f"{without_figures.url}/lab?lesson=the-raft-algorithm&scenario=an-election")
    reader = FastReader(page, speed=10)
    feedback, conclusion = lab.lesson.locator(".feedback"), lab.lesson.locator(".reveal")
    again = lab.lesson.get_by_role("button", name="Show it again")
    while (wanted := reader.next_input()) != "answer":
        reader.press(wanted)
    # The explanation of a wrong answer would stay.
    reader.answer(built_in_lessons().lesson("the-raft-algorithm").scenario("an-election").questions[0])
    while (wanted := reader.next_input()) and not lab.lesson.locator(".predict:is(.right, .wrong)").count():
        reader.press(wanted)
    expect(feedback).to_be_visible()
    lab.expect_paused()
    decided = lab.event()

    read_on(lab, steps=1)
    expect(conclusion).to_be_visible()
    lab.lesson.get_by_role("button", name="Next", exact=True).click()
    read_on(lab, steps=1)
    lab.lesson.get_by_role("button", name="Back", exact=True).click()
    expect(again).to_be_visible()
    expect(feedback).to_be_hidden()
    expect(conclusion).to_be_hidden()

    again.click()
    lab.expect_event(decided)
    expect(feedback).to_be_visible()
