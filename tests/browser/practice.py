"""A driver for the page of a practice problem."""

from __future__ import annotations

from collections.abc import Callable
from urllib.parse import parse_qs, urlsplit

from playwright.sync_api import Locator, Page, expect

from app.learning.lessons.model import ProblemSpec
from raft_core.practice import ProblemKey, Response, pose
from raft_core.practice.fields import Field
from raft_core.practice.histories import common_length


class ProblemPage:
    """One problem in a browser. `part` is the same problem in Python, so a test knows the solution.

    problem = ProblemPage(page, server.url, "who-can-win", level=2, seed=7)
    problem.fill(problem.part.solution)
    assert problem.check() == "correct"

    For another kind of field, operate its widget inside `problem.field(name)`, or add a function to `FILLERS`.
    """

    def __init__(self, page: Page, url: str, type_name: str, level: int = 1, seed: int = 1) -> None:
        self._locate(page)
        self.part = pose(ProblemKey(type_name, level, seed))
        page.goto(f"{url}/practice/{type_name}?level={level}&seed={seed}")
        expect(self.root).to_have_attribute("data-state", "open")

    @classmethod
    def of_challenge(cls, page: Page, challenge: ProblemSpec) -> ProblemPage:
        """Return the problem that a scenario's page has drawn."""
        shown = cls.__new__(cls)
        shown._locate(page)
        expect(shown.root).to_have_attribute("data-state", "open")
        seed = int(parse_qs(urlsplit(page.url).query)["seed"][0])
        shown.part = pose(ProblemKey(challenge.type, challenge.level, seed))
        return shown

    def _locate(self, page: Page) -> None:
        self.page = page
        self.root = page.locator(".problem")
        self.picture = self.root.locator(".problem-picture")
        self.verdict = self.root.locator(".problem-verdict")

    def solve(self) -> None:
        """Answer all parts correctly."""
        while True:
            self.fill(self.part.solution)
            assert self.check() == "correct"
            if self.part.judge(self.part.solution).next_part is None:
                return
            self.next_part()

    def field(self, name: str = "answer") -> Locator:
        """Return the element that contains a field's label and widget."""
        return self.root.locator(f'[data-field="{name}"]')

    def fill(self, response: Response) -> None:
        """Enter a response with the mouse."""
        for field in self.part.fields:
            if field.name in response:
                FILLERS[field.kind](self, field, response[field.name])

    def check(self) -> str:
        """Submit the answer, and return "correct" or "wrong"."""
        self.root.locator("[data-does=check]").click()
        expect(self.verdict).to_be_visible()
        return self.verdict.get_attribute("data-verdict")

    def next_part(self, response: Response | None = None) -> None:
        """Continue after a correct response, which by default is the solution."""
        self.part = self.part.judge(response or self.part.solution).next_part
        self.root.locator("[data-does=next-part]").click()
        expect(self.root).to_have_attribute("data-state", "open")

    def show_me(self, number: int = 0) -> None:
        """Open one of the verdict's demonstrations in the lab."""
        self.verdict.locator("[data-does=show-me]").nth(number).click()
        self.page.wait_for_url("**/lab*")


def _fill_servers(problem: ProblemPage, field: Field, names) -> None:
    listed = problem.field(field.name)
    place = listed if listed.locator("input").count() else problem.picture
    for name in field.options:
        place.locator(f'input[value="{name}"]').set_checked(name in names)


def _fill_index(problem: ProblemPage, field: Field, index) -> None:
    if problem.field(field.name).locator("input").count():
        problem.field(field.name).get_by_label(str(index), exact=True).check()
        return
    problem.picture.locator(".index-track").scroll_into_view_if_needed()
    first = problem.picture.locator(".logs-head .logs-slot").first.bounding_box()
    problem.page.mouse.click(first["x"] + (index - 0.15) * first["width"], first["y"] + first["height"] / 2)


def _fill_entry(problem: ProblemPage, _: Field, entry) -> None:
    problem.picture.locator(f'[data-server="{entry["server"]}"] .entry-pick input').nth(entry["index"] - 1).check()


