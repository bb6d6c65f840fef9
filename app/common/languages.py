"""Language selection and translation.

English is in the code. Every other language has a PO catalogue in `locales`, for both the server and the
browser. A text is shown in English if its translation is missing, fuzzy, or was made from different English.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from functools import cache
from gettext import c2py
from pathlib import Path
from types import MappingProxyType
from typing import Final

from app.common.data import data_folder
from app.common.po import parse_po
from raft_core.analysis.facts.action_sentences import Changed, Interventions, Links
from raft_core.check.texts import Found
from raft_core.descriptions.texts import Details, Events
from raft_core.phrase import Phrase, Phrases, Requests, Value, fill
from raft_core.protocol.reasons import Because
from raft_core.rules.objections import Objections, ShortObjections

ENGLISH_TAG: Final = "en"
COOKIE: Final = "language"
"""The name of the cookie in which the language picker stores the selected tag."""
IN_STEPS: Final = (Found, Because, Phrases, Requests)
"""The texts that appear in steps. All viewers share the steps, so the browser translates these."""
OF_EVENTS: Final = (Events, Details, Objections, ShortObjections, Interventions, Links, Changed, Phrases, Requests)
"""The templates that the browser fills in from events, in every language including English."""
_SPACE_IN_CHINESE: Final = re.compile(r"(?<=[\u4e00-\u9fff]) (?=[\u4e00-\u9fff])")
"""Chinese templates have spaces around a field for numbers and Latin words. A Chinese value needs none."""
NAME_KEY: Final = "language.name"
"""The key of the catalogue entry that contains the language's own name."""

_TAG: Final = re.compile(r"[a-z]{2,3}(?:-[A-Za-z0-9]{2,8})*")
_PLURAL: Final = re.compile(r"^Plural-Forms:.*\bplural=([^;\n]+)", re.MULTILINE)
_ACCEPTED: Final = re.compile(r"\s*([A-Za-z]{1,8}(?:-[A-Za-z0-9]{1,8})*)\s*(?:;\s*q\s*=\s*([01](?:\.[0-9]{0,3})?)\s*)?")


class Words:
    """The translations of one language.

    `texts` maps each server key to its English and its translation. `plural` is a gettext plural expression, such as
    `n != 1`. A language that is not `offered` is available only through its cookie. `browser_texts` maps the browser's
    English texts to their translations.
    """

    def __init__(
        self,
        tag: str,
        name: str,
        texts: Mapping[str, tuple[str, str]] = MappingProxyType({}),
        plural: str = "n != 1",
        offered: bool = True,
        browser_texts: Mapping[str, str] = MappingProxyType({}),
    ) -> None:
        self.tag = tag
        self.name = name
        self.texts = texts
        self.offered = offered
        self.browser_texts = browser_texts
        self._plural = plural
        self._form = c2py(plural)
        self._by_english = dict(texts.values())

    def __reduce__(self) -> tuple[object, ...]:
        """Support pickling, so that a job in a worker process can translate."""
        return Words, (self.tag, self.name, dict(self.texts), self._plural, self.offered, dict(self.browser_texts))

    def __call__(self, said: str) -> str:
        """Translate a phrase. A plain string, such as the title of a rule, is looked up by its English."""
        if not isinstance(said, Phrase):
            return self._by_english.get(said, said)
        template = self._translation(said.key, said.english)
        if template is None:
            return str(said)
        return _SPACE_IN_CHINESE.sub("", fill(template, self._translate_values(said.values), self._form))

    def _translate_values(self, values: Mapping[str, Value]) -> dict[str, Value]:
        return {name: self(value) if isinstance(value, Phrase) else value for name, value in values.items()}

    def _translation(self, key: str, english: str) -> str | None:
        """Return the translation of `key` if it was made from `english`. The sentences of rules have no key."""
        if not key:
            return self._by_english.get(english)
        made_from, translation = self.texts.get(key, ("", ""))
        return translation if made_from == english else None

    def in_steps(self) -> dict[str, str]:
        """Return the translations of the texts in steps, by key."""
        found = {text.key: self._translation(text.key, text.english) for area in IN_STEPS for text in area.all()}
        return {key: translation for key, translation in found.items() if translation is not None}

    def of_events(self) -> dict[str, str]:
        """Return the templates that describe events, by key."""
        texts = [text for area in OF_EVENTS for text in area.all()]
        return {text.key: self._translation(text.key, text.english) or text.english for text in texts}

    def browser_modules(self) -> dict[str, str]:
        """Return the source of the module that defines the browser's translations, by path. English has none."""
        if self.tag == ENGLISH_TAG:
            return {}
        catalog = json.dumps({"language": self.tag, "messages": dict(self.browser_texts)}, ensure_ascii=False)
        return {f"words/{self.tag}.js": f"globalThis.orbitalRaftCatalog = {catalog};\n"}


