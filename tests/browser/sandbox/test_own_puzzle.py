"""An instructor makes a puzzle in the sandbox, and a student solves it from the link on a phone."""

import gzip
import json
import re
from base64 import b64decode

from playwright.sync_api import expect

from app.lab.live.replay import read
from raft_core.practice.puzzles.authored import read_puzzle
from raft_core.practice.puzzles.hand_ins import judge_hand_in
from tests.browser.axe import violations
from tests.browser.lab import Lab

SCRIPT = 'cluster S1 S2 S3 S4 S5 timers=manual\ntimeout S1\nsettle\nisolate S1\ntimeout S2\nsettle\nnote "A secret."'
LONG = " ".join(["Their terms differ."] * 12)
ADDED, LAST = "Only the leader with a majority can commit.", "The old leader doesn't know about the new one."


def move(page, kind, server):
    page.get_by_role("button", name=kind).click()
    page.get_by_role("menuitem", name=re.compile(server)).click()


def test_a_puzzle_goes_from_a_run_to_a_students_file(page, new_context, server, watch, tmp_path):
    author = Lab(page).enter(server.url, SCRIPT)
    page.get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name="Make a puzzle").click()
    expect(page.get_by_role("radio", name="Two leaders at once")).to_be_checked()
    page.get_by_label("Ask for an explanation").check()
    page.get_by_label("Time out a server").uncheck()
    page.get_by_role("button", name="Make the puzzle").click()
    expect(page.locator("dialog [role=alert]")).to_contain_text("Allow students to time out a server")
    assert violations(page) == []
    page.get_by_label("Time out a server").check()
    page.get_by_role("button", name="Make the puzzle").click()
    link = page.get_by_label("Link for students").input_value()
    with page.expect_download() as coming:
        page.get_by_role("button", name="Download my file").click()
    puzzle = read_puzzle(author.save(coming.value, tmp_path).read_text())
    page.keyboard.press("Escape")
    page.get_by_role("button", name="Save or share").click()
    expect(page.get_by_role("menuitem", name="Copy a link with the solution")).to_be_visible()

    phone = new_context(375, 667).new_page()
    phone.goto(link)
    phone.get_by_label("Your name").fill("Ada")
    phone.keyboard.press("Enter")
    lab = Lab(phone)
    leader = lab.leader().id
    other = next(name for name in re.findall(r"S\d", puzzle.script_for("Ada")) if name != leader)
    phone.keyboard.press(other[1])
    phone.keyboard.press("Enter")
    expect(phone.get_by_role("menuitem", name="Time out now")).to_be_visible()
    expect(phone.get_by_role("menuitem", name="Crash")).to_have_count(0)
    phone.keyboard.press("Escape")
    lab.command(f"crash {leader}")
    expect(lab.notices).to_contain_text("doesn't allow that move")
    move(phone, "Time out a server", other)
    phone.get_by_role("button", name="Start again").click()
    expect(phone.get_by_role("button", name="Start again")).to_be_disabled()
    move(phone, "Cut a server off", leader)
    move(phone, "Time out a server", other)
    lab.play.click()
    expect(lab.lesson).to_contain_text("Goal reached")
    lab.expect_paused()
    assert violations(phone) == []

    # The link leads back to the work, without asking again.
    phone.goto("about:blank")
    lab.open(link)
    phone.get_by_role("button", name="Write your answer").click()
    answer, editor = phone.get_by_role("textbox", name="Why does this happen"), phone.locator(".note-editor")
    answer.fill(LONG)
    expect(editor).to_contain_text("41 characters left")
    expect(editor.locator(".mark")).to_have_count(0)
    phone.keyboard.type(f"\n{LAST}")
    expect(editor).to_contain_text("saved as 2 notes")
    phone.get_by_role("button", name="Done").click()
    # What overflows later stays before the notes that follow.
    phone.locator(".puzzle-notes button").first.click()
    answer.fill(f"{LONG} {ADDED}")
    with phone.expect_download() as coming:
        phone.get_by_role("button", name="Save my work").click()
    saved = lab.save(coming.value, tmp_path)
    (trace,) = read_traces(saved)
    result = judge_hand_in(puzzle, "Ada", read(trace))
    assert result.verdict == "solved"
    assert [each.note.says for each in result.notes] == [LONG, ADDED, LAST]

    with page.expect_file_chooser() as chooser:
        page.get_by_role("menuitem", name="Open a file").click()
    chooser.value.set_files(saved)
    expect(author.lesson).to_contain_text("This is Ada's puzzle.")
    expect(author.lesson).to_contain_text("Goal reached")
    # The missing move and the missing name are refused with this status.
    assert all("422" in error for error in watch.errors)
    watch.errors.clear()


def test_a_condition_is_chosen_and_a_student_comes_close(page, server, watch):
    Lab(page).enter(server.url, SCRIPT)
    page.get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name="Make a puzzle").click()
    expect(page.get_by_role("radio", name=re.compile(r"gets there at [\d.]+ s"))).to_be_checked()
    page.get_by_role("radio", name="A condition of your own").check()
    page.get_by_label("What your run makes true").select_option("leaders = 2")
    expect(page.get_by_label("Title", exact=True)).to_have_value("Two servers think they're the leader")
    page.get_by_role("textbox", name="Condition").fill("leaders = 2 and max_term >= 2")
    for label in ("Title", "Task"):
        page.get_by_role("textbox", name=label, exact=True).fill("Two leaders")
    page.get_by_role("button", name="Make the puzzle").click()
    link = page.get_by_label("Link for students").input_value()
    page.goto("about:blank")
    page.goto(link.replace("/lab#", "/lab.html#"))
    page.get_by_label("Your name").fill("Ada")
    page.keyboard.press("Enter")
    lab = Lab(page)
    page.get_by_text("What counts, exactly?").click()
    expect(lab.lesson.get_by_text("the highest term so far")).to_be_visible()
    leader = lab.leader().id
    page.get_by_role("button", name="Time out a server").click()
    page.get_by_role("menuitem").filter(has_not_text=leader).first.click()
    expect(page.locator(".puzzle-verdict[data-state=close]")).to_contain_text("but not leaders = 2")
    # The missing name is refused with this status.
    assert all("422" in error for error in watch.errors)
    watch.errors.clear()


def read_traces(path):
    recording = re.search(r'id="recording">([^<]*)<', path.read_text())[1]
    return [
        json.loads(line)["text"] for line in gzip.decompress(b64decode(recording)).splitlines() if b'"trace"' in line
    ]
