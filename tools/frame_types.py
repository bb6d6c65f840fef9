"""The generator of the browser's frame types, as JSDoc, from the models in `app/common/wire`.

It also writes the constants that the browser shares with the server, such as the presets of a cluster's settings.

`make frame-types` rewrites the files. With `--check`, it fails if they are out of date.
"""

from __future__ import annotations

import argparse
import inspect
import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import is_dataclass
from json import dumps
from pathlib import Path
from types import ModuleType, NoneType, UnionType
from typing import (
    Annotated,
    Any,
    Final,
    Literal,
    NotRequired,
    Union,
    get_args,
    get_origin,
    get_type_hints,
    is_typeddict,
)

from pydantic import BaseModel

from app.common.wire import (
    browser,
    diagnosis,
    homework,
    lectures,
    lti,
    marking,
    material,
    metrics,
    problems,
    puzzles,
    saved_work,
    server,
    state,
    step,
    understanding,
    uploads,
)
from app.common.wire.course import assignments, base, changes, grades, overview, people, puzzle_homework, roster
from app.common.wire.events import EVENT_MODELS
from app.common.wire.fields import Shape
from app.common.wire.schema import frame_type
from app.learning.lessons.unexpected import HARMLESS_VERBS
from raft_core import notes
from raft_core.analysis.status import model as status
from raft_core.analysis.status.severity import UNSAFE_PROPERTIES
from raft_core.script.puzzles import GUARDED_MOVES, MAX_POINTS, MOVES
from raft_core.settings import DEFAULTS, SETTINGS, TIMINGS
from tools.environment import ROOT

FOLDER: Final = ROOT / "static" / "js" / "generated"
SOURCES: Final[Mapping[str, Sequence[ModuleType]]] = {
    "state.js": (state, metrics, step, status),
    "frames.js": (diagnosis, server),
    "puzzles.js": (puzzles,),
    "saved_work.js": (saved_work,),
    "lecture_frames.js": (lectures,),
    "homework.js": (homework,),
    "course.js": (overview,),
    "people.js": (people,),
    "roster.js": (roster,),
    "assignments.js": (assignments,),
    "grades.js": (grades,),
    "course_changes.js": (base, changes),
    "puzzle_homework.js": (puzzle_homework,),
    "understanding.js": (understanding,),
    "uploads.js": (uploads,),
    "marking.js": (marking,),
    "lti.js": (lti,),
    "material.js": (material,),
    "problems.js": (problems,),
}
"""The modules whose models each generated file contains."""
ALIASES: Final[Mapping[str, Mapping[str, Any]]] = {
    "state.js": {"Role": state.Role, "Range": tuple[int, int]},
    "lecture_frames.js": {"Role": lectures.Role, "Missed": lectures.Missed},
    "assignments.js": {"KindName": assignments.KindName},
    "grades.js": {"Status": grades.Status},
    "course_changes.js": {"Action": changes.Action},
}
BASE_CLASSES: Final = (server.ServerFrame, base.CourseRequest, assignments.AssignmentRequest)
RENAMED: Final[Mapping[type, str]] = {lectures.View: "Looked", state.Read: "WaitingRead"}
BROWSER_FIELDS: Final[Mapping[type, Sequence[str]]] = {
    state.State: ("{Status} [status] the engine's verdicts, which frames carry beside the state",),
    server.Why: (
        "{boolean} [bare] the verdicts are omitted, as for most events of a long recording",
        "{string} [line] the line of a cluster's record that describes the event",
    ),
    server.Question: (
        "{boolean} [missed] the class continued before this member answered",
        "{boolean} [polled] the class answers by voting",
        '{import("../types/view.js").OwnVote} [ballot] the vote of a student, if `chosen` is the tested design',
    ),
}
"""Properties that the browser adds to a frame after it has received it."""
NOT_RELIED_ON: Final[Mapping[type, Sequence[str]]] = {
    state.Server: ("disk",),
    step.Delta: ("time_us",),
    server.Branch: ("replaces_parent",),
    browser.Intervene: ("shown_us",),
    server.Why: ("played",),
    server.Goal: ("late", "missed_at_position", "missed_at_us"),
    server.Question: ("decided_on",),
    lectures.Ballot: ("marked",),
    lectures.LectureQuestion: ("form", "graded"),
    lectures.Head: ("refused", "low_limits", "problem", "demonstration", "course"),
    EVENT_MODELS["EntriesApplied"]: ("repeated",),
    EVENT_MODELS["ClientCompleted"]: ("server",),
}
"""Keys that the server always sends, but that are optional in the browser, whose code works without them."""
PRIMITIVES: Final[Mapping[object, str]] = {
    str: "string",
    int: "number",
    float: "number",
    bool: "boolean",
    NoneType: "null",
    Any: "unknown",
}


