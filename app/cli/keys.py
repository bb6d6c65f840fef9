"""Command-line options for locating a server's signing key."""

from __future__ import annotations

import argparse
import os
from pathlib import Path

from app.cli.files import FileError
from app.common import shell


def add_key_options(parser: argparse.ArgumentParser) -> None:
    """Add `--key` and `--data-dir` to the parser."""
    options = parser.add_mutually_exclusive_group()
    options.add_argument("--key", metavar="FILE", type=Path, help="the server's signing key (signing.key)")
    options.add_argument("--data-dir", metavar="DIR", type=Path, help="the server's data folder, which holds that key")


def key_of(args: argparse.Namespace) -> bytes | None:
    """Read the signing key, or return None if neither option was given. Raises FileError."""
    from app.teaching.grading.signature import read_key

    path: Path | None = args.key or args.data_dir
    if path is None:
        return None
    try:
        return read_key(path)
    except OSError as error:
        raise FileError(f"cannot read the key in {path}: {error.strerror or error}") from None
    except ValueError as error:
        raise FileError(str(error)) from None


def key_advice() -> str:
    """Return how to check signatures, with the data folder if this computer has one in the usual place."""
    from app.common.settings import PREFIX, default_data_dir
    from app.teaching.grading.signature import KEY_FILE

    folder = Path(os.environ.get(f"{PREFIX}DATA_DIR") or default_data_dir())
    if os.access(folder / KEY_FILE, os.R_OK):
        return f"If this computer's server recorded the traces, add: --data-dir {shell.quote(str(folder))}"
    return "Use --data-dir or --key to check who recorded what."
