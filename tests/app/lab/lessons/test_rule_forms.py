"""The rules that a learner builds in Invent Raft, in a room. `lessons check` runs every combination without one."""

import json
import re
from itertools import cycle

import pytest

from app.common.data import data_folder
from app.common.errors import RequestError
from app.common.languages import ENGLISH
from app.lab.offline.recording import recording_of_trace
from app.learning.lessons.attacks import solution_attack
from app.learning.lessons.document import sheet_document
from app.storage import MemoryJournal
from app.teaching.lectures.forking import fork_room
from raft_core import settings as cluster
from raft_core.script import parse, parse_directive
from raft_core.trace.read import read_trace
from tests.app import persistence
from tests.app.lesson_rooms import opened
from tests.app.round_player import LESSON, Player, story
from tests.catalogue import built_in_lessons
from tests.grading.sessions import changed, graded, signed

ROUNDS = built_in_lessons().lesson(LESSON).scenarios
each_round = pytest.mark.parametrize("round_", ROUNDS, ids=lambda round_: round_.id)
RAFT = "refuse+refuse+refuse+refuse+vote+vote+vote+vote+vote"
BY_LENGTH = "refuse+vote+vote+refuse+vote+vote+refuse+vote+vote"


def moves_of(player):
    return [move.directive for move in player.repair.repair.test.moves]


def terms_of(player, server):
    log = player.room.session.world(player.room.branch).server(server).node.log
    return tuple(entry.term for entry in log.entries(1, log.last_index))


async def finish(player):
    if player.repair.state == "locked":
        await player.go_on()


@each_round
@story
@pytest.mark.slow
async def test_each_attack_pauses_at_its_decision_and_then_fails_against_an_accepted_rule(make_settings, round_):
    player = await Player.at_the_repair(make_settings, round_.id)
    (form,) = round_.questions
    victims = {form.attacks_on(rule)[0]: rule for rule in form.rules() if not form.is_accepted(rule)}
    for (attack, rule), right in zip(victims.items(), cycle(form.options)):
        await player.choose_repair(rule)
        decision, faults = player.repair.repair.test.decision, moves_of(player)
        assert (decision.position, decision.blank) == (player.room.branch.last_position, attack.blank)
        if form.table:
            voter, candidate = map(int, re.findall(r"S(\d)", attack.says))
            shown = next(blank.logs for blank in form.blanks if blank.id == attack.blank)
            assert shown == (terms_of(player, candidate), terms_of(player, voter))
        assert (player.repair.repair.verdict is None) == (player.repair.state == "locked")
        await finish(player)
        verdict = player.repair.repair.verdict
        assert (player.repair.state, verdict.blank, verdict.decision) == ("wrong", attack.blank, attack.says)

        await player.choose_repair(right.id)
        assert (player.repair.state, player.repair.repair.test.is_own) == ("right", True)
        survived = player.repair.repair.survived
        assert len(survived) == len(form.attacks)
        await player.choose_repair(survived[form.attacks.index(attack)].answer)
        difference = player.repair.repair.test.difference
        assert (difference.position, player.repair.repair.test.is_own) == (player.room.branch.last_position, False)
        assert difference.why
        assert not re.search(r"ind(ex|ices)|configuration|c1|[a-z][A-Z]", f"{difference.now} {difference.why}")
        again = [move.replace("c2", "c1") for move in moves_of(player)[: len(faults)]]
        assert right.moves or form.option(rule).moves or again == faults
        assert (player.repair.feedback, player.progress.is_complete) == (right.because, True)
        result = graded(signed(player.trace), lesson=LESSON)
        assert (result.status, result.claims, result.would_score) == ("verified", (), 1)
        if attack.harm == "stuck":
            await player.go_on()
            assert player.room.session.world(player.room.branch).clients["c1"].recent[-1].outcome == "ok"
    assert set(player.repair.repair.failed) == set(victims.values())


def figure_of(player):
    return player.guide.goals(player.room.branch).figures[-1]


@story
async def test_an_accepted_rule_meets_the_learners_own_attack_and_the_round_ends_where_it_acts(make_settings):
    player = await Player.at_the_attack(make_settings)
    moves = ["crash S2", "client c1 put x 7 to=S1", "restart S2", "crash S1", "timeout S2", "client c1 put x 8 to=S2"]
    await player.move(*moves)
    await player.choose_repair(BY_LENGTH)
    await finish(player)
    await player.choose_repair(RAFT)
    assert moves_of(player) == [*moves, "timeout S3", "client c2 get x read=log to=S3"]
    figure = figure_of(player)
    assert (figure.position, player.progress.is_complete) == (player.room.branch.last_position, True)
    assert [(note.says.partition(" in term")[0], note.targets) for note in figure.notes] == [
        ("S3 refused to vote for S2", ["S3.label"])
    ]
    reopened = Player(await opened(make_settings(), player.trace))
    assert (reopened.repair.state, figure_of(reopened).notes) == ("right", figure.notes)


