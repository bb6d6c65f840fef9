"""The committed entries that the logs mark as doomed or overwritten, and the predicates about lost writes."""

import pytest

from raft_core.analysis.status.model import LostEntries
from raft_core.script import View, parse_directive
from tests.analysis.why.random_runs import judge

MANUAL = "cluster S1 S2 S3 timers=manual variant={}; timeout S1; settle; "
ELECTED = (
    MANUAL.format("votes_for_any_log")
    + "isolate S3; client c1 put x 1; settle; crash S1; restart S1; heal; timeout S3; run until leader = S3; "
)
LEADER = {"S3": LostEntries([], [], lacking=2)}
STALE = "isolate S1; client c1 put x 1 to=S1; timeout S2; settle; client c2 put x 2 to=S2; settle; "
WIPED = "client c1 put x 1; settle; crash S1; crash S2; crash S3; wipe S1; wipe S2; wipe S3"


def lost_entries(script):
    return judge(script).status.latest.lost_entries


def test_every_copy_of_a_committed_entry_that_the_leader_lacks_is_doomed_even_after_a_crash():
    assert lost_entries(ELECTED) == dict.fromkeys(("S1", "S2"), LostEntries([(2, 2)], [])) | LEADER


def test_the_place_of_a_committed_entry_stays_marked_after_it_is_overwritten():
    assert lost_entries(ELECTED + "settle") == dict.fromkeys(("S1", "S2"), LostEntries([], [(2, 2)])) | LEADER


@pytest.mark.parametrize("ending", ["", "heal; heartbeat S2; settle"])
def test_a_stale_leader_loses_no_committed_entry(ending):
    assert lost_entries(MANUAL.format("none") + STALE + ending) == {}


def test_an_entry_that_is_deleted_and_written_again_is_not_lost():
    run = judge(MANUAL.format("truncates_always") + "client c1 put x 1; delay S1>S2 1s; heartbeat S1; run 2s; settle")
    assert not any(run.status.at(each).lost_entries for each in range(run.branch.last_position + 1))


@pytest.mark.parametrize(
    ("script", "predicate"),
    [
        (MANUAL.format("none") + STALE + "heal; heartbeat S2; settle", "gone_writes = 0 and lost_writes = 0"),
        (MANUAL.format("none") + WIPED, "gone_writes = 1 and lost_writes = 0"),
        (ELECTED + "settle; heartbeat S3; settle", "gone_writes = 1"),
    ],
)
def test_gone_writes_counts_what_the_status_reports(script, predicate):
    run = judge(script)
    assert parse_directive(f"expect {predicate}").predicate.holds(View(run.world(), run.checks))
    assert f"gone_writes = {len(run.status.latest.wrong_answers)}" in predicate
