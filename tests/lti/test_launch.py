"""LTI launches: user identity, and the checks required by LTI Core 1.3 and Security Framework 1.0."""

from __future__ import annotations

import asyncio
import os
import re
import time
from html import unescape
from typing import Any
from urllib.parse import parse_qsl, urlencode, urlsplit

import httpx
import jwt
import pytest

from app.teaching.lti.key_sets import KeySets
from app.teaching.lti.routing import link_of_request
from app.teaching.lti.signing_keys import SigningKeys
from tests.app.line import NO_CERTIFICATES
from tests.lti.launches import LAB, Browser, Claims, Lab, code_of, token
from tests.lti.school import CLAIM, School


def drop(name: str) -> Any:
    return lambda claims: claims.pop(name)


def put(**values: object) -> Any:
    return lambda claims: claims.update(values)


def put_claim(name: str, value: object) -> Any:
    return lambda claims: claims.update({f"{CLAIM}{name}": value})


NOW = int(time.time())
FORGED: dict[str, tuple[str, Any]] = {
    "the issuer is another": ("bad_issuer", put(iss="https://elsewhere.example")),
    "it is for another tool": ("bad_audience", put(aud="another-tool")),
    "it is for another tool too": ("bad_audience", put(aud=["the-lab", "another"])),
    "it was made for another tool": ("bad_azp", put(azp="another-tool")),
    "it has expired": ("token_expired", put(iat=NOW - 900, exp=NOW - 600)),
    "it is from the future": ("token_from_the_future", put(iat=NOW + 86_400, exp=NOW + 86_700)),
    "it never expires": ("claim_missing", drop("exp")),
    "it answers another login": ("bad_nonce", put(nonce="another")),
    "it answers no login": ("claim_missing", drop("nonce")),
    "there is no subject": ("claim_missing", drop("sub")),
    "the deployment is not registered": ("unknown_deployment", put_claim("deployment_id", "another")),
    "there is no deployment": ("claim_missing", drop(f"{CLAIM}deployment_id")),
    "the message is unknown": ("bad_message", put_claim("message_type", "LtiStartProctoring")),
    "there is no message": ("bad_message", drop(f"{CLAIM}message_type")),
    "the version is another": ("bad_version", put_claim("version", "1.1.0")),
    "the target is another": ("bad_target", put_claim("target_link_uri", f"{LAB}/lti/launch?lesson=another")),
    "there is no link": ("claim_missing", drop(f"{CLAIM}resource_link")),
    "there are no roles": ("claim_missing", drop(f"{CLAIM}roles")),
}


@pytest.mark.parametrize("case", FORGED)
@pytest.mark.slow
def test_launch_with_invalid_claims_is_rejected(case: str, browser: Browser, lab: Lab) -> None:
    code, change = FORGED[case]
    assert code_of(browser.launch("ada", "week-3", change)) == (403, code)
    assert lab.context.courses.all == []


def test_small_clock_skew_is_tolerated(browser: Browser) -> None:
    now = int(time.time())
    assert browser.launch("ada", "week-3", put(iat=now + 30, exp=now + 330)).status_code == 303
    assert browser.launch("ada", "week-3", put(iat=now - 330, exp=now - 30, aud=["the-lab"])).status_code == 303


@pytest.mark.on_two_servers
def test_replayed_launch_is_rejected(browser: Browser, school: School) -> None:
    query = browser.start_login("ada", "week-3")
    cookies = dict(browser.cookies)
    signed = token(school, query)
    assert browser.post_token(query["state"], signed).status_code == 303
    browser.cookies.update(cookies)
    assert code_of(browser.post_token(query["state"], signed)) == (403, "launched_before")


def test_launch_must_finish_in_the_browser_that_started_it(browser: Browser, lab: Lab, school: School) -> None:
    query = browser.start_login("ada", "week-3")
    victim = Browser(lab, school)
    response = victim.finish(query)
    assert code_of(response) == (403, "other_browser")
    assert lab.context.courses.all == []


def test_forged_or_expired_state_is_rejected(browser: Browser, lab: Lab) -> None:
    query = browser.start_login("ada", "week-3")
    assert code_of(browser.finish({**query, "state": query["state"][:-1] + "x"})) == (403, "bad_state")
    assert code_of(browser.finish({**query, "state": ""})) == (403, "bad_state")
    for context in lab.contexts:
        context.lti.logins._clock = lambda: time.time() + 601
    assert code_of(browser.finish(query)) == (403, "login_expired")


