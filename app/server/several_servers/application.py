"""The ASGI application of one of several servers: it handles a request itself, or passes it to the lease's holder."""

from __future__ import annotations

import asyncio
import contextlib
import logging
import re
from collections.abc import AsyncIterator, Coroutine
from functools import partial
from time import monotonic
from typing import Any, Final

from starlette.requests import HTTPConnection, Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Router
from starlette.types import Message, Receive, Scope, Send
from starlette.websockets import WebSocket

from app.common.errors import RequestError
from app.common.http.request_body import MAX_UPLOAD_BYTES, check_json_size, read_body
from app.common.monitoring.logging_json import LOGGER
from app.common.texts import Errors
from app.lab.routes.bodies import MAX_BODY_BYTES
from app.server.several_servers import routing
from app.server.several_servers.balancing import balance_forever
from app.server.several_servers.forwarding import MISDIRECTED, NoResponseError, NotHandledError, OtherServers, relay
from app.server.several_servers.leases import LiveServer
from app.server.several_servers.member import WebServer
from app.storage import JournalError
from app.teaching.auth.tokens import INSTRUCTOR_COOKIE, read_cookie

RETRY_S: Final = 0.1
HANDOVER: Final = re.compile(r"/cluster/handover/(now|if-quiet)/([0-9]+)/(.+)")
"""The path with which a server asks for a resource's lease. It exists only on the port for other servers."""


