"""The site's scripts, style sheets and fonts. Their names are short and plain, so that every host serves them."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from hashlib import blake2b
from typing import Final

from app.common.assets.linker import link, link_standalone
from app.common.assets.static_files import Files
from app.common.data import data_folder

SCRIPT: Final = "js/site/pages.js"
"""The one script of all pages. It is two folders deep, like the module that finds style sheets from its own URL."""
MAIN: Final = "site/main.js"
_SCRIPT_TAG: Final = re.compile(r'<script type="module" src="([^"]*/)scripts/([^"]+)"></script>')
_SHEETS: Final = re.compile(r'(?<=/sheets/)[^"/]+(?=\.css")')
_ON_DEMAND: Final = re.compile(r'fetchSheet\("(\w+)"\)')
_COPIED: Final = ("css/*", "fonts/*", "icon.svg", "js/entry/theme.js", "js/entry/window.js")
_START: Final = """
for (const { content } of document.querySelectorAll("meta[name=module]")) await modules[content]();
"""


class Assets:
    """The static files that the pages name.

    All pages share one script, which also has the panels that a server loads on demand. So a page downloads no code
    twice, and an open page needs no code that a new build may have removed.
    """

    def __init__(self, files: Files) -> None:
        self._files = files
        self._modules: set[str] = set()
        self._translations: set[str] = set()
        self._sheets: dict[str, str] = {}

    def link(self, page: str) -> str:
        """Return a page with the site's names for its scripts and style sheets, and remember these."""
        return _SHEETS.sub(self._name_sheets, _SCRIPT_TAG.sub(self._name_script, page))

    def panel_sheets(self) -> list[str]:
        """Return the style sheets that panels load when they open."""
        script = link_standalone(self._read, ["entry/live.js"]).code
        return [f"css/{name}.css" for name in sorted(set(_ON_DEMAND.findall(script)))]

    def collect(self, minify: Callable[[str], bytes]) -> dict[str, bytes]:
        """Return the files for the pages that were linked, by their paths in the static folder."""
        static = data_folder("static")
        copied = (path for pattern in _COPIED for path in static.glob(pattern))
        files = {path.relative_to(static).as_posix(): path.read_bytes() for path in copied}
        for short, names in self._sheets.items():
            files[f"sheets/{short}.css"] = b"\n".join(files[f"css/{name}.css"] for name in names.split(","))
        for path in self._translations:
            files[f"scripts/{path}"] = minify(link(self._read, path).code)
        return files | {SCRIPT: minify(link_standalone(self._read, [MAIN, "pages.js"]).code)}

    def _name_script(self, tag: re.Match[str]) -> str:
        folder, module = tag.groups()
        if module == MAIN:
            return f'<script type="module" src="{folder}{SCRIPT}"></script>'
        if module.startswith("words/"):
            self._translations.add(module)
            return tag[0]
        self._modules.add(module)
        return f'<meta name="module" content="{module}">'

    def _name_sheets(self, names: re.Match[str]) -> str:
        short = blake2b(names[0].encode(), digest_size=4).hexdigest()
        self._sheets[short] = names[0]
        return short

    def _read(self, path: str) -> str:
        if path == "pages.js":
            imports = (f"{json.dumps(each)}: () => import({json.dumps(f'./{each}')})" for each in sorted(self._modules))
            return f"const modules = {{ {', '.join(imports)} }};{_START}"
        return "" if path.startswith("teaching/") else self._files.module_source(path)
