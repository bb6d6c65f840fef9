"""The answers about small runs, word for word."""

from pathlib import Path

import pytest

from app.cli import main
from raft_core.analysis.why.answer import ask_why
from raft_core.analysis.why.model import Subject
from raft_core.event import ClientInvoked, ElectionStarted, EntriesTruncated
from raft_core.script import parse_directive
from tests.analysis.why.random_runs import list_answers, play
from tests.analysis.why.sentences import check_sentence, list_sentences
from tests.analysis.why.stories import lines_of, list_actions

CASES = Path(__file__).parents[2] / "cases" / "why"
LED = "cluster S1 S2 S3 seed=1; timeout S1; run 200ms"
PUT = "client c1 put x 1"
WRITE = f"{PUT}; run 100ms"
NO_NO_OP = "set noop=off; crash S1; timeout S2; run 100ms"
BEHIND = f"isolate S3; {WRITE}"


def last_position_of(session, kind):
    steps = session.timeline.steps(session.main)
    return max(step.position for step in steps if any(isinstance(event, kind) for event in step.events))


def ask(session, position, server=0):
    return ask_why(session, session.main, Subject(position, server))[0]


def find_answer(answers, question):
    (answer,) = [each for each in answers if each.question.key == f"questions.{question}"]
    return answer


def summarize(answer):
    """Return the name of an answer's first sentence, and the actions that it blames."""
    return list_sentences(answer.says)[0].key.partition(".")[2], "; ".join(list_actions(answer))


def test_a_commit_names_the_restart_that_it_waited_for():
    session = play(f"{LED}; crash S2; crash S3; client c1 put x 1; run 50ms; restart S2; run 200ms")
    answer = ask_why(session, session.main, Subject(session.main.last_position, 1, 2))[0]
    assert list_actions(answer) == [PUT, "restart S2"]


def test_an_election_is_traced_to_the_crash_of_the_leader(transcript):
    session = play((CASES / "leader-crash.raft").read_text())
    answer = ask(session, last_position_of(session, ElectionStarted))
    assert summarize(answer) == ("leader_gone", "crash S1")
    transcript.add(*lines_of(answer))


def test_a_deleted_entry_is_traced_to_the_partition_and_not_to_the_commit_of_the_same_step(transcript):
    session = play((CASES / "discarded.raft").read_text())
    answer = ask(session, last_position_of(session, EntriesTruncated))
    assert [action.split()[0] for action in list_actions(answer)] == ["isolate", "heal"]
    transcript.add(*lines_of(answer))


@pytest.mark.parametrize(
    ("script", "question", "server", "actions"),
    [
        ("pause S1; run 400ms", "stands", "", "pause S1"),
        ("cut S1>S2; run 400ms", "stands", "S2", "cut S1>S2"),
        ("link S1-S2 loss=100%; run 400ms", "stands", "S2", "link S1-S2 loss=100%"),
        ("link S1-S2 latency=1s; run 400ms", "stands", "S2", "link S1-S2 latency=1s"),
        ("clock S2 rate=9; run 400ms", "stands", "S2", "clock S2 rate=9"),
        ("remove S2; run 400ms", "stepped_down", "S1", "remove S2"),
        ("remove S1; run 100ms", "stepped_down", "S1", "remove S1"),
        ("transfer S3; run 100ms", "leads", "S3", "transfer S3"),
        ("set check_quorum=on; crash S2; cut S3>S1; run 700ms", "stepped_down", "S1", "crash S2; cut S3>S1"),
        ("crash S1; disk S2 hang; run 1s", "not_won", "S3", "crash S1; disk S2 hang"),
        ("isolate S1; run 1s", "still_leads", "S1", "isolate S1"),
        (f"set pre_vote=on; cut S1-S3; {WRITE}", "behind", "S3", "cut S1-S3"),
        ("isolate S3; client c1 put x 1; run 60ms; heal; run 99ms", "rejected", "S3", "isolate S3"),
        ("set leader_stickiness=on; timeout S2; run 20ms", "refused", "S3", "timeout S2"),
        ("remove S1; run 1s", "committed_again", "", "remove S1"),
        (f"{WRITE}", "committed", "", PUT),
        (f"crash S3; {WRITE}; snapshot S1; restart S3; run 200ms", "snapshot", "", "crash S3; snapshot S1; restart S3"),
        ("crash S2; crash S3; client c1 put x 1 to=S1; run 2s", "unanswered", "", "crash S2; crash S3"),
        (
            f"isolate S3; {WRITE}; client c2 get x read=local to=S3",
            "stale",
            "",
            "timeout S1; isolate S3; client c1 put x 1; client c2 get x read=local to=S3",
        ),
    ],
)
def test_an_answer_names_the_actions_that_caused_it(script, question, server, actions):
    session = play(f"{LED}; {script}")
    began = session.timeline.recorded(session.main)[1].position
    later = (each for at, each in list_answers(session) if at.position >= began and server in each.question)
    answer = next(each for each in later if each.question.key == f"questions.{question}")
    assert "; ".join(list_actions(answer)) == actions


