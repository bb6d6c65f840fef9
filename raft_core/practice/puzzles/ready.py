"""The puzzles that come with the lab, one for each named goal. They are public, so they have no model explanations."""

import re
from collections.abc import Callable, Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Final

from raft_core.analysis.goals.catalogue import GOALS
from raft_core.script.quoted_texts import in_quotes

FOLDER: Final = Path(__file__).with_name("ready_made")
_TEXT: Final = re.compile(r'\b(title|puzzle|explain)[ =]"([^"]*)"')


def ready_puzzles(translate: Callable[[str], str] = str) -> Mapping[str, str]:
    """Return the author's file of each goal's puzzle, with its title, task and question translated."""

    def replace(found: re.Match[str]) -> str:
        return found[0].partition('"')[0] + in_quotes(translate(found[2]))

    return {name: _TEXT.sub(replace, _read(name)) for name in GOALS}


def list_texts() -> Iterator[tuple[str, str]]:
    """Yield the key and the English of each text to translate."""
    for name in GOALS:
        yield from ((f"ready_puzzle.{name}.{part}", text) for part, text in _TEXT.findall(_read(name)))


@cache
def _read(name: str) -> str:
    return (FOLDER / f"{name}.puzzle.raft").read_text("utf-8")
