"""The answers about small runs, word for word."""

from pathlib import Path

import pytest

from app.cli import main
from raft_core.causes.answer import ask_why
from raft_core.causes.model import Subject
from raft_core.event import ClientInvoked, ElectionStarted, EntriesTruncated
from raft_core.script import parse_directive
from tests.causes.random_runs import list_answers, play

CASES = Path(__file__).parents[1] / "cases" / "why"
LED = "cluster S1 S2 S3 seed=1; timeout S1; run 200ms"
PUT = "client c1 put x 1"
WRITE = f"{PUT}; run 100ms"
BEHIND = f"isolate S3; {WRITE}"


def last_position_of(session, kind):
    steps = session.timeline.steps(session.main)
    return max(step.position for step in steps if any(isinstance(event, kind) for event in step.events))


def ask(session, position, server=0):
    return ask_why(session, session.main, Subject(position, server))[0]


def lines_of(answer):
    return [answer.question, answer.says, *(moment.says for moment in answer.moments)]


def test_a_commit_names_the_restart_that_it_waited_for():
    session = play(f"{LED}; crash S2; crash S3; client c1 put x 1; run 50ms; restart S2; run 200ms")
    answer = ask_why(session, session.main, Subject(session.main.last_position, 1, 2))[0]
    assert [moment.directive for moment in answer.moments if moment.directive] == ["client c1 put x 1", "restart S2"]


def test_an_election_is_traced_to_the_crash_of_the_leader():
    session = play((CASES / "leader-crash.raft").read_text())
    assert lines_of(ask(session, last_position_of(session, ElectionStarted))) == [
        "Why did S3 start an election?",
        "S1 was no longer the leader, so no heartbeat restarted S3's timer.",
        "S1 crashed.",
        "S3 asks for votes in term 2.",
    ]


def test_a_deleted_entry_is_traced_to_the_partition_and_not_to_the_commit_of_the_same_step():
    session = play((CASES / "discarded.raft").read_text())
    assert lines_of(ask(session, last_position_of(session, EntriesTruncated))) == [
        "Why did S4 delete x = 2?",
        (
            "It wasn't committed, and S1's log differs from index 3 on. The client's retry has added x = 2 again, as "
            "a new entry."
        ),
        "A partition separated S4 and S5 from S1, S2 and S3.",
        "Only S4 and S5 had x = 2.",
        "S1 was elected although it lacks x = 2.",
        "The network was healed.",
    ]


@pytest.mark.parametrize(
    ("script", "question", "actions"),
    [
        ("pause S1; run 400ms", "start an election", ["pause S1"]),
        ("cut S1>S2; run 400ms", "Why did S2 start an election", ["cut S1>S2"]),
        ("link S1-S2 loss=100%; run 400ms", "Why did S2 start an election", ["link S1-S2 loss=100%"]),
        ("link S1-S2 latency=1s; run 400ms", "Why did S2 start an election", ["link S1-S2 latency=1s"]),
        ("clock S2 rate=9; run 400ms", "Why did S2 start an election", ["clock S2 rate=9"]),
        ("remove S2; run 400ms", "Why did S1 step down", ["remove S2"]),
        ("remove S1; run 100ms", "Why did S1 step down", ["remove S1"]),
        ("transfer S3; run 100ms", "Why is S3 the leader", ["transfer S3"]),
        ("set check_quorum=on; crash S2; cut S3>S1; run 700ms", "Why did S1 step down", ["crash S2", "cut S3>S1"]),
        ("crash S1; disk S2 hang; run 1s", "Why hasn't S3 won", ["crash S1", "disk S2 hang"]),
        ("isolate S1; run 1s", "Why does S1 still think it's the leader", ["isolate S1"]),
        ("set pre_vote=on; cut S1-S3; client c1 put x 1; run 100ms", "Why hasn't S3 caught up", ["cut S1-S3"]),
        ("isolate S3; client c1 put x 1; run 60ms; heal; run 99ms", "S3 refuse S1's entries", ["isolate S3"]),
        ("set leader_stickiness=on; timeout S2; run 20ms", "didn't S3 vote for S2", ["timeout S2"]),
        ("remove S1; run 1s", "commit entry 2 again", ["remove S1"]),
        ("client c1 put x 1; run 100ms", "Why is x = 1 committed", ["client c1 put x 1"]),
        (
            "crash S3; client c1 put x 1; run 100ms; snapshot S1; restart S3; run 200ms",
            "get a snapshot",
            ["crash S3", "snapshot S1", "restart S3"],
        ),
        (
            "crash S2; crash S3; client c1 put x 1 to=S1; run 2s",
            "wasn't “write x = 1” answered",
            ["crash S2", "crash S3"],
        ),
        (
            "isolate S3; client c1 put x 1; run 100ms; client c2 get x read=local to=S3",
            "stale value",
            ["timeout S1", "isolate S3", "client c1 put x 1", "client c2 get x read=local to=S3"],
        ),
    ],
)
def test_an_answer_names_the_actions_that_caused_it(script, question, actions):
    session = play(f"{LED}; {script}")
    began = session.timeline.recorded(session.main)[1].position
    answer = next(each for at, each in list_answers(session) if question in each.question and at.position >= began)
    assert [moment.directive for moment in answer.moments if moment.directive] == actions


