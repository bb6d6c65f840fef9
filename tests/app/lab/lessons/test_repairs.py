"""Turns, and repairs with options. Invent Raft had those in release 88d0f181, whose saved runs must keep working."""

import json
import re
from random import Random

import pytest

from app.common.data import data_folder
from app.common.errors import RequestError
from app.common.languages import ENGLISH
from app.lab.offline.recording import recording_of_trace
from app.learning.judging.compile import assignment_of
from app.learning.lessons import Catalogue
from app.learning.lessons.attacks import play, schedule_of
from app.learning.lessons.history import LessonHistory
from app.storage import MemoryJournal
from app.teaching.grading.judge import Grader
from app.teaching.lectures.forking import fork_room
from raft_core.script import parse
from raft_core.session import Session
from raft_core.trace.read import read_trace
from tests.app import persistence, round_player
from tests.app.lesson_rooms import opened
from tests.app.round_player import LESSON, story
from tests.catalogue import built_in_lessons
from tests.grading.sessions import KEY, changed, signed

RELEASED = LessonHistory(built_in_lessons).find(LESSON, "59ae06f50b13")
ROUNDS = RELEASED.scenarios
each_round = pytest.mark.parametrize("round_", ROUNDS, ids=lambda round_: round_.id)


class Player(round_player.Player):
    catalogue = staticmethod(lambda: Catalogue((RELEASED,)))


def graded(trace):
    return Grader({LESSON: assignment_of(RELEASED)}, KEY).grade("run.trace.jsonl", trace)


@each_round
@story
@pytest.mark.slow
async def test_a_wrong_repair_falls_with_a_reason_and_a_right_one_ends_the_round(make_settings, round_):
    player = await Player.at_the_repair(make_settings, round_.id)
    (question,) = round_.questions
    right = question.answer.split(",")
    for option in sorted(question.options, key=lambda option: option.id in right):
        await player.choose_repair(f"{option.id}/attack")
        is_right = option.id in right
        assert (player.repair.state, player.progress.is_complete) == ("right" if is_right else "wrong", is_right)
        assert player.repair.feedback == (option.because if is_right else option.instead)
    assert set(player.repair.repair.failed) == {option.id for option in question.options} - set(right)
    result = graded(signed(player.trace))
    assert (result.status, result.claims, result.would_score) == ("verified", (), 1)


@each_round
@story
@pytest.mark.slow
async def test_a_right_repair_stops_the_replay_where_it_makes_a_difference(make_settings, round_):
    player = await Player.at_the_repair(make_settings, round_.id)
    for option in round_.questions[0].answer.split(","):
        await player.choose_repair(option)
        test = player.repair.repair.test
        assert test.difference.position == player.room.branch.last_position
        await player.go_on()
        assert (player.repair.state, player.room.branch.now_us, player.room.clock.moment) == (
            "locked",
            test.ends_us,
            None,
        )


@each_round
@story
@pytest.mark.slow
async def test_a_difference_is_told_without_the_words_of_figure_2(make_settings, round_):
    player = await Player.at_the_repair(make_settings, round_.id)
    for option in round_.questions[0].options:
        await player.choose_repair(option.id)
        if difference := player.repair.repair.test.difference:
            told = f"{difference.before} {difference.now} {difference.why}"
            assert not re.search(r"ind(ex|ices)|configuration|c1|[a-z][A-Z]|[<>]", told)
            assert not re.search(r"n(o|')t happen", told)


@story
async def test_each_way_to_change_the_cluster_says_whom_the_leader_needs(make_settings):
    player = await Player.at_the_repair(make_settings, "the-change")
    for option, now in {
        "single": "The list changed by only one server, so S1 needs 3 of 4.",
        "quickly": "The list changed by only one server, so S1 needs 3 of 4.",
        "joint": "S1 needs two majorities: 2 of 3 on the old list, and 3 of 5 on the new.",
        "union": "S1 keeps both lists and counts them as one: it needs 3 of 5.",
    }.items():
        await player.choose_repair(option)
        difference = player.repair.repair.test.difference
        assert difference.before == "S1 switched straight to the new list, where any 3 of 5 can decide."
        assert difference.now == now


