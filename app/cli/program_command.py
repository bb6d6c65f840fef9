"""The PROGRAM of `orbital-raft test`, in the forms in which people type it."""

from __future__ import annotations

import argparse
from collections.abc import Collection
from contextlib import suppress
from pathlib import Path

from app.checking.own_raft.projects import SOURCE_SUFFIXES, StudentProject
from app.checking.own_raft.starter_wording import uses_starter
from app.checking.own_raft.system import find_program
from app.cli.files import print_error
from app.common import shell


class CommandError(ValueError):
    """The command names nothing that can be tested. The message has the right command."""


def find_command(words: tuple[str, ...]) -> tuple[str, ...]:
    """Return the command for a quoted command line or a Python file, and any other as it is. Raises CommandError."""
    path = Path(words[0])
    if find_program(words[0]) is not None:
        return words
    if path.is_dir():
        if StudentProject.at(path) is not None:
            raise CommandError(f"{path} is a project's folder. Run: {_command_in(path)}")
    elif not path.exists():
        with suppress(ValueError):
            if len(parts := shell.split(words[0])) > 1:
                return find_command((*parts, *words[1:]))
    elif path.suffix == ".py":
        return ("python3", *words)
    elif path.suffix in SOURCE_SUFFIXES:
        project = StudentProject.around(path.parent)
        remedy = f"To build and test it, run: {_command_in(project.folder)}" if project else "Name the built program"
        raise CommandError(f"{path} is source code. {remedy}")
    elif path.name == words[0]:
        raise CommandError(f"{path} is not on the PATH. Run: orbital-raft test {shell.join([f'./{path}', *words[1:]])}")
    return words


def take_options(command: tuple[str, ...], options: Collection[str], args: argparse.Namespace) -> tuple[str, ...]:
    """Move our `options` from the end of a starter's command into `args`, and return the rest.

    Any other program may have an option of the same name, so it keeps them, and the user gets the other command.
    """
    first = next((at for at, word in enumerate(command) if at and word.partition("=")[0] in options), None)
    if first is None:
        return command
    own, ours = command[:first], command[first:]
    if _ignores(own, ours[0].partition("=")[0]):
        args.parser.parse_args(ours, args)
        if args.program is not None:
            raise CommandError(f"options come before the program, as in: orbital-raft test {ours[0]} ... {own[0]}")
        return own
    right = shell.join(["orbital-raft", "test", *ours, *own])
    print_error(f"Note: {ours[0]} comes after the program, so the program gets it. If it's for the tests, run: {right}")
    return command


def describe_missing_project() -> str:
    """Return the error message for a folder that belongs to no project."""
    inner = [path for path in sorted(Path().iterdir()) if path.is_dir() and StudentProject.at(path)]
    remedy = f"Run: {_command_in(inner[0])}" if inner else "Create one with: orbital-raft new python my-raft"
    return f"this folder has no Raft project. {remedy}\nTo test another program, run: orbital-raft test PROGRAM"


def _ignores(command: tuple[str, ...], option: str) -> bool:
    """Return whether a command starts a program on a starter whose source never mentions an option."""
    if uses_starter(command):
        sources = [Path(command[-1])]
    elif command[-1] == "Main" or Path(command[-1]).stem == "my-raft":
        project = StudentProject.around(Path(command[-1]).parent)
        sources = project.list_sources() if project else []
    else:
        return False
    return bool(sources) and not any(option.encode() in path.read_bytes() for path in sources)


def _command_in(folder: Path) -> str:
    is_here = folder.resolve() == Path.cwd()
    return "orbital-raft test" if is_here else f"cd {shell.quote(str(folder))}; orbital-raft test"
