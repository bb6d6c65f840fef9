"""Assembly of an offline page from the lab's scripts, its style sheets and one recording."""

from __future__ import annotations

import re
import zlib
from base64 import b64encode, b85encode
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from hashlib import sha256
from html import unescape
from pathlib import Path
from typing import Final, Protocol

import orjson

from app.common.assets.linker import link_standalone
from app.common.data import data_folder
from app.common.languages import Words, load_languages
from app.common.templates import Templates
from app.lab.offline.recording import Difference
from raft_core import ENGINE_VERSION

ENTRY: Final = "offline/main.js"
LINKED: Final = "offline/linked.{tag}.js"
"""The script as the static site provides it, because the linker does not run in a browser."""
LIVE_ONLY: Final = frozenset({"views/side/rules.js", "views/side/setup.js", "views/inspector/diagnosis.js"})
"""Panels that are imported on demand and never open in a recording, because they need a room."""
LESSON_ONLY: Final = re.compile(r"views/pictures/(?!pictures\.js)")
"""The pictures, which `pictures.js` imports when a lesson step shows one."""
WITHOUT_LESSON: Final = {
    "views/lesson/panel.js": "export const createLessonPanel = null;",
    "views/question/registry.js": "export const kindOf = null;",
    "views/pick_hint.js": "export const createPickHint = () => ({ update() {} });",
    "input/move_menus.js": "export const moveMenu = null;",
    "raft/puzzles.js": "export const kindsOf = null;",
    "room/acted.js": """
        export const countDone = null; export const doneBefore = null;
        export const precedes = null; export const withAct = null;
    """,
}
"""Replacements for the modules that are always imported, but only called for a lesson."""
WITHOUT_ROOM: Final = {
    "views/suggestions/suggestions.js": """
        export const createSuggestions = () => ({ update() {} });
        export const areSuggestionsHidden = () => true;
        export const hideSuggestions = () => {};
    """,
    "views/events/list.js": "export const createEventPanel = () => ({ update() {} });",
    "views/events/in_why_tab.js": "export const withEventList = (panel, send, create) => create(panel);",
    "room/jumps.js": "export const confirmJump = null; export const isGradedAlone = () => false;",
    "input/cluster_menus.js": "export const clusterMenu = () => null;",
    "input/puzzle_menus.js": "export const kindMenu = null;",
    "lab/unwanted_requests.js": "export const createRequestCanceller = () => ({ update() {} });",
    "views/timing/timing.js": "export const createTiming = () => ({ update() {} });",
    "views/timeline/timing_offer.js": "export const createTimingOffer = () => ({ draw() {} });",
    "views/headline/timing_lines.js": "export const describeOutcome = null; export const timingLines = () => ({});",
    "room/actions/timing.js": """
        export const receiveTiming = () => false;
        export const chooseSubject = null; export const moveAction = null; export const openTiming = null;
        export const playMovedRun = null; export const revealBands = null; export const showKeptRun = null;
    """,
    "room/actions/other_run.js": """
        export const followOtherRun = () => {}; export const receiveOtherRun = null;
        export const keepPreview = () => {};
        export const keepOtherRun = null; export const playOtherRun = null; export const showOtherRun = () => {};
    """,
    "state/timing.js": """
        export const mayMove = () => false; export const previewedEnd = () => {}; export const ownMove = null;
    """,
    "state/other_run.js": """
        export const withOtherRun = (vm) => vm; export const shownRun = ({ playhead }) => ({ branch: playhead.branch });
        export const openOtherRun = () => null; export const shownEnd = () => {}; export const isSameChange = null;
    """,
    "views/stage/arranged.js": """
        export const partitionKey = String; export const arrange = null; export const seatArranged = null;
    """,
    "views/stage/drag.js": "export const dropAt = null; export const dropClientAt = null;",
    "input/client_menu.js": "export const clientMenu = () => null;",
    "views/notes/editor.js": "export const drawEditor = null; export const drawMarks = null;",
    "room/actions/note_editing.js": """
        export const addNote = () => {}; export const setMarks = () => {}; export const toggleMark = null;
        export const changeNote = null; export const deleteNote = null; export const editNote = null;
        export const finishNote = null; export const renameRun = null;
    """,
    "room/actions/note_moving.js": "export const moveNote = null;",
    "views/timing/link.js": "export const timingLink = null;",
    "views/palette.js": "export const createPalette = () => ({ open() {}, update() {} });",
}
"""Replacements for the modules that are always imported, but that only a room needs."""
POLICY: Final = (
    "default-src 'none'; script-src 'nonce-{nonce}' blob:; style-src 'nonce-{nonce}'; img-src data: blob:; "
    "base-uri 'none'; form-action 'none'"
)
"""The page's Content Security Policy. It allows the embedded scripts, loaded from blob: URLs, and no network access."""
INDENTATION: Final = re.compile(r"^ +", re.MULTILINE)
COMMENT_LINE: Final = re.compile(r"^ *(//|/\*\*|\*).*\n", re.MULTILINE)
COMPRESSION_LEVEL: Final = 9
AS_GZIP: Final = 16 + zlib.MAX_WBITS


