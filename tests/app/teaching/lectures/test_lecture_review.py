"""The review of a lecture that has ended."""

import html
import re

import pytest

from app.learning.lessons.render import plain_html
from raft_core.script import parse
from raft_core.script.run import run_silently
from tests.app.classmates import LESSON, act, delete_on_request, person, presenter, student
from tests.app.lecturer import Lecturer
from tests.app.waiting import wait_until
from tests.courses.term import Term, move
from tests.grading.sessions import the_scenario

pytestmark = pytest.mark.slow
SCENARIO = "the-election-restriction"


def review_path(path):
    return f"{path.removeprefix('/api')}/review"


def read(who, path=None):
    """Return the text of a review's main element."""
    page = who.client.get(review_path(path or who.path)).raise_for_status().text
    return " ".join(html.unescape(re.sub("<[^>]+>", "", page[page.index("<main") :])).split())


def start_of(text):
    return " ".join(plain_html(text).split())[:60]


def script_of(who, run, round_=0):
    seat = who.ask("POST", f"{who.path}/review/rooms", {"round": round_, "run": run}, 201)
    assert who.ask("GET", f"/api/rooms/{seat['room']}?key={seat['key']}")["lesson"] is None
    return who.client.get(f"/api/rooms/{seat['room']}/script", params={"key": seat["key"]}).text


def notes_in(script):
    return [each.note for each in run_silently(parse(script)).session.notebook.notes]


async def present(room, voters):
    """Present two steps, try a crash, and jump over two steps to the fifth, which isn't played."""
    lecturer = Lecturer(room, voters)
    for step in (0, 1):
        await lecturer.follow(step)
    await lecturer.do("crash S3")
    await lecturer.open_step(4)


@pytest.mark.parametrize("records_steps", [True, False], ids=["followed", "as in earlier releases"])
def test_a_review_has_what_was_presented_and_nothing_else(serve, records_steps):
    first, steps = serve(max_rate=10_000), the_scenario(LESSON, SCENARIO).steps
    owner = presenter(first, LESSON, SCENARIO)
    ada, ben = student(owner, "Ada Lovelace"), student(owner, "Ben Stone")
    voters = {each.id: lambda question, _: question.answer for each in (ada, ben)}
    first.run(present(first.room(owner.course["seat"]["room"]), voters))
    presented = (0, 1, 4) if records_steps else (0, 1)
    if records_steps:
        line = owner.watch()
        for at in presented:
            line.send(type="view", branch="main", position=None, selection=None, tab=None, view=None, step=steps[at].id)
        wait_until(lambda: (owner.whole()["view"] or {}).get("step") == steps[4].id)
    private = [owner.course["name"], "Lovelace", "Stone"]
    private += [who.whole()["me"][field] for who in (owner, ada, ben) for field in ("id", "pseudonym")]
    assert ada.client.get(review_path(ada.path)).status_code == 409
    owner.ask("POST", f"{owner.path}/end", {})
    page = read(ada)
    first.stop()

    second = serve()
    owner, ada, ben = (move(who, second) for who in (owner, ada, ben))
    assert read(ada) == read(owner) == page
    run, what_if = script_of(ada, 0), script_of(ada, 2)
    everything = page + ada.client.get(review_path(ada.path)).text + run + script_of(ada, 1) + what_if
    assert not [each for each in private if each in everything]
    assert [at for at, step in enumerate(steps) if step.title in everything] == list(presented)
    for at, step in enumerate(steps):
        assert not step.notes or start_of(step.notes) not in everything
        assert not step.reveal or (start_of(step.reveal) in everything) == (at < 2)
        assert at in presented or step.question is None or step.question.prompt not in everything
    assert page.count("Right answer") == page.count("2 students answered") == 1
    assert notes_in(run)[0].says == steps[1].question.prompt
    assert notes_in(what_if)[0].says.startswith("What if? S3")

    delete_on_request(ben, owner, owner.path)
    assert "1 student answered" in read(ada)
    assert ben.client.get(review_path(ada.path)).status_code == 401
    owner.ask("DELETE", owner.path)
    assert ada.client.get(review_path(ada.path)).status_code == 404


def test_a_sandbox_has_its_branches_and_polls_and_only_members_get_in(serve):
    owner = presenter(serve(), None, None)
    ada, stranger, lead = student(owner, "Ada"), person(owner.served), owner.enter()
    act(lead, "timeout S1")
    act(lead, "timeout S2", position=0)
    asked = owner.ask("POST", f"{owner.path}/questions", {"prompt": "<b>Who?</b>", "options": ["S1", "S2"]}, 201)
    ada.ask("POST", f"{ada.path}/answer", {"question": asked["question"], "choice": "2"})
    owner.ask("POST", f"{owner.path}/end", {})

    assert "<b>Who?</b> S1 0 S2 1" in read(ada)
    assert ["timeout S2" in script_of(ada, run) for run in (0, 1)] == [False, True]
    rooms, code = f"{ada.path}/review/rooms", {"code": owner.course["code"]}
    assert ada.refused("POST", rooms, {"round": 0, "run": 2}) == (404, "unknown_run")
    assert ada.ask("POST", "/api/classes/look", code) == {"class": ada.course["class"], "ended": True}
    assert stranger.refused("POST", "/api/classes/look", code) == (404, "unknown_code")
    assert stranger.refused("POST", rooms, {"round": 0, "run": 0}) == (401, "not_a_member")


@pytest.mark.on_two_servers
def test_an_absent_student_reviews_a_courses_lecture_but_not_its_rehearsal(serve):
    term = Term.create(serve())
    lecture, ada, ben = term.assign("lecture"), term.join("Ada Lovelace"), term.join("Ben Stone")
    rehearsal = term.present(term.owner, lecture)
    term.owner.ask("POST", f"{rehearsal}/end", {})
    assert ben.client.get(review_path(rehearsal)).status_code == 401

    path = term.present(term.owner, lecture)
    ada.ask("POST", f"{term.mine(lecture)}/open", {})
    term.owner.ask("POST", f"{path}/end", {})
    assert read(ben, path) == read(term.owner, path)
    seat = ben.ask("POST", f"{path}/review/rooms", {"round": 0, "run": 0}, 201)
    ben.enter(seat)
    assert term.owner.ask("GET", path)["head"]["members"] == 1
    assert person(term.served).client.get(review_path(path)).status_code == 401
