"""Conversion of a draft to the files of a lesson.

Whatever the author typed is escaped, so that it stays text. Missing and invalid parts are replaced or left out, so an
unfinished draft can be previewed; `review` reports them.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator, Mapping
from math import inf
from typing import Final

import yaml

from app.common.wire.material import Draft, DraftFigure, DraftQuestion, DraftStep, LessonFolder
from app.learning.lessons.citations import CITATION
from app.learning.lessons.figures import MAX_WAIT_US
from app.learning.lessons.load import LESSON_FILE, SCENARIO_FILE, SETUP_FILE, SOLUTION_FILE
from app.learning.lessons.questions.prediction import NEVER, OTHERWISE
from app.teaching.drafts.playing import DraftRun, PlayedStep, condition_problem, solution_of
from raft_core.units import format_duration

SCENARIO: Final = "scenario"
MISSING: Final = "…"
OPTION_IDS: Final = "abcd"
MINUTES_PER_STEP: Final = 2
_MARKUP: Final = re.compile(r"[\\`*_\[\]<>&{}]|^[#+=~:-]|(?<=\d)[.)](?=\s|$)")
_ROUND_BRACKETS: Final = str.maketrans("[]", "()")
_ROUND_BRACES: Final = str.maketrans("{}", "()")


def one_line(text: str) -> str:
    """Collapse whitespace, and remove control characters."""
    return " ".join("".join(each for each in text if each.isspace() or unicodedata.category(each) != "Cc").split())


def slug_of(title: str) -> str:
    """Return a name for a lesson's folder."""
    letters = unicodedata.normalize("NFKD", title).encode("ascii", "ignore").decode().lower()
    return "-".join(re.findall("[a-z0-9]+", letters[:60])) or "lesson"


def write_lesson(draft: Draft, played: DraftRun) -> LessonFolder:
    """Return the lesson of a draft. Its name comes from the title."""
    title, slug = one_line(draft.title) or MISSING, slug_of(draft.title)
    about = {"title": title, "summary": one_line(draft.summary) or title, "outcomes": [1]}
    # Lessons cite other works as [Name], so such words in a text must be declared.
    works = {name: name for found in CITATION.finditer(draft.model_dump_json()) if (name := found["work"])}
    front = {"id": SCENARIO, **about, "minutes": MINUTES_PER_STEP * len(draft.steps)}
    files = {
        LESSON_FILE: _front_matter({"id": slug, **about, **({"sources": works} if works else {})}),
        f"01-{SCENARIO}/{SCENARIO_FILE}": "\n".join([_front_matter(front), *_steps(draft, played)]),
        f"01-{SCENARIO}/{SETUP_FILE}": played.setup,
        f"01-{SCENARIO}/{SOLUTION_FILE}": solution_of(draft, played),
    }
    return LessonFolder(name=f"01-{slug}", files=files)


def _front_matter(values: Mapping[str, object]) -> str:
    return f"---\n{yaml.safe_dump(dict(values), allow_unicode=True, sort_keys=False, width=inf)}---\n"


def _escape(text: str) -> str:
    """Return a line of Markdown that reads as the given text."""
    return _MARKUP.sub(r"\\\g<0>", one_line(text)) or MISSING


def _question_text(text: str) -> str:
    """Escape a text of a question, in which braces would name remembered values."""
    return _escape(text.translate(_ROUND_BRACES))


def _paragraphs(text: str) -> list[str]:
    return [_escape(line) for line in text.splitlines() if one_line(line)]


def _note_text(text: str) -> str:
    """Return a note, which is not Markdown. An indented line cannot open a container or a code block."""
    line = one_line(text.translate(_ROUND_BRACES)) or MISSING
    return f"    {line}" if line[0] in ":`~" else line


def _container(heading: str, fields: Mapping[str, object], *parts: str) -> str:
    head = "".join(f"{name}: {value}\n" for name, value in fields.items() if value != "")
    return f"::: {heading}\n{head}\n" + "\n".join(part.rstrip("\n") + "\n" for part in parts) + ":::\n"


