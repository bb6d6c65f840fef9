"""One identity for each student, roster updates, staff, and sign-on through a proxy."""

import pytest

from app.common.settings import read_settings
from tests.app.classmates import instructor, person
from tests.courses.term import ROSTER, Term, in_days

HEADER = "X-Forwarded-Email"


def test_a_name_is_claimed_once_and_a_personal_link_adds_a_device(term):
    laptop, phone = term.join(" wei wang (s4)"), person(term.served)
    assert phone.ask("GET", f"{term.path}/welcome")["names"] == ["Ada Lovelace", "Ben Stone", "Wei Wang"]
    assert phone.refused("POST", f"{term.path}/me", {"identity": "Wei Wang (S4)"}) == (409, "identity_taken")
    assert phone.refused("POST", f"{term.path}/me", {"identity": "Eve", "sure": True}) == (403, "not_on_roster")
    phone.ask("POST", f"{term.path}/sign-in", {"token": laptop.ask("GET", f"{term.path}/me/link")["token"]})
    assert phone.ask("GET", f"{term.path}/me")["student"]["id"] == laptop.id


def test_this_is_not_me_frees_the_name_and_signs_out_every_device(term):
    project, wrong, phone = term.assign("project"), term.join("Ada Lovelace"), person(term.served)
    link = {"token": wrong.ask("GET", f"{term.path}/me/link")["token"]}
    phone.ask("POST", f"{term.path}/sign-in", link)
    term.upload(wrong, project, "talk")
    assert wrong.refused("POST", f"{term.path}/me/release", {}) == (409, "has_work")
    wrong.ask("POST", f"{term.path}/me/release", {"delete_work": True}, 202)
    assert person(term.served).refused("POST", f"{term.path}/me", {"identity": "Ada Lovelace"})[1] == "identity_taken"
    term.owner.ask("POST", f"{term.path}/students/{wrong.id}/request", {"kind": "release"})
    assert phone.refused("GET", f"{term.path}/me") == (401, "not_identified")
    assert phone.refused("POST", f"{term.path}/sign-in", link) == (403, "bad_ticket")
    assert term.grade(term.join("Ada Lovelace"), project)["status"] == "none"
    assert len(term.rows()["Ada Lovelace"]["deletions"]) == 1


def test_students_can_enrol_themselves_and_undo_a_typo(term):
    term.owner.ask("PATCH", term.path, {"self_enrol": True, "asks": "email"})
    assert person(term.served).refused("POST", f"{term.path}/me", {"identity": "ada@exmaple.edu"}) == (
        409,
        "not_listed",
    )
    typo = term.join("ada@exmaple.edu", sure=True)
    assert not term.rows()["ada@exmaple.edu"]["listed"]
    typo.ask("POST", f"{term.path}/me/release", {})
    assert len(term.rows()) == 4


@pytest.mark.slow
def test_roster_update_keeps_ids_work_and_cookies(term, serve):
    project, ada = term.assign("project"), term.join("Ada Lovelace")
    term.upload(ada, project, "talk", "election")
    before = term.rows()
    text = "Name,ID\nWei Wang,S4\nAda King,S1\nWei Wang,S3\nGrace Hopper,S5\n"
    preview = term.owner.ask("PUT", f"{term.path}/roster", {"text": text, "drop": True, "preview": True})
    counts = [preview[name] for name in ("added", "changed", "absent", "unchanged")]
    assert counts == [["Grace Hopper"], ["Ada King"], ["Ben Stone"], 2]
    assert term.rows() == before
    term.owner.ask("PUT", f"{term.path}/roster", {"text": text, "drop": True})
    assert ada.ask("GET", f"{term.path}/me")["student"]["name"] == "Ada King"
    after = term.rows()
    assert after["Ada King"]["email"] == "ada@example.edu"
    assert (after["Ada King"]["id"], after["Ada King"]["total"]) == (ada.id, before["Ada Lovelace"]["total"])
    assert (after["Wei Wang (S3)"]["id"], after["Ben Stone"]["dropped"]) == (before["Wei Wang (S3)"]["id"], True)
    term.served.stop()
    term = term.again(serve())
    assert term.rows() == after
    term.owner.ask("PUT", f"{term.path}/roster", {"text": ROSTER})
    assert term.rows()["Ben Stone"] == before["Ben Stone"]


