"""A puzzle is assigned, solved on two devices, marked, and read with its comment."""

import re

from playwright.sync_api import expect

from tests.browser.axe import violations
from tests.browser.classes import open_class
from tests.browser.course_pages import StaffPage, StudentPage
from tests.browser.lab import Lab
from tests.courses.puzzles import FILE, SOLUTION, in_variation
from tests.courses.term import in_days


def test_a_puzzle_goes_from_the_sandbox_to_the_gradebook(page, new_context, own_server):
    staff, title = StaffPage(page), "Two leaders"
    Lab(page).enter(own_server.url, FILE)
    page.get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name=re.compile("puzzle")).click()
    staff.press("Make the puzzle")
    staff.press("Assign in a course…")
    page.get_by_label("Instructor key").fill(own_server.instructor_key)
    staff.press("Assign")
    dialog = page.get_by_role("dialog").filter(has_text="Students can start")
    link = dialog.get_by_label("Link for students").input_value()
    staff.press("Go to the course")

    context = new_context()
    student = StudentPage(context.new_page())
    student.page.goto(link)
    student.page.get_by_label(re.compile("name", re.IGNORECASE)).fill("Ada Lovelace")
    student.page.keyboard.press("Enter")
    student.press(f"Start: {title}")
    lab, api = Lab(student.page), link.replace("/courses/", "/api/courses/")
    expect(student.page.get_by_role("button", name="Hand in")).to_be_visible()
    own = context.request.get(api).json()
    handout = page.request.get(api.removesuffix("/me")).json()["assignments"][0]["options"]["puzzle"]
    for line in SOLUTION:
        lab.command(in_variation(line, own["student"]["id"], handout))
    expect(student.page.locator(".puzzle-verdict")).to_have_attribute("data-state", "solved")
    student.press("Write your answer")
    student.page.keyboard.type("Their terms differ.")
    student.press("Hand in")
    expect(student.page.get_by_text("Your work is handed in.", exact=True).first).to_be_attached()
    expect(student.page.locator(".puzzle-handed-in")).to_contain_text("Handed in")
    assert violations(student.page) == []
    student.come_back()
    expect(student.item(title)).to_contain_text("waiting to be marked")

    staff.open("Gradebook")
    expect(page.get_by_text("1 explanation is waiting to be marked.")).to_be_visible()
    page.get_by_role("link", name=f"Mark: {title}").click()
    expect(page.get_by_role("button", name=re.compile("Their terms differ."))).to_be_visible()
    page.get_by_label("Points for the explanation, out of 4").fill("3")
    page.get_by_label("Comment for the student").fill("Which one can commit?")
    staff.press("Done")
    expect(staff.item(title)).to_contain_text("mean 9")

    phone = StudentPage(new_context(390, 844).new_page())
    phone.page.goto(own_server.url + context.request.get(f"{api}/link").json()["path"])
    expect(phone.item(title)).to_contain_text("9 / 10")
    phone.press(f"Continue: {title}")
    expect(phone.page.locator(".puzzle-panel")).to_contain_text(
        re.compile("Their terms differ.*Which one can commit", re.DOTALL)
    )


def test_the_form_takes_a_ready_puzzle_or_a_file(page, watch, own_server, tmp_path):
    open_class(page, own_server)
    course = {"title": "CS 451", "owner": "Dr. Okafor", "ends": in_days(9)}
    url = f"{own_server.url}/courses/{page.request.post(f'{own_server.url}/api/courses', data=course).json()['id']}"
    staff, file = StaffPage(page), tmp_path / "own.puzzle.raft"
    page.goto(f"{url}#assignments/new/puzzle")
    page.get_by_label("Puzzle", exact=True).select_option(label="A split vote")
    staff.finish_assignment("A split vote")
    page.get_by_role("link", name="Edit: A split vote").click()
    page.get_by_label("Puzzle", exact=True).select_option("file")
    file.write_text(FILE.replace("timeout S2\n", ""))
    page.get_by_label("The puzzle's file").set_input_files(file)
    expect(page.get_by_text("The solution doesn't reach the goal.")).to_be_visible()
    assert "422" in watch.errors.pop()
    page.get_by_label("The puzzle's file").set_input_files(
        {"name": "b.raft", "mimeType": "text/plain", "buffer": FILE.encode()}
    )
    expect(page.get_by_text("Depose S1.")).to_be_visible()
    assert violations(page) == []
    staff.press("Save")
    page.get_by_role("link", name="Edit: A split vote").click()
    expect(page.get_by_text("Depose S1.")).to_be_visible()
