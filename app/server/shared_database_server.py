"""Running servers on PostgreSQL with uvicorn: one process, or several on one port."""

from __future__ import annotations

import asyncio
import contextlib
import signal
import socket
import sys
import threading
from functools import partial
from urllib.parse import urlsplit

from app.common.memory import tune_garbage_collector
from app.common.settings import Settings
from app.server import serving as server
from app.server.several_servers.application import RoutingApplication
from app.server.several_servers.database import Database, timeout_for
from app.server.several_servers.member import WebServer
from app.server.several_servers.processes import supervise
from app.server.several_servers.shared_files import SharedFiles
from app.storage import JournalError
from app.teaching.context import Context


class SharedDatabaseServer(server.LabServer):
    """A server that has joined the others. `peer_listener` is its socket for the other servers."""

    def __init__(self, settings: Settings, number: int = 0, is_stopped: threading.Event | None = None) -> None:
        """Join as process `number` of this machine. Raises JournalError, OSError or ValueError."""
        database = Database(settings.database, timeout_for(settings.lease_seconds))
        peer = urlsplit(f"//{settings.peer_address}")
        host = peer.hostname or database.local_host()
        wanted = settings.model_copy(update={"host": host, "port": peer.port + number if peer.port else 0})
        with contextlib.ExitStack() as on_error:
            on_error.callback(database.close)
            self.peer_listener = on_error.enter_context(server.listen(wanted))
            port = self.peer_listener.getsockname()[1]
            self.member = WebServer(settings, database, f"[{host}]:{port}" if ":" in host else f"{host}:{port}")
            on_error.pop_all()
        super().__init__(server.configure_for(RoutingApplication(self.member, port), settings))
        self._is_stopped = is_stopped or threading.Event()

    async def on_tick(self, counter: int) -> bool:
        """Return whether to shut down, which may have been requested while the server was starting."""
        return await super().on_tick(counter) or self._is_stopped.is_set()

    @property
    def context(self) -> Context:
        """The services of the current application."""
        return self.member.context


def serve(settings: Settings, *, for_class: bool = False) -> int:
    """Run `settings.processes` servers until they are stopped, and return the exit code."""
    server.configure_logging(settings)
    try:
        # Listen first, so that a port in use cannot cost the only sight of a new instructor key.
        listener = server.listen(settings)
        with contextlib.closing(Database(settings.database)) as database:
            database.prepare()
            instructor_key = SharedFiles(database, settings.data_dir).open()
    except (JournalError, OSError, ValueError) as error:
        return server.report_failed_start(error, settings)
    url = server.print_address(settings, listener, for_class=for_class)
    server.print_instructor_key(instructor_key, "--database URL")
    if for_class:
        sys.stdout.write(server.join_instructions(url))
    sys.stdout.flush()
    with listener:
        if settings.processes == 1:
            return _serve_process(settings, listener, 0)
        return supervise(settings.processes, partial(_serve_process, settings, listener))


def _serve_process(settings: Settings, listener: socket.socket, number: int) -> int:
    server.configure_logging(settings)
    tune_garbage_collector()
    server.allow_many_connections()
    # Until uvicorn handles it, SIGTERM would end a server that has joined, and the others would wait for its lease.
    is_stopped = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: is_stopped.set())
    try:
        running = SharedDatabaseServer(settings, number, is_stopped)
    except (JournalError, OSError, ValueError) as error:
        return server.report_failed_start(error, settings)
    with contextlib.suppress(KeyboardInterrupt):
        asyncio.run(running.serve_alone(listener, running.peer_listener))
    return 0
