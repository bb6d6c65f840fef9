"""The test stages for a student's Raft, with their scripts and the properties that they check."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from itertools import groupby
from typing import Final

from app.checking.own_raft.situation import RequiredEvent
from app.common.data import data_folder
from raft_core.check import PROPERTIES
from raft_core.programs.failures import SCRIPT_SENTENCES
from raft_core.script import Script, parse
from raft_core.script.directive import Action, Directive
from raft_core.sim.intervention import ChangeMembership, Crash, ExpireElectionTimer, Restart, TakeSnapshot, Wipe

SEEDS: Final = 30
"""The number of seeds that a script is run with, if it leaves anything to chance."""
SCHEDULES: Final = "schedules of faults"
"""The suffix of the fault schedule check's name, which starts with the number of schedules."""


@dataclass(slots=True, frozen=True)
class Stage:
    """A test stage. `judges` lists the properties that it checks.

    `needs` is an input that the program must opt in to before the stage is attempted. `faults` selects the schedules
    that run after the scripts: "calm" partitions the network and drops messages, "all" also crashes servers, and
    "healed" finally removes all faults and requires the cluster to recover. The schedules use only the optional
    `inputs` that have been taught, and crash no server unless `crashes` is set.
    """

    name: str
    title: str
    judges: frozenset[str]
    faults: str = ""
    needs: str = ""
    inputs: frozenset[str] = frozenset()
    crashes: bool = True

    @property
    def tests_replication(self) -> bool:
        """Whether a mistake in replication may fail the stage. Students pass the earlier ones before they write it."""
        return "log_matching" in self.judges

    def omits(self, action: Action) -> bool:
        """Return whether the stage leaves out an action, because the program need not handle it."""
        if isinstance(action, Crash | Restart | Wipe):
            return self.faults == "calm" or not self.crashes
        if isinstance(action, TakeSnapshot):
            return "snapshot" not in self.inputs
        return isinstance(action, ChangeMembership) and "change" not in self.inputs


_TALK: Final = frozenset({"program"})
_ELECTION: Final = _TALK | {"election_safety", "one_vote_per_term", "leader_term", "monotonic_term"}
_REPLICATION: Final = frozenset(PROPERTIES) - {"liveness", "durability", "snapshot", "configuration"}
_PERSISTENCE: Final = _REPLICATION | {"durability"}
_ALL: Final = frozenset(PROPERTIES) - {"liveness"}
_SNAPSHOT: Final = frozenset({"snapshot"})
_BOTH: Final = frozenset({"snapshot", "change"})

STAGES: Final = (
    Stage("talk", "answers every line", _TALK),
    Stage("election", "elects one leader at a time", _ELECTION, "calm"),
    Stage("replication", "makes all logs equal", _REPLICATION, "calm"),
    Stage("persistence", "keeps its promises through crashes", _PERSISTENCE, "all"),
    Stage("snapshots", "replaces its log with a snapshot", _PERSISTENCE | {"snapshot"}, "all", "snapshot", _SNAPSHOT),
    Stage("membership", "adds and removes servers", _ALL, "all", "change", _BOTH),
    Stage("safety", "never violates a property", _ALL, "all", inputs=_BOTH),
    Stage("liveness", "recovers when the faults are over", frozenset(PROPERTIES), "healed", inputs=_BOTH),
)

_ON_NEXT_LINE: Final = ("event", "when", "given", "else", "hint", "repeat", "messages")
_COMMENT: Final = re.compile(rf"# (title|goal|rule|symptoms|runs|reads|optional|{'|'.join(_ON_NEXT_LINE)}): (.*)")
_NEEDS: Final = {
    "role": r"\bleader\b|\bconverged\b|\.role\b|elections|changes_of_leader",
    "term": r"\bleader\b|\bconverged\b|\.term\b",
    "candidate": r"\bcandidate\b|!= follower",
    "vote": r"\.voted_for\b",
    "log": r"\.last_index\b|\.last_term\b|\.voters\b",
    "crashes": r"^restart ",
    "snapshot": r"^snapshot ",
    "change": r"^add |^remove ",
}
"""The features that a script may need from a program, each with a pattern for its directives."""


