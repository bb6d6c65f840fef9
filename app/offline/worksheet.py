"""Printable worksheets of practice problems, and their answer keys. Each is one HTML file that needs no server."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from hashlib import sha256
from typing import Final

from app.assets.linker import link_standalone
from app.data import data_folder
from app.languages import ENGLISH, Languages
from app.practice.documents import Document, part_document, verdict_document
from app.templates import Templates, TranslatedTexts
from raft_core.phrase import Text, Texts
from raft_core.practice import TYPES, Problem, ProblemKey, Verdict, pose, solve

ENTRY: Final = "practice/page/worksheet.js"


class WorksheetTexts(Texts):
    """The headings and labels of a worksheet and its key."""

    title = Text("Raft worksheet {code}")
    key_title = Text("Raft worksheet {code}: answer key")
    name = Text("Name")
    heading = Text("{number}. {title}")
    follow_up = Text("follow-up, not on the worksheet")
    reasons = Text("Answer and reasons")
    answer = Text("Answer: {answer}")
    mistakes = Text("Typical wrong answers")
    mistake = Text("“{rule}”: {answer}")


@dataclass(frozen=True)
class Worksheet:
    """The HTML of a worksheet and of its answer key."""

    problems: str
    answers: str


def create_worksheet(keys: Sequence[ProblemKey]) -> Worksheet:
    """Generate the problems and render both pages.

    The worksheet contains neither answers nor seeds, so it can be handed out as a file. A later part of a problem shows
    the answer to the one before, so only the key has later parts. A short code on both pages tells versions apart.
    """
    problems: list[Document] = []
    answers: list[Document] = []
    for number, key in enumerate(keys, 1):
        parts = solve(pose(key))
        heading: Document = {"title": TYPES[key.type].title}
        problems.append(heading | _question(parts[0][0]) | {"number": str(number)})
        for position, (part, verdict) in enumerate(parts):
            label = f"{number}{chr(ord('a') + position)}" if position else str(number)
            place = {"number": label, "later": position > 0}
            answers.append(heading | place | _question(part) | _answer(key, part, verdict))
    code = sha256("".join(each["part"]["digest"] for each in problems).encode()).hexdigest()[:4].upper()
    templates = Templates(data_folder("templates"), Languages(data_folder("templates") / "words"))
    shared = {
        "code": code,
        "sheet": TranslatedTexts(WorksheetTexts, ENGLISH),
        "script": worksheet_script(),
        "style": lambda name: _read(f"css/{name}.css"),
    }
    return Worksheet(
        templates.text("worksheet.html", ENGLISH, items=problems, is_key=False, **shared),
        templates.text("worksheet.html", ENGLISH, items=answers, is_key=True, **shared),
    )


def worksheet_script() -> str:
    """Link the script that draws the pictures, escaped for an inline script element."""
    code = link_standalone(lambda path: _read(f"js/{path}"), [ENTRY]).code
    return re.sub(r"<(?=/script|!--)", r"\\x3c", code, flags=re.IGNORECASE)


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
        "verdict": verdict_document(part, verdict) | {"demonstrations": [], "next_part": None},
        "mistakes": mistakes,
    }


def _read(path: str) -> str:
    return (data_folder("static") / path).read_text(encoding="utf-8")
