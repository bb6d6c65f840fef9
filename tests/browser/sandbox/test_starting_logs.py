"""A learner builds a cluster from given logs, asks questions about them, and chooses who stands for election."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.lab import Lab
from tests.browser.legibility import illegible_at_rest
from tests.browser.sandbox.test_page_around_the_stage import CONTROLS

PASTE = """(field, text) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text", text);
  field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
}"""


@pytest.fixture
def editor(page, server):
    Lab(page).open(f"{server.url}/lab")
    page.get_by_role("button", name="Edit the logs").click()
    return page.get_by_role("dialog", name="Start from any logs")


def start(page, editor, label="Start from here"):
    with page.expect_event("load"):
        editor.get_by_role("button", name=label).click()
    lab = Lab(page)
    lab.ready()
    return lab


def expect_terms(lab, server, terms):
    cells = lab.logs.locator(f'.mx-row[data-server="{server}"] .cell[data-index] > b')
    expect(cells).to_have_text([str(term) for term in terms])


def build_by_hand(page, editor):
    for _ in range(2):
        editor.get_by_role("button", name="Remove the last server").click()
    for _ in range(4):
        editor.get_by_role("button", name="Add an entry to S1").click()
    page.keyboard.press("Backspace")
    for server in ("S2", "S3"):
        editor.get_by_role("button", name=f"Add an entry to {server}").click()
        page.keyboard.type("2 2")


def type_rows(page, editor):
    editor.get_by_label("Or paste one row").fill("S1: 1 1 1\nS2: 2 2\nS3: 2 2")


def paste_into_the_table(page, editor):
    editor.get_by_role("button", name="Add an entry to S1").evaluate(PASTE, "1 1 1\n2, 2\n2\t2\n")


@pytest.mark.parametrize("build", [build_by_hand, type_rows, paste_into_the_table])
def test_an_old_leaders_entries_are_replaced_although_no_client_writes(page, editor, build):
    build(page, editor)
    editor.get_by_label("S1's term", exact=True).fill("1")
    editor.get_by_label("S3's vote").select_option("S2")
    editor.get_by_label("S3's commitIndex").fill("2")
    editor.get_by_label("S2 is down").check()
    lab = start(page, editor)
    expect_terms(lab, "S1", [1, 1, 1])
    expect(page.get_by_role("button", name=re.compile("^S3.*term 2, voted S2"))).to_be_visible()
    lab.faster()
    page.get_by_role("button", name="Choose who starts an election", exact=True).click()
    expect(page.get_by_role("menuitem")).to_have_text([re.compile(f"^{each}") for each in ("S1", "S3", "Let")])
    page.get_by_role("menuitem", name="S3 starts an election").click()
    expect(page.get_by_role("button", name=re.compile("^S3.*leader, term 3"))).to_be_visible()
    expect_terms(lab, "S1", [2, 2])


def test_figure_7_takes_three_clicks_and_can_be_shared(page, editor):
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    editor.get_by_role("button", name="Figure 7").click()
    lab = start(page, editor)
    assert len(page.evaluate(CONTROLS)) <= 25
    page.get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name=re.compile("Copy a link")).click()
    expect(lab.notices).to_contain_text("Link copied")
    lab = Lab(page.context.new_page()).open(page.evaluate("navigator.clipboard.readText()"))
    expect_terms(lab, "S7", [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3])
    expect(lab.page.get_by_role("button", name="Choose who starts an election", exact=True)).to_be_visible()


def test_a_pasted_leader_leads_on_the_whiteboard_or_gets_a_reason(page, editor):
    rows = editor.get_by_label("Or paste one row")
    rows.fill("A (leader, term 3): 1 3\nB: 1 3 3\nC: 1")
    expect(editor.get_by_role("status")).to_contain_text("S1 can't start as the leader.S2 has entry 3 from term 3")
    expect(editor.get_by_role("button", name="Start anyway")).to_be_enabled()
    rows.fill("A (leader): 1 3 3\nB: 1 3\nC: 1 term 7")
    editor.get_by_label("Whiteboard").check()
    lab = start(page, editor)
    page.reload()
    expect(lab.stage.get_by_text("Messages move by hand")).to_be_visible()
    page.get_by_role("button", name="Edit the logs").click()
    expect(editor.get_by_label("Whiteboard")).to_be_checked()
    expect(editor.get_by_label("S1 is the leader")).to_be_checked()
    editor.get_by_label("Whiteboard").uncheck()
    lab = start(page, editor)
    expect(page.get_by_role("button", name=re.compile("^S1.*leader, term 3"))).to_be_visible()
    lab.faster()
    lab.play.click()
    assert lab.leader(above=7).id != "S3"


def test_an_unreachable_state_names_the_rule_and_marks_the_entries(page, editor):
    rows, verdict = editor.get_by_label("Or paste one row"), editor.get_by_role("status")
    rows.fill("1 2 1\n1\n1")
    expect(verdict).to_contain_text("the terms in a log never decrease")
    expect(editor.get_by_role("button", name="Start from here")).to_be_disabled()
    rows.fill("S1: 1:A 2:B\nS2: 1:A 2:X")
    editor.get_by_role("button", name="How could").click()
    expect(verdict).to_contain_text("At index 2, S1 has “B” and S2 has “X”, both from term 2")
    expect(editor.get_by_role("button", name="Start from here")).to_be_disabled()
    rows.fill("S1: 1:A 2:B\nS2: 1:A 2:B")
    expect(ask(editor, "How could")).to_contain_text("Raft can reach")
    rows.fill("1 x\n1")
    expect(verdict).to_contain_text("Line 1, index 2: “x” isn't a term")
    rows.fill("S1 | 1 | 1 | 2\nS2 | 1 |   | 2")
    expect(verdict).to_contain_text("Line 2, S2, index 2: This cell is empty")
    rows.fill("Question 3\nindex 1 2 3\n• S3: 1\n• S1 (down): 1 1 2\n• S2: 1 1 (slow)")
    expect(editor.get_by_label("S1 is down")).to_be_checked()
    expect(ask(editor, "Who can")).to_contain_text("S2 can be elected now, and S1 only after a restart")
    expect(editor.locator(".start-reading li")).to_have_text(
        ["Line 2 the header", "S1 down", "Line 1 Question 3", "Line 5 slow"]
    )
    rows.fill("1 3\n2 3\n1")
    expect(verdict).to_contain_text("Log Matching")
    expect(editor.get_by_label("Term of S2's entry 2")).to_have_attribute("aria-invalid", "true")
    expect_terms(start(page, editor, "Start anyway"), "S2", [2, 3])


def ask(editor, question, rows=None):
    if rows:
        editor.get_by_label("Or paste one row").fill(rows)
    editor.get_by_role("button", name=question).click()
    expect(editor.get_by_role("status")).to_contain_text("Assumptions")
    assert illegible_at_rest(editor.page) == []
    return editor.get_by_role("status")


def test_exam_questions_are_answered_and_the_logs_survive_watching_a_run(page, editor):
    ask(editor, "How could", "1 1 3 3 3 5\n1 1 2 2 3\n1 1 2 2 4 5\n1 1 6 6 6 6 6\n1 1 3 3 2 2\n1 1 1 1 1 1")
    expect(editor.get_by_role("group").filter(has_text="impossible").locator("b")).to_have_text(["S2", "S3", "S5"])
    expect(ask(editor, "How could", "1 1 3 3 3 5\n1 1 6 6 6 6 6")).to_contain_text("Raft can reach")
    editor.get_by_label("Cluster size").select_option("2")
    ask(editor, "How could").get_by_role("button", name="Try that").click()
    expect(editor.get_by_role("status")).to_contain_text("Raft can reach")
    expect(editor.get_by_role("combobox", name="Cluster size")).to_have_value("3")

    votes = ask(editor, "Who can", "1 1 2 2 2 2 4\n1 1 1 3\n1 1 2 2 2\n1\n1 1 2 2 2 2").locator(".wins")
    expect(votes.get_by_role("rowheader")).to_have_text(["S1", "S2", "S5"])
    expect(votes.last.get_by_role("cell")).to_have_text(["", "", *["vote granted"] * 3, "3"])
    ask(editor, "Which entries").get_by_role("button", name="Watch the run: Entry 3 from term 2").click()
    expect(page.locator(".demonstration [aria-current]")).to_contain_text("S2 wins term 5")
    page.get_by_role("link", name="Back to your logs").click()
    expect(editor.get_by_label("Term of S1's entry 2")).to_have_attribute("title", "safe")
    expect(editor.get_by_label("Term of S1's entry 3")).to_have_attribute("title", "can still be lost")


def test_an_edit_discards_the_answer_even_if_it_arrives_later(page, editor):
    undecided = {"script": "", "contradiction": None, "verdict": "undecided", "says": "The limit is reached."}
    # Responses are released by hand, and are handled completely before `respond` returns.
    page.evaluate("""() => {
      window.fetch = (_, { body }) => new Promise((resolve) => {
        if (body.includes("find_run")) window.respond = (answer) => resolve({ ok: true, json: async () => answer });
      });
    }""")
    respond = "async (answer) => { respond(answer); delete window.respond; await new Promise(requestAnimationFrame); }"
    for is_late in (False, True):
        editor.get_by_role("button", name="How could").click()
        page.wait_for_function("() => 'respond' in window")
        if not is_late:
            page.evaluate(respond, undecided)
            expect(editor.get_by_role("status")).to_contain_text("The limit is reached.")
        editor.get_by_role("button", name="Add an entry to S1").click()
        if is_late:
            page.evaluate(respond, undecided)
        expect(editor.get_by_role("status")).to_be_empty()


def test_a_stray_escape_keeps_the_draft(page, editor):
    editor.get_by_role("button", name="Figure 8").click()
    page.keyboard.press("Escape")
    expect(Lab(page).logs).to_be_visible()
    page.keyboard.press("Enter")
    expect(editor.get_by_label("Term of S1's entry 3")).to_have_value("4")
    expect(editor.get_by_role("status")).to_be_empty()


def test_a_lesson_has_no_editor(page, server):
    Lab(page).open(f"{server.url}/lab?lesson=first-steps")
    expect(page.get_by_role("button", name="Edit the logs", include_hidden=True)).to_have_attribute("hidden", "")


def test_logs_from_a_later_index_are_renumbered_and_ranked(editor):
    editor.locator("textarea").fill("    20 21 22\nS1: 2  6\nS2: 2  2  5\nS3: 2  2  5")
    editor.get_by_role("button", name="Renumber from 1").click()
    expect(editor).to_contain_text("your index 20 is index 1 here")
    editor.get_by_role("button", name="Who can be elected?").click()
    expect(editor).to_contain_text("S2 = S3 < S1")
