"""A checker that compares the Why tab's explanations with the events of whole runs.

`python -m tests.app.saying 3000` checks every test scenario and 3,000 random schedules, half of them with a variant.
`--samples` prints each sentence once, next to the state of the server that it describes.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path
from typing import Any, Final

from app.learning.explain.deciding import Reason, reason
from app.learning.explain.sentences import about
from app.learning.explain.why import StepAccount, account, actors
from raft_core import event as happened
from raft_core.edition import first_world
from raft_core.event import Event
from raft_core.explain import Verdict
from raft_core.explore import run_schedule
from raft_core.explore.schedule import Outcome
from raft_core.ids import SERVER_NAMES
from raft_core.listener import Listener
from raft_core.script import parse
from raft_core.script.run import run_silently
from raft_core.sim.intervention import perform
from raft_core.sim.step import Step, happen
from raft_core.sim.world import World
from raft_core.variant import VARIANTS
from tests.variants.scripts import DEMONSTRATIONS

type Told = tuple[World, Step, list[Verdict]]
"""A world, the step that led to it, and the decisions of that step."""

SCENARIOS: Final = Path(__file__).parents[1] / "scenarios"

RAW: Final = re.compile(
    r"[{}\[\]]"  # an unfilled template, a list or a dictionary
    r"|\b(?:None|True|False|nan)\b"
    r"|<\w|\bobject at\b"
    r"|\(\)|\(\(|\(\d+,|,\)|\('"  # a tuple; log positions are written as (term 2, index 5)
    r"|(?<![\w.,])-\d"  # a negative sentinel value
    r"|[a-z]_[a-z]"  # a Python identifier
    r"|  |^ | $| [.,;:?]|^$"  # an empty placeholder value
    r"|\b(?P<answer>yes|no|Yes|No): (?i:(?P=answer))\b"
)
"""Patterns that must not appear in any sentence."""

SETTING: Final = re.compile(r"\b(?:set|setting) \w+")
"""Setting names, which may contain underscores because users write them that way in scripts."""


def explained(outcome: Outcome) -> Iterator[Told]:
    """Replay a schedule, yielding each step with its decisions."""
    world = first_world(outcome.scenario)
    listener = world.listener = Listener()
    deeds = {deed.position: deed for deed in outcome.deeds}
    while world.position < outcome.steps:
        listener.begin()
        deed = deeds.get(world.position + 1)
        step = happen(world) if deed is None and world.next_us() >= 0 else None
        if deed is not None:
            step = perform(world, deed.intervention, deed.time_us)
        if step is None:
            raise AssertionError(f"schedule {outcome.seed} went another way at {world.position}")
        yield world, step, listener.verdicts


def scripted(script: Path) -> Iterator[Told]:
    """Run a script, yielding each step with its decisions."""
    session = run_silently(parse(script.read_text(encoding="utf-8"), script.name)).session
    timeline, branch = session.timeline, session.main
    for step in timeline.steps(branch):
        yield timeline.world(branch, step.position), step, timeline.explain(branch, step.position)


def faults(told: Told) -> Iterator[str]:
    """Yield the faults in the explanations of a step, of each acting server, and of one idle server."""
    world, step, heard = told
    idle = [member.id for member in world.members() if member.id not in actors(step)]
    for server in (None, *actors(step), *idle[:1]):
        said = account(world, step, server, heard)
        for sentence in sentences(said):
            found = raw(sentence)
            if found:
                yield f"{found!r} in: {sentence}"
        event, why = about(step, server), reason(step, server, heard)
        if event is not None and not belongs(event, why, heard):
            yield f"{said.headline} {said.text}"


@cache
def raw(sentence: str) -> str:
    """Return the first forbidden fragment of a sentence, or an empty string if there is none."""
    found = RAW.search(SETTING.sub("it", sentence))
    return found[0] or "nothing" if found is not None else ""


def sentences(said: StepAccount) -> Iterator[str]:
    """Yield every displayed text of an explanation."""
    yield said.headline
    yield said.text
    for verdict in said.verdicts:
        yield verdict.title
        yield from [] if verdict.value is None else [verdict.value]
        for clause in verdict.clauses:
            yield clause.question
            yield clause.says


def belongs(event: Event, why: Reason | None, heard: list[Verdict]) -> bool:
    """Return whether the decision cited for an event is consistent with the event's own data."""
    fits = BELONGS.get(type(event))
    if why is None:
        # A variant can remove every clause of a rule, which leaves no deciding clause.
        return fits is None or type(event) in MAYBE or any(verdict.deciding is None for verdict in heard)
    server = getattr(event, "server", None)
    if server is not None and why.verdict.server != SERVER_NAMES[server]:
        return False
    return fits is not None and fits(event, why.verdict)


