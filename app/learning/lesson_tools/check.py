"""The implementation of `orbital-raft lessons check`.

For each scenario, it checks that the solution meets every goal and that waiting meets none. Each question must be
asked, must not have a visible answer, and must be decided as the author states. Texts must be short enough to read
while the cluster runs, their claims must be true, and every source must exist.
"""

from __future__ import annotations

import sys
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Final

from app.learning.lesson_tools.chapter import check_chapter, check_path
from app.learning.lesson_tools.claims import ClaimChecker, misquoted_claims
from app.learning.lesson_tools.giveaways import long_answers, winning_habits
from app.learning.lesson_tools.proof import prove
from app.learning.lesson_tools.recordings import unused_recordings, wrong_recordings
from app.learning.lesson_tools.rehearsal import can_be_rehearsed, false_claims, play_detours, rehearse
from app.learning.lesson_tools.trial import IDLE_US, LessonTrial, do_nothing, solution_place, solve
from app.learning.lesson_tools.wording import old_names, style_warnings, wording, wording_of
from app.learning.lessons.error import ScriptError
from app.learning.lessons.files import FOLDER
from app.learning.lessons.load import LESSON_FILE, SCENARIO_FILE, load, misnamed
from app.learning.lessons.model import BrokenLesson, Catalogue, Lesson, ProblemSpec, Scenario, TranslationReport
from raft_core.practice import LEVELS, TYPES, ProblemKey, with_topic
from raft_core.text import printable

_SECOND: Final = 1_000_000
BY_WAITING: Final = "; make the goal depend on something that only the learner does, such as a cut, a crash or a write"
"""The advice for a goal that is met by waiting."""


@dataclass(slots=True)
class ScenarioReport:
    """The results for a scenario: the checks that passed, the problems and the warnings."""

    scenario: Scenario
    facts: list[str] = field(default_factory=list)
    problems: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)


def main(folder: Path, say: Callable[[str], None] | None = None, only: str | None = None) -> int:
    """Check the lessons in a folder and print the results. Return 1 if there are problems, and 0 otherwise.

    To check a single lesson or scenario, pass its name as `only`, or pass its folder.
    """
    tell = say if say is not None else _print
    folder, only = locate(folder, only)
    try:
        catalogue = load(folder)
    except FileNotFoundError as error:
        tell(str(error))
        return 1
    for place in misnamed(folder):
        tell(f"{place} is left out: its name has to be a number and small letters, such as 05-an-election")
    if not catalogue.lessons:
        tell(f"no lesson in {folder}; a folder such as 01-first-steps with lesson.md makes one")
        return 1
    lessons = [chosen for lesson in catalogue.lessons if (chosen := select(lesson, only)) is not None]
    if not lessons:
        names = [scenario.id for lesson in catalogue.working for scenario in lesson.scenarios]
        tell(f"no lesson or scenario is called {only!r}; scenarios are {', '.join(names)}")
        for broken in catalogue.broken:
            tell(f"{broken.folder.name} cannot be read: {broken.reasons[0]}")
        return 1
    found = sum((_tell_lesson(lesson, catalogue, tell) for lesson in lessons), Counter[str]())
    scenarios = [scenario for lesson in lessons if isinstance(lesson, Lesson) for scenario in lesson.scenarios]
    counts = [_many(len(lessons), "lesson"), _many(len(scenarios), "scenario"), *_tasks(scenarios)]
    verdict = _many(found["problem"], "problem") if found["problem"] else "all right"
    warned = f", {_many(found['warning'], 'warning')}" if found["warning"] else ""
    tell(f"{', '.join(counts)}: {verdict}{warned}")
    return 1 if found["problem"] else 0


def locate(folder: Path, only: str | None) -> tuple[Path, str | None]:
    """Return the folder of lessons and the name to select in it, also for the folder of a lesson or a scenario."""
    for file in (SCENARIO_FILE, LESSON_FILE):
        if (folder / file).is_file() and (named := FOLDER.fullmatch(folder.resolve().name)):
            folder, only = folder.resolve().parent, only or named[2]
    return folder, only


def select(lesson: Lesson | BrokenLesson, only: str | None) -> Lesson | BrokenLesson | None:
    """Return the lesson with only the selected scenarios, or None if there are none."""
    if only in (None, lesson.id):
        return lesson
    if isinstance(lesson, BrokenLesson):
        return None
    scenarios = tuple(scenario for scenario in lesson.scenarios if scenario.id == only)
    return replace(lesson, scenarios=scenarios, translations={}, reports=(), rubric={}) if scenarios else None


def check_lesson(lesson: Lesson) -> list[str]:
    """Return the problems of a lesson's own texts, translations and rubric, without those of its scenarios."""
    return [*wording_of(lesson), *_wrong_translations(lesson), *_wrong_rubric(lesson)]


