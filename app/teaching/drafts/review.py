"""The problems of a draft, each at its field, and what the form can offer for each step.

These checks do not depend on each other, so the author sees all problems at once. `lessons check` has the last word.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import groupby
from typing import Final

from app.common.wire.material import Draft, DraftQuestion, DraftStep
from app.learning.lesson_tools.wording import MAX_LINE_WORDS, MAX_WORDS
from app.learning.lessons.citations import citations_in, is_known
from app.learning.lessons.questions.prediction import OTHERWISE
from app.learning.lessons.render import word_count
from app.teaching.drafts.playing import DraftRun, PlayedStep, condition_problem
from app.teaching.drafts.texts import DraftLabels, DraftProblems
from app.teaching.drafts.writing import one_line
from raft_core.notes import TARGET
from raft_core.script.predicate.wording import ConditionTitles

MAX_NAMED_LEADERS: Final = 3
"""One more option is for all other outcomes."""
MAX_OFFERED_ENTRIES: Final = 20
"""The form lists this many of a log's latest entries. The others can be selected in the preview."""

Problems = Iterator[tuple[str, str]]
"""Pairs of a field and a message."""


def find_problems(draft: Draft, played: DraftRun) -> Problems:
    """Yield every problem that prevents publishing a draft."""
    for field, text, _, is_required in _texts(draft):
        if is_required and not one_line(text):
            yield field, DraftProblems.empty()
    if not any(step.buttons for step in draft.steps):
        yield "run", DraftProblems.no_run()
    for number, (step, done) in enumerate(zip(draft.steps, played.steps, strict=True)):
        for field, says in _check_step(step, done, played):
            yield f"steps.{number}.{field}", says


def find_warnings(draft: Draft) -> Problems:
    """Yield the texts that are long, or that cite something unknown."""
    for field, typed, most, _ in _texts(draft):
        text = one_line(typed)
        if most is not None and (count := word_count(text)) > most:
            yield field, DraftProblems.too_long(count=count, most=most)
        for citation in dict.fromkeys(citations_in(text)):
            if not citation.startswith("[") and not is_known(citation, {}):
                yield field, DraftProblems.unknown_source(citation)
    for number, step in enumerate(draft.steps):
        if (count := word_count(" ".join([step.text, *(button.label for button in step.buttons)]))) > MAX_WORDS:
            yield f"steps.{number}.text", DraftProblems.step_too_long(count=count, most=MAX_WORDS)


def _texts(draft: Draft) -> Iterator[tuple[str, str, int | None, bool]]:
    """Yield each field with its text, its recommended number of words, and whether it is required."""
    yield "title", draft.title, MAX_LINE_WORDS, True
    for number, step in enumerate(draft.steps):
        path = f"steps.{number}"
        yield f"{path}.title", step.title, MAX_LINE_WORDS, True
        yield f"{path}.text", step.text, None, not step.buttons
        for at, button in enumerate(step.buttons):
            yield f"{path}.buttons.{at}.label", button.label, None, True
        for at, goal in enumerate(step.goals):
            yield f"{path}.goals.{at}.text", goal.text, MAX_LINE_WORDS, True
        if step.question is not None:
            yield f"{path}.question.prompt", step.question.prompt, MAX_WORDS, True
            for at, option in enumerate(step.question.options):
                yield f"{path}.question.options.{at}.text", option.text, MAX_LINE_WORDS, True
                yield f"{path}.question.options.{at}.feedback", option.feedback, MAX_WORDS, False
        if step.figure is not None:
            for at, note in enumerate(step.figure.notes):
                yield f"{path}.figure.notes.{at}.text", note.text, MAX_WORDS, False
            yield f"{path}.figure.conclusion", step.figure.conclusion, MAX_WORDS, False


