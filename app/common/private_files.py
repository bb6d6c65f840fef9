"""Writing files that hold secrets."""

from __future__ import annotations

import os
import tempfile
from pathlib import Path


def write_private(path: Path, content: bytes) -> None:
    """Replace a file atomically with one that only its owner can read. Raises OSError.

    A file that root replaces keeps its owner, so that a server under another account can still read it.
    """
    handle, name = tempfile.mkstemp(dir=path.parent)
    temporary = Path(name)
    try:
        with os.fdopen(handle, "wb") as file:
            file.write(content)
            if hasattr(os, "geteuid") and os.geteuid() == 0 and path.exists():
                os.fchown(handle, path.stat().st_uid, -1)
        temporary.replace(path)
    finally:
        temporary.unlink(missing_ok=True)
