"""Votes on designs and repairs: the answer that the class tests, and the verdict on each student's own."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from app.common.languages import Words
from app.common.wire.server import Question as QuestionFrame
from app.learning.judging.verdicts import readable
from app.learning.lessons.questions.form_parts import GAP
from app.learning.lessons.questions.repair import Repair
from app.teaching.classroom.state import Poll


def poll_options(question: QuestionFrame) -> dict[str, Any]:
    """Return the options of a question as the fields of a record. Those of a form are named `BLANK=OPTION`."""
    form = question.repair.form if "repair" in question.model_fields_set else None
    if form is None:
        return {"options": [[option.id, option.says] for option in question.options]}
    options = [
        [f"{blank.id}={option.id}", blank.says.replace(GAP, option.says)]
        for blank in form.blanks
        for option in blank.options
    ]
    return {"options": options, "blanks": [blank.id for blank in form.blanks]}


def most_popular(poll: Poll) -> str:
    """Return the option with the most votes, or for a form the rule that has the most popular option of each blank."""
    counts = poll.count((poll.round_votes or poll.votes).values())
    ranked = sorted(dict(poll.options), key=lambda option: -counts[option])
    if not poll.blanks:
        return ranked[0]
    best: dict[str, str] = {}
    for blank, option in (each.split("=") for each in ranked):
        best.setdefault(blank, option)
    return "+".join(best[blank] for blank in poll.blanks)


def judge_repairs(repair: Repair, choices: Iterable[str], words: Words) -> dict[str, Any]:
    """Return the verdicts on a class's repairs as the fields of a record."""
    verdicts: dict[str, tuple[bool, str]] = {}
    marked: dict[str, str | None] = {}
    for choice in choices:
        verdict = repair.verdict(choice)
        harm = f"{words(verdict.heading)} " if verdict.heading and not verdict.accepted else ""
        verdicts[choice] = verdict.accepted, readable(harm + verdict.feedback, {})
        marked[choice] = verdict.blank
    # A form's votes are charted for each blank, and the choices of two accepted rules may not be safe together.
    right = repair.right_options[:1] if repair.form() else repair.right_options
    return {"verdicts": verdicts, "marked": marked, "right": right}
