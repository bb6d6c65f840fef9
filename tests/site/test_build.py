"""The site's lock files and workflow, and what its command and a server refuse. tests/browser builds the site."""

import json
import subprocess
from hashlib import sha256

import pytest

from app.cli import main
from app.common.archives import write_archive
from app.common.site import MANIFEST, SERVICE_WORKER
from app.site.build import folder, packages
from tests.servers import not_installed
from tools.conda import find_actionlint
from tools.environment import ROOT
from tools.lock import site_locks


def test_the_lock_files_are_current_and_pin_every_download():
    for file, text in site_locks().items():
        assert (ROOT / file).read_text(encoding="utf-8") == text, "run `make lock`"
    text = (packages.BROWSER / "deno.lock").read_text(encoding="utf-8")
    assert "://" not in text
    assert all(package["integrity"].startswith("sha512-") for package in json.loads(text)["npm"].values())


@pytest.mark.slow
@pytest.mark.parametrize("workflow", ["docs/operators/examples/pages.yml", ".github/workflows/ci.yml"])
def test_the_workflow_passes_actionlint(workflow):
    program = find_actionlint() or pytest.skip(not_installed("actionlint"))
    linted = subprocess.run([program, ROOT / workflow], capture_output=True, text=True, check=False)
    assert (linted.returncode, linted.stdout) == (0, "")


def test_a_folder_with_other_files_is_refused(tmp_path, capsys):
    (tmp_path / "thesis.tex").write_text("mine")
    assert main(["site", str(tmp_path)]) == 2
    assert "neither empty nor a site" in capsys.readouterr().err
    assert [path.name for path in tmp_path.iterdir()] == ["thesis.tex"]


@pytest.mark.slow
def test_a_failed_download_is_reported_and_not_cached(tmp_path, capsys, monkeypatch):
    monkeypatch.setattr(packages, "_find_pip", lambda: ["sh", "-c", "echo hashes do not match >&2; exit 1"])
    assert main(["site", str(tmp_path / "out"), "--cache", str(tmp_path / "cache")]) == 2
    assert "pip failed:\nhashes do not match" in capsys.readouterr().err
    assert [path.name for path in tmp_path.rglob("*")] == ["cache"]


def test_a_new_build_replaces_only_its_own_files(tmp_path, monkeypatch):
    async def render(version, minify):
        return {"index.html": version.encode()}

    monkeypatch.setattr(folder, "render_site", render)
    monkeypatch.setattr(folder, "build_runtime", lambda lab, _: lab)
    for version in (b"1", b"2"):
        monkeypatch.setattr(folder, "collect_lab", lambda _, version=version: {"lab": version})
        assert main(["site", str(tmp_path)]) == 0
        (tmp_path / "CNAME").touch()
    assert [path.read_bytes() for path in tmp_path.glob("python/*/lab")] == [b"2"]
    assert {path.name for path in tmp_path.iterdir()} == {
        ".nojekyll",
        "CNAME",
        "index.html",
        MANIFEST,
        SERVICE_WORKER,
        "python",
    }


def test_the_version_changes_with_any_built_file(tmp_path, monkeypatch):
    def build(brief):
        async def render(version, minify):
            return {"own-raft.html": f"{brief} {version}".encode()}

        monkeypatch.setattr(folder, "render_site", render)
        assert main(["site", str(tmp_path)]) == 0
        version = json.loads((tmp_path / MANIFEST).read_bytes())["build"]
        assert (tmp_path / "own-raft.html").read_text() == f"{brief} {version}"
        assert f"python/v-{version}/lab" in (tmp_path / SERVICE_WORKER).read_text()
        return version

    monkeypatch.setattr(folder, "collect_lab", lambda _: {"lab": b""})
    monkeypatch.setattr(folder, "build_runtime", lambda lab, _: lab)
    assert build("brief") == build("brief") != build("corrected brief")


@pytest.mark.slow
def test_a_server_refuses_a_folder_without_a_site(tmp_path, capsys):
    assert main(["serve", "--port", "0", "--no-open", "--data-dir", str(tmp_path), "--site-dir", str(tmp_path)]) == 2
    assert "has no site" in capsys.readouterr().err


@pytest.mark.slow
def test_deno_is_installed_although_pip_is_configured_for_the_user(tmp_path, monkeypatch):
    wheel = tmp_path / "deno-1-py3-none-any.whl"
    files = {
        "bin/deno": b"",
        "deno-1.dist-info/METADATA": b"Metadata-Version: 2.1\nName: deno\nVersion: 1\n",
        "deno-1.dist-info/WHEEL": b"Wheel-Version: 1.0\nRoot-Is-Purelib: true\n",
        "deno-1.dist-info/RECORD": b"",
    }
    wheel.write_bytes(write_archive(files))
    (tmp_path / "lock").write_text(f"{wheel.as_uri()} --hash=sha256:{sha256(wheel.read_bytes()).hexdigest()}")
    (tmp_path / "pip.conf").write_text("[install]\nuser = true\n")
    monkeypatch.setenv("PIP_CONFIG_FILE", str(tmp_path / "pip.conf"))
    monkeypatch.setattr(packages, "DENO_LOCK", tmp_path / "lock")
    run = packages._run
    monkeypatch.setattr(packages, "_run", lambda name, *more: name == "deno" or run(name, *more))
    packages.Packages(tmp_path / "cache", print).deno(tmp_path, "--version")
    assert list(tmp_path.glob("cache/deno-*/bin/deno"))
