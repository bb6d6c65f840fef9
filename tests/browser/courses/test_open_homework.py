"""What a student's open pages say while they work on homework, and when its dates change."""

from playwright.sync_api import expect

from tests.app.conftest import make_settings, serve  # noqa: F401 - fixtures
from tests.browser.class_states import ask
from tests.browser.lab import Lab
from tests.courses.material import Author, draft
from tests.courses.term import Term, in_days


def publish_two_questions(term):
    """Publish a lesson whose two steps each have a question and no goal, and return its ID."""
    content = draft()
    [first] = content["steps"]
    first["goals"] = []
    options = [
        {"text": "Yes", "condition": "committed.x = 2", "feedback": "Two are still a majority."},
        {"text": "No", "condition": "otherwise", "feedback": "Nothing has changed."},
    ]
    second = first | {
        "title": "Once more",
        "buttons": [{"label": "Write x = 2", "script": "client c1 put x 2", "wait_ms": 6_000}],
        "question": first["question"] | {"prompt": "Will another write commit?", "options": options},
    }
    return Author(term).save(content | {"steps": [first, second]}).publish()["lesson"]["id"]


def test_open_pages_tell_what_an_answer_earns_as_homework_becomes_late_and_closes(page, serve):  # noqa: F811
    term = Term.create(serve())
    options, url = {"lesson": publish_two_questions(term)}, term.served.http
    homework = term.assign("homework", options=options, weights={"total": 100}, due=in_days(1), late_per_day=10)
    ask(page.request, url, f"{term.path}/me", {"identity": "Ada Lovelace"})
    address = url + ask(page.request, url, f"{term.mine(homework)}/open", {})["path"]
    page.goto(address)
    page.get_by_role("link", name="Start: A majority").click()
    lab, bar = Lab(page), page.get_by_role("group", name="Homework")
    lab.lesson.get_by_role("radio", name="Yes").check()
    lab.lesson.get_by_role("button", name="Lock in answer").click()
    expect(lab.lesson).to_contain_text("Now see what happens.")
    bar.get_by_role("button", name="Hand in").click()
    expect(page.locator(".toasts")).to_contain_text("You still have to do that in: A majority.")

    overview = page.context.new_page()
    overview.goto(address)
    expect(overview.locator(".hw-s")).to_contain_text("1 of 2 answered")
    expect(overview.locator("#hand-in")).to_contain_text("only once you finish its step")
    page.bring_to_front()
    page.reload()
    expect(lab.lesson).to_contain_text("only once you finish its step")
    page.keyboard.type("==")
    for name in ("Elect S1", "Crash S3", "Write x = 1"):
        lab.lesson.locator("button.act.next", has_text=name).click()
    expect(lab.lesson).to_contain_text("Two of three are a majority.")
    lab.lesson.locator(".next.ready").click()
    expect(lab.lesson).to_contain_text("Points for a right answer: 50.")

    ask(page.request, url, f"/api/homework/{homework['target']}/hand-in", {})
    term.change(homework, due=in_days(-0.5))
    expect(lab.lesson).to_contain_text("Points for a right answer: 45.")
    for place in (bar, overview.locator("#homework header")):
        expect(place).to_contain_text("What you do now is late and loses 10% of its points.")
    expect(overview.get_by_text("Your score: 45 of 100")).to_be_visible()
    term.change(homework, closes=in_days(0))
    for place in (bar, lab.lesson, overview.locator("#homework header")):
        expect(place).to_contain_text("This homework is closed")
    term.change(homework, due=in_days(1), closes=None)
    expect(lab.lesson).to_contain_text("Points for a right answer: 50.")
    expect(overview.get_by_role("button", name="Hand in again")).to_be_enabled()

    term.change(homework, due=in_days(-0.5))
    term.settle()
    overview.goto(f"{url}/courses/{term.id}/me")
    overview.get_by_text("Points and feedback").click()
    expect(overview.locator(".reasons tfoot tr")).to_have_text(["Late penalty−5", "Total points45 / 100"])
