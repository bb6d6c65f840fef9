"""Discovery of the problem types, and generation of a problem from its key."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from hashlib import sha256
from importlib import import_module
from pkgutil import iter_modules
from types import MappingProxyType
from typing import Any, Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.phrase import Text, Texts
from raft_core.practice import problems, released
from raft_core.practice.problem import Misconception, Problem, ProblemType

LEVELS: Final = (1, 2, 3)
MAX_SEED: Final = 2**53 - 1
"""The largest seed, which is the largest integer that JavaScript represents exactly."""
MAX_DISCARDS: Final = 200
VERSION: Final = 6
"""The version of the generators. Increase it in a release in which a key gives a different problem than before."""
FIRST_VERSION: Final = 1
EARLIER_VERSIONS: Final = range(VERSION - 1, 0, -1)
"""The earlier versions, newest first. They can still be generated, so that students can finish what they began."""


class CatalogueTexts(Texts):
    """Errors in the key of a problem."""

    unknown_type = Text("there is no problem type {name}; the types are {types}")


class UnknownTypeError(ValueError):
    """An unknown name of a problem type. The message lists the known ones."""

    def __init__(self, message: str) -> None:
        super().__init__(message)
        self.message = message


def _discover() -> Iterator[ProblemType]:
    for module in iter_modules(problems.__path__):
        found = import_module(f"{problems.__name__}.{module.name}").TYPE
        name = module.name.replace("_", "-")
        if not isinstance(found, ProblemType) or found.name != name:
            raise TypeError(f"{module.name} must define TYPE, a ProblemType named {name}")
        earlier = {last: each[name] for last, each in released.GENERATORS.items() if name in each}
        yield replace(found, generate_until=earlier)


TYPES: Final[Mapping[str, ProblemType]] = MappingProxyType(
    {each.name: each for each in sorted(_discover(), key=lambda each: (each.order, each.name))}
)
"""All problem types by name, in the order of the course."""

MISCONCEPTIONS: Final[Mapping[str, Misconception]] = MappingProxyType(
    {each.name: each for found in TYPES.values() for level in found.levels for each in level.recognised}
)
"""All misconceptions by name. Stored attempts refer to these names, so they must not change."""


@dataclass(frozen=True)
class ProblemKey:
    """The values that determine a problem. Anyone who knows them can compute the answer."""

    type: str
    level: int
    seed: int
    version: int = VERSION

    @classmethod
    def from_json(cls, data: Mapping[str, Any]) -> "ProblemKey":
        """Read a stored key. Version 1 did not store its number."""
        return cls(**{"version": 1, **data})


def find_type(name: str) -> ProblemType:
    """Look up a problem type. Raises UnknownTypeError."""
    if name not in TYPES:
        raise UnknownTypeError(CatalogueTexts.unknown_type(name=repr(name), types=", ".join(TYPES)))
    return TYPES[name]


def pose(key: ProblemKey) -> Problem:
    """Generate a problem. Raises UnknownTypeError, or ValueError for an unknown level."""
    found = find_type(key.type)
    generate = found.generator_for(key.version)
    if key.level not in LEVELS:
        raise ValueError(f"there is no level {key.level}; the levels are 1, 2 and 3")
    random = _random(key)
    for _ in range(MAX_DISCARDS):
        if (problem := generate(random, key.level)) is not None:
            return problem
    raise RuntimeError(f"no provable problem was found for {key}")


def with_topic(key: ProblemKey, topic: str) -> ProblemKey:
    """Return the first key from this one on whose problem is about `topic`. Raises ValueError for an unknown topic."""
    return _first_about(key, topic, ())


def for_challenge(key: ProblemKey, topic: str) -> ProblemKey:
    """Return a key like `with_topic`, but also accept the topic's decoys, so that it does not reveal the answer."""
    decoys = find_type(key.type).levels[key.level - 1].decoys.get(topic, ())
    return _first_about(key, topic, () if key.version == FIRST_VERSION else decoys)


def _first_about(key: ProblemKey, topic: str, decoys: tuple[str, ...]) -> ProblemKey:
    topics = find_type(key.type).levels[key.level - 1].topics
    if topic not in topics:
        known = ", ".join(dict.fromkeys(topics)) or "none"
        raise ValueError(f"level {key.level} of {key.type} has no topic {topic!r}; it has {known}")
    while _random(key).pick(topics) not in (topic, *decoys):
        key = replace(key, seed=(key.seed + 1) % (MAX_SEED + 1))
    return key


def _random(key: ProblemKey) -> SeededRandom:
    # Hashing makes the problems of one seed unrelated across types and levels.
    digest = sha256(f"{key.type} {key.level} {key.seed}".encode()).digest()
    return SeededRandom(int.from_bytes(digest[:7], "big"))