@story
async def test_a_move_during_the_test_takes_away_the_note_that_it_may_have_made_false(make_settings):
    player = await Player.at_the_repair(make_settings)
    await player.answer("rule", RAFT)
    await player.do("crash S2")
    await player.go_on()
    assert (player.repair.state, figure_of(player).notes) == ("right", [])


@story
async def test_a_refused_move_is_the_one_that_the_rule_changes(make_settings):
    player = await Player.at_the_repair(make_settings, "the-change")
    await player.choose_repair("one+committed+own-entry/attack/one+at-once+own-entry")
    test = player.repair.repair.test
    assert [each.directive for each in test.moves if each.time_us == test.difference.refused_us] == ["add S5 to=S1"]


@story
async def test_the_rule_of_the_bug_of_2015_loses_a_write(make_settings):
    player = await Player.at_the_repair(make_settings, "the-change")
    await player.choose_repair("one+committed+elected")
    await finish(player)
    assert (player.repair.kind, player.repair.state, player.repair.repair.verdict.blank) == ("form", "wrong", "first")


@pytest.mark.parametrize(
    ("scenario", "now", "why"),
    [
        ("the-ok", "S1 left x = 2 uncommitted.", "S1 doesn't know of enough copies: 1 of the 2 needed."),
        ("the-vote", "S1 refused to vote for S3 in term 2.", "S1 has already given its vote to S2."),
        ("the-crash", "S2 refused to vote for S3 in term 2.", "S2 has already given its vote to S1."),
    ],
)
@story
async def test_a_decision_that_only_comes_later_is_no_difference(make_settings, scenario, now, why):
    player = await Player.at_the_repair(make_settings, scenario)
    await player.choose_repair(player.guide.scenario.question("rule").right_choice)
    difference = player.repair.repair.test.difference
    assert (difference.now, difference.why) == (now, why)


@story
async def test_the_learners_own_attack_on_a_rule_is_not_explained_by_the_labs(make_settings):
    player = await Player.at_the_repair(make_settings, "the-ok")
    await player.choose_repair("all+received/search")
    assert player.repair.repair.test.decision is None
    await player.move("timeout S3", "client c1 put x 2 to=S3")
    assert (player.repair.state, player.repair.feedback, player.repair.repair.verdict) == ("wrong", None, None)


@story
async def test_a_stalled_disk_does_not_break_an_accepted_rule(make_settings):
    player = await Player.at_the_repair(make_settings, "the-ok")
    await player.choose_repair("majority+saved/search")
    await player.move("timeout S2", "client c1 put x 2 to=S1", "heal", "disk S2 hang", "client c1 get x read=log to=S2")
    assert (player.repair.state, player.repair.disturbed) == ("locked", False)


@story
async def test_the_reason_for_a_missing_vote_names_the_voter(make_settings):
    player = await Player.at_the_repair(make_settings, "the-crash")
    await player.choose_repair("disk+disk+saved/attack/disk+disk+at-once")
    assert player.repair.repair.test.difference.why == "S2 sends nothing until its disk write finishes."
    assert sum("get x" in move for move in moves_of(player)) == 1


@story
async def test_two_votes_elect_a_leader_but_two_copies_commit_nothing(make_settings):
    player = await Player.at_the_repair(make_settings, "the-vote")
    await player.choose_repair("per-term+half/search")
    await player.move("partition S1 S2 | S3 S4", "timeout S3", "client c1 put x 2 to=S3")
    node = player.room.session.world(player.room.branch).server(3).node
    assert (node.role_name, node.log.last_index, node.commit_index < 2) == ("leader", 2, True)


@story
async def test_a_wrong_rule_earns_nothing_by_a_read_or_by_another_name(make_settings):
    player = await Player.at_the_repair(make_settings)
    await player.choose_repair(f"{BY_LENGTH}/search")
    await player.move("client c2 get x read=log")
    assert (player.repair.disturbed, player.progress.points) == (True, 0)
    forged = graded(signed(changed(player.trace, "answer", choice=RAFT, correct=True)), lesson=LESSON)
    assert "The trace claims a design for rule that its run did not use." in forged.claims


