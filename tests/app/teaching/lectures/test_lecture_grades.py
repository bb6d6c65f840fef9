"""A lecture is graded out of the questions and generated problems that were asked."""

from __future__ import annotations

import asyncio
import json
import shutil
from base64 import b64decode
from dataclasses import replace
from io import BytesIO
from zipfile import ZipFile

import pytest

from app.cli import main
from app.lab.live.room import Room
from app.lab.live.store.checkpoint_files import FOLDER as CHECKPOINTS
from app.learning.lessons.questions.repair import Repair
from raft_core.script import RunFor, RunUntil, Show, View, parse
from tests.app.classmates import act, ask_class, end_of, presenter, set_weights, student, vote
from tests.app.curious import Learner
from tests.app.graded import parts_of, right, spy_on_keys, wrong
from tests.app.round_player import story
from tests.app.watching import ask
from tests.courses.term import move


def totals(owner, **more):
    students = owner.ask("POST", f"{owner.path}/grades", {"form": "totals", **more})["students"]
    assert not [problem for each in students for problem in each["problems"]]
    return {each["student"]: (each["score"], each["possible"]) for each in students}


def ask_problem(owner, keys, responders, **more):
    question = owner.ask("POST", f"{owner.path}/problems", {"type": "who-can-win", "level": 2, **more}, 201)["question"]
    for who, respond in responders:
        response = respond(parts_of(keys[-1])[0], None)
        who.ask("POST", f"{owner.path}/problems/{question}/answer", {"response": response})
    owner.ask("POST", f"{owner.path}/problems/{question}/dismiss", {})


@pytest.mark.slow
def test_student_who_answers_everything_correctly_gets_full_points(serve, monkeypatch):
    keys, owner = spy_on_keys(monkeypatch), presenter(serve())
    ada, ben, _ = (student(owner, name) for name in ("Ada", "Ben", "Cy"))
    lead = owner.enter()
    ask_class(lead)
    vote(ada.enter(), "stands")
    vote(ben.enter(), "asks")
    vote(lead, None)
    act(lead, "timeout S4")
    ask_problem(owner, keys, [(ada, right), (ben, wrong)])
    ask_problem(owner, keys, [])
    # The class leaves a scenario with a question open, and then only watches another.
    owner.ask("POST", f"{owner.path}/room", {"lesson": "the-raft-algorithm", "scenario": "split-votes"})
    assert totals(owner) == {"Ada": (2, 2), "Ben": (0, 2), "Cy": (0, 2)}

    set_weights(owner, owner.path, asked_only=1, goals=0, participation=1)
    assert totals(owner) == {"Ada": (4, 4), "Ben": (2, 4), "Cy": (0, 4)}
    assert totals(owner, points={"asked_only": 0, "goals": 1, "participation": 0})["Ada"] == (1, 34)


@pytest.mark.slow
def test_problems_are_graded_in_a_class_without_a_lesson(serve, monkeypatch):
    keys, owner = spy_on_keys(monkeypatch), presenter(serve(), None, None)
    ada, ben = student(owner, "Ada"), student(owner, "Ben")
    ask_problem(owner, keys, [(ada, right), (ben, wrong)])
    assert totals(owner) == {"Ada": (1, 1), "Ben": (0, 1)}
    assert b64decode(owner.ask("POST", f"{owner.path}/grades", {"form": "reports"})["content"]).startswith(b"PK")


@pytest.mark.slow
def test_presenter_chooses_whether_a_problem_counts_and_students_are_told(serve, monkeypatch):
    keys, owner = spy_on_keys(monkeypatch), presenter(serve(), None, None)
    ada, ben = student(owner, "Ada"), student(owner, "Ben")
    ask_problem(owner, keys, [(ada, right), (ben, right)])
    ask_problem(owner, keys, [(ben, wrong)], graded=False)
    assert totals(owner) == {"Ada": (1, 1), "Ben": (1, 1)}

    def is_shown_as_graded(graded):
        owner.ask("POST", f"{owner.path}/problems", {"type": "who-can-win", "level": 2, "graded": graded}, 201)
        return ada.whole()["head"]["problem"]["graded"]

    assert (is_shown_as_graded(True), is_shown_as_graded(False)) == (True, False)
    set_weights(owner, owner.path, asked_only=0)
    assert (is_shown_as_graded(True), owner.ask("GET", f"{owner.path}/problems")["can_grade"]) == (False, False)


