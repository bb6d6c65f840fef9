"""A wrong call of the Python starter's methods, or a misspelled attribute, is reported with the right one."""

import re

import pytest

from app.checking.own_raft.earlier_failures import EarlierFailures
from app.checking.own_raft.in_process import starter_file
from app.checking.own_raft.source_lines import locate
from app.checking.own_raft.starter_mistakes import CALLS, advise_on_arguments, advise_on_spelling
from app.site.own_raft_tests import run_tests
from tests.own_raft.test_causes import first_failure, student

STARTER = starter_file("my_raft.py").replace(
    "\n    def on_election_timer", "        self.set_timer(election=self.election_timeout)\n\n    def on_election_timer"
)


def with_timeout(code):
    return STARTER.replace("def on_election_timer(self):\n", f"def on_election_timer(self):\n        {code}\n")


def test_every_method_of_the_starter_has_an_example_that_runs():
    protocol = {}
    exec(starter_file("protocol.py"), protocol)  # noqa: S102 - our own file
    server = protocol["Server"]()
    server.election_timeout = server.heartbeat = 1
    assert CALLS.keys() == {name for name in dir(type(server)) if not name.startswith(("_", "on_", "now"))}
    values = dict.fromkeys(("message", "state", "entry", "index", "data", "term", "first_index", "entries"), {})  # noqa: RUF024 - never changed
    for name, examples in CALLS.items():
        for call in re.findall(r"self\.\w+\(.*?\)", examples):
            exec(call, {"self": server, **values})  # noqa: S102 - our own text
        with pytest.raises(TypeError) as error:
            getattr(server, name)(1, 2, 3, wrong=4)
        assert examples in advise_on_arguments(f"TypeError: {error.value}")
    assert advise_on_arguments("TypeError: Raft.send() takes 1 positional argument but 2 were given") == ""


@pytest.mark.parametrize(
    ("method", "arguments"),
    [
        ("send", '"S2", {"term": 1}'),
        ("send", '{"term": 1}'),
        ("set_timer", 'name="election", after=5'),
        ("apply", '{"term": 1}'),
        ("want", '["snapshot"]'),
    ],
)
def test_a_wrong_call_is_shown_with_the_right_one(method, arguments):
    says = first_failure(with_timeout(f"self.{method}({arguments})"), "talk").says
    assert CALLS[method] in says
    assert "The server's election timer had expired." in says


def test_a_message_passed_as_one_keyword_is_traced_to_the_call():
    text = with_timeout('self.send("S1" if self.me != "S1" else "S2", message={"term": 1})')
    text = text.replace("sender, message):\n", 'sender, message):\n        message["term"]\n')
    assert CALLS["send"] in first_failure(text, "talk").says


@pytest.mark.parametrize(
    ("wrong", "right"),
    [("votedFor", "voted_for"), ("commitIndex", "commit_index"), ("LastIncludedTerm", "last_included_term")],
)
def test_a_misspelled_attribute_is_named_unless_it_is_an_alias(wrong, right):
    text = with_timeout(f"self.{wrong} = self.{right} + 1")
    line = text[: text.index(wrong)].count("\n") + 1
    [advice] = advise_on_spelling(text)
    assert advice.startswith(f"Line {line} has self.{wrong}, but the tests read self.{right}")
    assert advise_on_spelling(text.replace("(RaftServer)", "(Server)")) == []
    assert advise_on_spelling(text.replace("def on_change", f"@property\n    def {right}")) == []
    assert advise_on_spelling(with_timeout(f"self.{right} = self.{wrong}")) == []
    assert advise_on_spelling(f"{text}(") == []


def test_the_editor_names_a_misspelled_attribute():
    events = []
    run_tests(with_timeout("self.currentTerm += 1"), "talk", EarlierFailures(), events.append, stops=True)
    [failure] = [event for event in events if event["type"] == "failure"]
    assert "has self.currentTerm, but the tests read self.current_term" in failure["says"]


def test_a_vote_that_is_not_recorded_is_the_cause_of_a_second_one():
    text = student("self.vote = sender", "self.votedFor = sender")
    check = first_failure(text, "election", "votes once")
    assert "granted the vote, but never recorded it" in check.cause.says
    assert 'type="RequestVoteReply"' in locate(text, check.step.inputs, check.step.answer, check.step.what)[-1][1]
