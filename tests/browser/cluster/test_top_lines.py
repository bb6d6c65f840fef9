"""The two lines above the cluster stay whole, and offer what to do. An action applies to the moment on the screen."""

import re

import pytest
from playwright.sync_api import expect

from tests.analysis.stalls.clusters import STALLS
from tests.browser.lab import Lab
from tests.browser.legibility import illegible_at_rest
from tests.browser.stage import Stage

LED = "cluster S1 S2 S3 S4 S5 seed=1\ntimeout S1; run 100ms\n"
IS_CLEAR_OF_HEADLINE = """(toast) => {
  const [own, line] = [toast, document.querySelector("#headline > p")].map((node) => node.getBoundingClientRect());
  const isApart = own.bottom <= line.top || own.top >= line.bottom || own.right <= line.left || own.left >= line.right;
  return isApart && toast.getAnimations().length === 0;
}"""


@pytest.mark.parametrize(("size", "cure"), [((1280, 720), "Shut down S2"), ((390, 844), "Turn on leader stickiness")])
def test_the_second_line_leads_to_the_cures_for_a_disruptive_removed_server(new_context, server, size, cure):
    page = new_context(*size).new_page()
    lab = Lab(page).enter(server.url, LED + "remove S2; run 1s")
    expect(lab.situation).to_contain_text("S2 was removed but doesn't know it.")
    assert not [fault for fault in illegible_at_rest(page) if "#headline" in fault]
    lab.situation.get_by_role("button", name="Why no progress?").click()
    cures = page.get_by_role("region", name="Diagnosis").get_by_role("listitem")
    cures.filter(has_text=cure).get_by_role("button", name="Try that").first.click()
    expect(lab.situation).to_have_attribute("data-verdict", "commits")


def test_a_stale_read_does_not_hide_the_question_about_a_stuck_cluster(page, server):
    script = "isolate S5; client c1 put x 1; run 100ms; crash S1; crash S2; run 1s; client c2 get x to=S5 read=local"
    lab = Lab(page).enter(server.url, LED + script)
    expect(lab.headline).to_contain_text("A client read")
    expect(page.locator("#headline").get_by_role("button", name="Why?")).to_be_visible()
    lab.situation.get_by_role("button", name="Why no progress?").click()
    expect(page.get_by_role("region", name="Diagnosis")).to_contain_text("Restart S1.")


@pytest.mark.parametrize("size", [(1280, 720), (800, 600), (390, 844)])
def test_a_long_toast_does_not_cover_the_headline(new_context, server, size):
    lab = Lab(new_context(*size).new_page()).enter(server.url, LED + "crash S5; pause S4; isolate S3; isolate S2")
    expect(lab.headline).to_contain_text("S2")
    # This toast stays until it is closed.
    lab.view("Describe the cluster")
    toast = lab.notices.get_by_role("listitem").filter(has_text="S5 is down.")
    expect(toast).to_be_in_viewport()
    lab.page.wait_for_function(IS_CLEAR_OF_HEADLINE, arg=toast.element_handle())


def test_the_second_line_opens_a_diagnosis_whose_advice_restores_progress(page, server):
    lab = Lab(page).enter(server.url, STALLS["bridge"])
    lab.situation.get_by_role("button", name="Why no progress?").click()
    panel, arrows = page.get_by_role("region", name="Diagnosis"), lab.stage.locator("[data-result]")
    refusals = lab.stage.locator('[data-result="refused"]')
    expect(panel).to_contain_text("S2 has heard from a leader recently.")
    expect(arrows).to_have_count(4)
    expect(refusals).to_have_count(1)
    assert not illegible_at_rest(page)
    panel.get_by_role("button", name="Show on the cluster").first.click()
    expect(refusals).to_have_count(0)
    panel.get_by_role("button", name="Try that").first.click()
    expect(lab.situation).to_have_text("Writes can commit: S1 reaches 3 of 5 and needs 3.")
    expect(arrows).to_have_count(0)
    expect(panel).to_have_count(0)


def test_a_watcher_gets_the_diagnosis_but_cannot_try_its_advice(page, server):
    body, headers = {"script": STALLS["majority down"]}, {"Origin": server.url}
    seat = page.request.post(f"{server.url}/api/rooms", data=body, headers=headers).json()
    lab = Lab(page).open(f"{server.url}/lab#room={seat['room']}&key={seat['watch']}")
    lab.situation.get_by_role("button", name="Why no progress?").click()
    expect(page.get_by_role("region", name="Diagnosis")).to_contain_text("Restart S1.")
    expect(page.get_by_role("button", name="Try that")).to_have_count(0)


def test_a_server_that_is_added_on_the_stage_joins_the_leaders_side(page, server):
    lab = Lab(page).enter(server.url, LED + "partition S1 S2 S3 | S4 S5")
    stage, start = Stage(lab), lab.event()
    stage.press(stage.seat)
    stage.choose("Add S6 as a voter")
    lab.expect_event(start + 3)
    expect(stage.side("S4", "S5")).to_be_visible()
    expect(lab.headline).to_have_text("S1 proposes the addition of S6.")


def test_typed_logs_show_only_terms_and_say_how_to_begin(page, server):
    lab = Lab(page).enter(server.url, "cluster S1 S2 S3 timers=manual\nserver S1 log=1,1,2\nserver S2 log=1")
    expect(lab.headline).to_have_text("To start an election, click a server and time it out.")
    expect(lab.logs.locator(".cell").first).to_be_visible()
    expect(lab.logs).not_to_contain_text("e3=t2")


def test_dropping_a_message_shows_no_branch_although_the_room_has_run_on(page, server):
    is_late, unsent = True, []

    def delay_pause(socket):
        room = socket.connect_to_server()
        socket.on_message(
            lambda text: unsent.append((room, text)) if is_late and '"pause"' in text else room.send(text)
        )
        room.on_message(lambda text: (socket.send(text), received.append(text)))

    received = []
    page.route_web_socket(re.compile(".*"), delay_pause)
    lab = Lab(page).enter(server.url, LED + "link S1>S2 latency=60s; set pre_vote=on; client c1 put x 1")
    stage = Stage(lab)
    lab.play.click()
    lab.expect_time_to_pass(0.01)
    stage.message("AppendEntries, S1 to S2").first.press("Enter")
    expect(lab.play).to_be_visible()
    shown = lab.event()
    while not any(f'"position":{shown + 3},' in text for text in received):
        lab.next_frame()
    is_late = False
    for room, text in unsent:
        room.send(text)
    expect(page.get_by_text(re.compile("new events?"))).to_be_hidden()
    stage.choose("Drop")
    expect(lab.pause).to_be_visible()
    assert any(f'"fork_position":{shown},' in text and '"replaces_parent":true' in text for text in received)
    expect(lab.notices).not_to_contain_text("branch")
    expect(page.get_by_role("button", name="Compare")).to_be_hidden()
    page.reload()
    lab.ready()
    expect(page.get_by_role("button", name="Compare")).to_be_hidden()
