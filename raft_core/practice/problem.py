"""The interface of a problem type: what it generates, and how it judges a response."""

from abc import ABC, abstractmethod
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TypeVar

from raft_core.explore.seeded_random import SeededRandom
from raft_core.practice.documents import Json
from raft_core.practice.fields import Field, Response, parse_response
from raft_core.practice.pictures import Picture

T = TypeVar("T")


@dataclass(frozen=True)
class Demonstration:
    """A run for *Show me*. The lab opens it at position `start`, where the problem's situation is.

    The script's `expect` lines state what it demonstrates. `title` labels the button, and `caption` says what to watch.
    `tab` names the tab of the inspector to open, if the caption needs one.
    """

    title: str
    caption: str
    script: str
    start: int = 0
    tab: str | None = None


@dataclass(frozen=True)
class Misconception:
    """A wrong rule that a student may follow.

    `title` names it for instructors, and `feedback` corrects the student. `scenario` is the ID of the lesson scenario
    that teaches the right rule. `variant` is the version of Raft that follows the wrong one, if there is one. `harm` is
    a run in which the mistake does damage, for problems whose own situation does not show that.
    """

    name: str
    title: str
    feedback: str
    scenario: str
    variant: str = ""
    harm: Demonstration | None = None


@dataclass(frozen=True)
class Mark:
    """A remark that the picture shows after the verdict, on a server or on one of its entries."""

    server: str
    says: str
    index: int | None = None


@dataclass(frozen=True)
class Hints:
    """Help with one part of a problem, in the order in which it is given.

    A worked example shows `marks` in the picture together with the first step.
    """

    where_to_look: str
    rule: str
    first_step: str
    marks: tuple[Mark, ...] = ()


@dataclass(frozen=True)
class Verdict:
    """The result of a response.

    `explanation` has a few sentences: why the answer is right, or the first point at which it is wrong. `picture`
    replaces the problem's picture, for problems that show the effect of the response. `next_part` continues a problem
    with several parts, and is only set if the response was correct. `topic` is the rule to review (see `topics`), if
    the problem can tell which one was missed. `proof` is an optional puzzle, in which the student builds the run that
    proves the answer. It is not graded.
    """

    correct: bool
    explanation: tuple[str, ...]
    demonstrations: tuple[Demonstration, ...] = ()
    misconception: Misconception | None = None
    marks: tuple[Mark, ...] = ()
    picture: Picture | None = None
    next_part: "Problem | None" = None
    topic: str = ""
    proof: "Problem | None" = None


class Problem(ABC):
    """A generated problem, or one part of it. Only `question`, `picture` and `fields` are shown before the verdict.

    `solution` is a correct response. If the judge accepts others, `marking` tells someone who marks on paper which. A
    later part `is_independent` if it does not give away the answers to the parts before it, so that a worksheet can
    print it.
    """

    question: str
    picture: Picture
    fields: tuple[Field, ...]
    solution: Response
    marking = ""
    is_independent = False
    parts = 1
    """The number of parts of the whole problem, which its first part knows."""
    example_topic = ""
    """The topic of the worked example to offer. The student sees it, so it must not give the answer away."""
    tolerated: tuple[Misconception, ...] = ()
    """Wrong rules whose answer a corrected marking accepts. The problem is still chosen after such a mistake."""

    @abstractmethod
    def judge(self, response: Response) -> Verdict:
        """Judge a response that fits the form."""

    @abstractmethod
    def respond_with(self, misconception: Misconception) -> Response:
        """Return the response of a student who follows a wrong rule. It is correct where that rule happens to work."""

    def is_correct(self, response: Response) -> bool:
        """Return only whether a response is correct. Override this if a whole verdict is expensive."""
        return self.judge(response).correct

    def hints(self) -> Hints | None:
        """Return help for a student who does not know how to begin."""
        return None

    def describe(self, response: Response) -> str:
        """Format a response in English, for an answer key."""
        return "; ".join(each.describe(response[each.name]) for each in self.fields if each.name in response)

    def preview(self, response: Response) -> Json:
        """Return what a student may know about an unfinished response without submitting it, if anything."""
        return None

    def diagnose(self, response: Response, misconceptions: Iterable[Misconception]) -> Misconception | None:
        """Return the first misconception that leads to exactly this wrong response."""
        return next((each for each in misconceptions if self.respond_with(each) == response), None)


