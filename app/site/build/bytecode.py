"""Compiles and packs the site's Python code. This runs under Pyodide, because bytecode depends on Python's version.

Only what the workers import is compiled. The rest stays source, which is smaller. Without bytecode, the start would
take about four times as long. The code is packed in parts, so that a page downloads only those that it needs.
"""

from __future__ import annotations

import asyncio
import pickle
import re
import sys
from collections import defaultdict
from importlib.util import MAGIC_NUMBER
from pathlib import Path
from typing import Final
from zipfile import ZipFile

from app.common.data import data_folder
from app.learning.lessons import Library
from app.site import worker
from app.site.build.compiler import compile_module

LAB: Final = Path("/orbital")
OUT: Final = Path("/out")
UNCHECKED: Final = (1).to_bytes(4, "little") + bytes(8)
"""The rest of a header for bytecode that is never compared with a source (PEP 552)."""
LEFT_OUT: Final = re.compile(
    r"lessons/\d|idna/|anyio/(_backends/_trio|pytest_plugin|to_interpreter|to_process)|encodings/(cp|mac|iso8859)"
    r"|(_pyrepl|ctypes|doctest|multiprocessing|pdb|pydoc|unittest|wsgiref|xml|xmlrpc)\b|asyncio/(windows|proactor)"
    r"|email/(_header_value_parser|contentmanager|headerregistry|mime|policy)|http/(cookiejar|server)|urllib/r"
    r"|pydantic/(experimental|mypy)|[^/]*dist-info/licenses/"
)
"""The files that are not packed unless they were imported. The lessons are packed in their parsed form."""
FOR_EDITOR: Final = re.compile(
    r"app/checking/|app/lab/offline/(imported_log|log_reading|logged_clients|metrics/)|raft_core/observe/"
    r"|(_pydatetime|_pyio|argparse|bdb|cProfile|cmd|code|compileall|configparser|fileinput|ftplib|imaplib|mailbox"
    r"|modulefinder|optparse|pickletools|plistlib|poplib|profile|pstats|smtplib|socketserver|tarfile|trace|wave)\.py"
)
"""The files that only the editor downloads, unless the lab has imported them. A student's code may import any."""
ON_REQUEST: Final = re.compile(r"static/(css|js)/|lessons/revisions/")
"""The files that the lab downloads when it first writes an offline page or opens a trace."""
REQUESTS: Final = (("POST", "/api/rooms"), ("GET", "/api/practice/who-can-win"))


async def main() -> None:
    """Write the archives. They are not compressed, because compressing each as a whole afterwards makes it smaller."""
    worker.lessons_file().write_bytes(pickle.dumps(Library(data_folder("lessons")).catalogue))
    await _use_lab()
    of_lab = _imported()
    # Imported here, to see what the lab does without.
    from app.site.own_raft_worker import OwnRaftWorker

    _ = OwnRaftWorker(lambda: None).lab
    imported = _imported()
    library = next(Path(entry) for entry in sys.path if entry.endswith(".zip"))
    with ZipFile(library) as archive:
        files = [(library, name, archive.read(name)) for name in archive.namelist()]
    files += [(LAB, str(path.relative_to(LAB)), path.read_bytes()) for path in sorted(LAB.rglob("*")) if path.is_file()]
    archives: dict[str, dict[str, bytes]] = defaultdict(dict)
    for folder, path, content in files:
        place = str(folder / path)
        name = "python_stdlib" if folder == library else "on_request" if ON_REQUEST.match(path) else "lab"
        name = "editor" if FOR_EDITOR.match(path) and place not in of_lab else name
        # anyio reads its own source to find the names that it imports lazily.
        is_read = path.startswith("anyio/") and path.endswith("__init__.py")
        if place in imported and path.endswith(".py") and not is_read:
            archives[name][f"{path}c"] = MAGIC_NUMBER + UNCHECKED + compile_module(content, place)
        elif not LEFT_OUT.match(path):
            archives[name][path] = content
    for name, contents in archives.items():
        with ZipFile(OUT / f"{name}.zip", "w") as archive:
            for path, content in contents.items():
                archive.writestr(path, content)


def _imported() -> set[str | None]:
    return {getattr(module, "__file__", None) for module in list(sys.modules.values())}


async def _use_lab() -> None:
    """Start the lab's worker and send some requests, so that lazy imports happen. Raise if a request fails."""

    async def do_nothing(*_: object) -> None:
        pass

    lab = worker.start_lab([], do_nothing, do_nothing)
    for method, url in REQUESTS:
        reply: asyncio.Future[worker.Message] = asyncio.Future()
        message = {"type": "request", "id": url, "method": method, "url": url, "language": "en", "body": "{}"}
        lab.receive(message, reply.set_result)
        if (await reply).get("status") not in (200, 201):
            raise RuntimeError(f"{method} {url} failed under Pyodide: {reply.result()}")
