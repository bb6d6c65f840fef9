"""The site's pages and saved responses, as the lab's routes render them."""

from __future__ import annotations

import gzip
import json
import re
from base64 import b64encode
from collections.abc import Callable, Iterator
from dataclasses import replace
from hashlib import sha256
from html import escape
from typing import Final

import orjson
from fastapi import APIRouter, FastAPI, Request
from starlette.responses import HTMLResponse

from app.checking.own_raft.in_process import starter_file
from app.checking.own_raft.stage import STAGES
from app.common.data import data_folder
from app.common.languages import ENGLISH_TAG
from app.common.security import CONTENT_SECURITY_POLICY, NO_FRAMES
from app.common.templates import Templates, TranslatedTexts
from app.lab.context import LabContext
from app.lab.own_raft.briefs import load_briefs
from app.lab.own_raft.texts import OwnRaftTexts
from app.lab.routes.api import reading_router
from app.lab.routes.handbook import ANSWER, ENDINGS
from app.lab.routes.home_cluster import home_cluster_router
from app.lab.routes.lesson_endings import lesson_endings_router
from app.lab.routes.pages import pages_router
from app.lab.routes.practice import practice_pages_router
from app.lab.routes.recordings import recordings_router
from app.lab.routes.scenario_pages import scenario_pages_router
from app.lab.routes.script_recordings import COMPRESSION_LEVEL
from app.learning.handbook.chapters import load_chapters
from app.learning.handbook.load import handbook
from app.site import bridge
from app.site.application import ROUTERS, build_context, create_app
from app.site.build.assets import Assets
from app.site.build.packages import BROWSER, SiteBuildError
from app.site.build.recordings import CRASHES, record_crashes, record_openings
from app.site.openings import SANDBOXES
from app.storage import MemoryJournal
from raft_core.explore.demonstration import list_scripts
from raft_core.practice import TYPES

BASE: Final = "@base@"
ROOT: Final = "@root@"
"""Placeholders for the folder of a page's language and the site's folder. They become relative URLs."""
POLICY: Final = CONTENT_SECURITY_POLICY.replace(f"; {NO_FRAMES}", "")
"""The pages' Content Security Policy. A `meta` element cannot restrict framing."""
_LINK: Final = re.compile(rf'{BASE}([^"?#]*)')
_NEIGHBOUR: Final = re.compile(r'(?<=href=")[\w-]+(?=["#])')
"""A link from one page of the handbook to another."""
_INLINE_SCRIPT: Final = re.compile(r"<script>(.*)</script>", re.DOTALL)
FOLDER_PAGES: Final = {"lessons": "./#lessons", "sandbox": "lab.html"} | {
    name: f"{name}.html" for name in ("practice", "handbook")
}
"""The pages to which the navigation's words lead if they are typed as paths."""


async def render_site(version: str, minify: Callable[[str], bytes]) -> dict[str, bytes]:
    """Return the pages, the static files and the saved responses of a build. Raises SiteBuildError."""
    context = build_context(MemoryJournal())
    languages, address, assets = context.languages, f"/static/v-{version}", Assets(context.files)
    python, data = f"python/v-{version}", f"data/v-{version}"
    panels = [f"{data}/api/rule-sheet.json", *(f"{address[1:]}/{name}" for name in assets.panel_sheets())]
    config = {"root": ROOT, "version": version, "languages": languages.tags, "sandboxes": SANDBOXES, "panels": panels}
    templates = Templates(
        data_folder("templates"), languages, BASE, lambda: address, site=json.dumps(config), has_own_raft=True
    )
    context = replace(context, templates=templates)
    pages = pages_router, home_cluster_router, practice_pages_router, lesson_endings_router, reading_router
    runs = recordings_router, scenario_pages_router
    app = create_app(context, *ROUTERS, *pages, *runs, lambda _: _own_raft_pages(context, python))
    files: dict[str, bytes] = {}
    for tag in languages.tags:
        folder = "" if tag == ENGLISH_TAG else f"/{tag}"
        for url in _urls(context, tag):
            path, body = folder + file_of(url.partition("?")[0]), await _get(app, url, tag)
            if url.startswith("/api/scenario/"):
                # A run with metrics has many megabytes. Some hosts would unpack a file whose name ends in `.gz`.
                files[f"{data}{folder}{url}.bin"] = gzip.compress(body, COMPRESSION_LEVEL, mtime=0)
            elif url.startswith("/api/"):
                files[data + path] = body
            else:
                files[path[1:]] = _link_relatively(assets.link(body.decode()), path, folder).encode()
        for name, page in FOLDER_PAGES.items():
            redirect = f'<!doctype html><meta http-equiv="refresh" content="0; url=../{page}">'
            files[f"{folder}/{name}/index.html"[1:]] = f"{redirect}<title>Orbital Raft</title>".encode()
    for kind, documents in (("openings", await record_openings(context)), (CRASHES, await record_crashes(context))):
        for name, document in documents.items():
            files[f"{data}/{kind}/{name}.json"] = orjson.dumps(document)
    return files | {f"{address[1:]}/{name}": content for name, content in assets.collect(minify).items()}


