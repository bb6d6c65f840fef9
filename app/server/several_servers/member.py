"""One server's membership: its lease, the application that holds its resources, and its view of the other servers."""

from __future__ import annotations

import asyncio
import contextlib
import logging
import os
from collections.abc import AsyncIterator, Callable
from time import monotonic, time
from typing import Final
from zlib import crc32

from starlette.types import Receive, Scope, Send

from app.common.monitoring.logging_json import LOGGER
from app.common.settings import DAY_S, Settings
from app.lab.live.store.checkpoint_files import FOLDER as CHECKPOINTS
from app.lab.routes.log_imports import SERVER_TAG
from app.server.application import create_app, housekeeping, restore
from app.server.several_servers.database import Database
from app.server.several_servers.forwarding import NotHandledError
from app.server.several_servers.handover import Handovers, unload
from app.server.several_servers.journal import CHECK_RECORDS, PostgresJournal
from app.server.several_servers.leases import Leases, LiveServer
from app.server.several_servers.resources import HOMEWORK, LECTURE, LTI_CONTEXT, ROOM, code_name, ids_of
from app.server.several_servers.shared_files import SharedFiles
from app.storage import JournalError
from app.teaching.context import Context
from app.teaching.lti.upgrade import Upgrade

POLL_S: Final = 0.5
ADOPT_S: Final = 30.0
"""The interval at which to look for resources without a holder.

They are adopted when they are seen for the second time. So after a quick restart, a server gets its share again.
"""
MAX_REMEMBERED: Final = 10_000


