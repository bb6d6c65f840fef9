"""The part of orjson that the lab uses. orjson has no wheel for Pyodide, so the site installs this instead."""

from json import JSONDecodeError, loads

from pydantic_core import to_json as dumps

__all__ = ["JSONDecodeError", "dumps", "loads"]
