"""Grades one trace by replaying it through the same code as the lab (`app.lessons.progress`).

The goals and results that the trace claims are compared with the replay, but never scored.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Final

from app.grading.assignment import Assignment
from app.grading.lesson_replay import TooLongError
from app.grading.matching import best_replay, possible_versions
from app.grading.results import ClusterAction, Result, Status
from app.grading.signature import SAYS, Signature, check_signature
from app.grading.verdicts import answers_of, claims_of, goals_of
from raft_core.text import TextError, text_of
from raft_core.trace.read import Trace, TraceError, read_header, read_trace
from raft_core.trace.verify import Verification

MAX_POSITIONS: Final = 1_000_000
"""The maximum length of a trace to replay. Rooms have a much lower limit."""


@dataclass(slots=True, frozen=True)
class Grader:
    """Grades traces against assignments, keyed by lesson. `key` is the server's signing key, if available.

    `only` restricts grading to one lesson. `detailed` also collects the data for HTML reports.
    """

    assignments: Mapping[str, Assignment]
    key: bytes | None = None
    only: str | None = None
    detailed: bool = False

    def grade(self, file: str, content: bytes) -> Result:
        """Grade the contents of a file. Invalid content produces a result, not an exception."""
        try:
            text = text_of(content)
        except TextError as error:
            return Result(file, "unreadable", str(error))
        # Editors add byte-order marks and change line endings, so verify the signature on the normalized text.
        content = text.encode()
        try:
            trace = read_trace(text)
        except TraceError as error:
            return _unreadable(file, content, str(error))
        return self._grade(trace, _header(file, trace, check_signature(content, self.key)))

    def _grade(self, trace: Trace, result: Result) -> Result:
        lesson = trace.header.lesson.partition("/")[0]
        if self.only is not None and lesson != self.only:
            made_in = f"belongs to the lesson {lesson!r}" if lesson else "does not belong to a lesson"
            return replace(result, status="not_graded", reason=f"the trace {made_in}; only {self.only!r} is graded")
        assignment = self.assignments.get(lesson)
        if assignment is None:
            there = ", ".join(self.assignments) or "none"
            reason = "the trace does not belong to a lesson"
            if lesson:
                reason = f"there is no lesson {lesson!r}; lessons are {there}"
            return replace(result, status="not_graded", reason=reason)
        revisions = _revisions_for(trace, assignment)
        found = [(each, scenario) for each in revisions if (scenario := each.scenario(result.scenario)) is not None]
        if not found:
            ids = ", ".join(scenario.id for scenario in revisions[0].scenarios)
            reason = f"there is no scenario {result.scenario!r} that counts; {lesson} has {ids}"
            return replace(result, status="not_graded", reason=reason)
        result = replace(result, title=found[0][1].title)
        is_foreign = trace.header.revision not in ("", revisions[0].revision.id)
        foreign = f"it was recorded with another revision of the lesson ({trace.header.revision})"
        versions = possible_versions(trace, (scenario for _, scenario in found))
        if not versions:
            reason = "it starts with a different cluster than the scenario"
            reason = f"{foreign}, and {reason}" if is_foreign else f"{reason}, or the scenario has changed since"
            return replace(result, status="not_verified", reason=reason, position=0)
        if trace.end["position"] > MAX_POSITIONS:
            reason = f"it has {trace.end['position']:,} events; at most {MAX_POSITIONS:,} are replayed"
            return replace(result, status="not_verified", reason=reason)
        try:
            replay, verification = best_replay(trace, versions, self.detailed)
        except TooLongError as error:
            return replace(result, status="not_verified", reason=str(error))
        scenario = replay.progress.scenario
        revision = next(each.revision.id for each, version in found if version is scenario)
        claims = claims_of(scenario, trace, replay) if verification.identical else ()
        reason = _rejection_reason(verification, result.signature)
        status: Status = "not_verified" if reason else "verified"
        if verification.identical and reason and (kept := assignment.rubric.unsigned) is not None:
            status = "not_signed"
            reason = f"it was recorded on another server, or its text was changed; it counts {kept:g} percent"
        if claims and is_foreign:
            # The claims may be true under the rules that the student saw, so they are no sign of forgery.
            note = f"{foreign}; under revision {revision} some of its goals or answers do not count"
            claims, reason = (), f"{reason}; {note}" if reason else note
        return replace(
            result,
            status=status,
            reason=reason,
            position=verification.position,
            steps=verification.steps,
            goals=goals_of(assignment, scenario, replay, trace.header.given_until),
            answers=answers_of(assignment, scenario, replay, trace.header),
            claims=claims,
            actions=_actions(trace, verification.steps) if self.detailed else (),
            reigns=tuple(replay.reigns()),
            timed_acts=replay.timed_acts.count,
            revision=revision,
            fingerprint=scenario.fingerprint,
        )


def _revisions_for(trace: Trace, assignment: Assignment) -> list[Assignment]:
    """Return the revisions that may judge a trace: the one it names, or else all, the most likely first."""
    header = trace.header
    named = [each for each in assignment.revisions if header.revision and each.revision.id == header.revision]
    return named or sorted(
        assignment.revisions, key=lambda each: each.revision.rank(header.created, trace.scenario.edition)
    )


def _rejection_reason(verification: Verification, signature: Signature) -> str:
    """Return the reason why a trace is not verified, or an empty string if it is."""
    reasons = [SAYS[signature]] if signature in ("wrong", "missing") else []
    if not verification.identical:
        reasons.append(f"the replay differs at position {verification.position}: {verification.says}")
    return "; ".join(reasons)


def _header(file: str, trace: Trace, signature: Signature) -> Result:
    header, end = trace.header, trace.end
    return Result(
        file,
        "verified",
        lesson=header.lesson.partition("/")[0],
        scenario=header.lesson.partition("/")[2],
        participant=header.participant,
        room=header.room,
        created=header.created,
        signature=signature,
        seed=trace.scenario.settings.seed,
        length_us=end["time_us"],
        digest=end["digest"],
        findings=len(end["findings"]),
        acts=sum(1 for record in trace.records if header.given_until is None or record.position > header.given_until),
    )


def _unreadable(file: str, content: bytes, reason: str) -> Result:
    """Return the result for an unparsable trace, with the participant from its header if that is readable."""
    header = read_header(content.partition(b"\n")[0].decode("utf-8", "replace"))
    if header is None:
        return Result(file, "unreadable", reason)
    lesson, _, scenario = header.lesson.partition("/")
    return Result(
        file, "unreadable", reason, lesson=lesson, scenario=scenario, participant=header.participant, room=header.room
    )


def _actions(trace: Trace, last: int) -> tuple[ClusterAction, ...]:
    return tuple(
        ClusterAction(record.position, record.time_us, record.directive, record.who)
        for record in trace.records
        if record.position <= last
    )