@pytest.mark.parametrize(
    ("script", "server", "index", "question", "says", "actions"),
    [
        ("pause S2", 2, 0, "isn't S2 doing anything", "S2 is paused.", ["pause S2"]),
        ("", 2, 0, "is S1 the leader", "2 of 3 voters (2 needed)", ["timeout S1"]),
        ("isolate S3; run 2s", 3, 0, "is S3's term so high", "nobody won terms 2 to", ["isolate S3"]),
        ("isolate S3; run 2s; heal; run 1s", 2, 0, "is S2's term so high", "nobody won", ["isolate S3"]),
        (
            "crash S1; run 1s; restart S1; run 1s",
            1,
            0,
            "no longer the leader",
            "as a follower",
            ["crash S1", "restart S1"],
        ),
        ("timeout S2; run 1s", 1, 0, "did S1 step down", "term 2 had begun", ["timeout S2"]),
        ("cut S2>S3; timeout S2; run 50ms", 3, 0, "didn't S3 vote for S2", "didn't reach S3", ["cut S2>S3"]),
        (f"{BEHIND}; heal; timeout S3; run 50ms", 3, 0, "hasn't S3 won", "a more up-to-date log", ["isolate S3"]),
        ("remove S3; run 50ms", 3, 0, "no longer a member", "hasn't reached it", ["remove S3"]),
        ("add S4 as=learner; run 50ms", 4, 0, "can't S4 vote", "is a learner", ["add S4 as=learner"]),
        ("crash S2; remove S3; run 50ms", 1, 0, "change finished", "only 1 of 2 voters", ["crash S2"]),
        ("crash S2; remove S3; run 50ms", 1, 0, "won't S1 accept", "previous change", ["crash S2"]),
        ("crash S2; reconfigure S1 S2; run 50ms", 1, 0, "change finished", "Joint consensus", ["crash S2"]),
        ("crash S1; timeout S2; timeout S3; run 50ms", 2, 0, "hasn't S2 won", "S2 and S3 are all", ["timeout S3"]),
        ("isolate S1", 1, 0, "still the leader without a majority", "Without CheckQuorum", ["isolate S1"]),
        ("remove S1; run 1s", 1, 0, "no longer a member", "doesn't start elections", ["remove S1"]),
        ("add S4; run 100ms", 1, 0, "need 3 servers", "has 4 voters", ["add S4"]),
        ("pause S3; timeout S2; run 1s; resume S3; run 1ms", 3, 0, "S3 vote for S2", "hadn't voted", ["pause S3"]),
        (
            "crash S3; wipe S3; restart S3; run 100ms",
            3,
            0,
            "hasn't S3 caught up",
            "doesn't send them again",
            ["wipe S3"],
        ),
        (
            f"{BEHIND}; snapshot S1; heal; run 100ms",
            3,
            0,
            "get a snapshot",
            "had replaced the",
            ["isolate S3", "snapshot S1", "heal"],
        ),
        (
            "disk S1 fsync=9ms; client c1 put x 1; crash S1; run 20ms",
            2,
            2,
            "isn't x = 1 on S1",
            "before it was on disk",
            ["crash S1"],
        ),
        ("crash S1; run 1ms", 2, 0, "hasn't S2 started", "S2's timer runs until", ["crash S1"]),
        ("set timers=manual; cut S1>S2", 2, 0, "hasn't S2 started", "when you tell them", ["cut S1>S2"]),
        ("set pre_vote=on; timeout S2; run 50ms", 1, 0, "S2's timeout deposed", "pre-votes", ["timeout S2"]),
        ("set leader_stickiness=on; timeout S2; run 20ms", 1, 0, "timeout deposed", "stickiness", ["timeout S2"]),
        ("cut S2>S1; cut S2>S3; timeout S2", 1, 0, "timeout deposed", "told S1", ["cut S2>S1", "timeout S2"]),
        (f"{BEHIND}; heal; timeout S3; run 400ms", 3, 0, "S3 win term 2", "a more up-to-date log", ["isolate S3"]),
        ("timeout S2; run 9ms; timeout S3; run 99ms", 3, 0, "S3 win term 2", "S2 won", ["timeout S2", "timeout S3"]),
        ("isolate S2; timeout S2; run 20ms; crash S2", 2, 0, "S2 win term 2", "in time", ["isolate S2", "crash S2"]),
        ("isolate S3; cut S2>S1", 2, 0, "hasn't S2 started", "still restart", ["isolate S3", "cut S2>S1"]),
        (
            f"set pre_vote=on; cut S1-S3; {WRITE}; run 1s",
            3,
            0,
            "hasn't S3 won",
            "still hear from their leader",
            ["cut S1-S3"],
        ),
        ("remove S1", 1, 0, "if it isn't a member", "until that change is committed", ["remove S1"]),
        (f"remove S3; {WRITE}", 3, 0, "hasn't S3 caught up", "only to members", ["remove S3"]),
        ("crash S2; restart S2", 2, 0, "commit index back at 0", "isn't stored on disk", ["crash S2"]),
        ("snapshot S2", 2, 1, "up to index 1 with a snapshot", "told to", ["snapshot S2"]),
        (f"set snapshot_every=2; {WRITE}", 2, 2, "with a snapshot", "2 more entries", ["set snapshot_every=2"]),
        (f"set noop=off; cut S2>S1; cut S3>S1; {WRITE}; crash S1; run 3s", 2, 3, "again", "index 2", [PUT]),
        ("", 2, 1, "add a no-op", "one from its own term", ["timeout S1"]),
        (BEHIND, 1, 2, "is x = 1 committed", "copies on 2 of 3 voters", ["client c1 put x 1"]),
        (BEHIND, 1, 2, "isn't x = 1 on S3", "no leader has managed", ["isolate S3"]),
        (f"{BEHIND}; crash S2; restart S2", 2, 2, "doesn't S2 know", "isn't stored on disk", ["crash S2"]),
        ("client c1 put x 1", 1, 2, "isn't x = 1 committed", "0 of 3 voters", ["client c1 put x 1"]),
        ("isolate S1; client c1 put x 1 to=S1", 1, 2, "isn't x = 1 committed", "only 1 of 3 voters", ["isolate S1"]),
        (
            "isolate S1; client c1 put x 1 to=S1; run 1s",
            1,
            2,
            "isn't x = 1 committed",
            "has a different entry at index 2",
            ["isolate S1"],
        ),
        (
            "clock S2 rate=9; clock S3 rate=9; client c1 put x 1",
            1,
            2,
            "isn't x = 1 committed",
            "0 of 3",
            ["client c1 put x 1"],
        ),
    ],
)
def test_a_server_or_an_entry_offers_the_questions_that_fit_its_state(script, server, index, question, says, actions):
    session = play(f"{LED}; {script}")
    answers = ask_why(session, session.main, Subject(session.main.last_position, server, index))
    (answer,) = [each for each in answers if question in each.question]
    assert says in answer.says
    assert [moment.directive for moment in answer.moments if moment.directive] == actions


