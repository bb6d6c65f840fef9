"""Tests that the fast path changes neither the findings nor the checkers' state."""

from __future__ import annotations

import pytest

from raft_core.check import Checks
from raft_core.check.fast_path import FastPath
from raft_core.edition import first_world
from raft_core.explore import run_schedule
from raft_core.script import parse

NEVER_STOP = frozenset({"a property that nothing breaks"})
"""Passed as `wanted`, this makes a schedule continue after its first finding."""


@pytest.mark.parametrize(
    "variant",
    [
        "",
        "half_is_enough",
        "counts_old_terms",
        "forgets_sessions",
        "checks_index_only",
        "match_when_sent",
        "skips_in_batches",
    ],
)
@pytest.mark.plain
def test_disabling_the_fast_path_gives_the_same_results(variant: str, monkeypatch: pytest.MonkeyPatch) -> None:
    variants = (variant,) if variant else ()
    quick = [run_schedule(seed, variants, wanted=NEVER_STOP) for seed in (2, 3)]
    monkeypatch.setattr(FastPath, "shortcuts", lambda fast_path: {})
    assert [run_schedule(seed, variants, wanted=NEVER_STOP) for seed in (2, 3)] == quick


def test_fast_path_covers_every_checker_of_its_events() -> None:
    """After adding a checker for one of these events, add its conditions to `FastPath` and its name here."""
    checks = Checks(first_world(parse("cluster S1 S2 S3").scenario))
    watching = {
        kind.__name__: {type(watch.__self__).__name__ for watch in watches}
        for kind, (look, watches) in checks._table().items()
        if look is not None
    }
    assert watching == {
        "EntriesAppended": {"LogMatching", "Snapshots"},
        "CommitAdvanced": {"SharedHistory", "CommitAndApply", "CommitBacking", "Membership"},
        "EntriesApplied": {"StateMachineSafety", "CommitAndApply", "Replicas", "ExactlyOnce"},
        "WriteCompleted": {"Match", "Term", "OneVotePerTerm"},
    }
