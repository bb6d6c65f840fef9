"""A stored answer is in the grade after a restart, even if the server lost every write that followed it."""

import asyncio
from unittest.mock import Mock

import pytest

from app.storage import JournalError, MemoryJournal
from app.teaching.event_log.log import EventLog
from app.teaching.lectures.records import LECTURE_STREAM, ProblemAttempted, VoteCast
from tests.app.classmates import act, ask_class, vote
from tests.app.graded import Solver, parts_of, right, spy_on_keys
from tests.courses.term import Term, move, seat_in
from tests.courses.test_problem_sets import WHO_CAN_WIN, assign, solver

CHALLENGE = "an-election.challenge"


@pytest.fixture
def keys(monkeypatch):
    return spy_on_keys(monkeypatch)


@pytest.fixture
def term(serve, keys):
    return Term.create(serve())


def crash_after(term, kind):
    """Make the journal lose every write after the next one that has a record of this kind."""
    journal = term.served.context.journal
    write = journal.write

    async def write_and_crash(*records):
        await write(*records)
        if any(record.kind == kind for record in records):
            journal._enqueue = lambda lost: lost.resolve(JournalError("crashed"))

    journal.write = write_and_crash


def restart(term, serve):
    term.served.stop()
    return term.again(serve())


def solve_and_crash(term, student, exercise):
    """Answer a problem correctly, and crash once its last part is stored."""
    shown, answers = student.show(exercise)["part"], []
    parts = parts_of(student.keys[-1])
    for part in parts:
        if part is parts[-1]:
            term.settle()
            crash_after(term, "outcome")
        answers.append({"digest": shown["digest"], "response": right(part, None)})
        reply = student.who.client.post(f"{student.path}/{exercise}/1/answers", json={"answers": answers}).json()
        shown = (reply.get("verdict") or {}).get("next_part")


@pytest.mark.slow
def test_answer_to_a_homework_problem_is_graded(term, serve, keys):
    homework, ada = term.assign("homework", weights={"total": 75}), term.join("Ada Lovelace")
    ada.ask("POST", f"{term.mine(homework)}/open", {})
    path = f"/api/homework/{homework['target']}/problems"
    solve_and_crash(term, Solver(ada, path, keys), CHALLENGE)
    term = restart(term, serve)
    assert Solver(move(ada, term.served), path, keys).progress()[CHALLENGE]["earned"] == 15
    assert term.column()["Ada Lovelace"] == 15


@pytest.mark.parametrize(("kind", "exercise"), [("quiz", "1"), ("practice", "who-can-win-2")])
@pytest.mark.slow
def test_answer_in_a_problem_set_is_graded(kind, exercise, term, serve, keys):
    assignment = assign(term, kind, {"exercises": [{**WHO_CAN_WIN, "needed": 1}]})
    solve_and_crash(term, solver(term, term.join("Ada Lovelace"), assignment, keys), exercise)
    assert restart(term, serve).column()["Ada Lovelace"] == 100


@pytest.mark.slow
def test_answer_in_a_private_room_of_a_paused_lecture_is_graded(term, serve):
    lecture, ada = term.assign("lecture", weights={"asked_only": 0}), term.join("Ada Lovelace")
    path = term.present(term.owner, lecture)
    ada.ask("POST", f"{term.mine(lecture)}/open", {})
    lead = seat_in(term.owner, path)
    ask_class(lead)
    own = ada.enter(ada.ask("POST", f"{path}/explore", {}, 201)["seat"])
    vote(lead, "stands")
    # The class records a student's progress a moment after the room has confirmed it.
    term.served.context.lectures.find(path.rpartition("/")[2]).subscribers._note_progress = lambda _: None
    term.tick()
    assert term.column()["Ada Lovelace"] == 0
    vote(own, "stands")
    act(own, "timeout S4")
    assert restart(term, serve).column()["Ada Lovelace"] == 1


@pytest.mark.slow
@pytest.mark.parametrize("ending", ["problems/{}/dismiss", "end"])
def test_answer_that_is_stored_after_its_lecture_was_graded_counts(ending, term, keys):
    lecture = term.assign("lecture")
    ada, ben, path = term.join("Ada Lovelace"), term.join("Ben Stone"), term.present(term.owner, lecture)
    question = term.owner.ask("POST", f"{path}/problems", {"type": "who-votes", "level": 1}, 201)["question"]
    for student in (ada, ben):
        student.ask("POST", f"{term.mine(lecture)}/open", {})
    ben.ask("POST", f"{path}/problems/{question}/answer", {"response": right(parts_of(keys[-1])[0], None)})
    term.owner.ask("POST", f"{path}/{ending.format(question)}", {})
    term.tick()
    assert term.column()["Ada Lovelace"] == 0

    # Ada's answer arrived in time, and was still being judged or saved.
    session = term.served.context.lectures.find(path.rpartition("/")[2])
    records = term.served.context.journal.read(f"class:{session.state.id}")
    answer = next(each.data for each in records if each.kind == "attempted")
    term.served.run(
        session.log.write(ProblemAttempted(**{**answer, "member": session.state.roster.by_account(ada.id).id}))
    )
    term.tick()
    assert term.column()["Ada Lovelace"] == 1


class SlowJournal(MemoryJournal):
    """Commits writes in order, each in a later turn of the event loop than it was queued in."""

    def __init__(self):
        super().__init__()
        self.turn = asyncio.Lock()

    async def write(self, *records):
        async with self.turn:
            await asyncio.sleep(0)
            await super().write(*records)

    async def replace(self, stream, *records):
        async with self.turn:
            await super().replace(stream, *records)


def test_erasing_a_member_keeps_the_concurrent_answers_of_others():
    journal = SlowJournal()
    log = EventLog(Mock(id="1"), journal, lambda: 0, LECTURE_STREAM)

    def vote(member):
        return VoteCast(member=member, question="q", choice="a", position=0)

    async def race():
        await log.write(vote("ada"))
        writes = log.forget_member("ada"), log.write(vote("ben")), log.write(vote("ada"))
        await asyncio.gather(*writes, return_exceptions=True)

    asyncio.run(race())
    assert [each.data["member"] for each in journal.read("class:1") if each.kind == "voted"] == ["ben"]
