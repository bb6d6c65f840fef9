"""Tests that a pass means the same for every design, and that an untested stage is not called passed."""

import json
import re

import pytest

from app.checking.own_raft.console import Console
from app.checking.own_raft.in_process import COMMAND, SourceProgram
from app.checking.own_raft.process import Timeouts
from app.checking.own_raft.profile import REASONS, Profile
from app.checking.own_raft.report import document
from app.checking.own_raft.results import PassedCheck, SkippedCheck
from app.checking.own_raft.running import RunPlan, StageReport, StageRunner
from app.checking.own_raft.stage import STAGES
from app.checking.own_raft.timing import find_missed_requirements
from app.checking.own_raft.trial import Tried, schedules_break, try_once
from app.checking.own_raft.wrong_step import variables_behind
from app.teaching.courses.kinds.project_uploads import read_upload
from app.teaching.grading.formats.document import gradescope_document
from app.teaching.grading.sheet import Sheet
from app.teaching.grading.stages import assignment_of_stages, grade_report
from raft_core.script import parse, run
from tests.own_raft.assumptions import FREEDOMS, WITHHELD
from tests.own_raft.faults import fault, on_starter
from tests.own_raft.features import USUAL
from tests.own_raft.scripts import SEED, check_only_the_wrong_one_fails, failure, script
from tests.own_raft.sweep import LIBRARY, MAX_UNTESTED, PLAIN, judge_correct
from tests.own_raft.test_sweep import FAULTS
from tools.environment import ROOT

SCRIPTS = ROOT / "tests/cases/capstone"
TIMERS = [choices["features"][0] for row, choices in FREEDOMS.items() if re.search("timer|tick|flight", row)]


def with_feature(*names, **choices):
    return PLAIN._replace(features=names, **choices)


MIXED = [
    with_feature("own timer names", "applies later", "ignores old terms", has_no_op=False),
    with_feature("a timer for each follower", *USUAL),
    with_feature("one ticking timer", *USUAL),
    with_feature("timers that check the clock", "probes", batch=8),
    with_feature("sends only on ticks", *USUAL),
    with_feature("reads only on ticks"),
    with_feature("one request in flight", steps_back="one"),
    with_feature("pipelining", sends="with heartbeats"),
]
"""Each design takes several freedoms. `make mutate-rafts` also tries each one alone."""


def rows_under(heading):
    text = (ROOT / "docs/reference/program-protocol.md").read_text(encoding="utf-8").partition(f"# {heading}\n")[2]
    table = re.search(r"\|---.*\n((?:\|.*\n)+)", text)[1]
    return [row.split(" | ")[0].removeprefix("| ") for row in table.splitlines()]


def test_each_row_of_the_manual_has_a_design_in_the_sweep():
    assert rows_under("What the tests assume") == list(FREEDOMS)
    assert rows_under("Reporting less") == list(WITHHELD)


def test_the_mixed_designs_take_every_freedom():
    for row, choices in FREEDOMS.items():
        ((field, value),) = choices.items()
        assert any(each.has(*value) if field == "features" else getattr(each, field) == value for each in MIXED), row


@pytest.mark.slow
@pytest.mark.parametrize("design", [*MIXED, *(PLAIN._replace(withholds=row) for row in WITHHELD)], ids=str)
def test_a_design_passes_with_few_checks_untested(design):
    failed, untested = judge_correct(design)
    assert failed == []
    assert design.withholds or len(untested) <= MAX_UNTESTED


@pytest.mark.parametrize("feature", TIMERS)
def test_no_way_of_keeping_time_hides_a_leader_that_counts_old_replies(feature):
    design, check = with_feature(feature), "an old answer does not count"
    check_only_the_wrong_one_fails(design.build(), design.build(FAULTS["believes_old_acks"]), check)


@pytest.mark.parametrize("feature", TIMERS)
def test_manual_timers_start_no_election_and_send_no_heartbeat(feature):
    text = """cluster S1 S2 S3 timers=manual latency=1ms fsync=0us
    run 2s; expect max_term = 0
    timeout S2; run 20ms; expect S2.role = leader and max_term = 1
    run 2s; set network=manual; run 2s; expect quiet and S2.role = leader and max_term = 1
    heartbeat S2; deliver S2>S1 AppendEntries; deliver S2>S3 AppendEntries
    """
    outcome = run(parse(text, "manual"), players=with_feature(feature).build())
    assert (outcome.failure, outcome.refused) == (None, [])


@pytest.mark.parametrize(
    ("name", "mistake"),
    [("stale-append-reply", "believes_old_acks"), ("removed-voters-count", "removed_candidate_counts_itself")],
)
def test_a_script_by_hand_shows_a_mistake_with_a_timer_for_each_follower(name, mistake):
    design = with_feature("a timer for each follower")._replace(has_no_op=name != "stale-append-reply")
    played = parse((SCRIPTS / f"{name}.raft").read_text(encoding="utf-8"), name)
    assert run(played, players=design.build()).passed
    assert not run(played, players=design.build(FAULTS[mistake])).passed


def test_idle_ticks_do_not_use_up_a_schedule():
    plain, ticking = PLAIN.build(), with_feature("one ticking timer").build()
    assert [schedules_break(program, STAGES[2], 1, range(10)) for program in (plain, ticking)] == [None, None]
    assert ticking.coverage["commits"] >= plain.coverage["commits"] / 2


