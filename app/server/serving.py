"""Running the application with uvicorn."""

from __future__ import annotations

import asyncio
import contextlib
import errno
import io
import logging
import signal
import socket
import sys
from collections.abc import Sequence
from typing import cast

import segno
import uvicorn
from fastapi import FastAPI
from starlette.types import ASGIApp
from uvicorn._types import ASGISendEvent
from uvicorn.protocols.utils import ClientDisconnected
from uvicorn.protocols.websockets.websockets_sansio_impl import WebSocketsSansIOProtocol

from app.checking.own_raft.live import GuestProgram
from app.common import shell
from app.common.http import local_network
from app.common.http.request_timeout import HttpConnection
from app.common.http.websocket_frames import DIRECT, framed
from app.common.memory import ServerCollector, tune_garbage_collector
from app.common.monitoring.logging_json import LOGGER, start_logging
from app.common.settings import Settings, default_data_dir
from app.server.application import create_app
from app.server.opening import open_page, open_secret_page
from app.storage.lock import FolderLock
from app.teaching.auth.instructor_key import TOKEN_S
from app.teaching.context import Context

EVERYWHERE = ("0.0.0.0", "::")  # noqa: S104 - only compared with other addresses
LOCAL = ("http://127.", "http://localhost", "http://[::1]")
GRACE_S = 3.0
OPEN_FILES = (65_536, 10_240)
"""The limits on open files to try. macOS reports no hard limit, but may refuse more than 10,240."""
KEEP_ALIVE_S = 5
"""The time for which an idle HTTP connection stays open after a response."""
MAX_MESSAGE_BYTES = 16 * 1024 * 1024


class ClosingConnection(WebSocketsSansIOProtocol):
    """A WebSocket connection that closes even if the client has stopped reading.

    Closing a transport normally waits for its write buffer to drain, which never happens with such a client.
    """

    async def send(self, message: ASGISendEvent) -> None:
        """Send an ASGI message.

        Sending on a broken connection raises, because asyncio would otherwise log every write. A rejected handshake is
        marked as complete, so that uvicorn does not log it as an error.
        """
        if message["type"] == "websocket.send" and self.transport.is_closing():
            raise ClientDisconnected
        await super().send(message)
        if self.close_sent:
            self.handshake_complete = True

    def write(self, texts: Sequence[str]) -> bool:
        """Write text frames directly to the transport in one call, or return False if it is closed or full.

        An encoded frame is shared by all connections that are sent the same text.
        """
        is_open = self.handshake_complete and not (self.close_sent or self.disconnected or self.transport.is_closing())
        if not is_open or not self.writable.is_set():
            return False
        self.transport.write(b"".join(map(framed, texts)))
        return True

    def shutdown(self) -> None:
        """Close the connection. Abort it if the client has stopped reading, because its handler may be blocked."""
        super().shutdown()
        if not self.writable.is_set():
            self.transport.abort()
            self.writable.set()

    async def run_asgi(self) -> None:
        """Run the application, then abort the connection after a grace period."""
        self.scope["extensions"][DIRECT] = self.write  # type: ignore[assignment]
        await super().run_asgi()
        self.loop.call_later(GRACE_S, self.transport.abort)


class LabServer(uvicorn.Server):
    """A uvicorn server that notifies viewers before it shuts down."""

    @property
    def context(self) -> Context:
        """The services of the application."""
        context: Context = cast(FastAPI, self.config.app).state.context
        return context

    async def serve_alone(self, *listeners: socket.socket) -> None:
        """Serve requests and take over garbage collection. Use this only in a dedicated process."""
        collector = asyncio.create_task(ServerCollector(lambda: self.context.rooms).run())
        try:
            await self.serve(list(listeners))
        finally:
            collector.cancel()

    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        """Stop accepting connections, notify all viewers, and shut down within a time limit."""
        for server in self.servers:
            server.close()
        await self.context.rooms.disconnect_all(self.context.settings.stop_seconds)
        await super().shutdown(sockets)


def configure(settings: Settings, guest: GuestProgram | None = None) -> uvicorn.Config:
    """Create the application, and return its uvicorn configuration."""
    return configure_for(create_app(settings, guest), settings)


def configure_for(application: ASGIApp, settings: Settings) -> uvicorn.Config:
    """Return the uvicorn configuration for an application. The access log is off because URLs contain keys."""
    return uvicorn.Config(
        application,
        host=settings.host,
        port=settings.port,
        log_config=None,
        access_log=False,
        server_header=False,
        # app/common/http/forwarded.py handles proxy headers, and trusts only the configured proxies.
        proxy_headers=False,
        http=HttpConnection,
        ws=ClosingConnection,
        ws_max_size=min(MAX_MESSAGE_BYTES, 16 * settings.max_frame_bytes),
        ws_per_message_deflate=False,
        timeout_keep_alive=KEEP_ALIVE_S,
        timeout_graceful_shutdown=2,
    )


