"""Writing of traces. A trace has a run's set-up, interventions and length; everything else is recomputed.

Each line is a JSON object with sorted keys and only integer numbers.
"""

import json
from collections.abc import Iterator
from dataclasses import asdict, dataclass, field, replace
from hashlib import sha256
from typing import Any, Final, TypeAlias

from raft_core import ENGINE_VERSION
from raft_core.check import Finding
from raft_core.notes import Notebook
from raft_core.script import format_scenario
from raft_core.script.puzzles import SetPuzzle
from raft_core.session import Session
from raft_core.sim.scenario import EDITION
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch, Recorded
from raft_core.trace.digest import Digest
from raft_core.trace.document import finding_document
from raft_core.trace.events import event_document

TRACE_FORMAT: Final = "orbital-raft-trace"
TRACE_VERSION: Final = 1
SLICE_STEPS: Final = 64

SliceDigests: TypeAlias = dict[bytes, tuple[Digest, dict[int, str]]]
"""A cache for `trace_parts`: the digest at the end of a slice of some run, and its value after each intervention."""

Line = dict[str, Any]


@dataclass(slots=True, frozen=True)
class Header:
    """A trace's lesson, participant, room and creation time (seconds since 1970, or 0 if unknown).

    If the run continues another one, such as a class's, the steps up to `given_until` are not the participant's own.
    `revision` identifies the lesson's rules at the time; traces of early versions have none.
    """

    lesson: str = ""
    participant: str = ""
    room: str = ""
    created: int = 0
    given_until: int | None = None
    revision: str = ""


@dataclass(slots=True, frozen=True)
class Answered:
    """An answer, with the position of its question and whether it was correct (None while undecided).

    `given_at` is set if it was given at a later position. `answered_s` is the real time in seconds since 1970, if
    known; it orders the answers from several runs of one learner. An answer that was given after its outcome had
    been shown is the `late_choice`. Its `choice` is empty, so that graders of earlier versions take it for a skip.
    """

    question: str
    choice: str
    position: int
    correct: bool | None
    given_at: int | None = None
    answered_s: int | None = None
    late_choice: str = ""


@dataclass(slots=True, frozen=True)
class Declined:
    """A refused intervention, with its position and the rule that refused it.

    A refusal changes nothing, but the trace must record it if a lesson's goal depends on it.
    """

    position: int
    time_us: int
    directive: str
    rule: str
    who: str = ""


@dataclass(slots=True, frozen=True)
class Skipped:
    """The IDs of the goals and questions in lesson steps that the lab played for the learner. They earn no points."""

    goals: frozenset[str] = frozenset()
    questions: frozenset[str] = frozenset()

    def __bool__(self) -> bool:
        return bool(self.goals or self.questions)

    def __or__(self, other: "Skipped") -> "Skipped":
        return Skipped(self.goals | other.goals, self.questions | other.questions)

    def document(self) -> dict[str, list[str]]:
        """Serialize the IDs."""
        return {"goals": sorted(self.goals), "questions": sorted(self.questions)}


NOTHING_SKIPPED: Final = Skipped()


@dataclass(slots=True, frozen=True)
class Extras:
    """A lesson's additions to a trace: answers, goals with their positions, relevant refusals, and what was skipped."""

    answers: tuple[Answered, ...] = ()
    goals: dict[str, int] = field(default_factory=dict)
    declined: tuple[Declined, ...] = ()
    skipped: Skipped = NOTHING_SKIPPED


def write_trace(
    session: Session, branch: Branch, header: Header, extras: Extras | None = None, with_events: bool = False
) -> str:
    """Return the trace of a whole branch."""
    return "".join(trace_parts(session, branch, header, extras, with_events))


