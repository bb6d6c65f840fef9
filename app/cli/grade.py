"""`orbital-raft grade`: replays traces and scores their goals and questions."""

from __future__ import annotations

import argparse
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Final

from app.cli.argument_types import whole_number
from app.cli.dask_option import add_dask_option, pool_of
from app.cli.files import ExpandPatterns, FileError, print_error
from app.cli.grade_choices import LAYOUTS, ChoiceNeededError, add_choice_options, ask_for, choices_of
from app.cli.grade_outputs import add_output_options, check_output_options, gradebook_people, write_grades
from app.cli.grade_puzzle import (
    add_marking_options,
    add_puzzle_option,
    grade_puzzle_runs,
    puzzle_choices,
    puzzle_warnings,
)
from app.cli.keys import add_key_options, key_of, local_key
from app.cli.progress import ProgressBar
from app.cli.table_files import add_encoding_option, roster_in, text_encoding

if TYPE_CHECKING:
    from app.learning.judging.assignment import GradedLesson
    from app.learning.judging.compile import NamedRevisions
    from app.learning.judging.results import Result
    from app.learning.lessons import Catalogue, Lesson
    from app.learning.lessons.history import LessonHistory
    from app.teaching.grading.choices import Choices
    from app.teaching.grading.lecture import LectureGrading
    from app.teaching.grading.sources import Inventory, Source
    from app.teaching.grading.submissions import ClassGrades, Submissions

BAD_INPUT: Final = 2