@pytest.mark.parametrize(
    ("script", "server", "index", "question", "says", "actions"),
    [
        ("pause S2", 2, 0, "idle", "is_paused", "pause S2"),
        ("", 2, 0, "leads", "voted_for", "timeout S1"),
        ("isolate S3; run 2s", 3, 0, "high_term", "elections_failed", "isolate S3"),
        ("isolate S3; run 2s; heal; run 1s", 2, 0, "high_term", "elections_failed", "isolate S3"),
        (
            "crash S1; run 1s; restart S1; run 1s",
            1,
            0,
            "no_longer_leads",
            "restarted_as_follower",
            "crash S1; restart S1",
        ),
        ("timeout S2; run 1s", 1, 0, "stepped_down", "newer_term", "timeout S2"),
        ("cut S2>S3; timeout S2; run 50ms", 3, 0, "refused", "not_asked", "cut S2>S3"),
        (f"{BEHIND}; heal; timeout S3; run 50ms", 3, 0, "not_won", "log_too_old", "isolate S3"),
        ("remove S3; run 50ms", 3, 0, "no_member", "removed_unaware", "remove S3"),
        ("add S4 as=learner; run 50ms", 4, 0, "no_vote", "is_learner", "add S4 as=learner"),
        ("crash S2; remove S3; run 50ms", 1, 0, "change_unfinished", "no_majority", "crash S2"),
        ("crash S2; remove S3; run 50ms", 1, 0, "no_change", "change_pending", "crash S2"),
        ("crash S2; reconfigure S1 S2; run 50ms", 1, 0, "change_unfinished", "no_joint_majority", "crash S2"),
        ("crash S1; timeout S2; timeout S3; run 50ms", 2, 0, "not_won", "split_by_two", "crash S1; timeout S3"),
        ("isolate S1", 1, 0, "leads_alone", "keeps_leading", "isolate S1"),
        ("remove S1; run 1s", 1, 0, "no_member", "removed_aware", "remove S1"),
        ("add S4; run 100ms", 1, 0, "quorum", "majority_of", "add S4"),
        ("pause S3; timeout S2; run 1s; resume S3; run 1ms", 3, 0, "voted", "vote_was_free", "pause S3"),
        ("crash S3; wipe S3; restart S3; run 100ms", 3, 0, "behind", "believes_copied", "crash S3; wipe S3"),
        (f"{BEHIND}; snapshot S1; heal; run 100ms", 3, 0, "snapshot", "compacted", "isolate S3; snapshot S1; heal"),
        ("disk S1 fsync=9ms; client c1 put x 1; crash S1; run 20ms", 2, 2, "absent", "lost_in_crash", "crash S1"),
        ("crash S1; run 1ms", 2, 0, "not_standing", "timer_runs", "crash S1"),
        ("set timers=manual; cut S1>S2", 2, 0, "not_standing", "timers_by_hand", "cut S1>S2"),
        ("set pre_vote=on; timeout S2; run 50ms", 1, 0, "not_deposed", "only_pre_votes", "timeout S2"),
        ("set leader_stickiness=on; timeout S2; run 20ms", 1, 0, "not_deposed", "sticks", "timeout S2"),
        ("cut S2>S1; cut S2>S3; timeout S2", 1, 0, "not_deposed", "term_unheard", "cut S2>S1; timeout S2"),
        (f"{BEHIND}; heal; timeout S3; run 400ms", 3, 0, "defeated", "log_was_too_old", "isolate S3"),
        ("timeout S2; run 9ms; timeout S3; run 99ms", 3, 0, "defeated", "rival_won", "timeout S2; timeout S3"),
        (
            "isolate S2; timeout S2; run 20ms; crash S2",
            2,
            0,
            "defeated",
            "too_few_votes_in_time",
            "isolate S2; crash S2",
        ),
        ("isolate S3; cut S2>S1", 2, 0, "not_standing", "still_hears", "isolate S3; cut S2>S1"),
        (f"set pre_vote=on; cut S1-S3; {WRITE}; run 1s", 3, 0, "not_won", "leader_still_heard", "cut S1-S3"),
        ("remove S1", 1, 0, "leads_from_outside", "leads_until_committed", "remove S1"),
        (f"remove S3; {WRITE}", 3, 0, "behind", "not_sent", "remove S3"),
        ("crash S2; restart S2", 2, 0, "commit_index_fell", "commit_index_lost", "crash S2"),
        ("snapshot S2", 2, 1, "compacted", "snapshot_by_hand", "snapshot S2"),
        (f"set snapshot_every=2; {WRITE}", 2, 2, "compacted", "snapshot_due", "set snapshot_every=2"),
        (f"set noop=off; cut S2>S1; cut S3>S1; {WRITE}; crash S1; run 3s", 2, 3, "repeated", "sent_again", PUT),
        ("", 2, 1, "no_op", "no_op", "timeout S1"),
        (BEHIND, 1, 2, "committed", "enough_copies", PUT),
        (BEHIND, 1, 2, "absent", "not_copied", "isolate S3"),
        (f"{BEHIND}; crash S2; restart S2", 2, 2, "unknown_commit", "commit_index_lost", "crash S2"),
        ("client c1 put x 1", 1, 2, "uncommitted", "confirmations_missing", PUT),
        ("isolate S1; client c1 put x 1 to=S1", 1, 2, "uncommitted", "no_majority", "isolate S1"),
        ("isolate S1; client c1 put x 1 to=S1; run 1s", 1, 2, "uncommitted", "leader_has_other", "isolate S1"),
        ("clock S2 rate=9; clock S3 rate=9; client c1 put x 1", 1, 2, "uncommitted", "confirmations_missing", PUT),
    ],
)
def test_a_server_or_an_entry_has_questions_that_fit_it(script, server, index, question, says, actions, transcript):
    session = play(f"{LED}; {script}")
    answer = find_answer(ask_why(session, session.main, Subject(session.main.last_position, server, index)), question)
    assert summarize(answer) == (says, actions)
    transcript.add(answer.question, answer.says)


