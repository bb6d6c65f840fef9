"""Two servers behind nginx, without sticky sessions, behave like one.

`pytest --two-servers` runs the tests of lectures, homework, courses and LTI in this way. Those that are marked
`on_two_servers` run in both ways by default.
"""

import asyncio
import time

import httpx
import pytest

from app.common.http.request_body import MAX_UPLOAD_BYTES
from app.lab.live.store.checkpoint_files import CheckpointFiles
from app.server.several_servers.forwarding import HEADER
from app.storage import JournalUnreachableError
from tests.app.classmates import forget_room, instructor, person, presenter
from tests.app.homework import begin, enter, hand_in, set_homework, work
from tests.app.line import NO_CERTIFICATES
from tests.app.waiting import wait_until
from tests.courses.material import Author, draft
from tests.courses.term import Term, in_days
from tests.courses.test_creation import view
from tests.several_servers.servers import through

pytestmark = [pytest.mark.slow, pytest.mark.two_servers]


def test_lists_and_moves_span_both_servers(serve):
    served = serve()
    first, second = served.servers
    admin = through(instructor(served), first)
    term = Term.create(served, admin)
    near = set_homework(admin, title="Near")
    far = set_homework(through(admin, second), title="Far")
    assert [len(each.server.context.homework.sessions) for each in served.servers] == [1, 1]
    student = begin(served, far, "Ada Lovelace")
    work(enter(student, far))
    hand_in(student, far)
    lecture = presenter(served).course

    for server in served.servers:
        through(admin, server)
        assert {each["title"] for each in admin.ask("GET", "/api/homework")} == {"Near", "Far"}
        assert [each["id"] for each in admin.ask("GET", "/api/courses")["courses"]] == [term.id]
        assert [each["class"] for each in admin.ask("GET", "/api/classes")] == [lecture["class"]]
        assert {each["target"] for each in admin.ask("GET", f"{term.path}/movable")} == {
            near["homework"],
            far["homework"],
            lecture["class"],
        }
        assert admin.ask("POST", "/api/classes/look", {"code": lecture["code"]})["class"] == lecture["class"]
        assert admin.ask("POST", "/api/homework/look", {"code": far["code"]})["title"] == "Far"
    assert student.refused("GET", "/api/homework") == (403, "instructor_only")

    admin.ask("POST", f"{term.path}/moves", {"kind": "homework", "target": far["homework"]}, 201)
    assert [len(each.server.context.homework.sessions) for each in served.servers] == [2, 0]
    assert term.column()["Ada Lovelace"] > 0


def test_copy_and_student_view_work_through_either_server_and_after_a_takeover(serve):
    served = serve()
    first, second = served.servers
    admin = through(instructor(served), first)
    term = Term.create(served, admin)
    lesson = Author(term).save(draft()).publish()["lesson"]["id"]
    homework = term.assign("homework")
    through(admin, second)

    own = {"kind": "homework", "title": "Own", "options": {"lesson": lesson}}
    wanted = {"title": "Next year", "owner": "N", "ends": in_days(400), "assignments": [own]}
    made = admin.ask("POST", f"{term.path}/copy", wanted, 201)
    copy = Term(served, made["id"], admin, admin)
    preview, assignment = view(term, admin, homework)
    preview.do_homework(admin, assignment)
    wait_until(lambda: admin.ask("GET", preview.mine(assignment))["points"] == 2)

    first.stop()
    # Only the real course is asked for. Its student view must come along, so that the next one replaces it.
    rows = admin.ask("GET", f"{term.path}/gradebook")["students"]
    assert {row["cells"][0]["status"] for row in rows} == {"none"}
    assert second.server.context.courses.get(preview.id) is not None
    view(term, admin, homework)
    assert admin.refused("GET", f"{preview.path}/me") == (404, "unknown_course")
    admin.ask("DELETE", term.path)
    assert [each["id"] for each in admin.ask("GET", "/api/courses")["courses"]] == [copy.id]
    assert view(copy, admin, made["assignments"][0])[1]["options"]["lesson"] != lesson


def test_holder_sees_the_clients_address_scheme_and_host(serve):
    served = serve(trusted_proxies=("127.0.0.1",))
    owner = presenter(served)
    headers = {"X-Forwarded-Proto": "https", "Host": "lab.example", "Origin": "https://lab.example"}
    for server in served.servers:
        body = {"code": owner.course["code"], "name": "Ada"}
        response = httpx.post(
            f"{server.http}/api/classes/join", json=body, headers=headers, verify=NO_CERTIFICATES, timeout=120
        )
        assert response.status_code == 201
        assert "Secure" in response.headers["set-cookie"]
        foreign = headers | {"Origin": "https://other.example"}
        response = httpx.post(
            f"{server.http}/api/classes/join", json=body, headers=foreign, verify=NO_CERTIFICATES, timeout=120
        )
        assert response.status_code == 403


