"""A scenario's page, and the recording of its pictures."""

import shutil

import pytest

from app.common.data import data_folder
from app.server.application import create_app
from tests.app.browser import Browser
from tests.lessons.edits import replace_in

pytestmark = pytest.mark.slow
PAGE = "/scenario/the-raft-algorithm/the-election-restriction"


def test_the_page_has_each_steps_texts_without_its_buttons_and_notes(client):
    page = client.get(PAGE).text
    question, _, answer = page.partition('id="step-restriction"')[2].partition("<details")
    assert "How many votes will S4 get now" in question
    assert "Answer: 1 vote<" in answer
    assert "The others compared these" in answer
    assert 'href="/lab?lesson=invent-raft&amp;scenario=whose-log"' in answer
    assert "Let S4 ask again" not in page
    assert "let the class compare" not in page
    assert '/classroom?lesson=the-raft-algorithm&amp;scenario=the-election-restriction&amp;step=longest"' in page
    assert 'href="/classroom?lesson=the-raft-algorithm&amp;scenario=the-election-restriction">Teach this' in page
    assert "/lab?lesson=the-raft-algorithm&amp;scenario=the-election-restriction&amp;step=longest" in page


def test_the_answer_to_a_pick_names_entries_as_such_and_says_that_one_of_several_is_enough(client):
    page = client.get("/scenario/the-raft-algorithm/log-repair").text
    assert "Answer: any of these: S4, S5<" in page
    assert "Answer: any of these: entry 11, entry 12<" in page
    assert "Answer: entry 4<" in page


def test_a_rounds_figures_have_the_attacked_rule_until_the_repair(client):
    pictures = client.get("/api/scenario/invent-raft/the-older-entry").json()["pictures"]
    rules = [picture["step"]["figure"].get("rule") for picture in pictures]
    assert rules == ["Any entry is committed once a majority has it."] * 4 + [None]


def test_a_detour_has_its_own_branch_and_a_question_comes_before_its_figure(client):
    detour, step, *_ = client.get(f"/api{PAGE}").json()["pictures"]
    assert detour["figure"]["branch"] != step["figure"]["branch"] == step["asked"]["branch"]
    assert step["asked"]["position"] < step["figure"]["position"]


def test_a_figure_without_buttons_comes_from_the_solution_and_follows_an_edit(make_settings, tmp_path):
    source, lesson = data_folder("lessons") / "02-the-raft-algorithm", tmp_path / "lessons" / "02-the-raft-algorithm"
    shutil.copytree(source / "01-an-election", lesson / "01-an-election", ignore=shutil.ignore_patterns("*zh-CN*"))
    shutil.copy(source / "lesson.md", lesson)
    text = lesson / "01-an-election" / "scenario.md"
    head = text.read_text("utf-8").partition("::: step")[0]
    text.write_text(head + WITHOUT_BUTTONS, "utf-8")
    client = Browser(create_app(make_settings(lessons_dir=lesson.parent, only_lessons_dir=True, authoring=True)))

    def note():
        response = client.get("/api/recap/the-raft-algorithm/an-election")
        assert response.status_code == 200, response.text
        return response.json()["figure"]["notes"][0]["says"]

    assert note() == "S4 has won."
    replace_in(text, "S4 has won.", "S4 leads.")
    assert note() == "S4 leads."


WITHOUT_BUTTONS = """::: step elect
title: Elect S4
source: §5.2

Nobody leads.

::: goal leads
eventually: leader = S4

S4 leads
:::

::: figure
::: note
at: S4
holds: leader = S4

S4 has won.
:::
:::
:::
"""


def test_a_repairs_figure_has_the_note_about_the_rule_that_changed_the_run(client):
    repair = client.get("/api/scenario/invent-raft/the-crash").json()["pictures"][-1]["figure"]
    assert repair["notes"][0]["says"].startswith("S2 refused to vote for S3 in term 2.")
