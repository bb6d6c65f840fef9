"""Puzzles, played in the lab with real clicks and keys."""

import re

import pytest
from playwright.sync_api import expect

from raft_core.practice.changes import ChangeTexts
from tests.browser.axe import violations
from tests.browser.puzzle import ProofPage, PuzzlePage
from tests.browser.stage import centre


def test_puzzle_allows_only_its_moves_and_survives_closing_the_lab(server, page):
    puzzle = PuzzlePage(page, server.url, "two-leaders")
    first, *rest = puzzle.part.solution["answer"]
    puzzle.open_lab()
    assert violations(page) == []

    page.keyboard.press("1")
    page.keyboard.press("Enter")
    expect(puzzle.lab.get_by_role("menuitem")).to_have_text([re.compile("time", re.IGNORECASE)])
    page.keyboard.press("Escape")
    page.keyboard.press("Shift+H")
    expect(puzzle.lab.locator(".toasts")).to_contain_text("doesn't allow that move")

    puzzle.play(["timeout S3", "settle", "timeout S1", "timeout S2"])
    expect(puzzle.button("cut")).to_have_attribute("aria-disabled", "true")
    puzzle.button("undo").click()
    expect(puzzle.score).to_have_text("2 of 3 moves")
    puzzle.button("again").click()
    expect(puzzle.score).to_have_text("0 of 3 moves")

    puzzle.move(first)
    with page.expect_response(lambda response: response.request.method == "DELETE") as released:
        puzzle.button("close").click()
    assert released.value.status == 204
    expect(puzzle.root.locator("[data-does=play-puzzle]")).to_be_focused()

    puzzle.open_lab()
    expect(puzzle.score).to_have_text("1 of 3 moves")
    puzzle.play(rest)
    expect(puzzle.status).to_contain_text("Goal reached in 2 moves")
    assert puzzle.check_in_lab() == "correct"


@pytest.mark.smoke("puzzle")
def test_a_click_on_a_link_is_a_move_that_can_be_undone_and_dragging_is_not(server, page):
    puzzle = PuzzlePage(page, server.url, "two-leaders")
    puzzle.open_lab()
    expect(puzzle.lab.locator(".seat")).to_be_hidden()
    x, y = centre(puzzle.lab.locator('.node[data-server="S1"] > .hit'))
    page.mouse.move(x, y)
    page.mouse.down()
    page.mouse.move(x - 250, y, steps=3)
    page.mouse.up()
    page.mouse.click(*centre(puzzle.lab.locator('[data-link="S1-S2"] > .hit')))
    expect(puzzle.score).to_have_text("1 of 3 moves")
    expect(puzzle.lab.locator('.link.cut[data-link="S1-S2"]')).to_be_attached()
    expect(puzzle.lab.locator('[data-region="S1"]')).to_have_count(0)
    puzzle.lab.locator("#stage").get_by_role("button", name="Undo").click()
    expect(puzzle.score).to_have_text("0 of 3 moves")


def test_wrong_run_on_a_phone_gets_the_solution(server, new_context):
    puzzle = PuzzlePage(new_context(390, 844, has_touch=True).new_page(), server.url, "drop-a-write")
    puzzle.open_lab()
    expect(puzzle.status).to_contain_text("Paused, with 3 messages in flight")
    for control in ("check", "drop", "run"):
        expect(puzzle.button(control)).to_be_in_viewport(ratio=1)
    puzzle.play([puzzle.part.solution["answer"][0], "settle"])
    expect(puzzle.status).to_contain_text("Nothing happens until you make a move")
    assert puzzle.check_in_lab(is_unsolved=True) == "wrong"
    expect(puzzle.verdict).to_contain_text("Your run ends before the goal is reached")


def test_unsolved_run_is_submitted_only_after_a_confirmation(server, page):
    puzzle, answers = PuzzlePage(page, server.url, "two-leaders"), []
    page.on("request", lambda request: re.search("/api/practice/puzzle/(?!preview)", request.url) and answers.append(1))
    question = page.get_by_role("dialog", name="This run has not reached the goal")
    puzzle.open_lab()
    puzzle.lab.get_by_role("button", name="Submit my answer").click()
    expect(question.get_by_role("button", name="Keep trying")).to_be_focused()
    page.keyboard.press("Enter")

    puzzle.move(puzzle.part.solution["answer"][0])
    puzzle.button("close").click()
    puzzle.root.locator("[data-does=check]").click()
    expect(question).to_be_visible()
    page.keyboard.press("Escape")
    expect(question).to_be_hidden()
    assert not answers

    puzzle.root.locator("[data-does=check]").click()
    question.get_by_role("button", name="Submit it anyway").click()
    expect(puzzle.verdict).to_have_attribute("data-verdict", "wrong")
    assert len(answers) == 1


def test_an_unsafe_change_is_proved_in_the_lab_and_the_problem_continues(server, page):
    proof = ProofPage(page, server.url, ChangeTexts.ignores_logs())
    proof.answer()
    proof.open_lab()
    proof.button("hint").click()
    expect(proof.lab.locator(".problem-hints")).to_contain_text("Which entry is committed")
    proof.play(["heal S3-S4", "timeout S4"])
    proof.button("run").click()
    expect(proof.status).to_contain_text("Goal reached in 2 moves")
    assert proof.check_in_lab() == "correct"
    expect(proof.verdict).to_contain_text("S4 leads term 2 and lacks x = 1")
    page.locator("[data-does=next-part]").click()
    expect(page.locator(".problem-question")).to_contain_text("Part 2 of 3")
