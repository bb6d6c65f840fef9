"""The verdict on a student's trace of an instructor's puzzle. It rests on a replay alone."""

import re
from dataclasses import dataclass
from functools import lru_cache
from hashlib import sha256
from typing import Final, Literal, TypeAlias

from raft_core.ids import MAX_SERVERS
from raft_core.notes import PlacedNote
from raft_core.phrase import Text, Texts
from raft_core.practice.puzzles.authored import AuthoredPuzzle
from raft_core.practice.puzzles.goals import needs_metrics, rules_of
from raft_core.practice.puzzles.judging import PuzzleTexts
from raft_core.practice.puzzles.puzzle import MAX_STEPS, Play, Referee
from raft_core.practice.puzzles.variations import rename, student_key
from raft_core.script import parse
from raft_core.script.run import run_silently
from raft_core.sim.renaming import original_names
from raft_core.sim.scenario import Scenario
from raft_core.sim.timeline import Recorded
from raft_core.trace.read import Trace
from raft_core.trace.verify import verify

PuzzleVerdict: TypeAlias = Literal[
    "solved", "not_reached", "forbidden", "other_student", "edited_start", "edited", "too_long"
]
MAX_TRACE_STEPS: Final = 200_000
FEWEST_TELLING_MOVES: Final = 6
"""The number of moves, without deliveries, below which many students would find the same run by themselves."""
_SIDES: Final = re.compile(r"S[1-9]-S[1-9]|(?<=partition ).*|(?<=reconfigure )S[1-9](?: S[1-9])*")


class HandInTexts(Texts):
    """The reasons for the verdict on a puzzle."""

    solved = Text("The run reaches the goal at event {position}, after {moves:move|moves}.")
    not_reached = Text("The run ends before the goal is reached.")
    near_miss = Text("The run ends before the goal is reached. {missing}")
    other_student = Text("This run has the servers of another student's variation.")
    edited_start = Text("This run doesn't begin with the puzzle's start.")
    edited = Text("This trace was edited. At event {position}, it differs from its replay: {reason}.")
    too_long = Text("The goal must be reached within {limit} events of the start.")
    trace_too_long = Text("This trace is too long to judge. It may have at most {limit} events.")


@dataclass(slots=True, frozen=True)
class PuzzleResult:
    """A verdict and its reason. Runs that are the same apart from names share a `fingerprint`, unless it is empty."""

    verdict: PuzzleVerdict
    says: str
    solved_at: int | None = None
    moves: int = 0
    notes: tuple[PlacedNote, ...] = ()
    fingerprint: str = ""

    @property
    def is_solved(self) -> bool:
        """Whether the run earns the goal's points."""
        return self.verdict == "solved"


def same_student(one: str, other: str) -> bool:
    """Return whether two names get the same variation of every puzzle."""
    return student_key(one) == student_key(other)


def judge_hand_in(puzzle: AuthoredPuzzle, student: str, trace: Trace) -> PuzzleResult:
    """Replay a trace as one student's solution."""
    notes, renaming = trace.notebook.notes, puzzle.renaming_for(student)
    scenario, records, start = _find_start(puzzle, renaming)
    if trace.end["position"] > MAX_TRACE_STEPS:
        return PuzzleResult("too_long", HandInTexts.trace_too_long(f"{MAX_TRACE_STEPS:,}"), notes=notes)
    if (other := trace.scenario.renaming) != renaming and trace.scenario == puzzle.run.scenario_for(other) and other:
        return PuzzleResult("other_student", HandInTexts.other_student(), notes=notes)
    own = [_essence(each) for each in trace.records if each.position <= start]
    is_same_cluster = trace.scenario == scenario and trace.scenario.edition == scenario.edition
    if not is_same_cluster or own != records or trace.end["position"] < start:
        return PuzzleResult("edited_start", HandInTexts.edited_start(), notes=notes)
    terms = puzzle.terms_for(student)
    judge = Referee(rules_of(terms), start)
    replay = verify(trace, judge.see, with_metrics=needs_metrics(terms))
    if not replay.identical:
        return PuzzleResult(
            "edited", HandInTexts.edited(position=replay.position or 0, reason=replay.says), notes=notes
        )
    play = judge.play
    verdict, says = describe_play(play)
    fingerprint = _fingerprint(trace, start, play.solved_at) if play.solved_at is not None else ""
    return PuzzleResult(verdict, says, play.solved_at, len(play.moves), notes, fingerprint)


def describe_play(play: Play) -> tuple[PuzzleVerdict, str]:
    """Return the verdict on a genuine run, and its reason."""
    if play.forbidden is not None:
        return "forbidden", PuzzleTexts.not_allowed(play.forbidden.directive)
    if play.solved_at is not None:
        return "solved", HandInTexts.solved(position=play.solved_at, moves=len(play.moves))
    if play.is_too_long:
        return "too_long", HandInTexts.too_long(f"{MAX_STEPS:,}")
    return "not_reached", HandInTexts.near_miss(play.missing) if play.missing else HandInTexts.not_reached()


@lru_cache(maxsize=256)
def _find_start(puzzle: AuthoredPuzzle, renaming: int) -> tuple[Scenario, list[tuple[int, int, str]], int]:
    """Return the cluster of a variation, the actions of its start, and the position at which that ends."""
    script = parse(puzzle.start_for(renaming))
    session = run_silently(script).session
    records = [_essence(each) for each in session.timeline.recorded(session.main)]
    return script.scenario, records, session.main.last_position


def _essence(record: Recorded) -> tuple[int, int, str]:
    return record.position, record.time_us, record.directive


def _fingerprint(trace: Trace, start: int, end: int) -> str:
    """Digest the moves with their positions, with the servers numbered in the order in which they are first named."""
    records = [each for each in trace.records if start < each.position <= end and each.intervention is not None]
    if sum(not each.directive.startswith("deliver") for each in records) < FEWEST_TELLING_MOVES:
        return ""
    originals = original_names(trace.scenario.renaming)
    lines = "\n".join(f"{each.position} {rename(each.directive, originals)}" for each in records)
    text = _SIDES.sub(_in_order, re.sub(r" id=[0-9]+", "", lines))
    named = list(dict.fromkeys([0, *map(int, re.findall(r"S([1-9])", text)), *range(1, MAX_SERVERS + 1)]))
    return sha256(rename(text, [named.index(each) for each in range(MAX_SERVERS + 1)]).encode()).hexdigest()[:16]


def _in_order(found: re.Match[str]) -> str:
    """Sort the ends of a link, or the sides of a partition and their members."""
    return " | ".join(sorted(" ".join(sorted(re.findall(r"\w+", side))) for side in found[0].split("|")))
