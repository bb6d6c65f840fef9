"""The names of downloads."""

from __future__ import annotations

import re
from typing import Final

MAX_STEM: Final = 60


def stem_of(title: str) -> str:
    """Return a title's words as a file name without an extension, or "" if it has none."""
    return "-".join(re.findall(r"\w+", title.lower()))[:MAX_STEM].strip("-")
