"""The reader that sets aside the names which a later version has stored in a mapping, so that they can be stored again.

It follows the declared type of a value, at any depth. A `TypedDict` or a pydantic model declares the names of a
mapping. The code that uses the value sees only those names, and so can pass it to a constructor. Values are not
validated, because only the server writes them.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from operator import itemgetter
from types import UnionType
from typing import (
    Annotated,
    Any,
    NotRequired,
    Required,
    Union,
    cast,
    get_args,
    get_origin,
    get_type_hints,
    is_typeddict,
)

from pydantic import BaseModel

Reader = Callable[[Any], Any]


@dataclass(frozen=True)
class NamesOf:
    """Metadata for `Annotated`: the mapping has the names that another type declares, or any of a union's types."""

    declared: object


class KnownNames(dict[str, Any]):
    """The known items of a stored mapping. `unknown` has the others."""

    unknown: Mapping[str, Any]


def read_known[T](declared: object, stored: T) -> T:
    """Return a stored value with only the names that its type declares."""
    read = reader_for(declared)
    return stored if read is None else cast("T", read(stored))


def keep_unknown[T](edited: T, original: object) -> T:
    """Return an edited value with the unknown names that were set aside in the original."""
    if isinstance(edited, dict) and isinstance(original, dict):
        items = {name: keep_unknown(value, original.get(name)) for name, value in edited.items()}
        return cast("T", _with_unknown(items, {**_unknown(original), **_unknown(edited)}))
    if isinstance(edited, list) and isinstance(original, list):
        return cast("T", list(map(keep_unknown, edited, _originals(edited, original), strict=True)))
    return edited


def as_stored(value: object) -> object:
    """Return a value with the names that were set aside in their places again."""
    if isinstance(value, dict):
        return {**{name: as_stored(item) for name, item in value.items()}, **_unknown(value)}
    return list(map(as_stored, value)) if isinstance(value, list | tuple) else value


@cache
def reader_for(declared: object) -> Reader | None:
    """Return the function that reads the stored values of a type, or None if they have no declared names."""
    origin, arguments = get_origin(declared), get_args(declared)
    if origin in (Annotated, Required, NotRequired):
        return reader_for(next((each.declared for each in arguments if isinstance(each, NamesOf)), arguments[0]))
    alternatives = arguments if origin in (Union, UnionType) else (declared,)
    if names := {name: hint for each in alternatives for name, hint in declared_names(each).items()}:
        return mapping_reader(names)
    if origin is tuple and ... not in arguments:
        return _tuple_reader(arguments)
    read = next(filter(None, map(reader_for, arguments)), None)
    if read is None:
        return None
    if origin in (Union, UnionType):
        return lambda stored: stored and read(stored)
    if origin in (dict, Mapping):
        return lambda stored: {key: read(value) for key, value in stored.items()}
    return lambda stored: list(map(read, stored))


def declared_names(declared: object) -> dict[str, Any]:
    """Return the names of a `TypedDict` or a pydantic model with their types. Other types have none."""
    if isinstance(declared, type) and issubclass(declared, BaseModel):
        return {name: each.annotation for name, each in declared.model_fields.items()}
    return get_type_hints(declared, include_extras=True) if is_typeddict(declared) else {}


def mapping_reader(hints: Mapping[str, object]) -> Reader:
    """Return the function that reads a mapping with these names and types."""
    names = frozenset(hints)
    nested = [(name, read) for name, hint in hints.items() if (read := reader_for(hint)) is not None]

    def read_mapping(stored: dict[str, Any] | None) -> dict[str, Any] | None:
        if stored is None:
            return None
        # Loading calls this for every record, so a mapping is copied only if something in it was.
        known = stored
        for name, read in nested:
            if (value := stored.get(name)) and (new := read(value)) is not value:
                known = _with_unknown({**known, name: new}, _unknown(stored))
        if names.issuperset(known):
            return known
        unknown = {name: value for name, value in known.items() if name not in names}
        return _with_unknown({name: known[name] for name in known if name in names}, {**_unknown(known), **unknown})

    return read_mapping


def _tuple_reader(hints: Sequence[object]) -> Reader:
    """Return the function that reads a list of values by position, without those that a later version has appended."""
    readers = list(map(reader_for, hints))
    if not any(readers):
        return itemgetter(slice(len(readers)))
    return lambda stored: [read(item) if read else item for read, item in zip(readers, stored, strict=False)]


def _originals(edited: list[Any], original: list[Any]) -> list[Any]:
    """Return the original of each item of an edited list, or None if that is not certain.

    An item that has not changed may have moved. The others correspond in their order, unless their number has changed.
    """
    rest = list(original)
    found = [rest.pop(rest.index(item)) if item in rest else None for item in edited]
    return [rest.pop(0) if each is None else each for each in found] if len(edited) == len(original) else found


def _unknown(mapping: Mapping[str, Any]) -> Mapping[str, Any]:
    return mapping.unknown if isinstance(mapping, KnownNames) else {}


def _with_unknown(items: dict[str, Any], unknown: Mapping[str, Any]) -> dict[str, Any]:
    if not unknown:
        return items
    known = KnownNames(items)
    known.unknown = unknown
    return known
