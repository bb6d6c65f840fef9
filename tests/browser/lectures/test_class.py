"""A class with a presenter and students, from its creation to its export."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

import pytest
from playwright.sync_api import Page, expect

from tests import commands
from tests.browser.classes import (
    ASKS,
    STANDS,
    Dashboard,
    Person,
    answer,
    close_vote,
    expect_role,
    join,
    open_class,
    present,
    student,
    time_out_s4,
    traces_of,
)
from tests.browser.conftest import LIMIT_S, NewContext, Restarted, Server, Watch
from tests.browser.lab import DROPPED, Lab, verify
from tests.browser.network import Network


def grades_of(traces: Path, data: Path) -> list[dict[str, Any]]:
    """Run `orbital-raft grade` on a folder of traces with the server's signing key, and return the students."""
    ended = commands.run("grade", traces, "--data-dir", data, "--format", "json")
    assert ended.returncode == 0, ended.stderr
    students: list[dict[str, Any]] = json.loads(ended.stdout)["students"]
    return students


def kill_and_restart(server: Restarted, *present: Person) -> None:
    """Kill and restart the server, and wait until every page has reconnected."""
    server.kill()
    for each in present:
        expect(each.lab.stage.get_by_text("Reconnecting", exact=True)).to_be_visible()
    server.start()
    for each in present:
        expect(each.lab.stage.get_by_text("Reconnecting", exact=True)).to_be_hidden(timeout=300_000)


def everybody_answers(dashboard: Dashboard, presenter: Person, amara: Person, ben: Person, chidi: Person) -> None:
    """Check that students vote privately and each see their own verdict."""
    expect(ben.lab.lesson.get_by_text("S4 hasn't heard from a leader")).to_be_in_viewport()
    answer(amara, STANDS)
    answer(ben, ASKS)
    expect(dashboard.poll).to_contain_text("2 of 3 answered")
    # A table with many columns has symbols instead of words.
    shown = "node => node.closest('.dense') ? getComputedStyle(node, '::before').content : node.innerText"
    marks = [dashboard.row(each.name).locator(".pd").first.evaluate(shown) for each in (amara, ben, chidi)]
    assert marks[0] == marks[1] != marks[2], "who has answered is seen in the table"
    expect(amara.lab.lesson.get_by_text("Your answer is locked")).to_be_visible()
    expect(chidi.lab.lesson.get_by_text("Predict before you see it")).to_be_visible()
    expect(presenter.lab.stage.get_by_text("The class is voting. Close the vote to continue.")).to_be_visible()
    expect(presenter.lab.time.get_by_text("Waiting for the vote")).to_be_visible()
    presenter.lab.lesson.get_by_role("button", name="Close the vote").click()
    expect(presenter.lab.stage.get_by_text("The vote is closed. Show the outcome to continue.")).to_be_visible()
    presenter.lab.lesson.get_by_role("button", name="Show the outcome").click()
    time_out_s4(presenter)
    for each in (amara, ben, chidi):
        expect_role(each, "S4", "candidate")
    expect(amara.lab.lesson.get_by_text("You were right")).to_be_attached()
    expect(ben.lab.lesson.get_by_text("It went differently")).to_be_attached()


def goes_off_alone(dashboard: Dashboard, chidi: Person) -> None:
    """Fork Chidi's own run from the class's state, and crash S5 in it."""
    chidi.page.get_by_role("button", name="Explore alone").click()
    expect(chidi.standing("Exploring alone")).to_be_visible()
    expect_role(chidi, "S4", "candidate")
    expect(dashboard.row("Chidi Eze")).to_contain_text("alone")
    chidi.page.keyboard.press("5")
    chidi.page.keyboard.press("c")
    expect_role(chidi, "S5", "down")


def is_exported_and_graded(dashboard: Dashboard, folder: Path, data: Path) -> None:
    """Check that every exported trace is verified and graded."""
    traces = traces_of(dashboard, folder)
    assert len(traces) >= 3
    for trace in traces:
        told = verify(trace)
        assert told.returncode == 0, f"{trace.name}: {told.stdout}{told.stderr}"
    students = grades_of(folder, data)
    # The presenter is not graded.
    assert len(students) == 3
    assert all(each["lesson"] == "the-raft-algorithm" for each in students)
    graded = [scenario["trace"] for each in students for scenario in each["scenarios"] if scenario["trace"]]
    assert {(trace["status"], trace["signature"]) for trace in graded} == {("verified", "valid")}


