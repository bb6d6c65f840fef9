"""The parts of a run's status. They are sent to browsers as they are, so they refer to servers by name."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any, Literal, TypeAlias

from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.machine import Command

Verdict: TypeAlias = Literal["commits", "elects", "stuck", "unknown"]
Obstacle: TypeAlias = Literal["down", "disks", "links", "logs"]
HarmKind: TypeAlias = Literal["lost_write", "stale_read", "ran_twice", "false_failure", "unsafe"]


@dataclass(slots=True, frozen=True)
class Availability:
    """Whether a write commits now, after an election or never, if nobody intervenes.

    The verdict counts with the configuration of `informed`, which exchanges messages with `group`. `has_quorum` says
    that it leads and that these are enough, and `rivals` could then depose it. A stuck cluster has an `obstacle`, and
    `may_have_leader` if it has a leader or votes that could still elect one.
    """

    verdict: Verdict
    informed: str
    group: list[str]
    has_quorum: bool = False
    rivals: list[str] = field(default_factory=list)
    obstacle: Obstacle | None = None
    may_have_leader: bool = True


@dataclass(slots=True, frozen=True)
class Leadership:
    """The votes that a leader needed from each set of voters, and what keeps it from a quorum now.

    It `lacks` listeners if its messages reach too few servers, and replies if too few can answer. `reached` has those.
    """

    votes_needed: list[int]
    lacks: Literal["listeners", "replies"] | None
    reached: list[str]


@dataclass(slots=True, frozen=True)
class SideCount:
    """The number of a side's working servers among one set of voters."""

    present: int
    voters: int


@dataclass(slots=True, frozen=True)
class Side:
    """A side of a partition, with a count for each set of voters: the old and the new during joint consensus.

    Under a changed rule, a side can have "enough" without a majority, or "not_enough" with one. The `verdict` is None
    if one count would mislead. While the servers disagree about the membership, `informed` says whose voters count.
    """

    servers: list[str]
    verdict: Literal["majority", "enough", "not_enough", "minority"] | None
    counts: list[SideCount] = field(default_factory=list)
    informed: str = ""


@dataclass(slots=True, frozen=True)
class LostEntries:
    """The committed entries of one log that go missing, each as the first and the last index of a range.

    The latest leader lacks the `doomed` ones, and will replace them. The `overwritten` ones have been removed.
    For that leader itself, `lacking` is the index of the first committed command that it doesn't have.
    """

    doomed: list[tuple[int, int]]
    overwritten: list[tuple[int, int]]
    lacking: int = 0


@dataclass(slots=True, frozen=True)
class Trouble:
    """The cause of elections or refusals that repeat, with the `servers` that it concerns.

    The first three kinds are about removed servers that do not know it. `reason` is a voter's objection, as a text's
    key and values.
    """

    kind: Literal[
        "unaware",
        "will_disrupt",
        "disrupts",
        "no_majority",
        "cannot_hear",
        "late_heartbeats",
        "split_vote",
        "refused",
        "late_votes",
        "log_repair",
    ]
    servers: list[str]
    leader: str = ""
    term: int = 0
    reason: dict[str, Any] | None = None


@dataclass(slots=True, frozen=True)
class MissedWrite:
    """The last write that was confirmed before a stale read began."""

    client: str
    serial: int
    op: str
    key: str
    value: str | None
    index: int


@dataclass(slots=True, frozen=True)
class WrongAnswer:
    """A request whose client was told something that is not true.

    A confirmed write is "gone", or only "disputed" while it is still committed on some servers and no newest leader
    lacks it. `servers` have lost it, `holders` have it, and on `replaced_on` another entry has its index. It
    `will_stay` if the newest leader has it. A write that ran "twice" did so on `servers`. A "denied" write was refused,
    and yet took effect.

    A read is "stale" if no order of the writes explains it. It is "contradicted" if it is impossible only together
    with other reads, whose `results` are in order.
    """

    client: str
    serial: int
    kind: Literal["gone", "disputed", "twice", "denied", "stale", "contradicted"]
    indices: list[int] = field(default_factory=list)
    servers: list[str] = field(default_factory=list)
    holders: list[str] = field(default_factory=list)
    replaced_on: list[str] = field(default_factory=list)
    missed: MissedWrite | None = None
    results: list[str | bool | None] = field(default_factory=list)
    will_stay: bool = False


@dataclass(slots=True, frozen=True)
class RunHarm:
    """A harm that was first seen at a position: to a client's request or, if it is "unsafe", to a `property`."""

    kind: HarmKind
    position: int
    time_us: int
    client: str = ""
    serial: int = 0
    property: str = ""


@dataclass(slots=True, frozen=True)
class Status:
    """The verdicts on one position. `wrong_answers` covers the clients' recent requests.

    `doomed_writes` were confirmed, and are missing on the latest leader, which has not yet replaced them. `harms` has
    all that has gone wrong so far, the most important first.

    `working` are the servers that run and can store entries. `sides` is empty without a partition. `unreached` has the
    voters to which a leader or candidate without a quorum has no link in both directions. `cut_off_clients` can't
    reach the leader at which writes commit.

    An imported log has no `availability` or `trouble`, because it does not show which servers are down or cut off.
    """

    availability: Availability | None
    leaders: dict[str, Leadership]
    removed: list[str]
    trouble: Trouble | None
    wrong_answers: list[WrongAnswer]
    doomed_writes: list[WrongAnswer] = field(default_factory=list)
    harms: list[RunHarm] = field(default_factory=list)
    working: list[str] = field(default_factory=list)
    sides: list[Side] = field(default_factory=list)
    unreached: dict[str, list[str]] = field(default_factory=dict)
    lost_entries: dict[str, LostEntries] = field(default_factory=dict)
    cut_off_clients: list[str] = field(default_factory=list)


def names_of(servers: Iterable[ServerId]) -> list[str]:
    """Return the names of some servers, in order."""
    return [SERVER_NAMES[server] for server in sorted(servers)]


def is_reported_stale(wrong_answers: Iterable[WrongAnswer], read: Command) -> bool:
    """Return whether a request is among the wrong answers as a stale read."""
    wanted = "stale", read.client_id, read.serial_number
    return any((each.kind, each.client, each.serial) == wanted for each in wrong_answers)
