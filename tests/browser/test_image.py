"""Tests of the image that the Dockerfile builds. `make try-image` runs this file.

Buildah builds and runs it in a chroot, so it needs root, but no container engine and no registry of images. Debian 12
with conda-forge's Python stands in for the base image.
"""

import os
import re
import shutil
import ssl
import subprocess
from pathlib import Path

import pytest

from app.cli import main
from tests.browser.round_player import ROUNDS, RoundPlayer
from tests.browser.site import READY
from tests.project.deployment import command_of
from tests.servers import require
from tools.environment import ROOT
from tools.lock import PYTHON

BASE = f"docker.io/library/python:{PYTHON}-slim"
CERTIFICATES = "etc/ssl/host.pem"
SCRIPT = ROOT / "tests" / "scenarios" / "figure_7.raft"
IS_COMPILED = "from raft_core.sim import world; assert not world.__file__.endswith('.py')"


def output(*command):
    return subprocess.check_output(command, text=True).strip()


def build_base(buildah):
    """Store a minimal Debian with Python under the name of the official image."""
    container = output(*buildah, "from", "scratch")
    root = Path(output(*buildah, "mount", container))
    output(require("debootstrap"), "--variant=minbase", "--include=ca-certificates", "bookworm", root)
    place = ("--prefix", root / "opt/python", "--relocate-prefix", "/opt/python", "--always-copy")
    output(require("micromamba"), "create", "-y", "-q", *place, "-c", "conda-forge", f"python={PYTHON}", "pip")
    variables = ["--env=PATH=/opt/python/bin:/usr/sbin:/usr/bin:/sbin:/bin", "--env=LANG=C.UTF-8"]
    # Downloads trust the same authorities as the host, which may be behind a proxy.
    if authorities := ssl.get_default_verify_paths().cafile:
        shutil.copy(authorities, root / CERTIFICATES)
        variables += [f"--env={name}=/{CERTIFICATES}" for name in ("SSL_CERT_FILE", "PIP_CERT", "DENO_CERT")]
    output(*buildah, "config", *variables, container)
    output(*buildah, "commit", "--quiet", "--rm", "--format=docker", container, BASE)


@pytest.fixture
def in_container(tmp_path):
    """Build the image, and yield the command that runs a program in a container of it."""
    if os.geteuid() != 0:
        pytest.skip("THE IMAGE IS NOT TESTED: only root can build it in a chroot")
    store = tmp_path / "store"
    buildah = [require("buildah"), f"--root={store}", f"--runroot={tmp_path / 'run'}", "--storage-driver=vfs"]
    try:
        build_base(buildah)
        options = ["--format=docker", "--isolation=chroot", "--pull-never", "--tag=orbital-raft"]
        subprocess.run([*buildah, "bud", *options, ROOT], check=True)
        container = output(*buildah, "from", "--pull-never", "orbital-raft")
        # A chroot shares the host's network.
        local = ["--env=ORBITAL_HOST=127.0.0.1", "--env=ORBITAL_PORT=0"]
        yield [*buildah, "run", "--isolation=chroot", "--terminal=false", *local, container, "--"]
    finally:
        # The layers take gigabytes, and pytest keeps its latest folders.
        shutil.rmtree(store, ignore_errors=True)


@pytest.mark.slow
@pytest.mark.exhaustive
@pytest.mark.timeout(7_200)
def test_the_image_serves_a_lesson_and_the_editor_and_verifies_a_plain_trace(in_container, browser, tmp_path):
    program, trace = [*in_container, *command_of("ENTRYPOINT")], tmp_path / "plain.trace.jsonl"
    assert output(*in_container, "id", "-u") == "10001"
    output(*in_container, "python", "-c", IS_COMPILED)
    assert main(["run", str(SCRIPT), "--trace", str(trace)]) == 0
    subprocess.run([*in_container, "sh", "-c", f"cat > {trace.name}"], input=trace.read_bytes(), check=True)
    output(*program, "verify", trace.name)

    with subprocess.Popen([*program, *command_of("CMD")], stdout=subprocess.PIPE, text=True) as server:
        try:
            url, port = re.search(r"(http://127\.0\.0\.1:(\d+))", server.stdout.readline()).groups()
            with browser.new_context(reduced_motion="reduce") as context:
                context.set_default_timeout(120_000)
                player = RoundPlayer(page := context.new_page(), f"{url}/lab", ROUNDS[0])
                player.set_the_scene()
                player.attack_by_the_solution()
                player.go_to_the_repair()
                player.finish()
                page.goto(f"{url}/own-raft")
                page.wait_for_selector(READY)
            output(*in_container, "env", f"ORBITAL_PORT={port}", *command_of("HEALTHCHECK"))
        finally:
            server.terminate()
