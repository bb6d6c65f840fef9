"""Functions that bring a page into each state of a class or homework, for the accessibility tests."""

from __future__ import annotations

from typing import Any, Final

from playwright.sync_api import APIRequestContext, expect

from tests.browser.classes import Dashboard, Person
from tests.browser.states import State, Visitor

LESSON: Final = {"lesson": "the-raft-algorithm", "scenario": "an-election"}
NAMES: Final = ("Amara Diallo", "Ben Kowalski", "Chidi Eze")


def ask(request: APIRequestContext, url: str, path: str, body: dict[str, Any], method: str = "POST") -> Any:
    """Send a same-origin API request and return its JSON response."""
    answer = request.fetch(f"{url}{path}", method=method, data=body, headers={"Origin": url})
    assert answer.ok, f"{path}: {answer.status} {answer.text()}"
    return answer.json()


def open_class(request: APIRequestContext, url: str, key: str) -> Any:
    """Sign in with the instructor key and create a class."""
    ask(request, url, "/api/instructor", {"key": key})
    return ask(request, url, "/api/classes", {"title": "Tuesday group", "name": "Dr. Okafor", **LESSON})


class OtherUser:
    """A presenter or student in a separate browser context."""

    def __init__(self, visitor: Visitor) -> None:
        browser = visitor.page.context.browser
        assert browser is not None
        self.context = browser.new_context()
        self.request = self.context.request
        self.url = visitor.server.url
        self.id = ""

    def open(self, key: str) -> str:
        """Create a class and return its join code."""
        made = open_class(self.request, self.url, key)
        self.id = made["class"]
        return str(made["code"])

    def join(self, code: str, name: str) -> None:
        self.id = ask(self.request, self.url, "/api/classes/join", {"code": code, "name": name})["class"]

    def switch(self, **switches: bool) -> None:
        """Change the class's settings, such as `frozen` or `locked`."""
        ask(self.request, self.url, f"/api/classes/{self.id}", switches, "PATCH")


def doors(visitor: Visitor) -> None:
    visitor.go("/classroom")


def door(visitor: Visitor) -> None:
    visitor.go("/join")
    visitor.page.get_by_role("button", name="Join").click()
    visitor.see("Enter the lecture code.")


def teach(visitor: Visitor) -> Dashboard:
    """Create a class and open its dashboard."""
    made = open_class(visitor.page.context.request, visitor.server.url, visitor.server.instructor_key)
    visitor.go(f"/class#{made['class']}")
    dashboard = Dashboard(visitor.page)
    expect(dashboard.students).to_contain_text("Nobody has joined yet")
    return dashboard


def empty_class(visitor: Visitor) -> None:
    teach(visitor)


def full_class(visitor: Visitor) -> None:
    dashboard = teach(visitor)
    for name in NAMES:
        OtherUser(visitor).join(dashboard.code, name)
        expect(dashboard.row(name)).to_be_visible()
    freeze = visitor.page.get_by_role("button", name="Freeze")
    freeze.click()
    # Wait for the neighbouring buttons to move, or the next click could miss.
    expect(freeze).to_be_hidden()
    visitor.page.get_by_role("button", name="Lock").click()
    visitor.see("Nobody new can join")


def student_menu(visitor: Visitor) -> None:
    full_class(visitor)
    visitor.page.get_by_role("button", name=f"Actions for {NAMES[0]}").click()
    expect(visitor.page.get_by_role("menu")).to_be_visible()


def large_code(visitor: Visitor) -> None:
    dashboard = teach(visitor)
    visitor.page.get_by_role("button", name=f"Enlarge the code {dashboard.code}").click()
    expect(visitor.page.get_by_role("dialog", name="Join this lecture")).to_be_visible()


def going_on(visitor: Visitor) -> None:
    full_class(visitor)
    visitor.page.get_by_role("button", name="Next scenario").click()
    expect(visitor.page.get_by_role("dialog", name="Take the class to another scenario")).to_be_visible()


