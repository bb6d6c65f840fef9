"""Answering each kind of question with the mouse and the keyboard, and the feedback that follows."""

from __future__ import annotations

import re
from functools import partial
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import NewContext, Server
from tests.browser.lab import Lab
from tests.browser.reader import read_on
from tests.browser.stage import Stage

PHONE = {"width": 390, "height": 844}


def open_scenario(page: Page, server: Server, scenario: str) -> Lab:
    return Lab(page).open(f"{server.url}/lab?lesson=every-kind&scenario={scenario}")


def question(lab: Lab) -> Locator:
    return lab.lesson.get_by_role("group", name=re.compile(r"\?$|\.$")).first


def lock_in(lab: Lab) -> None:
    lab.lesson.get_by_role("button", name="Lock in answer").click()
    expect(lab.lesson.get_by_text("Your answer is locked")).to_be_visible()


def expect_offline(lab: Lab, folder: Path, text: str) -> Locator:
    """Check that the room's offline page shows a text in the current step's question, and return its lesson panel."""
    step = lab.lesson.locator(".steps > *").evaluate_all("all => all.findIndex((one) => one.matches('.c'))")
    lesson = lab.open_offline_page(folder).lesson
    for at in range(step):
        lesson.get_by_role("button", name="Next").click()
        expect(lesson.locator(".steps > *").nth(at + 1)).to_contain_class("c")
    expect(lesson.locator(".predict")).to_contain_text(text)
    return lesson


def expire(lab: Lab, key: str) -> None:
    lab.page.keyboard.press(key)
    lab.page.keyboard.press("e")


def test_a_server_is_picked_on_the_stage_and_the_deciding_rule_is_shown(page: Page, kinds: Server) -> None:
    lab = open_scenario(page, kinds, "pick-a-server")
    expect(lab.lesson.get_by_text("Make your choice before you see it")).to_be_visible()
    expect(lab.server("S2")).to_have_accessible_name(re.compile("may be picked$"))
    lab.server("S2").click()
    expect(lab.server("S2")).to_have_accessible_name(re.compile("your pick$"))
    expect(lab.lesson.get_by_role("radio", name="S2")).to_be_checked()
    expect(lab.stage.get_by_role("group", name="Your pick")).to_be_hidden()
    lock_in(lab)
    expire(lab, "3")
    lab.play.click()
    expect(lab.lesson.get_by_text("It went differently")).to_be_visible()
    expect(lab.lesson.get_by_text("S2 has nothing that S3 lacks")).to_be_visible()
    decided = lab.lesson.get_by_role("group", name="What decided it")
    expect(decided).to_contain_text("S1 refused to vote for S3 in term 3")
    decided.get_by_text("The rule behind it").click()
    expect(decided.get_by_role("listitem").last).to_contain_text(
        "No: Is the candidate's log at least as up to date? its last entry is (term 1, index 1), older than"
    )
    decided.get_by_role("button", name="Event 5").click()
    expect(lab.inspector.get_by_role("heading", name="S1 refused to vote for S3 in term 3")).to_be_visible()


def test_a_server_is_picked_by_its_number(page: Page, kinds: Server) -> None:
    lab = open_scenario(page, kinds, "pick-a-server")
    page.keyboard.press("2")
    page.keyboard.press("1")
    expect(lab.lesson.get_by_role("radio", name="S1")).to_be_checked()
    lab.lesson.get_by_role("radio", name="S1").focus()
    page.keyboard.press("Enter")
    expect(lab.lesson.get_by_text("Your answer is locked")).to_be_visible()
    expire(lab, "3")
    page.keyboard.press("Space")
    expect(lab.lesson.get_by_text("You were right")).to_be_visible()


def test_space_plays_while_a_locked_answer_still_has_the_focus(page: Page, kinds: Server) -> None:
    lab = open_scenario(page, kinds, "pick-a-server")
    page.keyboard.press("1")
    lock_in(lab)
    expire(lab, "3")
    # A real key reaches the disabled button only on a busy machine, before the browser has moved the focus.
    lab.lesson.get_by_role("radio", name="S1").dispatch_event("keydown", {"key": " ", "bubbles": True})
    expect(lab.lesson.get_by_text("You were right")).to_be_visible()


