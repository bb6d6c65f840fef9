"""A lecture with three windows: the presenter's lab, the projector and a student's phone or tablet."""

from __future__ import annotations

import json
from contextlib import ExitStack
from typing import Any, Final

import httpx
import yaml
from playwright.sync_api import Page, expect
from websockets.sync.client import ClientConnection, connect
from websockets.typing import Subprotocol

from app.cli.sheets.reader import Reader
from app.common.data import data_folder
from app.common.wire import PROTOCOL
from app.common.wire.browser import MAX_SPEED
from app.learning.lessons import Scenario
from app.learning.lessons.questions.design import Design
from app.learning.lessons.questions.form import RuleForm
from app.learning.lessons.questions.order import Order
from app.learning.lessons.questions.pick import Pick
from app.learning.lessons.questions.prediction import Prediction
from tests.app.classmates import act, vote
from tests.app.line import NO_CERTIFICATES, Line
from tests.browser.class_states import ask
from tests.browser.conftest import TIMEOUT_MS, NewContext, Server
from tests.browser.figures import built_in_figure_faults
from tests.browser.lab import Lab
from tests.browser.legibility import Frames
from tests.browser.windows import SMALL, Windows, window_faults

ELECTION: Final = "the-raft-algorithm/an-election"
FLP: Final = "why-consensus-is-hard/you-are-the-network"
MIN_VERDICT_PX: Final = 24
"""At 1280 by 720 pixels."""
MAX_PRESSES: Final = 150
SKIP_TIME: Final = """{
  const now = Date.now;
  window.skipped_ms = 0;
  Date.now = () => now() + window.skipped_ms;
}"""
"""Lets a test pass the seconds for which the clicker ignores presses, without waiting."""
STATE: Final = """() => {
  const one = (selector) => document.querySelector(selector);
  const step = (one(".slide h2 > .num")?.textContent ?? one("#lesson .steps")?.ariaLabel)?.match(/\\d+/)?.[0];
  return { step: Number(step), move: one(".clicker")?.dataset.move, says: one(".clicker > span")?.textContent };
}"""
PROBLEMS: Final = """({ asked, minVerdictPx }) => {
  const plain = (text) => text.replace(/\\s+/g, " ").trim();
  const slide = document.querySelector("[data-slide] .slide-body");
  const ASKED = "#question, .predict :is(.opt, .pickchip, .numberf, [data-item], .rule-form)";
  const parts = [...document.querySelectorAll(slide ? ".slide-body > *, .slide li" : ASKED)];
  const shown = parts.filter((part) => part.checkVisibility());
  const problems = asked.filter((text) => !shown.some((part) => plain(part.textContent).includes(plain(text))))
    .map((text) => `"${text}" is missing`);
  const limit = (slide ?? document.documentElement).getBoundingClientRect();
  // A window that has no room for a whole question must show its prompt.
  const [box, text] = [".predict", ".taught + .lesson-body"].map((each) => document.querySelector(each));
  const scrolls = !slide && (innerWidth < 390 || innerHeight < 844) && box?.offsetHeight > text?.clientHeight - 12;
  for (const part of slide || asked.length > 0 ? shown.filter(({ id }) => !scrolls || id === "question") : []) {
    const { left, top, right, bottom } = part.getBoundingClientRect();
    const isInside = left >= 0 && top >= 0 && right <= innerWidth + 1 &&
      bottom <= Math.min(innerHeight, slide ? limit.bottom : Infinity) + 1;
    if (!isInside) problems.push(`"${part.textContent}" is cut off`);
    const size = Number.parseFloat(getComputedStyle(part).fontSize);
    if (slide && part.matches(".right, .slide-why") && size < minVerdictPx) {
      problems.push(`"${part.textContent}" is ${size} px high`);
    }
  }
  if (!slide) return problems;
  if (!slide.innerText.trim()) problems.push("the slide is empty");
  const stage = document.getElementById("stage").getBoundingClientRect();
  if (stage.width < 450 || stage.height < 300) problems.push(`the cluster has ${stage.width} by ${stage.height} px`);
  const controls = [...document.querySelectorAll("#lesson button, .topbar button:not(.codeb), .toast, .stage .btn")];
  return [...problems, ...controls.filter((each) => each.checkVisibility({ opacityProperty: true }))
    .map((each) => `${each.outerHTML} shows`)];
}"""
UNTIL: Final = """async ([wanted, timeout]) => {
  const [state, problems] = [%s, %s];
  for (const until = performance.now() + timeout; ; await new Promise((resolve) => setTimeout(resolve, 30))) {
    // A press updates the clicker's line at once, and the rest of the page in the next frame.
    if (wanted.isReady) await new Promise(requestAnimationFrame);
    const now = state();
    const differs = ["step", "move"].filter((key) => wanted[key] && wanted[key] !== now[key]);
    const found = differs.map((key) => `${key} is ${now[key]}`);
    if (wanted.isReady && (!now.step || (now.move ?? "wait") === "wait")) found.push("the clicker waits");
    if (wanted.asked && found.length === 0) found.push(...problems(wanted));
    if (found.length === 0 || performance.now() > until) return { ...now, problems: found };
  }
}""" % (STATE, PROBLEMS)  # noqa: UP031 - JavaScript has many braces


