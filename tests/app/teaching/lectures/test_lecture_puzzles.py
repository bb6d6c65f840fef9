"""A puzzle in a lecture: variations, the dashboard, a shown run, and what students never get."""

import io
import json
from zipfile import ZipFile

import pytest

from raft_core.practice.puzzles.authored import read_puzzle
from raft_core.practice.puzzles.hand_ins import judge_hand_in
from raft_core.trace.read import read_trace
from tests.app.classmates import act, presenter, receive_part, row_of, student
from tests.puzzles.runs import solution_of

FILE = """title "Two"
cluster S1 S2 S3 timers=manual
timeout S1; settle
puzzle "Keep S1 leading." goal=two_leaders explain="Why?" variations=1..20
isolate S1; timeout S2; note "The model answer."; settle
"""


def script_of(who, seat):
    return who.client.get(f"/api/rooms/{seat['room']}/script", params={"key": seat["key"]}).raise_for_status().text


@pytest.mark.slow
def test_a_class_solves_a_puzzle_and_watches_a_run(serve):
    owner, puzzle = presenter(serve()), read_puzzle(FILE)
    ada, ben = student(owner, "Ada"), student(owner, "Ben")
    pose, show = f"{owner.path}/puzzle", f"{owner.path}/members/{ada.id}/show"
    assert ada.refused("POST", pose, {"script": FILE}) == (403, "not_allowed")
    assert owner.refused("POST", pose, {"ready": "nothing"}) == (404, "unknown_puzzle")
    assert owner.refused("POST", pose, {"script": FILE.replace("isolate", "crash")})[0] == 422
    owner.ask("POST", pose, {"script": FILE}, 201)
    assert owner.refused("POST", show, {}) == (409, "no_run")

    seat, known, dashboard = ada.explore(), ada.whole(), owner.watch()
    pseudonym = known["me"]["pseudonym"]
    for text in (script_of(ada, seat), script_of(ada, known["me"]["room"]), json.dumps(known)):
        assert "model answer" not in text
        assert "\nisolate" not in text
    assert f"renaming={puzzle.renaming_for(pseudonym)}\n" in script_of(ada, seat)
    line = ada.enter(seat)
    assert act(line, "set variant=votes_twice")["type"] == "error"
    for directive in (*solution_of(puzzle, pseudonym).splitlines(), 'note "My own words."'):
        assert act(line, directive)["type"] == "accepted"
    ben.explore()
    receive_part(dashboard, "head", lambda head: (head["started"], head["solved"]) == (2, 1))
    assert [row_of(owner, each)["goals"][0]["state"] for each in (ada, ben)] == ["met", "open"]

    assert ben.refused("POST", show, {}) == (403, "not_allowed")
    owner.ask("POST", show, {}, 201)
    watching = ben.whole()
    shown = script_of(ben, watching["me"]["room"])
    assert watching["head"]["demonstration"]["caption"] == puzzle.terms_for(pseudonym).task
    assert solution_of(puzzle, pseudonym).splitlines()[0] in shown
    assert not any(each in shown for each in ("own words", pseudonym, "Ada"))

    with ZipFile(io.BytesIO(owner.client.get(f"{owner.path}/traces").raise_for_status().content)) as archive:
        (name,) = [each for each in archive.namelist() if each.startswith(pseudonym)]
        assert judge_hand_in(puzzle, pseudonym, read_trace(archive.read(name).decode())).is_solved
    assert owner.client.get(f"{owner.path}/gradebook").status_code == 200
    owner.ask("POST", f"{owner.path}/end", {})
    assert ben.client.get(f"/classes/{owner.course['class']}/review").status_code == 200
