"""The `.expected` files notice any change, and `--reword` accepts only a change of words."""

from types import SimpleNamespace

import pytest

from raft_core.analysis.stalls.texts import Stalls
from raft_core.phrase import Phrase, listed
from tests.transcripts import Transcript, compare

DOWN = Stalls.all_down(listed(["S1", "S2"]))
PLAIN = "line 7: commit_backing: n1 committed index 2 too early (5.3)."


def check(path, *texts, case="test_a", cases=("test_a", "test_b"), reword=False, rerecord=False):
    (collected := Transcript()).add(*texts)
    compare(collected.lines, path, case, cases, SimpleNamespace(reword=reword, rerecord=rerecord))


@pytest.fixture
def path(tmp_path):
    check(tmp_path / "a.expected", "", case="test_b", rerecord=True)
    check(tmp_path / "a.expected", DOWN, PLAIN, rerecord=True)
    return tmp_path / "a.expected"


def test_new_words_fail_until_they_are_accepted(path):
    reworded = Phrase("Both have crashed.", DOWN.key, "Both have crashed.", DOWN.values), PLAIN.replace("early", "soon")
    with pytest.raises(AssertionError, match="--reword"):
        check(path, *reworded)
    check(path, *reworded, reword=True)
    check(path, *reworded)
    check(path, "", case="test_b")


@pytest.mark.parametrize(
    "texts",
    [
        (Stalls.all_paused(listed(["S1", "S2"])), PLAIN),
        (Stalls.all_down(listed(["S1", "S3"])), PLAIN),
        (DOWN, PLAIN.replace("n1", "n2")),
        (DOWN, PLAIN.replace("5.3", "3.5")),
        (DOWN, PLAIN.replace("commit_backing", "own_term_commit")),
        (DOWN, PLAIN.replace("line 7", "line 2").replace("index 2", "index 7")),
        (DOWN,),
    ],
)
def test_rewording_accepts_no_other_facts(path, texts):
    with pytest.raises(AssertionError, match="facts differ"):
        check(path, *texts, reword=True)
    check(path, DOWN, PLAIN)


def test_a_missing_or_obsolete_section_fails(path):
    with pytest.raises(AssertionError, match="lacks this test"):
        check(path, DOWN, case="test_c", reword=True)
    with pytest.raises(AssertionError, match="is gone"):
        check(path, DOWN, PLAIN, cases=["test_a"])
    check(path, DOWN, PLAIN, cases=["test_a"], rerecord=True)
    assert "test_b" not in path.read_text(encoding="utf-8")