@each_round
def test_the_scene_would_be_the_same_under_every_repair(round_):
    """A repair is installed after the scene, so the scene must not depend on the rule that it replaces."""
    world = Session(parse(round_.setup).scenario).timeline.start
    scene = [line for act in round_.steps[0].acts for line in act.lines]

    def logs_after(lines):
        session = Session(parse(round_.setup).scenario)
        played = play(world, lines)
        session.plan(session.main, schedule_of(played), "test")
        while session.advance(session.main, played[-1].time_us):
            pass
        nodes = [server.node for server in session.world(session.main).members()]
        return [(node.current_term, node.voted_for, node.role_name, commands_in(node.log)) for node in nodes]

    for option in round_.questions[0].options:
        if "noop" not in option.do[0]:
            assert logs_after([*option.do, *scene]) == logs_after(scene), option.id


def commands_in(log):
    return [(entry.term, getattr(entry.data, "value", None)) for entry in log.entries(1, log.last_index)]


@story
async def test_any_way_to_the_harm_counts_and_is_the_one_that_is_replayed(make_settings):
    player = await Player.at_the_attack(make_settings)
    moves = ["crash S2", "client c1 put x 7 to=S1", "restart S2", "crash S1", "timeout S2", "client c1 put x 8 to=S2"]
    await player.move(*moves[:-1])
    assert player.progress.held is None
    await player.move(moves[-1])
    await player.choose_repair("length")
    test = player.repair.repair.test
    assert [move.directive for move in test.moves] == moves
    assert (test.difference.before, test.difference.now) == (
        "S3 voted for S2 in term 2.",
        "S3 refused to vote for S2 in term 2.",
    )


@story
async def test_a_move_in_the_middle_of_a_turn_is_replayed_there(make_settings):
    player = await Player.at_the_attack(make_settings)
    await player.do("client c1 put x 2 to=S1")
    player.room.clock.hold()
    await player.move("drop S1>S3", "timeout S3", "client c1 get x read=log to=S3")
    await player.choose_repair("term")
    assert player.repair.state == "wrong"
    assert not any(move.refused for move in player.repair.repair.test.moves)


@story
async def test_a_lost_disk_is_not_replayed_because_no_repair_survives_it(make_settings):
    player = await Player.at_the_attack(make_settings)
    await player.move("isolate S3", "client c1 put x 2 to=S1", "crash S2", "wipe S2", "restart S2", "heal")
    await player.move("timeout S3", "client c1 get x read=log to=S3")
    await player.choose_repair("term-then-length")
    await player.go_on()
    assert (player.repair.state, player.repair.disturbed) == ("locked", False)


@story
async def test_the_replay_makes_reads_and_changes_as_the_repair_prescribes(make_settings):
    player = await Player.at_the_repair(make_settings, "the-read")
    await player.choose_repair("lease")
    assert player.repair.repair.test.moves[-1].directive == "client c1 get x read=lease to=S1"
    player = await Player.at_the_repair(make_settings, "the-change")
    await player.choose_repair("single")
    test = player.repair.repair.test
    assert [(move.directive, move.refused) for move in test.moves[1:3]] == [
        ("add S4 to=S1", False),
        ("add S5 to=S1", True),
    ]
    assert "add" in test.offered
    assert "reconfigure" not in test.offered


@story
async def test_the_learner_can_stop_a_cluster_whose_repair_is_too_strict(make_settings):
    player = await Player.at_the_repair(make_settings, "the-ok")
    await player.choose_repair("all/search")
    # One server of three is no majority, so its silence shows nothing.
    await player.move("crash S2", "crash S3", "client c1 put x 2 to=S1")
    assert player.repair.state == "locked"
    await player.move("heal", "restart S2")
    assert player.repair.state == "wrong"