class EmbeddedReasons(Protocol):
    """Precomputed content for the Why tab."""

    def lines(self) -> Iterable[bytes]:
        """Return the JSON lines to embed in the page."""


class EmbeddedSession(Protocol):
    """A session that is ready to embed: its frames, its explanations, and any difference from the recording."""

    @property
    def title(self) -> str: ...
    @property
    def frames(self) -> Sequence[str]: ...
    @property
    def reasons(self) -> EmbeddedReasons: ...
    @property
    def steps(self) -> int: ...
    @property
    def difference(self) -> Difference | None: ...
    @property
    def words(self) -> Words: ...
    @property
    def has_lesson(self) -> bool: ...


@dataclass(slots=True, frozen=True)
class Imported:
    """Metadata of an imported log: its format, node names, checked properties and number of findings.

    `servers` is the total count; servers missing from `nodes` are checked but not drawn. `waits` explains why the run
    makes no more progress. `program` is the lesson's name for the implementation. `failed` is the test's failure
    message, and `mistake` the position at which the page then opens. `notes` say what was not read. `causes`
    describe the panics in the log. `indices` maps a position, as text, to the log index that is shown there.
    `command` names the program of a real cluster.
    """

    form: str
    nodes: Mapping[str, str]
    judged: Sequence[str]
    findings: int
    servers: int
    waits: Sequence[str]
    program: str = ""
    failed: str = ""
    mistake: int = 0
    notes: Sequence[str] = ()
    causes: Sequence[str] = ()
    indices: Mapping[str, int] = field(default_factory=dict)
    command: str = ""


@dataclass(slots=True, frozen=True)
class PageOrigin:
    """A page's source and timestamps. Times are Unix seconds; `recorded` is 0 if unknown."""

    source: str
    recorded: int
    exported: int
    imported: Imported | None = None


@dataclass(slots=True, frozen=True)
class SavedFile:
    """A download embedded in the page: a branch as a `trace` or a `script`, or another part of saved work."""

    branch: str
    format: str
    name: str
    text: str


def offline_page(session: EmbeddedSession, origin: PageOrigin, files: Sequence[SavedFile]) -> str:
    """Return the HTML of an offline page."""
    script = offline_script(data_folder("static") / "js", session.words, has_lesson=session.has_lesson)
    modules = _packed_code(INDENTATION.sub("", script).encode())
    recording = _packed(recording_lines(session, origin, files))
    values = {"title": session.title, "has_lesson": session.has_lesson, "modules": modules, "recording": recording}
    return standalone_page("offline/run.html", session.words, recording, **values)


def standalone_page(template: str, words: Words, content: str, **values: object) -> str:
    """Render a page that embeds its scripts and styles. Its nonce is derived from `content`, to be reproducible."""
    static = data_folder("static")
    nonce = b64encode(sha256(content.encode()).digest()[:18]).decode()
    languages = load_languages()

    def style(name: str) -> str:
        return _without_layout(_text(static / "css" / f"{name}.css"))

    return Templates(data_folder("templates"), languages).text(
        template,
        words,
        offline=True,
        policy=POLICY.format(nonce=nonce),
        nonce=nonce,
        icon=b64encode((static / "icon.svg").read_bytes()).decode(),
        script=lambda name: INDENTATION.sub("", COMMENT_LINE.sub("", _text(static / "js" / f"{name}.js"))),
        style=style,
        packed_styles=lambda names: _packed_code(orjson.dumps({name: style(name) for name in names})),
        **values,
    )


