"""The records in a release's data folder still mean what they meant. `tools/golden_data` says what its users did."""

import json
import shutil
import sqlite3
import time
from contextlib import closing

import httpx
import pytest

from app.cli import main
from app.common.wire.material import Draft
from app.lab.saving.notes import unpacked
from app.local_cluster.supervisor import run_cluster
from app.teaching.lti.platforms import FILE as PLATFORMS_FILE
from tests.app.classmates import act, person
from tests.app.line import NO_CERTIFICATES
from tests.app.released_data import FOREVER, RELEASES, check_rooms, unpack
from tests.app.replay_cache import replay_cache  # noqa: F401 - a fixture
from tests.courses.term import Term
from tests.grading.archives import grade
from tests.lti.students import wait_until_sent
from tools.golden_data.learning_platform import LearningPlatform, account_of

pytestmark = [
    pytest.mark.slow,
    pytest.mark.one_server(reason="opens a data folder"),
    pytest.mark.parametrize("release", RELEASES[9:]),
    pytest.mark.usefixtures("replay_cache"),
]

A, B, C, D = (f"student {each}" for each in "abcd")
CELL = ("status", "points", "late", "extended", "corrected")
ROW = ("label", "sis_id", "email", "joined", "deletions", "request")


@pytest.fixture
def expected(release, tmp_path):
    return unpack(release, tmp_path)


@pytest.fixture
def admin(expected, serve):
    who = person(serve(**FOREVER))
    who.ask("POST", "/api/instructor", {"key": expected["instructor_key"]})
    return who


def pick(document, *names):
    return tuple(document[name] for name in names)


def by_name(rows, *names):
    return {row["name"]: pick(row, *names) for row in rows}


def open_course(admin, then):
    """Return a course, after checking that its gradebook is unchanged even when all work is graded again."""
    term = Term(admin.served, then["path"].rpartition("/")[2], admin, admin)

    def rows(found):
        return [(*pick(row, *ROW), *(pick(cell, *CELL) for cell in row["cells"])) for row in found]

    async def discard_grades():
        gradebook = term.served.context.courses.gradebook(term.course)
        for assignment in term.course.assignments.values():
            await gradebook.store.delete_assignment(assignment.id)
            gradebook.refresh(assignment)

    assert rows(term.rows().values()) == rows(then["gradebook"]["students"])
    term.served.run(discard_grades())
    assert rows(term.rows().values()) == rows(then["gradebook"]["students"])
    return term


def sign_in(term, token, status=200):
    who = person(term.served)
    return who, who.ask("POST", f"{term.path}/sign-in", {"token": token}, status)


def totals_of(admin, path):
    totals = admin.ask("POST", f"{path}/grades", {"form": "totals"})
    return totals | {"scores": {each["student"]: [each["score"], each["possible"]] for each in totals["students"]}}


def test_answers_after_a_jump_a_skip_or_a_new_start_keep_their_points(release, expected, admin, tmp_path, capsys):
    then, rooms = expected["jumps"], expected["rooms"]
    both = {"what-a-timeout-does": ["stands", True], "two-of-two": ["no", True]}
    first = {"what-a-timeout-does": ["stands", True]}
    jumped, skipped = 5, 4
    if release != "ecfc47e2":
        # From 0.9.0 on, these answers are stored as late ones, which earn nothing.
        both, first = ({question: [None, None] for question in each} for each in (both, first))
        jumped, skipped = 3, 3
    # `test_released_data.py` opens these two rooms, and grades their traces.
    assert pick(rooms["jumped"], "answers", "points") == (both, [jumped, 15])
    assert pick(rooms["skipped"], "answers", "points") == (first, [skipped, 15])
    assert [each["answers"] for each in then["rooms"].values()] == [both, both, first, first]
    check_rooms(then["rooms"], admin)

    term = open_course(admin, then)
    # Those who jumped have also met a goal on the branch that they left.
    assert term.column() == {A: jumped + 1, B: "started", C: skipped, D: "started"}
    points = grade(tmp_path / "archives/jumps.zip", capsys, tmp_path / "data")
    assert {name: each["an-election"] for name, each in points.items()} == {A: jumped + 1, B: 0, C: skipped, D: 0}
    for token in then["tokens"].values():
        sign_in(term, token)[0].ask("POST", f"{then['homework']}/hand-in", {})
    assert term.column() == {A: jumped + 1, B: jumped + 1, C: skipped, D: skipped}
    if release in RELEASES[11:]:
        check_saved_work(expected, admin, tmp_path, capsys)
    if release in RELEASES[12:]:
        check_attempts_and_unsigned_room(expected, admin, tmp_path, capsys)