@story
async def test_a_wrong_repair_does_not_pass_if_the_learner_spoils_the_attack(make_settings):
    player = await Player.at_the_repair(make_settings)
    await player.choose_repair("length/search")
    await player.move("client c2 put y 1")
    assert (player.repair.state, player.repair.disturbed, player.progress.points) == ("locked", True, 0)


@story
async def test_a_repair_cannot_be_chosen_before_the_attack_has_succeeded(make_settings):
    player = await Player.at_the_attack(make_settings)
    with pytest.raises(RequestError):
        await player.choose_repair("term-then-length/attack")
    assert len(player.room.session.timeline.branches) == 1


@story
async def test_a_trace_that_names_another_repair_than_it_ran_earns_nothing(make_settings):
    player = await Player.at_the_repair(make_settings)
    await player.choose_repair("length/attack")
    forged = changed(player.trace, "answer", choice="term-then-length/attack", correct=True)
    result = graded(signed(forged))
    assert result.would_score == 0
    assert "The trace claims a design for rule that its run did not use." in result.claims


@story
async def test_a_test_goes_on_in_a_copy_of_its_room_and_in_its_trace(make_settings):
    player = await Player.at_the_repair(make_settings)
    await player.choose_repair("term-then-length")
    copies = [
        await fork_room(player.room, player.room.branch, None, {"rule": "length"}, ENGLISH),
        await opened(make_settings(), player.trace),
    ]
    await player.go_on()
    for copy in map(Player, copies):
        await copy.go_on()
        assert (copy.repair.chosen, copy.room.branch.last_position) == (
            "term-then-length",
            player.room.branch.last_position,
        )
        await copy.choose_repair("term-then-length/attack")
        assert copy.progress.is_complete


@story
async def test_the_offline_page_of_a_trace_has_the_repair_for_its_sheet(make_settings):
    player = await Player.at_the_repair(make_settings)
    await player.choose_repair("term-then-length/attack")
    recording = recording_of_trace(read_trace(player.trace), "", (player.guide.lesson, player.guide.scenario))
    question = json.loads(recording.notices[-1])
    assert (question["state"], question["chosen"]) == ("right", "term-then-length")
    assert question["repair"]


@story
async def test_a_test_goes_on_after_a_restart_of_the_server(make_settings, monkeypatch):
    monkeypatch.setattr(persistence, "KINDS", data_folder("lessons"))
    settings, journal = make_settings(max_rate=10_000), MemoryJournal()
    rooms = persistence.rooms_of(persistence.store_of(settings, journal))
    monkeypatch.setattr(persistence, "load", lambda _: Player.catalogue())
    room, _ = await persistence.opened(rooms, settings, lesson=LESSON, scenario="the-ok")
    player = Player(room)
    await player.follow(0)
    await player.move("client c1 put x 5 to=S1", "timeout S3", "client c1 put x 6 to=S3")
    await player.choose_repair("disks")
    async with room.writing():
        room.log.mark(room.branch)

    restored = Player(await persistence.again(room, settings, journal))
    assert restored.repair == player.repair
    for each in (player, restored):
        await each.go_on()
    assert restored.room.branch.last_position == room.branch.last_position


@pytest.mark.slow
@each_round
@story
async def test_random_moves_never_break_a_right_repair(make_settings, round_):
    dice = Random(round_.number)  # noqa: S311 - a repeatable test
    player = await Player.at_the_repair(make_settings, round_.id)
    for option in round_.questions[0].answer.split(",") * 3:
        await player.choose_repair(f"{option}/search")
        for value in range(25):
            server = f"S{dice.randint(1, 3)}"
            requests = [f"client c1 put x {value} to={server}", f"client c1 get x read=log to={server}"]
            faults = [f"{verb} {server}" for verb in ("isolate", "crash", "restart", "restart", "timeout", "timeout")]
            await player.move(dice.choice([*requests, *requests, *faults, "heal"]))
        assert (player.repair.state, player.repair.disturbed) == ("locked", False)