def test_an_entry_is_picked_in_the_logs(page: Page, kinds: Server, tmp_path: Path) -> None:
    lab = open_scenario(page, kinds, "pick-an-entry")
    expire(lab, "1")
    lab.faster()
    lab.play.click()
    lab.leader()
    # The run resumes after the answer, and the crash must come before the disk is done.
    lab.set_speed("0.1")
    Stage(lab).write()
    expect(lab.lesson.get_by_text("Nothing picked yet")).to_be_visible()
    row = lab.logs.get_by_role("row", name=re.compile("^S1, "))
    other = lab.logs.get_by_role("row", name=re.compile("^S2, "))
    expect(row.get_by_role("gridcell", name=re.compile("^index 2.*may be picked$"))).to_be_visible()
    expect(other.get_by_role("gridcell", name=re.compile("^index 2"))).not_to_have_accessible_name(re.compile("picked"))
    row.get_by_role("gridcell", name=re.compile("^index 3")).click()
    expect(lab.lesson.get_by_text("index 3 of S1")).to_be_visible()
    # Move one entry left with the keyboard, and back.
    lab.logs.focus()
    page.keyboard.press("ArrowLeft")
    page.keyboard.press("Enter")
    expect(lab.lesson.get_by_text("index 2 of S1")).to_be_visible()
    page.keyboard.press("ArrowRight")
    page.keyboard.press("Enter")
    expect(lab.lesson.get_by_text("index 3 of S1")).to_be_visible()
    lock_in(lab)
    expire_and_crash(lab)
    expect(lab.lesson.get_by_text("You were right")).to_be_visible()
    expect(lab.lesson.get_by_text("Index 3 had not reached the disk of S1")).to_be_visible()
    expect_offline(lab, tmp_path, "index 3 of S1")


def expire_and_crash(lab: Lab) -> None:
    lab.page.keyboard.press("1")
    lab.page.keyboard.press("c")


def test_on_a_phone_an_entry_is_picked_above_the_question(new_context: NewContext, kinds: Server) -> None:
    page = new_context(**PHONE, has_touch=True).new_page()
    lab = open_scenario(page, kinds, "pick-an-entry")
    expire(lab, "1")
    page.keyboard.press("+")
    page.keyboard.press("+")
    lab.play.click()
    lab.leader()
    page.keyboard.press("Control+k")
    page.keyboard.type("client c1 put x 1 to=S1")
    page.keyboard.press("Enter")
    expect(lab.lesson.get_by_text("Nothing picked yet")).to_be_visible()
    row = lab.logs.get_by_role("row", name=re.compile("^S1, "))
    row.get_by_role("gridcell", name=re.compile("^index 3")).click()
    expect(lab.lesson.get_by_text("index 3 of S1")).to_be_visible()
    # The other tabs hide the lesson, so the stage can submit the answer.
    page.locator("#panels").get_by_role("button", name="Logs").click()
    hint = lab.stage.get_by_role("group", name="Your pick")
    hint.get_by_role("button", name="Lock in answer").click()
    expect(hint).to_be_hidden()


@pytest.mark.parametrize("with_keys", [True, False])
def test_steps_are_put_in_order(page: Page, kinds: Server, with_keys: bool) -> None:
    lab = open_scenario(page, kinds, "order-the-steps")
    expire(lab, "1")
    lab.play.click()
    order = lab.lesson.get_by_role("list", name="Your order")
    expect(order).to_be_visible()
    expect(lab.lesson.get_by_role("button", name="Lock in answer")).to_be_enabled()
    wanted = ["S1 adds the entry", "A follower has the entry on its disk", "S1 commits the entry", "A follower learns"]
    for place, says in enumerate(wanted):
        item = order.get_by_role("listitem").filter(has_text=says)
        while not (order.get_by_role("listitem").nth(place).text_content() or "").startswith(says):
            if with_keys:
                item.get_by_role("button", name=re.compile("^Move up: ")).press("Enter")
            else:
                item.drag_to(order.get_by_role("listitem").nth(place))
    lock_in(lab)
    Stage(lab).write()
    expect(lab.cell("S1", "x=1", "applied")).to_be_visible()
    page.keyboard.press("1")
    page.keyboard.press("Shift+E")
    expect(lab.lesson.get_by_text("You were right")).to_be_visible()


