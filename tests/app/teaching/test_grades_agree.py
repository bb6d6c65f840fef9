"""Every way of grading gives the points that the lab showed, for every built-in scenario.

Each lesson is played three times as homework, once of them with jumps, and presented once.
All ways of grading share these runs.
"""

import json
from pathlib import Path

import pytest

from app.learning.lessons.attacks import solution_attack
from app.learning.lessons.questions.number import Number
from app.learning.lessons.questions.order import Order
from app.learning.lessons.questions.pick import Pick
from app.teaching.autograders.package import grade_package
from tests.app.autograding import autograde
from tests.app.classmates import instructor, presenter, student
from tests.app.curious import MAX_WAIT_US, wrong_choice
from tests.app.homework import begin, hand_in, scores, set_homework
from tests.app.lecturer import Lecturer
from tests.app.replay_cache import replay_cache  # noqa: F401 - a fixture
from tests.app.round_player import Player
from tests.app.watching import ask
from tests.catalogue import built_in_lessons
from tests.grading.archives import grade
from tests.grading.sessions import assignment

LESSONS = [path.parent.name.partition("-")[2] for path in sorted(Path("lessons").glob("[0-9]*/lesson.md"))]
pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("replay_cache")]


def prediction_points(lesson):
    scenarios = built_in_lessons().lesson(lesson).scenarios
    return sum(each.points for scenario in scenarios for each in scenario.questions if not each.is_per_branch)


def right(question, _):
    return question.right_choice


def wrong(question, candidates):
    """Return a wrong answer, unless the question is a design that must succeed to continue."""
    if question.is_per_branch:
        return question.right_choice
    if isinstance(question, Number):
        return "9999"
    if isinstance(question, Order):
        return ",".join(reversed(question.answer.split(",")))
    if isinstance(question, Pick):
        return next((each for each in candidates if each not in question.answer.split(",")), None)
    return wrong_choice(question)


async def play(player, choose, *, rewinds=False):
    """Follow a scenario's text, with its detours. To rewind, take the middle step a second time."""
    scenario = player.guide.scenario
    player.choose = lambda question: choose(question, player.progress.asked(question.id).candidates)
    for at in range(len(scenario.steps)):
        if repair := next((each for each in scenario.repairs.values() if each.first_step == at), None):
            await attack_and_repair(player, repair, fails_first=rewinds)
            break
        await player.follow(at)
        if rewinds and at == len(scenario.steps) // 2 and not scenario.is_round:
            await player.restart(at)
            await player.follow(at)
    assert player.progress.is_complete, scenario.id
    assert not player.guide.goals(player.room.branch).unexpected, scenario.id
    assert not rewinds or player.room.branch.parent is not None
    return player.progress.points


async def attack_and_repair(player, question, *, fails_first):
    await player.move(*solution_attack(player.guide.scenario, question))
    mistakes = [next(rule for rule in question.rules() if rule not in question.answer.split(","))] * fails_first
    for rule in (*mistakes, question.answer.split(",")[0]):
        await player.answer(question.id, f"{rule}/attack")
        await player.wait(lambda: player.progress.is_decided(question.id), player.room.branch.now_us + MAX_WAIT_US)


def jumping(question, _):
    """Return the right answer. Whoever chooses this way skips steps."""
    return question.right_choice


async def jump(player, choose):
    """Play the second step and then the first, skip all others, and return the points for what was done."""
    scenario, steps = player.guide.scenario, player.guide.scenario.steps
    answered, met = {}, {}

    def answer(question):
        answered[question.id] = question.points
        return choose(question, player.progress.asked(question.id).candidates)

    player.choose = answer
    played = [] if scenario.is_round else steps[: min(2, len(steps) - 1)]
    for at in reversed(range(len(played))):
        await player.open_step(at)
        await player.follow(at)
        # A step's buttons can also meet goals of the next step, as they do without jumps.
        own = (goal for step in steps[at : at + 2] for goal in step.goals)
        met |= {goal.id: goal.points for goal in own if player.progress.mark(goal.id).met}
    await player.open_step(len(steps) - 1)
    worth = sum(met.values()) + sum(answered.values())
    assert player.progress.points <= worth, scenario.id
    return player.progress.points


async def play_alone(room, choose):
    if choose is jumping:
        return await jump(Player(room), choose)
    return await play(Player(room), choose, rewinds=choose is wrong)


