"""Analysis of a run that a variant breaks: where it begins to matter, and which servers are to blame."""

from dataclasses import dataclass

from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.conditions import Reruns
from raft_core.analysis.why.decision import DecisionSearch
from raft_core.analysis.why.harms import find_latest_harm, harm_of
from raft_core.analysis.why.model import Harm
from raft_core.analysis.work import finish
from raft_core.check import Finding
from raft_core.event import ElectionStarted
from raft_core.explore.search import Found
from raft_core.ids import SERVER_NAMES
from raft_core.script.parse import parse
from raft_core.script.run import run_silently
from raft_core.session import Session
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
    """Return the servers that caused the harm with which an unsafe run ends.

    They are those whose decision *Why* names. If there is none, they are the servers of the first violation,
    preferably of a property that a variant breaks.
    """
    known = {name for variant in variants for name in find(variant).violates}
    unsafe = [each for each in session.checks(session.main).findings if each.property != "liveness"]
    first = next(iter([each for each in unsafe if each.property in known] or unsafe), None)
    if first is None:
        return {}
    run = Run.judge(session, session.main)
    harm = find_latest_harm(run, session.main.last_position) or harm_of(run, first)
    return find_deciders(run, harm) or {SERVER_NAMES[server]: first.position for server in first.servers}


def find_deciders(run: Run, harm: Harm) -> dict[str, int]:
    """Return the servers whose decision *Why* names for a harm, each with the position of that decision."""
    decision = finish(DecisionSearch(Reruns(run, harm.position), harm).find_decision())
    if decision is None:
        return {}
    return {SERVER_NAMES[server]: decision.position for server in (decision.server, *decision.others)}
