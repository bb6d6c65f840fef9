"""A test LMS built on lti1p3platform, with a course, users, a gradebook and a web server.

The package signs and verifies all messages. This module supplies the users, links and pages, and the habits of real
platforms: hints that work once, Moodle's limit of 100 points, and Open edX's media types. `gradebooks` has what Canvas
and Moodle do with columns and scores.
"""

from __future__ import annotations

import json
import secrets
import threading
from collections import Counter
from dataclasses import dataclass, field
from functools import cache
from html import escape
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, Self
from urllib.parse import parse_qsl, quote, urlencode, urlsplit

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from lti1p3platform.exceptions import LineItemNotFoundException, LtiException
from lti1p3platform.ltiplatform import LTI1P3PlatformConfAbstract
from lti1p3platform.membership import Context
from lti1p3platform.message_launch import LTIAdvantageMessageLaunchAbstract
from lti1p3platform.oidc_login import OIDCLoginAbstract
from lti1p3platform.registration import Registration
from lti1p3platform.request import Request
from lti1p3platform.score import UpdateScoreStatus
from lti1p3platform.service_connector import AssignmentsGradesService, NamesRoleProvisioningService

from app.teaching.lti.platforms import Platform
from tests.lti import gradebooks

CLAIM = "https://purl.imsglobal.org/spec/lti/claim/"
CLIENT = "the-lab"
DEPLOYMENT = "deployment-1"
MEMBERSHIP = "http://purl.imsglobal.org/vocab/lis/v2/membership#"
STORAGE = """<script>const kept = {};
addEventListener("message", ({ data, source, origin }) => {
  const { subject, message_id, key, value } = data;
  if (subject === "lti.put_data") kept[key] = value;
  if (key) source.postMessage({ subject: `${subject}.response`, message_id, key, value: kept[key] }, origin);
});</script>"""
"""The platform's storage for tools whose cookies are blocked (LTI Client Side postMessages)."""
CHOOSE = "choose"
"""The message hint for a Deep Linking launch."""


@cache
def new_key() -> tuple[Any, str, str]:
    """Return a private key, its public key and its key ID. They are cached because generating them is slow."""
    private = rsa.generate_private_key(65_537, 2_048)
    public = private.public_key().public_bytes(
        serialization.Encoding.PEM, serialization.PublicFormat.SubjectPublicKeyInfo
    )
    return private, public.decode(), Registration.get_jwk(public.decode())["kid"]


class Registered(Registration):
    """The lab's registration with the platform, using the cached key ID."""

    def get_kid(self) -> str:
        return new_key()[2]


@dataclass
class Member:
    """A member of the course."""

    id: str
    name: str
    role: str = "Learner"
    other_roles: tuple[str, ...] = ()
    listed_as: str | None = None
    """The role in the class list, if it is another. Moodle lists non-editing teachers as learners."""

    def roles(self, *, listed: bool = False) -> list[str]:
        return [MEMBERSHIP + ((listed and self.listed_as) or self.role), *self.other_roles]

    @property
    def email(self) -> str:
        return f"{self.id}@school.example"


PEOPLE = (Member("okafor", "Dr. Okafor", "Instructor"), Member("ada", "Ada Lovelace"), Member("ben", "Ben Stone"))


@dataclass
class Link:
    """A course link. A graded link has a gradebook column."""

    id: str
    title: str
    url: str
    custom: dict[str, str] = field(default_factory=dict)
    maximum: float | None = None


class RequestAdapter(Request):
    """A request adapter for lti1p3platform."""

    def build_metadata(self, request: Any) -> Any:
        return request


class Login(OIDCLoginAbstract):
    """The OIDC login initiation that starts a launch."""

    def set_lti_message_hint(self, **kwargs: Any) -> None:
        self._lti_message_hint = kwargs["hint"]

    def get_redirect(self, url: str) -> str:
        return url


class Message(LTIAdvantageMessageLaunchAbstract):
    """The launch message that completes a login."""

    def render_launch_form(self, launch_data: dict[str, Any], **_: Any) -> dict[str, Any]:
        return launch_data


