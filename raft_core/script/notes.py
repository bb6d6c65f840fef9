"""The directives `title`, `note` and `marks`, which add to a run's notebook and leave the run as it is."""

from dataclasses import dataclass, replace
from typing import Final, TypeAlias

from raft_core.notes import MAX_ANSWERS, MAX_TITLE, Notebook, RunNote, clean_targets, clean_text, make_note
from raft_core.script import arguments as read
from raft_core.script.arguments import Arguments
from raft_core.script.error import ScriptError, shown, unknown_word
from raft_core.script.puzzles import SetPuzzle
from raft_core.script.quoted_texts import checked, in_quotes, text_in_quotes
from raft_core.script.texts import Expected, WordKinds
from raft_core.script.words import Word
from raft_core.sim.timeline import Branch

MAX_BACK: Final = 1_000_000
_KEYS: Final = ("at", "ask", "answers", "right", "back")


@dataclass(slots=True, frozen=True)
class SetTitle:
    """A directive that gives the run a title."""

    title: str

    @property
    def directive(self) -> str:
        """The action as a line of script."""
        return f"title {in_quotes(self.title)}"


@dataclass(slots=True, frozen=True)
class SetMarks:
    """A directive that replaces the marks that belong to no note."""

    targets: tuple[str, ...]

    @property
    def directive(self) -> str:
        """The action as a line of script."""
        return f"marks {','.join(self.targets)}".rstrip()


@dataclass(slots=True, frozen=True)
class AddNote:
    """A directive that puts a note on the newest step, or on the one that is `back` steps before it."""

    note: RunNote
    back: int = 0

    @property
    def directive(self) -> str:
        """The action as a line of script."""
        note = self.note
        words = ["note", in_quotes(note.says)]
        words += [f"at={','.join(note.targets)}"] if note.targets else []
        if note.question:
            words += [f"ask={in_quotes(note.question)}", f"answers={'|'.join(map(in_quotes, note.answers))}"]
        words += [f"right={note.right + 1}"] if note.right is not None else []
        words += [f"back={self.back}"] if self.back else []
        return " ".join(words)


Annotation: TypeAlias = SetTitle | SetMarks | AddNote | SetPuzzle


def annotate(notebook: Notebook, action: Annotation, branch: Branch, position: int, identity: str = "") -> Notebook:
    """Return a notebook after a directive at a position. `identity` is the ID of its note. Raises NoteError."""
    if isinstance(action, SetTitle):
        return replace(notebook, title=action.title)
    if isinstance(action, SetMarks):
        return replace(notebook, marks=action.targets)
    if isinstance(action, SetPuzzle):
        return replace(notebook, puzzle=action.terms, puzzle_start=position)
    return notebook.with_note(branch, max(position - action.back, 0), action.note, identity)


def read_title(words: Arguments) -> SetTitle:
    """Parse the arguments of `title`."""
    word = words.take(Expected.quoted_text())
    return SetTitle(checked(word, Expected.quoted_text(), lambda: clean_text(text_in_quotes(word), MAX_TITLE)))


def read_marks(words: Arguments) -> SetMarks:
    """Parse the arguments of `marks`."""
    return SetMarks(_targets(words.take(Expected.marks())) if words.peek() is not None else ())


def read_note(words: Arguments) -> AddNote:
    """Parse the arguments of `note`."""
    first = words.take(Expected.quoted_text())
    says, options = text_in_quotes(first), _options(words)
    targets = _targets(options["at"][0]) if "at" in options else ()
    question = text_in_quotes(options["ask"][0]) if "ask" in options else ""
    answers = [text_in_quotes(word) for word in options.get("answers", [])]
    right = read.number(options["right"][0], 1, MAX_ANSWERS) - 1 if "right" in options else None
    back = read.number(options["back"][0], 0, MAX_BACK) if "back" in options else 0
    return AddNote(checked(first, Expected.note(), lambda: make_note(says, targets, question, answers, right)), back)


def _options(words: Arguments) -> dict[str, list[Word]]:
    """Consume key=value pairs. The value of `answers` is several words with | between them."""
    found: dict[str, list[Word]] = {}
    while words.peek() is not None:
        word = words.take("")
        key = word.key.lower()
        if key not in _KEYS:
            raise unknown_word(word.place, word.raw, [f"{each}=" for each in _KEYS], WordKinds.option())
        if key in found:
            raise ScriptError(word.place, shown(word.raw), Expected.once(f"{key}="))
        found[key] = [word.value_word()]
        while key == "answers" and words.take_bare("|"):
            found[key].append(words.take(Expected.quoted_text()))
    return found


def _targets(word: Word) -> tuple[str, ...]:
    return checked(word, Expected.marks(), lambda: clean_targets(word.text.split(",")))