def check_scenario(scenario: Scenario, lesson: Lesson) -> ScenarioReport:
    """Run all checks on a scenario."""
    report = ScenarioReport(
        scenario, warnings=[*style_warnings(scenario), *long_answers(scenario), *unused_recordings(scenario)]
    )
    (report.problems if scenario.run is None else report.warnings).extend(wording(scenario, lesson.works))
    report.problems.extend(wrong_recordings(scenario))
    report.problems.extend(misquoted_claims(scenario))
    report.problems.extend(unknown_challenge(scenario))
    # Learners see the run that the actions produce. The solution replaces it if the text has no actions.
    claims = None if can_be_rehearsed(scenario) else ClaimChecker(scenario)
    try:
        trial = play_detours(solve(scenario, claims=claims))
    except ScriptError as error:
        report.problems.append(str(error))
        return report
    _solution(trial, report)
    for question in scenario.questions:
        problem, fact = prove(question, trial)
        if not problem and question.points and trial.progress.asked(question.id) is None:
            problem = " is asked only before a rewind, and only the last branch is graded; give it points: 0"
        (report.problems if problem else report.facts).append(f"question {question.id}{problem or fact}")
    if scenario.run is None:
        _idle(scenario, trial, report)
    _as_written(report)
    if claims is not None:
        report.problems += false_claims(trial, claims)
    if not report.problems and (count := sum(len(step.claims) for step in scenario.steps)):
        report.facts.append(f"{_many(count, 'claim')}: true when shown")
    return report


def unknown_challenge(scenario: Scenario) -> Iterator[str]:
    """Yield a problem for each unknown type, level or topic in the scenario's challenge, exercise or reading."""
    in_sections = ((f"path.md: problem {section.id}", section.question) for section in scenario.reading)
    for key, challenge in (("challenge", scenario.challenge), ("exercise", scenario.exercise), *in_sections):
        if isinstance(challenge, ProblemSpec):
            yield from (f"{key}: {problem}" for problem in _unknown_parts(challenge))


def _unknown_parts(challenge: ProblemSpec) -> Iterator[str]:
    if challenge.type not in TYPES:
        yield f"there is no problem type {challenge.type!r}; the types are {', '.join(TYPES)}"
    elif challenge.level not in LEVELS:
        yield f"there is no level {challenge.level}; the levels are {', '.join(map(str, LEVELS))}"
    elif challenge.topic:
        try:
            with_topic(ProblemKey(challenge.type, challenge.level, 0), challenge.topic)
        except ValueError as error:
            yield str(error)


def _as_written(report: ScenarioReport) -> None:
    """Check that following the text, with pauses, meets the goals."""
    scenario = report.scenario
    if not can_be_rehearsed(scenario):
        return
    problems = list(rehearse(scenario))
    report.problems += problems
    if not problems:
        count = sum(len(step.acts) for step in scenario.steps)
        report.facts.append(f"following the text, {_many(count, 'action')} with pauses: every goal is met")


def _solution(trial: LessonTrial, report: ScenarioReport) -> None:
    failure = trial.outcome.failure if trial.outcome is not None else None
    if failure is not None:
        place = solution_place(report.scenario, failure.place)
        report.problems.append(f"{place}: '{failure.directive}' {failure.says}")
    for goal in report.scenario.goals:
        mark = trial.progress.mark(goal.id)
        if mark.met_at is not None and mark.met_at_us is not None:
            # The branch that tests a repair skips the attack, each of whose steps ended where the next began.
            met_at = trial.began.get(goal.step + 1) if goal.step in trial.attacks else mark.met_at
            report.facts.append(f"goal {goal.id}: met at {_clock(mark.met_at_us)}, event {met_at}")
            if goal.after is None and goal.mode == "eventually" and trial.began.get(goal.step) == met_at:
                report.problems.append(f"goal {goal.id} is met as soon as its step begins: there is nothing to do")
        elif mark.lost_at is not None:
            report.problems.append(f"the solution breaks goal {goal.id} at event {mark.lost_at}")
        else:
            held = (
                f": at the end, {mark.holding} of its {len(goal.parts)} parts are true" if len(goal.parts) > 1 else ""
            )
            report.problems.append(f"the solution does not meet goal {goal.id}{held}")
        if goal.missed and mark.missed_at is not None:
            when = f"at event {mark.missed_at} of the solution"
            report.problems.append(f"goal {goal.id} counts as missed {when}, because its missed is true there")


