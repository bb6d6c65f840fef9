"""Plays a scenario's solution in the browser and checks the lesson panel along the way."""

from __future__ import annotations

import html
import json
import re
from contextlib import ExitStack
from typing import Any, Unpack

from playwright.sync_api import Page
from websockets.sync.client import connect
from websockets.typing import Subprotocol

from app.cli.sheets.reader import Reader
from app.common.wire import PROTOCOL
from app.learning.lessons import Question, Scenario
from app.learning.lessons.document import question_document
from app.learning.lessons.questions.design import Design
from app.learning.lessons.questions.prediction import Prediction
from raft_core.script import RunFor, RunUntil
from tests.browser.course import Course, Line, Moment
from tests.browser.lab import Lab
from tests.browser.legibility import Frames
from tests.browser.lesson_panel import Wanted, expect_panel
from tests.browser.step_limits import StepCounts, count_step

REPLIES = ("accepted", "refused", "error")
TIMEOUT_S = 120.0
JARGON = re.compile(r"commit|vote|elect|majority", re.IGNORECASE)
DRAWN_TEXT = """(stage) => [...stage.querySelectorAll("#headline > *, text")]
  .filter((node) => node.checkVisibility()).map((node) => node.textContent).join(" ")"""
VERDICTS = {"right": "You were right", "wrong": "It went differently"}


