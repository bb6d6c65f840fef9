"""Creating a cluster from the form, a script, a link or a file."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import NewContext, Server, Watch
from tests.browser.lab import Lab
from tests.browser.uploads import SCRIPT, another_room, drop, refused


@pytest.fixture
def lab(new_context: NewContext, server: Server) -> Lab:
    """Open a sandbox with clipboard permissions."""
    context = new_context(permissions=["clipboard-read", "clipboard-write"])
    return Lab(context.new_page()).open(f"{server.url}/lab")


def set_up(lab: Lab) -> None:
    lab.top.get_by_role("button", name="Set up").click()
    expect(lab.page.get_by_role("heading", name="A cluster of your own")).to_be_focused()
    expect(lab.page.get_by_role("button", name="Start it")).to_be_in_viewport()


def test_the_form_builds_a_script_and_rates_its_timing(lab: Lab) -> None:
    set_up(lab)
    page = lab.page
    script = page.get_by_role("textbox", name="As Raft script")
    expect(script).to_have_value(re.compile(r"^cluster S1 S2 S3 S4 S5 seed=\d+ timing=classroom\n"))
    page.get_by_role("slider", name="Servers").press("ArrowRight")
    page.get_by_role("checkbox", name=re.compile("^PreVote")).check()
    page.get_by_role("spinbutton", name="Seed").fill("9")
    page.get_by_role("spinbutton", name="Seed").press("Tab")
    expect(script).to_have_value("cluster S1 S2 S3 S4 S5 S6 seed=9 timing=classroom pre_vote=on\n")
    hint = page.get_by_role("status").filter(has_text="round of messages")
    expect(hint).to_contain_text("Fair")
    for _ in range(3):
        page.get_by_role("slider", name="Shortest election timeout").press("ArrowLeft")
    expect(hint).to_contain_text("Leaders don't last")
    page.get_by_role("combobox", name="Pace").select_option("lan")
    expect(hint).to_contain_text("Fair")
    page.get_by_role("slider", name="A message takes up to").press("Home")
    expect(hint).to_contain_text("Steady")
    page.get_by_role("slider", name="Longest, as a multiple").press("Home")
    expect(hint).to_contain_text("Votes will often split")
    page.get_by_role("checkbox", name=re.compile("^PreVote")).uncheck()
    expect(page.get_by_role("status").filter(has_text="Endless split votes")).to_be_visible()
    page.get_by_role("checkbox", name=re.compile("^PreVote")).check()
    page.get_by_role("slider", name="Longest, as a multiple").press("End")
    page.get_by_text("Give a server its own timeout").click()
    page.get_by_label("S2's election timeout").fill("0")
    page.keyboard.press("Tab")
    expect(page.get_by_role("alert").filter(has_text="S2's timeout must be a time above zero")).to_be_visible()
    page.get_by_label("S2's election timeout").fill("170")
    page.keyboard.press("Tab")
    expect(script).to_have_value(re.compile("\nserver S2 election_timeout=170ms\n"))
    before = page.url
    page.get_by_role("button", name="Start it").click()
    another_room(page, before)
    expect(lab.server("S6")).to_be_visible()
    expect(lab.stage.get_by_text("PreVote on")).to_be_visible()


def test_a_question_about_delays_and_timeouts_is_set_up_by_clicking(lab: Lab) -> None:
    page, before = lab.page, lab.page.url
    set_up(lab)
    page.get_by_role("combobox", name="Pace").select_option("lan")
    page.get_by_role("button", name="Choose the logs and the leader").click()
    page.get_by_role("button", name="Remove the last server").click()
    page.get_by_role("checkbox", name="S1 is the leader").check()
    page.get_by_role("button", name="Use these logs").click()
    expect(page.get_by_text("S1 leads term 1.")).to_be_visible()
    page.get_by_text("Give a server its own timeout").click()
    page.get_by_text("Give a link its own delay").click()
    for server, time in {"S2": "40", "S3": "60", "S4": "200"}.items():
        page.get_by_label(f"{server}'s election timeout").fill(time)
    for link, time in {"S1 and S2": "25", "S1 and S3": "5", "S2 and S4": "30", "S3 and S4": "10"}.items():
        page.get_by_label(f"Delay between {link}").fill(time)
    page.get_by_role("button", name="Start it").click()
    another_room(page, before)
    lab.expect_paused()
    expect(lab.stage.locator(".linklabel")).to_have_text([re.compile(rf"^{ms}\sms$") for ms in (25, 5, 30, 10)])
    expect(lab.stage.locator(".link.slow")).to_have_count(2)
    lab.server("S1").click()
    page.get_by_role("menuitem", name="heartbeat").click()
    lab.server("S1").click()
    page.get_by_role("menuitem", name=re.compile(r"^Crash\b(?! and)")).click()
    lab.expect_paused()
    # The vote is split, and term 3 begins after 105 ms.
    lab.command("run 90ms")
    expect(page.get_by_role("button", name=re.compile("^S4.*term 2, voted S3"))).to_be_visible()


def test_changing_a_server_before_the_run_does_not_start_it(lab: Lab) -> None:
    lab.server("S1").click()
    lab.page.get_by_role("menuitem", name=re.compile(r"^Crash\b(?! and)")).click()
    expect(lab.notices).to_contain_text("The run is paused")
    lab.expect_paused()
    lab.expect_event(1)


def test_a_script_opens_a_new_room_and_back_returns(lab: Lab, watch: Watch) -> None:
    page = lab.page
    lab.faster()
    lab.play.click()
    leader = lab.leader()
    lab.pause.click()
    lab.expect_paused()
    at, before = lab.event(), page.url
    set_up(lab)
    script = page.get_by_role("textbox", name="As Raft script")
    script.fill("cluster S1 S2 S3\nfrobnicate S1\n")
    page.get_by_role("button", name="Start it").click()
    expect(page.get_by_role("alert").filter(has_text="script:2:1")).to_be_visible()
    refused(watch)
    script.fill(SCRIPT)
    page.get_by_role("button", name="Start it").click()
    another_room(page, before)
    expect(lab.server("S4")).to_have_count(0)
    expect(lab.outcome(r"x = 1.*index 2")).to_be_visible()
    page.go_back()
    expect(lab.server("S4")).to_be_visible()
    lab.expect_event(at)
    assert lab.leader() == leader


def test_a_shared_link_opens_the_same_position(lab: Lab, new_context: NewContext, server: Server) -> None:
    page = lab.page
    before = page.url
    set_up(lab)
    page.get_by_role("textbox", name="As Raft script").fill(SCRIPT)
    page.get_by_role("button", name="Start it").click()
    another_room(page, before)
    lab.expect_paused()
    at = lab.event() - 4
    for _ in range(4):
        page.keyboard.press("ArrowLeft")
    lab.expect_event(at)
    page.get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name="Copy a link to this moment").click()
    expect(lab.notices.get_by_text(re.compile("Link copied"))).to_be_visible()
    link = page.evaluate("navigator.clipboard.readText()")
    assert link.startswith(f"{server.url}/lab#edition=3&open=1.")
    other = Lab(new_context().new_page()).open(link)
    other.expect_event(at)
    assert "open=" not in other.page.url
    other.page.keyboard.press("End")
    expect(other.outcome(r"x = 1.*index 2")).to_be_visible()
    page.get_by_role("button", name="Save or share").click()
    with page.expect_download():
        page.get_by_role("menuitem", name=re.compile("^Script")).click()
    lab.notices.get_by_role("button", name="Copy it too").click()
    expect(lab.notices.get_by_text("Script copied.")).to_be_visible()
    assert "client c1 put x 1" in page.evaluate("navigator.clipboard.readText()")


@pytest.mark.parametrize(
    ("fragment", "says"),
    [("#open=2.abc", "a newer version"), ("#open=1.???", "link is broken"), ("#open=1.abcd", "link is broken")],
)
def test_an_invalid_link_shows_an_error(page: Page, server: Server, fragment: str, says: str) -> None:
    page.goto(f"{server.url}/lab{fragment}")
    expect(page.get_by_text(re.compile(says))).to_be_visible()
    page.get_by_role("link", name="Open a new one").click()
    Lab(page).ready()


def test_a_chosen_or_dropped_trace_is_replayed_and_verified(lab: Lab, tmp_path: Path) -> None:
    page = lab.page
    before = page.url
    drop(page, "mine.raft", SCRIPT)
    another_room(page, before)
    lab.expect_paused()
    at = lab.event()
    with page.expect_download() as download:
        page.get_by_role("button", name="Save or share").click()
        page.get_by_role("menuitem", name=re.compile("^Trace")).click()
    trace = lab.save(download.value, tmp_path)
    text = trace.read_text(encoding="utf-8")
    before = page.url
    page.get_by_role("button", name="Save or share").click()
    with page.expect_file_chooser() as chooser:
        page.get_by_role("menuitem", name="Open a file").click()
    chooser.value.set_files(trace)
    another_room(page, before)
    lab.expect_event(at)
    expect(page.get_by_text("Replay verified")).to_be_visible()

    lines = [json.loads(line) for line in text.splitlines()]
    next(line for line in lines if line["type"] == "intervention")["directive"] = "timeout S2"
    before = page.url
    drop(page, "other.trace.jsonl", "".join(json.dumps(line) + "\n" for line in lines))
    another_room(page, before)
    expect(lab.stage.get_by_text("The replay differs")).to_be_visible()
    expect(page.get_by_text("Replay verified")).to_be_hidden()


def test_an_invalid_trace_shows_a_notice_and_keeps_the_room(lab: Lab, watch: Watch) -> None:
    before = lab.page.url
    drop(lab.page, "notes.jsonl", '{"type": "diary"}')
    expect(lab.notices.get_by_text(re.compile("^notes.jsonl: This isn't an Orbital Raft trace"))).to_be_visible()
    assert lab.page.url == before
    refused(watch)


def test_unknown_text_opens_the_log_importer_and_back_returns(lab: Lab) -> None:
    before = lab.page.url
    drop(lab.page, "notes.txt", "dear diary")
    expect(lab.page.get_by_role("textbox", name="How should the lines of this log be read?")).to_be_visible()
    lab.page.go_back()
    expect(lab.page).to_have_url(before)
    expect(lab.server("S1")).to_be_visible()