def _idle(scenario: Scenario, trial: LessonTrial, report: ScenarioReport) -> None:
    """Check that waiting meets no goal and completes no step."""
    idle = do_nothing(scenario)
    met = [goal.id for goal in scenario.goals if idle.progress.mark(goal.id).met]
    if met:
        report.problems.append(f"doing nothing for {_clock(IDLE_US)} meets {', '.join(met)}{BY_WAITING}")
    for at, position in trial.began.items():
        if not any(goal.required for goal in scenario.steps[at].goals):
            continue
        waited = do_nothing(scenario, trial.attacks.get(at, trial), position).progress if at else None
        if waited is not None and waited.step > at:
            goals = ", ".join(goal.id for goal in scenario.steps[at].goals if waited.mark(goal.id).met)
            report.problems.append(
                f"step {scenario.steps[at].id} completes on its own: waiting meets {goals}{BY_WAITING}"
            )
    report.facts.append(f"doing nothing for {_clock(IDLE_US)}: {', '.join(met) if met else 'no goal'} is met")


def _wrong_rubric(lesson: Lesson) -> list[str]:
    """Return the problems of the rubric in a lesson's front matter."""
    from app.learning.judging.compile import assignment_of
    from app.learning.judging.rubric import RubricError

    try:
        assignment_of(lesson)
    except RubricError as error:
        return [f"lesson.md: its rubric: {error}"]
    return []


def _tell_lesson(lesson: Lesson | BrokenLesson, catalogue: Catalogue, tell: Callable[[str], None]) -> Counter[str]:
    """Check a lesson, print the results, and count its problems and warnings."""
    tell(f"{lesson.folder.name}: {lesson.title}")
    if isinstance(lesson, BrokenLesson):
        for reason in lesson.reasons:
            tell(f"  BROKEN  {reason}")
        return Counter(problem=len(lesson.reasons))
    chapter_problems, chapter_translations = check_chapter(lesson, catalogue)
    path_problems, path_translations = check_path(lesson, catalogue)
    problems = [*_missing_prerequisites(lesson, catalogue), *check_lesson(lesson), *chapter_problems, *path_problems]
    for problem in problems:
        tell(f"  WRONG   {problem}")
    warnings = [*_only_in_translations(lesson, style_warnings), *winning_habits(lesson)]
    for warning in warnings:
        tell(f"  WARNING {warning}")
    for translation in (*lesson.reports, *chapter_translations, *path_translations):
        if not translation.problem:
            tell(f"  {_state_of(translation)}")
    for scenario in lesson.scenarios:
        report = check_scenario(scenario, lesson)
        # This reads the files, which a draft does not have on disk.
        report.warnings += old_names(scenario)
        counts = ", ".join([_many(len(scenario.steps), "step"), *_tasks([scenario])])
        tell(f"  {scenario.folder.name}: {scenario.title} ({counts}, {scenario.minutes} min)")
        for fact in report.facts:
            tell(f"    ok      {fact}")
        for problem in report.problems:
            tell(f"    WRONG   {problem}")
        for warning in report.warnings:
            tell(f"    WARNING {warning}")
        problems += report.problems
        warnings += report.warnings
    return Counter(problem=len(problems), warning=len(warnings))


def _missing_prerequisites(lesson: Lesson, catalogue: Catalogue) -> Iterator[str]:
    known = {other.id for other in catalogue.lessons}
    for prerequisite in lesson.prerequisites:
        if prerequisite not in known:
            there = ", ".join(sorted(known))
            yield f"lesson.md: the prerequisite {prerequisite!r} is not a lesson; lessons are {there}"


def _wrong_translations(lesson: Lesson) -> Iterator[str]:
    """Yield the errors that make a translation unusable, and its wording problems."""
    for report in lesson.reports:
        if report.problem:
            yield report.problem
    yield from _only_in_translations(lesson, lambda scenario: wording(scenario, lesson.works))


def _only_in_translations(lesson: Lesson, check: Callable[[Scenario], Iterator[str]]) -> Iterator[str]:
    """Yield the messages of `check` that apply to a translation but not to the original."""
    for tag, translation in lesson.translations.items():
        for scenario, original in zip(translation.scenarios, lesson.scenarios, strict=True):
            known = set(check(original))
            for problem in check(scenario):
                if problem not in known:
                    yield f"{scenario.folder.name} in {tag}: {problem}"


def _state_of(report: TranslationReport) -> str:
    """Return a translation's status line. Missing or stale texts fall back to English, so they are not errors."""
    lacks = [
        f"{name}: {', '.join(paths)}" for name, paths in (("missing", report.missing), ("stale", report.stale)) if paths
    ]
    return f"LACKS   {report.file}: {'; '.join(lacks)}" if lacks else f"ok      {report.file} is complete"


def _tasks(scenarios: list[Scenario]) -> tuple[str, str]:
    """Format the number of goals and of questions in the scenarios."""
    goals = sum(len(scenario.goals) for scenario in scenarios)
    return _many(goals, "goal"), _many(sum(len(scenario.questions) for scenario in scenarios), "question")


def _many(count: int, what: str) -> str:
    return f"{count} {what}{'' if count == 1 else 's'}"


def _clock(time_us: int) -> str:
    return f"{time_us / _SECOND:.1f} s"


def _print(line: str) -> None:
    sys.stdout.write(printable(line) + "\n")
