"""`make test` and the rest of `.ci/run` divide the suite between them, and the smoke tests open the main pages."""

import json
import os
import subprocess
import sys
from itertools import combinations

import pytest

from tools.environment import ROOT

MARKERS = ("slow", "browser", "smoke", "two_servers")
CASES = ["_".join(("test", *marks)) for count in range(5) for marks in combinations(MARKERS, count)]
PAGES = {
    *("home", "handbook", "reference", "lab", "practice", "puzzle", "challenge"),
    *("class", "homework", "course", "editor"),
}
MAX_SMOKE_TESTS = 10
DESCRIBE_SUITE = """
import json, sys, pytest

class Writer:
    def pytest_collection_finish(self, session):
        smoke, samples = [], {}
        for item in session.items:
            smoke += [marker.args for marker in item.iter_markers("smoke")]
            if sample := item.get_closest_marker("ci_sample"):
                test = item.nodeid.partition("[")[0]
                samples[test] = [each for each in samples.get(test, sample.args) if each != item.callspec.id]
        with open(sys.argv[1], "w") as file:
            json.dump({"smoke": smoke, "samples": samples}, file)

raise SystemExit(pytest.main(["--collect-only", "-qqq"], [Writer()]))
"""
SWEEPS = """
import pytest

@pytest.mark.parametrize("size", [3, 5, 9])
@pytest.mark.ci_sample("5")
def test_fast(size): pass

@pytest.mark.slow
@pytest.mark.parametrize("size", [3, 5, 9])
@pytest.mark.ci_sample("3", "9")
def test_slow(size): pass
"""


@pytest.fixture
def select(tmp_path):
    """Return a function that lists the tests that options select, in a suite with every combination of markers."""
    names = (*MARKERS, "ci_sample", "exhaustive")
    (tmp_path / "pytest.ini").write_text("[pytest]\nmarkers =" + "".join(f"\n  {name}" for name in names))
    with (tmp_path / "test_cases.py").open("w") as file:
        file.write("import pytest\n")
        for case in CASES:
            file.writelines(f"@pytest.mark.{name}\n" for name in MARKERS if name in case)
            file.write(f"def {case}(): pass\n")

    def select(*options):
        command = [sys.executable, "-m", "pytest", "-p", "tests.selection", "--collect-only", "-q", *options]
        environment = {**os.environ, "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
        output = subprocess.check_output(command, cwd=tmp_path, env=environment, text=True)
        return [line.partition("::")[2] for line in output.splitlines() if "::" in line]

    return select


@pytest.mark.slow
def test_short_and_remaining_run_every_test_once(select):
    short = select("--short")
    assert sorted(short + select("--remaining")) == sorted(CASES)
    assert short == [case for case in CASES if case == "test" or "smoke" in case]
    assert select("--short", "--quick") == ["test", "test_smoke"]


@pytest.mark.slow
@pytest.mark.parametrize("options", [("-k", "slow"), ("-m", "slow"), ("test_cases.py",), ("--two-servers",)])
def test_an_explicit_selection_overrides_short(select, options):
    assert "test_slow" in select("--short", *options)


@pytest.mark.slow
def test_ci_runs_only_the_sample_of_a_sweep(select, tmp_path):
    (tmp_path / "test_cases.py").write_text(SWEEPS)
    assert select("--short") == ["test_fast[5]"]
    assert select("--remaining") == ["test_slow[3]", "test_slow[9]"]
    assert len(select()) == 6


@pytest.fixture(scope="module")
def suite(tmp_path_factory):
    """Return the pages of the smoke tests, and each sampled test with the IDs of its sample that name no case."""
    file = tmp_path_factory.mktemp("suite") / "suite.json"
    subprocess.run([sys.executable, "-c", DESCRIBE_SUITE, file], cwd=ROOT, check=True)
    return json.loads(file.read_text())


@pytest.mark.slow
def test_samples_name_existing_cases(suite):
    """Otherwise, renaming a scenario would silently remove a test from CI."""
    assert suite["samples"]
    assert {test: unknown for test, unknown in suite["samples"].items() if unknown} == {}


@pytest.mark.slow
def test_smoke_tests_cover_the_main_pages(suite):
    tests = suite["smoke"]
    assert PAGES - {page for pages in tests for page in pages} == set()
    assert len(tests) <= MAX_SMOKE_TESTS
