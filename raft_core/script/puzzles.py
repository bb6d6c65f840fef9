"""The directive `puzzle`, which separates a puzzle's start from its solution, and the kinds of move that it allows."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from itertools import groupby
from typing import Final

from raft_core.analysis.goals.catalogue import GOALS
from raft_core.notes import MAX_TEXT, PuzzleTerms, clean_text
from raft_core.phrase import Phrase, Text, Texts
from raft_core.script import arguments as read
from raft_core.script.arguments import Arguments
from raft_core.script.error import Place, ScriptError, shown, unknown_word
from raft_core.script.predicate import Predicate, PredicateReader
from raft_core.script.quoted_texts import checked, in_quotes, text_in_quotes
from raft_core.script.texts import Expected
from raft_core.script.words import END, Word, statements
from raft_core.sim.intervention import Intervention, InvokeClient, SetSetting
from raft_core.sim.renaming import MAX_RENAMING

MAX_POINTS: Final = 1_000
MAX_STUDENT: Final = 200
_KEYS: Final = ("goal", "moves", "explain", "points", "explain_points", "variations", "student")
_DEFAULTS: Final = PuzzleTerms("", "", ())
_ONE_WORD: Final = re.compile(r"\w+")


class MoveLabels(Texts):
    """The kinds of move, as they continue the words "You may"."""

    client = Text("send a write or a safe read")
    lease_read = Text("read with a lease")
    local_read = Text("read a server's local state")
    crash = Text("crash a server")
    restart = Text("restart a server")
    wipe = Text("wipe a server's disk")
    pause = Text("pause a server")
    resume = Text("resume a server")
    cut = Text("cut a link")
    heal = Text("heal a link")
    partition = Text("partition the network")
    isolate = Text("cut a server off")
    link = Text("make a link slow or lossy")
    disk = Text("slow down or stop a disk")
    clock = Text("change a clock's rate")
    timer = Text("change a server's election timeout")
    timeout = Text("time out a server")
    heartbeat = Text("send heartbeats")
    deliver = Text("deliver a message now")
    drop = Text("drop a message")
    duplicate = Text("duplicate a message")
    delay = Text("delay a message")
    snapshot = Text("take a snapshot")
    add = Text("add a server")
    promote = Text("promote a learner")
    remove = Text("remove a server")
    reconfigure = Text("change several members at once")
    force = Text("force a new cluster")
    transfer = Text("transfer leadership")
    set = Text("change a setting")
    variant = Text("change a rule")


class PuzzleSyntax(Texts):
    """The texts for errors in the directive `puzzle`."""

    goal = Text("goal= with the name of a goal, or with a condition in quotes")
    move = Text("kind of move")
    named_goal = Text("goal")
    variations = Text("numbers and ranges, such as 1..40,42")
    second = Text("a script can have only one puzzle")
    points_without_question = Text("explain_points= needs explain=")


MOVES: Final[Mapping[str, Phrase]] = {kind: text() for kind, text in vars(MoveLabels).items() if isinstance(text, Text)}
GUARDED_MOVES: Final = frozenset({"force", "wipe", "set", "variant"})
"""The kinds that leave Raft's model, so that a puzzle allows them only if its author names them."""


def kinds_of(move: Intervention) -> frozenset[str]:
    """Return the kinds of move that a puzzle must allow for an intervention."""
    if isinstance(move, InvokeClient):
        return frozenset({f"{move.read}_read" if move.read in ("local", "lease") else "client"})
    if isinstance(move, SetSetting):
        return frozenset("variant" if key == "variant" else "set" for key, _ in move.pairs)
    verb, *arguments = move.directive.split()
    return frozenset({verb, "crash"} if "then=shutdown" in arguments else {verb})


def in_usual_order(kinds: Iterable[str]) -> tuple[str, ...]:
    """Return kinds of move in the order of `MOVES`, without duplicates."""
    wanted = set(kinds)
    return tuple(kind for kind in MOVES if kind in wanted)