@pytest.mark.parametrize(
    ("script", "question", "says", "actions"),
    [
        ("crash S2; crash S3; client c1 put x 1", "waiting", "no_majority", "crash S2; crash S3"),
        ("crash S1; client c1 put x 1; run 10ms", "waiting", "client_waits", "crash S1"),
        ("crash S2; crash S3; crash S1; client c1 put x 1", "waiting", "no_leader_found", "crash S1"),
        ("transfer S2; run 100ms; client c1 put x 1; run 1s", "redirected", "not_the_leader", "transfer S2"),
        ("pause S1; client c1 put x 1; run 3s", "retried", "client_waits", "pause S1"),
        ("pause S1; client c1 put x 1; run 400ms", "waiting", "client_waits", "pause S1"),
        (f"crash S1; crash S2; {PUT}; run 10ms", "waiting", "is_down", "crash S1; crash S2"),
        (f"{NO_NO_OP}; client c1 get x; run 1200ms", "waiting", "own_entry", "set noop=off"),
        (f"{WRITE}; {NO_NO_OP}; client c1 get x", "waiting", "own_entry", "set noop=off"),
        ("client c1 get x read=index", "waiting", "confirmations", "client c1 get x read=index"),
        ("cut S2>S1; client c1 get x read=index to=S2; run 30ms", "waiting", "read_index", "cut S2>S1"),
        (f"set network=manual; {PUT}; run 10ms", "waiting", "confirmations_missing", "set network=manual"),
        (f"disk S1 hang; crash S2; {PUT}; run 90ms", "waiting", "no_majority", "disk S1 hang; crash S2"),
        (f"crash S3; crash S2; wipe S2; restart S2; {WRITE}", "waiting", "confirmations_missing", "crash S2; wipe S2"),
        (f"{WRITE}; crash S1; client c1 put x 2; restart S1; run 9ms", "waiting", "client_waits", "crash S1"),
        (f"{WRITE}; crash S1; client c1 put x 2; run 2s", "slow", "waited_for", "crash S1"),
        (
            "isolate S1; run 400ms; client c1 get x read=index to=S1; heal; run 99ms",
            "request_refused",
            "leader_ended_first",
            "isolate S1; heal",
        ),
        ("client c1 get x read=local", "quick_read", "read_locally", "client c1 get x read=local"),
        ("client c1 put x 1 to=S2", "not_retried", "one_target", "client c1 put x 1 to=S2"),
        ("client c1 get x read=index; run 1s", "slow_read", "read_confirmed", "client c1 get x read=index"),
        (f"{BEHIND}; client c2 get x; run 50ms", "read", "last_write", PUT),
        (
            f"{BEHIND}; crash S1; crash S2; wipe S2; restart S2; heal; timeout S3; run 1s",
            "write_lost",
            "lost_disk",
            "timeout S1; isolate S3; client c1 put x 1; crash S1; crash S2; wipe S2; restart S2; heal",
        ),
    ],
)
def test_a_request_is_explained_as_of_the_latest_position(script, question, says, actions, transcript):
    session = play(f"{LED}; {script}")
    subject = Subject(last_position_of(session, ClientInvoked), now=session.main.last_position)
    answer = find_answer(ask_why(session, session.main, subject), question)
    assert summarize(answer) == (says, actions)
    transcript.add(answer.question, answer.says)


