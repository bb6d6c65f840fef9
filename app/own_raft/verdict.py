"""Failure reports: a short explanation, a minimal script, and the relevant rule from Figure 2."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Final

from app.own_raft.processes import ProgramProcesses
from app.own_raft.stage import Scene, Stage
from app.own_raft.trial import Broken, FoundError, play
from raft_core.check import Finding
from raft_core.explore.case import Act, Case, case_of, script_of
from raft_core.explore.case import play as play_case
from raft_core.explore.shrink import ROUNDS, shrink
from raft_core.observe.observation import LogError
from raft_core.observe.read import read_log
from raft_core.observe.stuck import why_stuck
from raft_core.observe.verdict import judged
from raft_core.outside.reference import Reference
from raft_core.outside.transcript import Transcript
from raft_core.script import format_scenario
from raft_core.session import Session

FEW_ROUNDS: Final = 25
"""The maximum number of shrinking rounds when each attempt is slow because of timeouts or process restarts."""

FIGURE_2: Final[dict[str, str]] = {
    "election_safety": "A candidate needs the votes of a majority, and a server gives one vote in a term (5.2).",
    "leader_append_only": "A leader never overwrites or deletes entries of its own log; it only appends (5.3).",
    "log_matching": "A follower accepts entries only after an entry with prevLogIndex and prevLogTerm, and removes "
    "what conflicts (5.3).",
    "leader_completeness": "A server refuses to vote for a candidate whose log is older than its own (5.4.1).",
    "state_machine_safety": "A server applies an entry only when it is committed, in the order of the log (5.3).",
    "leader_term": "A leader can only step down, so its election timer does not run. Only a candidate becomes leader "
    "(5.1, 5.2, Figure 4).",
    "one_vote_per_term": "currentTerm and votedFor must be on disk before a server answers (Figure 2, State).",
    "durability": "currentTerm, votedFor and log[] must be on disk before a server answers (Figure 2, State).",
    "commit_backing": "A leader commits an entry once a majority of all servers has it (5.3).",
    "own_term_commit": "A leader commits only entries of its own term by counting. Older entries are committed along "
    "with them (5.4.2).",
    "monotonic_commit": "commitIndex never goes back, and no entry up to it is ever removed (5.3).",
    "monotonic_term": "currentTerm never goes back (5.1).",
    "apply_order": "While commitIndex > lastApplied: increment lastApplied, and apply log[lastApplied] (Figure 2).",
    "configuration": "Add or remove one voter at a time, after the last change is committed and the leader has "
    "committed an entry of its own term (dissertation 4.1).",
    "snapshot": "A snapshot replaces entries that were applied. The log after it stays (7).",
    "exactly_once": "An entry is applied once, at its index (5.3).",
    "linearizability": "A leader answers a client once the command is committed and applied (5.3, 8).",
    "liveness": "A server stands for election if it hears from no leader, and from no candidate it votes for (5.2).",
}
"""The rule to cite for each property when none of the program's responses differs from the reference."""


@dataclass(slots=True, frozen=True)
class Check:
    """The result of one check. `figure_2` and `log` are empty unless it failed.

    If a script timed out, `waits` explains what each server was waiting for.
    """

    name: str
    state: str = "passed"
    property: str | None = None
    says: str = ""
    script: str | None = None
    figure_2: str = ""
    log: str = ""
    waits: str = ""


def of_scene(processes: ProgramProcesses, stage: Stage, scene: Scene, broken: Broken) -> Check:
    """Build the report for a failed script."""
    if broken.finding is not None and broken.finding.property == "program" and not broken.finding.servers:
        return Check(scene.name, "failed", None, broken.finding.says, _until(scene, broken.number, None))
    reference, transcript = _watched(processes)
    finding, session = broken.finding, None
    try:
        failure = play(processes, scene, broken.number, stage).failure
    except FoundError as found:
        finding, failure, session = found.finding, None, found.session
    processes.witnesses = ()
    if finding is None and failure is not None:
        place = failure.monitor or failure.place
        says = scene.sentences.get(place.line) or f"{failure.directive} {failure.says}."
        is_waiting = failure.directive.startswith("run until")
        name = "liveness" if is_waiting else None
        script = _until(scene, broken.number, failure.place.line)
        waits = _why_stuck(transcript.text) if is_waiting else ""
        log = transcript.of_failure(f"{says} {waits}".rstrip())
        return Check(scene.name, "failed", name, says, script, _opinion(reference, None), log, waits)
    if finding is None:
        says = "It failed once, and passed when it was repeated. Does the program always do the same?"
        return Check(scene.name, "failed", None, says, _until(scene, broken.number, None))
    if session is not None:
        case = _case_of_session(session, finding)
        check = of_case(processes, scene.name, case, f"Found in the stage {stage.name}, by {scene.name!r}.")
        if check is not None:
            return check
    return _of_finding(scene.name, finding, _until(scene, broken.number, None), reference, transcript)


