"""A run has one verdict, on which the headline, the logs, the client, the Safety tab, the goal and Why agree."""

from itertools import count, islice

import pytest

from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.answer import find_answers
from raft_core.analysis.why.model import Harm, Subject
from raft_core.analysis.work import finish
from raft_core.explore.demonstration import list_scripts
from raft_core.explore.success import find_success
from raft_core.machine import in_short
from tests.analysis.why.random_runs import broken_script
from tests.analysis.why.stories import check_story
from tests.app.telling import broadcast_of, told

SCRIPTS = list_scripts()
ROWS = {
    "lost_write": ("OK, but lost", "OK, but disputed"),
    "stale_read": (", stale", ", in conflict"),
    "ran_twice": ("ran twice",),
    "false_failure": ("refused, but done",),
}
LONGEST_LOG = """cluster S1 S2 S3 timers=manual variant=compares_log_length_only
timeout S1; settle; isolate S1; client c2 put y 1 to=S1; client c3 put y 2 to=S1; client c4 put y 3 to=S1
timeout S2; settle; client c1 put x 6 to=S2; settle; crash S2; heal; heartbeat S1; settle
"""


def play(script):
    session, broadcast = broadcast_of(script)
    return Run(session, session.main, broadcast.active.status), broadcast


def check_places(run, says, success):
    """Check that all places describe one harm, or that none describes any."""
    position = says["verdict"] and says["verdict"]["position"]
    assert says["isRed"] == bool(says["safety"] and says["safety"]["isHarm"]) == bool(position)
    if not position:
        assert not run.status.latest.harms
        assert success is None or success.harm in ("no_answer", "no_harm", "lost_leader")
        return
    assert says["safety"]["position"] == position
    answer = finish(find_answers(run, Subject(position)))[0]
    harm, marked, row = answer.about, says["verdict"]["marked"], says["verdict"].get("row")
    if success and success.harm not in ("no_answer", "no_harm", "lost_leader"):
        assert success.subject == Subject(position)
    if not (harm.wrong or harm.is_confirmed_write):
        assert says["first"].startswith("Safety broken: ")
        assert says["safety"]["says"] in says["first"] or marked["text"].replace("=", " = ") in says["first"]
        assert row is None
        return
    kind = next(each.kind for each in run.status.latest.harms if each.position == position and each.client)
    assert success is None or success.harm in (kind, "different_values", "no_answer")
    assert says["safety"]["says"] == says["first"]
    assert (harm.command.key if harm.command.op == "get" else in_short(harm.command)) in says["first"]
    if says["first"].startswith("At "):
        assert marked is row is None
        return
    assert row[:2] == [harm.command.client_id, harm.command.serial_number]
    assert any(words in row[2] for words in ROWS[kind])
    if harm.command.op != "get":
        assert marked["text"] == in_short(harm.command).replace(" ", "")


def check_runs(played, goals):
    successes = [finish(find_success(run, goals[name], run.branch.last_position)) for name, (run, _) in played.items()]
    views = [
        each and {"challenge": {"success": {"harm": each.harm, "cause_position": each.subject.position}}}
        for each in successes
    ]
    texts = told([broadcast for _, broadcast in played.values()], views, role="control")
    for (name, (run, _)), lines, success in zip(played.items(), texts, successes, strict=True):
        try:
            check_places(run, {"safety": None} | lines[-1], success)
            reds = [each["isRed"] for each in lines]
            assert reds == sorted(reds), "a harm has left the headline"
            if subject := (success and success.subject) or (reds[-1] and Subject(lines[-1]["verdict"]["position"])):
                # A rule that only wastes time has no harm to trace.
                for answer in finish(find_answers(run, subject))[:1]:
                    if isinstance(answer.about, Harm):
                        check_story(run, answer)
                    else:
                        assert success.harm in ("no_harm", "lost_leader")
        except AssertionError as error:
            error.add_note(f"{name}: {lines[-1]}")
            raise
    return successes


@pytest.mark.slow
@pytest.mark.parametrize("goal", sorted({path.parent.name for path in SCRIPTS.values()}))
def test_all_places_agree_in_every_demonstration(goal):
    played = {
        name: play(path.read_text(encoding="utf-8")) for name, path in SCRIPTS.items() if path.parent.name == goal
    }
    assert {each.harm for each in check_runs(played, dict.fromkeys(played, goal))} == {goal}


@pytest.mark.slow
@pytest.mark.ci_sample("0")
@pytest.mark.parametrize("first", range(0, 5_000, 500))
def test_all_places_agree_under_two_changed_rules(first):
    runs = ((seed, play(broken_script(seed, rounds=6))) for seed in count(first))
    harmed = ((seed, each) for seed, each in runs if each[0].status.latest.harms)
    played = dict(islice(((seed, each) for seed, each in harmed if len(each[0].world().settings.variant) == 2), 8))
    check_runs(played, dict.fromkeys(played, "lost_write"))


def test_a_write_that_the_new_leader_lacks_is_the_subject_and_reaches_the_goal():
    run, broadcast = play(f"{LONGEST_LOG}timeout S1; run until leader = S1")
    assert not run.status.latest.wrong_answers
    [[*_, says]] = told([broadcast], role="control")
    assert says["first"] == "The client was told that x = 6 was stored. A different entry is in its place on S1."
    assert says["verdict"]["row"] == ["c1", 1, "OK, but lost on S1"]
    assert finish(find_success(run, "lost_write", run.branch.last_position)).harm == "lost_write"


def test_a_harm_stays_above_later_trouble_until_it_is_dismissed():
    run, broadcast = play(f"{LONGEST_LOG}timeout S1; settle; crash S3")
    last = run.branch.last_position
    kept, dismissed = told([broadcast] * 2, [{"movedAt": last}, {"dismissedAt": last - 1}], role="control")
    assert kept[-1]["first"].startswith("The client was told that x = 6 was stored.")
    assert kept[-1]["second"] == f"S3 crashed. {dismissed[-1]['second']}"
    assert (dismissed[-1]["first"], dismissed[-1]["isRed"]) == ("S3 crashed.", False)
    assert dismissed[-1]["safety"]["says"] == kept[-1]["first"]


def test_a_deposed_leader_is_not_said_to_reach_a_majority():
    [[*_, says]] = told([play(LONGEST_LOG.replace("; heartbeat S1; settle", ""))[1]], role="control")
    assert says["second"] == "S1 still leads term 1, but S3 moved on to a later term."
