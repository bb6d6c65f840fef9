"""Behind a proxy, the server uses the correct client address, scheme and root path."""

from __future__ import annotations

import asyncio
import re
from typing import TYPE_CHECKING

import pytest
from starlette.requests import Request
from starlette.responses import Response
from starlette.types import Message, Receive, Scope, Send

from app.common.http.forwarded import ProxyMiddleware, path_of
from app.server.application import create_app
from app.teaching.auth.tokens import delete_cookie, set_cookie
from tests.app.browser import Browser

if TYPE_CHECKING:
    from tests.app.conftest import MakeSettings


@pytest.mark.parametrize("path", ["/", "/raft/"])
def test_pages_work_whether_or_not_the_proxy_strips_the_root_path(make_settings: MakeSettings, path: str) -> None:
    page = Browser(create_app(make_settings(root_path="/raft"))).get(path)
    assert page.status_code == 200
    assert 'data-base="/raft"' in page.text
    assert 'href="/raft/lab"' in page.text
    assert 'href="/lab"' not in page.text


def test_root_path_redirects_to_trailing_slash(make_settings: MakeSettings) -> None:
    answer = Browser(create_app(make_settings(root_path="/raft"))).get("/raft")
    assert (answer.status_code, answer.headers["location"]) == (307, "http://lab.example/raft/")


def test_static_files_and_api_work_under_a_root_path(make_settings: MakeSettings) -> None:
    client = Browser(create_app(make_settings(root_path="/raft")))
    for prefix in ("", "/raft"):
        assert client.get(f"{prefix}/static/css/base.css").status_code == 200
        assert client.get(f"{prefix}/api/rooms/x?key=y").json()["code"] == "unknown_room"
        assert client.get(f"{prefix}/static/nothing.css").json()["code"] == "not_found"


def test_page_has_no_prefix_without_a_root_path(client: Browser) -> None:
    page = client.get("/lab").text
    assert "data-base" not in page
    assert re.search('src="/static/v-[0-9a-f]+/scripts/entry/live.js"', page)


def seen(make_settings: MakeSettings, client: str, trusted: str, **headers: str) -> Scope:
    """Return the application's view of a request from an address with these headers."""
    found: list[Scope] = []

    async def app(scope: Scope, receive: Receive, send: Send) -> None:
        found.append(scope)

    async def receive() -> Message:
        return {}

    async def send(_: Message) -> None:
        pass

    fields = [(name.replace("_", "-").encode(), value.encode()) for name, value in headers.items()]
    scope = {"type": "http", "path": "/lab", "scheme": "http", "client": (client, 4), "headers": fields}
    proxied = ProxyMiddleware(app, make_settings(trusted_proxies=trusted, root_path="/raft"))
    asyncio.run(proxied(scope, receive, send))
    return found[0]


def test_trusted_proxy_sets_the_client_address(make_settings: MakeSettings) -> None:
    told = {"x_forwarded_for": "198.51.100.9, 203.0.113.7", "x_forwarded_proto": "https"}
    scope = seen(make_settings, "10.1.2.3", "10.0.0.0/8", **told)
    assert scope["client"][0] == "203.0.113.7", "what stands before the proxy's own word anybody may have written"
    assert scope["scheme"] == "https"
    assert path_of(scope) == "/lab"


@pytest.mark.parametrize("trusted", ["", "10.0.0.0/8"])
def test_forwarding_headers_from_untrusted_clients_are_ignored(make_settings: MakeSettings, trusted: str) -> None:
    scope = seen(make_settings, "203.0.113.7", trusted, x_forwarded_for="127.0.0.1", x_forwarded_proto="https")
    assert scope["client"][0] == "203.0.113.7"
    assert scope["scheme"] == "http"


def test_limits_use_the_forwarded_address(make_settings: MakeSettings) -> None:
    client = Browser(create_app(make_settings(max_openings=1, trusted_proxies="127.0.0.1")))
    pupils = ["198.51.100.1", "198.51.100.2", "198.51.100.1"]
    answers = [client.post("/api/rooms", json={}, headers={"X-Forwarded-For": pupil}) for pupil in pupils]
    assert [answer.status_code for answer in answers] == [201, 201, 429]


def test_cookies_are_scoped_to_the_root_path() -> None:
    request = Request({"type": "http", "scheme": "https", "root_path": "/raft", "path": "/raft/x", "headers": []})
    answer = Response()
    set_cookie(request, answer, "a", "token", 60)
    assert "path=/raft;" in answer.headers["set-cookie"].lower()
    delete_cookie(request, answer, "a")
    paths = [re.findall("path=([^;]+)", cookie.lower())[0] for cookie in answer.headers.getlist("set-cookie")]
    assert sorted(paths) == ["/", "/raft", "/raft"], "an older one lies at the root"