@story
async def test_an_answer_that_is_no_rule_of_the_form_is_refused(make_settings):
    player = await Player.at_the_repair(make_settings)
    suffixes = ("+vote", "/replay", "/attack/", f"/attack/{RAFT}", "@3", "/search@3", "/attack@0")
    for choice in (
        "vote",
        "length",
        f"{BY_LENGTH}/attack/{BY_LENGTH}",
        f"{BY_LENGTH}/attack@1",
        *(RAFT + suffix for suffix in suffixes),
    ):
        with pytest.raises(RequestError):
            await player.choose_repair(choice)
    assert len(player.room.session.timeline.branches) == 1


@story
async def test_a_test_continues_after_a_restart_in_a_copy_and_in_its_trace(make_settings, monkeypatch):
    # The room plays while it is copied, and a trace has only as much of an attack as has been played.
    monkeypatch.setattr("app.lab.live.playback_clock.monotonic", lambda: 0.0)
    monkeypatch.setattr(persistence, "KINDS", data_folder("lessons"))
    settings, journal = make_settings(max_rate=10_000), MemoryJournal()
    rooms = persistence.rooms_of(persistence.store_of(settings, journal))
    room, _ = await persistence.opened(rooms, settings, lesson=LESSON, scenario="the-older-entry")
    player, form = Player(room), room.guide.scenario.question("rule")
    await player.follow(0)
    await player.move(*solution_attack(room.guide.scenario, form))
    await player.choose_repair("majority+all+nothing")
    await finish(player)
    await player.answer("rule", form.right_choice)
    async with room.writing():
        room.log.mark(room.branch)
    copies = [
        await persistence.again(room, settings, journal),
        await fork_room(room, room.branch, None, {}, ENGLISH),
        await opened(make_settings(), player.trace),
    ]
    await finish(player)
    for copy in map(Player, copies):
        await finish(copy)
        assert (copy.repair.state, moves_of(copy)) == ("right", moves_of(player))
    recording = recording_of_trace(read_trace(player.trace), "", (room.guide.lesson, room.guide.scenario))
    assert json.loads(recording.notices[-1])["repair"]["form"]["start"] == form.start


@each_round
def test_a_form_starts_as_the_rule_that_the_learner_has_broken(round_):
    (form,) = round_.questions
    broken = parse(round_.setup).scenario.settings
    start = cluster.changed(broken, parse_directive(*form.option(form.start).do).pairs)
    assert start == broken or (broken.variant, set(form.chosen(form.start).values())) == (
        ("votes_for_any_log",),
        {"vote"},
    )


def test_the_sheet_and_the_mistakes_are_in_the_words_of_the_choices():
    (form,) = ROUNDS[0].questions
    says = (
        "Say OK when the write is on more than half of the servers. A server counts once it has saved the write. "
        "The leader counts itself the same way."
    )
    rules = sheet_document(built_in_lessons().lesson(LESSON))[0]["rules"]
    # Browsers have stored the other keys, in releases 88d0f181 and 1a60e709.
    assert {key: rule["says"] for key, rule in rules.items()} == dict.fromkeys(
        ("majority+saved", "disks", "two+saved"), says
    )
    assert [each.says for each in form.mistakes("majority+received")] == [
        "A server counts once it has received the write."
    ]


HABITS = {
    "always the first": lambda options, start: options[0],
    "always the last": lambda options, start: options[-1],
    "change everything to the next": lambda options, start: options[(options.index(start) + 1) % len(options)],
    "change everything to the previous": lambda options, start: options[options.index(start) - 1],
    "change everything to the first other": lambda options, start: next(each for each in options if each != start),
    "change everything to the last other": lambda options, start: next(each for each in options[::-1] if each != start),
}


@pytest.mark.parametrize("habit", HABITS)
def test_a_habit_wins_at_most_one_round(habit):
    won = []
    for form in (round_.question("rule") for round_ in ROUNDS):
        start = form.chosen(form.start)
        rule = "+".join(HABITS[habit](list(blank.by_id), start[blank.id]) for blank in form.blanks)
        won += [rule] if form.is_accepted(rule) else []
    assert len(won) <= 1, won


@pytest.mark.parametrize(
    ("word", "number"), [("client", 1), ("index", 1), ("Heartbeats", 1), ("candidate", 2), ("configuration", 9)]
)
def test_a_word_of_the_lab_is_introduced_in_the_round_that_first_shows_it(word, number):
    assert any(f"<strong>{word}</strong>" in step.html + step.reveal for step in ROUNDS[number - 1].steps)
