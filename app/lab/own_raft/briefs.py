"""The briefs of the own-Raft stages, which the page *Your Raft* shows.

`own_raft/briefs` has one Markdown file for each language. A `##` heading names a stage, and a `###` heading starts one
of its hints.
"""

from __future__ import annotations

import re
from dataclasses import dataclass

from markdown_it import MarkdownIt
from markupsafe import Markup

from app.common.data import data_folder
from app.common.languages import ENGLISH_TAG


@dataclass(slots=True, frozen=True)
class Brief:
    """A stage's task and rules, and its hints by topic."""

    rules: Markup
    hints: dict[str, Markup]


def load_briefs(tag: str, base: str) -> dict[str, Brief]:
    """Return the briefs by stage, in English if the language has none. `base` is the prefix of their links."""
    folder = data_folder("own_raft") / "briefs"
    path = folder / f"{tag}.md" if (folder / f"{tag}.md").exists() else folder / f"{ENGLISH_TAG}.md"
    briefs = {}
    for stage, text in _split(path.read_text(encoding="utf-8"), "##")[1].items():
        rules, hints = _split(text, "###")
        briefs[stage] = Brief(_render(rules, base), {topic: _render(hint, base) for topic, hint in hints.items()})
    return briefs


def _split(text: str, mark: str) -> tuple[str, dict[str, str]]:
    """Return the text before the first heading of a level, and the sections by their headings."""
    before, *parts = re.split(rf"^{mark} (.+)\n", text, flags=re.MULTILINE)
    return before, dict(zip(parts[::2], parts[1::2], strict=True))


def _render(text: str, base: str) -> Markup:
    html = MarkdownIt("commonmark", {"html": False}).render(text)
    # The handbook opens in another tab, so that a running test continues.
    return Markup(html.replace('<a href="/', f'<a target="_blank" href="{base}/'))  # noqa: S704 - our own file
