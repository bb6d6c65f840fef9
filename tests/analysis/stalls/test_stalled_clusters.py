"""A stalled cluster's cause and cure are named, by the diagnosis and in transcripts. `stuck` agrees."""

from pathlib import Path

import pytest

from app.learning.lessons.conditions import predicate
from raft_core import parse, run
from raft_core.analysis.stalls.texts import Attempts, Cures, Stalls, cite
from raft_core.explore.demonstration import list_scripts
from raft_core.script import View
from raft_core.script.stalls import format_diagnosis
from tests.analysis.stalls.clusters import FIVE, LED, STALLS, THREE
from tests.analysis.stalls.diagnoses import (
    diagnose_script,
    find_sentences,
    list_cures,
    list_explanations,
)

REPORTS = sorted((Path(__file__).parents[2] / "cases" / "elections").glob("*.raft"))
EXPECTED = {
    "bridge": (Attempts.refused, ["heal S1-S3", "set check_quorum=on"]),
    "majority down": (Attempts.paused, ["restart S1"]),
    "log behind": (Stalls.waits, ["timeout S3"]),
    "split votes": (Attempts.refused, ["set election_timeout=200ms..400ms"]),
    "slow network": (Stalls.slow_messages, ["set election_timeout=1250ms..2500ms"]),
    "deaf leader": (Attempts.cut_back, ["heal S1-S2", "set check_quorum=on; set pre_vote=on"]),
    "disks": (Attempts.disk_stopped, ["disk S2 fsync=1ms..2ms"]),
    "joint": (Stalls.joint_count, ["restart S4; set pre_vote=on"]),
    "variant": (Attempts.refused, ["set variant=none"]),
    "hub is behind": (Stalls.is_refused, ["restart S1"]),
    "leader's disk": (Attempts.own_disk, ["disk S1 fsync=1ms..2ms"]),
    "wiped": (Attempts.refused, ["crash S1; restart S1"]),
    "leader crashed": (Cures.wait, [""]),
    "slow disks": (Attempts.not_counted, ["disk S2 fsync=1ms..2ms", "set election_timeout=1250ms..2500ms"]),
    "held": (Attempts.dropped, ["set network=auto"]),
    "loss": (Attempts.lost, ["set loss=0%"]),
}


@pytest.mark.parametrize("name", STALLS)
@pytest.mark.slow
def test_cause_and_cures_are_named(name, transcript):
    diagnosis, (cause, scripts) = diagnose_script(STALLS[name]), EXPECTED[name]
    transcript.add(*find_sentences(diagnosis, cause))
    assert list_cures(diagnosis) == scripts
    for script in scripts:
        assert run(parse(f"{STALLS[name]}\n{script}\nclient c9 put z 1; run until c9.last = ok")).passed


def test_a_cure_has_no_needless_repair():
    [cure] = diagnose_script(f"{FIVE}; partition S1 | S2 | S3 | S4 | S5; crash S1; crash S5; run 1s").cures
    assert cure.script == "heal S2-S3; heal S2-S4"


def test_the_refusals_are_shown_if_nobody_can_win():
    attempt = diagnose_script(STALLS["hub is behind"]).attempts[-1]
    assert (attempt.server, [each.result for each in attempt.responses].count("refused")) == (3, 3)


def test_a_leader_with_a_majority_is_not_stalled():
    assert not diagnose_script(f"{THREE}; {LED}; crash S3; run 1s").is_stalled


@pytest.mark.slow
def test_a_stall_that_a_variant_causes_has_a_cure():
    paths = [path for path in list_scripts().values() if path.parent.name == "no_answer"]
    found = {path.stem: diagnose_script(path.read_text(encoding="utf-8")) for path in paths}
    # That variant stops only a read.
    assert [name for name, diagnosis in found.items() if not diagnosis.cures] == ["forgets_waiting_reads"]


@pytest.mark.parametrize(
    ("script", "count"),
    [
        (f"{THREE}; {LED}; crash S1; run 3s", 0),
        (f"{STALLS['bridge']}; run 3s", 1),
        (f"{STALLS['bridge']}; expect leader = S3", 1),
        (f"{STALLS['bridge']}; heal; run 1s; isolate S1; isolate S2; isolate S3; run 2s", 2),
        (STALLS["log behind"], 1),
    ],
)
def test_a_transcript_explains_each_stall_once(script, count):
    assert len(list_explanations(run(parse(script)).transcript)) == count


