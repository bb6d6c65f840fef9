"""The instructor key. It is shown once when it is created, and only its hash is stored."""

from __future__ import annotations

import hashlib
import os
from pathlib import Path
from typing import Final

from app.common.security import same_token
from app.teaching.auth.codes import new_instructor_key

FILE: Final = "instructor.key"
DIGITS: Final = 64


class Instructor:
    """Verifies the instructor key. `fresh` is the key itself if it was just created, and otherwise None."""

    def __init__(self, data_dir: Path) -> None:
        """Load or create the key. Raises OSError for an unusable folder, and ValueError for a damaged file."""
        path = data_dir / FILE
        self.fresh: str | None = None
        try:
            self._hash = path.read_text(encoding="ascii").strip()
        except FileNotFoundError:
            self.fresh = new_instructor_key()
            self._hash = _hash(self.fresh)
            path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            handle = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
            with os.fdopen(handle, "w", encoding="ascii") as file:
                file.write(self._hash + "\n")
        if len(self._hash) != DIGITS:
            raise ValueError(f"{path} does not hold the hash of an instructor key; remove it to get a new key")

    @property
    def mark(self) -> str:
        """A fingerprint of the key. Tokens contain it, so that replacing the key invalidates them."""
        return self._hash[:16]

    def holds(self, key: str) -> bool:
        """Return whether this is the instructor key, ignoring case and hyphens."""
        return same_token(_hash(key), self._hash)


def _hash(key: str) -> str:
    typed = "".join(letter for letter in key.upper() if letter.isalnum())
    return hashlib.sha256(b"orbital instructor key\n" + typed.encode()).hexdigest()