@dataclass(frozen=True)
class Level:
    """One level of a type, and the misconceptions that its problems are chosen to expose.

    It is mastered with `needed` correct answers among the last `window`. Raise both where guessing would get there.
    `topics` names the kinds of problem that the level mixes. The generator's first draw must pick one of them, so one
    that is listed twice is twice as likely.
    `occasional` lists further misconceptions that the level covers, but that fewer of its problems expose. A level
    `is_introductory` if a rule of thumb solves it, so default homework does not grade it. Where a topic is the
    answer itself, `decoys` lists the other topics that a challenge on it mixes in.
    """

    summary: str
    misconceptions: tuple[Misconception, ...]
    needed: int = 4
    window: int = 5
    topics: tuple[str, ...] = ()
    occasional: tuple[Misconception, ...] = ()
    is_introductory: bool = False
    decoys: Mapping[str, tuple[str, ...]] = field(default_factory=dict, compare=False)

    @property
    def recognised(self) -> tuple[Misconception, ...]:
        """All misconceptions that this level covers."""
        return (*self.misconceptions, *self.occasional)

    def is_mastered(self, results: Sequence[bool]) -> bool:
        """Return whether the results, oldest first, met the rule at any time. Later mistakes do not undo mastery."""
        ends = range(1, len(results) + 1)
        return any(sum(results[max(0, end - self.window) : end]) >= self.needed for end in ends)


ProblemGenerator = Callable[[SeededRandom, int], Problem | None]


@dataclass(frozen=True)
class ProblemType:
    """A type of problem with three levels.

    `outcomes` are those of docs/instructors/outcomes.md. `scenario` is the ID of the lesson scenario that teaches the
    topic. Types are listed by `order`, which follows the course. `generate` takes the level, and must draw all
    randomness from the generator that it is given. It returns None to discard a situation that it cannot prove, and is
    called again.

    The catalogue fills `generate_until` from `released`: it maps the last version before each change of the problems to
    its generator.

    A type with few problems has its own worked `example`, which would otherwise solve the student's problem.
    """

    name: str
    title: str
    summary: str
    outcomes: tuple[int, ...]
    scenario: str
    order: int
    levels: tuple[Level, Level, Level]
    generate: ProblemGenerator
    generate_until: Mapping[int, ProblemGenerator] = field(default_factory=dict, compare=False)
    example: Callable[[], Problem] | None = None

    def generator_for(self, version: int) -> ProblemGenerator:
        """Return the generator that gives the problems of a version."""
        return next((each for last, each in sorted(self.generate_until.items()) if version <= last), self.generate)


def submit(problem: Problem, given: object) -> Verdict:
    """Validate untrusted JSON and judge it. Raises MalformedResponseError."""
    return problem.judge(parse_response(problem.fields, given))


def solve(problem: Problem) -> list[tuple[Problem, Verdict]]:
    """Return every part of a problem with the verdict on its solution."""
    parts = [(problem, problem.judge(problem.solution))]
    while (part := parts[-1][1].next_part) is not None:
        parts.append((part, part.judge(part.solution)))
    return parts


def select(candidates: Iterable[T], count_flaws: Callable[[T], int]) -> T:
    """Return the first candidate without flaws, or else the one with the fewest.

    Generators use it to find a situation in which the wrong rules that they have drawn give wrong answers.
    """
    best: tuple[int, T] | None = None
    for candidate in candidates:
        flaws = count_flaws(candidate)
        if not flaws:
            return candidate
        if best is None or flaws < best[0]:
            best = flaws, candidate
    if best is None:
        raise ValueError("there are no candidates")
    return best[1]


def count_ambiguities(right: Hashable, wrong: Sequence[Hashable]) -> int:
    """Score the answers of wrong rules for `select`.

    A wrong rule must give a wrong answer. Preferably it is its own, so that the diagnosis is unambiguous.
    """
    return 3 * wrong.count(right) + 1 + len(wrong) - len({right, *wrong})
