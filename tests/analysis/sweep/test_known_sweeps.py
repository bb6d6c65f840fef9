"""The bands of runs whose borders are known, the limits of a move, and the command that prints them."""

from itertools import islice
from pathlib import Path

import pytest

from app.cli import main
from raft_core.analysis.sweep import sweep as sweep_module
from raft_core.analysis.sweep.outcomes import judge_outcome
from raft_core.analysis.sweep.subjects import list_subjects
from raft_core.analysis.sweep.sweep import find_gesture, list_gestures
from raft_core.analysis.sweep.texts import Bands, Sweeps
from raft_core.analysis.work import finish
from raft_core.phrase import Requests
from tests.analysis.sweep.separate_runs import prepare
from tests.analysis.why.random_runs import judge

pytestmark = pytest.mark.slow

CUT, CRASH = (Path(__file__).with_name(f"{name}-too-late.raft") for name in ("cut", "crash"))
START = "cluster S1 S2 S3 seed=3 timing=classroom; timeout S1; run 3s; "


def fill(script, directive, subject=""):
    sweep = prepare(judge(script), directive, subject)
    finish(sweep.fill())
    return sweep.rows[0]


def plan(script, directive):
    """Return the first and last time of an action's range, without trying all of its moments."""
    sweep = prepare(judge(script), directive)
    row = sweep.rows[0]
    next((None for _ in sweep.fill() if len(row.outcomes) > 1), None)
    return row.bands[0].start_us, row.bands[-1].end_us


def list_keys(row):
    return [band.outcome.says.key.partition(".")[2] for band in row.bands]


def test_the_command_prints_the_bands_of_a_cut(capsys, transcript):
    sweep = prepare(judge(CUT.read_text(encoding="utf-8")), "isolate S1")
    finish(sweep.fill())
    changed, raft = sweep.rows
    assert list_keys(changed) == ["lost_write", "acknowledged"]
    assert list_keys(raft) == ["retried", "survives_before_retry", "acknowledged"]
    assert not changed.is_sample
    assert not raft.is_sample
    assert main(["run", str(CUT), "--timing", "78"]) == 0
    transcript.add(capsys.readouterr().out)


def test_a_crash_between_the_request_and_its_answer_appends_twice(transcript):
    sweep = prepare(judge(CRASH.read_text(encoding="utf-8")), "crash S1")
    (changed, raft), work = sweep.rows, sweep.fill()
    assert len(list(islice(work, 700))) == 700
    assert changed.is_sample
    assert list_keys(changed) == ["retried", "ran_twice", "acknowledged"], "a few moments already show every band"
    finish(work)
    assert [(band.start_us, band.outcome.harm) for band in changed.bands[1:]] == [
        (3_752_684, "ran_twice"),
        (4_478_888, None),
    ]
    transcript.add(changed.bands[1].border)
    assert list_keys(raft) == ["retried", "survives_before_retry", "acknowledged"]
    assert not changed.is_sample


@pytest.mark.parametrize(
    ("fault", "repair"), [("crash S3", "restart S3"), ("pause S3", "resume S3"), ("isolate S3", "heal")]
)
def test_a_fault_and_its_repair_do_not_pass_each_other(fault, repair):
    script = f"{START}client c1 put x 1; run 100ms; {fault}; run 300ms; {repair}; run 2s"
    assert plan(script, fault)[1] == 3_400_000
    assert plan(script, repair)[0] == 3_100_000


def test_actions_of_one_instant_keep_their_order_at_that_instant():
    script = f"{START}crash S1; client c1 put x 1 to=S1; run 1s"
    row = fill(script, "crash S1", "write")
    assert list_keys(row)[:2] == ["unanswered", "survives_unanswered"]
    assert row.bands[1].start_us == 3_000_001