def _check_step(step: DraftStep, done: PlayedStep, played: DraftRun) -> Problems:
    for at, button in enumerate(step.buttons):
        if set(button.label) & set("[]"):
            yield f"buttons.{at}.label", DraftProblems.brackets()
        if at in done.failures:
            yield f"buttons.{at}.script", done.failures[at]
    for at, goal in enumerate(step.goals):
        if problem := condition_problem(goal.condition, played.servers):
            yield f"goals.{at}.condition", problem
        elif goal.condition not in done.met:
            yield f"goals.{at}.condition", DraftProblems.goal_not_met()
    if step.question is not None:
        for field, says in _check_question(step.question, done, played):
            yield f"question.{field}", says
    is_recorded = all(button.run or not (button.script or button.wait_ms) for button in step.buttons)
    for at, note in enumerate(step.figure.notes if step.figure is not None else ()):
        # A note from the lab can mark more than the form offers, such as a message.
        known = TARGET.fullmatch if is_recorded else done.targets.__contains__
        if not all(map(known, note.target.split())):
            yield f"figure.notes.{at}.target", DraftProblems.no_target()


def _check_question(question: DraftQuestion, done: PlayedStep, played: DraftRun) -> Problems:
    for at, option in enumerate(question.options):
        if one_line(option.text) in [one_line(earlier.text) or None for earlier in question.options[:at]]:
            yield f"options.{at}.text", DraftProblems.same_answer()
    if question.answer is not None and question.answer >= len(question.options):
        yield "answer", DraftProblems.no_answer()
    elif question.answer is not None and not question.is_fixed:
        yield from _check_outcome(question, question.answer, done, played)


def _check_outcome(question: DraftQuestion, answer: int, done: PlayedStep, played: DraftRun) -> Problems:
    """Check that the run makes the marked answer right, and no other."""
    conditions = [option.condition for option in question.options]
    for at, condition in enumerate(conditions):
        if condition == OTHERWISE and OTHERWISE in conditions[:at]:
            yield f"options.{at}.condition", DraftProblems.second_otherwise()
        elif condition != OTHERWISE and (problem := condition_problem(condition, played.servers)):
            yield f"options.{at}.condition", problem
    texts = [one_line(option.text) for option in question.options]
    right = [at for at, condition in enumerate(conditions) if condition in done.at_end]
    right = right or [at for at, condition in enumerate(conditions) if condition == OTHERWISE][:1]
    if not right:
        yield "answer", DraftProblems.undecided(texts[answer])
    elif right[0] != answer:
        yield "answer", DraftProblems.marked_wrong(answer=texts[answer], actual=texts[right[0]])
    for at in right[1:]:
        if at != answer:
            yield f"options.{at}.condition", DraftProblems.also_true(texts[at])


def offers_for(done: PlayedStep, played: DraftRun) -> dict[str, object]:
    """Return a step's `StepOffers`. Goals are in the order in which they are met."""
    goals = [text for text in played.conditions if text in done.met]
    questions = [
        _question(
            DraftLabels.will_commit(key=write.key, value=write.value or ""),
            {condition: DraftLabels.yes(), OTHERWISE: DraftLabels.no()},
            done,
        )
        for condition, write in played.writes.items()
        # A value that was overwritten within the step did commit, but the condition no longer shows it.
        if any(write.directive in lines for lines in done.lines)
        and (condition in done.met) == (condition in done.at_end)
    ]
    leaders = {f"leader = {server}": server for server in played.servers}
    likely = sorted(leaders, key=lambda text: (text not in done.at_end, text not in done.at_start))[:MAX_NAMED_LEADERS]
    rest = DraftLabels.someone_else() if len(leaders) > MAX_NAMED_LEADERS else ConditionTitles.no_leader()
    options = {**{text: leaders[text] for text in sorted(likely)}, OTHERWISE: rest}
    # Students answer before the step runs, so they could only guess whose random timer runs out first.
    if "leader != none" in done.at_start | done.at_end and not done.has_timed_out:
        questions.append(_question(DraftLabels.who_leads(), options, done))
    by_server = groupby(done.targets, key=lambda target: target.partition(":")[0])
    return {
        "goals": sorted(goals, key=lambda text: done.met[text]),
        "outcomes": sorted(done.at_end),
        "questions": questions,
        "position": done.position,
        "targets": [each for name, group in by_server for each in (name, *list(group)[1:][-MAX_OFFERED_ENTRIES:])],
    }


def _question(prompt: str, options: dict[str, str], done: PlayedStep) -> dict[str, object]:
    return {
        "prompt": prompt,
        "is_fixed": False,
        "answer": next(at for at, condition in enumerate(options) if condition in (*done.at_end, OTHERWISE)),
        "options": [{"text": text, "condition": condition, "feedback": ""} for condition, text in options.items()],
    }