def of_schedule(processes: ProgramProcesses, name: str, seed: int, broken: Broken) -> Check:
    """Build the report for a failed fault schedule."""
    if broken.outcome is None or broken.finding is None:
        raise ValueError("a schedule fails with a finding")
    outcome = replace(broken.outcome, findings=(broken.finding,))
    case = case_of(outcome, broken.finding.property)
    check = of_case(processes, name, case, f"Found in schedule {broken.number} of seed {seed} ({outcome.strategy}).")
    if check is not None:
        return check
    return Check(name, "failed", _name(broken.finding), broken.finding.says)


def of_case(processes: ProgramProcesses, name: str, case: Case, origin: str) -> Check | None:
    """Shrink a failing case and replay it to build a report. Return None if the failure does not recur."""
    is_costly = case.breaks == "program"
    try:
        case, _ = shrink(case, processes, FEW_ROUNDS if is_costly else ROUNDS)
    except ValueError:
        return None
    reference, transcript = _watched(processes)
    replay = play_case(case, processes)
    processes.witnesses = ()
    if replay.finding is None:
        return None
    story = f"# {case.breaks}. {origin}\n"
    script = story + script_of(case, replay, origin).partition("\n")[2]
    return _of_finding(name, replay.finding, script, reference, transcript)


def _why_stuck(log: str) -> str:
    """Explain why the cluster is stuck at the end of a log, as `orbital-raft import` does."""
    try:
        return " ".join(why_stuck(judged(read_log(log))))
    except LogError:
        return ""


def _watched(processes: ProgramProcesses) -> tuple[Reference, Transcript]:
    reference = Reference()
    transcript = Transcript(reference)
    processes.witnesses = (transcript,)
    return reference, transcript


def _of_finding(name: str, finding: Finding, script: str, reference: Reference, transcript: Transcript) -> Check:
    log = transcript.of_failure(finding.says)
    return Check(name, "failed", _name(finding), finding.says, script, _opinion(reference, finding), log)


def _name(finding: Finding) -> str | None:
    """Return the name of the violated Raft property, or None for an error in the line protocol."""
    return None if finding.property == "program" else finding.property


def _opinion(reference: Reference, finding: Finding | None) -> str:
    """Describe the first deviation from Figure 2, preferring the servers involved in the finding."""
    if finding is not None and finding.property == "program":
        return ""
    about = finding.servers if finding is not None else ()
    told = [opinion for opinion in reference.deviations if opinion.server in about] or reference.deviations
    if told:
        return told[0].says
    return FIGURE_2.get(finding.property, "") if finding is not None else ""


def _case_of_session(session: Session, finding: Finding) -> Case:
    """Convert a script's session to a case that can be shrunk."""
    acts: list[Act] = []
    position = 0
    for record in session.timeline.recorded(session.main):
        if record.intervention is not None:
            acts.append(Act(record.position - position - 1, record.intervention))
            position = record.position
    return Case(session.timeline.scenario, tuple(acts), finding.position - position, finding.property)


def _until(scene: Scene, seed: int, line: int | None) -> str:
    """Return the script up to the failed directive, using the seed that caused the failure."""
    settings = replace(scene.script.scenario.settings, seed=seed)
    lines = [f"# {scene.name}", format_scenario(replace(scene.script.scenario, settings=settings)).rstrip()]
    for directive in scene.script.directives:
        if line is not None and directive.place.line > line:
            break
        lines.append(directive.action.directive)
    return "\n".join(lines) + "\n"
