"""Jinja2 templates with autoescaping and strict undefined names. Texts come from `page` and `report`."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from pathlib import Path

from jinja2 import Environment, FileSystemLoader, StrictUndefined
from starlette.responses import HTMLResponse

from app.common.languages import Languages, Words
from app.common.texts import Pages, Report
from raft_core.phrase import Text, Texts


class TranslatedTexts:
    """A template's view of a group of texts in one language: `{{ page.begin(title) }}`."""

    def __init__(self, area: type[Texts], words: Words) -> None:
        self._area, self._words = area, words

    def __getattr__(self, name: str) -> Callable[..., str]:
        text: Text = getattr(self._area, name)
        return lambda *only, **values: self._words(text(*only, **values))


class Templates:
    """A folder of page templates, which can be rendered in every language."""

    def __init__(
        self,
        folder: Path,
        languages: Languages,
        base: str = "",
        files: Callable[[], str] = lambda: "/static",
        *,
        site: str = "",
        has_own_raft: bool = False,
        texts: Mapping[str, type[Texts]] | None = None,
    ) -> None:
        """Set up the Jinja2 environment.

        `base` is the path prefix added by a reverse proxy; every URL in a page starts with it. `files` returns the path
        of the static files below `base`. `site` is the configuration of a static site's pages, which leave out what
        needs a server. `has_own_raft` tells pages that the editor for a student's Raft is offered. `texts` are
        further groups of texts, by the names that templates use.
        """
        self._environment = Environment(loader=FileSystemLoader(folder), autoescape=True, undefined=StrictUndefined)
        self._environment.globals.update(base=base, site=site, has_own_raft=has_own_raft)
        self._base, self._files = base, files
        self._languages = languages
        self._texts: dict[str, type[Texts]] = {"page": Pages, "report": Report, **(texts or {})}

    def page(self, template: str, words: Words, status: int = 200, **values: object) -> HTMLResponse:
        """Render a template as a response. It is always revalidated, because it names the current script versions."""
        headers = {"Cache-Control": "no-cache", "Content-Language": words.tag, "Vary": "Accept-Language, Cookie"}
        return HTMLResponse(self.text(template, words, **values), status, headers=headers)

    def text(self, template: str, words: Words, **values: object) -> str:
        """Render a template to a string."""
        return self._environment.get_template(template).render(
            t=words,
            files=self._base + self._files(),
            languages=self._languages.offered,
            **{name: TranslatedTexts(group, words) for name, group in self._texts.items()},
            **values,
        )
