"""Votes on designs and repairs: the answer that the class tests, and the verdict on each student's own."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from app.common.languages import Words
from app.common.wire.server import Question as QuestionFrame
from app.learning.judging.verdicts import readable
from app.learning.lessons.questions.form_parts import GAP
from app.learning.lessons.questions.repair import Repair
from app.teaching.lectures.records import PollDecided, PollOpened
from app.teaching.lectures.state import Poll


def open_poll(question: QuestionFrame, room: str) -> PollOpened:
    """Return the record that opens a question's poll. The options of a form are named `BLANK=OPTION`."""
    options = [[option.id, option.says] for option in question.options]
    opened = PollOpened(room=room, question=question.id, prompt=question.prompt, step=question.stage, options=options)
    form = question.repair.form if "repair" in question.model_fields_set else None
    if form is None:
        return opened
    options = [
        [f"{blank.id}={option.id}", blank.says.replace(GAP, option.says)]
        for blank in form.blanks
        for option in blank.options
    ]
    return replace(opened, options=options, blanks=[blank.id for blank in form.blanks])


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


def judge_repairs(repair: Repair, choices: Iterable[str], came_true: str, words: Words) -> PollDecided:
    """Return the record with the verdicts on a class's repairs."""
    verdicts: dict[str, tuple[bool, str]] = {}
    marked: dict[str, str | None] = {}
    for choice in choices:
        verdict = repair.verdict(choice)
        harm = f"{words(verdict.heading)} " if verdict.heading and not verdict.accepted else ""
        verdicts[choice] = verdict.accepted, readable(harm + verdict.feedback, {})
        marked[choice] = verdict.blank
    # A form's votes are charted for each blank, and the choices of two accepted rules may not be safe together.
    right = repair.right_options[:1] if repair.form() else repair.right_options
    return PollDecided(question=repair.id, came_true=came_true, verdicts=verdicts, marked=marked, right=right)
