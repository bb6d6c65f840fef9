"""A lecture that is run with a clicker, while a projector and a phone follow."""

from __future__ import annotations

import re
from pathlib import Path
from random import Random

import pytest
from playwright.sync_api import Page, expect

from app.cli.sheets.reader import controls_to_change
from app.learning.lessons import load
from tests.browser.conftest import KINDS, NewContext, Server, start_server
from tests.browser.lab import Lab
from tests.browser.lecture_hall import ELECTION, FLP, MAX_PRESSES, PRESENTED, LectureHall
from tests.browser.legibility import Frames
from tests.browser.round_player import BY_LENGTH
from tests.browser.stage import Stage
from tests.catalogue import built_in_lessons
from tests.lessons.option_repairs import write_option_repairs

RAFT = "the-raft-algorithm"
ONE_WRITE = f"{RAFT}/the-path-of-one-write"
"""Its first step sets the speed, which must not make the projector lead."""
ON_TWO_SCREENS = (FLP, "raft-in-practice/dials-no-rest")
"""A scenario with detours, and one whose first action can start by itself."""


def hall_for(new_context: NewContext, server: Server, name: str, scale: float = 0.25, **options) -> LectureHall:
    lesson, scenario = name.split("/")
    return LectureHall(
        new_context, server, lesson, built_in_lessons().lesson(lesson).scenario(scenario), scale, **options
    )


def present(hall: LectureHall, page: Page, frames: Frames) -> None:
    """Present a scenario in one window, and check its slides, figures and votes."""
    moves = hall.present(page, frames)
    assert not frames.faults, frames.report()
    assert "restart" not in moves
    if hall.scenario.steps[0].playback.begins_us is not None:
        assert moves[0] == "act", "an action has started by itself, perhaps in both windows"
    splits = hall.document()["splits"]
    assert len(splits) == len(hall.scenario.questions)
    assert all(split["answered"] == 1 and split["came_true"] is not None for split in splits)


@pytest.mark.parametrize("name", sorted(PRESENTED - {ELECTION}))
def test_page_down_presents_a_scenario(new_context, server, name, frames, windows):
    """The test that moves to the next scenario presents `ELECTION`, in the lab's window."""
    one_screen = name not in ON_TWO_SCREENS
    with hall_for(new_context, server, name, frames.scale, one_screen=one_screen, windows=windows) as hall:
        present(hall, hall.projector, frames)


def improvise(hall: LectureHall, random: Random) -> None:
    """Drag a server away, rewind, or reload a window."""
    kind = random.choice(["drag", "rewind", "fork", "back", "reload", "reload"])
    if kind == "reload":
        page = random.choice(hall.pages)
        page.reload()
        Lab(page).ready()
    elif kind == "back":
        for _ in range(random.randint(1, 3)):
            hall.press(random.choice([hall.lab, hall.projector]), "PageUp")
            hall.check(hall.lab)
    if kind in ("rewind", "fork"):
        for _ in range(random.randint(1, 4)):
            hall.lab.keyboard.press("Shift+ArrowLeft")
    if kind in ("drag", "fork") and Lab(hall.lab).server("S1").is_visible():
        Stage(Lab(hall.lab)).drag_away(random.choice(["S1", "S4", "S5"]))


@pytest.mark.parametrize(("name", "seed"), [(ELECTION, 1), (ONE_WRITE, 2)])
def test_a_lecture_survives_drags_rewinds_and_reloads(
    new_context: NewContext, server: Server, name: str, seed: int
) -> None:
    random = Random(seed)  # noqa: S311 - a repeatable test
    with hall_for(new_context, server, name) as hall:
        surprises = set(random.sample(range(24), 10))
        for press in range(MAX_PRESSES):
            if press in surprises:
                hall.check(hall.lab)
                improvise(hall, random)
            page = random.choice([hall.lab, hall.projector])
            move = hall.check(page)["move"]
            if move == "leave":
                break
            if move == "close":
                hall.vote()
            hall.press(page)
            hall.check(page)
        assert move == "leave"
        assert [split["answered"] for split in hall.document()["splits"]] == [1] * len(hall.scenario.questions)


