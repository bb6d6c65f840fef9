"""The results of grading a trace or an exercise."""

from __future__ import annotations

from dataclasses import dataclass, field
from math import isclose
from typing import Final, Literal

from raft_core.notes import PlacedNote, RunNote

Signature = Literal["valid", "wrong", "missing", "unchecked", "none"]
Status = Literal["verified", "not_signed", "not_verified", "unreadable", "not_graded"]
"""The verification status of a trace.

`not_signed`: the replay matches, and the rubric gives credit for runs that this server did not sign. `not_verified`:
the replay differs or the signature is invalid. `not_graded`: the trace is not part of the assignment.
"""
State = Literal["right", "wrong", "skipped", "undecided", "not_answered", "not_asked"]
"""The state of an answer.

`skipped`: the student skipped the question, kept acting until the run decided it, or answered after the outcome had
been shown. `not_answered`: the student neither answered nor skipped it.
"""

UNMARKED: Final = "not marked"
SAYS_STATUS: Final[dict[str, str]] = {
    "verified": "verified",
    "replayed": "replayed",
    "reported": "reported",
    "not_signed": "not signed",
    "not_verified": "not verified",
    "unreadable": "unreadable",
    "not_graded": "not graded",
}


@dataclass(slots=True, frozen=True)
class GoalResult:
    """The result of a goal in a replay. `says` describes the step at which it was met or lost.

    `given` means that it was met before the student took over the run, and earns no points. `elsewhere` means that it
    comes from a different trace than the one displayed. `skipped` means that the student jumped over its step.
    """

    id: str
    title: str
    worth: float
    met: bool
    required: bool
    position: int | None = None
    time_us: int | None = None
    says: str = ""
    parts: tuple[int, int] = (0, 1)
    lost_at: int | None = None
    given: bool = False
    elsewhere: bool = False
    skipped: bool = field(default=False, kw_only=True)

    @property
    def state(self) -> str:
        """A short label for the result."""
        return "given" if self.given else "met" if self.met else "skipped" if self.skipped else "not met"

    @property
    def earned(self) -> float:
        """The points earned, provided that the trace is verified."""
        return self.worth if self.met and not self.given else 0


@dataclass(slots=True, frozen=True)
class UntestedGoal(GoalResult):
    """A check of a student's program that has neither passed nor failed. `met` only says whether it earns points."""

    tested: bool = False

    @property
    def state(self) -> str:
        return "not tested"


@dataclass(slots=True, frozen=True)
class MarkedGoal(GoalResult):
    """The explanation of a puzzle, which a person marks. Until then, it has no `points`."""

    points: float | None = None

    @property
    def state(self) -> str:
        return UNMARKED if self.points is None else "marked"

    @property
    def earned(self) -> float:
        return self.points or 0


@dataclass(slots=True, frozen=True)
class JudgedPuzzleRun:
    """A run of a puzzle. `student` is the name that was typed before solving, and `says` the reason for the verdict.

    `run` is the ID under which it's marked, and `mark` has those points. Runs that are the same apart from names have
    the same `fingerprint`, unless that is empty.
    """

    student: str
    run: str
    task: str = ""
    prompt: str = ""
    says: str = ""
    solved_at: int | None = None
    notes: tuple[PlacedNote, ...] = ()
    fingerprint: str = ""
    mark: float | None = None
    comment: str = ""

    @property
    def explanation(self) -> list[str]:
        """The notes as lines of text."""
        return [f"Event {each.position}: {text_of_note(each.note)}" for each in self.notes]


@dataclass(slots=True, frozen=True)
class AnswerResult:
    """The result of a question in a replay. `earned` counts only if the trace is verified.

    `answered_s` is the Unix time of the answer, if known. `elsewhere` means that it comes from a different trace than
    the one displayed. `repeated` means that a later answer was ignored. A `late` answer came after its outcome had been
    shown, and counts as skipped.
    """

    id: str
    prompt: str
    worth: float
    earned: float
    state: State
    choice: str = ""
    came_true: str = ""
    right_says: str = ""
    feedback: str = ""
    asked_position: int | None = None
    asked_us: int | None = None
    decided_position: int | None = None
    decided_us: int | None = None
    aim: str = ""
    answered_s: int | None = None
    elsewhere: bool = False
    repeated: bool = False
    late: bool = False

    @property
    def outcome_seen(self) -> bool:
        """Whether the student answered or skipped the question and then saw the outcome."""
        return self.state in ("right", "wrong") or (self.state == "skipped" and self.decided_position is not None)


