"""The default portfolio finds the unsafe variants, most within a few hundred schedules."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

import pytest

from raft_core.explore import Plan, run_schedule, search
from raft_core.explore.search import SHORT, Found, Report
from raft_core.script import parse
from raft_core.script.run import run
from raft_core.variant import VARIANTS, Variant

WITHIN: Final = 1_500

TAKE_LONGER: Final = {
    "believes_old_acks": "five servers, and an answer that outlives two elections of the same leader",
    "commits_own_tail": "a request has to end before the follower's conflicting entry, after that index has committed",
    "keeps_old_match": "the same leader twice, and another one that replaced its entries in between",
    "leaves_before_commit": "the removed leader has to be the one that the rest cannot do without",
    "mixes_snapshots": "chunks of two snapshots have to cross",
    "reuses_read_round": "an answer has to be older than an election that happened meanwhile",
    "silent_to_old_pre_candidates": "every other way to elect a leader has to fail as well",
    "snapshot_drops_suffix": "a follower has to hold more than the snapshot that it is sent",
    "waits_after_refusing": "the patience that it loses has to run out again and again, while nobody else stands",
    "votes_under_lease": "an election has to fall into the last milliseconds of a lease",
}
"""The variants that need thousands of schedules for some seeds, with the reason. See docs/students/exploring.md."""

NEVER: Final = {
    "forgets_waiting_reads": "the last other voter has to be removed while a read waits, and writes still commit",
    "leader_grants_pre_vote": "a deposed leader costs one election, and the next one succeeds",
    "pre_vote_ignores_log": "the server with the old log has to time out first every time",
    "refuses_repeated_request": "a wasted vote costs one election, and the next one succeeds",
    "waits_for_all": "each schedule ends earlier, where the leader fails to commit what a majority has",
    "wants_term_and_length": "a long old log and a short new one have to be all that is left of a majority",
}
"""The variants that only their directed scripts expose (tests/variants/scripts.py)."""

SEEN: Final = {
    "accepts_old_leaders": 4,
    "acks_whole_log": 3,
    "appends_compacted_again": 130,
    "believes_old_heartbeats": 76,
    "calls_unknown_refused": 13,
    "changes_many_at_once": 50,
    "checks_first_entry_only": 130,
    "checks_index_only": 42,
    "commit_goes_back": 2,
    "compares_last_term_only": 12,
    "compares_log_length_only": 457,
    "compares_with_commit_index": 12,
    "counts_itself_before_fsync": 57,
    "counts_old_terms": 1,
    "counts_votes_twice": 188,
    "elects_the_removed": 22,
    "etcd_configuration": 39,
    "expires_by_own_clock": 4,
    "follower_reads_alone": 8,
    "forgets_sessions": 36,
    "half_is_enough": 17,
    "ignores_term_in_reply": 12,
    "installs_old_snapshot": 179,
    "joint_union": 713,
    "keeps_conflicting_entries": 4,
    "keeps_truncated_configuration": 4,
    "learners_count": 32,
    "lease_from_answer": 921,
    "lease_ignores_drift": 76,
    "lease_outlives_transfer": 154,
    "leaves_joint_early": 50,
    "leaves_joint_repeatedly": 428,
    "loses_log_tail": 39,
    "match_from_refusal": 1,
    "match_index_goes_back": 8,
    "misses_its_snapshot": 14,
    "never_gives_transfer_up": 245,
    "never_probes_full_window": 35,
    "next_index_goes_back": 8,
    "operator_failover": 14,
    "overlapping_changes": 95,
    "promise_counts_as_vote": 1,
    "reads_before_applying": 309,
    "reads_before_own_commit": 201,
    "reads_without_asking": 76,
    "refuses_strangers": 580,
    "removed_leader_counts_itself": 78,
    "revives_expired_session": 66,
    "silent_to_old_leaders": 12,
    "saves_vote_separately": 335,
    "skips_in_batches": 1,
    "snapshot_forgets_configuration": 78,
    "snapshot_keeps_conflict": 150,
    "snapshot_of_unapplied": 2,
    "snapshot_without_sessions": 2,
    "stuck_on_old_terms": 428,
    "term_from_snapshot": 112,
    "truncates_always": 8,
    "trusts_leader_commit": 24,
    "votes_for_any_log": 10,
    "votes_twice": 1,
}
"""A known schedule with a short counterexample for each slow variant. If it stops working, all are searched."""

FOUND: Final = [
    variant for name, variant in VARIANTS.items() if variant.violates and name not in TAKE_LONGER and name not in NEVER
]


def found_in(report: Report, variant: Variant) -> list[Found]:
    return [found for found in report.found if found.property in variant.violates]


@pytest.mark.parametrize("variant", FOUND, ids=[variant.name for variant in FOUND])
@pytest.mark.slow
def test_the_portfolio_finds_a_short_counterexample(variant: Variant) -> None:
    plan = Plan(seed=1, variant=(variant.name,), schedules=WITHIN)
    seen = SEEN.get(variant.name, 0)
    found = found_in(search(replace(plan, schedules=1), seen), variant) or found_in(search(plan), variant)
    assert found, f"not within {WITHIN} schedules"
    shortest = min(found, key=lambda one: one.interventions)
    assert shortest.interventions <= SHORT
    outcome = run(parse(shortest.script))
    assert outcome.passed, outcome.transcript[-3:]


def test_the_listed_exceptions_are_few_and_name_real_variants() -> None:
    assert set(TAKE_LONGER) | set(NEVER) <= set(VARIANTS)
    assert len(FOUND) >= 75


@pytest.mark.parametrize(("seed", "variant"), [(11, ()), (3, ("votes_twice",))])
def test_a_schedule_depends_only_on_its_seed(seed: int, variant: tuple[str, ...]) -> None:
    first, second, other = (run_schedule(each, variant) for each in (seed, seed, seed + 1))
    assert first == second
    assert first.deeds != other.deeds
