"""Renders lesson text as CommonMark without raw HTML, marking up server names, citations and actions."""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import lru_cache
from html import unescape
from typing import Final

from markdown_it import MarkdownIt
from markdown_it.common.utils import escapeHtml
from markdown_it.renderer import RendererHTML
from markdown_it.rules_core import StateCore
from markdown_it.rules_inline import StateInline
from markdown_it.token import Token

from app.learning.lessons.citations import CITATION

ACT: Final = re.compile(r"\[(?P<says>[^\[\]]+)\]\{(?:by (?P<by>hand|itself):\s*)?(?P<does>(?:[^{}]|\{[^{}]*\})+)\}")
"""Matches an action: its button label and its script (see `app.learning.lessons.acts`).

With `by hand:`, the lab asks for the gestures that the script starts with. With `by itself:`, it presses the button.
"""
_SERVER: Final = re.compile(r"\bS[1-9]\b")
_TAG: Final = re.compile(r"<[^>]*>")
_WORD: Final = re.compile(r"[\w`][^\s]*")
IDEOGRAPH: Final = re.compile(r"[\u3400-\u9fff]")
"""Chinese is written without spaces. Two ideographs take about as long to read as one word."""


def _markdown() -> MarkdownIt:
    markdown = MarkdownIt("commonmark", {"html": False, "typographer": False})
    # The pages do not allow images from other origins.
    markdown.disable("image")
    markdown.inline.ruler.before("link", "act", _act)
    markdown.add_render_rule("act_text", _act_text)
    markdown.core.ruler.push("marks", _mark_everything)
    return markdown


def _act(state: StateInline, silent: bool) -> bool:
    """Wrap an action in a span, which the lab turns into a button."""
    found = ACT.match(state.src, state.pos)
    if found is None:
        return False
    if not silent:
        opening = state.push("act_open", "span", 1)
        opening.attrs = {"class": "act", "data-do": " ".join(found["does"].split())}
        if found["by"]:
            opening.attrs[f"data-by-{found['by']}"] = ""
        state.push("act_text", "", 0).content = " ".join(found["says"].split())
        state.push("act_close", "span", -1)
    state.pos = found.end()
    return True


def _mark_everything(state: StateCore) -> None:
    """Wrap the server names and citations in running text in spans."""
    for token in state.tokens:
        if token.type == "inline" and token.children:
            token.children = [piece for child in token.children for piece in _pieces(child)]


def _pieces(token: Token) -> Sequence[Token]:
    if token.type != "text":
        return [token]
    marks = [(found, "srv") for found in _SERVER.finditer(token.content)]
    marks += [(found, "cite") for found in CITATION.finditer(token.content)]
    marks.sort(key=lambda mark: mark[0].start())
    pieces: list[Token] = []
    at = 0
    for found, kind in marks:
        if found.start() < at:
            continue
        pieces.append(_text(token.content[at : found.start()]))
        attributes: dict[str, str | int | float] = {"class": kind}
        if kind == "srv":
            attributes["data-server"] = found[0]
        pieces.append(Token("mark_open", "span", 1, attrs=attributes))
        pieces.append(_text(found[0]))
        pieces.append(Token("mark_close", "span", -1))
        at = found.end()
    return [*pieces, _text(token.content[at:])]


def _text(content: str) -> Token:
    return Token("text", "", 0, content=content)


def _act_text(renderer: RendererHTML, tokens: Sequence[Token], at: int, options: object, env: object) -> str:
    """Render a button label as plain text, so that server names in it are not interactive."""
    return escapeHtml(tokens[at].content)


_MARKDOWN: Final = _markdown()
CACHED_TEXTS: Final = 8_192
"""The revisions of a lesson share most of their texts."""


@lru_cache(maxsize=64)
def _tokens(markdown: str) -> Sequence[Token]:
    """Parse Markdown. Cached because the HTML, plain text and actions of a text are requested in succession."""
    return _MARKDOWN.parse(markdown)


@lru_cache(maxsize=CACHED_TEXTS)
def html_of(markdown: str) -> str:
    """Render Markdown as HTML."""
    return str(_MARKDOWN.renderer.render(_tokens(markdown), _MARKDOWN.options, {})).strip()


@lru_cache(maxsize=CACHED_TEXTS)
def acts_in(markdown: str) -> tuple[str, ...]:
    """Return the script of each action in a text, in order."""
    children = [child for token in _tokens(markdown) if token.type == "inline" for child in token.children or ()]
    return tuple(str(child.attrs["data-do"]) for child in children if child.type == "act_open")


@lru_cache(maxsize=CACHED_TEXTS)
def plain(markdown: str) -> str:
    """Convert Markdown to plain text, with one line per paragraph."""
    paragraphs = [_words(token) for token in _tokens(markdown) if token.type == "inline"]
    return "\n".join(paragraph for paragraph in paragraphs if paragraph)


def _words(inline: Token) -> str:
    pieces = [
        " " if child.type in ("softbreak", "hardbreak") else child.content
        for child in inline.children or ()
        if child.type in ("text", "code_inline", "act_text", "softbreak", "hardbreak")
    ]
    return "".join(pieces).strip()


def plain_html(html: str) -> str:
    """Convert the output of `html_of` to plain text."""
    return unescape(_TAG.sub("", html.replace("</p>", " ").replace("</li>", " "))).strip()


def word_count(text: str) -> int:
    """Count the words in a text, treating two ideographs as one word."""
    ideographs = len(IDEOGRAPH.findall(text))
    return len(_WORD.findall(IDEOGRAPH.sub(" ", text))) + (ideographs + 1) // 2