@dataclass(slots=True, frozen=True)
class ClusterAction:
    """An intervention recorded in a trace."""

    position: int
    time_us: int
    directive: str
    who: str


@dataclass(slots=True, frozen=True)
class LeaderTenure:
    """A period during which one server was the leader of one term."""

    server: str
    term: int
    from_us: int
    to_us: int


@dataclass(slots=True, frozen=True)
class Result:
    """A graded trace.

    `claims` lists the claims that the replay does not confirm. `acts` counts the participant's own interventions, and
    `timed_acts` the manually timed ones. `revision` and `fingerprint` identify the lesson and scenario used for
    grading, and `edition` is that scenario's. An unverified trace keeps its goals and answers for display, but scores
    zero.
    """

    file: str
    status: Status
    reason: str = ""
    position: int | None = None
    lesson: str = ""
    scenario: str = ""
    title: str = ""
    participant: str = ""
    room: str = ""
    created: int = 0
    engine: str = ""
    signature: Signature = "unchecked"
    seed: int = 0
    steps: int = 0
    length_us: int = 0
    digest: str = ""
    findings: int = 0
    acts: int = 0
    goals: tuple[GoalResult, ...] = ()
    answers: tuple[AnswerResult, ...] = ()
    claims: tuple[str, ...] = ()
    actions: tuple[ClusterAction, ...] = ()
    leader_periods: tuple[LeaderTenure, ...] = field(default=())
    timed_acts: int = 0
    revision: str = ""
    fingerprint: str = ""
    edition: int = 0
    file_digest: str = ""
    puzzle: JudgedPuzzleRun | None = None

    @property
    def reported_status(self) -> str:
        """The status for grade files, which say "verified" only if both the replay and the signature were checked.

        The run of a puzzle proves itself, and needs no signature.
        """
        if self.status != "verified" or self.signature == "valid" or self.puzzle is not None:
            return self.status
        return "replayed" if self.signature == "unchecked" else "reported"

    @property
    def verified(self) -> bool:
        """Whether the trace counts. The rubric sets the credit for an unsigned trace."""
        return self.status in ("verified", "not_signed")

    @property
    def is_unmarked(self) -> bool:
        """Whether the score lacks the points for an explanation that nobody has marked yet."""
        return any(isinstance(goal, MarkedGoal) and goal.points is None for goal in self.goals)

    @property
    def would_score(self) -> float:
        """The points for all goals and answers, regardless of verification."""
        return sum(goal.earned for goal in self.goals) + sum(answer.earned for answer in self.answers)

    @property
    def score(self) -> float:
        """The points earned, or zero if the trace is not verified."""
        return self.would_score if self.verified else 0

    @property
    def possible(self) -> float:
        """The maximum points for the scenario."""
        return sum(goal.worth for goal in self.goals) + sum(answer.worth for answer in self.answers)


@dataclass(slots=True, frozen=True)
class ProblemResult:
    """The result of an exercise of generated problems, which the server judged when they were answered.

    `earned` is before the late penalty, and `points` after it. `earned_s` is the Unix time of the last answer that
    earned points, or 0.
    """

    id: str
    title: str
    scenario: str
    worth: float
    earned: float = 0
    points: float = 0
    answered: int = 0
    correct: int = 0
    says: str = ""
    earned_s: int = 0
    attempts: tuple[tuple[str, int, bool, str | None, int], ...] = ()
    """The type, level, correctness, misconception and time of each finished problem."""
    is_unsigned: bool = False
    """Whether the answers come from a file, and the server's signature doesn't cover all of them."""

    @property
    def state(self) -> str:
        """A short label for the result."""
        if not self.answered:
            return "not answered"
        return "right" if isclose(self.earned, self.worth) else "partly right" if self.earned else "wrong"


def text_of_note(note: RunNote) -> str:
    """Return everything that a student has written in a note, or else what it marks."""
    return " ".join(filter(None, (note.says, note.question, *note.answers))) or ", ".join(note.targets)
