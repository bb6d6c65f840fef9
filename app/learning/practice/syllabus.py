"""The outcomes of the course, and the problem types that practise them."""

from __future__ import annotations

from math import ceil
from typing import Final

from app.learning.practice.documents import Document
from app.learning.practice.texts import Outcomes
from raft_core.practice import TYPES, ProblemType

OUTCOMES: Final = {
    1: (Outcomes.title_1, Outcomes.summary_1),
    2: (Outcomes.title_2, Outcomes.summary_2),
    3: (Outcomes.title_3, Outcomes.summary_3),
    4: (Outcomes.title_4, Outcomes.summary_4),
    5: (Outcomes.title_5, Outcomes.summary_5),
    6: (Outcomes.title_6, Outcomes.summary_6),
}

MINUTES: Final = {
    "who-votes": (1, 1.5, 2),
    "who-can-win": (1, 1.5, 2),
    "commit-index": (1, 1.5, 2),
    "safe-to-apply": (1.5, 2, 3),
    "trace-a-write": (3, 4, 4),
    "be-the-server": (5, 6, 7),
    "find-the-bug": (2.5, 5, 6),
    "change-members": (2, 3, 5),
    "is-it-linearizable": (2, 2.5, 3),
    "retries": (1.5, 2, 2),
    "catch-up": (1.5, 2, 3),
    "quick-check": (0.5, 1.5, 1.5),
    "puzzle": (3, 4, 5),
}
"""An estimate of the minutes that one problem takes at each level. No students have been timed."""
DEFAULT_MINUTES: Final = (2.5, 2.5, 3)
LAB_ANSWERS: Final = frozenset({"who-votes", "who-can-win", "safe-to-apply", "could-this-happen"})
"""The types whose answers a student can get from the log editor, at some or all levels."""
CORE: Final = (
    ("who-votes", 1),
    ("who-can-win", 2),
    ("commit-index", 2),
    ("trace-a-write", 1),
    ("retries", 1),
    ("be-the-server", 1),
    ("what-breaks", 1),
    ("after-the-partition", 2),
    ("is-it-linearizable", 1),
    ("choose-a-read", 1),
    ("on-call", 1),
    ("choose-timeouts", 1),
)
"""The levels that cover all outcomes in about two hours. The self-test has one problem of each."""
FIRST_VERSIONS: Final = dict.fromkeys(("retries", "catch-up", "what-breaks", "choose-timeouts", "quick-check"), 2)
"""The version of the generators that added each later type. An outcome that was mastered before stays mastered."""


def syllabus_document() -> Document:
    """Return the core set, the outcomes, and the types in order with each level's rule for mastery and its time."""
    types = {name: _type_document(each) for name, each in TYPES.items()}
    core = [
        {"type": name, "title": TYPES[name].title, "level": level} | types[name]["levels"][level - 1]
        for name, level in CORE
    ]
    return {
        "core": core,
        "minutes": {
            "core": _round_to_five(sum(each["minutes"] for each in core)),
            "all": sum(level["minutes"] for each in types.values() for level in each["levels"]),
            "self_test": _round_to_five(sum(MINUTES.get(name, DEFAULT_MINUTES)[level - 1] for name, level in CORE)),
        },
        "outcomes": [
            {"number": number, "title": title(), "summary": summary()}
            for number, (title, summary) in OUTCOMES.items()
            if any(number in each.outcomes for each in TYPES.values())
        ],
        "types": list(types.values()),
    }


def _type_document(problem_type: ProblemType) -> Document:
    return {
        "name": problem_type.name,
        "title": problem_type.title,
        "summary": problem_type.summary,
        "outcomes": list(problem_type.outcomes),
        "levels": [
            {
                "summary": level.summary,
                "needed": level.needed,
                "window": level.window,
                "minutes": ceil(level.needed * minutes),
            }
            for level, minutes in zip(problem_type.levels, MINUTES.get(problem_type.name, DEFAULT_MINUTES), strict=True)
        ],
        "lab_answers": problem_type.name in LAB_ANSWERS,
        "first_version": FIRST_VERSIONS.get(problem_type.name, 1),
    }


def _round_to_five(minutes: float) -> int:
    return 5 * round(minutes / 5)
