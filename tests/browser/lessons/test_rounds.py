"""The rounds of Invent Raft in the browser. tests/app/lab/lessons/test_rule_forms.py plays every attack without one."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import expect

from tests.browser.axe import violations_in_both_themes
from tests.browser.round_player import BY_LENGTH, LESSON, ROUNDS, KeyboardPlayer, RoundPlayer, TouchPlayer

WHOSE_LOG = next(each for each in ROUNDS if each.id == "whose-log")
WRONG_RULES = {"the-read": "at-once+new", "the-change": "joint+at-once+own-entry"}
"""Mistakes with a difference at the verdict's own step, or a crowded stage. Other rounds test the broken rule."""


@pytest.mark.parametrize("round_", ROUNDS, ids=lambda each: each.id)
def test_a_round_ends_with_its_rule_on_the_sheet(new_context, server, frames, windows, round_, tmp_path):
    page = windows.draw().apply(new_context(device_scale_factor=frames.scale).new_page())
    player = RoundPlayer(page, f"{server.url}/lab", round_, frames)
    player.set_the_scene()
    # A count of servers would give the rule away, and can be false under the learner's.
    expect(page.locator(".situation")).to_have_text(re.compile(r"^\s*(S\d (still )?leads term \d\.\s*)+$"))
    player.attack_by_the_solution()
    player.go_to_the_repair()
    if round_.id == "the-change":
        expect(page.locator(".voter-title > b")).to_have_text(["Initial", "C-new"])
        expect(page.locator(".voter-count")).to_contain_text(["2 of 3", "3 of 5"])
        expect(player.lab.stage.get_by_text(re.compile(r"counts (\d|a majority)"))).to_have_count(0)
    wrong = WRONG_RULES.get(round_.id, player.repair.start)
    player.test(wrong)
    player.watch_it_fall(wrong)
    if round_.id == "the-change":
        player.press("Go to the decision")
        expect(page.get_by_role("paragraph").filter(has_text="S1 starts another change").first).to_be_visible()
    player.finish()
    assert not frames.faults, frames.report()
    if round_ is ROUNDS[0]:
        player.press("Play the rest")
        expect(player.panel.locator(".move-list .current")).to_contain_text("Read x")
        player.panel.locator(".survived > summary").click()
        player.panel.locator(".survived li", has_text="on two servers").get_by_role("button").click()
        player.see("The rule holds.")
        expect(page.locator(".figure-note")).to_contain_text("S1 left x = 2 uncommitted.")
    if round_ is WHOSE_LOG:
        offline = player.lab.open_offline_page(tmp_path).lesson
        for text in (round_.steps[1].goals[0].title, "Your rule stops your attack."):
            offline.get_by_role("button", name="Next").click()
            expect(offline).to_contain_text(text)


@pytest.mark.parametrize(
    ("kind", "window"),
    [
        pytest.param(KeyboardPlayer, {"color_scheme": "dark"}, id="keyboard"),
        pytest.param(TouchPlayer, {"width": 390, "height": 844, "has_touch": True, "is_mobile": True}, id="touch"),
    ],
)
def test_a_round_is_played_with_the_learners_own_moves(new_context, server, frames, kind, window):
    page = new_context(**window, device_scale_factor=frames.scale).new_page()
    player = kind(page, f"{server.url}/lab", WHOSE_LOG, frames)
    player.set_the_scene()
    player.move("crash", "S1")
    for control in (player.panel.locator(".moves"), player.panel.get_by_role("button", name="Hint 1")):
        expect(control).to_be_in_viewport(ratio=1)
    player.press("Undo")
    expect(player.panel.locator(".move-list li")).to_have_count(0)

    # This attack differs from the solution, which cuts S3 off.
    for move in (("crash", "S2"), ("write",), ("restart", "S2"), ("timeout", "S2"), ("read=log",)):
        player.move(*move)
    player.go_to_the_repair()

    player.test(BY_LENGTH)
    player.watch_it_fall(BY_LENGTH)
    assert not violations_in_both_themes(page)
    player.use(page.get_by_role("button", name="Why?", exact=True))
    player.use(page.get_by_role("button", name="Try it with Raft's rule"))
    expect(page.locator(".other-run")).to_contain_text("S1 doesn't win term 3")
    leave = "Lesson" if kind is TouchPlayer else "Close the inspector"
    player.use(page.get_by_role("button", name=leave, exact=True))
    expect(page.locator("[data-other-run]")).to_have_count(0)
    verdict = player.repair.verdict(BY_LENGTH)
    player.press("Go to the decision")
    player.see(verdict.decision)
    if kind is TouchPlayer:
        player.press("Change the rule")
        expect(player.panel.get_by_role("table")).to_be_in_viewport(ratio=1)
    player.use(player.panel.get_by_role("switch", name="This choice led to the harm"))
    expect(player.panel.locator(".marked")).to_have_count(0)
    player.finish()
    assert not frames.faults, frames.report()


def test_the_finale_shows_the_run_in_which_two_accepted_rules_clash(page, server):
    rules = ",".join(round_.questions[0].right_options[0] for round_ in ROUNDS).replace("+", "%2B")
    page.goto(f"{server.url}/recap/{LESSON}#rules={rules}")
    verdict = page.locator(".attack-verdict")
    expect(verdict).to_contain_text("These rules hold individually, but not together. A read waits")
    expect(verdict.get_by_role("link")).to_have_text([re.compile("round 7"), re.compile("round 8")])
    verdict.get_by_role("button", name="Watch this run").click()
    expect(page.locator(".demonstration")).to_contain_text("A read waits")
    expect(page.get_by_role("link", name="Back to your rules")).to_be_visible()
