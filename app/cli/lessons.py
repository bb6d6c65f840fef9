"""`orbital-raft lessons`: check lessons, write their sheets, create scenarios and mark translations as current."""

from __future__ import annotations

import argparse
import re
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Final

from app.cli.files import ExpandPatterns, FileError, missing_extra, print_error, read_text, tell
from app.common import shell

if TYPE_CHECKING:
    from app.learning.lesson_tools.scaffold import Files, ScenarioFolder

BAD_INPUT: Final = 2


def register(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Register the subcommand and its arguments."""
    parser = commands.add_parser("lessons", help="work on lessons", description="Work on lessons.")
    tasks = parser.add_subparsers(title="tasks", metavar="TASK", required=True)
    check = tasks.add_parser(
        "check",
        help="validate lessons and run their solutions",
        description="Validates lessons, runs every solution, and proves that doing nothing passes no goal.",
    )
    _add_selection(check)
    check.set_defaults(execute=execute)
    sheets = tasks.add_parser(
        "sheets",
        help="play lessons in a browser, and save what learners see",
        description="Plays lessons in Chromium, and writes a sheet for each scenario: the text and a screenshot of "
        "every step's start, question, verdict and conclusion. Warns of visible answers, hidden subjects and "
        "misleading red marks.",
    )
    _add_selection(sheets)
    sheets.add_argument("--out", metavar="DIR", type=Path, default=Path("sheets"), help="where to write them (sheets)")
    sheets.add_argument("--size", metavar="WxH", type=_size, default="1440x900", help="the window's size (1440x900)")
    sheets.add_argument("--language", metavar="TAG", default="en", help="the browser's language, such as zh-CN (en)")
    sheets.set_defaults(execute=execute_sheets)
    new = tasks.add_parser(
        "new",
        help="start a new scenario",
        description="Writes a small working scenario for you to edit, and its lesson if that is new.",
    )
    new.add_argument("slug", metavar="SLUG", help="its name in URLs, such as a-lost-write")
    new.add_argument(
        "--lesson", metavar="DIR", type=Path, help="the folder of its lesson, such as lessons/04-mine (a new lesson)"
    )
    new.add_argument("--from", dest="script", metavar="SCRIPT", help="a run with notes, which become its steps")
    new.set_defaults(execute=execute_new)
    translated = tasks.add_parser(
        "translated",
        help="mark translations as up to date",
        description="Marks each translation as matching the current original.",
    )
    translated.add_argument(
        "files",
        metavar="FILE",
        nargs="+",
        action=ExpandPatterns,
        type=Path,
        help="such as 01-an-election/scenario.zh-CN.md",
    )
    translated.set_defaults(execute=execute_translated)


def _add_selection(task: argparse.ArgumentParser) -> None:
    task.add_argument(
        "folder",
        metavar="DIR",
        nargs="?",
        type=Path,
        help="folder of lessons, of one lesson or of one scenario; the built-in lessons if not given",
    )
    task.add_argument("--only", metavar="NAME", help="one scenario, or one lesson, by its name in URLs: an-election")


def _size(text: str) -> tuple[int, int]:
    if not (found := re.fullmatch(r"([1-9]\d{2,3})x([1-9]\d{2,3})", text)):
        raise argparse.ArgumentTypeError(f"{text!r} is not a size in pixels, such as 1280x720")
    return int(found[1]), int(found[2])


def execute(args: argparse.Namespace) -> int:
    """Check the lessons and return the exit code."""
    from app.common.data import data_folder
    from app.learning.lesson_tools.check import main

    return main(args.folder if args.folder is not None else data_folder("lessons"), only=args.only)


def execute_sheets(args: argparse.Namespace) -> int:
    """Write the sheets and return the exit code, which is 1 if a lesson is broken or a sheet ends early."""
    from app.cli.sheets.pages import ContactSheet
    from app.common.data import data_folder
    from app.learning.lesson_tools.check import locate, select
    from app.learning.lessons.load import load
    from app.learning.lessons.model import Lesson

    try:
        from app.cli.sheets.session import NoBrowserError, make_sheets
    except ModuleNotFoundError as error:
        print_error(f"orbital-raft: {missing_extra(error, 'sheets')}")
        return BAD_INPUT
    folder, only = locate(args.folder if args.folder is not None else data_folder("lessons"), args.only)
    try:
        catalogue = load(folder)
        lessons = [select(each.translations.get(args.language, each), only) for each in catalogue.working]
        broken = [each for each in catalogue.broken if only in (None, each.id) or not any(lessons)]
        for lesson in broken:
            print_error(f"orbital-raft: {lesson.folder.name} cannot be read: {lesson.reasons[0]}")
        sheets = [ContactSheet(each, part) for each in lessons if isinstance(each, Lesson) for part in each.scenarios]
        if not sheets:
            print_error(f"orbital-raft: no lesson{f' or scenario called {only!r}' if only else ''} in {folder}")
            return BAD_INPUT
        for sheet in make_sheets(sheets, folder, args.out, args.size, args.language):
            ending = f"; it ends early, because {sheet.problem}" if sheet.problem else ""
            tell(f"{args.out / sheet.name / 'index.html'}: {len(sheet.pictures)} screenshots{ending}")
            for number, fault in sheet.faults:
                tell(f"  WARNING step {sheet.scenario.steps[number - 1].id}: {fault}")
            sys.stdout.flush()
    except (NoBrowserError, OSError) as error:
        print_error(f"orbital-raft: {error}")
        return BAD_INPUT
    return 1 if broken or any(sheet.problem for sheet in sheets) else 0


def execute_new(args: argparse.Namespace) -> int:
    """Create a scenario from the template or from a script, and return the exit code."""
    from app.learning.lesson_tools.scaffold import place_for, template

    try:
        place = place_for(args.slug, args.lesson)
        return _write(place, _convert(args.script, place.slug) if args.script else template(place.slug))
    except (FileError, ValueError) as error:
        print_error(f"orbital-raft: {error}")
        return BAD_INPUT


def _convert(path: str, slug: str) -> Files:
    """Return the files of the scenario that a script's notes make. Raises FileError and ValueError."""
    from app.common.wire.material import MAX_ARCHIVE_BYTES
    from app.learning.lesson_tools.scaffold import title_of
    from app.teaching.drafts.examples import draft_of
    from app.teaching.drafts.playing import play
    from app.teaching.drafts.texts import DraftLabels
    from app.teaching.drafts.writing import write_scenario

    draft = draft_of(read_text(path, MAX_ARCHIVE_BYTES), DraftLabels.play(), title_of(slug))
    return write_scenario(draft, play(draft), slug)


def execute_translated(args: argparse.Namespace) -> int:
    """Mark translations as matching their originals and return the exit code."""
    from app.learning.lessons.error import ScriptError
    from app.learning.lessons.load import note_translation

    try:
        for path in args.files:
            missing = note_translation(path)
            tell(f"{path}: {'complete' if not missing else 'in English are ' + ', '.join(missing)}")
    except ScriptError as error:
        print_error(f"orbital-raft: {error}")
        return BAD_INPUT
    return 0


def _write(place: ScenarioFolder, files: Files) -> int:
    from app.learning.lesson_tools.scaffold import write

    for path in write(place, files):
        tell(str(path))
    lessons = place.lesson.parent
    print(f"\nLook at it:  orbital-raft serve --authoring --lessons-dir {shell.quote(str(lessons))}")
    print(f"Check it:    orbital-raft lessons check {shell.quote(str(lessons))}")
    return 0
