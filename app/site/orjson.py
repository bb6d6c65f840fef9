"""The part of orjson that the lab uses. orjson has no wheel for Pyodide, so the site installs this instead."""

from json import JSONDecodeError, loads

from pydantic_core import to_json as dumps

__all__ = ["Fragment", "JSONDecodeError", "dumps", "loads"]

Fragment = loads
"""orjson embeds JSON text as it is. Parsing the text first gives the same document."""
