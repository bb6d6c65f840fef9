"""Behaviour on other systems, as far as Linux can show it."""

import socket
import subprocess
import sys
from contextlib import closing

import pytest

from app.journal.store import connect
from app.own_raft.live import GuestProgram
from app.server import listen
from app.settings import Settings

WITHOUT_UNIX = """
import sys
sys.modules.update(dict.fromkeys(["fcntl", "termios", "resource", "pwd", "grp"]))
import asyncio, os, signal, types, uvicorn, app.journal
del os.killpg, os.fchmod, signal.SIGKILL, signal.SIGALRM
# The folder lock picks its implementation on import.
sys.modules["msvcrt"] = types.ModuleType("msvcrt")
platform, sys.platform = sys.platform, "win32"
import app.journal.lock
sys.platform = platform
del sys.modules["msvcrt"]
import app.cli, app.grading.package, app.server
app.server.allow_many_connections()
app.server.configure(app.server.Settings(data_dir=sys.argv[1]))
"""


@pytest.mark.slow
def test_application_is_created_without_unix_modules(tmp_path) -> None:
    command = [sys.executable, "-c", WITHOUT_UNIX, str(tmp_path)]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stderr


def test_running_a_program_on_windows_asks_for_wsl(monkeypatch) -> None:
    monkeypatch.setattr(sys, "platform", "win32")
    with pytest.raises(OSError, match="use WSL"):
        GuestProgram(("true",)).processes()


def test_port_is_not_shared_on_windows(monkeypatch) -> None:
    monkeypatch.setattr(sys, "platform", "win32")
    with listen(Settings(port=0)) as listener:
        assert not listener.getsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR)


def test_journal_flushes_the_drive_cache(tmp_path) -> None:
    with closing(connect(tmp_path / "journal.sqlite")) as connection:
        assert connection.execute("PRAGMA fullfsync").fetchone() == (1,)
