"""A student's HTML report, opened from disk."""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from app.cli import main
from tests.browser.axe import violations_in_both_themes
from tests.grading.sessions import KEY, LESSON, changed, session, signed, wrong


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Generate the reports of three students with the CLI."""
    folder = tmp_path_factory.mktemp("class")
    traces = {
        "Ada": signed(session(participant="Ada")),
        "Ben": signed(session(participant="Ben", choose=wrong)),
        "Eve": signed(changed(session(participant="Eve"), "intervention", 2, directive="crash S5")),
    }
    for name, content in traces.items():
        (folder / f"{name}.trace.jsonl").write_bytes(content)
    (folder / "signing.key").write_bytes(KEY)
    out = str(folder / "reports")
    options = ["--names", "--problems=0", "--data-dir", str(folder), "--format", "html", "--replays", "--out", out]
    assert main(["grade", *(str(folder / f"{name}.trace.jsonl") for name in traces), "--lesson", LESSON, *options]) == 0
    return folder / "reports"


@pytest.mark.smoke("report")
def test_a_report_shows_the_score_and_verification(page: Page, folder: Path) -> None:
    page.goto((folder / "Ada.html").as_uri())
    expect(page.get_by_role("heading", level=1)).to_have_text("Ada")
    # The traces name no revision, so each is graded by the one that fits it best.
    expect(page.get_by_role("main")).to_contain_text("Score 15 of 141")
    expect(page.get_by_role("main")).to_contain_text("Replay verified")
    expect(page.get_by_role("main")).to_contain_text("Signed by the server.")
    goals = page.get_by_role("list").filter(has_text="S4 starts an election").last.get_by_role("listitem")
    expect(goals.first).to_contain_text("S4 asks for votes in term 1.")


def test_times_link_to_the_replay(page: Page, folder: Path) -> None:
    page.goto((folder / "Ada.html").as_uri())
    page.get_by_role("link", name="7.646 s").first.click()
    expect(page.get_by_role("region", name="Timeline").get_by_role("slider", name="Time")).to_have_attribute(
        "aria-valuetext", "7.646 seconds, event 30"
    )


def test_a_wrong_answer_is_shown_with_the_outcome_and_feedback(page: Page, folder: Path) -> None:
    page.goto((folder / "Ben.html").as_uri())
    row = page.get_by_role("row").nth(1)
    expect(row).to_contain_text("Ask whether any other server still hears from a leader")
    expect(row).to_contain_text("Start an election and vote for itself")
    expect(row).to_contain_text("That's PreVote, an extension in lesson 3.")
    expect(row).to_contain_text("wrong")


def test_a_modified_trace_is_flagged_and_scores_zero(page: Page, folder: Path) -> None:
    page.goto((folder / "Eve.html").as_uri())
    expect(page.get_by_role("main")).to_contain_text("Score 0 of 141")
    expect(page.get_by_role("main")).to_contain_text("the replay differs at position 3")
    expect(page.get_by_role("main")).to_contain_text("If it were verified, it would score")


@pytest.mark.parametrize("name", ["Ada", "Ben", "Eve"])
@pytest.mark.parametrize("size", [(1280, 720), (390, 844)], ids=["desktop", "phone"])
@pytest.mark.ci_sample("desktop-Ada", "desktop-Ben", "phone-Eve")
def test_a_report_is_accessible_and_fits_the_screen(page: Page, folder: Path, name: str, size: tuple[int, int]) -> None:
    page.set_viewport_size({"width": size[0], "height": size[1]})
    page.goto((folder / f"{name}.html").as_uri())
    assert violations_in_both_themes(page) == []
    assert not page.evaluate("document.documentElement.scrollWidth > innerWidth")


def test_the_theme_can_be_changed(page: Page, folder: Path) -> None:
    page.goto((folder / "Ada.html").as_uri())
    before = page.evaluate("getComputedStyle(document.body).backgroundColor")
    page.get_by_role("button", name="Change theme").click()
    assert page.evaluate("getComputedStyle(document.body).backgroundColor") != before


def test_a_printed_report_is_black_on_white_without_controls(page: Page, folder: Path) -> None:
    page.goto((folder / "Ada.html").as_uri())
    page.get_by_role("button", name="Change theme").click()
    page.emulate_media(media="print", color_scheme="dark")
    assert page.evaluate("getComputedStyle(document.body).backgroundColor") == "rgb(255, 255, 255)"
    assert page.evaluate("getComputedStyle(document.documentElement).colorScheme") == "light"
    expect(page.get_by_role("button", name="Change theme")).to_be_hidden()
    expect(page.get_by_text("sha256")).to_be_visible()


def test_names_are_html_escaped(page: Page, tmp_path: Path) -> None:
    name = '<img src=x onerror="document.title=1">'
    (tmp_path / "a.jsonl").write_bytes(signed(session(participant=name)))
    out = tmp_path / "report.html"
    assert (
        main(
            [
                "grade",
                str(tmp_path / "a.jsonl"),
                "--names",
                "--problems=0",
                "--unsigned=100",
                "--format",
                "html",
                "--out",
                str(out),
            ]
        )
        == 0
    )
    page.goto(out.as_uri())
    expect(page.get_by_role("heading", level=1)).to_have_text(name)
    expect(page).to_have_title(f"Report, {name} | Orbital Raft")
