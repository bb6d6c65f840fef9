"""`orbital-raft new`: create a starter project for a Raft implementation."""

from __future__ import annotations

import argparse
import shutil
from pathlib import Path
from typing import Final

from app.cli.files import print_error
from app.common import shell

BAD_INPUT: Final = 2
STARTERS: Final = "own_raft"
LAB: Final = "http://127.0.0.1:8000"
"""The default address of `orbital-raft serve`, which has the handbook that the briefs link to."""


def register(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Register the subcommand and its arguments."""
    parser = commands.add_parser(
        "new",
        help="start your own Raft, in a language of your choice",
        description=(
            "Writes a project that answers every line of `orbital-raft test` and does nothing yet: one empty function "
            "for each thing that can happen to a server. It builds without downloading anything."
        ),
    )
    parser.add_argument("language", metavar="LANGUAGE", help=f"one of {', '.join(languages())}")
    parser.add_argument("folder", metavar="FOLDER", type=Path, help="a new folder")
    parser.set_defaults(execute=execute)


def languages() -> list[str]:
    """Return the languages that have a starter project."""
    from app.common.data import data_folder

    return sorted(path.name for path in (data_folder(STARTERS) / "starters").iterdir() if path.is_dir())


def execute(args: argparse.Namespace) -> int:
    """Copy the starter project and return the exit code."""
    from app.common.data import data_folder

    if args.language not in languages():
        print_error(f"orbital-raft: there is no project in {args.language!r}; there is one in {', '.join(languages())}")
        return BAD_INPUT
    folder: Path = args.folder
    if folder.exists() and (not folder.is_dir() or any(folder.iterdir())):
        print_error(f"orbital-raft: {folder} already exists and isn't empty; name a new folder")
        return BAD_INPUT
    starter = data_folder(STARTERS) / "starters" / args.language
    try:
        # An installer compiles the Python starter along with the package.
        shutil.copytree(starter, folder, ignore=shutil.ignore_patterns("__pycache__"), dirs_exist_ok=True)
        _write_briefs(folder, args.language)
    except OSError as error:
        print_error(f"orbital-raft: cannot write {folder}: {error.strerror or error}")
        return BAD_INPUT
    print(f"{folder} is ready. Begin with {folder / 'README.md'}. BRIEFS.md has the rules of each stage.")
    print(f"To test it: cd {shell.quote(str(folder))}; orbital-raft test --watch")
    return 0


def _write_briefs(folder: Path, language: str) -> None:
    """Write the stages' briefs into a project, in English and in each translation."""
    from app.checking.own_raft.project_briefs import project_briefs

    for tag, text in project_briefs(language).items():
        path = folder / ("BRIEFS.md" if tag == "en" else f"BRIEFS.{tag}.md")
        path.write_text(text.replace("](/", f"]({LAB}/"), encoding="utf-8", newline="\n")
