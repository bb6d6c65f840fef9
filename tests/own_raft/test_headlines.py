"""Tests that a failure's message does not point away from its probable cause."""

from __future__ import annotations

import pytest

from app.checking.own_raft.stage import STAGES, scenes
from tests.own_raft.test_causes import first_failure, student


def test_a_follower_that_ignores_leader_commit_is_not_blamed_on_the_leader():
    check = first_failure(
        student('m["leaderCommit"]', 'm.get("leader_commit", 0)'), "replication", "a leader goes back"
    )
    assert check.says == "S3 lacks one command, and ten heartbeats later it still hasn't applied it."
    assert "commitIndex" in check.cause.says


@pytest.mark.slow
def test_uncounted_votes_give_no_misleading_hint():
    check = first_failure(student('m["voteGranted"]', 'm.get("vote_granted")'), "election", "somebody leads")
    assert check.says == "After 5 s, there's no leader."
    assert "role is candidate, but by Figure 2 it is leader" in check.cause.says
    assert "3 of the 3 votes needed" in check.cause.says
    assert "The replies seem to have no effect. Check that their handler runs for the message type" in check.cause.says
    assert "own" not in check.cause.says
    assert not check.waits


def test_a_majority_that_is_too_large_is_not_blamed_on_the_handler():
    text = student("len(self.votes) > len(self.servers) // 2", "len(self.votes) == len(self.servers)")
    cause = first_failure(text, "election", "another leads after a crash").cause.says
    assert "your majority isn't too large" in cause
    assert "no effect" not in cause


def test_a_hint_is_given_if_the_cause_agrees_with_it():
    text = student("def on_election_timer(self):\n", "def on_election_timer(self):\n        return\n")
    assert "a server has to start an election" in first_failure(text, "election", "somebody leads").says


@pytest.mark.parametrize("stage", STAGES, ids=lambda stage: stage.name)
def test_every_hint_follows_an_observation(stage):
    for scene in scenes(stage.name):
        assert scene.hints.keys() <= scene.sentences.keys()
        assert not any("?" in sentence for sentence in scene.sentences.values()), "a guess belongs in a hint"


def test_votes_of_an_earlier_election_are_not_blamed_on_the_configuration_or_the_request():
    text = student("self.votes = {self.me}", "self.votes.add(self.me)", file="student_full.py")
    check = first_failure(text, "election", "its own votes")
    assert "Votes from earlier terms don't count" in check.cause.says
    assert "its own state says" not in check.figure_2


def test_votes_of_an_earlier_election_are_found_if_only_a_reply_counts_them():
    check = first_failure(student("self.votes = {self.me}", "self.votes.add(self.me)"), "election", "its own votes")
    assert "only its own vote" in check.rule


def test_every_hint_has_a_condition():
    assert [
        scene.name for stage in STAGES for scene in scenes(stage.name) if scene.hints and not any(scene.symptoms)
    ] == []


@pytest.mark.parametrize(
    ("right", "check", "says"),
    [
        ("        self.set_timer(heartbeat=self.heartbeat)\n", "follows the leader", "doesn't keep sending heartbeats"),
        ("        self.set_timer(election=self.election_timeout)\n        for", "is repeated", "never starts another"),
    ],
)
def test_a_timer_that_was_not_set_is_the_headline(right, check, says):
    assert says in first_failure(student(right, right.partition("\n")[2]), "election", check).says
