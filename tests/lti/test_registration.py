"""Manual and dynamic registration of platforms."""

from __future__ import annotations

import asyncio
from pathlib import Path
from urllib.parse import quote

import pytest
from fastapi import FastAPI

from app.cli import main
from app.lti.calls import PlatformError, ask
from app.lti.platforms import Platforms
from tests.lti.launches import LAB, Browser, code_of
from tests.lti.school import School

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
    assert canvas_now.deploys("123:abc")
    assert canvas_now.has("https://school.instructure.com/api/lti/courses/1/line_items")
    assert not canvas_now.has("https://other.instructure.com/")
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
        with pytest.raises(PlatformError, match="is no address of School"):
            asyncio.run(ask(platform, "GET", url))
    assert school.asked == []


def test_invited_platform_registers_dynamically(
    lab: FastAPI, school: School, capsys: pytest.CaptureFixture[str]
) -> None:
    platforms = lab.state.context.lti.platforms
    platforms.write([])
    assert lti(platforms.path.parent, "invite", "other", school.url, LAB) == 0
    invitation = capsys.readouterr().out.strip()
    asked = f"?openid_configuration={quote(school.url)}/openid-configuration&registration_token=once"
    browser = Browser(lab, school)
    # A key set on another site would let that site impersonate the platform.
    school.elsewhere = "https://elsewhere.example"
    assert code_of(browser.ask("GET", invitation + asked)) == (403, "not_registered")
    school.elsewhere = ""
    strange = "?openid_configuration=https://elsewhere.example/openid-configuration"
    assert code_of(browser.ask("GET", invitation + strange)) == (502, "not_registered")
    assert code_of(browser.ask("GET", invitation[:-1] + "x" + asked)) == (403, "bad_state")
    assert platforms.all == ()

    answer = browser.ask("GET", invitation + asked)
    assert answer.status_code == 200
    assert school.url in answer.headers["content-security-policy"]
    (platform,) = platforms.all
    assert (platform.issuer, platform.client_id, platform.deployments) == (school.url, "the-lab", ("7",))
    assert school.described["initiate_login_uri"] == f"{LAB}/lti/login"
