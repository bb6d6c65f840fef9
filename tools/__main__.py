"""The commands of the Makefile, for `python3 -m tools COMMAND`."""

from __future__ import annotations

import argparse
import os
import shutil
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Final

from tools import browser, checks, conda, lock, packages
from tools.environment import ROOT, Environment, is_offline, stop

COMMANDS: Final = {
    "run": "start the lab on 127.0.0.1:8000, in a browser where there is a screen",
    "site": "write the lab as a static site, into build/site or the given folder",
    "test": "run the linters, the fast tests and a browser test of the main pages",
    "test-all": "run every test, also those that CI leaves out, after installing the packages that they need",
    "test-windows": "run the fast tests, a lesson and a student's Raft with a Windows Python under Wine",
    "check": "run the checks alone: lint, format, types, layers, JavaScript",
    "legibility": "play random runs in the sandbox, and list the texts that cannot be read",
    "mutate": "change the protocol in many small ways, and list the changes that no test notices",
    "mutate-rafts": "put faults into Rafts of many designs, and count how many `orbital-raft test` finds and explains",
    "explore-rules": "run the explorer against every combination of the rules that Invent Raft accepts",
    "install": "set up the development environment; with --all, also the programs that test-all needs",
    "compile": "compile the simulator with mypyc, into build/compiled",
    "try-image": "build the Dockerfile's image with Buildah, as root, and use it in a browser",
    "bench": "measure the simulator, and print a table",
    "bench-lab": "measure the lab in a real browser, and print a table",
    "bench-load": "measure the server with hundreds of viewers, and print a table",
    "compare-etcd": "cause incidents in a real etcd on loopback and in the simulator, and print a table",
    "frame-types": "generate the browser's types and shared constants from the Python code",
    "manual": "generate the tables of variants, settings and routes in the docs",
    "translations": "update the PO catalogues, and list missing and outdated translations",
    "screenshot": "take the screenshots in the docs again",
    "lock": "write the lock files after a change of pyproject.toml",
    "upgrade": "write the lock files with the newest versions",
    "clean": "remove the environment and everything that was built or cached",
}
SITE: Final = "build/site"
PASSED_ON: Final = {"run": ("serve",), "site": ("site", SITE), "bench": ("bench",)}
"""The commands that start `orbital-raft`, with its subcommand and default arguments."""
MODULES: Final = {
    "bench-load": "bench.load",
    "compare-etcd": "etcd_comparison",
    "explore-rules": "accepted_rules",
    "frame-types": "frame_types",
    "manual": "manual",
    "mutate-rafts": "raft_mutation",
    "translations": "translations",
}
"""The commands that only start a module of this package."""
LONG_WALK: Final = ("tests/browser/cluster/test_moving_frames.py", "--walk-seed=0", "-n0", "-s")
IMAGE_TEST: Final = ("tests/browser/test_image.py", "-n0", "-s")
COSMIC_RAY: Final = "cosmic-ray==8.9.0"
TOOLS: Final = ("cache", "hypothesis", "import_linter_cache", "mypy_cache", "pytest_cache", "ruff_cache")
REMOVED: Final = (".venv", "build", "dist", *(f".{tool}" for tool in TOOLS))


