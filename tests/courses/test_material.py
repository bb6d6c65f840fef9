"""A course's own material: publishing, assigning, privacy and deletion."""

import csv
import io
import json
import shutil
import zipfile
from base64 import b64decode
from pathlib import Path

import pytest

from app.lab.live.directives import run_directive
from raft_core.script import parse
from tests.app.classmates import person, vote
from tests.courses.material import Author, draft
from tests.courses.term import Term, seat_in

pytestmark = pytest.mark.slow
KINDS = Path(__file__).parents[1] / "lessons" / "kinds"
FEEDBACK = "Two of three are a majority."


def assign(term, lesson, kind="homework"):
    return term.assign(kind, options={"lesson": lesson["id"]}, weights={"total": 10})


@pytest.mark.on_two_servers
def test_handed_in_work_keeps_its_revision_after_an_edit_and_a_restart(serve):
    term, content = Term.create(serve()), draft()
    content["title"] = content["steps"][0]["question"]["prompt"] = "=1+1 <script>x</script>"
    author = Author(term).save(content)
    homework = assign(term, author.publish()["lesson"])
    ada = term.join("Ada Lovelace")
    ada.ask("POST", f"{term.mine(homework)}/open", {})
    path = f"/api/homework/{homework['target']}"
    seat = ada.ask("POST", f"{path}/room", {"scenario": "scenario"})["seat"]
    line = ada.enter(seat)
    downloads = {
        form: ada.client.get(f"/api/rooms/{seat['room']}/{form}", params={"key": seat["key"]}).text
        for form in ("trace", "offline")
    }
    assert not any(FEEDBACK in text for text in downloads.values())
    assert "<script>x" not in downloads["offline"]
    copy = ada.ask("POST", "/api/rooms", {"trace": downloads["trace"]}, 201)
    assert ada.ask("GET", f"/api/rooms/{copy['room']}?key={copy['control']}")["lesson"] is None

    assert vote(line, "a", "question-1")["type"] == "accepted"
    room = term.served.context.rooms.admit(seat["room"], seat["key"])[0]
    term.served.run(press_buttons(room))
    ada.ask("POST", f"{path}/hand-in", {})
    assert term.grade(ada, homework)["points"] == 10
    report = ada.client.get(f"{term.mine(homework)}/report").text
    assert "&lt;script&gt;x" in report
    assert "<script>x" not in report
    table = term.admin.ask("POST", f"{path}/grades", {"form": "totals-csv"})
    cells = [cell for row in csv.reader(io.StringIO(b64decode(table["content"]).decode())) for cell in row]
    assert not any(cell.startswith("=") for cell in cells)

    content["steps"][0]["question"] |= {"is_fixed": True, "answer": 1, "prompt": "Reworded"}
    assert assign(term, author.save(content).publish()["lesson"])["revision"] != homework["revision"]
    term.served.stop()
    term = term.again(serve())
    term.change(homework, weights={"total": 20})
    assert term.column()["Ada Lovelace"] == 20


async def press_buttons(room):
    async with room.writing():
        for action in parse(room.guide.scenario.setup + room.guide.scenario.solution, "script").doings:
            await run_directive(room, room.branch, action)


def test_a_lecture_grades_the_votes_on_a_fixed_answer(term):
    content = draft()
    content["steps"][0]["question"] |= {"is_fixed": True, "answer": 1}
    lecture = assign(term, Author(term).save(content).publish()["lesson"], "lecture")
    path = term.present(term.owner, lecture)
    seat = term.owner.ask("POST", f"{path}/return", {})["seat"]
    lead = term.owner.enter(seat)
    lead.until("question")
    for name, choice in (("Ada Lovelace", "b"), ("Ben Stone", "a")):
        student = term.join(name)
        student.ask("POST", f"{term.mine(lecture)}/open", {})
        vote(seat_in(student, path), choice, "question-1")
    vote(lead, "b", "question-1")
    term.served.run(press_buttons(term.served.context.rooms.admit(seat["room"], seat["key"])[0]))
    term.owner.ask("POST", f"{path}/end", {})
    term.tick()
    assert list(term.column().values())[:2] == [10, 0]


def test_material_stays_in_its_course_and_is_deleted_with_it(term):
    content = draft()
    content["steps"][0]["question"]["answer"] = 1
    author = Author(term).save(content)
    assert "Students who answer “No” will be marked wrong" in author.publish(422)["says"]
    author.who.ask("PUT", author.path, {"base": "stale", "version": "v", "content": draft()}, 409)
    lesson = author.save(draft()).publish()["lesson"]
    author.who.ask("POST", f"{author.path}/preview", {}, 201)
    lecture = term.present(term.owner, assign(term, lesson, "lecture"))
    term.owner.ask("POST", f"{lecture}/room", {"lesson": lesson["id"]})
    assert term.owner.ask("DELETE", author.path, None, 409)["code"] == "material_in_use"

    other, stranger = Term.create(term.served, term.admin), person(term.served)
    assert other.owner.ask("GET", f"{other.path}/material") == []
    other.owner.ask("GET", f"{other.path}/material/{author.id}", None, 404)
    wanted = {"kind": "homework", "title": "Copy", "options": {"lesson": lesson["id"]}}
    other.owner.ask("POST", f"{other.path}/assignments", wanted, 404)
    other.owner.ask(
        "POST", f"{other.present(other.owner, other.assign('lecture'))}/room", {"lesson": lesson["id"]}, 404
    )
    stranger.ask("POST", "/api/rooms", {"lesson": lesson["id"]}, 404)
    assert lesson["id"] not in json.dumps(stranger.ask("GET", "/api/lessons"))
    for who in (stranger, other.owner, term.join("Ben Stone")):
        for path in (author.path, f"{author.path}/review", f"{author.path}/archive"):
            who.ask("GET", path, None, 403)
        who.ask("POST", f"{author.path}/preview", {}, 403)
    # The course's ID is the secret of the students' link, so it must not travel with a download.
    with zipfile.ZipFile(io.BytesIO(author.download())) as file:
        assert not any(term.id in name or term.id.encode() in file.read(name) for name in file.namelist())

    term.owner.ask("DELETE", term.path)
    assert [stream for stream in term.served.context.journal.streams("") if term.id in stream] == []


def test_an_uploaded_lesson_is_published_and_downloaded_unchanged(term, tmp_path):
    uploaded = Path(shutil.make_archive(str(tmp_path / "lesson"), "zip", KINDS, "01-every-kind")).read_bytes()
    author = Author(term, uploaded)
    assert len(author.publish()["lesson"]["scenarios"]) > 1
    with zipfile.ZipFile(io.BytesIO(uploaded)) as before, zipfile.ZipFile(io.BytesIO(author.download())) as after:
        files = {name: before.read(name) for name in before.namelist() if not name.endswith("/")}
        assert {name: after.read(name) for name in after.namelist()} == files


def test_draft_with_too_many_steps_is_refused_with_the_limit(serve):
    author, content = Author(Term.create(serve())), draft()
    content["steps"] = content["steps"][:1] * 51
    error = author.who.ask("PUT", author.path, {"base": author.version, "version": "b", "content": content}, 422)
    assert error["says"].endswith("steps: at most 50 entries are allowed.")
    assert not error.get("legal")
