"""A driver for a puzzle, which is played in a frame over the page of its problem."""

from __future__ import annotations

import re
from itertools import count

from playwright.sync_api import Locator, Page, expect

from raft_core.practice import TYPES, ProblemKey, pose, with_topic
from raft_core.practice.changes import CHANGES
from raft_core.practice.proofs import proof_of
from tests.browser.practice import ProblemPage


class PuzzlePage(ProblemPage):
    """The page of a puzzle on one topic. `lab` is the frame, once `open_lab` has opened it."""

    def __init__(self, page: Page, url: str, topic: str, seed: int = 1) -> None:
        level = next(number for number, each in enumerate(TYPES["puzzle"].levels, 1) if topic in each.topics)
        super().__init__(page, url, "puzzle", level, with_topic(ProblemKey("puzzle", level, seed), topic).seed)
        self._find_lab()

    def _find_lab(self) -> None:
        self.lab = self.page.frame_locator(".puzzle-dialog iframe")
        self.status = self.lab.locator(".puzzle-status")
        self.score = self.lab.locator(".puzzle-score b")

    def button(self, does: str) -> Locator:
        return self.lab.locator(f'[data-does="{does}"]')

    def open_lab(self) -> None:
        self.root.locator("[data-does=play-puzzle]").click()
        expect(self.score).to_contain_text("of")

    def move(self, line: str) -> None:
        """Make a move with its labelled control."""
        verb, target, *rest = line.split()
        label = target.replace("-", " \N{EN DASH} ").replace(">", " → ") + (f" {rest[0]}," if rest else "")
        label = re.compile(label.replace("AppendEntries,", "(AppendEntries|Heartbeat),"))
        before = self.score.inner_text()
        self.button(verb).click()
        self.lab.get_by_role("menuitem").filter(has_text=label).first.click()
        expect(self.score).not_to_have_text(before)

    def play(self, lines: list[str]) -> None:
        """Play the lines of a solution."""
        for line in lines:
            verb, _, steps = line.partition(" ")
            if verb == "step":
                for _ in range(int(steps)):
                    self.step()
            elif verb in ("settle", "run"):
                self.let_messages_arrive()
            else:
                self.move(line)

    def step(self) -> None:
        event = self.lab.locator(".clock .ev")
        before = event.text_content()
        self.lab.locator(".tgroup button").nth(3).click()
        expect(event).not_to_have_text(before)

    def let_messages_arrive(self) -> None:
        if "in flight" in self.status.inner_text():
            self.button("run").click()
            expect(self.status).not_to_contain_text("in flight")
            expect(self.status).not_to_contain_text("running")

    def check_in_lab(self, is_unsolved: bool = False) -> str:
        """Submit the run from the lab, and return "correct" or "wrong"."""
        self.button("check").click()
        if is_unsolved:
            self.page.get_by_role("button", name="Submit it anyway").click()
        expect(self.verdict).to_be_visible()
        return self.verdict.get_attribute("data-verdict")


class ProofPage(PuzzlePage):
    """The page of a `what-breaks` problem that begins with `change`, and the puzzle that its verdict offers."""

    def __init__(self, page: Page, url: str, change: str) -> None:
        level = next(each.levels[0] for each in CHANGES if each.says == change)
        seed = next(n for n in count() if pose(ProblemKey("what-breaks", level, n)).picture.rows == ((change,),))
        ProblemPage.__init__(self, page, url, "what-breaks", level, seed)
        self._find_lab()
        self.proof = proof_of(change)

    def answer(self) -> None:
        """Answer the problem. From then on, `root` and `verdict` are those of the proof."""
        self.fill(self.part.solution)
        assert self.check() == "correct"
        self.root = self.page.locator(".problem-proof")
        self.verdict = self.root.locator(".problem-verdict")

    def open_lab(self) -> None:
        self.page.locator("[data-does=prove]").click()
        expect(self.score).to_contain_text("of")
