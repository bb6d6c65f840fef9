"""A puzzle as a course's homework: assigning, solving, collecting, marking and erasing it."""

import io
import json
import re
import time
from zipfile import ZipFile

import pytest

from raft_core.practice.puzzles.authored import read_puzzle
from raft_core.practice.puzzles.ready import ready_puzzles
from tests.app.classmates import act
from tests.courses.puzzles import AUTHORS_NOTE, FILE, WITHOUT_EXPLANATION, Attempt, assign, in_variation, mark
from tests.courses.term import DAY, Term, in_days, move

ADA, BEN = "Ada Lovelace", "Ben Stone"


def move_clock(term, days):
    term.served.context.courses.clock = lambda: time.time() + days * DAY
    term.tick()


def stored_bytes(term):
    term.served.run(term.served.context.journal.flush())
    return b"".join(each.read_bytes() for each in term.served.data_folder().rglob("*") if each.is_file())


def streams(term):
    journal = term.served.context.journal
    return [each for prefix in ("room:", "course-puzzle:", "course-traces:") for each in journal.streams(prefix)]


@pytest.mark.on_two_servers
def test_an_explanation_waits_for_its_mark_and_again_after_a_new_hand_in(term):
    puzzle, ada, assistant = assign(term), term.join(ADA), term.invite()
    path, marking = term.grade_path(puzzle, ada), f"{term.path}/assignments/{puzzle['id']}/marking"
    attempt = Attempt.start(term, ada, puzzle)
    assert term.column()[ADA] == "started"
    assert not attempt.hand_in()["is_solved"]
    assert "before the goal is reached" in term.grade(ada, puzzle)["reasons"][0]["says"]
    assert attempt.solve().hand_in()["lacks_explanation"]
    assert (term.column()[ADA], term.grade(ada, puzzle)["in_progress"]) == (6, True)

    attempt.explain("Their terms differ.")
    assert term.grade(ada, puzzle)["awaits_hand_in"]
    assert attempt.hand_in()["marking"] == "waiting"
    assert term.column()[ADA] == "handed_in"
    rows, notes = term.export("csv", missing="all")
    assert "0" not in rows[1], rows
    assert any(f"{ADA}, whose explanations haven't been marked" in each for each in notes)
    assert [(each["name"], each["is_unmarked"]) for each in assistant.ask("GET", marking)["students"]] == [(ADA, True)]

    sheet = mark(assistant, path, 3, "Say which one can commit.")
    assert (sheet["task"], sheet["goal_points"], sheet["maximum"]) == (in_variation("Depose S1.", ada.id), 6, 4)
    assert [each["says"] for each in sheet["notes"]] == ["Their terms differ."]
    assert term.column()[ADA] == 9
    assert ada.ask("GET", f"{attempt.path}/puzzle")["mark"]["comment"] == "Say which one can commit."
    assert "Say which one can commit." in str(term.export("moodle-csv", keep_higher=False)[0])
    assert attempt.hand_in()["marking"] == "marked"

    assert attempt.explain("Only one can commit.").hand_in()["marking"] == "again"
    # A mark for the hand-in that was on the screen doesn't count for the new one.
    assistant.ask("PUT", f"{path}/mark", {"hand_in": sheet["hand_in"], "points": 2, "comment": ""})
    assert (term.column()[ADA], term.rows()[ADA]["cells"][0]["marking"]) == ("handed_in", "again")
    assert mark(assistant, path, 4)["is_outdated"]
    assert "Only one can commit." in assistant.ask("GET", f"{path}/mark")["notes"][0]["says"]
    assert assistant.client.get(f"{path}/runs/{len(assistant.ask('GET', f'{path}/work')['runs'])}").is_success
    # Starting over costs nothing, not even after another solution without an explanation.
    assert attempt.enter(anew=True).solve().hand_in()["marking"] == "marked"
    term.change(puzzle, weights={"total": 20})
    assert term.column()[ADA] == 20
    term.change(puzzle, weights={"explanation": 0})
    assert [each["possible"] for each in term.grade(ada, puzzle)["reasons"]] == [20]


