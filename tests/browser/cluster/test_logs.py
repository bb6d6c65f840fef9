"""The logs show what is committed in fact, say what their entries are, and give no answer away."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.lab import Lab
from tests.browser.legibility import illegible_at_rest
from tests.browser.reader import read_on

LEADING = """cluster S1 S2 S3 S4 S5 seed=3 timing=classroom
timeout S1; run until S1.commit = 1; client c1 put x 1; run until S5.commit = 2 and converged
"""
RETRIED = """cluster S1 S2 S3 timers=manual latency=100ms
timeout S1; settle; client c1 put x 1; run until S2.durable = 2 and S3.durable = 2; crash S1
timeout S2; run until S2.role = leader; disk S3 fsync=2s; run until c1.last = ok; settle
"""
OVERWRITTEN = """cluster S1 S2 S3 timers=manual variant=votes_for_any_log
server S1 term=1 log=1,1,1,1,1,1 commit=6; server S2 term=1 log=1,1,1,1,1,1 commit=6; server S3 term=1 log=1,1,1,1,1
timeout S3; settle
"""


def test_the_band_stays_when_every_server_crashes_and_follows_a_rewind(page, server):
    lab = Lab(page).enter(server.url, LEADING + "crash S1; crash S2; crash S3; crash S4; crash S5")
    forgotten = lab.cell("S3", "x=1", "stored, committed in fact")
    expect(forgotten).to_be_visible()
    expect(lab.logs.locator(".mx-band:visible")).to_have_count(6)
    expect(lab.logs.get_by_role("rowheader").filter(has_text="down")).to_have_count(5)
    page.reload()
    expect(forgotten).to_be_visible()
    page.keyboard.press("Home")
    expect(lab.logs.locator(".mx-band:visible")).to_have_count(0)


def test_the_band_leaves_out_an_entry_that_will_be_overwritten(page, server):
    split = "isolate S1; client c2 put x 2 to=S1; timeout S2; run until S2.commit = 3; crash S2"
    lab = Lab(page).enter(server.url, LEADING + split)
    expect(lab.cell("S1", "x=2", "stored, will be overwritten")).to_be_visible()
    expect(lab.logs.locator('.mx-row[data-server="S1"]').get_by_text("will be overwritten")).to_be_in_viewport(ratio=1)
    # The only leader is now the outdated S1, and the committed entry does not give way to it.
    expect(lab.logs.locator(".conflict")).to_have_count(1)


def test_a_repeated_request_is_marked_and_the_client_names_the_first_index(page, server):
    lab = Lab(page).enter(server.url, RETRIED)
    expect(lab.cell("S2", "x=1 #1 again", "applied, a retry of the request at index 2")).to_contain_text("#1 again")
    expect(lab.logs.locator("#cell-S2-2")).to_contain_text("#1")
    expect(lab.outcome("x = 1")).to_contain_text("index 2")
    # These windows give cells of three lines, two and one.
    for width, height in ((1440, 900), (1440, 420), (390, 844)):
        page.set_viewport_size({"width": width, "height": height})
        lab.settle(lab.logs)
        for cell in lab.logs.locator('[data-server="S2"] .cell.detailed').all():
            expect(cell.locator("b")).to_be_visible()
        assert [fault for fault in illegible_at_rest(page) if ".cell" in fault] == []


def test_an_offline_page_has_the_band_and_the_repeat(page, server, tmp_path):
    lab = Lab(page).enter(server.url, RETRIED)
    lab.top.get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name="More formats").click()
    with page.expect_download() as download:
        page.get_by_role("menuitem", name="Offline page").click()
    lab.open(lab.save(download.value, tmp_path).as_uri())
    page.keyboard.press("End")
    expect(lab.cell("S1", "x=1 #1", "stored, committed in fact")).to_be_visible()
    expect(lab.cell("S2", "x=1 #1 again", "applied, a retry of the request at index 2")).to_be_visible()


def test_without_a_repair_match_index_and_next_index_appear_only_for_a_selected_leader(page, server):
    lab = Lab(page).enter(server.url, LEADING)
    marks = lab.logs.locator(".mk.next:visible")
    lab.logs.get_by_role("rowheader", name=re.compile("^S2")).click()
    expect(lab.logs.locator(".sel")).to_have_count(1)
    expect(marks).to_have_count(0)
    lab.logs.get_by_role("rowheader", name=re.compile("^S1")).click()
    expect(marks).to_have_count(4)
    expect(page.get_by_text("as S1 believes")).to_be_visible()


def test_the_explanation_of_an_overwritten_commit_is_on_screen(new_context, server):
    lab = Lab(new_context(1280, 720).new_page()).enter(server.url, OVERWRITTEN)
    expect(lab.page.get_by_text("S1 and S2: a committed entry was overwritten.")).to_be_in_viewport(ratio=1)
    expect(lab.logs.locator(".mx-band-h")).to_have_text("Counted as committed")


def test_an_open_question_hides_the_size_of_the_majority(page, server):
    lab = Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=the-path-of-one-write")
    for _ in range(2):
        lab.next_action.click()
    expect(lab.lesson.get_by_text("When will the client get its answer?")).to_be_visible()
    expect(page.locator("#stage .meter")).to_have_count(0)

    lab.open(f"{server.url}/lab?lesson=why-consensus-is-hard&scenario=the-adversary-loses")
    read_on(lab, steps=1)
    lab.lesson.locator(".btn.next.ready").click()
    expect(lab.lesson.get_by_text("Will the servers still get in each other's way?")).to_be_visible()
    expect(page.locator("#stage .meter").first).to_be_visible()
    expect(page.locator("#stage .tag .count", has_text="needs")).to_have_count(0)
    expect(page.locator("#stage .meter-mark")).to_have_count(0)


def test_a_step_marks_no_conflict_that_a_later_step_asks_about(page, server):
    lab = Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=log-repair")
    expect(lab.lesson.get_by_role("button", name="Skip")).to_be_visible()
    # Only a pick among entries hides the band of committed entries, and this one is among servers.
    expect(lab.logs.locator(".mx-band:visible")).to_have_count(8)
    lab.lesson.get_by_role("button", name="Skip").click()
    expect(lab.logs.locator(".mx-band:visible")).to_have_count(8)
    for label in ("Let S1 ask for votes", "Deliver the first requests", "Deliver the rest"):
        lab.next_action.filter(has_text=label).click()
    expect(lab.logs.get_by_role("rowheader", name=re.compile("^S1, leader"))).to_be_visible()
    expect(lab.logs.locator(".conflict")).to_have_count(0)


def test_commands_are_not_cut_off_while_the_cells_shrink(page, server):
    lab = Lab(page)
    for writes in range(3, 8):
        page.goto("about:blank")
        lab.enter(server.url, "cluster S1 S2 S3\ntimeout S1\nrun 1s\n" + "client c1 put a8 88\nrun 100ms\n" * writes)
        expect(lab.cell("S1", ".*", "").nth(writes)).to_be_attached()
        assert illegible_at_rest(page) == [], writes


def test_nine_logs_stay_in_view_above_the_inspector(new_context, server):
    script = LEADING.replace("S5 seed", "S5 S6 S7 S8 S9 seed") + "isolate S1; client c2 put x 2 to=S1; run 20s"
    lab = Lab(new_context(1280, 720).new_page()).enter(server.url, script)
    lab.inspect("State")
    lab.unfold("Timeline")
    for number in (1, 9):
        expect(lab.logs.get_by_role("rowheader", name=f"S{number}, ")).to_be_in_viewport(ratio=1)


def test_the_stage_of_a_sandbox_changes_its_width_only_once_as_the_logs_grow(page, server):
    widths = []
    for writes in (0, 4, 5, 12):
        page.goto("about:blank")
        lab = Lab(page).enter(server.url, LEADING + "client c1 put x 2; run 2s\n" * writes)
        lab.settle(page.locator("#logs"))
        widths.append(lab.stage.bounding_box()["width"])
    assert widths[0] == widths[1] >= widths[2] == widths[3]


def test_the_timeline_labels_each_leadership_once(page, server):
    lab = Lab(page).enter(server.url, LEADING + "run 5s; isolate S1; timeout S2; run 9s; heal; run 9s")
    expect(lab.time.locator(".band")).to_have_text(["S1 term 1", "", "S2 term 2", ""])


@pytest.mark.parametrize("then", ["", "settle"], ids=["proposed", "committed"])
def test_the_entry_of_a_removed_server_is_not_said_to_be_overwritten(page, server, then):
    script = f"""cluster S1 S2 S3 S4 S5 timers=manual
    timeout S1; settle; partition S1 S2 | S3 S4 S5; client c1 put x 1 to=S1; settle
    timeout S3; settle; remove S1
    {then}"""
    lab = Lab(page).enter(server.url, script)
    expect(lab.cell("S1", "x=1", "stored, .*a different entry was committed there")).to_be_visible()
    expect(lab.cell("S2", "x=1", "stored, .*will be overwritten")).to_be_visible()
