"""The script parser. A script has set-up lines, followed by directives."""

from collections.abc import Callable
from functools import lru_cache, partial
from typing import Final, TypeVar

from raft_core.ids import NOBODY, SIMULATED
from raft_core.notes import MAX_NOTES, NoteProblems
from raft_core.script import arguments as read
from raft_core.script.arguments import Arguments
from raft_core.script.directive import (
    WITHIN_US,
    Action,
    Directive,
    Expect,
    RunFor,
    RunUntil,
    Script,
    Settle,
    Show,
    StepOn,
    Watch,
)
from raft_core.script.error import Place, ScriptError, shown, typography, unknown_word
from raft_core.script.forms import FORMS
from raft_core.script.letter_case import with_usual_words
from raft_core.script.notes import AddNote, read_marks, read_note, read_title
from raft_core.script.predicate import Predicate, PredicateReader
from raft_core.script.puzzles import PuzzleSyntax, SetPuzzle, read_puzzle_line
from raft_core.script.start import ScenarioReader
from raft_core.script.texts import Diagnostics, Expected, Problems, WordKinds
from raft_core.script.words import END, Statement, Word, check_size, statements
from raft_core.sim.scenario import DEFAULT_LESSON_EDITION, EDITION
from raft_core.text import TextError, text_of

T = TypeVar("T")

MAX_STEPS: Final = 1_000_000
SHORT: Final = 100
"""The maximum length of a cached directive."""


def parse(text: str, file: str = "<script>", edition: int = EDITION) -> Script:
    """Parse a script. Raises ScriptError at the first mistake.

    `edition` applies if the script names none. Pass an older one for a script that an earlier engine saved.
    """
    found = list(statements(text, file))
    if not found:
        raise ScriptError(Place(file, 1, 1), Diagnostics.empty_script(), Expected.first_line())
    return _in_any_case(partial(_script, edition=edition), found)


def _in_any_case(read: Callable[[list[Statement]], T], found: list[Statement]) -> T:
    """Parse statements regardless of the case of their keywords. Raises ScriptError."""
    try:
        return read(found)
    except ScriptError:
        try:
            return read([with_usual_words(statement) for statement in found])
        except ScriptError as error:
            raise _as_written(error, found) from None


def _as_written(error: ScriptError, found: list[Statement]) -> ScriptError:
    """Return the error with the word in its original case, and a hint about look-alike characters."""
    there = [statement for statement in found if statement.words[0].place.line == error.line]
    line = there[0].line if there else ""
    written = shown(line[error.column - 1 : error.column - 3 + len(error.found)])
    is_same = written.lower() == error.found.lower()
    problem = typography(line[: there[-1].end] if there else "") or error.problem
    return ScriptError(error.place, written if is_same else error.found, error.legal, problem)


def is_title(statement: Statement) -> bool:
    """Return whether a statement is the title, which can be on any line."""
    return statement.words[0].raw.lower() == "title"


def _script(written: list[Statement], edition: int) -> Script:
    found = [each for each in written if not is_title(each)] or written
    if found[0].words[0].raw != "cluster":
        raise _not_a_cluster(found[0].words[0])
    start = ScenarioReader(found[0], edition)
    first = 1
    while first < len(found) and _sets_up(found[first]):
        start.add(found[first])
        first += 1
    directives: list[Directive] = []
    names = _with_created(start.members, found[first:])
    for statement in found[first:]:
        word = statement.words[0]
        if word.raw == "cluster":
            raise ScriptError(word.place, shown("cluster"), ", ".join(VERBS), Problems.second_cluster())
        if _sets_up(statement):
            legal = Expected.setup_first()
            raise ScriptError(word.place, shown(statement.text), legal, Problems.late_setup())
        directives.append(Directive(_action(statement, names), word.place))
    notes = [each for each in directives if isinstance(each.action, AddNote)]
    if len(notes) > MAX_NOTES:
        raise ScriptError(notes[MAX_NOTES].place, shown("note"), END, NoteProblems.too_many_notes(MAX_NOTES))
    puzzles = [each for each in directives if isinstance(each.action, SetPuzzle)]
    if len(puzzles) > 1:
        raise ScriptError(puzzles[1].place, shown("puzzle"), END, PuzzleSyntax.second())
    return Script(start.scenario, tuple(directives), _title([each for each in written if is_title(each)]))


def _title(found: list[Statement]) -> str:
    if len(found) > 1:
        raise ScriptError(found[1].words[0].place, shown(found[1].text), END, Problems.second_title())
    if not found:
        return ""
    words = Arguments(found[0])
    title = read_title(words).title
    words.done()
    return title


def parse_for_lesson(text: str, file: str = "<script>") -> Script:
    """Parse a lesson's script, which has `DEFAULT_LESSON_EDITION` unless it names an edition."""
    return parse(text, file, DEFAULT_LESSON_EDITION)


def parse_directive(text: str, file: str = "<directive>") -> Action:
    """Parse one directive. Raises ScriptError if it is invalid, a set-up line, or followed by another."""
    return _known(text, file) if len(text) <= SHORT else _single(text, file)


def _single(text: str, file: str) -> Action:
    found = list(statements(text, file))
    if not found:
        raise ScriptError(Place(file, 1, 1), END, ", ".join(VERBS))
    if len(found) > 1:
        raise ScriptError(found[1].words[0].place, shown(found[1].text), Expected.one_directive())
    return _in_any_case(_directive, found)


