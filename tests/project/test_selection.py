"""`make test` and the rest of `.ci/run` divide the suite between them, and the smoke tests open every kind of page."""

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
    *("class", "homework", "graded problems", "course", "editor", "lti"),
    *("recap", "embed", "offline", "report"),
}
MAX_SMOKE_TESTS = 12
MAX_EXHAUSTIVE_BROWSER_TESTS = 60
SEEDS = {"seed", "first", "block"}
SIZES = {"size", "width", "height", "n", "count", "depth", "attacks", "last_stage"}
"""With `SEEDS`, the only parameters in which an exhaustive case may differ from a case that CI runs."""
OTHER_SYSTEMS = ("tests/browser/test_image.py", "tests/windows/")
DESCRIBE_SUITE = """
import json, sys, pytest

def describe(item):
    parameters = item.callspec.params if hasattr(item, "callspec") else {}
    return {
        "id": item.nodeid,
        "markers": {m.name: m.args if m.name in ("smoke", "ci_sample") else () for m in item.iter_markers()},
        "parameters": {key: value if isinstance(value, int | str) else id(value) for key, value in parameters.items()},
    }

class Writer:
    def pytest_collection_finish(self, session):
        with open(sys.argv[1], "w") as file:
            json.dump([describe(item) for item in session.items], file)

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
    """Return the ID, markers and parameters of every test."""
    file = tmp_path_factory.mktemp("suite") / "suite.json"
    subprocess.run([sys.executable, "-c", DESCRIBE_SUITE, file], cwd=ROOT, check=True)
    return json.loads(file.read_text())


def marked(suite, marker):
    return [test for test in suite if marker in test["markers"]]


def function_of(test):
    return test["id"].partition("[")[0]


def behaviour_of(test):
    """Return a test's function, and its parameters other than seeds and sizes."""
    return function_of(test), *(each for each in test["parameters"].items() if each[0] not in SEEDS | SIZES)


@pytest.mark.slow
def test_ci_leaves_out_only_further_seeds_and_sizes_other_browsers_and_other_systems(suite):
    in_ci = {behaviour_of(test) for test in suite if "exhaustive" not in test["markers"]}
    exhaustive = marked(suite, "exhaustive")
    sweeps = [
        test for test in exhaustive if "engine" not in test["parameters"] and not test["id"].startswith(OTHER_SYSTEMS)
    ]
    assert {test["id"] for test in sweeps if behaviour_of(test) not in in_ci} == set()
    assert len(marked(exhaustive, "browser")) <= MAX_EXHAUSTIVE_BROWSER_TESTS


@pytest.mark.slow
def test_samples_name_existing_cases(suite):
    """Otherwise, renaming a scenario would silently remove a test from CI."""
    sampled = marked(suite, "ci_sample")
    named = {f"{function_of(test)}[{case}]" for test in sampled for case in test["markers"]["ci_sample"]}
    assert named
    assert named - {test["id"] for test in sampled} == set()


@pytest.mark.slow
def test_smoke_tests_cover_every_kind_of_page(suite):
    tests = [test["markers"]["smoke"] for test in marked(suite, "smoke")]
    assert PAGES - {page for pages in tests for page in pages} == set()
    assert len(tests) <= MAX_SMOKE_TESTS
