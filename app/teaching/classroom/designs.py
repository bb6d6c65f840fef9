"""Votes on designs and repairs: the answer that the class tests, and the verdict on each student's own."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from app.common.languages import Words
from app.common.wire.server import Question as QuestionFrame
from app.learning.judging.verdicts import readable
from app.learning.lessons.questions.form import RuleForm
from app.learning.lessons.questions.form_parts import GAP
from app.learning.lessons.questions.repair import Repair, option_id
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
    """Return the verdicts on a class's repairs as the fields of a record.

    Nothing is simulated, because `lessons check` has run every repair.
    """
    verdicts: dict[str, tuple[bool, str]] = {}
    marked: dict[str, str | None] = {}
    for choice in choices:
        if isinstance(repair, RuleForm):
            verdict = repair.verdict(choice)
            harm = "" if verdict.accepted else f"{words(verdict.heading)} "
            holds, says, marked[choice] = verdict.accepted, harm + verdict.feedback, verdict.blank
        else:
            option = repair.option(choice)
            holds = option.id in repair.answer.split(",")
            says = option.because if holds else option.instead
        verdicts[choice] = holds, readable(says, {})
    right = [option_id(repair.right_choice)] if isinstance(repair, RuleForm) else repair.answer.split(",")
    return {"verdicts": verdicts, "marked": marked, "right": right}
