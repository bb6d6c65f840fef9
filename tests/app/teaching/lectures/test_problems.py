"""Practice problems in a lecture: secrecy, grouping, storage, a full class, and demonstrations."""

from __future__ import annotations

import asyncio
import csv
import io
import json
from collections import Counter
from functools import cache

import pytest

from app.common.errors import RequestError
from app.learning.practice.attempts import Attempt
from app.learning.practice.service import Practice
from app.storage import MemoryJournal
from app.teaching.lectures import actions, problems, voting
from app.teaching.lectures.documents import lecture_document
from app.teaching.lectures.forgetting import forget_member
from app.teaching.lectures.snapshot import snapshot_of
from raft_core.practice import TYPES, ProblemKey, pose
from tests.app.class_server import ClassServer
from tests.app.classmates import ask_class, presenter, receive_part, row_of, student, vote
from tests.app.round_player import story


class InlinePractice(Practice):
    """The service without worker processes. It counts its jobs."""

    def __init__(self) -> None:
        super().__init__()
        self.jobs = Counter()

    async def _run(self, job, *args):
        self.jobs[job.__name__] += 1
        await asyncio.sleep(0)
        return job(*args)


@cache
def example():
    """Return a key, its solution, a mistaken response with its misconception, and an unexplained mistake."""
    for seed in range(50):
        problem = pose(key := ProblemKey("who-can-win", 1, seed))
        misconception = TYPES[key.type].levels[0].misconceptions[0]
        mistaken = problem.respond_with(misconception)
        singles = [{"answer": [name]} for name in problem.fields[0].options]
        others = [each for each in singles if not (v := problem.judge(each)).correct and not v.misconception]
        if others and problem.judge(mistaken).misconception == misconception:
            return key, problem.solution, mistaken, misconception, others[0]
    raise AssertionError("no problem exposes the misconception")


@pytest.fixture
def known_problem(monkeypatch):
    monkeypatch.setattr(problems, "secret_key", lambda *_: example()[0])
    return example()


class Lecture:
    """A class with a posed problem, without HTTP."""

    async def begin(self, settings, size, type_name="who-can-win", level=1):
        self.server, self.practice = ClassServer(settings, MemoryJournal()), InlinePractice()
        self.session = await self.server.open()
        join = self.server.lectures.join
        self.students = [(await join(self.session, f"Student {i}", "learner", None)).member for i in range(size)]
        self.question = await problems.pose(self.session, self.practice, self.server.signer, type_name, level)
        return self

    def answer(self, member, response):
        return problems.answer(self.session, self.practice, member, self.question, response)

    def document(self, member=None):
        member = member or self.session.state.presenter
        return problems.problem_document(self.session, self.practice, member, self.question)

    async def counts(self):
        return [(each["name"], each["count"]) for each in (await self.document())["groups"]]

    def restart(self):
        self.server = ClassServer(self.server.settings, self.server.journal, self.server.rooms)
        self.session = self.server.lectures.find(self.session.state.id)

    def attempts(self):
        records = self.server.journal.read(f"class:{self.session.state.id}")
        return {
            each.data["member"]: Attempt.from_json(each.data["attempt"]) for each in records if "attempt" in each.data
        }


@pytest.mark.slow
def test_full_class_is_judged_once_for_each_distinct_response(make_settings, known_problem):
    _, right, mistaken, misconception, other = known_problem

    async def scenario():
        lecture = await Lecture().begin(make_settings(), 250)
        responses = [right] * 60 + [mistaken] * 90 + [other] * 100
        await asyncio.gather(*map(lecture.answer, lecture.students, responses, strict=True))
        await actions.reveal(lecture.session, lecture.question, True)
        assert await lecture.counts() == [("correct", 60), (misconception.name, 90), ("other", 100)]
        documents = await asyncio.gather(*map(lecture.document, lecture.students))
        assert [each["verdict"]["correct"] for each in documents] == [True] * 60 + [False] * 190
        assert lecture.practice.jobs == {"pose_first_part": 1, "judge_answers": 3}

    asyncio.run(scenario())


@story
async def test_nothing_tells_a_student_the_answer_before_the_reveal(make_settings):
    lecture = await Lecture().begin(make_settings(), 2)
    session, (ada, silent) = lecture.session, lecture.students
    key = session.state.round.shown_problem.problem.key
    solution = pose(key).solution
    await lecture.answer(ada, solution)
    await voting.close_vote(session, lecture.question)
    document, whole = await lecture.document(ada), lecture_document(snapshot_of(session), ada)
    assert (document["response"], document["verdict"], document["groups"]) == (solution, None, None)
    assert document["part"].keys() == {"type", "level", "title", "question", "picture", "fields", "digest"}
    assert (whole.splits, whole.me.ballots[0].right) == ([], None)
    assert str(key.seed) not in json.dumps([document, await lecture.document(), whole.model_dump()])
    with pytest.raises(RequestError, match="Reveal the answer first"):
        await problems.find_demonstration(session, lecture.practice, lecture.question, "correct", 0)
    await actions.reveal(session, lecture.question, True)
    document = await lecture.document(silent)
    assert (document["response"], document["verdict"]["solution"]) == (None, solution)


