"""A puzzle as a problem: its form, its hints, and the verdict on a run."""

from collections.abc import Iterable
from dataclasses import replace
from typing import Final

from raft_core.phrase import Text, Texts, listed
from raft_core.practice import topics
from raft_core.practice.documents import Json
from raft_core.practice.fields import Response, as_names
from raft_core.practice.misconceptions.elections import IGNORES_LOGS
from raft_core.practice.problem import Demonstration, Hints, Misconception, Problem, Verdict
from raft_core.practice.puzzles.delays import fewest_delays
from raft_core.practice.puzzles.form import MovesField, PuzzlePicture
from raft_core.practice.puzzles.puzzle import Play, Puzzle, referee, set_up
from raft_core.practice.puzzles.shortest import shortest_solution
from raft_core.practice.recorder import PAUSE
from raft_core.script import parse_directive
from raft_core.script.puzzles import MOVES
from raft_core.sim.intervention import Intervention
from raft_core.sim.world import World


class PuzzleTexts(Texts):
    """The texts of `puzzle`."""

    title = Text("Puzzle")
    summary = Text("Reach a goal in the lab with a limited number of moves.")
    level_1 = Text("Decide who becomes leader, or make sure nobody does.")
    level_2 = Text("Make a write disappear, rescue a shrinking cluster, or force a snapshot.")
    level_3 = Text("Be the adversary: stall elections and exploit a bug.")
    label = Text("You have {limit:move|moves}. You may {moves}.")
    timeout = Text("make a server time out")
    heartbeat = Text("make a leader send heartbeats")
    remove = Text("remove a server from the cluster")
    snapshot = Text("make a server take a snapshot")
    deliver = Text("deliver a message at once")
    above_par = Text("This run solves it in {moves:move|moves}. It can be done in {par}.")
    at_par = Text("This run solves it in {moves:move|moves}, which is par.")
    below_par = Text("This run solves it in {moves:move|moves}, which beats the par of {par}.")
    not_allowed = Text("This puzzle doesn't allow the move “{move}”.")
    requirement = Text("{goal} You must {move} at least once.")
    not_used = Text("You reached the goal, but this puzzle asks you to {move} along the way.")
    too_many = Text("You reached the goal with {moves:move|moves}, but only {limit} are allowed.")
    not_reached = Text("Your run ends before the goal is reached.")
    lost = Text("An election succeeded in your run.")
    one_solution = Text("One solution is: {moves}.")
    marking = Text("Accept any run that reaches the goal with at most {limit:allowed move|allowed moves}.")
    watch_solution = Text("Watch a solution in {par:move|moves}")

    hint_look = Text(
        "Work backward from the goal. Which server must act last, and which votes or entries does it need? Then look "
        "at the logs and the cut links."
    )
    hint_step = Text("One solution starts with the move “{move}”.")


_MOVES: Final = {
    **MOVES,
    "timeout": PuzzleTexts.timeout(),
    "heartbeat": PuzzleTexts.heartbeat(),
    "remove": PuzzleTexts.remove(),
    "snapshot": PuzzleTexts.snapshot(),
    "deliver": PuzzleTexts.deliver(),
}
"""The moves in a problem's text. That text is part of its digest, so stored attempts depend on this wording."""
_TOPICS: Final = {
    **dict.fromkeys(("late-vote", "slow-network", "stall"), topics.TIMING),
    **dict.fromkeys(("lose-a-write", "drop-a-write"), topics.LOG_REPAIR),
    **dict.fromkeys(("forgotten-vote", "lost-tail"), topics.DURABILITY),
    "elect-the-straggler": topics.ELECTION_RESTRICTION,
    "split-vote": topics.SPLIT_VOTES,
    "depose": topics.DISRUPTION,
    "shrink": topics.SINGLE_CHANGES,
    "install-a-snapshot": topics.SNAPSHOTS,
}
"""The rule to review after each kind of puzzle that is not about several leaders."""
_SPARE_MOVES: Final = 1


def start_of(puzzle: Puzzle) -> World:
    """Return the world in which the student begins."""
    return set_up(puzzle.script)[0]


def search(puzzle: Puzzle, start: World) -> list[str] | None:
    """Return the shortest solution that a search finds, or None."""
    return (fewest_delays if "delay" in puzzle.verbs else shortest_solution)(puzzle, start)


def count_moves(lines: list[str]) -> int:
    """Return the number of lines that are moves."""
    return sum(isinstance(parse_directive(line), Intervention) for line in lines)


def uses_required_move(puzzle: Puzzle, lines: list[str]) -> bool:
    """Return whether a run makes the move that the puzzle requires, if it requires one."""
    return not puzzle.required or any(line.split()[0] == puzzle.required for line in lines)


