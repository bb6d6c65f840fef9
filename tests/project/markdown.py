"""The links, anchors and code blocks of the project's Markdown pages."""

import functools
import re
from collections import Counter
from dataclasses import dataclass

from markdown_it import MarkdownIt


@dataclass(frozen=True)
class Block:
    """A fenced code block, with the HTML comment that stands right before it."""

    info: str
    text: str
    comment: str


@functools.cache
def _tokens(page):
    return MarkdownIt("commonmark").enable("table").parse(page.read_text(encoding="utf-8"))


def links(page):
    """Return the targets of a page's links and images."""
    inline = [child for token in _tokens(page) for child in token.children or []]
    return [target for child in inline if (target := child.attrGet("href") or child.attrGet("src"))]


def anchors(page):
    """Return the anchors that GitHub gives to a page's headings."""
    tokens = _tokens(page)
    headings = [tokens[index + 1] for index, token in enumerate(tokens) if token.type == "heading_open"]
    titles = ["".join(child.content for child in heading.children) for heading in headings]
    counts = Counter(re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-") for title in titles)
    return {f"{name}-{number}" if number else name for name, count in counts.items() for number in range(count)}


def blocks(page):
    """Yield a page's fenced code blocks."""
    comment = ""
    for token in _tokens(page):
        if token.type == "fence":
            yield Block(token.info, token.content, comment)
        found = re.fullmatch(r"<!-- (.*) -->", token.content.strip()) if token.type == "html_block" else None
        comment = found[1] if found else ""