@pytest.mark.slow
@pytest.mark.timeout(3 * LIMIT_S)
def test_a_class_survives_a_server_kill_and_is_graded(
    page: Page, new_context: NewContext, restarted: Restarted, watch: Watch, tmp_path: Path
) -> None:
    dashboard = open_class(page, restarted.running)
    amara, ben, chidi = (
        student(new_context, restarted.running, dashboard.code, name, on_a_phone=name.startswith("Ben"))
        for name in ("Amara Diallo", "Ben Kowalski", "Chidi Eze")
    )
    for each in (amara, ben, chidi):
        expect(each.standing("Following Dr. Okafor")).to_be_visible()
        expect(dashboard.row(each.name)).to_be_visible()
    presenter = present(page)
    everybody_answers(dashboard, presenter, amara, ben, chidi)
    goes_off_alone(dashboard, chidi)
    kill_and_restart(restarted, amara, ben, chidi, presenter)
    expect(chidi.standing("Exploring alone")).to_be_visible()

    # Each member's work is restored, separately.
    expect_role(chidi, "S5", "down")
    expect_role(amara, "S5", "follower")
    expect_role(amara, "S4", "candidate")
    expect(dashboard.row("Amara Diallo")).to_contain_text("right")
    expect(dashboard.row("Ben Kowalski")).to_contain_text("wrong")
    dashboard.poll.get_by_role("button", name="Hide from class").click()
    dashboard.poll.get_by_role("button", name="Reveal to class").click()
    for each in (amara, ben):
        expect(each.lab.lesson.get_by_text("How the class answered: 2 answers")).to_be_attached()

    # Chidi returns to the class's current position.
    presenter.page.keyboard.press("ArrowRight")
    chidi.page.get_by_role("button", name="Return to class").click()
    expect(chidi.standing("Following Dr. Okafor")).to_be_visible()
    expect_role(chidi, "S5", "follower")
    expect(dashboard.row("Chidi Eze")).not_to_contain_text("alone")
    is_exported_and_graded(dashboard, tmp_path / "traces", restarted.running.data)
    watch.errors[:] = [said for said in watch.errors if not DROPPED.search(said)]


def expect_step(number: int, *persons: Person) -> None:
    """Wait until each person's page shows this lesson step."""
    for each in persons:
        expect(each.lab.lesson.get_by_role("group", name=re.compile(f"^Step {number} of"))).to_be_visible()


def turn(person: Person, button: str) -> None:
    """Press Next or Back in the lesson panel."""
    person.lab.lesson.get_by_role("button", name=button).click()


def look_along(presenter: Person, amara: Person) -> None:
    """Check that followers mirror the presenter's time, selection and tab, and that their controls are disabled."""
    presenter.page.keyboard.press("2")
    expect(amara.lab.server("S2")).to_have_attribute("aria-pressed", "true")
    presenter.page.keyboard.press("Home")
    amara.lab.expect_event(0)
    presenter.page.keyboard.press("Alt+3")
    expect(amara.lab.inspector.get_by_role("tab", name="Safety")).to_have_attribute("aria-selected", "true")
    amara.page.keyboard.press("End")
    expect(amara.lab.notices).to_contain_text("Your controls are paused while you follow")
    amara.lab.expect_event(0)


def read_along(presenter: Person, *students: Person) -> None:
    """Check that students stay at the presenter's step."""
    turn(students[0], "Back")
    expect(students[0].lab.notices).to_contain_text("Your controls are paused while you follow")
    expect_step(2, presenter, *students)
    turn(presenter, "Back")
    expect_step(1, presenter, *students)
    turn(presenter, "Next")
    expect_step(2, presenter, *students)


