"""Update the PO catalogues from the source code, and list the missing and outdated translations.

`python -m tools.translations TAG` also creates the catalogue of a new language.
"""

from __future__ import annotations

import ast
import re
import sys
from collections.abc import Iterator, Sequence
from dataclasses import fields
from pathlib import Path
from typing import Final

import tree_sitter_javascript
from babel import Locale
from babel.messages import Catalog
from babel.messages.pofile import read_po, write_po
from tree_sitter import Language, Parser, Query, QueryCursor

import app.server.application  # noqa: F401 - imports nearly every other module that defines texts
from app.common.data import data_folder
from app.common.languages import NAME_KEY
from app.learning.explain.rulebook import BOXES, generic_question
from app.learning.lessons import load
from raft_core.explain import Choice, Judgement, Sentence
from raft_core.phrase import Texts
from raft_core.practice.puzzles.goals import list_usable_names
from raft_core.practice.puzzles.ready import list_texts
from raft_core.rules import RAFT, Rules
from raft_core.variant import VARIANTS
from raft_core.variant.choices import CHOICES

_NO_WORDS: Final = re.compile(r"\{[^}]*\}|^diss\. |^dissertation ")
_JAVASCRIPT: Final = Language(tree_sitter_javascript.language())
# Babel's own extractor misses calls inside other calls of `t` and inside template literals.
_CALLS: Final = Query(
    _JAVASCRIPT,
    """
    (call_expression function: (identifier) @f (#eq? @f "t") arguments: (arguments . (string) @text))
    (call_expression function: (identifier) @f (#eq? @f "tc")
        arguments: (arguments . (string) @context . (string) @text))
    """,
)


def english() -> dict[str, str]:
    """Return the server's English texts by key."""
    meanings = {f"name.{name}": str(says) for name, says in list_usable_names().items()}
    return {text.key: text.english for text in Texts.all()} | rule_texts() | dict(list_texts()) | meanings


def rule_texts() -> dict[str, str]:
    """Return the texts of the rules and variants by key. A shared sentence is listed once, under its first key."""
    keys: dict[str, str] = {}
    for title, source, first in BOXES:
        keys.setdefault(title, f"box.{first}.title")
        keys.setdefault(source, f"box.{first}.source")
    for key, text in _of_rules(RAFT):
        keys.setdefault(text, f"rule.{key}")
    for name, variant in {**VARIANTS, **CHOICES}.items():
        keys.setdefault(variant.title, f"variant.{name}.title")
        keys.setdefault(variant.story, f"variant.{name}.story")
        for key, text in _of_rules(variant.rules(RAFT)):
            keys.setdefault(text, f"variant.{name}.{key}")
    return {key: text for text, key in keys.items() if _has_words(text)}


def _of_rules(rules: Rules) -> Iterator[tuple[str, str]]:
    for field in fields(rules):
        rule: Judgement[object, object] | Choice[object, object, object] = getattr(rules, field.name)
        yield f"{field.name}.title", rule.title
        yield f"{field.name}.of_any_server", generic_question(rule.title)
        yield f"{field.name}.source", rule.source
        if isinstance(rule, Choice):
            yield from _outcomes(field.name, ("says",), rule.sentences)
            continue
        for clause in rule.clauses:
            place = f"{field.name}.{clause.name}"
            yield f"{place}.question", clause.question
            yield f"{place}.citation", clause.citation
            yield from _outcomes(place, ("yes", "no"), clause.sentences)


def _outcomes(place: str, usual: tuple[str, ...], sentences: tuple[Sentence, ...]) -> Iterator[tuple[str, str]]:
    for number, sentence in enumerate(sentences):
        name = usual[number] if number < len(usual) else f"instead_{number - len(usual) + 1}"
        yield f"{place}.{name}", sentence.text


def _has_words(text: str) -> bool:
    """Check whether a text contains more than fields, numbers, symbols and section references."""
    return re.search("[a-z]{2}", _NO_WORDS.sub("", text)) is not None


def browser_texts(source: bytes) -> Iterator[tuple[str | None, str]]:
    """Yield the context and the text of each call of `t` or `tc` in a JavaScript module."""
    for _, nodes in QueryCursor(_CALLS).matches(Parser(_JAVASCRIPT).parse(source).root_node):
        literals = {name: source[node.start_byte : node.end_byte].decode() for name, (node,) in nodes.items()}
        yield ast.literal_eval(literals.get("context", "None")), ast.literal_eval(literals["text"])


def extract() -> Catalog:
    """Collect the English texts of the server and the browser in a template catalogue."""
    template = Catalog()
    template.add("English", context=NAME_KEY, auto_comments=["The name of your language, in that language."])
    for key, text in english().items():
        template.add(text, context=key)
    scripts = data_folder("static") / "js"
    for path in sorted({*scripts.rglob("*.js")} - {*scripts.glob("vendor/**/*.js")}):
        for context, text in browser_texts(path.read_bytes()):
            template.add(text, context=context, locations=[(f"static/js/{path.relative_to(scripts).as_posix()}", 0)])
    return template


def update(path: Path, template: Catalog) -> Catalog:
    """Merge `template` into the catalogue at `path`, which is created if necessary.

    If an English text has changed, Babel keeps its translation and marks it as fuzzy.
    """
    if path.exists():
        with path.open("rb") as file:
            catalog = read_po(file, abort_invalid=True)
    else:
        catalog = Catalog(Locale.parse(path.stem, sep="-"), project="Orbital Raft", header_comment="")
    catalog.update(template, update_creation_date=False)
    write_catalog(path, catalog)
    return catalog


def write_catalog(path: Path, catalog: Catalog) -> None:
    """Write a catalogue without line numbers or wrapping, which keeps diffs small."""
    for message in catalog:
        # Babel guesses these flags, but the templates use neither syntax.
        message.flags -= {"python-format", "python-brace-format"}
    with path.open("wb") as file:
        write_po(file, catalog, width=0, ignore_obsolete=True, include_previous=True, include_lineno=False)


def untranslated(catalog: Catalog) -> Iterator[str]:
    """Yield a line for each missing or fuzzy translation."""
    for message in catalog:
        if message.id and (message.fuzzy or not message.string):
            context = f" ({message.context})" if message.context else ""
            yield f"{'fuzzy' if message.string else 'missing'}: {message.id!r}{context}"


def report(new_tags: Sequence[str]) -> Iterator[str]:
    """Update all catalogues, and yield a line for each interface or lesson text that needs translating."""
    folder, template = data_folder("locales"), extract()
    for path in sorted({*folder.glob("*.po"), *(folder / f"{tag}.po" for tag in new_tags)}):
        yield from (f"locales/{path.name}: {line}" for line in untranslated(update(path, template)))
    for lesson in load(data_folder("lessons")).working:
        for file in lesson.reports:
            yield from (f"{file.file}: missing: {name}" for name in file.missing)
            yield from (f"{file.file}: outdated: {name}" for name in file.stale)


if __name__ == "__main__":
    sys.stdout.write("".join(f"{line}\n" for line in report(sys.argv[1:])))
