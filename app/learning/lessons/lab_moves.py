"""The lines of an action that let the lab play the network: `adversary 30` and `decide S1`.

Their moves depend on the run so far. They are scheduled one after another, so that the learner can watch them.
"""

from __future__ import annotations

import re
from typing import Final

from app.learning.lessons.designing import Plan
from raft_core.analysis.stalls.valence import Valence
from raft_core.ids import NOBODY, server_number
from raft_core.script import View
from raft_core.script.predicate.names import count_delivered

MOVE_US: Final = 300_000
LAB_MOVES: Final = re.compile(r"adversary (?P<total>[0-9]{1,4})|decide(?: (?P<author>S[1-9]))?")


def plan_lab_moves(line: str, view: View, now_us: int) -> Plan | None:
    """Return the timed moves for a line of an action, or None if it is ordinary Raft script."""
    found = LAB_MOVES.fullmatch(line)
    if found is None:
        return None
    if view.world.external is not None or view.world.settings.network != "manual":
        return []
    valence = Valence(view.world, view.checks)
    if found["total"]:
        moves = valence.keep_open(int(found["total"]) - count_delivered(view))
    else:
        author = server_number(found["author"]) if found["author"] else next(iter(valence.find_outcomes()), NOBODY)
        moves = valence.decide(author)
    return [(now_us + number * MOVE_US, move) for number, move in enumerate(moves, 1)]