def register(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Add the `grade` subcommand."""
    parser = commands.add_parser(
        "grade",
        help="score traces of a lesson or a puzzle",
        description=(
            "Replays each trace, and scores its goals and questions and the student's answers to generated problems. "
            "Signatures are checked with this computer's key, unless you give another. If it's unclear whose a file is "
            "or what unverified work earns, the command writes nothing and names the option to add. Exit code 0: "
            "graded, 2: bad input; readable files are still graded."
        ),
    )
    parser.add_argument(
        "traces", metavar="TRACE", nargs="+", action=ExpandPatterns, help="files, folders or zip archives of traces"
    )
    parser.add_argument("--lesson", metavar="ID", help="grade traces of this lesson only (of any)")
    parser.add_argument(
        "--from", dest="layout", choices=LAYOUTS, help="how the files are arranged (found from their names, if clear)"
    )
    add_puzzle_option(parser)
    add_marking_options(parser)
    add_choice_options(parser)
    add_output_options(parser)
    add_lesson_options(parser)
    parser.add_argument(
        "--lesson-points", action="store_true", help="grade a lecture's or homework's export by whole lessons"
    )
    add_key_options(parser)
    parser.add_argument("--names", action="store_true", help="show students' names instead of pseudonyms")
    parser.add_argument("--roster", metavar="FILE", type=Path, help="CSV: participant,name,id,login,email of students")
    add_encoding_option(parser)
    parser.add_argument(
        "--zip-encoding", type=text_encoding, default="utf-8", metavar="NAME", help="that of names in archives (UTF-8)"
    )
    parser.add_argument(
        "--tests", action="store_true", help="grade your own reports of `orbital-raft test --json`, one per student"
    )
    parser.add_argument(
        "--workers", type=whole_number(1, 64), default=0, metavar="N", help="processes (all processors)"
    )
    add_dask_option(parser)
    parser.set_defaults(execute=execute)


def execute(chosen: argparse.Namespace) -> int:
    """Run the command and return its exit code."""
    from app.learning.judging.rubric import RubricError
    from app.teaching.grading.naming import RosterError
    from app.teaching.grading.sources import SourceError

    try:
        return _grade(chosen)
    except (FileError, SourceError, RosterError) as trouble:
        print_error(f"orbital-raft: {trouble}")
    except ChoiceNeededError as needed:
        print_error("orbital-raft: no grades were written.")
        ask_for(*needed.args)
    except RubricError as error:
        print_error(f"orbital-raft: {chosen.rubric or 'the rubric of the lesson'}: {error}")
    return BAD_INPUT


def _grade(chosen: argparse.Namespace) -> int:
    _check_options(chosen)
    key = key_of(chosen) or local_key()
    roster = roster_in(chosen.roster, chosen.encoding)
    gradebook = gradebook_people(chosen)
    submissions = _find(chosen, key) if chosen.puzzle is None else grade_puzzle_runs(chosen)
    choices = puzzle_choices(chosen, submissions, choices_of(chosen, submissions.assignments))

    def grade(found: Submissions) -> ClassGrades:
        grades = found.grades(choices, key, roster, gradebook, with_names=chosen.names)
        if error := grades.name_error:
            raise FileError(f"{error} Or add --zip-encoding, such as gbk (China) or cp850 (Western Europe).")
        if needed := [each for each in grades.open_choices if each.prevents(chosen.form)]:
            raise ChoiceNeededError(needed, found.handed_in)
        return grades

    if not chosen.tests and submissions.puzzle is None:
        # Ask before the replays, which take a minute for a large class.
        grade(_read(submissions, key))
        submissions = _replay(chosen, submissions, choices, key)
    grades = grade(submissions)
    write_grades(chosen, grades, submissions.sources)
    for warning in (*_warnings(chosen, grades), *puzzle_warnings(grades, choices)):
        print_error(warning)
    ask_for(grades.open_choices, submissions.handed_in)
    unreadable = [result for result in submissions.results if result.status == "unreadable"]
    for result in unreadable:
        print_error(f"{result.file} cannot be read: {result.reason}")
    graded = any(result.verified or result.status == "not_verified" for result in grades.book.results)
    return 0 if (graded or submissions.lecture) and not unreadable else BAD_INPUT


def _find(chosen: argparse.Namespace, key: bytes | None) -> Submissions:
    """Find the traces and their assignments. With --tests, also read the reports."""
    from app.teaching.grading.sources import take_inventory
    from app.teaching.grading.submissions import Submissions
    from app.teaching.grading.work import named_revisions

    inventory = take_inventory(chosen.traces, chosen.zip_encoding)
    lecture = _lecture_in(inventory, chosen, key)
    if lecture is not None:
        assignments = lecture.assignments
    else:
        assignments = stages_for(chosen) if chosen.tests else assignments_for(chosen, named_revisions(inventory.traces))
    for name in inventory.passed_over:
        print_error(f"{name} is not a trace, so it is not graded")
    # An export can have points for generated problems without having any trace.
    if not inventory.traces and lecture is None:
        raise FileError(f"no trace is in {', '.join(chosen.traces)}; traces end in .trace.jsonl")
    if not chosen.tests:
        return Submissions(inventory, assignments, lecture)
    inventory.traces, results = _reports(inventory.traces, next(iter(assignments.values())))
    return Submissions(inventory, assignments, None, results)


def _read(submissions: Submissions, key: bytes | None) -> Submissions:
    """Return the submissions with their signatures checked, which is enough to find the open choices."""
    from app.teaching.grading.attempts import exercises_by_scenario, judge_file
    from app.teaching.grading.judge import Grader
    from app.teaching.grading.texts import Grades
    from app.teaching.grading.work import read_all

    inventory, exercises = submissions.inventory, exercises_by_scenario(submissions.assignments)
    attempts = {file: judge_file(exercises, key, file, only_signatures=True) for file in inventory.with_attempts}
    results = read_all(Grader({}, key), inventory.traces)
    if any(each.reason == Grades.needs_puzzle() for each in results) and not any(each.lesson for each in results):
        raise FileError("these are runs of a puzzle, and grading them needs the puzzle's file: add --puzzle FILE")
    return replace(submissions, results=results, attempts=attempts)


def _replay(chosen: argparse.Namespace, submissions: Submissions, choices: Choices, key: bytes | None) -> Submissions:
    """Replay the traces, and judge the attempts at generated problems."""
    from app.teaching.grading.attempts import exercises_by_scenario, judge_files
    from app.teaching.grading.judge import Grader
    from app.teaching.grading.work import grade_all

    inventory, assignments = submissions.inventory, submissions.assignments
    grader = Grader(assignments, key, chosen.lesson, detailed=chosen.form == "html", defers_signatures=True)
    with pool_of(chosen) as pool, ProgressBar("traces") as bar:
        results = grade_all(grader, inventory.traces, pool.workers, bar.update, pool.executor)
    files = inventory.with_attempts if choices.problem_percent else []
    attempts = judge_files(exercises_by_scenario(choices.apply(assignments)), key, files, chosen.workers)
    return replace(submissions, results=results, attempts=attempts)


def _warnings(chosen: argparse.Namespace, grades: ClassGrades) -> Iterator[str]:
    """Yield the reasons to doubt the grades, which a file for a learning platform has no place for."""
    from app.teaching.grading.formats.tables import book_notes
    from app.teaching.grading.texts import Grades

    book = grades.book
    # The table ends with these notes, and every stage of a test report has one.
    if chosen.form != "table" and not chosen.tests:
        loose = tuple((student, result) for student, result in book.loose if result.reason != Grades.presented())
        yield from book_notes(replace(book, loose=loose), grades.naming)
    yield from grades.same_file_notes
    yield from grades.problem_notes
    yield from grades.ambiguity_notes
    if grades.owned.sorting.ambiguities:
        yield "To join or separate students, give each a folder of their own, or use the page Grade traces."


def _lecture_in(inventory: Inventory, chosen: argparse.Namespace, key: bytes | None) -> LectureGrading | None:
    """Return the grading that came with the export of a lecture or homework, unless an option replaces it."""
    from app.teaching.grading.lecture import find_grading
    from app.teaching.grading.sources import SourceError

    try:
        lecture = find_grading(inventory, key)
    except SourceError as error:
        print_error(f"{inventory.gradings[0].name} is ignored, and the lessons' own points apply: {error}")
        return None
    if lecture is None or not lecture.assignments:
        return None
    is_replaced = any((chosen.rubric, chosen.scenarios, chosen.revision, chosen.lessons_dir, chosen.lesson_points))
    if chosen.tests or is_replaced or chosen.lesson not in (None, *lecture.assignments):
        # An export has the points for problems only in its grading, and no answers to grade again.
        chosen.problems = chosen.problems or 0
        return None
    if chosen.problems is not None:
        print_error(f"--problems is ignored, because {inventory.gradings[0].name} has the points for problems")
    return lecture if chosen.lesson is None else lecture.only(chosen.lesson)


def stages_for(chosen: argparse.Namespace) -> Mapping[str, GradedLesson]:
    """Return the assignment for `orbital-raft test` reports. Raises FileError and RubricError."""
    from app.learning.judging.compile import rubric_in
    from app.teaching.grading.stages import LESSON, assignment_of_stages

    try:
        return {LESSON: assignment_of_stages(rubric_in(chosen.rubric) if chosen.rubric is not None else None)}
    except OSError as error:
        raise FileError(str(error)) from None


def _reports(sources: Sequence[Source], assignment: GradedLesson) -> tuple[list[Source], list[Result]]:
    """Grade test reports, and return parallel lists of sources and results with one entry per stage."""
    from app.learning.judging.results import Result
    from app.teaching.grading.sources import SourceError
    from app.teaching.grading.stages import grade_report

    found: list[tuple[Source, Result]] = []
    for source in sources:
        try:
            found += [(source, result) for result in grade_report(assignment, source.name, source.read())]
        except SourceError as error:
            found.append((source, Result(source.name, "unreadable", str(error))))
    return [source for source, _ in found], [result for _, result in found]


def add_lesson_options(parser: argparse.ArgumentParser) -> None:
    """Add the options that `assignments_for` reads."""
    parser.add_argument("--lessons-dir", metavar="DIR", type=Path, help="folder of lessons (the built-in ones)")
    parser.add_argument(
        "--rubric", metavar="FILE", type=Path, help="points and lateness, as YAML or JSON (the lesson's)"
    )
    parser.add_argument(
        "--revision",
        metavar="ID",
        help="judge every trace by this revision of the lesson, or by 'current' (the one it was recorded with)",
    )


def assignments_for(chosen: argparse.Namespace, named: NamedRevisions | None = None) -> Mapping[str, GradedLesson]:
    """Return the assignments selected by the options, by lesson. Raises FileError and RubricError.

    With `named`, they have only the lessons and revisions that those traces need.
    """
    from app.learning.judging.compile import assignment_of, assignments_of, rubric_in
    from app.storage import JournalError

    try:
        rubric = rubric_in(chosen.rubric) if chosen.rubric is not None else None
        catalogue = _catalogue_for(chosen, named or {})
        if rubric is not None and chosen.lesson is None and len(catalogue.working) > 1:
            raise FileError("a rubric is for one lesson; name it with --lesson")
        history = history_in(chosen.data_dir, catalogue)
        if chosen.revision is None:
            return assignments_of(catalogue, chosen.lesson, rubric, history, named)
        if chosen.lesson is None:
            raise FileError("a revision belongs to one lesson; name it with --lesson")
        return {chosen.lesson: assignment_of(_revision(history, chosen.lesson, chosen.revision), rubric)}
    except KeyError as error:
        raise FileError(f"--lesson: {error.args[0]}") from None
    except (OSError, JournalError) as error:
        raise FileError(str(error)) from None


def _catalogue_for(chosen: argparse.Namespace, named: NamedRevisions) -> Catalogue:
    """Load the lessons that are graded. If one is missing, load all, because the error message lists them."""
    from app.common.data import data_folder
    from app.learning.lessons import load

    folder = chosen.lessons_dir or data_folder("lessons")
    # A rubric without --lesson is allowed only if the folder has a single lesson.
    wanted = {chosen.lesson} if chosen.lesson is not None else set() if chosen.rubric else set(named)
    catalogue = load(folder, only=wanted)
    return catalogue if wanted and wanted == {each.id for each in catalogue.working} else load(folder)


def history_in(data_dir: Path | None, catalogue: Catalogue) -> LessonHistory:
    """Return the history of the lessons, with the revisions stored in a data folder if one is given."""
    from app.learning.lessons.history import LessonHistory
    from app.storage.copy import folder_in_use
    from app.storage.journal import FILE
    from app.storage.reader import JournalReader

    path = folder_in_use(data_dir) / FILE if data_dir is not None else None
    return LessonHistory(lambda: catalogue, JournalReader(path) if path is not None and path.is_file() else None)


def _revision(history: LessonHistory, lesson: str, revision: str) -> Lesson:
    found = history.current(lesson) if revision == "current" else history.find(lesson, revision)
    if found is None:
        known = ", ".join(each.revision.id for each in history.revisions(lesson)) or "none"
        raise FileError(f"--revision: {lesson} has no revision {revision!r}; its revisions are {known}")
    return found


def _check_options(chosen: argparse.Namespace) -> None:
    if chosen.tests and (chosen.replays or chosen.lesson is not None):
        raise FileError("--tests grades reports, which have no lesson and no replay")
    if chosen.tests and chosen.cluster is not None:
        raise FileError("--tests only reads reports, and doesn't need --cluster")
    check_output_options(chosen)
