"""A cause comes from the data of a run: not from a finding's words, and not from what a reply leaves open."""

import json
from dataclasses import replace

import pytest

from app.checking.own_raft.cause import is_flood
from app.checking.own_raft.reported_lines import locate_reported
from app.checking.own_raft.source_lines import locate
from app.checking.own_raft.trial import try_once
from raft_core.check import Finding
from raft_core.check.texts import Found
from raft_core.programs import failures
from tests.own_raft import test_wrong_step as on_starter
from tests.own_raft.faults import fault
from tests.own_raft.scripts import SEED, failure, script
from tests.own_raft.sweep import PLAIN, has_false_cause
from tests.own_raft.test_sweep import FAULTS
from tools.raft_mutation import load_designs

pytestmark = pytest.mark.slow
READS_UPTO = "        handle = {", '        message.setdefault("match", message.get("upto"))\n        handle = {'
"""A change with which a program understands `upto` in a reply, which the tests do not."""


@pytest.mark.parametrize(
    ("name", "words", "index"),
    [("follower_saves_no_change", "survives a crash", 3), ("candidate_saves_nothing", "keeps its own vote", None)],
)
def test_rewording_the_findings_changes_neither_the_cause_nor_the_entry(monkeypatch, name, words, index):
    usual = failure(PLAIN.build(FAULTS[name]), words)
    monkeypatch.setattr(Found.entry_not_on_disk, "english", "{server} forgot to save.")
    monkeypatch.setattr(Found.own_vote_not_on_disk, "english", "{server} has no entry 7 about its vote.")
    reworded = failure(PLAIN.build(FAULTS[name]), words)
    assert reworded.says != usual.says
    assert "what this handler saves" in usual.cause.says
    assert (reworded.cause, reworded.index) == (usual.cause, index)


@pytest.mark.parametrize(
    ("error", "expected"),
    [
        (failures.FLOODS(limit=5, message="{}").reworded("Too many."), True),
        (failures.RESENDS(peer="S2", limit=5, previous=1), True),
        (failures.RAISED("ValueError: too many messages within a second"), False),
    ],
)
def test_a_flood_is_known_by_its_kind(error, expected):
    assert is_flood(Finding("program", 0, 0, (1,), failures.AT_SERVER(server="S1", failure=error))) == expected


def test_a_reply_without_an_index_acknowledges_the_snapshot_that_it_answers():
    wrong = FAULTS["reply_acks_newest_snapshot"]
    wrong = wrong._replace(changes=(*wrong.changes, READS_UPTO, ('match=last["index"])', 'upto=last["index"])')))
    assert "S3 acknowledged 2, yet the next request" in failure(PLAIN.build(wrong), "only its snapshot").cause.says


def test_replies_that_may_have_acknowledged_anything_say_nothing_about_match_index():
    counts_old = "servers = self.servers()\n        held", "servers = self.configuration(self.commit)[1]\n        held"
    hides_index = "success=True, match=match)", 'success=True, **{"upto" if self.me == "S3" else "match": match})'
    wrong = PLAIN.build(fault("", "", *counts_old, *hides_index, *READS_UPTO))
    assert "matchIndex has to be 3 for S2." in failure(wrong, "leaves does not count").cause.says


@pytest.mark.parametrize("features", [("one ticking timer",), ("pre-vote", "one ticking timer")])
def test_equal_random_numbers_are_the_cause_of_endless_split_votes(features):
    wrong = PLAIN._replace(features=features).build(fault("", "", 'start["random"]', "42"))
    assert "S1, S2 and S3 drew the same election timeouts" in failure(wrong, "failed election is repeated").cause.says


@pytest.mark.parametrize(
    ("right", "wrong", "words"),
    [
        ('snap = m["snap"]', 'snap = m["snap"] | {"servers": self.snap["servers"]}', "brings its configuration"),
        ("self.config(index)[1]", "self.config()[1]", "no later configuration"),
    ],
    ids=["installed", "taken"],
)
def test_wrong_servers_in_a_snapshot_lead_to_the_call_that_saved_them(right, wrong, words):
    source = load_designs()["everything"].replace(right, wrong)
    step = on_starter.failure(source, words).step
    lines = [text for _, text in locate(source, step.inputs, step.answer, step.what)]
    assert lines[-1] == "self.save(log=self.log, snap=self.snap)"
    assert any(text.startswith("self.compact(") for text in lines)
    locations = {field: [f"raft.go:{number}" for number in range(9)] for field in ("role", "snapshot", "send")}
    reported = replace(step, answer=json.dumps({"locations": locations | {"write": ["raft.go:70"]}}).encode())
    assert locate_reported(["/nowhere/my-raft"], reported) == ["raft.go:70"]


def test_the_sweep_notices_a_cause_that_the_fault_has_not_touched():
    stage, scene = script("same length")
    wrong = FAULTS["saves_only_other_lengths"]
    assert try_once(PLAIN.build(wrong), stage, scene, SEED).broken
    assert not has_false_cause(PLAIN, wrong, stage, scene)

    class FaultyDesign(type(PLAIN)):
        """A design that has the fault by itself, so that planting it changes no step."""

        def source(self, _):
            return super().source(wrong)

    assert has_false_cause(FaultyDesign(*PLAIN), wrong, stage, scene)
