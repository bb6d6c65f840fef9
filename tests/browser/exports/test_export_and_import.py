"""Exporting runs for other tools, and importing logs of other implementations."""

from __future__ import annotations

import gzip
import re
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from app.cli import main
from tests.browser.axe import violations_in_both_themes
from tests.browser.conftest import NewContext, Server, Watch
from tests.browser.lab import Lab
from tests.browser.uploads import SCRIPT, another_room, drop, refused
from tests.importing.logs import GOOD, Line, entry, log, text_of
from tests.importing.services import ETCD_FILES

BROKEN: tuple[Line, ...] = (
    *GOOD,
    {"node": "n3", "time": 0.5, "term": 1, "role": "candidate", "vote": "n3"},
    {"node": "n3", "time": 0.6, "role": "leader", "log": log(1, entry(1, "put x 9"))},
)
FORMS = ("Space-time diagram", "ShiViz", "TLA+", "Mermaid", "Perfetto", "All events")


@pytest.fixture
def lab(page: Page, server: Server) -> Lab:
    return Lab(page).open(f"{server.url}/lab")


def is_paused_at(page: Page, event: int) -> None:
    expect(page.get_by_role("slider", name="Time")).to_have_attribute("aria-valuetext", re.compile(rf"event {event}$"))


def test_a_run_can_be_downloaded_in_every_export_format(lab: Lab, new_context: NewContext, tmp_path: Path) -> None:
    page = lab.page
    before = page.url
    drop(page, "mine.raft", SCRIPT)
    another_room(page, before)
    lab.expect_paused()
    saved: dict[str, Path] = {}
    for form in FORMS:
        page.get_by_role("button", name="Save or share").click()
        group = page.get_by_role("group", name="Other formats")
        group.get_by_role("menuitem", name="More formats").click()
        with page.expect_download() as download:
            group.get_by_role("menuitem", name=re.compile(f"^{re.escape(form)}")).click()
        saved[form] = lab.save(download.value, tmp_path)
    assert saved["ShiViz"].read_text(encoding="utf-8").startswith("(?<host>")
    assert saved["Mermaid"].read_text(encoding="utf-8").startswith("sequenceDiagram\n")
    assert saved["TLA+"].read_bytes()[:2] == b"PK"
    picture = new_context().new_page()
    picture.goto(saved["Space-time diagram"].as_uri())
    expect(picture.get_by_text(re.compile(r"^S\d leads term \d$")).first).to_be_visible()
    expect(picture).to_have_title(re.compile("^Space-time diagram of S1 "))


def test_the_svg_follows_the_colour_scheme(new_context: NewContext, tmp_path: Path) -> None:
    (tmp_path / "a.raft").write_text("cluster S1 S2 S3\ntimeout S1\nrun 300ms\n", encoding="utf-8")
    trace, picture = tmp_path / "a.trace.jsonl", tmp_path / "a.svg"
    assert main(["run", str(tmp_path / "a.raft"), "--trace", str(trace)]) == 0
    assert main(["export", str(trace), "--format", "svg", "--out", str(picture)]) == 0
    paper = {}
    for scheme in ("light", "dark"):
        page = new_context(color_scheme=scheme).new_page()
        page.goto(picture.as_uri())
        paper[scheme] = page.evaluate("getComputedStyle(document.querySelector('.paper')).fill")
        assert page.evaluate("document.documentElement.scrollWidth") <= 1_600
    assert paper == {"light": "rgb(244, 245, 242)", "dark": "rgb(13, 18, 24)"}


def test_a_dropped_log_is_shown_with_its_findings(lab: Lab) -> None:
    page = lab.page
    before = page.url
    drop(page, "mine.jsonl", text_of(*BROKEN))
    page.wait_for_url(re.compile("/imports/"))
    Lab(page).ready()
    expect(page.get_by_role("heading", name="mine.jsonl")).to_be_visible()
    expect(page.get_by_text("S1 is n1, S2 is n2, S3 is n3")).to_be_visible()
    expect(page.get_by_text("2 findings appear on the Safety tab as the run plays.")).to_be_visible()
    expect(page.get_by_role("button", name="Save or share")).to_be_hidden()
    expect(page.get_by_text("PreVote off")).to_be_hidden()
    page.get_by_role("region", name="Timeline").get_by_role("button", name="End", exact=True).click()
    is_paused_at(page, len(BROKEN) - 1)
    expect(page.get_by_role("button", name=re.compile("^S3 n3, leader, term 1"))).to_be_visible()
    page.get_by_role("tab", name=re.compile("^Safety")).click()
    inspector = page.get_by_role("complementary", name="Inspector")
    expect(inspector.get_by_text("S1 and S3 both lead term 1.")).to_be_visible()
    expect(inspector.get_by_text("3 of 5 main properties hold")).to_be_visible()
    expect(inspector.get_by_text("Linearizability")).to_be_hidden()
    inspector.get_by_role("button", name="Why").first.click()
    expect(inspector.get_by_text(re.compile(r'^Line 12 of the log: \{"node": "n3"'))).to_be_visible()
    page.go_back()
    Lab(page).ready()
    assert page.url == before