def test_the_class_votes_discusses_and_votes_again(new_context: NewContext, server: Server) -> None:
    with hall_for(new_context, server, ELECTION) as hall:
        slide, lesson = hall.projector.locator(".slide"), Lab(hall.phone).lesson
        hall.check(hall.lab)
        hall.vote(1)
        hall.press(hall.lab)
        assert hall.check(hall.lab)["move"] == "split"
        expect(slide).to_contain_text("Vote closed")
        expect(lesson.locator(".predict-h")).to_have_text("The vote is closed")
        expect(slide.locator(".right, .slide-count")).to_have_count(0)

        # The next press shows the split, but not the right answer, and the run still waits.
        hall.press(hall.lab)
        assert hall.check(hall.lab)["move"] == "outcome"
        expect(slide.locator(".slide-count")).to_have_text(["0", "1", "0"])
        expect(slide.locator(".right")).to_have_count(0)
        expect(lesson.locator(".opt .num")).to_have_text(["0", "1", "0"])
        for part in lesson.locator(".predict-h, .opt").all():
            expect(part).to_be_in_viewport(ratio=0.9)
        expect(lesson).not_to_contain_text("Now see what happens")
        # The student has answered, but may have to vote again.
        expect(Lab(hall.phone).situation).to_have_text("")
        expect(lesson.locator("button.act:visible")).to_have_count(0)

        # The second press of a double press does not close the new vote, even a second later.
        hall.press(hall.lab, "PageUp")
        hall.until(hall.lab, move="close")
        hall.lab.evaluate("const at = Date.now(); window.ticking = Date.now; Date.now = () => at + 500")
        hall.lab.keyboard.press("PageDown")
        assert hall.until(hall.lab)["move"] == "close"
        hall.lab.evaluate("Date.now = window.ticking")
        expect(lesson.get_by_text("Second vote")).to_be_visible()
        hall.vote(0)

        # The timeline has its own use for the key.
        Lab(hall.lab).unfold("Timeline")
        Lab(hall.lab).time.get_by_role("slider", name="Time").focus()
        for move in ("close", "split", "outcome", "act"):
            assert hall.check(hall.lab)["move"] == move
            hall.press(hall.lab)
        expect(hall.projector.locator("#time")).to_be_hidden()
        expect(slide.locator("li.right")).to_have_text(re.compile("Start an election.*1st vote02nd vote1"))
        expect(lesson.get_by_text("You were right")).to_be_visible()
        expect(lesson.get_by_role("listitem").filter(has_text="Ask whether")).to_contain_text("1st vote12nd vote0")

        # PageUp looks back while the next vote is open, and reopens it once it is closed. No answer is lost.
        for move in ("turn", "act"):
            assert hall.check(hall.lab)["move"] == move
            hall.press(hall.lab)
        hall.check(hall.lab)
        expect(hall.projector.locator(".majorities")).to_be_hidden()
        hall.vote()
        seen = []
        for key in ("PageUp", "PageUp", "PageDown", "PageDown", "PageUp"):
            hall.press(hall.projector, key)
            state = hall.check(hall.projector)
            seen.append((state["step"], state["move"]))
        assert seen == [(2, "turn"), (1, "turn"), (2, "close"), (2, "split"), (2, "close")]
        assert [split["first_answered"] for split in hall.document()["splits"]] == [1, 1]


def test_the_clicker_ends_a_custom_question_and_moves_to_the_next_scenario(
    new_context: NewContext, server: Server, frames: Frames
) -> None:
    with hall_for(new_context, server, ELECTION, frames.scale) as hall:
        present(hall, hall.lab, frames)
        hall.post("/questions", {"prompt": "Any doubts?", "options": ["Yes", "No"]})
        hall.phone.get_by_role("button", name="Yes").click()
        for move, shown in (("close", "1 of 1 answered"), ("dismiss", "Yes1")):
            hall.until(hall.projector, move=move)
            expect(hall.projector.locator(".slide")).to_contain_text(shown)
            hall.press(hall.projector)
        expect(hall.phone.get_by_text("Any doubts?")).to_be_hidden()
        hall.until(hall.projector, move="leave")
        hall.press(hall.projector)
        expect(hall.projector.get_by_role("dialog")).not_to_contain_text("has no outcome")
        hall.press(hall.projector)
        expect(hall.phone).to_have_title(re.compile("^Log replication"))


def test_the_clicker_waits_for_the_branch_that_tests_the_class_rule(new_context: NewContext, server: Server) -> None:
    with hall_for(new_context, server, "invent-raft/whose-log") as hall:
        delayed = []

        def delay_from_the_answer(socket):
            def receive(frame):
                if delayed or (frame.startswith('{"type":"question"') and '"state":"locked"' in frame):
                    delayed.append(frame)
                else:
                    socket.send(frame)

            socket.connect_to_server().on_message(receive)

        hall.advance_to("close")
        hall.lab.route_web_socket(re.compile("/ws/rooms/"), delay_from_the_answer)
        hall.lab.reload()
        hall.check(hall.lab)
        hall.press(hall.lab)
        assert hall.check(hall.lab)["move"] == "outcome"
        with hall.lab.expect_response("**/vote/outcome"):
            hall.press(hall.lab)
        assert hall.until(hall.lab, 1000, move="restart")["move"] == "wait"


def test_the_projector_reconnects_without_a_notice(new_context: NewContext, server: Server) -> None:
    with hall_for(new_context, server, ELECTION) as hall:
        sockets = []

        def connect_once(socket):
            sockets.append(socket)
            if len(sockets) == 1:
                socket.connect_to_server()

        hall.projector.route_web_socket(re.compile("/ws/rooms/"), connect_once)
        hall.projector.reload()
        hall.check(hall.projector)
        sockets[0].close(code=1012)
        assert hall.until(hall.projector, move="wait")["move"] == "wait"
        assert not hall.projector.locator(".banner").is_visible()