class RoutingApplication:
    """The ASGI application around a `WebServer`. Other servers connect to `peer_port`."""

    def __init__(self, member: WebServer, peer_port: int) -> None:
        self.member = member
        self._peer_port = peer_port
        self._peers = OtherServers(member.context.signer)
        self._lifespan = Router(lifespan=self._run).lifespan
        # A request can wait for a dead server's lease to expire, and for the takeover.
        self._patience_s = 2 * member.settings.lease_seconds + 5
        self._log = logging.getLogger(f"{LOGGER}.cluster")

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "lifespan":
            await self._lifespan(scope, receive, send)
            return
        exchange = _Exchange(scope, receive, send)
        try:
            if scope["server"][1] == self._peer_port:
                await self._serve_peer(exchange)
            else:
                await self._serve_client(exchange)
        except (JournalError, NoResponseError, NotHandledError) as error:
            self._log.warning("no server could handle a request", extra={"why": repr(error)})
            await self._refuse(exchange, _unavailable())
        except RequestError as error:
            await self._refuse(exchange, error)

    @contextlib.asynccontextmanager
    async def _run(self, _: object) -> AsyncIterator[None]:
        async with self.member.running(), contextlib.aclosing(self._peers):
            balancing = asyncio.create_task(balance_forever(self.member, partial(self._ask_for, only_if_quiet=True)))
            try:
                yield
            finally:
                balancing.cancel()
                await asyncio.gather(balancing, return_exceptions=True)

    async def _serve_client(self, exchange: _Exchange) -> None:
        """Handle a client's request, and try again while its lease is changing hands."""
        deadline = monotonic() + self._patience_s
        while True:
            try:
                return await self._route(exchange)
            except (NotHandledError, NoResponseError) as error:
                may_repeat = isinstance(error, NotHandledError) or exchange.scope.get("method", "GET") in (
                    "GET",
                    "HEAD",
                )
                if not may_repeat or monotonic() > deadline:
                    raise
            await asyncio.sleep(RETRY_S)

    async def _route(self, exchange: _Exchange) -> None:
        if routing.is_listing(exchange.scope, self.member.settings.root_path):
            await exchange.respond(await self._gather(exchange))
            return
        holder = await self._serve_if_held(exchange)
        if holder is None:
            return
        if exchange.scope["type"] == "http":
            body = await exchange.body()
            await exchange.respond(await self._while_alive(holder, self._peers.request(holder, exchange.scope, body)))
        else:
            upstream = await self._while_alive(holder, self._peers.open_socket(holder, exchange.scope))
            if isinstance(upstream, Response):
                await exchange.respond(upstream)
                return
            with contextlib.suppress(NoResponseError):
                await self._while_alive(
                    holder, relay(WebSocket(exchange.scope, exchange.receive, exchange.send), upstream)
                )

    async def _serve_peer(self, exchange: _Exchange) -> None:
        """Handle a request that another server has passed on. It is never passed on again."""
        accepted = self._peers.accept(exchange.scope)
        if accepted is None:
            await exchange.respond(Response(status_code=403))
            return
        exchange.scope, fence = accepted
        member = self.member
        try:
            if fence != member.me.fence:
                raise NotHandledError
            if wanted := HANDOVER.fullmatch(exchange.scope["path"]):
                is_given = await member.hand_over(wanted[3], int(wanted[2]), only_if_quiet=wanted[1] != "now")
                await exchange.respond(Response(status_code=204 if is_given else 409))
            elif routing.is_listing(exchange.scope, member.settings.root_path):
                await member.adopt_orphans(at_once=True)
                if member.handovers.is_running:
                    raise NotHandledError
                await member.application(exchange.scope, exchange.receive, exchange.send)
            elif await self._serve_if_held(exchange) is not None:
                raise NotHandledError
        except NotHandledError:
            await exchange.respond(Response(status_code=MISDIRECTED))

    async def _serve_if_held(self, exchange: _Exchange) -> LiveServer | None:
        """Handle a request and return None, or return the other server that must handle it."""
        member = self.member
        path = routing.path_of(exchange.scope, member.settings.root_path)
        body = check_json_size(await exchange.body(MAX_BODY_BYTES)) if routing.needs_body(exchange.scope, path) else b""
        if (imported := routing.IMPORTED.match(path)) and (holder := await member.find_server(int(imported[1]))):
            return holder
        if path.startswith("/lti"):
            await member.synchronize_files()
        names = routing.resources_of(path, body, member.context)
        with contextlib.ExitStack() as stack:
            stack.enter_context(member.handovers.using(names))
            for name in names:
                if (holder := await member.locate(name)) is not None:
                    return holder
            if (moved := routing.moved_resource(path, body)) is not None and self._is_instructor(exchange):
                stack.enter_context(member.handovers.using([moved]))
                await self._take_over(moved)
            send = partial(self._send_after_files, exchange) if path.startswith("/lti") else exchange.send
            await member.application(exchange.scope, exchange.receive, send)
        return None

    async def _send_after_files(self, exchange: _Exchange, message: Message) -> None:
        """Store a new registration before the response, because the platform's next request may go to any server."""
        if message["type"] == "http.response.start":
            try:
                await self.member.store_files()
            except JournalError:
                await self._refuse(exchange, _unavailable())
                exchange.is_refused = True
        if not exchange.is_refused:
            await exchange.send(message)

    def _is_instructor(self, exchange: _Exchange) -> bool:
        return self.member.context.lectures.is_instructor(
            read_cookie(HTTPConnection(exchange.scope), INSTRUCTOR_COOKIE)
        )

    async def _take_over(self, name: str) -> None:
        """Take the lease on a lecture or homework that the instructor moves into a course of this server."""
        if (holder := await self.member.locate(name)) is not None:
            # Nothing has been moved yet, so the request can start again whatever the outcome.
            with contextlib.suppress(NoResponseError):
                await self._ask_for(holder, name, only_if_quiet=False)
            raise NotHandledError

    async def _ask_for(self, holder: LiveServer, name: str, *, only_if_quiet: bool) -> bool:
        """Ask a server to hand a resource's tree to this one, and return whether it did."""
        path = f"/cluster/handover/{'if-quiet' if only_if_quiet else 'now'}/{self.member.me.fence}/{name}"
        return (await self._while_alive(holder, self._peers.post(holder, path))).status_code == 204

    async def _gather(self, exchange: _Exchange) -> Response:
        """Ask every server for its part of a list, and return the whole."""
        servers = await self.member.refresh_servers()
        scope = {**exchange.scope, "method": "GET"}
        requests = [self._while_alive(server, self._peers.request(server, scope, b"")) for server in servers]
        parts = []
        for part in await asyncio.gather(*requests, return_exceptions=True):
            if isinstance(part, BaseException):
                raise part
            parts.append(part)
        if not parts:
            raise NotHandledError
        return routing.merge_lists(routing.path_of(scope, self.member.settings.root_path), parts)

    async def _while_alive[T](self, server: LiveServer, work: Coroutine[Any, Any, T]) -> T:
        """Return the result of `work`. Raises NoResponseError if the server's lease ends first, as it may be paused."""
        working, ended = asyncio.create_task(work), asyncio.create_task(self.member.wait_for_end(server))
        try:
            await asyncio.wait((working, ended), return_when=asyncio.FIRST_COMPLETED)
            if not working.done():
                raise NoResponseError
            return working.result()
        finally:
            working.cancel()
            ended.cancel()
            await asyncio.gather(working, ended, return_exceptions=True)

    async def _refuse(self, exchange: _Exchange, error: RequestError) -> None:
        spoken = error.spoken(self.member.context.words(HTTPConnection(exchange.scope)))
        await exchange.respond(JSONResponse(spoken.document(), error.status, error.headers))


def _unavailable() -> RequestError:
    return RequestError("unavailable", Errors.no_server(), status=503, retry_after_s=2)


class _Exchange:
    """A request or WebSocket whose body can be read for routing, and then again by the application."""

    def __init__(self, scope: Scope, receive: Receive, send: Send) -> None:
        self.scope = scope
        self.send = send
        self.is_refused = False
        self._receive = receive
        self._body: bytes | None = None
        self._is_replayed = False

    async def body(self, largest: int = MAX_UPLOAD_BYTES) -> bytes:
        """Return the request's body. Raises RequestError if it is too large."""
        if self._body is None:
            self._body = bytes(await read_body(Request(self.scope, self._receive), largest))
        return self._body

    async def receive(self) -> Message:
        """Return the next ASGI message, starting with the body if that was already read."""
        if self._body is None or self._is_replayed:
            return await self._receive()
        self._is_replayed = True
        return {"type": "http.request", "body": self._body}

    async def respond(self, response: Response) -> None:
        """Send a response, which denies a WebSocket."""
        await response(self.scope, self.receive, self.send)
