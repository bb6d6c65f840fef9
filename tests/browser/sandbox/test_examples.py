"""Writing an example, and reading it in each place where it can be opened."""

import re

from playwright.sync_api import expect

from tests.browser.axe import violations_in_both_themes
from tests.browser.lab import Lab

REFUSAL = """
cluster S1 S2 S3 timers=manual network=manual fsync=0us
server S1 term=3 log=1,3
server S2 term=3 log=1,3,3
server S3 term=3 log=1,2
timeout S3
deliver S3>S2
"""
TEXT = '<b>S2</b> compares "only" the last entries.'
NOTES = f"""title "Who wins?"{REFUSAL}note "S2 refuses." at=S2:3,S3:2 ask="Will S2 vote?" answers="Yes"|"No" right=2
deliver S3>S1
note "S1 refuses too."
"""


def press(page, name):
    page.get_by_role("button", name=name, exact=True).click()


def wait_until_stored(page, *parts):
    found = "(parts) => Object.values(localStorage).some((text) => parts.every((part) => text.includes(part)))"
    page.wait_for_function(found, arg=list(parts))


def read_both_notes(page):
    """Go through the example `NOTES` with the keyboard, from its beginning."""
    bar, note = page.locator(".note-bar"), page.locator(".figure-note")
    expect(page.locator("#headline > p")).to_contain_text("no leader")
    page.keyboard.press("PageDown")
    expect(bar.get_by_role("group", name="Will S2 vote?")).to_be_visible()
    expect(page.locator("#headline > p")).to_contain_text("S3 asks for votes")
    expect(page.get_by_text("S2 refuses.")).to_have_count(0)
    press(page, "Yes")
    expect(note).to_have_text("S2 refuses.")
    expect(bar).to_contain_text("You answered “Yes”. The right answer: No")
    expect(page.locator(".mx-row > .pointed")).to_have_count(2)
    page.keyboard.press("PageDown")
    expect(note).to_have_text("S1 refuses too.")
    page.keyboard.press("PageUp")
    expect(note).to_have_text("S2 refuses.")


def test_an_example_is_written_and_found_again(new_context, server):
    page = new_context(1280, 800).new_page()
    lab = Lab(page).enter(server.url, REFUSAL)
    expect(page.locator(".decision-label").first).to_be_visible()
    page.keyboard.press("Shift+N")
    editor, note = page.locator(".note-editor"), page.locator(".figure-note")
    expect(editor.get_by_role("textbox")).to_have_value(re.compile("^S2 refused to vote for S3"))
    page.keyboard.type(TEXT)
    page.locator("#cell-S2-2").click()
    page.locator("#cell-S3-2").click()
    lab.server("S1").focus()
    page.keyboard.press("Enter")
    expect(editor.locator(".mark")).to_have_text(["S2's entries 2 to 3", "S1"])
    add = editor.get_by_role("button", name="Add a question")
    assert add.evaluate("button => (button.click(), document.activeElement.ariaLabel)") == "Question"
    page.keyboard.type("Will S2 vote?\nYes")
    press(page, "Done")
    expect(lab.notices).to_contain_text("at least two answers")
    editor.get_by_label("Answer 2", exact=True).fill("No")
    press(page, "Answer 2 is right")
    page.keyboard.type("2c")
    expect(editor).to_contain_text("just after this: S3 was timed out")
    assert violations_in_both_themes(page) == []
    press(page, "Done")
    expect(note).to_have_text(TEXT)
    expect(page.locator('#events [data-kind="note"]')).to_contain_text(TEXT)

    page.keyboard.press("ArrowLeft")
    press(page, "Move note 1 here")
    expect(note).to_have_text(TEXT)
    expect(lab.headline).not_to_contain_text("S2 refused")
    lab.notices.get_by_role("button", name="Undo").click()
    expect(lab.headline).to_contain_text("S2 refused")
    expect(note).to_have_text(TEXT)

    # Marks without a note stay while the run moves on.
    page.keyboard.press("PageDown")
    expect(lab.headline).to_contain_text("S1 refused")
    lab.server("S2").click(modifiers=["Shift"])
    page.keyboard.press("PageDown")
    expect(lab.headline).to_contain_text("reached S3")
    expect(page.locator(".node[data-marked]")).to_have_attribute("data-server", "S2")
    page.keyboard.press("Shift+X")
    expect(page.locator("[data-marked]")).to_have_count(0)

    press(page, "Title and examples")
    page.keyboard.type("谁 wins?")
    page.keyboard.press("Enter")
    expect(page).to_have_title("谁 wins? | Orbital Raft")
    lab.command("crash S1")
    wait_until_stored(page, "谁 wins?", "crash S1")
    # A note on another branch makes a second example, and leaves the first as it is.
    page.keyboard.press("Home")
    lab.command('crash S3; note "An aside."')
    wait_until_stored(page, "An aside.")
    room, key = re.search("room=(.*)&key=(.*)", page.url).groups()
    lab.open(f"{server.url}/lab")
    assert page.request.delete(f"{server.url}/api/rooms/{room}?key={key}", headers={"Origin": server.url}).ok
    press(page, "Title and examples")
    examples = page.get_by_role("button", name=re.compile("^谁 wins"))
    expect(examples).to_have_count(2)
    examples.filter(has_text="compares").click()
    press(page, "Next note")
    press(page, "No")
    expect(note).to_have_text(TEXT)
    expect(page.locator(".note-bar")).to_contain_text("You were right")
    press(page, "Save or share")
    with page.expect_download() as coming:
        page.get_by_role("menuitem", name=re.compile("^Script")).click()
    assert coming.value.suggested_filename == "谁-wins.raft"
    wanted = 'at=S2:2..3,S1 ask="Will S2 vote?" answers="Yes"|"No" right=2'
    assert wanted in coming.value.path().read_text(encoding="utf-8")