def check_attempts_and_unsigned_room(expected, admin, folder, capsys):
    """Check the answers to problems in saved work, and that a run from an unsigned trace stays unsigned."""
    options = "--scenarios=an-election", "--unsigned=100", "--format=json", "--data-dir", str(folder / "data")
    assert main(["grade", str(folder / "with-problems"), *options]) == 0
    [sheet] = json.loads(capsys.readouterr().out)["students"]
    assert [sheet["score"], sheet["possible"]] == expected["with_problems"] == [20, 75]
    check_rooms({"unsigned": expected["unsigned"]}, admin)
    assert not admin.served.room(expected["unsigned"]["room"]).is_signable


def check_saved_work(expected, admin, folder, capsys):
    """Check the locked answers, the files of Save my work, the time zone and the test report."""
    then = expected["zoned"]
    term = open_course(admin, then)
    assert term.course.time_zone == "Asia/Tokyo"
    # Student b answered rightly after starting over, but had locked in a wrong answer before.
    assert term.column() == {A: 2, B: 1, C: "started", D: "none"}
    assert term.column(1)[A] == 3, "the report's passed checks"
    student = sign_in(term, then["token"])[0]
    seat = student.ask("POST", f"{then['homework']}/room", {"scenario": "an-election", "anew": True})["seat"]
    act(student.enter(seat), "run 1ms")
    assert admin.served.room(seat["room"]).guide.locked_answers() == {"what-a-timeout-does": "asks"}

    assert (then["saved"], expected["saved_alone"]) == ({"an-election": 2}, {"an-election": 4})
    points = grade(folder / "saved", capsys, folder / "data")
    assert {name: each["an-election"] for name, each in points.items()} == {A: 2, "student m": 4}


def check_sandbox(then, admin, folder):
    """Check that a run with edition 3 opens from its room and from its trace."""
    admin.ask("GET", f"/api/rooms/{then['room']}?key={then['key']}")
    trace = (folder / "sandbox.trace.jsonl").read_text(encoding="utf-8")
    for identity in (then["room"], admin.ask("POST", "/api/rooms", {"trace": trace}, 201)["room"]):
        room = admin.served.room(identity)
        found = room.standing, room.session.timeline.scenario.edition, room.branch.last_position
        assert found == (None, 3, then["last_position"])


def test_restored_rooms_keep_their_branches_and_editions(release, expected, admin, tmp_path):
    if release in RELEASES[11:]:
        check_sandbox(expected["sandbox"], admin, tmp_path)
    check_rooms({"restored": expected["rooms"]["restored"]}, admin)
    room = admin.served.room(expected["rooms"]["restored"]["room"])
    branches = {each.id: [each.name, each.last_position] for each in room.session.timeline.branches.values()}
    assert (branches, branches["A"][0], room.branch.id) == (expected["branches"], "Without S1", "main")
    # A browser that saw the room before it was restored may keep what it has.
    woken = next(
        each for each in unpacked(admin.served.context.journal.read(f"room:{room.id}")) if each.kind == "woken"
    )
    assert room.generations.kept(woken.data["life"]) == {name: end for name, (_, end) in branches.items()}