def _fill_choice(problem: ProblemPage, field: Field, value) -> None:
    problem.field(field.name).locator("input").nth([each.value for each in field.options].index(value)).check()


def _fill_line(problem: ProblemPage, _: Field, number) -> None:
    problem.root.locator(f'input[value="{number}"]').check()


def _fill_reaction(problem: ProblemPage, field: Field, reaction) -> None:
    state, message, card = reaction["state"], reaction["message"], problem.field(field.name)

    def row(aspect: str) -> Locator:
        return card.locator(f'[data-aspect="{aspect}"]')

    def step_to(stepper: Locator, number: int) -> None:
        while (shown := int(stepper.locator("output").inner_text())) != number:
            stepper.locator(f'[data-step="{1 if shown < number else -1}"]').click()

    for name in ("role", "voted_for", "commit_index"):
        row(name).locator(f'input[value="{"null" if state[name] is None else state[name]}"]').check()
    step_to(row("current_term"), state["current_term"])
    kept = common_length(field.initial.log, tuple(state["log"]))
    if kept < len(field.initial.log):
        row("log").locator(f'[data-index="{kept + 1}"]').click()
    for term in state["log"][kept:]:
        row("log").locator(".card-offers button").nth(field.entries.index(term)).click()
    for peer in field.peers if state["role"] == "candidate" else ():
        row("votes").locator(f'input[value="{peer}"]').set_checked(peer in state["votes"])
    for peer, index in state["match_index"].items():
        row("match_index").locator(f'[name="{peer}"]').select_option(str(index))
    for name in reaction["saved"]:
        row("saved").locator(f'input[value="{name}"]').check()
    if len(field.messages) > 1:
        row("message").locator(f'input[value="{message["type"]}"]').check()
    for name, value in message["fields"].items():
        if name == "term":
            step_to(row("message"), value)
        elif isinstance(value, bool):
            row("message").locator(f'input[value="{str(value).lower()}"]').check()
        else:
            row("message").locator(f'[name="{name}"]').select_option(str(value))


def _fill_moments(problem: ProblemPage, field: Field, moments) -> None:
    slots = max(end for _, end in field.spans.values())
    for client, slot in moments.items():
        area = problem.picture.locator(f'[data-client="{client}"] .moment-area')
        box = area.bounding_box()
        area.click(position={"x": (slot + 0.5) / slots * box["width"], "y": box["height"] / 2})


def _fill_number(problem: ProblemPage, field: Field, number) -> None:
    problem.field(field.name).locator("input").fill(str(number))


def _fill_operation(problem: ProblemPage, _: Field, client) -> None:
    problem.picture.locator(f'[data-client="{client}"] .operation-pick').click()


def _fill_side(problem: ProblemPage, _: Field, value) -> None:
    problem.root.locator(f'input[name$="-answer"][value="{value}"]').check()


def _fill_plan(problem: ProblemPage, field: Field, steps) -> None:
    form = problem.field(field.name)
    for step in steps:
        form.locator(f'input[value="{step["verb"]}"]').check()
        if step["verb"] == "reconfigure":
            for name in field.servers:
                form.locator(f'input[value="{name}"]').set_checked(name in step["servers"])
            form.locator(".plan-targets button").click()
        else:
            form.get_by_role("button", name=step["servers"][0], exact=True).click()


def _fill_order(problem: ProblemPage, field: Field, order) -> None:
    items = problem.field(field.name).locator("li")
    for place, item in enumerate(order):
        if items.nth(place).get_attribute("data-item") != item:
            problem.field(field.name).locator(f'[data-item="{item}"]').drag_to(items.nth(place))


FILLERS: dict[str, Callable[[ProblemPage, Field, object], None]] = {
    "action": _fill_choice,
    "choice": _fill_choice,
    "entry": _fill_entry,
    "index": _fill_index,
    "line": _fill_line,
    "moments": _fill_moments,
    "number": _fill_number,
    "operation": _fill_operation,
    "plan": _fill_plan,
    "order": _fill_order,
    "reaction": _fill_reaction,
    "rows": _fill_servers,
    "servers": _fill_servers,
    "side": _fill_side,
}
