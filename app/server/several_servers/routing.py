"""Finding the resource of a request. Nothing here grants access: the resource's holder checks the request in full."""

from __future__ import annotations

import json
import re
from typing import Any, Final

from starlette.responses import JSONResponse, Response
from starlette.types import Scope

from app.server.several_servers.resources import COURSE, HOMEWORK, LECTURE, ROOM, code_name, context_name
from app.teaching.auth.codes import read_code
from app.teaching.context import Context
from app.teaching.lti.routing import link_of_request
from app.teaching.routes.lectures.join import MAX_LISTS

PREFIXES: Final = {"rooms": ROOM, "classes": LECTURE, "homework": HOMEWORK, "courses": COURSE}
BY_ID: Final = re.compile(rf"/(?:api/|ws/)?({'|'.join(PREFIXES)})/([\w-]+)(?:/|$)", re.ASCII)
BY_CODE: Final = {
    "/api/classes/look": "class",
    "/api/classes/join": "class",
    "/api/homework/look": "homework",
    "/api/homework/begin": "homework",
}
REPORT: Final = re.compile(r"/lti/report/(\w+)/", re.ASCII)
IMPORTED: Final = re.compile(r"/(?:imports|api/uploads)/([0-9]{1,18})\.")
"""An imported log or an upload of traces, which only the server with that fencing number has."""
MOVE: Final = re.compile(r"/api/courses/[\w-]+/moves")
LISTING: Final = re.compile(r"/api/(?:classes|lectures|homework|lists|courses|courses/[\w-]+/movable)")
"""The routes that list resources of all servers."""
TIMES: Final = ("opened", "set", "created", "ends")
"""The fields by which the listings are sorted, the newest first."""


def path_of(scope: Scope, root_path: str) -> str:
    """Return a request's path without the root path, which a proxy may or may not have removed."""
    path: str = scope["path"]
    return path.removeprefix(root_path) if path.startswith(f"{root_path}/") else path


def is_listing(scope: Scope, root_path: str) -> bool:
    """Return whether every server has a part of the response."""
    return scope.get("method") in ("GET", "HEAD") and bool(LISTING.fullmatch(path_of(scope, root_path)))


def needs_body(scope: Scope, path: str) -> bool:
    """Return whether the request names a resource in its body."""
    return scope.get("method") == "POST" and (path in BY_CODE or path.startswith("/lti/") or bool(MOVE.fullmatch(path)))


def resources_of(path: str, body: bytes, context: Context) -> list[str]:
    """Return the resources that a request may be about, of which at most one exists. There may be none."""
    if path in BY_CODE:
        code = read_code(_field(body, "code"))
        return [code_name(BY_CODE[path], code)] if code else []
    if found := BY_ID.match(path):
        return [PREFIXES[found[1]] + found[2]]
    if found := REPORT.match(path):
        # The links that earlier versions sent to platforms name homework.
        return [COURSE + found[1], HOMEWORK + found[1]]
    link = link_of_request(path, body, context.lti, context.signer) if path.startswith("/lti/") else None
    return [context_name(link)] if link is not None else []


def moved_resource(path: str, body: bytes) -> str | None:
    """Return the lecture or homework that a request moves into a course, if it does."""
    target = _field(body, "target") if MOVE.fullmatch(path) else ""
    return (LECTURE if _field(body, "kind") == "lecture" else HOMEWORK) + target if target.isalnum() else None


def merge_lists(path: str, parts: list[Response]) -> Response:
    """Combine the servers' responses to a listing. If one is an error, return that."""
    if failed := [part for part in parts if part.status_code != 200]:
        return failed[0]
    documents = [json.loads(bytes(part.body)) for part in parts]
    if path == "/api/lists":
        newest: dict[str, dict[str, Any]] = {}
        for item in _merge(documents):
            newest.setdefault(item["text"], item)
        merged: Any = list(newest.values())[:MAX_LISTS]
    elif isinstance(documents[0], list):
        merged = _merge(documents)
    else:
        merged = documents[0] | {"courses": _merge([each["courses"] for each in documents])}
    response = JSONResponse(merged)
    response.raw_headers += [
        each for each in parts[0].raw_headers if each[0] not in (b"content-length", b"content-type")
    ]
    return response


def _merge(lists: list[list[dict[str, Any]]]) -> list[dict[str, Any]]:
    items = {json.dumps(item): item for each in lists for item in each}.values()
    return sorted(items, key=lambda item: next((-item[name] for name in TIMES if name in item), 0))


def _field(body: bytes, name: str) -> str:
    """Return a string from a JSON body. An invalid body gives "", and is then refused by the route."""
    try:
        value = json.loads(body)[name]
    except ValueError, TypeError, KeyError, RecursionError:
        return ""
    return value if isinstance(value, str) else ""