ENGLISH: Final = Words(ENGLISH_TAG, "English")


class Languages:
    """All available languages, with English first."""

    def __init__(self, folder: Path) -> None:
        """Read every `<tag>.po` in a folder. Raise ValueError for an invalid catalogue."""
        self._all = {ENGLISH_TAG: ENGLISH}
        for path in sorted(folder.glob("*.po")):
            words = read_words(path)
            self._all[words.tag] = words

    def __iter__(self) -> Iterator[Words]:
        return iter(self._all.values())

    @property
    def tags(self) -> tuple[str, ...]:
        """The tags of all languages."""
        return tuple(self._all)

    @property
    def offered(self) -> list[Words]:
        """The languages that users can select. An unfinished one is hidden, to avoid half-translated pages."""
        return [words for words in self if words.offered]

    def browser_modules(self) -> dict[str, str]:
        """Return the sources of the modules that define the browser's translations, by path."""
        return {path: source for words in self for path, source in words.browser_modules().items()}

    def words(self, tag: str | None) -> Words:
        """Return the language with this tag, or English if there is none."""
        return self._all.get(tag or ENGLISH_TAG, ENGLISH)

    def choose(self, picked: str | None, accepted: str | None) -> Words:
        """Return the language from the cookie, else the best match for Accept-Language, else English."""
        if picked in self._all:
            return self._all[picked]
        for tag in accepted_languages(accepted or ""):
            found = self._match(tag)
            if found is not None:
                return found
        return ENGLISH

    def _match(self, requested: str) -> Words | None:
        """Find an offered language by its tag, or else by its primary subtag: zh matches zh-CN."""
        wanted = requested.lower()
        by_tag = {words.tag.lower(): words for words in self.offered}
        if wanted in by_tag:
            return by_tag[wanted]
        primary = wanted.partition("-")[0]
        return next((words for tag, words in by_tag.items() if tag.partition("-")[0] == primary), None)


@cache
def load_languages() -> Languages:
    """Return the installed languages."""
    return Languages(data_folder("locales"))


def accepted_languages(accepted: str) -> list[str]:
    """Parse an Accept-Language header into tags, most preferred first. Invalid parts are skipped."""
    found: list[tuple[float, str]] = []
    for part in accepted[:500].split(","):
        match = _ACCEPTED.fullmatch(part)
        if match is not None and float(match[2] or 1) > 0:
            found.append((float(match[2] or 1), match[1]))
    return [tag for _, tag in sorted(found, key=lambda each: -each[0])]


def read_words(path: Path) -> Words:
    """Read the catalogue of one language. Raise ValueError, with the file name, if it is invalid."""
    try:
        return _parse_catalog(path.stem, path.read_text(encoding="utf-8"))
    except ValueError as error:
        raise ValueError(f"{path} is not a valid catalogue: {error}") from None


def _parse_catalog(tag: str, text: str) -> Words:
    if not _TAG.fullmatch(tag):
        raise ValueError("its name must be a language tag, such as zh-CN")
    entries = list(parse_po(text))
    plural = _PLURAL.search(entries[0].translation) if entries and not entries[0].english else None
    if plural is None:
        raise ValueError("it must begin with a header that has Plural-Forms")
    texts: dict[str, tuple[str, str]] = {}
    browser_texts: dict[str, str] = {}
    for entry in entries[1:]:
        if entry.fuzzy or not entry.translation:
            continue
        # The context of a server text is its key, and only keys contain a dot.
        if "." in entry.context:
            texts[entry.context] = (entry.english, entry.translation)
        else:
            key = f"{entry.context}\x04{entry.english}" if entry.context else entry.english
            browser_texts[key] = entry.translation
    _, name = texts.pop(NAME_KEY, ("", tag))
    return Words(tag, name, texts, plural[1], offered=not entries[0].fuzzy, browser_texts=browser_texts)
