"""Server startup and logging."""

from __future__ import annotations

import errno
import json
import logging
import re
import socket
import subprocess
import sys
from pathlib import Path
from typing import TYPE_CHECKING

import httpx
import pytest

from app.cli import main
from app.common.http.local_network import addresses, best_first
from app.common.monitoring.logging_json import JsonFormatter
from app.common.settings import Settings
from app.common.shell import has_screen
from app.server.serving import address, join_instructions, listen, serve
from app.teaching.auth.instructor_key import Instructor
from tests.app.line import NO_CERTIFICATES

if TYPE_CHECKING:
    from tests.app.conftest import MakeSettings
    from tests.app.conftest import Serve as StartServer


@pytest.mark.parametrize(
    ("host", "url"),
    [
        ("127.0.0.1", "http://127.0.0.1:8000/"),
        ("0.0.0.0", "http://127.0.0.1:8000/"),  # noqa: S104 - only formatted, never bound
        ("::1", "http://[::1]:8000/"),
        ("::", "http://[::1]:8000/"),
        ("lab.example", "http://lab.example:8000/"),
    ],
)
def test_printed_url_is_usable_in_a_browser(host: str, url: str) -> None:
    assert address(host, 8000) == url


def test_class_mode_prints_join_instructions() -> None:
    told = join_instructions("http://192.168.1.20:8000/")
    assert told.startswith("Phones on the same network open http://192.168.1.20:8000/join\n")
    assert len(told.splitlines()) > 10
    for url in ("http://127.0.0.1:8000/", "http://[::1]:8000/"):
        assert join_instructions(url).startswith("Only this computer can reach it.")


def test_only_reachable_addresses_are_suggested() -> None:
    found = ["127.0.0.1", "169.254.3.4", "130.60.1.2", "192.168.1.20", "0.0.0.0", "192.168.1.20"]  # noqa: S104
    assert best_first(found) == ["192.168.1.20", "130.60.1.2"]
    assert not any(each.startswith("127.") for each in addresses())


def test_class_mode_listens_on_all_interfaces_unless_a_host_is_given(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["serve", "--class", "--show-settings"]) == 0
    assert re.search(r'host = "0\.0\.0\.0" +# --class', capsys.readouterr().out)
    assert main(["serve", "--class", "--host", "127.0.0.1", "--show-settings"]) == 0
    assert re.search(r'host = "127\.0\.0\.1" +# --host', capsys.readouterr().out)


@pytest.mark.slow
def test_port_in_use_is_reported(make_settings: MakeSettings, capsys: pytest.CaptureFixture[str]) -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        settings = make_settings().model_copy(update={"port": port})
        with pytest.raises(OSError, match=f"cannot listen on 127.0.0.1:{port}"):
            listen(settings)
        assert serve(settings, open_browser=False) == 2
    assert f"cannot listen on 127.0.0.1:{port}" in capsys.readouterr().err
    # The next start must still create the key, and print it.
    assert Instructor(settings.data_dir).fresh is not None


@pytest.mark.slow
def test_read_only_data_folder_names_the_option(make_settings, monkeypatch, capsys):
    def refuse(folder):
        # The tests may run as root, who can write anywhere.
        raise PermissionError(errno.EACCES, "Permission denied", str(folder))

    monkeypatch.setattr("app.server.serving.FolderLock", refuse)
    assert serve(make_settings(), open_browser=False) == 2
    assert "choose another folder with --data-dir" in capsys.readouterr().err


def test_listener_allows_asyncio_to_disable_nagle(make_settings: MakeSettings) -> None:
    with listen(make_settings()) as listener:
        # asyncio sets TCP_NODELAY only on sockets that were created with IPPROTO_TCP.
        assert listener.proto == socket.IPPROTO_TCP


def test_unusable_data_folder_is_reported(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / "file").write_text("in the way", encoding="utf-8")
    assert serve(Settings(data_dir=tmp_path / "file", port=0), open_browser=False) == 2
    assert "file" in capsys.readouterr().err


TAKES_NO_MORE = """
import resource, sys
resource.setrlimit(resource.RLIMIT_FSIZE, (10, 10))
from app.cli import main
sys.exit(main(["serve", "--port", "0", "--no-open", "--data-dir", sys.argv[1]]))
"""


@pytest.mark.slow
@pytest.mark.skipif(sys.platform == "win32", reason="limits of files are set otherwise")
def test_full_disk_at_startup_is_reported_and_leaves_no_partial_key(tmp_path: Path) -> None:
    data = tmp_path / "data"
    ended = subprocess.run(
        [sys.executable, "-c", TAKES_NO_MORE, data], check=False, capture_output=True, text=True, timeout=300
    )
    assert ended.returncode == 2
    assert f"cannot use the data folder {data}" in ended.stderr
    assert "Traceback" not in ended.stderr
    # Only the lock file remains; the partial signing key was removed.
    assert [path.name for path in data.iterdir()] == ["server.lock"]


def test_screen_is_detected_from_the_environment(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "platform", "linux")
    monkeypatch.delenv("DISPLAY", raising=False)
    monkeypatch.delenv("WAYLAND_DISPLAY", raising=False)
    assert not has_screen()
    monkeypatch.setenv("DISPLAY", ":0")
    assert has_screen()


def test_log_records_are_formatted_as_json() -> None:
    record = logging.LogRecord("orbital.room", logging.WARNING, __file__, 1, "%s ended", ("room",), None)
    record.room = "r1"
    line = json.loads(JsonFormatter().format(record))
    assert line["level"] == "warning"
    assert (line["message"], line["room"], line["logger"]) == ("room ended", "r1", "orbital.room")
    assert line["time"].endswith("+00:00")


def test_exception_is_logged_with_its_traceback() -> None:
    try:
        raise ZeroDivisionError("by zero")
    except ZeroDivisionError:
        record = logging.LogRecord("orbital", logging.ERROR, __file__, 1, "fault", (), sys.exc_info())
    assert "ZeroDivisionError: by zero" in json.loads(JsonFormatter().format(record))["traceback"]


def test_room_keys_are_not_logged(serve: StartServer, caplog: pytest.LogCaptureFixture) -> None:
    with caplog.at_level(logging.DEBUG, logger="orbital"):
        served = serve()
        seat = served.open_room()
        httpx.get(
            f"{served.http}/api/rooms/{seat['room']}/script?key={seat['control']}", verify=NO_CERTIFICATES, timeout=120
        )
        served.join(seat).until("keyframe")
    written = [JsonFormatter().format(record) for record in caplog.records if record.name.startswith("orbital")]
    assert [line for line in written if f"/api/rooms/{seat['room']}/script" in line]
    assert not [line for line in written if seat["control"] in line or seat["watch"] in line]
