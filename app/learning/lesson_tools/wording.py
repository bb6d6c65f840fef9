"""Checks of a lesson's texts: they must be short enough to read while the cluster runs, and cite known sources."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Final

from app.learning.lessons.citations import LEGAL, citations_in, is_known
from app.learning.lessons.model import Lesson, Scenario, Step
from app.learning.lessons.questions.base import Question
from app.learning.lessons.questions.form import RuleForm
from app.learning.lessons.questions.options import MultipleChoice
from app.learning.lessons.render import plain_html, word_count
from app.learning.lessons.words import explained

MAX_WORDS: Final = 45
"""The word limit for a step's text, a question, its feedback, a hint or a reveal."""
MAX_LINE_WORDS: Final = 15
"""The word limit for a title, a goal or an option."""
MAX_STEP_WORDS: Final = 100
"""The word limit for a step, its question and all options together."""
MAX_NEW_WORDS: Final = 4
"""The maximum number of glossary terms that one step introduces."""
_EXPLAINED: Final = re.compile(r'<span class="word"[^>]*>([^<]+)<')


def wording_of(lesson: Lesson) -> Iterator[str]:
    """Yield a message for each problem in a lesson's own texts, excluding its scenarios."""
    yield from _unknown_sources("lesson.md", citations_in(plain_html(lesson.html + lesson.notes)), lesson.works)


def wording(scenario: Scenario, works: Mapping[str, str]) -> Iterator[str]:
    """Yield a message for each problem in the texts of a scenario."""
    for step in scenario.steps:
        yield from _of_step(step, works)
        if step.question is not None:
            yield from _of_question(step.question, works)


def style_warnings(scenario: Scenario) -> Iterator[str]:
    """Yield a message for each step that presents too much at once.

    These rules only warn, because lessons written before them must still pass. New style rules belong here too.
    """
    for step, new in zip(scenario.steps, new_words(scenario), strict=True):
        if len(new) > MAX_NEW_WORDS:
            says = f"step {step.id} explains {len(new)} words at once: {', '.join(new)}"
            yield f"{says}; explain at most {MAX_NEW_WORDS}"
        if (count := words_at_once(step)) > MAX_STEP_WORDS:
            yield f"step {step.id} and its question have {count} words; use at most {MAX_STEP_WORDS}"


def new_words(scenario: Scenario) -> list[list[str]]:
    """Return, for each step, the glossary terms that it introduces."""
    texts = list(explained(text for step in scenario.steps for text in (step.html, step.reveal)))
    return [_EXPLAINED.findall(text) for text in texts[::2]]


def words_at_once(step: Step) -> int:
    """Count the words in a step's text, its question and the options."""
    question = step.question
    if question is None:
        return word_count(step.text)
    return sum(word_count(text) for text in (step.text, question.prompt, *dict(question.labels()).values()))


def _of_step(step: Step, works: Mapping[str, str]) -> Iterator[str]:
    where = f"step {step.id}"
    yield from _too_long(f"{where}: its title", step.title, MAX_LINE_WORDS)
    yield from _too_long(f"{where}: its text", step.text, MAX_WORDS)
    for number, hint in enumerate(step.hints, 1):
        yield from _too_long(f"{where}: hint {number}", plain_html(hint), MAX_WORDS)
    yield from _too_long(f"{where}: its solution", plain_html(step.solution), MAX_WORDS)
    yield from _too_long(f"{where}: what it reveals", plain_html(step.reveal), MAX_WORDS)
    for goal in step.goals:
        yield from _too_long(f"goal {goal.id}: its title", goal.title, MAX_LINE_WORDS)
    told = " ".join([step.text, *[plain_html(text) for text in (*step.hints, step.reveal, step.notes)]])
    yield from _unknown_sources(where, [*step.sources, *citations_in(told)], works)


def _of_question(question: Question, works: Mapping[str, str]) -> Iterator[str]:
    where = f"question {question.id}"
    yield from _too_long(f"{where}: its text", question.prompt, MAX_WORDS)
    if isinstance(question, RuleForm):
        texts = list(_texts_of_form(question))
        for what, text, most in texts:
            yield from _too_long(f"{where}: {what}", text, most)
        told = " ".join(text for _, text, _ in texts)
    elif isinstance(question, MultipleChoice):
        yield from _of_options(where, question)
        told = " ".join(text for option in question.options for text in (option.says, option.because, option.instead))
    else:
        because, instead = question.because(None, ""), question.instead("")
        items = dict(question.labels())
        for item, says in items.items():
            yield from _too_long(f"{where}: item {item}", says, MAX_LINE_WORDS)
        yield from _too_long(f"{where}: its feedback", because, MAX_WORDS)
        if not instead:
            yield f"{where} has no instead: what do learners with another answer overlook?"
        yield from _too_long(f"{where}: its instead", instead, MAX_WORDS)
        told = " ".join([because, instead, *items.values()])
    yield from _unknown_sources(where, [*question.sources, *citations_in(f"{question.prompt} {told}")], works)


def _texts_of_form(form: RuleForm) -> Iterator[tuple[str, str, int]]:
    """Yield the name of each text of a form, the text, and its word limit."""
    for blank in form.blanks:
        yield f"blank {blank.id}", blank.says, MAX_LINE_WORDS
        yield from ((f"option {option.id}", option.says, MAX_LINE_WORDS) for option in blank.options)
    for attack in form.attacks:
        yield f"attack {attack.id}", attack.says, MAX_WORDS
        yield f"instead of {attack.id}", attack.instead, MAX_WORDS
    yield from ((f"the feedback to {option.id}", option.because, MAX_WORDS) for option in form.options)


def _of_options(where: str, question: MultipleChoice) -> Iterator[str]:
    answers = question.answer.split(",")
    # After a wrong answer, a learner reads why it is wrong and, for a prediction, what happened.
    because = "" if question.is_per_branch else question.option(answers[0]).because
    for option in question.options:
        yield from _too_long(f"{where}: option {option.id}", option.says, MAX_LINE_WORDS)
        if option.id in answers:
            yield from _too_long(f"{where}: the feedback to {option.id}", option.because, MAX_WORDS)
        elif not option.instead:
            yield f"{where}: option {option.id} has no instead: what do learners who choose it overlook?"
        else:
            yield from _too_long(f"{where}: the feedback to {option.id}", f"{option.instead} {because}", 2 * MAX_WORDS)
            yield from _too_long(f"{where}: instead of {option.id}", option.instead, MAX_WORDS)


def _too_long(what: str, text: str, most: int) -> Iterator[str]:
    count = word_count(text)
    if count > most:
        yield f"{what} has {count} words; use at most {most}"


def _unknown_sources(where: str, citations: Iterator[str] | list[str], works: Mapping[str, str]) -> Iterator[str]:
    for citation in dict.fromkeys(citations):
        if not is_known(citation, works):
            yield f"{where}: the source {citation!r} is unknown; allowed are {LEGAL}"
