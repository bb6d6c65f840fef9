"""The files for containers, services and wheels agree with each other and with the guide's sizing table.

No container is built here. test_wheel.py runs the containers' commands without one.
"""

import os
import re
import shutil
import subprocess
import tomllib
from ipaddress import ip_address, ip_network

import pytest

from app.common.settings import read_settings
from tests.project.deployment import (
    COMPOSE,
    DOCKERFILE,
    EXAMPLES,
    SERVERS,
    address_of,
    environment_of,
    instruction,
    nginx_command,
)
from tests.servers import free_port
from tools.environment import ROOT

PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))
UNIT = dict(re.findall(r"^(\w+)=(.*)$", (EXAMPLES / "orbital-raft.service").read_text(encoding="utf-8"), re.MULTILINE))


def sizing_table():
    """Return the numeric cells of each row by column, and the rows by their first cell."""
    section = (ROOT / "docs/operators/hosting.md").read_text(encoding="utf-8").split("## Sizing\n")[1].split("\n## ")[0]
    head, _, *rows = [line.strip("| ").split(" | ") for line in section.splitlines() if line.startswith("|")]
    return {
        row[0]: {name.strip("`"): int(cell.removesuffix(" GB")) for name, cell in zip(head[1:], row[1:], strict=True)}
        for row in rows
    }


def row_for(file):
    [row] = [row for name, row in sizing_table().items() if file in name]
    return row


def test_the_sizing_table_matches_the_unit_and_its_settings_file():
    row, settings = row_for("orbital-raft.service"), read_settings({}, config=EXAMPLES / "orbital-raft.toml")
    assert (row["processes"], row["max_rooms"], row["max_steps"]) == (
        settings.processes,
        settings.max_rooms,
        settings.max_steps,
    )
    assert UNIT["MemoryMax"] == f"{row['memory for each process']}G"
    assert settings.max_rooms > settings.max_members, "a full class and its presenter fit"


def test_the_sizing_table_matches_the_compose_file():
    row = row_for("compose.yaml")
    settings = [read_settings(environment_of(server)) for server in SERVERS]
    assert sum(each.processes for each in settings) == row["processes"] == 2
    assert {(each.max_rooms, each.max_steps) for each in settings} == {(row["max_rooms"], row["max_steps"])}
    for server in SERVERS:
        assert server["mem_limit"] == f"{row['memory for each process']}G"
        assert server["stop_grace_period"] == f"{UNIT['TimeoutStopSec']}s"
        assert server["ulimits"]["nofile"] == int(UNIT["LimitNOFILE"])


def test_the_sizing_table_follows_from_the_measured_memory():
    measured = (ROOT / "docs/reference/performance.md").read_text(encoding="utf-8")
    steps, room_mb = re.search(r"memory of a room after ([\d,]+) steps \| (\d+) MB", measured).groups()
    server_mb = re.search(r"The server itself needs (\d+) MB", measured)[1]
    for name, row in sizing_table().items():
        assert row["max_steps"] <= int(steps.replace(",", "")), name
        assert int(server_mb) + row["max_rooms"] * int(room_mb) < row["memory for each process"] * 1000, name


def test_the_image_is_compiled_and_runs_as_an_ordinary_user():
    assert "ORBITAL_COMPILE=1 uv pip install" in DOCKERFILE
    assert set(re.search(r'"\.\[(.*?)\]"', DOCKERFILE)[1].split(",")) <= set(
        PROJECT["project"]["optional-dependencies"]
    )
    user = re.search(r"useradd --uid (\d+)", DOCKERFILE)[1]
    assert instruction("USER") == f"{user}:{user}" != "0:0"


def test_the_image_serves_the_editor_that_it_builds():
    settings = read_settings(environment_of(SERVERS[0]))
    assert f"orbital-raft site {settings.site_dir.as_posix()}\n" in DOCKERFILE
    assert settings.site_dir.is_relative_to(instruction("COPY").split()[-1])


def test_the_build_context_has_only_what_the_wheel_needs():
    lines = [line for line in (ROOT / ".dockerignore").read_text(encoding="utf-8").splitlines() if line[0] != "#"]
    needed = {
        *PROJECT["tool"]["hatch"]["build"]["targets"]["wheel"]["only-include"],
        *PROJECT["project"]["license-files"],
    }
    needed |= {PROJECT["project"]["readme"], "pyproject.toml", "tools", "requirements-dev.lock"}
    assert lines[0] == "*"
    assert {line[1:] for line in lines if line[0] == "!"} == needed


def test_only_the_proxy_is_published_and_trusted():
    services = COMPOSE["services"]
    assert [name for name, service in services.items() if "ports" in service] == ["proxy"]
    [network] = COMPOSE["networks"]["default"]["ipam"]["config"]
    assert ip_address(address_of(services["proxy"])) not in ip_network(network["ip_range"])
    for server in SERVERS:
        assert read_settings(environment_of(server)).trusted_proxies == (address_of(services["proxy"]),)


def test_compose_accepts_its_file_only_with_a_password():
    candidates = [each for each in (["docker", "compose"], ["docker-compose"]) if shutil.which(each[0])]
    found = [
        each
        for each in candidates
        if not subprocess.run([*each, "version"], capture_output=True, check=False).returncode
    ]
    if not found:
        pytest.skip("Docker Compose is not installed")
    command = [*found[0], "--file", ROOT / "compose.yaml", "--env-file", os.devnull, "config", "--quiet"]
    for password, is_valid in (("chosen", True), ("", False)):
        result = subprocess.run(
            command, env={**os.environ, "POSTGRES_PASSWORD": password}, capture_output=True, check=False
        )
        assert (result.returncode == 0) == is_valid, result.stderr


def test_no_password_is_committed():
    passwords = [
        value
        for service in COMPOSE["services"].values()
        for name, value in service.get("environment", {}).items()
        if "PASSWORD" in name
    ]
    assert len(passwords) == 3
    assert all(value.startswith("${POSTGRES_PASSWORD:?") for value in passwords)
    assert {"/.env", "/tls/"} <= set((ROOT / ".gitignore").read_text(encoding="utf-8").splitlines())


def test_nginx_accepts_the_configuration_for_one_server(tmp_path):
    config = f"events {{}}\nhttp {{\n{(EXAMPLES / 'nginx.conf').read_text(encoding='utf-8')}}}"
    replacements = {
        "listen 443": f"listen 127.0.0.1:{free_port()}",
        "/etc/ssl/lab.example.edu.pem": "tls/certificate.pem",
        "/etc/ssl/lab.example.edu.key": "tls/key.pem",
    }
    result = subprocess.run([*nginx_command(tmp_path, config, replacements), "-t"], capture_output=True, check=False)
    assert result.returncode == 0, result.stderr
