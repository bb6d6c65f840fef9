"""Manual and dynamic registration of platforms."""

from __future__ import annotations

import asyncio
import socket
import threading
from pathlib import Path
from urllib.parse import quote

import pytest

from app.cli import main
from app.common.security import Signer
from app.teaching.lti.client import PlatformError, send_request
from app.teaching.lti.platforms import Platforms
from app.teaching.lti.registration import read_invitation
from tests.lti.launches import LAB, Browser, Lab, code_of
from tests.lti.school import CHOOSE, School

MOODLE = ("add", "moodle", "https://moodle.school.example/", "--client-id", "abc")


def lti(folder: Path, *arguments: str) -> int:
    return main(["lti", *arguments, "--data-dir", str(folder)])


def test_platform_is_registered_from_its_url(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert lti(tmp_path, *MOODLE, "--deployment", "1") == 0
    canvas = ("add", "canvas", "https://school.instructure.com", "--client-id", "100", "--deployment", "*")
    assert lti(tmp_path, *canvas) == 0
    # Registering the same platform again replaces its deployments.
    assert lti(tmp_path, *MOODLE, "--deployment", "2") == 0
    canvas_now, moodle = Platforms(tmp_path).all
    assert (moodle.issuer, moodle.deployments) == ("https://moodle.school.example", ("2",))
    assert moodle.login_url == "https://moodle.school.example/mod/lti/auth.php"
    assert canvas_now.has_deployment("123:abc")
    assert canvas_now.owns("https://school.instructure.com/api/lti/courses/1/line_items")
    assert not canvas_now.owns("https://other.instructure.com/")
    assert lti(tmp_path, "remove", "moodle.school.example") == 0
    capsys.readouterr()
    assert lti(tmp_path, "list") == 0
    assert capsys.readouterr().out == "school.instructure.com: https://canvas.instructure.com, client 100, *\n"


@pytest.mark.parametrize(
    ("arguments", "says"),
    [
        (("add", "moodle", "http://moodle.school.example"), "expected an address such as https://school.example"),
        (("add", "other", "https://learn.school.example"), "--login-url, --token-url, --keys-url must say"),
    ],
)
def test_invalid_registration_explains_the_problem(
    arguments: tuple[str, ...], says: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert lti(tmp_path, *arguments, "--client-id", "abc", "--deployment", "1") == 2
    assert says in capsys.readouterr().err


def test_invalid_platforms_file_reports_the_location(tmp_path: Path) -> None:
    (tmp_path / "lti-platforms.toml").write_text('[[platform]]\nname = "School"\n', encoding="utf-8")
    with pytest.raises(ValueError, match=r"lti-platforms\.toml: platform 1: issuer: Field required"):
        Platforms(tmp_path)


def test_requests_go_only_to_registered_platform_urls(school: School) -> None:
    platform = school.register(LAB)
    for url in ("https://elsewhere.example/scores", "file:///etc/hosts", school.url.replace("localhost", "127.0.0.1")):
        with pytest.raises(PlatformError, match="isn't one of School's addresses"):
            asyncio.run(send_request(platform, "GET", url))
    assert school.requests == []


@pytest.mark.on_two_servers
@pytest.mark.parametrize("address", ["LAB", "localhost:8000", "lab.school.example"])
def test_invitation_needs_the_url_of_the_lab(tmp_path, address, capsys) -> None:
    assert lti(tmp_path, "invite", "moodle", "https://moodle.school.example", address) == 2
    said = capsys.readouterr()
    assert (said.out, f"{address!r}: expected an address" in said.err) == ("", True)


def test_invited_platform_registers_dynamically(lab: Lab, school: School, capsys: pytest.CaptureFixture[str]) -> None:
    platforms = lab.context.lti.platforms
    lab.register()
    assert lti(platforms.path.parent, "invite", "other", school.url, LAB) == 0
    invitation = capsys.readouterr().out.strip()
    query = f"?openid_configuration={quote(school.url)}/openid-configuration&registration_token=once"
    browser = Browser(lab, school)
    # A key set on another site would let that site impersonate the platform.
    school.other_keys_origin = "https://elsewhere.example"
    assert code_of(browser.request("GET", invitation + query)) == (403, "not_registered")
    school.other_keys_origin = ""
    strange = "?openid_configuration=https://elsewhere.example/openid-configuration"
    assert code_of(browser.request("GET", invitation + strange)) == (502, "not_registered")
    assert code_of(browser.request("GET", invitation[:-1] + "x" + query)) == (403, "bad_state")
    assert platforms.all == ()

    response = browser.request("GET", invitation + query)
    assert response.status_code == 200
    assert school.url in response.headers["content-security-policy"]
    # The platform's next request may go to any server.
    for _ in lab.contexts:
        assert browser.start_login("okafor", CHOOSE)
    (platform,) = platforms.all
    assert (platform.issuer, platform.client_id, platform.deployments) == (school.url, "the-lab", ("7",))
    assert school.tool_configuration["initiate_login_uri"] == f"{LAB}/lti/login"


def test_a_second_client_on_the_same_host_keeps_the_first(tmp_path: Path) -> None:
    second = (*MOODLE[:-1], "xyz", "--deployment", "2")
    for arguments in ((*MOODLE, "--deployment", "1"), second, second):
        assert lti(tmp_path, *arguments) == 0
    found = [(each.name, each.client_id) for each in Platforms(tmp_path).all]
    assert found == [("moodle.school.example", "abc"), ("moodle.school.example (2)", "xyz")]
    assert lti(tmp_path, "remove", "moodle.school.example (2)") == 0
    assert [each.client_id for each in Platforms(tmp_path).all] == ["abc"]


def test_a_platform_may_have_several_sites(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    sites = ("--site", "https://studio.school.example/home", "--site", "https://apps.school.example")
    assert lti(tmp_path, "invite", "moodle", MOODLE[2], LAB, *sites) == 0
    invited = read_invitation(capsys.readouterr().out.strip().rpartition("/")[2], Signer(tmp_path), 0)
    assert lti(tmp_path, *MOODLE, "--deployment", "1", *sites) == 0
    expected = ("https://moodle.school.example", "https://studio.school.example", "https://apps.school.example")
    assert Platforms(tmp_path).origins == invited.origins == expected
    assert lti(tmp_path, *MOODLE, "--deployment", "1", "--site", "http://apps.school.example") == 2


@pytest.mark.parametrize("stage", ["beta", "test"])
def test_canvas_test_sites_have_their_own_issuer_and_endpoints(stage: str, tmp_path: Path) -> None:
    for host in ("school", f"school.{stage}"):
        site = f"https://{host}.instructure.com"
        assert lti(tmp_path, "add", "canvas", site, "--client-id", "100", "--deployment", "*") == 0
    production, other = Platforms(tmp_path).all
    assert (production.issuer, other.issuer) == (
        "https://canvas.instructure.com",
        f"https://canvas.{stage}.instructure.com",
    )
    assert other.login_url == f"https://sso.{stage}.canvaslms.com/api/lti/authorize_redirect"
    assert not other.owns(production.token_url)


def test_requests_use_the_https_proxy_unless_the_host_is_exempt(school: School, monkeypatch) -> None:
    # The test platform does not speak TLS, so a direct request fails too.
    url = school.url.replace("http:", "https:")
    platform = school.register(LAB).model_copy(update={"sites": (url,)})
    received = []
    with socket.create_server(("127.0.0.1", 0)) as proxy:

        def refuse() -> None:
            with proxy.accept()[0] as connection, connection.makefile("rb") as lines:
                received.extend(iter(lines.readline, b"\r\n"))
                connection.sendall(b"HTTP/1.1 403 Forbidden\r\n\r\n")

        threading.Thread(target=refuse, daemon=True).start()
        monkeypatch.setenv("https_proxy", f"http://lab:p%40ss@127.0.0.1:{proxy.getsockname()[1]}")
        monkeypatch.setenv("no_proxy", "")
        with pytest.raises(PlatformError, match="Tunnel connection failed: 403"):
            asyncio.run(send_request(platform, "GET", url))
        monkeypatch.setenv("no_proxy", "localhost")
        with pytest.raises(PlatformError, match=r"SSL|reset"):
            asyncio.run(send_request(platform, "GET", url))
    assert received[0].startswith(f"CONNECT {url.removeprefix('https://')} ".encode())
    assert b"Proxy-Authorization: Basic bGFiOnBAc3M=\r\n" in received
