"""Every variant has a short demonstration that ends at its harm to a client, and that correct Raft survives."""

import pytest

from raft_core import parse, run
from raft_core.check.texts import Found
from raft_core.explore.client_harm import HARMS
from raft_core.explore.demonstration import START, list_scripts, run_demonstration
from raft_core.explore.harm import analyse_found
from raft_core.explore.lost_write import find_two_leaders
from raft_core.script.run import run_silently
from raft_core.variant import VARIANTS
from tests.explore.test_lost_write import plan

SCRIPTS = list_scripts()
EXAMPLES = {
    "votes_for_any_log": "lost_write",
    "reads_without_asking": "stale_read",
    "votes_twice": "different_values",
    "forgets_sessions": "ran_twice",
    "calls_unknown_refused": "false_failure",
    "leader_grants_pre_vote": "lost_leader",
    "stuck_on_old_terms": "no_answer",
}


def run_and_watch(script):
    """Return the outcome of a script, and the kinds of harm that were present at any of its steps."""
    seen = set()

    def watch(session, _refusal):
        seen.update(kind for kind, describe in HARMS.items() if describe(session.world(session.main)))

    return run(parse(script), observe=watch), seen


def test_each_variant_has_one_demonstration():
    paths = list(SCRIPTS["votes_twice"].parent.parent.glob("*/*.raft"))
    assert sorted(path.stem for path in paths) == sorted(VARIANTS)
    assert {path.parent.name for path in paths} == {*HARMS, "no_harm"}


@pytest.mark.parametrize("variant", sorted(SCRIPTS))
@pytest.mark.slow
def test_demonstration_is_short_and_ends_at_its_harm(variant):
    shown, kind = run_demonstration(SCRIPTS[variant]), SCRIPTS[variant].parent.name
    outcome, seen = run_and_watch(shown.script)
    assert outcome.passed
    assert outcome.refused == []
    assert (shown.harm is not None) if kind in HARMS else seen == set()
    assert shown.script.startswith("# ")
    assert START in shown.script
    assert {"wipe", "force", "read=local"}.isdisjoint(shown.script.split())
    start = outcome.session.timeline.world(outcome.branch, shown.start)
    assert outcome.branch.now_us - start.time_us <= 22_000_000
    if kind == "no_answer":
        # The cluster is stuck, and not merely slow.
        assert run_silently(parse(f"{shown.script}run 60s\nexpect c1.last = pending")).passed
    else:
        assert 0 < shown.end - shown.start <= 60
    if set(VARIANTS[variant].violates) - {"liveness"}:
        assert shown.finding is not None
        assert 1 <= len(shown.culprits) <= 2


@pytest.mark.parametrize("variant", sorted(SCRIPTS))
@pytest.mark.slow
def test_correct_raft_harms_no_client_in_the_same_run(variant):
    script = SCRIPTS[variant].read_text(encoding="utf-8").replace(f" variant={variant}", "")
    outcome, seen = run_and_watch(script)
    assert seen == set()
    assert outcome.session.checks(outcome.branch).findings == []
    assert outcome.failure.place.line == len(script.splitlines()) if VARIANTS[variant].violates else outcome.passed
    if SCRIPTS[variant].parent.name in ("no_answer", "lost_leader"):
        assert outcome.session.world(outcome.branch).clients["c1"].operation.outcome == "ok"


@pytest.mark.parametrize(("variant", "kind"), EXAMPLES.items())
def test_harm_is_described_with_the_values_of_the_run(variant, kind, transcript):
    assert SCRIPTS[variant].parent.name == kind
    transcript.add(run_demonstration(SCRIPTS[variant]).harm)


@pytest.mark.parametrize(
    ("variant", "culprit"),
    [
        ("votes_twice", "S2"),
        ("votes_for_any_log", "S2"),
        ("acks_whole_log", "S2"),
        ("loses_log_tail", "S2"),
        ("votes_under_lease", "S3"),
        ("operator_failover", "S3"),
        ("overlapping_changes", "S1"),
    ],
)
def test_culprit_is_the_server_that_decided_wrongly(variant, culprit):
    assert list(run_demonstration(SCRIPTS[variant]).culprits) == [culprit]


@pytest.mark.parametrize("size", [3, 5, 9])
@pytest.mark.parametrize("variant", ["votes_twice", "forgets_vote"])
def test_two_leaders_are_elected_in_the_given_cluster(variant, size):
    harm = analyse_found(find_two_leaders(plan(size, variant)), (variant,))
    assert harm.finding.says == Found.both_lead(one="S1", other=f"S{size}", term=1)
    assert list(harm.culprits) == [f"S{size // 2 + 1}"]