def main(arguments: list[str]) -> int:
    """Run one command. The remaining arguments are passed to the program that it starts."""
    listing = "\n".join(f"  {name:14}{says}" for name, says in COMMANDS.items())
    parser = argparse.ArgumentParser(
        "python3 -m tools", epilog=f"commands:\n{listing}", formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("command", choices=COMMANDS, metavar="COMMAND")
    known, rest = parser.parse_known_args(arguments)
    os.chdir(ROOT)
    if known.command == "clean":
        return clean()
    environment = Environment(installer=os.environ.get("ORBITAL_INSTALLER") or None)
    environment.prepare("runtime" if known.command in ("run", "site") else "development")
    match known.command:
        case "run" | "site" | "bench":
            return pass_on(environment, known.command, rest)
        case "install" if "--all" in rest:
            install_programs(environment)
        case "test" | "test-all" | "legibility":
            selection = LONG_WALK if known.command == "legibility" else ()
            return test(environment, [*selection, *rest], everything=known.command == "test-all")
        case "try-image":
            packages.install(*(name for name in packages.missing() if name in ("buildah", "debootstrap")))
            return test(environment, [*IMAGE_TEST, *rest], everything=False)
        case "test-windows":
            return start(environment.python, "-m", "pytest", "tests/windows", "-v", "-s", *rest)
        case "check":
            return min(1, checks.run_all(environment))
        case "mutate":
            return mutate(environment, rest)
        case "compile":
            return start(environment.python, "-m", "tools.compilation", "build/compiled", *rest)
        case "bench-lab":
            browser.need(environment)
            chromium = browser.find(environment.python)
            if chromium is None:
                stop("measuring the lab needs Chromium or Chrome; ORBITAL_CHROMIUM names one that is not on the path")
            return start(environment.python, "-m", "tools.bench.lab", "--chromium", str(chromium), *rest)
        case command if command in MODULES:
            return start(environment.python, "-m", f"tools.{MODULES[command]}", *rest)
        case "screenshot":
            browser.need(environment)
            return start(environment.python, "-m", "tools.screenshot", *rest)
        case "lock" | "upgrade":
            lock.write(environment, upgrade=known.command == "upgrade")
    return 0


def test(environment: Environment, arguments: list[str], *, everything: bool) -> int:
    """Install the programs that the chosen tests need, and start pytest."""
    if everything or "--two-servers" in arguments:
        install_programs(environment)
    elif "--quick" not in arguments:
        browser.need(environment, windowless=True)
    # Without cached bytecode, each worker would compile what pytest's main process has just compiled.
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
    # Tests read and write text without naming an encoding, and that of Windows is not UTF-8.
    os.environ["PYTHONUTF8"] = "1"
    # Later options take precedence, so `-n 0` runs the tests serially.
    options = ["-n", "auto", "--dist", "worksteal", "--durations", "20", *([] if everything else ["--short"])]
    return start(environment.python, "-m", "pytest", *options, *arguments)


def mutate(environment: Environment, arguments: list[str]) -> int:
    """Install Cosmic Ray outside the environment, because nothing else needs its many dependencies, and start it."""
    folder = ROOT / "build" / COSMIC_RAY.replace("==", "-")
    if not folder.exists() and (is_offline() or not environment.install_into(folder, COSMIC_RAY)):
        stop(f"{COSMIC_RAY} could not be installed")
    os.environ["PYTHONPATH"] = str(folder)
    return start(environment.python, "-m", "tools.mutation", *arguments)


def install_programs(environment: Environment) -> None:
    """Install the browsers, servers and compilers of the whole suite, as far as this user can."""
    # The two package managers spend most of their time waiting for downloads.
    with ThreadPoolExecutor(1) as thread:
        from_conda = thread.submit(conda.install_missing)
        packages.install(*packages.missing())
        browser.need(environment, windowless=True)
        from_conda.result()


def pass_on(environment: Environment, name: str, arguments: list[str]) -> int:
    """Start `orbital-raft` for one of the commands in `PASSED_ON`."""
    if name == "run":
        offer_editor(ROOT / SITE)
    command, *defaults = PASSED_ON[name]
    return start(environment.python, "-m", "app.cli", command, *(arguments or defaults))


def offer_editor(site: Path) -> None:
    """Have the server prepare the editor. Where downloads are forbidden, offer that of a built site, if any."""
    if not is_offline():
        os.environ.setdefault("ORBITAL_EDITOR", "true")
    elif (site / "orbital-raft-site.json").is_file():
        os.environ.setdefault("ORBITAL_SITE_DIR", str(site))


def start(program: Path, *arguments: str) -> int:
    """Replace this process with another program, which then receives signals and sets the exit code."""
    command = [str(program), *arguments]
    if os.name == "posix":
        os.execv(program, command)
    # Windows cannot replace a process. The program gets Ctrl+C too, and needs time to shut down.
    signal.signal(signal.SIGINT, lambda *_: None)
    return subprocess.call(command)


def clean() -> int:
    """Remove the environment, build results and caches."""
    for name in REMOVED:
        shutil.rmtree(ROOT / name, ignore_errors=True)
    for cache in ROOT.rglob("__pycache__"):
        shutil.rmtree(cache, ignore_errors=True)
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
