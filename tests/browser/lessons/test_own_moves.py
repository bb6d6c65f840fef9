"""Lesson actions that the learner does with gestures, and steps that leave the way to them."""

import re

from playwright.sync_api import expect

from tests.browser.lab import Lab
from tests.browser.reader import open_step, read_on
from tests.browser.stage import Stage


def open_scenario(new_context, server, lesson, scenario):
    page = new_context(1280, 720, reduced_motion="reduce").new_page()
    lab = Lab(page).open(f"{server.url}/lab?lesson={lesson}&scenario={scenario}")
    return lab, Stage(lab)


def test_a_crash_by_hand_gets_its_tick_and_plays_on(new_context, server):
    lab, stage = open_scenario(new_context, server, "first-steps", "your-first-cluster")
    read_on(lab, steps=4)
    lab.lesson.locator(".btn.next.ready").click()
    expect(lab.lesson.locator(".gesture")).to_have_text("Crash the leader Click S1, then Crash.")
    expect(lab.next_action).to_have_text("Do it for me: Crash the leader")
    stage.act("S1", "Crash")
    expect(lab.lesson.locator(".reveal")).to_contain_text("A follower heard nothing")
    expect(lab.lesson.locator("button.act.done")).to_have_text("Crash the leader")
    expect(lab.lesson.get_by_text("You also did")).to_be_hidden()


def test_a_partition_can_be_dragged_piece_by_piece(new_context, server):
    lab, stage = open_scenario(new_context, server, "why-consensus-is-hard", "the-november-storm")
    gesture = lab.lesson.locator(".gesture")
    stage.drag_away("S1")
    expect(stage.side("S1")).to_be_visible()
    expect(gesture).to_contain_text("Drag S1 away, then S2 next to it.")
    stage.drag("S2", "S1")
    expect(lab.next_action).to_have_text("Name S2 on one side")
    expect(gesture).to_be_empty()
    expect(lab.lesson.get_by_text("You also did")).to_be_hidden()
    read_on(lab, steps=1)
    expect(lab.lesson.locator(".reveal")).to_contain_text("Term 1 now has two leaders")


def test_an_attack_of_ones_own_reaches_the_goal_and_the_lesson_goes_on(new_context, server):
    lab, stage = open_scenario(new_context, server, "capstone", "the-careless-voter")
    read_on(lab, steps=1)
    lab.lesson.locator(".btn.next.ready").click()
    expect(lab.lesson.locator(".move-count")).to_have_text("Your moves: 0. One solution takes 5.")
    expect(lab.lesson.locator("button.act")).to_have_count(0)
    stage.drag_away("S2")
    stage.write()
    lab.page.keyboard.press("Space")
    expect(lab.client.locator(".ok").last).to_have_attribute("title", re.compile("^index 3"))
    lab.page.keyboard.press("Space")
    lab.expect_paused()
    stage.drag("S3", "S2")
    stage.act("S2", "Time out now")
    expect(lab.lesson.locator(".move-count")).to_contain_text("Your moves: 4.")
    lab.page.keyboard.press("Space")
    # Playback stops at the first violation.
    expect(lab.lesson.locator(".lh .num")).to_have_text("1 of 2")
    lab.expect_paused()
    lab.page.keyboard.press("Space")
    expect(lab.lesson.locator(".reveal")).to_contain_text("Your attack had three parts")
    expect(lab.lesson.get_by_text("You also did")).to_be_hidden()


def test_the_solution_comes_after_the_last_hint(new_context, server):
    lab, _ = open_scenario(new_context, server, "capstone", "the-careless-voter")
    read_on(lab, steps=1)
    lab.lesson.locator(".btn.next.ready").click()
    for _ in range(3):
        expect(lab.lesson.locator("button.act")).to_have_count(0)
        lab.lesson.locator(":is(.hints, .lesson-nav) > .hintb").click()
    read_on(lab, steps=1)
    expect(lab.lesson.locator(".reveal")).to_contain_text("Your attack had three parts")


def test_a_stray_crash_is_not_mistaken_for_the_crash_of_the_leader(new_context, server):
    lab, stage = open_scenario(new_context, server, "first-steps", "your-first-cluster")
    read_on(lab, steps=4)
    lab.lesson.locator(".btn.next.ready").click()
    stage.act("S3", "Crash")
    stage.act("S1", "Crash")
    expect(lab.lesson).to_contain_text("You also did “Crash S3”.")


def test_a_plan_that_can_no_longer_succeed_says_so_until_it_is_undone(new_context, server):
    lab, _ = open_scenario(new_context, server, "the-raft-algorithm", "only-your-own-term")
    read_on(lab, steps=1)
    lab.lesson.locator(".btn.next.ready").click()
    note = lab.lesson.locator(".late:visible")
    lab.lesson.locator('[data-move="write"]').click()
    expect(note).to_have_text("Too late: another log has changed, or there was a second election. Undo or start again.")
    lab.lesson.get_by_role("button", name="Undo").click()
    expect(note).to_have_count(0)


def test_a_refusal_leaves_its_remedy_free_and_going_on_stops_by_itself(new_context, server):
    address = f"{server.url}/lab?lesson=raft-in-practice&scenario=one-server-at-a-time"
    lab = open_step(Lab(new_context(1280, 720).new_page()), address, "replace", 6)

    def move(kind, target):
        lab.lesson.locator(f'[data-move="{kind}"]').click()
        lab.page.get_by_role("menuitem", name=target).click()

    move("learner", "Add S5")
    move("promote", "Promote S5")
    notice = lab.notices.get_by_role("listitem").filter(has_text="S5 is still catching up. Wait, then promote it.")
    notice.dispatch_event("pointerenter")
    covered = notice.evaluate("""(notice) => [...document.querySelectorAll("#lesson button")].filter((button) => {
      const [a, b] = [notice, button].map((node) => node.getBoundingClientRect());
      return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    }).map((button) => button.textContent)""")
    assert covered == []

    lab.lesson.locator(".move-controls").get_by_role("button", name="Go on").click()
    expect(notice).to_have_count(0)
    lab.expect_paused()
