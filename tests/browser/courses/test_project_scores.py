"""A student hands in a project's folder, and staff check the score."""

import re
import shutil
import time

from playwright.sync_api import expect

from app.teaching.autograders.hand_ins import read_hand_ins
from tests.browser.classes import open_class
from tests.browser.course_pages import StaffPage, StudentPage, accept_preview, submit_dialog
from tests.courses.term import ROSTER, in_days, report


def test_folder_is_handed_in_and_its_score_is_checked(page, watch, new_context, own_server, tmp_path):
    open_class(page, own_server)
    course = {"title": "CS 451", "owner": "Dr. Okafor", "ends": in_days(9), "roster": ROSTER}
    url = f"{own_server.url}/courses/{page.request.post(f'{own_server.url}/api/courses', data=course).json()['id']}"
    staff = StaffPage(page)
    page.goto(f"{url}#assignments/new/project")
    page.get_by_label("Title").fill("Project")
    page.get_by_label("Points in the gradebook").fill("20")
    staff.press("Add to the course")
    expect(staff.item("Project")).to_be_visible()
    folder = shutil.copytree("own_raft/starters/rust", tmp_path / "my-raft")
    (folder / "target").mkdir()
    (folder / "target" / "build.log").write_text("x" * 600_000)
    (folder / "src" / "debug.log").write_text("x" * 600_000)
    (folder / "my-raft").write_bytes(b"\x7fELF\0\0" * 100_000)
    (folder / "Cargo.toml:Zone.Identifier").write_text("[ZoneTransfer]")
    (folder / "report.json").write_text(report("talk"))
    (folder / "Cargo.lock").write_text('[[package]]\nname = "serde"\nversion = "1.0.0"\nsource = "registry"\n')

    student = StudentPage(new_context().new_page())
    student.page.goto(f"{url}/me")
    student.enter_id("S1")
    student.press("Hand in: Project")
    dialog = student.page.get_by_role("dialog")
    dialog.get_by_label("Programming language").select_option("rust")
    expect(dialog.locator("code")).to_have_text(re.compile(r"^orbital-raft test .* report\.json$"))
    dialog.get_by_label("Report file").set_input_files(folder / "Cargo.lock")
    dialog.get_by_role("button", name="Hand in").click()
    expect(dialog.get_by_role("alert")).to_contain_text("This isn't a test report")
    dialog.get_by_label("Report file").set_input_files(folder / "report.json")
    dialog.get_by_role("button", name="Hand in").click()
    expect(dialog.get_by_role("alert")).to_contain_text("Choose the folder that contains your source code")
    (folder / "notes.txt").write_bytes("Zoë".encode("cp1252"))
    dialog.get_by_label("Folder of your project").set_input_files(folder)
    dialog.get_by_role("button", name="Hand in").click()
    expect(dialog.get_by_role("alert")).to_contain_text("notes.txt isn't UTF-8")
    (folder / "notes.txt").unlink()
    dialog.get_by_label("Folder of your project").set_input_files(folder)
    expect(dialog.get_by_role("status")).to_contain_text("src/raft.rs")
    expect(dialog.get_by_role("status")).to_contain_text("these crates can't be downloaded: serde.")
    submit_dialog(student.page, "Hand in")
    expect(student.item("Project")).to_contain_text("Handed in")

    page.goto(url)
    expect(staff.item("Project")).to_contain_text("1 handed in and waiting to be checked")
    staff.press("Check scores: Project")
    with page.expect_download() as download:
        page.get_by_role("link", name="Download 1 hand-in").click()
    expect(page.locator("dialog code")).to_contain_text(f"grade-projects {download.value.suggested_filename}")
    stages, (hand_in,) = read_hand_ins(download.value.path().read_bytes())
    sources = {each.relative_to(folder).as_posix() for each in folder.rglob("*.rs")}
    assert {*hand_in.files} == {"Cargo.toml", "Cargo.lock", "README.md", "src/debug.log", *sources}

    def import_score(score, notes=""):
        header = "Name,Total Score,Max Points,Hand-in,Stages,Notes"
        text = f"{header}\nAda Lovelace,{score},4,{hand_in.id},{' '.join(stages)},{notes}\n"
        page.get_by_label("scores.csv").set_input_files(
            {"name": "a.csv", "mimeType": "text/csv", "buffer": text.encode()}
        )
        staff.press("Import scores")

    import_score("", "The build failed")
    page.locator("dialog summary", has_text="Ada Lovelace").click()
    expect(page.get_by_text("The build failed")).to_be_visible()
    import_score(3)
    accept_preview(page, watch, "1 student would get a new score")
    expect(page.get_by_role("dialog")).to_have_count(0)
    staff.press("Check scores: Project")
    expect(page.get_by_text("There is nothing new to test.")).to_be_visible()
    for choice in ("Cancel", "Apply anyway"):
        import_score(1)
        preview = page.get_by_role("dialog", name="1 student would lose points")
        expect(preview.get_by_role("row", name="Ada Lovelace").get_by_role("cell")).to_have_text(["15 / 20", "5 / 20"])
        assert "409" in watch.errors.pop()
        preview.get_by_role("button", name=choice).click()
    expect(page.get_by_role("dialog")).to_have_count(0)
    staff.open("Changes")
    page.get_by_text("Old values of 1 student").first.click()
    expect(page.get_by_role("cell", name="15 / 20", exact=True)).to_be_visible()
    expect(page.get_by_role("cell").first).to_contain_text(time.strftime("%Y"))
    student.page.reload()
    expect(student.item("Project")).to_contain_text("5 / 20")
    expect(student.item("Project")).not_to_contain_text("unchecked")
