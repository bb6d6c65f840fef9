"""LTI launches: user identity, and the checks required by LTI Core 1.3 and Security Framework 1.0."""

from __future__ import annotations

import asyncio
import re
import time
from html import unescape
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import jwt
import pytest
from fastapi import FastAPI

from app.homework.state import HomeworkState
from app.lti.key_sets import KeySets
from app.lti.own_keys import OwnKeys
from tests.lti.launches import CLAIM, LAB, Browser, Claims, code_of, token
from tests.lti.school import School, Someone

ELECTION = {"lesson": "the-raft-algorithm", "scenario": "an-election"}


@pytest.fixture
def browser(lab: FastAPI, school: School) -> Browser:
    """Add a scenario link to the course and return a client without cookies."""
    school.link("week-3", "Week 3", ELECTION)
    return Browser(lab, school)


def test_student_identity_comes_from_the_platform(browser: Browser, lab: FastAPI, school: School) -> None:
    answer = browser.launch("ada", "week-3")
    assert answer.status_code == 303, code_of(answer)
    (homework,) = lab.state.context.homework.all
    assert answer.headers["location"] == f"/lab?homework={homework.state.id}&scenario=an-election"
    own = browser.ask("GET", f"/api/homework/{homework.state.id}").json()
    assert (own["title"], own["you"]) == ("Week 3", "Ada Lovelace")
    # The journal contains everything needed after a restart.
    again = HomeworkState(homework.state.id)
    for record in lab.state.context.journal.read(f"homework:{homework.state.id}"):
        again.apply(record.kind, record.data)
    assert (again.resource_link, again.services, again.students) == (
        homework.state.resource_link,
        homework.state.services,
        homework.state.students,
    )
    assert again.services["home"] == LAB
    # The same user continues in another browser; a different user with the same name is a new student.
    Browser(lab, school).launch("ada", "week-3")
    school.people.append(Someone("ada-2", "Ada Lovelace"))
    Browser(lab, school).launch("ada-2", "week-3")
    assert [student.identity for student in homework.state.students.values()] == [
        "Ada Lovelace",
        "Ada Lovelace (2)",
    ]


def test_course_homework_cannot_be_joined_by_code(browser: Browser, lab: FastAPI, school: School) -> None:
    browser.launch("ada", "week-3")
    (homework,) = lab.state.context.homework.all
    stranger = Browser(lab, school)
    for path, more in (("look", {}), ("begin", {"identity": "Ben Stone"})):
        answer = stranger.ask("POST", f"/api/homework/{path}", json={"code": homework.state.code, **more})
        assert (answer.status_code, answer.json()["code"]) == (403, "opens_elsewhere")


def test_teacher_can_open_only_their_own_courses_results(browser: Browser, lab: FastAPI, school: School) -> None:
    answer = browser.launch("okafor", "week-3")
    (homework,) = lab.state.context.homework.all
    assert answer.headers["location"] == f"/homework/results#{homework.state.id}"
    results = f"/api/homework/{homework.state.id}/results"
    assert browser.ask("GET", results).json()["title"] == "Week 3"
    # Only the server's instructor may get the signing key, because it covers every course.
    assert browser.ask("GET", f"/api/homework/{homework.state.id}/autograder").json()["code"] == "instructor_only"
    other = Browser(lab, school)
    other.launch("okafor", "week-3", lambda claims: claims[f"{CLAIM}context"].update(id="course-8"))
    assert other.ask("GET", results).json()["code"] == "instructor_only"
    student = Browser(lab, school)
    student.launch("ada", "week-3")
    assert student.ask("GET", results).json()["code"] == "instructor_only"


def test_teacher_creates_a_class_and_students_join_it(browser: Browser, lab: FastAPI, school: School) -> None:
    school.link("live", "Tuesday", {**ELECTION, "opens": "class"})
    assert code_of(browser.launch("ada", "live")) == (404, "no_class_yet")
    teacher = Browser(lab, school)
    assert teacher.launch("okafor", "live").headers["location"].startswith("/class#")
    (session,) = lab.state.context.classes.sessions
    identity = session.state.id
    assert browser.launch("ada", "live").headers["location"] == f"/lab?class={identity}"
    # A second launch by the same user creates no new member.
    Browser(lab, school).launch("ada", "live")
    assert [(each.name, each.role) for each in session.state.present_members] == [
        ("Dr. Okafor", "owner"),
        ("Ada Lovelace", "learner"),
    ]


