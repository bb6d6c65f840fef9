"""Runs with notes as lessons, which play the same for every learner."""

import json
from contextlib import suppress
from dataclasses import replace
from random import Random

import pytest

from app.common.errors import RequestError
from app.common.monitoring.metrics import Metrics
from app.common.workers import Workers
from app.lab.live.lesson_actions import finish_action
from app.lab.live.opening import OpenRoomRequest, open_room
from app.lab.live.recording import script_of
from app.learning.judging.assignment import read_assignment, write_assignment
from app.learning.judging.compile import assignment_of
from app.learning.lessons import Catalogue
from app.learning.lessons.history import read_revision
from app.teaching.drafts import examples, jobs
from app.teaching.grading.judge import Grader
from raft_core.notes import RunNote, asked_at
from raft_core.script import parse
from raft_core.script.run import run_silently
from raft_core.trace.read import read_trace
from raft_core.trace.record import Header, write_trace
from tests.app.round_player import story
from tests.app.watching import ask, do
from tests.lessons.test_drafts import HOSTILE

SETUPS = [
    "cluster S1 S2 S3 seed={seed} timing=classroom",
    "cluster S1 S2 S3 S4 S5 seed={seed} timers=manual network=manual",
    "cluster S1 S2 S3 seed={seed} edition=2 timing=classroom latency=100ms fsync=10ms",
    "cluster S1 S2 S3 seed={seed} timers=manual\nserver S1 term=2 log=1,2\nserver S2 term=1 log=1",
]
LINES = [
    *("timeout S1", "timeout S2", "heartbeat S1", "crash S2", "restart S2", "deliver S1>S2", "deliver S2>S1", "heal"),
    *("settle", "settle 2", "step 3", "run 700ms", "run 3s", "add S6", "remove S3", "set pre_vote=on"),
    *('client c1 put x "a; {b}"', "client c2 get x", "partition S1 c1 | S2 S3 c2"),
]
TARGETS = ["S1", "S2:1..2", "S1>S2", "S2>S1", "S1>S3", "S1-S3", "c1", "S1.log"]
TEXTS = [*HOSTILE, "{x} {leader} [a]{crash S1}", "See §5.9. " + "word " * 50 + "end"]


def random_example(seed):
    dice = Random(seed)  # noqa: S311
    lines = [dice.choice(SETUPS).format(seed=seed), "timeout S1", *dice.choices(LINES, k=25)]
    session = run_silently(parse("\n".join(lines))).session
    last = session.main.last_position
    positions = dice.choices([0, last, *dice.sample(range(last), 3)], k=5)
    for position in positions:
        note = RunNote(dice.choice([*TEXTS, ""]), tuple(dice.sample(TARGETS, dice.randint(1, 8))))
        if dice.random() < 0.6:
            answers = tuple(dice.sample(HOSTILE, dice.randint(2, 6)))
            note = replace(note, question=dice.choice(TEXTS), answers=answers, right=dice.choice([None, 0, 1]))
        session.notebook = session.notebook.with_note(session.main, position, note)
    return session


def digest_at(session, branch, position):
    session = session.copy()
    return read_trace(write_trace(session, session.fork(branch, position), Header())).end["digest"]


async def answer(room, viewer):
    while (held := room.guide.held(room.branch)) is not None:
        await ask(room, viewer, type="answer", request=1, question=held.id, choice=held.right_choice)


async def press(room, viewer, text):
    frame = {"request": 1, "text": text, "speed": 1, "branch": room.branch.id, "position": None, "pauses": True}
    assert (await ask(room, viewer, type="act", **frame))["type"] == "accepted"


