"""An instructor uploads untidy rosters, and decides in the preview."""

import re

from playwright.sync_api import expect

from tests.browser.classes import open_class, paste_list, wait_for_list
from tests.browser.course_pages import StaffPage, submit_dialog, unfold_course_form

ROSTERS = "tests/golden/rosters"


def fill_course(page, own_server):
    open_class(page, own_server)
    page.goto(f"{own_server.url}/courses")
    page.get_by_label("Title").fill("CS 451")
    unfold_course_form(page)
    expect(page.get_by_text("until you test the code").first).to_be_visible()


def create_course(page):
    StaffPage(page).press("Create the course")
    page.get_by_role("link", name="Students", exact=True).click()
    return StaffPage(page), page.get_by_role("dialog")


def choose_file(page, name):
    page.get_by_label("Or choose a CSV or Excel file").set_input_files(f"{ROSTERS}/roster-{name}")
    wait_for_list(page)


def test_unclear_roster_is_shown_in_a_table_where_columns_are_assigned(page, own_server, watch):
    fill_course(page, own_server)
    paste_list(page.get_by_label("Roster"), "Müllerhof,Zoë\nNew,Gus\n")
    owner, dialog = StaffPage(page), page.get_by_role("dialog")
    expect(page.get_by_text("The columns are a guess")).to_be_visible()
    page.get_by_label("Column 1", exact=True).select_option("Last name")
    page.get_by_label("Column 2", exact=True).select_option("First name")
    expect(page.get_by_role("cell", name="Zoë Müllerhof")).to_be_visible()
    create_course(page)

    owner.press("Upload a roster")
    dialog.get_by_label("Or choose a CSV or Excel file").set_input_files(f"{ROSTERS}/roster-windows-1252.csv")
    dialog.get_by_label("Which spelling is right?").select_option("cp1252")
    expect(dialog.get_by_role("listitem")).to_have_text(["Changed: 1", "Not in this roster: 1", "New: 5"])
    submit_dialog(page, "Save the roster")

    owner.press("Upload a roster")
    paste_list(dialog.get_by_label("Roster", exact=True), "Name,ID\nPepe Ruiz,007001\n")
    expect(dialog.get_by_role("row", name="Refused").locator("del")).to_have_text("José Peñalar")
    owner.press("Save the roster")
    expect(dialog.get_by_role("alert")).to_contain_text("line 2: 007001 belongs to José Peñalar")
    dialog.get_by_label("This is the same student").check()
    expect(dialog.get_by_role("listitem").first).to_have_text("Changed: 1")
    submit_dialog(page, "Save the roster")
    expect(page.get_by_role("row", name="Pepe Ruiz")).to_contain_text("st1@example.edu")
    # Chromium logs every response with an error status, here the refused roster.
    watch.errors[:] = [said for said in watch.errors if "422" not in said]


def test_withdrawals_are_decided_one_by_one_in_a_current_preview(page, own_server, watch):
    fill_course(page, own_server)
    choose_file(page, "banner.csv")
    expect(page.get_by_text("2 people are left out because of their status")).to_be_visible()
    page.get_by_role("row", name="Wait Listed").get_by_role("checkbox").check()
    expect(page.get_by_text("1 person is left out")).to_be_visible()
    owner, dialog = create_course(page)
    expect(page.get_by_role("row", name="Ashgrove")).to_have_text([re.compile(name) for name in ("Ana", "Bo", "Dev")])

    owner.press("Upload a roster")
    paste_list(
        dialog.get_by_label("Roster", exact=True),
        "Name;ID;Status\nAshgrove, Ana M.;4100;\nAshgrove, Bo M.;4101;Withdrawn",
    )
    expect(dialog.get_by_label("Drop Ashgrove, Bo")).to_be_checked()
    expect(dialog.get_by_label("Drop Ashgrove, Dev")).not_to_be_checked()
    course = page.url.partition("#")[0].replace("/courses/", "/api/courses/")
    assert page.request.post(f"{course}/students", data={"name": "Gus New"}).ok
    owner.press("Save the roster")
    expect(dialog.get_by_role("alert")).to_contain_text("has changed since this preview")
    dialog.get_by_label("Drop Gus New").check()
    wait_for_list(page)
    owner.press("Save the roster")
    submit_dialog(page, "Apply anyway")
    expect(page.get_by_role("row", name="Dropped")).to_have_text([re.compile("Bo"), re.compile("Gus")])
    watch.errors[:] = [said for said in watch.errors if "409" not in said]


def test_first_upload_reads_a_workbook_and_closes_joining(page, own_server, watch):
    fill_course(page, own_server)
    owner, dialog = create_course(page)
    owner.press("Upload a roster")
    file = dialog.get_by_label("Or choose a CSV or Excel file")
    file.set_input_files(f"{ROSTERS}/roster-gbk.csv")
    expect(dialog.get_by_text("The file isn't UTF-8")).to_be_visible()
    expect(dialog.get_by_label("Which spelling is right?")).to_have_value("")
    expect(dialog.get_by_label("Roster", exact=True)).to_have_value("")
    dialog.get_by_label("Which spelling is right?").select_option("gb18030")
    expect(dialog.get_by_role("cell", name="王小明", exact=True)).to_be_visible()
    dialog.get_by_label("Which spelling is right?").select_option("cp1252")
    expect(dialog.get_by_label("Roster", exact=True)).to_have_value(re.compile("ÍõÐ¡Ã÷"))
    file.set_input_files(f"{ROSTERS}/roster-registrar.xlsx")
    expect(dialog.get_by_role("listitem").filter(has_text="New")).to_have_text("New: 40")
    expect(dialog.get_by_label("Which spelling is right?")).to_be_hidden()
    expect(dialog.get_by_label("let only students on the roster join")).to_be_checked()
    submit_dialog(page, "Save the roster")
    page.get_by_role("link", name="Settings", exact=True).click()
    expect(page.get_by_label("Let students who aren't on the roster join")).not_to_be_checked()
    watch.errors[:] = [said for said in watch.errors if "422" not in said]


def test_list_of_a_class_without_a_course_is_corrected_in_its_table(page, own_server):
    open_class(page, own_server)
    page.goto(f"{own_server.url}/class")
    page.locator("summary", has_text="Roster").click()
    new = page.get_by_role("listitem").filter(has_text="New:")
    choose_file(page, "blackboard.csv")
    expect(page.get_by_text("1 person is left out because of their status")).to_be_visible()
    choose_file(page, "peoplesoft-ps.xls")
    expect(new).to_have_text("New: 3")
    choose_file(page, "two-sections.xlsx")
    page.get_by_label("Section B").check()
    expect(new).to_have_text("New: 5")

    choose_file(page, "google-classroom.csv")
    expect(page.get_by_role("row", name="Class average")).to_contain_text("“Email Address” is empty")
    page.get_by_label("Choose rows by").select_option("Email Address")
    page.get_by_label("Empty cell (3)").uncheck()
    expect(new).to_have_text("New: 3")
    page.locator("#title").fill("Friday group")
    page.locator("#presenter").fill("Dr. Okafor")
    page.locator("#open [type=submit]").click()
    expect(page.get_by_role("link", name="Grades", exact=True)).to_be_visible()
    assert [each["students"] for each in page.request.get(f"{own_server.url}/api/lists").json()] == [3]