def test_token_must_be_signed_with_a_known_platform_key(browser: Browser, school: School) -> None:
    query = browser.start_login("ada", "week-3")
    good = token(school, query)
    head, body, signature = good.split(".")
    forged = ("B" if signature[0] == "A" else "A") + signature[1:]
    assert code_of(browser.post_token(query["state"], f"{head}.{body}.{forged}")) == (403, "bad_signature")
    unknown = token(school, query, headers={"kid": "another"})
    assert code_of(browser.post_token(query["state"], unknown)) == (403, "unknown_key")
    assert code_of(browser.post_token(query["state"], "nonsense")) == (403, "not_a_token")
    # The failed attempts did not consume the login, and the key set was fetched only once.
    assert browser.post_token(query["state"], good).status_code == 303
    assert school.requests.count("GET /keys") == 1


def test_platform_key_rotation_is_supported(school: School) -> None:
    now = [0.0]
    platform, keys = school.register(LAB), KeySets(lambda: now[0])
    (old,) = school.get_jwks()["keys"]

    def known(identity: str) -> bool:
        return asyncio.run(keys.key(platform, identity)) is not None

    assert known(old["kid"])
    school.get_jwks = lambda: {"keys": [{**old, "kid": "next"}]}
    # Refetching is rate-limited, because a forged token can name any key.
    assert not known("next")
    now[0] += 11
    assert known("next")
    assert not known(old["kid"])
    assert school.requests == ["GET /keys"] * 2


def test_unsigned_and_hmac_tokens_are_rejected(browser: Browser, school: School) -> None:
    query = browser.start_login("ada", "week-3")
    claims: Claims = jwt.decode(token(school, query), options={"verify_signature": False})
    for key, algorithm in ((None, "none"), (jwt.Key.load("x" * 32, "HS256"), "HS256")):
        forged = jwt.encode(claims, key, algorithm, {"kid": school.get_registration().get_kid()})
        assert code_of(browser.post_token(query["state"], forged)) == (403, "bad_signature")


def test_unreachable_platform_returns_502(browser: Browser, school: School) -> None:
    school.is_down = True
    assert code_of(browser.launch("ada", "week-3")) == (502, "platform_silent")


def test_login_requires_a_registered_platform_and_a_local_target(browser: Browser, school: School) -> None:
    login_url = school.login_url("ada", "week-3")
    for change, code in (
        (("client_id=the-lab", "client_id=another"), "unknown_platform"),
        (("login_hint=ada", "login_hint="), "not_a_login"),
        (("target_link_uri=https%3A%2F%2Flab", "target_link_uri=https%3A%2F%2Felsewhere"), "bad_target"),
    ):
        assert code_of(browser.request("GET", login_url.replace(*change))) == (403, code)
    response = browser.post_token("", "", error="login_required", error_description="You are not logged in.")
    assert code_of(response) == (403, "platform_refused")


def test_login_initiation_accepts_post(browser: Browser, school: School) -> None:
    path, _, query = school.login_url("ada", "week-3").partition("?")
    kind = {"Content-Type": "application/x-www-form-urlencoded"}
    assert browser.request("POST", path, content=query, headers=kind).status_code == 303


def test_cookies_are_partitioned_for_use_in_frames(browser: Browser, school: School) -> None:
    started = browser.request("GET", school.login_url("ada", "week-3")).headers["set-cookie"]
    entered = browser.launch("ada", "week-3").headers["set-cookie"]
    for cookie in (started, entered):
        assert {"secure", "samesite=none", "partitioned", "httponly"} <= set(cookie.lower().split("; "))


def test_only_registered_platforms_may_frame_the_lab(browser: Browser, lab: Lab, school: School) -> None:
    headers = browser.request("GET", "/").headers
    assert headers["content-security-policy"].endswith(f"; frame-ancestors {school.url}")
    assert "x-frame-options" not in headers
    lab.register()
    headers = browser.request("GET", "/").headers
    assert headers["content-security-policy"].endswith("; frame-ancestors 'none'")
    assert headers["x-frame-options"] == "DENY"