def trace_parts(
    session: Session,
    branch: Branch,
    header: Header,
    extras: Extras | None = None,
    with_events: bool = False,
    cache: SliceDigests | None = None,
) -> Iterator[str]:
    """Yield a branch's trace in parts that each take few steps to compute.

    The branch may advance in between. The trace ends where the branch ended when the first part was requested. With
    a `cache`, the steps that an earlier trace has digested are not computed again.
    """
    extras = replace(extras, goals=dict(extras.goals)) if extras is not None else Extras()
    timeline, last, now_us = session.timeline, branch.last_position, branch.now_us
    findings, notes = list(session.findings(branch, last)), notebook_fields(session.notebook, branch)
    records: dict[int, list[Recorded]] = {}
    for record in timeline.recorded(branch):
        records.setdefault((record.position - 1) // SLICE_STEPS, []).append(record)
    # Omit the edition, so that programs that predate editions can parse the script.
    script = format_scenario(timeline.scenario, timeline.scenario.edition)
    yield encode(header_line(header, script, timeline.scenario.edition)) + "\n"
    digest, final = Digest(), last // SLICE_STEPS
    key = f"{timeline.scenario.edition} {script}".encode()
    for number in range(final + 1):
        own, end = records.get(number, []), min(last, (number + 1) * SLICE_STEPS)
        key = sha256(
            key + repr([end, *[(each.position, each.time_us, each.directive) for each in own]]).encode()
        ).digest()
        known = cache.get(key) if cache is not None and not with_events else None
        steps = _steps_between(branch, number * SLICE_STEPS, end) if known is None else []
        if known is None:
            checks = running_digests(steps, {record.position for record in own}, digest)
            if cache is not None:
                cache[key] = digest.copy(), checks
        else:
            digest, checks = known[0].copy(), known[1]
        answers = [each for each in extras.answers if min(max(each.position - 1, 0) // SLICE_STEPS, final) == number]
        lines = body_lines(steps if with_events else [], own, Extras(tuple(answers)), checks)
        yield "".join([encode(line) + "\n" for line in lines])
    yield encode({**end_line(last, now_us, digest.hexdigest(), findings, extras), **notes}) + "\n"


def _steps_between(branch: Branch, after: int, last: int) -> list[Step]:
    """Return the steps after position `after` and up to `last`, including inherited ones."""
    fork = branch.fork_position
    own = branch.steps[max(after - fork, 0) : max(last - fork, 0)]
    if after >= fork or branch.parent is None:
        return own
    return _steps_between(branch.parent, after, min(last, fork)) + own


def header_line(header: Header, script: str, edition: int = EDITION) -> Line:
    """Return the first line of a trace."""
    return {
        "type": "header",
        "format": TRACE_FORMAT,
        "version": TRACE_VERSION,
        "engine": ENGINE_VERSION,
        "edition": edition,
        "script": script,
        "lesson": header.lesson,
        "participant": header.participant,
        "room": header.room,
        "created": header.created,
        **({"given_until": header.given_until} if header.given_until is not None else {}),
        **({"revision": header.revision} if header.revision else {}),
    }


def body_lines(steps: list[Step], records: list[Recorded], extras: Extras, checks: dict[int, str]) -> list[Line]:
    """Return the lines for interventions, answers and the events of `steps`, by position."""
    by_position: dict[int, list[Line]] = {}
    for record in records:
        by_position.setdefault(record.position, []).append(intervention_line(record, checks[record.position]))
    for answer in extras.answers:
        by_position.setdefault(answer.position, []).append(
            {
                "type": "answer",
                "question": answer.question,
                "choice": answer.choice,
                "position": answer.position,
                "correct": answer.correct,
                **({"given_at": answer.given_at} if answer.given_at is not None else {}),
                **({"answered_s": answer.answered_s} if answer.answered_s is not None else {}),
                **({"late_choice": answer.late_choice} if answer.late_choice else {}),
            }
        )
    for step in steps:
        by_position.setdefault(step.position, []).extend(event_lines(step))
    return [line for position in sorted(by_position) for line in by_position[position]]


def intervention_line(record: Recorded, check: str) -> Line:
    """Return an intervention's line. `check` is the running digest after its step, which helps locate a mismatch."""
    return {
        "type": "intervention",
        "position": record.position,
        "time_us": record.time_us,
        "directive": record.directive,
        "who": record.who,
        "check": check,
    }


def event_lines(step: Step) -> list[Line]:
    """Return a line for each event of a step (`--events`)."""
    return [
        {"type": "event", "position": step.position, "time_us": step.time_us, "event": event_document(event)}
        for event in step.events
    ]


def end_line(position: int, time_us: int, digest: str, findings: list[Finding], extras: Extras) -> Line:
    """Return the last line of a trace. It has `refused` and `skipped` only if they are not empty."""
    refused = {"refused": [asdict(declined) for declined in extras.declined]} if extras.declined else {}
    return {
        "type": "end",
        "position": position,
        "time_us": time_us,
        "digest": digest,
        "findings": [finding_document(finding) for finding in findings],
        "goals": extras.goals,
        **refused,
        **({"skipped": extras.skipped.document()} if extras.skipped else {}),
    }


def notebook_fields(notebook: Notebook, branch: Branch) -> Line:
    """Return a branch's title, marks, notes and puzzle as fields of the end line, without those that are empty."""
    notes = [{"position": each.position, **asdict(each.note)} for each in notebook.on(branch)]
    fields: Line = {"title": notebook.title, "marks": notebook.marks, "notes": notes}
    if (puzzle := notebook.of(branch).puzzle) is not None:
        fields["puzzle"] = {"position": notebook.puzzle_start, "directive": SetPuzzle(puzzle).directive}
    return {name: value for name, value in fields.items() if value}


def running_digests(steps: list[Step], positions: set[int], digest: Digest) -> dict[int, str]:
    """Return the short running digest after each of the positions."""
    found = {}
    for step in steps:
        digest.update(step)
        if step.position in positions:
            found[step.position] = digest.short()
    return found


def encode(line: Line) -> str:
    """Encode a trace line as canonical JSON."""
    return json.dumps(line, sort_keys=True, separators=(",", ":"), ensure_ascii=False)
