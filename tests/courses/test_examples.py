"""Adding runs to planned and running lectures."""

import json

import pytest

from tests.app.classmates import act, course_path, person, presenter, student, vote
from tests.app.teaching.lectures.test_lecture_review import notes_in, script_of
from tests.courses.term import Term, move, seat_in

pytestmark = pytest.mark.slow
OUTCOME = "S2 has seen no other candidate."


def example(title, **more):
    note = f'note "{OUTCOME}" at=S2 ask="Will S2 vote?" answers="No"|"Yes" right=2'
    return {"script": f'title "{title}"\ncluster S1 S2 S3 timers=manual\ntimeout S1\nsettle\n{note}', **more}


def press(served, line, seat):
    text = served.context.rooms.admit(seat["room"], seat["key"])[0].guide.scenario.steps[0].acts[0].text
    line.send(type="act", request=1, text=text, speed=10, branch="main", position=None)


def test_examples_keep_their_order_and_are_replaced_until_they_are_presented(term):
    lecture = term.assign("lecture", options={})
    path = f"{term.path}/assignments/{lecture['id']}/examples"
    added = [term.owner.ask("POST", path, example(title), 201) for title in "ABC"]
    first = {"title": "A", "lesson": added[0]["lesson"], "scenario": added[0]["scenario"]}
    assert [each["first"] for each in added] == [None, first, first]
    assert term.owner.ask("POST", path, example("B", replaces=True), 201) == added[1]
    assert [each["replaceable"] for each in term.owner.ask("GET", "/api/lectures")] == [["A", "B", "C"]]
    ada = term.join("Ada Lovelace")
    for who in (ada, person(term.served)):
        who.ask("POST", path, example("D"), 403)
        assert who.ask("GET", "/api/lectures") == []
    assert "Enter a title" in term.owner.ask("POST", path, {"script": "cluster S1\ncrash S1"}, 422)["says"]

    running = term.present(term.owner, lecture)
    again = term.owner.ask("POST", path, example("A", replaces=True), 201)
    assert again["lesson"] != added[0]["lesson"]
    assert again["first"] is None
    assert term.owner.ask("GET", running)["lesson"]["lesson"] == added[0]["lesson"]
    assert [each["replaceable"] for each in term.owner.ask("GET", "/api/lectures")] == [["B", "C", "A"]]
    term.owner.ask("POST", f"{running}/end", {})


def test_an_edited_example_is_replaced_only_if_its_edits_are_discarded(term):
    path = f"{term.path}/assignments/{term.assign('lecture', options={})['id']}/examples"

    def add_and_edit(**more):
        added = term.owner.ask("POST", path, example("A", **more), 201)
        assert term.owner.ask("GET", "/api/lectures")[0]["edited"] == []
        material = f"{term.path}/material/{added['material']}"
        stored = term.owner.ask("GET", material)
        content = {**stored["content"], "summary": "Edited"}
        term.owner.ask("PUT", material, {"base": stored["version"], "version": "edited", "content": content})
        assert term.owner.ask("GET", "/api/lectures")[0]["edited"] == ["A"]
        return added

    first, second = add_and_edit(), add_and_edit(replaces=True)
    assert first != second
    assert add_and_edit(replaces=True, discards_edits=True) == second


def test_a_lecture_without_a_course_grades_its_example_also_after_it_has_moved(term):
    owner = presenter(term.served, None, None)
    (lecture,) = owner.ask("GET", "/api/lectures")
    path = f"{course_path(owner, owner.path)}/assignments/{lecture['assignment']}/examples"
    added = owner.ask("POST", path, example("A"), 201)
    seat = owner.ask("POST", f"{owner.path}/room", {"lesson": added["lesson"], "scenario": added["scenario"]})["seat"]
    lead = owner.enter(seat)
    press(term.served, lead, seat)
    lead.until("question")
    for name, choice in (("Ada Lovelace", "b"), ("Ben Stone", "a")):
        line = seat_in(student(owner, name), owner.path)
        line.until("question")
        assert OUTCOME not in json.dumps(line.seen)
        vote(line, choice, "question-1")
    vote(lead, "b", "question-1")
    lead.until("goals", lambda frame: frame["step"] == 1)
    owner.ask("POST", f"{owner.path}/end", {})
    owner.ask("POST", path, example("B"), 410)
    assert notes_in(script_of(owner, 0, round_=1)) == notes_in(example("A")["script"])

    term.admin.ask("POST", f"{term.path}/moves", {"kind": "lecture", "target": lecture["running"]}, 201)
    term.tick()
    assert [each["lesson"]["id"] for each in term.owner.ask("GET", f"{term.path}/material")] == [added["lesson"]]
    assert term.column()["Ada Lovelace"] > term.column()["Ben Stone"]
    term.owner.ask("DELETE", term.path)
    assert [stream for stream in term.served.context.journal.streams("") if lecture["course"] in stream] == []


def test_an_example_is_homework_that_outlasts_a_restart_in_the_middle_of_a_step(serve):
    term = Term.create(serve())
    path = f"{term.path}/assignments/{term.assign('lecture')['id']}/examples"
    lesson = term.owner.ask("POST", path, example("A"), 201)["lesson"]
    homework = term.assign("homework", options={"lesson": lesson}, weights={"total": 10})
    ada, path = term.join("Ada Lovelace"), f"/api/homework/{homework['target']}"
    ada.ask("POST", f"{term.mine(homework)}/open", {})
    seat = ada.ask("POST", f"{path}/room", {"scenario": "scenario"})["seat"]
    line = ada.enter(seat)
    act(line, "crash S2")
    press(term.served, line, seat)
    line.until("question")
    term.served.stop()

    term = term.again(serve())
    ada = move(ada, term.served)
    line = ada.enter(seat)
    vote(line, "b", "question-1")
    press(term.served, line, seat)
    line.until("goals", lambda frame: frame["step"] == 1)
    ada.ask("POST", f"{path}/hand-in", {})
    assert term.grade(ada, homework)["points"] == 10


def test_a_lectures_own_notes_ask_no_question_whose_answer_students_would_get(term):
    lead = presenter(term.served, None, None).enter()
    directive = 'note "S1 wins." ask="Who wins?" answers="S1"|"S2" right=1'
    lead.send(type="intervene", request=1, directive=directive, branch="main", position=None)
    assert lead.until("error")["code"] == "bad_note"
    assert "S1 wins." not in json.dumps(lead.seen)
