"""From a scenario in the browser to its grade."""

import re

from playwright.sync_api import expect

from app.cli import main
from app.teaching.autograders.package import grade_package
from tests.browser.class_states import ask
from tests.browser.lab import Lab
from tests.browser.practice import ProblemPage
from tests.browser.reader import FastReader
from tests.grading.archives import grade
from tests.grading.gradescope import Autograder
from tests.grading.sessions import assignment, the_scenario

LESSON, FLP = "why-consensus-is-hard", "you-are-the-network"
HAS_POINTS = (
    "(points) => Object.values(JSON.parse(localStorage['orbital-raft.progress']).scenarios)[0].points === points"
)


def play_the_game(page):
    """Keep the outcome open by timing out servers, and otherwise delivering the oldest message."""
    moves = page.locator(".move-list li")
    for made, server in enumerate(("S3", *[None] * 4, "S1", None, "S2", *[None] * 7)):
        expect(moves).to_have_count(made)
        page.locator(f"[data-move={'timeout' if server else 'oldest'}]:not([aria-disabled])").click()
        if server:
            page.get_by_role("menuitem", name=f"Time out {server}").click()
    expect(page.locator(".figure-note").last).to_contain_text("so 2 lamps are still lit")


def test_the_saved_work_of_the_game_on_flp_earns_the_points_of_the_lab(new_context, server, tmp_path, capsys):
    page = new_context(1280, 720, reduced_motion="reduce").new_page()
    lab = Lab(page).open(f"{server.url}/lab?lesson={LESSON}&scenario={FLP}")
    share = page.get_by_role("button", name="Save or share")
    expect(share).to_be_hidden()
    reader, questions, step = FastReader(page), iter(the_scenario(LESSON, FLP).questions), 1
    while (wanted := reader.next_input()) != "end":
        if wanted == "answer":
            reader.answer(next(questions))
            continue
        reader.press(wanted)
        step += wanted == "next"
        if (wanted, step) == ("next", 3):
            play_the_game(page)
    page.wait_for_function(HAS_POINTS, arg=13)

    (tmp_path / "gradescope").mkdir()
    autograder = Autograder(tmp_path / "gradescope", grade_package(assignment(LESSON).with_unsigned(100)))
    expect(page.get_by_role("button", name="Save my work")).to_be_visible()
    # The branch of the first step has hardly any of the points.
    page.get_by_role("link", name=re.compile("^Step 1:")).click()
    expect(page.get_by_role("group", name=re.compile("^Step 1 of"))).to_be_visible()
    share.click()
    expect(page.get_by_role("menuitem").filter(has_text=re.compile(r"\.(html|jsonl|raft|zip)"))).to_have_count(1)
    page.get_by_role("menuitem", name="More formats").click()
    expect(page.get_by_role("menuitem", name="This branch as a trace")).to_be_focused()
    page.get_by_role("menuitem", name="Save my work").click()
    file = save_as(lab, "Ada Lovelace", "13 of 13 points", autograder.submission)
    assert file.name == f"Ada Lovelace - {the_scenario(LESSON, FLP).title}.html".replace(":", "")
    points = grade(file, capsys, server.data, "--lesson", LESSON)
    assert points["Ada Lovelace"][FLP] == autograder.run()["score"] == 13


def save_as(lab, name, points, folder):
    dialog = lab.page.get_by_role("dialog", name="Save my work")
    expect(dialog).to_contain_text(points)
    dialog.get_by_label("Your name").fill(name)
    with lab.page.expect_download() as download:
        dialog.get_by_role("button", name="Save the file").click()
    return lab.save(download.value, folder)


