"""A student's program in the lab: compared with Figure 2 live and in its saved log."""

from __future__ import annotations

import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from app.cli import main
from tests.browser.axe import violations_in_both_themes
from tests.browser.conftest import Server
from tests.browser.lab import Lab
from tests.browser.uploads import another_room, drop
from tests.own_raft.faults import FAULTS, SUBTLE, source

SCRIPT = "cluster S1 S2 S3 seed=1 timers=manual\ntimeout S1\ntimeout S2\nsettle\n"


@pytest.fixture
def program(chromium: Path, tmp_path: Path) -> Iterator[Server]:
    """Start a server whose sandboxes run a program that votes twice."""
    assert chromium.exists()
    faulty = tmp_path / "my_raft.py"
    faulty.write_text(source(next(fault for fault in FAULTS if fault.name == "votes_twice")), encoding="utf-8")
    running = Server(tmp_path, "--program", f"{sys.executable} {faulty}")
    yield running
    running.stop()


def find_the_vote(lab: Lab) -> Locator:
    """Step back to S3's second vote and return the table row that reports it."""
    differs = lab.inspector.get_by_role("heading", name="Your program and the paper differ")
    lab.inspect("Why")
    back = lab.inspector.get_by_role("button", name="Previous event")
    row = lab.inspector.get_by_role("row", name="vote granted yes no")
    heading = lab.inspector.get_by_text(re.compile(r"^Event \d+$"))
    for _ in range(40):
        before = heading.text_content()
        back.click()
        expect(heading).not_to_have_text(before)
        lab.settle(lab.inspector)
        if differs.is_visible() and row.is_visible():
            break
    return row


def test_why_compares_the_program_with_figure_2_live_and_in_its_log(
    page: Page, program: Server, tmp_path: Path
) -> None:
    lab = Lab(page).open(f"{program.url}/lab")
    before = page.url
    drop(page, "twice.raft", SCRIPT)
    another_room(page, before)
    lab.expect_paused()
    expect(find_the_vote(lab)).to_be_visible()
    expect(lab.inspector.get_by_text("already voted for S1 in term 1")).to_be_visible()
    assert violations_in_both_themes(page) == []
    page.get_by_role("button", name="Save or share").click()
    with page.expect_download() as download:
        page.get_by_role("menuitem", name=re.compile("^Log of your program")).click()
    log = lab.save(download.value, tmp_path)
    drop(page, log.name, log.read_text(encoding="utf-8"))
    page.wait_for_url(re.compile("/imports/"))
    lab.ready()
    page.keyboard.press("End")
    expect(find_the_vote(lab)).to_be_visible()


def test_a_counterexample_opens_at_the_mistake(page: Page, tmp_path: Path) -> None:
    faulty = tmp_path / "my_raft.py"
    faulty.write_text(source(next(fault for fault in FAULTS if fault.name == "votes_twice")), encoding="utf-8")
    assert main(["test", "--check", "votes once", "--out", str(tmp_path), sys.executable, str(faulty)]) == 1
    log, html = tmp_path / "election-a-server-votes-once-in-a-term.jsonl", tmp_path / "page.html"
    main(["import", str(log), "--out", str(html)])
    page.goto(html.as_uri())
    inspector = Lab(page).inspector
    expect(inspector.get_by_role("heading", name="Your program and the paper differ")).to_be_visible()
    expect(inspector.get_by_role("row", name="vote granted yes no")).to_be_visible()
    expect(page.locator(".decision-label").last).to_contain_text(re.compile("By Raft's rule.*refuses to vote"))


def test_the_command_in_a_report_opens_the_failure_to_play_on(page: Page, tmp_path: Path, capsys, monkeypatch) -> None:
    """This fault breaks no property, so only the test can say what is wrong."""
    faulty = tmp_path / "my_raft.py"
    faulty.write_text(
        source(next(each for each in SUBTLE if each.name == "candidate_ignores_leader")), encoding="utf-8"
    )
    assert main(["test", "--check", "follows the leader", "--out", str(tmp_path), sys.executable, str(faulty)]) == 1
    [command] = re.findall("Play it in the lab: orbital-raft (.*)", capsys.readouterr().out)
    monkeypatch.setenv("BROWSER", "true")
    arguments = [sys.executable, "-m", "tests.commands", *shlex.split(command)]
    with subprocess.Popen(arguments, stdout=subprocess.PIPE, text=True) as process:
        try:
            lab = Lab(page).open(next(line for line in process.stdout if "repeats the failed test" in line).split()[-1])
            expect(lab.inspector.get_by_role("row", name="role candidate follower")).to_be_visible()
            expect(page.locator(".decision-label").last).to_contain_text("By Raft's rule, not your program's")
            expect(page.get_by_role("img", name="all hold")).to_have_count(0)
            lab.inspect("Safety")
            expect(lab.inspector.get_by_text("is still a candidate")).to_be_visible()
            expect(page.get_by_text("properties hold")).to_have_count(0)
            page.get_by_role("button", name="Play from here").click()
            lab.expect_time_to_pass(0.2)
            expect(page.get_by_text("This run ends in a failed test")).to_have_count(0)
            page.get_by_role("button", name="Go to this step").click()
            expect(lab.inspector.get_by_role("row", name="role candidate follower")).to_be_visible()
            assert violations_in_both_themes(page) == []
            # The page would log an error if it tried to reconnect.
            page.goto("about:blank")
        finally:
            process.terminate()
    [log] = tmp_path.glob("*.jsonl")
    main(["import", str(log), "--check", "--out", str(tmp_path / "page.html")])
    assert "the run failed a test: S1 is the leader of S3's term" in capsys.readouterr().out
    page.goto((tmp_path / "page.html").as_uri())
    expect(page.get_by_text("This run failed a test. S1 is the leader of S3's term")).to_be_visible()
    expect(page.get_by_text("can be checked here hold")).to_have_count(0)
