"""A stalled cluster's cause and cure are named, by the diagnosis and in transcripts. `stuck` agrees."""

from pathlib import Path

import pytest

from app.learning.lessons.conditions import predicate
from raft_core import parse, run
from raft_core.diagnosis.answer import diagnose
from raft_core.explore.demonstration import list_scripts
from raft_core.script import View
from raft_core.script.stalls import format_diagnosis
from tests.diagnosis.clusters import FIVE, LED, STALLS, THREE

REPORTS = sorted((Path(__file__).parents[1] / "cases" / "elections").glob("*.raft"))
EXPECTED = {
    "bridge": ("S2 refused (dissertation §9.6). S2 has heard from a leader", ["heal S1-S3", "set check_quorum=on"]),
    "majority down": ("S4 never received the request: S4 was paused.", ["restart S1"]),
    "log behind": ("S3 could win, but its timer hasn't expired.", ["timeout S3"]),
    "split votes": ("S1 refused (§5.2). S1 has voted for S1", ["set election_timeout=200ms..400ms"]),
    "slow network": ("A request and its reply can take 800ms", ["set election_timeout=1250ms..2500ms"]),
    "deaf leader": (
        "S1 got no reply: the return link was cut.",
        ["heal S1-S2", "set check_quorum=on; set pre_vote=on"],
    ),
    "disks": ("S2's disk had stopped.", ["disk S2 fsync=1ms..2ms"]),
    "joint": ("1 of the new voters (2 needed) and 3 of the old", ["restart S4; set pre_vote=on"]),
    "variant": ("The logs are equal, and S2 requires a newer one.", ["set variant=none"]),
    "hub is behind": ("S3 can't win: S2, S4 and S5 would refuse.", ["restart S1"]),
    "leader's disk": ("S1 was still waiting for its own disk.", ["disk S1 fsync=1ms..2ms"]),
    "wiped": ("S2 refused (§5.3). S2 has no entry 2.", ["crash S1; restart S1"]),
    "leader crashed": ("Wait. Then S2 can commit", [""]),
    "slow disks": ("S1 agreed, but too late", ["disk S2 fsync=1ms..2ms", "set election_timeout=1250ms..2500ms"]),
    "held": ("S2 never received the request: the message was dropped by hand.", ["set network=auto"]),
    "loss": ("the network lost the message", ["set loss=0%"]),
}


def diagnose_end(script):
    outcome = run(parse(script))
    return diagnose(outcome.session, outcome.branch, outcome.branch.last_position)


@pytest.mark.parametrize("name", STALLS)
@pytest.mark.slow
def test_cause_and_cures_are_named(name):
    diagnosis, (cause, scripts) = diagnose_end(STALLS[name]), EXPECTED[name]
    assert cause in "\n".join(format_diagnosis(diagnosis))
    assert [cure.script for cure in diagnosis.cures] == scripts
    for script in scripts:
        assert run(parse(f"{STALLS[name]}\n{script}\nclient c9 put z 1; run until c9.last = ok")).passed


def test_a_cure_has_no_needless_repair():
    [cure] = diagnose_end(f"{FIVE}; partition S1 | S2 | S3 | S4 | S5; crash S1; crash S5; run 1s").cures
    assert cure.script == "heal S2-S3; heal S2-S4"


def test_the_refusals_are_shown_if_nobody_can_win():
    attempt = diagnose_end(STALLS["hub is behind"]).attempts[-1]
    assert (attempt.server, [each.result for each in attempt.responses].count("refused")) == (3, 3)


def test_a_leader_with_a_majority_is_not_stalled():
    assert not diagnose_end(f"{THREE}; {LED}; crash S3; run 1s").is_stalled


@pytest.mark.slow
def test_a_stall_that_a_variant_causes_has_a_cure():
    paths = [path for path in list_scripts().values() if path.parent.name == "no_answer"]
    found = {path.stem: diagnose_end(path.read_text(encoding="utf-8")) for path in paths}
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
    assert sum("Why is there no progress?" in line for line in run(parse(script)).transcript) == count


@pytest.mark.parametrize(
    ("script", "says"),
    [
        (f"{LED}; timeout S3", "S1 would not vote for S3 in term 2: S1 is the leader (diss. 9.6)."),
        (f"{LED}; timeout S3", "S2 would not vote for S3 in term 2: it heard from its leader"),
        ("server S2 term=1 log=1; server S3 term=1; timeout S3", "older than S2's (term 1, index 1) (5.4.1)."),
    ],
)
def test_a_transcript_says_why_a_pre_vote_is_refused(script, says):
    assert says in "\n".join(run(parse(f"{THREE} pre_vote=on; {script}; run 50ms")).transcript)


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
        assert sum("S2 refused (dissertation §9.6)" in line for line in outcome.transcript) == 1


def test_a_missing_majority_is_explained_once():
    script = "cluster S1 S2 S3 S4 S5 S6 S7 S8 seed=1; crash S1; crash S2; crash S3; crash S4; run 1s"
    lines = [line.strip() for line in format_diagnosis(diagnose_end(script))]
    assert lines[0].endswith("Too few voters are working: 4 of 8, with 5 needed. S1, S2, S3 and S4 are down.")
    assert [line for line in lines[1:] if "down" in line] == [
        "S1, S2, S3 and S4 never received the request: they were down."
    ]
    assert "Who can be elected?" not in lines


def test_servers_with_the_same_chances_share_a_sentence():
    diagnosis = diagnose_end(f"{FIVE}; partition S1 S2 | S3 S4 | S5; run 1s")
    assert [chance.server for chance in diagnosis.chances] == [1, 2, 3, 4, 5]
    lines = [line.strip() for line in format_diagnosis(diagnosis)]
    assert lines[lines.index("Who can be elected?") + 1 :][:2] == [
        "S1, S2, S3 and S4 can't reach enough voters, so each would get only 2 of the 3 needed.",
        "S5 can't exchange messages with any other working server.",
    ]
