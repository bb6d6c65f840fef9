"""Static files: versioned URLs, caching, compression, linked scripts and concatenated style sheets."""

from __future__ import annotations

import asyncio
import mimetypes
import os
import re
from pathlib import Path
from posixpath import dirname, join, normpath

import pytest
from starlette.applications import Starlette
from starlette.routing import Mount

from app.common.assets.static_files import MEDIA_TYPES, Files
from app.common.data import data_folder
from tests.app.browser import Browser


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    (tmp_path / "js").mkdir()
    (tmp_path / "js" / "a.js").write_text("export const a = 1;\n" + "console.log(a);\n" * 50, newline="\n")
    (tmp_path / "b.woff2").write_bytes(bytes(1000))
    return tmp_path


@pytest.fixture
def files(folder: Path) -> Files:
    return Files(folder, reloads=True)


@pytest.fixture
def browser(files: Files) -> Browser:
    return Browser(Starlette(routes=[Mount("/static", files)]))


def change(path: Path, text: str) -> None:
    path.write_text(text, newline="\n")
    os.utime(path, ns=(1, path.stat().st_mtime_ns + 1_000))


def test_versioned_url_is_cached_forever(browser: Browser, files: Files) -> None:
    response = browser.get(f"{files.address}/js/a.js")
    assert response.status_code == 200
    assert response.headers["cache-control"] == "public, max-age=31536000, immutable"
    assert response.headers["content-type"] == "text/javascript; charset=utf-8"


@pytest.mark.parametrize("prefix", ["/static", "/static/v-0123456789abcdef"])
def test_unversioned_or_outdated_url_is_revalidated(browser: Browser, prefix: str) -> None:
    response = browser.get(f"{prefix}/js/a.js")
    assert response.status_code == 200
    assert response.headers["cache-control"] == "no-cache"
    again = browser.get(f"{prefix}/js/a.js", headers={"if-none-match": response.headers["etag"]})
    assert (again.status_code, again.content) == (304, b"")


def test_changed_file_is_reloaded_and_changes_the_version(browser: Browser, files: Files, folder: Path) -> None:
    before, old = files.address, browser.get("/static/js/a.js")
    change(folder / "js" / "a.js", "export const a = 2;\n")
    # A client with an old page gets the new content, but must not cache it under the old URL.
    stale = browser.get(f"{before}/js/a.js")
    assert (stale.text, stale.headers["cache-control"]) == ("export const a = 2;\n", "no-cache")
    assert browser.get("/static/js/a.js", headers={"if-none-match": old.headers["etag"]}).status_code == 200
    assert files.address != before


def test_files_are_read_only_once_outside_authoring(folder):
    files = Files(folder)
    before = files.address, files.module_source("a.js")
    change(folder / "js" / "a.js", "export const a = 2;\n")
    assert (files.address, files.module_source("a.js")) == before


def test_media_types_do_not_depend_on_the_machine(folder, monkeypatch):
    mimetypes.init()
    monkeypatch.setitem(mimetypes.types_map, ".js", "text/plain")
    browser = Browser(Starlette(routes=[Mount("/static", Files(folder))]))
    assert browser.get("/static/js/a.js").headers["content-type"] == "text/javascript; charset=utf-8"
    assert {path.suffix for path in data_folder("static").rglob("*")} <= {"", *MEDIA_TYPES}


def test_version_depends_on_content_not_modification_time(files: Files, folder: Path) -> None:
    path = folder / "js" / "a.js"
    before = files.address
    change(path, path.read_text())
    assert files.address == before
    assert Files(folder).address == before
    change(path, path.read_text().replace("1", "2"))
    assert files.address != before


def test_deleted_file_keeps_its_last_content(browser: Browser, files: Files, folder: Path) -> None:
    before = browser.get("/static/js/a.js").content
    (folder / "js" / "a.js").unlink()
    assert browser.get(f"{files.address}/js/a.js").content == before


