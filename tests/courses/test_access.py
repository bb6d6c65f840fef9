"""Every route that concerns courses, classes or homework, tried with every role.

A new route fails `test_every_route_is_classified` until it has its line in `ROUTES`.
"""

import re
import time

import pytest
from fastapi.routing import APIRoute

from app.server.application import routers
from tests.app.classmates import LESSON, QUESTION, SCENARIO, ask_class, person, vote
from tests.courses.material import draft
from tests.courses.term import Term, in_days, report, seat_in

pytestmark = pytest.mark.slow

KEY = {"key"}
OWNERS = {"owner", *KEY}
STAFF = {"assistant", *OWNERS}
STUDENTS = {"classmate"}
MEMBERS = STAFF | STUDENTS
OUTSIDERS = {"visitor", "other student", "other owner", "revoked", "released", "dropped"}
ANYBODY = MEMBERS | OUTSIDERS

CONCERNED = re.compile(r"course|class|homework|identity|/api/(instructor|lists|qr|uploads)|/join|/lti")
LAUNCHES = re.compile(r"/lti\b")
"""A platform's signature authorizes these, which tests/lti checks. Here they must only show nobody's work."""
PROBLEM_ANSWER = {"digest": "x", "response": {}}
SECRETS = ("ada@example.edu", "A private comment")
"""What only Ada and the staff may see."""

C, K, H, U = "/api/courses/{}", "/api/classes/{}", "/api/homework/{}", "/api/uploads/{}"
GRADING = {
    "POST {}/grades": (STAFF, {"form": "totals"}),
    "GET {}/retention": (STAFF,),
    "GET {}/grades": (STAFF,),
    "GET {}/list": (STAFF,),
    "PUT {}/members/{}/entry": (STAFF, {"entry": None}),
}
GRADED_PROBLEMS = {
    "GET {}/problems": (STUDENTS,),
    "GET {}/problems/{}/{}": (STUDENTS,),
    "POST {}/problems/{}/{}/answers": (STUDENTS, {"answers": [PROBLEM_ANSWER]}),
    "POST {}/problems/{}/{}/preview": (STUDENTS, PROBLEM_ANSWER),
}


def below(prefix, routes):
    return {route.replace("{}", prefix, 1): rule for route, rule in routes.items()}