@pytest.mark.parametrize(
    ("case", "position", "server", "index"),
    [
        ("committed", 0, 3, 0),
        ("leader-deletes-confirmed-write", 24, 0, 0),
        ("write-during-transfer", 24, 0, 0),
        ("write-runs-twice", 71, 0, 0),
        ("one-way", 101, 0, 0),
        ("members", 356, 2, 0),
        ("members", 356, 2, 7),
        ("members", 385, 0, 0),
        ("snapshot-stale", 127, 0, 0),
        ("snapshot-stale", 163, 0, 0),
    ],
)
def test_an_answer_says_what_the_run_shows(case, position, server, index, transcript):
    session = play((CASES / f"{case}.raft").read_text())
    first, *others = ask_why(session, session.main, Subject(position or session.main.last_position, server, index))
    transcript.add(*lines_of(first), *(line for answer in others for line in (answer.question, answer.says)))


def test_each_deleted_write_has_a_question_and_the_answer_mentions_a_retry(transcript):
    session = play(f"{LED}; isolate S1; client c1 put x 1 to=S1; client c2 put x 2; run 3s; heal; run 1s")
    first, second = ask_why(session, session.main, Subject(last_position_of(session, EntriesTruncated)))[:2]
    assert [each.question.values["entry"] for each in (first, second)] == ["x = 1", "x = 2"]
    transcript.add(first.question, first.says, second.question, second.says)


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


@pytest.mark.parametrize("event", ["302", "300", "299"], ids=["election", "action", "message"])
def test_the_command_prints_actions_with_their_script_and_other_events_with_their_rule(capsys, event, transcript):
    assert main(["run", str(CASES / "leader-crash.raft"), "--why", event]) == 0
    printed = capsys.readouterr().out
    assert ("[crash S1]" in printed) == (event != "299")
    transcript.add(printed)


