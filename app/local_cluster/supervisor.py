"""The processes of a cluster's servers, which the supervisor starts, pauses and kills."""

from __future__ import annotations

import json
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from threading import Thread
from typing import Final

import app
from app.checking.own_raft.system import ProcessGroup, set_paused
from app.local_cluster.layout import ClusterError, Layout, claim_folder, find_ports
from app.storage.lock import FolderLock, FolderTaken

POLL_S: Final = 0.05
SILENCE_S: Final = 1.5
"""A server that has not reported for this long is shown as silent. Only its parent could tell that it is paused."""


def module_command(module: str) -> tuple[str, ...]:
    """Return the command that runs one of our modules, even in a folder that has an `app` of its own."""
    code = f"import sys; sys.path[0] = {str(Path(app.__file__).parents[1])!r}; from {module} import main; main()"
    return sys.executable, "-c", code


@dataclass(slots=True, frozen=True)
class Row:
    """A server's line in the terminal. `state` is its role, or says why it has none."""

    name: str
    state: str
    term: int | None = None
    commit: int | None = None
    pid: int | None = None


class Server:
    """One run of a server's process. `error` is set if it has ended with one."""

    def __init__(self, layout: Layout, name: str, command: Sequence[str], group: ProcessGroup) -> None:
        self.name = name
        self.error = ""
        self._row: Row | None = None
        self._heard_s = 0.0
        self._is_paused = False
        arguments = layout.folder, layout.size, layout.port, name, *command
        host = [*module_command("app.local_cluster.server"), *map(str, arguments)]
        self._process = group.start(host, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=None)
        self._reader = Thread(target=self._read, daemon=True)
        self._reader.start()

    @property
    def is_up(self) -> bool:
        """Whether the process exists."""
        return self._reader.is_alive()

    @property
    def is_starting(self) -> bool:
        """Whether the process exists, but has not reported yet."""
        return self.is_up and self._row is None

    @property
    def row(self) -> Row:
        """The server's latest state."""
        if not self.is_up:
            return Row(self.name, "failed" if self.error else "down")
        row = self._row or Row(self.name, "starting", pid=self._process.pid)
        is_silent = self._row is not None and time.monotonic() - self._heard_s > SILENCE_S
        state = "paused" if self._is_paused else "silent" if is_silent else row.state
        return Row(row.name, state, row.term, row.commit, row.pid)

    def kill(self) -> None:
        """Kill the process, as `kill -9` does, and wait until it is gone."""
        self._process.kill()
        self._reader.join()

    def pause(self) -> None:
        """Stop the process where it is."""
        set_paused(self._process, True)
        self._is_paused = True

    def resume(self) -> None:
        """Resume a paused process."""
        set_paused(self._process, False)
        self._is_paused, self._heard_s = False, time.monotonic()

    def _read(self) -> None:
        with self._process as process:
            for line in process.stdout or ():
                report = json.loads(line)
                if "error" in report:
                    self.error = report["error"]
                    continue
                now_s = time.monotonic()
                # A report after a long silence means that the user has sent SIGCONT.
                self._is_paused &= now_s - self._heard_s < SILENCE_S
                self._row = Row(self.name, report["role"] or "running", report["term"], report["commit"], process.pid)
                self._heard_s = now_s


class Cluster:
    """The servers of a running cluster, by name."""

    def __init__(self, layout: Layout, command: Sequence[str], group: ProcessGroup) -> None:
        self.layout = layout
        self._command = command
        self._group = group
        self.servers = {name: Server(layout, name, command, group) for name in layout.names}

    @property
    def leader(self) -> str | None:
        """The leader with the highest term, if a server reports that role."""
        leaders = [row for server in self.servers.values() if (row := server.row).state == "leader"]
        return max(leaders, key=lambda row: row.term or 0).name if leaders else None

    @property
    def errors(self) -> list[str]:
        """The errors with which servers have stopped."""
        return [f"{name} has stopped: {each.error}" for name, each in self.servers.items() if each.error]

    def restart(self, name: str) -> None:
        """Start a server again with what is on its disk, and kill it first if it is running."""
        self.servers[name].kill()
        self.servers[name] = Server(self.layout, name, self._command, self._group)

    def kill_all(self) -> None:
        """Kill all servers."""
        for server in self.servers.values():
            server.kill()

    def wait_until_started(self) -> None:
        """Wait until each server has reported or failed."""
        while any(server.is_starting for server in self.servers.values()):
            time.sleep(POLL_S)


@contextmanager
def run_cluster(command: Sequence[str] | None, folder: Path, size: int, port: int) -> Iterator[Cluster]:
    """Run the servers of a program, or of the built-in Raft, and kill them at the end. Raises ClusterError or OSError.

    They also end if this process is killed.
    """
    with ExitStack() as stack:
        group = ProcessGroup()
        stack.callback(group.end)
        try:
            stack.callback(FolderLock(folder).release)
        except FolderTaken:
            raise ClusterError(
                f"another cluster is using {folder}. Stop it, or name another folder with --data"
            ) from None
        claim_folder(folder, size, is_built_in=command is None)
        layout = Layout(folder, size, find_ports(port, size))
        cluster = Cluster(layout, command or module_command("app.local_cluster.built_in"), group)
        stack.callback(cluster.kill_all)
        cluster.wait_until_started()
        yield cluster
