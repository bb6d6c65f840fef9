"""The handbook's answers are short, cite real sections, and say the truth about their runs."""

import pytest

from app.learning.handbook.load import handbook
from app.learning.handbook.runs import opening_position
from app.learning.lessons.citations import citations_in, is_known
from app.learning.lessons.render import plain_html, word_count
from raft_core.script import parse, run
from raft_core.script.run import run_silently

QUESTIONS = handbook().questions
MAX_WORDS = 80

each_question = pytest.mark.parametrize("question", QUESTIONS.values(), ids=QUESTIONS)


@each_question
@pytest.mark.slow
def test_a_run_shows_what_its_text_says(question):
    script, holds = question.run.script, question.run.holds
    outcome = run(parse(f"{script}expect {holds}"))
    assert (outcome.failure, outcome.refused) == (None, [])
    assert outcome.branch.now_us > 0
    assert run_silently(parse(f"{script}expect violations = 0")).passed == ("violated." not in holds)
    setup = "".join(line for line in script.splitlines(keepends=True) if line.startswith(("cluster", "server")))
    assert not run_silently(parse(f"{setup}expect {holds}")).passed


@each_question
def test_an_answer_is_short_and_its_citations_exist(question):
    answer = plain_html(question.answer)
    assert question.title.endswith("?")
    assert word_count(answer) <= MAX_WORDS
    assert [cited for cited in citations_in(answer) if not is_known(cited, {})] == []


def test_every_question_is_translated():
    assert [each.id for each in handbook("zh-CN").questions.values() if not each.is_translated] == []


@each_question
def test_a_figure_opens_before_its_end(question):
    assert opening_position(question.run) < run_silently(parse(question.run.script)).branch.last_position