def planned_scenarios() -> set[str]:
    """Return the scenarios of all lectures in the course plans, as LESSON/SCENARIO."""
    plans = (yaml.safe_load(path.read_text("utf-8")) for path in (data_folder("lessons") / "plans").glob("*.yaml"))
    lectures = [each["options"] for plan in plans for each in plan["assignments"] if each["kind"] == "lecture"]
    first = {f"{each['lesson']}/{each['scenario']}" for each in lectures}
    return first.union(*(each.get("next_scenarios", ()) for each in lectures))


PRESENTED: Final = planned_scenarios() | {ELECTION, FLP}
"""The scenarios that test_clicker.py presents from start to end."""


class LectureHall(ExitStack):
    """A class at one scenario. The pages have few device pixels, because painting is the largest cost.

    With `one_screen`, the presenter has only the projector's window. With `windows`, the student's is drawn from them.
    """

    def __init__(
        self,
        new_context: NewContext,
        server: Server,
        lesson: str,
        scenario: Scenario,
        scale: float = 0.25,
        *,
        one_screen: bool = False,
        windows: Windows | None = None,
    ) -> None:
        super().__init__()
        self.scenario, self.url = scenario, server.url
        self._unchecked_figures = {number for number, step in enumerate(scenario.steps, 1) if step.figure}
        laptop = new_context(1280, 720, device_scale_factor=scale)
        ask(laptop.request, server.url, "/api/instructor", {"key": server.instructor_key})
        wanted = {"title": "Tuesday group", "name": "Dr. Okafor", "lesson": lesson, "scenario": scenario.id}
        opened = ask(laptop.request, server.url, "/api/classes", wanted)
        self.id, self.code = opened["class"], opened["code"]
        self.lab = laptop.new_page()
        self.projector = self.lab if one_screen else laptop.new_page()
        self.phone = new_context(390, 844, has_touch=True, is_mobile=True, device_scale_factor=scale).new_page()
        if windows:
            windows.draw(*SMALL).apply(self.phone)
        ask(self.phone.request, server.url, "/api/classes/join", {"code": opened["code"], "name": "Ada"})
        for page in self.pages:
            page.add_init_script(SKIP_TIME)
            page.goto(f"{server.url}/lab?class={self.id}{'&mode=projector' if page is self.projector else ''}")
        self._room = self.enter_context(self._connect(opened["seat"]))
        for page in self.pages:
            Lab(page).ready()

    def _connect(self, seat: dict[str, str]) -> ClientConnection:
        address = "{}/ws/rooms/{room}?key={key}".format(self.url.replace("http", "ws", 1), **seat)
        protocols = [Subprotocol(PROTOCOL)]
        return connect(
            address, subprotocols=protocols, max_size=None, max_queue=None, compression=None, open_timeout=120
        )

    @property
    def pages(self) -> tuple[Page, ...]:
        return tuple(dict.fromkeys((self.lab, self.projector, self.phone)))

    def press(self, page: Page, key: str = "PageDown") -> None:
        """Press a key of the clicker after a few seconds, and play what follows at the highest speed."""
        page.evaluate("window.skipped_ms += 5000")
        page.keyboard.press(key)
        self.hurry()

    def intervene(self, *directives: str) -> None:
        for directive in directives:
            assert act(Line(self._room), directive)["type"] == "accepted"

    def hurry(self) -> None:
        self._room.send(json.dumps({"type": "play", "speed": MAX_SPEED, "starts": False}))

    def until(self, page: Page, timeout_ms: int = TIMEOUT_MS, **wanted: Any) -> dict[str, Any]:
        """Wait until a page is as `wanted`, and return its step, its next move and what is still wrong."""
        found: dict[str, Any] = page.evaluate(UNTIL, [wanted | {"minVerdictPx": MIN_VERDICT_PX}, timeout_ms])
        return found

    def check(self, leader: Page) -> dict[str, Any]:
        """Wait until the clicker is ready and all pages show the leader's step, and return the leader's state.

        During a vote, the question and its options must be inside the projector's window and the phone's.
        """
        for _ in range(TIMEOUT_MS // 1000):
            state = self.until(leader, 1000, isReady=True)
            problems = state["problems"] or self._problems(state)
            if not problems:
                return state
            self.hurry()
        raise AssertionError(f"{state}: {problems}")

    def _problems(self, state: dict[str, Any]) -> list[str]:
        asked: list[str] = []
        if state["move"] in ("close", "split", "outcome"):
            splits = [each for each in self.document()["splits"] if each["step"] == state["step"] - 1]
            if len(splits) != 1:
                return [f"the step has {len(splits)} votes"]
            (split,) = splits
            question = self.scenario.steps[split["step"]].question
            asked = [split["prompt"]]
            if isinstance(question, Order):
                asked += [item.says for item in question.items if "{" not in item.says]
            elif isinstance(question, RuleForm):
                asked += (
                    question.table.rows
                    if question.table
                    else [each.says for blank in question.blanks for each in blank.options]
                )
            elif isinstance(question, Prediction | Design):
                asked += [bar["says"] for bar in split["bars"] if bar["choice"]]
        wanted = {
            "lab": {"move": state["move"]},
            "projector": {"move": state["move"], "asked": asked},
            "phone": {"asked": asked if state["move"] == "close" else []},
        }
        return [
            f"{name}: {problem}"
            for name, more in wanted.items()
            for problem in self.until(getattr(self, name), 1000, step=state["step"], **more)["problems"]
        ]

    def document(self) -> Any:
        """Fetch the class as the presenter sees it."""
        return self.lab.request.get(f"{self.url}/api/classes/{self.id}").json()

    def post(self, path: str, body: dict[str, Any]) -> None:
        """Send a request to the class, as the dashboard would."""
        ask(self.lab.request, self.url, f"/api/classes/{self.id}{path}", body)

    def vote(self, option: int = 0) -> None:
        """Answer on the phone, unless the student has voted already."""
        if self.phone.locator(".predict.open .predict-f > .ghost:enabled").count():
            Reader(self.phone).choose(nth=option)
            Lab(self.phone).next_frame()
            assert window_faults(self.phone) == []
            self.phone.locator(".predict-f > .primary").click()
            self.phone.locator(".predict.open").wait_for(state="detached")

    def vote_as_classmates(self, *choices: str) -> None:
        """Let one more student join and vote for each choice, without a browser."""
        head = self.document()["head"]
        for number, choice in enumerate(choices, head["members"]):
            body = {"code": self.code, "name": f"Student {number}"}
            joined = httpx.post(f"{self.url}/api/classes/join", json=body, verify=NO_CERTIFICATES, timeout=120).json()
            with self._connect(joined["seat"]) as connection:
                assert vote(Line(connection), choice, head["voting"]["question"])["type"] == "accepted"

    def advance_to(self, move: str) -> None:
        """Press PageDown until the next press would make a kind of move."""
        while (state := self.check(self.projector))["move"] != move:
            assert state["move"] != "leave"
            self.press(self.projector)

    def present(self, page: Page, frames: Frames) -> list[str]:
        """Press PageDown until the scenario is over, check each slide and figure, and return the kinds of move made."""
        moves: list[str] = []
        while (state := self.check(page))["move"] != "leave":
            assert len(moves) < MAX_PRESSES, moves
            self._check_slide(frames, state)
            if state["move"] == "close":
                self.vote()
            if state["move"] == "outcome" and isinstance(self.scenario.steps[state["step"] - 1].question, Pick):
                expect(
                    self.projector.locator(".pickvotes text:text-is('1'), .cell[data-votes='1']")
                ).to_be_in_viewport()
            moves.append(state["move"])
            self.press(page)
        assert state["step"] == len(self.scenario.steps)
        self._check_slide(frames, state)
        assert not self._unchecked_figures, f"the steps {self._unchecked_figures} showed no figure"
        return moves

    def _check_slide(self, frames: Frames, state: dict[str, Any]) -> None:
        frames.check_at_rest(self.projector, f"step {state['step']} before {state['move']}")
        if state["move"] in ("turn", "leave") and state["step"] in self._unchecked_figures:
            faults = built_in_figure_faults(self.projector, self.scenario.id, state["step"], "projector")
            assert not faults, "\n".join(faults)
            self._unchecked_figures.remove(state["step"])
