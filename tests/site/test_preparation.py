"""`serve --editor`, and `/own-raft` without an editor. The builds are fakes."""

import asyncio
import os
import re
import sys
from contextlib import asynccontextmanager
from html import unescape

import httpx
import psutil
import pytest

from app.common import shell
from app.common.settings import Settings
from app.lab.own_raft import preparation
from app.server.application import create_app, housekeeping
from app.site.build import background
from app.site.build.packages import SiteBuildError
from app.site.build.runtime import write_files
from app.storage.lock import FolderLock
from tests.app.waiting import wait_until

WAITING_BUILD = """
import os, pathlib, sys, time
out = pathlib.Path(sys.argv[1])
out.mkdir(parents=True)
(out / "own-raft.html").write_text(str(os.getpid()))
print("building", flush=True)
while not (out / "finish").exists():
    time.sleep(0.01)
"""


@pytest.fixture
def serve(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))

    @asynccontextmanager
    async def start(build, **settings):
        monkeypatch.setattr(preparation, "COMMAND", (sys.executable, "-c", build))
        app = create_app(Settings(data_dir=tmp_path / "data", **settings))
        client = httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://localhost")
        async with housekeeping(app.state.context), client:
            yield client, app.state.context.editor

    return start


async def until(condition):
    while not condition():  # noqa: ASYNC110 - set by another process
        await asyncio.sleep(0.01)


def test_the_page_shows_the_progress_and_then_leads_to_the_editor(serve):
    async def visit():
        async with serve(WAITING_BUILD, editor=True) as (client, editor):
            await until(lambda: editor.state == "building")
            for path in ("/", "/recap/capstone"):
                assert 'href="/own-raft"' in (await client.get(path)).text.partition("<main")[2]
            assert "Step 3 of 3: building the editor" in (await client.get("/own-raft")).text
            assert (await client.get("/site/own-raft.html")).headers["location"] == "/own-raft"
            (editor.folder / "finish").touch()
            await until(lambda: editor.state == "ready")
            assert (await client.get("/own-raft", follow_redirects=True)).text.isdigit()

    asyncio.run(visit())


def test_stopping_the_server_ends_the_build(serve):
    async def stop_early():
        async with serve(WAITING_BUILD, editor=True) as (_, editor):
            await until(lambda: editor.state == "building")
        await until(lambda: len(asyncio.all_tasks()) == 1)
        return editor.folder

    build = int((asyncio.run(stop_early()) / "own-raft.html").read_text())
    # On Windows, the build ends just after its launcher.
    wait_until(lambda: not psutil.pid_exists(build))


def test_a_failed_download_leaves_the_lab_working_and_only_the_log_has_the_details(serve, caplog):
    async def visit():
        async with serve("raise SystemExit('pip failed: no network')", editor=True) as (client, editor):
            await until(lambda: editor.state == "failed")
            assert (await client.get("/lab")).status_code == 200
            return (await client.get("/own-raft")).text

    page = asyncio.run(visit())
    assert "couldn&#39;t be prepared" in page
    assert "pip failed" not in page
    assert [record.reason for record in caplog.records if hasattr(record, "reason")] == ["pip failed: no network"]


def test_a_plain_server_builds_nothing_and_shows_the_briefs_with_a_command_that_exists(serve, tmp_path, monkeypatch):
    async def visit():
        async with serve(WAITING_BUILD) as (client, editor):
            await editor.run()
            return [(await client.get("/own-raft", headers={"Host": host})).text for host in ("localhost", "lab")]

    monkeypatch.setenv("PATH", str(tmp_path))
    local, remote = asyncio.run(visit())
    assert not (tmp_path / "cache").exists()
    assert 'id="brief-replication"' in local
    [program] = shell.split(unescape(re.search("<pre>(.*) serve --editor", local)[1]))
    assert os.access(program, os.X_OK)
    assert program not in remote


@pytest.fixture
def builds(monkeypatch):
    made = []
    monkeypatch.setattr(background, "_build", lambda out: (out.mkdir(), made.append(out)))
    return made


def test_the_site_is_built_again_only_when_its_sources_change(tmp_path, builds):
    for files, count in (({"en.md": b"1"}, 1), ({"__pycache__/a.pyc": b""}, 1), ({"en.md": b"2"}, 2)):
        write_files(tmp_path / "sources", files)
        background.prepare(tmp_path / "site", [tmp_path / "sources"])
        assert len(builds) == count


def test_a_failed_build_is_repeated(tmp_path, builds, monkeypatch):
    def fail(out):
        out.mkdir()
        raise SiteBuildError

    with monkeypatch.context() as patch:
        patch.setattr(background, "_build", fail)
        with pytest.raises(SiteBuildError):
            background.prepare(tmp_path / "site", [])
    background.prepare(tmp_path / "site", [])
    assert len(builds) == 1


def test_a_second_server_waits_for_the_first_ones_build(tmp_path, builds, monkeypatch):
    lock = FolderLock(tmp_path)
    monkeypatch.setattr(background.time, "sleep", lambda _: (builds.append("waited"), lock.release()))
    background.prepare(tmp_path / "site", [])
    assert builds == ["waited", tmp_path / "site"]
