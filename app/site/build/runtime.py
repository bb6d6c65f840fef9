"""The site's folder `python`: Pyodide, the lab's Python code, the worker and the editor."""

from __future__ import annotations

import gzip
import shutil
from collections.abc import Iterator, Mapping
from fnmatch import fnmatch
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final
from zipfile import ZipFile

import app
import raft_core
from app.common.data import data_folder
from app.common.languages import load_languages
from app.lab.offline.page import LINKED, offline_script
from app.site.build.packages import BROWSER, Packages

APP_FOLDERS: Final = ("checking", "common", "lab", "learning", "site", "storage")
DATA: Final = {
    "lessons": ("handbook/**/*", "revisions/**/*", "words*.yaml", "[0-9]*/**/*"),
    "own_raft": ("stages/**/*", "starters/python/protocol.py"),
    "templates": ("**/*.html", "words/*.po"),
    "locales": ("*.po",),
    "static": ("css/*", "icon.svg", "js/entry/theme.js", "js/entry/window.js", "js/offline/boot.js"),
}
"""The data files that the workers read. Those in `static` are the parts of an offline page."""
UNUSED: Final = (
    *("*-linux-gnu.so", "*.pyi", "*.c", "*.dist-info/RECORD", "*.dist-info/METADATA", "*.dist-info/sboms/*"),
    # FastAPI imports this only to refuse its models, and does without it.
    "pydantic/v1/*",
)
BUILT: Final = (".pyc", ".so", ".pyd", ".c")
"""The endings of the files that Python and the simulator's compiler leave beside the source."""
COMPRESSION_LEVEL: Final = 9
NOTICE: Final = """The files in this folder contain software of others.

Pyodide is under the Mozilla Public License 2.0, and its source is at https://github.com/pyodide/pyodide.
It contains Python, under the Python Software Foundation License. The other licences follow.
"""


def collect_lab(packages: Packages) -> dict[str, bytes]:
    """Return the files of the workers' folder `/orbital`, by path."""
    files = dict(_own_files())
    for wheel in packages.wheels():
        with ZipFile(wheel) as archive:
            names = [name for name in archive.namelist() if not any(fnmatch(name, each) for each in ("*/", *UNUSED))]
            files |= {name: archive.read(name) for name in names}
    return files


def build_runtime(lab: Mapping[str, bytes], packages: Packages) -> dict[str, bytes]:
    """Return the files of the folder, by name. Raises BuildError."""
    modules = packages.node_modules()
    # Beside `node_modules`, deno and esbuild find the packages.
    with TemporaryDirectory(dir=modules.parent) as name:
        work = Path(name)
        write_files(work / "lab", lab)
        for script in BROWSER.glob("*.js"):
            shutil.copy(script, work)
        (out := work / "out").mkdir()
        arguments = work / "lab", data_folder("static") / "js" / "site", out
        packages.deno(work, "run", "--allow-all", "--frozen", "--cached-only", "build.js", *arguments)
        large = (modules / "pyodide" / "pyodide.asm.wasm", *out.glob("*.zip"))
        return {
            **{f"{path.name}.data": gzip.compress(path.read_bytes(), COMPRESSION_LEVEL, mtime=0) for path in large},
            **{path.name: path.read_bytes() for path in (*out.glob("*.js"), BROWSER / "sandbox.html")},
            "licenses.txt": _licenses(lab, modules).encode(),
        }


def write_files(folder: Path, files: Mapping[str, bytes]) -> None:
    """Write files by their paths in a folder."""
    for path, content in files.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_bytes(content)


def _own_files() -> Iterator[tuple[str, bytes]]:
    package = Path(app.__file__).parent
    patterns = {
        package: ("*.py", *(f"{folder}/**/*.py" for folder in APP_FOLDERS)),
        Path(raft_core.__file__).parent: ("**/*",),
        **{data_folder(name): each for name, each in DATA.items()},
    }
    for folder, each in patterns.items():
        for path in sorted(path for pattern in each for path in folder.glob(pattern) if path.is_file()):
            if path.suffix not in BUILT:
                yield path.relative_to(folder.parent).as_posix(), path.read_bytes()
    yield "orjson.py", (package / "site" / "orjson.py").read_bytes()
    yield "prometheus_client.py", (package / "site" / "null_metrics.py").read_bytes()
    for words in load_languages():
        yield f"static/js/{LINKED.format(tag=words.tag)}", offline_script(data_folder("static") / "js", words).encode()


def _licenses(lab: Mapping[str, bytes], modules: Path) -> str:
    texts = {
        path.partition(".dist-info")[0]: text for path, text in lab.items() if fnmatch(path, "*.dist-info/*LICEN*")
    }
    for pattern in ("@codemirror*", "@lezer*", "@marijn*", "codemirror*", "crelt*", "style-mod*", "w3c-keyname*"):
        for package in sorted((modules / ".deno").glob(pattern)):
            name = package.name.rpartition("@")[0].replace("+", "/")
            texts[name] = (package / "node_modules" / name / "LICENSE").read_bytes()
    return NOTICE + "".join(f"\n======== {name}\n\n{text.decode()}" for name, text in texts.items())
