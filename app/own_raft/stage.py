"""The test stages for a student's Raft, with their scripts and the properties that they check."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from app.data import data_folder
from raft_core.check import PROPERTIES
from raft_core.script import Script, parse

SEEDS: Final = 30
"""The number of seeds that each script is run with."""
MESSAGE_PREFIX: Final = "# else: "
"""The prefix of a comment that gives the failure message for the next directive."""


@dataclass(slots=True, frozen=True)
class Stage:
    """A test stage. `judges` lists the properties that it checks.

    `needs` is an input that the program must opt in to before the stage is attempted. `faults` selects the schedules
    that run after the scripts: "calm" partitions the network and drops messages, "all" also crashes servers, and
    "healed" finally removes all faults and requires the cluster to recover.
    """

    name: str
    title: str
    judges: frozenset[str]
    faults: str = ""
    needs: str = ""


_TALK: Final = frozenset({"program"})
_ELECTION: Final = _TALK | {"election_safety", "one_vote_per_term", "leader_term", "monotonic_term"}
_REPLICATION: Final = frozenset(PROPERTIES) - {"liveness", "durability", "snapshot", "configuration"}
_PERSISTENCE: Final = _REPLICATION | {"durability"}
_ALL: Final = frozenset(PROPERTIES) - {"liveness"}

STAGES: Final = (
    Stage("talk", "answers every line", _TALK),
    Stage("election", "elects one leader at a time", _ELECTION, "calm"),
    Stage("replication", "makes all logs equal", _REPLICATION, "calm"),
    Stage("persistence", "keeps its promises through crashes", _PERSISTENCE, "all"),
    Stage("snapshots", "replaces its log by a snapshot", _PERSISTENCE | {"snapshot"}, "all", "snapshot"),
    Stage("membership", "adds and removes servers", _ALL, "all", "change"),
    Stage("safety", "breaks no property, whatever happens", _ALL, "all"),
    Stage("liveness", "recovers when the faults are over", frozenset(PROPERTIES), "healed"),
)


@dataclass(slots=True, frozen=True)
class Scene:
    """A test script. `sentences` maps line numbers to failure messages."""

    name: str
    text: str
    script: Script
    sentences: dict[int, str]


def scenes(name: str) -> tuple[Scene, ...]:
    """Load a stage's scripts, sorted by file name."""
    folder = data_folder("own_raft") / "stages" / name
    return tuple(_scene(path.stem, path.read_text(encoding="utf-8")) for path in sorted(folder.glob("*.raft")))


def _scene(name: str, text: str) -> Scene:
    sentences: dict[int, str] = {}
    waiting = ""
    for number, line in enumerate(text.splitlines(), 1):
        if line.startswith(MESSAGE_PREFIX):
            waiting = line.removeprefix(MESSAGE_PREFIX)
        elif waiting:
            sentences[number], waiting = waiting, ""
    return Scene(name.lstrip("0123456789-").replace("-", " "), text, parse(text, f"{name}.raft"), sentences)
