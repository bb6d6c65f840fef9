"""The dialog of the page Grade traces asks for what a platform's file needs."""

from playwright.sync_api import expect

from app.teaching.roster_files.people import Person
from tests.browser.uploads import refused
from tests.grading.platforms import Moodle
from tests.grading.sessions import current_session, signed


def test_dialog_asks_for_the_gradebook_the_column_and_the_maximum(page, server, watch, tmp_path):
    def download_needs(label):
        dialog.get_by_role("button", name="Download").click()
        expect(dialog.get_by_label(label)).to_be_focused()
        refused(watch)

    ada = Person("Ada Lovelace", "S1")
    moodle, key = Moodle([ada], {1: ("Lab", 30)}, {(ada, 1): 5}), (server.data / "signing.key").read_bytes()
    (tmp_path / "moodle.csv").write_text(moodle.export(), encoding="utf-8")
    (folder := tmp_path / "work").mkdir()
    (folder / "Ada Lovelace.trace.jsonl").write_bytes(signed(current_session(ada.name), key))
    page.goto(server.url)
    page.get_by_role("navigation").get_by_role("link", name="Teach").click()
    page.get_by_role("link", name="Grade traces").click()
    page.get_by_label("Instructor key").fill(server.instructor_key)
    page.get_by_role("button", name="Continue").click()
    with page.expect_file_chooser() as chooser:
        page.get_by_role("button", name="Choose a folder").click()
    chooser.value.set_files(folder)
    page.get_by_role("button", name="Count only what was handed in").click()
    expect(page.get_by_role("columnheader", name="Total")).to_contain_text("of 15")
    page.get_by_role("button", name="Other formats").click()

    dialog = page.get_by_role("dialog")
    dialog.get_by_label("Format").select_option(label="Moodle")
    download_needs("Gradebook exported from Moodle")
    dialog.get_by_label("Gradebook exported from Moodle").set_input_files(tmp_path / "moodle.csv")
    download_needs("Name of the assignment")
    dialog.get_by_label("Name of the assignment").fill("Lab")
    download_needs("Its maximum points there")
    dialog.get_by_label("Its maximum points there").fill("30")
    dialog.get_by_role("button", name="Download").click()
    with page.expect_download() as download:
        dialog.get_by_role("button", name="Download anyway").click()
    moodle.load(download.value.path().read_text(encoding="utf-8"))
    assert moodle.grades == {(ada, 1): 30}
