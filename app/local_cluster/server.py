"""The process of one server. Its arguments are the cluster's folder, size and first port, its name, and its program.

It reports to the supervisor on stdout, as lines of JSON: its status several times a second, and at last its error.
"""

from __future__ import annotations

import asyncio
import json
import os
import sys
from contextlib import closing
from dataclasses import asdict
from pathlib import Path
from typing import Final

import uvicorn

from app.checking.own_raft.process import Process, Timeouts
from app.checking.own_raft.system import ProcessGroup
from app.local_cluster.api import create_app
from app.local_cluster.disk import Disk
from app.local_cluster.host import Host
from app.local_cluster.layout import ClusterError, Layout, listen
from app.local_cluster.peers import Peers
from raft_core.programs.moment import ProgramError

REPORT_S: Final = 0.1


def main() -> None:
    """Run a server until it is killed or fails."""
    folder, size, port, name, *command = sys.argv[1:]
    asyncio.run(_run(Layout(Path(folder), int(size), int(port)), name, tuple(command)))


async def _run(layout: Layout, name: str, command: tuple[str, ...]) -> None:
    try:
        await _serve(layout, name, command)
    except ProgramError as error:
        _report({"error": f"the program failed: {error.says}"})
    except ClusterError as error:
        _report({"error": str(error)})
    except OSError as error:
        _report({"error": f"cannot use {error.filename or layout.folder}: {error.strerror}"})
    # A failed server must answer no more requests, so it ends as in a crash. That ends the program too.
    os._exit(1)


async def _serve(layout: Layout, name: str, command: tuple[str, ...]) -> None:
    folder = layout.folder / name
    folder.mkdir(exist_ok=True)
    peers, clients = Peers(layout, name), listen(layout.http_port(name))
    program = Process(command, ProcessGroup(), Timeouts())
    with closing(Disk(folder / "disk.sqlite")) as disk, (folder / "stderr.log").open("a", 1, "utf-8") as log:
        host = Host(program, disk, peers.send, log)
        host.start(name, layout.names)
        config = uvicorn.Config(create_app(host, layout, name), log_level="error", lifespan="off", ws="none")
        work = host.run(), peers.run(host.deliver), uvicorn.Server(config).serve([clients]), _keep_reporting(host)
        # uvicorn returns after SIGTERM.
        done, _ = await asyncio.wait(map(asyncio.create_task, work), return_when=asyncio.FIRST_COMPLETED)
        done.pop().result()


async def _keep_reporting(host: Host) -> None:
    while True:
        _report(asdict(host.status))
        await asyncio.sleep(REPORT_S)


def _report(document: dict[str, object]) -> None:
    sys.stdout.write(json.dumps(document) + "\n")
    sys.stdout.flush()