def test_link_without_content_is_rejected_until_a_teacher_chooses_some(browser: Browser, school: School) -> None:
    school.link("empty", "Empty", {})
    assert code_of(browser.launch("ada", "empty")) == (404, "nothing_chosen")
    # A teacher can choose the content on launch, even if the platform lacks Deep Linking.
    teacher = Browser(browser.app, school)
    wish = re.search(r'name="wish" value="([^"]+)"', teacher.launch("okafor", "empty").text)
    assert wish is not None
    fields = {"wish": unescape(wish[1]), "chosen": "the-raft-algorithm/an-election"}
    chosen = teacher.ask("POST", "/lti/choose", data=fields, headers={"Origin": LAB})
    assert chosen.headers["location"].startswith("/homework/results#")
    assert browser.launch("ada", "empty").headers["location"].endswith("&scenario=an-election")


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
    "it says nobody": ("claim_missing", drop("sub")),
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
def test_launch_with_invalid_claims_is_rejected(case: str, browser: Browser, lab: FastAPI) -> None:
    code, change = FORGED[case]
    assert code_of(browser.launch("ada", "week-3", change)) == (403, code)
    assert lab.state.context.homework.all == []


def test_small_clock_skew_is_tolerated(browser: Browser) -> None:
    now = int(time.time())
    assert browser.launch("ada", "week-3", put(iat=now + 30, exp=now + 330)).status_code == 303
    assert browser.launch("ada", "week-3", put(iat=now - 330, exp=now - 30, aud=["the-lab"])).status_code == 303


def test_replayed_launch_is_rejected(browser: Browser, school: School) -> None:
    asked = browser.begin("ada", "week-3")
    cookies = dict(browser.cookies)
    signed = token(school, asked)
    assert browser.bring(asked["state"], signed).status_code == 303
    browser.cookies.update(cookies)
    assert code_of(browser.bring(asked["state"], signed)) == (403, "launched_before")


def test_launch_must_finish_in_the_browser_that_started_it(browser: Browser, lab: FastAPI, school: School) -> None:
    asked = browser.begin("ada", "week-3")
    victim = Browser(lab, school)
    answer = victim.end(asked)
    # The page offers to restart the login instead.
    assert answer.status_code == 200
    assert "/lti/login?" in answer.text
    assert lab.state.context.homework.all == []


def test_forged_or_expired_state_is_rejected(browser: Browser, lab: FastAPI) -> None:
    asked = browser.begin("ada", "week-3")
    assert code_of(browser.end({**asked, "state": asked["state"][:-1] + "x"})) == (403, "bad_state")
    assert code_of(browser.end({**asked, "state": ""})) == (403, "bad_state")
    logins = lab.state.context.lti.logins
    logins._clock = lambda: time.time() + 601
    assert code_of(browser.end(asked)) == (403, "login_expired")


def test_token_must_be_signed_with_a_known_platform_key(browser: Browser, school: School) -> None:
    asked = browser.begin("ada", "week-3")
    good = token(school, asked)
    head, body, signature = good.split(".")
    forged = ("B" if signature[0] == "A" else "A") + signature[1:]
    assert code_of(browser.bring(asked["state"], f"{head}.{body}.{forged}")) == (403, "bad_signature")
    unknown = token(school, asked, headers={"kid": "another"})
    assert code_of(browser.bring(asked["state"], unknown)) == (403, "unknown_key")
    assert code_of(browser.bring(asked["state"], "nonsense")) == (403, "not_a_token")
    # The failed attempts did not consume the login, and the key set was fetched only once.
    assert browser.bring(asked["state"], good).status_code == 303
    assert school.asked.count("GET /keys") == 1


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
    assert school.asked == ["GET /keys"] * 2


def test_unsigned_and_hmac_tokens_are_rejected(browser: Browser, school: School) -> None:
    asked = browser.begin("ada", "week-3")
    claims: Claims = jwt.decode(token(school, asked), options={"verify_signature": False})
    for key, algorithm in ((None, "none"), ("x" * 32, "HS256")):
        forged = jwt.encode(claims, key, algorithm, {"kid": school.get_registration().get_kid()})
        assert code_of(browser.bring(asked["state"], forged)) == (403, "bad_signature")


def test_unreachable_platform_returns_502(browser: Browser, school: School) -> None:
    school.is_down = True
    assert code_of(browser.launch("ada", "week-3")) == (502, "platform_silent")