def test_deleted_student_leaves_nothing_in_the_journal(term):
    project, ada = term.assign("project", due=in_days(1)), term.join("Ada Lovelace")
    term.upload(ada, project, "talk")
    term.owner.ask("PUT", f"{term.grade_path(project, ada)}/correction", {"points": 1, "comment": "Dear Ada"})
    term.settle()
    term.owner.ask("DELETE", f"{term.path}/students/{ada.id}")
    journal = term.served.context.journal
    stored = str([journal.read(stream) for stream in journal.streams("course")])
    assert ("Ben Stone" in stored, "Ada" in stored, ada.id in stored) == (True, False, False)
    assert (term.history()[0]["action"], term.history()[0]["by"]) == ("student_deleted", "Dr. Okafor")


def test_staff_roles_and_revocation(term):
    assistant, lecture = term.invite(), term.assign("lecture")
    assert assistant.refused("PATCH", term.path, {"ends": 0}) == (403, "owner_only")
    owner = term.owner.ask("GET", term.path)["you"]["id"]
    assert term.owner.refused("DELETE", f"{term.path}/staff/{owner}") == (409, "last_owner")
    path = term.present(assistant, lecture)
    seat = assistant.ask("POST", f"{path}/return", {})["seat"]
    room = f"/api/rooms/{seat['room']}?key={seat['key']}"
    assistant.ask("GET", room)
    neutral = term.served.context.lectures.find(path.rpartition("/")[2]).state.presenter.id
    assert assistant.refused("POST", f"{path}/members/{neutral}/ticket", {}) == (409, "not_allowed")
    term.owner.ask("DELETE", f"{term.path}/staff/{assistant.id}")
    assert assistant.client.get(room).status_code in (403, 404)
    assert assistant.refused("POST", f"{term.path}/sign-in", {"token": assistant.course["token"]}) == (
        403,
        "bad_ticket",
    )
    assert term.owner.ask("GET", path)["head"]["course"] == term.id


def test_the_roster_and_not_max_members_limits_a_course(serve):
    term = Term.create(serve(max_members=1))
    homework, lecture = term.assign("homework"), term.assign("lecture")
    path = term.present(term.owner, lecture)
    for student in map(term.join, ("Ada Lovelace", "Ben Stone")):
        for assignment in (homework, lecture):
            student.ask("POST", f"{term.mine(assignment)}/open", {})
    assert term.owner.ask("GET", path)["head"]["members"] == 2


def signed_on(served, user):
    who = person(served)
    who.client.headers[HEADER] = user
    return who


def test_a_trusted_proxy_identifies_students_and_staff(serve):
    served = serve(trusted_proxies="127.0.0.1", sign_on_header=HEADER)
    term = Term.create(served)
    term.owner.ask("POST", f"{term.path}/staff", {"name": "Tariq", "login": "tariq@example.edu"}, 201)
    wei = signed_on(served, "W2@example.edu")
    wei.client.headers["X-Forwarded-For"] = "192.0.2.7"
    page = wei.ask("GET", f"{term.path}/me")
    assert (page["student"]["sis_id"], page["may_release"]) == ("S4", False)
    assert wei.refused("GET", term.path) == (403, "staff_only")
    assert signed_on(served, "tariq@example.edu").ask("GET", term.path)["you"]["role"] == "assistant"

    claim, eve = {"identity": "Ada Lovelace"}, signed_on(served, "eve@example.edu")
    assert person(served).refused("POST", f"{term.path}/me", claim) == (403, "sign_on_needed")
    assert eve.refused("POST", f"{term.path}/me", claim) == (403, "not_on_roster")
    twice = [(HEADER, "ada@example.edu"), (HEADER, "ben@example.edu")]
    assert person(served).client.get(f"{term.path}/me", headers=twice).status_code == 401
    term.owner.ask("PATCH", term.path, {"self_enrol": True})
    assert eve.ask("POST", f"{term.path}/me", claim, 201)["student"]["login"] == "eve@example.edu"
    assert not term.rows()["Ada Lovelace (S1)"]["joined"]


def test_the_header_is_ignored_from_other_addresses(serve):
    served = serve(trusted_proxies="192.0.2.1", sign_on_header=HEADER)
    term, ada = Term.create(served, instructor(served)), signed_on(served, "ada@example.edu")
    ada.client.headers["X-Forwarded-For"] = "192.0.2.1"
    assert ada.refused("GET", f"{term.path}/me") == (401, "not_identified")
    with pytest.raises(ValueError, match="believed only from trusted_proxies"):
        read_settings({}, sign_on_header=HEADER)
