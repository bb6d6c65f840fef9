"""Parsing and formatting of the settings in `cluster` and `set` lines."""

from typing import Final

from raft_core.script import arguments as read
from raft_core.script.error import ScriptError, reason, shown
from raft_core.script.texts import Expected
from raft_core.script.words import Word
from raft_core.settings import LIMITS, SETTINGS, Settings, changed, format_setting, parse_setting
from raft_core.variant import VARIANTS, find

SETTABLE: Final = tuple(key for key, setting in SETTINGS.items() if not setting.is_fixed)
"""The settings that `set` can change."""

_LEGAL: Final[dict[str, str]] = {
    "names": Expected.variants(", ".join(VARIANTS)),
    "range": read.RANGE,
    "duration": read.DURATION,
    "percent": read.PERCENT,
}


def describe_kind(kind: str) -> str:
    """Describe the values that a kind of setting takes."""
    if kind not in LIMITS:
        return _LEGAL.get(kind, kind.replace("|", ", "))
    lowest, highest = LIMITS[kind]
    number: str = Expected.whole_number(lowest=lowest, highest=f"{highest:,}")
    return Expected.off_or(number) if kind.startswith("off|") else number


def setting_text(key: str, word: Word) -> str:
    """Return the canonical text of a setting's value. Raises ScriptError if it is invalid."""
    try:
        if key != "variant":
            parse_setting(key, word.text)
            return word.text
        names = changed(Settings(), ((key, word.text),)).variant
        return ",".join(find(name).name for name in names) if names else word.text
    except ValueError as error:
        legal = describe_kind(SETTINGS[key].kind)
        raise ScriptError(word.place, shown(word.raw), legal, reason(error, word.text)) from None


def settings_of(pairs: dict[str, Word]) -> Settings:
    """Parse the settings of a `cluster` line. Raises ScriptError."""
    return changed(Settings(), tuple((key, setting_text(key, word)) for key, word in pairs.items()))


def differing(settings: Settings) -> list[str]:
    """Format the seed, and the settings that differ from their timing preset, as key=value words."""
    plain = changed(Settings(), (("timing", settings.timing),))
    words = [f"seed={settings.seed}"]
    words += [f"timing={settings.timing}"] if settings.timing != "lan" else []
    for key in SETTINGS:
        if key not in ("seed", "timing") and getattr(settings, key) != getattr(plain, key):
            words.append(f"{key}={format_setting(settings, key)}")
    return words