def test_bad_marks_and_other_students_are_refused(term):
    puzzle, ada, ben = assign(term), term.join(ADA), term.join(BEN)
    attempt, path = Attempt.start(term, ada, puzzle), f"{term.grade_path(puzzle, ada)}/mark"
    assert term.owner.refused("GET", path) == (404, "no_work")
    assert ben.refused("POST", f"{attempt.path}/puzzle/hand-in", {}) == (409, "no_work")
    attempt.hand_in()
    wanted = {"hand_in": term.owner.ask("GET", path)["hand_in"], "points": 4}
    assert term.owner.refused("PUT", path, wanted | {"points": 4.5}) == (409, "above_maximum")
    assert term.owner.refused("PUT", path, wanted | {"hand_in": "other"}) == (409, "no_work")
    assert {ada.refused("PUT", path, wanted)[0], ben.refused("GET", path)[0]} <= {401, 403}
    homework = term.assign("homework")
    assert ada.refused("POST", f"{term.mine(homework)}/puzzle/room", {}) == (409, "wrong_kind")
    assert act(attempt.line, in_variation("crash S2", ada.id))["type"] != "accepted"

    trace = f"/api/rooms/{attempt.seat['room']}/trace?key="
    assert ben.refused("GET", trace + Attempt.start(term, ben, puzzle).seat["key"]) == (403, "bad_key")
    term.owner.ask("POST", f"{term.path}/students/{ada.id}/release", {})
    assert attempt.line.until("error", lambda frame: frame["code"] == "bad_key")
    assert ada.refused("GET", trace + attempt.seat["key"]) == (403, "bad_key")


def test_the_solution_is_neither_stored_nor_sent_to_a_student(term):
    puzzle, ada = assign(term), term.join(ADA)
    attempt = Attempt.start(term, ada, puzzle).play("cut S4-S5").explain("I don't know.")
    attempt.hand_in()
    mark(term.owner, term.grade_path(puzzle, ada), 0, "Try again.")
    term.settle()
    room = f"/api/rooms/{attempt.seat['room']}/{{}}?key={attempt.seat['key']}"
    paths = [
        *("/api/courses", f"/courses/{term.id}", f"/courses/{term.id}/me", f"{term.path}/welcome", f"{term.path}/me"),
        *(attempt.path, f"{attempt.path}/puzzle", ada.ask("POST", f"{attempt.path}/open", {})["path"]),
        *map(room.format, ("trace", "script", "offline")),
    ]
    texts = [ada.client.get(path).raise_for_status().text for path in paths]
    with ZipFile(io.BytesIO(ada.client.get(f"{attempt.path}/puzzle/archive").content)) as archive:
        own = "".join(archive.read(name).decode() for name in archive.namelist())
    assert "I don't know." in own
    assert "Try again." in own
    texts += [own, json.dumps(attempt.line.seen), stored_bytes(term).decode("latin-1")]
    assert not [text[:100] for text in texts if AUTHORS_NOTE in text]
    # The lab's own code, which is part of its pages, has examples of moves.
    documents = [text for text in texts if not text.lstrip().lower().startswith("<!doctype")]
    assert not [text[:100] for text in documents if re.search(r"isolate S\d", text)]


def test_work_is_collected_at_each_students_due_date_and_not_after_closing(term):
    puzzle = assign(term, due=in_days(1), accept_late=False)
    ada, ben = term.join(ADA), term.join(BEN)
    term.owner.ask("PUT", f"{term.grade_path(puzzle, ben)}/extension", {"due": in_days(3)})
    first, second = (Attempt.start(term, each, puzzle).solve() for each in (ada, ben))
    move_clock(term, 0.5)
    assert term.column()[ADA] == "started"
    move_clock(term, 2)
    assert (term.column()[ADA], term.column()[BEN]) == (6, "started")
    assert term.grade(ada, puzzle)["submitted_at"] == puzzle["due"]
    first.explain("Too late.")
    second.explain("In time.")
    assert ada.refused("POST", f"{first.path}/puzzle/hand-in", {}) == (403, "assignment_closed")
    move_clock(term, 4)
    assert (term.column()[ADA], term.column()[BEN], term.grade(ben, puzzle)["late"]) == (6, "handed_in", 0)
    assert Attempt.start(term, ada, puzzle).seat == first.seat
    assert term.join("Wei Wang (S3)").refused("POST", f"{first.path}/puzzle/room", {})[1] == "assignment_closed"


