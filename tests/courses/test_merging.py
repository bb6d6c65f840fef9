"""Two roster entries that are one student become one, with the work of both."""

import pytest

from tests.app.classmates import person, presenter, set_weights, student
from tests.app.graded import right, spy_on_keys, wrong
from tests.app.homework import work
from tests.courses.term import ROSTER, Term
from tests.courses.test_problem_sets import WHO_CAN_WIN, assign, solver

pytestmark = pytest.mark.slow


def merge(term, duplicate, kept):
    """Merge two entries, and return the preview."""
    rows = term.rows()
    path, body = f"{term.path}/students/{rows[duplicate]['id']}/merge", {"into": rows[kept]["id"]}
    preview = term.owner.ask("POST", path, {**body, "accepted_effects": ""}, 409)
    assert term.rows() == rows
    term.owner.ask(
        "POST", path, {**body, "accepted_effects": preview["digest"], "same_person": preview["may_be_two_people"]}
    )
    assert duplicate not in term.rows()
    return {each["name"]: (each["before"], each["after"], each["is_loss"]) for each in preview["effects"]}


def test_work_of_every_kind_moves_and_can_be_continued(serve, monkeypatch):
    keys = spy_on_keys(monkeypatch)
    term = Term.create(serve(), self_enrol=True)
    homework, project = term.assign("homework"), term.assign("project")
    quiz = assign(term, "quiz", {"exercises": [{**WHO_CAN_WIN, "count": 2}]})
    ben, benny = term.join("Ben Stone"), term.join("Benny", sure=True)
    term.do_homework(benny, homework)
    term.upload(benny, project, "talk")
    solver(term, benny, quiz, keys).solve("1", 1, right)
    solver(term, ben, quiz, keys).solve("1", 1, wrong)
    term.owner.ask("PUT", f"{term.grade_path(homework, benny)}/correction", {"points": 5, "comment": "Good"})
    before = term.rows()["Benny"]

    possible = before["possible"]
    assert merge(term, "Benny", "Ben Stone") == {"Ben Stone": ([0, possible], [before["total"], possible], False)}
    after = term.rows()["Ben Stone"]
    assert (after["cells"], len(after["deletions"])) == (before["cells"], 1)
    assert term.grade(ben, homework)["computed"] == 2
    assert benny.refused("GET", f"{term.path}/me")[0] == 401
    assert term.history()[0]["action"] == "students_merged"
    solver(term, ben, quiz, keys).solve("2", 1, right)
    ben.ask("POST", f"/api/homework/{homework['target']}/hand-in", {})
    rows = term.rows()
    assert rows["Ben Stone"]["total"] == before["total"] + 50

    term.served.stop()
    term = term.again(serve())
    assert term.rows() == rows
    term.owner.ask("DELETE", f"{term.path}/students/{ben.id}")
    assert "Benny" not in str(term.served.context.journal.read_streams(""))


@pytest.mark.parametrize("has_staff", [False, True])
def test_a_nickname_in_a_lecture_is_merged_into_the_listed_student(serve, has_staff):
    owner = presenter(serve(), students=ROSTER)
    set_weights(owner, owner.path)
    benny, term = student(owner, "Benny"), Term.of(owner, owner.path)
    work(benny.enter(benny.ask("POST", f"{benny.path}/explore", {}, 201)["seat"]))
    owner.ask("POST", f"{owner.path}/end", {})
    term.settle()
    if has_staff:
        term.invite()
    assert merge(term, "Benny", "Ben Stone") == {"Ben Stone": (None, [2, 15], False)}
    assert term.column()["Ben Stone"] == 2
    assert person(term.served).refused("POST", f"{term.path}/me", {"identity": "Ben Stone"})[0] in (403, 409)


def test_the_preview_shows_points_that_the_kept_entrys_correction_hides(term):
    homework = term.assign("homework")
    ada, ben = term.join("Ada Lovelace"), term.join("Ben Stone")
    term.do_homework(ada, homework)
    term.owner.ask("PUT", f"{term.grade_path(homework, ben)}/correction", {"points": 1, "comment": ""})
    assert term.owner.refused("POST", f"{term.path}/students/{ada.id}/merge", {"into": ada.id}) == (409, "cannot_merge")
    assert merge(term, "Ada Lovelace", "Ben Stone") == {"Ada Lovelace": ([2, 15], [1, 15], True)}


@pytest.mark.parametrize(
    ("fields", "may_be_two"),
    [
        ({"sis_id": "S9", "email": "ben@example.org"}, True),
        ({"sis_id": "S9"}, True),
        ({"login": "bstone"}, True),
        (None, False),
    ],
)
def test_every_merge_has_a_preview_and_two_possible_people_need_another_confirmation(serve, fields, may_be_two):
    term = Term.create(serve(), self_enrol=True)
    if fields is None:
        term.join("Benny", sure=True)
    else:
        term.owner.ask("POST", f"{term.path}/students", {"name": "Benny", **fields}, 201)
    rows = term.rows()
    path, body = f"{term.path}/students/{rows['Benny']['id']}/merge", {"into": rows["Ben Stone"]["id"]}
    preview = term.owner.ask("POST", path, {**body, "accepted_effects": "", "same_person": True}, 409)
    assert (preview["effects"], preview["may_be_two_people"]) == ([], may_be_two)
    assert preview["duplicate"] == {"name": "Benny", "sis_id": "", "login": "", "email": "", **(fields or {})}
    assert preview["kept"] == {"name": "Ben Stone", "sis_id": "S2", "login": "", "email": "ben@example.edu"}
    assert preview["result"] == {**preview["kept"], "login": preview["duplicate"]["login"]}

    body["accepted_effects"] = preview["digest"]
    if may_be_two:
        assert term.owner.ask("POST", path, body, 409)["code"] == "may_be_two_people"
        assert term.rows() == rows
    term.owner.ask("POST", path, {**body, "same_person": may_be_two})
    assert "Benny" not in term.rows()


def test_a_preview_does_not_hold_for_an_entry_that_was_edited_since(term):
    ada, ben = (term.rows()[name]["id"] for name in ("Ada Lovelace", "Ben Stone"))
    path, body = f"{term.path}/students/{ada}/merge", {"into": ben, "same_person": True}
    digest = term.owner.ask("POST", path, {**body, "accepted_effects": ""}, 409)["digest"]
    term.owner.ask("PATCH", f"{term.path}/students/{ada}", {"sis_id": "S9"})
    assert term.owner.ask("POST", path, {**body, "accepted_effects": digest}, 409)["duplicate"]["sis_id"] == "S9"


def test_the_kept_name_is_claimed_and_its_link_leads_to_the_work(serve):
    term = Term.create(serve(), self_enrol=True)
    homework = term.assign("homework")
    term.do_homework(term.join("Benny", sure=True), homework)
    merge(term, "Benny", "Ben Stone")
    ben = person(term.served)
    assert ben.refused("POST", f"{term.path}/me", {"identity": "Ben Stone"}) == (409, "identity_taken")
    link = term.owner.ask("POST", f"{term.path}/students/{term.rows()['Ben Stone']['id']}/link", {})
    ben.ask("POST", f"{term.path}/sign-in", {"token": link["token"]})
    assert "<h1>Ben Stone</h1>" in ben.client.get(f"{term.mine(homework)}/report").text
