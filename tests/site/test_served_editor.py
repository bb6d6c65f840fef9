"""A server that is given a built site."""

import asyncio
import mimetypes

import httpx
import pytest

from app.common.settings import Settings
from app.common.site import MANIFEST
from app.server.application import create_app
from app.site.build.runtime import write_files

FILES = ("index.html", "lab.html", "own-raft.html", "zh-CN/own-raft.html", "python/v-1/sandbox.html", "CNAME")
MEDIA_TYPES = {"python/v-1/a.js": "text/javascript; charset=utf-8", "python/v-1/a.wasm": "application/wasm"}


@pytest.fixture(scope="module")
def get(tmp_path_factory):
    folder = tmp_path_factory.mktemp("served")
    write_files(
        folder / "site", {MANIFEST: b'{"engine": "0", "entries": []}', **dict.fromkeys([*FILES, *MEDIA_TYPES], b"file")}
    )
    app = create_app(Settings(data_dir=folder / "data", site_dir=folder / "site", root_path="/raft"))

    async def send(path, **headers):
        async with httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://lab") as client:
            return await client.get(f"/raft{path}", headers=headers)

    yield lambda path, **headers: asyncio.run(send(path, **headers))
    app.state.context.journal.close()


def test_the_editor_opens_in_the_users_language(get):
    assert 'href="/raft/own-raft"' in get("/").text
    assert get("/own-raft").headers["location"] == "/raft/site/own-raft.html"
    assert get("/own-raft", cookie="language=zh-CN").headers["location"] == "/raft/site/zh-CN/own-raft.html"
    assert get("/site/zh-CN/own-raft.html").text == "file"


@pytest.mark.parametrize(
    ("path", "location"),
    [
        ("/", "/"),
        ("/zh-CN/", "/"),
        ("/index.html", "/"),
        ("/lab.html?lesson=capstone", "/lab?lesson=capstone"),
        ("/zh-CN/handbook/figure-2.html", "/handbook/figure-2"),
        ("/CNAME", "/CNAME"),
        ("/%5Celsewhere.example", "/"),
    ],
)
def test_other_pages_lead_to_the_servers_own(get, path, location):
    assert get(f"/site{path}").headers["location"] == f"/raft{location}"


def test_the_frame_for_a_students_code_is_sandboxed_even_if_it_is_opened_alone(get):
    policy = get("/site/python/v-1/sandbox.html").headers["content-security-policy"]
    assert policy == "frame-ancestors 'self'; sandbox allow-scripts"


@pytest.mark.parametrize("name", MEDIA_TYPES)
def test_media_types_do_not_depend_on_the_machine(get, name, monkeypatch):
    mimetypes.init()
    monkeypatch.setitem(mimetypes.types_map, name[name.index(".") :], "text/plain")
    assert get(f"/site/{name}").headers["content-type"] == MEDIA_TYPES[name]
