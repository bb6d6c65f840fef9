"""The practice pages in a browser."""

from playwright.sync_api import expect

from raft_core.practice.misconceptions.elections import COMPARES_LENGTHS
from tests.browser.practice import ProblemPage


def test_a_wrong_answer_is_diagnosed(page, server):
    problem = ProblemPage(page, server.url, "who-can-win", level=2, seed=7)
    problem.fill(problem.part.respond_with(COMPARES_LENGTHS))
    assert problem.check() == "wrong"
    expect(problem.verdict).to_contain_text(COMPARES_LENGTHS.feedback)