def test_late_work_is_collected_unless_it_could_cost_points(term):
    puzzle, ada, ben = assign(term, due=in_days(1), late_per_day=25), term.join(ADA), term.join(BEN)
    first = Attempt.start(term, ada, puzzle).solve().explain("On time.")
    move_clock(term, 1.5)
    mark(term.owner, term.grade_path(puzzle, ada), 2)
    first.explain("Better, but late.")
    Attempt.start(term, ben, puzzle).solve()
    move_clock(term, 3.5)
    assert (term.column()[ADA], term.column()[BEN]) == (8, 4.5)
    first.hand_in()
    # Three days late, a better explanation earns less than the first, and the goal was reached on time.
    mark(term.owner, term.grade_path(puzzle, ada), 4)
    assert (term.column()[ADA], term.grade(ada, puzzle)["late"]) == (8, 0)
    term.owner.ask("PUT", f"{term.grade_path(puzzle, ada)}/extension", {"due": in_days(3)})
    assert term.column()[ADA] == 9


@pytest.mark.on_two_servers
def test_work_survives_a_restart_and_is_collected_from_a_room_that_is_not_loaded(term, serve):
    puzzle, ada = assign(term, due=in_days(1)), term.join(ADA)
    attempt = Attempt.start(term, ada, puzzle).solve().explain("Because.")
    term.served.stop()
    term = term.again(serve())
    term.owner.ask("GET", term.path)
    move_clock(term, 1.001)
    assert term.column()[ADA] == "handed_in"
    assert Attempt.start(term, move(ada, term.served), puzzle).seat == attempt.seat


def test_a_puzzle_without_an_explanation_is_handed_in_when_it_is_solved(term):
    puzzle, ada = assign(term, WITHOUT_EXPLANATION), term.join(ADA)
    attempt = Attempt.start(term, ada, puzzle).solve()
    term.tick()
    assert (term.column()[ADA], puzzle["possible"]) == (6, 6)
    assert attempt.enter(anew=True).hand_in()["is_solved"]
    assert (term.column()[ADA], len(term.served.context.journal.streams("room:"))) == (6, 1)


def test_the_same_run_under_other_names_is_listed(term):
    puzzle, students = assign(term), [term.join(ADA), term.join(BEN)]
    for each in students:
        attempt = Attempt.start(term, each, puzzle)
        attempt.play("cut S1-S2", "cut S1-S3", "cut S1-S4", "cut S1-S5", "cut S4-S5", "timeout S2", "run 5s").hand_in()
    assert any(f"{ADA}, {BEN} handed in the same run" in each for each in term.export("csv")[1])
    assert mark(term.owner, term.grade_path(puzzle, students[0]), None)["same_run"] == [BEN]


def test_a_puzzle_can_be_replaced_only_until_a_student_has_started(term):
    puzzle, path = assign(term), f"{term.path}/assignments"
    for options in ({}, {"puzzle": "cluster S1"}, {"puzzle": FILE.replace("timeout S2\n", "")}, {"ready": "none"}):
        assert term.owner.refused("POST", path, {"kind": "puzzle", "title": "A", "options": options})[0] == 422
    assert term.owner.refused("PATCH", f"{path}/{puzzle['id']}", {"weights": {"goals": 0, "explanation": 0}})[0] == 422
    assert term.change(puzzle, options={"ready": "split_vote"})["options"]["name"] == "A split vote"
    term.change(puzzle, options={"puzzle": FILE})
    Attempt.start(term, term.join(ADA), puzzle)
    changes = {"options": {"ready": "split_vote"}}
    assert term.owner.refused("PATCH", f"{path}/{puzzle['id']}", changes) == (409, "fixed_option")
    assert term.change(puzzle, title="Renamed", options={"puzzle": FILE})["options"] == puzzle["options"]


