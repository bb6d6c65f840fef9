"""JSON serialization of lessons for the catalogue page, the lesson panel and room frames."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import asdict
from html import unescape
from typing import Any, Final

from app.learning.lessons.answers import Answer
from app.learning.lessons.conditions import filled
from app.learning.lessons.dashboard import dashboard_document
from app.learning.lessons.figures import Figure
from app.learning.lessons.model import BrokenLesson, Catalogue, Goal, Lesson, Scenario, Step
from app.learning.lessons.path import after_reading, reading_of
from app.learning.lessons.progress import Progress
from app.learning.lessons.questions.base import Question
from app.learning.lessons.views import introduced_parts, needed_views
from app.learning.lessons.words import explained

_REASONS_SHOWN: Final = 10
_QUOTE: Final = re.compile(r"<blockquote>\s*<p>([^<]+)</p>")


def catalogue_document(catalogue: Catalogue) -> list[dict[str, Any]]:
    """Serialize the lessons in order. `broken` is null or a list of errors."""
    return [_entry(lesson) for lesson in catalogue.lessons]


def _entry(lesson: Lesson | BrokenLesson) -> dict[str, Any]:
    if isinstance(lesson, BrokenLesson):
        return {
            "id": lesson.id,
            "number": lesson.number,
            "title": lesson.title,
            "summary": "",
            "minutes": 0,
            "broken": list(lesson.reasons[:_REASONS_SHOWN]),
            "in_rounds": False,
            "scenarios": [],
        }
    return {
        "id": lesson.id,
        "number": lesson.number,
        "title": lesson.title,
        "summary": lesson.summary,
        "minutes": lesson.minutes,
        "broken": None,
        "in_rounds": lesson.is_in_rounds,
        **_translation(lesson),
        "scenarios": [
            {
                "id": scenario.id,
                "title": scenario.title,
                "summary": scenario.summary,
                "minutes": scenario.minutes,
                "goals": len(scenario.goals),
                "questions": len(scenario.questions),
                "challenge": scenario.challenge is not None,
                "core": scenario.is_core,
                "reading": reading_of(lesson, scenario),
                **_translation(scenario),
            }
            for scenario in lesson.scenarios
        ],
    }


def _translation(part: Lesson | Scenario) -> dict[str, Any]:
    """Return a translation's language and the paths of its texts that are still English. An original has neither."""
    return {} if part.language == "en" else {"language": part.language, "english": list(part.english)}


def lesson_document(lesson: Lesson, scenario: Scenario) -> dict[str, Any]:
    """Serialize a scenario for the lesson panel, as the `lesson` field of the welcome frame."""
    onward = after_reading(lesson, scenario)
    # The core path and the deeper scenarios are numbered separately, so that Next never skips a number.
    track = [each.id for each in lesson.scenarios if each.is_core == scenario.is_core]
    return {
        "id": lesson.id,
        "title": lesson.title,
        "languages": list(lesson.languages),
        "sheet": sheet_document(lesson),
        "scenario": {
            "id": scenario.id,
            "title": scenario.title,
            "number": track.index(scenario.id) + 1,
            "of": len(track),
            "is_deeper": bool(lesson.core) and not scenario.is_core,
            "next": _next(lesson, scenario),
            "challenge": onward["kind"] == "problem",
            "reading": reading_of(lesson, scenario),
            "onward": onward,
            "steps": _steps(scenario.steps, scenario.language),
            **_translation(scenario),
        },
    }


def sheet_document(lesson: Lesson) -> list[dict[str, Any]]:
    """Serialize the lines of a lesson's sheet of rules: one for each repair, with the rules of its correct options."""
    return [
        {
            "scenario": scenario.id,
            "question": question.id,
            "asks": scenario.title,
            "sources": list(question.sources),
            "rules": {key: {"says": each.rule, "name": each.rule_name} for key, each in question.accepted.items()},
        }
        for scenario, question in lesson.rounds
    ]


def _next(lesson: Lesson, scenario: Scenario) -> dict[str, str] | None:
    """Return the next scenario on the core path, in this lesson or else in the next one."""
    after = lesson.after(scenario)
    if after is not None:
        return {"id": after.id, "title": after.title}
    onward = lesson.onward
    return {"id": onward.scenario, "title": onward.title, "lesson": onward.lesson} if onward is not None else None


def _steps(steps: Sequence[Step], language: str) -> list[dict[str, Any]]:
    """Serialize the steps, annotating each glossary term at its first occurrence."""
    texts = list(explained((text for step in steps for text in (step.html, step.reveal)), language))
    told = zip(texts[::2], texts[1::2], strict=True)
    return [{**_step(steps, at), "html": html, "reveal": reveal} for at, (html, reveal) in enumerate(told)]


def _count_moves(step: Step) -> int:
    return sum(len(act.lines) for act in step.acts)


def _step(steps: Sequence[Step], at: int) -> dict[str, Any]:
    step = steps[at]
    return {
        "id": step.id,
        "title": step.title,
        "html": step.html,
        "sources": list(step.sources),
        "pace": step.playback.pace,
        "viewpoint": step.layout.viewpoint,
        **({"timing": asdict(step.timing)} if step.timing else {}),
        **({"ends": ends} if (ends := [act.to for act in step.acts if act.to is not None]) else {}),
        "shows": list(introduced_parts(steps, at)),
        "views": list(needed_views(steps, at)),
        "subjects": list(step.layout.subjects),
        "targets": list(step.layout.targets),
        "gestures": list(step.layout.gestures) if step.layout.gestures is not None else None,
        "moves": list(step.moves),
        "begins_ms": step.playback.begins_us // 1_000 if step.playback.begins_us is not None else None,
        "goals": [goal.id for goal in step.goals],
        "question": step.question.id if step.question is not None else None,
        "is_prediction": step.question is not None and not step.question.is_per_branch,
        "hints": list(step.hints),
        "solution": {"html": step.solution, "moves": _count_moves(step)} if step.solution else None,
        "reveal": step.reveal,
        "figure": _figure_document(step.figure, steps, at) if step.figure is not None else None,
        "is_detour": step.is_detour,
        **({"dashboard": dashboard_document(step.layout.dashboard)} if step.layout.dashboard is not None else {}),
    }