def test_students_follow_the_presenter(page: Page, new_context: NewContext, server: Server) -> None:
    dashboard = open_class(page, server)
    amara = student(new_context, server, dashboard.code, "Amara")
    presenter = present(page)
    wall = Person(screen := page.context.new_page(), Lab(screen))
    wall.page.goto(server.url + (page.get_by_role("link", name="Open on projector").get_attribute("href") or ""))
    wall.lab.ready()
    expect(wall.page.locator("html")).to_have_attribute("data-mode", "projector")
    # Background tabs do not animate.
    presenter.page.bring_to_front()
    close_vote(presenter)
    time_out_s4(presenter)
    end = presenter.lab.event()
    amara.lab.expect_event(end)
    turn(presenter, "Next")
    expect_step(2, presenter, amara)
    look_along(presenter, amara)

    # A late joiner sees the same view, and so does the presenter after a reload.
    late = student(new_context, server, dashboard.code, "Late")
    presenter.page.bring_to_front()
    presenter.page.reload()
    presenter.lab.ready()
    for each in (late, presenter):
        each.lab.expect_event(0)
        expect(each.lab.server("S2")).to_have_attribute("aria-pressed", "true")
    wall.page.bring_to_front()
    expect(wall.lab.lesson.get_by_text("Looking back at 0.0 s")).to_be_visible()
    presenter.page.bring_to_front()
    presenter.page.keyboard.press("End")
    amara.lab.expect_event(end)
    expect_step(2, late, presenter, amara)
    read_along(presenter, amara, late)
    wall.page.bring_to_front()
    expect(wall.lab.lesson.get_by_text("Looking back")).to_be_hidden()
    expect_role(wall, "S4", "candidate")
    presenter.page.bring_to_front()
    presenter.page.keyboard.press("Home")
    amara.lab.expect_event(0)

    # With following off, students can navigate but still cannot act.
    dashboard.follow.click()
    expect(amara.standing("In Dr. Okafor's lecture")).to_be_visible()
    amara.page.keyboard.press("End")
    amara.lab.expect_event(end)
    amara.page.keyboard.press("c")
    expect(amara.lab.notices).to_contain_text("Explore alone to try it yourself")
    dashboard.follow.click()
    amara.lab.expect_event(0)
    a_students_menu_stops_nobody_else(presenter, amara, late)


def a_students_menu_stops_nobody_else(presenter: Person, amara: Person, other: Person) -> None:
    presenter.page.bring_to_front()
    presenter.page.keyboard.press("End")
    presenter.lab.expect_paused()
    amara.lab.expect_event(start := presenter.lab.event())
    amara.lab.right_click("S4")
    expect(menu := amara.page.get_by_role("menu")).to_be_visible()
    presenter.page.keyboard.press("4")
    expect(presenter.lab.server("S4")).to_have_attribute("aria-pressed", "true")
    presenter.page.keyboard.press("c")
    for each in (presenter, other):
        expect_role(each, "S4", "down")
    expect(menu.get_by_role("menuitem", name="Crash").first).to_be_visible()
    amara.lab.expect_event(start)
    amara.page.keyboard.press("Escape")
    expect_role(amara, "S4", "down")


def is_handed_the_control(dashboard: Dashboard, presenter: Person, amara: Person, ben: Person) -> None:
    """Hand control to Amara, then take it back."""
    dashboard.do("Amara", "Hand over control")
    expect(amara.standing("You have control")).to_be_visible()
    expect(ben.standing("Following Amara")).to_be_visible()
    expect(presenter.standing("Amara has control")).to_be_visible()
    answer(amara, STANDS)
    time_out_s4(amara)
    expect_role(ben, "S4", "candidate")
    expect_role(presenter, "S4", "candidate")
    presenter.page.get_by_role("button", name="Take it back").click()
    expect(amara.standing("Following Dr. Okafor")).to_be_visible()
    # The presenter's view arrives a little later, and clears the selection.
    for _ in range(300):
        amara.page.keyboard.press("4")
        amara.page.keyboard.press("c")
        amara.lab.next_frame()
        if amara.lab.notices.get_by_text("Your controls are paused").count():
            break
    expect(amara.lab.notices).to_contain_text("Your controls are paused while you follow")
    expect_role(presenter, "S4", "candidate")


def is_frozen(page: Page, amara: Person) -> None:
    """Check that freezing the class also blocks students who explore alone."""
    page.get_by_role("button", name="Freeze").click()
    expect(amara.standing("Dr. Okafor has frozen the lecture")).to_be_visible()
    amara.page.keyboard.press("5")
    amara.page.keyboard.press("c")
    expect(amara.lab.notices).to_contain_text("The lecture is frozen")
    expect_role(amara, "S5", "follower")
    page.get_by_role("button", name="Resume").click()
    expect(amara.standing("Exploring alone")).to_be_visible()
    amara.page.keyboard.press("c")
    expect_role(amara, "S5", "down")


