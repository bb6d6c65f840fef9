"""An instructor grades a folder on the page Grade traces."""

import re

from playwright.sync_api import expect

from tests.browser.axe import violations_in_both_themes
from tests.grading.classes import saved_page, trace
from tests.grading.sessions import current_session, signed, wrong


def test_from_the_home_page_to_a_csv_and_a_wrong_answer(page, server, tmp_path):
    key = (server.data / "signing.key").read_bytes()
    handed_in = {
        "Ada": signed(current_session("Ada"), key),
        "Ben": signed(current_session("Ben", choose=wrong), key),
        "Cleo": signed(current_session("Ada"), key).replace(b'"Ada"', b'"Cleo"'),
    }
    for name, content in handed_in.items():
        (tmp_path / f"{name}.trace.jsonl").write_bytes(content)
    for file, scenario in (("a.html", "an-election"), ("b.html", "split-votes")):
        (tmp_path / file).write_text(
            saved_page("Wei", [signed(trace(file, scenario), key).decode()], key=key), encoding="utf-8"
        )

    page.goto(server.url)
    page.get_by_role("navigation").get_by_role("link", name="Teach").click()
    page.get_by_role("link", name="Grade traces").click()
    page.get_by_label("Instructor key").fill(server.instructor_key)
    page.get_by_role("button", name="Continue").click()
    expect(page.get_by_role("main")).to_contain_text("deletes the files and their grades after 2 hours")
    with page.expect_file_chooser() as chooser:
        page.get_by_role("button", name="Choose a folder").click()
    chooser.value.set_files(tmp_path)
    expect(page.get_by_text("nothing else shows that they're from one student. Files: a.html, b.html")).to_be_visible()
    expect(page.get_by_role("button", name="Download CSV")).to_be_disabled()
    page.get_by_role("button", name="Loose files").click()
    expect(page.get_by_label("The files are arranged as")).to_have_value("files")
    page.get_by_role("button", name="Count only what was handed in").click()
    expect(page.get_by_role("columnheader", name="Total")).to_contain_text("of 34")
    page.get_by_role("checkbox", name="Split votes").uncheck()
    expect(page.get_by_role("rowheader", name="Wei (b.html)")).to_be_visible()
    page.get_by_label("Whose file is b.html?").select_option(label="The same student as a.html")
    expect(page.get_by_role("rowheader", name="Wei")).to_have_count(1)
    page.get_by_role("button", name="Download CSV").click()
    question = page.get_by_role("dialog", name="What should unsigned files earn?")
    question.get_by_label("Unsigned files earn").select_option("nothing")
    with page.expect_download():
        question.get_by_role("button", name="Continue").click()
    page.reload()
    with page.expect_download() as download:
        page.get_by_role("button", name="Download CSV").click()
    rows = [line.split(",") for line in download.value.path().read_text(encoding="utf-8-sig").splitlines()[1:]]
    assert {row[0]: row[-2] for row in rows} == {"Ada": "15", "Ben": "11", "Cleo": "0", "Wei": "15"}
    expect(page.locator(".unused").filter(has_text="Cleo.trace.jsonl")).to_contain_text("does not match")
    assert violations_in_both_themes(page) == []

    page.get_by_label("Unsigned files earn").select_option("all")
    page.get_by_role("checkbox", name="Split votes").check()
    page.reload()
    expect(page.get_by_role("button", name="Cleo, Leader election: 15, unsigned")).to_be_visible()
    expect(page.get_by_role("columnheader", name="Total")).to_contain_text("of 34")

    page.get_by_role("button", name="Ben, Leader election: 11").click()
    with page.expect_popup() as replay:
        page.get_by_role("link", name=re.compile("^Watch: Only S4 and S5 are up")).click()
    expect(replay.value.get_by_text("Only S4 and S5 are up").first).to_be_visible()
    expect(replay.value.get_by_text("It went differently").first).to_be_visible()

    page.get_by_role("button", name="Close").click()
    page.get_by_role("button", name="Delete, and grade other files").click()
    expect(page.get_by_role("button", name="Choose files")).to_be_visible()
