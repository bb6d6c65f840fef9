"""The instructor key, and the single-use token that stands in for it. Only the key's hash is stored."""

from __future__ import annotations

import hashlib
from contextlib import suppress
from pathlib import Path
from time import time
from typing import Final, NamedTuple

from app.common.private_files import write_private
from app.common.security import new_token, same_token
from app.teaching.auth.codes import new_instructor_key

FILE: Final = "instructor.key"
DIGITS: Final = 64
TOKEN_S: Final = 120
"""The lifetime of a sign-in token, which is long enough for a slow browser to start."""


class _SignInToken(NamedTuple):
    secret: str
    mark: str
    expires: float


class Instructor:
    """Verifies the instructor key. `fresh` is the key itself if it was just created, and otherwise None."""

    def __init__(self, data_dir: Path) -> None:
        """Load or create the key. Raises OSError for an unusable folder, and ValueError for a damaged file."""
        self._path = data_dir / FILE
        self._token: _SignInToken | None = None
        self.fresh: str | None = None
        if not self._path.exists():
            data_dir.mkdir(mode=0o700, parents=True, exist_ok=True)
            self.fresh, content = generate_key()
            write_private(self._path, content)
        self._hash = _read_hash(self._path)

    @property
    def mark(self) -> str:
        """A fingerprint of the key. Tokens contain it, so that replacing the key invalidates them."""
        return self._current_hash()[:16]

    def holds(self, key: str) -> bool:
        """Return whether this is the instructor key, ignoring case and hyphens."""
        return same_token(_hash(key), self._current_hash())

    def issue_token(self) -> str:
        """Return a token that signs one browser in. Only this process knows it, and no route issues one."""
        self._token = _SignInToken(new_token(), self.mark, time() + TOKEN_S)
        return self._token.secret

    def redeem_token(self, secret: str) -> bool:
        """Return whether a token is valid, and use it up. A wrong guess leaves the real token valid."""
        token = self._token
        if token is None or not same_token(secret, token.secret):
            return False
        self._token = None
        return time() < token.expires and token.mark == self.mark

    def _current_hash(self) -> str:
        """Read the file again, because `orbital-raft new-key` replaces it while the server runs."""
        with suppress(OSError, ValueError):
            self._hash = _read_hash(self._path)
        return self._hash


def generate_key() -> tuple[str, bytes]:
    """Return a new key, and the content of the file that verifies it."""
    key = new_instructor_key()
    return key, f"{_hash(key)}\n".encode()


def _read_hash(path: Path) -> str:
    stored = path.read_text(encoding="ascii", errors="replace").strip()
    if len(stored) != DIGITS:
        raise ValueError(f"{path} does not hold the hash of an instructor key; remove it to get a new key")
    return stored


def _hash(key: str) -> str:
    typed = "".join(letter for letter in key.upper() if letter.isalnum())
    return hashlib.sha256(b"orbital instructor key\n" + typed.encode()).hexdigest()