# Who may use a route, and a valid body if it needs one. Routes that destroy something come last.
ROUTES = {
    # Pages are empty until their scripts ask the API.
    **dict.fromkeys(
        [
            *("GET /classroom", "GET /join", "GET /class"),
            *("GET /homework", "GET /homework/new", "GET /homework/results", "GET /homework/{}/problems"),
            *("GET /courses", "GET /courses/{}", "GET /courses/{}/me", "GET /courses/{}/me/assignments/{}/problems"),
            *("GET /courses/{}/material/{}", "GET /courses/{}/lab"),
        ],
        (ANYBODY,),
    ),
    # The whole server.
    "GET /api/instructor": (ANYBODY,),
    "POST /api/instructor": (ANYBODY, {"key": "$key"}),
    "DELETE /api/instructor": (ANYBODY,),
    "GET /api/classes": (KEY,),
    "POST /api/classes": (KEY, {"title": "T", "name": "N"}),
    "GET /api/homework": (KEY,),
    "POST /api/homework": (KEY, {"title": "T", "lesson": LESSON}),
    "GET /api/lists": (KEY,),
    "POST /api/qr": (KEY, {"link": "x"}),
    "GET /api/courses": (ANYBODY,),
    "POST /api/courses": (KEY, {"title": "T", "owner": "N", "ends": 0}),
    # Traces that an instructor uploads for grading.
    "POST /api/uploads": (KEY,),
    **dict.fromkeys([f"GET {U}{end}" for end in ("", "/grades", "/report/{}", "/runs/{}")], (KEY,)),
    **dict.fromkeys([f"PUT {U}/puzzle", f"GET {U}/marking/{{}}", f"PATCH {U}/marks"], (KEY,)),
    **dict.fromkeys([f"PUT {U}/files/{{}}", f"POST {U}/start", f"POST {U}/export", f"DELETE {U}"], (KEY,)),
    # A course.
    f"GET {C}/welcome": (ANYBODY,),
    f"POST {C}/me": (STUDENTS, {"identity": "Nobody"}),
    f"POST {C}/sign-in": (set(), {"token": "$foreign_token"}),
    f"POST {C}/sign-out": (ANYBODY,),
    f"GET {C}/me": (STUDENTS,),
    f"GET {C}/me/link": (STUDENTS,),
    f"GET {C}/me/assignments/{{}}": (STUDENTS,),
    f"GET {C}/me/assignments/{{}}/report": (STUDENTS,),
    f"POST {C}/me/assignments/{{}}/open": (STUDENTS,),
    f"GET {C}/me/assignments/{{}}/submission": (STUDENTS,),
    f"POST {C}/me/assignments/{{}}/submission": (STUDENTS, {"text": report()}),
    **dict.fromkeys([f"GET {C}/me/assignments/{{}}/puzzle{end}" for end in ("", "/archive")], (STUDENTS,)),
    **dict.fromkeys([f"POST {C}/me/assignments/{{}}/puzzle/{end}" for end in ("room", "hand-in")], (STUDENTS,)),
    **below(f"{C}/me/assignments/{{}}", GRADED_PROBLEMS),
    f"POST {C}/qr": (MEMBERS, {"link": "x"}),
    f"GET {C}": (STAFF,),
    f"GET {C}/understanding": (STAFF,),
    f"POST {C}/understanding/{{}}/project": (STAFF,),
    f"PATCH {C}": (STAFF, {"title": "Renamed"}),
    f"GET {C}/gradebook": (STAFF,),
    f"POST {C}/export": (STAFF, {"form": "csv"}),
    f"POST {C}/allow-deletion": (OWNERS,),
    f"GET {C}/history": (STAFF,),
    f"GET {C}/link": (STAFF,),
    f"PUT {C}/roster": (STAFF, {"text": ""}),
    f"POST {C}/students": (STAFF, {"name": "New"}),
    f"GET {C}/students/{{}}": (STAFF,),
    f"PATCH {C}/students/{{}}": (STAFF, {"login": "ada"}),
    f"GET {C}/students/{{}}/name-matches": (OWNERS,),
    f"POST {C}/students/{{}}/link": (STAFF,),
    f"POST {C}/assignments": (STAFF, {"kind": "project", "title": "P"}),
    f"GET {C}/assignments/{{}}": (STAFF,),
    f"PATCH {C}/assignments/{{}}": (STAFF, {"title": "Renamed"}),
    f"POST {C}/assignments/{{}}/open": (STAFF,),
    f"POST {C}/assignments/{{}}/examples": (STAFF, {"script": ""}),
    f"POST {C}/assignments/{{}}/preview": (STAFF,),
    f"POST {C}/copy": (KEY, {"title": "T", "owner": "N", "ends": 0}),
    f"GET {C}/assignments/{{}}/submissions": (STAFF,),
    f"GET {C}/assignments/{{}}/submissions/archive": (STAFF,),
    f"POST {C}/assignments/{{}}/scores": (STAFF, {"text": ""}),
    f"GET {C}/assignments/{{}}/students/{{}}": (STAFF,),
    f"GET {C}/assignments/{{}}/students/{{}}/report": (STAFF,),
    f"GET {C}/assignments/{{}}/students/{{}}/work": (STAFF,),
    f"GET {C}/assignments/{{}}/students/{{}}/runs/{{}}": (STAFF,),
    f"GET {C}/assignments/{{}}/students/{{}}/problems/{{}}/{{}}": (STAFF,),
    f"PUT {C}/assignments/{{}}/students/{{}}/extension": (STAFF, {"due": None}),
    f"PUT {C}/assignments/{{}}/students/{{}}/correction": (STAFF, {"points": 1, "comment": SECRETS[1]}),
    f"PUT {C}/assignments/{{}}/students/{{}}/excuse": (STAFF, {}),
    f"DELETE {C}/assignments/{{}}/students/{{}}/excuse": (STAFF,),
    f"POST {C}/puzzles": (STAFF, {"text": ""}),
    f"GET {C}/assignments/{{}}/marking": (STAFF,),
    f"GET {C}/assignments/{{}}/students/{{}}/mark": (STAFF,),
    f"PUT {C}/assignments/{{}}/students/{{}}/mark": (STAFF, {"hand_in": "x", "points": 1}),
    f"GET {C}/platform": (STAFF,),
    f"POST {C}/assignments/{{}}/platform/resend": (STAFF, {"refusal": ""}),
    f"POST {C}/assignments/{{}}/platform/column": (STAFF,),
    f"POST {C}/assignments/{{}}/platform/replace": (STAFF,),
    f"POST {C}/assignments/{{}}/platform/dismiss": (STAFF, {"warning": "copied"}),
    f"GET {C}/material": (STAFF,),
    f"POST {C}/material": (STAFF,),
    f"GET {C}/material/{{}}": (STAFF,),
    f"PUT {C}/material/{{}}": (STAFF, {"base": "", "version": "1", "content": draft()}),
    f"GET {C}/material/{{}}/review": (STAFF,),
    f"POST {C}/material/{{}}/recording": (STAFF, {"script": ""}),
    f"POST {C}/material/{{}}/preview": (STAFF,),
    f"POST {C}/material/{{}}/publish": (STAFF, {"version": ""}),
    f"GET {C}/material/{{}}/archive": (STAFF,),
    f"DELETE {C}/material/{{}}": (OWNERS,),
    f"GET {C}/movable": (KEY,),
    f"POST {C}/moves": (KEY, {"kind": "homework", "target": "x"}),
    f"POST {C}/staff": (OWNERS, {"name": "N"}),
    f"PATCH {C}/staff/{{}}": (OWNERS, {"name": "N"}),
    f"POST {C}/staff/{{}}/link": (OWNERS,),
    # Its homework.
    "POST /api/homework/look": (ANYBODY, {"code": "$homework_code"}),
    "POST /api/homework/begin": (STUDENTS, {"code": "$homework_code", "identity": "Ada Lovelace", "sure": True}),
    f"POST {H}/back": (set(), {"token": "$foreign_token"}),
    **dict.fromkeys([f"GET {H}{end}" for end in ("", "/score", "/report", "/link", "/traces")], (STUDENTS,)),
    f"GET {H}/saved-work": (STUDENTS,),
    f"PUT {H}/identity": (set(), {"identity": "Wei Wang"}),
    f"POST {H}/hints": (STUDENTS, {"scenario": SCENARIO, "step": "x", "opened": 1}),
    f"POST {H}/room": (STUDENTS, {"scenario": SCENARIO}),
    f"POST {H}/hand-in": (STUDENTS,),
    f"POST {H}/files": (STUDENTS, {"text": ""}),
    **below(H, GRADED_PROBLEMS),
    f"GET {H}/results": (STAFF,),
    f"PATCH {H}": (STAFF, {"title": "Renamed"}),
    f"GET {H}/handed-in": (STAFF,),
    f"GET {H}/autograder": (KEY,),
    f"POST {H}/members/{{}}/link": (STAFF,),
    **below(H, GRADING),
    # Its lecture.
    "POST /api/classes/look": (ANYBODY, {"code": "$class_code"}),
    "POST /api/classes/join": (MEMBERS, {"code": "$class_code", "name": "Ada Lovelace", "picked": True}),
    f"POST {K}/back": (set(), {"ticket": "x"}),
    f"POST {K}/leave": (ANYBODY,),
    f"GET {K}": (MEMBERS,),
    f"POST {K}/return": (MEMBERS,),
    f"GET {K}/problems/{{}}": (MEMBERS,),
    f"POST {K}/explore": (STUDENTS,),
    f"POST {K}/hand": (STUDENTS, {"up": True}),
    f"POST {K}/answer": (STUDENTS, {"question": "x", "choice": "x"}),
    f"POST {K}/problems/{{}}/answer": (STUDENTS, {"response": {}}),
    f"POST {K}/owner": (STAFF,),
    f"POST {K}/qr": (STAFF, {"link": "x"}),
    f"POST {K}/control": (STAFF, {"member": None}),
    f"PATCH {K}": (STAFF, {"title": "Renamed"}),
    f"POST {K}/reveal": (STAFF, {"question": QUESTION}),
    f"GET {K}/rounds/{{}}": (STAFF,),
    f"POST {K}/vote": (STAFF, {"question": QUESTION, "seconds": None}),
    f"POST {K}/vote/again": (STAFF, {"question": QUESTION}),
    f"POST {K}/vote/outcome": (STAFF, {"question": QUESTION}),
    f"POST {K}/questions": (STAFF, {"prompt": "?", "options": ["a", "b"]}),
    f"POST {K}/call": (STAFF,),
    f"POST {K}/members/{{}}/ticket": (STAFF,),
    f"POST {K}/members/{{}}/hand": (STAFF, {"up": False}),
    f"POST {K}/members/{{}}/role": (OWNERS, {"role": "learner"}),
    f"POST {K}/puzzle": (STAFF, {"ready": "none"}),
    f"POST {K}/members/{{}}/show": (STAFF,),
    f"GET {K}/problems": (STAFF,),
    f"POST {K}/problems": (STAFF, {"type": "none", "level": 1}),
    f"POST {K}/problems/{{}}/dismiss": (STAFF,),
    f"POST {K}/problems/{{}}/demonstration": (STAFF, {"group": "x"}),
    f"DELETE {K}/demonstration": (STAFF,),
    f"GET {K}/traces": (STAFF,),
    f"GET {K}/gradebook": (STAFF,),
    **below(K, GRADING),
    f"POST {K}/room": (STAFF,),
    # Destroying things.
    f"POST {K}/members/{{}}/remove": (STAFF,),
    f"POST {K}/members/{{}}/forget": (OWNERS,),
    f"POST {K}/end": (STAFF,),
    "GET /classes/{}/review": (MEMBERS,),
    f"POST {K}/review/rooms": (MEMBERS, {"round": 0, "run": 0}),
    f"POST {K}/forget": (MEMBERS,),
    f"DELETE {K}": (OWNERS,),
    f"POST {H}/members/{{}}/forget": (OWNERS,),
    f"POST {H}/forget": (STUDENTS,),
    f"DELETE {H}": (OWNERS,),
    f"DELETE {C}/me/work": (STUDENTS,),
    f"DELETE {C}/me/request": (STUDENTS,),
    f"POST {C}/students/{{}}/request": (OWNERS, {"kind": "release"}),
    f"DELETE {C}/students/{{}}/request": (STAFF,),
    f"POST {C}/me/release": (STUDENTS,),
    f"POST {C}/students/{{}}/merge": (OWNERS, {"into": "nobody"}),
    f"POST {C}/students/{{}}/release": (STAFF,),
    f"DELETE {C}/students/{{}}/work": (OWNERS,),
    f"DELETE {C}/students/{{}}": (OWNERS,),
    f"DELETE {C}/assignments/{{}}": (OWNERS,),
    f"DELETE {C}/staff/{{}}": (OWNERS,),
    f"DELETE {C}": (OWNERS,),
}
SOCKETS = {
    "/ws/classes/{}": MEMBERS,
    "/ws/homework/{}/dates": STUDENTS,
    "/ws/courses/{}/me/assignments/{}/dates": STUDENTS,
}


