"""An instructor grades the files of a puzzle, and marks the explanations with the keyboard."""

import csv
import io

from playwright.sync_api import expect

from tests.browser.axe import violations_in_both_themes
from tests.grading.puzzle_runs import NOTE, PUZZLE, SOLUTION, work_of


def test_from_dropped_files_to_marks_in_a_csv(page, server, watch, tmp_path):
    files = [tmp_path / f"{name}.html" for name in ("Ada", "Ben", "Cy")]
    for file in files:
        file.write_text(work_of(file.stem, f'note "At the start."\n{SOLUTION}\n{NOTE}'), encoding="utf-8")
    (puzzle := tmp_path / "two.puzzle.raft").write_text(PUZZLE, encoding="utf-8")
    page.goto(f"{server.url}/grade")
    page.get_by_label("Instructor key").fill(server.instructor_key)
    page.get_by_role("button", name="Continue").click()
    page.locator("#files").set_input_files(files)
    expect(page.get_by_role("heading", name="The puzzle's file is needed")).to_be_visible()
    page.locator("#puzzle-file").set_input_files(puzzle)
    page.get_by_role("button", name="Mark 3 explanations").click()

    points, comment = page.get_by_label("Points for the explanation"), page.get_by_label("Comment for the student")
    name, run = page.locator(".marking-name"), page.frame_locator(".marking-run iframe:not([inert])")
    expect(points).to_be_focused()
    expect(run.locator("#headline")).to_contain_text("leader")
    page.get_by_role("button", name="At the start.").click()
    expect(run.locator("#notes")).to_contain_text("At the start.")
    assert violations_in_both_themes(page) == []
    points.fill("33")
    page.keyboard.press("PageDown")
    expect(page.get_by_role("alert")).to_have_text("Enter 0 to 3 points.")
    expect(page.locator(".marking-status")).to_contain_text("These points aren't saved.")
    page.keyboard.type("2,5")
    page.keyboard.press("Tab")
    page.keyboard.type("Name the rule.")
    page.keyboard.press("PageDown")
    expect(name).to_contain_text("Ben")
    expect(page.get_by_text("All marks are saved.")).to_be_visible()

    # A mark that the server didn't get is sent after a reload.
    page.route("**/marks", lambda route: route.abort())
    page.keyboard.type("1\n")
    expect(name).to_contain_text("Cy")
    expect(page.get_by_role("alert")).to_contain_text("this browser keeps your marks")
    page.unroute("**/marks")
    page.once("dialog", lambda dialog: dialog.accept())
    page.reload()
    watch.errors[:] = [said for said in watch.errors if "ERR_FAILED" not in said]
    expect(page.get_by_text("1 still to mark")).to_be_visible()
    run.locator("#stage").click(position={"x": 5, "y": 200})
    page.keyboard.press("PageUp")
    expect(points).to_have_value("1")
    page.keyboard.press("PageUp")
    expect(comment).to_have_value("Name the rule.")
    page.get_by_role("button", name="Done").click()

    # The marks come back with the files.
    page.get_by_role("button", name="Delete, and grade other files").click()
    page.locator("#files").set_input_files([*files, puzzle])
    expect(page.get_by_role("button", name="Mark 1 explanation")).to_be_visible()
    assert violations_in_both_themes(page) == []
    page.get_by_role("button", name="Download CSV").click()
    expect(page.get_by_role("dialog")).to_contain_text("aren't marked: Cy")
    with page.expect_download() as download:
        page.get_by_role("button", name="Download anyway").click()
    rows = csv.DictReader(io.StringIO(download.value.path().read_text(encoding="utf-8-sig")))
    assert [(row["points"], row["comment"]) for row in rows] == [("7.5", "Name the rule."), ("6", ""), ("", "")]

    assert "Name the rule." in page.evaluate("JSON.stringify(localStorage)")
    page.goto(f"{server.url}/courses")
    page.get_by_role("button", name="Sign out").click()
    with page.expect_navigation():
        page.get_by_role("dialog").get_by_role("button", name="Sign out").click()
    assert "Name the rule." not in page.evaluate("JSON.stringify(localStorage)")