@dataclass(slots=True, frozen=True)
class SetPuzzle:
    """A directive that makes the run so far the start of a puzzle."""

    terms: PuzzleTerms

    @property
    def directive(self) -> str:
        """The action as a line of script."""
        terms = self.terms
        goal = terms.goal if terms.goal in GOALS else in_quotes(terms.goal)
        words = ["puzzle", in_quotes(terms.task), f"goal={goal}"]
        words += [f"moves={','.join(terms.moves)}"] if terms.moves else []
        words += [f"points={terms.points}"] if terms.points != _DEFAULTS.points else []
        if terms.explain:
            words += [f"explain={in_quotes(terms.explain)}", f"explain_points={terms.explain_points}"]
        words += [f"variations={_format_ranges(terms.variations)}"] if terms.variations else []
        words += [f"student={in_quotes(terms.student)}"] if terms.student else []
        return " ".join(words)


def read_puzzle_line(words: Arguments) -> SetPuzzle:
    """Parse the arguments of `puzzle`."""
    task, options = _text(words.take(Expected.quoted_text()), MAX_TEXT), words.options(_KEYS)
    if "goal" not in options:
        words.take(PuzzleSyntax.goal())
    explain = _text(options["explain"], MAX_TEXT) if "explain" in options else ""
    points = read.number(options["points"], 0, MAX_POINTS) if "points" in options else _DEFAULTS.points
    explain_points = _DEFAULTS.points if explain else 0
    if (word := options.get("explain_points")) is not None:
        explain_points = read.number(word, 0, MAX_POINTS)
        if explain_points and not explain:
            raise ScriptError(word.place, shown(word.raw), END, PuzzleSyntax.points_without_question())
    moves = _moves(options["moves"]) if "moves" in options else ()
    variations = _ranges(options["variations"]) if "variations" in options else ()
    student = _text(options["student"], MAX_STUDENT) if "student" in options else ""
    terms = PuzzleTerms(task, _goal(options["goal"]), moves, explain, points, explain_points, variations, student)
    return SetPuzzle(terms)


def _text(word: Word, limit: int) -> str:
    return checked(word, Expected.quoted_text(), lambda: clean_text(text_in_quotes(word), limit))


def _goal(word: Word) -> str:
    """Return the name of a goal, or a condition in its usual spelling."""
    if word.text.lower() in GOALS:
        return word.text.lower()
    try:
        return _condition(checked(word, PuzzleSyntax.goal(), lambda: clean_text(word.text, MAX_TEXT)), word.place).text
    except ScriptError as error:
        if _ONE_WORD.fullmatch(word.text):
            raise unknown_word(word.place, word.text, list(GOALS), PuzzleSyntax.named_goal()) from None
        raise ScriptError(word.place, error.found, error.legal, error.problem) from None


def _condition(text: str, place: Place) -> Predicate:
    found = list(statements(text, place.file))
    if len(found) != 1:
        raise ScriptError(place, shown(text), PuzzleSyntax.goal())
    reader = PredicateReader(found[0], found[0].start, place)
    predicate = reader.predicate()
    if rest := reader.rest():
        raise ScriptError(place, shown(rest[0][1]), Expected.predicate_end())
    return predicate


def _moves(word: Word) -> tuple[str, ...]:
    kinds = word.text.lower().split(",")
    for kind in kinds:
        if kind not in MOVES:
            raise unknown_word(word.place, kind, list(MOVES), PuzzleSyntax.move())
    return in_usual_order(kinds)


def _ranges(word: Word) -> tuple[int, ...]:
    numbers: set[int] = set()
    for part in word.text.split(",")[:MAX_RENAMING]:
        found = re.fullmatch(r"([0-9]{1,4})(?:\.\.([0-9]{1,4}))?", part)
        if found is None or not 1 <= int(found[1]) <= int(found[2] or found[1]) <= MAX_RENAMING:
            raise ScriptError(word.place, shown(part), PuzzleSyntax.variations())
        numbers.update(range(int(found[1]), int(found[2] or found[1]) + 1))
    return tuple(sorted(numbers))


def _format_ranges(numbers: tuple[int, ...]) -> str:
    runs = ([number for _, number in run] for _, run in groupby(enumerate(numbers), lambda each: each[1] - each[0]))
    return ",".join(f"{run[0]}..{run[-1]}" if len(run) > 1 else str(run[0]) for run in runs)