def flatten(routes):
    for route in routes:
        included = getattr(route, "original_router", None)
        yield from flatten(included.routes) if included is not None else [route]


def concerned_routes(context):
    """Return the paths of the routes by their names in `ROUTES`, and the paths of the sockets."""
    found = [each for router in routers(context) for each in flatten(router.routes) if CONCERNED.search(each.path)]
    named = {re.sub("{.*?}", "{}", each.path): None for each in found if not isinstance(each, APIRoute)}
    routes = {
        f"{method} {re.sub('{.*?}', '{}', each.path)}": each.path
        for each in found
        if isinstance(each, APIRoute)
        for method in each.methods - {"HEAD"}
    }
    return routes, set(named)


def test_every_route_is_classified(term):
    routes, sockets = concerned_routes(term.served.context)
    assert {name for name in routes if not LAUNCHES.search(name)} == ROUTES.keys()
    assert sockets == SOCKETS.keys()


class School:
    """Two courses. In the first, Ada has work in a homework and in a running lecture."""

    def __init__(self, term):
        self.term = term
        other = Term.create(term.served, term.admin, title="Another course")
        homework, lecture = term.assign("homework", due=in_days(7)), term.assign("lecture")
        ada, ben, released, dropped = map(term.join, ("Ada Lovelace", "Ben Stone", "Wei Wang (S3)", "Wei Wang (S4)"))
        assistant, revoked, spare = term.invite(), term.invite("Revoked"), term.invite("Spare")
        path = term.present(revoked, lecture)
        ask_class(seat_in(revoked, path))
        for student in (ada, ben, released, dropped):
            student.ask("POST", f"{term.mine(lecture)}/open", {})
            student.ask("POST", f"{term.mine(homework)}/open", {})
        vote(seat_in(ada, path), "stands")
        term.do_homework(ada, homework)
        term.owner.ask("PUT", f"{term.grade_path(homework, ada)}/correction", {"points": 3, "comment": SECRETS[1]})
        term.owner.ask("DELETE", f"{term.path}/staff/{revoked.id}")
        term.owner.ask("POST", f"{term.path}/students/{released.id}/release", {})
        term.owner.ask("PATCH", f"{term.path}/students/{dropped.id}", {"dropped": True})
        key, foreigner = person(term.served), other.join("Ada Lovelace")
        key.client.cookies.set("orbital-instructor", term.admin.client.cookies["orbital-instructor"])
        self.roles = {
            "visitor": person(term.served),
            "other student": foreigner,
            "other owner": other.owner,
            "revoked": revoked,
            "released": released,
            "dropped": dropped,
            "classmate": ben,
            "assistant": assistant,
            "owner": term.owner,
            "key": key,
        }
        # Staff and students of the other course also try their tokens under the names of this course's cookies.
        for who, role in ((foreigner, "student"), (other.owner, "staff")):
            who.client.cookies.set(f"orbital-{role}-{term.id}", who.client.cookies[f"orbital-{role}-{other.id}"])
        context = term.served.context
        self.session, work = context.lectures.find(path.rpartition("/")[2]), context.homework.find(homework["target"])
        self.values = {
            "$key": context.lectures.instructor.fresh,
            "$class_code": self.session.state.code,
            "$homework_code": work.state.code,
            "$foreign_token": other.owner.ask("GET", f"{other.path}/link")["token"],
        }
        in_class, at_work = (each.state.roster.by_account(ada.id).id for each in (self.session, work))
        self.ids = {
            "course": {"identity": term.id, "assignment": homework["id"], "student": ada.id, "member": spare.id},
            "class": {"identity": self.session.state.id, "member": in_class, "other": in_class},
            "homework": {"identity": work.state.id, "homework": work.state.id, "member": at_work},
        }
        term.tick()
        term.settle()

    def send(self, role, name, path):
        """Send a request with a role's cookies, and ignore those that the response sets."""
        ids = next((ids for word, ids in self.ids.items() if word in path), {})
        url = re.sub(r"{(\w+).*?}", lambda found: ids.get(found[1], "0"), path)
        method, (_, *body) = name.split()[0], ROUTES.get(name, (None,))
        body = {key: self.values.get(str(value), value) for key, value in (body[0] if body else {}).items()}
        client = self.roles[role].client
        cookies = type(client.cookies)(client.cookies)
        response = client.request(method, url, json=None if method in ("GET", "DELETE") else body)
        client.cookies = cookies
        if role not in STAFF:
            assert not any(secret in response.text for secret in SECRETS), (role, name)
        assert response.status_code < 500, (role, name)
        return response

    def records(self):
        journal = self.term.served.context.journal
        self.term.served.run(journal.flush())
        return [journal.read(each) for kind in ("course:", "class:", "homework:") for each in journal.streams(kind)]


