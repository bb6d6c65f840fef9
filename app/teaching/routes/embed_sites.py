"""Routes with which instructors allow their own sites to embed figures."""

from __future__ import annotations

from fastapi import APIRouter, Request
from pydantic import Field
from starlette.responses import JSONResponse

from app.lab.saving.embed_sites import EmbedSites
from app.teaching.context import Context
from app.teaching.routes.requests import NO_STORE, Auth, Body


class EmbedSiteRequest(Body):
    """A request to allow a site."""

    origin: str = Field(max_length=270)


def embed_sites_router(context: Context) -> APIRouter:
    """Create the routes for the allowed sites. Each returns the whole list."""
    router = APIRouter(prefix="/api/embed-sites")
    auth, sites = Auth(context), EmbedSites(context.journal)

    @router.get("")
    async def list_sites(request: Request) -> JSONResponse:
        """List the sites that instructors have allowed to embed figures. Requires the instructor key."""
        auth.check_instructor(request)
        return JSONResponse(sites.read(), headers=NO_STORE)

    @router.post("")
    async def allow(request: Request) -> JSONResponse:
        """Allow a site to embed figures. Requires the instructor key."""
        body = await auth.body(request, EmbedSiteRequest)
        auth.check_instructor(request)
        await sites.allow(body.origin)
        return JSONResponse(sites.read())

    @router.delete("")
    async def remove(request: Request, origin: str) -> JSONResponse:
        """Stop a site from embedding figures. Requires the instructor key."""
        auth.check_origin(request)
        auth.check_instructor(request)
        await sites.remove(origin)
        return JSONResponse(sites.read())

    return router
