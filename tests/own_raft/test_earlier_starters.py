"""Programs on the untyped C++, Go and Java starters of 0.5.0 keep working, also in the autograder."""

import shutil

import pytest

from app.checking.own_raft.typed_starters import find_project
from tests.own_raft.test_grading import PROGRAMS, graded
from tests.own_raft.test_rust_starter import edit
from tests.own_raft.test_starters import build, elects
from tests.own_raft.test_toolchains import autograder, needs_root
from tools.environment import ROOT

SOLUTIONS = {"cpp": "raft.hpp", "go": "raft.go", "java": "Raft.java"}

pytestmark = [pytest.mark.slow, pytest.mark.parametrize("language", SOLUTIONS)]


@pytest.fixture
def project(tmp_path, language):
    shutil.unpack_archive(ROOT / "tests/golden/starters-88d0f181.zip", tmp_path)
    shutil.copy(PROGRAMS / "earlier_starters" / SOLUTIONS[language], tmp_path / language)
    if language == "cpp":
        # Optimizing takes most of the time of a build, and this Makefile has no variable for it.
        edit(tmp_path / "cpp/Makefile", "-O2 -g", "-O0")
    return tmp_path / language


def test_a_program_elects_a_leader_and_is_not_taken_for_a_typed_one(project, language):
    command = build(language, project)
    elects(command)
    assert find_project(command) is None


@needs_root
def test_the_autograder_builds_and_passes_a_program(project, language, tmp_path):
    result = graded(autograder(tmp_path, language), project)
    assert result["score"] == sum(test["max_score"] for test in result["tests"]) > 0, result["output"]
