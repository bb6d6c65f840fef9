"""The picture of two majorities that the learner tries to pull apart."""

from playwright.sync_api import expect

from tests.browser.lab import Lab
from tests.browser.reader import read_on

ADDRESS = "/lab?lesson=raft-in-practice&scenario=from-three-to-five"


def open_at_the_picture(page, server):
    lab = Lab(page).open(server.url + ADDRESS)
    read_on(lab, steps=1)
    lab.lesson.locator(".btn.next.ready").click()
    return lab


def test_the_picture_starts_from_the_real_cut_and_marks_changes(new_context, server):
    page = new_context(1280, 720).new_page()
    lab = open_at_the_picture(page, server)
    figure = page.locator(".majorities")
    result = figure.get_by_role("status")
    read_on(lab, steps=1)
    expect(result).to_have_text("S2's side can elect a leader and commit. The other side can't.")
    read_on(lab, steps=3)
    expect(result).to_contain_text("The sides have no server in common")
    figure.get_by_role("slider", name="S2").press("ArrowUp")
    expect(figure).to_contain_text("What if")
    figure.get_by_role("button", name="Back to your run").click()
    expect(result).to_contain_text("The sides have no server in common")


def test_only_a_direct_switch_is_pulled_apart_by_mouse_and_keyboard(new_context, server):
    page = new_context(1280, 720).new_page()
    lab = open_at_the_picture(page, server)
    position = lab.event()
    figure = page.locator(".majorities")
    result = figure.get_by_role("status")
    expect(figure).to_be_in_viewport(ratio=1)
    for example, says in (("3 to 5, joint", "The lower group is now too small"), ("3 to 5, direct", "Pulled apart")):
        figure.get_by_text(example).click()
        expect(result).to_contain_text("they share S2, S3, S4")
        second = figure.get_by_role("slider", name="S2")
        second.locator("b").drag_to(second, target_position={"x": 10, "y": 5})
        for name in ("S3", "S4"):
            figure.get_by_role("slider", name=name).press("ArrowLeft")
        expect(result).to_contain_text(says)
    assert lab.event() == position


def test_a_tap_moves_a_server_on_a_phone(new_context, server):
    page = new_context(390, 844, has_touch=True).new_page()
    open_at_the_picture(page, server)
    figure = page.locator(".majorities")
    figure.get_by_text("3 to 5, joint").tap()
    expect(figure).to_be_in_viewport(ratio=1)
    figure.get_by_role("slider", name="S3").tap(position={"x": 10, "y": 5})
    expect(figure.get_by_role("slider", name="S3")).to_have_attribute("aria-valuetext", "only in the upper group")
