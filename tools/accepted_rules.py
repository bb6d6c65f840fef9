"""Runs the explorer against each rule that a built-in form accepts. The stored attacks alone might miss a fault."""

from __future__ import annotations

import argparse
import sys
from dataclasses import replace
from functools import cache

from app.common.data import data_folder
from app.learning.lessons import load
from app.learning.lessons.own_design import Decision, attack_design, design_of


@cache
def explore(decision: Decision, schedules: int) -> str:
    """Return what breaks a rule, or "". Many rounds accept plain Raft, which the cache explores only once."""
    survived, broken = attack_design([decision], 0, schedules)
    return f"BROKEN in schedule {survived}: {broken.finding.says}" if broken else ""


def main(arguments: list[str]) -> int:
    """Print a line for each form and each accepted rule. Return 1 if one of those breaks."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--schedules", type=int, default=5_000, help="for each rule (default: %(default)s)")
    schedules, is_broken = parser.parse_args(arguments).schedules, False
    for lesson in load(data_folder("lessons")).working:
        for number, (scenario, form) in enumerate(lesson.rounds):
            print(f"{scenario.id}: {len(list(form.rules()))} combinations, {len(form.right_options)} accepted")
            for rule in form.right_options:
                decision = design_of(lesson, {f"{scenario.id}/{form.id}": rule})[number]
                found = explore(replace(decision, scenario=""), schedules)
                is_broken |= bool(found)
                print(f"  {rule}: {found or f'survives {schedules:,} schedules'}", flush=True)
    return int(is_broken)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
