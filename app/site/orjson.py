"""The part of orjson that the lab uses. The site installs this module under that name, as orjson has no wheel for it."""

from json import JSONDecodeError, loads

from pydantic_core import to_json as dumps

__all__ = ["JSONDecodeError", "dumps", "loads"]