def file_of(path: str) -> str:
    """Return the file for a route's path. Every host serves these, whether or not it guesses endings."""
    if path.startswith("/api/"):
        return f"{path}.json"
    return f"{path}index.html" if path.endswith("/") else f"{path}.html"


def _urls(context: LabContext, tag: str) -> Iterator[str]:
    # With an empty lesson, the lab has the layout that suits both a sandbox and a scenario.
    yield from ("/", "/lab?lesson=", "/puzzle", "/embed", "/home-cluster", "/own-raft", "/own-raft-cluster")
    yield from ("/api/rules", "/api/home-cluster", "/practice", "/handbook", "/api/handbook/corpus")
    yield from ("/picture", "/api/rule-sheet", *(f"/api/demonstrations/{name}" for name in list_scripts()))
    yield from (f"/practice/{name}" for name in ("self-test", *TYPES))
    yield from (f"/handbook/{name}" for name in ("all", *handbook(tag).pages))
    for run in handbook(tag).runs:
        yield from (f"{prefix}/handbook/runs/{run}/{ending}" for prefix in ("", "/api") for ending in ENDINGS)
    for question in handbook(tag).questions:
        yield f"/handbook/questions/{question}"
        yield from (f"{prefix}/handbook/runs/{question}/{ANSWER}" for prefix in ("", "/api"))
    yield from (chapter.path for chapter in load_chapters(context.catalogue.working, tag).values())
    for lesson in context.catalogue.working:
        yield f"/recap/{lesson.id}"
        for scenario in lesson.scenarios:
            yield from (f"/recordings/{lesson.id}/{scenario.id}/{name}" for name in scenario.recordings)
            yield from (f"{prefix}/scenario/{lesson.id}/{scenario.id}" for prefix in ("", "/api"))
            if scenario.recap_step is not None and not lesson.is_in_rounds:
                yield f"/recap/{lesson.id}/{scenario.id}"
            if scenario.challenge is not None:
                yield f"/challenge/{lesson.id}/{scenario.id}"


def _own_raft_pages(context: LabContext, python: str) -> APIRouter:
    router = APIRouter()

    @router.get("/own-raft")
    async def editor(request: Request) -> HTMLResponse:
        words = context.words(request)
        texts = TranslatedTexts(OwnRaftTexts, words)
        values = {"texts": texts, "stages": STAGES, "starter": starter_file, "python": ROOT + python}
        return context.templates.page("own_raft/editor.html", words, 200, briefs=load_briefs(words.tag, BASE), **values)

    @router.get("/own-raft-cluster")
    async def cluster(request: Request) -> HTMLResponse:
        return context.templates.page("own_raft/cluster.html", context.words(request))

    return router


async def _get(app: FastAPI, url: str, tag: str = ENGLISH_TAG) -> bytes:
    response = await bridge.request(app, url, tag)
    if response.status != 200:
        raise SiteBuildError(f"{url} answered with status {response.status}")
    return response.body


def _link_relatively(page: str, path: str, folder: str) -> str:
    """Replace the placeholders in the page at `path`, and add the policy that a server would send as a header."""
    if ROOT not in page:
        return page
    root = "../" * (path.count("/") - 1) or "./"

    def replace_link(found: re.Match[str]) -> str:
        if found[1].startswith("/static/"):
            return root + found[1][1:]
        return root + (folder + (found[1] if found[1] in ("", "/") else file_of(found[1])))[1:]

    page = _NEIGHBOUR.sub(lambda found: file_of(found[0]), page)
    policy = _editor_policy() if "<code-editor" in page else POLICY
    meta = f'<meta http-equiv="Content-Security-Policy" content="{escape(policy)}">'
    return _LINK.sub(replace_link, page).replace(ROOT, root).replace("<title>", f"{meta}\n  <title>", 1)


def _editor_policy() -> str:
    """Return the policy for the editor's page.

    CodeMirror adds its own style sheet. The frame for a student's code inherits this policy and narrows it by its own.
    """
    [script] = _INLINE_SCRIPT.findall((BROWSER / "sandbox.html").read_text(encoding="utf-8"))
    digest = b64encode(sha256(script.encode()).digest()).decode()
    scripts = f"script-src 'self' 'sha256-{digest}' 'wasm-unsafe-eval' blob:"
    return POLICY.replace("style-src 'self'", "style-src 'self' 'unsafe-inline'").replace("script-src 'self'", scripts)
