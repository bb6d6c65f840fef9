"""Printable worksheets of practice problems, and their answer keys. Each is one HTML file that needs no server."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from hashlib import sha256
from string import ascii_lowercase
from typing import Final

from app.common.data import data_folder
from app.common.languages import ENGLISH, load_languages
from app.common.templates import Templates, TranslatedTexts
from app.lab.offline.page import inline_script
from app.learning.practice.documents import Document, part_document, verdict_document, without_runs
from raft_core.phrase import Text, Texts
from raft_core.practice import TYPES, Problem, ProblemKey, Verdict, pose, solve

ENTRY: Final = "practice/page/worksheet.js"


class WorksheetTexts(Texts):
    """The headings and labels of a worksheet and its key."""

    title = Text("Raft worksheet {code}")
    key_title = Text("Raft worksheet {code}: answer key")
    follow_up_title = Text("Raft worksheet {code}: follow-up {letter}")
    name = Text("Name")
    heading = Text("{number}. {title}")
    follow_up = Text("on a follow-up sheet")
    reasons = Text("Answer and reasons")
    answer = Text("Answer: {answer}")
    mistakes = Text("Typical wrong answers")
    mistake = Text("“{rule}”: {answer}")


@dataclass(frozen=True)
class Worksheet:
    """The HTML of a worksheet, of its answer key, and of the follow-up sheets if it needs any."""

    problems: str
    answers: str
    follow_ups: str | None


def create_worksheet(keys: Sequence[ProblemKey]) -> Worksheet:
    """Generate the problems and render the pages.

    The worksheet contains neither answers nor seeds, so it can be handed out as a file. A part that gives away the one
    before it goes on a follow-up sheet, one for each round. A short code on all pages tells versions apart.
    """
    rounds: defaultdict[int, list[Document]] = defaultdict(list)
    answers: list[Document] = []
    for number, key in enumerate(keys, 1):
        parts = solve(pose(key))
        heading: Document = {"title": TYPES[key.type].title}
        for position, (part, verdict) in enumerate(parts):
            label = f"{number}{ascii_lowercase[position]}" if len(parts) > 1 else str(number)
            is_later = position > 0 and not part.is_independent
            item = heading | {"number": label, "later": is_later} | _question(part)
            rounds[position if is_later else 0].append(item)
            answers.append(item | _answer(key, part, verdict))
    problems = rounds.pop(0, [])
    code = sha256("".join(each["part"]["digest"] for each in problems).encode()).hexdigest()[:4].upper()
    templates = Templates(data_folder("templates"), load_languages())
    shared = {
        "sheet": TranslatedTexts(WorksheetTexts, ENGLISH),
        "script": worksheet_script(),
        "style": lambda name: _read(f"css/{name}.css"),
    }

    def render(sheets: Mapping[str, list[Document]], *, is_key: bool = False) -> str:
        return templates.text("practice/worksheet.html", ENGLISH, sheets=sheets, is_key=is_key, **shared)

    later: dict[str, list[Document]] = {
        WorksheetTexts.follow_up_title(code=code, letter=ascii_lowercase[at]): rounds[at] for at in sorted(rounds)
    }
    return Worksheet(
        render({WorksheetTexts.title(code): problems}),
        render({WorksheetTexts.key_title(code): answers}, is_key=True),
        render(later) if later else None,
    )


def worksheet_script() -> str:
    """Link the script that draws the pictures, escaped for an inline script element."""
    return inline_script(ENTRY)


def _question(part: Problem) -> Document:
    return {"part": part_document(part), "lines": part.picture.lines()}


def _answer(key: ProblemKey, part: Problem, verdict: Verdict) -> Document:
    """Return the solution, and the wrong answers that reveal a misconception, which help with marking."""
    mistakes: dict[str, str] = {}
    for misconception in TYPES[key.type].levels[key.level - 1].misconceptions:
        response = part.respond_with(misconception)
        if not part.is_correct(response):
            mistakes.setdefault(part.describe(response), misconception.title)
    return {
        "arguments": f"{key.type} --level {key.level} --seed {key.seed}",
        "solution": part.describe(part.solution),
        "verdict": without_runs(verdict_document(part, verdict)) | {"next_part": None, "marking": part.marking},
        "mistakes": mistakes,
    }


def _read(path: str) -> str:
    return (data_folder("static") / path).read_text(encoding="utf-8")
