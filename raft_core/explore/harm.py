"""Analysis of a run that a variant breaks: where it begins to matter, and which servers are to blame."""

from dataclasses import dataclass

from raft_core.check import Finding
from raft_core.event import ElectionStarted, MessageSent
from raft_core.explore.search import Found
from raft_core.ids import NOBODY, SERVER_NAMES
from raft_core.messages import AppendEntriesReply
from raft_core.script.parse import parse
from raft_core.script.run import run_silently
from raft_core.session import Session
from raft_core.sim.intervention import Intervention, carry_out
from raft_core.sim.step import Step, advance, settle_one
from raft_core.sim.world import World
from raft_core.trace.events import event_document
from raft_core.variant import find


@dataclass(slots=True, frozen=True)
class HarmfulRun:
    """A script that ends with `finding`. What matters begins after the position `start`.

    `culprits` names the servers whose changed rule led to it, each with the position of that decision.
    """

    script: str
    start: int
    finding: Finding
    culprits: dict[str, int]


def analyse_found(found: Found, variants: tuple[str, ...]) -> HarmfulRun:
    """Return the run that a search found. Nothing matters before its first election."""
    session = run_silently(parse(found.script)).session
    elections = (step for step in session.main.steps if any(isinstance(each, ElectionStarted) for each in step.events))
    start = next((step.position - 1 for step in elections), 0)
    return HarmfulRun(found.script, start, found.finding, find_culprits(session, variants))


def find_culprits(session: Session, variants: tuple[str, ...]) -> dict[str, int]:
    """Return the servers that caused the first violation of safety, preferably of a property that a variant breaks.

    Each step is repeated under Raft's own rules, and a server is a suspect if it then acts differently. Many such
    differences are harmless, so only a suspect's last one counts, and suspects that the violation names are preferred.
    """
    known = {name for variant in variants for name in find(variant).violates}
    unsafe = [each for each in session.checks(session.main).findings if each.property != "liveness"]
    first = next(iter([each for each in unsafe if each.property in known] or unsafe), None)
    if first is None:
        return {}
    worlds, steps = session.timeline.stretch(session.main, 0, first.position)
    suspects: dict[int, int] = {}
    for before, after, step in zip(worlds, worlds[1:], steps, strict=False):
        world = before.copy()
        correct = _repeat_correctly(world, step)
        if correct is None or _effects(world, correct) != _effects(after, step):
            # An intervention has no server of its own. The one that reacts to it comes last.
            actors = [step.cause.server, *(getattr(each, "server", NOBODY) for each in reversed(step.events))]
            suspects[next(filter(None, actors), NOBODY)] = step.position
    named = {server: suspects[server] for server in first.servers if server in suspects}
    culprits = named or suspects or dict.fromkeys(first.servers, first.position)
    return {SERVER_NAMES[server]: position for server, position in culprits.items() if server}


def _effects(world: World, step: Step) -> list[object]:
    """Return what a step did, for comparison. Its events alone omit what a server acknowledged or recovered."""
    sent = (event.message for event in step.events if isinstance(event, MessageSent))
    return [
        *map(event_document, step.events),
        *(message.match_index for message in sent if isinstance(message, AppendEntriesReply)),
        *((server.node.voted_for, server.node.log.last_index) for server in world.members()),
    ]


def _repeat_correctly(world: World, step: Step) -> Step | None:
    """Take a step again, in place and without any variant. Return None if it is then refused."""
    world.rules = world.rules_for(())
    if isinstance(action := step.cause.intervention, Intervention):
        return None if action.refusal(world) else carry_out(world, action, step.time_us)
    return settle_one(world, step.cause.settled_from_us) if step.is_settling else advance(world)
