"""An author makes a puzzle of a run, and a student's room enforces its rules and judges each branch."""

import json
import random

import pytest

from app.common.errors import RequestError
from app.lab.live.puzzles import best_branch, is_solved
from app.lab.live.recording import header_of
from app.lab.live.store import checkpoint
from app.lab.saving.notes import NotesOffset
from app.storage import MemoryJournal
from raft_core.practice.puzzles.authored import read_puzzle
from raft_core.practice.puzzles.hand_ins import judge_hand_in
from raft_core.practice.puzzles.variations import rename
from raft_core.sim.renaming import new_names
from raft_core.trace.read import read_trace
from raft_core.trace.record import write_trace
from tests.app.persistence import again, image, opened, pause, random_action, rooms_of, store_of, tried
from tests.app.round_player import story
from tests.app.watching import do, room_of

START = 'title "Two"\ncluster S1 S2 S3 S4 S5 timers=manual\ntimeout S1\nsettle\n'
SOLUTION = 'isolate S1\ntimeout S2\nnote "A secret."\nsettle\n'
LINE = 'puzzle "Get two leaders." goal=two_leaders moves=isolate,timeout explain="Why?"\n'
FILE = START + LINE + SOLUTION
NOTE = {"type": "save_note", "says": "Because.", "targets": [], "question": "", "answers": [], "right": None}


def named(line):
    return rename(line, new_names(read_puzzle(FILE).renaming_for("Ada")))


def status(room):
    return json.loads(room.broadcast.notices["puzzle"].text)


def verdict(room, branch):
    trace = read_trace(write_trace(room.session, branch, header_of("", "")))
    return judge_hand_in(read_puzzle(FILE), "Ada", trace)


async def solving(settings, journal=None):
    room, viewer = await opened(
        rooms_of(store_of(settings, journal)), settings, script=read_puzzle(FILE).script_for("Ada")
    )
    viewer.rate.take = lambda: True
    return room, viewer


async def solve(room, viewer):
    for line in ("isolate S1", "timeout S2", "run 5s"):
        assert (await do(room, viewer, named(line)))["type"] == "accepted"


@story
async def test_a_run_stops_at_the_goal_and_the_best_branch_has_the_most_notes(make_settings):
    settings, journal = make_settings(), MemoryJournal()
    room, viewer = await solving(settings, journal)
    start = status(room)["start"]
    assert (start, status(room)["solved_at"], is_solved(room)) == (room.branch.last_position, None, False)
    await solve(room, viewer)
    assert status(room)["solved_at"] == room.branch.last_position == verdict(room, room.branch).solved_at
    await tried(room, viewer, **NOTE, id="a", branch="main", position=room.branch.last_position)

    await tried(room, viewer, type="fork", request=1, branch="main", position=start)
    assert (status(room)["solved_at"], status(room)["best_branch"], is_solved(room)) == (None, "main", True)
    await solve(room, viewer)
    assert verdict(room, room.branch).is_solved
    assert best_branch(room).id == "main"

    restored = await again(room, settings, journal)
    assert image(restored) == image(room)
    loaded = room_of(settings, room.script)
    checkpoint.load(loaded, checkpoint.pack(checkpoint.serialize(room, NotesOffset())), [])
    for each in (restored, loaded):
        assert best_branch(each).id == "main"
        with pytest.raises(RequestError, match="doesn't allow"):
            await do(each, each.enter("control"), named("crash S1"))


@story
async def test_every_way_to_act_keeps_the_rules(make_settings):
    room, viewer = await solving(make_settings())
    start, here = status(room)["start"], {"request": 1, "branch": "main"}
    line = {"type": "intervene", **here, "position": None}
    act = {"type": "act", **here, "position": None, "speed": 1.0}
    before = image(room)
    for frame in (
        {**line, "directive": named("crash S1")},
        {**line, "directive": "set variant=leaves_joint_repeatedly"},
        {**line, "directive": named("isolate S1"), "position": start - 1},
        {**line, "directive": LINE.strip()},
        {**act, "text": named("crash S1")},
        {**act, "text": "adversary 30"},
        {"type": "fork", **here, "position": start - 1},
        {"type": "find_break", "request": 1, "variant": "leaves_joint_repeatedly", "seed": 1, "any_cluster": False},
        {
            "type": "move_action",
            **here,
            "action": 1,
            "subject": None,
            "now": start,
            "time_us": None,
            "with_raft": False,
        },
    ):
        assert await tried(room, viewer, **frame) == {"type": "error", "code": "puzzle"}, frame
    # Stepping would send a heartbeat in a sandbox.
    assert (await tried(room, viewer, type="next_stop", request=1, topic=""))["code"] == "nothing_left"
    assert image(room) == before
    await tried(room, viewer, **line, directive=named("isolate S1"), then=[named("crash S1")])
    assert room.branch.last_position == start + 1


