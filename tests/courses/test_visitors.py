"""Whoever has only a link or a code learns no identifier, and cannot guess or join without limit."""

import io
import re
import zipfile

import pytest

from app.common.errors import RequestError
from app.teaching.auth.join_throttle import RELEASES, JoinThrottle
from app.teaching.auth.login_throttle import FREE
from tests.app.classmates import LESSON, SCENARIO, ask_class, instructor, person, presenter, vote
from tests.app.homework import enter, hand_in, set_homework, work
from tests.courses.term import Term, seat_in
from tests.courses.test_access import ROUTES, concerned_routes

ROSTER = (
    "Name,SID,Login,Email,Canvas ID\n"
    "Ada Lovelace,secret-1,secret-ada,secret-ada@example.edu,secret-11\n"
    "Wei Wang,secret-2,secret-w2,secret-w2@example.edu,secret-12\n"
    "Wei Wang,typed-3,secret-w3,secret-w3@example.edu,secret-13\n"
    "Sam Example,,,,secret-14\n"
    "Sam Example,,,,secret-15\n"
)
NAMES = ["Ada Lovelace", "Wei Wang", "Sam Example (1)", "Sam Example (2)"]
PICKED = ["Ada Lovelace", "Wei Wang (typed-3)", "Sam Example (1)"]
ENDINGS = re.compile(r"(/forget|/release|/leave|/sign-out)$")
"""The routes that may sign a client out, which are tried last."""


class Visitor:
    """A client that checks every response, and every file in it, for identifiers."""

    def __init__(self, served):
        self.who = person(served)
        self.who.client.event_hooks["response"].append(self.check)
        self.answered = set()

    def check(self, response):
        contents = [response.read()]
        if zipfile.is_zipfile(io.BytesIO(contents[0])):
            archive = zipfile.ZipFile(io.BytesIO(contents[0]))
            contents += map(archive.read, archive.namelist())
        assert not re.search(rb"secret-\w", b"".join(contents) + str(response.headers).encode()), response.url

    def try_every_route(self, ids, values):
        """Send a request to each route of courses, classes and homework, and read the class's socket."""
        if "class" in self.who.course:
            assert "secret-" not in str(self.who.watch().receive())
        routes, _ = concerned_routes(self.who.served.context)
        for name in sorted(ROUTES, key=lambda each: bool(ENDINGS.search(each))):
            method, (_, *body) = name.split()[0], ROUTES[name]
            known = next((each for word, each in ids.items() if word in name), {})
            url = re.sub(r"{(\w+).*?}", lambda found, known=known: known.get(found[1], "0"), routes[name])
            body = {key: values.get(str(value), value) for key, value in (body[0] if body else {}).items()}
            response = self.who.client.request(method, url, json=None if method in ("GET", "DELETE") else body)
            assert response.status_code < 500, name
            if response.is_success:
                self.answered.add(name)


@pytest.mark.slow
@pytest.mark.parametrize("name", [None, *PICKED[:2]])
def test_no_response_of_a_course_has_an_identifier(serve, name):
    term = Term.create(serve(), roster=ROSTER)
    homework, lecture = term.assign("homework"), term.assign("lecture")
    path, visitor, context = term.present(term.owner, lecture), Visitor(term.served), term.served.context
    who, session = visitor.who, context.lectures.find(path.rpartition("/")[2])
    assert who.ask("GET", f"{term.path}/welcome")["names"] == sorted(NAMES)
    if name is not None:
        who.ask("POST", f"{term.path}/me", {"identity": name}, 201)
        who.ask("POST", f"{term.path}/sign-in", {"token": who.ask("GET", f"{term.path}/me/link")["token"]})
        term.do_homework(who, homework)
        who.ask("POST", f"{term.mine(lecture)}/open", {})
        ask_class(seat_in(term.owner, path))
        vote(seat_in(who, path), "stands")
        who.course = {"class": session.state.id}
        term.settle()
    ids = {
        "course": {"identity": term.id, "assignment": homework["id"], "student": next(iter(term.course.students))},
        "class": {"identity": session.state.id},
        "homework": {"identity": homework["target"], "homework": homework["target"]},
    }
    code = context.homework.find(homework["target"]).state.code
    visitor.try_every_route(ids, {"$class_code": session.state.code, "$homework_code": code})
    assert ("GET /api/courses/{}/me/assignments/{}/report" in visitor.answered) == (name is not None)
    if name is not None:
        term.owner.ask("POST", f"{path}/end", {})
        term.tick()
        term.settle()
        who = Visitor(term.served).who
        student = term.course.roster.pick(name, "name").id
        token = term.owner.ask("POST", f"{term.path}/students/{student}/link", {})["token"]
        who.ask("POST", f"{term.path}/sign-in", {"token": token})
        assert all(who.client.get(term.mine(lecture) + end).is_success for end in ("", "/report"))