def teach(owner, follower, choose=lambda question: question.right_choice):
    """Run the solution of the class's scenario, while one student answers each question correctly."""
    lead, follow = owner.enter(), follower.enter()
    room = owner.served.context.rooms.find(owner.course["seat"]["room"])
    scenario, asked = room.guide.scenario, []

    def answer_open_questions():
        before = len(asked)
        while (held := room.guide.held(room.branch)) is not None:
            assert vote(follow, held.right_choice, held.id)["type"] == "accepted"
            vote(lead, choose(held), held.id)
            asked.append(held)
        return len(asked) > before

    answer_open_questions()
    for directive in parse(scenario.setup + scenario.solution).directives:
        action = directive.action
        line = "" if isinstance(action, Show) else action.directive
        until_us = room.branch.now_us + action.duration_us if isinstance(action, RunFor) else 0
        while line:
            assert act(lead, line).get("code") != "rate_limit"
            was_held = answer_open_questions()
            view = View(room.session.world(room.branch), room.session.checks(room.branch))
            if was_held and room.branch.now_us < until_us:
                line = f"run {until_us - room.branch.now_us}us"
            elif not (was_held and isinstance(action, RunUntil) and not action.predicate.holds(view)):
                line = ""
    # A repair does not hold up the run, and is tested on a branch of its own.
    for repair in (each for each in scenario.questions if isinstance(each, Repair)):
        vote(lead, choose(repair), repair.id)
        act(lead, "run 60s", room.branch.id)
    return asked


@pytest.mark.slow
def test_following_a_whole_scenario_and_answering_correctly_gives_full_points(serve):
    owner = presenter(serve())
    asked = teach(owner, student(owner, "Ada"))
    owner.ask("POST", f"{owner.path}/room", {"lesson": "the-raft-algorithm", "scenario": "split-votes"})
    owner.ask("POST", f"{owner.path}/end", {})
    assert len(asked) == 4
    assert totals(owner) == {"Ada": (4, 4)}


@pytest.mark.slow
@pytest.mark.parametrize("rewound_to", ["the start", "the question"])
def test_rewinding_to_before_a_decided_question_keeps_its_points(serve, rewound_to):
    owner = presenter(serve())
    ada, ben, lead = student(owner, "Ada"), student(owner, "Ben"), owner.enter()
    room = owner.served.room(owner.course["seat"]["room"])
    ask_class(lead)
    position = room.branch.last_position if rewound_to == "the question" else 0
    vote(ada.enter(), "stands")
    vote(ben.enter(), "asks")
    vote(lead, None)
    act(lead, "timeout S4")

    async def rewind():
        await ask(room, room.enter("control"), type="fork", request=1, branch=room.branch.id, position=position)

    owner.served.run(rewind())
    assert room.branch.last_position == position
    owner.ask("POST", f"{owner.path}/end", {})
    assert totals(owner) == {"Ada": (1, 1), "Ben": (0, 1)}
    owner.served.stop()
    assert totals(move(owner, serve())) == {"Ada": (1, 1), "Ben": (0, 1)}


@pytest.mark.slow
def test_presenters_failing_design_costs_students_nothing(serve):
    owner = presenter(serve(), "raft-in-practice", "dials-no-rest")
    asked = teach(owner, student(owner, "Ada"), choose=lambda _: None)
    assert [each.kind for each in asked] == ["number", "design", "number", "predict"]
    assert totals(owner) == {"Ada": (3, 3)}


