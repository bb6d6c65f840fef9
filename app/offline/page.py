"""The offline page: the lab's modules, its style sheets and one recording in a file that needs no server."""

from __future__ import annotations

import re
import zlib
from base64 import b64encode
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass
from hashlib import sha256
from html import unescape
from pathlib import Path
from typing import Final, Protocol

import orjson

from app.assets.linker import link_standalone
from app.data import data_folder
from app.languages import Languages, Words
from app.offline.recording import Difference
from app.templates import Templates
from raft_core import ENGINE_VERSION

ENTRY: Final = "offline/main.js"
POLICY: Final = (
    "default-src 'none'; script-src 'nonce-{nonce}' blob:; style-src 'nonce-{nonce}'; img-src data: blob:; "
    "base-uri 'none'; form-action 'none'"
)
"""What the page may do: run its own modules, which it gives addresses that begin with blob:, and fetch nothing."""
PACKING: Final = 9
AS_GZIP: Final = 16 + zlib.MAX_WBITS


class Reasons(Protocol):
    """What a page answers to Why."""

    def lines(self) -> Iterable[bytes]:
        """The lines of the recording that hold it."""


class RenderedSession(Protocol):
    """A session for a page: its frames, the reasons, and where it differed from the recording."""

    @property
    def title(self) -> str: ...
    @property
    def frames(self) -> Sequence[str]: ...
    @property
    def reasons(self) -> Reasons: ...
    @property
    def steps(self) -> int: ...
    @property
    def difference(self) -> Difference | None: ...
    @property
    def words(self) -> Words: ...


@dataclass(slots=True, frozen=True)
class Imported:
    """What a page says of another implementation's log: its form, the names of the nodes, what was judged and found.

    `servers` is how many there are; those beyond the names are judged, and not drawn. `waits` says why nothing more
    happens at the end. `program` is what a lesson calls the program that printed it. `failed` is what a test said
    of the run.
    """

    form: str
    nodes: Mapping[str, str]
    judged: Sequence[str]
    findings: int
    servers: int
    waits: Sequence[str]
    program: str = ""
    failed: str = ""


@dataclass(slots=True, frozen=True)
class Origin:
    """What a page is made of and when, in seconds since 1970; `recorded` is 0 when nobody says."""

    source: str
    recorded: int
    exported: int
    imported: Imported | None = None


@dataclass(slots=True, frozen=True)
class SavedFile:
    """A file that can be had from the page: a branch as `trace` or as `script`."""

    branch: str
    format: str
    name: str
    text: str


def offline_page(told: RenderedSession, origin: Origin, files: Sequence[SavedFile]) -> str:
    """The page."""
    static = data_folder("static")
    modules = _packed([offline_script(static / "js", told.words.tag).encode()])
    recording = _packed(_lines(told, origin, files))
    # Made from the content, so that the same recording makes the same page.
    nonce = b64encode(sha256(recording.encode()).digest()[:18]).decode()
    languages = Languages(data_folder("templates") / "words")
    return Templates(data_folder("templates"), languages, static / "js" / "words").text(
        "offline.html",
        told.words,
        offline=True,
        title=told.title,
        policy=POLICY.format(nonce=nonce),
        nonce=nonce,
        icon=b64encode((static / "icon.svg").read_bytes()).decode(),
        script=lambda name: _text(static / "js" / f"{name}.js"),
        style=lambda name: _text(static / "css" / f"{name}.css"),
        modules=modules,
        recording=recording,
    )


def policy_of(page: str) -> str:
    """The policy that a page carries, for a server that hands it out."""
    found = re.search(r'<meta http-equiv="Content-Security-Policy" content="([^"]+)">', page)
    if found is None:
        raise ValueError("this is not an offline page: it has no policy")
    return unescape(found[1]) + "; frame-ancestors 'none'"


def offline_script(folder: Path, tag: str) -> str:
    """Link the modules in `folder` into the page's script, for the language `tag`."""
    # A translation must replace the English texts before any view reads them.
    words = f"words/{tag}.js"
    entries = [words, ENTRY] if tag != "en" and (folder / words).exists() else [ENTRY]
    return link_standalone(lambda path: _text(folder / path), entries).code


def _lines(told: RenderedSession, origin: Origin, files: Sequence[SavedFile]) -> Iterator[bytes]:
    """The recording: one JSON object per line, those of a viewer's frames as they would have been sent."""
    difference = told.difference
    about = {
        "type": "recorded",
        "source": origin.source,
        "difference": {"position": difference.position, "says": difference.says} if difference is not None else None,
        "recorded_s": origin.recorded,
        "exported_s": origin.exported,
        "engine": ENGINE_VERSION,
        "steps": told.steps,
    }
    if origin.imported is not None:
        about["imported"] = asdict(origin.imported)
    saved = [
        {"type": "file", "branch": file.branch, "format": file.format, "name": file.name, "text": file.text}
        for file in files
    ]
    yield orjson.dumps(about)
    yield from map(str.encode, told.frames)
    yield from told.reasons.lines()
    yield from map(orjson.dumps, saved)


def _packed(lines: Iterable[bytes]) -> str:
    """Lines compressed one by one, and written in letters that mean nothing to HTML."""
    packer = zlib.compressobj(PACKING, wbits=AS_GZIP)
    parts: list[bytes] = []
    for line in lines:
        parts += [packer.compress(b"\n" if parts else b""), packer.compress(line)]
    return b64encode(b"".join([*parts, packer.flush()])).decode()


def _text(path: Path) -> str:
    return path.read_text(encoding="utf-8")