def inline_script(entry: str) -> str:
    """Link a module with its imports, escaped for an inline script element."""
    code = link_standalone(lambda path: _text(data_folder("static") / "js" / path), [entry]).code
    return re.sub(r"<(?=/script|!--)", r"\\x3c", code, flags=re.IGNORECASE)


def policy_of(page: str) -> str:
    """Extract a page's Content Security Policy, for use as a response header."""
    found = re.search(r'<meta http-equiv="Content-Security-Policy" content="([^"]+)">', page)
    if found is None:
        raise ValueError("this is not an offline page: it has no policy")
    return unescape(found[1]) + "; frame-ancestors 'none'"


def offline_script(folder: Path, words: Words, *, has_lesson: bool = True) -> str:
    """Link the modules in `folder` into the page's script, with the translations of `words`."""
    if (linked := folder / LINKED.format(tag=words.tag)).is_file():
        return _text(linked)
    generated, replacements = words.browser_modules(), WITHOUT_ROOM | ({} if has_lesson else WITHOUT_LESSON)

    def read(path: str) -> str:
        if path in replacements:
            return replacements[path]
        is_unused = path in LIVE_ONLY or (not has_lesson and LESSON_ONLY.match(path))
        return "" if is_unused else generated.get(path) or _text(folder / path)

    # The translations must be defined before any module that uses them runs.
    return link_standalone(read, [*generated, ENTRY]).code


def recording_lines(session: EmbeddedSession, origin: PageOrigin, files: Sequence[SavedFile]) -> Iterator[bytes]:
    """Yield the recording as JSON lines. Frames have the same form as on the WebSocket."""
    difference = session.difference
    about = {
        "type": "recorded",
        "source": origin.source,
        "difference": {"position": difference.position, "says": session.words(difference.says)}
        if difference is not None
        else None,
        "recorded_s": origin.recorded,
        "exported_s": origin.exported,
        "engine": ENGINE_VERSION,
        "steps": session.steps,
    }
    if origin.imported is not None:
        about["imported"] = asdict(origin.imported)
    yield orjson.dumps(about)
    yield from map(str.encode, session.frames)
    yield from session.reasons.lines()
    yield from map(_file_line, files)


def packed_files(files: Iterable[SavedFile]) -> str:
    """Return a recording that has only files, ready to embed in a page."""
    return _packed(map(_file_line, files))


def _file_line(file: SavedFile) -> bytes:
    # Graders find these lines by their first key.
    return orjson.dumps({"type": "file", **asdict(file)})


def _packed(lines: Iterable[bytes]) -> str:
    """Compress lines incrementally with gzip and encode them as Base64, which is safe to embed in HTML."""
    packer = zlib.compressobj(COMPRESSION_LEVEL, wbits=AS_GZIP)
    parts: list[bytes] = []
    for line in lines:
        parts += [packer.compress(b"\n" if parts else b""), packer.compress(line)]
    return b64encode(b"".join([*parts, packer.flush()])).decode()


def _packed_code(code: bytes) -> str:
    """Compress a script or style sheets with gzip and encode them as Base85, which is 6% shorter than Base64.

    A dot replaces the digit "<", so the text can't open or close a tag. Recordings are in Base64, as graders expect.
    """
    return b85encode(zlib.compress(code, COMPRESSION_LEVEL, AS_GZIP)).replace(b"<", b".").decode()


def _without_layout(css: str) -> str:
    """Remove a style sheet's comments and the space around its rules."""
    return re.sub(r"\s*([{};])\s*", r"\1", re.sub(r"/\*.*?\*/", "", css, flags=re.DOTALL))


def _text(path: Path) -> str:
    return path.read_text(encoding="utf-8")
