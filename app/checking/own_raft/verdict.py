"""Failure reports: a short explanation, a minimal script, and the relevant rule from Figure 2."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import Final

from app.checking.own_raft.advice import is_supported
from app.checking.own_raft.attempt import FoundError
from app.checking.own_raft.cause import FailureCause, can_lead_to_error, find_suspects, is_flood
from app.checking.own_raft.observations import Observations
from app.checking.own_raft.results import FailedCheck
from app.checking.own_raft.run_limit import RunLimit, RunLimitError
from app.checking.own_raft.stage import STAGES, Stage, StageScript
from app.checking.own_raft.trial import Broken, play
from app.checking.own_raft.wrong_step import WrongStep
from raft_core.check import Finding
from raft_core.check.texts import Found
from raft_core.explore.case import Act, Case, Replay, case_of, script_of
from raft_core.explore.case import play as play_case
from raft_core.explore.shrink import ROUNDS, shrink
from raft_core.ids import SERVER_NAMES
from raft_core.observe.observation import LogError
from raft_core.observe.read import read_log
from raft_core.observe.stuck import why_stuck
from raft_core.observe.verdict import judged
from raft_core.phrase import Phrase
from raft_core.programs import failures
from raft_core.programs.exchange import Deviation
from raft_core.programs.program_cluster import ProgramCluster
from raft_core.programs.reference import Reference
from raft_core.programs.timer_units import TOO_SHORT
from raft_core.programs.transcript import Transcript
from raft_core.script import format_scenario
from raft_core.script.directive import RunUntil
from raft_core.session import Session

FEW_ROUNDS: Final = 25
"""The maximum number of shrinking rounds when each attempt is slow because of timeouts or process restarts."""
SCRIPT_STEPS: Final = 6_000
SCHEDULE_STEPS: Final = 100_000
"""The number of steps that shrinking may take. A script is readable as it is, so the user should not wait for it."""

PROPERTY_RULES: Final[dict[str, str]] = {
    "election_safety": "Each term has at most one leader (Figure 3).",
    "leader_append_only": "A leader never overwrites or deletes entries in its own log; it only appends (Figure 3).",
    "log_matching": "Logs that have an entry with the same index and term are identical up to that entry (Figure 3).",
    "leader_completeness": "A committed entry is in the log of every later leader (Figure 3).",
    "state_machine_safety": "No two servers apply different entries at the same index (Figure 3).",
    "leader_term": "Only a candidate becomes leader, and a leader can only step down (Figure 4).",
    "one_vote_per_term": "A server votes once per term. Only a newer term clears votedFor (5.2; Figure 2, State).",
    "durability": "currentTerm, votedFor and log[] survive a crash once a server has replied (Figure 2, State).",
    "commit_backing": "A leader commits an entry once a majority of all servers has it (5.3).",
    "own_term_commit": "A leader counts replicas only to commit entries from its own term. Older entries are "
    "committed along with them (5.4.2).",
    "monotonic_commit": "commitIndex never decreases, and no entry up to it is ever removed (5.3).",
    "monotonic_term": "Terms never decrease, in currentTerm or along a log. No entry is newer than currentTerm (5.1).",
    "apply_order": "A server applies each committed entry once, in log order (Figure 2, All Servers).",
    "snapshot": "A snapshot has the state, index, term and configuration as of the last entry that it replaces (7).",
    "exactly_once": "An entry is applied once, at its index (5.3).",
}
"""The requirement of each property, for a failure without a cause.

