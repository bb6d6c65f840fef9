"""The ASGI application for /static. It serves from memory, because a whole class opens the lab at once.

Two folders are generated. `scripts/entry/live.js` is `js/entry/live.js` linked with its imports, and
`sheets/lab,stage.css` is `css/lab.css` followed by `css/stage.css`.

URLs contain a hash of all files, so browsers can cache them forever. URLs without the current hash work too, but must
be revalidated on every use.
"""

from __future__ import annotations

import contextlib
import gzip
import re
from asyncio import to_thread
from collections import OrderedDict
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property, lru_cache
from hashlib import blake2b
from json import dumps
from pathlib import Path
from threading import Lock
from typing import Final

from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import Response
from starlette.types import Receive, Scope, Send

from app.common.assets.linker import link
from app.common.assets.modules import ModuleError
from app.common.http.forwarded import path_of

FOR_EVER: Final = "public, max-age=31536000, immutable"
EACH_TIME: Final = "no-cache"
VERSION_BYTES: Final = 8
PACKED: Final = re.compile(r"text/|application/json|image/svg")
"""The media types worth compressing. Fonts and images are already compressed."""
SCRIPTS: Final = "scripts/"
SHEETS: Final = "sheets/"
MAX_CACHED_SCRIPTS: Final = 32
MAX_CACHED_SHEETS: Final = 8
MAP: Final = ".map"
MEDIA_TYPES: Final[Mapping[str, str]] = {
    ".css": "text/css",
    ".gif": "image/gif",
    ".html": "text/html",
    ".js": "text/javascript",
    ".json": "application/json",
    ".map": "application/json",
    ".mjs": "text/javascript",
    ".png": "image/png",
    ".svg": "image/svg+xml",
    ".ts": "text/plain",
    ".txt": "text/plain",
    ".wasm": "application/wasm",
    ".woff2": "font/woff2",
    ".zip": "application/zip",
}
_PATH: Final = re.compile(r"/(?:v-(?P<version>[^/]+)/)?(?P<name>.*)")


@dataclass(frozen=True)
class File:
    """A file's content. `stamp` is its modification time and size when it was read."""

    body: bytes
    media_type: str
    stamp: tuple[int, int] = (0, 0)

    @cached_property
    def etag(self) -> str:
        """A weak ETag, because the compressed content has the same one."""
        return f'W/"{blake2b(self.body, digest_size=VERSION_BYTES).hexdigest()}"'

    @cached_property
    def packed(self) -> bytes | None:
        """The gzip-compressed body, or None for a media type that does not compress."""
        return gzip.compress(self.body, mtime=0) if PACKED.match(self.media_type) else None


class Files:
    """The files of a folder. With `reloads`, changed files are read again; new files require a restart."""

    def __init__(self, folder: Path, generated: Mapping[str, str] | None = None, *, reloads: bool = False) -> None:
        """Read `folder`. `generated` contains the sources of additional modules, by their paths below `js`."""
        self._folder = folder
        self._reloads = reloads
        names = (path.relative_to(folder).as_posix() for path in sorted(folder.rglob("*")) if path.is_file())
        self._files = {name: self._read(name) for name in names}
        for path, source in (generated or {}).items():
            self._files[f"js/{path}"] = File(source.encode(), "text/javascript")
        self._version = self._compute_version()
        self._scripts: OrderedDict[tuple[str, str], File] = OrderedDict()
        # When a class arrives, the first request links the script and the others wait for it.
        self._linking = Lock()

    @property
    def address(self) -> str:
        """The versioned URL prefix, which changes whenever the content of any file changes."""
        if self._reloads:
            for name in self._files:
                self._current(name)
        return f"/static/v-{self._version}"

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Serve one file. Raise HTTPException for an unknown file, or a method other than GET and HEAD."""
        request = Request(scope)
        path = _PATH.fullmatch(path_of(scope))
        if request.method not in ("GET", "HEAD"):
            raise HTTPException(405, headers={"Allow": "GET, HEAD"})
        if path is None:
            raise HTTPException(404)
        if path["name"].startswith(SCRIPTS):
            file = await to_thread(self._script, path["name"].removeprefix(SCRIPTS))
        elif path["name"].startswith(SHEETS):
            file = self._sheets(path["name"].removeprefix(SHEETS))
        elif path["name"] in self._files:
            file = self._current(path["name"])
        else:
            raise HTTPException(404)
        cache_control = FOR_EVER if path["version"] == self._version else EACH_TIME
        await _response(request, file, cache_control)(scope, receive, send)

    def module_source(self, path: str) -> str:
        """Return the source of the module at a path below `js`. Raise KeyError if there is none."""
        return self._current(f"js/{path}").body.decode()

    def _script(self, name: str) -> File:
        """Return a linked script or its source map, from an LRU cache."""
        key = self._version, name
        with self._linking:
            file = self._scripts.pop(key) if key in self._scripts else self._link(name)
            self._scripts[key] = file
            if len(self._scripts) > MAX_CACHED_SCRIPTS:
                self._scripts.popitem(last=False)
        return file

    def _link(self, name: str) -> File:
        try:
            script = link(self.module_source, name.removesuffix(MAP))
        except KeyError:
            raise HTTPException(404) from None
        except ModuleError as error:
            # Report the error in the browser's console, where a syntax error in an unlinked module would appear.
            return File(f"throw new SyntaxError({dumps(str(error))});\n".encode(), "text/javascript")
        if name.endswith(MAP):
            return File(script.source_map.encode(), "application/json")
        return File(script.code.encode(), "text/javascript")

    def _sheets(self, name: str) -> File:
        """Concatenate the comma-separated style sheets. Unknown and repeated names give a 404."""
        names = [f"css/{sheet}.css" for sheet in name.removesuffix(".css").split(",")]
        if len(self._files.keys() & names) != len(names):
            raise HTTPException(404)
        return _concatenate(tuple(map(self._current, names)))

    def _read(self, name: str) -> File:
        path = self._folder / name
        return File(path.read_bytes(), media_type_of(name), _stamp(path))

    def _current(self, name: str) -> File:
        """Return a file, reloading it if it has changed. A deleted file keeps its last content."""
        with contextlib.suppress(OSError):
            if self._reloads and self._files[name].stamp != _stamp(self._folder / name):
                self._files[name] = self._read(name)
                self._version = self._compute_version()
        return self._files[name]

    def _compute_version(self) -> str:
        digest = blake2b(digest_size=VERSION_BYTES)
        for name, file in self._files.items():
            digest.update(f"{name} {file.etag}\n".encode())
        return digest.hexdigest()


def media_type_of(name: str) -> str:
    """Return a file's media type. `mimetypes` would ask the registry of Windows, which may call a script plain text."""
    return MEDIA_TYPES.get(Path(name).suffix, "application/octet-stream")


@lru_cache(maxsize=MAX_CACHED_SHEETS)
def _concatenate(sheets: tuple[File, ...]) -> File:
    return File(b"\n".join(sheet.body for sheet in sheets), "text/css")


def _stamp(path: Path) -> tuple[int, int]:
    stat = path.stat()
    return stat.st_mtime_ns, stat.st_size


def _response(request: Request, file: File, cache_control: str) -> Response:
    headers = {"ETag": file.etag, "Cache-Control": cache_control, "Vary": "Accept-Encoding"}
    if file.etag in request.headers.get("if-none-match", ""):
        return Response(status_code=304, headers=headers)
    body = file.packed if "gzip" in request.headers.get("accept-encoding", "") else None
    if body is not None:
        headers["Content-Encoding"] = "gzip"
    return Response(body if body is not None else file.body, headers=headers, media_type=file.media_type)
