"""Removing a user from a course revokes their room keys, open sockets, cookies and tickets."""

import pytest

from app.teaching.courses.records import StudentReleased
from app.teaching.homework.session import HomeworkSession
from app.teaching.routes.browser_session import MAX_DELETIONS
from tests.app.classmates import SCENARIO, act, person, presenter, student
from tests.app.homework import begin, set_homework
from tests.courses.term import ROSTER, move

pytestmark = pytest.mark.slow

BAD_KEY = 4401


def free_the_name(term, who):
    term.owner.ask("POST", f"{term.path}/students/{who.id}/release", {})


def drop(term, who):
    term.owner.ask("PATCH", f"{term.path}/students/{who.id}", {"dropped": True})


def upload_another_roster(term, _):
    term.owner.ask("PUT", f"{term.path}/roster", {"text": "Name,ID\nBen Stone,S2\n", "drop": True})


def is_valid(who, seat):
    """Return whether a key opens its room, which is loaded if necessary."""
    line = who._line(f"/ws/rooms/{seat['room']}?key={seat['key']}")
    return line.receive()["type"] == "welcome"


def assert_expelled(line):
    assert line.until("error")["code"] == "bad_key"
    assert line.ended_with() == BAD_KEY


def homework_seat(term, who, homework):
    who.ask("POST", f"{term.mine(homework)}/open", {})
    return who.ask("POST", f"/api/homework/{homework['target']}/room", {"scenario": SCENARIO})["seat"]


def attend(term, who, lecture, path):
    """Join a lecture, and return the seats in the presenter's room and in a private one."""
    who.ask("POST", f"{term.mine(lecture)}/open", {})
    who.course["class"] = path.rpartition("/")[2]
    return who.ask("POST", f"{path}/return", {})["seat"], who.client.post(f"{path}/explore", json={}).json()["seat"]


@pytest.mark.parametrize("sign_out", [free_the_name, upload_another_roster])
def test_a_student_who_is_signed_out_loses_every_room(sign_out, term, serve):
    homework, lecture = term.assign("homework"), term.assign("lecture")
    ada, ben, path = term.join("Ada Lovelace"), term.join("Ben Stone"), term.present(term.owner, lecture)
    seats = [homework_seat(term, ada, homework), *attend(term, ada, lecture, path)]
    lines, updates = [ada.enter(seat) for seat in seats], ada.watch()
    member = updates.until("class")["me"]["id"]
    others = ben.enter(homework_seat(term, ben, homework))
    used, unused = (term.owner.ask("POST", f"{path}/members/{member}/ticket", {})["ticket"] for _ in range(2))
    phone = person(term.served)
    phone.ask("POST", f"{path}/back", {"ticket": used})

    sign_out(term, ada)
    assert not any(is_valid(ada, seat) for seat in seats)
    for line in lines:
        assert_expelled(line)
    assert updates.until("over")["code"] == "removed"
    assert phone.refused("GET", path) == (401, "not_a_member")
    assert phone.refused("POST", f"{path}/back", {"ticket": unused}) == (403, "bad_ticket")
    assert act(others, "timeout S4")["type"] == "accepted"

    if sign_out is free_the_name:
        term.served.stop()
        term = term.again(serve())
        assert not any(is_valid(move(ada, term.served), seat) for seat in seats)
        ada = term.join("Ada Lovelace")
    else:
        term.owner.ask("PUT", f"{term.path}/roster", {"text": ROSTER})
    # The work stays with the entry.
    again = [homework_seat(term, ada, homework), *attend(term, ada, lecture, path)]
    assert [seat["room"] for seat in again] == [seat["room"] for seat in seats]
    assert all(is_valid(ada, seat) for seat in again)


def test_the_work_of_a_dropped_student_is_still_collected(term):
    homework, ada = term.assign("homework"), term.join("Ada Lovelace")
    term.do_homework(ada, homework, hand_in=False)
    drop(term, ada)
    term.change(homework, closes=1)
    assert term.column()["Ada Lovelace"] == 2


