"""Grades one trace by replaying it through the same code as the lab (`app.learning.lessons.progress`).

The goals and results that the trace claims are compared with the replay, but never scored.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from hashlib import sha256
from typing import Final

from app.learning.judging.assignment import GradedLesson, setup_of
from app.learning.judging.lesson_replay import TooLongError
from app.learning.judging.matching import best_replay, possible_versions
from app.learning.judging.results import ClusterAction, Result, Signature, Status
from app.learning.judging.verdicts import answers_of, claims_of, goals_of
from app.learning.lessons.designing import WHO
from app.learning.lessons.marks import LAB
from app.teaching.grading.signature import SAYS, check_signature
from app.teaching.grading.texts import Grades
from raft_core.phrase import Phrases
from raft_core.text import TextError, text_of
from raft_core.trace.read import Trace, TraceError, read_header, read_trace

MAX_POSITIONS: Final = 1_000_000
"""The maximum length of a trace to replay. Rooms have a much lower limit."""


@dataclass(slots=True, frozen=True)
class Grader:
    """Grades traces against assignments, keyed by lesson. `key` is the server's signing key, if available.

    `only` restricts grading to one lesson. `detailed` also collects the data for HTML reports. With
    `defers_signatures`, a bad signature is only recorded, so that the caller can `apply_choice` without a replay.
    """

    assignments: Mapping[str, GradedLesson]
    key: bytes | None = None
    only: str | None = None
    detailed: bool = False
    defers_signatures: bool = False

    def signature_of(self, content: bytes) -> Signature:
        """Check a file's signature, so that a grader without the key can grade it."""
        try:
            return check_signature(text_of(content).encode(), self.key)
        except TextError:
            return "none"

    def grade(self, file: str, content: bytes, signature: Signature | None = None) -> Result:
        """Grade the contents of a file. Invalid content produces a result, not an exception.

        `signature` is the result of `signature_of`, if that has been called already.
        """
        result, trace = self.read(file, content, signature)
        return result if trace is None else self._grade(trace, result)

    def read(self, file: str, content: bytes, signature: Signature | None = None) -> tuple[Result, Trace | None]:
        """Parse a file without replaying it. Return a result without points, and the trace if it is readable."""
        try:
            text = text_of(content)
        except TextError as error:
            return Result(file, "unreadable", error.message), None
        # Editors add byte-order marks and change line endings, so verify the signature on the normalized text.
        content = text.encode()
        try:
            trace = read_trace(text)
        except TraceError as error:
            return _unreadable(file, content, error.message), None
        result = _header(file, trace, signature or check_signature(content, self.key))
        if trace.notebook.puzzle is not None and not trace.header.lesson:
            result = replace(result, status="not_graded", reason=Grades.needs_puzzle())
        return replace(result, file_digest=sha256(content.strip()).hexdigest()), trace

    def _grade(self, trace: Trace, result: Result) -> Result:
        lesson = trace.header.lesson.partition("/")[0]
        if result.status == "not_graded":
            return result
        if self.only is not None and lesson != self.only:
            made_in = Grades.other_lesson(repr(lesson)) if lesson else Grades.no_lesson()
            reason = _joined(made_in, Grades.only_one_lesson(repr(self.only)))
            return replace(result, status="not_graded", reason=reason)
        assignment = self.assignments.get(lesson)
        if assignment is None:
            there = ", ".join(self.assignments) or Phrases.none()
            reason = Grades.unknown_lesson(lesson=repr(lesson), lessons=there) if lesson else Grades.no_lesson()
            return replace(result, status="not_graded", reason=reason)
        revisions = _revisions_for(trace, assignment)
        found = [(each, scenario) for each in revisions if (scenario := each.scenario(result.scenario)) is not None]
        if not found:
            ids = ", ".join(scenario.id for scenario in revisions[0].scenarios)
            reason = Grades.unknown_scenario(scenario=repr(result.scenario), lesson=lesson, scenarios=ids)
            return replace(result, status="not_graded", reason=reason)
        result = replace(result, title=found[0][1].title)
        is_foreign = trace.header.revision not in ("", revisions[0].revision.id)
        if is_foreign and trace.is_from_later_release:
            # Its scenario may have goals or points that no known revision has.
            return replace(result, status="not_verified", reason=Grades.later_release(trace.engine))
        foreign = Grades.other_revision(trace.header.revision)
        versions = possible_versions(trace, (scenario for _, scenario in found))
        if not versions:
            reason = Grades.other_revision_and_cluster(foreign) if is_foreign else Grades.other_cluster()
            return replace(result, status="not_verified", reason=reason, position=0)
        if trace.end["position"] > MAX_POSITIONS:
            reason = Grades.too_many_events(events=f"{trace.end['position']:,}", limit=f"{MAX_POSITIONS:,}")
            return replace(result, status="not_verified", reason=reason)
        try:
            replay, verification = best_replay(trace, versions, self.detailed)
        except TooLongError as error:
            return replace(result, status="not_verified", reason=error.args[0])
        scenario = replay.progress.scenario
        revision = next(each.revision.id for each, version in found if version is scenario)
        claims = claims_of(scenario, trace, replay) if verification.identical else ()
        differs_at = verification.position
        reason = "" if differs_at is None else Grades.replay_differs(position=differs_at, reason=verification.says)
        status: Status = "not_verified" if reason else "verified"
        if claims and is_foreign:
            # The claims may be true under the rules that the student saw, so they are no sign of forgery.
            claims, reason = (), _joined(reason, _joined(foreign, Grades.counts_less_now(revision)))
        result = replace(
            result,
            status=status,
            reason=reason,
            position=verification.position,
            steps=verification.steps,
            goals=goals_of(assignment, scenario, replay, trace.header.given_until),
            answers=answers_of(assignment, scenario, replay, trace.header),
            claims=claims,
            actions=actions_of(trace, verification.steps) if self.detailed else (),
            leader_periods=tuple(replay.leader_periods()),
            timed_acts=replay.timed_acts.count,
            revision=revision,
            fingerprint=scenario.fingerprint,
            edition=setup_of(scenario.setup).edition,
        )
        return result if self.defers_signatures else apply_signature(result, assignment.rubric.unsigned)