def test_every_route_admits_exactly_its_roles(term, monkeypatch):
    school = School(term)
    # Wrong tickets and codes would otherwise lock the test's one address out.
    monkeypatch.setattr("app.teaching.auth.login_throttle.LoginThrottle.count", lambda *_: None)
    routes, _ = concerned_routes(term.served.context)
    for role in STAFF:
        school.send(role, f"GET {K}", routes[f"GET {K}"])
    before = school.records()
    wrong = [
        (role, name, status)
        for name, (allowed, *_) in ROUTES.items()
        for role in sorted(ANYBODY - allowed)
        if (status := school.send(role, name, routes[name]).status_code) not in (401, 403)
    ]
    assert wrong == []
    assert school.records() == before, "a refused request changed something"

    for name in filter(LAUNCHES.search, routes):
        for role in ANYBODY - STAFF:
            school.send(role, name, routes[name])
    for role, who in school.roles.items():
        who.course["class"] = school.session.state.id
        frame = who.watch().receive()
        assert frame["type"] == ("class" if role in SOCKETS["/ws/classes/{}"] else "error"), role
        assert bool(frame.get("rows")) == (role in STAFF), role
        course, homework = school.ids["course"], school.ids["homework"]
        for name, ids in (
            ("/ws/homework/{}/dates", [homework["identity"]]),
            ("/ws/courses/{}/me/assignments/{}/dates", [course["identity"], course["assignment"]]),
        ):
            assert ("due" in who._line(name.format(*ids)).receive()) == (role in SOCKETS[name]), (role, name)

    refused = [
        (role, name, status)
        for name, (allowed, *_) in ROUTES.items()
        for role in sorted(allowed, key=lambda each: (each != "key", each), reverse=True)
        if (status := school.send(role, name, routes[name]).status_code) in (401, 403)
    ]
    assert refused == []
    assert term.served.context.courses.get(term.id) is None


def test_each_client_lists_only_its_own_courses(term):
    other = Term.create(term.served, term.admin, title="Another course", ends=int(time.time()))
    clients = (person(term.served), term.join("Ben Stone"), term.invite(), other.owner, term.admin)
    listed = [{(each["title"], each["role"]) for each in who.ask("GET", "/api/courses")["courses"]} for who in clients]
    assert listed == [
        set(),
        {("CS 451", "student")},
        {("CS 451", "assistant")},
        {("Another course", "owner")},
        {("CS 451", "owner"), ("Another course", "owner")},
    ]
