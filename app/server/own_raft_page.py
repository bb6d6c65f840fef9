"""The route `/own-raft`, which leads to the editor, or else shows the briefs and how to begin."""

from __future__ import annotations

from fastapi import APIRouter, Request
from starlette.responses import RedirectResponse, Response

from app.checking.own_raft.live import LOOPBACK
from app.checking.own_raft.stage import STAGES
from app.common import shell
from app.common.languages import ENGLISH_TAG
from app.common.site import PREPARATION_STEPS, EditorState
from app.common.templates import TranslatedTexts
from app.lab.own_raft.briefs import load_briefs
from app.lab.own_raft.texts import OwnRaftTexts
from app.server.site_files import PREFIX
from app.teaching.context import Context


def own_raft_router(context: Context) -> APIRouter:
    """Create the route that the navigation and the lessons link to."""
    router = APIRouter()

    @router.get("/own-raft")
    async def own_raft(request: Request) -> Response:
        """Redirect to the editor for a student's Raft. Until there is one, render its progress and the briefs."""
        words, base = context.words(request), context.settings.root_path
        if context.editor.state is EditorState.READY:
            folder = "" if words.tag == ENGLISH_TAG else f"/{words.tag}"
            return RedirectResponse(f"{base}{PREFIX}{folder}/own-raft.html")
        is_local = request.client is not None and {request.client.host, request.url.hostname} <= set(LOOPBACK)
        return context.templates.page(
            "own_raft/start.html",
            words,
            texts=TranslatedTexts(OwnRaftTexts, words),
            state=context.editor.state,
            steps=PREPARATION_STEPS,
            is_local=is_local,
            program=shell.find_program() if is_local else shell.PROGRAM,
            stages=STAGES,
            briefs=load_briefs(words.tag, base),
        )

    return router
