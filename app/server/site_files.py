"""The editor for a student's Raft, served from a built static site."""

from __future__ import annotations

import asyncio
import re
from pathlib import Path
from typing import Final

from starlette.exceptions import HTTPException
from starlette.responses import HTMLResponse, RedirectResponse, Response
from starlette.staticfiles import StaticFiles
from starlette.types import Scope

from app.common.assets.static_files import EACH_TIME, FOR_EVER, media_type_of
from app.common.security import POLICY_HEADER
from app.common.site import MANIFEST, SERVICE_WORKER, EditorState
from app.teaching.context import Context

PREFIX: Final = "/site"
SANDBOX: Final = "sandbox.html"
EDITOR: Final = "own-raft.html"
_SERVED: Final = re.compile(r"(?:python|static|data|api)/.*|own-raft(?:-cluster)?\.html")


class SiteFiles(StaticFiles):
    """The editor's files. The site's other pages redirect to the server's own, where work counts for a course."""

    def __init__(self, context: Context) -> None:
        super().__init__(directory=context.editor.folder, check_dir=False)
        self._context = context

    async def check_config(self) -> None:
        """Accept a missing folder, because the site may not be built yet."""

    async def get_response(self, path: str, scope: Scope) -> Response:
        parts = Path(path).parts
        name = "/".join(parts[1:] if parts and parts[0] in self._context.languages.tags else parts)
        if name == SERVICE_WORKER:
            # The site's own would answer for the pages that must redirect.
            return Response(media_type="text/javascript", headers={"Cache-Control": EACH_TIME})
        if name != MANIFEST and not _SERVED.fullmatch(name):
            page = name.removesuffix("index.html").removesuffix(".html") if re.fullmatch(r"\w[\w/.-]*", name) else ""
            query = scope["query_string"].decode("latin-1")
            return RedirectResponse(f"{self._context.settings.root_path}/{page}{query and '?'}{query}")
        if self._context.editor.state is not EditorState.READY:
            if name != EDITOR:
                raise HTTPException(404)
            return RedirectResponse(f"{self._context.settings.root_path}/own-raft")
        response = await super().get_response(path, scope)
        response.headers["Content-Type"] = Response(media_type=media_type_of(name)).headers["Content-Type"]
        if name == EDITOR:
            response = await asyncio.to_thread(self._editor_page, path)
        # The pages have the rest of their policy in a `meta` element. `sandbox` holds even outside of a frame.
        framers = " ".join(("frame-ancestors 'self'", *self._context.trusted_framers))
        response.headers[POLICY_HEADER] = f"{framers}; sandbox allow-scripts" if name.endswith(SANDBOX) else framers
        response.headers["Cache-Control"] = FOR_EVER if "/v-" in name else EACH_TIME
        return response

    def _editor_page(self, path: str) -> Response:
        """Return the editor with its link to the courses, which is hidden on a site without a server."""
        page = (self._context.editor.folder / path).read_text(encoding="utf-8")
        return HTMLResponse(page.replace("data-teach hidden", f'href="{self._context.settings.root_path}/classroom"'))