class Grades(AssignmentsGradesService):
    """The gradebook service (Assignment and Grade Services)."""

    school: School

    def create_lineitem(self, creation_data: Any) -> Any:
        return self.school.add_column({**creation_data, "is_added": True})

    def update_score(self, line_item_id: str, score: Any) -> UpdateScoreStatus:
        if line_item_id not in self.school.columns:
            raise LineItemNotFoundException
        self.school.scores.append({"column": line_item_id, **score})
        return UpdateScoreStatus.SUCCESS

    def find_lineitems(self, **_: Any) -> Any:
        return {"content": list(self.school.columns.values()), "has_next": False}

    def find_lineitem(self, line_item_id: str) -> Any:
        return self.school.columns[line_item_id]

    def update_lineitem(self, update_data: Any) -> Any:
        raise NotImplementedError

    def delete_lineitem(self, line_item_id: str) -> None:
        raise NotImplementedError

    def get_results(self, line_item_id: str, **_: Any) -> Any:
        raise NotImplementedError


class Names(NamesRoleProvisioningService):
    """The paginated roster service (Names and Role Provisioning Services)."""

    school: School

    def get_member_data_page(self, page: Any = 1, limit: Any = None, **_: Any) -> Any:
        size, at = int(limit), int(page)
        people = [
            {"user_id": one.id, "name": one.name, "email": one.email, "roles": one.roles(listed=True)}
            for one in self.school.people
        ]
        return {"content": people[(at - 1) * size : at * size], "has_next": at * size < len(people)}

    def get_context_by_id(self) -> Context:
        return Context("course-7", "DS", "Distributed systems")