_known: Final = lru_cache(maxsize=4_096)(_single)
"""A cache, because the sessions of a class repeat the same few lines."""


def _directive(found: list[Statement]) -> Action:
    word = found[0].words[0]
    if word.raw == "cluster" or _sets_up(found[0]):
        raise ScriptError(word.place, shown(found[0].text), ", ".join(VERBS), Problems.cluster_exists())
    return _action(found[0], ())


def parse_predicate(text: str, file: str = "<predicate>") -> Predicate:
    """Parse a predicate. Raises ScriptError."""
    found = list(statements(text, file))
    origin = Place(file, 1, 1)
    if len(found) != 1:
        place, what = (found[1].words[0].place, shown(found[1].text)) if found else (origin, END)
        raise ScriptError(place, what, Expected.one_predicate())
    reader = PredicateReader(found[0], found[0].start, found[0].words[0].place)
    predicate = reader.predicate()
    _refuse_rest(reader, Expected.predicate_end())
    return predicate


def decode(content: bytes, file: str) -> str:
    """Decode a script file. Raises ScriptError if it is too large or not text."""
    check_size(len(content), file)
    try:
        return text_of(content)
    except TextError as error:
        raise ScriptError(Place(file, error.line, error.column), error.found, Expected.utf8(), error.advice) from None


def _sets_up(statement: Statement) -> bool:
    """Return whether a statement is a `server` line, or a `client` line with only key=value arguments."""
    words = statement.words
    if words[0].raw == "client":
        return len(words) == 2 or (len(words) > 2 and all(word.key for word in words[2:]))
    return words[0].raw == "server"


def _with_created(members: tuple[str, ...], directives: list[Statement]) -> tuple[str, ...]:
    """Return all servers that a script can name, including those that `add` and `reconfigure` create."""
    names = set(members)
    for statement in directives:
        if statement.words[0].raw in ("add", "reconfigure"):
            names.update(word.raw for word in statement.words[1:] if word.raw in SIMULATED)
    return tuple(sorted(names))


def _not_a_cluster(word: Word) -> ScriptError:
    problem = Problems.no_cluster()
    return ScriptError(word.place, shown(word.raw), Expected.cluster_line(), problem)


def _action(statement: Statement, members: tuple[str, ...]) -> Action:
    word = statement.words[0]
    reader = _READERS.get(word.raw)
    if reader is None:
        raise unknown_word(word.place, word.raw, VERBS, WordKinds.directive())
    words = Arguments(statement, members)
    action = reader(words)
    if not isinstance(action, (RunUntil, Expect, Watch)):
        words.done()
    return action


def _predicate(words: Arguments) -> tuple[Predicate, PredicateReader]:
    word = words.peek()
    if word is None:
        words.take(Expected.predicate())
        raise AssertionError("an end of line was taken for a word")
    reader = PredicateReader(words.statement, word.place.column - 1, word.place, words.members)
    return reader.predicate(), reader


def _refuse_rest(reader: PredicateReader, legal: str) -> None:
    rest = reader.rest()
    if rest:
        raise ScriptError(rest[0][0], shown(rest[0][1]), legal)


def _whole(words: Arguments) -> Predicate:
    predicate, reader = _predicate(words)
    _refuse_rest(reader, Expected.line_end())
    return predicate


def _run(words: Arguments) -> Action:
    legal = Expected.duration_or_until(read.DURATION)
    if not words.take_bare("until"):
        word = words.take(legal)
        if word.text[:1].isdigit():
            return RunFor(read.duration(word))
        raise ScriptError(word.place, shown(word.raw), legal)
    predicate, reader = _predicate(words)
    rest = reader.rest()
    if not rest:
        return RunUntil(predicate, WITHIN_US)
    if rest[0][1].lower() != "within":
        raise ScriptError(rest[0][0], shown(rest[0][1]), Expected.within_or_end())
    if len(rest) == 1:
        raise ScriptError(reader.end, END, read.DURATION)
    place, raw = rest[1]
    within_us = read.duration(Word(place, raw, raw, -1))
    if len(rest) > 2:
        raise ScriptError(rest[2][0], shown(rest[2][1]), END)
    return RunUntil(predicate, within_us)


def _step(words: Arguments) -> Action:
    if words.peek() is None:
        return StepOn()
    return StepOn(read.number(words.take(Expected.step_count()), 1, MAX_STEPS))


def _settle(words: Arguments) -> Action:
    if words.peek() is None:
        return Settle()
    return Settle(read.number(words.take(Expected.step_count()), 1, MAX_STEPS))


def _show(words: Arguments) -> Action:
    return Show(read.server(words.take(read.SERVER)) if words.peek() is not None else NOBODY)


_READERS: Final[dict[str, Callable[[Arguments], Action]]] = {
    **{form.verb: form.read for form in FORMS},
    "step": _step,
    "run": _run,
    "settle": _settle,
    "expect": lambda words: Expect(_whole(words)),
    "never": lambda words: Watch(_whole(words), True),
    "always": lambda words: Watch(_whole(words), False),
    "show": _show,
    "title": read_title,
    "note": read_note,
    "marks": read_marks,
    "puzzle": read_puzzle_line,
}
VERBS: Final = tuple(_READERS)
"""Every directive that may follow the set-up lines."""
