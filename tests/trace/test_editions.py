"""Saved runs of every edition replay exactly, and changing a rule requires a new edition."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path

import pytest

from app.teaching.routes.courses.material import BLANK
from raft_core import edition
from raft_core.edition import EARLIER, EDITION, Edition, rules_of
from raft_core.event import EntriesRejected
from raft_core.rules import RAFT
from raft_core.script import format_scenario, parse, run
from raft_core.script.parse import parse_for_lesson
from raft_core.script.run import run_silently
from raft_core.sim.scenario import DEFAULT_LESSON_EDITION
from raft_core.trace.read import TraceError, read_trace
from raft_core.trace.record import Header, write_trace
from raft_core.trace.verify import verify
from raft_core.variant import VARIANTS
from tests.trace.runs import golden

HOW = "a correction needs an edition: docs/contributors/compatibility.md, 'Correcting the protocol'"


SAVED_RUNS = [(number, name) for number in range(1, EDITION + 1) for name in golden(number)]


@pytest.mark.slow
@pytest.mark.parametrize(("number", "name"), SAVED_RUNS)
def test_a_saved_run_replays_event_for_event(number, name):
    trace = read_trace(golden(number)[name])
    assert trace.scenario.edition == number
    verification = verify(trace)
    assert verification.identical, f"position {verification.position}: {verification.says}; {HOW}"


def test_every_edition_has_hundreds_of_saved_runs():
    assert all(len(golden(number)) > 200 for number in range(1, EDITION + 1))


@pytest.mark.slow
@pytest.mark.parametrize("changed", ["counts_old_terms", "votes_twice", "truncates_always"])
@pytest.mark.plain
def test_a_rule_change_without_a_new_edition_is_detected(changed, monkeypatch):
    rules = VARIANTS[changed].rules(RAFT)
    monkeypatch.setattr(edition, "RAFT", rules)
    traces = [text for name, text in golden(EDITION).items() if name.startswith("schedules/")]
    assert not all(verify(read_trace(text)).identical for text in traces)


def test_every_edition_number_is_defined():
    assert sorted(EARLIER) == list(range(1, EDITION))
    assert rules_of(()) is RAFT
    assert rules_of((), 1) != RAFT
    with pytest.raises(ValueError, match="there is no edition 99"):
        rules_of((), 99)


def test_a_trace_records_its_edition_and_defaults_to_1():
    outcome = run(parse("cluster S1 S2 S3 seed=3\nrun 1s"))
    text = write_trace(outcome.session, outcome.branch, Header())
    header = json.loads(text.split("\n")[0])
    assert header["edition"] == EDITION
    assert "edition" not in header["script"]
    del header["edition"]
    older = "\n".join([json.dumps(header), *text.split("\n")[1:]])
    assert read_trace(older).scenario.edition == 1
    for number, says in ((EDITION + 1, "newer version"), ("two", "no valid 'edition'"), (0, "no valid 'edition'")):
        header["edition"] = number
        with pytest.raises(TraceError, match=says):
            read_trace("\n".join([json.dumps(header), *text.split("\n")[1:]]))


def test_a_script_runs_under_the_newest_edition_unless_it_names_one():
    assert parse("cluster S1 S2").scenario.edition == EDITION
    script = parse("cluster S1 S2 edition=1")
    assert script.scenario.edition == 1
    assert script.scenario == parse("cluster S1 S2").scenario
    assert "edition=1" in format_scenario(script.scenario)
    assert "edition" not in format_scenario(replace(script.scenario, edition=EDITION))


def test_an_earlier_edition_reproduces_a_corrected_bug():
    """With three of four voters running, edition 1 could not elect a leader."""
    text = (Path("tests/scenarios") / "removed_server_restarts.raft").read_text(encoding="utf-8")
    assert run_silently(parse(text)).passed
    assert not run_silently(parse(text, edition=1)).passed


@pytest.mark.parametrize(
    "name",
    [
        "transfer_ends_with_restored_rule",
        "configuration_follows_restored_rule",
        "commit_and_step_down_at_once",
        "reply_from_before_a_removal",
        "half_elect_a_leader",
    ],
)
def test_edition_3_corrects_a_fault_that_edition_2_keeps(name):
    text = (Path("tests/scenarios") / f"{name}.raft").read_text(encoding="utf-8")
    assert run_silently(parse(text)).passed
    assert not run_silently(parse(text, edition=2)).passed


WIPED = "cluster S1 S2 S3; timeout S1; run 200ms; crash S3; wipe S3; client c1 put x 1; run 100ms; restart S3"


def refusals_per_200ms(number):
    steps = run_silently(parse(f"{WIPED}; run 600ms", edition=number)).branch.steps[:]
    times = [step.time_us for step in steps for event in step.events if isinstance(event, EntriesRejected)]
    return [sum(start <= time < start + 200_000 for time in times) for start in (500_000, 700_000)]


def test_a_wiped_follower_refuses_once_per_heartbeat_since_edition_3():
    assert refusals_per_200ms(3) == [4, 4]
    first, second = refusals_per_200ms(2)
    assert 4 < first < second


def test_repeated_refusals_share_a_line_of_the_transcript():
    lines = [line for line in run(parse(f"{WIPED}; run 2s")).transcript if "refus" in line]
    assert len(lines) == 3
    assert lines[-1].strip().startswith("S3 repeated its refusal of entries 39 more times, until 2.2")


def test_a_late_snapshot_reply_of_a_returned_member_is_ignored():
    script = """
        cluster S1 S2 S3 network=manual timers=manual fsync=0us
        crash S3; timeout S1; settle; client c1 put x 1 to=S1; settle; snapshot S1
        restart S3; heartbeat S1; deliver S1>S3 all; deliver S1>S2 all; deliver S2>S1 all
        expect S3.commit = 2
        remove S3; deliver S1>S2 all; deliver S2>S1 all
        crash S3; wipe S3; restart S3; add S3; deliver S3>S1 all
    """
    outcomes = [run_silently(parse(script, edition=number)) for number in (2, 3)]
    leaders = [each.session.world(each.branch).server(1).node.role for each in outcomes]
    assert [leader.progress[3].match_index for leader in leaders] == [2, 0]


def test_built_in_lessons_and_new_ones_use_the_newest_edition():
    setups = [*(path.read_text(encoding="utf-8") for path in Path("lessons").rglob("setup.raft")), BLANK.setup]
    assert {parse_for_lesson(each).scenario.edition for each in setups} == {EDITION}
    assert parse_for_lesson("cluster S1 S2 S3").scenario.edition == 2


def test_the_browser_knows_the_edition_of_lessons():
    assert f"DEFAULT_LESSON_EDITION = {DEFAULT_LESSON_EDITION};" in Path("static/js/raft/editions.js").read_text(
        encoding="utf-8"
    )


@pytest.mark.plain
def test_an_earlier_edition_uses_its_own_variants(monkeypatch):
    then = VARIANTS["votes_twice"]
    monkeypatch.setattr(edition, "EARLIER", {**EARLIER, 1: Edition(lambda rules: rules, {"forgets_vote": then})})
    assert rules_of(("forgets_vote",), 1).may_grant_vote is not RAFT.may_grant_vote
    assert rules_of(("forgets_vote",), 1).survives_restart is RAFT.survives_restart
    assert rules_of(("forgets_vote",)).survives_restart is not RAFT.survives_restart