def _ruled(verdict: Verdict, holds: bool | None = True, **named: object) -> bool:
    """Return whether a verdict comes from one of the named rules and involves the given value, unless that is ANY."""
    if verdict.rule not in named or holds not in (None, verdict.holds):
        return False
    wanted = named[verdict.rule]
    return wanted is ANY or str(wanted) == verdict.value or wanted in verdict.title.values.values()


ANY: Final = object()
MAYBE: Final = {
    happened.SteppedDown,  # on a snapshot from the current term's leader
    happened.ClientInvoked,  # sent to no server, or a read
    happened.ClientRetried,
    happened.ClientCompleted,  # the client gave up, or the entry was applied
    happened.ClientRedirected,  # a read
    happened.ReadServed,  # a local read
    happened.MatchAdvanced,
    happened.WriteCompleted,
    happened.ServerCrashed,
    happened.EntriesAppended,
}
"""Event types that do not always have an explaining rule."""

BELONGS: Final[dict[type[Any], Callable[[Any, Verdict], bool]]] = {
    happened.BecameLeader: lambda e, v: _ruled(v, wins_election=e.term),
    happened.SteppedDown: lambda e, v: (
        _ruled(v, steps_down=ANY, leaves_office=ANY)
        or _ruled(v, holds=False, stays_in_office=ANY)
        or _ruled(v, holds=None, accepts_entries=ANY)
    ),
    happened.ElectionStarted: lambda e, v: _ruled(v, wins_election=e.term, may_campaign=ANY),
    happened.PreVoteStarted: lambda e, v: _ruled(v, may_campaign=ANY),
    happened.TransferStarted: lambda e, v: _ruled(v, may_transfer=SERVER_NAMES[e.target]),
    happened.TransferEnded: lambda e, v: _ruled(v, gives_transfer_up=ANY),
    happened.ConfigurationAppended: lambda e, v: _ruled(v, effective_configuration=ANY),
    happened.ConfigurationRestored: lambda e, v: _ruled(
        v, configurations_after_truncation=ANY, effective_configuration=ANY
    ),
    happened.SnapshotTaken: lambda e, v: _ruled(v, snapshot_due=ANY, snapshot_index=e.index),
    happened.SnapshotStarted: lambda e, v: _ruled(v, needs_snapshot=ANY),
    happened.SnapshotInstalled: lambda e, v: _ruled(v, holds=e.kept, retains_entries=ANY),
    happened.SnapshotChunkStored: lambda e, v: _ruled(v, accepts_chunk=ANY),
    happened.CandidateIgnored: lambda e, v: _ruled(v, holds=False, hears_candidate=ANY),
    happened.VoteRefused: lambda e, v: _ruled(v, holds=False, may_grant_vote=ANY),
    happened.VoteGranted: lambda e, v: _ruled(v, may_grant_vote=ANY),
    happened.CommitAdvanced: lambda e, v: _ruled(v, may_commit=e.new, follower_commit_index=e.new),
    happened.EntriesTruncated: lambda e, v: _ruled(v, merged_log=ANY, log_in_office=e.first_index - 1),
    happened.EntriesRejected: lambda e, v: _ruled(v, holds=False, accepts_entries=ANY),
    happened.VoteCounted: lambda e, v: (
        _ruled(v, holds=None, wins_election=e.term) or _ruled(v, holds=e.granted, counts_vote=ANY, counts_pre_vote=ANY)
    ),
    happened.ServerCrashed: lambda e, v: _ruled(v, survives_restart=ANY),
    happened.ClientInvoked: lambda e, v: _ruled(v, holds=None, accepts_command=ANY),
    happened.ClientRetried: lambda e, v: _ruled(v, holds=None, accepts_command=ANY),
    happened.ClientRedirected: lambda e, v: _ruled(v, holds=False, accepts_command=ANY),
    happened.ClientCompleted: lambda e, v: (
        _ruled(v, holds_lease=ANY, may_serve_read=ANY)
        if e.outcome == "ok" and v.holds
        else _ruled(v, holds=False, may_execute=ANY, accepts_command=ANY)
    ),
    happened.ReadServed: lambda e, v: _ruled(v, **{"lease": {"holds_lease": ANY}}.get(e.how, {"may_serve_read": ANY})),
    happened.ReadRegistered: lambda e, v: _ruled(v, read_round=e.round),
    happened.PreVoteAnswered: lambda e, v: _ruled(v, holds=e.granted, may_grant_pre_vote=ANY),
    happened.EntriesAppended: lambda e, v: _ruled(v, accepts_entries=ANY, accepts_command=ANY),
    happened.MatchAdvanced: lambda e, v: (
        _ruled(v, holds=False, may_commit=ANY) or _ruled(v, match_index=e.match_index, leaves_snapshot_mode=ANY)
    ),
    happened.TermChanged: lambda e, v: _ruled(v, observed_term=e.new, term_after_snapshot=e.new),
    happened.EntriesApplied: lambda e, v: _ruled(v, applies_until=ANY),
    happened.WriteCompleted: lambda e, v: _ruled(v, holds=False, may_commit=ANY, counts_own_vote=ANY),
}
"""For each event type, a check that a verdict has the expected rule, outcome and operands."""


