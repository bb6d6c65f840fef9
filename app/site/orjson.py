"""The part of orjson that the lab uses. orjson has no wheel for Pyodide, so the site installs this instead."""

import json
from json import JSONDecodeError
from typing import Any

from pydantic_core import to_json as dumps

__all__ = ["Fragment", "JSONDecodeError", "dumps", "loads"]


def loads(text: str | bytes) -> Any:  # noqa: ANN401 - any JSON value
    """Parse JSON. Raises JSONDecodeError if it is invalid, or nested too deeply."""
    try:
        return json.loads(text)
    except RecursionError:
        raise JSONDecodeError("recursion limit exceeded", "", 0) from None


Fragment = loads
"""orjson embeds JSON text as it is. Parsing the text first gives the same document."""