@pytest.mark.parametrize("event", ["0", "-1", "9999"])
def test_the_command_refuses_a_number_outside_the_run(capsys, event, transcript):
    assert main(["run", str(CASES / "leader-crash.raft"), f"--why={event}"]) == 2
    printed = capsys.readouterr()
    assert not printed.out
    transcript.add(printed.err.replace(str(CASES / "leader-crash.raft"), "FILE"))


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
    assert ask_after(300).says.key == "answers.too_far_back"


def test_a_leader_is_remembered_after_it_has_lost_its_disk():
    session = play(f"{LED}; crash S1; wipe S1; restart S1; run 1s")
    answer = ask(session, last_position_of(session, ElectionStarted))
    assert answer.moments[0].directive == "crash S1; wipe S1"


def test_a_count_of_votes_is_explained_with_every_refusal(transcript):
    session = play(
        "cluster S1 S2 S3 S4 S5 timers=manual; server S1 term=3 log=1; server S2 term=3 log=1; "
        "server S3 term=4 voted_for=S5; server S4 term=3 log=1,3; server S5 term=4 voted_for=S5; timeout S1; run 1s"
    )
    last = session.main.last_position
    answer = ask_why(session, session.main, Subject(last, 1, now=last))[0]
    keys = [each.key.removeprefix("answers.") for each in list_sentences(answer.says)]
    assert keys == ["split_by_two", "was_refused", "voted_for_other", "cannot_win_by_hand"]
    transcript.add(answer.question, answer.says)


def test_a_count_of_confirmations_is_explained_by_its_read():
    session = play(f"{LED}; crash S2; crash S3; client c1 get x read=index; run 20ms")
    last = session.main.last_position
    answer = ask_why(session, session.main, Subject(last, 1, now=last))[0]
    assert summarize(answer) == ("confirmations", "crash S2; crash S3")


def test_a_follower_that_is_back_is_asked_why_it_learns_of_a_commit_only_now():
    session = play(f"{LED}; crash S3; {WRITE}; restart S3; run until S3.commit = 2")
    assert summarize(ask(session, session.main.last_position)) == ("commit_announced", "crash S3; restart S3")


@pytest.mark.parametrize(
    "script",
    [
        "cluster S1 S2 S3 election_timeout=200ms latency=10ms fsync=0ms; run 1s",
        "cluster S1 S2 S3 election_timeout=300ms latency=10ms; server S2 election_timeout=100ms; run 1s",
    ],
    ids=["equal", "own"],
)
def test_nothing_is_put_down_to_chance_if_all_times_are_fixed(script):
    session = play(script)
    answers = [answer for _, answer in list_answers(session)]
    assert "moments.fixed_timeout" in {moment.says.key for answer in answers for moment in answer.moments}
    assert not [answer for answer in answers if "random" in answer.says]
    assert "draw" not in {moment.kind for answer in answers for moment in answer.moments}
    verdicts = [each for at in range(1, 9) for each in session.timeline.explain(session.main, at)]
    assert "random" not in " ".join(clause.says for verdict in verdicts for clause in verdict.clauses)


def test_a_read_at_a_wiped_follower_is_not_promised_a_heartbeat():
    session = play(f"{LED}; {WRITE}; crash S2; wipe S2; restart S2; run 100ms; client c2 get x to=S2; run 400ms")
    subject = Subject(last_position_of(session, ClientInvoked), now=session.main.last_position)
    answer = find_answer(ask_why(session, session.main, subject), "waiting")
    assert [each.key for each in list_sentences(answer.says)] == ["waits.apply", "waits.not_resent"]
    assert list_actions(answer) == ["crash S2; wipe S2"]


@pytest.mark.parametrize(
    ("fault", "then", "keys"),
    [
        ("crash S3", "run 1ms", ["no_reply", "is_down"]),
        ("pause S3", "run 1ms", ["no_reply", "is_paused"]),
        ("crash S3", "restart S3", ["no_reply"]),
        ("cut S1-S3", "run 1ms", ["no_reply"]),
        ("cut S3>S1", "heal", ["no_reply"]),
        ("link S1-S3 latency=3s", "run 1ms", ["no_reply"]),
    ],
)
def test_a_refused_candidate_is_also_told_which_voter_is_missing(fault, then, keys):
    start = "cluster S1 S2 S3 election_timeout=1s..2s; server S1 term=2 log=1; server S2 term=2 log=1,2"
    session = play(f"{start}; {fault}; timeout S1; run 500ms; {then}")
    subject = Subject(session.main.last_position, 1)
    answer = find_answer(ask_why(session, session.main, subject), "not_won")
    assert [each.key.removeprefix("answers.") for each in list_sentences(answer.says)] == ["was_refused", *keys]
    assert list_actions(answer) == [fault]
    check_sentence(session, subject, answer)