class TypeFile:
    """One generated file."""

    def __init__(self, path: str) -> None:
        self.path = path
        self._imports: dict[str, set[str]] = {}
        self._blocks = [
            f"/** @typedef {{{self.translate(each)}}} {name} */" for name, each in ALIASES.get(path, {}).items()
        ]
        for module in SOURCES[path]:
            for model in _models(module):
                self._add_model(model)

    def add_union(self, name: str, description: str, members: Iterable[str], shared: str = "") -> None:
        description = description.replace("\n", "\n * ").replace(" \n", "\n")
        union = " |\n *   ".join(members)
        self._blocks.append(f"/**\n * {description}\n * @typedef {{{shared}(\n *   {union}\n * )}} {name}\n */")

    def add_frames(self, name: str, description: str, frames: Sequence[type]) -> None:
        """Add the union of received frames, and `KNOWN`, the set of their types."""
        self.add_union(name, description, (f'({{type: "{frame_type(f)}"}} & {self.translate(f)})' for f in frames))
        self.add_set("KNOWN", "The types of the frames that the server sends.", map(frame_type, frames))

    def add_set(self, name: str, description: str, members: Iterable[str]) -> None:
        self._blocks.append(f"/** {description} */\nexport const {name} = new Set({dumps([*members])});")

    def add_constant(self, name: str, description: str, value: object) -> None:
        self._blocks.append(f"/** {description} */\nexport const {name} = {dumps(value)};")

    def add_defaults(self, name: str, description: str, document: type, instance: BaseModel) -> None:
        """Add a constant of the type `document`, with the values that `instance` has for its keys."""
        values = dumps(instance.model_dump(include=set(document.__annotations__)))
        self._blocks.append(f"/** {description} @type {{{document.__name__}}} */\nexport const {name} = {values};")

    def inline(self, model: type, *omitted: str) -> str:
        """Return a model as an object type on one line."""
        fields = [
            f"{key}{'?' * optional}: {self.translate(t)}" for key, t, optional in _fields(model) if key not in omitted
        ]
        return f"{{{', '.join(fields)}}}"

    def translate(self, annotation: object) -> str:
        """Translate a Python annotation. Raise KeyError for one that has no translation."""
        origin, arguments = get_origin(annotation), get_args(annotation)
        if origin is Annotated:
            return self.translate(next((each.type for each in arguments if isinstance(each, Shape)), arguments[0]))
        if origin is Literal:
            return "|".join(map(dumps, arguments))
        if origin in (Union, UnionType):
            return "|".join(dict.fromkeys(map(self.translate, arguments)))
        if origin is list:
            item = self.translate(arguments[0])
            return f"({item})[]" if "|" in item else f"{item}[]"
        if origin is tuple:
            return f"[{', '.join(map(self.translate, arguments))}]"
        if origin is dict:
            record = f"Record<{self.translate(arguments[0])}, {self.translate(arguments[1])}>"
            if get_origin(arguments[0]) is Literal:
                return f"Partial<{record}>"
            # Unlike Record, an index signature may be recursive.
            return f"{{[key: string]: {self.translate(arguments[1])}}}"
        if isinstance(annotation, type) and annotation not in PRIMITIVES:
            return self._reference(annotation)
        return PRIMITIVES[annotation]

    def text(self) -> str:
        sources = ", ".join(module.__name__.removeprefix("app.common.") for module in SOURCES[self.path])
        header = f"// Generated from {sources} by `make frame-types`. Do not edit."
        imports = [
            f'/** @import {{ {", ".join(sorted(names))} }} from "{path}" */' for path, names in self._imports.items()
        ]
        footer = [] if "export" in self._blocks[-1] else ["export {};"]
        return "\n\n".join([header, *imports, *self._blocks, *footer]) + "\n"

    def _reference(self, model: type[Any]) -> str:
        name: str = RENAMED.get(model, model.__name__)
        home = {module.__name__: path for path, modules in SOURCES.items() for module in modules}[model.__module__]
        if home != self.path:
            self._imports.setdefault(f"./{home}", set()).add(name)
        return name

    def _add_model(self, model: type[Any]) -> None:
        name, description = self._reference(model), inspect.cleandoc(model.__doc__ or "")
        if model is step.Event:
            self.add_union(
                name, description, map(self.inline, EVENT_MODELS.values()), f"{self.inline(model, 'kind')} & "
            )
            return
        # A frame's `type` is added in the union, so that views can use the content alone.
        omitted = "type" if issubclass(model, server.ServerFrame) else None
        properties = [
            f"{{{self.translate(annotation)}}} {f'[{key}]' if optional else key}"
            for key, annotation, optional in _fields(model)
            if key != omitted
        ]
        lines = [*description.splitlines(), f"@typedef {{object}} {name}"]
        lines += [f"@property {each}" for each in (*properties, *BROWSER_FIELDS.get(model, ()))]
        self._blocks.append("\n".join(["/**", *(f" * {line}".rstrip() for line in lines), " */"]))