def test_text_is_compressed_if_the_client_accepts_gzip(browser: Browser, folder: Path) -> None:
    path = folder / "js" / "a.js"
    plain = browser.get("/static/js/a.js", headers={"accept-encoding": "identity"})
    assert "content-encoding" not in plain.headers
    packed = browser.get("/static/js/a.js", headers={"accept-encoding": "gzip, br"})
    assert packed.headers["content-encoding"] == "gzip"
    assert packed.headers["vary"] == "Accept-Encoding"
    assert int(packed.headers["content-length"]) < path.stat().st_size / 5
    assert packed.text == plain.text == path.read_text()
    assert packed.headers["etag"] == plain.headers["etag"]
    assert "content-encoding" not in browser.get("/static/b.woff2", headers={"accept-encoding": "gzip"}).headers


@pytest.mark.slow
def test_every_static_file_is_served_unchanged() -> None:
    ours = data_folder("static")
    browser = Browser(Starlette(routes=[Mount("/static", Files(ours))]))
    for path in filter(Path.is_file, ours.rglob("*")):
        assert browser.get(f"/static/{path.relative_to(ours).as_posix()}").content == path.read_bytes(), path


@pytest.mark.parametrize(
    "path", ["/static/", "/static/js", "/static/js/", "/static/c.js", "/static/v-1", "/static/js/../../etc/passwd"]
)
def test_unknown_path_returns_404(browser: Browser, path: str) -> None:
    assert browser.get(path).status_code == 404


def test_only_get_and_head_are_allowed(browser: Browser) -> None:
    response = browser.post("/static/js/a.js")
    assert (response.status_code, response.headers["allow"]) == (405, "GET, HEAD")
    seen = asyncio.run(browser.ask("HEAD", "/static/js/a.js"))
    assert (seen.status_code, seen.headers["content-type"]) == (200, "text/javascript; charset=utf-8")


def test_page_uses_versioned_urls(client: Browser) -> None:
    page = client.get("/lab").text
    named = re.findall(r'(?:href|src)="(/static/[^"]+)"', page)
    assert {Path(address).suffix for address in named} == {".svg", ".js", ".css"}
    assert len(named) == 6
    assert len({address.split("/")[2] for address in named}) == 1
    for address in named:
        response = client.get(address)
        assert (response.status_code, "immutable" in response.headers["cache-control"]) == (200, True), address


@pytest.mark.slow
def test_page_loads_one_script_with_a_source_map(client: Browser) -> None:
    page = client.get("/lab").text
    (entry,) = re.findall(r'<script type="module" src="([^"]+)"', page)
    response = client.get(entry)
    assert response.headers["content-type"] == "text/javascript; charset=utf-8"
    assert not re.search(r"^import\b", response.text, re.MULTILINE)
    map_url = re.search(r"//# sourceMappingURL=(\S+)", response.text)
    assert map_url is not None
    modules = client.get(join(dirname(entry), map_url[1])).json()["sources"]
    assert len(modules) > 100
    assert all(client.get(normpath(join(dirname(entry), module))).status_code == 200 for module in modules)


def test_script_is_relinked_when_a_module_changes(browser: Browser, files: Files, folder: Path) -> None:
    assert "const a = 1;" in browser.get("/static/scripts/a.js").text
    change(folder / "js" / "a.js", "export const a = 2;")
    assert files.address
    assert "const a = 2;" in browser.get("/static/scripts/a.js").text


@pytest.mark.parametrize("name", ["b.js", "a.js+b.js", "", "a.js.map.map"])
def test_unknown_script_returns_404(browser: Browser, name: str) -> None:
    assert browser.get(f"/static/scripts/{name}").status_code == 404


def test_style_sheets_are_concatenated_in_the_requested_order(client: Browser) -> None:
    joined = client.get("/static/sheets/top,base.css")
    assert joined.headers["content-type"].startswith("text/css")
    assert joined.text == "\n".join(client.get(f"/static/css/{name}.css").text for name in ("top", "base"))
    for wrong in ("", "base,nothing.css", "base,base.css"):
        assert client.get(f"/static/sheets/{wrong}").status_code == 404


def test_link_error_is_thrown_in_the_browser(browser: Browser, folder: Path) -> None:
    change(folder / "js" / "a.js", "export let a = 1;")
    assert browser.get("/static/scripts/a.js").text.startswith('throw new SyntaxError("a.js:1: only constants')
