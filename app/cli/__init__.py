"""The `orbital-raft` command. Results go to stdout and diagnostics to stderr; bad input exits with status 2.

Read `run` first, as a short example. Each command has a module, and `files` has the input and output that they share.
"""

from __future__ import annotations

import argparse
import sys
import traceback
from collections.abc import Sequence
from contextlib import redirect_stderr, redirect_stdout
from typing import Final

from app.cli import (
    backup,
    bench,
    check_history,
    cluster,
    database,
    explore,
    export,
    grade,
    grade_package,
    grade_projects,
    import_log,
    lessons,
    lti,
    new,
    new_key,
    practice,
    restore,
    run,
    serve,
    site,
    test_program,
    verify,
)
from app.cli.dask_option import DaskOptionError
from app.cli.files import PipeOutput, configure_output, print_error
from raft_core import ENGINE_VERSION

COMMANDS: Final = (
    serve,
    new_key,
    site,
    run,
    practice,
    verify,
    grade,
    grade_package,
    grade_projects,
    export,
    import_log,
    new,
    test_program,
    cluster,
    explore,
    check_history,
    lessons,
    bench,
    backup,
    restore,
    database,
    lti,
)
BAD_INPUT: Final = 2
OUR_MISTAKE: Final = 70
INTERRUPTED: Final = 130


def create_parser() -> argparse.ArgumentParser:
    """Create the parser for all commands."""
    parser = argparse.ArgumentParser("orbital-raft", description="A Raft cluster to watch, break and check.")
    parser.add_argument("--version", action="version", version=f"orbital-raft {ENGINE_VERSION}")
    commands = parser.add_subparsers(title="commands", metavar="COMMAND", required=True)
    for command in COMMANDS:
        command.register(commands)
    return parser


def main(arguments: Sequence[str] | None = None) -> int:
    """Run a command and return its exit code."""
    configure_output()
    args = create_parser().parse_args(arguments)
    with redirect_stdout(PipeOutput(sys.stdout)), redirect_stderr(PipeOutput(sys.stderr)):
        return _execute(args)


def _execute(args: argparse.Namespace) -> int:
    try:
        code: int = args.execute(args)
        sys.stdout.flush()
    except KeyboardInterrupt:
        return INTERRUPTED
    except DaskOptionError as error:
        print_error(f"orbital-raft: --cluster: {error}")
        return BAD_INPUT
    except Exception:  # noqa: BLE001 - an uncaught exception would exit with 1, which means a failed expectation
        traceback.print_exc()
        print("orbital-raft: this is a bug in Orbital Raft, not your mistake; please report it", file=sys.stderr)
        return OUR_MISTAKE
    return code
