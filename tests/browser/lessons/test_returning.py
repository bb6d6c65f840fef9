"""The home page looks the same after a move to another browser, and after the browser has cleared its storage."""

from contextlib import contextmanager

import pytest

from app.cli.sheets.reader import BUTTONS, NEXT_INPUT
from tests.browser.engines import wait_for, webkit

LESSON = "the-raft-algorithm"
HOME = """() => {
  const items = [...document.querySelectorAll("[data-scenario]")];
  if (items.some((item) => !item.matches(".open") && !item.title)) return null;
  const texts = [...document.querySelectorAll("[data-does=begin], .lr-c, .outcome-count")].map((one) => one.innerText);
  return [...texts, ...items.filter((item) => item.title).map((item) => `${item.innerText} ${item.title}`)];
}"""
CLICK = """(selector) => {
  const found = [...document.querySelectorAll(selector)].find((one) => one.checkVisibility() && !one.disabled);
  // The test follows a link itself, because leaving the page would lose the reply.
  if (found?.href) found.addEventListener("click", (event) => event.preventDefault());
  found?.click();
  return found && (found.href ?? true);
}"""
CATCH_DOWNLOAD = """() => {
  URL.createObjectURL = (blob) => (blob.text().then((text) => window.saved = text), "#");
  document.addEventListener("click", (event) => event.target.download && event.preventDefault(), true);
  const name = document.querySelector("dialog input.input");
  name.value = "Ada";
  return name.dispatchEvent(new Event("input"));
}"""
DROP = """(text) => {
  const dataTransfer = { types: ["Files"], files: [new File([text], "Ada.html")] };
  return !dispatchEvent(Object.assign(new Event("drop", { cancelable: true }), { dataTransfer }));
}"""
IS_COPIED = "() => JSON.parse(localStorage['orbital-raft.copy']).unsent.length === 0"


class Browser:
    """A student's browser. `until` calls a function in the page until that returns something true."""

    def __init__(self, url, visit, until):
        self.url, self._visit, self.until = url, visit, until

    def visit(self, path):
        self._visit(self.url + path)

    def click(self, selector):
        if isinstance(address := self.until(CLICK, selector), str):
            self._visit(address)

    def play(self, scenario, answers):
        """Follow a scenario with the first option of some questions, and stop at the next question."""
        self.visit(f"/lab?lesson={LESSON}&scenario={scenario}")
        while (wanted := self.until(NEXT_INPUT)) != "answer" or answers:
            if wanted == "answer":
                self.click("#lesson .predict.open label:has(> input[type=radio])")
                self.click("#lesson .predict.open .predict-f > .primary")
                answers -= 1
            else:
                self.click(f"#lesson :is({BUTTONS[wanted]})")
            self.until(
                "() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(() => drawn(1))))"
            )

    def home(self):
        self.visit("/")
        self.until("() => document.querySelector('.work-offer') && localStorage['orbital-raft.copy']")
        return self.until(HOME)

    def clear_storage(self):
        self.until(IS_COPIED)
        self.visit("/healthz")
        self.until("() => localStorage.clear() ?? true")


@pytest.fixture(params=["chromium", "webkit"])
def student(request, server, tmp_path):
    @contextmanager
    def in_chromium():
        page = request.getfixturevalue("new_context")(reduced_motion="reduce").new_page()
        yield Browser(
            server.url, page.goto, lambda call, value=None: page.wait_for_function(call, arg=value).json_value()
        )

    @contextmanager
    def in_webkit():
        with webkit(tmp_path) as driver:
            driver.set_window_size(1440, 900)

            def until(call, value=None):
                return wait_for(driver, lambda: driver.execute_script(f"return ({call})(arguments[0])", value))

            yield Browser(server.url, driver.get, until)

    with in_chromium() if request.param == "chromium" else in_webkit() as browser:
        yield browser


def test_the_home_page_outlasts_cleared_storage_and_a_move_to_another_browser(student):
    student.play("an-election", answers=1)
    student.visit(f"/chapter/{LESSON}?after=an-election")
    student.click(".section-end[data-reader=path] .ends-reading")
    before = student.home()
    assert any("Step 2 of 6" in each and "of 15 points" in each for each in before), before

    student.clear_storage()
    assert student.home() == before

    student.click(".work-offer button")
    student.until("() => document.querySelector('dialog li')")
    student.until(CATCH_DOWNLOAD)
    student.click("dialog [type=submit]")
    file = student.until("() => window.saved")
    student.click("[data-does=forget]")
    student.click("[data-does=forget]")
    student.until("() => document.getElementById('said').textContent.includes('forgotten')")
    student.clear_storage()
    student.visit("/")
    assert student.until("() => localStorage['orbital-raft.copy'] && Object.keys(localStorage)") == [
        "orbital-raft.copy"
    ]

    student.until(DROP, file)
    student.click("dialog footer .primary")
    student.until("() => document.querySelector('.work-offer.saved')")
    assert student.home() == before
    assert student.until("() => JSON.parse(localStorage['orbital-raft.progress']).read") == [f"{LESSON}/an-election"]
    student.click("[data-does=begin]")
    student.until(f"() => ({NEXT_INPUT})() === 'answer'")
    assert "only its own vote" in student.until("() => document.getElementById('lesson').textContent")
