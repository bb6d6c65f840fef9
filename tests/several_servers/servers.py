"""Servers that share a database: in threads of the test, or as processes that a test can kill."""

import json
import secrets
import subprocess
import sys
import threading
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path

import httpx
import pytest

from app.server.serving import listen
from app.server.several_servers.database import Database
from app.server.several_servers.journal import PostgresJournal
from app.server.several_servers.shared_files import SharedFiles
from app.server.several_servers.transfer import export_folder, import_folder
from app.server.shared_database_server import SharedDatabaseServer
from app.storage.journal import FILE as JOURNAL
from tests import commands
from tests.app.line import NO_CERTIFICATES, PATIENCE_S, Served
from tests.app.waiting import wait_until
from tests.servers import free_port, nginx


def postgres_journal(url, lease_s=PATIENCE_S):
    with closing(Database(url)) as database:
        database.prepare()
    return PostgresJournal(url, "127.0.0.1:0", lease_s)


def create_keys(url, folder):
    """Prepare a database as `serve` does, and return the instructor key if it is new."""
    with closing(Database(url)) as database:
        database.prepare()
        return SharedFiles(database, folder).open()


def through(who, server):
    """Make a client use one server directly, with the same cookies."""
    who.client.base_url = server.http
    return who


class Balanced(Served):
    """Two servers behind nginx. A test that looks inside gets the server that holds the most."""

    def __init__(self, port, servers):
        self.port, self._servers, self.lines = port, servers, ExitStack()

    servers = property(lambda self: self._servers)

    @property
    def holder(self):
        return max(self.servers, key=lambda each: len(each.server.context.journal.held))

    context = property(lambda self: self.holder.server.context)
    contexts = property(lambda self: [each.server.context for each in self.servers])
    server = property(lambda self: self.holder.server)

    def room(self, identity):
        (rooms,) = [each.server.context.rooms for each in self.servers if each.server.context.rooms.is_awake(identity)]
        return rooms.find(identity)

    def data_folder(self):
        """Export the database, as an operator does for commands that read a data folder."""
        settings = self.context.settings
        folder = settings.data_dir.with_name(f"export-{secrets.token_hex(4)}")
        with closing(Database(settings.database)) as database:
            export_folder(database, folder)
        return folder

    def restart(self, number):
        """Stop one server, and start another on its port."""
        old = self.servers[number]
        old.stop()
        self.servers[number] = start_in_thread(old.context.settings.model_copy(update={"port": old.port}))

    def stop(self):
        self.lines.close()
        for each in self.servers:
            each.server.should_exit = True
        for each in self.servers:
            each.stop()
            assert not each.thread.is_alive(), "the server did not stop"


def start_in_thread(settings):
    # A lease must not expire because the machine is busy.
    settings = settings.model_copy(update={"lease_seconds": PATIENCE_S})
    server, listener = SharedDatabaseServer(settings), listen(settings)
    thread = threading.Thread(target=server.run, args=([listener, server.peer_listener],), daemon=True)
    thread.start()
    return Served(listener.getsockname()[1], server.context, server, thread)


@contextmanager
def two_servers(settings):
    """Run two servers, each with a data folder of its own, behind nginx."""
    folder = settings.data_dir.with_name(f"cluster-{secrets.token_hex(4)}")
    instructor_key = create_keys(settings.database, folder / "0")
    servers = []
    for number in range(2):
        servers.append(start_in_thread(settings.model_copy(update={"data_dir": folder / str(number)})))
        servers[-1].context.lectures.instructor.fresh = instructor_key
    balanced = Balanced(0, servers)
    with ExitStack() as stack:
        stack.callback(balanced.stop)
        balanced.port = stack.enter_context(nginx(folder / "nginx", [each.port for each in servers]))
        yield balanced


def wants_two_servers(request):
    """Return whether a test runs on two servers. Skip it if it should, but is marked `one_server`."""
    if not request.config.option.two_servers and request.node.get_closest_marker("two_servers") is None:
        return False
    if (marker := request.node.get_closest_marker("one_server")) is not None:
        pytest.skip(f"one server only: {marker.kwargs['reason']}")
    return True


class Installations:
    """Starts two servers in place of one. Each data folder becomes a database, so a restart finds its data."""

    def __init__(self, postgres, stack):
        self._postgres, self._stack, self._databases = postgres, stack, {}

    def start(self, settings):
        folder = settings.data_dir
        has_data = folder in self._databases or (folder / JOURNAL).exists()
        if folder not in self._databases:
            self._databases[folder] = self._stack.enter_context(self._postgres.lend_database())
            if has_data:
                with closing(Database(self._databases[folder])) as database:
                    import_folder(folder, database)
        served = self._stack.enter_context(
            two_servers(settings.model_copy(update={"database": self._databases[folder]}))
        )
        if has_data:
            # One server loads everything when it starts. Several do so for a listing, or else on first use.
            httpx.get(f"{served.http}/api/courses", timeout=PATIENCE_S, verify=NO_CERTIFICATES).raise_for_status()
        return served


class ServerProcess:
    """An `orbital-raft serve --database` process that keeps its port across restarts.

    One that `is_forked` starts much sooner.
    """

    def __init__(self, folder, url, *options, is_forked=False):
        self.folder, self.port, self._process, self._is_forked = folder, free_port(), None, is_forked
        self._options = ["--database", url, "--port", str(self.port), "--data-dir", folder / "data", *options]
        folder.mkdir(parents=True)

    def start(self):
        with (self.folder / "log").open("ab") as log:
            if self._is_forked:
                self._process = commands.start(["serve", *self._options], log, log)
            else:
                command = [Path(sys.executable).with_name("orbital-raft"), "serve", *self._options]
                self._process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    @property
    def log(self):
        return (self.folder / "log").read_text()

    def last_logged(self, text):
        """Return the time of the last log line that contains a text, or ""."""
        return max((json.loads(line)["time"] for line in self.log.splitlines() if text in line), default="")

    def started_processes(self):
        """Return the IDs of the processes that have started to serve."""
        return list({json.loads(line)["pid"] for line in self.log.splitlines() if "joined the cluster" in line})

    def wait_until_ready(self, client):
        def is_ready():
            assert self._process.poll() is None, self.log
            try:
                return client.get(f"http://127.0.0.1:{self.port}/readyz").status_code == 200
            except httpx.TransportError:
                return False

        wait_until(is_ready)

    def send_signal(self, number):
        self._process.send_signal(number)

    def stop(self, number=None):
        """Send a signal, or else kill the process, and return the exit code."""
        if number is None:
            self._process.kill()
        else:
            self.send_signal(number)
        return self._process.wait(PATIENCE_S)
