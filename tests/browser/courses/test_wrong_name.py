"""A student who picked the wrong name corrects it, and the instructor sees what happened to attempts."""

from playwright.sync_api import expect

from tests.browser.classes import open_class
from tests.browser.course_pages import submit_dialog

HOMEWORK = {
    "title": "Week 3",
    "lesson": "the-raft-algorithm",
    "scenarios": ["an-election"],
    "asks": "name",
    "students": "name,id\nWei Wang,S1\nWei Wang,S2\nAda Lovelace,S3\n",
}


def begin_as(page, name):
    page.get_by_label("Your name").first.select_option("Wei Wang")
    page.get_by_role("button", name="Begin").click()
    page.get_by_label("Enter your student ID").fill(name[-3:-1])
    page.get_by_role("button", name="Begin").click()
    expect(page.get_by_text(f"You are {name}.")).to_be_visible()


def test_wrong_name_is_corrected_and_a_deleted_attempt_is_shown(page, own_server, watch):
    open_class(page, own_server)
    homework = page.request.post(f"{own_server.url}/api/homework", data=HOMEWORK).json()
    page.goto(f"{own_server.url}/homework#{homework['code']}")
    begin_as(page, "Wei Wang (S1)")
    room = f"{own_server.url}/api/homework/{homework['homework']}/room"
    assert page.request.post(room, data={"scenario": "an-election"}).ok

    page.get_by_role("button", name="This isn't me").click()
    expect(page.get_by_text("The name Wei Wang (S1) becomes free again.")).to_be_visible()
    begin_as(page, "Wei Wang (S2)")

    page.get_by_text("Continue on another device").click()
    page.get_by_role("button", name="Delete my work").click()
    page.get_by_role("button", name="Click again to delete everything").click()
    expect(page.get_by_text("It counts until they agree.")).to_be_visible()
    page.goto(f"{own_server.url}/homework/results#{homework['homework']}")
    expect(page.get_by_role("row", name="Wei Wang (S2)")).to_contain_text("asks you to delete their work")
    page.get_by_role("link", name="Gradebook").click()
    page.get_by_role("button", name="Approve", exact=True).click()
    submit_dialog(page, "Delete the work")
    page.goto(f"{own_server.url}/homework#{homework['code']}")
    begin_as(page, "Wei Wang (S2)")

    page.goto(f"{own_server.url}/homework/results#{homework['homework']}")
    expect(page.get_by_role("row", name="Wei Wang (S2)")).to_contain_text("1 earlier attempt deleted")
    expect(page.get_by_text("not started: Wei Wang (S1) and Ada Lovelace")).to_be_visible()
    # Chromium logs every response with an error status, here the question to a namesake.
    watch.errors[:] = [said for said in watch.errors if "409" not in said]
