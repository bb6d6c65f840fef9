"""An installed wheel contains the data folders and runs the server."""

from __future__ import annotations

import os
import socket
import ssl
import subprocess
import sys
import sysconfig
import time
import venv
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Final

import httpx
import pytest

from app.common.data import FOLDERS, data_folder
from tests.project import deployment
from tests.servers import free_port, is_listening
from tools.environment import ROOT, Environment, executable

START_SECONDS: Final = 120


@pytest.fixture(scope="module")
def installed(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Install this checkout's wheel into an environment that borrows its dependencies from the test environment."""
    folder = tmp_path_factory.mktemp("wheel")
    uv = str(executable(Environment().venv, "uv"))
    build = [
        "build",
        "--wheel",
        "--no-build-isolation",
        "--python",
        sys.executable,
        "--out-dir",
        str(folder),
        str(ROOT),
    ]
    said = subprocess.run([uv, *build], check=False, capture_output=True, text=True)
    assert said.returncode == 0, said.stderr
    (wheel,) = folder.glob("*.whl")
    fresh = folder / "venv"
    venv.create(fresh, with_pip=False)
    python = str(executable(fresh, "python"))
    install = ["pip", "install", "--no-deps", "--offline", "--python", python, str(wheel)]
    said = subprocess.run([uv, *install], check=False, capture_output=True, text=True)
    assert said.returncode == 0, said.stderr
    site = subprocess.check_output([python, "-c", "import sysconfig; print(sysconfig.get_path('purelib'))"], text=True)
    # Python searches a folder listed in a .pth file, but ignores that folder's own .pth files, including the
    # checkout's.
    (Path(site.strip()) / "lent.pth").write_text(sysconfig.get_path("purelib"), encoding="utf-8")
    return fresh


@pytest.mark.slow
def test_wheel_contains_every_data_file(installed: Path) -> None:
    code = "import app.common.data as d; print(*[d.data_folder(n) for n in d.FOLDERS], sep='\\n')"
    said = subprocess.check_output([executable(installed, "python"), "-c", code], cwd=installed, text=True)
    for name, place in zip(FOLDERS, map(Path, said.splitlines()), strict=True):
        assert place.is_relative_to(installed)
        ours, theirs = (
            {p.relative_to(top) for p in top.rglob("*") if p.is_file()} for top in (data_folder(name), place)
        )
        assert ours == theirs
        assert ours


@pytest.mark.slow
def test_the_wheel_declares_the_types_of_the_core(installed: Path) -> None:
    [marker] = installed.rglob("raft_core/py.typed")
    assert marker.with_name("__init__.pyi").is_file()


@pytest.mark.slow
def test_installed_wheel_serves_the_lab(installed: Path, tmp_path: Path) -> None:
    with serving(installed, tmp_path) as address:
        for path in ("/", "/lab", "/reference", "/static/js/lab/main.js"):
            assert httpx.get(address + path, timeout=120).status_code == 200, path


@pytest.mark.slow
def test_the_services_of_the_compose_file_work_without_containers(
    installed: Path, database: str, tmp_path: Path
) -> None:
    """Only addresses and folders differ from compose.yaml. The wheel is not compiled, and no editor is built."""
    program, *arguments = deployment.command_of("ENTRYPOINT") + deployment.command_of("CMD")
    python, *health_check = deployment.command_of("HEALTHCHECK")
    https, health = free_port(), free_port()
    replacements = {"listen 443": f"listen 127.0.0.1:{https}", "127.0.0.1:8080": f"127.0.0.1:{health}"}
    log = tmp_path / "log"
    with ExitStack() as stack:
        output = stack.enter_context(log.open("ab"))

        def start(command, variables=None):
            process = subprocess.Popen(command, cwd=tmp_path, env=variables, stdout=output, stderr=output)
            stack.enter_context(process)
            stack.callback(process.terminate)
            return process

        def wait_for(process, port):
            deadline = time.monotonic() + START_SECONDS
            while not (is_listening(port) and answers(f"http://127.0.0.1:{port}/readyz")):
                assert process.poll() is None, log.read_text(encoding="utf-8")
                assert time.monotonic() < deadline, log.read_text(encoding="utf-8")
                time.sleep(0.1)

        def is_healthy(variables):
            command = [executable(installed, python), *health_check]
            return subprocess.run(command, env=variables, capture_output=True, check=False).returncode == 0

        servers = []
        for service in deployment.SERVERS:
            port, variables = free_port(), deployment.environment_of(service)
            replacements[f"{deployment.address_of(service)}:{variables['ORBITAL_PORT']}"] = f"127.0.0.1:{port}"
            del variables["ORBITAL_SITE_DIR"]
            variables |= {
                "PATH": os.defpath,
                "ORBITAL_HOST": "127.0.0.1",
                "ORBITAL_PORT": str(port),
                "ORBITAL_TRUSTED_PROXIES": "127.0.0.1",
                "ORBITAL_DATABASE": database,
                "ORBITAL_DATA_DIR": str(tmp_path / str(port)),
                # A lease must not expire because the machine is busy.
                "ORBITAL_LEASE_SECONDS": str(START_SECONDS),
            }
            servers.append((start([executable(installed, program), *arguments], variables), port, variables))
        for process, port, variables in servers:
            wait_for(process, port)
            assert is_healthy(variables)
        assert log.read_text(encoding="utf-8").count("The instructor key is") == 1

        config = (deployment.EXAMPLES / "load-balancer.conf").read_text(encoding="utf-8")
        wait_for(start(deployment.nginx_command(tmp_path, config, replacements)), health)
        origin, trust = (
            f"https://127.0.0.1:{https}",
            ssl.create_default_context(cafile=tmp_path / "tls/certificate.pem"),
        )
        client = httpx.Client(base_url=origin, headers={"Origin": origin}, verify=trust, timeout=120, trust_env=False)
        stack.enter_context(client)
        assert client.get("/metrics").status_code == 404
        rooms = [client.post("/api/rooms", json={}).raise_for_status().json() for _ in servers]

        process, _, variables = servers[0]
        process.terminate()
        process.wait(START_SECONDS)
        assert not is_healthy(variables)
        for room in rooms:
            assert client.get(f"/api/rooms/{room['room']}", params={"key": room["control"]}).json()["role"] == "control"
    assert rooms[0]["control"] not in (tmp_path / "access.log").read_text(encoding="utf-8")


@contextmanager
def serving(installed: Path, folder: Path) -> Iterator[str]:
    """Run the installed wheel's server outside the checkout, and yield its URL."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = probe.getsockname()[1]
    address = f"http://127.0.0.1:{port}"
    options = ["--port", str(port), "--data-dir", str(folder / "kept"), "--no-open"]
    log = folder / "server.log"
    with log.open("w", encoding="utf-8") as output:
        server = subprocess.Popen(
            [executable(installed, "orbital-raft"), "serve", *options],
            cwd=folder,
            stdout=output,
            stderr=subprocess.STDOUT,
        )
        try:
            deadline = time.monotonic() + START_SECONDS
            while not answers(f"{address}/healthz"):
                assert server.poll() is None, log.read_text(encoding="utf-8")
                assert time.monotonic() < deadline, f"no answer in {START_SECONDS} s: {log.read_text(encoding='utf-8')}"
                time.sleep(0.1)
            yield address
        finally:
            server.terminate()
            server.wait(timeout=120)


def answers(address: str) -> bool:
    try:
        return httpx.get(address, timeout=START_SECONDS).is_success
    except httpx.TransportError:
        return False
