"""Setting up the environment with uv and with pip."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Final

import pytest

from tests.project.test_platforms import python_3_10  # noqa: F401 - fixture
from tools import browser, conda, environment, packages
from tools import lock as locks
from tools.__main__ import install_programs
from tools.environment import INSTALLERS, LOCKS, ROOT, Environment

CHECKOUT: Final = (
    "app",
    "raft_core",
    "static",
    "templates",
    "locales",
    "lessons",
    "tools",
    "pyproject.toml",
    "README.md",
    "LICENSE",
)
BUILDERS: Final = ("hatchling", "packaging", "pathspec", "pluggy", "tomlkit", "trove-classifiers")
PREPARE: Final = "from tools.environment import Environment; Environment(installer={!r}).prepare('runtime')"


@pytest.fixture
def clone(tmp_path: Path) -> Path:
    """Copy the checkout without its environment."""
    for name in (*CHECKOUT, *LOCKS.values()):
        copy = shutil.copytree if (ROOT / name).is_dir() else shutil.copy2
        copy(ROOT / name, tmp_path / name)
    return tmp_path


@pytest.mark.slow
@pytest.mark.skipif("ORBITAL_OFFLINE" in os.environ, reason="ORBITAL_OFFLINE is set: no packages can be had")
@pytest.mark.parametrize("installer", INSTALLERS)
def test_environment_is_installed_only_once(clone: Path, installer: str) -> None:
    # Remove uv from the search path, so that pip installs the pinned version.
    bare = {name: value for name, value in os.environ.items() if not name.startswith("UV_")} | {"PATH": os.defpath}
    if installer == "pip":
        # Both installers get the same archives and pip is slow, so it installs only the project and its build backend.
        lock = (clone / LOCKS["runtime"]).read_text(encoding="utf-8")
        builders = "".join(environment.pinned(name, lock) for name in BUILDERS)
        (clone / LOCKS["runtime"]).write_text(builders, encoding="utf-8")
    command = [sys.executable, "-c", PREPARE.format(installer)]

    first = subprocess.run(command, cwd=clone, env=bare, capture_output=True, text=True, check=False)
    assert first.returncode == 0, first.stderr
    assert f"with {installer}" in first.stderr

    second = subprocess.run(command, cwd=clone, env=bare, capture_output=True, text=True, check=False)
    assert (second.returncode, second.stderr) == (0, "")

    own = environment.executable(clone / ".venv", "python")
    where = [str(own), "-c", "import app.common.data; print(app.common.data.data_folder('static'))"]
    assert subprocess.check_output(where, cwd="/", env=bare, text=True).strip() == str(clone / "static")

    if installer == "uv":
        # An interruption leaves no stamp, and may leave a package half removed.
        Environment(clone / ".venv").stamp.unlink()
        module = next((clone / ".venv").rglob("segno/__init__.py"))
        module.unlink()
        subprocess.run(command, cwd=clone, env=bare, check=True)
        assert module.exists()


@pytest.fixture
def installations(monkeypatch):
    """Return the commands that an installer would have run."""
    ran = []
    monkeypatch.delenv("ORBITAL_OFFLINE", raising=False)
    monkeypatch.setattr(Environment, "_uv", lambda _: ["uv"])
    monkeypatch.setattr(environment, "runs", lambda command, **_: ran.append(command) or True)
    return ran


def test_installing_for_the_tests_leaves_the_running_project_alone(installations, tmp_path):
    for wanted in ("runtime", "development", "runtime"):
        Environment(tmp_path / "venv").prepare(wanted)
    assert [command[-1] for command in installations] == [ROOT / LOCKS["runtime"], ROOT, ROOT / LOCKS["development"]]


def test_an_environment_with_an_older_python_is_replaced(installations, tmp_path, python_3_10):  # noqa: F811
    venv = Environment(tmp_path / "venv")
    subprocess.run([python_3_10, "-m", "venv", "--without-pip", venv.venv], check=True)
    venv.prepare("runtime")
    version = subprocess.check_output([venv.python, "-c", "import sys; print(sys.version)"], text=True)
    assert version.strip() == sys.version


def test_a_failed_installation_is_repeated_by_the_next_command(installations, tmp_path, monkeypatch):
    venv = Environment(tmp_path / "venv", "uv")
    venv.prepare("runtime")
    with monkeypatch.context() as patch:
        patch.setattr(environment, "runs", lambda *_, **__: False)
        with pytest.raises(SystemExit):
            venv.prepare("development")
    venv.prepare("runtime")
    assert installations[2:] == installations[:2]


@pytest.mark.slow
@pytest.mark.skipif("ORBITAL_OFFLINE" in os.environ, reason="ORBITAL_OFFLINE is set: no packages can be had")
def test_the_lock_has_wheels_for_every_platform(tmp_path):
    for platform in locks.PLATFORMS:
        assert locks.has_wheels(Environment(), ROOT / LOCKS["development"], platform, locks.PYTHON), platform
    (tmp_path / "newer.lock").write_text("cryptography==51.0.1")
    assert not locks.has_wheels(Environment(), tmp_path / "newer.lock", "x86_64-apple-darwin", locks.PYTHON)


@pytest.fixture
def bare_machine(monkeypatch):
    """Pretend to be root on Debian with no test program installed, and return the commands that are attempted."""
    attempted = []
    for module in (packages, browser, conda):
        monkeypatch.setattr(module, "attempt", lambda *command: attempted.append(command) or True)
    monkeypatch.setattr(shutil, "which", lambda name, **_: name if name in ("apt-get", "micromamba") else None)
    monkeypatch.setattr(browser, "_is_ready", lambda *_: False)
    monkeypatch.setattr(browser, "succeeds", lambda _: False)
    monkeypatch.setattr(sys, "platform", "linux")
    monkeypatch.setattr(os, "geteuid", lambda: 0, raising=False)
    monkeypatch.delenv("ORBITAL_OFFLINE", raising=False)
    return attempted


def test_system_packages_are_named_before_they_are_installed(bare_machine, monkeypatch):
    monkeypatch.setattr(packages, "tell", bare_machine.append)
    install_programs(Environment())
    notice, _, installation = [each for each in bare_machine if "micromamba" not in each][:3]
    assert all(package in notice and package in installation for package in packages.PROGRAMS.values())


def test_nothing_is_installed_offline(bare_machine, monkeypatch, tmp_path):
    monkeypatch.setenv("ORBITAL_OFFLINE", "1")
    install_programs(Environment())
    assert bare_machine == []
    with pytest.raises(SystemExit, match="ORBITAL_OFFLINE"):
        Environment(tmp_path / "venv").prepare("runtime")


def test_unknown_installer_error_lists_the_valid_ones() -> None:
    with pytest.raises(SystemExit, match=r"conda.*uv or pip"):
        Environment(installer="conda")


def test_pinned_returns_the_block_of_one_package() -> None:
    block = "uv==2 ; python_version > '3' \\\n    --hash=sha256:2 \\\n    --hash=sha256:3\n"
    lock = f"# made by\nuvicorn==1 \\\n    --hash=sha256:1\n{block}x==3\n"
    assert environment.pinned("uv", lock) == block
    with pytest.raises(ValueError, match="deno is not in the lock file"):
        environment.pinned("deno", lock)


def test_configured_chromium_is_the_only_candidate(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("ORBITAL_CHROMIUM", str(tmp_path / "none"))
    assert browser.find() is None
    monkeypatch.setenv("ORBITAL_CHROMIUM", sys.executable)
    assert browser.find() == Path(sys.executable)
