"""Functions that bring a page into each state of the lab through user input."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Final

from playwright.sync_api import Page, expect

from tests.browser.conftest import Server
from tests.browser.lab import Lab
from tests.browser.practice import ProblemPage
from tests.browser.stage import Stage
from tests.variants.scripts import SCRIPTS
from tools.environment import ROOT

ELECTION: Final = """cluster S1 S2 S3 S4 S5 seed=7 timing=classroom
timeout S2
run 400ms
"""
TROUBLE: Final = """cluster S1 S2 S3 S4 S5 seed=7 timing=classroom
timeout S2
run 9s
client c1 put x 1
run 3s
snapshot S2
crash S5
pause S4
cut S1>S3
link S1-S2 latency=2s
link S3-S2 loss=30%
client c2 cas x 2 3
run 1s
"""
PARTED: Final = """cluster S1 S2 S3 S4 S5 seed=7 timing=classroom
timeout S2
run 9s
partition S1 S2 | S3 S4 S5
run 2s
"""
FIGURE_7: Final = (ROOT / "tests/scenarios/figure_7.raft").read_text(encoding="utf-8").split("deliver")[0]
UNSAFE: Final = SCRIPTS["counts_old_terms"].read_text(encoding="utf-8")
SCENARIO: Final = "/lab?lesson=the-raft-algorithm&scenario=an-election"
SHORTENED: Final = """
for (const many of document.querySelectorAll('main section, main tbody')) {
  for (const one of [...many.children].slice(6)) one.remove();
}
"""


type State = Callable[[Visitor], object]


class Visitor:
    """A user who navigates the pages of one server."""

    def __init__(self, page: Page, server: Server) -> None:
        self.page = page
        self.server = server
        self.lab = Lab(page)
        self.press = page.keyboard.press
        self.inside = ""

    def go(self, path: str) -> None:
        self.inside = ""
        # Rooms differ only in the URL fragment, which would not reload the page.
        self.page.goto("about:blank")
        self.page.goto(self.server.url + path)

    def enter(self, script: str, select: str = "2") -> None:
        """Open a room created from a script, unless it is already open, and select a server."""
        if self.inside != script:
            headers = {"Origin": self.server.url}
            asked = self.page.request.post(f"{self.server.url}/api/rooms", data={"script": script}, headers=headers)
            room = asked.json()
            self.go(f"/lab#room={room['room']}&key={room['control']}")
            self.lab.ready()
            self.inside = script
        self.press(select)
        expect(self.lab.server(f"S{select}")).to_have_attribute("aria-pressed", "true")

    def tab(self, key: str, name: str) -> None:
        bar = self.page.get_by_role("navigation", name="Panels")
        if bar.is_visible():
            bar.get_by_role("button", name=name).click()
        else:
            self.press(key)
            expect(self.lab.inspector.get_by_role("tab", name=name)).to_have_attribute("aria-selected", "true")
        expect(self.lab.inspector.get_by_role("tabpanel", name=name)).to_be_visible()

    def see(self, text: str) -> None:
        expect(self.page.get_by_text(text).first).to_be_visible()


def home(visitor: Visitor) -> None:
    visitor.go("/")


def finish(visitor: Visitor) -> None:
    visitor.go("/recap/invent-raft#rules=disks,,,ignore,,,,log,")
    visitor.page.locator(".attack-dots .broken").wait_for()


def reference(visitor: Visitor) -> None:
    """Open the reference, shortened to the first rows of each section because the rest have the same layout."""
    visitor.go("/reference")
    visitor.page.evaluate(SHORTENED)


def starting_logs(visitor: Visitor) -> None:
    visitor.go("/lab")
    visitor.page.get_by_role("button", name="Edit the logs").click()
    visitor.page.get_by_label("Or paste one row").fill("1 3\n2 3\n1")
    visitor.page.get_by_text("Raft can't reach this state.").wait_for()


def handbook(visitor: Visitor) -> None:
    visitor.go("/handbook?q=lease")
    visitor.page.locator(".hb-hit").first.wait_for()


def handbook_question(visitor: Visitor) -> None:
    visitor.go("/handbook/questions/two-leaders")


def handbook_page(visitor: Visitor) -> None:
    visitor.go("/handbook/timeouts")


def chapter(visitor: Visitor) -> None:
    """Open a chapter with drawings, and wait for its first picture of the lab, which is drawn when it is in view."""
    visitor.go("/chapter/the-raft-algorithm")
    visitor.page.get_by_role("button", name="Fill in the rest").last.click()
    figure = visitor.page.locator(".step-picture").first
    figure.scroll_into_view_if_needed()
    figure.locator("img").wait_for()


def figure_2(visitor: Visitor) -> None:
    visitor.go("/handbook/figure-2")


def error(visitor: Visitor) -> None:
    visitor.go("/nowhere")
    visitor.see("Nothing here")


def no_room(visitor: Visitor) -> None:
    visitor.go("/lab#room=none&key=none")
    visitor.see("This lab couldn't be opened")


def practice(visitor: Visitor) -> None:
    visitor.go("/practice")
    visitor.see("levels mastered")


def verdict(visitor: Visitor) -> None:
    problem = ProblemPage(visitor.page, visitor.server.url, "who-can-win", level=2, seed=7)
    problem.fill({"answer": ["S2", "S5"]})
    problem.check()


def demonstration(visitor: Visitor) -> None:
    """Open the demonstration of the verdict that the page shows."""
    visitor.page.locator("[data-does=show-me]").first.click()
    expect(visitor.page.locator(".demonstration")).to_have_attribute("data-state", "ready")


def fresh(visitor: Visitor) -> None:
    visitor.lab.open(f"{visitor.server.url}/lab")
    expect(visitor.lab.stage.get_by_role("button", name="Play", exact=True)).to_be_visible()


def election(visitor: Visitor) -> None:
    visitor.enter(ELECTION)


def trouble(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)


def seven_servers(visitor: Visitor) -> None:
    visitor.enter(FIGURE_7, select="7")


def state_tab(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.tab("Alt+1", "State")


def why_tab(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.press("y")
    visitor.tab("Alt+2", "Why")
    expect(visitor.lab.inspector.get_by_role("heading", level=2).first).to_be_visible()


def safety_tab(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.tab("Alt+3", "Safety")


def metrics_tab(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.tab("Alt+4", "Metrics")


def violation(visitor: Visitor) -> None:
    visitor.enter(UNSAFE)
    visitor.tab("Alt+3", "Safety")


def menu(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.press("Enter")
    expect(visitor.page.get_by_role("menu")).to_be_visible()


def prompt(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.press("k")
    expect(visitor.page.get_by_role("dialog", name="S2's clock")).to_be_visible()


def link_menu(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.lab.server("S2").focus()
    visitor.press("ArrowDown")
    visitor.press("Enter")
    expect(visitor.page.get_by_role("menu", name=re.compile("^S1 – S2"))).to_be_visible()


def message_card(visitor: Visitor) -> None:
    visitor.enter(ELECTION)
    stage = Stage(visitor.lab)
    stage.press(stage.message("RequestVote"))
    expect(stage.item("Drop")).to_be_visible()


def seat_card(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    Stage(visitor.lab).seat.click()


def joint_consensus(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.press("j")
    expect(visitor.page.get_by_role("dialog", name="Joint consensus")).to_be_visible()


def export_menu(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.page.get_by_role("button", name="Save or share").click()


def view_menu(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.lab.top.get_by_role("button", name="View", exact=True).click()


def speed_menu(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.lab.time.get_by_role("button", name="Speed").click()


def suggestions(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.lab.suggestion.click()


def full_view(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.lab.view("Full view")
    expect(visitor.lab.inspector.get_by_role("tabpanel")).to_be_visible()


def request_form(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    Stage(visitor.lab).open_form()


def palette(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.press("Control+k")
    visitor.page.keyboard.type("cu")
    expect(visitor.page.get_by_role("dialog").get_by_role("option").first).to_be_visible()


def keys(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.press("?")
    expect(visitor.page.get_by_role("dialog")).to_be_visible()


def notice(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.lab.view("Describe the cluster")
    expect(visitor.lab.notices.get_by_role("listitem")).to_be_visible()


def in_the_past(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.press("Home")
    visitor.lab.expect_past()


def branches(visitor: Visitor) -> None:
    fork(visitor)
    visitor.lab.picker.click()
    expect(visitor.page.get_by_role("button", name=re.compile("^Rename"))).to_have_count(2)


def fork(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    if visitor.lab.picker.text_content() == "A":
        return
    for _ in range(3):
        visitor.press("Shift+ArrowLeft")
    visitor.lab.expect_past()
    visitor.press("3")
    visitor.press("c")
    expect(visitor.lab.picker).to_have_text("A")


def space_time(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.press("z")
    expect(visitor.lab.stage.get_by_role("slider", name=re.compile("^Space-time"))).to_be_visible()


def table(visitor: Visitor) -> None:
    space_time(visitor)
    visitor.lab.stage.get_by_role("button", name="Show as table").click()
    expect(visitor.lab.stage.get_by_role("table")).to_be_visible()


def compare(visitor: Visitor) -> None:
    fork(visitor)
    visitor.press("Escape")
    visitor.press("m")
    expect(visitor.lab.stage.get_by_role("combobox", name="Compare with")).to_have_value("main")
    expect(visitor.lab.inspector.get_by_role("tabpanel", name="Compare").get_by_role("table")).to_be_visible()


def parted(visitor: Visitor) -> None:
    visitor.enter(PARTED)
    expect(visitor.lab.stage.locator(".region-label").first).to_be_visible()


def region_menu(visitor: Visitor) -> None:
    parted(visitor)
    visitor.lab.stage.locator(".region-label").first.click()
    expect(visitor.page.get_by_role("menu", name=re.compile("^Partition"))).to_be_visible()


def rules(visitor: Visitor) -> None:
    visitor.lab.open(f"{visitor.server.url}/lab")
    visitor.inside = ""
    visitor.lab.top.get_by_role("button", name="Break a rule").click()
    panel = visitor.page.get_by_role("region", name="Rules")
    panel.get_by_text("Vote only for a candidate whose log").click()
    change = panel.get_by_role("article", name="Votes without comparing logs")
    change.get_by_role("button", name="Start the challenge").click()
    expect(panel.get_by_text("Goal: Lose an acknowledged write")).to_be_visible()
    for hint in ("Give me a hint", "Show the moves"):
        panel.get_by_role("button", name=hint).click()


def set_up(visitor: Visitor) -> None:
    visitor.lab.open(f"{visitor.server.url}/lab")
    visitor.inside = ""
    visitor.lab.top.get_by_role("button", name="Set up").click()
    expect(visitor.page.get_by_role("region", name="Set up a cluster")).to_be_visible()


def question(visitor: Visitor) -> None:
    # The fragment `#anew` discards saved progress.
    visitor.go(f"{SCENARIO}#anew")
    visitor.lab.ready()
    expect(visitor.lab.lesson.get_by_text("Predict before you see it")).to_be_visible()


def answered(visitor: Visitor) -> None:
    question(visitor)
    lesson = visitor.lab.lesson
    lesson.get_by_role("radio", name=re.compile("^Start an election")).check()
    lesson.get_by_role("button", name="Lock in answer").click()
    visitor.see("Your answer is locked")
    visitor.press("4")
    visitor.press("e")
    visitor.see("You were right")


def hinted(visitor: Visitor) -> None:
    answered(visitor)
    lesson = visitor.lab.lesson
    lesson.get_by_role("button", name="Next", exact=True).click()
    lesson.get_by_role("button", name=re.compile("^Hint")).click()


def on_a_phone(panel: str) -> State:
    def show(visitor: Visitor) -> None:
        visitor.enter(TROUBLE)
        visitor.page.get_by_role("navigation", name="Panels").get_by_role("button", name=panel).tap()

    return show


def question_on_a_phone(visitor: Visitor) -> None:
    visitor.lab.open(visitor.server.url + SCENARIO)


def request_on_a_phone(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    visitor.page.get_by_role("button", name="Other requests").tap()
    expect(visitor.lab.client.get_by_role("textbox", name="Key")).to_be_visible()


def projector(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    project(visitor)


def projector_question(visitor: Visitor) -> None:
    question(visitor)
    project(visitor)


def projector_violation(visitor: Visitor) -> None:
    visitor.enter(UNSAFE)
    project(visitor)
    visitor.see("broken")


def project(visitor: Visitor) -> None:
    visitor.press("Shift+P")
    expect(visitor.page.locator("html")).to_have_attribute("data-mode", "projector")
    visitor.lab.next_frame()


DESK: Final[dict[str, tuple[State, ...]]] = {
    "pages": (home, finish, reference, error, no_room),
    "handbook": (handbook, handbook_question, handbook_page, figure_2, chapter),
    "practice": (practice, verdict, demonstration),
    "moments": (fresh, election, trouble, seven_servers),
    "tabs": (state_tab, why_tab, safety_tab, metrics_tab),
    "menus": (menu, prompt, link_menu, export_menu, request_form),
    "views": (view_menu, speed_menu, suggestions, full_view),
    "dialogs": (palette, keys, notice),
    "branches": (in_the_past, branches, compare),
    "partition": (parted, region_menu),
    "cards": (message_card, seat_card, joint_consensus),
    "side panels": (rules, set_up),
    "starting logs": (starting_logs,),
    "space-time": (space_time,),
    "table": (table,),
    "violation": (violation, projector_violation),
    "lesson": (question, answered, hinted),
    "projector": (projector,),
    "projector with a question": (projector_question,),
}
PHONE: Final[dict[str, tuple[State, ...]]] = {
    "pages": (home, finish, reference, handbook_page, verdict),
    "panels": tuple(on_a_phone(panel) for panel in ("Logs", "State", "Why", "Safety")),
    "lesson": (question_on_a_phone,),
    "menus": (menu, prompt, request_on_a_phone),
    "space-time": (space_time,),
}