@pytest.mark.on_two_servers
def test_launch_falls_back_to_platform_storage_if_cookies_are_blocked(
    browser: Browser, lab: Lab, school: School
) -> None:
    school.storage_target = "post_message_forwarding"
    page = browser.request("GET", school.login_url("ada", "week-3")).text
    data = dict(re.findall(r'data-(key|secret|frame|origin)="([^"]*)"', page))
    assert (data["frame"], data["origin"]) == ("post_message_forwarding", school.url)
    found = re.search(rf'href="({re.escape(school.url)}/auth[^"]+)"', page)
    assert found is not None
    query = dict(parse_qsl(urlsplit(unescape(found[1])).query))
    blocked = Browser(lab, school)
    signed = token(school, query)
    # Without the cookie, the launch succeeds only with the secret from the platform's storage.
    assert f'data-key="{data["key"]}"' in blocked.post_token(query["state"], signed).text
    assert code_of(blocked.post_token(query["state"], signed, stored="guessed")) == (403, "other_browser")
    window = blocked.post_token(query["state"], signed, stored=data["secret"])
    found = re.search(r'name="arrival" value="([^"]+)"', window.text)
    assert found is not None
    arrival = unescape(found[1])
    assert code_of(blocked.request("POST", "/lti/enter", data={"arrival": arrival[:-1] + "x"})) == (403, "bad_state")
    foreign = blocked.request(
        "POST", "/lti/enter", data={"arrival": arrival}, headers={"Origin": "https://evil.example"}
    )
    assert code_of(foreign) == (403, "bad_origin")
    entered = blocked.request("POST", "/lti/enter", data={"arrival": arrival}, headers={"Origin": LAB})
    assert entered.headers["location"].startswith("/lab?homework=")


def test_a_frame_tests_its_cookies_before_the_login_hint_is_spent(browser: Browser, school: School) -> None:
    in_frame = {"Sec-Fetch-Dest": "iframe"}
    again = browser.request("GET", school.login_url("ada", "week-3"), headers=in_frame).headers["location"]
    assert again.startswith("/lti/login?")
    assert browser.request("GET", again, headers=in_frame).headers["location"].startswith(f"{school.url}/auth?")

    browser.cookies.clear()
    page = browser.request("GET", again, headers=in_frame).text
    window = unescape(re.search(r'href="(/lti/login[^"]+)" target="_blank"', page)[1])
    authentication = browser.request("GET", window, headers={"Sec-Fetch-Dest": "document"}).headers["location"]
    with httpx.Client(trust_env=False, verify=NO_CERTIFICATES, timeout=120) as client:
        assert [client.get(authentication).status_code for _ in range(2)] == [200, 400]


def test_a_launch_names_its_course_before_it_is_verified(browser: Browser, lab: Lab, school: School) -> None:
    context, query = lab.context, browser.start_login("ada", "week-3")

    def link_of(id_token: str) -> Any:
        body = urlencode({"state": query["state"], "id_token": id_token}).encode()
        return link_of_request("/lti/launch", body, context.lti, context.signer)

    link = link_of(token(school, query))
    assert (link.platform, link.course, link.link) == (context.lti.platforms.all[0].id, "course-7", "week-3")
    assert [link_of(each) for each in ("", "a.b.c", "a.W10.c", "é.é.é")] == [None] * 4


@pytest.mark.slow
def test_rotated_keys_are_published_before_and_after_use(tmp_path: Any) -> None:
    now = [1_000_000]
    keys = SigningKeys(tmp_path, lambda: now[0])

    def signer() -> str:
        return str(jwt.get_unverified_header(keys.sign({}))["kid"])

    first = signer()
    now[0] += 91 * 86_400
    (old, new) = [key["kid"] for key in keys.key_set()["keys"]]
    assert (old, signer()) == (first, first)
    now[0] += 86_400
    assert signer() == new
    assert len(keys.key_set()["keys"]) == 2
    now[0] += 86_400
    assert [key["kid"] for key in keys.key_set()["keys"]] == [new]
    if os.name == "posix":
        assert (tmp_path / "lti-keys.json").stat().st_mode & 0o077 == 0


def test_registration_page_lists_the_endpoints(browser: Browser) -> None:
    page = browser.request("GET", "/lti").text
    canvas = browser.request("GET", "/lti/canvas.json").json()
    for address in (canvas["oidc_initiation_url"], canvas["target_link_uri"], canvas["public_jwk_url"]):
        assert f">{address}<" in page
    keys = browser.request("GET", canvas["public_jwk_url"]).json()["keys"]
    assert [set(key) for key in keys] == [{"kty", "n", "e", "kid", "alg", "use"}]