async def stray(room, viewer, dice, step):
    match dice.choice(["line", "line", "rewind", "half", "restart", "nothing"]):
        case "line":
            await do(room, viewer, dice.choice(["run 9s", "run 1ms", "crash S1", "crash S3", "step 2", "settle"]))
        case "rewind":
            position = dice.randint(0, room.branch.last_position)
            await ask(
                room,
                viewer,
                type="intervene",
                request=1,
                directive="pause S3",
                branch=room.branch.id,
                position=position,
            )
        case "half":
            await press(room, viewer, room.guide.scenario.steps[step].acts[0].text)
            await ask(room, viewer, type="step", request=1, count=2)
        case "restart":
            await ask(room, viewer, type="restart_step", request=1, step=step)


@pytest.mark.parametrize("seed", [*range(8), *(pytest.param(n, marks=pytest.mark.exhaustive) for n in range(8, 120))])
@story
async def test_each_button_leads_to_its_note_whatever_was_pressed_first(make_settings, seed):
    author, dice = random_example(seed), Random(seed)  # noqa: S311
    draft = examples.draft_of(script_of(author, author.main), "Play", "Example")
    lesson = read_revision(jobs.build(draft, "mine", must_pass=True))
    settings, wanted = make_settings(max_rate=10_000), OpenRoomRequest(lesson="mine")
    room = await open_room(wanted, Catalogue((lesson,)), settings, Metrics(), Workers())
    viewer, start = room.enter("control"), 0
    for at, (step, placed) in enumerate(zip(lesson.scenarios[0].steps, author.notebook.on(author.main), strict=True)):
        for _ in range(2):
            with suppress(RequestError):
                await stray(room, viewer, dice, at)
        (button,) = step.acts
        await press(room, viewer, button.text)
        while room.guide.held(room.branch) is not None or room.clock.playing:
            await answer(room, viewer)
            await finish_action(room)
        note, progress = placed.note, room.guide.progress(room.branch)
        assert room.branch.last_position == placed.position == progress.figures[at].position
        assert digest_at(room.session, room.branch, placed.position) == digest_at(author, author.main, placed.position)
        shown = [(each.says, each.targets) for each in progress.figures[at].notes] or [("", progress.figures[at].focus)]
        assert shown == [(note.says, note.targets)]
        if note.question:
            assert (step.question.prompt, *dict(step.question.labels()).values()) == (note.question, *note.answers)
            assert progress.asked(step.question.id).position == asked_at(author.timeline, author.main, placed, start)
            assert step.question.points == (note.right is not None)
        start = placed.position
    assert progress.is_complete
    assert progress.points == progress.possible_points

    trace = write_trace(room.session, room.branch, room.header(room.branch), room.guide.extras(room.branch))
    exported = read_assignment(json.loads(json.dumps(write_assignment(assignment_of(lesson)))))
    result = Grader({"mine": exported}).grade("run", trace.encode())
    assert (result.status, result.claims) == ("verified", ())
    assert sum(each.earned for each in (*result.goals, *result.answers)) == progress.possible_points


def test_a_run_without_notes_has_one_step_and_a_longer_run_adds_to_it():
    script = "cluster S1 S2 S3 timing=classroom\ntimeout S1\nrun 4s\ncrash S2\n"
    draft = examples.draft_of(script, "Play", "Mine")
    assert [(step.title, len(step.buttons)) for step in draft.steps] == [("Mine", 1)]
    longer = examples.record(draft, f'{script}run 1s\nrestart S2\nnote "Back."\nrun 9s', "Play")
    (step,) = longer["draft"]["steps"]
    assert longer["continues"]
    assert step["buttons"][0]["run"].endswith("restart S2")
    assert not examples.record(draft, script.replace("crash S2", "crash S3"), "Play")["continues"]


@pytest.mark.parametrize(
    ("lines", "says"), [("", "Nothing has happened"), ("run 1s\nexpect leader = none", "repeated"), ("run 20s", "long")]
)
def test_a_run_that_makes_no_lesson_is_refused(monkeypatch, lines, says):
    monkeypatch.setattr(examples, "MAX_EVENTS", 500)
    assert says in jobs.run_job(examples.draft_of, f"cluster S1 S2 S3\n{lines}", "Play")[1]