def test_a_wrong_order_is_shown_with_the_actual_order(page: Page, kinds: Server, tmp_path: Path) -> None:
    lab = open_scenario(page, kinds, "order-the-steps")
    expire(lab, "1")
    lab.play.click()
    order = lab.lesson.get_by_role("list", name="Your order")
    expect(lab.lesson.get_by_text("Drag the lines")).to_be_visible()
    offline = expect_offline(lab, tmp_path, "S1 adds the entry")
    expect(offline.get_by_text("Drag the lines")).to_be_hidden()
    offline.page.close()
    first = order.get_by_role("listitem").first
    first.get_by_role("button", name=re.compile("^Move down: ")).click()
    lock_in(lab)
    Stage(lab).write()
    expect(lab.cell("S1", "x=1", "applied")).to_be_visible()
    page.keyboard.press("1")
    page.keyboard.press("Shift+E")
    expect(lab.lesson.get_by_text("This is what happened:")).to_be_visible()
    went = lab.lesson.get_by_role("list").filter(has_text="S1 adds the entry").last
    expect(went.get_by_role("listitem").first).to_contain_text("S1 adds the entry to its log")
    expect_offline(lab, tmp_path, "This is what happened:")


def test_a_number_is_typed(page: Page, kinds: Server, tmp_path: Path) -> None:
    lab = open_scenario(page, kinds, "a-number")
    expire(lab, "1")
    lab.play.click()
    field = lab.lesson.get_by_role("textbox", name="Your answer, disks")
    lock = lab.lesson.get_by_role("button", name="Lock in answer")
    field.fill("many")
    expect(lock).to_be_disabled()
    field.fill("5")
    expect(lock).to_be_enabled()
    field.press("Enter")
    expect(lab.lesson.get_by_text("Your answer is locked")).to_be_visible()
    Stage(lab).write()
    expect(lab.lesson.get_by_text("It went differently")).to_be_visible()
    expect(lab.lesson.get_by_text("You said 5")).to_be_visible()
    expect(lab.lesson.get_by_text("It was 3 disks.")).to_be_visible()
    expect(lab.lesson.get_by_text("On 3: a majority of all five")).to_be_visible()
    expect_offline(lab, tmp_path, "It was 3 disks.")


def test_a_failed_design_can_be_replaced_on_a_new_branch(page: Page, kinds: Server) -> None:
    lab = open_scenario(page, kinds, "a-design")
    expire(lab, "1")
    for _ in range(4):
        page.keyboard.press("+")
    lab.play.click()
    lab.leader()
    Stage(lab).write()
    expect(lab.lesson.get_by_text("The next step begins with a question.")).to_be_visible()
    lab.lesson.get_by_role("button", name="Next").click()
    expect(lab.lesson.get_by_text("Choose, and see what happens")).to_be_visible()
    lab.lesson.get_by_role("radio", name="CheckQuorum").check()
    lab.lesson.get_by_role("button", name="Choose this design").click()
    expect(lab.stage.get_by_text("CheckQuorum on")).to_be_visible()
    expect(Stage(lab).side("S3")).to_be_visible()
    expect(lab.lesson.get_by_text("It went differently")).to_be_visible()
    expect(lab.lesson.get_by_text("check-quorum had nothing to say")).to_be_visible()
    lab.expect_paused()
    lab.lesson.get_by_role("button", name="Try another design").click()
    lab.lesson.get_by_role("radio", name="PreVote").check()
    lab.lesson.get_by_role("button", name="Choose this design").click()
    expect(lab.picker).to_contain_text("A")
    expect(lab.stage.get_by_text("PreVote on")).to_be_visible()
    lab.play.click()
    expect(lab.lesson.get_by_text("You were right")).to_be_visible()
    expect(lab.lesson.get_by_text("In the dark its pre-votes found no majority")).to_be_visible()
    goal = lab.lesson.get_by_role("listitem").filter(has_text="The same station leads after the return")
    expect(goal).to_contain_text("Met: ")


def test_a_skipped_question_still_shows_the_outcome(page: Page, kinds: Server) -> None:
    lab = open_scenario(page, kinds, "pick-a-server")
    lab.lesson.get_by_role("button", name="Skip").click()
    expect(lab.lesson.get_by_text("You skipped this one")).to_be_visible()
    expire(lab, "3")
    lab.play.click()
    expect(lab.lesson.get_by_text("What happened")).to_be_visible()
    expect(lab.lesson.get_by_text("Only S1 has a log that is more up to date")).to_be_visible()