def attend(visitor: Visitor) -> tuple[OtherUser, Person]:
    """Join another presenter's class as a student."""
    presenter = OtherUser(visitor)
    code = presenter.open(visitor.server.instructor_key)
    request = visitor.page.context.request
    ask(request, visitor.server.url, "/api/classes/join", {"code": code, "name": "Rosa Jiménez"})
    visitor.go(f"/lab?class={presenter.id}")
    person = Person(visitor.page, visitor.lab)
    expect(person.standing("Following Dr. Okafor")).to_be_visible()
    visitor.lab.ready()
    return presenter, person


def following(visitor: Visitor) -> None:
    attend(visitor)


def alone(visitor: Visitor) -> None:
    _, person = attend(visitor)
    visitor.page.get_by_role("button", name="Explore alone").click()
    expect(person.standing("Exploring alone")).to_be_visible()
    visitor.lab.ready()


def frozen(visitor: Visitor) -> None:
    presenter, person = attend(visitor)
    presenter.switch(frozen=True)
    expect(person.standing("Dr. Okafor has frozen the lecture")).to_be_visible()


def presenting(visitor: Visitor) -> None:
    teach(visitor)
    address = visitor.page.get_by_role("link", name="Open the lab").get_attribute("href")
    visitor.go(address or "")
    visitor.lab.ready()
    expect(visitor.page.get_by_role("group", name="Lecture")).to_be_visible()


def asked(visitor: Visitor) -> None:
    """Show a student an ad hoc question and a countdown."""
    presenter, _ = attend(visitor)
    path = f"/api/classes/{presenter.id}"
    question = {"prompt": "Shall we take a break?", "options": ["Yes", "No"]}
    ask(presenter.request, presenter.url, f"{path}/questions", question)
    ask(presenter.request, presenter.url, f"{path}/vote", {"question": "what-a-timeout-does", "seconds": 3_600})
    expect(visitor.page.get_by_role("button", name="Yes")).to_be_visible()
    expect(visitor.page.get_by_role("timer").first).to_be_visible()


def inventing(visitor: Visitor) -> None:
    teach(visitor)
    visitor.page.get_by_role("button", name="Ask a question").click()
    expect(visitor.page.get_by_role("dialog", name="Ask the class")).to_be_visible()


def homework(visitor: Visitor) -> None:
    """Create homework and open its link."""
    request, url = visitor.page.context.request, visitor.server.url
    ask(request, url, "/api/instructor", {"key": visitor.server.instructor_key})
    wish = {"title": "Week 3", "lesson": LESSON["lesson"], "due": 4_102_444_800}
    made = ask(request, url, "/api/homework", wish)
    visitor.go(f"/homework#{made['code']}")
    expect(visitor.page.get_by_role("textbox", name="Your name")).to_be_visible()


def own_homework(visitor: Visitor) -> None:
    homework(visitor)
    visitor.page.get_by_role("textbox", name="Your name").fill("Amara Diallo")
    visitor.page.get_by_role("button", name="Begin").click()
    visitor.see("You are Amara Diallo.")
    visitor.page.get_by_text("Other ways to hand in").click()
    visitor.page.get_by_text("Continue on another device").click()


def homework_in_the_lab(visitor: Visitor) -> None:
    own_homework(visitor)
    visitor.page.get_by_role("link", name="Start: Leader election").click()
    visitor.lab.ready()
    expect(visitor.page.get_by_role("group", name="Homework")).to_be_visible()


def results_of_homework(visitor: Visitor) -> None:
    own_homework(visitor)
    visitor.go("/classroom")
    visitor.page.get_by_role("link", name="Week 3").first.click()
    expect(visitor.page.get_by_role("row", name="Amara Diallo")).to_be_visible()


CLASS: Final[dict[str, tuple[State, ...]]] = {
    "doors of a class": (doors, door),
    "dashboard": (empty_class, full_class, student_menu, large_code, going_on, inventing),
    "a student": (following, alone, frozen, asked),
    "a presenter": (presenting,),
    "homework": (homework, own_homework, homework_in_the_lab, results_of_homework),
}
CLASS_ON_A_PHONE: Final[dict[str, tuple[State, ...]]] = {
    "doors of a class": (doors, door),
    "dashboard": (full_class, large_code, going_on),
    "a student": (following, alone, frozen, asked),
    "homework": (own_homework, homework_in_the_lab, results_of_homework),
}