class PuzzleProblem(Problem):
    """A puzzle with its shortest known solution. Any run that reaches the goal within the limit is correct."""

    picture: PuzzlePicture

    def __init__(self, puzzle: Puzzle, start: World, solution: list[str], kind: str = "") -> None:
        self._puzzle, self._start, self._solution, self._kind = puzzle, start, solution, kind
        par = count_moves(solution)
        limit = par + _SPARE_MOVES
        self._field = MovesField(
            label=PuzzleTexts.label(limit=limit, moves=listed([_MOVES[verb] for verb in puzzle.verbs])),
            servers=tuple(server.node.name for server in start.members()),
            verbs=puzzle.verbs,
            par=par,
            limit=limit,
        )
        self.question = puzzle.goal
        if puzzle.required:
            self.question = PuzzleTexts.requirement(goal=puzzle.goal, move=_MOVES[puzzle.required])
        self.picture = PuzzlePicture.from_world(puzzle.script, start)
        self.fields = (self._field,)
        self.solution, self.marking = {"answer": solution}, PuzzleTexts.marking(limit)

    def hints(self) -> Hints:
        move = next(line for line in self._solution if isinstance(parse_directive(line), Intervention))
        return Hints(PuzzleTexts.hint_look(), self._puzzle.idea, PuzzleTexts.hint_step(move))

    def respond_with(self, misconception: Misconception) -> Response:
        imagined = self._imagine(misconception)
        return {"answer": search(imagined, start_of(imagined)) or self._solution}

    def describe(self, response: Response) -> str:
        """Format a run with its waits, because the moves alone do not work if they are made at once."""
        return "; ".join(line for line in as_names(response["answer"]) if line != PAUSE)

    def preview(self, response: Response) -> Json:
        play = referee(self._puzzle, as_names(response["answer"]))
        return {"moves": len(play.moves), "solved": play.is_solved, "lost": play.is_lost}

    def is_correct(self, response: Response) -> bool:
        return self._objection(self._finish(self._puzzle, response)) is None

    def judge(self, response: Response) -> Verdict:
        play, par = self._finish(self._puzzle, response), self._field.par
        lines = (*self._solution, f"expect {self._puzzle.claim}")
        script = self._puzzle.script + "".join(f"{line}\n" for line in lines)
        shown = (Demonstration(PuzzleTexts.watch_solution(par), self._puzzle.idea, script, self._start.position),)
        if (objection := self._objection(play)) is None:
            count = len(play.moves)
            text = (
                PuzzleTexts.at_par if count == par else PuzzleTexts.above_par if count > par else PuzzleTexts.below_par
            )
            return Verdict(True, (text(moves=count, par=par), self._puzzle.idea), shown)
        explanation = objection, PuzzleTexts.one_solution(self._field.describe(self._solution)), self._puzzle.idea
        misconception = None if play.is_solved else self.diagnose(response, [IGNORES_LOGS])
        return Verdict(
            False, explanation, shown, misconception, topic="" if misconception else _TOPICS.get(self._kind, "")
        )

    def diagnose(self, response: Response, misconceptions: Iterable[Misconception]) -> Misconception | None:
        """Return the first misconception under whose rule the student's moves would have worked."""
        for misconception in misconceptions:
            if self._finish(self._imagine(misconception), response).is_solved:
                return misconception
        return None

    def _imagine(self, misconception: Misconception) -> Puzzle:
        """Return the puzzle with servers that follow a wrong rule."""
        variants = ",".join([*self._start.settings.variant, misconception.variant])
        return replace(self._puzzle, setup=f"{self._puzzle.setup}set variant={variants}\n")

    def _finish(self, puzzle: Puzzle, response: Response) -> Play:
        """Replay a response. Messages that are still in flight arrive, unless delaying them is the point."""
        rest = [] if "delay" in puzzle.verbs else ["settle"]
        return referee(puzzle, as_names(response["answer"]) + rest)

    def _objection(self, play: Play) -> str | None:
        """Return the reason why a run is not a solution, or None if it is one."""
        if play.forbidden is not None:
            return PuzzleTexts.not_allowed(play.forbidden.directive)
        if not play.is_solved:
            return PuzzleTexts.lost() if play.is_lost else PuzzleTexts.not_reached()
        if not uses_required_move(self._puzzle, [move.directive for move in play.moves]):
            return PuzzleTexts.not_used(_MOVES[self._puzzle.required])
        if len(play.moves) > self._field.limit:
            return PuzzleTexts.too_many(moves=len(play.moves), limit=self._field.limit)
        return None
