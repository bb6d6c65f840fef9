"""Progress is stored in the browser, shown in the catalogue, and can be resumed."""

from __future__ import annotations

import re
from pathlib import Path
from urllib.parse import urlsplit

from playwright.sync_api import Page, expect

from tests.browser.conftest import NewContext, Server, Watch
from tests.browser.lab import Lab
from tests.browser.stage import Stage

ELECTION = "/lab?lesson=the-raft-algorithm&scenario=an-election"


def take_first_step(lab: Lab) -> None:
    """Complete the first step of "Leader election"."""
    lab.lesson.get_by_role("button", name="Skip").click()
    lab.page.keyboard.press("4")
    lab.page.keyboard.press("e")
    expect(lab.server("S4")).to_have_accessible_name(re.compile(", candidate, "))
    lab.page.keyboard.press("Space")
    expect(lab.lesson.locator(".reveal")).to_contain_text("S4 becomes a candidate")


def test_a_lesson_resumes_where_it_was_left(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}{ELECTION}")
    take_first_step(lab)
    page.goto(server.url)
    entry = page.get_by_role("listitem").filter(has=page.get_by_role("link", name=re.compile("^Leader election")))
    expect(entry).to_contain_text("Step 2 of 6")
    page.get_by_role("link", name="Resume “Leader election”").click()
    lab.ready()
    expect(lab.lesson.get_by_text("S4 has only its own vote so far")).to_be_visible()
    expect(lab.server("S4")).to_have_accessible_name(re.compile(", candidate, term 1, "))
    expect(lab.notices).to_contain_text("You're back where you left off.")


def test_a_lesson_resumes_after_a_server_restart(page: Page, tmp_path: Path, watch: Watch) -> None:
    first = Server(tmp_path)
    lab = Lab(page).open(f"{first.url}{ELECTION}")
    take_first_step(lab)
    runs = "JSON.parse(localStorage['orbital-raft.work.the-raft-algorithm/an-election']).runs"
    page.wait_for_function(f"() => Object.values({runs}).every(({{ key }}) => !key)")
    # A page that loads anything while the server is down would log errors.
    page.goto("about:blank")
    first.stop()
    second = Server(tmp_path, "--port", str(urlsplit(first.url).port), new_interpreter=True)
    try:
        page.goto(second.url)
        page.get_by_role("link", name="Resume “Leader election”").click()
        lab.ready()
        expect(lab.lesson.get_by_text("S4 has only its own vote so far")).to_be_visible()
        expect(lab.server("S4")).to_have_accessible_name(re.compile(", candidate, term 1, "))
        page.goto("about:blank")
        # The request for the old room may return 404.
        assert all("404" in error for error in watch.errors)
        watch.errors.clear()
    finally:
        second.stop()


def test_starting_over_can_be_undone(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}{ELECTION}")
    take_first_step(lab)
    lab.lesson.get_by_role("button", name="Start over").click()
    expect(lab.lesson.get_by_text("Five servers share one log")).to_be_visible()
    expect(lab.server("S4")).to_have_accessible_name(re.compile(", follower, term 0, "))
    lab.notices.get_by_role("button", name="Go back to the previous run").click()
    expect(lab.server("S4")).to_have_accessible_name(re.compile(", candidate, term 1, "))


def test_a_completed_scenario_is_ticked_and_the_next_is_offered(page: Page, kinds: Server) -> None:
    lab = Lab(page).open(f"{kinds.url}/lab?lesson=every-kind&scenario=pick-a-server")
    page.keyboard.press("1")
    lab.lesson.get_by_role("button", name="Lock in answer").click()
    page.keyboard.press("3")
    page.keyboard.press("e")
    lab.play.click()
    expect(lab.lesson.get_by_text("You were right")).to_be_visible()
    lab.lesson.get_by_role("button", name="Go on").click()
    lab.lesson.locator(".btn.next.ready", has_text="Next scenario").click()
    expect(lab.lesson.get_by_role("heading", name="Pick an entry")).to_be_visible()
    page.goto(kinds.url)
    done = page.get_by_role("listitem").filter(has_text="Pick a server")
    expect(done).to_contain_text("Done, 2 min")
    expect(done).to_have_attribute("title", "1 of 1 goal, 2 of 2 points")
    expect(page.get_by_role("article").filter(has_text="Every kind of question")).to_contain_text("1/5")
    expect(page.get_by_role("link", name="Begin “Pick an entry”")).to_be_visible()


def test_progress_is_shared_between_tabs_and_can_be_cleared(new_context: NewContext, kinds: Server) -> None:
    context = new_context()
    catalogue, other = context.new_page(), context.new_page()
    catalogue.goto(kinds.url)
    entry = catalogue.get_by_role("listitem").filter(has_text="A design")
    expect(entry).to_contain_text("5 min")
    expect(catalogue.get_by_role("button", name="Forget my progress")).to_be_hidden()
    lab = Lab(other).open(f"{kinds.url}/lab?lesson=every-kind&scenario=a-design")
    other.keyboard.press("1")
    other.keyboard.press("e")
    lab.play.click()
    lab.leader()
    Stage(lab).write()
    expect(entry).to_contain_text("Step 2 of 2")
    catalogue.get_by_role("button", name="Forget my progress").click()
    catalogue.get_by_role("button", name="Click again to forget it").click()
    expect(entry).to_contain_text("5 min")
    expect(catalogue.get_by_role("link", name="Begin “Pick a server”")).to_be_visible()


