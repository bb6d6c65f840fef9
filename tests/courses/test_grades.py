"""Grades are stored when work arrives, and follow extensions, corrections and changed settings."""

import re

import pytest

from app.teaching.courses.kinds.homework import HomeworkKind
from tests.app.classmates import act, ask_class, person, set_weights, vote
from tests.app.graded import parts_of, right, spy_on_keys, wrong
from tests.app.homework import enter, scores
from tests.courses.term import DAY, in_days, seat_in

pytestmark = pytest.mark.slow


def test_homework_is_graded_when_it_is_handed_in(term, monkeypatch):
    homework = term.assign("homework", due=in_days(7))
    ada, ben = term.join("Ada Lovelace"), term.join("Ben Stone")
    term.do_homework(ada, homework)
    term.do_homework(ben, homework, hand_in=False)
    grade = term.grade(ada, homework)
    assert (grade["status"], grade["points"], grade["possible"], grade["late"]) == ("graded", 2, 15, 0)
    earned = [reason for reason in grade["reasons"] if reason["points"]]
    assert [reason["says"].split()[0] for reason in earned] == ["Met", "Answer:"]
    assert sum(reason["possible"] for reason in grade["reasons"]) == 15
    page = ada.client.get(f"{term.mine(homework)}/report")
    assert "Ada Lovelace" in page.text
    assert "nonce-" in page.headers["content-security-policy"]
    assert ben.refused("GET", f"{term.mine(homework)}/report") == (404, "no_report")

    monkeypatch.setattr(HomeworkKind, "grade", None)
    assert term.column() == {
        "Ada Lovelace": 2,
        "Ben Stone": "started",
        "Wei Wang (S3)": "none",
        "Wei Wang (S4)": "none",
    }
    page = ada.ask("GET", f"{term.path}/me")
    assert (page["total"], page["possible"]) == (2, 15)


def test_changed_weights_and_dates_regrade(term):
    homework = term.assign("homework", due=in_days(7), late_per_day=25)
    ada = term.join("Ada Lovelace")
    term.do_homework(ada, homework)
    term.change(homework, weights={"goals": 0, "total": None})
    assert (term.grade(ada, homework)["points"], term.grade(ada, homework)["possible"]) == (1, 4)
    term.change(homework, due=in_days(-1.5))
    assert (term.grade(ada, homework)["points"], term.grade(ada, homework)["late"]) == (0.5, 2)
    assert term.column()["Ben Stone"] == "missing"

    # The homework's own route changes the assignment, so that the two cannot disagree.
    path = f"/api/homework/{homework['target']}"
    term.owner.ask("PATCH", path, {"late_per_day": 10})
    set_weights(term.owner, path, questions=5, goals=0)
    grade = term.grade(ada, homework)
    assert (grade["points"], grade["assignment"]["weights"]) == (4, {"goals": 0, "questions": 5})
    assert scores(term.owner, {"homework": homework["target"]}) == {"Ada Lovelace": 4}
    assert term.history()[1]["before"] == {"late_per_day": 25}


def test_extension_removes_the_late_penalty_of_one_student(term):
    homework = term.assign("homework", due=in_days(-0.5), late_per_day=50)
    term.tick()
    first, second = term.join("Wei Wang (S3)"), term.join("Wei Wang (S4)")
    for student in (first, second):
        term.do_homework(student, homework)
    extension = f"{term.grade_path(homework, first)}/extension"
    assert term.owner.refused("PUT", extension, {"due": in_days(-1)}) == (422, "bad_extension")
    term.invite().ask("PUT", extension, {"due": in_days(1), "reason": "Ill"})
    grade = term.grade(first, homework)
    assert (grade["points"], grade["late"], grade["extension"]["by"]) == (2, 0, "Tariq")
    assert term.column()["Wei Wang (S4)"] == 1
    assert scores(term.owner, {"homework": homework["target"]}) == {"Wei Wang (S3)": 2, "Wei Wang (S4)": 1}
    term.owner.ask("PUT", extension, {"due": None})
    assert term.column()["Wei Wang (S3)"] == 1


