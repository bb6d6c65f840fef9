"""Turns the plot of an unsafe variant into a run for the lab, and finds the servers that are to blame in a run."""

import re
from dataclasses import dataclass
from typing import Final

from raft_core.check import Finding
from raft_core.event import ElectionStarted, MessageSent
from raft_core.explore.harm_plots import PLOTS, Plot
from raft_core.explore.search import Found
from raft_core.ids import NOBODY, SERVER_NAMES
from raft_core.messages import AppendEntriesReply
from raft_core.script.parse import parse
from raft_core.script.run import run
from raft_core.session import Session
from raft_core.sim.intervention import Intervention, carry_out
from raft_core.sim.step import Step, advance, settle_one
from raft_core.sim.world import World
from raft_core.trace.events import event_document
from raft_core.variant import find

_SETTINGS: Final = "timers=manual latency=500ms fsync=0us"
_PAUSE: Final = "run 1s"
_NEEDS_NO_PAUSE: Final = ("run", "settle", "disk", "delay", "drop", "duplicate")
_LINKS: Final = ("cut", "heal")


@dataclass(slots=True, frozen=True)
class HarmfulRun:
    """A script that ends with `finding`. What matters begins after the position `start`.

    `culprits` names the servers whose changed rule led to it, each with the position of that decision.
    """

    script: str
    start: int
    finding: Finding
    culprits: dict[str, int]


def plot_of(variant: str) -> Plot | None:
    """Return a variant's plot, or None if it violates no safety property."""
    return next((plot for plot in PLOTS if variant in plot.variants.split()), None)


def stage_plot(plot: Plot, variant: str) -> HarmfulRun:
    """Return the run of a plot, with a pause before each action for which the cluster is idle."""
    first, *starts = plot.cluster.split("; ")
    members = [word for word in first.split() if word.startswith(("S", "learners="))]
    settings = first.split()[len(members) :]
    lines = [" ".join(["cluster", *members, "timing=classroom", _SETTINGS, *settings, f"variant={variant}"]), *starts]
    # A client that gave up or tried again would distract, unless the plot is about that.
    clients = sorted(set(re.findall(r"client c\d", f"{plot.before} {plot.action}")))
    lines += [f"{client} timeout=60s" for client in clients if client not in plot.cluster]
    lines += plot.before.split("; ")
    start = _world_after(lines).position
    for directive in plot.action.split("; "):
        is_continued = directive.startswith(_LINKS) and lines[-1].startswith(_LINKS)
        has_waited = lines[-1].startswith("run")
        if (
            not (is_continued or has_waited or directive.startswith(_NEEDS_NO_PAUSE))
            and _world_after(lines).is_settled()
        ):
            lines.append(_PAUSE)
        lines.append(directive)
    lines.append(f"run until violated.{plot.harm}")
    script = "\n".join(filter(None, lines)) + "\n"
    session = run(parse(script)).session
    finding = next(each for each in session.checks(session.main).findings if each.property == plot.harm)
    return HarmfulRun(script, start, finding, _find_culprits(session, variant))


def analyse_found(found: Found, variant: str) -> HarmfulRun:
    """Return the run that a search found. Nothing matters before its first election."""
    session = run(parse(found.script)).session
    elections = (step for step in session.main.steps if any(isinstance(each, ElectionStarted) for each in step.events))
    start = next((step.position - 1 for step in elections), 0)
    return HarmfulRun(found.script, start, found.finding, _find_culprits(session, variant))


def _find_culprits(session: Session, variant: str) -> dict[str, int]:
    """Return the servers that caused the first violation of a safety property that the variant is known to break.

    Each step is repeated under Raft's own rules, and a server is a suspect if it then acts differently. Many such
    differences are harmless, so only a suspect's last one counts, and suspects that the violation names are preferred.
    """
    known = set(find(variant).violates) - {"liveness"}
    first = next((each for each in session.checks(session.main).findings if each.property in known), None)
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


def _world_after(lines: list[str]) -> World:
    session = run(parse("\n".join(lines))).session
    return session.world(session.main)
