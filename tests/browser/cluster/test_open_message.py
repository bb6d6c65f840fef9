"""A click on a message opens it, unless it is a passing heartbeat. An open menu stops the run."""

import re
from random import Random

import pytest
from playwright.sync_api import expect

from tests.browser.lab import Lab
from tests.browser.page_clock import PageClock
from tests.browser.stage import Stage

BEHIND = """
cluster S1 S2 S3 timers=manual latency=100ms
timeout S1
settle
isolate S3
client c1 put x 1
settle
heal
client c1 put x 2
run 50ms
"""


def test_an_event_in_the_past_shows_the_message_that_arrived(page, server):
    lab = Lab(page).enter(server.url, "cluster S1 S2 S3 timers=manual\ntimeout S1\nsettle\nclient c1 put x 1\nsettle")
    lab.outcome("x = 1").click()
    lab.inspector.get_by_text("The rules that decided").click()
    card = lab.inspector.get_by_role("region", name=re.compile("^AppendEntriesReply from S[23] to S1"))
    expect(card.locator("dl")).to_contain_text("successtrue")
    expect(lab.inspector.get_by_role("heading", name="How S1 decided")).to_be_visible()


def test_a_crash_by_hand_is_not_explained_as_a_decision(page, server):
    lab = Lab(page).enter(server.url, "cluster S1 S2 S3 timers=manual\ntimeout S1\nsettle\ncrash S3")
    why = lab.inspect("Why")
    why.get_by_text("What happened in this event").click()
    expect(why.get_by_role("heading", name="Rules applied")).to_be_visible()
    expect(why).to_contain_text("S3 crashed")


