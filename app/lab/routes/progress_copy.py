"""The routes of the server's copy of a browser's progress. An anonymous cookie says which copy is the caller's."""

from __future__ import annotations

import secrets
from typing import Final

from fastapi import APIRouter, Request, Response
from pydantic import BaseModel, ConfigDict, Field
from starlette.responses import JSONResponse

from app.common.errors import RequestError
from app.common.http.own_pages import check_origin
from app.common.http.rate_limits import TokenBucket, address_of, too_many
from app.common.settings import DAY_S
from app.common.texts import Errors, Legal
from app.lab.context import LabContext
from app.lab.routes.bodies import parse_body
from app.lab.saving.progress_copies import MAX_CHARACTERS, MAX_ITEMS, ProgressCopies

COOKIE: Final = "orbital-progress"
NO_STORE: Final = {"Cache-Control": "no-store"}


class ChangeItemsRequest(BaseModel):
    """The items that have changed, with null for those that are gone."""

    model_config = ConfigDict(extra="forbid", strict=True)

    items: dict[str, str | None] = Field(max_length=MAX_ITEMS)


def progress_copy_router(context: LabContext) -> APIRouter:
    """Create the routes."""
    router, settings = APIRouter(prefix="/api/progress"), context.settings
    copies, new_copies = ProgressCopies(context.journal, settings), TokenBucket(settings.max_openings)

    def token_of(copy: str) -> str:
        return f"{copy}.{context.signer.sign(f'progress {copy}'.encode())[:32]}"

    def copy_of(request: Request) -> str | None:
        token = request.cookies.get(COOKIE, "")
        copy = token.partition(".")[0]
        return copy if secrets.compare_digest(token.encode(), token_of(copy).encode()) else None

    def with_cookie(request: Request, response: Response, token: str, seconds: int) -> Response:
        path, secure = f"{settings.root_path}{router.prefix}", request.url.scheme == "https"
        response.set_cookie(COOKIE, token, seconds, path=path, secure=secure, httponly=True, samesite="lax")
        return response

    @router.get("")
    async def read_copy(request: Request) -> Response:
        """Return the items of the caller's copy."""
        copy = copy_of(request)
        return JSONResponse({"items": copies.read(copy) if copy else {}}, headers=NO_STORE)

    @router.patch("")
    async def update_copy(request: Request) -> Response:
        """Change items of the caller's copy, and return its keys. A caller without the cookie only gets one."""
        check_origin(request, settings, Errors.origin_cannot_open)
        body = await parse_body(request, ChangeItemsRequest, '{"items": {"KEY": ".."}}')
        keys: list[str] | None = []
        if copy := copy_of(request):
            keys = await copies.update(copy, body.items)
        elif wait_s := new_copies.take(address_of(request)):
            says = Errors.too_many_openings(wait_s)
            raise too_many("openings_limit", says, Legal.most_rooms_a_minute(new_copies.most), wait_s)
        if keys is None:
            most = f"{MAX_CHARACTERS:,}"
            legal = Legal.most_characters(most)
            raise RequestError("too_large", Errors.too_large(most), where="items", legal=legal, status=413)
        response = JSONResponse({"keys": keys}, headers=NO_STORE)
        return with_cookie(request, response, token_of(copy or secrets.token_hex(16)), settings.keep_days * DAY_S)

    @router.delete("")
    async def forget_copy(request: Request) -> Response:
        """Delete the caller's copy and cookie."""
        check_origin(request, settings, Errors.origin_cannot_open)
        if copy := copy_of(request):
            await copies.forget(copy)
        return with_cookie(request, Response(status_code=204), "", 0)

    return router
