"""Every unsafe variant has a short run that ends at its harm, and that correct Raft survives."""

import pytest

from raft_core import parse, run
from raft_core.explore.harm import analyse_found, plot_of, stage_plot
from raft_core.explore.harm_plots import PLOTS
from raft_core.explore.lost_write import find_two_leaders
from raft_core.variant import VARIANTS
from tests.explore.test_lost_write import plan

UNSAFE = [name for name, variant in VARIANTS.items() if set(variant.violates) - {"liveness"}]
HARMS = {
    "election_safety",
    "leader_completeness",
    "log_matching",
    "state_machine_safety",
    "linearizability",
    "exactly_once",
}
"""The properties whose violation is the damage itself, and not only a step towards it."""


def test_each_unsafe_variant_has_one_plot():
    assert sorted(name for plot in PLOTS for name in plot.variants.split()) == sorted(UNSAFE)


@pytest.mark.parametrize("variant", UNSAFE)
def test_run_is_short_and_ends_at_the_harm_that_only_the_variant_causes(variant):
    harm = stage_plot(plot_of(variant), variant)
    session = run(parse(harm.script)).session
    start, end = session.timeline.world(session.main, harm.start), session.world(session.main)
    promised = set(VARIANTS[variant].violates)
    assert harm.finding.property in (promised & HARMS or promised | HARMS)
    assert harm.finding.position == end.position
    assert 0 < end.position - start.position <= 50
    assert end.time_us - start.time_us <= 15_000_000
    assert 1 <= len(harm.culprits) <= 2
    assert {"wipe", "force"}.isdisjoint(harm.script.split())

    correct = run(parse(harm.script.replace(f"variant={variant}", "")))
    assert correct.failure.place.line == len(harm.script.splitlines())
    assert correct.session.checks(correct.branch).findings == []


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
    assert list(stage_plot(plot_of(variant), variant).culprits) == [culprit]


@pytest.mark.parametrize("size", [3, 5, 9])
@pytest.mark.parametrize("variant", ["votes_twice", "forgets_vote"])
def test_two_leaders_are_elected_in_the_given_cluster(variant, size):
    harm = analyse_found(find_two_leaders(plan(size, variant)), variant)
    assert harm.finding.says == f"S1 and S{size} both lead term 1."
    assert list(harm.culprits) == [f"S{size // 2 + 1}"]