def _models(module: ModuleType) -> Iterator[type]:
    """Yield the models that a module defines, except the frames that the browser sends."""
    for name, value in vars(module).items():
        if (
            not isinstance(value, type)
            or value.__module__ != module.__name__
            or name[0] == "_"
            or value in BASE_CLASSES
        ):
            continue
        is_model = is_typeddict(value) or is_dataclass(value) or issubclass(value, BaseModel)
        if is_model and not issubclass(value, browser.BrowserFrame):
            yield value


def _fields(model: type[Any]) -> Iterator[tuple[str, Any, bool]]:
    """Yield each key of a model with its annotation and whether it may be absent."""
    if is_dataclass(model):
        yield from ((key, annotation, False) for key, annotation in get_type_hints(model).items())
        return
    if is_typeddict(model):
        for key, annotation in get_type_hints(model, include_extras=True).items():
            # With postponed annotations, `__optional_keys__` does not know of NotRequired.
            is_marked = get_origin(annotation) is NotRequired
            yield key, get_args(annotation)[0] if is_marked else annotation, is_marked or key in model.__optional_keys__
        return
    model.model_rebuild()
    for name, field in model.model_fields.items():
        key = field.alias or name
        optional = field.default_factory is NoneType or key in NOT_RELIED_ON.get(model, ())
        has_default = issubclass(model, base.CourseRequest) and not field.is_required()
        yield key, field.rebuild_annotation(), optional or has_default