@pytest.mark.parametrize(
    ("script", "question", "says", "actions"),
    [
        ("crash S2; crash S3; client c1 put x 1", "been answered", "only 1 of 3 voters", ["crash S2", "crash S3"]),
        ("crash S1; client c1 put x 1; run 10ms", "been answered", "S1 is down", ["crash S1"]),
        ("crash S2; crash S3; crash S1; client c1 put x 1", "been answered", "found no leader", ["crash S1"]),
        ("transfer S2; run 100ms; client c1 put x 1; run 1s", "redirected", "S1 isn't the leader", ["transfer S2"]),
        ("pause S1; client c1 put x 1; run 3s", "get an answer from S1", "S1 is paused", ["pause S1"]),
        ("pause S1; client c1 put x 1; run 400ms", "been answered", "c1 waits 500ms", ["pause S1"]),
        (f"crash S1; crash S2; {PUT}; run 10ms", "been answered", "No server can reach", ["crash S1", "crash S2"]),
        (
            "isolate S1; run 400ms; client c1 get x read=index to=S1; heal; run 99ms",
            *("S1 refuse", "stopped leading", ["isolate S1", "heal"]),
        ),
        (
            "client c1 get x read=local",
            "immediately",
            "doesn't check with other servers",
            ["client c1 get x read=local"],
        ),
        ("client c1 put x 1 to=S2", "try another server", "only for S2", ["client c1 put x 1 to=S2"]),
        ("client c1 get x read=index; run 1s", "immediately", "had to confirm", ["client c1 get x read=index"]),
        (f"{BEHIND}; client c2 get x; run 50ms", "that value of x", "x = 1 was the last", ["client c1 put x 1"]),
        (
            f"{BEHIND}; crash S1; crash S2; wipe S2; restart S2; heal; timeout S3; run 1s",
            *("was x = 1 lost", "S2 lost its disk"),
            ["timeout S1", "isolate S3", "client c1 put x 1", "crash S1", "crash S2", "wipe S2", "restart S2", "heal"],
        ),
    ],
)
def test_a_request_is_explained_as_of_the_latest_position(script, question, says, actions):
    session = play(f"{LED}; {script}")
    subject = Subject(last_position_of(session, ClientInvoked), now=session.main.last_position)
    (answer,) = [each for each in ask_why(session, session.main, subject) if question in each.question]
    assert says in answer.says
    assert [moment.directive for moment in answer.moments if moment.directive] == actions