def test_an_example_is_read_from_a_link_an_embedded_figure_and_an_offline_page(new_context, server, tmp_path):
    context = new_context(1280, 720)
    context.grant_permissions(["clipboard-read", "clipboard-write"])
    page = context.new_page()
    lab = Lab(page).enter(server.url, NOTES)
    read_both_notes(page)
    press(page, "Save or share")
    page.get_by_role("menuitem", name="Copy a link").click()
    expect(lab.notices).to_contain_text("at its beginning")
    link = page.evaluate("navigator.clipboard.readText()")
    read_both_notes(lab.open_offline_page(tmp_path).page)
    read_both_notes(Lab(context.new_page()).open(link.replace("/lab#", "/embed#")).page)

    # Neither a mark nor a reload gives away the outcome.
    reader = Lab(context.new_page()).open(link)
    reader.server("S1").click(modifiers=["Shift"])
    expect(reader.page.locator("[data-marked]")).to_have_count(1)
    expect(reader.page.get_by_text("S2 refuses.")).to_have_count(0)
    reader.page.reload()
    expect(reader.page.locator(".note-bar")).to_contain_text("2 notes")
    read_both_notes(reader.page)
    reader.command("crash S1")
    expect(reader.headline).to_contain_text("S1")
    press(reader.page, "Back to the example")
    expect(reader.page.locator(".figure-note")).to_have_text("S2 refuses.")
    expect(reader.page.locator(".note-bar")).to_contain_text("Note 1 of 2")


def test_the_home_pages_example_is_read_and_edited_on_a_phone(new_context, server):
    page = new_context(375, 667, has_touch=True).new_page()
    page.goto(server.url)
    page.get_by_role("link", name="Teach with your own examples").tap()
    note = page.locator(".figure-note")
    expect(note).to_contain_text("S5 has the longest log")
    for answer, says in (("No", "Term 3 is older"), ("Yes", "S3 and S4 have voted")):
        page.get_by_role("button", name="Next note").tap()
        page.get_by_role("button", name=answer, exact=True).tap()
        expect(note).to_contain_text(says)
        expect(note).to_be_in_viewport(ratio=1)
        expect(page.locator(".note-bar")).to_contain_text("You were right")
    expect(page.locator("#headline > p")).to_contain_text("S2 won")
    page.get_by_role("button", name="Edit", exact=True).tap()
    Lab(page).server("S3").tap()
    expect(page.locator(".note-editor .mark")).to_have_text(["S2's entry 9", "S3"])
    page.get_by_role("button", name="Delete").tap()
    expect(page.locator(".note-bar")).to_contain_text("3 notes")
    page.get_by_role("list", name="Notices").get_by_role("button", name="Undo").tap()
    expect(page.locator(".note-bar")).to_contain_text("Note 3 of 4")
