"""Short, classic runs in which a broken rule costs a client a confirmed write, or elects two leaders.

A random search stops at the first violation, which is often a leader that lacks a no-op. That is correct, but it does
not show why the rule matters. So the lab tries these runs first. None of them is written for one variant: each is
played, and counts only if the harm really happens.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from itertools import product
from typing import Final

from raft_core.analysis.facts.losses import find_losses
from raft_core.check import Checks
from raft_core.check.texts import Found as Sentences
from raft_core.explore.search import Found, Plan
from raft_core.ids import SERVER_NAMES
from raft_core.machine import in_short
from raft_core.quorum import majority
from raft_core.script.parse import parse
from raft_core.script.run import run_silently
from raft_core.script.start import format_scenario
from raft_core.sim.intervention import Intervention
from raft_core.sim.scenario import Scenario
from raft_core.sim.world import World
from raft_core.units import format_duration

_ELECTED: Final = "timeout {first}; settle"
_WRITTEN: Final = "client c1 put x 1 to={first}; run until c1.last = ok"
_LAST_STANDS: Final = "timeout {last}; settle"

PLOTS: Final = {
    "a server that missed the write": (_ELECTED, "isolate {last}", _WRITTEN, "settle; heal", _LAST_STANDS),
    "a leader in one half": (
        _ELECTED,
        "partition {half} | {other_half}",
        _WRITTEN,
        _LAST_STANDS,
        "heal; heartbeat {last}; settle",
    ),
    "a power cut": (_ELECTED, "set fsync=10s", _WRITTEN, "{crash_all}; set fsync=1ms; {restart_all}", _ELECTED),
    "a leader with a slow disk": (
        _ELECTED,
        "partition {majority} | {others}; disk {first} fsync=10s",
        _WRITTEN,
        "crash {first}; disk {first} fsync=1ms; restart {first}; heal",
        _LAST_STANDS,
    ),
    "a follower that restarts": (
        _ELECTED,
        "partition {majority} | {others}",
        _WRITTEN,
        "settle; crash {second}; restart {second}; heal",
        _LAST_STANDS,
    ),
    "a long log from an old term": (
        "set noop=off",
        _ELECTED,
        "isolate {first}; client c1 put x 1 to={first}; client c2 put x 2 to={first}; settle; crash {first}",
        _LAST_STANDS,
        "client c3 put x 3 to={last}; settle; heal; restart {first}",
        _ELECTED,
        _ELECTED,
    ),
    "an old leader that returns": (
        _ELECTED,
        "isolate {first}; client c1 put x 1 to={first}; settle",
        _LAST_STANDS,
        "client c2 put x 2 to={last}; settle; heal; heartbeat {first}; settle",
    ),
    "a late heartbeat": (
        _ELECTED,
        "heartbeat {first}; {delay_all}",
        _WRITTEN,
        "settle; crash {first}",
        _LAST_STANDS,
        "restart {first}; heartbeat {last}; settle",
    ),
    "Figure 8": (
        "set noop=off",
        _ELECTED,
        "partition {minority} | {rest}; client c1 put x 1; settle; crash {first}",
        _LAST_STANDS,
        "isolate {last}; client c2 put x 2 to={last}; settle; crash {last}; heal; restart {first}",
        _ELECTED,
        _ELECTED,
        "heartbeat {first}; settle; run until c1.last = ok; restart {last}",
        _LAST_STANDS,
        _LAST_STANDS,
        "heartbeat {last}; settle",
    ),
}
"""Scripts for a cluster of any size, the simplest first. `_parts` names the servers."""
_FIRST_WINS: Final = "set noop=off; partition {majority} | {others}; timeout {first}; settle"
_LAST_WINS: Final = "partition {minority} | {rest}; timeout {last}; run until leaders > 1"
ELECTION_PLOTS: Final = {
    "a voter that changes sides": (_FIRST_WINS, _LAST_WINS),
    "a voter that restarts": (_FIRST_WINS, "crash {middle}; restart {middle}", _LAST_WINS),
}
SMALLEST_CLUSTER: Final = 3


def find_lost_write(plan: Plan) -> Found | None:
    """Return the first plot in which the plan's variant loses a write in its given cluster, or None.

    The result's finding has the violated property, but describes the lost write at the end of the run.
    """
    return _first_harm(plan, PLOTS, _lost_write, plan.wanted)


def find_two_leaders(plan: Plan) -> Found | None:
    """Return the first plot in which the plan's variant elects two leaders of one term in its given cluster."""
    wanted = plan.wanted & {"election_safety"}
    return _first_harm(plan, ELECTION_PLOTS, _two_leaders, wanted) if wanted else None


