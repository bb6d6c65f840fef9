"""The settings of a simulated cluster, which are the keys of a script's `cluster` line.

Each is declared once, in `Settings`. The parser, the state documents, the browser's form and the manual follow from it.
"""

from dataclasses import dataclass, field, fields, replace
from typing import Any, Final, TypeAlias

from raft_core.units import format_duration, format_percent, format_range, parse_duration, parse_percent, parse_range

Range: TypeAlias = tuple[int, int]
"""A minimum and a maximum, in microseconds."""


@dataclass(slots=True, frozen=True)
class Setting:
    """The declaration of a setting."""

    kind: str
    """One of `range`, `duration`, `percent`, `names` and the keys of `LIMITS`, or the allowed words, as in `on|off`."""
    description: str
    label: str = ""
    """The label of an `on|off` setting's checkbox in the lab's form for a new cluster, if it has one."""
    is_fixed: bool = False
    """Whether `set` refuses to change it."""
    omits_default: bool = False
    """Whether state documents leave out its default. A new setting needs this, so that saved runs keep theirs."""


def setting(default: object, kind: str, description: str, **details: Any) -> Any:  # noqa: ANN401 - like `field`
    """Declare a field of `Settings`. The `details` are the other fields of `Setting`."""
    return field(default=default, metadata={"setting": Setting(kind, description, **details)})


@dataclass(slots=True, frozen=True)
class Settings:
    """The settings of a cluster. Times are in microseconds, probabilities in hundredths of a percent."""

    seed: int = setting(1, "seed", "The seed of all random choices", is_fixed=True)
    timing: str = setting("lan", "lan|classroom|wan", "A preset for election_timeout, heartbeat, latency and fsync")
    election_timeout: Range = setting((150_000, 300_000), "range", "The range from which election timeouts are drawn")
    heartbeat: int = setting(50_000, "duration", "The interval between a leader's heartbeats")
    latency: Range = setting((5_000, 15_000), "range", "The delay of each message")
    loss: int = setting(0, "percent", "The chance that a message is lost")
    duplicate: int = setting(0, "percent", "The chance that a message is delivered twice")
    fsync: Range = setting((1_000, 2_000), "range", "The time until a write to disk is durable")
    pre_vote: bool = setting(
        False, "on|off", "A server first asks whether it could win an election. Dissertation 9.6", label="PreVote"
    )
    check_quorum: bool = setting(
        False, "on|off", "A leader steps down if no majority answers it. Dissertation 6.2", label="CheckQuorum"
    )
    leader_stickiness: bool = setting(
        False,
        "on|off",
        "A server that has recently heard from a leader ignores candidates. Leases need this. Dissertation 4.2.3",
        label="Leader stickiness",
    )
    noop: bool = setting(
        True, "on|off", "A new leader appends an empty entry in its own term. §8", label="No-op on election"
    )
    max_append_entries: int = setting(64, "count", "The maximum number of entries in one AppendEntries message")
    max_inflight: int = setting(16, "count", "The maximum number of unanswered AppendEntries messages to one follower")
    parallel_disk: bool = setting(
        True, "on|off", "The leader sends entries while it writes them. Dissertation 10.2.1", label="Write in parallel"
    )
    # This must not change between a candidate's requests and its write.
    parallel_vote: bool = setting(
        False, "on|off", "A candidate asks for votes while it writes its own vote", is_fixed=True, omits_default=True
    )
    blocking_disk: bool = setting(
        False,
        "on|off",
        "A server does nothing else while it waits for its disk, as in etcd",
        label="Blocking disk",
        omits_default=True,
    )
    snapshot_every: int = setting(0, "off|count", "The number of applied entries after which a snapshot is taken. §7")
    snapshot_trailing: int = setting(0, "count0", "The number of entries that are kept although a snapshot covers them")
    snapshot_chunk: int = setting(16, "count", "The number of key-value pairs in one InstallSnapshot message")
    clock_drift_bound: int = setting(
        1_000, "percent", "The largest difference between clock rates that leases allow for. Dissertation 6.4.1"
    )
    network: str = setting("auto", "auto|manual", "If it is manual, messages wait for the directive deliver")
    timers: str = setting("auto", "auto|manual", "If it is manual, timers wait for the directive timeout or heartbeat")
    variant: tuple[str, ...] = setting((), "names", "The variants of Raft to use, separated by commas")
    load: int = setting(0, "off|rate", "The number of background writes per second")


