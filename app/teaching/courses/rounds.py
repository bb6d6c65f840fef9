"""The first rules, tries and hints of students in the rounds of a homework. None of them affects a grade."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping

from app.common.wire.understanding import RoundSummary, RoundWork
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.registry import Courses
from app.teaching.homework.tries import count_tries


def summarize_rounds(
    courses: Courses, assignment: Assignment, labels: Mapping[str, str], language: str
) -> Iterator[RoundSummary]:
    """Yield a summary of each repair that some students have worked on. `labels` has their names by ID."""
    homework = courses.homework.session(assignment)
    if homework is None or not (rounds := homework.rounds):
        return
    translated = homework.catalogue.spoken(language).lesson(homework.state.lesson)
    groups = courses.homework.groups(homework, assignment, labels)
    for scenario in (translated.scenario(each.id) for each in rounds):
        for repair in scenario.repairs.values():
            rows: list[RoundWork] = [
                {"id": student, "label": labels[student], **tries}
                for student, members in groups.items()
                if (tries := count_tries((homework.state.students[each] for each in members), scenario, repair))
            ]
            # Later rules may be experiments. The first shows what the student believed.
            mistakes = Counter(says for row in rows for says in row["mistakes"])
            if rows:
                yield {
                    "assignment": assignment.title,
                    "title": scenario.title,
                    "students": rows,
                    "mistakes": [{"says": says, "students": count} for says, count in mistakes.most_common()],
                }