def _first_harm(
    plan: Plan, plots: Mapping[str, tuple[str, ...]], describe: Callable[[World, Checks], str], wanted: frozenset[str]
) -> Found | None:
    given = plan.given
    if given is None or len(given.servers) < SMALLEST_CLUSTER:
        return None
    start = ["set timers=manual", f"set variant={','.join(plan.variant) or 'none'}"]
    # Pauses make a run easy to follow, but they let clients time out, which spoils some plots.
    for pause_us, (name, lines) in product((given.settings.heartbeat, 0), plots.items()):
        text = "\n".join(_with_pauses([*start, *lines], pause_us)).format_map(_parts(given))
        text = f"{format_scenario(given).rstrip()}\n{text}\n"
        script = parse(text, name)
        session = run_silently(script).session
        world, checks = session.world(session.main), session.checks(session.main)
        if (says := describe(world, checks)) and checks.findings:
            violated = next((one for one in checks.findings if one.property in wanted), checks.findings[0])
            interventions = sum(isinstance(action, Intervention) for action in script.doings)
            loss = replace(violated, position=world.position, time_us=world.time_us, says=says)
            others = tuple(finding.property for finding in checks.findings)
            return Found(violated.property, 0, 0, plan.seed, name, loss, interventions, text, others)
    return None


def _with_pauses(lines: list[str], pause_us: int) -> Iterator[str]:
    """Yield the directives, with time between those that would otherwise happen in the same instant."""
    directives = [directive for line in lines for directive in line.split("; ")]
    for directive, following in zip(directives, [*directives[1:], "settle"], strict=True):
        yield directive
        is_continued = following.startswith(("settle", "run", "{delay_all}"))
        if pause_us and not is_continued and not directive.startswith(("settle", "{delay_all}")):
            yield f"run {format_duration(pause_us)}"


def _parts(scenario: Scenario) -> dict[str, str]:
    """Return the servers and groups that the plots name. Each group comes with the one that has all other servers."""
    names = [SERVER_NAMES[server] for server in scenario.servers]
    needed, half = majority(len(names)), len(names) // 2
    parts = {"first": names[0], "second": names[1], "middle": names[half], "last": names[-1]}
    for verb in ("crash", "restart"):
        parts[f"{verb}_all"] = "; ".join(f"{verb} {name}" for name in names)
    parts["delay_all"] = "; ".join(f"delay {names[0]}>{name} 3s" for name in names[1:])
    splits = (("majority", "others", needed), ("minority", "rest", len(names) - needed), ("half", "other_half", half))
    for group, remainder, size in splits:
        parts[group], parts[remainder] = " ".join(names[:size]), " ".join(names[size:])
    return parts


def _two_leaders(_world: World, checks: Checks) -> str:
    pairs = (each for each in checks.findings if each.property == "election_safety" and len(each.servers) > 1)
    return next((each.says for each in pairs), "")


def _lost_write(world: World, checks: Checks) -> str:
    """Describe the first confirmed write that is in no log, or return an empty string."""
    gone = (call for call, loss in find_losses(world, checks).items() if not loss.holders)
    return next((Sentences.confirmed_write_lost(client=each.client, write=in_short(each.command)) for each in gone), "")