@pytest.mark.parametrize("lesson", LESSONS)
def test_homework_has_the_same_points_however_it_is_graded(lesson, serve, tmp_path, capsys, monkeypatch):
    monkeypatch.setattr("app.learning.lessons.load", lambda _, only=None: built_in_lessons())
    served, scenarios = serve(max_rate=10_000), [each.id for each in built_in_lessons().lesson(lesson).scenarios]
    teacher, key = instructor(served), served.context.signer.key
    played, uploaded = (
        set_homework(teacher, lesson=lesson, scenarios=scenarios, weights={"problems": 0}) for _ in range(2)
    )
    in_lab = {}
    for name, choose in (("Flawless", right), ("Mistaken", wrong), ("Jumping", jumping)):
        (submission := tmp_path / "loose" / name).mkdir(parents=True)
        in_lab[name] = {}
        who, uploader = begin(served, played, name), begin(served, uploaded, name)
        for scenario in scenarios:
            seat = who.ask("POST", f"/api/homework/{played['homework']}/room", {"scenario": scenario})["seat"]
            room = served.room(seat["room"])
            in_lab[name][scenario] = served.run(play_alone(room, choose))
            trace = who.client.get(f"/api/rooms/{room.id}/trace?key={seat['key']}&branch={room.branch.id}").text
            (submission / f"{scenario}.trace.jsonl").write_text(trace, encoding="utf-8")
        # Each upload starts a grading of all files, unless one is running. So upload them in quick succession.
        for file in sorted(submission.iterdir()):
            uploader.ask("POST", f"/api/homework/{uploaded['homework']}/files", {"text": file.read_text("utf-8")})
        hand_in(who, played)

    totals = {name: sum(points.values()) for name, points in in_lab.items()}
    assert totals["Flawless"] == assignment(lesson).total
    assert totals["Mistaken"] == totals["Flawless"] - prediction_points(lesson)
    assert totals["Jumping"] < totals["Flawless"] or len(scenarios) == 1
    results = autograde(grade_package(assignment(lesson), key), {name: tmp_path / "loose" / name for name in in_lab})
    assert {name: result["score"] for name, result in results.items()} == totals
    assert "trace claims" not in json.dumps(results)
    assert scores(teacher, played) == totals
    assert scores(teacher, uploaded) == totals
    assert grade(tmp_path / "loose", capsys, tmp_path / "data", "--lesson", lesson) == in_lab
    archive = teacher.client.get(f"/api/homework/{played['homework']}/handed-in")
    (tmp_path / "homework.zip").write_bytes(archive.content)
    assert grade(tmp_path / "homework.zip", capsys, tmp_path / "data") == in_lab


async def present(room, voters):
    return await play(Lecturer(room, voters), right, rewinds=True)


@pytest.mark.parametrize("lesson", LESSONS)
def test_a_lecture_has_the_same_points_however_it_is_graded(lesson, serve, tmp_path, capsys):
    served, scenarios = serve(max_rate=10_000), built_in_lessons().lesson(lesson).scenarios
    owner = presenter(served, lesson, scenarios[0].id)
    students = {name: student(owner, name) for name in ("Flawless", "Mistaken")}
    voters, on_phones = {students["Flawless"].id: right, students["Mistaken"].id: wrong}, dict.fromkeys(students, 0)
    for scenario in scenarios:
        if scenario is not scenarios[0]:
            owner.client.post(f"{owner.path}/room", json={"lesson": lesson, "scenario": scenario.id}).raise_for_status()
        served.run(present(served.room(owner.whole()["me"]["room"]["room"]), voters))
        for name, who in students.items():
            questions = [scenario.question(each["question"]) for each in who.whole()["me"]["ballots"] if each["right"]]
            on_phones[name] += sum(each.points for each in questions if not each.is_per_branch)

    possible = prediction_points(lesson)
    assert on_phones == {"Flawless": possible, "Mistaken": 0}
    gradebook = owner.ask("POST", f"{owner.path}/grades", {"form": "totals"})["students"]
    assert {each["student"]: each["score"] for each in gradebook} == on_phones
    assert {each["possible"] for each in gradebook} == {possible}
    (tmp_path / "lecture.zip").write_bytes(owner.client.get(f"{owner.path}/traces?names=true").content)
    archived = grade(tmp_path / "lecture.zip", capsys, tmp_path / "data")
    assert {name: sum(each.values()) for name, each in archived.items()} == on_phones


async def present_with_jumps(room, voters):
    """Present steps 3, 8 and 2, skip the vote of step 5 after one student has voted, and look back at step 3."""
    lecturer = Lecturer(room, voters)
    steps = lecturer.guide.scenario.steps
    await lecturer.open_step(2)
    first = room.branch.id
    await lecturer.follow(2)
    await lecturer.open_step(4)
    await lecturer.do(steps[4].acts[0].lines[-1])
    question = lecturer.progress.held
    await lecturer.vote(next(iter(voters)), question.right_choice)
    await ask(room, lecturer.viewer, type="skip_question", request=1, question=question.id)
    await lecturer.open_step(7)
    await lecturer.follow(7)
    await lecturer.open_step(1)
    await lecturer.follow(1)
    await ask(room, lecturer.viewer, type="select_branch", branch=first)
    return sum(steps[at].question.points for at in (1, 2, 7))


def test_steps_and_votes_that_a_lecture_skips_count_against_nobody(serve, tmp_path, capsys):
    served = serve(max_rate=10_000)
    owner = presenter(served, "the-raft-algorithm", "the-election-restriction")
    voters = {student(owner, name).id: right for name in ("Quick", "Slow")}
    possible = served.run(present_with_jumps(served.room(owner.whole()["me"]["room"]["room"]), voters))
    gradebook = owner.ask("POST", f"{owner.path}/grades", {"form": "totals"})["students"]
    assert [(each["score"], each["possible"]) for each in gradebook] == [(possible, possible)] * 2
    (tmp_path / "lecture.zip").write_bytes(owner.client.get(f"{owner.path}/traces?names=true").content)
    archived = grade(tmp_path / "lecture.zip", capsys, tmp_path / "data")
    assert [sum(each.values()) for each in archived.values()] == [possible] * 2
