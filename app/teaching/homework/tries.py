"""The rules that a student has tried in a round, and the hints that they have opened."""

from __future__ import annotations

from collections.abc import Iterable

from app.common.wire.understanding import RoundTries
from app.learning.lessons import Scenario
from app.learning.lessons.questions.repair import Repair
from app.teaching.homework.state import Attempt, Student


def count_tries(members: Iterable[Student], scenario: Scenario, repair: Repair) -> RoundTries | None:
    """Summarize the work of one student's members, or return None if they have no rules or hints yet."""
    # A student who began under two names has two members, and the earlier one has the first rule.
    attempts = [each.attempts.get(scenario.id, Attempt()) for each in sorted(members, key=lambda each: each.began)]
    rules = list(dict.fromkeys(rule for each in attempts for rule in each.rules.get(repair.id, ())))
    if not rules and not any(each.hints for each in attempts):
        return None
    steps = scenario.steps[repair.first_step : repair.step + 1]
    hints = [(max(each.hints.get(step.id, 0) for each in attempts), len(step.hints)) for step in steps]
    return {
        "first_rule": repair.describe(rules[0]) if rules else "",
        "mistakes": repair.mistakes(rules[0]) if rules else [],
        "is_first_accepted": bool(rules) and repair.is_accepted(rules[0]),
        "is_solved": any(map(repair.is_accepted, rules)),
        "tries": len(rules),
        "hints": sum(min(opened, offered) for opened, offered in hints),
        "saw_solution": any(opened > offered for opened, offered in hints),
    }
