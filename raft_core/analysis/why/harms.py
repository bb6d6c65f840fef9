"""The harms of a run, and whether another run has them too. The verdicts are those of the status and the checkers."""

from typing import Final

from raft_core.analysis.facts.events import find_event
from raft_core.analysis.facts.losses import is_doomed
from raft_core.analysis.facts.reach import has_connected_majority
from raft_core.analysis.reruns.other_run import OtherRun
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.status.model import WrongAnswer
from raft_core.analysis.status.severity import is_unsafe
from raft_core.analysis.why.entries import command_at
from raft_core.analysis.why.history import History
from raft_core.analysis.why.model import Harm
from raft_core.check import Finding
from raft_core.check.finding import PROPERTIES
from raft_core.event import ClientCompleted
from raft_core.ids import server_number
from raft_core.phrase import Phrase
from raft_core.sim.client import Operation
from raft_core.sim.world import World
from raft_core.variant import find

LOST: Final = ("gone", "disputed")
LONG_WAIT_TIMEOUTS: Final = 3
ABOUT_COMMITS: Final = frozenset(
    {"leader_completeness", "state_machine_safety", "commit_backing", "own_term_commit", "monotonic_commit"}
)
"""The properties whose findings can name a committed entry."""


def find_harm_at(run: Run, position: int) -> Harm | None:
    """Return the harm that the step at a position did to a client, or else to a property."""
    findings = [each for each in run.checks.findings if each.position == position > 0]
    if verdict := next((each for each in run.status.at(position).harms if each.position == position > 0), None):
        if verdict.client:
            return find_harm_to(run, verdict.client, verdict.serial, position)
        return harm_of(run, next(each for each in findings if each.property == verdict.property and is_unsafe(each)))
    known = {(each.client, each.serial) for each in run.status.at(max(0, position - 1)).wrong_answers}
    for wrong in run.status.at(position).wrong_answers:
        if (wrong.client, wrong.serial) not in known:
            return find_harm_to(run, wrong.client, wrong.serial, position)
    first = min(findings, key=lambda each: (not is_unsafe(each), PROPERTIES.index(each.property)), default=None)
    return harm_of(run, first) if first else None


def find_latest_harm(run: Run, position: int) -> Harm | None:
    """Return the most important harm up to a position, or else the latest departure from Raft."""
    causes = run.status.at(position).harms[:1] or run.session.findings(run.branch, position)[-1:]
    return find_harm_at(run, causes[0].position) if causes else None


def find_harm_to(run: Run, client: str, serial: int, last: int) -> Harm | None:
    """Return the harm to a request up to a position. A read that misses a lost write only shows that loss."""
    if (found := run.status.find_wrong_answer(client, serial, last)) is None:
        return _find_violation_about(run, client, serial, last)
    position, wrong = found
    if wrong.missed:
        loss = run.status.find_wrong_answer(wrong.missed.client, wrong.missed.serial, position)
        if loss and loss[1].kind == "gone":
            position, wrong = loss
    index = wrong.indices[0] if wrong.kind in LOST else 0
    return Harm(position, find_operation(run.world(position), wrong).command, index, wrong=wrong)


def _find_violation_about(run: Run, client: str, serial: int, last: int) -> Harm | None:
    """Return the harm to a request that is not wrong yet: a later leader lacks it, or a checker has objected to it."""
    findings = run.session.findings(run.branch, last)[::-1]
    if found := run.status.find_wrong_answer(client, serial, last, is_doomed=True):
        position, doomed = found
        leader, command = server_number(doomed.servers[0]), find_operation(run.world(position), doomed).command
        elected = next(each for each in findings if (each.property, each.servers) == ("leader_completeness", (leader,)))
        return Harm(position, command, doomed.indices[0], elected, is_confirmed_write=True)
    harms = (harm_of(run, each) for each in findings if each.property == "linearizability")
    return next(
        (e for e in harms if e.command and (e.command.client_id, e.command.serial_number) == (client, serial)), None
    )


def harm_of(run: Run, finding: Finding) -> Harm:
    """Return a violation as a harm, with the request or the committed entry that it is about, if any."""
    if finding.property == "linearizability" and (ended := find_event(run.step(finding.position), ClientCompleted)):
        return Harm(finding.position, run.world(finding.position).clients[ended.client].recent[0].command, 0, finding)
    values = finding.says.values if isinstance(finding.says, Phrase) and finding.property in ABOUT_COMMITS else {}
    entry = values.get("entry")
    index = int((entry.values if isinstance(entry, Phrase) else values).get("index", 0))
    index = index if index <= run.status.committed_index_at(finding.position) else 0
    return Harm(finding.position, command_at(run.checks.committed_log, index), index, finding)


def find_stall(history: History, request: Operation | None = None) -> Harm | None:
    """Return a lack of progress as a harm, if Raft could make progress and a changed rule may be what prevents it."""
    world = history.world(history.position)
    may_stall = any("liveness" in (find(name).violates or ("liveness",)) for name in world.settings.variant)
    long_us = LONG_WAIT_TIMEOUTS * world.settings.election_timeout[1]
    is_long = request is None or world.time_us - request.invoked_at_us > long_us
    if not (world.settings.variant and (may_stall or is_long) and has_connected_majority(world)):
        return None
    return Harm(history.position, request.command if request else None)


def has_recurred(harm: Harm, other: OtherRun) -> bool:
    """Return whether another run has just done the same harm."""
    if (harm.wrong is not None or harm.is_confirmed_write) and harm.command is not None:
        request, status = (harm.command.client_id, other.match(harm.command).serial_number), other.run.status.latest
        return any((each.client, each.serial) == request for each in (*status.wrong_answers, *status.doomed_writes))
    if harm.finding is None or not (findings := other.run.checks.findings):
        return False
    name, original = harm.finding.property, other.original.checks.findings
    earlier = [each.servers for each in original if each.property == name and each.position < harm.position]
    alike = (each for each in findings if each.property == name and is_unsafe(each) >= is_unsafe(harm.finding))
    return any(each.servers not in earlier for each in alike)


def remains(harm: Harm, other: OtherRun) -> bool:
    """Return whether another run ends in the same stall, or with a leader that will lose the same entry."""
    run, original = other.run, other.original
    if not harm.is_stall:
        return bool(harm.index) and is_doomed(run.world(), run.checks, harm.index)
    if harm.command is not None:
        operation = other.find_request(harm.command)
        return operation is None or operation.outcome != "ok"
    before, after = original.status.at(harm.position).availability, run.status.latest.availability
    is_freed = before is not None and after is not None and before.verdict == "stuck" != after.verdict
    return not is_freed and _count_progress(run.world()) <= _count_progress(original.world(harm.position))


def list_unsafe(run: Run) -> list[Finding]:
    """Return a run's violations of safety."""
    return [each for each in run.checks.findings if is_unsafe(each)]


def _count_progress(world: World) -> int:
    return sum(server.node.commit_index for server in world.members())


def find_operation(world: World, wrong: WrongAnswer) -> Operation:
    """Return the request that got a wrong answer."""
    client = world.clients[wrong.client]
    return next(
        each for each in (client.pending, *client.recent) if each and each.command.serial_number == wrong.serial
    )