def test_login_requires_a_registered_platform_and_a_local_target(browser: Browser, school: School) -> None:
    begins = school.begin("ada", "week-3")
    for change, code in (
        (("client_id=the-lab", "client_id=another"), "unknown_platform"),
        (("login_hint=ada", "login_hint="), "not_a_login"),
        (("target_link_uri=https%3A%2F%2Flab", "target_link_uri=https%3A%2F%2Felsewhere"), "bad_target"),
    ):
        assert code_of(browser.ask("GET", begins.replace(*change))) == (403, code)
    answer = browser.bring("", "", error="login_required", error_description="You are not logged in.")
    assert code_of(answer) == (403, "platform_refused")


def test_login_initiation_accepts_post(browser: Browser, school: School) -> None:
    path, _, query = school.begin("ada", "week-3").partition("?")
    kind = {"Content-Type": "application/x-www-form-urlencoded"}
    assert browser.ask("POST", path, content=query, headers=kind).status_code == 303


def test_cookies_are_partitioned_for_use_in_frames(browser: Browser, school: School) -> None:
    begun = browser.ask("GET", school.begin("ada", "week-3")).headers["set-cookie"]
    entered = browser.launch("ada", "week-3").headers["set-cookie"]
    for cookie in (begun, entered):
        assert {"secure", "samesite=none", "partitioned", "httponly"} <= set(cookie.lower().split("; "))


def test_only_registered_platforms_may_frame_the_lab(browser: Browser, lab: FastAPI, school: School) -> None:
    headers = browser.ask("GET", "/").headers
    assert headers["content-security-policy"].endswith(f"; frame-ancestors {school.url}")
    assert "x-frame-options" not in headers
    lab.state.context.lti.platforms.write([])
    headers = browser.ask("GET", "/").headers
    assert headers["content-security-policy"].endswith("; frame-ancestors 'none'")
    assert headers["x-frame-options"] == "DENY"


def test_launch_falls_back_to_platform_storage_if_cookies_are_blocked(
    browser: Browser, lab: FastAPI, school: School
) -> None:
    school.storage_target = "post_message_forwarding"
    page = browser.ask("GET", school.begin("ada", "week-3")).text
    told = dict(re.findall(r'data-(key|secret|frame|origin)="([^"]*)"', page))
    assert (told["frame"], told["origin"]) == ("post_message_forwarding", school.url)
    found = re.search(rf'href="({re.escape(school.url)}/auth[^"]+)"', page)
    assert found is not None
    asked = dict(parse_qsl(urlsplit(unescape(found[1])).query))
    blocked = Browser(lab, school)
    signed = token(school, asked)
    # Without the cookie, the launch succeeds only with the secret from the platform's storage.
    assert f'data-key="{told["key"]}"' in blocked.bring(asked["state"], signed).text
    assert "/lti/login?" in blocked.bring(asked["state"], signed, stored="guessed").text
    window = blocked.bring(asked["state"], signed, stored=told["secret"])
    found = re.search(r'name="arrival" value="([^"]+)"', window.text)
    assert found is not None
    arrival = unescape(found[1])
    assert code_of(blocked.ask("POST", "/lti/enter", data={"arrival": arrival[:-1] + "x"})) == (403, "bad_state")
    foreign = blocked.ask("POST", "/lti/enter", data={"arrival": arrival}, headers={"Origin": "https://evil.example"})
    assert code_of(foreign) == (403, "bad_origin")
    entered = blocked.ask("POST", "/lti/enter", data={"arrival": arrival}, headers={"Origin": LAB})
    assert entered.headers["location"].startswith("/lab?homework=")


def test_rotated_keys_are_published_before_and_after_use(tmp_path: Any) -> None:
    now = [1_000_000]
    keys = OwnKeys(tmp_path, lambda: now[0])

    def signer() -> str:
        return str(jwt.get_unverified_header(keys.sign({}))["kid"])

    first = signer()
    now[0] += 91 * 86_400
    (old, new) = [key["kid"] for key in keys.public()["keys"]]
    assert (old, signer()) == (first, first)
    now[0] += 86_400
    assert signer() == new
    assert len(keys.public()["keys"]) == 2
    now[0] += 86_400
    assert [key["kid"] for key in keys.public()["keys"]] == [new]
    assert (tmp_path / "lti-keys.json").stat().st_mode & 0o077 == 0


def test_registration_page_lists_the_endpoints(browser: Browser) -> None:
    page = browser.ask("GET", "/lti").text
    canvas = browser.ask("GET", "/lti/canvas.json").json()
    for address in (canvas["oidc_initiation_url"], canvas["target_link_uri"], canvas["public_jwk_url"]):
        assert f">{address}<" in page
    keys = browser.ask("GET", canvas["public_jwk_url"]).json()["keys"]
    assert [set(key) for key in keys] == [{"kty", "n", "e", "kid", "alg", "use"}]
