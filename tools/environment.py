"""The project's virtual environment, `.venv`, installed from a lock file with hashes.

The installer is `uv` if it exists or pip can install it, and pip otherwise. ORBITAL_INSTALLER overrides the choice.
"""

from __future__ import annotations

import csv
import hashlib
import os
import shutil
import sqlite3
import ssl
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Final, NoReturn

ROOT: Final = Path(__file__).resolve().parent.parent
LOCKS: Final[Mapping[str, str]] = {"runtime": "requirements.lock", "development": "requirements-dev.lock"}
INSTALLERS: Final = ("uv", "pip")
PIP_OPTIONS: Final = ("--quiet", "--disable-pip-version-check", "--no-input")


def stop(says: str) -> NoReturn:
    """Exit with an error message."""
    sys.exit(f"orbital-raft: {says}")


def tell(says: str) -> None:
    """Print a progress message to stderr, keeping stdout for results."""
    print(f"orbital-raft: {says}", file=sys.stderr, flush=True)


def is_offline() -> bool:
    """Return whether ORBITAL_OFFLINE forbids installing anything."""
    return "ORBITAL_OFFLINE" in os.environ


def executable(venv: Path, name: str) -> Path:
    """Return the path of a program in an environment."""
    return venv / "Scripts" / f"{name}.exe" if os.name == "nt" else venv / "bin" / name


def succeeds(command: Sequence[str | Path]) -> bool:
    """Run a command silently, and return whether it exits with 0."""
    try:
        return subprocess.run(command, capture_output=True, check=False, stdin=subprocess.DEVNULL).returncode == 0
    except OSError:
        return False


def runs(command: Sequence[str | Path], **variables: str) -> bool:
    """Run a command in the checkout with extra environment variables, and return whether it succeeds."""
    environment = {**os.environ, **variables}
    # Its output is progress, and stdout is reserved for results.
    ended = subprocess.run(command, check=False, cwd=ROOT, env=environment, stdin=subprocess.DEVNULL, stdout=sys.stderr)
    return ended.returncode == 0


@contextmanager
def locked(path: Path) -> Iterator[None]:
    """Wait for a lock between processes. SQLite has the standard library's only one that works on every system."""
    path.parent.mkdir(exist_ok=True)
    # A short timeout lets Ctrl+C through.
    with closing(sqlite3.connect(path, timeout=1)) as database:
        while not database.in_transaction:
            try:
                database.execute("BEGIN EXCLUSIVE")
            except sqlite3.OperationalError as error:
                if error.sqlite_errorcode != sqlite3.SQLITE_BUSY:
                    raise
        yield


def certificates() -> dict[str, str]:
    """Return the variables that make uv use the system's certificates, including a company's own CA, as pip does.

    The result is empty if the system has no certificate store. uv then uses its bundled certificates.
    """
    known = ssl.create_default_context().cert_store_stats()["x509_ca"]
    return {"UV_SYSTEM_CERTS": "1"} if known and "UV_SYSTEM_CERTS" not in os.environ else {}


def pinned(package: str, lock: str) -> str:
    """Return a package's requirement and hashes from a lock file."""
    lines = lock.splitlines()
    starts = [number for number, line in enumerate(lines) if line.startswith(f"{package}==")]
    if not starts:
        raise ValueError(f"{package} is not in the lock file; `make lock` writes it")
    block = [lines[starts[0]]]
    for line in lines[starts[0] + 1 :]:
        if not line.startswith(" "):
            break
        block.append(line)
    return "\n".join(block) + "\n"