def test_watching_stores_no_progress(new_context: NewContext, kinds: Server) -> None:
    owner = new_context().new_page()
    opened = owner.request.post(f"{kinds.url}/api/rooms", data={"lesson": "every-kind", "scenario": "a-number"}).json()
    watcher = new_context().new_page()
    lab = Lab(watcher).open(f"{kinds.url}/lab#room={opened['room']}&key={opened['watch']}")
    expect(lab.lesson.get_by_role("heading", name="A number")).to_be_visible()
    assert watcher.evaluate("localStorage.getItem('orbital-raft.progress')") is None


def test_a_first_step_that_plays_by_itself_is_no_progress(page: Page, server: Server) -> None:
    lab = Lab(page).open(f"{server.url}/lab?lesson=first-steps&scenario=your-first-cluster")
    expect(lab.lesson.locator(".btn.next.ready")).to_be_visible()
    assert page.evaluate("Object.keys(localStorage).filter((key) => /progress|work/.test(key))") == []


def test_invalid_stored_progress_is_ignored(page: Page, server: Server) -> None:
    page.goto(server.url)
    page.evaluate('localStorage.setItem(\'orbital-raft.progress\', \'{"version":1,"scenarios":{"x/y":{}},"last":7}\')')
    page.reload()
    page.get_by_role("link", name=re.compile("^Begin")).first.click()
    Lab(page).ready()


def test_the_rounds_lead_from_the_home_page_to_a_sheet_that_can_be_shared(page: Page, server: Server) -> None:
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.goto(server.url)
    # The rounds follow the five lessons of the core path.
    expect(page.locator(".lesson-row").nth(5).locator("[data-scenario]:visible")).to_have_count(9)
    last_rows = page.locator(".track:has([data-begins-row] ~ [data-begins-row]) > :last-child")
    assert not any(last_rows.evaluate_all("(items) => items.map((item) => 'beginsRow' in item.dataset)"))

    found = {
        "invent-raft/the-ok/rule": "disks",
        "invent-raft/the-read/rule": "log",
        "invent-raft/the-vote/rule": "half",
    }
    page.evaluate("(found) => localStorage.setItem('orbital-raft.found-rules', JSON.stringify(found))", found)
    page.get_by_role("link", name="Your sheet").click()
    expect(page.get_by_role("heading", name="You have 2 of 9 rules.")).to_be_visible()
    expect(page.locator('[data-line="the-read"]')).to_contain_text("Outside Figure 2")
    expect(page.get_by_text("Wait until it acknowledges them before you raise its matchIndex")).to_be_visible()
    expect(page.get_by_text("as long as it's from your own term")).to_be_hidden()
    expect(page.locator(".attack-verdict")).to_contain_text(re.compile("Repair it in round [2-79]"))

    page.get_by_role("button", name="Copy a link to your sheet").click()
    expect(page.get_by_text("Link copied.")).to_be_visible()
    link = page.evaluate("localStorage.clear(), navigator.clipboard.readText()")
    page.goto(link)
    expect(page.get_by_role("heading", name="Someone found 2 of 9 rules. Can you?")).to_be_visible()
    page.get_by_role("link", name="Whose log may win?", exact=True).click()
    expect(page.get_by_text("Invent Raft, round 5 of 9")).to_be_attached()


def test_deeper_scenarios_are_folded_until_one_has_a_result(page: Page, server: Server) -> None:
    page.goto(server.url)
    split_votes = page.locator('[data-scenario="the-raft-algorithm/split-votes"]')
    expect(page.get_by_text(re.compile("The core path takes about [45] hours, including the reading"))).to_be_visible()
    expect(split_votes).to_be_hidden()
    page.locator(".deeper").filter(has=split_votes).get_by_text("Going deeper").click()
    expect(split_votes).to_be_visible()

    # Progress as a version without a core path saved it.
    seen = {"step": 5, "steps": 5, "met": [], "goals": 14, "points": 5, "of": 5, "done": True, "at_ms": 1, "seat": None}
    finished = ("first-steps/your-first-cluster", "why-consensus-is-hard/the-runbook", "the-raft-algorithm/split-votes")
    scenarios = {name: {**seen, "questions": {}} for name in finished}
    saved = {"version": 1, "last": None, "scenarios": scenarios, "challenges": finished}
    page.evaluate("(saved) => localStorage.setItem('orbital-raft.progress', JSON.stringify(saved))", saved)
    page.reload()
    expect(split_votes).to_be_visible()
    expect(split_votes).to_contain_text("Done, 10 min")
    expect(page.get_by_role("link", name="Begin “FLP: you are the network”")).to_be_visible()