def test_revoked_links_stay_revoked_and_erased_students_stay_erased(expected, admin, tmp_path):
    then = expected["administration"]
    term, tokens = open_course(admin, then), then["tokens"]
    for name in ("revoked", "replaced", B, "student k"):
        sign_in(term, tokens[name], 403)
    course = admin.ask("GET", term.path)
    assert by_name(course["staff"], "role", "joined") == {
        "instructor": ("owner", True),
        "promoted assistant": ("owner", False),
    }
    assert [sign_in(term, tokens[name])[1]["role"] for name in ("promoted", A)] == ["owner", "student"]
    assert (course["title"], [each["title"] for each in course["assignments"]]) == ("Changes", ["Homework", "Lecture"])

    rows = term.rows()
    assert list(rows) == [A, B, C, D]
    assert (rows[A]["email"], rows[A]["request"], rows[A]["cells"][0]["status"]) == ("a@example.edu", None, "graded")
    assert (rows[B]["joined"], rows[B]["cells"][0]["extended"]) == (False, True)
    assert (len(rows[C]["deletions"]), rows[C]["request"]["kind"], rows[C]["total"]) == (1, "delete_work", 0)
    # Student d has only the work of the entry that was merged into theirs.
    assert rows[D]["total"] == rows[A]["total"] > 0
    for change, before in zip(term.history(), then["history"], strict=True):
        assert change.items() >= before.items()

    admin.served.stop()
    stored = b"".join(path.read_bytes() for path in (tmp_path / "data").rglob("*") if path.is_file())
    assert [each for each in then["erased"] if each.encode() in stored] == []


def test_a_running_lecture_keeps_its_settings_votes_and_members(expected, admin):
    then = expected["controls"]
    path, members = then["path"], then["members"]
    state = admin.served.context.lectures.find(path.rpartition("/")[2]).state
    assert (state.locked, state.names_hidden, state.control, state.former_presenters) == (True, True, members[A], 1)
    assert [each.id for each in state.students if each.hand is not None] == [members[B]]
    assert state.members[members[B]].role == "learner"
    assert (len(state.round.demonstration_rooms), state.round.demonstration, state.round.shown_problem) == (
        1,
        None,
        None,
    )
    poll = state.round.polls["what-a-timeout-does"]
    assert (poll.closed, poll.is_held, poll.revealed) == (True, False, True)
    verdicts = {name: (poll.first_votes[members[name]].right, poll.votes[members[name]].right) for name in (A, B, D)}
    assert verdicts == dict.fromkeys((A, B, D), (False, True))

    admin.ask("POST", f"{path}/owner", {})
    assert totals_of(admin, path)["scores"] == then["scores"]
    assert (then["scores"][C][0], len(state.deletions_of(members[C]))) == (0, 1)
    assert state.people[members[D]].name == D


def test_reopened_homework_keeps_its_names_deletions_and_new_work(expected, admin):
    then = expected["changed_homework"]
    assert totals_of(admin, then["path"])["scores"] == then["scores"]
    results = admin.ask("GET", f"{then['path']}/results")
    assert results["open"]
    assert by_name(results["students"], "identity", "began_as", "deleted", "ahead") == {
        A: (A, [], 0, True),
        B: (B, [C], 0, False),
        C: (C, [], 1, False),
        D: ("D.", [], 0, False),
    }
    assert by_name(results["students"], "handed_in") == by_name(then["results"]["students"], "handed_in")
    # The work of student a after the collection is collected when the homework closes again.
    admin.ask("PATCH", then["path"], {"open": False})
    admin.served.run(admin.served.context.homework.run_scheduled_work())
    assert totals_of(admin, then["path"])["scores"][A][0] > then["scores"][A][0]


def test_work_that_a_release_took_over_keeps_its_roster_requests_and_tries(expected, admin):
    then = expected["upgraded"]
    admin.ask("POST", f"{then['lecture']}/owner", {})
    for path in (then["lecture"], then["homework"]):
        totals = totals_of(admin, path)
        assert ([each["name"] for each in totals["requests"]], totals["missing"]) == ([A], [C, D])
    assert admin.ask("GET", f"{then['homework']}/results")["title"] == "Listed"

    (member,) = admin.served.context.homework.find(then["round"].rpartition("/")[2]).state.students.values()
    assert member.attempts["the-ok"].has_read_rules
    (row,) = admin.ask("GET", f"{Term.of(admin, then['round']).path}/understanding")["rounds"][0]["students"]
    assert row.items() >= then["tries"][0].items()
    assert pick(row, "tries", "is_solved") == (1, False)