def format_settings() -> str:
    """Return the module with the presets and the checkboxes of the form for a new cluster."""
    switches = "".join(
        f"  {key}: {{ isOn: {dumps(getattr(DEFAULTS, key))}, label: t({dumps(each.label)}), "
        f"hint: t({dumps(each.description, ensure_ascii=False)}) }},\n"
        for key, each in SETTINGS.items()
        if each.label
    )
    return f"""// Generated from raft_core/settings.py by `make frame-types`. Do not edit.

import {{ t }} from "../words/translate.js";

/** @typedef {{Pick<import("./state.js").Settings, {"|".join(map(dumps, TIMINGS["lan"]))}>}} Times */

/** @type {{Record<string, Times>}} */
export const TIMINGS = {dumps(TIMINGS)};

/** @type {{Record<string, {{isOn: boolean, label: string, hint: string}}>}} */
export const SWITCHES = {{
{switches}}};
"""


def format_moves() -> str:
    """Return the module with the kinds of move that a puzzle may allow, and the limits of its points."""
    labels = "".join(f"  {kind}: t({dumps(label[0].upper() + label[1:])}),\n" for kind, label in MOVES.items())
    return f"""// Generated from raft_core/script/puzzles.py by `make frame-types`. Do not edit.

import {{ t }} from "../words/translate.js";

/** @typedef {{keyof typeof KIND_LABELS}} MoveKind */

export const KIND_LABELS = {{
{labels}}};

/** The kinds that a puzzle allows only if its author asks for them. */
export const GUARDED_KINDS = new Set({dumps(sorted(GUARDED_MOVES))});

export const DEFAULT_POINTS = {notes.PuzzleTerms("", "", ()).points};
export const MAX_POINTS = {MAX_POINTS};
"""


def generate() -> dict[Path, str]:
    """Return the content of every generated file."""
    files = {path: TypeFile(path) for path in SOURCES}
    room = files["frames.js"]
    room.add_frames("ServerFrame", "A frame from the server.", server.SERVER_FRAMES)
    sent = [room.inline(frame, "request") for frame in browser.BROWSER_FRAMES]
    room.add_union("BrowserFrame", "A frame from the browser, before the socket adds `request`.", sent)
    numbered = [frame_type(frame) for frame in browser.BROWSER_FRAMES if "request" in frame.model_fields]
    room.add_set("NUMBERED", "The types of the frames that need a `request` number, which the reply repeats.", numbered)
    room.add_set("HARMLESS_VERBS", "The verbs of Raft script that disturb no lesson.", HARMLESS_VERBS)
    limits = {"notes": notes.MAX_NOTES, "targets": notes.MAX_TARGETS, "answers": notes.MAX_ANSWERS}
    limits |= {"text": notes.MAX_TEXT, "title": notes.MAX_TITLE, "answer": notes.MAX_ANSWER}
    room.add_constant("NOTE_LIMITS", "The most notes, marks and answers, and the most characters in texts.", limits)
    room.add_set("UNSAFE_PROPERTIES", "The properties whose violation is harm.", sorted(UNSAFE_PROPERTIES))
    new = assignments.NewAssignment(kind="homework", title="")
    files["assignments.js"].add_defaults(
        "ASSIGNMENT_DEFAULTS", "The settings of a new assignment.", assignments.AssignmentSettings, new
    )
    files["lecture_frames.js"].add_frames(
        "LectureFrame", "A frame from the server.", get_args(lectures.AnyLectureFrame)
    )
    texts = {path: file.text() for path, file in files.items()}
    texts |= {"settings.js": format_settings(), "moves.js": format_moves()}
    return {FOLDER / path: text for path, text in texts.items()}


def main() -> None:
    parser = argparse.ArgumentParser(prog="make frame-types", description=__doc__)
    parser.add_argument("--check", action="store_true", help="write nothing, and fail if a file is out of date")
    check = parser.parse_args().check
    outdated = {path: text for path, text in generate().items() if path.read_text(encoding="utf-8") != text}
    if check and outdated:
        sys.exit(f"out of date: {', '.join(str(path.relative_to(ROOT)) for path in outdated)}; run `make frame-types`")
    for path, text in outdated.items():
        path.write_text(text, encoding="utf-8", newline="\n")


if __name__ == "__main__":
    main()