def apply_signature(result: Result, unsigned: float | None) -> Result:
    """Reject a replayed trace if its signature is wrong or missing, unless such traces earn `unsigned` percent."""
    if result.signature not in ("wrong", "missing") or not (result.verified or result.goals or result.answers):
        return result
    if result.verified and unsigned is not None:
        return replace(
            result, status="not_signed", reason=_joined(Grades.counts_partly(f"{unsigned:g}"), result.reason)
        )
    return replace(result, status="not_verified", reason=_joined(SAYS[result.signature], result.reason))


def apply_choice(result: Result, unsigned: float | None) -> Result:
    """Apply the instructor's percentage for work that can't be verified. Without a key, that is all work."""
    if result.signature != "unchecked" or not result.verified:
        return apply_signature(result, unsigned or None)
    if unsigned == 100:
        return result
    reason = Grades.unchecked_counts(f"{unsigned or 0:g}")
    return replace(result, status="not_signed" if unsigned else "not_verified", reason=_joined(reason, result.reason))


def _revisions_for(trace: Trace, assignment: GradedLesson) -> list[GradedLesson]:
    """Return the revisions that may judge a trace: the one it names, or else all, the most likely first."""
    header = trace.header
    named = [each for each in assignment.revisions if header.revision and each.revision.id == header.revision]
    return named or sorted(
        assignment.revisions, key=lambda each: each.revision.rank(header.created, trace.scenario.edition)
    )


def _joined(first: str, second: str) -> str:
    """Join two reasons, of which one may be empty, keeping them translatable."""
    return Grades.both(first=first, second=second) if first and second else first or second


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
        acts=_count_own_acts(trace),
    )


def _count_own_acts(trace: Trace) -> int:
    """Count the interventions that neither a presenter has made, nor the lab in a skipped step."""
    others, given_until = (LAB, WHO) if trace.skipped else (LAB,), trace.header.given_until or 0
    return sum(record.position > given_until and record.who not in others for record in trace.records)


def _unreadable(file: str, content: bytes, reason: str) -> Result:
    """Return the result for an unparsable trace, with the participant from its header if that is readable."""
    header = read_header(content.partition(b"\n")[0].decode())
    if header is None:
        return Result(file, "unreadable", reason)
    lesson, _, scenario = header.lesson.partition("/")
    return Result(
        file, "unreadable", reason, lesson=lesson, scenario=scenario, participant=header.participant, room=header.room
    )


def actions_of(trace: Trace, last: int) -> tuple[ClusterAction, ...]:
    """Return a trace's interventions up to a position."""
    return tuple(
        ClusterAction(record.position, record.time_us, record.directive, record.who)
        for record in trace.records
        if record.position <= last
    )
