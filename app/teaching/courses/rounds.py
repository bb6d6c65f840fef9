"""The first rules, tries and hints of students in the rounds of a homework. None of them affects a grade."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain
from time import monotonic
from typing import Final

from app.common.wire.understanding import CommonMistake, RoundSummary, RoundWork
from app.learning.judging.verdicts import readable
from app.learning.lessons import Scenario
from app.learning.lessons.questions.repair import Repair
from app.learning.lessons.repair_attacks import attack_script
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.registry import Courses
from app.teaching.homework.session import HomeworkSession
from app.teaching.homework.tries import count_tries, different_rules, has_unread_rules, read_earlier_rules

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
            first = [rule for own in members.values() for rule in different_rules(own, scenario, repair)[:1]]
            if rows or unread:
                yield {
                    "assignment": homework.state.settings.title,
                    "title": scenario.title,
                    "students": rows,
                    "mistakes": _common_mistakes(scenario, repair, first),
                    "unread": len(unread),
                }


def _common_mistakes(scenario: Scenario, repair: Repair, rules: Iterable[str]) -> list[CommonMistake]:
    mistakes = [mistake for rule in rules for mistake in repair.mistakes(rule)]
    examples = {mistake.says: mistake for mistake in reversed(mistakes)}
    return [
        {
            "says": says,
            "students": count,
            "why": readable(examples[says].why, {}),
            "script": attack_script(scenario, repair, examples[says].rule),
        }
        for says, count in Counter(mistake.says for mistake in mistakes).most_common()
    ]
