"""Security headers, tokens, origin checks and the signing key."""

from __future__ import annotations

import os
import stat
from pathlib import Path

import pytest
from fastapi import FastAPI

from app.common.security import HEADERS, Signer, is_own_origin, new_token, same_token
from tests.app.browser import Browser

POLICY = HEADERS["Content-Security-Policy"]


def test_policy_allows_only_same_origin_scripts() -> None:
    assert "script-src 'self'" in POLICY
    assert "default-src 'none'" in POLICY
    assert "unsafe" not in POLICY


@pytest.mark.slow
@pytest.mark.parametrize(
    "path",
    ["/", "/lab", "/reference", "/static/js/lab/main.js", "/nowhere", "/static/nothing.js", "/healthz", "/metrics"],
)
def test_every_response_has_the_security_headers(client: Browser, path: str) -> None:
    headers = client.get(path).headers
    assert {name: headers.get(name) for name in HEADERS} == HEADERS


def test_500_response_has_security_headers_and_hides_the_exception(app: FastAPI) -> None:
    @app.get("/broken")
    async def broken() -> None:
        raise ZeroDivisionError("secret")

    answer = Browser(app).get("/broken", headers={"accept": "text/html"})
    assert answer.status_code == 500
    assert answer.headers["Content-Security-Policy"] == POLICY
    assert "an Orbital Raft bug" in answer.text
    assert "secret" not in answer.text


@pytest.mark.parametrize("path", ["/static/../pyproject.toml", "/static/..%2fpyproject.toml", "/static//etc/passwd"])
def test_static_files_reject_path_traversal(client: Browser, path: str) -> None:
    assert client.get(path).status_code == 404


def test_tokens_are_long_unique_and_compared_exactly() -> None:
    one, other = new_token(), new_token()
    assert one != other
    assert len(one) >= 32
    assert same_token(one, one)
    assert not same_token(one, one[:-1])
    assert not same_token(one, "ä")


@pytest.mark.parametrize(
    ("origin", "host", "allowed"),
    [
        (None, "127.0.0.1:8000", True),
        ("http://127.0.0.1:8000", "127.0.0.1:8000", True),
        ("https://LAB.example", "lab.example", True),
        ("https://other.example", "lab.example", True),
        ("http://127.0.0.1:8001", "127.0.0.1:8000", False),
        ("https://evil.example", "lab.example", False),
        ("null", "lab.example", False),
        ("file://lab.example", "lab.example", False),
        ("http://lab.example", None, False),
    ],
)
def test_only_own_and_configured_origins_are_allowed(origin: str | None, host: str | None, allowed: bool) -> None:
    assert is_own_origin(origin, host, ("https://other.example",)) is allowed


def test_signing_key_is_created_once_with_private_permissions(tmp_path: Path) -> None:
    signer = Signer(tmp_path / "data")
    key = tmp_path / "data" / "signing.key"
    if os.name == "posix":
        assert stat.S_IMODE(key.stat().st_mode) == 0o600
    signature = signer.sign(b"trace")
    again = Signer(tmp_path / "data")
    assert again.holds(b"trace", signature)
    assert not again.holds(b"trace ", signature)
    assert not Signer(tmp_path / "other").holds(b"trace", signature)


def test_invalid_signing_key_is_not_overwritten(tmp_path: Path) -> None:
    (tmp_path / "signing.key").write_bytes(b"short")
    with pytest.raises(ValueError, match="does not hold a signing key"):
        Signer(tmp_path)
    assert (tmp_path / "signing.key").read_bytes() == b"short"


def test_only_own_pages_may_frame_the_lab_of_a_puzzle(client: Browser) -> None:
    headers = client.get("/puzzle").headers
    assert headers["Content-Security-Policy"].endswith("frame-ancestors 'self'")
    assert "X-Frame-Options" not in headers
