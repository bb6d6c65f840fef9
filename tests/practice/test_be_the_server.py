"""The reactions that `be-the-server` accepts besides the simulator's, and the responses that it refuses."""

import pytest

from raft_core import parse, run
from raft_core.ids import server_number
from raft_core.log import COMMAND, Entry
from raft_core.messages import AppendEntries, AppendEntriesReply, RequestVote, RequestVoteReply
from raft_core.practice import TYPES, MalformedResponseError, ProblemKey, pose, solve, submit
from raft_core.practice.histories import nodes_with
from raft_core.practice.misconceptions.durability import ACKNOWLEDGES_BEFORE_FSYNC
from raft_core.practice.problems.be_the_server import BeTheServer
from raft_core.practice.reactions import CardState
from raft_core.practice.server_runs import Turn
from raft_core.role import Candidate, Leader, PeerProgress

NOTHING = {"type": "none", "fields": {}}
HEARTBEAT = {"type": "AppendEntries", "fields": {}}


def turn(cause, role=None):
    """Return a turn of S1, which is in term 3 and has the log 1, 3, 3."""
    node = nodes_with(((1, 3, 3), (), ()))[0]
    if role is not None:
        node.role, node.voted_for = role, 1
    return BeTheServer([Turn(node, cause, "", 0, 0)], 0, TYPES["be-the-server"].levels[0])


def judge(problem, state=(), **changes):
    """Submit the solution with some changes."""
    answer = problem.solution["answer"]
    return submit(problem, {"answer": answer | {"state": answer["state"] | dict(state)} | changes})


def acknowledgement():
    leader = Leader({2: PeerProgress(4, 0), 3: PeerProgress(4, 0)}, [], 0)
    return turn(AppendEntriesReply(2, 1, 3, True, 3, 3, 0, 0), leader)


def test_exactly_what_changed_and_is_persistent_must_be_saved():
    problem = turn(AppendEntries(2, 1, 4, 3, 3, [Entry(4, COMMAND, None)], 0))
    verdict = judge(problem, saved=["role", "current_term", "voted_for", "log", "commit_index"])
    assert (verdict.correct, verdict.misconception) == (False, None)
    assert verdict.explanation[0].startswith("You must not write role, votedFor and commitIndex to disk now.")
    assert "only what has changed" in problem.question
    verdict = judge(problem, saved=["current_term"])
    assert verdict.misconception is ACKNOWLEDGES_BEFORE_FSYNC
    assert verdict.explanation[0] == "You must write log to disk first."


@pytest.mark.parametrize(("log", "allowed"), [([1, 3, 3], True), ([1], True), ([1, 3], False), ([], False)])
def test_refusing_follower_may_delete_what_the_request_proves_wrong(log, allowed):
    problem = turn(AppendEntries(2, 1, 4, 2, 2, [], 0))
    saved = ["current_term", *(["log"] if log != [1, 3, 3] else [])]
    assert judge(problem, {"log": log}, saved=saved).correct == allowed


def test_old_leader_proves_nothing_wrong():
    assert not judge(turn(AppendEntries(2, 1, 2, 2, 2, [], 0)), {"log": [1]}, saved=["log"]).correct


@pytest.mark.parametrize(("index", "allowed"), [(0, False), (1, False), (2, True), (3, True), (4, False)])
def test_leader_may_commit_any_index_of_its_term_that_a_majority_has(index, allowed):
    assert judge(acknowledgement(), {"commit_index": index}).correct == allowed


def test_leader_that_commits_too_much_is_told_the_whole_rule():
    assert "a majority has an entry from your term" in judge(acknowledgement(), {"commit_index": 4}).explanation[-1]


def test_heartbeat_is_optional_except_for_a_new_leader():
    assert all(judge(acknowledgement(), message=message).correct for message in (NOTHING, HEARTBEAT))
    elected = turn(RequestVoteReply(2, 1, 3, True), Candidate([1], []))
    assert [judge(elected, message=message).correct for message in (NOTHING, HEARTBEAT)] == [False, True]


@pytest.mark.parametrize(("index", "allowed"), [(3, True), (2, False)])
def test_candidate_may_repeat_its_request(index, allowed):
    request = {"type": "RequestVote", "fields": {"term": 3, "lastLogIndex": index, "lastLogTerm": 3}}
    assert judge(turn(RequestVoteReply(2, 1, 3, False), Candidate([1], [])), message=request).correct == allowed


def test_first_mistake_is_explained_by_its_rule():
    problem = turn(RequestVote(2, 1, 4, 5, 2))
    granted = {"type": "RequestVoteReply", "fields": {"term": 4, "voteGranted": True}}
    verdict = judge(problem, {"voted_for": "S2"}, message=granted)
    assert verdict.picture.wrong == ("decision", "voted_for")
    assert verdict.explanation[0] == "You must send RequestVoteReply(term 4, voteGranted false)."
    assert "older than S1's (term 3, index 3)" in verdict.explanation[1]


@pytest.mark.parametrize("level", [1, 2, 3])
def test_show_me_opens_just_before_the_input(level):
    for part, _ in solve(pose(ProblemKey("be-the-server", level, 1))):
        shown = judge(part, {"current_term": 12}).demonstrations[0]
        # The script ends with one or two paced directives, a pause and an expectation.
        ending = 6 if "Crash" in part.picture.incoming.title else 4
        before = run(parse("\n".join(shown.script.splitlines()[:-ending])))
        node = before.session.world(before.branch).server(server_number(part.picture.name)).node
        assert (before.branch.last_position, CardState.from_node(node)) == (shown.start, part.picture.state)


@pytest.mark.parametrize(
    "changes",
    [
        {"state": {"role": "king"}},
        {"state": {"current_term": True}},
        {"state": {"voted_for": "S9"}},
        {"state": {"log": [0]}},
        {"state": {"log": [1] * 9}},
        {"state": {"log": "13"}},
        {"state": {"commit_index": -1}},
        {"state": {"votes": ["S2"]}},
        {"state": {"match_index": {"S2": 1}}},
        {"state": {"other": 1}},
        {"saved": ["log", "log"]},
        {"saved": [["log"]]},
        {"message": None},
        {"message": {"type": [], "fields": {}}},
        {"message": {"type": "RequestVoteReply", "fields": {"term": 3, "voteGranted": True}}},
        {"message": {"type": "RequestVote", "fields": {}}},
    ],
)
def test_malformed_reaction_is_refused(changes):
    with pytest.raises(MalformedResponseError):
        judge(acknowledgement(), **changes)