def test_a_missing_voter_is_not_blamed_if_the_refusals_decide():
    logs = "; ".join(f"server S{number} term=2 log=1,2" for number in (2, 3, 4))
    session = play(f"cluster S1 S2 S3 S4 S5 timers=manual; server S1 term=2; {logs}; crash S5; timeout S1; run 1s")
    assert "crash S5" not in list_actions(ask(session, session.main.last_position, 1))


@pytest.mark.parametrize(
    ("start", "clocks"),
    [
        ("cluster S1 S2 S3 election_timeout=200ms", ["clock S2 rate=2"]),
        ("cluster S1 S2 S3", ["clock S2 rate=3"]),
        ("cluster S1 S2 S3", ["clock S1 rate=0.25", "clock S3 rate=0.25"]),
        (f"{LED}; crash S1", ["clock S2 rate=3"]),
    ],
)
def test_the_clocks_are_named_that_made_a_server_time_out_first(start, clocks):
    session = play(f"{start}; {'; '.join(clocks)}; run until leader = S2")
    subject = Subject(last_position_of(session, ElectionStarted))
    stands = ask_why(session, session.main, subject)[0]
    assert list_sentences(stands.says)[-1].key == "answers.faster_clock"
    check_sentence(session, subject, stands)
    for answer in (stands, ask(session, session.main.last_position, 2)):
        assert [each for each in list_actions(answer) if each.startswith("clock")] == clocks


@pytest.mark.parametrize("clock", ["clock S2 rate=1.01", "clock S2 rate=0.25"])
def test_a_clock_is_not_blamed_if_chance_decides(clock):
    session = play(f"cluster S1 S2 S3; {clock}; run until leader != none")
    assert not list_actions(ask(session, last_position_of(session, ElectionStarted)))


@pytest.mark.parametrize(
    ("faults", "request_", "blamed"),
    [
        ("crash S3; link S1-S2 latency=2s", "put x 1", True),
        ("cut S1-S3; link S2>S1 latency=2s", "get x read=index", True),
        ("crash S3; disk S2 fsync=1s", "put x 1", True),
        ("link S1-S2 latency=2s; link S1-S3 latency=1s", "put x 1", True),
        ("set latency=1s", "put x 1", True),
        ("link S1-S2 latency=2s", "get x read=index to=S2", True),
        ("link S1-S2 latency=2s", "put x 1", False),
        ("crash S3", "put x 1", False),
    ],
)
def test_a_slow_link_or_disk_is_named_if_a_request_depends_on_it(faults, request_, blamed):
    start = "cluster S1 S2 S3 seed=3 election_timeout=5s..6s; timeout S1; run 100ms"
    session = play(f"{start}; {faults}; client c1 {request_}; run {300 if blamed else 1}ms")
    subject = Subject(last_position_of(session, ClientInvoked), now=session.main.last_position)
    answer = find_answer(ask_why(session, session.main, subject), "waiting")
    assert "; ".join(list_actions(answer)) == (faults if blamed else f"client c1 {request_}")


@pytest.mark.parametrize(("third", "word"), [("crash S3", "both"), ("timeout S3", "all")])
def test_two_rivals_are_both_candidates_and_three_are_all(third, word):
    script = f"cluster S1 S2 S3 timers=manual; {third}; timeout S1; timeout S2; run 1s"
    for more, question, verb in (("", "not_won", "are"), ("; timeout S1", "defeated", "were")):
        session = play(script + more)
        answers = ask_why(session, session.main, Subject(session.main.last_position, 1))
        assert f"{verb} {word} candidates" in find_answer(answers, question).says
