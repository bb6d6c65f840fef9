"""The top-level API of `raft_core`, and its documentation."""

import ast
import doctest
import re
import subprocess
import sys
from dataclasses import replace
from importlib import import_module
from pkgutil import resolve_name

import pytest

import raft_core
from tests.app.released_program import read_released_file
from tools.environment import ROOT

GUIDE_PATH = "docs/reference/library.md"
GUIDE = ROOT / GUIDE_PATH


def test_the_documented_examples_run():
    result = doctest.testfile(str(GUIDE), module_relative=False, encoding="utf-8", verbose=False)
    assert result.attempted
    assert not result.failed


def exported_names(guide):
    return set(re.findall(r"`(\w+)`", guide.partition("`raft_core` exports")[2].partition(".")[0]))


def test_the_guide_lists_exactly_the_exported_names():
    assert exported_names(GUIDE.read_text(encoding="utf-8")) == set(raft_core.__all__) <= set(dir(raft_core))


def test_the_examples_of_the_previous_release_run_unchanged():
    examples = doctest.DocTestParser().get_doctest(read_released_file(GUIDE_PATH), {}, GUIDE_PATH, None, 0)
    result = doctest.DocTestRunner(verbose=False).run(examples)
    assert result.attempted
    assert not result.failed


def test_the_names_that_the_previous_release_offers_can_be_imported():
    guide = read_released_file(GUIDE_PATH)
    exported = {f"raft_core.{name}" for name in exported_names(guide)}
    qualified = set(re.findall(r"`(raft_core\.[\w.]+)`", guide))
    assert exported
    assert qualified
    for name in exported | qualified:
        resolve_name(name)


def test_the_stub_declares_the_exported_objects():
    stub = ast.parse((ROOT / "raft_core" / "__init__.pyi").read_text(encoding="utf-8"))
    imports = [node for node in stub.body if isinstance(node, ast.ImportFrom) and node.module != "typing"]
    declared = {each.asname: getattr(import_module(node.module), each.name) for node in imports for each in node.names}
    assert declared == {name: getattr(raft_core, name) for name in raft_core.__all__ if name != "ENGINE_VERSION"}


def test_importing_a_submodule_does_not_load_the_simulator():
    code = "import sys, raft_core.units; print(*sorted(name for name in sys.modules if name.startswith('raft_core')))"
    loaded = subprocess.check_output([sys.executable, "-c", code], cwd=ROOT, text=True).split()
    assert loaded == ["raft_core", "raft_core.units"]


def test_an_unknown_name_raises_attribute_error():
    with pytest.raises(AttributeError, match="has no attribute 'paxos'"):
        _ = raft_core.paxos


def test_a_custom_variant_stays_in_force_when_a_script_sets_another():
    custom = replace(raft_core.VARIANTS["votes_twice"], name="custom")
    outcome = raft_core.run(raft_core.parse("cluster S1 S2 S3\nset variant=forgets_vote\n"), variant=custom)
    rules, correct = outcome.session.world(outcome.branch).rules, raft_core.Rules()
    assert rules.may_grant_vote is not correct.may_grant_vote
    assert rules.survives_restart is not correct.survives_restart