class School(LTI1P3PlatformConfAbstract):
    """The test platform. `tool` is the lab's URL, and `scores` lists the received scores, oldest first."""

    def init_platform_config(self, **_: Any) -> None:
        self.people = list(PEOPLE)
        self.links: dict[str, Link] = {}
        self.columns: dict[str, dict[str, Any]] = {}
        self.scores: list[dict[str, Any]] = []
        self.requests: list[str] = []
        self.user_agents: set[str | None] = set()
        self.is_down = False
        self.refuses_scores_with = 0
        self.failures: dict[str, tuple[int, str]] = {}
        """The status and body of the response to each path that fails."""
        self.storage_target = ""
        self.other_keys_origin = ""
        self.product = "moodle"
        self.context = "course-7"
        self.due_dates: dict[str, str] = {}
        """The value of the due date variable for each user."""
        self.concluded_with = 0
        """The status with which Canvas's gradebook says that the course has concluded, or 0."""
        self.allowed_attempts: int | None = None
        self.attempts: Counter[str] = Counter()
        self._unused_hints: set[str] = set()
        self.tool_configuration: dict[str, Any] = {}
        school = self

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                school.handle(self, {})

            def do_POST(self) -> None:
                length = int(self.headers.get("content-length", 0))
                school.handle(self, {"body": self.rfile.read(length).decode()})

            def log_message(self, *_: object) -> None:
                pass

        self._server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        # Use localhost, so that browsers treat the platform and the lab at 127.0.0.1 as different sites.
        self.url = f"http://localhost:{self._server.server_port}"

    def __enter__(self) -> Self:
        threading.Thread(target=self._server.serve_forever, args=(0.02,), daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self._server.shutdown()
        self._server.server_close()

    def get_registration_by_params(self, **_: Any) -> Registration:
        raise NotImplementedError

    def register(self, tool: str) -> Platform:
        """Register the lab as a tool, and return the platform configuration that the lab needs."""
        self.tool = tool
        private, public, _ = new_key()
        registration = Registered()
        registration.set_iss(self.url).set_client_id(CLIENT).set_deployment_id(DEPLOYMENT)
        registration.set_launch_url(f"{tool}/lti/launch").set_deeplink_launch_url(f"{tool}/lti/launch")
        registration.set_oidc_login_url(f"{tool}/lti/login").set_tool_key_set_url(f"{tool}/lti/keys")
        registration.set_platform_public_key(public).set_platform_private_key(private)
        self._registration = registration
        return Platform(
            name="School",
            issuer=self.url,
            client_id=CLIENT,
            deployments=(DEPLOYMENT,),
            login_url=f"{self.url}/auth",
            token_url=f"{self.url}/token",
            keys_url=f"{self.url}/keys",
        )

    def link(self, identity: str, title: str, custom: dict[str, str], maximum: float | None = None) -> Link:
        """Add a link to the course."""
        link = self.links[identity] = Link(identity, title, f"{self.tool}/lti/launch", custom, maximum)
        if maximum is not None:
            self.add_column({"id": identity, "label": title, "scoreMaximum": maximum, "resourceLinkId": identity})
        return link

    def add_column(self, column: dict[str, Any]) -> dict[str, Any]:
        """Add a gradebook column."""
        identity = column.get("id", f"column-{len(self.columns)}")
        self.columns[identity] = {**column, "id": f"{self.url}/lineitems/{identity}"}
        return self.columns[identity]

    def edit_grade(self, column: str, user: str, percent: float) -> None:
        """Enter a grade as a teacher."""
        score = {"userId": user, "scoreGiven": percent, "scoreMaximum": 100}
        self.scores.append({"column": column, **score, "is_edit": True})

    def grade(self, column: str, user: str) -> float | None:
        """Return the percentage that the gradebook shows."""
        return gradebooks.shown_grade(self.product, self.columns[column], self._scores_of(column, user))

    def _scores_of(self, column: str, user: str) -> list[dict[str, Any]]:
        return [score for score in self.scores if (score["column"], score["userId"]) == (column, user)]

    def login_url(self, user: str, hint: str) -> str:
        """Return the login initiation URL for a user who clicks a link."""
        login = Login(None, self)
        unique = f"{hint} {secrets.token_hex(4)}"
        self._unused_hints.add(unique)
        login.set_lti_message_hint(hint=unique)
        if hint in self.links:
            login.set_launch_url(self.links[hint].url)
        address = login.initiate_login(user)
        return f"{address}&{urlencode({'lti_storage_target': self.storage_target})}" if self.storage_target else address

    def message(self, parameters: dict[str, str]) -> Message:
        """Build the unsigned launch message for an authentication request."""
        who = next(one for one in self.people if one.id == parameters["login_hint"])
        link = self.links.get(parameters["lti_message_hint"].split()[0])
        message = Message(RequestAdapter({"get_data": parameters, "form_data": {}}), self)
        message.set_user_data(who.id, who.roles(), who.name, who.email)
        message.set_launch_context_claim(self.context, context_title="Distributed systems")
        message.set_extra_claims({f"{CLAIM}tool_platform": {"guid": "school", "product_family_code": self.product}})
        message.set_nrps(f"{self.url}/members?limit=2")
        if link is None:
            return message.set_dl(f"{self.url}/return?user={who.id}", extra_data="opaque")
        message.set_launch_url(link.url)
        message.set_resource_link_claim(link.id, title=link.title)
        due = {"platform_due": self.due_dates[who.id]} if who.id in self.due_dates else {}
        message.set_custom_parameters_claim({**link.custom, **due})
        own = next((each["id"] for each in self.columns.values() if each.get("resourceLinkId") == link.id), None)
        return message.set_ags(f"{self.url}/lineitems", own)

    # The web server.

    def handle(self, request: BaseHTTPRequestHandler, more: dict[str, str]) -> None:
        """Handle a request for a page or an LTI service."""
        parts = urlsplit(request.path)
        self.requests.append(f"{request.command} {parts.path}")
        query, body = dict(parse_qsl(parts.query)), more.get("body", "")
        status, kind, content = 404, "text/plain", "nothing here"
        self.user_agents.add(request.headers.get("user-agent"))
        if self.refuses_scores_with and parts.path.endswith("/scores"):
            # Moodle repeats the request in its status text.
            request.send_response(self.refuses_scores_with, body)
            request.end_headers()
            return
        if self.is_down:
            status, content = 503, "closed"
        elif failure := self.failures.get(parts.path):
            status, content = failure
        elif parts.path in ("/keys", "/token", "/members") or parts.path.startswith("/lineitems"):
            status, kind, content = self._serve(request, parts.path, query, body)
        elif parts.path in ("/openid-configuration", "/register"):
            status, kind, content = 200, "application/json", json.dumps(self._register_tool(parts.path, body))
        elif parts.path == "/course":
            status, kind, content = 200, "text/html", self._course_page(query["user"])
        elif parts.path == "/open":
            status, kind, content = 200, "text/html", self._link_page(query["user"], query["link"])
        elif parts.path == "/auth" and query["lti_message_hint"] not in self._unused_hints:
            status, content = 400, "Invalid request"
        elif parts.path == "/auth":
            self._unused_hints.remove(query["lti_message_hint"])
            status, kind, content = 200, "text/html", self._form(self.message(query).lti_launch())
        elif parts.path == "/return":
            status, kind, content = 200, "text/html", self._add_links(dict(parse_qsl(body)), query["user"])
        request.send_response(status)
        request.send_header("Content-Type", f"{kind}; charset=utf-8")
        request.end_headers()
        request.wfile.write(content.encode())

    def _serve(
        self, request: BaseHTTPRequestHandler, path: str, query: dict[str, str], body: str
    ) -> tuple[int, str, str]:
        if path == "/keys":
            return 200, "application/json", json.dumps(self.get_jwks())
        if path == "/token":
            try:
                return 200, "application/json", json.dumps(self.get_access_token(dict(parse_qsl(body))))
            except LtiException as error:
                return 401, "text/plain", str(error)
        if path == "/lineitems" and "lineitem+json" not in request.headers["accept"]:
            return 406, "text/plain", "not acceptable"
        if self.product == "canvas" and path.startswith("/lineitems"):
            link = json.loads(body).get("resourceLinkId") if path == "/lineitems" else None
            if self.concluded_with or (link is not None and link not in self.columns):
                status = self.concluded_with or 404
                return status, "application/json", gradebooks.CANVAS_ERRORS[status]
        if path.endswith("/scores") and not self._use_attempt(json.loads(body)):
            return 422, "text/plain", "The maximum number of allowed attempts has been reached"
        if path.endswith("/results"):
            # The package wraps the results in an object, where the specification has a list.
            column, user = path.split("/")[2], query["user_id"]
            scores = self._scores_of(column, user)
            result = gradebooks.reported_grade(self.product, self.columns[column], scores)
            results = [{"userId": user, "resultScore": result, "resultMaximum": 100}] if scores else []
            return 200, "application/vnd.ims.lis.v2.resultcontainer+json", json.dumps(results)
        parameters = RequestAdapter(
            {
                "method": request.command,
                "headers": request.headers,
                # The package adds 1 to the page number without parsing it.
                "get_data": {**query, "page": int(query["page"])} if "page" in query else query,
                "json": json.loads(body) if body else None,
            }
        )
        if path == "/members":
            names = Names(parameters, self, f"{self.url}/members")
            names.school = self
            found = names.handle_resp(names.handle_get_members)
        else:
            grades = Grades(parameters, self, f"{self.url}/lineitems")
            grades.school = self
            _, _, identity, *scores = path.split("/") if path != "/lineitems" else ("", "", "")
            if scores:
                found = grades.handle_resp(grades.handle_update_score, line_item_id=identity)
            else:
                found = grades.handle_resp(grades.handle_create_lineitem)
        return found.code, found.media_type, json.dumps(found.result)

    def _use_attempt(self, score: dict[str, Any]) -> bool:
        """Count a score as a submission unless it says otherwise, like Canvas. Return whether that is allowed."""
        if self.product != "canvas" or not gradebooks.is_new_submission(score):
            return True
        if self.attempts[score["userId"]] == self.allowed_attempts:
            return False
        self.attempts[score["userId"]] += 1
        return True

    def _register_tool(self, path: str, body: str) -> dict[str, Any]:
        """Implement dynamic registration, which lti1p3platform lacks."""
        if path == "/openid-configuration":
            return {
                "issuer": self.url,
                "authorization_endpoint": f"{self.url}/auth",
                "token_endpoint": f"{self.url}/token",
                "jwks_uri": f"{self.other_keys_origin or self.url}/keys",
                "registration_endpoint": f"{self.url}/register",
            }
        self.tool_configuration = json.loads(body)
        return {"client_id": CLIENT, "https://purl.imsglobal.org/spec/lti-tool-configuration": {"deployment_id": "7"}}

    def _course_page(self, user: str) -> str:
        links = "".join(
            f"<li><a href='/open?user={quote(user)}&link={quote(link.id)}'>{escape(link.title)}</a></li>"
            for link in self.links.values()
        )
        return f"<h1>Distributed systems</h1><ul>{links}</ul><a href='/open?user={quote(user)}&link={CHOOSE}'>Add</a>"

    def _link_page(self, user: str, link: str) -> str:
        frame = f"<iframe name='tool' width='1200' height='760' src='{escape(self.login_url(user, link))}'></iframe>"
        return f"<h1>Distributed systems</h1>{STORAGE}{frame}"

    def _form(self, launch: dict[str, str]) -> str:
        fields = "".join(
            f"<input type='hidden' name='{name}' value='{escape(launch[name])}'>" for name in ("id_token", "state")
        )
        target = escape(launch["launch_url"])
        return f"<form method='post' action='{target}'>{fields}</form><script>document.forms[0].submit()</script>"

    def _add_links(self, form: dict[str, str], user: str) -> str:
        """Add the content from a Deep Linking response to the course as links."""
        for item in self.validate_deeplinking_resp(form):
            column = item.get("lineItem", {})
            assert column.get("scoreMaximum", 0) <= 100, "Moodle refuses to save such an activity"
            self.link(f"link-{len(self.links) + 1}", item["title"], item.get("custom", {}), column.get("scoreMaximum"))
        return f"<p>Added. <a target='_top' href='/course?user={quote(user)}'>Back to the course</a></p>"