@pytest.mark.parametrize(
    ("case", "subject", "says", "never"),
    [
        ("committed", (0, 3), "Why doesn't S3 know that x = 1 is committed?", "isn't x = 1 committed"),
        ("leader-deletes-confirmed-write", (24,), "S2 started as leader with the log up to index 1", "retry"),
        ("write-during-transfer", (24,), "S1 is transferring leadership to S2", "knows no leader"),
        ("write-runs-twice", (71,), "Why did “append a to x” run twice?", "Why isn't"),
        ("one-way", (101,), "The link from S3 to S2 was cut.", "between S2 and S3"),
        ("members", (356, 2), "1 of 3 new voters (2 needed)", "one of the new"),
        ("members", (356, 2, 7), "Why does this membership change take two entries?", "enough"),
        ("members", (385,), "S7 restarted", "enough"),
        ("snapshot-stale", (127,), "S3 took a snapshot", "enough"),
        ("snapshot-stale", (163,), "S5 had x = 4, but didn't know that it was committed.", "lacks"),
    ],
)
def test_an_answer_says_what_the_run_shows(case, subject, says, never):
    session = play((CASES / f"{case}.raft").read_text())
    answers = ask_why(session, session.main, Subject(subject[0] or session.main.last_position, *subject[1:]))
    text = " ".join(line for answer in answers for line in lines_of(answer))
    assert says in text
    assert never not in text