@dataclass(slots=True, frozen=True)
class StageScript:
    """A test script. Its `name` comes from the file name and never changes, because reports and rubrics refer to it.

    Comments in the script give the other fields:

    - `# event:` what the script is about, in words, and `# when:` the same as a condition (see `RequiredEvent`).
      A script has at least one of these `events`, and passes only if each happens, from the next directive on.
    - `# else:` the failure message of the next directive. It gives no advice, and has to be true even if an event
      has not happened. `sentences` has them by line number.
    - `# hint:` the usual reason for that failure, which is added to the message only if the run's cause is among the
      `symptoms`. `hints` has them by line number. Where the words depend on the starter, a hint or an `else`
      names one of the `SCRIPT_SENTENCES`, such as `{send snapshot}`.
    - `# given:` what the next directive assumes. If it fails, or an event does not happen, the script runs again
      with detours, and is otherwise reported as not tested. `premises` has them by line number.
    - `# repeat:` increasing numbers of times to run the next line, which is `repeated_line`. While an event does not
      happen, the script runs again with the next of these `repeats`.
    - `# messages:` a command before the next directive. `hold S1>S2` keeps such messages in flight until `release`.
      `copy *>*` keeps a copy of each kind, and every `repeat` delivers all copies. Neither sees into a `run until`.
    - `# optional:` the inputs that are left out for a program that does not take them.
    - `# rule:` the rule that the script tests.
    - `# symptoms:` how a violation of that rule shows, as glob patterns with commas between them. They match the kind
      of the failure's cause, or else the broken property. Other failures mention neither the rule nor a hint, and
      neither does one that `advice.is_supported` finds too common.
    - `# runs: once` for a long script that other seeds would add nothing to.
    - `# reads:` the state that the checkers need to see a violation of that rule. Without it, the script can still
      fail, but it is skipped instead of passed.
    - `# title:` the name to show, if it is not `name`.
    - `# goal:` the name of the script whose point this one shares. New scripts have it, so that a stage's points stay
      the same.
    """

    name: str
    text: str
    script: Script
    sentences: dict[int, str]
    premises: dict[int, str] = field(default_factory=dict)
    rule: str = ""
    title: str = ""
    goal: str = ""
    reads: tuple[str, ...] = ()
    symptoms: tuple[str, ...] = ()
    runs: str = ""
    hints: dict[int, str] = field(default_factory=dict)
    repeated_line: int = 0
    repeats: tuple[int, ...] = (1,)
    events: tuple[RequiredEvent, ...] = ()
    messages: dict[int, str] = field(default_factory=dict)
    optional: tuple[str, ...] = ()

    def as_played(self, script: Script) -> StageScript:
        """Return the scene with the directives that an attempt has run, which need no further additions."""
        return replace(self, script=script, events=(), messages={})

    def repeated(self, count: int) -> StageScript:
        """Return the script with `count` copies of its repeated line."""
        directives: list[Directive] = []
        for line, on_line in groupby(self.script.directives, key=lambda directive: directive.place.line):
            directives += list(on_line) * (count if line == self.repeated_line else 1)
        return replace(self, script=replace(self.script, directives=tuple(directives)))

    @property
    def runs_once(self) -> bool:
        """Whether the script runs with one seed only, and is reported as it is."""
        return self.runs == "once" or self.is_fixed

    @property
    def needs(self) -> list[str]:
        """The state and inputs without which the script cannot judge a program."""
        text = "\n".join(directive.action.directive for directive in self.script.directives)
        return [need for need in _find_needs(text) if need not in self.optional]

    @property
    def starts_elections(self) -> bool:
        """Whether the script chooses who stands for election."""
        return any(isinstance(directive.action, ExpireElectionTimer) for directive in self.script.directives)

    @property
    def event_needs(self) -> list[str]:
        """The state without which nobody can tell whether the events happened."""
        text = "\n".join(event.condition for event in self.events)
        return _find_needs(text) + (["log", "commit"] if re.search(r"\.(commit|log)\b", text) else [])

    @property
    def is_fixed(self) -> bool:
        """Whether the script fires all timers by hand and fixes all delays, so that its seed does not matter."""
        settings = self.script.scenario.settings
        has_fixed_latency = settings.network == "manual" or settings.latency[0] == settings.latency[1]
        is_manual = settings.timers == "manual" and "timers=auto" not in self.text
        return is_manual and has_fixed_latency and settings.fsync[0] == settings.fsync[1]


@cache
def scenes(name: str) -> tuple[StageScript, ...]:
    """Load a stage's scripts, in the order of the numbers in their file names."""
    paths = sorted((data_folder("own_raft") / "stages" / name).glob("*.raft"), key=lambda path: _order(path.stem))
    return tuple(_scene(path.stem, path.read_text(encoding="utf-8")) for path in paths)


def quickest_first(stages: Sequence[Stage]) -> list[tuple[Stage, StageScript]]:
    """Return the stages' scripts in the order that finds a first failure soonest.

    After a stage's basic script come the fixed ones, which are the shortest and isolate one rule each. The long scripts
    of all stages come last.
    """
    ordered = []
    for stage in stages:
        first, *others = scenes(stage.name)
        ordered += [(stage, scene) for scene in (first, *sorted(others, key=lambda each: not each.is_fixed))]
    return sorted(ordered, key=lambda pair: pair[1].runs == "once")


def _find_needs(text: str) -> list[str]:
    return [need for need, pattern in _NEEDS.items() if re.search(pattern, text, re.MULTILINE)]


def _order(name: str) -> int:
    number = name.partition("-")[0]
    return int(number) if number.isdigit() else 0


def _scene(file: str, text: str) -> StageScript:
    name = file.lstrip("0123456789-").replace("-", " ")
    header = {"title": name, "goal": name, "rule": ""}
    by_line: dict[str, dict[int, str]] = {key: {} for key in _ON_NEXT_LINE}
    lines = list(enumerate(text.splitlines(), 1))
    for number, line in lines:
        if comment := _COMMENT.fullmatch(line):
            key, says = comment.groups()
            if key in by_line:
                directive = next(later for later, each in lines[number:] if not each.startswith("#"))
                by_line[key][directive] = SCRIPT_SENTENCES.get(says, says)
            else:
                header[key] = says
    reads = tuple(header.pop("reads", "").split())
    optional = tuple(header.pop("optional", "").split())
    symptoms = tuple(header.pop("symptoms", "").split(", "))
    script = parse(text, f"{file}.raft")
    repeated_line, counts = next(iter(by_line["repeat"].items()), (0, "1"))
    return StageScript(
        name,
        text,
        script,
        by_line["else"],
        by_line["given"],
        reads=reads,
        symptoms=symptoms,
        hints=by_line["hint"],
        repeated_line=repeated_line,
        repeats=tuple(map(int, counts.split())),
        events=tuple(RequiredEvent.parse(line, says, by_line["when"][line]) for line, says in by_line["event"].items()),
        messages=by_line["messages"],
        optional=optional,
        **header,
    )