def test_a_drag_of_several_servers_is_one_action():
    run = judge(f"{START}isolate S1; partition S1 S2 | S3; run 1s; snapshot S2")
    _, drag, _ = list_gestures(run)
    assert [each.directive for each in drag] == ["isolate S1", "partition S1 S2 | S3"]
    assert find_gesture(run, drag[0].position) == find_gesture(run, drag[1].position) == drag


@pytest.mark.parametrize(
    ("script", "kind"),
    [
        ("client c1 put x 1; run 100ms; crash S1; run 9s", "request"),
        ("client c1 put x 1; run 9s; crash S1", "election"),
        ("client c1 put x 1; run 100ms; timeout S2", "election"),
        ("isolate S3; run 9s; client c1 put x 1; run 2s; crash S2", "request"),
        ("remove S3; run 100ms; crash S1", "change"),
    ],
)
def test_the_default_subject_is_the_one_under_way_or_closest(script, kind, transcript):
    run = judge(START + script)
    transcript.add(name := finish(list_subjects(run, list_gestures(run)[-1][-1].position))[0].name)
    assert name.key == f"sweeps.{kind}"


def test_a_request_nearby_is_preferred_to_an_election_that_has_yet_to_begin():
    run = judge(f"{START}isolate S1; run until max_term = 2; run 1ms; client c1 put x 1 to=S1; run 1s")
    request, election, *_ = finish(list_subjects(run, list_gestures(run)[-2][-1].position))
    assert (request.name.key, election.term) == (Sweeps.request.key, 2)
    assert election.start_us < request.start_us


def test_a_crash_through_a_joint_change():
    row = fill(f"{START}reconfigure S2 S3 S4; run 100ms; crash S1", "crash S1")
    assert list_keys(row)[0] == "change_refused"
    assert list_keys(row)[-1] == "change_finishes"


def test_an_action_that_starts_a_timer_is_only_sampled():
    row = fill("cluster S1 S2 S3 seed=3 timing=classroom; run 2s; timeout S3; run 1s", "timeout S3")
    assert row.is_sample
    assert row.bands[0].outcome.says == Bands.elected(server="S3", term=1)


def test_a_move_into_a_settle_waits_for_its_end():
    run = judge(f"{START}client c1 put x 1; settle; run 200ms; crash S1")
    sweep, subject = prepare(run, "crash S1"), finish(list_subjects(run, run.branch.last_position))[0]
    finish(sweep.fill())
    (row,) = sweep.rows
    assert list_keys(row) == ["retried", "acknowledged"]
    assert row.bands[1].start_us == 3_000_000
    assert judge_outcome(finish(sweep.play(row, 3_100_000)), subject, 0) == row.bands[1].outcome


def test_a_sweep_stops_at_its_limit_and_leaves_the_run_alone(monkeypatch):
    monkeypatch.setattr(sweep_module, "MAX_ROW_STEPS", 500)
    run = judge(CUT.read_text(encoding="utf-8"))
    sweep = prepare(run, "isolate S1")
    assert sum(1 for _ in sweep.fill()) == 500
    assert all(row.is_sample and row.bands for row in sweep.rows)
    assert list(run.session.timeline.branches) == ["main"]


def test_the_command_takes_another_subject(capsys, tmp_path):
    (script := tmp_path / "crash.raft").write_text("cluster S1 S2 S3; timeout S1; client c1 put x 1; crash S3")
    assert main(["run", str(script), "--timing", "3", "--subject", "1"]) == 0
    printed = capsys.readouterr().out
    assert Bands.elected(server="S1", term=1) in printed
    assert f"--subject: 2 ({Sweeps.request(Requests.put(key='x', value='1'))})" in printed


@pytest.mark.parametrize("options", ["--timing 77", "--timing 999", "--timing 78 --subject 5", "--subject 63"])
def test_the_command_says_which_events_it_takes(capsys, options, transcript):
    assert main(["run", str(CUT), *options.split()]) == 2
    transcript.add(capsys.readouterr().err.replace(str(CUT), "FILE"))
