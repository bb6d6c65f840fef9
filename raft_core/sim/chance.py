"""Keyed, stateless random numbers.

A draw depends only on the seed, its purpose, its subject and that subject's counter, never on earlier draws. Dropping a
message therefore shifts no other draw, and two branches differ only by their interventions.
"""

from typing import Final

ELECTION_TIMEOUT: Final = 1
LATENCY: Final = 2
LOSS: Final = 3
DUPLICATE: Final = 4
DUPLICATE_LATENCY: Final = 5
FSYNC: Final = 6
RELEASE: Final = 7
PROGRAM: Final = 8
RENAMING: Final = 9

_MASK: Final = 0xFFFF_FFFF_FFFF_FFFF


def draw(seed: int, purpose: int, who: int, count: int) -> int:
    """Return a number from 0 to 2**64 - 1 that is determined by the four keys."""
    return below(_MASK + 1, seed, purpose, who, count)


def below(limit: int, seed: int, purpose: int, who: int, count: int) -> int:
    """Return a number from 0 to `limit` - 1, using the splitmix64 finalizer.

    `tools/native_chance.py` has an equivalent for the compiled build.
    """
    x = seed * 0x9E3779B97F4A7C15 + purpose * 0xD1342543DE82EF95 + who * 0xA0761D6478BD642F + count * 0xE7037ED1A0B428DB
    x &= _MASK
    x = ((x ^ (x >> 30)) * 0xBF58476D1CE4E5B9) & _MASK
    x = ((x ^ (x >> 27)) * 0x94D049BB133111EB) & _MASK
    return (x ^ (x >> 31)) % limit


def between(low: int, high: int, seed: int, purpose: int, who: int, count: int) -> int:
    """Return a number from `low` to `high`, inclusive."""
    if low == high:
        return low
    return low + below(high - low + 1, seed, purpose, who, count)


def happens(percent_hundredths: int, seed: int, purpose: int, who: int, count: int) -> bool:
    """Return True with a probability of `percent_hundredths` in 10,000."""
    return percent_hundredths > 0 and below(10_000, seed, purpose, who, count) < percent_hundredths