def test_each_deleted_write_has_a_question_and_the_answer_mentions_a_retry():
    session = play(f"{LED}; isolate S1; client c1 put x 1 to=S1; client c2 put x 2; run 3s; heal; run 1s")
    first, second = ask_why(session, session.main, Subject(last_position_of(session, EntriesTruncated)))[:2]
    assert (first.question, second.question) == ("Why did S1 delete x = 1?", "Why did S1 delete x = 2?")
    assert "has a different entry at index 2" in first.says
    assert "has added x = 2 again" in second.says


def test_a_stall_before_the_next_election_is_traced_to_the_end_of_the_leader():
    session = play(f"{LED}; crash S1; run 1ms")
    (answer,) = ask_why(session, session.main, Subject(session.main.last_position, is_stall=True))
    assert [moment.directive for moment in answer.moments] == ["crash S1"]


def test_without_a_fault_the_answer_is_a_random_draw():
    session = play("cluster S1 S2 S3; step 1")
    assert [moment.kind for moment in ask(session, 1).moments] == ["draw", "event"]


def test_a_branch_is_explained_by_its_own_actions():
    session = play(f"{LED}; crash S1; run 1s")
    fork = session.fork(session.main, session.timeline.recorded(session.main)[-1].position - 1)
    session.intervene(fork, parse_directive("pause S1"))
    while not any(isinstance(event, ElectionStarted) for event in session.advance(fork, 10**7).events):
        pass
    assert ask_why(session, fork, Subject(fork.last_position))[0].moments[0].directive == "pause S1"


def test_the_command_prints_each_action_with_its_line_of_script(capsys):
    assert main(["run", str(CASES / "leader-crash.raft"), "--why", "302"]) == 0
    assert capsys.readouterr().out.splitlines()[2:] == [
        "     300  60.000s  S1 crashed. [crash S1]",
        "     302  62.254s  S3 asks for votes in term 2.",
    ]


@pytest.mark.parametrize(
    ("event", "says"), [("300", "S1 crashed. [crash S1]\n"), ("299", "AppendEntriesReply from S2")]
)
def test_the_command_explains_any_other_event_by_its_rule(capsys, event, says):
    assert main(["run", str(CASES / "leader-crash.raft"), "--why", event]) == 0
    assert capsys.readouterr().out.startswith(says)


@pytest.mark.parametrize("event", ["0", "-1", "9999"])
def test_the_command_refuses_a_number_outside_the_run(capsys, event):
    assert main(["run", str(CASES / "leader-crash.raft"), f"--why={event}"]) == 2
    printed = capsys.readouterr()
    assert not printed.out
    assert f"has no event {event}: its events are 1 to 30" in printed.err


def test_a_huge_term_takes_no_longer():
    session = play("cluster S1 S2 S3; server S1 term=999999999; run 1s; timeout S2; timeout S3; run 1s")
    assert any("lead" in answer.question for _, answer in list_answers(session))


def test_the_search_gives_up_behind_hundreds_of_similar_actions():
    def ask_after(repeats):
        session = play(
            f"{LED}; set pre_vote=on; cut S1-S3; client c1 put x 1; run 1s" + "; cut S2>S1; heal S1-S2" * repeats
        )
        session.intervene(session.main, parse_directive("isolate S2"))
        return ask(session, session.main.last_position, 3)

    assert ask_after(5).moments[0].directive == "cut S1-S3"
    assert ask_after(300).says == "The cause is too far back to find."


def test_a_leader_is_remembered_after_it_has_lost_its_disk():
    session = play(f"{LED}; crash S1; wipe S1; restart S1; run 1s")
    answer = ask(session, last_position_of(session, ElectionStarted))
    assert answer.moments[0].directive == "crash S1"
