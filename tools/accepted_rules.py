"""Runs the explorer against every combination of the rules that the built-in forms accept.

The stored attacks alone might miss a fault, and rules that hold alone may not hold together.
"""

from __future__ import annotations

import argparse
import sys
from collections.abc import Iterator
from itertools import product

from app.common.data import data_folder
from app.learning.lessons import Lesson, load
from app.learning.lessons.own_design import accepted_decisions, attack_design, design_of


def combinations(lesson: Lesson) -> Iterator[dict[str, str]]:
    """Yield each complete sheet, as the rule of each round."""
    keys = [f"{scenario.id}/{form.id}" for scenario, form in lesson.rounds]
    for rules in product(*(form.right_options for _, form in lesson.rounds)):
        yield dict(zip(keys, rules, strict=True))


def explore(lesson: Lesson, sheet: dict[str, str], schedules: int) -> tuple[str, bool]:
    """Return what happens to a sheet, and whether that is a fault. A clash that the finale explains is none."""
    design, accepted = design_of(lesson, sheet), accepted_decisions(lesson)
    _, waiting = attack_design(design, 0, 0, accepted)
    survived, broken = attack_design(design, 1, schedules, accepted)
    if broken is not None:
        return f"BROKEN in schedule {survived + 1}: {broken.finding.says}", True
    says = f"survives {schedules:,} schedules"
    if waiting is None:
        return says, False
    return f"{says}, but {' and '.join(waiting.clash)} clash: {waiting.finding.says}", len(waiting.clash) != 2


def main(arguments: list[str]) -> int:
    """Print a line for each combination. Return 1 if one is broken, or waits without two rules that clash."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--schedules", type=int, default=2_000, help="for each combination (default: %(default)s)")
    schedules, has_fault = parser.parse_args(arguments).schedules, False
    for lesson in (each for each in load(data_folder("lessons")).working if each.rounds):
        open_choices = [len(form.right_options) > 1 for _, form in lesson.rounds]
        for sheet in combinations(lesson):
            says, is_fault = explore(lesson, sheet, schedules)
            has_fault |= is_fault
            rules = (rule for rule, varies in zip(sheet.values(), open_choices, strict=True) if varies)
            print(f"{' '.join(rules)}: {says}", flush=True)
    return int(has_fault)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