def test_a_message_shows_its_fields_and_whether_it_would_be_accepted(page, server):
    lab = Lab(page).enter(server.url, BEHIND)
    lab.settle(lab.stage)
    box = lab.stage.get_by_role("button", name=re.compile("^AppendEntries, S1 to S3")).bounding_box()
    page.mouse.click(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
    expect(page.get_by_role("menu", name="AppendEntries, S1 to S3")).to_contain_text("prevLogIndex 2")
    page.get_by_role("menuitem", name="Why?").click()
    card = lab.inspector.get_by_role("region", name="AppendEntries from S1 to S3")
    expect(card.locator("dl")).to_contain_text("prevLogIndex2prevLogTerm1")
    expect(card).to_contain_text("S3 has no entry there: its last index is 1.")
    expect(card).to_contain_text("If it arrived now, S3 would refuse it.")
    lab.inspector.get_by_role("button", name="Why was it sent?").click()
    expect(lab.inspector.get_by_role("heading", name="The client asked to")).to_be_visible()


ENTRY_BEHIND_HEARTBEAT = """
cluster S1 S2 S3 timers=manual latency=400ms
timeout S1; settle; heartbeat S1; run 200ms; client c1 put x 1; run 50ms
"""
BUSY = "cluster S1 S2 S3 S4 S5 seed=2 timing=classroom\ntimeout S1; run 1s\n" + "client c1 put x 1; run 2s\n" * 24
FREE_MESSAGES = """() => {
  const messages = [...document.querySelectorAll("#stage [data-message]")].map((node) => {
    const { x, y, width, height } = node.children[0].getBoundingClientRect();
    return { node, at: [x + width / 2, y + height / 2] };
  });
  const isInTheOpen = ({ at }) =>
    at[0] > 0 && !document.elementsFromPoint(...at).some((one) => one.closest("[data-server]"));
  const isAlone = ({ at }) =>
    messages.every((other) => other.at === at || Math.hypot(other.at[0] - at[0], other.at[1] - at[1]) > 30);
  return messages.filter((one) => !one.node.matches("[data-routine]") && isInTheOpen(one) && isAlone(one))
    .map(({ node, at }) => [node.dataset.message, at]);
}"""
"""The ID and the place of each message that is no heartbeat, and is away from the servers and the other messages."""
HEARTBEAT_ON_LINK = """(link) => {
  const ends = link.split("-");
  for (const { dataset, children } of document.querySelectorAll("#stage [data-message]")) {
    const { x, y, width, height } = children[0].getBoundingClientRect();
    const at = [x + width / 2, y + height / 2];
    const links = document.elementsFromPoint(...at).flatMap((one) => one.closest("[data-link], .node") ?? []);
    const isOnLink = links.length > 0 && links.every((one) => one.dataset.link === link);
    if (isOnLink && ends.includes(dataset.from) && ends.includes(dataset.to)) return at;
  }
}"""
"""The place of a message that is on a link and away from the servers."""


def test_an_entry_can_be_dropped_while_an_older_heartbeat_is_on_its_link(page, server):
    lab = Lab(page).enter(server.url, ENTRY_BEHIND_HEARTBEAT)
    stage = Stage(lab)
    lab.settle(lab.stage)
    to_s2 = lab.stage.get_by_role("button", name=re.compile("^AppendEntries, S1 to S2"))
    expect(to_s2).to_have_count(2)
    stage.press(to_s2.last)
    stage.choose("Drop")
    expect(to_s2).to_have_count(1)
    expect(to_s2).to_have_accessible_name(re.compile("heartbeat$"))


def test_clicks_that_come_300_ms_late_open_their_message_and_cut_no_link(page, server, pytestconfig):
    random = Random(pytestconfig.option.walk_seed or 0)  # noqa: S311 - not a secret
    lab = Lab(page).enter(server.url, BUSY)
    stage = Stage(lab)
    lab.rewind()
    clock = PageClock(page)
    lab.play.click()
    for _ in range(20):
        clock.advance(random.randrange(40, 400))
        aimed_at, place = random.choice(clock.advance_until(lambda: page.evaluate(FREE_MESSAGES), 120))
        # A slow machine draws few frames meanwhile.
        clock.advance(300, frame_ms=random.choice([20, 60, 150, 300]))
        stage.press(tuple(place))
        clock.advance()
        expect(stage.card).to_be_visible()
        expect(lab.stage.locator(".msg.selected")).to_have_attribute("data-message", aimed_at)
        page.keyboard.press("Escape")
        expect(stage.card).to_be_hidden()
    expect(lab.stage.locator(".link.cut")).to_have_count(0)


@pytest.mark.parametrize("touch", [False, True], ids=["mouse", "finger"])
def test_a_press_on_a_passing_heartbeat_cuts_its_link_and_every_menu_stops_the_run(new_context, server, touch):
    page = new_context(has_touch=touch, reduced_motion="no-preference").new_page()
    lab = Lab(page).enter(server.url, "cluster S1 S2 S3 S4 timing=classroom\ntimeout S1; run 3s; isolate S4")
    stage = Stage(lab, touch=touch)
    lab.settle(lab.stage)
    lab.play.click()
    for thing in (lab.server("S2"), stage.side("S4"), stage.seat):
        expect(lab.pause).to_be_visible()
        stage.press(thing)
        expect(stage.card).to_be_visible()
        expect(lab.play).to_be_visible()
        page.keyboard.press("Escape")
    expect(lab.pause).to_be_visible()

    # On a stopped clock, the heartbeat is still under the pointer when the press arrives.
    clock = PageClock(page)
    stage.press(tuple(clock.advance_until(lambda: page.evaluate(HEARTBEAT_ON_LINK, "S1-S2"), 80)))
    while not lab.stage.locator('.link.cut[data-link="S1-S2"]').count():
        assert not stage.card.is_visible()
        clock.advance(80)


def test_a_replay_waits_for_a_menu_and_a_rewind_clears_the_selection_of_a_new_server(page, server):
    lab = Lab(page).enter(
        server.url, "cluster S1 S2 S3 timing=classroom\ntimeout S1; run 3s; add S4; run 120s; crash S2"
    )
    stage = Stage(lab)
    stage.act("S4", "Why?")
    why = lab.inspector.get_by_role("tabpanel", name="Why")
    expect(why).to_contain_text("S4")
    page.keyboard.press("Home")
    lab.expect_event(0)
    expect(why).not_to_contain_text("S4")
    lab.play.click()
    expect(lab.pause).to_be_visible()
    lab.right_click("S2")
    expect(lab.play).to_be_visible()
    expect(stage.item("Crash")).to_be_visible()
    # The press on Play closes the menu, and must not leave the run paused.
    lab.play.click(delay=50)
    lab.expect_time_to_pass(0.1)
    expect(lab.notices.get_by_role("listitem")).to_have_count(0)
    page.keyboard.press("End")
    expect(lab.server("S4")).to_have_attribute("aria-pressed", "false")
