"""The briefs that a new project gets, in the names of its starter.

The rules are written once, for the Python starter. For the typed starters, `own_raft/briefs/typed` has a first stage
and the changes of wording that they share, and a table for each with its code.
"""

from __future__ import annotations

import re
import tomllib
from pathlib import Path
from string import Template
from typing import Any

from app.checking.own_raft.typed_starters import TYPED_STARTERS
from app.common.data import data_folder


def project_briefs(language: str) -> dict[str, str]:
    """Return the briefs for a programming language as Markdown, by the tag of each translation."""
    briefs = {}
    for path in (data_folder("own_raft") / "briefs").glob("*.md"):
        text = _typed_briefs(path, language) if language in TYPED_STARTERS else path.read_text(encoding="utf-8")
        briefs[path.stem] = f"{_read_translated(path.parent / 'prefaces' / path.name)}\n{text}"
    return briefs


def _typed_briefs(path: Path, language: str) -> str:
    folder, starter = path.parent / "typed", TYPED_STARTERS[language]
    table = _read_table(folder / f"{language}.toml")
    later = re.split(r"(?m)^(?=## election$)", path.read_text(encoding="utf-8"))[-1]
    for python, typed in _read_table(folder / "wording.toml").get(path.stem, {}).items():
        later = later.replace(python, typed)

    def translate(found: re.Match[str]) -> str:
        example, code = found.groups()
        if example:
            return f"```{language}\n{table['examples'][example]}```"
        if code in table["code"]:
            return f"`{table['code'][code]}`"
        if re.fullmatch(r"[a-z]+(_[a-z]+)+", code):
            return f"`{starter.own_name(code)}`"
        return f"`{starter.public_name(code)}`" if re.fullmatch(r"[a-z]+[A-Z]\w+", code) else found[0]

    text = f"{_read_translated(folder / path.name)}\n{later}"
    text = re.sub(r"(?s)```python\ndef (\w+).*?```|`([^`]+)`", translate, text)
    return Template(text).substitute(table["names"] | table["en"] | table.get(path.stem, {}))


def _read_table(path: Path) -> dict[str, Any]:
    return tomllib.loads(path.read_text(encoding="utf-8"))


def _read_translated(path: Path) -> str:
    return (path if path.exists() else path.with_stem("en")).read_text(encoding="utf-8")