def test_extension_postpones_collection_and_closing(term, monkeypatch):
    homework = term.assign("homework", due=in_days(1), late_per_day=50)
    path = f"/api/homework/{homework['target']}"
    ada, ben, wei, other = map(term.join, ("Ada Lovelace", "Ben Stone", "Wei Wang (S3)", "Wei Wang (S4)"))
    for student in (ada, ben):
        term.do_homework(student, homework, hand_in=False)
    ends = in_days(3)
    for student in (ada, wei):
        term.owner.ask("PUT", f"{term.grade_path(homework, student)}/extension", {"due": ends})
    term.change(homework, due=in_days(-2), closes=in_days(-1))
    assert list(term.column().values()) == ["started", 2, "none", "missing"]
    assert ben.refused("POST", f"{path}/hand-in", {}) == (403, "homework_closed")
    assert other.refused("POST", f"{term.mine(homework)}/open", {}) == (403, "homework_closed")
    term.do_homework(wei, homework)
    assert (wei.ask("GET", path)["open"], wei.ask("GET", path)["due"]) == (True, ends)

    monkeypatch.setattr(term.served.context.courses, "clock", lambda: ends + DAY)
    monkeypatch.setattr(term.served.context.homework.find(homework["target"]), "_clock", lambda: ends + DAY)
    term.tick()
    assert list(term.column().values()) == [2, 2, 2, "missing"]
    assert term.grade(ada, homework)["submitted_at"] == ends
    assert ada.refused("POST", f"{path}/hand-in", {}) == (403, "homework_closed")


def test_work_is_collected_as_of_the_closing_time_and_not_of_the_next_tick(term):
    closes = in_days(0) - 3
    homework = term.assign("homework", due=closes - DAY, late_per_day=25)
    term.tick()
    ada, ben = term.join("Ada Lovelace"), term.join("Ben Stone")
    for student in (ada, ben):
        term.do_homework(student, homework, hand_in=False)
    term.owner.ask("PUT", f"{term.grade_path(homework, ben)}/extension", {"due": closes})
    term.change(homework, closes=closes)
    assert list(term.column().values())[:2] == [1.5, 2]


@pytest.mark.parametrize("date", ["due", "closes"])
def test_removing_an_extension_collects_the_work_that_it_held_back(date, term):
    homework = term.assign("homework", **{date: in_days(1)}, late_per_day=50)
    ada = term.join("Ada Lovelace")
    term.do_homework(ada, homework, hand_in=False)
    extension = f"{term.grade_path(homework, ada)}/extension"
    for general, expected in ((in_days(1), "started"), (in_days(-1), 2)):
        term.owner.ask("PUT", extension, {"due": in_days(3)})
        term.change(homework, **{date: general})
        term.tick()
        assert term.column()["Ada Lovelace"] == "started"
        term.owner.ask("PUT", extension, {"due": None})
        term.tick()
        assert term.column()["Ada Lovelace"] == expected


def test_work_is_collected_if_due_date_extension_and_closing_pass_during_an_outage(term):
    homework = term.assign("homework", due=in_days(1), closes=in_days(3), late_per_day=50)
    ada = term.join("Ada Lovelace")
    term.do_homework(ada, homework, hand_in=False)
    term.owner.ask("PUT", f"{term.grade_path(homework, ada)}/extension", {"due": in_days(2)})
    context = term.served.context

    async def restart_later():
        session = context.homework.find(homework["target"])
        session._clock = context.courses.clock = lambda: in_days(4)
        await context.courses.tick()

    term.served.run(restart_later())
    assert term.column()["Ada Lovelace"] == 2


def test_work_that_was_handed_in_just_before_a_crash_is_graded_after_the_restart(term, serve, monkeypatch):
    homework = term.assign("homework")
    ada, ben = term.join("Ada Lovelace"), term.join("Ben Stone")
    term.do_homework(ada, homework)
    term.settle()
    monkeypatch.setattr(term.served.context.courses, "work_arrived", lambda *_: None)
    term.do_homework(ben, homework)
    assert term.column()["Ben Stone"] == "started"
    term.served.stop()

    replayed, grade = [], HomeworkKind.grade
    monkeypatch.setattr(HomeworkKind, "grade", lambda *given: replayed.extend(given[-1]) or grade(*given))
    assert list(term.again(serve()).column().values()) == [2, 2, "none", "none"]
    assert replayed == [ben.id]


