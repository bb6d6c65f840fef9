"""Input that a learner gives before the server has confirmed the previous one is not lost."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Server
from tests.browser.lab import Lab
from tests.browser.network import Network
from tests.browser.stage import Stage

STORM = "/lab?lesson=why-consensus-is-hard&scenario=the-november-storm"
LED = "cluster S1 S2 S3 S4 S5 timers=manual latency=100ms\ntimeout S1\nsettle\n"
ELECTION = "/lab?lesson=the-raft-algorithm&scenario=an-election"


@pytest.fixture
def network(page: Page) -> Network:
    return Network(page)


def open_storm(page: Page, server: Server) -> Lab:
    lab = Lab(page).open(server.url + STORM)
    expect(lab.next_action).to_contain_text("Split the network")
    return lab


def test_a_second_button_pressed_before_the_reply_takes_effect(page: Page, server: Server, network: Network) -> None:
    lab = open_storm(page, server)
    network.hold()
    lab.next_action.dblclick()
    lab.lesson.get_by_role("button", name="Name S2 on one side").dblclick(force=True)
    network.release()
    expect(lab.lesson.locator(".act.done")).to_have_text(["Split the network", "Name S2 on one side"])
    expect(lab.lesson.locator(".predict.open")).to_be_visible()
    expect(lab.notices.get_by_role("listitem")).to_have_count(0)


def test_the_key_pressed_twice_before_the_reply_does_two_actions(page: Page, server: Server, network: Network) -> None:
    lab = open_storm(page, server)
    network.hold()
    page.keyboard.press("q")
    page.keyboard.press("q")
    network.release()
    expect(lab.lesson.locator(".act.done")).to_have_text(["Split the network", "Name S2 on one side"])


def test_a_queued_press_does_not_skip_a_question(page: Page, server: Server, network: Network) -> None:
    lab = open_storm(page, server)
    network.hold()
    for _ in range(3):
        page.keyboard.press("q")
    network.release()
    expect(lab.notices).to_contain_text("Answer the question first")
    expect(lab.lesson.locator(".predict.open")).to_be_visible()
    expect(lab.lesson.locator(".act.done")).to_have_count(2)


def test_a_button_pressed_right_after_an_answer_takes_effect(page: Page, server: Server, network: Network) -> None:
    lab = open_storm(page, server)
    for _ in range(2):
        lab.next_action.click()
    lab.lesson.get_by_role("radio").first.check()
    network.hold()
    lab.lesson.get_by_role("button", name="Lock in answer").click()
    lab.lesson.get_by_role("button", name="Name S3 on the other side").click(force=True)
    network.release()
    expect(lab.lesson.locator(".act.done")).to_have_count(3)


def test_play_pressed_right_after_an_answer_takes_effect(page: Page, server: Server, network: Network) -> None:
    lab = Lab(page).open(server.url + ELECTION)
    skip = lab.lesson.get_by_role("button", name="Skip")
    skip.wait_for()
    network.hold()
    skip.click()
    lab.time.get_by_role("button", name="Answer the question before you play").click(force=True)
    network.release()
    expect(lab.pause).to_be_visible()


def test_unconfirmed_cuts_are_all_shown_and_can_be_healed(page: Page, server: Server, network: Network) -> None:
    lab = Lab(page).enter(server.url, LED)
    stage, start = Stage(lab), lab.event()
    network.hold()
    for link in ("S1-S2", "S3-S4"):
        stage.press(stage.point_on(link))
        expect(stage.link(link)).to_have_accessible_name(re.compile("cut both ways"))
    expect(stage.link("S1-S2")).to_have_accessible_name("S1 to S2, cut both ways")
    stage.press(stage.point_on("S3-S4"))
    expect(stage.link("S3-S4")).to_have_accessible_name("S3 to S4, up")

    network.release()
    lab.expect_event(start + 3)
    expect(stage.link("S1-S2")).to_have_accessible_name("S1 to S2, cut both ways")
    expect(stage.link("S3-S4")).to_have_accessible_name("S3 to S4, up")


def test_a_press_lost_with_the_connection_can_be_repeated(page: Page, server: Server, network: Network) -> None:
    lab = open_storm(page, server)
    broken = network.socket
    broken.on_message(lambda _: broken.close(code=1011))
    lab.next_action.click()
    expect(page.locator(".session")).to_have_attribute("data-state", "lost")
    expect(page.locator(".session")).not_to_have_attribute("data-state", "lost")
    lab.next_action.click()
    expect(lab.lesson.locator(".act.done")).to_have_text(["Split the network"])


def test_a_change_of_speed_does_not_restart_an_action_that_has_ended(
    page: Page, server: Server, network: Network
) -> None:
    lab = Lab(page).open(server.url + "/lab?lesson=raft-in-practice&scenario=both-sides-of-a-cut")
    # The page must still believe that the action plays when the room has ended it.
    network.hold_after('"playing":true')
    lab.next_action.click()
    expect(lab.pause).to_be_visible()
    network.wait_for(page, '"playing":false')
    count = len(network.held)
    page.keyboard.press("+")
    assert '"playing":false' in network.wait_for(page, '"type":"pace"', count)