def _steps(draft: Draft, played: DraftRun) -> Iterator[str]:
    # The buttons meet the goals, so goals earn points only where there is no question that could.
    goal_points = 0 if any(step.question for step in draft.steps) else 1
    began_us, ask = 0, "start"
    for number, (step, done) in enumerate(zip(draft.steps, played.steps, strict=True), 1):
        parts = _paragraphs(step.text) or [MISSING]
        if task := "".join(f"{at}. {button}\n" for at, button in enumerate(_buttons(step, done), 1)):
            parts.append(_container("task", {}, task))
        if step.question is not None:
            parts.append(_question(f"question-{number}", step.question, ask, done, began_us, played))
        for at, goal in enumerate(step.goals, 1):
            if not condition_problem(goal.condition, played.servers):
                fields = {"eventually": goal.condition.strip(), "points": goal_points}
                parts.append(_container(f"goal goal-{number}-{at}", fields, _escape(goal.text)))
        met_us = [done.met[goal.condition][1] for goal in step.goals if goal.condition in done.met]
        began_us, ask = max(began_us, *met_us, (step.question and done.last_event_us) or 0), "start"
        if step.figure is not None and done.last_event_us is not None:
            when = f"events >= {done.position}"
            parts += _figure(step.figure, when, done)
            # The lab takes a figure early if the next question opens, or if the goals were met long before.
            is_next_asked = any(later.question for later in draft.steps[number : number + 1])
            if step.question is not None:
                # The question is decided at the first of several simultaneous events, and the figure is at the last.
                ask = when if done.ends_in_a_tie and done.position > (done.acted or (0,))[0] else "start"
            elif (is_next_asked or done.last_event_us > began_us + MAX_WAIT_US) and (last := _last_goal(step, done)):
                # One more goal makes the step last until its figure.
                fields = {"after": f"goal-{number}-{last}", "eventually": when, "points": 0}
                parts.append(_container(f"goal end-{number}", fields, _escape(step.title)))
                began_us = done.last_event_us
        yield _container(f"step step-{number}", {"title": one_line(step.title) or MISSING, "source": "none"}, *parts)


def _last_goal(step: DraftStep, done: PlayedStep) -> int:
    """Return the number of the goal that is met last, or 0 if there is none or it is met at the step's last event."""
    met = [(done.met[goal.condition][0], at) for at, goal in enumerate(step.goals, 1) if goal.condition in done.met]
    position, number = max(met, default=(0, 0))
    return number if position < done.position else 0


def _figure(figure: DraftFigure, when: str, done: PlayedStep) -> Iterator[str]:
    notes = [
        _container("note", {"at": note.target, "holds": done.targets[note.target]}, _note_text(note.text))
        for note in figure.notes
        if note.target in done.targets
    ]
    yield _container("figure", {"when": when}, *notes)
    if paragraphs := _paragraphs(figure.conclusion):
        yield _container("reveal", {}, *paragraphs)


def _buttons(step: DraftStep, done: PlayedStep) -> Iterator[str]:
    for button, directives in zip(step.buttons, done.lines, strict=True):
        lines = [*directives, *([f"play {format_duration(button.wait_ms * 1_000)}"] if button.wait_ms else [])]
        if lines:
            label = one_line(button.label).translate(_ROUND_BRACKETS)
            yield f"[{label or MISSING}]{{{'; '.join(lines)}}}"


def _question(name: str, question: DraftQuestion, ask: str, done: PlayedStep, began_us: int, played: DraftRun) -> str:
    """Write a prediction that is asked when the step begins, and decided at its last event."""
    answer = min(question.answer, len(question.options) - 1)
    directives = [line for lines in done.lines for line in lines]
    since_us = done.acted[1] if done.acted is not None else began_us
    wrong = next(option for at, option in enumerate(question.options) if at != answer)
    fields = {
        "ask": ask,
        # If the step repeats its last action, the wait must not begin at an earlier occurrence.
        "after": "; ".join(line for line in directives if line == directives[-1]),
        "wait": format_duration(max(0, (done.last_event_us or 0) - since_us)),
        "answer": OPTION_IDS[answer],
        "ordered": "yes" if question.is_ordered else "",
        "source": "none",
        "aim": one_line(wrong.text) or MISSING,
    }
    options = [
        _container(
            f"option {OPTION_IDS[at]}",
            {"when": when, "because" if at == answer else "instead": _question_text(option.feedback)},
            _question_text(option.text),
        )
        for at, (option, when) in enumerate(zip(question.options, _conditions(question, answer, played), strict=True))
    ]
    return _container(f"predict {name}", fields, _question_text(question.prompt), *options)


def _conditions(question: DraftQuestion, answer: int, played: DraftRun) -> list[str]:
    if question.is_fixed:
        return [OTHERWISE if at == answer else NEVER for at in range(len(question.options))]
    conditions: list[str] = []
    for option in question.options:
        is_default = option.condition == OTHERWISE and OTHERWISE not in conditions
        is_valid = is_default or not condition_problem(option.condition, played.servers)
        conditions.append(option.condition.strip() if is_valid else NEVER)
    return conditions
