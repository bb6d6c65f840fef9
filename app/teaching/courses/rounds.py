"""The first rules, tries and hints of students in the rounds of a homework. None of them affects a grade."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from app.common.wire.understanding import NamedStudent, RoundSummary, RoundWork
from app.learning.lessons import Scenario
from app.learning.lessons.questions.repair import Repair
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.registry import Courses
from app.teaching.homework.state import Attempt


def summarize_rounds(
    courses: Courses, assignment: Assignment, labels: Mapping[str, str], language: str
) -> Iterator[RoundSummary]:
    """Yield a summary of each repair that some students have worked on. `labels` has their names by ID."""
    homework = courses.homework.session(assignment)
    if homework is None or not (rounds := homework.rounds):
        return
    translated = homework.catalogue.spoken(language).lesson(homework.state.lesson)
    # A student who began under two names has two members, and the earlier one has the first rule.
    members = {
        student: sorted((homework.state.students[each] for each in own), key=lambda each: each.began)
        for student, own in courses.homework.groups(homework, assignment, labels).items()
    }
    for scenario in (translated.scenario(each.id) for each in rounds):
        for repair in scenario.repairs.values():
            rows, mistakes = [], Counter[str]()
            for student, own in members.items():
                attempts = [each.attempts.get(scenario.id, Attempt()) for each in own]
                rules = list(dict.fromkeys(rule for each in attempts for rule in each.rules.get(repair.id, ())))
                if rules or any(each.hints for each in attempts):
                    rows.append(_work({"id": student, "label": labels[student]}, scenario, repair, rules, attempts))
                    # Later rules may be experiments. The first shows what the student believed.
                    mistakes.update(rows[-1]["mistakes"])
            if rows:
                yield {
                    "assignment": assignment.title,
                    "title": scenario.title,
                    "students": rows,
                    "mistakes": [{"says": says, "students": count} for says, count in mistakes.most_common()],
                }


def _work(
    student: NamedStudent, scenario: Scenario, repair: Repair, rules: Sequence[str], attempts: Sequence[Attempt]
) -> RoundWork:
    steps = scenario.steps[repair.first_step : repair.step + 1]
    hints = [(max(each.hints.get(step.id, 0) for each in attempts), len(step.hints)) for step in steps]
    return {
        **student,
        "first_rule": repair.describe(rules[0]) if rules else "",
        "mistakes": repair.mistakes(rules[0]) if rules else [],
        "is_first_accepted": bool(rules) and repair.is_accepted(rules[0]),
        "is_solved": any(map(repair.is_accepted, rules)),
        "tries": len(rules),
        "hints": sum(min(opened, offered) for opened, offered in hints),
        "saw_solution": any(opened > offered for opened, offered in hints),
    }
