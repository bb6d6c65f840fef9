"""A version of `below` from `raft_core/sim/chance.py` with native integers, for the compiled package only.

Python's arbitrary-precision multiplication would take a sixth of a compiled schedule. An `i64` wraps around like the
masked arithmetic in the source. `tests/trace/test_compiled.py` compares the two.
"""

from typing import Final

MODULE: Final = "raft_core/sim/chance.py"

# An i64 is signed, so the constants are the source's minus 2**64, and each shift is followed by a mask.
_NATIVE: Final = f"""
if TYPE_CHECKING: from mypy_extensions import i64


def _in_words(limit: "i64", seed: "i64", purpose: "i64", who: "i64", count: "i64") -> "i64":
    x = seed * {0x9E3779B97F4A7C15 - 2**64} + purpose * {0xD1342543DE82EF95 - 2**64}
    x += who * {0xA0761D6478BD642F - 2**64} + count * {0xE7037ED1A0B428DB - 2**64}
    x = (x ^ (x >> 30) & {2**34 - 1}) * {0xBF58476D1CE4E5B9 - 2**64}
    x = (x ^ (x >> 27) & {2**37 - 1}) * {0x94D049BB133111EB - 2**64}
    x ^= (x >> 31) & {2**33 - 1}
    return (((x >> 1) & {2**63 - 1}) % limit * 2 + (x & 1)) % limit


def below(limit: int, seed: int, purpose: int, who: int, count: int) -> int:
    if 0 <= limit | seed | purpose | who | count < {2**61}:
        return _in_words(limit, seed, purpose, who, count)
    return _in_long_integers(limit, seed, purpose, who, count)
"""


def in_machine_words(source: str) -> str:
    """Return the module's source with the fast `below`. The original still handles numbers that do not fit an i64."""
    return source.replace("def below(", "def _in_long_integers(") + _NATIVE
