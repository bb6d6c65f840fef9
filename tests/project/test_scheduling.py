"""The order in which parallel workers get the tests."""

from dataclasses import dataclass

import pytest

from tests.scheduling import arrange


@dataclass(frozen=True)
class Item:
    path: str
    number: int
    marker: str

    def get_closest_marker(self, name):
        return name in self.marker.split() or None


def suite(**counts):
    return [Item(f"test_{kind}.py", number, kind) for kind, count in counts.items() for number in range(count)]


@pytest.mark.parametrize("workers", [1, 2, 3, 4, 8])
@pytest.mark.parametrize("counts", [(0, 0, 0), (9, 0, 0), (0, 9, 0), (0, 0, 9), (5, 30, 2), (3, 7, 41)])
def test_every_test_runs_once(workers, counts):
    items = suite(**dict(zip(("browser", "slow", "fast"), counts, strict=True)))
    ordered = arrange(items, workers)
    assert len(ordered) == len(items)
    assert set(ordered) == set(items)


def test_workers_begin_with_browser_or_slow_tests_and_end_with_fast_ones():
    kinds = "".join(item.marker[0] for item in arrange(suite(fast=10, browser=4, slow=6), 4))
    assert [kinds[at : at + 5] for at in range(0, 20, 5)] == ["bbfff", "bbfff", "sssff", "sssff"]


def test_browser_tests_are_divided_even_if_all_other_tests_are_slow():
    kinds = "".join(item.marker[0] for item in arrange(suite(browser=4, slow=16), 4))
    assert [kinds[at : at + 5] for at in range(0, 20, 5)] == ["bbsss", "bbsss", "sssss", "sssss"]


def test_files_with_a_slow_browser_test_come_first():
    site = [Item("test_site.py", 0, "browser"), Item("test_site.py", 1, "browser slow")]
    assert arrange([*suite(browser=4, slow=3), *site], 3)[:2] == site


def test_checks_come_before_the_slow_tests():
    kinds = "".join(item.marker[0] for item in arrange(suite(fast=6, slow=2, checks=2, browser=2), 2))
    assert kinds == "bbffff" + "ccssff"
