"""The folder of `orbital-raft cluster`."""

from __future__ import annotations

import sqlite3
import subprocess
import time
from contextlib import closing
from pathlib import Path
from typing import IO, cast

import httpx

from app.local_cluster.host import SNAPSHOT_EVERY
from tools.golden_data.exports import COMMAND


def run_cluster(folder: Path) -> dict[str, str | None]:
    """Write to the built-in Raft before and after its first snapshot. Return the confirmed values by key."""
    command = [*COMMAND, "cluster", "--port", "0", "--data", str(folder)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        try:
            example = next(line for line in cast("IO[str]", process.stdout) if "curl" in line)
            with httpx.Client(base_url=example.split()[-1].rpartition("/")[0], follow_redirects=True) as client:
                values = _write(client)
        finally:
            process.communicate("quit\n")
    for disk in folder.glob("*/disk.sqlite"):
        # Closing a database moves its write-ahead log, which is far larger, into the file.
        with closing(sqlite3.connect(disk)) as database:
            database.execute("SELECT COUNT(*) FROM disk")
    return values


def _write(client: httpx.Client) -> dict[str, str | None]:
    def send(method: str, key: str, value: str = "") -> httpx.Response:
        # A server that knows no leader has done nothing.
        while (response := client.request(method, key, content=value)).status_code == httpx.codes.SERVICE_UNAVAILABLE:
            time.sleep(0.1)
        return response.raise_for_status()

    for key in ("in-snapshot", "appended", "deleted"):
        send("PUT", key, "héllo")
    for number in range(SNAPSHOT_EVERY):
        send("PUT", "counter", str(number))
    send("PUT", "in-log", "later")
    send("PATCH", "appended", " again")
    send("DELETE", "deleted")
    kept = {key: send("GET", key).text.removesuffix("\n") for key in ("in-snapshot", "appended", "counter", "in-log")}
    return {**kept, "deleted": None}