None of these guesses at the mistake, because most properties can be broken from several handlers. A property that is
missing here has several parts, and its finding names the broken one.
"""
_WRONG_FIELD: Final = re.compile(r"^S\d: (timers|role|term|vote|commit|send)\S* is .*; legal is ")
_FIELD_VALUES: Final = {
    "timers": "election timer",
    "role": "role",
    "term": "currentTerm",
    "vote": "votedFor",
    "commit": "commitIndex",
}
"""The compared value behind each field of a malformed answer, by which the line that set it is found."""


def heading_of(check: FailedCheck) -> str:
    """Return what broke in a failed check, which need not be what the check is named after."""
    if check.property not in (None, "liveness"):
        return f"{check.property} is broken".replace("_", " ")
    return re.split(r"(?<=[.?])\s", check.says, maxsplit=1)[0].removesuffix(".")


def unanswered(
    players: ProgramCluster,
    scene: StageScript,
    seed: int,
    finding: Finding,
    reference: Reference,
    transcript: Transcript,
) -> FailedCheck:
    """Return the result of a watched script in which the program could not answer, without running it again."""
    check = _of_finding(players, scene.name, finding, _until(scene, seed, None), reference, transcript)
    return replace(check, title=scene.title, goal=scene.goal, log=check.log if check.cause else "")


def of_short_timer(scene: StageScript, seed: int, deviation: Deviation, transcript: Transcript) -> FailedCheck:
    """Return the result of a watched script that was ended, because a timer would have flooded the network."""
    return FailedCheck(
        scene.name,
        None,
        deviation.headline,
        _until(scene, seed, None),
        deviation.says,
        transcript.of_failure(deviation.headline, deviation),
        causes=frozenset({deviation.kind}),
        cause=_cause([deviation], transcript),
        step=WrongStep.from_exchange(deviation.exchange, deviation),
        position=deviation.position,
        title=scene.title,
        goal=scene.goal,
    )


def of_scene(
    players: ProgramCluster, stage: Stage, scene: StageScript, broken: Broken, *, shrinks: bool = True
) -> FailedCheck:
    """Build the report for a failed script."""
    played = scene if broken.script is None else scene.as_played(broken.script)
    check = _of_scene(players, stage, played, broken, shrinks=shrinks and not scene.runs_once)
    rule = scene.rule if scene.rule and _breaks_own_rule(players, stage, scene, broken, check) else ""
    return replace(check, title=scene.title, goal=scene.goal, rule=rule)


def _breaks_own_rule(
    players: ProgramCluster, stage: Stage, scene: StageScript, broken: Broken, check: FailedCheck
) -> bool:
    """Return whether a script failed because of the rule that it tests, and not on its way there."""
    if check.step is not None and check.step.kind:
        return is_supported(players, stage, scene, check.step.kind, broken.number)
    return broken.finding is not None and is_supported(players, stage, scene, broken.finding.property, broken.number)


def _of_scene(
    players: ProgramCluster, stage: Stage, scene: StageScript, broken: Broken, *, shrinks: bool
) -> FailedCheck:
    whole = _until(scene, broken.number, None)
    if broken.finding is not None and not _can_repeat(broken):
        return _of_program(scene.name, broken.finding, whole)
    reference, transcript = watch(players, stage)
    observations, is_cut = Observations(), False
    if broken.finding is None or is_flood(broken.finding):
        players.witnesses += (RunLimit(reference), observations)
    try:
        failure = play(players, scene, broken.number, stage).failure
    except RunLimitError:
        failure, is_cut = broken.failure, True
    except FoundError as found:
        players.witnesses = ()
        origin = f"Found in the stage {stage.name}, by {scene.title or scene.name!r}."
        case = _case_of_session(found.session, found.finding)
        script = f"{whole}expect violated.{found.finding.property}\n"
        check = _of_finding(players, scene.name, found.finding, script, reference, transcript)
        if is_flood(found.finding):
            return _with_observations(check, observations)
        return (of_case(players, scene.name, case, origin, SCRIPT_STEPS, stage) if shrinks else None) or check
    players.witnesses = ()
    if is_cut and broken.finding is not None:
        script = f"{whole}expect violated.{broken.finding.property}\n"
        check = _of_finding(players, scene.name, broken.finding, script, reference, transcript)
        return _with_observations(check, observations)
    if failure is None:
        says = "It failed once but passed when it was repeated. Is the program deterministic?"
        return FailedCheck(scene.name, None, says, whole, causes=frozenset({says}))
    line = (failure.monitor or failure.place).line
    observed = scene.sentences.get(line) or f"{failure.directive} {failure.says}."
    is_waiting, names = isinstance(failure.action, RunUntil), [name for name, _ in failure.values]
    deviations = find_suspects(reference, None)
    # Long after a cause, the state of the cluster is only its consequence, and may be about other servers.
    waits = _why_stuck(transcript.text) if is_waiting and not (is_cut or deviations) else ""
    if deviations:
        has_hint = line in scene.hints and is_supported(players, stage, scene, deviations[0].kind, broken.number)
        more = [scene.hints[line]] if has_hint else []
    else:
        more = observations.describe(names, is_explained=bool(waits))
        if broken.missed and not (more or is_waiting):
            more = [f"It never happened that {broken.missed}."]
    says = (deviations[0].headline if deviations else "") or failures.with_remarks(observed, more)
    return FailedCheck(
        scene.name,
        "liveness" if is_waiting else None,
        says,
        _until(scene, broken.number, failure.place.line),
        _describe(deviations),
        transcript.of_failure(f"{says} {waits}".rstrip(), deviations[0] if deviations else None),
        waits,
        _causes(deviations, _awaited(names) if is_waiting else observed)
        | (frozenset() if deviations else observations.kinds),
        cause=_cause(deviations, transcript),
        step=WrongStep.from_exchange(deviations[0].exchange, deviations[0]) if deviations else None,
        position=failure.position,
    )


def of_schedule(
    players: ProgramCluster, name: str, seed: int, broken: Broken, *, shrinks: bool = True, stage: Stage = STAGES[-1]
) -> FailedCheck:
    """Build the report for a failed fault schedule."""
    if broken.outcome is None or broken.finding is None:
        raise ValueError("a schedule fails with a finding")
    finding = broken.finding
    outcome = replace(broken.outcome, findings=(finding,))
    case = case_of(outcome, finding.property)
    origin = f"Found in schedule {broken.number} of seed {seed} ({outcome.strategy})."
    if broken.was_slow or broken.was_garbled:
        return _of_program(name, finding, _script(case, Replay(finding, case.acts, case.tail), origin))
    check = of_case(players, name, case, origin, SCHEDULE_STEPS if shrinks else 0, stage)
    return check or FailedCheck(name, _name(finding), finding.says, causes=_causes([], _symptom(finding)))


def of_case(
    players: ProgramCluster, name: str, case: Case, origin: str, steps: int = SCHEDULE_STEPS, stage: Stage = STAGES[-1]
) -> FailedCheck | None:
    """Shrink a failing case and replay it to build a report. Return None if the failure does not recur."""
    length = sum(act.steps + 1 for act in case.acts) + case.tail
    rounds = min(FEW_ROUNDS if case.breaks == "program" else ROUNDS, steps // max(1, length))
    if rounds > 1:
        try:
            case, _ = shrink(case, players, rounds)
        except ValueError:
            return None
    reference, transcript = watch(players, stage)
    observations = Observations()
    players.witnesses += (observations,)
    replay = play_case(case, players)
    players.witnesses = ()
    if replay.finding is None:
        return None
    check = _of_finding(players, name, replay.finding, _script(case, replay, origin), reference, transcript)
    if check.property == "liveness" and check.cause is None:
        return replace(_with_observations(check, observations), waits=_why_stuck(transcript.text))
    return _with_observations(check, observations) if is_flood(replay.finding) else check


def _with_observations(check: FailedCheck, observations: Observations) -> FailedCheck:
    """Describe a stall or a flood that has no cause. The step at which it passed a limit has nothing to do with it."""
    if check.cause is not None:
        return check
    says = failures.with_remarks(check.says, observations.describe(is_explained=False))
    return replace(check, says=says, step=None, causes=check.causes | observations.kinds)


def _can_repeat(broken: Broken) -> bool:
    """Return whether running a failure again would add anything: it neither hangs nor depends on chance."""
    is_erratic = broken.finding is not None and broken.finding.property == "program" and not broken.finding.servers
    return not (is_erratic or broken.was_slow or broken.was_garbled)


def _script(case: Case, replay: Replay, origin: str) -> str:
    return f"# {case.breaks}. {origin}\n" + script_of(case, replay, origin).partition("\n")[2]


def _why_stuck(log: str) -> str:
    """Explain why the cluster is stuck at the end of a log, as `orbital-raft import` does."""
    try:
        return " ".join(why_stuck(judged(read_log(log))))
    except LogError:
        return ""


def watch(players: ProgramCluster, stage: Stage) -> tuple[Reference, Transcript]:
    """Attach the observers that explain a failure to the next cluster."""
    reference = Reference(explains=True, reads_disks="durability" in stage.judges)
    transcript = Transcript(reference)
    players.witnesses = (transcript,)
    return reference, transcript


def _of_program(name: str, finding: Finding, script: str) -> FailedCheck:
    causes = _causes([], _symptom(finding))
    return FailedCheck(name, None, finding.says, script, causes=causes, server=_failed_server(finding))


def _failed_server(finding: Finding) -> str:
    return SERVER_NAMES[finding.servers[0]] if finding.property == "program" and finding.servers else ""


def _of_finding(
    players: ProgramCluster, name: str, finding: Finding, script: str, reference: Reference, transcript: Transcript
) -> FailedCheck:
    deviations = find_suspects(reference, finding)
    figure_2 = _describe(deviations) or PROPERTY_RULES.get(finding.property, "")
    failed, blamed = reference.exchanges.get(finding.position), deviations
    if finding.property == "program" and (failed := players.context.rejected) is not None:
        blamed = [each for each in deviations if can_lead_to_error(each, failed) or each.kind == TOO_SHORT]
    step = (
        WrongStep.from_exchange(blamed[0].exchange, blamed[0])
        if blamed
        else WrongStep.from_exchange(failed)
        if failed
        else None
    )
    if step is not None and not step.answer and (wrong := _WRONG_FIELD.search(finding.says)):
        step = replace(step, what=_FIELD_VALUES.get(wrong[1], "message"))
    if isinstance(finding.says, Phrase) and failures.is_kind(finding.says, Found.not_live):
        finding = replace(finding, says=failures.STALLED(**finding.says.values))
    log = transcript.of_failure(finding.says, blamed[0] if blamed else None)
    check = FailedCheck(name, _name(finding), finding.says, script, figure_2, log)
    return replace(
        check,
        causes=_causes(deviations, _symptom(finding)),
        cause=_cause(blamed, transcript),
        step=step,
        position=finding.position,
        index=finding.index,
        server=_failed_server(finding),
    )


def _describe(deviations: list[Deviation]) -> str:
    """Return a line for the cause, and one for each other mistake that cannot be its consequence."""
    if not deviations:
        return ""
    cause, *others = deviations
    independent = [
        each
        for each in others
        if each.what.endswith("timer") or (each.position <= cause.position and not each.is_cautious)
    ]
    return "\n".join(each.says for each in (cause, *independent))


def _name(finding: Finding) -> str | None:
    """Return the name of the violated Raft property, or None for an error in the line protocol."""
    return None if finding.property == "program" else finding.property


def _cause(deviations: list[Deviation], transcript: Transcript) -> FailureCause | None:
    if not deviations:
        return None
    first = deviations[0]
    return FailureCause(transcript.step_at(first.position), SERVER_NAMES[first.server], first.index, first.says)


def _causes(deviations: list[Deviation], symptom: str) -> frozenset[str]:
    return frozenset({symptom, *(deviation.kind for deviation in deviations)})


def _symptom(finding: Finding) -> str:
    """Return the violated property, or a program's error without the server, the numbers and the input."""
    if finding.property != "program":
        return finding.property
    says = failures.innermost(finding.says)
    return failures.DIFFERS.english if failures.is_kind(says, failures.DIFFERS) else re.sub(r"\d+", "", says)


def _awaited(names: list[str]) -> str:
    """Classify what a `run until` directive waited for, by the names that its predicate reads."""
    return "a leader" if any(name == "leader" or name.endswith(".role") for name in names) else "progress"


def _case_of_session(session: Session, finding: Finding) -> Case:
    """Convert a script's session to a case that can be shrunk."""
    acts: list[Act] = []
    position = 0
    for record in session.timeline.recorded(session.main):
        if record.intervention is not None:
            acts.append(Act(record.position - position - 1, record.intervention))
            position = record.position
    return Case(session.timeline.scenario, tuple(acts), finding.position - position, finding.property)


def _until(scene: StageScript, seed: int, line: int | None) -> str:
    """Return the script up to the failed directive, using the seed that caused the failure."""
    settings = replace(scene.script.scenario.settings, seed=seed)
    lines = [
        f"# {scene.title or scene.name}",
        format_scenario(replace(scene.script.scenario, settings=settings)).rstrip(),
    ]
    for directive in scene.script.directives:
        if line is not None and directive.place.line > line:
            break
        lines.append(directive.action.directive)
    return "\n".join(lines) + "\n"
