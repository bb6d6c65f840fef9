"""Which lines are one action, and how each action is told."""

import pytest

from raft_core.analysis.facts.action_sentences import describe_action
from raft_core.analysis.facts.actions import find_action, list_actions
from raft_core.analysis.sweep.sweep import find_gesture
from raft_core.analysis.why.effects import explain_effects
from raft_core.analysis.work import finish
from raft_core.settings import SETTINGS
from tests.analysis.why.random_runs import judge, play

LED = "cluster S1 S2 S3 S4 S5 seed=1 timing=classroom; timeout S1; run 3s; "
GESTURES = {
    "drags": (
        *("cut S3-S4", "isolate S1", "cut S2-S5; cut S3-S5; cut S4-S5; heal S1-S5", "heal S3-S4"),
        *("partition S1 S2 S3 S4 | S5", "heal", "isolate S1; partition S1 S2 | S3 S4 S5"),
        *("partition S1 S2 | S3 | S4 S5", "heal S1-S3; heal S2-S3", "heal", "heal"),
    ),
    "links": (
        *("cut S1>S2", "cut S2>S1; heal S1>S2", "cut S5-S1; cut S5-S2; cut S5-S3", "heal S5-S1; heal S5-S2"),
        *("link S1-S3 latency=5ms", "link S3>S4 latency=1s..2s loss=5% duplicate=10%", "heal S3>S4"),
    ),
    "servers": (
        *("crash S2; wipe S2", "restart S2", "crash S3", "wipe S3", "pause S4", "resume S4", "disk S4 hang"),
        *("disk S4 fsync=1ms..2ms", "clock S4 rate=2", "timer S4 election_timeout=9s", "heartbeat S1", "snapshot S1"),
    ),
    "requests": (
        "client c1 put x 1",
        "deliver S1>S2",
        "drop S1>S3",
        "delay S1>S4 1s",
        "client c2 get x read=local to=S2",
    ),
    "members": ("isolate S5", "add S6; cut S5-S6", "transfer S2", "force S3"),
}
VALUES = {
    "range": ("7ms..1500ms",),
    "duration": ("7ms",),
    "percent": ("7%",),
    "count": ("7",),
    "count0": ("7",),
    "off|count": ("7", "off"),
    "off|rate": ("7", "off"),
    "names": ("forgets_vote,commits_alone", "none"),
}


def tell(script):
    session = play(script)
    actions = list_actions(session.timeline, session.main)[1:]
    lines = [action.script for action in actions]
    return lines, [describe_action(session.timeline, session.main, each) for each in actions]


@pytest.mark.parametrize("name", GESTURES)
def test_each_gesture_is_one_action_with_one_sentence(name, transcript):
    lines, sentences = tell(LED + "; run 1ms; ".join(GESTURES[name]))
    assert lines == list(GESTURES[name])
    for line, says in zip(lines, sentences, strict=True):
        transcript.add(f"> {line}", says)


@pytest.mark.parametrize(
    "script",
    [
        "cut S1-S2; run 1ms; cut S1-S3",
        "cut S1-S2; cut S3-S4",
        "cut S1-S2; heal S1-S2",
        "heal S1-S2; cut S1-S3",
        "cut S1>S2; cut S1>S3",
        "heal S1-S2; heal S3-S4",
        "partition S1 S2 | S3 S4 S5; partition S2 | S1 S3 S4 S5",
        "isolate S1; partition S1 | S2 | S3 S4 S5",
        "crash S2; crash S3",
        "reconfigure S1 S2 S3; cut S1-S3",
    ],
)
def test_lines_that_no_gesture_makes_are_separate_actions(script):
    assert tell(LED + script)[0] == [line for line in script.split("; ") if not line.startswith("run")]


def test_each_setting_is_told_in_words_with_its_value(transcript):
    changeable = {key: setting for key, setting in SETTINGS.items() if not setting.is_fixed}
    pairs = [(key, value) for key, each in changeable.items() for value in VALUES.get(each.kind, each.kind.split("|"))]
    _, sentences = tell(LED + "; ".join(f"set {key}={value}" for key, value in pairs))
    assert len(set(sentences)) == len(pairs)
    for (_, value), says in zip(pairs, sentences, strict=True):
        assert "_" not in says
        assert ("7" in says) == ("7" in value)
    transcript.add(*sentences)


def test_every_line_of_an_action_leads_to_the_whole_action():
    run = judge("cluster S1 S2 S3 seed=1; timeout S1; run 2s; cut S1-S2; cut S1-S3; client c1 put x 1 to=S1; run 2s")
    _, cuts, _ = list_actions(run.session.timeline, run.branch)
    for position in (cuts.first, cuts.last):
        assert find_action(run.session.timeline, run.branch, position) == cuts
        assert find_gesture(run, position) == cuts.records
    answer = finish(explain_effects(run, cuts.last, run.branch.last_position, looks_ahead=False))
    assert answer.moments[0].says == "S1 was cut off from all other servers."
    assert "S1 says OK" in answer.says.partition("Without")[2]