def goals_document(progress: Progress) -> list[dict[str, Any]]:
    """Serialize the goals of all steps, as the `goals` field of the goals frame."""
    return [_goal(goal, progress) for goal in progress.scenario.goals]


def _goal(goal: Goal, progress: Progress) -> dict[str, Any]:
    mark = progress.mark(goal.id)
    counts = len(goal.parts) > 1 and mark.values is not None and not mark.met
    return {
        "id": goal.id,
        "title": goal.title,
        "required": goal.required,
        "met": mark.met,
        "partial": f"{mark.holding} of {len(goal.parts)}" if counts else None,
        "met_at_position": mark.met_at,
        "met_at_us": mark.met_at_us,
        "lost": mark.lost_at is not None,
        "late": goal.late if mark.missed_at is not None and not mark.met else None,
        "missed_at_position": mark.missed_at,
        "missed_at_us": mark.missed_at_us,
        **({"is_skipped": True} if mark.is_skipped else {}),
    }


def _figure_document(figure: Figure, steps: Sequence[Step], at: int) -> dict[str, Any]:
    document = {"subjects": list(figure.subjects or steps[at].layout.subjects), "hides_values": not figure.needs_values}
    if figure.views:
        document["views"] = list(figure.views)
    rule = _attacked_rule(steps, at)
    return document if rule is None else {**document, "rule": rule}


def _attacked_rule(steps: Sequence[Step], at: int) -> str | None:
    """Return the rule that a round has quoted last, if the step comes before the round's repair."""
    if not any(step.question is not None and step.question.rewinds for step in steps[at + 1 :]):
        return None
    quotes = [quote for step in steps[: at + 1] for quote in _QUOTE.findall(step.html)]
    return unescape(quotes[-1]) if quotes else None


def figures_document(progress: Progress, branch: str) -> list[dict[str, Any]]:
    """Serialize the figures that a branch has reached, as the `figures` field of the goals frame."""
    return [
        {
            "step": progress.scenario.steps[at].id,
            "branch": branch,
            "start": progress.start_of(at),
            "position": taken.position,
            "focus": list(taken.focus),
            "notes": [{"says": note.says, "targets": list(note.targets)} for note in taken.notes],
        }
        for at, taken in progress.figures.items()
    ]


def question_document(question: Question, progress: Progress) -> dict[str, Any]:
    """Serialize an asked question as a question frame, without the `type` field.

    A skipped question becomes `wrong` with no choice once it is decided. It is displayed like any other, but no option
    is marked as wrong.
    """
    asked = progress.asked(question.id) or progress.answers.asked.get(question.id)
    values = asked.values if asked is not None else {}
    answer = progress.answer_to(question.id)
    choice = answer.choice if answer is not None else None
    return {
        "id": question.id,
        "kind": question.kind,
        "stage": question.step,
        "prompt": filled(question.prompt, values),
        "options": [{"id": id_, "says": filled(says, values)} for id_, says in question.labels()],
        "picks": None,
        "candidates": list(asked.candidates) if asked is not None else [],
        "unit": "",
        "tolerance": "",
        "state": _state(answer),
        "chosen": choice,
        "came_true": answer.came_true if answer is not None else None,
        "feedback": feedback(answer) if answer is not None else None,
        **_expected_reason(answer),
        "position": answer.decided_at if answer is not None else None,
        "again": question.is_per_branch and answer is not None and progress.asked(question.id) is not None,
        **question.frame_fields(choice),
        **({"is_skipped": True} if answer is not None and answer.is_skipped else {}),
    }


def asked_questions(progress: Progress) -> list[Question]:
    """Return the questions asked so far, in order, to send to a newly connected viewer."""
    known = progress.answers.asked
    return [question for question in progress.scenario.questions if question.id in known]


def _state(answer: Answer | None) -> str:
    if answer is None:
        return "open"
    if answer.came_true is None:
        return "locked"
    return "right" if answer.correct else "wrong"


def feedback(answer: Answer) -> str | None:
    """Return the explanation of the outcome, preceded by the correction for a wrong choice.

    Returns None if the question is undecided or the lesson has no text for this case.
    """
    if answer.came_true is None:
        return None
    question, told = answer.question, []
    if answer.choice is not None and not answer.correct:
        told.append(question.instead(answer.choice))
    told.append(question.because(answer.choice, answer.came_true))
    return filled(" ".join(part for part in told if part), answer.told) or None


def _expected_reason(answer: Answer | None) -> dict[str, str]:
    """Return the feedback that is the same for every answer, if the run went as the lesson expects."""
    if answer is None or answer.came_true is None or answer.question.is_per_branch:
        return {}
    question, choice, came_true = answer.question, answer.choice, answer.came_true
    reason = filled(question.because(choice, came_true), answer.told)
    return {"because": reason} if question.is_expected(choice, came_true) else {}