@pytest.mark.slow
def test_vote_after_a_design_counts_if_the_student_missed_the_design_or_the_presenter_retries_it(serve):
    owner = presenter(serve(), "raft-in-practice", "dials-no-rest")
    ada, ben = student(owner, "Ada").enter(), student(owner, "Ben").enter()
    room = owner.served.room(owner.course["seat"]["room"])
    steps = [step.question for step in room.guide.scenario.steps]
    design = next(at for at, question in enumerate(steps) if question and question.kind == "design")

    class Presenter(Learner):
        async def answer(self, question, choice):
            for line in [ada] if question == steps[design].id else [ada, ben]:
                await asyncio.to_thread(vote, line, choice, question)
            await super().answer(question, choice)

    async def present():
        lead = Presenter(room)
        for step in range(len(steps)):
            await lead.follow(step)
        return lead

    lead = owner.served.run(present())
    assert totals(owner) == {"Ada": (3, 3), "Ben": (3, 3)}
    owner.served.run(lead.restart(design))
    assert totals(owner) == {"Ada": (3, 3), "Ben": (3, 3)}
    report = b64decode(owner.ask("POST", f"{owner.path}/grades", {"form": "reports"})["content"])
    with ZipFile(BytesIO(report)) as reports:
        assert not [name for name in reports.namelist() if b"The trace claims" in reports.read(name)]


MEMBERSHIP = ("raft-in-practice", "one-server-at-a-time")
"""A scenario in which refused interventions decide a question and meet two goals."""


def press_buttons(owner, follower, steps):
    """Press the buttons of some steps in the presenter's room, while one student answers each question correctly."""
    follow = follower.enter()

    class Presenter(Learner):
        async def answer(self, question, choice):
            assert (await asyncio.to_thread(vote, follow, choice, question))["type"] == "accepted"
            await super().answer(question, None)

    async def present():
        lead = Presenter(owner.served.room(owner.course["seat"]["room"]))
        for step in steps:
            await lead.follow(step)

    owner.served.run(present())


@pytest.mark.slow
@pytest.mark.parametrize("by_buttons", [True, False], ids=["buttons", "solution"])
def test_lecture_that_depends_on_refusals_gives_full_points(serve, by_buttons):
    owner = presenter(serve(), *MEMBERSHIP)
    ada = student(owner, "Ada")
    if by_buttons:
        press_buttons(owner, ada, range(6))
    else:
        teach(owner, ada)
    assert totals(owner) == {"Ada": (4, 4)}


@pytest.mark.slow
def test_private_room_keeps_the_presenters_refusals_after_a_restart(serve):
    owner = presenter(serve(), *MEMBERSHIP)
    ada = student(owner, "Ada")
    press_buttons(owner, ada, range(3))
    seat = ada.explore()
    before = end_of(ada, seat)
    assert [each["directive"] for each in before["refused"]] == ["promote S4", "add S5 as=learner"]
    # The second step goes back, so the presenter is on a new branch.
    branch = owner.served.room(owner.course["seat"]["room"]).branch.id
    assert before["goals"] == end_of(owner, owner.course["seat"], branch)["goals"]

    owner.served.stop()
    shutil.rmtree(owner.served.data_folder() / CHECKPOINTS, ignore_errors=True)
    ada = move(ada, serve())
    ada.enter(seat)
    after = end_of(ada, seat)
    assert (after["goals"], after["refused"]) == (before["goals"], before["refused"])


@pytest.mark.slow
def test_goal_that_a_student_meets_by_a_refusal_where_they_left_the_class_is_their_own(serve):
    owner = presenter(serve(), *MEMBERSHIP)
    ada, ben, lead = student(owner, "Ada"), student(owner, "Ben"), owner.enter()
    room = owner.served.room(owner.course["seat"]["room"])

    async def press_until_the_refusal():
        learner = Learner(room, choose=lambda _: None)
        for button in room.guide.scenario.steps[0].acts[:2]:
            await learner.press(button, 0)
        await learner.answer_if_asked()

    owner.served.run(press_until_the_refusal())
    act(ada.enter(ada.explore()), "promote S4")
    act(lead, "promote S4")
    ben.enter(ben.explore())
    goals_only = {"asked_only": 0, "goals": 1, "questions": 0}
    before = totals(owner, points=goals_only)
    assert (before["Ada"][0], before["Ben"][0]) == (1, 0)

    owner.served.stop()
    shutil.rmtree(owner.served.data_folder() / CHECKPOINTS, ignore_errors=True)
    assert totals(move(owner, serve()), points=goals_only) == before