class Walk:
    """A walk through one scenario. `at` is the index of the current step."""

    def __init__(self, page: Page, url: str, lesson: str, course: Course, frames: Frames | None = None) -> None:
        self.page = page
        self.frames = frames
        self.course = course
        self.scenario: Scenario = course.scenario
        self.at = 0
        self.position = 0
        self._end: int | None = None
        self.counts: list[StepCounts] = []
        self.lab = Lab(page)
        self.opened = ExitStack()
        self.assistant = self.connect(url, f"?lesson={lesson}&scenario={self.scenario.id}")

    def connect(self, url: str, query: str) -> Any:
        """Open the lab, and return a second connection to its room."""
        with self.page.expect_websocket() as opened:
            self.lab.open(f"{url}/lab{query}")
        return self.opened.enter_context(
            connect(
                opened.value.url,
                subprotocols=[Subprotocol(PROTOCOL)],
                max_size=None,
                compression=None,
                open_timeout=120,
            )
        )

    def close(self) -> None:
        """Close the websocket that sends the solution."""
        self.opened.close()

    def take(self) -> None:
        """Play from the first step to the last."""
        self.expect_step()
        self._weigh()
        if self.scenario.steps[0].begins_us is not None:
            # The lab would press this button itself, but only after a long wait.
            self.page.locator("#lesson .act.next").click()
        else:
            self._check_legibility("start")
        self._see(self.course.begins)
        for batch in self.course.batches():
            self._carry_out(batch)

    # Actions.

    def _carry_out(self, batch: list[Line]) -> None:
        line = batch[-1]
        says: str | None = "; ".join(line.action.directive for line in batch)
        while says is not None:
            before = self.position
            stop = self._next_stop(line)
            if stop is None:
                self._type(says)
            else:
                # Unlike playback, a typed line runs past verdicts and conclusions.
                if earlier := says.rpartition("; ")[0]:
                    self._type(earlier)
                self._type(f"step {stop - self.position}")
            broke = self.position > before and self.course.holds_at(self.position)
            stopped = self._see(line) or broke or stop is not None
            says = self.course.rest(line, self.position) if stopped else None
        assert self.position == line.position, f"{line.action.directive} led to {self.position}"
        assert not line.moments

    def _next_stop(self, line: Line) -> int | None:
        """Return the position before the end of a running line at which there is something to read, if there is one."""
        stop = line.moments[0].position if line.moments else line.position
        return stop if isinstance(line.action, RunFor | RunUntil) and self.position < stop < line.position else None

    def _type(self, says: str) -> None:
        """Send script lines over a second connection. The command palette has its own tests."""
        lines = says.split("; ")
        for line in lines:
            asked = {"type": "intervene", "request": 1, "directive": line, "branch": "main", "position": None}
            if self.scenario.steps[self.at].moves and not line.startswith(("run", "step", "settle")):
                # A move would start a turn, and the solution says itself how much time passes.
                asked = {"type": "act", "request": 1, "text": line, "speed": 1, "branch": "main", "position": None}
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
            if moment.decided is not None:
                if moment.decided is self.scenario.steps[self.at].question:
                    self._expect(**self._verdict(moment.decided))
            elif moment.question is not None:
                self._answer(moment.question)
                held = True
            else:
                self._leave(moment)
        return held

    def _answer(self, question: Question) -> None:
        """Choose the planned answer to a question and lock it in."""
        document = question_document(question, self.course.trial.progress)
        is_design = isinstance(question, Design)
        asks = "Choose, and see what happens" if is_design else "before you see it"
        self._check_legibility("question", prompt=document["prompt"], asks=asks)
        if isinstance(question, Prediction | Design):
            choices = [option["id"] for option in document["options"]]
            self._press(choices.index(document["chosen"]), prompt=document["prompt"], asks=asks)
        else:
            self._expect(prompt=document["prompt"], asks=asks)
            Reader(self.page, speed_keys="").choose(document["chosen"])
        assert is_design or self.lab.lesson.locator(".rest .act:visible").count() == 0
        self._press("Choose this design" if is_design else "Lock in answer")
        # The panel is busy until the answer is on disk.
        locked = "Your design is in force" if is_design else "Your prediction is locked"
        self._expect(prompt=document["prompt"], headings=[locked, *VERDICTS.values()])

    def _leave(self, moment: Moment) -> None:
        """Check a completed step and press Next."""
        self._check_plain_words()
        if moment.step == len(self.scenario.steps):
            self._end = moment.position
            self._expect(**self._done(moment.position))
            self._check_legibility("end")
            return
        self._check_legibility("end", **self._done(moment.position))
        self._press("Next", **self._done(moment.position))
        self.at += 1
        self.expect_step()
        self._weigh()
        self._check_legibility("start")

    def _press(self, control: str | int, **wanted: Unpack[Wanted]) -> None:
        """Wait for a state of the current step, then click a button or an option where it is."""
        self.page.mouse.click(*expect_panel(self.page, self._step_name, control, **wanted))

    def _weigh(self) -> None:
        """Record the counts of words and controls for the current step."""
        step = f"{self.scenario.id}, {self.scenario.steps[self.at].id}"
        parts = {part for each in self.scenario.steps[: self.at + 1] for part in each.shows}
        counts = count_step(self.page, step, parts, self.scenario.steps[0].shows)
        if any(counts.excess()):
            # The limits are for the step at rest. Waiting for that at every step would double the walk's time.
            self.lab.settle(self.page.locator("body"))
            counts = count_step(self.page, step, parts, self.scenario.steps[0].shows)
        self.counts.append(counts)

    # Assertions.

    @property
    def _step_name(self) -> str:
        return f"Step {self.at + 1} of {len(self.scenario.steps)}"

    def _expect(self, **wanted: Unpack[Wanted]) -> None:
        expect_panel(self.page, self._step_name, **wanted)

    def _check_legibility(self, moment: str, **wanted: Unpack[Wanted]) -> None:
        """Wait for a state of the current step, and record its illegible texts."""
        if self.frames:
            self._expect(**wanted)
            self.frames.check_at_rest(self.page, f"step {self.at + 1} {moment}")

    def _check_plain_words(self) -> None:
        """Check that the stage uses none of Raft's words until the scenario introduces terms."""
        steps = self.scenario.steps
        if steps[0].shows and not any("terms" in step.shows for step in steps[: self.at + 1]):
            assert not JARGON.findall(self.lab.stage.evaluate(DRAWN_TEXT))

    def expect_step(self) -> None:
        """Wait until the current step is displayed."""
        self._expect()

    def _shows_goals(self) -> bool:
        """Return whether goals are visible. Beginner scenarios hide them until the tools appear."""
        steps = self.scenario.steps
        return not steps[0].shows or any("tools" in step.shows for step in steps[: self.at + 1])

    def _done(self, position: int) -> Wanted:
        """Return what a completed step shows: the required goals, the conclusion and, once decided, the verdict."""
        step = self.scenario.steps[self.at]
        # Goals stay hidden until the question is answered, and a solution skips one that is asked before a rewind.
        is_answered = step.question is None or step.question.id in self.course.trial.asked
        goals = [goal.title for goal in step.goals if goal.required and is_answered and self._shows_goals()]
        is_decided = step.question is not None and self.course.decided_by(step.question, position)
        # A text is put away once the run has moved on from the moment that it describes.
        began = self.course.trial.began
        is_current = self.position == began.get(self.at + 1, self._end)
        return {
            "goals": goals,
            **({"conclusion": plain(step.reveal)} if is_current else {}),
            **(self._verdict(step.question) if is_decided else {}),
        }

    def _verdict(self, question: Question) -> Wanted:
        document = question_document(question, self.course.trial.progress)
        verdict: Wanted = {"prompt": document["prompt"], "verdict": VERDICTS[document["state"]]}
        is_shown = document["position"] == self.position or document["state"] == "wrong"
        return {**verdict, "feedback": document["feedback"]} if is_shown else verdict

    def expect_the_end(self) -> None:
        """Check that the last step is complete, go back and check the previous one, and return."""
        assert self.at == len(self.scenario.steps) - 1
        if self.at > 0:
            self._press("Back", **self._done(self.position))
            self.at -= 1
            self._press("Next", **self._done(self.position))
            self.at += 1
        self._expect(**self._done(self.position))

    def leave(self, button: str) -> None:
        """Press the button that leads out of the last step."""
        self._press(button)


def plain(rendered: str) -> str:
    """Return the plain text of an HTML fragment."""
    return " ".join(html.unescape(re.sub(r"<[^>]+>", "", rendered)).split())


def _frame(payload: str | bytes) -> dict[str, Any]:
    frame: dict[str, Any] = json.loads(payload)
    return frame
