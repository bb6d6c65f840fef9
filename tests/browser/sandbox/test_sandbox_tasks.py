"""The sandbox's suggested tasks can be completed with the instructions on the page."""

from __future__ import annotations

import re

from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import Server
from tests.browser.lab import Lab
from tests.browser.stage import Stage


def done(lab: Lab, title: str) -> None:
    """Wait until a suggestion is marked as done. The list is drawn when it opens."""
    for _ in range(300):
        lab.suggestion.click()
        said = lab.page.get_by_role("menuitem", name=title).text_content()
        lab.page.keyboard.press("Escape")
        if said.endswith("done"):
            return
        lab.next_frame()
    raise AssertionError(f"{title} is not done")


def choose(lab: Lab, name: str, item: str) -> None:
    lab.right_click(name)
    lab.page.get_by_role("menuitem", name=re.compile(rf"^{item} \S+$")).click()


def followers(lab: Lab) -> Locator:
    return lab.stage.get_by_role("button", name=re.compile(r"^S\d[^,]*, follower, term "))


def name_of(server: Locator) -> str:
    return (server.get_attribute("aria-label") or "")[:2]


def test_one_suggestion_is_shown_and_another_can_be_picked_or_all_hidden(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab")
    expect(lab.suggestion).to_have_text(re.compile(r"^Try: press Play.*1 of 11$"))
    lab.suggestion.click()
    expect(lab.pause).to_be_visible()
    assert "press Play" not in lab.suggestion.inner_text()
    lab.suggestion.click()
    page.get_by_role("menuitem", name="Split a vote").click()
    expect(lab.suggestion).to_contain_text("time out two followers")
    lab.suggestion.click()
    page.get_by_role("menuitem", name="Hide the suggestions").click()
    page.reload()
    lab.ready()
    expect(lab.suggestion).to_be_hidden()
    lab.view("Suggestions")
    expect(lab.suggestion).to_be_visible()


def test_the_suggestion_goes_away_once_the_learner_experiments_alone(page, server):
    lab = Lab(page).enter(server.url, "cluster S1 S2 S3 S4 S5 timing=classroom\ntimeout S1\nrun 3s\n")
    expect(lab.suggestion).to_contain_text("press Write")
    for number in "345":
        expect(lab.suggestion).to_be_visible()
        page.keyboard.press(number)
        page.keyboard.press("c")
        page.locator(f'.node.down[data-server="S{number}"]').wait_for()
    expect(lab.suggestion).to_be_hidden()
    lab.view("Suggestions")
    expect(lab.suggestion).to_be_visible()


def test_a_number_and_enter_open_a_servers_actions_after_a_click_on_pause(page, server):
    lab = Lab(page).open(f"{server.url}/lab")
    # Without a selected link, this button can be neither seen nor reached with Tab.
    expect(lab.stage.locator(".one-way")).to_have_css("display", "none")
    lab.play.click()
    lab.expect_time_to_pass(0.2)
    lab.pause.click()
    lab.expect_paused()
    page.keyboard.press("5")
    page.keyboard.press("Enter")
    expect(page.get_by_role("menu")).to_contain_text("S5")
    lab.expect_paused()


def test_only_the_first_action_starts_time(page, server):
    lab = Lab(page).open(f"{server.url}/lab")
    Stage(lab).write()
    lab.expect_time_to_pass(0.2)
    lab.pause.click()
    lab.expect_paused()
    choose(lab, "S1", "Crash")
    expect(lab.server("S1")).to_have_accessible_name(re.compile("down|crashed|stopped"))
    lab.expect_paused()


def test_every_suggested_task_can_be_completed(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab")
    lab.faster()
    lab.play.click()
    first = lab.leader()
    done(lab, "See a leader elected")

    Stage(lab).write()
    done(lab, "Get a write acknowledged")

    choose(lab, first.id, "Crash")
    second = lab.leader(above=first.term)
    done(lab, "Replace a crashed leader")
    choose(lab, first.id, "Restart")

    lab.server(second.id).click()
    page.keyboard.press("i")
    third = lab.leader(above=second.term)
    done(lab, "Make a leader stale")
    page.keyboard.press("Shift+H")
    done(lab, "Heal the network")
    expect(lab.leaders(above=third.term - 1)).to_have_count(1)

    lab.pause.click()
    lab.expect_paused()
    rivals = [name_of(followers(lab).nth(at)) for at in range(2)]
    for rival in rivals:
        choose(lab, rival, "Time out now")
    for name in ("S1", "S2", "S3", "S4", "S5"):
        if name not in rivals and name != first.id:
            choose(lab, name, "Crash")
    lab.play.click()
    done(lab, "Split a vote")
    lab.pause.click()
    lab.expect_paused()

    page.locator("#headline").get_by_role("button", name="Why").click()
    expect(lab.inspector.get_by_role("heading", level=2).first).to_be_visible()
    # The link may have opened the diagnosis, which hides the suggestions until it is closed.
    page.keyboard.press("Escape")
    done(lab, "Ask why")

    for _ in range(3):
        page.keyboard.press("ArrowLeft")
    choose(lab, rivals[0], "Crash")
    done(lab, "Change the past")
    lab.time.get_by_role("button", name="Compare").click()
    lab.stage.get_by_role("button", name="Back to the cluster").click()
    done(lab, "Compare two branches")

    lab.time.locator(".fbar.down").last.click(force=True)
    lab.time.get_by_role("button", name="Earlier or later?").click()
    page.get_by_role("region", name="Earlier or later?").get_by_role("button", name="Close").click()
    done(lab, "Move a fault in time")

    lab.top.get_by_role("button", name="Break a rule").click()
    rules = page.get_by_role("region", name="Rules")
    rules.get_by_text("Vote at most once per term.").click()
    way = rules.get_by_role("article", name="Grants more than one vote in a term")
    way.get_by_role("button", name="Find a break").click()
    expect(rules.get_by_role("button", name="Play it")).to_be_visible()
    rules.get_by_role("button", name="Close this panel").click()
    done(lab, "Break a rule")
    expect(lab.suggestion).to_have_text("You've tried everything on the list.")
