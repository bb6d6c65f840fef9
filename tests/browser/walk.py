"""Plays a scenario's solution in the browser and checks the lesson panel along the way."""

from __future__ import annotations

import html
import json
import re
from contextlib import ExitStack
from typing import Any

from playwright.sync_api import Locator, Page, WebSocket, expect
from websockets.sync.client import connect
from websockets.typing import Subprotocol

from app.lessons import Question, Scenario
from app.lessons.document import question_document
from app.lessons.question import Design
from app.wire import PROTOCOL
from tests.browser.course import Course, Line, Moment
from tests.browser.lab import Lab
from tests.browser.step_limits import StepCounts, count_step

REPLIES = ("accepted", "refused", "error")
TIMEOUT_S = 120.0


class Walk:
    """A walk through one scenario. `at` is the index of the current step."""

    def __init__(self, page: Page, url: str, lesson: str, course: Course) -> None:
        self.page = page
        self.course = course
        self.scenario: Scenario = course.scenario
        self.at = 0
        self.position = 0
        self.counts: list[StepCounts] = []
        self.lab = Lab(page)
        with page.expect_websocket() as opened:
            self.lab.open(f"{url}/lab?lesson={lesson}&scenario={self.scenario.id}")
        self.socket: WebSocket = opened.value
        self.opened = ExitStack()
        self.assistant = self.opened.enter_context(
            connect(self.socket.url, subprotocols=[Subprotocol(PROTOCOL)], max_size=None, compression=None)
        )
        self.lesson = self.lab.lesson
        self.next = self.lesson.get_by_role("button", name=re.compile("^(Next|Next scenario|All lessons)$"))

    def close(self) -> None:
        """Close the websocket that sends the solution."""
        self.opened.close()

    def take(self) -> None:
        """Play from the first step to the last."""
        self.expect_step()
        self._weigh()
        self._see(self.course.begins)
        for batch in self.course.batches():
            self._carry_out(batch)

    # Actions.

    def _carry_out(self, batch: list[Line]) -> None:
        line = batch[-1]
        says: str | None = "; ".join(line.action.directive for line in batch)
        while says is not None:
            before = self.position
            self._type(says)
            broke = self.position > before and self.course.holds_at(self.position)
            stopped = self._see(line) or broke
            says = self.course.rest(line, self.position) if stopped else None
        assert self.position == line.position, f"{line.action.directive} led to {self.position}"
        assert not line.moments

    def _type(self, says: str) -> None:
        """Send script lines over a second connection. The command palette has its own tests."""
        lines = says.split("; ")
        for line in lines:
            asked = {"type": "intervene", "request": 1, "directive": line, "branch": "main", "position": None}
            self.assistant.send(json.dumps(asked))
            while (reply := _frame(self.assistant.recv(timeout=TIMEOUT_S)))["type"] not in REPLIES:
                pass
            assert reply["type"] != "error", f"{line}: {reply}"
            self.position = max(self.position, reply.get("position", 0))
            assert reply["type"] == "accepted" or line is lines[-1], f"{line}: {reply}"

    def _see(self, line: Line) -> bool:
        """Handle a line's questions and step changes up to the current position.

        Return whether a question paused it.
        """
        held = False
        while line.moments and line.moments[0].position <= self.position:
            moment = line.moments.popleft()
            if moment.question is not None:
                self._answer(moment.question)
                held = True
            else:
                self._leave(moment)
        return held

    def _answer(self, question: Question) -> None:
        """Choose the planned answer to a question and lock it in."""
        self.expect_step()
        document = question_document(question, self.course.trial.progress)
        box = self._box(question)
        # Unlike `expect`, `wait_for` takes no page snapshot on each failed poll.
        box.wait_for()
        is_design = isinstance(question, Design)
        expect(box).to_contain_text("Choose, and see what happens" if is_design else "before you see it")
        choices = [option["id"] for option in document["options"]] or document["candidates"]
        box.get_by_role("radio").nth(choices.index(document["chosen"])).check()
        # The answer is broadcast first, and acknowledged only once it is on disk.
        with self.socket.expect_event("framereceived", lambda payload: _frame(payload)["type"] in REPLIES):
            box.get_by_role("button", name="Choose this design" if is_design else "Lock in answer").click()
        locked = "Your design is in force" if is_design else "Your prediction is locked"
        expect(box).to_contain_text(re.compile(f"{locked}|You were right|It went differently"))

    def _leave(self, moment: Moment) -> None:
        """Check a completed step and press Next."""
        self.expect_step()
        self._expect_done(moment.position)
        expect(self.next).not_to_have_attribute("aria-disabled", "true")
        if moment.step < len(self.scenario.steps):
            expect(self.next).to_have_accessible_name("Next")
            self.next.click()
            self.at += 1
            self.expect_step()
            self._weigh()

    def _weigh(self) -> None:
        """Record the counts of words and controls for the current step."""
        step = f"{self.scenario.id}, {self.scenario.steps[self.at].id}"
        parts = {part for each in self.scenario.steps[: self.at + 1] for part in each.shows}
        self.counts.append(count_step(self.page, step, parts, self.scenario.steps[0].shows))

    # Assertions.

    def expect_step(self) -> None:
        """Wait until the current step is displayed."""
        steps = len(self.scenario.steps)
        expect(self.lesson.get_by_role("img", name=f"Step {self.at + 1} of {steps}", exact=True)).to_be_visible()

    def _shows_goals(self) -> bool:
        """Return whether goals are visible. Beginner scenarios hide them until the tools appear."""
        steps = self.scenario.steps
        return not steps[0].shows or any("tools" in step.shows for step in steps[: self.at + 1])

    def _expect_done(self, position: int) -> None:
        """Check the required goals, the conclusion and, if the question is decided, the verdict."""
        step = self.scenario.steps[self.at]
        goals = self.lesson.get_by_role("listitem")
        for goal in step.goals:
            if goal.required and self._shows_goals():
                goals.filter(has_text=f"Met: {goal.title}").wait_for()
        if step.reveal:
            expect(self.lesson).to_contain_text(plain(step.reveal), use_inner_text=True)
        if step.question is not None and self.course.decided_by(step.question, position):
            self._expect_verdict(step.question)

    def _expect_verdict(self, question: Question) -> None:
        document = question_document(question, self.course.trial.progress)
        box = self._box(question)
        expect(box).to_contain_text("You were right" if document["state"] == "right" else "It went differently")
        expect(box).to_contain_text(document["feedback"], use_inner_text=True)

    def expect_the_end(self) -> None:
        """Check that the last step is complete, then go back and check the previous one."""
        assert self.at == len(self.scenario.steps) - 1
        self.expect_step()
        self._expect_done(self.position)
        if self.at > 0:
            self.lesson.get_by_role("button", name="Back", exact=True).click()
            self.at -= 1
            self.expect_step()
            self._expect_done(self.position)

    def go_on(self) -> None:
        """Advance to the last step again."""
        while self.at < len(self.scenario.steps) - 1:
            self.next.click()
            self.at += 1
            self.expect_step()

    def _box(self, question: Question) -> Locator:
        prompt = question_document(question, self.course.trial.progress)["prompt"]
        return self.lesson.get_by_role("group", name=prompt, exact=True)


def plain(rendered: str) -> str:
    """Return the plain text of an HTML fragment."""
    return " ".join(html.unescape(re.sub(r"<[^>]+>", "", rendered)).split())


def _frame(payload: str | bytes) -> dict[str, Any]:
    frame: dict[str, Any] = json.loads(payload)
    return frame
