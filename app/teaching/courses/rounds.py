"""The first rules, tries and hints of students in the rounds of a homework. None of them affects a grade."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain
from time import monotonic
from typing import Final

from app.common.wire.understanding import RoundSummary, RoundWork
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.registry import Courses
from app.teaching.homework.session import HomeworkSession
from app.teaching.homework.tries import count_tries, has_unread_rules, read_earlier_rules

READING_S: Final = 5.0
"""The time that one request may spend on reading rules from rooms. The next request continues."""


async def summarize_rounds(
    courses: Courses, assignments: Iterable[Assignment], labels: Mapping[str, str], language: str
) -> list[RoundSummary]:
    """Return a summary of each repair that some students have worked on. `labels` has their names by ID."""
    deadline, summaries = monotonic() + READING_S, list[RoundSummary]()
    for assignment in list(assignments):
        if (homework := courses.homework.session(assignment)) is None or not homework.rounds:
            continue
        members = chain(*courses.homework.groups(homework, assignment, labels).values())
        for member in [homework.state.students[each] for each in members]:
            if monotonic() < deadline:
                await read_earlier_rules(homework, member)
        summaries += _summarize(homework, courses.homework.groups(homework, assignment, labels), labels, language)
    return summaries


def _summarize(
    homework: HomeworkSession, groups: Mapping[str, Sequence[str]], labels: Mapping[str, str], language: str
) -> Iterator[RoundSummary]:
    translated = homework.catalogue.spoken(language).lesson(homework.state.lesson)
    members = {student: [homework.state.students[each] for each in own] for student, own in groups.items()}
    for scenario in (translated.scenario(each.id) for each in homework.rounds):
        unread = {student for student, own in members.items() if any(has_unread_rules(each, scenario) for each in own)}
        for repair in scenario.repairs.values():
            rows: list[RoundWork] = [
                {"id": student, "label": labels[student], **tries}
                for student, own in members.items()
                if student not in unread and (tries := count_tries(own, scenario, repair))
            ]
            # Later rules may be experiments. The first shows what the student believed.
            mistakes = Counter(says for row in rows for says in row["mistakes"])
            if rows or unread:
                yield {
                    "assignment": homework.state.settings.title,
                    "title": scenario.title,
                    "students": rows,
                    "mistakes": [{"says": says, "students": count} for says, count in mistakes.most_common()],
                    "unread": len(unread),
                }
