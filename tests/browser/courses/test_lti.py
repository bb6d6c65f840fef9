"""The lab in an iframe of a third-party LTI platform: linking, playing and grading."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator

import httpx
import pytest
from playwright.sync_api import Browser, Page, Route, expect

from app.teaching.lti.platforms import Platforms
from tests.browser.conftest import TIMEOUT_MS, Server
from tests.lti.school import School

Open = Callable[[str], Page]


def wait_until(condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + TIMEOUT_MS / 1000
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.1)


@pytest.fixture
def school(kinds: Server) -> Iterator[School]:
    """Start a platform and register it with the lab."""
    platforms = Platforms(kinds.data)
    with School() as running:
        running.storage_target = "_parent"
        platforms.write([running.register(kinds.url)])
        # The server allows a platform to frame its pages once it has read the file again.
        wait_until(lambda: running.url in httpx.get(f"{kinds.url}/lab", timeout=120).headers["content-security-policy"])
        yield running
    platforms.write([])


@pytest.fixture
def course(browser: Browser, school: School) -> Iterator[Open]:
    """Provide a function that opens the course as a user in a new context. Fail the test on page errors."""
    contexts, errors = [], list[str]()

    def opened(user: str) -> Page:
        context = browser.new_context(viewport={"width": 1280, "height": 860}, reduced_motion="reduce")
        context.set_default_timeout(TIMEOUT_MS)
        context.on("weberror", lambda error: errors.append(str(error.error)))
        contexts.append(context)
        page = context.new_page()
        page.goto(f"{school.url}/course?user={user}")
        return page

    yield opened
    for context in contexts:
        context.close()
    assert errors == []


def forget_cookies(route: Route) -> None:
    """Clear the lab's cookies during the redirect to the platform."""
    route.request.frame.page.context.clear_cookies()
    route.continue_()


def play(page: Page, *keys: str) -> None:
    """Predict that S1 refuses, press the keys and start playback in the iframe."""
    lab = page.frame_locator("iframe")
    lesson = lab.get_by_role("region", name="Lesson")
    lesson.locator("label", has_text="S1").click()
    lesson.get_by_role("button", name="Lock in answer").click()
    expect(lesson.get_by_text("Your answer is locked")).to_be_visible()
    lesson.get_by_role("heading", name="A refusal").click()
    for key in keys:
        page.keyboard.press(key)
    lab.get_by_role("region", name="Timeline").get_by_role("button", name="Play", exact=True).click()
    lesson.get_by_role("button", name="Go on").click()


def score(school: School, user: str, points: float) -> None:
    """Wait until the platform has received this score for a user."""
    wait_until(lambda: (user, points) in [(one["userId"], one["scoreGiven"]) for one in school.scores])


def test_a_course_links_a_scenario_and_receives_scores(course: Open, school: School) -> None:
    teacher = course("okafor")
    teacher.get_by_role("link", name="Add").click()
    catalogue = teacher.frame_locator("iframe")
    catalogue.get_by_label("What they do").select_option("every-kind/pick-a-server")
    expect(catalogue.get_by_text("from the lab's log editor")).to_contain_text("Who can win?")
    catalogue.get_by_label("Link name").fill("Who refuses?")
    catalogue.get_by_role("button", name="Add to the course").click()
    catalogue.get_by_role("link", name="Back to the course").click()
    teacher.get_by_role("link", name="Who refuses?").click()
    page = teacher.frame_locator("iframe")
    expect(page.get_by_role("heading", name="Distributed systems")).to_be_visible()

    ada, ben = course("ada"), course("ben")
    ben.context.route("**/auth?*", forget_cookies)
    for student in (ada, ben):
        student.get_by_role("link", name="Who refuses?").click()
    # Ben's browser blocks cookies in iframes. The launch uses platform storage, and the lab opens in a new window.
    with ben.expect_popup() as opened:
        ben.frame_locator("iframe").get_by_role("button", name="Open the lab in a new window").click()
    expect(opened.value.get_by_role("region", name="Lesson")).to_contain_text("A refusal")
    # With S2 down no candidate can win, so the prediction is right but the goal stays open.
    play(ada, "2", "c", "3", "e")
    score(school, "ada", 50)
    ada.frame_locator("iframe").get_by_role("button", name="Start over").click()
    play(ada, "3", "e")
    score(school, "ada", 100)
    assert school.scores[-1]["scoreMaximum"] == 100

    page.get_by_role("link", name="Gradebook", exact=True).click()
    expect(page.get_by_role("row", name="Ada Lovelace")).to_contain_text("100")
    assert {one["userId"] for one in school.scores} == {"ada"}

    school.links["link-1"].custom.pop("scenario")
    teacher.reload()
    page.get_by_role("button", name="Switch to the new content").click()
    expect(page.get_by_role("region", name="Learning platform")).to_be_hidden()


@pytest.mark.smoke("lti")
def test_a_frame_without_cookies_or_storage_opens_a_window_with_the_unused_login(course: Open, school: School) -> None:
    school.storage_target = ""
    school.link("week-3", "Week 3", {"lesson": "every-kind", "scenario": "pick-a-server"})
    ben = course("ben")
    # Skip the request that sets the test cookie, as if the browser had dropped it.
    ben.route("**/lti/login?*", lambda route: route.continue_(url=f"{route.request.url}&cookie_tested=1"), times=1)
    ben.get_by_role("link", name="Week 3").click()
    with ben.expect_popup() as opened:
        ben.frame_locator("iframe").get_by_role("link", name="Open the lab in a new window").click()
    expect(opened.value.get_by_role("region", name="Lesson")).to_contain_text("A refusal")
