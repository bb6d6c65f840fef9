"""Tests that each variant fails in its own script, and that correct Raft does not.

Each script ends by expecting the failure. Without the variant, it must reach those lines and fail there, with no
findings.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from raft_core.script import Script, parse
from raft_core.script.directive import Directive
from raft_core.script.run import run
from raft_core.variant import VARIANTS, Variant
from tests.variants.scripts import DEMONSTRATIONS, SCRIPTS, SMALLER

each_variant = pytest.mark.parametrize("variant", VARIANTS.values(), ids=list(VARIANTS))


def read(variant: Variant) -> Script:
    path = SCRIPTS[variant.name]
    return parse(path.read_text(encoding="utf-8"), path.name)


def without_variant(script: Script) -> Script:
    scenario = script.scenario
    return replace(script, scenario=replace(scenario, settings=replace(scenario.settings, variant=())))


def harm(script: Script) -> list[Directive]:
    """Return the closing directives, which expect the variant's failure."""
    violations = [each for each in script.directives if each.action.directive.startswith("expect violated.")]
    return violations or [script.directives[-1]]


def is_sufficient(path: Path, variant: Variant) -> bool:
    """Return whether a script shows all of a variant's violations of safety in its smallest cluster."""
    script = parse(path.read_text(encoding="utf-8"), path.name)
    outcome = run(script)
    assert outcome.passed, outcome.transcript[-3:]
    violated = {finding.property for finding in outcome.session.checks(outcome.branch).findings}
    assert variant.violates or not violated
    return len(script.scenario.servers) == variant.smallest_cluster and set(variant.violates) <= violated | {"liveness"}


def test_every_variant_has_a_script_and_every_script_a_variant() -> None:
    assert set(SCRIPTS) == set(VARIANTS)


@pytest.mark.parametrize("name", sorted(SMALLER))
@pytest.mark.slow
def test_no_script_repeats_a_demonstration(name: str) -> None:
    assert not is_sufficient(DEMONSTRATIONS[name], VARIANTS[name])


@each_variant
@pytest.mark.slow
def test_variant_causes_its_violations_in_the_smallest_cluster(variant: Variant) -> None:
    assert SCRIPTS[variant.name].read_text(encoding="utf-8").startswith("# ")
    assert read(variant).scenario.settings.variant == (variant.name,)
    assert is_sufficient(SCRIPTS[variant.name], variant)


@each_variant
@pytest.mark.slow
def test_correct_protocol_avoids_the_failure(variant: Variant) -> None:
    script = read(variant)
    outcome = run(without_variant(script))
    assert outcome.session.checks(outcome.branch).findings == []
    if not variant.violates:
        # This variant is a harmless alternative.
        assert outcome.passed
        return
    assert outcome.failure is not None
    assert outcome.failure.place == harm(script)[0].place


@pytest.mark.parametrize(("then", "catches_up"), [("snapshot S1", False), ("snapshot S2; crash S1", True)])
def test_only_a_new_leader_sends_the_snapshot_that_the_variant_misses(then, catches_up):
    behind = "timeout S1; run 100ms; crash S3; client c1 put x 1 to=S1; run 100ms"
    script = f"cluster S1 S2 S3 seed=1 variant=misses_its_snapshot; {behind}; {then}; restart S3; run 1s"
    assert run(parse(f"{script}; expect S3.commit {'>' if catches_up else '<='} 1")).passed
