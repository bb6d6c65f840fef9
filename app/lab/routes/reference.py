"""The reference page: frames, documents, events and the script language, generated from the code."""

from __future__ import annotations

import inspect
import re
from dataclasses import dataclass, fields
from functools import cache
from typing import Any, Final, get_args

from fastapi import APIRouter, Request
from markdown_it import MarkdownIt
from markupsafe import Markup
from pydantic import BaseModel
from starlette.responses import HTMLResponse, JSONResponse

from app.common.data import data_folder
from app.common.wire import PROTOCOL
from app.common.wire.browser import BROWSER_FRAMES
from app.common.wire.schema import SOCKET, asyncapi, frame_type, frames_schema, summary
from app.common.wire.server import SERVER_FRAMES
from app.lab.context import LabContext
from raft_core import ENGINE_VERSION
from raft_core.event import Event
from raft_core.script import FORMS, NAMES, ScriptError, parse_directive
from raft_core.script.settings import describe_kind
from raft_core.settings import DEFAULTS, SETTINGS, format_setting

TIME: Final = (
    ("step [N]", "Take the next N steps, whenever they are due."),
    ("run 500ms", "Run for this much simulated time."),
    ("run until PREDICATE [within 10s]", "Run to the first position where the predicate holds."),
    ("settle [N]", "With all timers frozen, deliver and persist until nothing is in flight, or N times."),
    ("expect PREDICATE", "The predicate must hold here."),
)


@dataclass(slots=True, frozen=True)
class FieldRow:
    """A field's name, type and description."""

    name: str
    type: str
    says: str


@dataclass(slots=True, frozen=True)
class ReferenceItem:
    """A frame, a document or an event with its fields."""

    name: str
    anchor: str
    says: str
    rows: tuple[FieldRow, ...]


def reference_router(context: LabContext) -> APIRouter:
    """Create the routes for the reference page and its schemas."""
    router = APIRouter()

    @router.get("/reference")
    async def reference(request: Request) -> HTMLResponse:
        """Render the reference as a single page that works offline."""
        return context.templates.page("lab/reference.html", context.words(request), **_content())

    @router.get("/schema/frames.json")
    async def frames() -> JSONResponse:
        """Return the JSON Schema of the frames."""
        return JSONResponse(frames_schema(), media_type="application/schema+json")

    @router.get("/schema/asyncapi.json")
    async def socket() -> JSONResponse:
        """Return the AsyncAPI description of the WebSocket protocol."""
        return JSONResponse(asyncapi())

    return router


@cache
def _content() -> dict[str, Any]:
    frames = {frame.__name__ for frame in (*SERVER_FRAMES, *BROWSER_FRAMES)}
    schema = frames_schema()["$defs"]
    documents = [name for name in schema if name not in frames | {"ServerFrame", "BrowserFrame"}]
    return {
        "engine": ENGINE_VERSION,
        "protocol": PROTOCOL,
        "socket": SOCKET,
        "received": [_frame(frame, schema) for frame in SERVER_FRAMES],
        "sent": [_frame(frame, schema) for frame in BROWSER_FRAMES],
        "documents": [_entry(name, name, schema[name]) for name in documents],
        "events": [_event(kind) for kind in get_args(Event)],
        "directives": [*[(f"{form.verb} {form.usage}", _meaning(form.verb, form.usage)) for form in FORMS], *TIME],
        "names": NAMES,
        "settings": [
            (key, format_setting(DEFAULTS, key), describe_kind(each.kind), each.description)
            for key, each in SETTINGS.items()
        ],
        "routes": _routes(),
    }


def _routes() -> Markup:
    """Render the manual's list of routes as a section of this page, so with each heading one level lower."""
    text = (data_folder("docs/reference") / "http-routes.md").read_text(encoding="utf-8")
    text = re.sub(r"<!--.*?-->", "", text)  # The markers of `make manual` would be shown as text.
    markdown = MarkdownIt("commonmark", {"html": False}).enable("table")
    return Markup(markdown.render(f"\n{text}".replace("\n#", "\n##")))  # noqa: S704 - trusted


def _frame(frame: type[BaseModel], schema: dict[str, Any]) -> ReferenceItem:
    return _entry(frame_type(frame), frame.__name__, schema[frame.__name__])


def _entry(name: str, model: str, schema: dict[str, Any]) -> ReferenceItem:
    properties: dict[str, Any] = schema.get("properties", {})
    rows = [FieldRow(key, _type(value), _plain(value)) for key, value in properties.items() if key != "type"]
    return ReferenceItem(name, model.lower(), _plain(schema), tuple(rows))


def _plain(schema: dict[str, Any]) -> str:
    """Return a schema's description on one line, without backticks."""
    return " ".join(schema.get("description", "").split()).replace("`", "")


def _type(schema: dict[str, Any]) -> str:
    """Describe a schema's type in words, such as "integer or null" or "list of Step"."""
    if "$ref" in schema:
        return str(schema["$ref"]).rpartition("/")[2]
    if "const" in schema:
        return str(schema["const"])
    if "enum" in schema:
        values = [str(value) for value in schema["enum"]]
        return " | ".join(values) if len(values) < 8 else "one of its kinds"
    if "anyOf" in schema:
        return " or ".join(dict.fromkeys(_type(each) for each in schema["anyOf"]))
    if schema.get("type") == "array":
        return f"list of {_type(schema.get('items', {}))}"
    if schema.get("type") == "object":
        inside = schema.get("additionalProperties") or next(iter(schema.get("patternProperties", {}).values()), None)
        return f"names to {_type(inside)}" if isinstance(inside, dict) else "object"
    return str(schema.get("type", "anything"))


def _event(kind: type[Any]) -> ReferenceItem:
    renamed = {"source": "from", "target": "to"}
    names = [renamed.get(field.name, field.name) for field in fields(kind) if field.name != "number"]
    return ReferenceItem(
        kind.__name__, kind.__name__.lower(), summary(kind), tuple(FieldRow(name, "", "") for name in names)
    )


def _meaning(verb: str, usage: str) -> str:
    """Return the summary from the docstring of the class that implements a directive."""
    every = f"{verb} {usage}".replace("[", "").replace("]", "").replace(" TYPE", "").replace(" ...", "")
    least = re.sub(r"\[[^]]*\]", "", f"{verb} {usage}").replace(" ...", "")
    for line in (every, least):
        try:
            return (inspect.getdoc(type(parse_directive(line))) or "").partition("\n\n")[0].replace("`", "")
        except ScriptError:
            continue
    return ""