def test_a_request_that_is_under_way_gets_no_new_key(term, monkeypatch):
    homework, ada = term.assign("homework"), term.join("Ada Lovelace")
    ada.ask("POST", f"{term.mine(homework)}/open", {})
    seat_of = HomeworkSession.seat_of

    async def release_first(*arguments):
        await term.course.log.write(StudentReleased(student=ada.id, by=""))
        return await seat_of(*arguments)

    monkeypatch.setattr(HomeworkSession, "seat_of", release_first)
    path = f"/api/homework/{homework['target']}/room"
    assert ada.refused("POST", path, {"scenario": SCENARIO}) == (401, "not_a_student")


def test_freeing_a_name_ends_the_links_from_before_a_move_into_the_course(term):
    homework = set_homework(term.admin)
    path, ada = f"/api/homework/{homework['homework']}", begin(term.served, homework, "Ada Lovelace")
    link = ada.ask("GET", f"{path}/link")
    term.admin.ask("POST", f"{term.path}/moves", {"kind": "homework", "target": homework["homework"]}, 201)
    ada.ask("GET", path)
    ada.course["member"] = term.rows()["Ada Lovelace"]["id"]
    free_the_name(term, ada)
    assert ada.refused("GET", path) == (401, "not_a_student")
    assert ada.refused("POST", f"{path}/back", link) == (403, "bad_ticket")


@pytest.mark.parametrize(("method", "action", "body"), [("DELETE", "", None), ("POST", "/link", {})])
def test_removed_staff_can_neither_present_nor_watch_students(method, action, body, term):
    lecture, assistant, ada = term.assign("lecture"), term.invite(), term.join("Ada Lovelace")
    path = term.present(assistant, lecture)
    attend(term, ada, lecture, path)
    document = assistant.ask("GET", path)
    seats = [document["me"]["room"], document["rows"][0]["seat"]]
    assistant.course["class"] = ada.course["class"]
    lines, updates = [assistant.enter(seat) for seat in seats], assistant.watch()
    updates.until("class")
    colleague = term.owner.enter(term.owner.ask("GET", path)["me"]["room"])

    term.owner.ask(method, f"{term.path}/staff/{assistant.id}{action}", body)
    assert not any(is_valid(assistant, seat) for seat in seats)
    for line in lines:
        assert_expelled(line)
    assert updates.until("over")["code"] == "removed"
    assert is_valid(term.owner, term.owner.ask("GET", path)["rows"][0]["seat"])
    assert act(colleague, "timeout S4")["type"] == "accepted"


@pytest.mark.parametrize(("action", "body"), [("role", {"role": "learner"}), ("forget", {})])
def test_a_former_presenter_of_any_class_cannot_watch_students(action, body, serve):
    owner = presenter(serve())
    ada, ben = student(owner, "Ada"), student(owner, "Ben")
    ada.explore()
    owner.ask("POST", f"{owner.path}/members/{ben.id}/role", {"role": "presenter"})
    seat = ben.whole()["rows"][0]["seat"]
    line = ben.enter(seat)
    owner.ask("POST", f"{owner.path}/members/{ben.id}/{action}", body)
    assert not is_valid(ben, seat)
    assert_expelled(line)
    owner.served.stop()
    owner = move(owner, serve())
    assert (is_valid(owner, seat), is_valid(owner, owner.whole()["rows"][0]["seat"])) == (False, True)


def test_a_browser_signs_out_of_everything_and_keeps_its_other_cookies(term):
    admin, lectures = term.admin, []
    for number in range(MAX_DELETIONS):
        lectures.append(admin.ask("POST", "/api/classes", {"title": f"Week {number}", "name": "N"}, 201)["class"])
    homework = set_homework(admin)
    admin.ask("POST", "/api/homework/begin", {"code": homework["code"], "identity": "Ada"}, 201)
    admin.ask("POST", f"{term.path}/me", {"identity": "Ada Lovelace"}, 201)
    admin.client.cookies.set("orbital-other", "kept")
    assert admin.ask("GET", "/api/session") == {"sign_ins": MAX_DELETIONS + 4, "user": None}

    assert [admin.ask("DELETE", "/api/session")["sign_ins"] for _ in range(2)] == [4, 0]
    assert dict(admin.client.cookies) == {"orbital-other": "kept"}
    paths = [term.path, f"{term.path}/me", "/api/classes", f"/api/homework/{homework['homework']}"]
    for path in (*paths, *(f"/api/classes/{each}" for each in lectures)):
        assert admin.client.get(path).status_code in (401, 403)
    term.owner.ask("GET", term.path)
