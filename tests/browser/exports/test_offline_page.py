"""The offline page: a session exported as one HTML file and opened without a network."""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, Request, expect

from app.lab.offline import page_of_trace, reasons
from raft_core.trace.read import read_trace
from tests.browser.conftest import NewContext, Server
from tests.browser.lab import Lab, verify
from tests.browser.page_clock import PageClock

STORY = """cluster S1 S2 S3 S4 S5 seed=7 timing=classroom
run until leader != none
client c1 put x 1
run 3s
isolate S2
crash S5
run 2s
heal
restart S5
run 3s
"""
RECORDED = re.compile(r"^Trace, story\.trace\.jsonl, verified, \w+ \d+, \d+, ")


def orbital_raft(*arguments: str | Path) -> subprocess.CompletedProcess[str]:
    program = Path(sys.executable).with_name("orbital-raft")
    return subprocess.run([program, *arguments], check=False, capture_output=True, text=True, timeout=120)


@pytest.fixture(scope="module")
def story(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Export a run as an offline page with the CLI."""
    folder = tmp_path_factory.mktemp("story")
    script, trace, page = folder / "story.raft", folder / "story.trace.jsonl", folder / "story.html"
    script.write_text(STORY, encoding="utf-8")
    assert orbital_raft("run", script, "--trace", trace).returncode == 0
    said = orbital_raft("export", trace, "--format", "html", "--out", page)
    assert (said.returncode, said.stdout, said.stderr) == (0, "", "")
    return page


class OfflinePage:
    """A page without network access that records its requests."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.asked: list[str] = []
        page.context.set_offline(True)
        page.context.route(re.compile("^(?!file:|blob:|data:)"), lambda route: route.abort())
        page.on("request", self._asked)
        self.lab = Lab(page)
        self.top = page.get_by_role("banner")
        self.end = self.lab.time.get_by_role("button", name="End", exact=True, include_hidden=True)
        self.slider = self.lab.time.get_by_role("slider", name="Time")

    def _asked(self, request: Request) -> None:
        if not request.url.startswith(("blob:", "data:")):
            self.asked.append(request.url.partition("#")[0])

    def open(self, file: Path, place: str = "") -> OfflinePage:
        """Open a local file."""
        self.lab.open(file.as_uri() + place)
        return self

    def to_the_end(self) -> None:
        """Go to the last event and wait until it is displayed."""
        self.end.click()
        last = self.slider.get_attribute("aria-valuemax") or ""
        expect(self.slider).to_have_attribute("aria-valuenow", last)

    def servers(self) -> list[str | None]:
        """Return the accessible names of all servers."""
        return [self.lab.server(f"S{number}").get_attribute("aria-label") for number in range(1, 6)]

    def why(self) -> Locator:
        """Locate the heading of the Why tab."""
        return self.lab.inspector.get_by_role("tabpanel", name="Why").get_by_role("heading", level=2)


@pytest.fixture
def alone(page: Page) -> OfflinePage:
    return OfflinePage(page)


@pytest.mark.parametrize("theme", [pytest.param("light", marks=pytest.mark.smoke("offline")), "dark"])
def test_a_session_is_played_from_a_file(story: Path, new_context: NewContext, theme: str) -> None:
    alone = OfflinePage(new_context(color_scheme=theme).new_page()).open(story)
    lab, keys = alone.lab, alone.page.keyboard
    lab.expect_event(0)
    expect(alone.top.get_by_role("group", name="Trace")).to_have_attribute("title", RECORDED)
    expect(alone.top.get_by_text("verified", exact=True)).to_be_visible()
    expect(lab.lesson.get_by_role("heading", name="story")).to_be_visible()
    expect(lab.lesson.get_by_text("every event matches")).to_be_visible()

    # step
    lab.time.get_by_role("button", name="Forward one event").click()
    lab.expect_event(1)
    keys.press("ArrowRight")
    lab.expect_event(2)
    keys.press("ArrowLeft")
    lab.expect_event(1)
    # Event 4 is a disk write.
    for key, position in (("PageDown", 2), ("PageDown", 3), ("PageDown", 5), ("PageUp", 3)):
        keys.press(key)
        lab.expect_event(position)

    # seek
    box = alone.slider.bounding_box()
    assert box is not None
    alone.page.mouse.click(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
    expect(alone.slider).not_to_have_attribute("aria-valuenow", re.compile(r"^0\."))
    alone.to_the_end()
    for one in ("S1", "S2", "S3", "S4", "S5"):
        expect(lab.cell(one, "x=1", "applied")).to_be_attached()
    keys.press("Home")
    lab.expect_event(0)

    # why
    keys.press("Escape")
    lab.unfold("Timeline")
    lab.time.get_by_role("button", name="Forward to next interesting event").click()
    keys.press("y")
    expect(alone.why()).to_have_text(re.compile(r"^Why did S\d start an election\?$"))
    lab.inspector.get_by_text("The rules that decided").click()
    expect(lab.inspector.get_by_text("May S", exact=False).first).to_be_visible()

    # space-time
    lab.view("Space-time")
    drawing = lab.stage.get_by_role("slider", name=re.compile("^Space-time diagram of 5 servers"))
    expect(drawing).to_be_visible()
    keys.press("z")
    expect(lab.server("S1")).to_be_visible()

    # play
    keys.press("Home")
    lab.expect_event(0)
    with PageClock(alone.page) as clock:
        lab.play.click()
        clock.advance_until(lab.leaders().count, 400)
        lab.pause.click()

    ground = alone.page.evaluate("getComputedStyle(document.body).backgroundColor")
    assert ground == {"light": "rgb(244, 245, 242)", "dark": "rgb(13, 18, 24)"}[theme]
    assert set(alone.asked) == {story.as_uri()}


def test_why_explains_servers_and_events(story: Path, alone: OfflinePage) -> None:
    lab, keys = alone.open(story).lab, alone.page.keyboard
    keys.press("Alt+2")
    alone.to_the_end()
    keys.press("4")
    expect(alone.why()).to_have_text("Why is S2 the leader?")
    expect(lab.inspector).to_contain_text(re.compile("Why (did|is) S4 "))
    server = lab.server("S5")
    server.click()
    expect(lab.inspector).to_contain_text(re.compile(r"Why \w+ S5 "))
    seen = set()
    lab.unfold("Timeline")
    for _ in range(12):
        shown = lab.time.get_by_text(f"event {lab.event():,}", exact=True)
        lab.time.get_by_role("button", name="Back to previous interesting event").click()
        expect(shown).to_have_count(0)
        keys.press("Escape")
        keys.press("y")
        expect(lab.inspector.get_by_text(f"Event {lab.event():,}", exact=True)).to_be_visible()
        seen.add(alone.why().text_content())
    assert len(seen) > 6

    alone.to_the_end()
    keys.press("Escape")
    keys.press("y")
    expect(lab.inspector.get_by_role("heading", name="What led here")).to_be_visible()
    chain = lab.inspector.get_by_role("list").last.get_by_role("button").first
    cause = chain.text_content()
    chain.click()
    expect(chain).to_have_attribute("aria-pressed", "true")
    lab.inspector.get_by_role("button", name="And why that?").first.click()
    expect(lab.inspector.locator(".why-t, .why-rule > h3", has_text=cause.strip(". \n"))).to_have_count(1)


def test_a_long_recording_reports_omitted_explanations(
    story: Path, alone: OfflinePage, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(reasons, "EXPLAINED", 10)
    text = story.with_name("story.trace.jsonl").read_text(encoding="utf-8")
    page, _ = page_of_trace(read_trace(text), text, "long.trace.jsonl")
    (tmp_path / "long.html").write_text(page, encoding="utf-8")
    lab = alone.open(tmp_path / "long.html", "#event=60").lab
    missing = lab.inspector.get_by_text(re.compile("^This page doesn't explain this event"))
    expect(missing).to_be_visible()
    expect(alone.why()).not_to_be_empty()
    for key in ("Home", "Shift+ArrowRight", "Escape", "y"):
        alone.page.keyboard.press(key)
    lab.inspector.get_by_text("The rules that decided").click()
    expect(lab.inspector.get_by_role("heading", name=re.compile("^How S"))).to_be_visible()
    expect(missing).to_have_count(0)


def test_a_recording_is_read_only(story: Path, alone: OfflinePage) -> None:
    lab, page = alone.open(story).lab, alone.page
    alone.to_the_end()
    leader = lab.leader()
    before = alone.servers()
    for name in (re.compile("^Write "), "Other requests", "Add a server", "Heal all", "Show cause"):
        expect(page.get_by_role("button", name=name)).to_have_count(0)
    expect(lab.client.get_by_role("textbox")).to_have_count(0)
    expect(lab.outcome("x = 1")).to_be_visible()

    lab.right_click(leader.id)
    expect(page.get_by_role("menuitem")).to_have_text(
        [re.compile(f"^Follow {leader.id}"), re.compile(f"^As {leader.id} sees it")]
    )
    page.keyboard.press("Escape")
    lab.server(leader.id).focus()
    for key in ("c", "Shift+C", "i", "e", "p", "t", "s", "Enter", "n", "Shift+H"):
        page.keyboard.press(key)
    expect(lab.notices.get_by_text(re.compile("^This is a trace"))).to_have_count(1)
    page.keyboard.press("Control+k")
    expect(page.get_by_role("dialog")).to_have_count(0)

    lab.unfold("Timeline")
    lab.picker.click()
    expect(page.get_by_role("button", name="Rename main")).to_have_count(0)
    page.keyboard.press("Escape")
    page.keyboard.press("?")
    keys = page.get_by_role("dialog", name="Help")
    expect(keys.get_by_text("play or pause")).to_be_visible()
    expect(keys.get_by_text("crash, restart")).to_have_count(0)
    page.keyboard.press("Escape")

    expect(lab.picker).to_have_text("main")
    assert alone.servers() == before
    # The page has no external links.
    addresses = "all => all.map((one) => one.getAttribute('href') ?? one.getAttribute('src'))"
    places = page.eval_on_selector_all("[href], [src]", addresses)
    assert {place[:1] for place in places} <= {"#", "d"}
    assert set(alone.asked) == {story.as_uri()}


def test_stepping_past_the_end_shows_a_notice(story: Path, alone: OfflinePage) -> None:
    lab, keys = alone.open(story).lab, alone.page.keyboard
    alone.to_the_end()
    position = lab.event()
    keys.press("ArrowRight")
    expect(lab.notices.get_by_text("The trace ends here.")).to_be_visible()
    lab.expect_event(position)
    clock = PageClock(alone.page)
    lab.play.click()
    clock.advance_until(lab.pause.is_visible)
    expect(alone.end).to_have_attribute("aria-pressed", "false")


def test_the_url_fragment_selects_an_event(story: Path, alone: OfflinePage) -> None:
    alone.open(story, "#event=5")
    alone.lab.expect_event(5)
    expect(alone.lab.inspector.get_by_text("Event 5", exact=True)).to_be_visible()
    alone.page.evaluate("location.hash = '#event=7'")
    alone.lab.expect_event(7)
    alone.page.go_back()
    alone.lab.expect_event(5)
    alone.page.evaluate("location.hash = '#event=999999999&branch=Z'")
    expect(alone.end).to_have_attribute("aria-pressed", "true")


def test_the_original_trace_can_be_downloaded(story: Path, alone: OfflinePage, tmp_path: Path) -> None:
    alone.open(story)
    alone.page.get_by_role("button", name="Save or share").click()
    expect(alone.page.get_by_role("menuitem", name=re.compile("^Offline page"))).to_have_count(0)
    with alone.page.expect_download() as coming:
        alone.page.get_by_role("menuitem", name=re.compile("^Trace")).click()
    saved = alone.lab.save(coming.value, tmp_path)
    assert saved.read_bytes() == story.with_name("story.trace.jsonl").read_bytes()


def test_a_modified_trace_is_shown_as_not_verified(story: Path, alone: OfflinePage, tmp_path: Path) -> None:
    changed, page = tmp_path / "changed.trace.jsonl", tmp_path / "changed.html"
    text = story.with_name("story.trace.jsonl").read_text(encoding="utf-8")
    changed.write_text(text.replace("crash S5", "crash S4"), encoding="utf-8")
    said = orbital_raft("export", changed, "--format", "html", "--out", page)
    assert said.returncode == 1
    lab = alone.open(page).lab
    warning = lab.stage.get_by_text(re.compile(r"^Not verified: the replay differs at event \d+$"))
    expect(warning).to_be_visible()
    expect(alone.top.get_by_text("not verified")).to_be_visible()
    expect(lab.lesson.get_by_text(re.compile(r"^No\. It differs from its replay at event \d+"))).to_be_visible()
    close = lab.stage.get_by_role("button", name="Close")
    alone.page.set_viewport_size({"width": 390, "height": 844})
    box = close.bounding_box()
    assert box is not None
    assert box["x"] + box["width"] <= 390
    close.click()
    expect(warning).to_be_hidden()
    expect(alone.top.get_by_text("not verified")).to_be_visible()


def test_a_page_exported_from_the_lab_includes_its_branches(
    server: Server, new_context: NewContext, tmp_path: Path
) -> None:
    page = new_context().new_page()
    room = page.request.post(f"{server.url}/api/rooms", data={"script": STORY}, headers={"Origin": server.url}).json()
    lab = Lab(page).open(f"{server.url}/lab#room={room['room']}&key={room['control']}")
    page.keyboard.press("Home")
    for _ in range(3):
        page.keyboard.press("Shift+ArrowRight")
    lab.expect_past()
    page.keyboard.press("3")
    page.keyboard.press("c")
    expect(lab.picker).to_have_text("A")
    page.get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name="More formats").click()
    with page.expect_download() as coming:
        page.get_by_role("menuitem", name=re.compile("^Offline page")).click()
        expect(lab.notices.get_by_text(re.compile("^Preparing the page"))).to_be_visible()
    saved = lab.save(coming.value, tmp_path)
    assert saved.name == f"orbital-raft-{room['room'][:6]}-A.html"

    alone = OfflinePage(new_context().new_page()).open(saved)
    expect(alone.lab.picker).to_have_text("A")
    alone.end.click()
    expect(alone.lab.server("S3")).to_have_accessible_name(re.compile("^S3, down, "))
    alone.lab.picker.click()
    alone.page.get_by_role("group", name="Branches").get_by_role("button", name=re.compile("^main")).click()
    expect(alone.lab.picker).to_have_text("main")
    expect(alone.lab.server("S3")).not_to_have_accessible_name(re.compile("down"))
    alone.page.keyboard.press("m")
    expect(alone.lab.inspector.get_by_text("The branches split at")).to_be_visible()
    alone.page.get_by_role("button", name="Save or share").click()
    with alone.page.expect_download() as again:
        alone.page.get_by_role("menuitem", name=re.compile("^Trace")).click()
    assert verify(alone.lab.save(again.value, tmp_path)).returncode == 0
    assert set(alone.asked) == {saved.as_uri()}


def test_a_recorded_lesson_can_be_read_but_not_answered(
    server: Server, new_context: NewContext, tmp_path: Path
) -> None:
    page = new_context().new_page()
    Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=log-repair")
    page.get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name="More formats").click()
    with page.expect_download() as coming:
        page.get_by_role("menuitem", name=re.compile("^Offline page")).click()
    saved = tmp_path / "lesson.html"
    coming.value.save_as(saved)

    lesson = OfflinePage(new_context().new_page()).open(saved).lab.lesson
    expect(lesson.get_by_text("Nobody had answered when this was recorded.")).to_be_visible()
    expect(lesson).not_to_contain_text("Click a server")
    for answer in lesson.get_by_role("radio").all():
        expect(answer).to_be_disabled()
    for name in ("Lock in answer", "Skip"):
        expect(lesson.get_by_role("button", name=name)).to_have_count(0)
    # Next works on every step, whether or not it is complete.
    turned = 0
    while lesson.get_by_role("button", name="Next").is_visible():
        lesson.get_by_role("button", name="Next").click()
        turned += 1
    assert turned == lesson.locator(".steps > *").count() - 1 > 0
    expect(lesson.get_by_role("button", name="All lessons")).to_have_count(0)


def test_the_recording_header_fits_on_a_phone(story: Path, new_context: NewContext) -> None:
    alone = OfflinePage(new_context(390, 844, has_touch=True).new_page()).open(story)
    width = alone.page.evaluate("document.documentElement.scrollWidth")
    assert width <= 390
    expect(alone.top.get_by_text("Trace", exact=True)).to_be_visible()
    for name in ("Save or share", "Help"):
        box = alone.top.get_by_role("button", name=name).bounding_box()
        assert box is not None
        assert box["x"] + box["width"] <= 390
    alone.page.get_by_role("button", name="Lesson", exact=True).click()
    expect(alone.lab.lesson.get_by_text("story.trace.jsonl")).to_be_visible()