@story
async def test_refusal_that_only_decides_a_question_is_recorded_again_after_a_rewind(make_settings):
    opened = (await Learner.open(make_settings(), *MEMBERSHIP)).room
    first = opened.guide.scenario.steps[0]
    # The step stays open, but no goal needs the refusal.
    later = [replace(goal, step=0) for goal in opened.guide.scenario.goals if goal.id == "caught-up"]
    goals = (*(goal for goal in first.goals if goal.id != "refused-early"), *later)
    lesson = opened.guide.lesson, replace(opened.guide.scenario, steps=(replace(first, goals=goals),))
    room = Room(opened.session.timeline.scenario, opened.settings, opened.metrics, lesson=lesson)
    learner = Learner(room)
    for button in first.acts[:3]:
        await learner.press(button, 0)
    await learner.restart(0)
    for button in (*first.acts[:3], first.acts[2]):
        await learner.press(button, 0)
    assert room.branch.parent is not None
    assert [each.directive for each in room.guide.extras(room.branch).declined] == ["promote S4"]


def grade_export(capsys, *arguments):
    """Return the points that `orbital-raft grade` gives by student, and its warnings."""
    assert main(["grade", "--format", "json", "--workers", "1", "--names", *map(str, arguments)]) == 0
    printed = capsys.readouterr()
    return {
        each["student"]: (each["score"], each["possible"]) for each in json.loads(printed.out)["students"]
    }, printed.err


@pytest.mark.slow
def test_command_grades_an_export_as_the_dashboard_does(serve, monkeypatch, tmp_path, capsys):
    keys, owner = spy_on_keys(monkeypatch), presenter(serve())
    ada, ben, _ = (student(owner, name) for name in ("Ada", "Ben", "Cy"))
    lead = owner.enter()
    ask_class(lead)
    vote(ada.enter(), "stands")
    vote(ben.enter(), "asks")
    act(ben.enter(ben.explore()), "timeout S4")
    vote(lead, None)
    act(lead, "timeout S4")
    ask_problem(owner, keys, [(ada, right), (ben, right)])
    export, key = tmp_path / "export.zip", tmp_path / "signing.key"
    key.write_bytes(owner.served.context.signer.key)
    for weights, expected in (({}, (2, 2)), ({"participation": 1, "total": 10}, (10, 10))):
        set_weights(owner, owner.path, asked_only=1, goals=0, **weights)
        export.write_bytes(owner.client.get(f"{owner.path}/traces?names=1").content)
        assert grade_export(capsys, export, "--key", key) == (totals(owner), "")
        assert totals(owner)["Ada"] == expected
    assert 100 < grade_export(capsys, export, "--lesson-points", "--key", key)[0]["Ada"][1] < 200

    folder = tmp_path / "unpacked"
    ZipFile(export).extractall(folder)
    assert grade_export(capsys, folder, "--unsigned=100")[0] == totals(owner)
    another = next(folder.glob("Ada*/*.jsonl"))
    assert "is not the only input" in grade_export(capsys, folder, another, "--key", key)[1]
    grading = folder / "lecture.grading"
    grading.write_text(grading.read_text().replace('"total": 10', '"total": 20'))
    for options in ([], ["--key", str(key)]):
        assert main(["grade", str(folder), *options]) == 2
        assert "--unsigned PERCENT" in capsys.readouterr().err
    assert grade_export(capsys, folder, "--key", key, "--unsigned=50")[0]["Ada"] == (10, 20)