@pytest.mark.slow
def test_no_response_of_a_class_or_homework_has_an_identifier(serve):
    served = serve()
    owner, homework = presenter(served, students=ROSTER), set_homework(instructor(served), students=ROSTER)
    ask_class(owner.enter())
    ids = {"class": {"identity": owner.course["class"]}, "homework": {"identity": homework["homework"]}}
    codes = {"$class_code": owner.course["code"], "$homework_code": homework["code"]}
    for path, code in zip(("classes", "homework"), codes.values(), strict=True):
        assert Visitor(served).who.ask("POST", f"/api/{path}/look", {"code": code})["names"] == NAMES
    for name in PICKED:
        visitor = Visitor(served)
        who = visitor.who.join(owner.course["code"], name, picked=True)
        vote(who.enter(), "stands")
        who.ask("POST", "/api/homework/begin", {"code": homework["code"], "identity": name}, 201)
        work(enter(who, homework))
        hand_in(who, homework)
        visitor.try_every_route(ids, codes)
        assert {"GET /api/homework/{}/report", "GET /api/homework/{}/traces", "GET /api/classes/{}"} < visitor.answered
    Visitor(served).try_every_route(ids, codes)


def test_typing_one_identifier_reveals_no_other(serve):
    roster = "Name,ID,Email\nWei Wang,secret-1,w1@example.edu\nWei Wang,secret-2,w2@example.edu\n"
    term = Term.create(serve(), roster=roster, asks="email")
    who = Visitor(term.served).who
    assert who.ask("POST", f"{term.path}/me", {"identity": "w1@example.edu"}, 201)["student"]["email"] == ""
    assert who.ask("GET", f"{term.path}/welcome")["you"] == "Wei Wang"


def test_namesakes_prove_who_they_are_everywhere(serve):
    served = serve()
    term = Term.create(served, roster=ROSTER)
    homework, owner = set_homework(term.admin, students=ROSTER), presenter(served, LESSON, SCENARIO, students=ROSTER)
    for path, key, body in (
        (f"{term.path}/me", "identity", {}),
        ("/api/homework/begin", "identity", {"code": homework["code"]}),
        ("/api/classes/join", "name", {"code": owner.course["code"], "picked": True}),
    ):
        who = Visitor(served).who
        assert who.refused("POST", path, {**body, key: "Wei Wang"}) == (409, "namesake")
        assert who.refused("POST", path, {**body, key: "Wei Wang (S9)"}) == (409, "wrong_identifier")
        who.ask("POST", path, {**body, key: "Wei Wang (typed-3)"}, 201)


@pytest.mark.slow
def test_guessing_is_stopped_but_a_personal_link_still_works(serve):
    term = Term.create(serve(), asks="id")
    homework, who = set_homework(term.admin, students=ROSTER, asks="id"), person(term.served)
    for path, body in ((f"{term.path}/me", {}), ("/api/homework/begin", {"code": homework["code"]})):
        statuses = [who.client.post(path, json={**body, "identity": f"X{n}"}).status_code for n in range(300)]
        assert FREE <= statuses.index(429) < 300
    link = term.owner.ask("POST", f"{term.path}/students/{term.rows()['Ben Stone']['id']}/link", {})
    who.ask("POST", f"{term.path}/sign-in", {"token": link["token"]})


@pytest.mark.slow
def test_joining_and_releasing_is_stopped(term):
    who = person(term.served)
    for _ in range(RELEASES + 20):
        who.ask("POST", f"{term.path}/me", {"identity": "Ada Lovelace"}, 201)
        if (response := who.client.post(f"{term.path}/me/release", json={})).is_error:
            break
    assert (response.status_code, "Retry-After" in response.headers) == (429, True)


@pytest.mark.slow
def test_400_students_from_one_address_may_each_mistype(serve):
    term = Term.create(serve(), roster="Name,ID\n" + "".join(f"Student {n},S{n}\n" for n in range(400)), asks="id")
    who = person(term.served)
    for wave in range(0, 400, 100):
        for prefix, status in (("X", 403), ("S", 201)):
            for n in range(wave, wave + 100):
                who.client.cookies.clear()
                who.ask("POST", f"{term.path}/me", {"identity": f"{prefix}{n}"}, status)


def test_made_up_students_are_limited_for_each_course_and_network():
    now = [0.0]
    throttle = JoinThrottle(lambda: now[0])

    def join(scope="a", address="192.0.2.1"):
        with throttle.joining(scope, address, expected=400):
            pass

    for _ in range(1_000):
        join()
    with pytest.raises(RequestError, match="Too many names"):
        join()
    join(scope="b")
    join(address="192.0.2.2")
    now[0] += 6
    join()
