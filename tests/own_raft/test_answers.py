"""Tests for the validation of a program's answers."""

from __future__ import annotations

import pytest

from raft_core.programs.answer import AnswerFormatError, read_answer

WRONG = {
    "hello": "its answer is not JSON; print remarks to stderr, and nothing but answers to stdout",
    "[]": "its answer is JSON, but not an object; the shortest legal answer is {}",
    '{"sned":[]}': "its answer has a field 'sned'; legal are write, send, timers, apply, not_leader, restore, error, "
    "term, role, vote, log, commit, snapshot, wants, locations",
    '{"term":-1}': "term is -1; legal is a whole number from 0 on",
    '{"role":"boss"}': 'role is "boss"; legal is follower, pre_candidate, candidate, leader',
    '{"vote":"n1"}': 'vote is "n1"; legal is the name of a server, such as S1',
    '{"send":[{"to":"S2"}]}': 'send[0] is {"to": "S2"}; legal is an object with to and message',
    '{"timers":{"election":1.5}}': "timers.election is 1.5; legal is whole microseconds from now, [least, most], or "
    "null to stop it",
    '{"timers":{"election":[3,2]}}': "timers.election is [3, 2]; legal is [least, most] in microseconds",
    '{"apply":[{"command":"x"}]}': 'apply[0] is {"command": "x"}; legal is an entry with its index, from 1 on',
    '{"log":{"from":1,"entries":[{}]}}': "log.entries[0] is {}; legal is an entry with its term",
    '{"wants":["coffee"]}': 'wants is ["coffee"]; legal is a list of snapshot and change',
}


@pytest.mark.parametrize("text", WRONG)
def test_invalid_answer_is_reported_with_valid_values(text: str) -> None:
    with pytest.raises(AnswerFormatError) as wrong:
        read_answer(text)
    assert str(wrong.value) == WRONG[text]


def test_empty_answer_has_default_values() -> None:
    answer = read_answer("{}")
    assert (answer.term, answer.log, answer.send, answer.timers) == (None, None, [], {})


def test_applied_entry_may_include_its_term() -> None:
    answer = read_answer('{"apply":[{"index":1,"term":2,"command":"c1/1 get x"}],"vote":null}')
    assert [(entry.index, entry.term, entry.command) for entry in answer.apply] == [(1, 2, "c1/1 get x")]
    assert answer.vote == 0
