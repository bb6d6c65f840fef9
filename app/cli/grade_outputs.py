"""The output options of `orbital-raft grade`, and the files that it writes."""

from __future__ import annotations

import argparse
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Final

from app.cli.argument_types import points_above_zero
from app.cli.files import FileError, check_writable, print_error, write_text
from app.cli.table_files import table_in

if TYPE_CHECKING:
    from app.teaching.grading.naming import Naming
    from app.teaching.grading.sheet import Book, Sheet
    from app.teaching.grading.sources import Source
    from app.teaching.grading.submissions import ClassGrades
    from app.teaching.roster_files.people import Person

FORMATS: Final = ("table", "json", "gradescope", "canvas-csv", "moodle-csv", "csv", "totals-csv", "xapi", "html")
PER_STUDENT_FORMATS: Final = {"gradescope": ".json", "html": ".html"}
"""Formats with a file for each student."""
PLATFORM_FORMATS: Final = ("canvas-csv", "moodle-csv")
OPTIONS: Final = {
    "gradebook": "--gradebook FILE",
    "identifiers": "--gradebook FILE or --roster FILE",
    "column": "--assignment NAME",
    "maximum": "--maximum POINTS",
}
"""The options that supply what an export needs."""


def add_output_options(parser: argparse.ArgumentParser) -> None:
    """Add the options that `write_grades` reads."""
    parser.add_argument("--format", default="table", choices=FORMATS, dest="form", help="what to write (table)")
    parser.add_argument(
        "--out", metavar="PATH", help="the output file (stdout), or a folder if each student gets a file"
    )
    parser.add_argument(
        "--gradebook", metavar="FILE", type=Path, help="the gradebook that you exported from Canvas or Moodle"
    )
    parser.add_argument("--assignment", metavar="NAME", help="what the platform calls it (the title of the lesson)")
    parser.add_argument(
        "--maximum",
        metavar="POINTS",
        type=points_above_zero,
        help="its points on the platform (those in Canvas's gradebook)",
    )
    parser.add_argument(
        "--overwrite", action="store_true", help="let the file lower grades on the platform, even without --gradebook"
    )
    parser.add_argument(
        "--replays", action="store_true", help="with html: a page that replays each trace beside it, and links to it"
    )


def check_output_options(chosen: argparse.Namespace) -> None:
    """Raise FileError if the options contradict each other, or the output can't be written."""
    for option in ("gradebook", "maximum", "overwrite"):
        if getattr(chosen, option) and chosen.form not in PLATFORM_FORMATS:
            raise FileError(f"--{option} needs --format canvas-csv or moodle-csv")
    if chosen.form in PLATFORM_FORMATS and chosen.gradebook is None and not chosen.overwrite:
        raise FileError(
            "the file could overwrite grades that the platform already has. To keep those, export its gradebook and "
            "add --gradebook FILE. To write the file anyway, add --overwrite"
        )
    if chosen.replays and (chosen.form != "html" or chosen.out is None):
        raise FileError("--replays go beside the pages of --format html, into the folder of --out")
    if chosen.form not in PER_STUDENT_FORMATS:
        check_writable(chosen.out)


def gradebook_people(chosen: argparse.Namespace) -> list[Person]:
    """Return the students in the file of --gradebook. Raises FileError."""
    from app.teaching.grading.formats.exports import people_in

    with _naming_options():
        return people_in(chosen.form, table_in(chosen.gradebook, chosen.encoding)) if chosen.gradebook else []


def write_grades(chosen: argparse.Namespace, grades: ClassGrades, sources: Mapping[str, Source]) -> None:
    """Write the grades. `sources` has the traces by digest. Raises FileError."""
    if chosen.form in PER_STUDENT_FORMATS:
        _write_each(chosen, grades.book, grades.naming, sources if chosen.replays else {})
    else:
        _write(chosen.out, _whole(chosen, grades.book, grades.naming))


@contextmanager
def _naming_options() -> Iterator[None]:
    """Turn an ExportError into a FileError that names the option to add."""
    from app.teaching.grading.formats.export_texts import ExportError

    try:
        yield
    except ExportError as error:
        raise FileError(f"{error} ({OPTIONS[error.needs]})" if error.needs else str(error)) from None


def _whole(chosen: argparse.Namespace, book: Book, naming: Naming) -> str:
    """Return the grades in a single-file format, and print any warnings."""
    from app.teaching.grading.formats.exports import Destination, export
    from app.teaching.grading.formats.telling import revision_notes

    gradebook = table_in(chosen.gradebook, chosen.encoding) if chosen.gradebook is not None else None
    destination = Destination(gradebook, chosen.assignment, chosen.maximum, keep_higher=not chosen.overwrite)
    with _naming_options():
        exported = export(chosen.form, book, naming, destination)
    among_warnings = revision_notes(book)
    for note in exported.notes:
        if note not in among_warnings:
            print_error(note)
    return exported.text


def _write_each(chosen: argparse.Namespace, book: Book, naming: Naming, sources: Mapping[str, Source]) -> None:
    """Write one file per student into a folder. A single student's output can go to a file or stdout."""
    from app.teaching.grading.formats.files import files_of

    def replays(sheet: Sheet, name: str) -> Mapping[str, str]:
        return _write_replays(Path(chosen.out), sheet, name, sources)

    if sources:
        _make_folder(Path(chosen.out))
    files = files_of(chosen.form, book, naming, replays if sources else None)
    if (
        not sources
        and len(files) == 1
        and (chosen.out is None or chosen.out.endswith(PER_STUDENT_FORMATS[chosen.form]))
    ):
        check_writable(chosen.out)
        _write(chosen.out, next(iter(files.values())))
        return
    if chosen.out is None:
        raise FileError(f"{len(files)} students get a file each; name their folder with --out")
    folder = Path(chosen.out)
    _make_folder(folder)
    for name, text in files.items():
        write_text(str(folder / name), text)
    print(f"{len(files)} files in {folder}")


def _write_replays(folder: Path, sheet: Sheet, name: str, sources: Mapping[str, Source]) -> Mapping[str, str]:
    """Write a replay page for each of a student's main traces, and return the file names by scenario."""
    from app.teaching.grading.formats.replays import main_replays, replay_page

    written: dict[str, str] = {}
    for scenario, result in main_replays(sheet).items():
        written[scenario] = f"{name.removesuffix('.html')}.{scenario}.replay.html"
        write_text(str(folder / written[scenario]), replay_page(sources[result.file_digest], result))
    return written


def _make_folder(folder: Path) -> None:
    try:
        folder.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise FileError(f"cannot make the folder {folder}: {error.strerror or error}") from None


def _write(out: str | None, text: str) -> None:
    if out is None:
        print(text, end="")
    else:
        write_text(out, text)