def test_trying_another_design_resets_the_step(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab?lesson=capstone&scenario=etcd-beside-the-paper")
    button = partial(lab.lesson.get_by_role, "button")
    failure = page.locator(".figure-note", has_text="so it stays leader")
    read_on(lab, steps=1)
    button(name="Next").click()
    lab.lesson.get_by_role("radio", name="PreVote").check()
    button(name="Choose this design").click()
    read_on(lab, steps=1)
    expect(failure).to_be_visible()
    button(name="Try another design").click()
    lab.lesson.get_by_role("radio", name="CheckQuorum").check()
    button(name="Choose this design").click()
    expect(lab.next_action).to_have_text("Cut the leader off here")
    expect(failure).to_be_hidden()
    # Next must not return to the failed design.
    expect(button(name="Next")).to_have_attribute("aria-disabled", "true")
    read_on(lab, steps=1)
    expect(lab.lesson.get_by_text("You were right")).to_be_visible()
    lab.picker.click()
    page.get_by_role("group", name="Branches").get_by_role("button", name=re.compile("^main")).click()
    expect(lab.lesson.get_by_text("It went differently")).to_be_visible()


def test_trying_another_design_resets_the_actions_after_the_verdict(page: Page, without_figures: Server) -> None:
    lab = Lab(page).open(f"{without_figures.url}/lab?lesson=capstone&scenario=etcd-beside-the-paper")
    button = partial(lab.lesson.get_by_role, "button")
    read_on(lab, steps=1)
    button(name="Next").click()
    lab.lesson.get_by_role("radio", name="PreVote").check()
    button(name="Choose this design").click()
    for action in ("Cut the leader off here", "Go on: see what follows", "Switch the rules off, and reconnect it"):
        lab.lesson.locator(".act.next", has_text=action).click()
    # Completed actions may be collapsed into one line.
    button(name=f"Done: {action}", include_hidden=True).wait_for(state="attached")
    lab.lesson.get_by_text("The next step begins with a question").wait_for()
    button(name="Try another design").click()
    lab.lesson.get_by_role("radio", name="CheckQuorum").check()
    button(name="Choose this design").click()
    button(name="Cut the leader off here", exact=True).click()
    expect(lab.lesson.get_by_text("You were right")).to_be_visible()
    button(name="Go on", exact=True).click()
    expect(lab.next_action).to_contain_text("Switch the rules off")
    # Next must not return to the failed design.
    expect(button(name="Next")).to_have_attribute("aria-disabled", "true")
    # The first design's branch keeps its completed actions.
    lab.picker.click()
    page.get_by_role("group", name="Branches").get_by_role("button", name=re.compile("^main")).click()
    # The wrong answer stays in view, so they may be collapsed into one line.
    done = button(name="Done: Switch the rules off, and reconnect it", include_hidden=True)
    expect(done).to_have_count(1)
    expect(done.or_(button(name="Done so far")).filter(visible=True).first).to_be_visible()


def test_an_expanded_rule_is_still_open_when_the_verdict_is_shown_again(page: Page, kinds: Server) -> None:
    lab = open_scenario(page, kinds, "pick-a-server")
    lab.server("S2").click()
    lock_in(lab)
    expire(lab, "3")
    for position in range(1, 5):
        lab.expect_event(position)
        lab.time.get_by_role("button", name="Forward one event").click()
    decided = lab.lesson.get_by_role("group", name="What decided it")
    decided.get_by_text("The rule behind it").click()
    lab.play.click()
    expect(lab.lesson.get_by_role("listitem").filter(has_text="S3 leads")).to_contain_text("Met: ")
    lab.lesson.get_by_role("button", name="Show it again").click()
    expect(decided.get_by_role("listitem").last).to_be_visible()


def test_actions_appear_one_at_a_time_until_the_question_is_answered(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab?lesson=why-consensus-is-hard&scenario=the-november-storm")
    remaining = lab.lesson.locator("button.act:not(.done):visible")
    for name in ("Split the network", "Name S2 on one side"):
        expect(remaining).to_have_text([re.compile(name)])
        lab.next_action.click()
    lab.lesson.get_by_role("radio").first.check()
    expect(remaining).to_have_count(0)
    lock_in(lab)
    expect(remaining).to_have_text(["Name S3 on the other side"])