def main(count: int, samples: bool) -> int:
    """Check all scenarios and `count` schedules, printing each kind of fault once."""
    kinds: set[str] = set()
    shown: set[str] = set()
    steps = 0
    for name, run_again in _runs(count):
        for told in run_again:
            steps += 1
            lines = list(_new_samples(told, shown)) if samples else []
            for fault in faults(told):
                kind = re.sub(r"\d+", "#", fault)
                if kind not in kinds:
                    lines.append(f"FAULT in {name}, event {told[1].position}: {fault}")
                kinds.add(kind)
            sys.stdout.write("".join(f"{line}\n" for line in lines))
        sys.stdout.flush()
    sys.stdout.write(f"{len(kinds)} kinds of faults in {steps} steps\n")
    return 1 if kinds else 0


def _runs(count: int) -> Iterator[tuple[str, Iterator[Told]]]:
    for script in sorted([*SCENARIOS.rglob("*.raft"), *DEMONSTRATIONS.values()]):
        yield script.name, scripted(script)
    for seed in range(count // 2):
        yield f"schedule {seed}", explained(run_schedule(seed))
    for number in range(count - count // 2):
        variant = tuple(VARIANTS)[number % len(VARIANTS)]
        yield f"schedule {number} of {variant}", explained(run_schedule(number, (variant,)))


def _new_samples(told: Told, shown: set[str]) -> Iterator[str]:
    """Yield the sentences whose templates have not been printed yet, each with the server's state after the step."""
    world, step, heard = told
    for verdict in heard:
        for clause in verdict.clauses:
            key = f"{verdict.rule} {clause.says.english} {clause.holds}"
            if key in shown:
                continue
            shown.add(key)
            answer = "" if verdict.value else "Yes: " if clause.holds else "No: "
            yield f"{verdict.rule}: {verdict.title} {clause.question} {answer}{clause.says}"
            for member in world.members():
                node = member.node
                if node.name == verdict.server:
                    disk, log = node.disk, node.log
                    yield (
                        f"    event {step.position}, {step.cause.says}: {node.name} is {node.role_name}, term "
                        f"{node.current_term}, vote {node.voted_for_name}, log {log.base_index}..{log.last_index}, "
                        f"commit {node.commit_index}, applied {node.last_applied}, disk ({disk}), members "
                        f"{node.configuration.words} ({node.configuration_index})"
                    )


if __name__ == "__main__":
    words = sys.argv[1:]
    sys.exit(main(int(next((word for word in words if word.isdigit()), "3000")), "--samples" in words))