@pytest.mark.parametrize(
    ("scenario", "own", "popular"),
    [
        pytest.param("whose-log", BY_LENGTH, "refuse+refuse+refuse+vote+vote+vote+vote+vote+vote", id="table"),
        pytest.param("the-read", "at-once+nobody", "at-once+new", id="sentences"),
    ],
)
def test_a_class_builds_a_rule(new_context, server, frames, scenario, own, popular):
    with hall_for(new_context, server, f"invent-raft/{scenario}", frames.scale) as hall:
        (form,) = hall.scenario.questions
        slide, phone = hall.projector.locator(".slide"), hall.phone.locator(".predict")
        hall.advance_to("close")
        for control in controls_to_change(phone, own):
            control.tap()
        lock = Lab(hall.phone).main_button("Lock in answer")
        expect(lock).to_be_in_viewport(ratio=1)
        lock.tap()
        expect(phone).to_contain_text("Your vote is in")
        hall.vote_as_classmates(popular, popular)
        hall.advance_to("outcome")
        rules = [form.chosen(rule) for rule in (own, popular, popular)]
        counts = [sum(rule[blank.id] == option for rule in rules) for blank in form.blanks for option in blank.by_id]
        expect(slide.locator(".rule-option > b")).to_have_text([str(count) for count in counts])

        has_fallen = False
        while (state := hall.check(hall.projector))["move"] != "leave":
            frames.check_at_rest(hall.projector, f"step {state['step']} before {state['move']}")
            if "Change the marked choice" in state["says"] and not has_fallen:
                has_fallen = True
                expect(slide.locator(".marked")).to_have_attribute("data-blank", form.verdict(popular).blank)
                expect(phone.locator(".rule-status")).to_contain_text(form.verdict(popular).heading)
                for text in ("The class is testing:", "The choice you voted for fails"):
                    expect(phone.get_by_text(text)).to_be_in_viewport()
                expect(phone.locator(".own-vote .marked")).to_have_attribute("data-blank", form.verdict(own).blank)
                expect(phone.get_by_text("You chose this too")).to_have_count(int(scenario == "the-read"))
            hall.press(hall.projector)
        assert has_fallen
        frames.check_at_rest(hall.projector, "figure")
        expect(hall.projector.locator(".figure-note")).to_be_visible()
        assert not frames.faults, frames.report()


def test_a_phone_names_the_option_under_test_and_judges_its_own(new_context, request, tmp_path):
    lessons = write_option_repairs(tmp_path / "lessons")
    server = start_server(request, tmp_path, "--lessons-dir", str(lessons), "--only-lessons-dir")
    request.addfinalizer(server.stop)
    scenario = load(lessons).lesson("invent-raft").scenario("whose-log")
    own, right, *_ = scenario.questions[0].options
    with LectureHall(new_context, server, "invent-raft", scenario) as hall:
        hall.advance_to("close")
        expect(hall.phone.locator(".predict")).to_be_in_viewport(ratio=1)
        hall.vote(scenario.questions[0].shown_options.index(own))
        hall.vote_as_classmates(right.id, right.id)
        hall.advance_to("turn")
        box = hall.phone.locator(".predict")
        expect(box.locator("> blockquote")).to_have_text(right.says)
        expect(box.locator("> .predict-h")).to_have_text("It holds")
        expect(box.locator(".own-vote > *")).to_have_text(["The choice you voted for fails", own.says, own.instead])


@pytest.mark.parametrize(
    ("scenario", "picks", "badges"),
    [
        (
            "pick-a-server",
            ["S1", "S2", "S1"],
            ["[data-server=S1] .pickvotes text:text-is('2')", "[data-server=S2] .pickvotes text:text-is('1')"],
        ),
        ("pick-an-entry", ["S1:3", "S1:2", "S1:3"], ["#cell-S1-3[data-votes='2']", "#cell-S1-2[data-votes='1']"]),
    ],
    ids=["servers", "entries"],
)
def test_the_picture_counts_the_picks_only_once_they_are_revealed(new_context, kinds, scenario, picks, badges):
    with LectureHall(
        new_context, kinds, "every-kind", load(Path(KINDS)).lesson("every-kind").scenario(scenario)
    ) as hall:
        shown = hall.projector.locator(".pickvotes:visible, .cell[data-votes]")
        if scenario == "pick-an-entry":
            hall.intervene("timeout S1", "run until leader = S1", "client c1 put x 1 to=S1")
        hall.advance_to("close")
        hall.vote_as_classmates(*picks)
        hall.advance_to("split")
        expect(shown).to_have_count(0)
        hall.advance_to("outcome")
        expect(shown).to_have_count(len(badges))
        for badge in badges:
            expect(hall.projector.locator(badge)).to_be_in_viewport()