class WebServer:
    """One of the servers that share the database.

    A server whose lease has ended may have missed anything. It therefore repairs nothing: it closes its application,
    and starts an empty one under a new fencing number.
    """

    def __init__(self, settings: Settings, database: Database, address: str) -> None:
        """Join the others. Raises JournalError, OSError or ValueError if the database or the folder is unusable."""
        self.settings = settings
        self._address = address
        self._database = database
        self.leases = Leases(database, settings.lease_seconds)
        self._files = SharedFiles(database, settings.data_dir)
        self._log = logging.getLogger(f"{LOGGER}.cluster")
        self._servers: list[LiveServer] = []
        self._servers_changed = asyncio.Event()
        self._holders: dict[str, LiveServer] = {}
        self._orphans: set[str] = set()
        self._is_resigning = self._is_stopping = False
        database.prepare()
        self._files.open()
        self._join()

    @property
    def me(self) -> LiveServer:
        """This server, as the others know it."""
        return LiveServer(self._journal.fence, self._address)

    @property
    def context(self) -> Context:
        """The services of the current application."""
        context: Context = self._application.state.context
        return context

    async def application(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Handle a request here. Raises NotHandledError while the application is being replaced."""
        self._check_lease()
        await self._application({**scope, SERVER_TAG: f"{self.me.fence}."}, receive, send)

    def resign(self) -> None:
        """Give up all leases soon, and join again."""
        self._is_resigning = True

    async def locate(self, name: str) -> LiveServer | None:
        """Return the other server that holds a resource. If there is none, take and load it, and return None.

        Raises NotHandledError if the caller should try again, and JournalError if the database is unreachable.
        """
        self._check_lease()
        with self.handovers.using([name]):
            return None if name in self._journal.held else await self._acquire(name)

    async def hand_over(self, name: str, fence: int, *, only_if_quiet: bool) -> bool:
        """Give a resource's tree to the server with a fencing number, and return whether that happened."""
        self._check_lease()
        journal = self._journal
        journal.check_reachable()
        try:
            return await self.handovers.give(name, fence, only_if_quiet=only_if_quiet)
        except JournalError:
            # The transfer may still be on its way to the database, so this server must never load the tree again.
            if journal is self._journal:
                self.resign()
            raise

    async def find_server(self, fence: int) -> LiveServer | None:
        """Return the other live server that has a fencing number, or None."""
        servers = await self.refresh_servers() if fence != self.me.fence else []
        return next((server for server in servers if server.fence == fence), None)

    async def adopt_orphans(self, *, at_once: bool = False) -> None:
        """Take this server's share of the resources without a holder, so that their due dates and deletions happen."""
        # Finding expired rooms takes a scan of all rooms, which no request should wait for.
        rooms_before = None if at_once else time() - self.settings.keep_days * DAY_S
        servers = await self.refresh_servers()
        orphans = set(await asyncio.to_thread(self.leases.orphans, rooms_before))
        if not at_once:
            orphans, self._orphans = orphans & self._orphans, orphans
        for name in sorted(orphans):
            if _assign(name, servers) == self.me:
                await self.locate(name)
        # A tree may have been handed to this server after it had stopped waiting for it.
        for name in await asyncio.to_thread(self.leases.roots_of, self.me.fence):
            await self.locate(name)

    def delete_stale_checkpoints(self) -> None:
        """Delete this server's checkpoints of the rooms that another server has deleted. This blocks."""
        folder = self.settings.data_dir / CHECKPOINTS
        if saved := [ROOM + file.name for file in folder.glob("*") if not file.suffix]:
            for room in ids_of(ROOM, self.leases.missing(saved)):
                (folder / room).unlink(missing_ok=True)

    async def refresh_servers(self) -> list[LiveServer]:
        """End expired leases, and return the live servers."""
        self._servers = await asyncio.to_thread(self.leases.servers)
        self._servers_changed.set()
        self._servers_changed = asyncio.Event()
        return self._servers

    async def wait_for_end(self, server: LiveServer) -> None:
        """Return when a server that was live a moment ago has lost its lease."""
        # The first list may have been requested before that server joined.
        await self._servers_changed.wait()
        await self._servers_changed.wait()
        while server in self._servers:
            await self._servers_changed.wait()

    async def store_files(self) -> None:
        """Exchange changed keys and registrations with the database. Raises JournalError if one cannot be stored."""
        try:
            await asyncio.to_thread(self._files.synchronize)
        except JournalError:
            if self._files.has_changes():
                raise
        self.context.lti.platforms.refresh()

    async def synchronize_files(self) -> None:
        """Do what `store_files` does, but leave changes for later if the database is unreachable."""
        with contextlib.suppress(JournalError):
            await self.store_files()

    @contextlib.asynccontextmanager
    async def running(self) -> AsyncIterator[None]:
        """Run the background work during the block, and hand back all leases after it."""
        started = asyncio.Event()
        applications, watching = (
            asyncio.create_task(self._run_applications(started)),
            asyncio.create_task(self._watch()),
        )
        await started.wait()
        try:
            yield
        finally:
            self._is_resigning = self._is_stopping = True
            watching.cancel()
            await asyncio.gather(applications, watching, return_exceptions=True)
            # The next start replaces the folder's files with those of the database.
            with contextlib.suppress(OSError):
                await self.synchronize_files()
            await asyncio.to_thread(self._database.close)

    def _check_lease(self) -> None:
        if self._is_resigning or self._journal.is_fenced:
            raise NotHandledError

    def _check_journal(self, journal: PostgresJournal) -> None:
        """Raise NotHandledError if the lease has ended since `journal` was the current one."""
        self._check_lease()
        if journal is not self._journal:
            raise NotHandledError

    async def _acquire(self, name: str) -> LiveServer | None:
        journal, me = self._journal, self.me
        try:
            journal.check_reachable()
            holder, streams = await asyncio.to_thread(self.leases.acquire, name, me)
            if not journal.held.issuperset(streams):
                # A failover must not undo this takeover unnoticed, or two servers would write the same streams.
                await journal.advance()
                holder, streams = await asyncio.to_thread(self.leases.acquire, name, me)
        except JournalError:
            self._check_journal(journal)
            # No lease changes hands without the database, so the last known holder can still show the room.
            if name not in self._holders:
                raise
            holder, streams = self._holders[name], []
        self._check_journal(journal)
        exists = holder is not None
        if not exists and name.startswith(LTI_CONTEXT):
            # The first launches of a course arrive together, and only one server may create it.
            holder = _assign(name, await self.refresh_servers())
        if holder is not None and holder != me:
            if len(self._holders) >= MAX_REMEMBERED:
                self._holders.clear()
            self._holders[name] = holder
            return holder
        new = [stream for stream in streams if stream not in journal.held]
        self._load(new)
        if exists and name.startswith(LTI_CONTEXT):
            journal.held.add(name)
        if any(stream.startswith((LECTURE, HOMEWORK)) for stream in new):
            # A single server does this when it starts.
            await self.context.courses.save_new()
            await Upgrade(self.context.courses, self.context.connections, self.context.lti.platforms).run()
        self._check_journal(journal)
        return None

    def _load(self, streams: list[str]) -> None:
        if not streams:
            return
        # Background work may have loaded a room again after an earlier handover.
        unload(self.context, streams)
        try:
            with self._journal.loading(streams):
                restore(self.context)
        except JournalError:
            # A course that is loaded only in part must not be used.
            self.resign()
            raise
        self._log.info("lease taken", extra={"streams": len(streams), "fence": self._journal.fence})

    def _join(self) -> None:
        """Register under a new fencing number, and create an application that holds nothing."""
        journals: list[PostgresJournal] = []

        def open_journal(on_commit: Callable[[float], None]) -> PostgresJournal:
            journals.append(
                PostgresJournal(self.settings.database, self._address, self.settings.lease_seconds, on_commit)
            )
            return journals[0]

        try:
            self._application = create_app(self.settings, open_journal=open_journal)
        except BaseException:
            for journal in journals:
                journal.close()
            raise
        self._journal, self._is_resigning = journals[0], False
        self._log.info("joined the cluster", extra={"fence": self._journal.fence, "pid": os.getpid()})
        context = self.context
        self.handovers = Handovers(context, self._journal, self.leases)
        context.lti.logins.share(self._use_once)
        for registry in (context.lectures, context.homework):
            registry.is_code_taken = self._is_code_taken

    def _use_once(self, nonce: str, seconds: int) -> bool:
        self._journal.check_reachable()
        return self.leases.use_once(nonce, seconds)

    def _is_code_taken(self, kind: str, code: str) -> bool:
        self._journal.check_reachable()
        return self.leases.exists(code_name(kind, code))

    async def _run_applications(self, started: asyncio.Event) -> None:
        """Run one application after another, each for as long as its lease lasts."""
        while not self._is_stopping:
            async with housekeeping(self.context):
                started.set()
                while not (self._is_resigning or self._journal.is_fenced):  # noqa: ASYNC110 - set by another thread
                    await asyncio.sleep(POLL_S / 5)
                self._log.info("lease ended", extra={"fence": self._journal.fence, "resigned": self._is_resigning})
                await self.context.rooms.disconnect_all(self.settings.stop_seconds)
            while not self._is_stopping:
                try:
                    # Joining blocks the event loop, so find out in a thread whether the database responds.
                    await asyncio.to_thread(self._database.query, CHECK_RECORDS)
                    if not self._is_stopping:
                        self._join()
                    break
                except (JournalError, OSError, ValueError) as error:
                    self._log.error("cannot join again", extra={"why": str(error)})
                    await asyncio.sleep(2 * POLL_S)

    async def _watch(self) -> None:
        """Follow the other servers and the shared files, and adopt resources without a holder."""
        adopted_at = -ADOPT_S
        while True:
            try:
                await self.refresh_servers()
                await self.synchronize_files()
                if monotonic() - adopted_at >= ADOPT_S:
                    adopted_at = monotonic()
                    await self.adopt_orphans()
                    await asyncio.to_thread(self.delete_stale_checkpoints)
            except JournalError, NotHandledError:
                pass  # The journal reports an unreachable database.
            except OSError as error:
                self._log.error("cannot update the data folder", extra={"why": str(error)})
            await asyncio.sleep(POLL_S)


def _assign(name: str, servers: list[LiveServer]) -> LiveServer:
    """Return the server for a resource without a holder. All servers that see the same list choose the same."""
    if not servers:
        raise NotHandledError
    return servers[crc32(name.encode()) % len(servers)]
