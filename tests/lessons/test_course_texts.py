"""Tests that the built-in lessons use the paper's terms, and that their numbers are verified."""

from __future__ import annotations

import re

import pytest

from app.learning.lesson_tools.claims import passages
from app.learning.lessons import Scenario
from app.learning.lessons.history import LessonHistory
from tests.catalogue import built_in_lessons

SCENARIOS = {scenario.id: scenario for lesson in built_in_lessons().working for scenario in lesson.scenarios}

TERMS = {
    "an-election": ("RequestVote", "AppendEntries", "currentTerm", "votedFor", "Election Safety"),
    "the-path-of-one-write": ("AppendEntries", "state machine", "commitIndex", "leaderCommit", "lastApplied"),
    "the-election-restriction": ("lastLogIndex", "lastLogTerm", "up-to-date", "Leader Completeness"),
    "log-repair": ("prevLogIndex", "prevLogTerm", "nextIndex", "matchIndex", "consistency check", "Log Matching"),
    "only-your-own-term": ("commitIndex", "no-op"),
    "a-leader-that-does-not-know": ("linearizable",),
    "five-properties": ("State Machine Safety", "linearizability"),
    "one-server-at-a-time": ("configuration", "learner"),
    "from-three-to-five": ("joint consensus", "C-old,new"),
    "compaction": ("InstallSnapshot", "lastIncludedIndex", "lastIncludedTerm"),
    "reading-without-the-log": ("linearizable", "read-index", "lease"),
    "a-majority-and-no-peace": ("PreVote", "CheckQuorum"),
    "handing-over": ("TimeoutNow",),
    "dials-no-rest": ("AppendEntries", "election timeout"),
    "dials-slow-and-stable": ("commitIndex",),
    "dials-each-pass": ("PreVote", "InstallSnapshot"),
}
TOPICS = (
    *("leader election", "split vote", "log replication", "election restriction", "log repair", "figure 8"),
    *("partition", "membership", "joint consensus", "snapshot", "read-index", "lease", "prevote", "checkquorum"),
    *("leadership transfer", "disaster recovery", "flp", "split brain", "metrics"),
)
NUMBER = re.compile(
    r"\b(?:index|entry|entries|term|\w+Index|\w+Term) (?:is )?(?:still )?\d"
    r"|\b(?:[\d.]+|two|three|four|five|six|eight) (?:ms|s|seconds|per minute)\b",
    re.IGNORECASE,
)
"""A log position, a term or a duration. Values such as x = 1 are left out, because goals check those."""
FROM_THE_PAPER = "§9.3"
"""The section with the authors' own measurements, which no run can confirm."""


@pytest.mark.parametrize(("scenario", "terms"), TERMS.items())
def test_scenario_uses_the_terms_of_the_paper(scenario: str, terms: tuple[str, ...]) -> None:
    text = " ".join(passage.text for step in SCENARIOS[scenario].steps for passage in passages(step))
    assert [term for term in terms if term not in text] == []


@pytest.mark.parametrize("topic", TOPICS)
def test_topic_can_be_found_by_title(topic: str) -> None:
    assert any(topic in scenario.title.lower() for scenario in SCENARIOS.values())


@pytest.mark.parametrize("scenario", SCENARIOS.values(), ids=SCENARIOS)
def test_text_that_states_an_index_term_or_duration_has_a_claim(scenario: Scenario) -> None:
    unverified = []
    for step in scenario.steps:
        labels = re.findall(r'<span class="act"[^>]*>([^<]*)', step.html)
        claimed = {passage.part for passage in passages(step) if any(map(passage.contains, step.claims))}
        for passage in passages(step):
            text = "\n".join(line for line in passage.text.split("\n") if line not in labels)
            if NUMBER.search(text) and passage.part not in claimed and FROM_THE_PAPER not in text:
                unverified.append(f"{step.id}: {text}")
    assert unverified == []


@pytest.mark.parametrize("scenario", SCENARIOS.values(), ids=SCENARIOS)
def test_text_does_not_state_what_its_first_action_has_yet_to_do(scenario: Scenario) -> None:
    results = {"lead": "is the leader|leads", "isolate": "is cut off", "crash": "is down", "restart": "is back"}
    for step in scenario.steps:
        for line in step.acts[0].lines if step.acts else ():
            verb, _, server = line.partition(" ")
            if verb in results:
                stated = rf"{re.escape(server)}(, which)? ({results[verb]})"
                assert not re.search(stated, " ".join(step.text.split())), step.id


@pytest.mark.slow
def test_saved_work_keeps_its_scenarios_and_their_order() -> None:
    history = LessonHistory(built_in_lessons)
    released = history.find("the-raft-algorithm", "28d0b9cc8da7")
    assert released is not None
    assert [(scenario.number, scenario.id) for scenario in released.scenarios[3:5]] == [
        (4, "log-repair"),
        (5, "the-election-restriction"),
    ]
    assert released.scenario("only-your-own-term").question("can-s1-win")
    # Links and the progress saved in a browser name a scenario by its ID.
    for lesson in built_in_lessons().working:
        for revision in history.revisions(lesson.id):
            assert {each.id for each in revision.scenarios} <= {each.id for each in lesson.scenarios}


def test_the_right_option_is_never_the_only_one_without_a_second_clause():
    predictions = [each for scenario in SCENARIOS.values() for each in scenario.questions if each.kind == "predict"]
    for question in predictions:
        plain = [option.id for option in question.options if not re.search(r"[,:] ", option.says)]
        assert plain != [question.answer], question.prompt