def test_the_presenter_decides_who_may_act(page: Page, new_context: NewContext, server: Server) -> None:
    dashboard = open_class(page, server)
    amara = student(new_context, server, dashboard.code, "Amara")
    ben = student(new_context, server, dashboard.code, "Ben")
    is_handed_the_control(dashboard, present(page), amara, ben)
    page.bring_to_front()
    call = page.get_by_role("button", name="Bring back")
    expect(call).to_be_hidden()
    amara.page.get_by_role("button", name="Explore alone").click()
    expect(amara.standing("Exploring alone")).to_be_visible()
    is_frozen(page, amara)

    # A student who is called back keeps their own run.
    call.click()
    page.get_by_role("button", name="Click again to bring back").click()
    expect(amara.standing("Following Dr. Okafor")).to_be_visible()
    expect(amara.lab.notices).to_contain_text("Dr. Okafor called everyone back. Your own run is saved.")
    expect_role(amara, "S5", "follower")
    expect(call).to_be_hidden()
    amara.page.get_by_role("button", name="Explore alone").click()
    expect(amara.standing("Exploring alone")).to_be_visible()
    expect_role(amara, "S5", "down")


def names_are_hidden(dashboard: Dashboard) -> None:
    """Check that names can be hidden for the projector."""
    expect(dashboard.row("Amara")).to_be_visible()
    dashboard.page.get_by_role("button", name="Hide names").click()
    expect(dashboard.row("Amara")).to_have_count(0)
    expect(dashboard.students.get_by_role("rowheader")).to_have_count(2)
    dashboard.page.get_by_role("button", name="Show names").click()
    expect(dashboard.row("Amara")).to_be_visible()


def is_locked(dashboard: Dashboard, stranger: Page, amara: Person, address: str) -> None:
    """Check that a locked class refuses newcomers but readmits members."""
    dashboard.page.get_by_role("button", name="Lock").click()
    expect(dashboard.page.get_by_text("Nobody new can join. Members can come back.")).to_be_visible()
    stranger.goto(address)
    expect(stranger.get_by_text("Soon over, with Dr. Okafor.")).to_be_visible()
    expect(stranger.get_by_text(re.compile("Nobody new can join"))).to_be_visible()
    amara.page.reload()
    amara.lab.ready()
    expect(amara.standing("Following Dr. Okafor")).to_be_visible()


def test_a_class_is_joined_locked_and_ended(page: Page, new_context: NewContext, server: Server) -> None:
    dashboard = open_class(page, server, "Soon over")
    address = f"{server.url}/join#{dashboard.code}"
    amara = student(new_context, server, dashboard.code, "Amara")
    names_are_hidden(dashboard)

    # The join page links existing members back to the class.
    again = amara.page.context.new_page()
    again.goto(address)
    expect(again.get_by_text("You joined as Amara.")).to_be_visible()
    again.get_by_role("link", name="Go back to it").click()
    expect(Person(again, Lab(again)).standing("Following Dr. Okafor")).to_be_visible()
    again.close()
    expect(dashboard.students.get_by_role("row")).to_have_count(3)

    # Duplicate names get a suffix.
    for _ in range(2):
        join(new_context().new_page(), address, "Ben")
    expect(dashboard.row(r"^Ben\b")).to_have_count(2)
    expect(dashboard.row(r"^Ben \(2\)")).to_have_count(1)
    is_locked(dashboard, new_context().new_page(), amara, address)

    page.get_by_role("button", name="End the lecture").click()
    page.get_by_role("button", name="Click again to end it for everybody").click()
    expect(amara.standing("Dr. Okafor ended the lecture.")).to_be_visible()
    expect(page.get_by_text("The lecture is over")).to_be_visible()
    expect(page.get_by_role("link", name="All traces")).to_be_visible()
    # An ended class can be reached from the class list and from the lab.
    page.goto(f"{server.url}/classroom")
    ended = page.get_by_role("listitem").filter(has_text="Soon over")
    page.get_by_text(re.compile("lecture(s are| is) over")).click()
    expect(ended).to_contain_text("3 students")
    ended.get_by_role("link").click()
    expect(page.get_by_text("The lecture is over")).to_be_visible()
    lab = page.context.new_page()
    lab.goto(page.url.replace("/class#", "/lab?class="))
    lab.get_by_role("button", name="Dashboard").click()
    expect(lab.get_by_role("link", name="Grades", exact=True)).to_be_visible()


def test_a_late_echo_does_not_replace_the_presenters_newest_view(page: Page, server: Server) -> None:
    open_class(page, server)
    network = Network(page, "**/ws/classes/**")
    lab = Lab(page).open(urljoin(page.url, page.get_by_role("link", name="Open the lab").get_attribute("href")))
    network.wait_for(page, '"type":"class"', frames=network.seen)
    network.hold()
    page.keyboard.press("1")
    network.wait_for(page, "server:S1")
    page.keyboard.press("2")
    lab.next_frame()
    network.release()
    network.wait_for(page, "server:S2", frames=network.seen)