def test_lecture_is_graded_when_it_ends(term):
    lecture = term.assign("lecture")
    ada, ben = term.join("Ada Lovelace"), term.join("Ben Stone")
    assert ada.refused("POST", f"{term.mine(lecture)}/open", {}) == (409, "lecture_not_started")
    assistant = term.invite()
    path = term.present(assistant, lecture)
    assert term.present(term.owner, lecture) == path
    assistant.course["class"] = path.rpartition("/")[2]
    assistant.watch().until("class")
    lead = seat_in(assistant, path)
    ask_class(lead)
    code = assistant.ask("GET", path)["head"]["code"]
    assert person(term.served).refused("POST", "/api/classes/join", {"code": code, "name": "Eve"}) == (
        403,
        "identify_in_course",
    )
    ada.ask("POST", f"{term.mine(lecture)}/open", {})
    assert ben.ask("POST", "/api/classes/join", {"code": code}, 201)["name"] == "Ben Stone"
    vote(seat_in(ada, path), "stands")
    vote(seat_in(ben, path), "asks")
    vote(lead, "stands")
    act(lead, "timeout S4")
    term.tick()
    assert list(term.column().values()) == ["started", "started", "none", "none"]
    assert term.export("csv")[1] == ["Lecture is still running, so its grades aren't final"]

    assistant.ask("POST", f"{path}/end", {})
    assert list(term.column().values()) == [1, 0, "missing", "missing"]
    (reason,) = term.grade(ben, lecture)["reasons"]
    assert (reason["possible"], "What happened" in reason["says"]) == (1, True)
    page = ben.client.get(f"{term.mine(lecture)}/report").text
    assert ("Ben Stone" in page, "Ada Lovelace" in page) == (True, False)
    term.change(lecture, weights={"total": 10})
    assert list(term.column().values()) == [10, 0, "missing", "missing"]


def test_questions_of_a_lecture_count_the_same_in_each_of_its_lessons(term, monkeypatch):
    keys, lecture = spy_on_keys(monkeypatch), term.assign("lecture", weights={"total": 8})
    ada, path = term.join("Ada Lovelace"), term.present(term.owner, lecture)
    ada.ask("POST", f"{term.mine(lecture)}/open", {})

    def ask(respond):
        question = term.owner.ask("POST", f"{path}/problems", {"type": "who-votes", "level": 1}, 201)["question"]
        ada.ask("POST", f"{path}/problems/{question}/answer", {"response": respond(parts_of(keys[-1])[0], None)})
        term.owner.ask("POST", f"{path}/problems/{question}/dismiss", {})

    for _ in range(3):
        ask(right)
    term.owner.ask("POST", f"{path}/room", {"lesson": "first-steps", "scenario": "your-first-cluster"})
    ask(wrong)
    term.owner.ask("POST", f"{path}/end", {})
    grade = term.grade(ada, lecture)
    assert (grade["points"], [reason["possible"] for reason in grade["reasons"]]) == (6, [2, 2, 2, 2])

    page = ada.client.get(f"{term.mine(lecture)}/report").text
    text = " ".join(re.sub("<[^>]+>", "", page.partition("<main")[2]).split())
    assert "Score 6 of 8" in text
    assert re.search("The Raft algorithm ?6/6.*Start here ?0/2", text)
    ids = re.findall(r' id="([^"]+)"', page)
    assert len(ids) == len(set(ids))


def test_deleted_work_leaves_the_entry_and_a_note(term):
    homework, project = term.assign("homework"), term.assign("project")
    ada = term.join("Ada Lovelace")
    term.do_homework(ada, homework)
    term.upload(ada, project, "talk")
    ada.ask("POST", f"/api/homework/{homework['target']}/forget", {}, 202)
    approval = f"{term.path}/students/{ada.id}/request"
    term.owner.ask("POST", approval, {"kind": "delete_work", "assignment": homework["id"]})
    row = term.rows()["Ada Lovelace"]
    assert ([cell["status"] for cell in row["cells"]], len(row["deletions"])) == (["none", "graded"], 1)
    ada.ask("POST", f"{term.mine(homework)}/open", {})
    enter(ada, {"homework": homework["target"]})
    ada.ask("DELETE", f"{term.path}/me/work", status=202)
    assert term.owner.ask("POST", approval, {"kind": "delete_work"})["total"] == 0
    notes = [(each["action"], each["by"], each["assignment"]) for each in term.history(student=ada.id)]
    assert notes[::2] == [("work_deleted", "Dr. Okafor", ""), ("work_deleted", "Dr. Okafor", "Homework")]
    assert term.export("csv")[1] == ["Ada Lovelace: 2 earlier attempts were deleted under this name."]
    journal = term.served.context.journal
    assert not [
        each
        for prefix in ("room:", "handed-in:", "course-reasons:", "course-project:", "course-source:")
        for each in journal.streams(prefix)
    ]