def test_drafts_keep_their_figures_and_their_published_lessons(expected, admin):
    then = expected["material"]
    term = open_course(admin, then)
    check_rooms({"material": then["room"]}, admin)
    room = admin.served.room(then["room"]["room"])
    assert list(room.guide.progress(room.branch).figures) == [0, 1]
    for identity, content in then["contents"].items():
        material = admin.ask("GET", f"{term.path}/material/{identity}")
        assert (material["content"], material["summary"]["has_changes"]) == (content, True)

    # A downloaded lesson opens in the form only as long as the form writes the same files.
    uploaded = admin.ask("POST", f"{term.path}/material", {"archive": then["archive"]}, 201)
    content = admin.ask("GET", f"{term.path}/material/{uploaded['id']}")["content"]
    assert Draft.model_validate(content) == Draft.model_validate(then["published"])


@pytest.fixture
def platform(expected, tmp_path):
    """Register the platform of the release, with the grades that it had. Request this before the server."""
    shutil.copy(tmp_path / PLATFORMS_FILE, tmp_path / "data")
    found = LearningPlatform()
    found.grades = {(column, user): grade for column, user, grade in expected["lti"]["grades"]}
    with found.answering():
        yield found


def test_courses_on_a_platform_keep_their_links_dates_and_sent_scores(expected, platform, admin):
    def launch(link):
        return platform.launch(person(served).client.request, served.http, A, then["links"][link])

    then, served = expected["lti"], admin.served
    assert then["key"] in admin.ask("GET", "/lti/keys")["keys"]
    stored = served.context.journal.read_streams("lti:")
    canvas, moodle = open_course(admin, then["canvas"]), open_course(admin, then["moodle"])
    wait_until_sent(served)
    assert served.context.journal.read_streams("lti:") == stored, "a score was sent again"

    (status,) = admin.ask("GET", f"{canvas.path}/platform")["links"]
    assert status["refused"] == [{"refusal": "edited_grade", "students": [B]}]
    link = served.context.connections.get(canvas.id).links["graded"]
    assert link.student_due == {canvas.course.student_by_account(account_of(A)).id: then["extended"]}
    homework = canvas.course.assignments[link.assignment].target
    results = admin.ask("GET", f"/api/homework/{homework}/results")["students"]
    assert by_name(results, "section") == {A: ("Tuesday",), B: ("",)}
    assert homework in launch("graded").headers["location"]
    assert launch("deleted").status_code == 410

    (assignment,), (student,) = moodle.course.assignments, moodle.course.students
    correction = f"{moodle.path}/assignments/{assignment}/students/{student}/correction"
    admin.ask("PUT", correction, {"points": 50})
    wait_until_sent(served)
    assert platform.grades["added", account_of(A)] == 0.5
    # The column is known to be an added one, in which Moodle does not protect a teacher's edit.
    platform.grades["added", account_of(A)] = 0.9
    admin.ask("PUT", correction, {"points": 60})
    wait_until_sent(served)
    assert platform.grades["added", account_of(A)] == 0.9


def test_a_hand_in_that_could_not_be_tested_keeps_its_note(expected, admin):
    then = expected["course"]
    project = next(each for each in then["gradebook"]["assignments"] if each["title"] == "Project")
    student = next(each for each in then["gradebook"]["students"] if each["name"] == C)
    details = admin.client.get(f"{then['path']}/assignments/{project['id']}/students/{student['id']}")
    assert "It has no program." in details.text


def test_the_folder_of_a_local_cluster_opens_with_its_values(expected, tmp_path):
    def read(url):
        # The servers first have to elect a leader.
        while (response := httpx.get(url, follow_redirects=True, verify=NO_CERTIFICATES, timeout=None)).is_server_error:  # noqa: S113
            time.sleep(0.1)
        return response.text.removesuffix("\n") if response.is_success else None

    for name in ("S1", "S2", "S3"):
        with closing(sqlite3.connect(tmp_path / "cluster" / name / "disk.sqlite")) as disk:
            stored = dict(disk.execute("SELECT key, value FROM disk"))
        assert "in-snapshot" in stored["snapshot"]
        assert not any("put in-snapshot" in value for value in stored.values())
    with run_cluster(None, tmp_path / "cluster", 3, 0) as cluster:
        values = {key: read(f"{cluster.layout.url('S1')}/kv/{key}") for key in expected["cluster"]}
    assert values == expected["cluster"]
    assert (values["appended"], values["deleted"]) == ("héllo again", None)