def test_the_first_answer_survives_a_reload_starting_over_and_a_move_to_another_browser(new_context, server, tmp_path):
    def freeze_the_leader():
        expect(page.get_by_role("heading", name="Heartbeats and terms")).to_be_visible()
        assert reader.next_input() == "action"
        reader.press("action")
        assert reader.next_input() == "answer"

    page = new_context(1280, 720, reduced_motion="reduce").new_page()
    lab = Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=an-election&step=6")
    page.get_by_role("button", name="Skip anyway").click()
    reader = FastReader(page)
    freeze_the_leader()
    reader.choose("older")
    page.get_by_role("button", name="Lock in answer").click()
    page.reload()
    expect(page.get_by_role("button", name="Done: Freeze the leader")).to_be_visible()
    expect(lab.lesson).to_contain_text("Two servers believe that they are the leader")
    expect(lab.lesson).not_to_contain_text("The older leader steps down")

    page.get_by_role("button", name="Start over").click()
    expect(page.get_by_text("Practice only")).to_be_visible()
    page.get_by_role("link", name=re.compile("^Step 6:")).click()
    freeze_the_leader()
    expect(lab.lesson).to_contain_text("You said: “S5 steps down, because S4 has the earlier term”")
    page.get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name="Save my work").click()
    file = save_as(lab, "Ada", "1 of 15 points", tmp_path)

    page = new_context(390, 844, reduced_motion="reduce").new_page()
    lab, reader = Lab(page).open(f"{server.url}/lab"), FastReader(page)
    page.get_by_role("button", name="Save or share").click()
    with page.expect_file_chooser() as chooser:
        page.get_by_role("menuitem", name="Open a file").click()
    chooser.value.set_files(file)
    dialog = page.get_by_role("dialog", name="Ada: The Raft algorithm")
    expect(dialog).to_contain_text("1 of 15 points")
    dialog.get_by_role("button", name="Continue: Leader election").click()
    expect(lab.lesson).to_contain_text("You said: “S5 steps down, because S4 has the earlier term”")
    lab.lesson.locator(".predict.open .predict-f > .primary").click()
    expect(lab.lesson.locator(".act.next")).to_have_text("Resume the frozen server")
    while (wanted := reader.next_input()) != "end":
        reader.press(wanted)
    expect(lab.lesson).to_contain_text("It went differently")
    page.get_by_role("button", name="Save my work").click()
    expect(page.get_by_role("dialog")).to_contain_text("3 of 15 points")

    lab.open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=an-election")
    expect(lab.lesson).to_contain_text("What will it do first when its timer expires?")
    page.get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name="Save my work").click()
    expect(page.get_by_role("dialog")).to_contain_text("3 of 15 points")
    expect(page.get_by_label("Your name")).to_have_value("Ada")

    page.goto(f"{server.url}/chapter/the-raft-algorithm?after=an-election")
    offer = page.locator(".section-end .work-offer:visible")
    expect(offer).to_contain_text("You have work on “The Raft algorithm” that isn't saved in a file yet.")
    offer.get_by_role("button", name="Save my work").click()
    save_as(lab, "Ada", "3 of 15 points", tmp_path)
    expect(offer).to_contain_text("is saved in a file")

    page.goto(f"{server.url}/challenge/the-raft-algorithm/an-election")
    for _ in range(2):
        ProblemPage.of_challenge(page, the_scenario("the-raft-algorithm", "an-election").challenge).solve()
        page.get_by_role("link", name="Try another problem").click()
    page.get_by_role("button", name="Save my work").click()
    file = save_as(lab, "Ada", "Problems: 1 of 1 right, which earns 100% of their points", tmp_path)
    options = "--data-dir", str(server.data), "--scenarios=an-election", "--format=totals-csv"
    assert main(["grade", str(file), *options, "--out", str(tmp_path / "grades.csv")]) == 0, "all of it is signed"
    assert (tmp_path / "grades.csv").read_text(encoding="utf-8").endswith(",63,75\n")


def test_a_file_from_the_middle_of_an_action_continues_into_the_lessons_run(new_context, server, tmp_path):
    page = new_context(1280, 720, reduced_motion="reduce").new_page()
    lab, reader = Lab(page).open(f"{server.url}/lab?lesson={LESSON}&scenario=the-runbook&step=4"), FastReader(page)
    page.get_by_role("button", name="Skip anyway").click()
    assert reader.next_input() == "action"
    reader.press("action")
    assert reader.next_input() == "answer"
    page.goto(server.url)
    page.get_by_role("button", name="Save my work").click()
    file = save_as(lab, "Ada", "all your work on “Why consensus is hard”", tmp_path)

    page = new_context(390, 844, reduced_motion="reduce").new_page()
    page.goto(server.url)
    with page.expect_file_chooser() as chooser:
        page.get_by_role("button", name="Open a saved file").click()
    chooser.value.set_files(file)
    page.get_by_role("button", name="Continue: Manual failover").click()
    Lab(page).ready()
    lab, reader, scenario = Lab(page), FastReader(page), the_scenario(LESSON, "the-runbook")
    for question in ("how-many", "unheard"):
        while (wanted := reader.next_input()) != "answer":
            reader.press(wanted)
        reader.answer(scenario.question(question))
    while (wanted := reader.next_input()) != "next":
        reader.press(wanted)
    expect(lab.lesson).to_contain_text("You were right")

    page.goto(f"{server.url}/recap/{LESSON}")
    row = page.locator("[data-scenario-id$=the-runbook]")
    expect(row).to_contain_text(
        re.compile(r"In progress · 6 of 15 points.*Step 2: skipped · Missing points: \d", re.DOTALL)
    )


def test_a_full_storage_is_reported_and_the_work_can_still_be_saved(new_context, server, tmp_path):
    page = new_context(1280, 720, reduced_motion="reduce").new_page()
    page.add_init_script("Storage.prototype.setItem = () => { throw new DOMException('', 'QuotaExceededError'); }")
    lab = Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=an-election")
    reader = FastReader(page)
    assert reader.next_input() == "answer"
    reader.answer(next(iter(the_scenario("the-raft-algorithm", "an-election").questions)))
    expect(lab.notices).to_contain_text("This browser's storage is full")
    lab.notices.get_by_role("button", name="Save my work").click()
    expect(page.get_by_role("dialog")).to_contain_text("closing a private window")
    page.get_by_role("button", name="Save the file").click()
    expect(page.get_by_label("Your name")).to_be_focused()
    assert save_as(lab, "Ada", "of 15 points", tmp_path).name == "Ada - Leader election.html"


def test_the_title_of_a_homeworks_problem_takes_one_line(page, server):
    ask(page.request, server.url, "/api/instructor", {"key": server.instructor_key})
    wish = {"title": "Week 3", "lesson": "raft-in-practice", "scenarios": ["dials-slow-and-stable"]}
    code = ask(page.request, server.url, "/api/homework", wish)["code"]
    own = ask(page.request, server.url, "/api/homework/begin", {"code": code, "identity": "Student A", "sure": True})
    page.goto(f"{server.url}/homework/{own['homework']}/problems")
    page.locator("main").get_by_role("link", name="Start").click()
    expect(page.locator("#problem > .problem-help")).to_be_attached()
    title = page.get_by_role("heading", name="On call")
    for width in (390, 1440, 1280):
        page.set_viewport_size({"width": width, "height": 720})
        assert title.bounding_box()["height"] < 40