def serve(
    settings: Settings, open_browser: bool | None = None, guest: GuestProgram | None = None, *, for_class: bool = False
) -> int:
    """Run the server until it is stopped, and return the exit code.

    If `open_browser` is None, a browser opens when a display is available. It is signed in as the instructor, unless
    there is a `guest`, which is a program that runs the Raft servers of new sandboxes. `for_class` prints instructions
    for joining from a phone.
    """
    configure_logging(settings)
    tune_garbage_collector()
    allow_many_connections()
    try:
        with contextlib.ExitStack() as on_error:
            lock = FolderLock(settings.data_dir)
            on_error.callback(lock.release)
            # Listen first: the application creates the instructor key, which a failed start would never print.
            listener = on_error.enter_context(listen(settings))
            config = configure(settings, guest)
            on_error.pop_all()
    except (OSError, ValueError) as error:
        return report_failed_start(error, settings)
    url = print_address(settings, listener, for_class=for_class) + ("lab" if guest is not None else "")
    server = LabServer(config)
    instructor = server.context.lectures.instructor
    if guest is not None and guest.failure is not None:
        sys.stdout.write(f"{guest.name} repeats the failed test: {url}\n")
    else:
        if guest is not None:
            sys.stdout.write(f"{guest.name} plays the servers of every new sandbox: {url}\n")
        folder = "" if settings.data_dir == default_data_dir() else shell.join(["--data-dir", str(settings.data_dir)])
        print_instructor_key(instructor.fresh, folder)
    if for_class:
        sys.stdout.write(join_instructions(url))
    sys.stdout.flush()
    # uvicorn raises SIGTERM again after it has shut down. By default, that would end the process before Python has
    # released the semaphores of its workers.
    previous_handler = signal.signal(signal.SIGTERM, server.handle_exit)
    try:
        with contextlib.ExitStack() as stack:
            opens = open_browser if open_browser is not None else shell.has_screen()
            if opens and guest is not None:
                open_page(url)
            elif opens:
                stack.enter_context(open_secret_page(f"{url}sign-in?token={instructor.issue_token()}", url, TOKEN_S))
            asyncio.run(server.serve_alone(listener))
    except KeyboardInterrupt:
        logging.getLogger(LOGGER).info("stopped by hand")
    finally:
        # Python would wait for the running jobs, whose results nobody can use any more.
        server.context.workers.kill()
        signal.signal(signal.SIGTERM, previous_handler)
        lock.release()
    return 0


def configure_logging(settings: Settings) -> None:
    """Start logging as the settings say."""
    start_logging(settings.log_level, is_chosen="log_level" in settings.model_fields_set)


def report_failed_start(error: Exception, settings: Settings) -> int:
    """Print why the server cannot start, and return the exit code."""
    says = str(error)
    if isinstance(error, OSError) and error.errno in (errno.EACCES, errno.EPERM, errno.EROFS):
        says += f"; the server must be able to write to {settings.data_dir}, or choose another folder with --data-dir"
    sys.stderr.write(f"orbital-raft: {says}\n")
    return 2


def allow_many_connections() -> None:
    """Raise the limit on open files. Each viewer needs one, so the usual 1,024 is too low."""
    try:
        import resource
    except ModuleNotFoundError:
        # Windows has no such limit.
        return
    now, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    for limit in OPEN_FILES:
        wanted = limit if most == resource.RLIM_INFINITY else min(limit, most)
        if now == resource.RLIM_INFINITY or now >= wanted:
            return
        with contextlib.suppress(OSError, ValueError):
            resource.setrlimit(resource.RLIMIT_NOFILE, (wanted, most))
            return


def print_address(settings: Settings, listener: socket.socket, *, for_class: bool) -> str:
    """Print the server's URL, and return it. `for_class` prefers an address that phones can reach."""
    port = listener.getsockname()[1]
    url = address(settings.host, port)
    if for_class and settings.host in EVERYWHERE and (known := local_network.addresses()):
        url = address(known[0], port)
    sys.stdout.write(f"Orbital Raft is at {url}  (Ctrl+C stops it)\n")
    return url


def print_instructor_key(fresh: str | None, options: str = "") -> None:
    """Print the instructor key if it was just generated. Otherwise, tell a terminal's user how to get a new one.

    Only the key's hash is stored, so it cannot be shown again. `options` make `new-key` find this server's data.
    """
    if fresh is not None:
        sys.stdout.write(f"The instructor key is {fresh}  (it starts lectures and is shown only once)\n")
    elif sys.stdout.isatty():
        command = f"{shell.find_program()} new-key {options}".rstrip()
        sys.stdout.write(f"The instructor key hasn't changed. If you've lost it, run: {command}\n")


def join_instructions(url: str) -> str:
    """Return instructions for joining, with a QR code if the terminal can display one."""
    if url.startswith(LOCAL):
        return "Only this computer can reach it. Connect to the network of your students, and start it again.\n"
    link = f"{url}join"
    told = f"Phones on the same network open {link}\n"
    drawn = io.StringIO()
    segno.make_qr(link, error="m").terminal(drawn, compact=True)
    with contextlib.suppress(UnicodeEncodeError):
        drawn.getvalue().encode(sys.stdout.encoding or "ascii")
        told += drawn.getvalue()
    return f"{told}If a phone cannot open it, the network keeps devices apart: use another one.\n"


def listen(settings: Settings) -> socket.socket:
    """Create the listening socket. On failure, raise an OSError that names the address."""
    family = socket.AF_INET6 if ":" in settings.host else socket.AF_INET
    # asyncio disables Nagle's algorithm only if the protocol is explicit. With it, small frames can wait 40 ms.
    listener = socket.socket(family, socket.SOCK_STREAM, socket.IPPROTO_TCP)
    if sys.platform != "win32":  # On Windows, this option lets two servers share a port.
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    try:
        listener.bind((settings.host, settings.port))
    except OSError as error:
        listener.close()
        raise OSError(f"cannot listen on {settings.host}:{settings.port}: {error.strerror or error}") from None
    # Listen now, because a client may connect as soon as the URL is printed.
    listener.listen(2048)
    return listener


def address(host: str, port: int) -> str:
    """Return the URL to open in a browser."""
    shown = {"0.0.0.0": "127.0.0.1", "::": "[::1]"}.get(host, f"[{host}]" if ":" in host else host)  # noqa: S104
    return f"http://{shown}:{port}/"