def test_every_ready_puzzle_can_be_assigned_copied_and_previewed(term):
    wanted = [{"kind": "puzzle", "title": goal, "options": {"ready": goal}} for goal in ready_puzzles()]
    first = Term.create(term.served, assignments=wanted)
    options = [each["options"] for each in first.owner.ask("GET", first.path)["assignments"]]
    assert not any(read_puzzle(each["puzzle"]).has_solution for each in options)
    copies = [{"kind": "puzzle", "title": "Copy", "options": each} for each in options]
    wanted = {"title": "Next year", "owner": "Dr. Okafor", "ends": in_days(400), "assignments": copies}
    copied = first.admin.ask("POST", f"{first.path}/copy", wanted, 201)
    assert [each["options"] for each in copied["assignments"]] == options

    page = term.owner.ask("POST", f"{term.path}/assignments/{assign(term)['id']}/preview", {}, 201)["path"]
    preview = term.owner.ask("GET", f"/api{page}")
    path = f"/api{page}/assignments/{preview['grades'][0]['assignment']['id']}"
    assert Attempt(term.owner, path, preview["student"]["id"]).enter().solve().hand_in()["is_solved"]


def test_a_merge_keeps_the_solved_run_with_its_room_although_it_was_not_handed_in(term):
    puzzle, ada, typo = assign(term), term.join(ADA), term.join(BEN)
    Attempt.start(term, ada, puzzle).hand_in()
    solved = Attempt.start(term, typo, puzzle).solve().explain("Because.")
    term.owner.ask("POST", f"{term.path}/students/{typo.id}/merge", {"into": ada.id})
    assert mark(term.owner, term.grade_path(puzzle, ada), 4)["is_solved"]
    assert (term.column()[ADA], len(streams(term))) == (10, 3)
    again = Attempt.start(term, ada, puzzle)
    assert again.seat["room"] == solved.seat["room"]
    again.explain("More.").hand_in()
    assert mark(term.owner, term.grade_path(puzzle, ada), 1)["is_solved"]


@pytest.mark.parametrize("deleted", ["student", "assignment", "course"])
def test_explanations_comments_and_rooms_are_erased(term, deleted):
    puzzle, ada = assign(term), term.join(ADA)
    attempt = Attempt.start(term, ada, puzzle).solve()
    for version in ("first", "second", "third"):
        attempt.explain(f"Private words, {version}.").hand_in()
        mark(term.owner, term.grade_path(puzzle, ada), 1, f"Private comment, {version}.")
    term.settle()
    assert b"Private words" in stored_bytes(term)
    paths = {"student": f"/students/{ada.id}", "assignment": f"/assignments/{puzzle['id']}", "course": ""}
    term.owner.ask("DELETE", term.path + paths[deleted])
    assert streams(term) == []
    assert not term.served.context.rooms.has(attempt.seat["room"])
    if deleted != "assignment":
        assert b"Private" not in stored_bytes(term)
        assert ada.id.encode() not in stored_bytes(term)


def test_solving_without_notes_keeps_the_marked_explanation_of_a_near_miss(term):
    puzzle, ada = assign(term, due=in_days(1), weights={"goals": 2, "explanation": 8}), term.join(ADA)
    attempt = Attempt.start(term, ada, puzzle).play("cut S4-S5", 'note "My explanation."')
    attempt.hand_in()
    mark(term.owner, term.grade_path(puzzle, ada), 8)
    attempt.enter(anew=True).solve()
    move_clock(term, 1.01)
    assert [each["points"] for each in term.grade(ada, puzzle)["reasons"]] == [2, 8]
    sheet = term.owner.ask("GET", f"{term.grade_path(puzzle, ada)}/mark")
    assert (sheet["goal_points"], [each["says"] for each in sheet["notes"]]) == (2, ["My explanation."])
