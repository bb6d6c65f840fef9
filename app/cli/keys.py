"""Command-line options for locating a server's signing key."""

from __future__ import annotations

import argparse
import os
from pathlib import Path

from app.cli.files import FileError


def add_key_options(parser: argparse.ArgumentParser) -> None:
    """Add `--key` and `--data-dir` to the parser."""
    options = parser.add_mutually_exclusive_group()
    options.add_argument("--key", metavar="FILE", type=Path, help="the server's signing key (signing.key)")
    options.add_argument("--data-dir", metavar="DIR", type=Path, help="the server's data folder, which holds that key")


def key_of(args: argparse.Namespace) -> bytes | None:
    """Read the signing key, or return None if neither option was given. Raises FileError."""
    return _read(args.key or args.data_dir)


def local_folder() -> Path | None:
    """Return the data folder of this computer's server, if it has a signing key."""
    from app.common.settings import PREFIX, default_data_dir
    from app.teaching.grading.signature import KEY_FILE

    folder = Path(os.environ.get(f"{PREFIX}DATA_DIR") or default_data_dir())
    return folder if os.access(folder / KEY_FILE, os.R_OK) else None


def local_key() -> bytes | None:
    """Read the signing key of this computer's server, if there is one. Raises FileError."""
    return _read(local_folder())


def _read(path: Path | None) -> bytes | None:
    from app.teaching.grading.signature import read_key

    try:
        return read_key(path) if path is not None else None
    except OSError as error:
        raise FileError(f"cannot read the key in {path}: {error.strerror or error}") from None
    except ValueError as error:
        raise FileError(str(error)) from None
