"""Plays a round of Invent Raft in the browser, with the mouse, a finger or the keyboard."""

from __future__ import annotations

import re

from playwright.sync_api import Locator, Page, expect

from app.cli.sheets.reader import POLL_MS, controls_to_change
from app.learning.lessons import Scenario
from tests.browser.lab import Lab
from tests.browser.legibility import Frames
from tests.catalogue import built_in_lessons

LESSON = "invent-raft"
ROUNDS = built_in_lessons().lesson(LESSON).scenarios
BY_LENGTH = "+".join(["refuse", "vote", "vote"] * 3)
"""The usual mistake in the round `whose-log`: only a shorter log is refused."""
IS_DONE = "(button) => button.matches('.done') || !button.checkVisibility()"
TEXTS_UNDER = """(mark) => {
  const [{ left, right, top, bottom }, range] = [mark.getBoundingClientRect(), new Range()];
  const texts = document.createTreeWalker(mark.parentElement, NodeFilter.SHOW_TEXT);
  const isUnder = (line) => line.right > left && line.left < right && line.bottom > top && line.top < bottom;
  const found = [];
  while (texts.nextNode()) {
    const { data, parentElement } = texts.currentNode;
    range.selectNodeContents(texts.currentNode);
    if (data.trim() && !parentElement.closest(".vh") && [...range.getClientRects()].some(isUnder)) found.push(data);
  }
  return found;
}"""
MAX_TABS = 80
SPEEDS = 8


class RoundPlayer:
    """A learner with a mouse. `address` is the lab's URL without a query."""

    def __init__(self, page: Page, address: str, scenario: Scenario, frames: Frames | None = None) -> None:
        self.page, self.scenario, self.frames = page, scenario, frames
        self.lab = Lab(page).open(f"{address}?lesson={LESSON}&scenario={scenario.id}")
        self.panel = page.locator("#lesson")
        (self.repair,) = scenario.questions
        self.attack_steps = range(self.repair.first_step, self.repair.step)
        for _ in range(SPEEDS):
            page.keyboard.press("+")

    def use(self, control: Locator) -> None:
        control.click()

    def press(self, name: str | re.Pattern[str]) -> None:
        self.use(self.panel.get_by_role("button", name=name, exact=True).filter(visible=True).first)

    def see(self, text: str) -> None:
        """Wait for a text in the lesson panel, and record the illegible texts of that frame."""
        self.panel.get_by_text(text).filter(visible=True).first.wait_for()
        if self.frames:
            self.frames.check_at_rest(self.page, re.sub(r"\W+", " ", text))

    def next(self) -> None:
        self.use(self.panel.locator(".btn.next.ready"))

    def follow_the_actions(self, step: int) -> None:
        for _ in self.scenario.steps[step].acts:
            action = self.panel.locator("button.act.next").filter(visible=True)
            button = action.element_handle()
            self.use(action)
            self.page.wait_for_function(IS_DONE, arg=button, polling=POLL_MS)

    def set_the_scene(self) -> None:
        self.follow_the_actions(0)
        self.next()
        self.see(self.scenario.steps[1].goals[0].title)

    def move(self, kind: str, item: str | None = None) -> None:
        """Make one of the step's moves, with an item of its menu if it has one."""
        made = self.panel.locator(".move-list li")
        count = made.count()
        self.use(self.panel.locator(f'[data-move="{kind}"]:not([aria-disabled])'))
        if item:
            self.choose_item(self.page.get_by_role("menuitem", name=item))
        expect(made).to_have_count(count + 1)

    def choose_item(self, item: Locator) -> None:
        self.use(item)

    def attack_by_the_solution(self) -> None:
        for step in self.attack_steps:
            if step != self.repair.first_step:
                self.next()
            for _ in self.scenario.steps[step].hints:
                self.press(re.compile("^Hint"))
            self.press("Show a solution")
            self.follow_the_actions(step)

    def go_to_the_repair(self) -> None:
        self.page.locator("body[data-figure]").wait_for()
        self.see("Watch it again")
        self.next()
        self.see(self.repair.prompt)

    def build(self, rule: str) -> None:
        # After a test, a small window shows the rule's summary in place of its form.
        if self.panel.get_by_role("button", name="Change the rule", exact=True).is_visible():
            self.press("Change the rule")
        for control in controls_to_change(self.panel, rule):
            (self.use if self.repair.table else self.choose_option)(control)

    def test(self, rule: str) -> None:
        self.build(rule)
        expect(self.lab.main_button("Test this rule")).to_be_in_viewport(ratio=1)
        self.press("Test this rule")

    def choose_option(self, radio: Locator) -> None:
        self.use(radio)

    def watch_it_fall(self, rule: str) -> None:
        verdict = self.repair.verdict(rule)
        self.see(verdict.decision)
        expect(self.panel.locator(".marked")).to_have_attribute("data-blank", verdict.blank)
        # The check of legibility misses this if the panel has scrolled past the mark.
        covered = self.panel.locator(".rule-mark").evaluate(TEXTS_UNDER)
        assert not covered, f"the mark covers {covered}"
        if self.page.locator('html[data-window~="dense"]').count():
            expect(self.panel.locator(".current-move")).to_be_in_viewport(ratio=1)
        if not self.panel.locator(".predict.wrong").count():
            self.press("Go on")
        self.see(verdict.heading)

    def finish(self) -> None:
        """Test an accepted rule, which ends the round on its figure, and find it on the sheet."""
        option = self.repair.option(self.repair.right_choice)
        self.test(option.id)
        self.page.locator(".figure-note:not([data-lost])").first.wait_for()
        self.see("Your rule stops your attack.")
        expect(self.panel.locator(".btn.next.ready")).to_be_visible()
        self.use(self.panel.locator(".own-sheet > summary"))
        expect(self.panel.get_by_text(option.rule)).to_be_visible()


class TouchPlayer(RoundPlayer):
    def use(self, control: Locator) -> None:
        control.tap()


class KeyboardPlayer(RoundPlayer):
    def use(self, control: Locator) -> None:
        self._reach(control, "Tab")
        self.page.keyboard.press("Enter")

    def choose_item(self, item: Locator) -> None:
        self._reach(item, "ArrowDown")
        self.page.keyboard.press("Enter")

    def choose_option(self, radio: Locator) -> None:
        self._reach(self.panel.locator(f'[name="{radio.get_attribute("name")}"]'), "Tab")
        self._reach(radio, "ArrowDown")
        self.page.keyboard.press("Space")

    def _reach(self, controls: Locator, key: str) -> None:
        """Press a key until one of some controls has the focus."""
        controls.first.wait_for()
        for _ in range(MAX_TABS):
            if controls.evaluate_all("(all) => all.includes(document.activeElement)"):
                return
            self.page.keyboard.press(key)
        raise AssertionError(f"{key} does not reach {controls}")