SETTINGS: Final[dict[str, Setting]] = {each.name: each.metadata["setting"] for each in fields(Settings)}
"""The declaration of each key of the `cluster` line, in formatting order."""

DEFAULTS: Final = Settings()

ONE_BY_ONE: Final = "backs_up_one_by_one"
"""The variant that lowers nextIndex as Figure 2 does. The whiteboard uses it."""

TIMINGS: Final[dict[str, dict[str, Any]]] = {
    "lan": {key: getattr(DEFAULTS, key) for key in ("election_timeout", "heartbeat", "latency", "fsync")},
    "classroom": {
        "election_timeout": (2_000_000, 4_000_000),
        "heartbeat": 1_000_000,
        "latency": (200_000, 500_000),
        "fsync": (50_000, 100_000),
    },
    "wan": {
        "election_timeout": (1_000_000, 2_000_000),
        "heartbeat": 150_000,
        "latency": (40_000, 120_000),
        "fsync": (1_000, 5_000),
    },
}
"""The values that each `timing=` preset sets."""

MAX_LOAD: Final = 100
"""The highest background load, in writes per second."""

LIMITS: Final = {
    "seed": (0, 2**63 - 1),
    "count": (1, 10_000),
    "off|count": (1, 10_000),
    "count0": (0, 10_000),
    "off|rate": (1, MAX_LOAD),
}
"""The minimum and maximum of each integer value type."""

CLIENT_TIMEOUT_US: Final = {"lan": 500_000, "classroom": 5_000_000, "wan": 500_000}


def changed(settings: Settings, pairs: tuple[tuple[str, str], ...]) -> Settings:
    """Return the settings with `pairs` applied. Values are in script syntax.

    `timing` applies a whole preset, which later keys override. Raises ValueError for an invalid key or value.
    """
    values: dict[str, Any] = {}
    for key, text in pairs:
        values[key] = parse_setting(key, text)
        if key == "timing":
            values |= TIMINGS[text]
    return replace(settings, **values) if values else settings


def parse_setting(key: str, text: str) -> "int | bool | str | Range | tuple[str, ...]":
    """Parse the value of one setting. Raises ValueError with a message that lists the valid values."""
    if key not in SETTINGS:
        raise ValueError(f"{key!r} is not a setting; settings are {', '.join(SETTINGS)}")
    kind = SETTINGS[key].kind
    if kind == "range" or kind == "duration":
        # A timer with a zero timeout would fire again at the same instant, forever.
        if key in ("election_timeout", "heartbeat") and parse_range(text)[0] == 0:
            raise ValueError(f"{text!r} leaves {key} no time; write 1us or more")
        return parse_range(text) if kind == "range" else parse_duration(text)
    if kind == "percent":
        return parse_percent(text)
    if kind == "names":
        return () if text == "none" else tuple(text.split(","))
    if kind.startswith("off|") and text == "off":
        return 0
    if kind in LIMITS:
        lowest, highest = LIMITS[kind]
        if not (text.isascii() and text.isdigit() and lowest <= int(text) <= highest):
            raise ValueError(f"{key}={text} is not a whole number from {lowest} to {highest}")
        return int(text)
    words = kind.split("|")
    if text not in words:
        raise ValueError(f"{key}={text}: legal values are {', '.join(words)}")
    return text == "on" if "on" in words else text


def format_setting(settings: Settings, key: str) -> str:
    """Format the value of one setting in script syntax."""
    value = getattr(settings, key)
    kind = SETTINGS[key].kind
    if kind == "range":
        return format_range(value)
    if kind == "duration":
        return format_duration(value)
    if kind == "percent":
        return format_percent(value)
    if kind == "names":
        return ",".join(value) or "none"
    if kind.startswith("off|") and not value:
        return "off"
    return {True: "on", False: "off"}[value] if isinstance(value, bool) else str(value)


def breaks_rule(settings: Settings) -> bool:
    """Return whether a variant departs from Figure 2, so that Raft's guarantees may not hold."""
    return bool(settings.variant) and settings.variant != (ONE_BY_ONE,)