class Environment:
    """The project's virtual environment. A stamp file records what is installed, to skip repeated installations."""

    def __init__(self, venv: Path = ROOT / ".venv", installer: str | None = None) -> None:
        if installer is not None and installer not in INSTALLERS:
            stop(f"ORBITAL_INSTALLER is {installer!r}; it may be {' or '.join(INSTALLERS)}, or be left out")
        self.venv = venv
        self.forced = installer
        self.python = executable(venv, "python")
        self.stamp = venv / "orbital-raft.stamp"

    def prepare(self, wanted: str) -> None:
        """Install the project with the lock file `wanted`. `development` includes `runtime`."""
        if self._is_ready(wanted):
            return
        # Another command may be installing at this moment.
        with locked(self.venv.parent / ".cache" / "install.lock"):
            if not self._is_ready(wanted):
                self._install(wanted)

    def _is_ready(self, wanted: str) -> bool:
        return self._exists() and (self._holds(wanted) or self._holds("development"))

    def _exists(self) -> bool:
        """Return whether there is an environment whose Python still starts and is new enough."""
        return (self.venv / "pyvenv.cfg").is_file() and succeeds([self.python, "-B", ROOT / "tools" / "__init__.py"])

    def _install(self, wanted: str) -> None:
        if not self._exists():
            self._create()
        if is_offline():
            if not self._noted():
                stop(f"{self.venv.name} is not set up, and ORBITAL_OFFLINE forbids installing")
            tell(f"{self.venv.name} may not match {LOCKS[wanted]}, but ORBITAL_OFFLINE forbids installing")
            return
        # Windows cannot replace orbital-raft.exe while it runs, so the project is installed only if it has changed.
        has_project = self._holds("runtime")
        # Without a stamp, the next command completes an installation that was interrupted.
        self.stamp.unlink(missing_ok=True)
        for installer in [self.forced] if self.forced else INSTALLERS:
            self._forget_incomplete_packages()
            command = self._uv() if installer == "uv" else self._pip()
            if command is not None:
                tell(f"installing what {LOCKS[wanted]} pins, with {installer}")
                if self._fill(command, wanted, has_project=has_project):
                    return
            tell(f"{installer} could not install it")
        stop("nothing is left that could install; what was tried says above why it failed")

    def install_into(self, folder: Path, requirement: str) -> bool:
        """Install a package with its dependencies into a separate folder, and return whether it succeeded."""
        command = self._pip() if self.forced == "pip" else self._uv() or self._pip()
        return command is not None and runs([*command, "--target", folder, requirement], **certificates())

    def _fill(self, command: list[str | Path], wanted: str, *, has_project: bool) -> bool:
        """Install with one installer and write the stamp. Return whether it succeeded."""
        pinned_archives = [*command, "--require-hashes", "--requirement", ROOT / LOCKS[wanted]]
        project = [*command, "--no-deps", "--no-build-isolation", "--editable", ROOT]
        if not (runs(pinned_archives, PIP_USE_PEP517="1", **certificates()) and (has_project or runs(project))):
            return False
        self.stamp.write_text(self._fingerprint(wanted) + "\n", encoding="utf-8")
        return True

    def _forget_incomplete_packages(self) -> None:
        """Remove the metadata of each package that lacks files, because installers would take it for complete."""
        packages = "Lib/site-packages" if os.name == "nt" else "lib/*/site-packages"
        for metadata in list(self.venv.glob(f"{packages}/*.dist-info")):
            record = metadata / "RECORD"
            rows = csv.reader(record.read_text(encoding="utf-8").splitlines() if record.is_file() else [])
            files = [metadata.parent / row[0] for row in rows if row and not row[0].endswith(".pyc")]
            if not files or not all(map(Path.exists, files)):
                shutil.rmtree(metadata)

    def _create(self) -> None:
        """Create the environment without pip, because Debian's Python lacks ensurepip."""
        tell(f"making an environment in {self.venv.name} with Python {sys.version.split()[0]}")
        shutil.rmtree(self.venv, ignore_errors=True)
        if not succeeds([sys.executable, "-m", "venv", "--without-pip", self.venv]):
            stop("this Python cannot make virtual environments: install its `venv` module (Debian: python3-venv)")

    def _holds(self, wanted: str) -> bool:
        return self._fingerprint(wanted) in self._noted()

    def _fingerprint(self, wanted: str) -> str:
        """Return the stamp of an installation, which depends on the lock file, pyproject.toml, Python and the path."""
        digest = hashlib.sha256()
        for file in (ROOT / LOCKS[wanted], ROOT / "pyproject.toml", self.venv / "pyvenv.cfg"):
            digest.update(file.read_bytes())
        digest.update(str(ROOT).encode())
        return f"{wanted} {digest.hexdigest()}"

    def _noted(self) -> list[str]:
        return self.stamp.read_text(encoding="utf-8").splitlines() if self.stamp.is_file() else []

    def _pip(self) -> list[str | Path] | None:
        """Return the pip command that installs into this environment."""
        return [self.python, "-m", "pip", "install", *PIP_OPTIONS] if self._has_pip() else None

    def _uv(self) -> list[str | Path] | None:
        """Return the install command for the user's uv, or for the pinned uv that pip installs into the environment."""
        own = executable(self.venv, "uv")
        arguments = ("pip", "install", "--quiet", "--python", self.python)
        for uv in (shutil.which("uv"), own):
            if uv is not None and succeeds([uv, "--version"]):
                return [uv, *arguments]
        pip = self._pip()
        if pip is None:
            return None
        with tempfile.TemporaryDirectory() as folder:
            requirement = Path(folder) / "uv.lock"
            lock = (ROOT / LOCKS["development"]).read_text(encoding="utf-8")
            requirement.write_text(pinned("uv", lock), encoding="utf-8")
            # Accept only a wheel, because building uv takes longer than uv saves.
            installed = succeeds([*pip, "--only-binary", ":all:", "--require-hashes", "--requirement", requirement])
        return [own, *arguments] if installed and succeeds([own, "--version"]) else None

    def _has_pip(self) -> bool:
        """Install pip with ensurepip or the outer pip if necessary, and return whether the environment has it."""
        outer: list[str | Path] = [sys.executable, "-m", "pip", "--python", self.python, "install", "--quiet", "pip"]
        return (
            succeeds([self.python, "-m", "pip", "--version"])
            or succeeds([self.python, "-m", "ensurepip", "--default-pip"])
            or succeeds(outer)
        )
