"""The texts that people write into scripts, such as titles, notes and tasks."""

from collections.abc import Callable
from typing import TypeVar

from raft_core.notes import NoteError
from raft_core.script.error import ScriptError, shown
from raft_core.script.texts import Expected
from raft_core.script.words import Word

T = TypeVar("T")


def in_quotes(text: str) -> str:
    """Format a text as one word of a script."""
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"') + '"'


def text_in_quotes(word: Word) -> str:
    """Return a text, which needs quotes so that it keeps its letter case."""
    if not word.raw.startswith('"'):
        raise ScriptError(word.place, shown(word.raw), Expected.quoted_text())
    return word.text


def checked(word: Word, legal: str, make: Callable[[], T]) -> T:
    """Return the result of `make`, and turn its NoteError into a ScriptError at a word."""
    try:
        return make()
    except NoteError as error:
        raise ScriptError(word.place, shown(word.raw), legal, error.says) from None