@pytest.mark.parametrize(
    ("script", "section"),
    [(f"{LED}; timeout S3", "9.6"), ("server S2 term=1 log=1; server S3 term=1; timeout S3", "5.4.1")],
    ids=["leader", "log"],
)
def test_a_transcript_says_why_a_pre_vote_is_refused(script, section, transcript):
    lines = run(parse(f"{THREE} pre_vote=on; {script}; run 50ms")).transcript
    transcript.add(*(line for line in lines if f"{section})" in line))
    assert transcript.lines


@pytest.mark.parametrize(
    ("name", "then"),
    [
        ("bridge", "expect stuck; client c2 put k 2; disk S5 hang; expect stuck; set check_quorum=on"),
        ("split votes", "expect stuck; set election_timeout=200ms..400ms"),
        ("leader's disk", "expect stuck; crash S1"),
        ("majority down", ""),
        ("joint", ""),
        ("leader crashed", ""),
        ("held", ""),
    ],
)
def test_stuck_holds_exactly_while_a_connected_majority_can_confirm_no_write(name, then):
    assert run(parse(f"{STALLS[name]}\n{then}\nexpect not stuck")).passed


@pytest.mark.parametrize(
    ("script", "in_release", "is_stalled"),
    [
        (STALLS["bridge"], False, True),
        (f"{THREE} timers=manual; {LED}; disk S1 hang", False, True),
        (f"{THREE} timers=manual network=manual", True, False),
        (f"{THREE} timers=manual variant=refuses_equal_logs", True, True),
    ],
)
def test_stuck_has_the_verdicts_of_release_88d0f181_in_a_lesson(script, in_release, is_stalled):
    session = run(parse(script)).session
    view = View(session.world(session.main), session.checks(session.main))
    for text in ("stuck", "STUCK = true", "leaders = 9 or not (leaders < 9 and not stuck)"):
        assert predicate(text, {}).holds(view) == in_release
    assert predicate("stalled", {}).holds(view) == is_stalled


@pytest.mark.parametrize("path", REPORTS, ids=lambda path: path.stem)
def test_a_reported_bug_passes_with_correct_raft_and_fails_with_its_variant(path):
    script = path.read_text(encoding="utf-8")
    outcome = run(parse(script))
    assert outcome.passed
    variants = {
        "newer-term-in-a-reply": "ignores_term_in_reply",
        "read-waits-then-quorum-shrinks": "forgets_waiting_reads",
    }
    if variant := variants.get(path.stem):
        assert not run(parse(script.replace(" seed=", f" variant={variant} seed="))).passed
    else:
        assert (
            sum(Attempts.refused(servers="S2", citation=cite("diss. 9.6")) in line for line in outcome.transcript) == 1
        )


def test_a_missing_majority_is_explained_once(transcript):
    script = "cluster S1 S2 S3 S4 S5 S6 S7 S8 seed=1; crash S1; crash S2; crash S3; crash S4; run 1s"
    diagnosis = diagnose_script(script)
    assert (len(diagnosis.attempts), list(diagnosis.chances)) == (1, [])
    transcript.add(*format_diagnosis(diagnosis))


def test_servers_with_the_same_chances_share_a_sentence(transcript):
    diagnosis = diagnose_script(f"{FIVE}; partition S1 S2 | S3 S4 | S5; run 1s")
    assert [chance.server for chance in diagnosis.chances] == [1, 2, 3, 4, 5]
    assert [chance.says.key for chance in diagnosis.chances] == [*[Stalls.all_reach_too_few.key] * 4, Stalls.alone.key]
    transcript.add(*format_diagnosis(diagnosis))


def test_many_links_are_healed_with_one_sentence():
    lagging = "cluster S1 S2 S3 S4 S5 S6 S7 seed=4; timeout S1; run 1s; partition S1 S2 S3 S4 | S5 S6 | S7; run 1s"
    assert [cure.script for cure in diagnose_script(lagging).cures] == ["heal"]
