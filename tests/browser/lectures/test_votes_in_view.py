"""A student cannot miss a vote, or believe that one was sent when it was not."""

from playwright.sync_api import expect

from tests.browser.class_states import ask
from tests.browser.classes import STANDS, open_class, present, student
from tests.browser.windows import Window, window_faults

UNSENT = "Your vote isn't sent yet."
SENTENCE = "Wait until its timer expires, then start a new election in a higher term"


def test_votes_come_into_view_and_count_only_once_they_are_sent(page, new_context, server, windows):
    dashboard = open_class(page, server)
    sizes = {"Amara": Window(360, 640), "Ben": windows.draw("tablet"), "Chidi": windows.draw("sideways phone")}
    amara, ben, chidi = students = [
        student(new_context, server, dashboard.code, name, on_a_phone=True) for name in sizes
    ]
    for each in students:
        sizes[each.name].apply(each.page)
        each.lab.lesson.get_by_role("radio", name=STANDS).tap()
        expect(each.lab.lesson.get_by_text(UNSENT)).to_be_in_viewport(ratio=1)
        assert window_faults(each.page) == []
    for each in (amara, ben):
        lock = each.lab.main_button("Lock in answer")
        expect(lock).to_be_in_viewport(ratio=1)
        lock.tap()
        expect(each.lab.lesson.get_by_text("Waiting for the class.")).to_be_attached()
        expect(each.lab.lesson.get_by_text(UNSENT)).to_have_count(0)
    expect(dashboard.poll).to_contain_text("2 of 3 answered")

    presenter = present(page)
    windows.draw("half a screen").apply(presenter.page)
    presenter.lab.lesson.get_by_role("button", name="Close the vote").click()
    assert window_faults(presenter.page) == []
    expect(chidi.lab.lesson.get_by_text(UNSENT)).to_have_count(0)
    expect(chidi.lab.lesson.get_by_role("radio", checked=True)).to_have_count(0)
    expect(amara.lab.lesson.locator("[data-letter=A]")).to_be_attached()

    amara.page.get_by_role("navigation", name="Panels").get_by_role("button", name="Logs").tap()
    ben.lab.top.get_by_role("button", name="Break a rule").tap()
    chidi.page.keyboard.press("?")
    expect(chidi.page.get_by_role("dialog")).to_be_visible()
    presenter.lab.lesson.get_by_role("button", name="Vote again").click()
    for each in students:
        expect(each.lab.lesson.locator("#question")).to_be_in_viewport(ratio=0.95)
    expect(chidi.page.get_by_role("dialog")).to_be_hidden()

    chidi.page.get_by_role("button", name="Explore alone").tap()
    expect(chidi.standing("The class is voting")).to_be_in_viewport()

    path = f"/api/classes/{page.url.partition('#')[2]}"
    ask(page.request, server.url, f"{path}/questions", {"prompt": "What next?", "options": [SENTENCE, "Nothing"]})
    expect(amara.page.get_by_role("button", name=SENTENCE)).to_be_in_viewport(ratio=1)
    ask(page.request, server.url, f"{path}/end", {})
    expect(dashboard.poll.get_by_role("button", name="Close the vote")).to_have_count(0)