def test_port_for_other_servers_needs_a_signature(serve):
    url = f"http://{serve().servers[0].server.member.me.address}/healthz"
    for headers in ({}, {HEADER: b"W10=.0000"}):
        assert httpx.get(url, headers=headers, verify=NO_CERTIFICATES, timeout=120).status_code == 403


def test_homework_of_a_stopped_server_is_adopted_and_collected_without_a_request(serve, monkeypatch):
    monkeypatch.setattr("app.server.several_servers.member.ADOPT_S", 0.1)
    served = serve()
    first, second = served.servers
    homework = set_homework(through(instructor(served), first))
    work(enter(begin(served, homework, "Ada"), homework))
    first.stop()
    wait_until(lambda: second.context.homework.sessions)
    (session,) = second.context.homework.sessions
    wait_until(lambda: session.state.owner)
    session.state.owner.assignment.due = 1
    second.run(second.context.courses.tick())
    assert [bool(student.handed_in) for student in session.state.students.values()] == [True]


def test_imported_log_opens_through_either_server(serve):
    served = serve()
    client = person(served).client
    upload = {"content": '{"node":"n1","term":1}', "headers": {"content-type": "application/x-ndjson"}}
    page = client.post("/api/imports", **upload).json()["page"]
    assert [client.get(server.http + page).status_code for server in served.servers] == [200, 200]


def test_rosters_of_both_servers_are_merged_like_those_of_one(serve, monkeypatch):
    monkeypatch.setattr("app.server.several_servers.routing.MAX_LISTS", 2)
    served = serve()
    admin = instructor(served)
    for age, (title, names) in enumerate([("Newest", "Ada"), ("Again", "Ada"), ("Older", "Ben"), ("Oldest", "Cy")]):
        server = served.servers[(age + 1) % 2]
        server.context.homework._clock = lambda age=age: time.time() - 60 * age
        set_homework(through(admin, server), title=title, students=f"Name\n{names}\n")
    assert [each["title"] for each in admin.ask("GET", "/api/lists")] == ["Newest", "Older"]


def test_checkpoint_is_deleted_after_another_server_deletes_its_room(serve):
    served = serve()
    first, second = served.servers
    kept, deleted = (second.open_room()["room"] for _ in range(2))
    files = CheckpointFiles(first.context.settings.data_dir, first.context.signer)
    for room in (kept, deleted):
        files.write(room, b"from an earlier lease")
    forget_room(second, deleted)
    first.server.member.delete_stale_checkpoints()
    assert [files.read(room) is not None for room in (kept, deleted)] == [True, False]


def test_registration_that_is_written_just_before_a_shutdown_is_kept(serve, monkeypatch):
    monkeypatch.setattr("app.server.several_servers.member.WebServer._watch", lambda _: asyncio.sleep(0))
    served = serve()
    served.context.lti.platforms.path.write_text("# changed")
    served.stop()
    assert (served.data_folder() / "lti-platforms.toml").read_text() == "# changed"


def test_upload_limit_is_the_same_on_both_servers(serve):
    served = serve()
    homework = set_homework(instructor(served))
    student, path = begin(served, homework, "Ada Lovelace"), f"/api/homework/{homework['homework']}/files"
    for size, status in ((7 * 1024 * 1024, 422), (MAX_UPLOAD_BYTES + 1, 413)):
        first, second = (through(student, each).client.post(path, json={"text": "x" * size}) for each in served.servers)
        assert (first.status_code, second.status_code) == (status, status)
        assert first.json() == second.json()


def test_registration_is_not_confirmed_unless_it_is_stored(serve, monkeypatch):
    def unreachable():
        raise JournalUnreachableError("The connection broke.")

    server = serve().servers[0]
    monkeypatch.setattr(server.server.member._files, "synchronize", unreachable)
    assert httpx.get(f"{server.http}/lti/keys", verify=NO_CERTIFICATES, timeout=120).status_code == 200
    (server.context.settings.data_dir / "lti-platforms.toml").write_text("# changed")
    response = httpx.get(f"{server.http}/lti/keys", verify=NO_CERTIFICATES, timeout=120)
    assert (response.status_code, response.headers["Retry-After"]) == (503, "2")
