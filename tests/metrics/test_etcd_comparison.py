"""The simulator's columns of docs/reference/etcd-comparison.md, beside those of a real etcd."""

from pathlib import Path

import pytest

from tools.etcd_comparison.conclusions import conclude, recorded, simulated
from tools.etcd_comparison.incidents import INCIDENTS

ROOT = Path(__file__).parents[2]


@pytest.mark.slow
@pytest.mark.parametrize("incident", INCIDENTS, ids=[each.name for each in INCIDENTS])
def test_a_blocking_disk_gives_the_conclusions_that_the_manual_reports_of_etcd(incident):
    page = (ROOT / "docs/reference/etcd-comparison.md").read_text(encoding="utf-8")
    [row] = (line for line in page.splitlines() if line.startswith(f"| {incident.title} |"))
    real, *cells = row.strip("| ").split(" | ")[1:]
    blocking, default = (cell.replace("the same ", real.partition("(")[0]) for cell in cells)
    assert blocking == str(conclude(simulated(incident, is_blocking=True)))
    assert blocking.partition("(")[0] == real.partition("(")[0]
    assert default.removeprefix("**differs:** ") == str(conclude(simulated(incident, is_blocking=False)))


def test_a_real_recording_of_a_slow_disk_on_the_leader_has_no_election_and_no_lag():
    conclusion = conclude(recorded(ROOT / "tests/cases/metrics/etcd-leader-disk-slow"))
    assert (conclusion.has_new_leader, conclusion.lagging) == (False, ())