def test_only_the_first_valid_answer_that_arrives_in_time_counts(make_settings, known_problem):
    _, right, mistaken, *_ = known_problem

    async def scenario():
        lecture = await Lecture().begin(make_settings(), 3)
        ada, ben, late = lecture.students
        with pytest.raises(RequestError) as refusal:
            await lecture.answer(ada, {"answer": ["S99"]})
        assert refusal.value.code == "malformed_answer"
        first, second = await asyncio.gather(
            lecture.answer(ada, right), lecture.answer(ada, mistaken), return_exceptions=True
        )
        assert (first, second.code) == (None, "bad_answer")
        # The reveal closes the vote while Ben's answer is on its way to the journal.
        await asyncio.gather(lecture.answer(ben, right), actions.reveal(lecture.session, lecture.question, True))
        with pytest.raises(RequestError) as refusal:
            await lecture.answer(late, right)
        assert refusal.value.code == "vote_closed"
        assert await lecture.counts() == [("correct", 2)]

    asyncio.run(scenario())


def test_attempts_survive_a_restart_and_are_deleted_with_their_student(make_settings, known_problem):
    key, right, mistaken, misconception, _ = known_problem

    async def scenario():
        lecture = await Lecture().begin(make_settings(), 2)
        ada, ben = lecture.students
        await lecture.answer(ada, right)
        lecture.restart()
        await lecture.answer(lecture.session.state.members[ben.id], mistaken)
        await actions.reveal(lecture.session, lecture.question, True)
        stored = {member: (each.key, each.correct) for member, each in lecture.attempts().items()}
        assert stored == {ada.id: (key, True), ben.id: (key, False)}
        await forget_member(lecture.session, lecture.session.state.members[ada.id])
        assert lecture.attempts().keys() == {ben.id}
        for _ in range(2):
            assert await lecture.counts() == [("correct", 0), (misconception.name, 1)]
            lecture.restart()

    asyncio.run(scenario())


@pytest.mark.slow
@pytest.mark.parametrize("type_name", sorted(TYPES.keys() - problems.UNAVAILABLE.keys()))
def test_solution_of_the_first_part_is_correct_and_ends_the_problem(make_settings, monkeypatch, type_name):
    monkeypatch.setattr(problems, "secret_key", lambda *_: ProblemKey(type_name, 2, 1))

    async def scenario():
        lecture = await Lecture().begin(make_settings(), 1, type_name, 2)
        solution = (await lecture.session.judge.solve()).verdict["solution"]
        await lecture.answer(lecture.students[0], json.loads(json.dumps(solution)))
        await actions.reveal(lecture.session, lecture.question, True)
        assert await lecture.counts() == [("correct", 1)]
        assert (await lecture.document(lecture.students[0]))["verdict"]["next_part"] is None

    asyncio.run(scenario())


@pytest.mark.slow
def test_demonstration_leaves_the_scenario_and_its_points_unchanged(serve, known_problem):
    _, _, mistaken, misconception, _ = known_problem
    owner = presenter(serve())
    ada = student(owner, "Ada")
    lead = owner.enter()
    ask_class(lead)
    vote(ada.enter(), "stands")
    shown, scenario = owner.watch(), ada.whole()["me"]["room"]
    view = {"type": "view", "branch": "main", "room": scenario["room"]}
    shown.send(**view, position=0, tab="why")
    shown.until("view")

    def results():
        row = row_of(owner, ada)
        gradebook = owner.client.get(f"{owner.path}/gradebook").raise_for_status().content.decode("utf-8-sig")
        # The posed problem gets a row of its own, which is no part of the scenario.
        rows = [each for each in csv.DictReader(io.StringIO(gradebook)) if each["kind"] != "problem"]
        return row["answers"], row["missed"], row["points"], owner.whole()["splits"], rows

    before, wanted = results(), {"type": "who-can-win", "level": 1}
    assert ada.refused("POST", f"{ada.path}/problems", wanted) == (403, "not_allowed")
    assert owner.refused("POST", f"{owner.path}/problems", wanted | {"type": "puzzle"}) == (422, "unavailable_type")
    question = owner.ask("POST", f"{owner.path}/problems", wanted, 201)["question"]
    path = f"{owner.path}/problems/{question}"
    assert ada.ask("POST", f"{path}/answer", {"response": mistaken}) == {}
    receive_part(shown, "head", lambda head: head["problem"] and head["problem"]["answered"] == 1)
    owner.ask("POST", f"{owner.path}/reveal", {"question": question})
    assert owner.refused("POST", f"{path}/demonstration", {"group": "other"}) == (404, "unknown_demonstration")
    room = owner.ask("POST", f"{path}/demonstration", {"group": misconception.name}, 201)["seat"]["room"]

    whole = ada.whole()
    assert whole["me"]["room"]["room"] == room != scenario["room"]
    assert whole["view"]["position"] == whole["head"]["demonstration"]["start"]
    ada.enter(whole["me"]["room"])
    assert row_of(owner, ada)["where"] == "following"

    owner.ask("POST", f"{path}/dismiss", {})
    # A lab that still plays the demonstration must not move the class's view of the scenario.
    shown.send(**view | {"room": room}, position=9)
    shown.send(type="view")
    shown.until("error")
    whole = ada.whole()
    assert (whole["me"]["room"], whole["view"]["tab"], whole["head"]["problem"]) == (scenario, "why", None)
    assert results() == before
    owner.ask("DELETE", owner.path, {})
    assert not owner.served.context.rooms.has(room)