@pytest.mark.parametrize(
    ("missed", "changes"),
    [
        (set(), ()),
        ({"timeouts"}, ('start["election_timeout"]', "[500_000, 900_000]")),
        ({"pace", "timeouts"}, ("tick, outbox = 25_000", "tick, outbox = 450_000")),
        ({"sends snapshots"}, ('self.send(peer, type="InstallSnapshot", last=self.snapshot)', "pass")),
    ],
)
def test_the_first_stage_names_a_requirement_that_a_program_misses(missed, changes):
    program = with_feature("sends only on ticks").build(fault("", "", *changes))
    assert find_missed_requirements(program, commits=True, takes_snapshots=True) == missed
    lines = "\n".join(Console((), (), None).stage(StageReport(STAGES[0]), Profile(frozenset(missed))))
    assert all(f"Some checks may not be able to run: {REASONS[name]}." in lines for name in missed)


@pytest.mark.parametrize(("untested", "state"), [(2, "passed"), (3, "incomplete")])
def test_a_stage_is_incomplete_if_more_than_a_fifth_of_its_checks_could_not_run(untested, state):
    skipped = [SkippedCheck("", says="no vote arrived")] * untested
    report = StageReport(STAGES[1], checks=[PassedCheck("")] * (10 - untested), skipped=skipped)
    report.conclude()
    assert (report.state, "What the tests assume" in report.says) == (state, state == "incomplete")


@pytest.mark.slow
def test_an_incomplete_stage_says_what_to_change_everywhere():
    text = on_starter(PLAIN.source(None)).replace('self.answer["log"] =', "_ =")
    runner = StageRunner(RunPlan(SourceProgram(COMMAND, Timeouts(), text), STAGES[3:4], seeds=1, schedules=2))
    [report] = runner.stages()
    remedy = 'checks could not run. Change this: the program does not report its "log"'
    first, second, *_ = Console((), (), None).stage(report, runner.profile)
    assert (first.split()[:2], remedy in second) == (["persistence", "INCOMPLETE"], True)
    written = document(["raft"], 1, [report])
    assert written["stages"][0]["state"] == "incomplete"
    assert not any(check["counts"] for check in written["stages"][0]["skipped"])
    assignment = assignment_of_stages()
    stored = written | {"stages": read_upload(assignment, json.dumps(written), {}, 0)[0].stages}
    sheets = [
        Sheet("", assignment, tuple(grade_report(assignment, "", json.dumps(each).encode())))
        for each in (written, stored)
    ]
    assert sheets[0].score == sheets[1].score
    assert all(re.search(f"incomplete: .*{remedy}", gradescope_document(each)["output"]) for each in sheets)


@pytest.mark.parametrize(("extra", "is_met"), [({"switched_off": True}, False), ({}, True)], ids=["new", "released"])
def test_a_check_that_the_program_switches_off_costs_the_point_that_it_shares(extra, is_met):
    written = document(
        [], 1, [StageReport(STAGES[1], checks=[PassedCheck("somebody leads"), PassedCheck("a vote counts once")])]
    )
    hidden = {"name": "other", "goal": "a vote counts once", "says": "it reports no vote", "counts": False}
    written["stages"][0]["skipped"] = [hidden | extra]
    result = grade_report(assignment_of_stages(), "", json.dumps(written).encode())[1]
    assert {goal.title: goal.met for goal in result.goals}["a vote counts once"] == is_met


def test_a_check_that_shares_the_first_point_and_is_switched_off_costs_no_other_point():
    hidden = SkippedCheck("other", "", goal="somebody leads", is_lacking=True)
    report = StageReport(
        STAGES[1], checks=[PassedCheck("somebody leads"), PassedCheck("a vote counts once")], skipped=[hidden]
    )
    written, assignment = document([], 1, [report]), assignment_of_stages()
    for each in (written, written | {"stages": read_upload(assignment, json.dumps(written), {}, 0)[0].stages}):
        goals = grade_report(assignment, "", json.dumps(each).encode())[1].goals
        assert [goal.title for goal in goals if goal.met] == ["a vote counts once"]


@pytest.mark.parametrize("feature", ["sends only on ticks", "reads only on ticks"])
def test_a_pre_vote_that_waits_for_ticks_hides_no_mistake(feature):
    design, check = LIBRARY._replace(features=(*LIBRARY.features, feature)), "a vote restarts"
    check_only_the_wrong_one_fails(design.build(), design.build(FAULTS["vote_restarts_no_timer"]), check)


def test_each_stage_draws_its_own_schedules(monkeypatch):
    seeds = []
    monkeypatch.setattr("app.checking.own_raft.running.try_schedules", lambda *given: seeds.append(given[2]) or Tried())
    program = SourceProgram(COMMAND, Timeouts(), on_starter(PLAIN.source(None)))
    list(StageRunner(RunPlan(program, schedules=1, check="schedules of faults")).stages())
    assert len(set(seeds)) == len(STAGES) - 1


def test_a_vote_that_is_cleared_at_a_timer_is_named_with_its_line():
    mistake = FAULTS["resigning_clears_vote"]
    program = LIBRARY.build(mistake)
    check = failure(program, "a newer term in a reply deposes")
    assert "cleared its vote within term 1" in check.cause.says
    assert "disk" not in check.says + check.figure_2
    assert variables_behind(check.step.what) == {"voted_for", "answer.vote"}


@pytest.mark.parametrize("words", ["a vote counts once", "an old answer does not count", "conflicting entries"])
def test_a_message_that_waits_for_a_tick_is_no_difference_from_figure_2(words):
    tried = try_once(with_feature("reads only on ticks").build(), *script(words), SEED, compares=True)
    assert [deviation.says for deviation in tried.deviations] == []


def test_a_mistake_at_a_tick_is_blamed_on_the_message_that_waited_for_it():
    program = with_feature("reads only on ticks")._replace(batch=1).build(FAULTS["trusts_leader_commit"])
    assert "last new entry" in failure(program, "a commit stops where the request ends").cause.says
