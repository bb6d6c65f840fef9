"""Join codes and instructor keys, which people read from a screen and type."""

from __future__ import annotations

import secrets
from typing import Final

LETTERS: Final = "ACDEFGHJKMNPQRTUVWXY23479"
"""The alphabet for codes, without characters that look alike."""
CODE_LENGTH: Final = 6
KEY_GROUPS: Final = 5


def new_code() -> str:
    """Return a random join code, one of 244 million."""
    return _letters(CODE_LENGTH)


def read_code(typed: str) -> str:
    """Normalize a typed code to upper case without separators."""
    return "".join(letter for letter in typed.upper() if letter.isalnum())[:20]


def format_code(code: str) -> str:
    """Format a code for display, such as K7F-2QX."""
    return f"{code[:3]}-{code[3:]}"


def new_instructor_key() -> str:
    """Return a key with 92 random bits that is easy to type."""
    return "-".join(_letters(4) for _ in range(KEY_GROUPS))


def _letters(count: int) -> str:
    return "".join(secrets.choice(LETTERS) for _ in range(count))
