"""`orbital-raft bench --lamps`: the time that the game on FLP takes from the server."""

from collections.abc import Callable
from functools import partial
from statistics import median
from time import process_time
from typing import Final

from app.lab.live.lamps import lamps_field
from app.learning.lessons.lab_moves import plan_lab_moves
from raft_core.analysis.stalls.valence import Valence
from raft_core.script import View, parse
from raft_core.session import Session

ROUNDS: Final = 5


def main() -> int:
    """Let the adversary play, and print the time of each answer at every state on its way."""
    session = Session(parse("cluster S1 S2 S3 network=manual timers=manual fsync=0us").scenario)
    branch = session.main
    times_ms: dict[str, list[float]] = {}
    for _ in range(ROUNDS):
        for move in list(Valence(session.world(branch), session.checks(branch)).keep_open(1_000)):
            session.intervene(branch, move)
            view = View(session.world(branch), session.checks(branch))
            answers: dict[str, Callable[[], object]] = {
                "the lamps and their warning": partial(lamps_field, view.world, view.checks),
                "Show how": partial(plan_lab_moves, "decide", view, 0),
                "the adversary's longest plan": partial(plan_lab_moves, "adversary 9999", view, 0),
            }
            for name, answer in answers.items():
                began = process_time()
                answer()
                times_ms.setdefault(name, []).append((process_time() - began) * 1_000)
    print(f"{f'processor time in ms, {branch.last_position} states':<36}{'median':>8}{'slowest':>9}")
    for name, times in times_ms.items():
        print(f"{name:<36}{median(times):>8.1f}{max(times):>9.1f}")
    return 0
