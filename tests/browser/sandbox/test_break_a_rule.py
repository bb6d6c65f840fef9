"""The Rules panel: changing a rule on a branch, and searching for a counterexample."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import Server
from tests.browser.lab import Lab
from tests.browser.stage import Stage


@pytest.fixture
def lab(page: Page, server: Server) -> Lab:
    return Lab(page).open(f"{server.url}/lab")


@pytest.fixture
def rules(lab: Lab) -> Locator:
    """Open the Rules panel."""
    lab.top.get_by_role("button", name="Break a rule").click()
    panel = lab.page.get_by_role("region", name="Rules")
    expect(panel.get_by_role("heading", name="What each rule is for")).to_be_focused()
    return panel


def way(rules: Locator, title: str, words: str) -> Locator:
    """Search for a variant and return its card."""
    rules.get_by_role("searchbox", name="Find a rule").fill(words)
    return rules.get_by_role("article", name=title)


def test_rules_unfold_to_their_variants_and_are_searchable(rules: Locator) -> None:
    vote = rules.get_by_text("Vote only for a candidate whose log is at least as up to date as yours.")
    expect(rules.locator(".sheet-line")).to_have_count(16)
    expect(way(rules, "Does not shorten its lease for clock drift", "lease drift")).to_be_visible()
    expect(vote).to_be_hidden()
    expect(rules.get_by_role("article", name="Lowers commitIndex when leaderCommit is lower")).to_have_count(0)
    harmless = way(rules, "Lowers commitIndex when leaderCommit is lower", "commit_goes_back")
    expect(harmless).to_contain_text("No known harm to clients")
    rules.get_by_role("searchbox").fill("wombat")
    expect(rules.get_by_text("No rule mentions wombat.")).to_be_visible()
    rules.get_by_role("searchbox").fill("")
    vote.click()
    expect(rules.get_by_role("article")).to_have_count(3)
    expect(rules.get_by_role("article").first).to_contain_text("An acknowledged write is gone")


def test_a_changed_rule_has_a_goal_whose_hints_lead_to_the_run_with_raft(lab: Lab, rules: Locator) -> None:
    title, own_room = "Commits an entry as soon as the leader has it", lab.page.url
    expect(way(rules, title, "commits_alone")).to_contain_text("Start with this one")
    rules.get_by_role("article", name=title).get_by_role("button", name="Start the challenge").click()
    expect(rules.get_by_role("heading", name="Goal: Lose an acknowledged write")).to_be_in_viewport()
    expect(lab.suggestion).to_contain_text("Goal: Lose an acknowledged write")
    rules.get_by_role("button", name="Give me a hint").click()
    expect(rules).to_contain_text("Write to a cut-off leader while the others go on without it.")
    expect(lab.page.get_by_text(title).filter(visible=True)).to_have_count(1)
    rules.get_by_role("button", name="Show the moves").click()
    for move in ("Cut S1 off", "Write x = 1 to S1", "Time out S2", "Let all messages arrive"):
        rules.locator("[aria-current=step]", has_text=move).click()
    expect(rules.get_by_text("Goal reached. An acknowledged write is gone.")).to_be_in_viewport()
    expect(lab.headline).to_contain_text("The client was told that x = 1 was stored.")
    expect(lab.stage.locator(".node.culprit")).to_have_attribute("data-server", "S1")
    rules.get_by_role("button", name="Try the same moves against Raft").click()
    expect(lab.page.locator("body")).to_have_attribute("data-other-run", "")

    rules.get_by_role("button", name="Start again").click()
    expect(rules.locator("[aria-current=step]")).to_have_text("Cut S1 off")
    Stage(lab).act("S2", "Time out now")
    expect(lab.notices).to_contain_text("The run is paused")
    lab.notices.get_by_role("button", name="Play").click()
    assert lab.leader(above=1).id == "S2"
    expect(lab.notices).not_to_contain_text("The run is paused")
    rules.get_by_role("link", name="Back to your cluster").click()
    expect(lab.server("S5")).to_be_visible()
    expect(lab.page).to_have_url(own_room)


def test_a_rule_can_be_changed_and_restored(lab: Lab, rules: Locator) -> None:
    change = way(rules, "Votes without comparing logs", "without comparing")
    change.get_by_role("button", name="Change it").click()
    expect(lab.stage.get_by_role("button", name="Votes without comparing logs")).to_be_visible()
    # Only the stage and the action's line name the rule.
    expect(lab.page.get_by_role("list", name="What happened")).to_contain_text("Votes without comparing logs")
    expect(lab.page.get_by_text("Votes without comparing logs").filter(visible=True)).to_have_count(2)
    changed = rules.locator(".sheet-line[data-state=changed]")
    expect(changed).to_contain_text("Changed: Vote only for a candidate")
    rules.get_by_role("button", name="Put back").click()
    expect(changed).to_have_count(0)
    expect(lab.stage.get_by_role("button", name="Votes without comparing logs")).to_have_count(0)


def test_a_counterexample_is_found_and_can_be_played(lab: Lab, rules: Locator) -> None:
    way(rules, "Forgets its vote in a crash", "forgets vote crash").get_by_role("button", name="Find a break").click()
    found = rules.get_by_role("region", name="Find a break")
    expect(found.get_by_text("Election Safety breaks")).to_be_visible()
    expect(found.get_by_text(re.compile(r"\d+ interventions?\. See branch A\."))).to_be_visible()
    expect(lab.picker).to_have_text(re.compile("A: Forgets its vote in a crash"))
    # The new branch opens at its start, before the violation.
    lab.expect_event(0)
    expect(lab.inspector.get_by_role("tab", name=re.compile("Safety.*all hold"))).to_be_visible()
    lab.faster()
    found.get_by_role("button", name="Play it").click()
    expect(lab.time.get_by_text("event 0", exact=True)).to_have_count(0)
    expect(lab.headline).to_contain_text("both lead term 1")
    expect(lab.stage.get_by_text("broke the rule")).to_have_count(1)
    listed = rules.locator(".rule-list").bounding_box()
    assert listed["y"] + listed["height"] <= found.bounding_box()["y"]
    found.get_by_role("button", name="Show the break").click()
    expect(lab.inspector.get_by_text(re.compile("broken$")).first).to_be_visible()
    expect(lab.inspector.get_by_role("button", name=re.compile("^Go to .* s, event"))).to_have_count(2)


def test_a_broken_rule_loses_a_confirmed_write_on_a_timeline_that_fits(page: Page, server: Server) -> None:
    lab = Lab(page).enter(server.url, "cluster S1 S2 S3 S4 S5 timing=classroom\nrun 60s")
    lab.top.get_by_role("button", name="Break a rule").click()
    rules = page.get_by_role("region", name="Rules")
    way(rules, "Compares only the lengths of the logs", "length only").get_by_role(
        "button", name="Find a break"
    ).click()
    found = rules.get_by_role("region", name="Find a break")
    expect(found).to_contain_text("Client c3 was told that its write x = 3 had succeeded. Now no server has it.")
    lab.expect_event(0)
    for _ in range(2):
        page.keyboard.press("Shift+ArrowRight")
    expect(lab.headline).to_have_text("A rule is broken on purpose.")
    found.get_by_role("button", name="Show the break").click()
    expect(lab.outcome("x = 3")).to_contain_text("lost")
    expect(lab.headline).to_contain_text("The client was told that x = 3 was stored. It is gone.")
    expect(page.locator(".mx-trace .lost")).to_have_text("x = 3")
    lab.settle(lab.time)
    axis, playhead = (lab.time.locator(part).first.bounding_box() for part in ("[role=slider]", ".playhead"))
    assert playhead["x"] - axis["x"] > axis["width"] * 0.6


def test_the_first_suggestion_plays_to_the_harm_and_leads_back(lab: Lab, rules: Locator) -> None:
    page, own_room = lab.page, lab.page.url
    rules.get_by_role("button", name="Watch it").click()
    panel = page.get_by_role("region", name="Show me")
    expect(panel.get_by_role("button", name="Pause")).to_be_visible()
    expect(panel).not_to_contain_text("An acknowledged write is gone")
    lab.faster()
    expect(panel.get_by_role("button", name="Watch again")).to_be_visible()
    expect(panel).to_contain_text("An acknowledged write is gone: c1 got an OK for x = 1")
    expect(panel).to_contain_text("Leader Completeness is broken. S3 leads term 2 and lacks x = 1")
    expect(lab.stage.get_by_text("broke the rule")).to_have_count(1)
    panel.get_by_role("link", name="Back to your cluster").click()
    expect(page).to_have_url(own_room)


def test_a_search_can_be_cancelled(lab: Lab, rules: Locator) -> None:
    refuses = way(rules, "Refuses the candidate it voted for", "refuses the candidate")
    refuses.get_by_role("button", name="Find a break").click()
    found = rules.get_by_role("region", name="Find a break")
    expect(found.get_by_text("Looking for a break: Refuses the candidate it voted for")).to_be_visible()
    found.get_by_role("button", name="Cancel").click()
    expect(found.get_by_text(re.compile(r"^Stopped after [\d,]+ schedules?\."))).to_be_visible()
    lab.page.keyboard.press("Escape")
    expect(lab.lesson).to_be_hidden()
    expect(lab.top.get_by_role("button", name="Break a rule")).to_be_focused()


def test_a_notice_reports_a_counterexample_when_the_panel_is_closed(lab: Lab, rules: Locator) -> None:
    find = way(rules, "Forgets its vote in a crash", "forgets vote crash").get_by_role("button", name="Find a break")
    close = rules.get_by_role("button", name="Close this panel").element_handle()
    # The result could arrive between two separate clicks.
    find.evaluate("(find, close) => { find.click(); close.click(); }", close)
    expect(lab.notices.get_by_text(re.compile("found a run that violates a property"))).to_be_visible()
    lab.notices.get_by_role("button", name="Look").click()
    expect(lab.page.get_by_role("region", name="Rules").get_by_role("button", name="Play it")).to_be_visible()