@pytest.mark.parametrize("seed", range(12))
@pytest.mark.ci_sample("0", "1")
@story
async def test_the_room_agrees_with_the_grader_after_random_actions(make_settings, seed):
    dice = random.Random(seed)  # noqa: S311 - test data
    room, viewer = await solving(make_settings())
    for _ in range(40):
        await (random_action(dice, room, viewer) if dice.random() < 0.9 else solve_anew(room, viewer))
        await pause(room)
        assert status(room)["solved_at"] == verdict(room, room.branch).solved_at
    assert {verdict(room, each).verdict for each in room.session.timeline.branches.values()} <= {
        "solved",
        "not_reached",
    }


async def solve_anew(room, viewer):
    await tried(room, viewer, type="fork", request=1, branch="main", position=status(room)["start"])
    await solve(room, viewer)


@story
async def test_an_author_may_do_anything_but_name_a_student(make_settings):
    settings = make_settings()
    room, viewer = await opened(rooms_of(store_of(settings)), settings, script=FILE)
    assert (status(room)["student"], is_solved(room)) == ("", False)
    for line in ("crash S1", LINE.replace("Get", "Find").strip()):
        assert (await do(room, viewer, line))["type"] == "accepted"
    assert status(room)["task"] == "Find two leaders."
    with pytest.raises(RequestError, match="student's puzzle"):
        await do(room, viewer, f'{LINE.strip()} student="Ada"')


def test_a_run_becomes_a_handout_and_then_a_students_file(client):
    offer = client.post("/api/puzzles/offer", json={"script": START + SOLUTION}).json()
    assert "two_leaders" in [each["name"] for each in offer["goals"]]
    assert offer["moves"] == ["isolate", "timeout"]
    terms = {"script": START + SOLUTION, "start": offer["start"], "task": "<b>Two</b>", "goal": "two_leaders"}
    for changes, says in (
        ({"moves": ["isolate"]}, "Allow students to time out a server"),
        ({"moves": ["fly"]}, "fly"),
        ({"goal": "split_vote"}, "doesn't reach the goal"),
        ({"goal": "lost_writes >= 1 or S2.term > 5"}, "It ends with lost_writes = 0 and S2.term = 2."),
        ({"goal": "leaders >="}, "condition isn't valid"),
    ):
        refused = client.post("/api/puzzles", json={**terms, "moves": offer["moves"], **changes})
        assert refused.status_code == 422
        assert says in refused.json()["says"]
    made = client.post("/api/puzzles", json={**terms, "moves": offer["moves"]}).json()
    assert "secret" in made["text"]
    assert not any(each in made["handout"] for each in ("secret", "isolate S", "timeout S2"))

    assert client.post("/api/rooms", json={"script": made["handout"]}).json()["code"] == "needs_name"
    assert client.post("/api/rooms", json={"script": made["handout"], "student": " "}).status_code == 422
    assert client.post("/api/rooms", json={"script": made["text"], "student": "Ada"}).json()["code"] == "bad_puzzle"
    seat = client.post("/api/rooms", json={"script": made["handout"], "student": "Ada <i>"}).json()
    page = client.get(f"/api/rooms/{seat['room']}/puzzle-work?key={seat['control']}").text
    assert '<meta name="author" content="Ada &lt;i&gt;">' in page
    assert "&lt;b&gt;Two" in page
    assert "reach the goal" in page
    seat = client.post("/api/rooms", json={"script": made["text"]}).json()
    assert client.get(f"/api/rooms/{seat['room']}/puzzle-work?key={seat['control']}").status_code == 409


def test_an_author_is_offered_conditions_and_a_student_is_told_their_names(client):
    script = f"{START}{SOLUTION}"
    offer = client.post("/api/puzzles/offer", json={"script": script}).json()
    offered = {each["name"]: each for each in offer["conditions"]}
    assert offered["leader = S2"]["task"] == "Make this happen: S2 is the leader."
    assert offered["max_term >= 2"]["time_us"] < offered["leader = S2"]["time_us"]
    assert not {"leader = S1", "lost_writes >= 1"} & offered.keys()
    assert ("truncations" in offer["names"], "stalled" in offer["names"]) == (True, False)
    terms = {"start": offer["start"], "task": "Go.", "goal": "max_term >= 2", "moves": offer["moves"]}
    assert client.post("/api/puzzles", json={"script": script, **terms}).status_code == 200


@story
async def test_the_names_of_a_condition_are_explained(make_settings):
    settings, line = make_settings(), LINE.replace("two_leaders", '"max_term >= 2 and S2.kv.x = none"')
    room, _ = await opened(rooms_of(store_of(settings)), settings, script=START + line + SOLUTION)
    assert status(room)["names"] == {
        "max_term": "the highest term so far",
        "S2.kv.x": "the value of a key in its state machine",
    }


def test_a_static_sites_link_leads_to_the_lab(client):
    assert client.get("/lab.html?lang=en", follow_redirects=False).headers["location"] == "/lab?lang=en"


def test_a_students_script_that_is_too_costly_to_judge_is_refused(client):
    script = f'cluster S1 S2 S3\nrun 100s\n{LINE.strip()} student="Ada"'
    assert "too long to judge" in client.post("/api/rooms", json={"script": script}).json()["says"]
