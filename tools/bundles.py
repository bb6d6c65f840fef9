"""A check that every script of the live pages and the offline page links, and that deno can parse the result."""

from __future__ import annotations

import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Final

from app.common.assets.linker import SEPARATOR, link
from app.common.assets.modules import ModuleError
from app.common.languages import load_languages
from app.lab.offline import history_page
from app.lab.offline.metrics.recording import metrics_script
from app.lab.offline.page import inline_script, offline_script
from app.lab.offline.worksheet import worksheet_script
from tools.checks import DENO, OFFLINE
from tools.environment import ROOT, Environment, executable

MODULES: Final = ROOT / "static" / "js"
# An engine parses a whole module before it runs the module's imports. This import throws, so no browser is needed.
STOP: Final = """import "data:text/javascript,throw 'parsed'";"""
IMPORT_ALL: Final = """
for (const url of Deno.args) {
  await import(url).catch((error) => { if (error !== "parsed") throw error; });
}
"""


def page_entries() -> set[str]:
    """Return the modules that the templates load. A template expression in a name matches any text."""
    return {
        module.relative_to(MODULES).as_posix()
        for template in (ROOT / "templates").rglob("*.html")
        for name in re.findall(r'/scripts/([^"]+)"', template.read_text(encoding="utf-8"))
        for module in MODULES.glob(re.sub(r"{{.*?}}", "*", name))
    }


def all_scripts() -> Iterator[tuple[str, str]]:
    """Yield the name and code of every script that a browser can load."""
    read = cache(lambda path: (MODULES / path).read_text(encoding="utf-8"))
    pending = sorted(page_entries())
    while pending:
        name = pending.pop()
        script = link(read, name)
        yield name, script.code
        targets = {target for module in script.modules for target in module.dynamic_imports}
        pending += [f"{name}{SEPARATOR}{target}" for target in sorted(targets)]
    for words in load_languages():
        yield f"offline-{words.tag}.js", offline_script(MODULES, words)
    yield "worksheet.js", worksheet_script()
    yield "metrics.js", metrics_script()
    yield "history.js", inline_script(history_page.ENTRY)


def syntax_error(scripts: Mapping[str, str]) -> str | None:
    """Return deno's message for the first script that it cannot parse."""
    with tempfile.TemporaryDirectory() as folder:
        paths = [Path(folder, name.replace("/", "-")) for name in scripts]
        for path, code in zip(paths, scripts.values(), strict=True):
            path.write_text(STOP + code, encoding="utf-8")
        result = subprocess.run(
            [executable(Environment().venv, "deno"), "run", "--allow-read", *OFFLINE, "-", *map(Path.as_uri, paths)],
            input=IMPORT_ALL,
            env={**os.environ, **DENO},
            capture_output=True,
            encoding="utf-8",
            check=False,
        )
    return result.stderr if result.returncode else None


if __name__ == "__main__":
    try:
        sys.exit(syntax_error(dict(all_scripts())))
    except ModuleError as error:
        sys.exit(str(error))
