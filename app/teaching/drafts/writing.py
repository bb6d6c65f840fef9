"""Conversion of a draft to the files of a lesson, whose run is fixed: each step ends at the end of its last button.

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
from app.learning.lessons.load import LESSON_FILE, SCENARIO_FILE, SETUP_FILE, SOLUTION_FILE
from app.learning.lessons.parse import FASTEST
from app.learning.lessons.questions.vote import NO_ANSWER
from app.teaching.drafts.playing import DraftRun, PlayedStep, condition_problem, solution_of
from raft_core.notes import TARGET

SCENARIO: Final = "scenario"
MISSING: Final = "…"
OPTION_IDS: Final = "abcdef"
MINUTES_PER_STEP: Final = 2
LONGEST_PLAY_US: Final = 15_000_000
"""A recorded part of a run that is longer than this plays faster."""
_MARKUP: Final = re.compile(r"[\\`*_\[\]<>&{}]|^[#+=~:-]|(?<=\d)[.)](?=\s|$)")
_ROUND_BRACKETS: Final = str.maketrans("[]", "()")


def one_line(text: str) -> str:
    """Collapse whitespace, and remove control characters."""
    return " ".join("".join(each for each in text if each.isspace() or unicodedata.category(each) != "Cc").split())


def slug_of(title: str) -> str:
    """Return a name for a lesson's folder."""
    letters = unicodedata.normalize("NFKD", title).encode("ascii", "ignore").decode().lower()
    return "-".join(re.findall("[a-z0-9]+", letters[:60])) or "lesson"


def write_lesson(draft: Draft, played: DraftRun) -> LessonFolder:
    """Return the lesson of a draft. Its name comes from the title."""
    slug = slug_of(draft.title)
    # Lessons cite other works as [Name], so such words in a text must be declared.
    works = {name: name for found in CITATION.finditer(draft.model_dump_json()) if (name := found["work"])}
    files = {LESSON_FILE: _front_matter({"id": slug, **_about(draft), **({"sources": works} if works else {})})}
    files |= {f"01-{SCENARIO}/{name}": text for name, text in write_scenario(draft, played, SCENARIO).items()}
    return LessonFolder(name=f"01-{slug}", files=files)


def write_scenario(draft: Draft, played: DraftRun, slug: str) -> dict[str, str]:
    """Return the files of a draft's scenario by name."""
    minutes, run = MINUTES_PER_STEP * len(draft.steps), [str(action) for action in played.actions]
    front = _front_matter({"id": slug, **_about(draft), "minutes": minutes, "run": run})
    return {
        SCENARIO_FILE: "\n".join([front, *_steps(draft, played)]),
        SETUP_FILE: played.setup,
        SOLUTION_FILE: solution_of(played),
    }


def _about(draft: Draft) -> dict[str, object]:
    title = one_line(draft.title) or MISSING
    return {"title": title, "summary": one_line(draft.summary) or title, "outcomes": [1]}


def _front_matter(values: Mapping[str, object]) -> str:
    return f"---\n{yaml.safe_dump(dict(values), allow_unicode=True, sort_keys=False, width=inf)}---\n"


def _escape(text: str) -> str:
    """Return a line of Markdown that reads as the given text."""
    return _MARKUP.sub(r"\\\g<0>", one_line(text)) or MISSING


def _paragraphs(text: str) -> list[str]:
    return [_escape(line) for line in text.splitlines() if one_line(line)]


def _note_text(text: str) -> str:
    """Return a note, which is not Markdown. An indented line cannot open a container or a code block."""
    line = one_line(text)
    return f"    {line}" if line[0] in ":`~" else line


def _container(heading: str, fields: Mapping[str, object], *parts: str) -> str:
    head = "".join(f"{name}: {value}\n" for name, value in fields.items() if value != "")
    return f"::: {heading}\n{head}\n" + "\n".join(part.rstrip("\n") + "\n" for part in parts) + ":::\n"


def _steps(draft: Draft, played: DraftRun) -> Iterator[str]:
    # The buttons meet the goals, so goals earn points only where there is no question that could.
    points = 0 if any(step.question and step.question.answer is not None for step in draft.steps) else 1
    for number, (step, done) in enumerate(zip(draft.steps, played.steps, strict=True), 1):
        parts, at_end = _paragraphs(step.text), f"events >= {done.position}"
        if task := "".join(f"{at}. {button}\n" for at, button in enumerate(_buttons(step, done), 1)):
            parts.append(_container("task", {}, task))
        parts = parts or [MISSING]
        if step.question is not None:
            parts.append(_question(f"question-{number}", step.question, done))
        for at, goal in enumerate(step.goals, 1):
            if not condition_problem(goal.condition, played.servers):
                fields = {"eventually": goal.condition.strip(), "points": points}
                parts.append(_container(f"goal goal-{number}-{at}", fields, _escape(goal.text)))
        if done.position > done.start:
            fields = {"eventually": at_end, "points": 0 if step.goals else points}
            parts.append(_container(f"goal end-{number}", fields, _escape(step.buttons[-1].label)))
        if step.figure is not None:
            parts += _figure(step.figure, at_end)
        head = {"title": one_line(step.title) or MISSING, "source": "none", "pace": _pace(step, done)}
        yield _container(f"step step-{number}", head, *parts)


def _pace(step: DraftStep, done: PlayedStep) -> str:
    pace = min(FASTEST, done.duration_us // LONGEST_PLAY_US)
    return f"{pace:g}" if pace > 1 and any(button.run for button in step.buttons) else ""


def _figure(figure: DraftFigure, when: str) -> Iterator[str]:
    notes, focus = [], []
    for note in figure.notes:
        targets = [target for target in note.target.split() if TARGET.fullmatch(target)]
        if one_line(note.text):
            notes.append(_container("note", {"at": " ".join(targets)}, _note_text(note.text)))
        else:
            focus += targets
    yield _container("figure", {"when": when, "focus": " ".join(focus)}, *notes)
    if paragraphs := _paragraphs(figure.conclusion):
        yield _container("reveal", {}, *paragraphs)


def _buttons(step: DraftStep, done: PlayedStep) -> Iterator[str]:
    for button, end in zip(step.buttons, done.ends, strict=True):
        yield f"[{one_line(button.label).translate(_ROUND_BRACKETS) or MISSING}]{{play to {end}}}"


def _question(name: str, question: DraftQuestion, done: PlayedStep) -> str:
    """Write a vote that is decided at the end of its step."""
    answer = None if question.answer is None else min(question.answer, len(question.options) - 1)
    asked_at = min(done.start + question.asked_after, done.position)
    wrong = next(option for at, option in enumerate(question.options) if at != answer)
    fields = {
        "ask": f"events >= {asked_at}" if asked_at > done.start else "start",
        "when": f"events >= {done.position}",
        "answer": NO_ANSWER if answer is None else OPTION_IDS[answer],
        "points": 0 if answer is None else "",
        "ordered": "yes" if question.is_ordered else "",
        "source": "none",
        "aim": one_line(wrong.text) or MISSING,
    }
    options = [
        _container(
            f"option {OPTION_IDS[at]}",
            {"because" if at == answer else "instead": one_line(option.feedback) and _escape(option.feedback)},
            _escape(option.text),
        )
        for at, option in enumerate(question.options)
    ]
    return _container(f"vote {name}", fields, _escape(question.prompt), *options)
