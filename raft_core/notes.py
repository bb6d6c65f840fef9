"""A run's title, the notes on its moments, its marks and its puzzle. They don't change the run or its digest."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final

from raft_core.phrase import Text, Texts
from raft_core.sim.intervention import DeliverMessage, DeliverNewestMessage, OnMessageWithId
from raft_core.sim.timeline import MAIN, Branch, Recorded, Timeline

MAX_NOTES: Final = 50
MAX_TEXT: Final = 280
MAX_TITLE: Final = 100
MAX_ANSWER: Final = 100
MAX_ANSWERS: Final = 6
MAX_TARGETS: Final = 16

_RANGE: Final = r"[1-9][0-9]{0,5}(?:\.\.[1-9][0-9]{0,5})?"
TARGET: Final = re.compile(
    rf"S[1-9](?:[->]S[1-9]|:{_RANGE}|\.(?:log|snapshot|removed|commit|meter|label|timer|received))?"
    rf"|all:{_RANGE}|c[1-9][0-9]{{0,5}}"
)
_CONTROL: Final = re.compile("[\x00-\x1f\x7f-\x9f\ud800-\udfff]")


class NoteProblems(Texts):
    """Reasons why a note, a title or a mark is refused."""

    too_long = Text("a text has {count} characters, and at most {limit} are allowed")
    control = Text("a text can't contain control characters")
    empty = Text("a note needs a text, a mark or a question")
    bad_target = Text("{target} can't be marked; marks look like S2, S2:9, S2:4..7, S1>S2, S1-S2 or c1")
    too_many_marks = Text("at most {limit} things can be marked together")
    too_many_notes = Text("a run can have at most {limit} notes")
    answer_count = Text("a question needs 2 to {limit} answers")
    no_question = Text("answers need a question")
    same_answers = Text("two answers are the same, or one is empty")
    question_in_class = Text("a note in a lecture or homework can't ask a question")
    no_such_answer = Text("the right answer must be one of the answers")


class NoteError(ValueError):
    """An invalid note, title or mark. `says` can be translated."""

    def __init__(self, says: str) -> None:
        super().__init__(says)
        self.says = says


@dataclass(slots=True, frozen=True)
class RunNote:
    """A text and the things that it marks. It may ask a `question`, and `right` is then an index into `answers`."""

    says: str
    targets: tuple[str, ...] = ()
    question: str = ""
    answers: tuple[str, ...] = ()
    right: int | None = None


@dataclass(slots=True, frozen=True)
class PlacedNote:
    """A note on a moment. `branch` is the ID of the branch that took the step at `position`."""

    id: str
    branch: str
    position: int
    note: RunNote


@dataclass(slots=True, frozen=True)
class PuzzleTerms:
    """A puzzle's task. `goal` is the name of a goal or a predicate, and `moves` are the kinds that it allows.

    `explain` is the question that the student's notes must answer, if any. `variations` are the renamings under which
    the puzzle is proved solvable. A run that is one of them has its `student` instead.
    """

    task: str
    goal: str
    moves: tuple[str, ...]
    explain: str = ""
    points: int = 5
    explain_points: int = 0
    variations: tuple[int, ...] = ()
    student: str = ""


@dataclass(slots=True, frozen=True)
class Notebook:
    """A run's title, its marks without a note, and the notes of all its branches in the order of their creation.

    If the run has a `puzzle`, its start is the main branch up to the position `puzzle_start`.
    """

    title: str = ""
    marks: tuple[str, ...] = ()
    notes: tuple[PlacedNote, ...] = ()
    puzzle: PuzzleTerms | None = None
    puzzle_start: int = 0

    def on(self, branch: Branch) -> list[PlacedNote]:
        """Return the notes of a branch in order, including those before its fork."""
        own = [each for each in self.notes if branch.holder(each.position).id == each.branch]
        return sorted((each for each in own if each.position <= branch.last_position), key=lambda each: each.position)

    def of(self, branch: Branch) -> "Notebook":
        """Return the notebook of a run that consists of one of the branches."""
        own = replace(self, notes=tuple(replace(each, branch=MAIN) for each in self.on(branch)))
        has_start = self.puzzle_start <= branch.last_position and branch.holder(self.puzzle_start).id == MAIN
        return own if has_start else replace(own, puzzle=None, puzzle_start=0)

    def with_note(self, branch: Branch, position: int, note: RunNote, identity: str = "") -> "Notebook":
        """Add a note, or replace the one with this ID. Raises NoteError if there are too many."""
        taken = [each.id for each in self.notes]
        identity = identity or next(str(number) for number in range(1, len(taken) + 2) if str(number) not in taken)
        placed = PlacedNote(identity, branch.holder(position).id, position, note)
        if identity in taken:
            return replace(self, notes=tuple(placed if each.id == identity else each for each in self.notes))
        if len(taken) >= MAX_NOTES:
            raise NoteError(NoteProblems.too_many_notes(MAX_NOTES))
        return replace(self, notes=(*self.notes, placed))

    def without_note(self, identity: str) -> "Notebook":
        """Remove a note, if it exists."""
        return replace(self, notes=tuple(each for each in self.notes if each.id != identity))

    def until(self, position: int) -> "Notebook":
        """Remove the notes after a position, and a puzzle that starts after it."""
        kept = replace(self, notes=tuple(each for each in self.notes if each.position <= position))
        return kept if self.puzzle_start <= position else replace(kept, puzzle=None, puzzle_start=0)


NO_NOTES: Final = Notebook()


def clean_text(text: str, limit: int) -> str:
    """Return a text as one line with single spaces. Raises NoteError."""
    line = " ".join(text.split())
    if len(line) > limit:
        raise NoteError(NoteProblems.too_long(count=len(line), limit=limit))
    if _CONTROL.search(line):
        raise NoteError(NoteProblems.control())
    return line


def clean_targets(targets: Sequence[str]) -> tuple[str, ...]:
    """Return targets without duplicates. Raises NoteError."""
    distinct = tuple(dict.fromkeys(targets))
    if len(distinct) > MAX_TARGETS:
        raise NoteError(NoteProblems.too_many_marks(MAX_TARGETS))
    for target in distinct:
        first, _, last = target.partition(":")[2].partition("..")
        if not TARGET.fullmatch(target) or (last and int(last) < int(first)):
            raise NoteError(NoteProblems.bad_target(repr(target[:20])))
    return distinct


def make_note(
    says: str, targets: Sequence[str] = (), question: str = "", answers: Sequence[str] = (), right: int | None = None
) -> RunNote:
    """Return a note with cleaned texts. Raises NoteError."""
    note = RunNote(
        clean_text(says, MAX_TEXT),
        clean_targets(targets),
        clean_text(question, MAX_TEXT),
        tuple(clean_text(answer, MAX_ANSWER) for answer in answers),
        right,
    )
    if note.answers and not note.question:
        raise NoteError(NoteProblems.no_question())
    if not (note.says or note.targets or note.question):
        raise NoteError(NoteProblems.empty())
    if note.question and not 2 <= len(note.answers) <= MAX_ANSWERS:
        raise NoteError(NoteProblems.answer_count(MAX_ANSWERS))
    if len(set(note.answers) - {""}) < len(note.answers):
        raise NoteError(NoteProblems.same_answers())
    if right is not None and not 0 <= right < len(note.answers):
        raise NoteError(NoteProblems.no_such_answer())
    return note


def asked_at(timeline: Timeline, branch: Branch, placed: PlacedNote, previous_position: int) -> int:
    """Return the position at which a note's question is asked, which is before the outcome that its text describes.

    That is just after the action that has led to the outcome, or just before an action that is the outcome itself.
    It is never before the previous note. A question without a text is asked where it is.
    """
    position = placed.position
    if not placed.note.says:
        return position
    causes = [each.position for each in timeline.recorded(branch) if each.position <= position and _is_cause(each)]
    return max(previous_position, min(causes[-1] if causes else 0, position - 1))


def _is_cause(record: Recorded) -> bool:
    """Return whether a line does more than let the run continue."""
    line = record.intervention
    action = line.action if isinstance(line, OnMessageWithId) else line
    return action is not None and not isinstance(action, (DeliverMessage, DeliverNewestMessage))
