"""Titles, notes and marks arrive unchanged through every carrier, and leave the run as it is."""

import json
import random

import pytest

from app.lab.live.notes import file_stem
from app.lab.live.recording import header_of, script_of
from app.lab.offline.recording import recording_of_room, recording_of_trace
from app.lab.offline.render import tell
from app.storage import MemoryJournal
from raft_core.export.forms import converted
from raft_core.notes import MAX_NOTES, Notebook
from raft_core.script import format_script, parse
from raft_core.script.run import run_silently
from raft_core.trace.read import read_trace
from raft_core.trace.record import write_trace
from tests.app.persistence import again, image, opened, pause, random_action, rooms_of, store_of, tried
from tests.app.round_player import story

TEXTS = ('a "b" \\ c', "# x; y | z = 1", "<img src=x> {leader} *a*", "S2 只比较最后一条。", "title", "Ünï 🙂", "\\")
TARGETS = ("S1", "S2:3", "S3:1..4", "S1>S2", "S2-S3", "c1", "S1.log", "all:2")
STARTS = (
    "cluster S1 S2 S3 S4 S5 seed={}\nrun 400ms\nclient c1 put x 1\nsettle",
    "cluster S1 S2 S3 S4 S5 timers=manual seed={}\ntimeout S1\nsettle\nclient c1 put x 1\nsettle 5",
)
NO_QUESTION = {"question": "", "answers": [], "right": None}


async def note_at_random(dice, room, viewer):
    branch = room.broadcast.stream(dice.choice(list(room.broadcast.streams))).branch
    asks = {"question": dice.choice(TEXTS), "answers": dice.sample(TEXTS, 3), "right": dice.choice([None, 0, 2])}
    identity, targets = f"n{dice.randrange(14)}", dice.sample(TARGETS, dice.randrange(4))
    note = {"type": "save_note", "id": identity, "says": dice.choice(TEXTS), "targets": targets, "branch": branch.id}
    note |= {"position": dice.choice([0, *[dice.randint(0, branch.last_position)] * 5, branch.last_position])}
    others = [
        {"type": "delete_note", "id": identity},
        {"type": "rename_run", "title": dice.choice(TEXTS)},
        {"type": "mark", "targets": targets},
    ]
    reply = await tried(room, viewer, **dice.choice([note | asks, *[note | NO_QUESTION] * 3, dice.choice(others)]))
    assert reply.get("type") != "error"


def content(session, branch):
    """Return what a carrier must keep."""
    end = json.loads(write_trace(session, branch, header_of("", "")).splitlines()[-1])
    notebook = session.notebook
    return end["digest"], notebook.title, notebook.marks, [(each.position, each.note) for each in notebook.on(branch)]


@pytest.mark.parametrize("seed", range(40))
@pytest.mark.ci_sample("0", "1", "2", "3")
@story
async def test_random_notes_survive_every_carrier(make_settings, seed):
    dice, journal, settings = random.Random(seed), MemoryJournal(), make_settings()  # noqa: S311 - test data
    rooms = rooms_of(store_of(settings, journal))
    room, viewer = await opened(rooms, settings, script=STARTS[seed % 2].format(seed))
    viewer.rate.take = lambda: True
    await tried(room, viewer, type="fork", request=1, branch="main", position=room.branch.last_position // 2)
    for _ in range(16):
        await random_action(dice, room, viewer)
        await pause(room)
        await note_at_random(dice, room, viewer)
    session = room.session
    assert session.notebook.notes
    assert image(await again(room, settings, journal)) == image(room)
    page = tell(recording_of_room(room, room.branch.id), explains=False)
    assert page.frames[-1] == room.broadcast.notices["notes"].text
    for branch in session.timeline.branches.values():
        wanted, script = content(session, branch), script_of(session, branch)
        trace = write_trace(session, branch, header_of("", ""))
        assert content(page.session, page.session.timeline.branches[branch.id]) == wanted
        assert converted(read_trace(trace), "script") == script
        assert parse(format_script(parse(script))) == parse(script)
        ran, told = run_silently(parse(script)), tell(recording_of_trace(read_trace(trace), "", None), explains=False)
        assert content(ran.session, ran.branch) == content(told.session, told.session.main) == wanted
    # Links and embedded figures contain the script.
    for wish in ({"script": script}, {"trace": trace}):
        other, _ = await opened(rooms, settings, **wish)
        assert content(other.session, other.branch) == wanted
        assert image(await again(other, settings, journal)) == image(other)


async def notes_of(make_settings, script):
    settings = make_settings()
    room, viewer = await opened(rooms_of(store_of(settings)), settings, script=script)
    return room, viewer, lambda: json.loads(room.broadcast.notices["notes"].text)["notes"]


@pytest.mark.parametrize(
    ("lines", "asked_at"),
    [
        ('timeout S3; step; deliver S3>S1; deliver S3>S2; note "Yes." ASK', 1),
        ('timeout S3; step; deliver S3>S1; note "S1 votes."; deliver S3>S2; note "Yes." ASK', 3),
        ('timeout S3; step; crash S1; note "S1 is down." ASK', 2),
        ('timeout S3; step; deliver S3>S1; note "" ASK', 3),
        ('note "At the start." ASK', 0),
    ],
)
@story
async def test_a_question_is_asked_before_its_outcome(make_settings, lines, asked_at):
    script = "cluster S1 S2 S3 timers=manual network=manual\n" + lines.replace("ASK", 'ask="Who?" answers="A"|"B"')
    *_, sent = await notes_of(make_settings, script)
    assert sent()[-1]["asked_at"] == asked_at


@story
async def test_a_branch_has_the_notes_before_its_fork(make_settings):
    room, viewer, _ = await notes_of(make_settings, 'cluster S1 S2 S3; step 2; note "a"; step; note "b"')
    await tried(room, viewer, type="fork", request=1, branch="main", position=2)
    await tried(room, viewer, type="intervene", request=2, branch="A", position=None, directive="crash S1")
    await tried(room, viewer, type="intervene", request=3, branch="A", position=None, directive='note "c" at=S1')
    notebook, branches = room.session.notebook, room.session.timeline.branches
    said = {name: [each.note.says for each in notebook.on(branch)] for name, branch in branches.items()}
    assert said == {"main": ["a", "b"], "A": ["a", "c"]}


@pytest.mark.parametrize(
    "change",
    [{"says": "x" * 281}, {"says": "a\x07"}, {"targets": ['S1"]']}, {"question": "?"}, {"right": 0}, {"id": "more"}],
)
@story
async def test_an_invalid_note_changes_nothing(make_settings, change):
    room, viewer, sent = await notes_of(make_settings, "cluster S1" + '; note "a"' * MAX_NOTES)
    before = sent()
    note = {"type": "save_note", "id": "1", "branch": "main", "position": 0, "says": "b", "targets": [], **NO_QUESTION}
    assert await tried(room, viewer, **note | change) == {"type": "error", "code": "bad_note"}
    assert sent() == before


@pytest.mark.parametrize(
    ("title", "branch", "stem"),
    [
        ("Figure 7: who can win?", "main", "figure-7-who-can-win"),
        ('../谁会赢 "x"', "A", "谁会赢-x-A"),
        ("???", "main", "orbital-raft-abcdef-main"),
    ],
)
def test_downloads_are_named_after_the_title(title, branch, stem):
    assert file_stem(Notebook(title), "abcdefgh", branch) == stem
