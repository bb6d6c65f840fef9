"""The puzzles that come with the lab, one for each named goal."""

from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Final

from raft_core.analysis.goals.catalogue import GOALS

FOLDER: Final = Path(__file__).with_name("ready_made")


@cache
def ready_puzzles() -> Mapping[str, str]:
    """Return the author's file of each goal's puzzle."""
    return {name: (FOLDER / f"{name}.puzzle.raft").read_text("utf-8") for name in GOALS}