def test_one_file_for_each_server_opens_with_a_column_for_each(lab: Lab) -> None:
    page = lab.page
    page.evaluate(
        """(files) => {
            const dataTransfer = new DataTransfer();
            for (const [name, text] of Object.entries(files)) dataTransfer.items.add(new File([text], name));
            dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
        }""",
        ETCD_FILES,
    )
    page.wait_for_url(re.compile("/imports/"))
    expect(page.get_by_text("no line is known to come from c")).to_be_visible()
    lines = page.get_by_role("region", name="All lines")
    expect(lines.get_by_role("listitem")).to_have_count(9)
    page.get_by_role("link", name="a.log, line 5, 2024/03/01 10:00:04").first.click()
    expect(page.locator(":target")).to_contain_text("Became leader in term 2.")
    assert (
        lines.get_by_text("Became leader in").bounding_box()["x"] < lines.get_by_text("Voted for").bounding_box()["x"]
    )
    assert violations_in_both_themes(page) == []


def test_a_log_in_which_nothing_was_checked_has_no_tick_and_no_quorum(page: Page, tmp_path: Path) -> None:
    source, out = tmp_path / "out.txt", tmp_path / "out.html"
    source.write_text("a is leader\n", encoding="utf-8")
    assert main(["import", str(source), "--pattern", r"(?<node>\w) is (?<role>\w+)", "--out", str(out)]) == 0
    page.goto(f"{out.as_uri()}#event=1")
    Lab(page).ready()
    expect(page.locator(".rec-ok")).to_have_text("nothing checked")
    expect(page.locator(".rec-ok .ico, .tabok")).to_have_count(0)
    expect(page.get_by_text("The imported log doesn't show entries")).to_be_visible()
    expect(page.get_by_text("commit 0")).to_have_count(0)
    inspector = page.get_by_role("complementary", name="Inspector")
    page.get_by_role("tab", name="Safety").click()
    expect(inspector.get_by_text("Nothing could be checked")).to_be_visible()
    page.get_by_role("tab", name="State").click()
    page.locator("#stage").get_by_role("button", name=re.compile("^S1 a")).first.click()
    expect(inspector).to_contain_text(re.compile(r"voters\s*not in the log"))
    expect(inspector.get_by_text("1 of 1")).to_have_count(0)


def test_an_invalid_log_reports_the_bad_line(lab: Lab, watch: Watch) -> None:
    before = lab.page.url
    drop(lab.page, "mine.jsonl", '{"node":"n1"}\n{"node":"n1","role":"boss"}\n')
    said = lab.notices.get_by_text(re.compile(r"^mine\.jsonl: line 2: 'role' is \"boss\"; legal is follower"))
    expect(said).to_be_visible()
    assert lab.page.url == before
    refused(watch)


def test_a_gzip_file_opens_with_all_its_members_unless_it_is_cut_off(lab: Lab) -> None:
    def drop_bytes(content: bytes) -> None:
        lab.page.evaluate(
            """(bytes) => {
                const dataTransfer = new DataTransfer();
                dataTransfer.items.add(new File([new Uint8Array(bytes)], "mine.jsonl.gz"));
                dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
            }""",
            list(content),
        )

    # Each browser has its own DecompressionStream, so the test in deno does not show this.
    appended = b"".join(gzip.compress(line) for line in text_of(*BROKEN).encode().splitlines(keepends=True))
    drop_bytes(appended[:-3])
    expect(lab.notices.get_by_text("mine.jsonl.gz is a truncated or damaged gzip file.")).to_be_visible()
    drop_bytes(appended)
    lab.page.wait_for_url(re.compile("/imports/"))
    # The findings need the lines of later members.
    expect(lab.page.get_by_role("group", name="Trace")).to_contain_text("2 findings")


def test_a_free_form_log_asks_for_a_pattern(lab: Lab) -> None:
    page = lab.page
    drop(page, "out.txt", "12:00:01 [S1 T1] became leader\n12:00:02 [S2 T1] voted for S1\n")
    pattern = page.get_by_role("textbox", name="How should the lines of this log be read?")
    expect(pattern).to_have_value(re.compile(r"\\bS\(\?<node>"))
    assert violations_in_both_themes(page) == []
    page.get_by_role("button", name="Read the log").click()
    Lab(page).ready()
    expect(page.get_by_text("S1 is 1, S2 is 2")).to_be_visible()


def test_a_log_with_several_runs_offers_a_choice(lab: Lab) -> None:
    page, run = lab.page, text_of(*BROKEN)
    drop(page, "out.txt", f"Test (3A): one ...\n{run}  ... Passed\nTest (3A): two ...\n{run}PASS\n")
    expect(page.get_by_text("This log has 2 runs.")).to_be_visible()
    assert violations_in_both_themes(page) == []
    page.get_by_role("link", name=re.compile(r"^Test \(3A\): two")).click()
    Lab(page).ready()
    expect(page.get_by_text("2 findings appear on the Safety tab as the run plays.")).to_be_visible()


def test_an_imported_log_works_offline(new_context: NewContext, tmp_path: Path) -> None:
    source, out = tmp_path / "mine.jsonl", tmp_path / "mine.html"
    source.write_text(text_of(*BROKEN), encoding="utf-8")
    assert main(["import", str(source), "--out", str(out)]) == 1
    context = new_context(width=390, height=844)
    context.set_offline(True)
    page = context.new_page()
    page.goto(f"{out.as_uri()}#event=5")
    Lab(page).ready()
    is_paused_at(page, 5)
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
