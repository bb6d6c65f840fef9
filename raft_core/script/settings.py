"""Parsing and formatting of the settings in `cluster` and `set` lines."""

from typing import Final

from raft_core.script import arguments as read
from raft_core.script.error import ScriptError, reason, shown
from raft_core.script.texts import Expected
from raft_core.script.words import Word
from raft_core.sim.settings import MAX_LOAD, SETTING_KINDS, Settings, changed, format_setting, parse_setting
from raft_core.variant import VARIANTS, find

SETTABLE: Final = tuple(key for key in SETTING_KINDS if key not in ("seed", "parallel_vote"))
"""The settings that `set` can change.

The seed identifies the history. `parallel_vote` must not change between a candidate's requests and its write.
"""

_COUNT: Final[str] = Expected.whole_number(lowest=1, highest="10,000")
_LEGAL: Final[dict[str, str]] = {
    "names": Expected.variants(", ".join(VARIANTS)),
    "range": read.RANGE,
    "duration": read.DURATION,
    "percent": read.PERCENT,
    "count": _COUNT,
    "off|count": Expected.off_or(_COUNT),
    "off|rate": Expected.off_or(Expected.whole_number(lowest=1, highest=MAX_LOAD)),
    "count0": Expected.whole_number(lowest=0, highest="10,000"),
    "seed": Expected.whole_number(lowest=0, highest="9,223,372,036,854,775,807"),
}


def setting_text(key: str, word: Word) -> str:
    """Return the canonical text of a setting's value. Raises ScriptError if it is invalid."""
    kind = SETTING_KINDS[key]
    try:
        if key != "variant":
            parse_setting(key, word.text)
            return word.text
        names = changed(Settings(), ((key, word.text),)).variant
        return ",".join(find(name).name for name in names) if names else word.text
    except ValueError as error:
        legal = _LEGAL.get(kind, ", ".join(kind.split("|")))
        raise ScriptError(word.place, shown(word.raw), legal, reason(error, word.text)) from None


def settings_of(pairs: dict[str, Word]) -> Settings:
    """Parse the settings of a `cluster` line. Raises ScriptError."""
    return changed(Settings(), tuple((key, setting_text(key, word)) for key, word in pairs.items()))


def differing(settings: Settings) -> list[str]:
    """Format the seed, and the settings that differ from their timing preset, as key=value words."""
    plain = changed(Settings(), (("timing", settings.timing),))
    words = [f"seed={settings.seed}"]
    words += [f"timing={settings.timing}"] if settings.timing != "lan" else []
    for key in SETTING_KINDS:
        if key not in ("seed", "timing") and getattr(settings, key) != getattr(plain, key):
            words.append(f"{key}={format_setting(settings, key)}")
    return words
